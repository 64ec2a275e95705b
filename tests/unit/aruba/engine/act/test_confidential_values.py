"""Which values of Secrets are sent to the cloud and when, and that no message or status has them."""

from base64 import b64encode

import pytest

from hooks.aruba.engine.act.confidential import read_values
from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.differences.rotation import check_secret_confirmed, secret_status, with_rotation
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.secrets import SecretRead, read_rotated_secret, read_secret
from hooks.aruba.model import remedies
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.marks import PASSWORD, USER_DATA
from hooks.aruba.model.schema import SecretKey
from hooks.common.kube_types.results import KubeFailure
from tests.unit.aruba.engine.builders import CATALOG, object_under_test
from tests.unit.aruba.engine.deletions import KUBE_DOWN, PreparedKube, context_of, obj, row, with_spec

KEY = {"name": "login", "key": "value"}
VALUE = b"correct horse battery"


def secret(value=VALUE, secret_type=PASSWORD, namespace="team", version="1"):
    metadata = {"name": "login", "namespace": namespace, "uid": "login-uid", "resourceVersion": version}
    return {"kind": "Secret", "metadata": metadata, "type": secret_type, "data": {"value": b64encode(value).decode()}}


def user(annotations=None, **status):
    raw = obj("DBaaSUser", annotations, namespace="team", **status)
    return with_spec(raw, username="shop", passwordFrom={"secretKeyRef": KEY})


async def read_password(subject, kube):
    return await read_rotated_secret(CATALOG["DBaaSUser"], context_of(subject).parent, kube)


@pytest.mark.parametrize(
    "unusable",
    [
        pytest.param(secret(namespace="default"), id="another Namespace"),
        pytest.param(secret(secret_type="Opaque"), id="another type"),
        pytest.param(secret(secret_type=USER_DATA), id="user data"),
        pytest.param(secret(b" "), id="empty"),
        pytest.param(secret(VALUE + b"\n"), id="line feed"),
        pytest.param(secret(VALUE + b"\r"), id="carriage return"),
    ],
)
async def test_an_unusable_secret_prevents_the_request(unusable):
    failure = await read_values(context_of(user()), PreparedKube([unusable]))
    assert isinstance(failure, Failure)
    assert not failure.sent
    assert VALUE.decode() not in repr(failure)


@pytest.mark.parametrize(
    ("kind", "stored", "is_usable"),
    [
        ("VPNTunnel", secret(), True),
        ("VPNTunnel", secret(b"two\nlines"), False),
        ("VPNTunnel", secret("caffè".encode()), False),
        ("DBaaSUser", secret("caffè".encode()), True),
        ("CloudServer", secret(b"#cloud-config\n", USER_DATA), True),
        ("CloudServer", secret(), False),
    ],
)
async def test_each_field_has_its_own_rules_for_a_secret(kind, stored, is_usable):
    found = await read_secret(secret_field(kind), SecretKey(**KEY), "team", PreparedKube([stored]))
    assert (not found.error) == is_usable


def secret_field(kind):
    return next(field for field in CATALOG[kind].fields if field.name.endswith("secretKeyRef"))


@pytest.mark.parametrize("kind", ["DBaaSUser", "CloudServer"])
@pytest.mark.parametrize("failure", [KUBE_DOWN, KubeFailure("forbidden", permanent=True)], ids=["down", "forbidden"])
async def test_a_secret_that_cannot_be_read_does_not_count_as_an_empty_value(kind, failure):
    kube = PreparedKube([])
    kube.failing_read = 1
    kube.read_failure = failure
    found = await read_secret(secret_field(kind), SecretKey(**KEY), "team", kube)
    assert found.error
    assert found.failure == (None if failure.permanent else failure)


async def test_user_data_in_the_spec_is_confidential_too():
    ctx = object_under_test("CloudServer", spec={"userData": "#cloud-config"}).context()
    assert (await read_values(ctx, PreparedKube([]))).by_path == {"userData": b"#cloud-config"}


async def test_the_status_identifies_the_sent_password_without_containing_it():
    ctx = context_of(user())
    values = await read_values(ctx, PreparedKube([secret()]))
    assert values.by_path == {"password": VALUE}
    sent = values.fingerprint(ctx)
    assert sent.version == "login-uid/1/value"
    relabeled = await read_password(user(**sent.to_status()), PreparedKube([secret(version="2")]))
    changed = await read_password(user(**sent.to_status()), PreparedKube([secret(b"another", version="2")]))
    assert relabeled.fingerprint.digest == sent.digest
    assert changed.fingerprint.digest != sent.digest
    assert VALUE.decode() not in repr((sent, relabeled))


# When a password is replaced

