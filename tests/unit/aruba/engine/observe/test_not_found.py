"""When a 404 counts as proof that a resource is gone, and which other resources (neighbours) prevent a creation."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.aruba.engine.observe.lookup.not_found import confirm_not_found
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.preflight.refusals import check_before_create
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import ProjectVisibility  # which projects the API key sees after a 404
from tests.unit.aruba.engine.builders import (
    NOW,
    UID,
    FakeCloud,
    ObjectUnderTest,
    Read,
    absent_object,
    cloud_resource,
    object_under_test,
    time_ago,
)

VPCS = "/projects/prj-a-id/providers/Aruba.Network/vpcs"
NOTHING_VISIBLE_MESSAGE = (
    "the API shows neither project prj-a-id nor any other project, which may be an error: the operator creates and "
    "deletes nothing"
)
PROJECT_GONE_MESSAGE = (
    "the API shows other projects, but not project prj-a-id: the operator checks again before it treats the project as "
    "deleted"
)


def condition(name: str, reason: str) -> dict[str, Any]:
    return {"type": name, "status": "True", "reason": reason, "message": "", "observedGeneration": 1}


def active_vpc() -> ObjectUnderTest:
    status = {"phase": "Active", "resourceID": "thing-id", "projectID": "prj-a-id"}
    return object_under_test("VPC", status=status | {"conditions": [condition("Active", "Synchronized")]})


def deleting_vpc(seconds: float | None, reason: str = "ShallSynchronize", **status: Any) -> ObjectUnderTest:
    """Returns a VPC in deletion, missing for `seconds` (None: just now).

    The reason `ShallSynchronize` means that no DELETE was sent yet, and `Synchronizing` that a DELETE was sent.
    """
    item = active_vpc()
    item.deleting = True
    assert item.status is not None
    if seconds is None:
        item.status |= {"phaseStartTime": time_ago(seconds=3600)}  # of an earlier phase
    else:
        conditions = [*item.status["conditions"], condition("Deleting", reason)]
        times = {"phaseStartTime": time_ago(seconds=3600), "missingSince": time_ago(seconds)}
        item.status |= {"phase": "Deleting", **times, "conditions": conditions, **status}
    return item


async def why_404_is_not_accepted(
    item: ObjectUnderTest, visibility: ProjectVisibility | Failure, calls: int = 1
) -> str | None:
    """Returns why the 404 is not accepted, or None. `calls` is the expected number of visibility checks."""
    cloud = FakeCloud(visibility=visibility)
    failure = await confirm_not_found(item.context(), cloud, "thing-id", NOW)
    assert cloud.calls == [Read("visibility", f"{VPCS}/thing-id", max_age=0.0, proof=True)] * calls
    assert failure is None or failure.cause is Cause.NOT_VISIBLE  # the project or the tenant looks empty
    return None if failure is None else failure.text


# The object, what the API shows, and why the 404 is not accepted. A deletion waits 2 x propagation-window (60 s).
VISIBILITY_CASES = [
    (active_vpc(), ProjectVisibility.PROJECT_EXISTS, None),
    (active_vpc(), ProjectVisibility.PROJECT_GONE, None),  # the Project object has a new project
    (active_vpc(), ProjectVisibility.NOTHING_VISIBLE, NOTHING_VISIBLE_MESSAGE),
    (deleting_vpc(seconds=0), ProjectVisibility.PROJECT_EXISTS, None),
    (deleting_vpc(seconds=None), ProjectVisibility.PROJECT_GONE, PROJECT_GONE_MESSAGE),
    (deleting_vpc(seconds=None), ProjectVisibility.NOTHING_VISIBLE, NOTHING_VISIBLE_MESSAGE),
    (deleting_vpc(seconds=119), ProjectVisibility.PROJECT_GONE, PROJECT_GONE_MESSAGE),
    (deleting_vpc(seconds=120), ProjectVisibility.PROJECT_GONE, None),
    (deleting_vpc(seconds=60), ProjectVisibility.NOTHING_VISIBLE, NOTHING_VISIBLE_MESSAGE),
    (deleting_vpc(seconds=119), ProjectVisibility.NOTHING_VISIBLE, NOTHING_VISIBLE_MESSAGE),
    (deleting_vpc(seconds=120), ProjectVisibility.NOTHING_VISIBLE, None),
]


@pytest.mark.parametrize(("item", "visibility", "expected"), VISIBILITY_CASES)
@pytest.mark.field_case(14)
async def test_what_is_visible_decides_whether_a_404_is_accepted(item, visibility, expected) -> None:
    assert await why_404_is_not_accepted(item, visibility) == expected


@pytest.mark.parametrize("visibility", ProjectVisibility)
async def test_after_an_accepted_delete_a_404_is_expected(visibility: ProjectVisibility) -> None:
    assert await why_404_is_not_accepted(deleting_vpc(seconds=5, reason="Synchronizing"), visibility, calls=0) is None


async def test_after_an_accepted_delete_the_404_of_another_account_does_not_count() -> None:
    """The deletion may have failed after it was accepted. A new key of the same account still sees the project."""
    item = deleting_vpc(seconds=5, reason="Synchronizing", account="earlier-key")  # the API key that last saw the VPC
    assert "API key is not the one" in await why_404_is_not_accepted(item, ProjectVisibility.PROJECT_GONE)
    assert await why_404_is_not_accepted(item, ProjectVisibility.PROJECT_EXISTS) is None


async def test_after_a_rejected_delete_a_404_is_not_expected() -> None:
    refused = deleting_vpc(seconds=5, reason="Synchronizing", nextAttemptTime=time_ago(seconds=-20))  # a backoff
    assert await why_404_is_not_accepted(refused, ProjectVisibility.NOTHING_VISIBLE) == NOTHING_VISIBLE_MESSAGE


async def test_the_phase_deleting_without_a_deletion_timestamp_does_not_make_a_404_expected() -> None:
    """An object can be restored from a backup together with its status."""
    item = deleting_vpc(seconds=3600, reason="Synchronizing")
    item.deleting = False
    assert await why_404_is_not_accepted(item, ProjectVisibility.NOTHING_VISIBLE) == NOTHING_VISIBLE_MESSAGE


async def test_if_the_visibility_check_fails_the_404_is_not_accepted() -> None:
    for item in (active_vpc(), deleting_vpc(seconds=3600)):
        failure = Failure(Cause.FORBIDDEN, "Forbidden")
        cloud = FakeCloud(visibility=failure)
        assert await confirm_not_found(item.context(), cloud, "thing-id", NOW) is failure


async def test_the_check_for_a_project_uses_its_own_id() -> None:
    item = object_under_test("Project", status={"phase": "Active", "resourceID": "prj-a-id"})
    cloud = FakeCloud(visibility=ProjectVisibility.NOTHING_VISIBLE)
    failure = await confirm_not_found(item.context(), cloud, "prj-a-id", NOW)
    assert failure is not None
    assert (failure.text, failure.title) == (NOTHING_VISIBLE_MESSAGE, "Nothing is visible")
    assert [read.path for read in cloud.calls] == ["/projects/prj-a-id"]


# Neighbours that prevent a creation


VPC = "/projects/shop-prod-id/providers/Aruba.Network/vpcs/shop-net-id"


def object_before_create(kind: str, pending: str = "none", **spec: Any) -> ObjectUnderTest:
    """Returns an object whose annotation create-pending has the time of an attempt, or "none" for no attempt yet."""
    return object_under_test(kind, spec=spec, annotations={"create_pending": f"{pending} {UID}"})


def subnet(cidr: Any, name: str = "other-a", state: str = "Active") -> Live:
    return cloud_resource({"network": {"address": cidr}}, state=state, id=f"{name}-id", name=name)


OVERLAP_CASES = [
    ("10.20.1.0/24", "Active", True),
    ("10.20.0.0/16", "InCreation", True),
    ("10.20.1.128/25", "Failed", True),
    ("10.20.0.0/16", "Deleting", False),
    ("10.20.0.0/16", "Deleted", False),
    ("10.20.2.0/24", "Active", False),
    (None, "Active", False),
    ("odd", "Active", False),
    ("fd00::/8", "Active", False),
]
"""The range and the state of an existing subnet, and whether it blocks the creation of 10.20.1.0/24."""


@pytest.mark.parametrize(("cidr", "state", "blocks"), OVERLAP_CASES)
@pytest.mark.field_case(27)
async def test_an_overlapping_subnet_blocks_the_creation(cidr: Any, state: str, blocks: bool) -> None:
    context, other = object_before_create("Subnet").context(), subnet(cidr, state=state)
    found = await check_before_create(context, f"{VPC}/subnets", [subnet("10.99.0.0/24"), other], FakeCloud())
    text = f"spec.cidr 10.20.1.0/24 overlaps {cidr} of subnet 'other-a' (other-a-id) in the same VPC"
    assert (found is not None) is blocks
    if found is not None:
        assert (found.state, found.live) == (ResourceState.NOT_OURS, other)  # another resource is in the way
        assert found.violation._replace(advice=()) == Violation("CidrMustNotOverlap", text)  # any advice


async def test_neighbours_are_checked_only_before_the_first_attempt() -> None:
    """After an attempt the neighbour may be the object's own resource. An object in deletion creates nothing."""
    tried, deleting = object_before_create("Subnet", pending=time_ago(seconds=300)), object_before_create("Subnet")
    deleting.deleting = True
    for item in (tried, deleting):
        found = await check_before_create(item.context(), f"{VPC}/subnets", [subnet("10.20.1.0/24")], FakeCloud())
        assert found is None


