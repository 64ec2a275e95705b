"""Objects that the Go operator left behind, in every phase (go §2.2).

The webhooks take them over without a write to the cloud. Its finalizer is removed together with Metacontroller's.
"""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any, NamedTuple

import pytest

from tests.support import kinds
from tests.support.adoption import annotations_patch, create_foreign_resource, create_orphaned_resources, kind_and_name
from tests.support.checks import condition
from tests.support.kinds import has_ready_reason, is_subject_gone, live_subject
from tests.support.system import API, HOOKS, PLURALS, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("SecurityRule")
WHEN = "2026-06-01T08:00:00Z"


class Left(NamedTuple):
    """An object as the Go operator left it.

    `visited` are its phases with their reasons. `known`: the status has the ID. `there`: the resource exists.
    """

    visited: tuple[tuple[str, str], ...]
    known: bool = True
    there: bool = True

    @property
    def phase(self) -> str:
        return self.visited[-1][0]


MADE = (("Pending", "Synchronized"), ("Creating", "Synchronized"))
ACTIVE = Left((*MADE, ("Active", "Synchronized")))
GOING_ON = {
    "active": ACTIVE,
    **{
        f"updating, {reason}": Left((*MADE, ("Active", "Synchronized"), ("Updating", reason)))
        for reason in ("ShallSynchronize", "Synchronizing", "Synchronized", "Failed")
    },
    "failed in the cloud once": Left((*MADE, ("Active", "Synchronized"), ("Failed", "Synchronized"))),
    "timed out while updating": Left((*MADE, ("Active", "Synchronized"), ("Updating", "Failed"), ("Failed", "Failed"))),
    "strict about an empty tenant": Left((*MADE, ("Failed", "PostValidationFailed"))),
    "refused an update": Left((*MADE, ("Active", "Synchronized"), ("Failed", "ValidationFailed"))),
}
"""Objects with an ID."""
FOUND = {
    f"creating, {reason}": Left((("Pending", "Synchronized"), ("Creating", reason)), known=False)
    for reason in ("ShallSynchronize", "Synchronizing", "Synchronized")
} | {
    "timed out while creating": Left((("Pending", "Synchronized"), ("Creating", "Failed"), ("Failed", "Failed")), False)
}
"""Objects without an ID whose resource exists and can be found by its name."""


def status_of(left: Left, item: Object, ids: dict[tuple[str, str], str]) -> Object:
    """Returns the status in the Go operator's format: without message, phaseStartTime and Ready."""
    conditions = [
        {
            "type": phase,
            "status": "True" if phase == left.phase else "False",
            "reason": reason,
            "message": f"{phase} {reason} - OK",
            "lastTransitionTime": WHEN,
            "observedGeneration": 1,
        }
        for phase, reason in left.visited
    ]
    known = {"resourceID": ids[kind_and_name(item)]} if left.known else {}
    parents = {}
    for field in kinds.KINDS[item["kind"]].references:
        value = item["spec"].get(field.name)
        if field.to is not None and value:
            found = [ids[field.to.kind, entry["name"]] for entry in (value if isinstance(value, list) else [value])]
            parents[field.id_field] = found if field.many else found[0]
    return {"phase": left.phase, "observedGeneration": 1, "conditions": conditions, **known, **parents}


async def leave(system: System, left: Left, item: Object, ids: dict[tuple[str, str], str]) -> None:
    """Creates the object as the Go operator left it."""
    kind = item["kind"]
    item["metadata"]["finalizers"] = [theirs(kind)]
    await system.apply(item)
    url = f"{API}/namespaces/default/{PLURALS[kind]}/{item['metadata']['name']}"
    live = (await system.kube.get(url)).json()
    answer = await system.kube.put(f"{url}/status", json={**live, "status": status_of(left, item, ids)})
    assert answer.status_code == 200, answer.text


def theirs(kind: str) -> str:
    return f"{kind.lower()}.arubacloud.com/finalizer"


