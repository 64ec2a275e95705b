"""The comparison of spec and live resource: changes, immutable fields, unmanaged links, wrong parents and drift."""

from __future__ import annotations

import os
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from hooks.aruba.engine.observe.differences.diff import Diff, ImmutableField, UnmanagedLink, compute_diff
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.digest import digest
from hooks.aruba.model.live import Live
from tests.unit.aruba.engine.builders import (
    CATALOG,
    ObjectUnderTest,
    absent_object,
    active_object,
    cloud_resource,
    object_under_test,
    ref,
    unready_object,
)

ROOT = Path(__file__).parents[5]
NETWORK = "/projects/prj-a-id/providers/Aruba.Network"
STORAGE = "/projects/prj-a-id/providers/Aruba.Storage/blockStorages"


def diff_of(item: ObjectUnderTest, resource: Live | None, path: str | None = None) -> Diff:
    ctx = item.context()  # the input of a pass
    return compute_diff(ctx if path is None else replace(ctx, path=path), resource)


# Digests


VALUES = {
    "tags": frozenset({"shop", "prod", "x-ray", "k8s-web"}),
    "size": 20,
    "on": True,
    "none": None,
    "ids": frozenset({"b1", "a1"}),
}
PRINT_DIGESTS = f"""
from hooks.aruba.engine.observe.differences.values import digest
print(digest({VALUES!r}), digest(["attach", frozenset({{"b", "a"}}), frozenset()]))
"""


@pytest.mark.sweep
@pytest.mark.parametrize("seed", ["0", "1", "4711"])
def test_a_digest_is_the_same_in_every_process(seed: str) -> None:
    """The order of a set differs between processes, but a replica must recognise a call that another one sent."""
    run = subprocess.run(
        [sys.executable, "-c", PRINT_DIGESTS],
        cwd=ROOT,
        env=os.environ | {"PYTHONHASHSEED": seed},
        capture_output=True,
        text=True,
        check=True,
    )
    own_digests = [digest(VALUES), digest(["attach", frozenset({"b", "a"}), frozenset()])]
    assert run.stdout.split() == own_digests == ["101c578b1e73", "622147c6fcf9"]


def test_a_digest_depends_on_the_values_but_not_on_their_order() -> None:
    assert digest(dict(reversed(VALUES.items()))) == digest(VALUES)
    others = [VALUES | {"size": 21}, VALUES | {"on": False}, VALUES | {"none": ""}, VALUES | {"tags": frozenset()}]
    digests = {digest(values) for values in [VALUES, *others]}
    assert len(digests) == 5
    assert digest(["attach", frozenset({"a"}), frozenset()]) != digest(["attach", frozenset(), frozenset({"a"})])


# Changes and immutable fields


def volume(
    size: int = 20, annotations: dict[str, str] | None = None, status: Any = None, others: Any = (), **spec: Any
) -> ObjectUnderTest:
    """Returns a BlockStorage. `others` replace the objects that are generated for its references."""
    desired = {"sizeGB": size, **spec}
    return object_under_test(
        "BlockStorage", spec=desired, annotations=annotations or {}, status=status, others=list(others)
    )


def cloud_volume(size: int = 20, **properties: Any) -> Live:
    body = {"sizeGb": size, "billingPeriod": "Hour", "dataCenter": "ITBG-1", "type": "Standard", **properties}
    return cloud_resource(body, location={"value": "ITBG-Bergamo"}, tags=["k8s-aaaaaaaaaaaaaaaa"])  # an owner tag


def test_without_a_resource_or_a_valid_spec_nothing_is_compared() -> None:
    assert diff_of(volume(), None) == Diff()
    assert diff_of(volume(size="much"), cloud_volume()) == Diff()  # type: ignore[arg-type]


def test_an_up_to_date_resource_needs_no_change() -> None:
    found = diff_of(volume(), cloud_volume())
    assert found.changes == found.immutable == found.unmanaged == found.wrong_parents == ()
    assert len(found.digest) == 12  # the digest of the desired values


