"""The CRDs of the Component operator are valid for Kubernetes, and an API server serves them as users expect."""

from __future__ import annotations

import kubernetes_validate
import pytest

from hooks.component.manifests import crds
from hooks.manifests.pages import iter_fields
from tests.manifests.component.local_api import NAMESPACE_PATH, component, component_api, create, custom_object
from tests.manifests.objects import schema_of
from tests.manifests.structural import structural_errors

CRDS = {crd["spec"]["names"]["kind"]: crd for crd in crds()}
ONLY_CONVERTED = (
    ("gate", "running"),
    ("gate", "waiting", "release"),
    ("gate", "convertedRevision"),
    ("operation", "storedHooks"),
    ("operation", "converted"),
    ("lastProcessingDigest",),
)
TABLE_HEADERS = {"accept": "application/json;as=Table;v=v1;g=meta.k8s.io,application/json"}


@pytest.mark.parametrize("kind", CRDS)
def test_kubernetes_accepts_every_crd(kind):
    kubernetes_validate.validate(CRDS[kind], kubernetes_validate.latest_version(), strict=True)
    assert structural_errors(schema_of(CRDS[kind])) == []  # the rules of Kubernetes for structural schemas


def test_the_names_scope_and_version_are_those_of_saps_operator():
    assert {crd["metadata"]["name"]: crd["spec"]["names"] for crd in CRDS.values()} == {
        f"{kind.lower()}s.core.cs.sap.com": {
            "kind": kind,
            "listKind": f"{kind}List",
            "plural": f"{kind.lower()}s",
            "singular": kind.lower(),
        }
        for kind in ("Component", "Blueprint", "BlueprintVersion")
    }
    assert {(crd["spec"]["scope"], crd["spec"]["versions"][0]["name"]) for crd in CRDS.values()} == {
        ("Namespaced", "v1alpha1")
    }


@pytest.mark.parametrize("kind", CRDS)
def test_every_field_is_described(kind):
    fields = iter_fields(schema_of(CRDS[kind])["properties"]["spec"])
    missing = [path for path, node, _ in fields if "description" not in node]
    assert not missing, f"Write a docstring below each of {missing} in hooks/component/model"


def leaf_paths(schema, path=()):
    """Yields the path of each field that has no fields of its own."""
    fields = schema.get("items", schema).get("properties")
    if not fields:
        yield path
        return
    for name, field in fields.items():
        yield from leaf_paths(field, (*path, name))


def test_the_status_of_a_component_has_at_most_220_fields_besides_those_for_conversion():
    paths = set(leaf_paths(schema_of(CRDS["Component"])["properties"]["status"]))
    for prefix in ONLY_CONVERTED:
        converted = {path for path in paths if path[: len(prefix)] == prefix}
        assert converted, f"The API server would drop {'.'.join(prefix)} before the operator has converted it"
        paths -= converted
    assert len(paths) <= 220, "Use a field that exists, or remove another one"


@pytest.mark.component_scenario(4)
async def test_a_new_component_has_the_observed_generation_minus_one():
    client = await component_api()  # a client of a new fake Kubernetes API with the CRDs
    response = await create(client, component())  # a Component named `shop`
    assert response.json()["status"] == {"observedGeneration": -1}  # the schema's default


@pytest.mark.component_scenario(6)
async def test_the_table_of_components_has_the_printer_columns():
    client = await component_api()
    await create(client, component())
    ready = {"type": "Ready", "status": "Unknown", "reason": "Restarting"}
    status = {"observedGeneration": 1, "state": "Processing", "conditions": [ready]}
    response = await client.patch(
        f"{NAMESPACE_PATH}/components/shop/status",
        json={"status": status},
        headers={"content-type": "application/merge-patch+json"},
    )
    assert response.status_code == 200, response.text
    table = (await client.get(f"{NAMESPACE_PATH}/components", headers=TABLE_HEADERS)).json()
    columns = [column["name"] for column in table["columnDefinitions"]]
    assert columns == ["Name", "State", "Reason", "Age", "Message", "Revision", "Attempted", "Unconfirmed", "Waiting"]
    assert table["rows"][0]["cells"][:3] == ["shop", "Processing", "Restarting"]


async def test_a_blueprint_has_a_status_subresource():
    """Metacontroller needs this subresource to start the controller of a kind."""
    client = await component_api()
    await create(client, custom_object("Blueprint", spec={"files": {}}))
    blueprint = (await client.get(f"{NAMESPACE_PATH}/blueprints/shop")).json()
    blueprint["status"] = {"observedGeneration": 1}
    assert (await client.put(f"{NAMESPACE_PATH}/blueprints/shop/status", json=blueprint)).status_code == 200


async def test_versions_can_be_selected_by_blueprint():
    client = await component_api()
    for name, blueprint in (("one", "shop"), ("two", "other")):
        spec = {"blueprint": blueprint, "digest": "1", "revision": "generation:1"}
        version = custom_object("BlueprintVersion", spec=spec) | {"metadata": {"name": name}}
        assert (await create(client, version)).status_code == 201
    found = await client.get(f"{NAMESPACE_PATH}/blueprintversions", params={"fieldSelector": "spec.blueprint=shop"})
    assert [item["metadata"]["name"] for item in found.json()["items"]] == ["one"]
