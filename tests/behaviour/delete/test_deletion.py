"""When a resource counts as gone, the order of deletions, and what is never deleted."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

import pytest

from hooks.aruba.cloud import paths
from hooks.fakes.aruba_cloud import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterReads
from tests.kinds.data import kind_data
from tests.support import kinds
from tests.support.checks import condition
from tests.support.kinds import is_subject_gone
from tests.support.manual_calls import manual_calls
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind


def slow_to_go(*names: str) -> Timings:
    """A deleted resource shows `Deleting` for five reads."""
    paces = {kind: {**FAST.durations[kind], "delete": AfterReads(5)} for kind in names}
    return Timings({**FAST.durations, **paces})


@pytest.mark.quick
@pytest.mark.field_case(5)
async def test_a_parent_is_deleted_after_its_child_is_gone() -> None:
    """Subnet and VPC are deleted together. The operator deletes the VPC only after the subnet is really gone."""
    async with running_system(timings=slow_to_go("Subnet")) as system:
        subnet = await kinds.create_subject(system, "Subnet")
        since = (await system.calls())[-1]["n"]
        await system.delete("Subnet", "shop")
        await system.delete("VPC", "shop")
        await system.until(lambda: is_subject_gone(system, "VPC"), within=300)
        calls = [row for row in await system.calls(since) if f"/subnets/{subnet}" in row["path"]]
        [gone] = [row["n"] for row in calls if row["method"] == "GET" and row["status"] == 404][:1]
        [vpc_delete] = [
            row["n"] for row in await system.calls(since, method="DELETE") if "/subnets/" not in row["path"]
        ]
        assert gone < vpc_delete
        assert len(await kinds.deleted_paths(system, "Subnet")) == 1


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(5)
async def test_the_object_stays_until_its_resource_is_gone(kind: str) -> None:
    """The operator sends one DELETE and keeps the object until a read shows that the resource is gone."""
    async with running_system(timings=slow_to_go(kind)) as system:
        await kinds.create_subject(system, kind)
        before = len(await system.events())
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=300)
        assert [row["deletedAt"] is None for row in await kinds.resources_ever_created(system, kind)] == [False]
        assert len(await kinds.deleted_paths(system, kind)) == 1
        assert len(await system.events()) - before <= 5


PROBLEM = {"title": "Not Found", "status": 404, "type": "https://tools.ietf.org/html/rfc7231#section-6.5.4"}
ENDED: dict[str, Callable[[Object], Object]] = {
    "problem": lambda body: {"status": 404, "body": PROBLEM, "headers": {"content-type": "application/problem+json"}},
    "empty": lambda body: {"status": 404},
    "Deleted": lambda body: {"status": 200, "body": {**body, "status": {"state": "Deleted"}}},
}
REFUSAL = {"title": "Bad Request", "detail": "The resource is already in deletion", "status": 400}
ANSWERS: dict[str, Object] = {
    "202": {"status": 202},
    "204": {"status": 204},
    "404": {"status": 404, "body": PROBLEM},
    "400": {"status": 400, "body": REFUSAL},
}
PAIRS = [("202", "problem"), ("204", "empty"), ("404", "Deleted"), ("400", "empty"), ("202", "Deleted")]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.usual_bodies
@pytest.mark.field_case(6)
async def test_every_way_to_report_a_deleted_resource(kind: str) -> None:
    """The operator understands each response to the DELETE and the next GET. It reads before it judges a 400."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        seen = {}
        for deleted, ended in PAIRS:
            await system.apply(item)
            await system.until(system.all_active)
            await asyncio.sleep(70)  # a 404 for a new resource proves nothing
            seen[deleted, ended] = await _ending(system, kind, deleted, ended)
        for pair, (end, calls) in seen.items():  # an unexpected 404 is read again after the project has answered
            assert (end, calls) in (("gone", ["DELETE", "GET"]), ("gone", ["DELETE", "GET", "GET"])), pair