SENT = Fingerprint("v1", "salt:first")
UNSENT = SENT._replace(unsent=True)
SAME_VALUE = Fingerprint("v2", "salt:first")
NEW_VALUE = Fingerprint("v2", "salt:second")
CONFIRMED = SAME_VALUE._replace(confirmation="yes")


def sends_password(subject, present, error=""):
    ctx = context_of(subject, secret=SecretRead(fingerprint=present, error=error))
    return bool(with_rotation(ctx, Diff(), row("shop")).changes)


@pytest.mark.parametrize(
    ("origin", "recorded", "present", "is_sent"),
    [
        ("Created", SENT, SAME_VALUE, False),
        ("Created", SENT, NEW_VALUE, True),
        ("Created", SENT, CONFIRMED, False),
        ("Created", SENT, Fingerprint(), False),
        ("Created", Fingerprint(), NEW_VALUE, True),
        ("Created", Fingerprint("v1"), NEW_VALUE, True),
        ("Adopted", Fingerprint(), NEW_VALUE, False),
        ("Adopted", Fingerprint("unknown", unsent=True), NEW_VALUE, False),
        ("Adopted", Fingerprint("none", unsent=True), NEW_VALUE, True),
        ("Adopted", Fingerprint("v1", unsent=True), NEW_VALUE, False),
        ("Adopted", Fingerprint("v1", unsent=True), CONFIRMED, True),
        ("Adopted", UNSENT, SAME_VALUE, False),
        ("Adopted", UNSENT, NEW_VALUE, True),
        ("Adopted", UNSENT, CONFIRMED, True),
        ("Adopted", UNSENT._replace(confirmation="yes"), CONFIRMED, False),
        ("Adopted", UNSENT._replace(confirmation="yes"), SAME_VALUE, False),
    ],
)
def test_a_password_is_sent_only_if_it_is_new_or_newly_confirmed(origin, recorded, present, is_sent):
    assert sends_password(user(origin=origin, **recorded.to_status()), present) == is_sent


def test_a_password_is_sent_again_after_a_restore_or_a_request_with_an_unknown_result():
    assert sends_password(user({"restored": "true {name}-uid"}, origin="Adopted"), SENT)
    interrupted = user({"secret-replaced": "salt:first {name}-uid"}, **SENT.to_status())
    assert sends_password(interrupted, SENT)


def test_no_password_is_sent_if_it_is_invalid_or_the_user_is_being_deleted():
    assert not sends_password(user(**SENT.to_status()), NEW_VALUE, error="ends with a line break")
    assert not sends_password(user(deleted_ago=1, **SENT.to_status()), NEW_VALUE)


@pytest.mark.parametrize("status", [{}, UNSENT.to_status()], ids=["first pass", "later pass"])
def test_the_status_remembers_that_an_adopted_user_has_kept_its_password(status):
    ctx = context_of(user(origin="Adopted", **status), secret=SecretRead(fingerprint=SAME_VALUE))
    assert Fingerprint.from_status(secret_status(ctx)).unsent


@pytest.mark.parametrize(
    ("recorded", "present", "is_refused"), [(UNSENT, SAME_VALUE, True), (UNSENT, CONFIRMED, False), (SENT, SENT, False)]
)
def test_an_edit_does_not_replace_the_key_of_an_adopted_tunnel_without_a_confirmation(recorded, present, is_refused):
    tunnel = with_spec(obj("VPNTunnel", origin="Adopted", **recorded.to_status()), **CATALOG["VPNTunnel"].sample)
    ctx = context_of(tunnel, secret=SecretRead(fingerprint=present))
    assert bool(check_secret_confirmed(ctx)) == is_refused


def test_a_secret_that_is_missing_at_the_adoption_does_not_replace_the_password_when_it_appears():
    status = secret_status(context_of(user(origin="Adopted")))
    later = user(origin="Adopted", conditions={"Ready": "Available"}, **status)
    assert not sends_password(later, NEW_VALUE)
    assert secret_status(context_of(later, secret=SecretRead(fingerprint=SENT))).items() >= UNSENT.to_status().items()


def test_a_secret_that_is_named_only_after_the_adoption_is_sent():
    without_secret = with_spec(user(origin="Adopted"), passwordFrom=None)
    assert not sends_password(without_secret, Fingerprint())
    assert sends_password(user(origin="Adopted", **secret_status(context_of(without_secret))), NEW_VALUE)


async def test_the_confirmation_is_read_from_the_secret():
    confirmed = secret()
    confirmed["metadata"]["annotations"] = {remedies.CONFIRMED: "yes"}
    found = await read_password(user(resourceID=""), PreparedKube([confirmed]))
    assert found.fingerprint.confirmation
