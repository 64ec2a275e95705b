"""Validation rules and their messages. Only values that the next call sends are checked.

`object_under_test` has the spec of its kind's sample, in which `spec` replaces fields. The objects that it refers to
are generated, unless `others` has them. `item.parent` is the object as the webhook receives it.
"""

from __future__ import annotations

from typing import Any

import pytest

from hooks.aruba.engine.read.validation import Violation, check_create, check_values
from tests.unit.aruba.engine.builders import ObjectUnderTest, absent_object, active_object, object_under_test, ref


def violations_before_create(item: ObjectUnderTest) -> list[str]:
    return [f"[{v.rule}] {v.text}" for v in check_create(item.kind, item.parent, item.references)]


def violated_rules(item: ObjectUnderTest, *fields: str) -> list[str]:
    """Returns the names of the rules that a call violates if it sends these fields."""
    return [violation.rule for violation in check_values(item.kind, item.references, fields)]


@pytest.mark.parametrize("name", ["main", "a" * 50, "A-1b", "1234", "a--b", "4chr"])
def test_valid_names(name: str) -> None:
    assert violations_before_create(object_under_test("VPC", name=name)) == []


@pytest.mark.parametrize(
    "name", ["net", "a" * 51, "-net-a", "net-a-", "----", "net.a", "net_a", "net a", "nèt-a", "net-a\n"]
)
def test_invalid_names(name: str) -> None:
    text = (
        f"[NameFits] the name {name!r} is invalid in the cloud, which accepts 4 to 50 letters, digits and hyphens, "
        "with no hyphen at the start or end"
    )
    assert violations_before_create(object_under_test("VPC", name=name)) == [text]
    assert violations_before_create(object_under_test("VPC", annotations={"resource_name": name})) == [text]


def test_the_name_in_the_annotation_is_checked_if_there_is_one() -> None:
    assert violations_before_create(object_under_test("VPC", name="net", annotations={"resource_name": "net-a"})) == []
    assert len(violations_before_create(object_under_test("VPC", name="net", annotations={"resource_name": ""}))) == 1


def test_the_name_is_not_checked_before_an_update() -> None:
    item = object_under_test("VPC", name="net", spec={"tags": ["shop"]})  # the name is too short
    assert violated_rules(item, *(f.name for f in item.kind.fields)) == []


@pytest.mark.parametrize("tags", [None, [], ["shop"], ["a" * 30], ["-a-b"], ["shop", "shop"]])
def test_valid_tags(tags: Any) -> None:
    assert violations_before_create(object_under_test("VPC", spec={"tags": tags})) == []


@pytest.mark.parametrize(
    ("tags", "named"),
    [
        (["web"], "'web'"),
        (["shop", ""], "''"),
        (["a" * 31], repr("a" * 31)),
        (["env=prod", "shop", "a b c d", "env=prod"], "'env=prod', 'a b c d'"),
        (["1", "2", "3", "4", "5", "6"], "'1', '2', '3', '4', '5'"),  # the message names five at most
    ],
)
def test_invalid_tags(tags: list[str], named: str) -> None:
    text = f"[TagsFit] spec.tags has {named}, but the cloud accepts 4 to 30 letters, digits and hyphens"
    assert violations_before_create(object_under_test("VPC", spec={"tags": tags})) == [text]


def test_a_field_is_checked_only_if_the_call_sends_it() -> None:
    item = object_under_test("BlockStorage", spec={"tags": ["web"], "bootable": True})  # the tag is too short
    assert violated_rules(item, "sizeGB") == []
    assert violated_rules(item, "tags") == ["TagsFit"]
    assert violated_rules(item, "bootable") == ["ImageWhenBootable"]
    assert violated_rules(item, "sizeGB", "tags", "bootable") == ["TagsFit", "ImageWhenBootable"]


def test_a_duplicate_reference_in_a_list_is_rejected() -> None:
    twice = [ref("net-a"), ref("net-b"), ref("net-b"), ref("net-a")]
    item = object_under_test("CloudServer", spec={"subnetReferences": twice}, others=[boot_volume()])
    assert violations_before_create(item) == ["[NoDuplicates] spec.subnetReferences names default/net-b more than once"]
    assert violated_rules(item, "subnetReferences") == ["NoDuplicates"]
    assert violated_rules(item, "dataVolumeReferences") == []


def test_the_same_name_in_another_namespace_is_no_duplicate() -> None:
    two = [ref("net-a"), {"name": "net-a", "namespace": "other"}]
    item = object_under_test("CloudServer", spec={"subnetReferences": two}, others=[boot_volume()])
    assert violations_before_create(item) == []


# Rules of a kind, and rules about referenced objects


def boot_volume(**spec: Any) -> dict[str, Any]:
    return active_object("BlockStorage", "shop-web1-boot", **({"bootable": True, "image": "LU24-001"} | spec))


@pytest.mark.parametrize(("volume", "violations"), [({}, 0), ({"bootable": False}, 1), ({"bootable": None}, 1)])
def test_a_server_needs_a_bootable_boot_volume(volume: dict[str, Any], violations: int) -> None:
    item = object_under_test("CloudServer", others=[boot_volume(**volume)])
    text = (
        "[BootVolumeMustBeBootable] BlockStorage default/shop-web1-boot is not bootable: "
        "it needs spec.bootable: true and spec.image"
    )
    assert violations_before_create(item) == [text] * violations
    assert violated_rules(item, "bootVolumeReference") == ["BootVolumeMustBeBootable"] * violations
    assert violated_rules(item, "elasticIPReference", "tags") == []


def test_a_missing_referenced_object_violates_no_rule() -> None:
    item = object_under_test("CloudServer", others=[absent_object("BlockStorage", "shop-web1-boot")])
    assert violations_before_create(item) == []


def test_a_rule_of_the_kind_applies_if_the_call_sends_any_of_its_fields() -> None:
    item = object_under_test(
        "CloudServer", spec={"dataVolumeReferences": [ref("shop-web1-boot")]}, others=[boot_volume()]
    )
    assert violated_rules(item, "dataVolumeReferences") == ["BootVolumeIsNoDataVolume"]
    assert violated_rules(item, "bootVolumeReference") == ["BootVolumeIsNoDataVolume"]
    assert violated_rules(item, "subnetReferences") == []


def test_violations_are_in_a_fixed_order() -> None:
    spec = {"tags": ["web"], "subnetReferences": [ref("net-a")] * 2, "dataVolumeReferences": [ref("shop-web1-boot")]}
    item = object_under_test("CloudServer", name="srv", spec=spec, others=[boot_volume(bootable=False)])
    rules = [violation.rule for violation in check_create(item.kind, item.parent, item.references)]
    assert rules == ["NameFits", "TagsFit", "NoDuplicates", "BootVolumeIsNoDataVolume", "BootVolumeMustBeBootable"]


def test_a_spec_that_cannot_be_parsed_violates_no_rule() -> None:
    item = object_under_test("BlockStorage", name="net", spec={"sizeGB": "much", "tags": ["web"]})
    assert item.references.spec is None  # the parsed spec
    assert (violations_before_create(item), violated_rules(item, "tags")) == ([], [])


@pytest.mark.parametrize(
    ("kind", "spec", "expected"),
    [
        ("BlockStorage", {"billingPeriod": "Month"}, None),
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
    item = object_under_test(kind, spec=spec)
    assert check_create(item.kind, item.parent, item.references) == (() if expected is None else (expected,))