async def _ending(system: System, kind: str, deleted: str, ended: str) -> tuple[str, list[str]]:
    """Deletes the object. Returns whether it is gone after 20 s, and the calls to its resource."""
    resource = (await system.status(kind, kinds.name(kind)))["resourceID"]
    shown = {"metadata": {"id": resource, "name": kinds.name(kind), "tags": []}, "properties": {}}
    item = {"path": f"/{resource}$"}
    await system.inject_faults(
        {"match": {"method": "DELETE", **item}, "then": {**ANSWERS[deleted], "work": True}},
        {"match": {"method": "GET", **item}, "then": ENDED[ended](shown)},
    )
    since = (await system.calls())[-1]["n"]
    await system.delete(kind, kinds.name(kind))
    await asyncio.sleep(20)
    outcome = "gone" if await is_subject_gone(system, kind) else "stuck"
    methods = [row["method"] for row in await system.calls(since) if row["path"].endswith(f"/{resource}")]
    await system.admin("DELETE", "faults")
    await system.until(lambda: is_subject_gone(system, kind), within=400, every=5)
    return outcome, methods


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.STATEFUL)
@pytest.mark.field_case(6)
async def test_state_deleting_is_not_gone(kind: str) -> None:
    """As long as a GET shows the state `Deleting`, the object stays."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await system.set_quirks(neverSettle=kind)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(120)
        assert (await system.status(kind, kinds.name(kind)))["phase"] == "Deleting"
        assert len(await kinds.deleted_paths(system, kind)) == 1
        await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_subject_gone(system, kind), within=40)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(6)
async def test_a_delete_answered_with_405_deletes_nothing(kind: str) -> None:
    """The object stays and shows the cloud's message."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.inject_faults(
            {"match": {"method": "DELETE"}, "then": {"status": 405, "body": {"title": "No such method"}}}
        )
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(60)
        shown = await system.get(kind, kinds.name(kind)) or {}
        assert shown["status"]["resourceID"] == resource
        assert condition(shown, "Ready")["reason"] == "DeleteRefused"
        assert condition(shown, "Stalled")["status"] == "True"
        assert "No such method" in shown["status"]["message"]
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=400, every=5)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(9)
async def test_an_object_without_a_resource_sends_no_delete(kind: str) -> None:
    """Every create was rejected, so nothing exists. The object is deleted without a DELETE."""
    refusal = {"title": "Bad Request", "status": 400, "errors": [{"field": "Name", "message": "is not liked"}]}
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults(
            {
                "match": {"method": "POST", "path": kinds.collection_pattern(kind)},
                "then": {"status": 400, "body": refusal},
            }
        )
        await asyncio.sleep(2)  # a volume reads which server uses it
        await system.apply(item)
        await system.until(lambda: _failed(system, kind))
        since = (await system.calls())[-1]["n"]
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=30)
        assert await kinds.deleted_paths(system) == []
        assert len(await system.calls(since)) <= 2  # the project, and then the empty collection again


async def _failed(system: System, kind: str) -> bool:
    return (await system.status(kind, kinds.name(kind))).get("phase") == "Failed"


BAD = ["", ".", "..", "a/b", "../x", "a b", "%2e%2e", "a?b", "a#b", "\n"]


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(9)
async def test_an_invalid_id_in_the_status_causes_no_wrong_delete(kind: str) -> None:
    """The status has an ID that cannot name a resource. Finalize must not send a DELETE to another path."""
    async with manual_calls(kind, settled=True) as hand:
        parent = await hand.parent()
        await hand.system.delete(kind, kinds.name(kind))
        deleting = await hand.parent()
        for bad in BAD:
            status = {**parent["status"], "resourceID": bad}
            answer = await hand.call("finalize", {**deleting, "status": status})
            assert answer.code != 200 or not answer.body["finalized"]
        resource = parent["status"]["resourceID"]
        assert {path for path in await kinds.deleted_paths(hand.system) if not path.endswith(f"/{resource}")} == set()


