"""The operator changes only its own connection Secrets, and copies only passwords that their readers may know."""

from base64 import b64decode, b64encode
from dataclasses import replace

import pytest

from hooks.aruba.engine.act.connection_secret import CONFLICT, sync_secret
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.marks import CONNECTION, PASSWORD
from hooks.aruba.model.ports import Outputs, Ports
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from tests.unit.aruba.engine.builders import CATALOG, FrozenClock, time_ago
from tests.unit.aruba.engine.deletions import (
    CLOUD_DOWN,
    KUBE_DOWN,
    OBSERVED,
    SUSPENDED,
    TENANT,
    TENANT_FORBIDDEN,
    PreparedKube,
    assessment_of,
    namespace,
    obj,
    raises_kube_down,
    refer,
    respond,
    row,
    with_spec,
)

OWNER = {"kind": "DBaaSGrant", "name": "shop", "uid": "shop-uid"}
EARLIER_OWNER = OWNER | {"uid": "earlier-uid"}
ACCEPTED = "login-uid/1/password"
WRITTEN = {"names": ["app"], "version": "app-uid/1"}
KUBECONFIG = "clusters: [{server: new}], users: []"


def secret(name="app", owners=(OWNER,), secret_type=CONNECTION, version="1", **values):
    meta = {"name": name, "namespace": "default", "uid": f"{name}-uid", "resourceVersion": version}
    data = {key: b64encode(value.encode()).decode() for key, value in values.items()}
    return {"kind": "Secret", "metadata": meta | {"ownerReferences": list(owners)}, "type": secret_type, "data": data}


def user(**changes):
    raw = obj("DBaaSUser", **{"resourceID": "shop", "sentSecret": ACCEPTED} | changes)
    return with_spec(raw, passwordFrom={"secretKeyRef": {"name": "login", "key": "password"}})


def grant(annotations=None, user_namespace="default", **changes):
    status = {"resourceID": "shop", "connection": {"names": ["app"]}} | changes
    raw = refer(obj("DBaaSGrant", annotations, name="shop", **status), "userReference", "dbaasuser", user_namespace)
    return with_spec(raw, connectionSecret={"name": "app"})


def cluster(downloaded_ago=60, source="shop/", resource_id="shop"):
    written = WRITTEN | {"source": source, "time": time_ago(downloaded_ago)}
    raw = obj("KaaS", name="shop", resourceID=resource_id, connection=written)
    return with_spec(raw, **CATALOG["KaaS"].sample, connectionSecret={"name": "app"})


class Secrets:
    """The Secrets that a pass may write, and the response to its download."""

    def __init__(self, *existing):
        self.stored = {raw["metadata"]["name"]: raw for raw in existing}
        self.create_failure = None
        self.response = {"content": KUBECONFIG}

    async def get(self, namespace, name):
        assert namespace == "default"
        return respond(self.stored.get(name))

    async def create(self, raw):
        return respond(self.create_failure) or self._store(raw, uid="app-uid", resourceVersion="1")

    async def set_data(self, raw, data):
        return self._store(raw | {"data": data})

    async def set_owners(self, raw, owners):
        return self._store(raw, ownerReferences=owners)

    async def delete(self, raw):
        return self.stored.pop(raw["metadata"]["name"])

    async def download(self, tenant, path):
        assert tenant == TENANT
        return self.response

    def _store(self, raw, **metadata):
        name = raw["metadata"]["name"]
        self.stored[name] = raw | {"metadata": raw["metadata"] | metadata}
        return self.stored[name]

    def value(self, key="password"):
        return b64decode(self.stored["app"]["data"].get(key, "")).decode()

    async def sync(self, subject, *others, newer=(), step=Step.DONE, state=ResourceState.READY, **changes):
        """Runs the step that writes the Secret. `newer` objects are in Kubernetes, but not yet in the webhook call."""
        objects = [obj("Project"), obj("DBaaS", privateIP="10.0.0.1"), obj("DBaaSDatabase"), user(), *others]
        assessment = assessment_of(subject, *objects, state=state, live=row("shop", id="shop"))
        kube = PreparedKube([subject, *objects, secret("login", (), PASSWORD, password="current"), *newer])
        ports = Ports(None, kube, FrozenClock(), outputs=Outputs(self, self.download))
        return await sync_secret(step, replace(assessment, **changes), ports)


