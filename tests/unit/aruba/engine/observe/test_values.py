"""Desired and actual values are converted to one form, and missing values are not compared (protocol §14)."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.aruba.engine.observe.differences.values import actual_values, as_set, desired_values, differs
from hooks.aruba.model.annotations import owner_tag
from tests.unit.aruba.engine.builders import (
    CATALOG,
    UID,
    cloud_resource,  # its first argument is `properties`, and keywords set `metadata`
    linked_resource,  # a cloud resource with these URIs in `linkedResources`
    object_under_test,  # an object with the spec of its kind's sample, in which `spec` replaces fields
    ref,
    unready_object,  # an object that has no cloud resource yet
)

EMPTY_SET: frozenset[str] = frozenset()


def field(kind: str, name: str) -> Any:
    return CATALOG[kind].by_name[name]


COMPARISONS = [
    ("VPC", "region", "ITBG-Bergamo", "itbg-BERGAMO", False),
    ("VPC", "region", "ITBG-Bergamo", " ITBG-Bergamo\n", False),
    ("VPC", "region", "ITBG-Bergamo", "ITMI-Milan", True),
    ("VPC", "region", "ITBG-Bergamo", None, False),
    ("VPC", "tags", frozenset({"shop"}), frozenset({"shop", "more"}), True),
    ("VPC", "tags", EMPTY_SET, frozenset({"more"}), True),
    ("VPC", "tags", frozenset({"shop"}), frozenset({"Shop"}), True),
    ("KeyPair", "tags", frozenset({"shop"}), frozenset({"shop", "more"}), False),  # further tags are tolerated
    ("KeyPair", "tags", frozenset({"shop", "more"}), frozenset({"shop"}), True),
    ("KeyPair", "value", "ssh-ed25519 AAAA ops", "ssh-ed25519 AAAA ops ", False),
    ("KeyPair", "value", "ssh-ed25519 AAAA ops", "ssh-ed25519 aaaa ops", True),
    ("Subnet", "type", "Advanced", "advanced", False),
    ("Subnet", "dhcp.enabled", False, True, True),
    ("Subnet", "dhcp.enabled", False, None, False),
    ("BlockStorage", "sizeGB", 20, 21, True),
    ("BlockStorage", "type", None, "Standard", False),
    ("BlockStorage", "bootable", None, True, False),
    ("Project", "description", "", "anything", True),
    ("Project", "description", "Shop", "shop", True),
    ("CloudServer", "keyPairReference", "a", "b", True),
    ("CloudServer", "keyPairReference", None, "b", False),
    ("CloudServer", "elasticIPReference", None, "b", True),
    ("CloudServer", "elasticIPReference", None, EMPTY_SET, False),
    ("CloudServer", "elasticIPReference", "b", frozenset({"a", "b"}), True),
    ("CloudServer", "elasticIPReference", "b", None, False),  # the response does not show it
    ("CloudServer", "subnetReferences", frozenset({"a", "b"}), frozenset({"b", "a"}), False),
    ("CloudServer", "subnetReferences", frozenset({"a"}), frozenset({"b", "a"}), True),
    ("CloudServer", "dataVolumeReferences", EMPTY_SET, frozenset({"a"}), True),
]
"""The kind, the field, its desired and its actual value, and whether they differ."""


@pytest.mark.parametrize(("kind", "name", "desired", "actual", "expected"), COMPARISONS)
def test_when_two_values_differ(kind: str, name: str, desired: Any, actual: Any, expected: bool) -> None:
    assert differs(CATALOG[kind], field(kind, name), desired, actual) is expected


def test_unset_fields_have_no_desired_value() -> None:
    """An empty value, in contrast, asks to empty the value in the cloud. `references` is the resolved spec."""
    assert desired_values(CATALOG["Project"], object_under_test("Project").references) == {
        "tags": None,
        "description": None,
    }
    emptied = object_under_test("Project", spec={"description": "", "tags": []}).references
    assert desired_values(CATALOG["Project"], emptied) == {"tags": EMPTY_SET, "description": ""}
    volume = desired_values(CATALOG["BlockStorage"], object_under_test("BlockStorage").references)
    assert volume["type"] is volume["bootable"] is volume["image"] is None


@pytest.mark.parametrize(("shown", "expected"), [({"description": None}, ""), ({}, ""), ({"description": "x"}, "x")])
def test_a_missing_description_counts_as_empty(shown: dict[str, Any], expected: str) -> None:
    assert actual_values(CATALOG["Project"], cloud_resource(shown))["description"] == expected


def test_owner_tags_are_not_compared() -> None:
    tag, other = owner_tag(UID), owner_tag("another")
    desired = desired_values(
        CATALOG["VPC"], object_under_test("VPC", spec={"tags": ["shop", tag, "k8s-prod"]}).references
    )
    actual = actual_values(CATALOG["VPC"], cloud_resource(tags=["k8s-prod", tag, other, "shop"]))
    assert desired["tags"] == actual["tags"] == {"shop", "k8s-prod"}  # "k8s-prod" only looks like an owner tag


def test_references_are_compared_by_id_once_they_are_resolved() -> None:
    subnets = [ref("Front"), ref("back"), ref("late")]
    spec = {"subnetReferences": subnets, "elasticIPReference": ref("Addr")}
    desired = desired_values(
        CATALOG["CloudServer"],
        object_under_test("CloudServer", spec=spec, others=[unready_object("Subnet", "late")]).references,
    )
    assert desired["subnetReferences"] == {"front-id", "back-id"}
    assert (desired["elasticIPReference"], desired["dataVolumeReferences"]) == ("addr-id", EMPTY_SET)


ELASTIC_IPS_PATH = "/projects/P/providers/Aruba.Network/elasticIps/"


@pytest.mark.parametrize(
    ("links", "expected"),
    [([ELASTIC_IPS_PATH + "E1"], {"e1"}), ([ELASTIC_IPS_PATH + "E1/", ELASTIC_IPS_PATH + "E2"], {"e1", "e2"})],
)
def test_the_elastic_ip_of_a_server_is_read_from_its_linked_resources(links: list[str], expected: Any) -> None:
    actual = actual_values(CATALOG["CloudServer"], linked_resource(*links))["elasticIPReference"]
    assert actual is not None
    assert as_set(actual) == expected
    assert differs(CATALOG["CloudServer"], field("CloudServer", "elasticIPReference"), "addr-id", actual)


@pytest.mark.parametrize("shown", [None, [], [None], [{}], [{"subnet": None, "uri": None}], [{"subnet": ""}], "", 0])
def test_references_that_the_server_does_not_show_are_unknown(shown: Any) -> None:
    actual = actual_values(
        CATALOG["CloudServer"], cloud_resource({"networkInterfaces": shown, "linkedResources": shown})
    )
    assert actual["elasticIPReference"] is actual["securityGroupReferences"] is actual["subnetReferences"] is None


def desired_rule(**spec: Any) -> dict[str, Any]:
    return dict(desired_values(CATALOG["SecurityRule"], object_under_test("SecurityRule", spec=spec).references))


def actual_rule(**properties: Any) -> dict[str, Any]:
    return dict(actual_values(CATALOG["SecurityRule"], cloud_resource(properties)))


def test_a_security_rule_is_compared_in_the_form_of_the_api() -> None:
    desired = desired_rule(protocol="ALL", port="ALL", target={"type": "Ip", "value": "10.0.0.1/8"})
    assert (desired["protocol"], desired["port"], desired["target.value"]) == ("ANY", None, "10.0.0.0/8")
    actual = actual_rule(protocol="Any", port={"value": "*"}, target={"kind": "IP", "value": "10.0.0.0/8"})
    assert (actual["protocol"], actual["port"], actual["target.value"]) == ("ANY", None, "10.0.0.0/8")
    fields = CATALOG["SecurityRule"].fields
    assert [
        f.name for f in fields if f.compared and differs(CATALOG["SecurityRule"], f, desired[f.name], actual[f.name])
    ] == []


def test_a_security_group_as_the_target_of_a_rule_is_compared_by_its_id() -> None:
    uri = "/projects/P/providers/Aruba.Network/vpcs/V/securityGroups/G1"
    desired = desired_rule(target={"type": "SecurityGroup", "value": uri})
    assert desired["target.value"] == "g1"
    assert actual_rule(target={"kind": "securitygroup", "value": uri.upper()})["target.value"] == "g1"


@pytest.mark.parametrize(
    ("value", "expected"),
    [(None, EMPTY_SET), ("a", {"a"}), (frozenset({"a", "b"}), {"a", "b"}), (EMPTY_SET, EMPTY_SET)],
)
def test_one_value_none_or_several_become_a_set(value: Any, expected: Any) -> None:
    assert as_set(value) == expected
