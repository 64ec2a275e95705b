"""The schemas accept every value that the Go operator's schemas accept. `crd_of` has our CRDs by kind."""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

import pytest

from hooks.aruba.model.tenant import TENANT  # the pattern of `spec.tenant` in our CRDs
from tests.manifests.objects import top_level_schema, validation_errors
from tests.support.go_manifests import ALL_FILES, read_manifests
from tests.support.kinds import GO_OPERATOR_KINDS

CIDR = r"^([0-9]{1,3}\.){3}[0-9]{1,3}\/[0-9]{1,2}$"
ADDITIONAL_FIELDS = {
    "userData",
    "userDataFrom",
    "userDataVariables",
    "userDataRevision",
    "maxUnavailableServers",
    "powerState",
    "resizePolicy",
    "rebuildPolicy",
    "snapshotReference",
    "backupReference",
}
"""Fields that the Go operator lacks."""


class GoField(NamedTuple):
    """A field in the Go operator's schemas."""

    type: str
    required: bool = False
    default: Any = None
    enum: tuple[str, ...] = ()
    limits: Mapping[str, Any] = MappingProxyType({})


TEXT, REQUIRED_TEXT, LIST = GoField("string"), GoField("string", required=True), GoField("array")
REQUIRED_OBJECT, OBJECT = GoField("object", required=True), GoField("object")
REQUIRED_LIST = GoField("array", required=True, limits={"minItems": 1})
COMMON = {"tenant": TEXT, "tags": LIST}
REGIONAL = {
    **COMMON,
    "region": GoField("string", required=True, default="ITBG-Bergamo"),
    "projectReference": REQUIRED_OBJECT,
}
ZONE = GoField("string", required=True, default="ITBG-1")
BILLING_PERIOD = GoField("string", required=True, default="Hour", enum=("Hour", "Month"))

GO_SPECS: dict[str, dict[str, GoField]] = {
    "Project": {**COMMON, "description": GoField("string", limits={"maxLength": 1000})},
    "VPC": REGIONAL,
    "Subnet": {
        **REGIONAL,
        "type": GoField("string", required=True, enum=("Advanced", "Basic")),
        "cidr": GoField("string", required=True, limits={"pattern": CIDR}),
        "dhcp": REQUIRED_OBJECT,
        "dhcp.enabled": GoField("boolean", required=True),
        "vpcReference": REQUIRED_OBJECT,
    },
    "SecurityGroup": {**REGIONAL, "vpcReference": REQUIRED_OBJECT},
    "SecurityRule": {
        **REGIONAL,
        "protocol": GoField("string", required=True, enum=("TCP", "UDP", "ICMP", "ALL")),
        "port": REQUIRED_TEXT,
        "direction": GoField("string", required=True, enum=("Ingress", "Egress")),
        "target": REQUIRED_OBJECT,
        "target.type": GoField("string", required=True, enum=("Ip", "SecurityGroup")),
        "target.value": REQUIRED_TEXT,
        "securityGroupReference": REQUIRED_OBJECT,
        "vpcReference": REQUIRED_OBJECT,
    },
    "KeyPair": {**REGIONAL, "value": GoField("string", required=True, limits={"minLength": 1})},
    "ElasticIP": {**REGIONAL, "billingPeriod": BILLING_PERIOD},
    "BlockStorage": {
        **REGIONAL,
        "zone": ZONE,
        "sizeGB": GoField("integer", required=True, default=20, limits={"minimum": 1, "maximum": 16384}),
        "billingPeriod": BILLING_PERIOD,
        "type": GoField("string", enum=("Standard", "Performance")),
        "bootable": GoField("boolean"),
        "image": TEXT,
    },
    "CloudServer": {
        **REGIONAL,
        "zone": ZONE,
        "flavorName": REQUIRED_TEXT,
        "vpcReference": REQUIRED_OBJECT,
        "subnetReferences": REQUIRED_LIST,
        "securityGroupReferences": REQUIRED_LIST,
        "keyPairReference": REQUIRED_OBJECT,
        "bootVolumeReference": REQUIRED_OBJECT,
        "dataVolumeReferences": LIST,
        "elasticIPReference": OBJECT,
    },
}
STATUS_FIELDS = "phase message resourceID observedGeneration phaseStartTime conditions".split()
STATUS_ID_FIELDS = {
    "Project": "",
    "VPC": "projectID",
    "Subnet": "projectID vpcID",
    "SecurityGroup": "projectID vpcID",
    "SecurityRule": "projectID vpcID securityGroupID",
    "KeyPair": "projectID",
    "ElasticIP": "projectID",
    "BlockStorage": "projectID",
    "CloudServer": "projectID vpcID bootVolumeID elasticIPID keyPairID",
}
SHORT_NAMES = {
    "projects": ["prj", "aruprj"],
    "vpcs": ["vpc", "aruvpc"],
    "subnets": ["sn", "arusn"],
    "securitygroups": ["sg", "arusg"],
    "securityrules": ["sr", "arusr"],
    "keypairs": ["kp", "arukp"],
    "elasticips": ["eip", "arueip"],
    "blockstorages": ["bs", "arubs"],
    "cloudservers": ["cs", "arucs"],
}
LOWER_BOUNDS = ("minLength", "minimum", "minItems")
"""The keywords that reject more values as they rise. Those of UPPER_BOUNDS do so as they fall."""
UPPER_BOUNDS = ("maxLength", "maximum", "maxItems")
FIELDS = [(kind, name) for kind, fields in GO_SPECS.items() for name in fields]