@pytest.mark.parametrize("bad", BAD)
@pytest.mark.field_case(9)
def test_paths_with_invalid_segments_are_rejected(bad: str) -> None:
    """An invalid segment in any part of a path raises an error before a request is sent."""
    for kind in kinds.KINDS.values():
        for part in (*kind.collection.placeholders, "own"):
            ids = dict.fromkeys((*kind.collection.placeholders, "own"), "0123456789abcdef01234567") | {part: bad}
            with pytest.raises(ValueError, match="is not valid in the path"):
                paths.item_path(kind.collection.at(ids), ids["own"])


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(11)
async def test_finalize_without_a_deletion_timestamp_releases_the_object(kind: str) -> None:
    """The labels no longer match. The operator releases the object without a call and keeps its status."""
    async with manual_calls(kind, settled=True) as hand:
        since = (await hand.system.calls())[-1]["n"]
        parent = await hand.parent()
        answer = await hand.call("finalize", parent)
        assert (answer.code, answer.body["finalized"]) == (200, True)
        assert answer.status == parent["status"]
        assert await hand.system.calls(since) == []
        await asyncio.sleep(5)
        told = await hand.system.events(reason="Released")
        assert [event["involvedObject"]["uid"] for event in told] == [parent["metadata"]["uid"]]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(11)
async def test_finalize_with_a_deletion_timestamp_deletes_the_resource(kind: str) -> None:
    """The same call with a deletionTimestamp sends the DELETE."""
    async with manual_calls(kind, settled=True) as hand:
        await hand.system.delete(kind, kinds.name(kind))
        await asyncio.sleep(5)  # the setting deletion-delay
        answer = await hand.call("finalize", await hand.parent())
        assert (answer.code, answer.body["finalized"]) == (200, False)
        assert len(await kinds.deleted_paths(hand.system, kind)) == 1


def across_namespaces() -> list[Object]:
    """Returns the set full with its server in another Namespace, parents first."""
    objects = stack_of("full")
    for item in objects:
        if item["kind"] == "CloudServer":
            item["metadata"]["namespace"] = "team-green"
    return objects


@pytest.mark.field_case(18)
async def test_all_objects_are_deleted_at_once() -> None:
    """The operator deletes the children first. A waiting parent shows `ChildrenExist` and names its children."""
    async with running_system() as system:
        objects = across_namespaces()
        await system.apply(*objects)
        await system.until(system.all_active)
        for item in objects:
            await system.delete(item["kind"], item["metadata"]["name"], item["metadata"]["namespace"])
        await system.until(lambda: _waits_for_children(system))
        await system.until(system.all_gone, within=300)
        assert await system.resources() == []
        rows = await system.calls(method="DELETE")
        assert [row["status"] for row in rows if row["status"] >= 400] == []
        order = [row["path"].split("/")[-2].lower() for row in rows]
        assert len(order) == len(objects)
        assert order[-2:] == ["vpcs", "projects"]
        for later in ("blockstorages", "elasticips", "keypairs", "subnets", "securitygroups"):
            assert order.index("cloudservers") < order.index(later)
        assert order.index("securitygroups") > max(at for at, one in enumerate(order) if one == "securityrules")


async def _waits_for_children(system: System) -> bool:
    shown = await system.get("Project", "shop") or {}
    ready = condition(shown, "Ready")
    if ready.get("reason") != "ChildrenExist":
        return False
    message = shown["status"]["message"]
    assert shown["status"]["phase"] == "Deleting"
    assert 1 <= message.count("/") <= 5
    return "CloudServer team-green/shop" in message


