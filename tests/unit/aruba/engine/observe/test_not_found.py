"""When a 404 counts as proof that a resource is gone, and which neighbours prevent a creation."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.aruba.engine.observe.not_found import confirm_not_found
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.preflight import check_before_create
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import ProjectVisibility
from tests.unit.aruba.engine.scene import DEADLINE, NOW, UID, FakeCloud, Scene, ago, live, scene

PATH = "/projects/prj-a-id/providers/Aruba.Network/vpcs"
NOTHING = (
    "the API shows neither project prj-a-id nor any other project, which may be an error: the operator creates and "
    "deletes nothing"
)
ALONE = (
    "the API shows other projects, but not project prj-a-id: the operator checks again before it treats the project as "
    "deleted"
)


def condition(name: str, reason: str) -> dict[str, Any]:
    return {"type": name, "status": "True", "reason": reason, "message": "", "observedGeneration": 1}


def active_vpc() -> Scene:
    """Returns an Active VPC."""
    status = {"phase": "Active", "resourceID": "thing-id", "projectID": "prj-a-id"}
    return scene("VPC", status=status | {"conditions": [condition("Active", "Synchronized")]})


def deleting_vpc(seconds: float | None, reason: str = "ShallSynchronize", **status: Any) -> Scene:
    """Returns a VPC in deletion that has been missing for `seconds`. None means for the first time."""
    item = active_vpc()
    item.deleting = True
    assert item.status is not None
    if seconds is None:
        item.status |= {"phaseStartTime": ago(3600)}  # of an earlier phase
    else:
        conditions = [*item.status["conditions"], condition("Deleting", reason)]
        times = {"phaseStartTime": ago(3600), "missingSince": ago(seconds)}
        item.status |= {"phase": "Deleting", **times, "conditions": conditions, **status}
    return item


async def reason_for_doubt(item: Scene, around: ProjectVisibility | Failure, calls: int = 1) -> str | None:
    """Returns why the absence is not accepted, and checks the number of calls for that."""
    cloud = FakeCloud(surroundings=around)
    failure = await confirm_not_found(item.context(), cloud, "thing-id", NOW, DEADLINE)
    assert [(what, path, age.total_seconds()) for what, path, age, _ in cloud.asked] == [
        ("around", f"{PATH}/thing-id", 0.0)
    ] * calls
    assert failure is None or failure.cause is Cause.NOT_VISIBLE
    return None if failure is None else failure.text


DOUBTS = {
    "active, the project exists": (active_vpc(), ProjectVisibility.PROJECT_EXISTS, None),
    "active, the Project object has a new project": (active_vpc(), ProjectVisibility.PROJECT_GONE, None),
    "active, nothing is visible": (active_vpc(), ProjectVisibility.NOTHING_VISIBLE, NOTHING),
    "deleting, the project exists": (deleting_vpc(0), ProjectVisibility.PROJECT_EXISTS, None),
    "missing for the first time, the project is gone": (deleting_vpc(None), ProjectVisibility.PROJECT_GONE, ALONE),
    "missing for the first time, nothing is visible": (deleting_vpc(None), ProjectVisibility.NOTHING_VISIBLE, NOTHING),
    "missing for 119 s, the project is gone": (deleting_vpc(119), ProjectVisibility.PROJECT_GONE, ALONE),
    "missing for 120 s, the project is gone": (deleting_vpc(120), ProjectVisibility.PROJECT_GONE, None),
    "missing for 60 s, nothing is visible": (deleting_vpc(60), ProjectVisibility.NOTHING_VISIBLE, NOTHING),
    "missing for 119 s, nothing is visible": (deleting_vpc(119), ProjectVisibility.NOTHING_VISIBLE, NOTHING),
    "missing for 120 s, nothing is visible": (deleting_vpc(120), ProjectVisibility.NOTHING_VISIBLE, None),
}


@pytest.mark.parametrize("word", DOUBTS)
@pytest.mark.field_case(14)
async def test_what_is_visible_decides_whether_a_404_is_accepted(word: str) -> None:
    item, around, expected = DOUBTS[word]
    assert await reason_for_doubt(item, around) == expected


@pytest.mark.parametrize("around", ProjectVisibility)
async def test_after_an_accepted_delete_a_404_is_expected(around: ProjectVisibility) -> None:
    """The cloud accepted the DELETE, so no call is needed to confirm that the resource is gone."""
    assert await reason_for_doubt(deleting_vpc(5, "Synchronizing"), around, calls=0) is None


async def test_after_an_accepted_delete_the_404_of_another_account_does_not_count() -> None:
    """The deletion may have failed since. A new key of the same account still sees the project."""
    item = deleting_vpc(5, "Synchronizing", account="earlier-key")
    assert "API key is not the one" in await reason_for_doubt(item, ProjectVisibility.PROJECT_GONE)
    assert await reason_for_doubt(item, ProjectVisibility.PROJECT_EXISTS) is None


async def test_after_a_rejected_delete_a_404_is_not_expected() -> None:
    refused = deleting_vpc(5, "Synchronizing", nextAttemptTime=ago(-20))
    assert await reason_for_doubt(refused, ProjectVisibility.NOTHING_VISIBLE) == NOTHING


async def test_an_old_status_of_a_deletion_does_not_make_a_404_expected() -> None:
    """An object can be restored from a backup together with its status."""
    item = deleting_vpc(3600, "Synchronizing")
    item.deleting = False
    assert await reason_for_doubt(item, ProjectVisibility.NOTHING_VISIBLE) == NOTHING


async def test_if_the_visibility_check_fails_the_404_is_not_accepted() -> None:
    for item in (active_vpc(), deleting_vpc(3600)):
        failure = Failure(Cause.FORBIDDEN, "Forbidden")
        cloud = FakeCloud(surroundings=failure)
        assert await confirm_not_found(item.context(), cloud, "thing-id", NOW, DEADLINE) is failure


async def test_the_check_for_a_project_uses_its_own_id() -> None:
    item = scene("Project", status={"phase": "Active", "resourceID": "prj-a-id"})
    cloud = FakeCloud(surroundings=ProjectVisibility.NOTHING_VISIBLE)
    failure = await confirm_not_found(item.context(), cloud, "prj-a-id", NOW, DEADLINE)
    assert failure is not None
    assert (failure.text, failure.title) == (NOTHING, "Nothing is visible")
    assert [path for _, path, _, _ in cloud.asked] == ["/projects/prj-a-id"]


# Neighbours that prevent a creation


VPC = "/projects/shop-prod-id/providers/Aruba.Network/vpcs/shop-net-id"


def new(kind: str, mark: str = "none", **spec: Any) -> Scene:
    """Returns an object whose creation is recorded in its annotation but was not attempted yet."""
    return scene(kind, spec=spec, noted={"create_pending": f"{mark} {UID}"})


def subnet(cidr: Any, name: str = "other-a", state: str = "Active") -> Live:
    return live({"network": {"address": cidr}}, state=state, id=f"{name}-id", name=name)


NEIGHBOURS = [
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


@pytest.mark.parametrize(("cidr", "state", "stands"), NEIGHBOURS)
@pytest.mark.field_case(27)
async def test_a_subnet_that_overlaps_an_existing_one(cidr: Any, state: str, stands: bool) -> None:
    known, other = new("Subnet").context(), subnet(cidr, state=state)
    found = await check_before_create(known, f"{VPC}/subnets", [subnet("10.99.0.0/24"), other], FakeCloud(), DEADLINE)
    text = f"spec.cidr 10.20.1.0/24 overlaps {cidr} of subnet 'other-a' (other-a-id) in the same VPC"
    assert (found is not None) is stands
    if found is not None:
        assert (found.state, found.live, found.violation._replace(advice=())) == (
            ResourceState.NOT_OURS,
            other,
            Violation("CidrMustNotOverlap", text),
        )


async def test_neighbours_are_checked_only_before_the_first_attempt() -> None:
    """After an attempt the neighbour may be the object's own resource. An object in deletion creates nothing."""
    tried, ending = new("Subnet", mark=ago(300)), new("Subnet")
    ending.deleting = True
    for item in (tried, ending):
        found = await check_before_create(
            item.context(), f"{VPC}/subnets", [subnet("10.20.1.0/24")], FakeCloud(), DEADLINE
        )
        assert found is None