def field_schema(spec: dict[str, Any], path: str) -> tuple[dict[str, Any], bool]:
    """Returns the schema of a field, and whether the field is required."""
    required = False
    for step in path.split("."):
        required = step in spec.get("required", ())
        spec = spec["properties"][step]
    return spec, required


@pytest.mark.parametrize(("kind", "name"), FIELDS)
def test_a_field_accepts_every_value_that_the_go_operator_accepts(crd_of, kind, name):
    theirs = GO_SPECS[kind][name]
    ours, required = field_schema(top_level_schema(crd_of[kind], "spec"), name)
    assert theirs.type in (("string", "integer") if ours.get("x-kubernetes-int-or-string") else (ours["type"],))
    assert theirs.required or not required
    assert ours.get("default") == theirs.default or theirs.default is None
    assert set(theirs.enum) <= set(ours.get("enum", theirs.enum))
    # A tenant is part of a path in Vault, so names that no tenant can have are rejected.
    assert ours.get("pattern") == (TENANT if name == "tenant" else theirs.limits.get("pattern"))
    assert all(ours[word] <= theirs.limits.get(word, 0) for word in LOWER_BOUNDS if word in ours)
    assert all(ours[word] >= theirs.limits.get(word, float("inf")) for word in UPPER_BOUNDS if word in ours)


@pytest.mark.parametrize("kind", GO_SPECS)
def test_enums_and_limits_are_those_of_the_go_operator(crd_of, kind):
    for name, theirs in GO_SPECS[kind].items():
        ours, _ = field_schema(top_level_schema(crd_of[kind], "spec"), name)
        assert set(ours.get("enum", ())) - {"Year", "ANY"} == set(theirs.enum), name  # we add a period and a protocol
        assert {word: ours[word] for word in theirs.limits} == theirs.limits, name


@pytest.mark.parametrize("kind", GO_SPECS)
def test_no_additional_field_is_required(crd_of, kind):
    spec = top_level_schema(crd_of[kind], "spec")
    assert set(spec.get("required", ())) <= {name for name, field in GO_SPECS[kind].items() if field.required}
    theirs = {name for name in GO_SPECS[kind] if "." not in name}
    advice = "Add the new field to ADDITIONAL_FIELDS in tests/manifests/test_drop_in.py"
    assert set(spec["properties"]) - ADDITIONAL_FIELDS == theirs, advice


@pytest.mark.parametrize("kind", GO_SPECS)
def test_the_status_has_the_go_operators_fields(crd_of, kind):
    status = top_level_schema(crd_of[kind], "status")["properties"]
    assert {*STATUS_FIELDS, *STATUS_ID_FIELDS[kind].split()} <= set(status)
    assert all(status[name]["type"] == "string" for name in STATUS_ID_FIELDS[kind].split())
    assert "enum" not in status["phase"]


def test_the_status_of_a_server_has_the_go_operators_lists(crd_of):
    status = top_level_schema(crd_of["CloudServer"], "status")["properties"]
    for name in ("subnetIDs", "securityGroupIDs", "dataVolumeIDs", "volumeIDs"):
        assert status[name]["type"] == "array"
        assert status[name]["items"] == {"type": "string"}


def test_plurals_and_short_names(crd_of):
    names = [crd["spec"]["names"] for crd in crd_of.values()]
    assert {n["plural"]: n["shortNames"] for n in names}.items() >= SHORT_NAMES.items()


def test_a_reference_needs_only_a_name(crd_of):
    reference = top_level_schema(crd_of["VPC"], "spec")["properties"]["projectReference"]
    assert reference["required"] == ["name"]
    assert set(reference["properties"]) == {"name", "namespace"}


def test_an_object_without_a_spec_is_accepted_as_by_the_go_operator(crd_of):
    bare = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "Project", "metadata": {"name": "bare"}}
    assert validation_errors(crd_of["Project"], bare) == []


def test_manifests_for_the_go_operator_are_accepted(crd_of):
    resources = read_manifests(ALL_FILES)
    assert {resource["kind"] for resource in resources} == set(GO_OPERATOR_KINDS)
    assert [fault for resource in resources for fault in validation_errors(crd_of[resource["kind"]], resource)] == []


@pytest.mark.parametrize(
    ("kind", "change", "expected_text"),
    [
        ("BlockStorage", {"sizeGB": 0}, "spec.sizeGB"),
        ("BlockStorage", {"sizeGB": "big"}, "spec.sizeGB"),
        ("BlockStorage", {"type": "Fast"}, "spec.type"),
        ("BlockStorage", {"colour": "red"}, ".spec.colour: unknown"),
        ("Subnet", {"cidr": "10.0.0.0"}, "spec.cidr"),
        ("CloudServer", {"subnetReferences": []}, "spec.subnetReferences"),
        ("KeyPair", {"value": ""}, "spec.value"),
        ("VPC", {"projectReference": {"namespace": "shop"}}, "spec.projectReference"),
    ],
)
def test_values_that_the_go_operator_rejects_are_rejected(catalog, crd_of, kind, change, expected_text):
    spec = {**catalog[kind].sample, **change}
    resource = {"apiVersion": "arubacloud.com/v1alpha1", "kind": kind, "metadata": {"name": "x"}, "spec": spec}
    (found,) = validation_errors(crd_of[kind], resource)
    assert found.startswith(expected_text)