@pytest.mark.parametrize("kind", [kind for kind in kinds.CHILDREN if kind != "CloudServer"])
@pytest.mark.field_case(18)
async def test_the_parent_objects_are_already_gone(kind: str) -> None:
    """Somebody removed the parents' finalizers. The child is deleted with the IDs in its own status."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        for item in reversed(kinds.prerequisites(kind)):
            await _remove_by_force(system, item["kind"], item["metadata"]["name"])
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert [row["deletedAt"] is None for row in await kinds.resources_ever_created(system, kind)] == [False]


async def _remove_by_force(system: System, kind: str, name: str) -> None:
    """Removes the finalizers by hand while the webhooks are down."""
    system.net.hosts.pop("hooks.test", None)
    await system.delete(kind, name)
    await system.patch(kind, name, {"metadata": {"finalizers": None}})
    await system.until(lambda: _gone(system, kind, name))
    system.net.hosts["hooks.test"] = system.operator.app


async def _gone(system: System, kind: str, name: str) -> bool:
    return await system.get(kind, name) is None


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.STATEFUL)
@pytest.mark.without_consent
@pytest.mark.field_case(57)
async def test_a_resource_is_deleted_outside_of_kubernetes(kind: str) -> None:
    """While the resource is `Deleting`, the operator creates nothing. If it comes back, the object is Ready again.

    When it is gone, the annotation on-external-delete decides.
    """
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        resource = await kinds.create_subject(system, kind)
        since = (await system.calls())[-1]["n"]
        await system.admin("POST", f"resources/{resource}", {"state": "Deleting"})
        await system.until(lambda: _ready_is(system, kind, "False"), within=30)
        await asyncio.sleep(40)
        assert (await system.status(kind, kinds.name(kind)))["resourceID"] == resource
        await system.admin("POST", f"resources/{resource}", {"state": kinds.final_state(kind)})
        await system.until(lambda: _ready_is(system, kind, "True"), within=40)
        await system.admin("POST", f"resources/{resource}", {"state": "Deleting"})
        await system.until(lambda: _ready_is(system, kind, "False"), within=30)
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{resource}")
        if not kind_data(kind).recreated:
            await system.until(lambda: _failed(system, kind), within=60)
            shown = await system.get(kind, kinds.name(kind)) or {}
            assert condition(shown, "Ready")["reason"] == "ExternallyDeleted"
            assert await system.writes(since) == []
        else:
            await system.until(lambda: _ready_is(system, kind, "True"), within=200)
            assert len(await kinds.create_requests(system, kind)) == 2
            assert (await system.status(kind, kinds.name(kind)))["resourceID"] != resource


async def _ready_is(system: System, kind: str, status: str) -> bool:
    return condition(await system.get(kind, kinds.name(kind)) or {}, "Ready").get("status") == status


@pytest.mark.quick
async def test_a_new_resource_is_not_given_up_after_its_mark_was_lost() -> None:
    """A listing has shown the resource, but later reads do not yet. Only the status still says how young it is."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "ElasticIP")
        await asyncio.sleep(30)  # all reads show the project
        await system.apply(item)
        await system.until(system.all_active)
        assert await system.replace(kinds.subject("ElasticIP")) == 200
        await asyncio.sleep(2)
        await system.set_quirks(listLag=20, readLag=20)
        await system.delete("ElasticIP", kinds.name("ElasticIP"))
        await system.until(lambda: kinds.is_subject_gone(system, "ElasticIP"))
        assert await system.resources("ElasticIP") == []


async def test_a_replaced_object_finds_its_tag_although_lists_omit_it() -> None:
    """`kubectl replace` removes the record of the create, so only the tag proves whose the resource is."""
    async with running_system() as system:
        await system.set_quirks(listsOmitTags=True)
        await kinds.create_subject(system, "KeyPair")
        await system.replace(kinds.subject("KeyPair"))
        await system.apply(kinds.subject("KeyPair") | {"metadata": {"name": "listing", "namespace": "default"}})
        await system.until(system.all_active)
        await system.delete("KeyPair", kinds.name("KeyPair"))
        await system.until(lambda: kinds.is_subject_gone(system, "KeyPair"))
        assert [row["name"] for row in await system.resources("KeyPair")] == ["listing"]
