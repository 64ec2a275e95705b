"""The CRDs are valid for Kubernetes, have structural schemas, and match the declarations of the kinds."""

from __future__ import annotations

import copy

import kubernetes_validate
import pytest

from hooks.aruba.kinds import discover
from tests.aruba.kinds.data import kind_data
from tests.manifests.objects import schema_of, top_level_schema
from tests.manifests.structural import structural_errors

KINDS = [kind.names.kind for kind in discover()]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("kind", KINDS)
def test_a_crd_is_valid_and_complete(catalog, crd_of, kind):  # `crd_of` maps the name of a kind to its CRD
    kubernetes_validate.validate(crd_of[kind], kubernetes_validate.latest_version(), strict=True)
    assert structural_errors(schema_of(crd_of[kind])) == []
    spec, status = (top_level_schema(crd_of[kind], name)["properties"] for name in ("spec", "status"))
    assert [name for name, node in (*spec.items(), *status.items()) if not node.get("description", "").strip()] == []
    assert status["conditions"]["x-kubernetes-list-type"] == "map"
    assert status["conditions"]["x-kubernetes-list-map-keys"] == ["type"]
    # The status has the ID of each reference, except for a seed, which only provides the initial data.
    for field in (reference for reference in catalog[kind].references if not reference.seed):
        assert status[field.id_field]["type"] == ("array" if field.many else "string")  # `many`: a list of references


def test_the_validation_finds_a_misspelt_field(crd_of):
    broken = copy.deepcopy(crd_of["VPC"])
    schema_of(broken)["propertes"] = {}
    with pytest.raises(kubernetes_validate.ValidationError):
        kubernetes_validate.validate(broken, kubernetes_validate.latest_version(), strict=True)


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize(
    ("damage", "expected_text"),
    [
        (lambda spec, _: spec["properties"]["region"].pop("type"), "no type"),
        (lambda spec, _: spec["properties"]["region"].update(default=1), "default does not fit"),
        (lambda spec, _: spec["properties"]["region"].update(title="Region"), "title is not for string"),
        (lambda spec, _: spec["properties"]["cidr"].update({"$ref": "#/x"}), "$ref is not for string"),
        (lambda spec, _: spec["properties"]["tags"].pop("items"), "no items"),
        (lambda spec, _: spec["properties"]["cidr"].update(pattern="(?=x)"), "not RE2"),
        (lambda spec, _: spec["properties"]["type"].update(enum=[1]), "enum does not fit"),
        (lambda spec, _: spec["required"].append("colour"), "required but not declared"),
        (lambda spec, _: spec.update({"x-kubernetes-preserve-unknown-fields": True}), "preserve-unknown-fields"),
        (lambda _, root: root["x-kubernetes-validations"][0].update(fieldPath=".spec.colour"), "leads nowhere"),
        (lambda _, root: root["x-kubernetes-validations"][0].update(reason="Invalid"), "reason Invalid"),
        (lambda _, root: root["x-kubernetes-validations"][0].update(rule="self.spec.cidr.isIP()"), "not allowed"),
        (lambda _, root: root["properties"]["metadata"].update(properties={}), "only its type"),
    ],
)
def test_the_check_for_structural_schemas_finds_errors(crd_of, damage, expected_text):
    root = copy.deepcopy(schema_of(crd_of["Subnet"]))
    damage(root["properties"]["spec"], root)
    assert any(expected_text in error for error in structural_errors(root))


def test_names_and_scope(crd_of):
    spec = crd_of["VPC"]["spec"]
    assert crd_of["VPC"]["metadata"]["name"] == "vpcs.arubacloud.com"
    assert spec["scope"] == "Namespaced"
    assert spec["names"] == {
        "kind": "VPC",
        "listKind": "VPCList",
        "plural": "vpcs",
        "singular": "vpc",
        "shortNames": ["vpc", "aruvpc"],
        "categories": ["aruba"],
    }
    (version,) = spec["versions"]
    assert (version["name"], version["served"], version["storage"]) == ("v1alpha1", True, True)
    assert version["subresources"] == {"status": {}}


def test_numbers_and_times_have_a_format(crd_of):
    assert top_level_schema(crd_of["BlockStorage"], "spec")["properties"]["sizeGB"]["format"] == "int32"
    assert top_level_schema(crd_of["VPC"], "status")["properties"]["observedGeneration"]["format"] == "int64"
    assert top_level_schema(crd_of["VPC"], "status")["properties"]["phaseStartTime"]["format"] == "date-time"


TRAILING_COLUMNS = {
    "Project": [("Tenant", ".spec.tenant", 0)],
    "ScheduledJob": [("Last result", ".status.lastResult", 0)],
    "VPNTunnel": [("Connection", ".status.connectionState", 0)],
}


@pytest.mark.parametrize("kind", KINDS)
def test_printer_columns(crd_of, kind):
    columns = crd_of[kind]["spec"]["versions"][0]["additionalPrinterColumns"]
    assert [(c["name"], c["jsonPath"], c.get("priority", 0)) for c in columns] == [  # priority 1: only with -o wide
        ("Phase", ".status.phase", 0),
        ("Ready", '.status.conditions[?(@.type=="Ready")].status', 0),
        ("Reason", '.status.conditions[?(@.type=="Ready")].reason', 0),
        ("State", ".status.cloudState", 1),
        *kind_data(kind).columns,  # the kind's own columns
        ("Resource ID", ".status.resourceID", 1),
        ("Age", ".metadata.creationTimestamp", 0),
        ("Message", ".status.message", 1),
        *TRAILING_COLUMNS.get(str(kind), ()),
    ]
    assert [c["name"] for c in columns if c["type"] == "date"][-1] == "Age"