GROUPS = f"{VPC}/securityGroups"
RULES = f"{GROUPS}/shop-web-id/securityRules"


async def check_rule_target(value: str, cloud: FakeCloud, kind: str = "SecurityGroup") -> Any:
    item = object_before_create("SecurityRule", target={"type": kind, "value": value})
    return await check_before_create(item.context(), RULES, [], cloud)


@pytest.mark.parametrize("uri", [f"{GROUPS}/g-1", f"{GROUPS}/g-1/", f"{GROUPS.upper()}/g-1"])
async def test_the_target_group_of_a_rule_must_exist(uri: str) -> None:
    existing, gone = (FakeCloud(items={f"{GROUPS}/g-1": seen}) for seen in (cloud_resource(), None))
    assert await check_rule_target(uri, existing) is None
    assert existing.calls == [Read("item", f"{GROUPS}/g-1", max_age=60.0, proof=True)]  # a recent read suffices
    found = await check_rule_target(uri, gone)
    assert found.state is ResourceState.NOT_OURS
    hint = "That field takes an ID or a path; the name of an object belongs in spec.target.securityGroupReference"
    text = f"spec.target.value {uri!r} does not exist in the cloud. {hint}"
    assert found.violation == Violation("TargetMustExist", text)


async def test_the_id_of_a_target_group_stands_for_its_path() -> None:
    targets = ({"type": "SecurityGroup", "value": value} for value in ("g-1", f"{GROUPS}/g-1"))
    by_id, by_path = (object_before_create("SecurityRule", target=target).context() for target in targets)
    assert by_id.references.spec == by_path.references.spec