async def test_the_secret_is_created_only_after_the_status_has_its_name():
    secrets = Secrets()
    recorded = await secrets.sync(grant(connection=None))
    assert secrets.stored == {}
    await secrets.sync(grant(connection=recorded.written.model_dump(mode="json")))
    assert secrets.value() == "current"
    [owner] = secrets.stored["app"]["metadata"]["ownerReferences"]
    assert owner.items() >= OWNER.items()


@pytest.mark.parametrize(
    ("subject", "situation"),
    [
        pytest.param(grant(SUSPENDED), {}, id="suspended"),
        pytest.param(grant(OBSERVED), {}, id="observed"),
        pytest.param(grant(deleted_ago=1), {}, id="deleted"),
        pytest.param(grant(), {"managed_by": "another"}, id="another installation"),
        pytest.param(grant(), {"violations": TENANT_FORBIDDEN}, id="forbidden tenant"),
        pytest.param(grant(), {"step": Step.WAIT}, id="ownership not proven"),
        pytest.param(grant(connection=WRITTEN), {"state": ResourceState.NOT_OURS}, id="foreign resource"),
        pytest.param(cluster(resource_id="old"), {"step": Step.WAIT}, id="another resource"),
    ],
)
async def test_only_an_object_that_manages_its_resource_gets_a_secret(subject, situation):
    secrets = Secrets()
    await secrets.sync(subject, **situation)
    assert secrets.stored == {}


@pytest.mark.parametrize(
    ("subject", "existing"),
    [
        (grant(), secret(secret_type="Opaque")),
        (grant(), secret(owners=[EARLIER_OWNER])),
        (grant(origin="Adopted"), secret(owners=[], secret_type="Opaque")),
        (grant(origin="Adopted"), secret(owners=[EARLIER_OWNER | {"kind": "KaaS"}])),
        (grant({"moved-from": "team/old"}, origin="Adopted"), secret(owners=[EARLIER_OWNER | {"name": "old"}])),
    ],
)
async def test_a_foreign_secret_is_not_changed(subject, existing):
    secrets = Secrets(existing)
    assert (await secrets.sync(subject)).reason == CONFLICT
    assert secrets.stored == {"app": existing}


@pytest.mark.parametrize("owners", [[], [EARLIER_OWNER], [EARLIER_OWNER | {"name": "old"}]])
async def test_a_restored_or_renamed_object_takes_the_secret_of_its_predecessor(owners):
    secrets = Secrets(secret(owners=owners))
    await secrets.sync(grant({"moved-from": "old"}, origin="Adopted"))
    assert [owner["uid"] for owner in secrets.stored["app"]["metadata"]["ownerReferences"]] == ["shop-uid"]


async def test_an_earlier_secret_is_deleted_only_if_it_is_ours_and_is_remembered_while_that_is_unknown():
    secrets = Secrets(secret("own"), secret("foreign", [EARLIER_OWNER]))
    secrets.stored["unknown"] = KUBE_DOWN
    renamed = await secrets.sync(grant(connection={"names": ["own", "foreign", "unknown"]}))
    assert renamed.written.names == ("own", "unknown", "app")
    state = await secrets.sync(grant(connection={"names": ["own", "foreign", "unknown", "app"]}))
    assert set(secrets.stored) == {"app", "foreign", "unknown"}
    assert state.written.names == ("app", "unknown")


@pytest.mark.parametrize(
    "other",
    [user(namespace="team"), user(sentSecret=f"{ACCEPTED} unsent"), user(origin="Adopted", sentSecret="")],
    ids=["another Namespace", "never sent", "adopted"],
)
async def test_the_password_of_a_foreign_or_adopted_user_is_left_out(other):
    secrets = Secrets(secret(password="earlier"))
    await secrets.sync(grant(user_namespace=other["metadata"]["namespace"]), other)
    assert (secrets.value("username"), secrets.value()) == ("shop", "")


