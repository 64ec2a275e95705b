"""Which differences between two renders pass a gate without an approval."""

from base64 import b64encode
from datetime import UTC, datetime
from textwrap import indent

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

from hooks.component.engine.decide.gate.rotation import find_differences, is_rotation


def manifest(kind, name="a", api="v1", annotations=None, **members):
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, "annotations": annotations or {}}, **members}


def login(text, name="login", **members):
    return manifest("Secret", name, stringData={"password": text}, **members)


def workload(source="login", **annotations):
    pod = {"metadata": {"annotations": annotations}, "spec": {"volumes": [{"secret": {"secretName": source}}]}}
    return manifest("Deployment", api="apps/v1", spec={"template": pod})


def webhook(bundle):
    return manifest("ValidatingWebhookConfiguration", webhooks=[{"clientConfig": {"caBundle": bundle}}])


def hook(event, **members):
    return manifest("Job", api="batch/v1", annotations={"helm.sh/hook": event}, **members)


def certificate(year, key=b"a", host="web"):
    private = Ed25519PrivateKey.from_private_bytes(key * 32)
    name = x509.Name.from_rfc4514_string("CN=web")
    builder = x509.CertificateBuilder(name, name, private.public_key(), year)
    builder = builder.not_valid_before(datetime(year, 1, 1, tzinfo=UTC))
    builder = builder.not_valid_after(datetime(year + 1, 1, 1, tzinfo=UTC))
    builder = builder.add_extension(x509.SubjectAlternativeName([x509.DNSName(host)]), critical=False)
    return builder.sign(private, None).public_bytes(Encoding.PEM).decode()


def passes(before, after, *, approved=True):
    return is_rotation(find_differences(before, after), has_approved_templates=approved)


ROTATIONS = {
    "a value": ([login("1")], [login("2")]),
    "a new key": ([login("1")], [login("1", data={"other": "eA=="})]),
    "a checksum": ([login("1"), workload(sum="a" * 64)], [workload(sum="b" * 64), login("2")]),
    "the hash of kustomize": tuple([login(end, f"a-{end * 10}"), workload(f"a-{end * 10}")] for end in "bc"),
    "a checksum in the name": tuple([login(end, f"a-{end * 8}"), workload(f"a-{end * 8}")] for end in "01"),
    "a caBundle": ([webhook("b2xk")], [webhook("bmV3")]),
}


@pytest.mark.parametrize(("before", "after"), ROTATIONS.values(), ids=ROTATIONS)
def test_a_rotation_passes_only_under_the_approved_templates(before, after):
    assert passes(before, after)
    assert not passes(before, after, approved=False)


OTHERS = {
    "a ConfigMap": ([manifest("ConfigMap", data={"a": "1"})], [manifest("ConfigMap", data={"a": "2"})]),
    "its key caBundle": tuple([manifest("ConfigMap", data={"caBundle": text})] for text in "12"),
    "its generated name": tuple([manifest("ConfigMap", f"a-{end * 10}")] for end in "bc"),
    "a Secret of another group": tuple([manifest("Secret", api="example.org/v1", data={"a": text})] for text in "12"),
    "the type of a Secret": ([login("1", "b")], [login("1", "b", type="kubernetes.io/service-account-token")]),
    "a new Secret": ([], [login("1", "b")]),
    "a new Secret with a generated name": ([], [login("1", "b-0123abcd")]),
    "a dropped Secret": ([login("1", "b")], []),
    "another name": tuple([login("1", name), workload(name)] for name in ("db-test", "db-prod")),
    "a reference to another Secret": ([workload("a-0123abcd")], [workload("a-abcd0123")]),
    "an annotation with a meaning": ([workload(proxyImage="proxy:1")], [workload(proxyImage="proxy:2")]),
    "a checksum that becomes a text": ([workload(a="a" * 64)], [workload(a="proxy:2")]),
    "a text that becomes a checksum": ([workload(a="proxy:1")], [workload(a="a" * 64)]),
    "another generated name": tuple([login("1", name), workload(name)] for name in ("a-0123abcd", "b-0123abcd")),
    "a switch between two Secrets": tuple(
        [login("1", "a-0123abcd"), login("2", "a-abcd0123"), workload(name)] for name in ("a-0123abcd", "a-abcd0123")
    ),
    "an unreadable certificate": tuple(
        [manifest("ConfigMap", data={"a": f"-----BEGIN CERTIFICATE-----{text}-----END CERTIFICATE-----"})]
        for text in "12"
    ),
    "another encoding": tuple([manifest("ConfigMap", data={"a": text})] for text in ("YWJjZGVm", "YWJj\nZGVm")),
    "a new annotation": ([workload()], [workload(sum="a" * 64)]),
    "an annotation of the object": tuple([manifest("Service", annotations={"a": end * 64})] for end in "ab"),
    "a key with dots": tuple([manifest("Widget", spec={"annotations.a": end * 64})] for end in "ab"),
    "a null": ([manifest("Widget", spec={})], [manifest("Widget", spec={"a": None})]),
    "a new hook": ([], [hook("post-upgrade")]),
    "a changed hook": tuple([hook("pre-delete", spec={"imageName": text})] for text in "12"),
    "the event of a hook": ([hook("pre-install")], [hook("pre-upgrade")]),
}


@pytest.mark.parametrize(("before", "after"), OTHERS.values(), ids=OTHERS)
def test_any_other_change_holds_the_rotation_back(before, after):
    assert not passes([login("1"), *before], [login("2"), *after])


def test_a_checksum_alone_does_not_restart_the_pods():
    assert not passes([workload(sum="a" * 64)], [workload(sum="b" * 64)])


def test_a_new_hash_alone_does_not_restart_the_pods():
    assert not passes(*([login("1", f"a-{end * 8}"), workload(f"a-{end * 8}")] for end in "01"))


def with_certificate(pem, checksum, setting="on"):
    trust = manifest("ConfigMap", data={"settings": f"verify: {setting}\nca: |\n{indent(pem, '  ')}"})
    return [login(pem), webhook(b64encode(pem.encode()).decode()), trust, workload(sum=checksum * 64)]


def test_a_renewed_certificate_passes_anywhere_and_under_any_templates():
    assert passes(with_certificate(certificate(2030), "a"), with_certificate(certificate(2031), "b"), approved=False)


@pytest.mark.parametrize(
    ("pem", "setting"),
    [
        (certificate(2031, key=b"b"), "on"),
        (certificate(2031, host="other"), "on"),
        (certificate(2031), "off"),
        (certificate(2031) + certificate(2031, key=b"b"), "on"),
        ("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n", "on"),
    ],
    ids=["another key", "another host", "other text", "a further certificate", "no certificate"],
)
def test_another_certificate_in_a_config_map_is_no_renewal(pem, setting):
    assert not passes(with_certificate(certificate(2030), "a"), with_certificate(pem, "b", setting))
