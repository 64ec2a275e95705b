"""What the API server refuses in a Component, and what it must accept because existing objects may contain it."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.spec import ComponentSpec
from tests.manifests.component.local_api import component, component_api, create, custom_object

SOURCES = (
    "blueprint",
    "httpRepository",
    "fluxGitRepository",
    "fluxOciRepository",
    "fluxBucket",
    "fluxHelmChart",
    "fluxExternalArtifact",
)


async def refusals(*resources: dict[str, Any]) -> list[str]:
    """Returns the API server's message about each object. Empty if it accepts the object."""
    client = await component_api()
    responses = [await create(client, resource, dryRun="All") for resource in resources]
    assert {response.status_code for response in responses} <= {201, 422}
    return [response.json().get("message", "") for response in responses]


@pytest.mark.component_scenario(1)
async def test_one_source_is_accepted():
    content = {source: {"name": "shop"} for source in SOURCES}
    content["httpRepository"] = {"url": "https://example.com/a.tgz"}
    resources = [component(sourceRef={source: content[source]}) for source in SOURCES]
    assert await refusals(*resources) == [""] * len(SOURCES)


@pytest.mark.component_scenario(1)
async def test_no_source_or_several_are_refused():
    invalid_sets = ((), ("blueprint", "fluxBucket"), SOURCES[2:])
    resources = [component(sourceRef={source: {"name": "shop"} for source in sources}) for sources in invalid_sets]
    for message in await refusals(*resources):
        assert f"Exactly one of {', '.join(SOURCES[:-1])} and {SOURCES[-1]} must be set" in message


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("field", ["requeueInterval", "retryInterval", "timeout"])
@pytest.mark.component_scenario(2)
async def test_only_valid_durations_are_accepted(field):
    valid, invalid = ("10m", "1h30m", "0.5h", "100ms", "5µs"), ("10", "10 m", "-1m", "", "1d")
    assert await refusals(*(component(**{field: text}) for text in valid)) == [""] * len(valid)
    for message in await refusals(*(component(**{field: text}) for text in invalid)):
        assert f"spec.{field} in body should match" in message


@pytest.mark.parametrize(
    ("field", "valid", "invalid"),
    [
        ("adoptionPolicy", ("Never", "IfUnowned", "Always"), ("Foo", "if-unowned")),
        ("updatePolicy", ("Recreate", "Replace", "SsaMerge", "SsaOverride"), ("Merge",)),
        ("deletePolicy", ("Delete", "Orphan"), ("OrphanOnApply", "OrphanOnDelete")),
        ("missingNamespacesPolicy", ("DoNotCreate", "Create"), ("Ignore",)),
    ],
)
@pytest.mark.component_scenario(3)
async def test_only_known_policies_are_accepted(field, valid, invalid):
    assert await refusals(*(component(**{field: word}) for word in valid)) == [""] * len(valid)
    for message in await refusals(*(component(**{field: word}) for word in invalid)):
        assert f"spec.{field}: Unsupported value" in message


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    "spec",
    [
        {"values": [1, "two", {"three": None}]},
        {"values": "text"},
        {"values": {"replicas": 2, "deep": {"list": [{}]}}},
        {"sourceRef": {"httpRepository": {}}},
        {"sourceRef": {"fluxBucket": {"name": ""}}},
        {"dependencies": [{"name": ""}], "path": "", "digest": "", "serviceAccountName": ""},
        {"postBuild": {"patches": [{}], "images": [{"name": ""}], "substitute": {}}},
        {"reapplyInterval": "soon"},
        {"decryption": {"provider": "other", "secretRef": {"name": "keys"}}},
    ],
    ids=str,
)
async def test_an_unusual_but_valid_spec_is_stored_unchanged_and_the_operator_can_read_it(spec):
    resource = component(**spec)
    client = await component_api()
    response = await create(client, resource)
    assert response.status_code == 201, response.text
    assert response.json()["spec"] == resource["spec"]
    ComponentSpec.model_validate(resource["spec"])


async def test_empty_objects_are_valid():
    assert await refusals(
        custom_object("Component"), custom_object("Blueprint"), custom_object("Blueprint", spec={})
    ) == ["", "", ""]
    assert BlueprintSpec.model_validate({}).files is None


async def test_an_inventory_of_another_version_of_the_operator_is_valid():
    # "Later", "Resting" and "Fine" are values that this version does not know.
    policies = dict.fromkeys(("adoptionPolicy", "reconcilePolicy", "updatePolicy", "deletePolicy"), "Later")
    orders = {"applyOrder": -32768, "deleteOrder": 32767}  # the lowest and highest wave numbers
    names = {"group": "", "version": "v1", "kind": "ConfigMap", "name": "greeting", "digest": ""}
    item = {**names, **policies, **orders, "phase": "Resting", "status": "Fine"}
    status = {"observedGeneration": 1, "inventory": [item]}
    client = await component_api()
    stored = (await create(client, component())).json() | {"status": status}
    response = await client.put("/apis/core.cs.sap.com/v1alpha1/namespaces/default/components/shop/status", json=stored)
    assert response.status_code == 200, response.text
    assert response.json()["status"] == status


async def test_required_fields():
    invalid_specs = {
        "spec.valuesFrom[0].name": {"valuesFrom": [{"name": ""}]},
        "spec.kubeConfig.secretRef": {"kubeConfig": {}},
        "spec.additionalManagedTypes[0].group": {"additionalManagedTypes": [{"kind": "*"}]},
    }
    messages = await refusals(*(component(**spec) for spec in invalid_specs.values()))
    assert all(field in message for field, message in zip(invalid_specs, messages, strict=True))