def test_one_put_covers_all_its_fields() -> None:
    found = diff_of(volume(size=30, tags=["shop"]), cloud_volume(billingPeriod="Month"))
    (change,) = found.changes  # a change is one request to the cloud
    assert change.fields == ("tags", "sizeGB", "billingPeriod")
    assert not found.immutable  # a request can resolve the difference
    desired_values = {"tags": frozenset({"shop"}), "sizeGB": 30, "billingPeriod": "Hour"}
    assert change.digest == digest(desired_values)


def test_the_digest_of_a_put_covers_all_desired_values() -> None:
    """If a read shows half of the change applied, the other half does not count as a new change."""
    unchanged, half_applied = cloud_volume(), cloud_volume(size=30)
    desired = volume(size=30, tags=["shop"])
    first, second = (diff_of(desired, resource).changes[0] for resource in (unchanged, half_applied))
    assert (first.fields, second.fields) == (("tags", "sizeGB"), ("tags",))
    assert first.digest == second.digest
    assert diff_of(volume(size=40, tags=["shop"]), unchanged).changes[0].digest != first.digest


def test_a_volume_can_grow_but_not_shrink() -> None:
    found = diff_of(volume(size=10), cloud_volume())
    assert (found.changes, found.immutable) == ((), (ImmutableField("sizeGB", 10, 20),))
    assert [change.fields for change in diff_of(volume(size=21), cloud_volume()).changes] == [("sizeGB",)]


def test_a_change_of_immutable_fields_is_reported_and_the_rest_is_sent() -> None:
    found = diff_of(volume(size=30, zone="ITBG-2", type="Performance"), cloud_volume())
    assert [change.fields for change in found.changes] == [("sizeGB",)]
    assert found.immutable == (
        ImmutableField("zone", "ITBG-2", "ITBG-1"),  # the field, the wanted value, and the actual one
        ImmutableField("type", "Performance", "Standard"),
    )
    assert found.changes  # they do not hold back the change that a request can make


def test_the_spec_has_no_digest_while_a_reference_is_unresolved() -> None:
    known = diff_of(object_under_test("VPC"), cloud_resource())
    assert diff_of(object_under_test("VPC", spec={"tags": ["shop"]}), cloud_resource()).digest != known.digest != ""
    for other in (absent_object("Project", "shop-prod"), unready_object("Project", "shop-prod")):  # no resource yet
        assert diff_of(object_under_test("VPC", others=[other]), cloud_resource()).digest == ""


# Links of a server


def server(status: dict[str, Any] | None = None, others: tuple[Any, ...] = (), **spec: Any) -> ObjectUnderTest:
    """Returns a CloudServer. Its default status has `thing-id`, the default ID of a `cloud_resource`."""
    return object_under_test("CloudServer", spec=spec, status=status or {"resourceID": "thing-id"}, others=list(others))


def cloud_server(subnets: list[str], *uris: str) -> Live:
    """Returns a live server in the security group of the kind's sample spec. `uris` are further attached resources."""
    interfaces = [{"subnet": f"{NETWORK}/vpcs/net-a-id/subnets/{subnet}"} for subnet in subnets]
    group = f"{NETWORK}/vpcs/net-a-id/securityGroups/shop-web-id"
    links = [{"uri": uri} for uri in (group, *uris)]
    boot = {"uri": f"{STORAGE}/shop-web1-boot-id"}
    resource = cloud_resource({"networkInterfaces": interfaces, "linkedResources": links, "bootVolume": boot})
    unused = (field.name for field in CATALOG["CloudServer"].attachments if field.read(resource) is None)
    return resource._replace(known=dict.fromkeys(unused, frozenset()))  # links that are known to be empty


SUBNET_ID = "shop-front-id"  # the subnet of the kind's sample


def test_an_up_to_date_server_needs_no_change() -> None:
    found = diff_of(server(), cloud_server([SUBNET_ID], f"{STORAGE}/shop-web1-boot-id"))
    assert (found.changes, found.immutable, found.unmanaged) == ((), (), ())


def test_manually_attached_links_are_reported_and_kept() -> None:
    resource = cloud_server([SUBNET_ID, "other-net"], f"{STORAGE}/disk-x", f"{NETWORK}/elasticIps/addr-x")
    found = diff_of(server(), resource)
    assert (found.changes, found.immutable) == ((), ())
    assert found.unmanaged == (
        UnmanagedLink("subnetReferences", frozenset({"other-net"})),
        UnmanagedLink("dataVolumeReferences", frozenset({"disk-x"})),
        UnmanagedLink("elasticIPReference", frozenset({"addr-x"})),
    )