@asynccontextmanager
async def left_by_go(kind: str, left: Left, **spec: Any) -> AsyncIterator[tuple[System, str, int]]:
    """Creates the subject as it was left, and everything it needs as Active.

    Yields the system, the ID of the resource and the number of calls so far. The webhooks are not running yet.
    """
    async with running_system() as system:
        if "tags" in spec:  # other tags are drift only if the cloud shows tags
            await system.set_quirks(dropsTags={})
        items = [*kinds.prerequisites(kind), kinds.subject(kind)]
        ids = await create_orphaned_resources(system, *items)
        if not left.there:
            await system.admin("DELETE", f"resources/{ids[kind, kinds.name(kind)]}")
        system.net.cut(HOOKS)
        for item in kinds.prerequisites(kind):
            await leave(system, ACTIVE, item, ids)
        await leave(system, left, kinds.subject(kind, **spec), ids)
        since = int((await system.calls())[-1]["n"])
        yield system, ids[kind, kinds.name(kind)], since


def begin(system: System) -> None:
    system.operator = system.start_hooks()


@pytest.mark.parametrize("left", GOING_ON)
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_an_object_with_an_id_is_taken_over(kind: str, left: str) -> None:
    async with left_by_go(kind, GOING_ON[left]) as (system, resource, since):
        begin(system)
        await system.until(system.all_active)
        await asyncio.sleep(400)
        item = await live_subject(system, kind)
        assert condition(item, "Ready")["status"] == "True", item["status"]["message"]
        assert (item["status"]["resourceID"], item["status"]["origin"]) == (resource, "TakenOver")
        assert await system.writes(since) == []


@pytest.mark.parametrize("left", FOUND)
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.own_names
async def test_an_object_without_an_id_gets_the_resource_of_its_name(kind: str, left: str) -> None:
    async with left_by_go(kind, FOUND[left]) as (system, resource, since):
        begin(system)
        await system.until(system.all_active, within=30)
        item = await live_subject(system, kind)
        assert (item["status"]["resourceID"], item["status"]["origin"]) == (resource, "TakenOver")
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.own_names
async def test_an_object_without_an_id_and_two_resources_of_its_name(kind: str) -> None:
    async with left_by_go(kind, FOUND["creating, Synchronizing"]) as (system, resource, since):
        begin(system)
        system.net.cut(HOOKS)
        twin = await create_foreign_resource(system, kind, [])
        begin(system)
        await asyncio.sleep(60)
        status = (await live_subject(system, kind))["status"]
        assert (status["phase"], status.get("resourceID")) == ("Failed", None)
        assert resource in status["message"]
        assert twin in status["message"]
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
async def test_an_object_without_a_resource_creates_one(kind: str) -> None:
    """The Go operator may have sent a POST just before it stopped, so the webhooks wait for one propagation window."""
    async with left_by_go(kind, Left((("Pending", "Synchronized"), ("Creating", "Synchronizing")), False, False)) as (
        system,
        _,
        since,
    ):
        begin(system)
        await asyncio.sleep(50)
        assert await system.writes(since) == []
        await system.until(system.all_active, within=120)
        assert [row["method"] for row in await system.writes(since)] == ["POST"]


@pytest.mark.quick
@pytest.mark.parametrize("kind", [kind for kind in kinds.TAGGED if kinds.KINDS[kind].rotation is None])
async def test_drift_from_the_go_operator_is_reported_and_edits_are_applied(kind: str) -> None:
    """The operator does not correct this drift by default. The user's next edit is sent as usual."""
    async with left_by_go(kind, ACTIVE, tags=["left", "over"]) as (system, _, since):
        begin(system)
        await system.until(lambda: has_ready_reason(system, kind, "Drifted"))
        await asyncio.sleep(400)
        assert await system.writes(since) == []
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["edited"]}})
        await system.until(lambda: has_ready_reason(system, kind, "Available"))
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]


@pytest.mark.parametrize("kind", ["Project", "VPC", "BlockStorage"])
async def test_drift_from_the_go_operator_is_corrected_if_the_policy_says_so(kind: str) -> None:
    async with left_by_go(kind, ACTIVE, tags=["left", "over"]) as (system, _, since):
        begin(system)
        await system.until(lambda: has_ready_reason(system, kind, "Drifted"))
        await system.patch(kind, kinds.name(kind), annotations_patch(drift_policy="correct"))
        await system.until(lambda: has_ready_reason(system, kind, "Available"))
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]