@pytest.mark.parametrize(
    "other",
    [
        pytest.param(user(sentSecret="login-uid/0/password"), id="not sent yet"),
        pytest.param(user(pendingSecret=ACCEPTED), id="pending"),
        pytest.param(user(resourceID="admin"), id="another user"),
        pytest.param(obj("DBaaS", resourceID="another-id", privateIP="10.0.0.2"), id="new server"),
        pytest.param(refer(user(), "dbaasReference", "another"), id="another server"),
    ],
)
async def test_a_password_is_copied_only_if_the_cloud_has_accepted_it_for_this_user(other):
    secrets = Secrets()
    await secrets.sync(grant(), other)
    assert secrets.stored == {}
    secrets = Secrets(secret(password="earlier"))
    await secrets.sync(grant(connection=WRITTEN), other)
    assert secrets.value() == "earlier"


@pytest.mark.parametrize(("version", "source"), [("2", ACCEPTED), ("1", "earlier")], ids=["edited", "rotated"])
async def test_an_outdated_password_is_replaced(version, source):
    secrets = Secrets(secret(version=version, password="earlier"))
    await secrets.sync(grant(connection=WRITTEN | {"source": source}))
    assert secrets.value() == "current"


@pytest.mark.parametrize("newer", [user(resourceID="admin"), namespace(annotations=SUSPENDED), grant(SUSPENDED)])
@pytest.mark.parametrize(
    ("subject", "existing"),
    [
        pytest.param(grant(connection=WRITTEN | {"source": ACCEPTED}), secret(password="current"), id="repair"),
        pytest.param(grant(origin="Adopted"), secret(owners=[]), id="take-over"),
        pytest.param(with_spec(grant(), connectionSecret=None), secret(), id="deletion"),
    ],
)
async def test_a_stale_call_changes_no_secret(subject, existing, newer):
    secrets = Secrets(existing)
    assert isinstance(await secrets.sync(subject, newer=[newer]), Stale)
    assert secrets.stored == {"app": existing}


async def test_the_response_to_a_failed_write_is_not_shown():
    secrets = Secrets()
    secrets.create_failure = KubeFailure("a webhook quotes the password", permanent=True)
    assert "quotes" not in (await secrets.sync(grant())).text
    secrets.create_failure = secrets.create_failure._replace(permanent=False)
    with pytest.raises(RequestFailed) as raised:
        await secrets.sync(grant())
    assert "quotes" not in raised.value.failure.text


@pytest.mark.parametrize(
    "subject", [cluster(downloaded_ago=86400), cluster(source="earlier/")], ids=["old", "of another cluster"]
)
@pytest.mark.parametrize(
    ("response", "value"),
    [({"content": KUBECONFIG}, KUBECONFIG), ({}, "old"), (CLOUD_DOWN, "old"), (Failure(Cause.FORBIDDEN, ""), "old")],
)
async def test_an_outdated_kubeconfig_is_replaced_only_by_a_usable_download(subject, response, value):
    secrets = Secrets(secret(value="old"))
    secrets.response = response
    await secrets.sync(subject)
    assert secrets.value("value") == value


@pytest.mark.parametrize(
    ("subject", "state", "step", "is_kept"),
    [
        (cluster(), ResourceState.GONE, Step.BLOCKED, False),
        (cluster(), ResourceState.GONE, Step.RECORD_INTENT, False),
        (cluster(), ResourceState.GONE, Step.WAIT, True),
        (cluster(), ResourceState.UNREACHABLE, Step.BLOCKED, True),
        (grant(connection=WRITTEN), ResourceState.GONE, Step.BLOCKED, True),
    ],
)
async def test_only_the_kubeconfig_of_a_cluster_that_is_proven_lost_is_deleted(subject, state, step, is_kept):
    secrets = Secrets(secret())
    await secrets.sync(subject, state=state, step=step)
    assert bool(secrets.stored) == is_kept


async def test_a_repair_of_other_keys_keeps_the_password():
    secrets = Secrets(secret(password="current"))
    await secrets.sync(grant(connection=WRITTEN | {"source": ACCEPTED}))
    assert (secrets.value("host"), secrets.value()) == ("10.0.0.1", "current")


async def test_a_secret_that_cannot_be_read_does_not_count_as_missing():
    secrets = Secrets()
    secrets.stored["app"] = KUBE_DOWN
    with raises_kube_down():
        await secrets.sync(grant())


@pytest.mark.parametrize(("requested", "value"), [(False, "old"), (True, KUBECONFIG)])
async def test_a_recent_kubeconfig_is_downloaded_again_only_on_request(requested, value):
    secrets = Secrets(secret(value="old"))
    await secrets.sync(cluster(), reconcile_requested=requested)
    assert secrets.value("value") == value