def test_only_links_that_the_operator_made_are_removed() -> None:
    status = {"resourceID": "thing-id", "dataVolumeIDs": ["DISK-A"]}  # what the operator has attached
    resource = cloud_server([SUBNET_ID], f"{STORAGE}/disk-a", f"{STORAGE}/disk-x")
    found = diff_of(server(status), resource)
    (change,) = found.changes
    # `add` and `remove` are the IDs to attach and detach. The digest covers them and the name of the cloud's action.
    assert (change.fields, change.add, change.remove) == (("dataVolumeReferences",), frozenset(), {"disk-a"})
    assert change.digest == digest(["attachDetachDataVolumes", frozenset(), frozenset({"disk-a"})])
    assert found.unmanaged == (UnmanagedLink("dataVolumeReferences", frozenset({"disk-x"})),)


@pytest.mark.parametrize("missing", [absent_object, unready_object])
def test_no_link_is_removed_while_a_reference_of_the_list_is_unresolved(missing: Any) -> None:
    """An object can be missing for a short time, for example after a restore. That must not detach anything."""
    status = {"resourceID": "thing-id", "dataVolumeIDs": ["disk-a-id", "disk-b-id"]}
    spec = {"dataVolumeReferences": [ref("disk-a")]}
    resource = cloud_server([SUBNET_ID], f"{STORAGE}/disk-a-id", f"{STORAGE}/disk-b-id")
    assert [change.remove for change in diff_of(server(status, **spec), resource).changes] == [{"disk-b-id"}]
    found = diff_of(server(status, (missing("BlockStorage", "disk-a"),), **spec), resource)
    assert (found.changes, found.unmanaged) == ((), ())


def test_only_active_resources_are_attached() -> None:
    spec = {"dataVolumeReferences": [ref("disk-a"), ref("disk-b")]}
    (change,) = diff_of(server(**spec), cloud_server([SUBNET_ID])).changes
    assert change.add == {"disk-a-id", "disk-b-id"}
    provisioning = active_object("BlockStorage", "disk-b")
    provisioning["status"]["phase"] = "Provisioning"
    for other in (unready_object("BlockStorage", "disk-b"), provisioning):
        (change,) = diff_of(server(others=(other,), **spec), cloud_server([SUBNET_ID])).changes
        assert change.add == {"disk-a-id"}


def test_the_server_waits_for_resources_that_cannot_be_attached() -> None:
    """`waits` says why referenced objects cannot be attached yet. The state of attached resources does not matter."""
    spec = {"dataVolumeReferences": [ref("disk-a"), ref("disk-b")]}
    broken = active_object("BlockStorage", "disk-b")
    broken["status"]["phase"] = "Failed"
    item = server(others=(broken,), **spec)
    one, both = [f"{STORAGE}/disk-a-id"], [f"{STORAGE}/disk-a-id", f"{STORAGE}/disk-b-id"]
    assert diff_of(item, cloud_server([SUBNET_ID], *one)).waits == (
        f"BlockStorage {broken['metadata']['namespace']}/disk-b has failed",
    )
    assert diff_of(item, cloud_server([SUBNET_ID], *both)).waits == ()


def test_changes_are_in_the_kinds_order_and_have_their_own_digests() -> None:
    spec = {"subnetReferences": [ref("net-b")], "elasticIPReference": ref("addr-a")}
    status = {"resourceID": "thing-id", "subnetIDs": [SUBNET_ID]}
    found = diff_of(server(status, **spec), cloud_server([SUBNET_ID]))
    assert [change.change.name for change in found.changes] == [  # type: ignore[union-attr]
        "associateDisassociateSubnets",
        "associateDisassociateElasticIPs",
    ]
    first, second = found.changes
    assert (first.add, first.remove, second.add, second.remove) == ({"net-b-id"}, {SUBNET_ID}, {"addr-a-id"}, set())
    assert first.digest != second.digest


# Parents


RULE_PATH = f"{NETWORK}/vpcs/net-a-id/securityGroups/shop-web-id/securityRules"


