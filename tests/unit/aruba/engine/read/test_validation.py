"""Validation rules and their messages. Only values that the next call sends are checked."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.aruba.engine.read.validation import Violation, check_create, check_values
from tests.unit.aruba.engine.scene import Scene, absent, ref, scene, shown


def before_creation(item: Scene) -> list[str]:
    return [f"[{v.rule}] {v.text}" for v in check_create(item.kind, item.parent, item.references)]


def for_fields(item: Scene, *fields: str) -> list[str]:
    return [violation.rule for violation in check_values(item.kind, item.references, fields)]


# Names


@pytest.mark.parametrize("name", ["main", "a" * 50, "A-1b", "1234", "a--b", "4chr"])
def test_valid_names(name: str) -> None:
    assert before_creation(scene("VPC", name=name)) == []


@pytest.mark.parametrize(
    "name", ["net", "a" * 51, "-net-a", "net-a-", "----", "net.a", "net_a", "net a", "nèt-a", "net-a\n"]
)
def test_invalid_names(name: str) -> None:
    text = (
        f"[NameFits] the name {name!r} is invalid in the cloud, which accepts 4 to 50 letters, digits and hyphens, "
        "with no hyphen at the start or end"
    )
    assert before_creation(scene("VPC", name=name)) == [text]
    assert before_creation(scene("VPC", noted={"resource_name": name})) == [text]


def test_the_name_in_the_annotation_is_checked_if_there_is_one() -> None:
    assert before_creation(scene("VPC", name="net", noted={"resource_name": "net-a"})) == []
    assert len(before_creation(scene("VPC", name="net", noted={"resource_name": ""}))) == 1


def test_the_name_is_not_checked_before_a_change() -> None:
    item = scene("VPC", name="net", spec={"tags": ["shop"]})
    assert for_fields(item, *(f.name for f in item.kind.fields)) == []


# Tags


@pytest.mark.parametrize("tags", [None, [], ["shop"], ["a" * 30], ["-a-b"], ["shop", "shop"]])
def test_valid_tags(tags: Any) -> None:
    assert before_creation(scene("VPC", spec={"tags": tags})) == []


@pytest.mark.parametrize(
    ("tags", "named"),
    [
        (["web"], "'web'"),
        (["shop", ""], "''"),
        (["a" * 31], repr("a" * 31)),
        (["env=prod", "shop", "a b c d", "env=prod"], "'env=prod', 'a b c d'"),
        (["1", "2", "3", "4", "5", "6"], "'1', '2', '3', '4', '5'"),
    ],
)
def test_invalid_tags(tags: list[str], named: str) -> None:
    text = f"[TagsFit] spec.tags has {named}, but the cloud accepts 4 to 30 letters, digits and hyphens"
    assert before_creation(scene("VPC", spec={"tags": tags})) == [text]


def test_a_field_is_checked_only_if_the_call_sends_it() -> None:
    item = scene("BlockStorage", spec={"tags": ["web"], "billingPeriod": "Month"})
    assert for_fields(item, "sizeGB") == []
    assert for_fields(item, "tags") == ["TagsFit"]
    assert for_fields(item, "billingPeriod") == ["HourlyOnly"]
    assert for_fields(item, "sizeGB", "tags", "billingPeriod") == ["TagsFit", "HourlyOnly"]


# Duplicate references


def test_a_duplicate_reference_in_a_list_is_rejected() -> None:
    twice = [ref("net-a"), ref("net-b"), ref("net-b"), ref("net-a")]
    item = scene("CloudServer", spec={"subnetReferences": twice}, others=[bootable()])
    assert before_creation(item) == ["[NoDuplicates] spec.subnetReferences names default/net-b more than once"]
    assert for_fields(item, "subnetReferences") == ["NoDuplicates"]
    assert for_fields(item, "dataVolumeReferences") == []


def test_the_same_name_in_another_namespace_is_no_duplicate() -> None:
    two = [ref("net-a"), {"name": "net-a", "namespace": "other"}]
    assert before_creation(scene("CloudServer", spec={"subnetReferences": two}, others=[bootable()])) == []


# Rules of a kind, and rules about referenced objects


def bootable(**spec: Any) -> dict[str, Any]:
    return shown("BlockStorage", "shop-web1-boot", **({"bootable": True, "image": "LU24-001"} | spec))


@pytest.mark.parametrize(("volume", "rules"), [({}, 0), ({"bootable": False}, 1), ({"bootable": None}, 1)])
def test_a_server_needs_a_bootable_boot_volume(volume: dict[str, Any], rules: int) -> None:
    item = scene("CloudServer", others=[bootable(**volume)])
    text = (
        "[BootVolumeMustBeBootable] BlockStorage default/shop-web1-boot is not bootable: "
        "it needs spec.bootable: true and spec.image"
    )
    assert before_creation(item) == [text] * rules
    assert for_fields(item, "bootVolumeReference") == ["BootVolumeMustBeBootable"] * rules
    assert for_fields(item, "elasticIPReference", "tags") == []


def test_a_missing_referenced_object_violates_no_rule() -> None:
    assert before_creation(scene("CloudServer", others=[absent("BlockStorage", "shop-web1-boot")])) == []


def test_a_rule_of_the_kind_applies_if_the_call_sends_any_of_its_fields() -> None:
    item = scene("CloudServer", spec={"dataVolumeReferences": [ref("shop-web1-boot")]}, others=[bootable()])
    assert for_fields(item, "dataVolumeReferences") == ["BootVolumeIsNoDataVolume"]
    assert for_fields(item, "bootVolumeReference") == ["BootVolumeIsNoDataVolume"]
    assert for_fields(item, "subnetReferences") == []


def test_violations_are_in_a_fixed_order() -> None:
    spec = {"tags": ["web"], "subnetReferences": [ref("net-a")] * 2, "dataVolumeReferences": [ref("shop-web1-boot")]}
    item = scene("CloudServer", name="srv", spec=spec, others=[bootable(bootable=False)])
    rules = [violation.rule for violation in check_create(item.kind, item.parent, item.references)]
    assert rules == ["NameFits", "TagsFit", "NoDuplicates", "BootVolumeIsNoDataVolume", "BootVolumeMustBeBootable"]


def test_a_spec_that_cannot_be_parsed_violates_no_rule() -> None:
    item = scene("BlockStorage", name="net", spec={"sizeGB": "much", "tags": ["web"]})
    assert item.references.spec is None
    assert (before_creation(item), for_fields(item, "tags")) == ([], [])


HOURLY = "spec.billingPeriod Month is not possible for a volume: the cloud accepts only Hour"


@pytest.mark.parametrize(
    ("kind", "spec", "expected"),
    [
        ("BlockStorage", {"billingPeriod": "Month"}, Violation("HourlyOnly", HOURLY)),
        ("ElasticIP", {"billingPeriod": "Month"}, None),
        (
            "BlockStorage",
            {"image": "LU24-001"},
            Violation("ImageWhenBootable", "spec.image 'LU24-001' needs spec.bootable: true"),
        ),
        (
            "BlockStorage",
            {"bootable": True},
            Violation("ImageWhenBootable", "spec.image is needed on a bootable volume, for example LU24-001"),
        ),
        ("Subnet", {"cidr": "10.20.1.0/24"}, None),
        (
            "Subnet",
            {"cidr": "11.0.0.0/24"},
            Violation(
                "CidrMustBeValid", "spec.cidr 11.0.0.0/24 is not inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16"
            ),
        ),
        (
            "Subnet",
            {"cidr": "10.0.0.1/24"},
            Violation("CidrMustBeValid", "spec.cidr 10.0.0.1/24 is not an IPv4 range: 10.0.0.1/24 has host bits set"),
        ),
    ],
)
def test_the_messages_of_the_kinds_own_rules(kind: str, spec: dict[str, Any], expected: Violation | None) -> None:
    item = scene(kind, spec=spec)
    assert check_create(item.kind, item.parent, item.references) == (() if expected is None else (expected,))
