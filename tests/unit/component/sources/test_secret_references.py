"""The Secrets that a spec refers to."""

from __future__ import annotations

from base64 import b64encode

import pytest

from hooks.component.model.faults import FaultCause
from hooks.component.model.spec import ComponentSpec
from hooks.component.sources.secrets import SECRET, read_secrets
from tests.support.component.cluster import FakeCluster
from tests.unit.component.engine.deletions import component, live
from tests.unit.component.engine.prepared_cluster import PreparedCluster
from tests.unit.component.stores.prepared_stores import secret

A, B = {"name": "a"}, {"name": "b"}  # references to the Secrets a and b


async def read(secrets, **fields):
    cluster = FakeCluster()
    for name, data in secrets.items():
        encoded = {key: b64encode(value).decode() for key, value in data.items()}
        manifest = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name, "namespace": "default"}}
        await cluster.objects.create(SECRET, {**manifest, "data": encoded})
    spec = ComponentSpec.model_validate({"sourceRef": {}, **fields})
    return await read_secrets("default", spec, cluster.objects)


async def test_the_keys_of_referenced_secrets_are_read_in_the_order_of_the_references():
    secrets = {"a": {"values.yaml": b"1", "values": b""}, "b": {"values.yml": b"3", "values.yaml": b"4"}}
    refs = [B, A, {**B, "key": "values.yml"}]
    found = await read(secrets, valuesFrom=refs, postBuild={"substituteFrom": [A, B]}, decryption={"secretRef": A})
    assert found.values == (
        ("Secret default/b, key values.yaml", b"4"),
        ("Secret default/a, key values", b""),
        ("Secret default/b, key values.yml", b"3"),
    )
    assert found.variables == {"values": "", "values.yaml": "4", "values.yml": "3"}
    assert found.keys == secrets["a"]  # the keys for decryption


@pytest.mark.parametrize(
    "fields", [{"valuesFrom": [A]}, {"postBuild": {"substituteFrom": [A]}}, {"decryption": {"secretRef": A}}]
)
async def test_the_digest_of_a_secret_depends_only_on_the_keys_that_are_used(fields):
    versions = ({"values": b"1"}, {"values": b"2"}, {"values": b"1", "other": b""})
    first, changed, extended = [(await read({"a": data}, **fields)).digests for data in versions]
    assert first != changed  # `digests` has a hash of the data of each reference
    assert (first == extended) == ("valuesFrom" in fields)  # valuesFrom uses one key, and the others use all


@pytest.mark.parametrize(
    ("fields", "cause", "text"),
    [
        (
            {"valuesFrom": [{**A, "key": "k"}]},
            FaultCause.MISSING,
            "has no key k: add it, or change spec.valuesFrom[0].key",
        ),
        ({"decryption": {"secretRef": B}}, FaultCause.MISSING, "change spec.decryption.secretRef"),
        ({"decryption": {"secretRef": A, "provider": "kms"}}, FaultCause.REFUSED, "spec.decryption.provider is 'kms'"),
        (
            {"postBuild": {"substituteFrom": [A]}},
            FaultCause.REFUSED,
            "key values of Secret default/a is not valid UTF-8",
        ),
    ],
)
async def test_a_missing_or_invalid_secret_is_reported(fields, cause, text):
    fault = await read({"a": {"values": b"\xff"}}, **fields)
    assert fault.cause is cause
    assert text in fault.text


@pytest.mark.parametrize(
    "fields", [{"valuesFrom": [A]}, {"postBuild": {"substituteFrom": [A]}}, {"decryption": {"secretRef": A}}]
)
async def test_the_values_of_each_referenced_secret_are_marked_for_redaction(fields):
    found = await read({"a": {"values": b"password"}}, **fields)
    assert found.sensitive in ((b"password",), ("password",))


async def test_a_config_map_does_not_replace_a_secret_with_the_same_name():
    cluster = PreparedCluster(live("ConfigMap") | {"data": {"values": "public"}}, secret("a", {"values": b"password"}))
    spec = component(spec={"valuesFrom": [{**A, "kind": "ConfigMap"}, A]}).spec
    found = await read_secrets("home", spec, cluster)
    assert [content for _, content in found.values] == [b"public", b"password"]
    assert found.sensitive == (b"password",)


def with_items(*pairs):
    return {"substituteFrom": [B, A | {"items": [{"key": key, "as": name} for key, name in pairs]}]}


@pytest.mark.parametrize(
    ("pairs", "variables"),
    [
        ([], {"host": "a", "port": "1"}),
        ([("host", "HOST")], {"host": "b", "HOST": "a"}),
        ([("port", "host")], {"host": "1"}),
        ([("host", "FIRST"), ("host", "LAST")], {"host": "b", "LAST": "a"}),
    ],
)
async def test_items_select_and_rename_keys(pairs, variables):
    found = await read({"a": {"host": b"a", "port": b"1"}, "b": {"host": b"b"}}, postBuild=with_items(*pairs))
    assert found.variables == variables
    assert set(found.secret_variables) == set(variables)
    assert set(found.sensitive) >= set(variables.values())


async def test_only_the_keys_of_items_must_exist_and_be_text():
    secrets = {"a": {"host": b"a", "binary": b"\xff"}, "b": {}}
    assert (await read(secrets, postBuild=with_items(("host", "HOST")))).variables == {"HOST": "a"}
    fault = await read(secrets, postBuild=with_items(("port", "PORT")))
    assert fault.cause is FaultCause.MISSING
    assert "has no key port: add it, or change spec.postBuild.substituteFrom[1].items" in fault.text