GROUPS = f"{VPC}/securityGroups"
RULES = f"{GROUPS}/shop-web-id/securityRules"


async def check_target(value: str, cloud: FakeCloud, kind: str = "SecurityGroup") -> Any:
    item = new("SecurityRule", target={"type": kind, "value": value})
    return await check_before_create(item.context(), RULES, [], cloud, DEADLINE)


@pytest.mark.parametrize("uri", [f"{GROUPS}/g-1", f"{GROUPS}/g-1/", f"{GROUPS.upper()}/g-1"])
async def test_the_target_group_of_a_rule_must_exist(uri: str) -> None:
    there, gone = (FakeCloud(items={f"{GROUPS}/g-1": seen}) for seen in (live(), None))
    assert await check_target(uri, there) is None
    assert [(what, path, age.total_seconds(), proof) for what, path, age, proof in there.asked] == [
        ("item", f"{GROUPS}/g-1", 60.0, True)
    ]
    found = await check_target(uri, gone)
    assert found.state is ResourceState.NOT_OURS
    assert found.violation == Violation("TargetMustExist", f"spec.target.value {uri!r} does not exist in the cloud")


@pytest.mark.parametrize(
    "uri",
    ["g-1", "", f"{GROUPS}/", f"{VPC}/subnets/g-1", f"{VPC.replace('shop-net', 'net-b')}/securityGroups/g-1", "/"],
)
async def test_an_invalid_target_group_is_rejected_without_a_call(uri: str) -> None:
    cloud = FakeCloud()
    found = await check_target(uri, cloud)
    text = f"spec.target.value {uri!r} is not of the form {GROUPS}/<id>"
    assert (found.state, found.live, found.violation) == (
        ResourceState.NOT_OURS,
        None,
        Violation("TargetMustExist", text),
    )
    assert cloud.asked == []


async def test_a_failed_lookup_of_the_target_group_is_not_an_error_in_the_spec() -> None:
    failure = Failure(Cause.TECHNICAL, "down", 503)
    found = await check_target(f"{GROUPS}/g-1", FakeCloud(items={f"{GROUPS}/g-1": failure}))
    assert (found.state, found.failure, found.violation) == (ResourceState.UNREACHABLE, failure, None)


async def test_a_target_that_is_an_ip_range_needs_no_lookup() -> None:
    cloud = FakeCloud()
    assert await check_target("10.0.0.0/8", cloud, "Ip") is None
    assert cloud.asked == []