def test_the_id_of_a_target_group_is_kept_until_the_spec_is_valid_and_the_parents_are_known() -> None:
    item = object_before_create("SecurityRule", target={"type": "SecurityGroup", "value": "g-1"})
    item.others.append(absent_object("VPC", "shop-net"))
    assert item.references.spec.target.value == "g-1"
    assert object_before_create("SecurityRule", protocol="unknown").references.spec is None


@pytest.mark.parametrize(
    "uri",
    ["..", "", f"{GROUPS}/", f"{VPC}/subnets/g-1", f"{VPC.replace('shop-net', 'net-b')}/securityGroups/g-1", "/"],
)
async def test_an_invalid_target_group_is_rejected_without_a_call(uri: str) -> None:
    cloud = FakeCloud()
    found = await check_rule_target(uri, cloud)
    text = f"spec.target.value {uri!r} is not of the form {GROUPS}/<id>"
    assert (found.state, found.live) == (ResourceState.NOT_OURS, None)
    assert found.violation == Violation("TargetMustExist", text)
    assert cloud.calls == []


async def test_a_failed_lookup_of_the_target_group_is_not_an_error_in_the_spec() -> None:
    failure = Failure(Cause.TECHNICAL, "down", 503)  # a failure of the cloud or the network
    found = await check_rule_target(f"{GROUPS}/g-1", FakeCloud(items={f"{GROUPS}/g-1": failure}))
    assert (found.state, found.failure, found.violation) == (ResourceState.UNREACHABLE, failure, None)


async def test_a_target_that_is_an_ip_range_needs_no_lookup() -> None:
    cloud = FakeCloud()
    assert await check_rule_target("10.0.0.0/8", cloud, "Ip") is None
    assert cloud.calls == []