def test_a_changed_reference_to_a_parent_is_immutable() -> None:
    item = object_under_test("Subnet", spec={"vpcReference": ref("net-b")})
    found = diff_of(item, cloud_resource(), "/projects/SHOP-PROD-ID/providers/Aruba.Network/vpcs/net-a-id/subnets")
    assert found.immutable == (ImmutableField("vpcReference", "net-b-id", "net-a-id"),)


PARENTS_IN_RESPONSE = [
    ({}, {}, []),
    ({"vpc": {"uri": f"{NETWORK}/vpcs/net-a-id"}}, {"project": {"id": "prj-a-id"}}, []),
    ({"vpc": {"uri": "/x/vpcs/NET-A-ID/"}}, {"project": {"id": "PRJ-A-ID"}}, []),
    ({"vpc": None}, {"project": {"id": None}}, []),
    ({"vpc": {"uri": ""}}, {"project": {"id": ""}}, []),
    ({"vpc": "odd"}, {"project": {"id": 17}}, []),
    ({}, {"project": {"id": "prj-b"}}, ["ProjectMustMatchCloud"]),
    ({"vpc": {"uri": f"{NETWORK}/vpcs/net-b"}}, {}, ["VPCMustMatchCloud"]),
    ({"vpc": {"uri": "net-b"}}, {"project": {"id": "prj-b"}}, ["ProjectMustMatchCloud", "VPCMustMatchCloud"]),
]
"""The properties and the metadata of a live security rule, and the rules that they violate."""


@pytest.mark.parametrize(("properties", "metadata", "rules"), PARENTS_IN_RESPONSE)
def test_parents_in_the_live_resource_are_compared(properties: Any, metadata: Any, rules: list[str]) -> None:
    """A parent that the response does not contain is no conflict."""
    found = diff_of(object_under_test("SecurityRule"), cloud_resource(properties, **metadata), RULE_PATH)
    assert [violation.rule for violation in found.wrong_parents] == rules


def test_the_message_about_a_wrong_parent_names_both_parents_and_the_field() -> None:
    path = "/projects/prj-a-id/providers/Aruba.Network/vpcs"
    found = diff_of(object_under_test("VPC"), cloud_resource(project={"id": "prj-b"}), path)
    text = "the cloud shows it in Project prj-b, but spec.projectReference refers to prj-a-id"
    assert found.wrong_parents == (Violation("ProjectMustMatchCloud", text),)
    assert diff_of(object_under_test("VPC"), cloud_resource(project={"id": "prj-A-id"}), path).wrong_parents == ()


# Drift


def drifted_volume(policy: str | None, applied: str | None, **more: Any) -> Diff:
    """Diffs a volume that was resized in the cloud. `applied` is the digest of the last applied spec, or "current"."""
    item = volume(
        annotations={} if policy is None else {"drift_policy": policy}, status={"resourceID": "thing-id"}, **more
    )
    assert item.status is not None
    item.status["appliedSpec"] = diff_of(item, cloud_volume(size=10)).digest if applied == "current" else applied
    return diff_of(item, cloud_volume(size=10))


@pytest.mark.parametrize("policy", ["correct", "report", "invalid", None])  # an invalid value counts as "report"
@pytest.mark.parametrize(("applied", "drift"), [("current", True), ("older", False), (None, False)])
def test_a_difference_is_drift_if_the_spec_was_applied_before(policy: Any, applied: Any, drift: bool) -> None:
    found = drifted_volume(policy, applied)
    reported = drift and policy in ("report", "invalid")
    assert found.drifted is drift  # `drifted`: the cloud has changed; `drift`: the changes that are only reported
    assert [change.fields for change in (found.drift if reported else found.changes)] == [("sizeGB",)]
    assert not (found.changes if reported else found.drift)
    assert not found.immutable


def test_with_an_unresolved_reference_a_difference_counts_as_drift() -> None:
    assert drifted_volume(policy="report", applied="older", others=[unready_object("Project", "shop-prod")]).drift


def test_without_a_difference_there_is_no_drift() -> None:
    applied = diff_of(volume(), cloud_volume()).digest  # so that any difference would be drift
    item = volume(annotations={"drift_policy": "report"}, status={"appliedSpec": applied})
    found = diff_of(item, cloud_volume())
    assert (found.drifted, found.drift, found.changes) == (False, (), ())