GOING = {
    "active": ACTIVE,
    **{
        f"deleting, {reason}": Left((*MADE, ("Active", "Synchronized"), ("Deleting", reason)))
        for reason in ("ShallSynchronize", "Synchronizing", "Synchronized")
    },
    "timed out while deleting": Left((*MADE, ("Active", "Synchronized"), ("Deleting", "Failed"), ("Failed", "Failed"))),
    **FOUND,
}


@pytest.mark.parametrize("left", GOING)
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.own_names
async def test_an_object_in_deletion_is_removed_with_its_resource(kind: str, left: str) -> None:
    async with left_by_go(kind, GOING[left]) as (system, resource, since):
        await system.delete(kind, kinds.name(kind))
        begin(system)
        await system.until(lambda: is_subject_gone(system, kind), within=400)
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [resource]
        assert resource not in {row["id"] for row in await system.resources()}


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_an_object_in_deletion_without_a_resource_is_removed(kind: str) -> None:
    for left in (
        Left((("Pending", "Synchronized"),), False, False),
        Left((*MADE, ("Deleted", "Synchronized")), True, False),
    ):
        async with left_by_go(kind, left) as (system, _, since):
            await system.delete(kind, kinds.name(kind))
            begin(system)
            await system.until(lambda system=system: is_subject_gone(system, kind), within=200)  # type: ignore[misc]
            assert await system.writes(since) == []


@pytest.mark.quick
async def test_two_objects_share_one_resource_of_the_go_operator() -> None:
    """The second object never had an ID (W10). The first keeps the resource, and the second names the first."""
    async with left_by_go("VPC", ACTIVE) as (system, resource, since):
        ids = {("Project", "shop"): (await system.status("Project", "shop"))["resourceID"]}
        second = kinds.subject("VPC")
        second["metadata"]["namespace"] = "team-b"
        second["metadata"]["finalizers"] = [theirs("VPC")]
        await system.apply(second)
        url = f"{API}/namespaces/team-b/vpcs/{kinds.name('VPC')}"
        live = (await system.kube.get(url)).json()
        status = status_of(FOUND["creating, Synchronizing"], second, ids)
        assert (await system.kube.put(f"{url}/status", json={**live, "status": status})).status_code == 200
        begin(system)
        await asyncio.sleep(60)
        status = await system.status("VPC", kinds.name("VPC"), "team-b")
        assert status["phase"] == "Failed"
        assert f"The resource {resource} belongs to VPC default/{kinds.name('VPC')}" in status["message"]
        await system.delete("VPC", kinds.name("VPC"), "team-b")
        await asyncio.sleep(120)
        assert await system.get("VPC", kinds.name("VPC"), "team-b") is None
        assert (await system.status("VPC", kinds.name("VPC")))["resourceID"] == resource
        assert await system.writes(since) == []


async def test_a_deletion_waits_for_another_object_that_is_adopting_the_resource() -> None:
    """The message names the other object. When its claim is removed, the resource is deleted."""
    async with left_by_go("VPC", FOUND["creating, Synchronizing"]) as (system, resource, _):
        await asyncio.sleep(2)
        younger = kinds.subject("VPC")
        younger["metadata"] = {"name": "younger", "namespace": "default"}
        younger["metadata"]["annotations"] = annotations_patch(suspend="true")["metadata"]["annotations"]
        await system.apply(younger)
        uid = (await system.get("VPC", "younger") or {})["metadata"]["uid"]
        await system.patch("VPC", "younger", annotations_patch(adopting=f"{resource} {uid}"))
        await system.delete("VPC", kinds.name("VPC"))
        begin(system)
        await asyncio.sleep(60)
        message = (await live_subject(system, "VPC"))["status"]["message"]
        assert message.startswith("VPC default/younger also claims this resource, but is newer and will release it")
        assert resource in {row["id"] for row in await system.resources()}
        await system.patch("VPC", "younger", annotations_patch(adopting=None))
        await system.until(lambda: is_subject_gone(system, "VPC"), within=60)
        assert resource not in {row["id"] for row in await system.resources()}
