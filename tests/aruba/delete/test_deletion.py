"""Tests when a resource counts as gone, the order of deletions, and what is never deleted."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

import pytest

from hooks.aruba.cloud import paths
from hooks.fakes.aruba_cloud import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterReads
from tests.aruba.kinds.data import kind_data
from tests.support import kinds
from tests.support.checks import condition, whole_message
from tests.support.console import last_call_number
from tests.support.kinds import delete_subject, has_ready_reason, is_subject_gone, live_subject
from tests.support.manual_calls import manual_calls
from tests.support.stacks import stack_of
from tests.support.system import HOOKS, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind


def slow_deletion(*names: str) -> Timings:
    """Returns timings with which a deleted resource of these kinds shows `Deleting` for five reads."""
    durations = {kind: {**FAST.durations[kind], "delete": AfterReads(5)} for kind in names}
    return Timings({**FAST.durations, **durations})


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(5)
async def test_the_object_stays_until_its_resource_is_gone(kind: str) -> None:
    async with running_system(timings=slow_deletion(kind)) as system:
        await kinds.create_subject(system, kind)
        before = len(await system.events())
        await delete_subject(system, kind, within=300)
        assert [bool(row["deletedAt"]) for row in await kinds.resources_ever_created(system, kind)] == [True]
        assert len(await kinds.deleted_paths(system, kind)) == 1
        assert len(await system.events()) - before <= 5  # the reads cause no Events


NOT_FOUND = {"title": "Not Found", "status": 404, "type": "https://tools.ietf.org/html/rfc7231#section-6.5.4"}
GONE_RESPONSES: dict[str, Callable[[Object], Object]] = {
    "problem": lambda body: {"status": 404, "body": NOT_FOUND, "headers": {"content-type": "application/problem+json"}},
    "empty": lambda body: {"status": 404},
    "Deleted": lambda body: {"status": 200, "body": {**body, "status": {"state": "Deleted"}}},
}
"""The responses to a GET that mean "gone", as functions of its usual body. `problem` has a JSON problem document."""
ALREADY_IN_DELETION = {"title": "Bad Request", "detail": "The resource is already in deletion", "status": 400}
DELETE_RESPONSES: dict[str, Object] = {
    "202": {"status": 202},
    "204": {"status": 204},
    "404": {"status": 404, "body": NOT_FOUND},
    "400": {"status": 400, "body": ALREADY_IN_DELETION},
}
RESPONSE_PAIRS = [("202", "problem"), ("204", "empty"), ("404", "Deleted"), ("400", "empty"), ("202", "Deleted")]
"""Keys of `DELETE_RESPONSES` and `GONE_RESPONSES`. Each response occurs at least once."""


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # a restore is repeated only with a new consent of the user
@pytest.mark.needs_tags_or_region  # leaves out the kinds whose API has neither
@pytest.mark.field_case(6)
async def test_every_form_in_which_the_cloud_reports_a_deleted_resource_is_understood(kind: str) -> None:
    """Tries each pair of responses to the DELETE and the next GET. After a 400, the GET shows if it was an error."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        outcomes = {}
        for pair in RESPONSE_PAIRS:
            await system.apply_until_active(item)
            await asyncio.sleep(70)  # a 404 proves nothing within the setting propagation-window (60 s)
            outcomes[pair] = await delete_with_responses(system, kind, *pair)
        # An unexpected 404 is read again after the project has answered. An irreplaceable kind also confirms an
        # expected one, and two kinds need further passes to delete what the cloud has made for them.
        most_reads = {"KaaS": 8, "VPCPeering": 4}.get(kind, 3 if kinds.KINDS[kind].irreplaceable else 2)
        for pair, (outcome, calls) in outcomes.items():
            assert (outcome, calls) in [("gone", ["DELETE", *["GET"] * n]) for n in range(1, most_reads + 1)], pair


@pytest.mark.core
@pytest.mark.kinds("KaaS")
async def test_the_refused_deletion_of_a_leftover_is_not_repeated_at_once() -> None:
    """The cluster already seems to be gone, but still uses the subnet that the cloud has made for it."""
    async with running_system() as system:
        await kinds.create_subject(system, "KaaS")
        await asyncio.sleep(70)
        await delete_with_responses(system, "KaaS", "202", "problem")
        refused = [call for call in await system.calls(method="DELETE") if call["status"] == 400]
        assert 1 <= len(refused) <= 2


async def delete_with_responses(
    system: System, kind: str, delete_response: str, get_response: str
) -> tuple[str, list[str]]:
    """Deletes the object. Returns whether it is gone after 20 s, and the calls to its resource."""
    resource = (await system.status(kind, kinds.name(kind)))["resourceID"]
    body = {"metadata": {"id": resource, "name": kinds.name(kind), "tags": []}, "properties": {}}
    path_match = {"path": f"/{resource}$"}
    await system.inject_faults(
        {"match": {"method": "DELETE", **path_match}, "then": {**DELETE_RESPONSES[delete_response], "work": True}},
        {"match": {"method": "GET", **path_match}, "then": GONE_RESPONSES[get_response](body)},
    )
    since = await last_call_number(system)
    await system.delete(kind, kinds.name(kind))
    await asyncio.sleep(20)
    outcome = "gone" if await is_subject_gone(system, kind) else "stuck"
    methods = [row["method"] for row in await system.calls(since) if row["path"].endswith(f"/{resource}")]
    await system.admin("DELETE", "faults")
    await system.until(lambda: is_subject_gone(system, kind), within=400, every=5)
    return outcome, methods


INVALID_IDS = ["", ".", "..", "a/b", "../x", "a b", "%2e%2e", "a?b", "a#b", "\n"]


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(9)
async def test_an_invalid_id_in_the_status_causes_no_wrong_delete(kind: str) -> None:
    """The status has an ID that cannot name a resource. Finalize must not send a DELETE to another path."""
    async with manual_calls(kind, settled=True) as caller:  # settled: the subject is Active
        parent = await caller.live_object()  # the stored object, which a webhook call names its parent
        await caller.system.delete(kind, kinds.name(kind))
        deleting = await caller.live_object()
        for invalid_id in INVALID_IDS:
            status = {**parent["status"], "resourceID": invalid_id}
            response = await caller.call("finalize", {**deleting, "status": status})
            assert response.code != 200 or not response.body["finalized"]
        resource = parent["status"]["resourceID"]
        assert {path for path in await kinds.deleted_paths(caller.system) if not path.endswith(f"/{resource}")} == set()


@pytest.mark.parametrize("invalid_id", INVALID_IDS)
@pytest.mark.field_case(9)
def test_paths_with_invalid_segments_are_rejected(invalid_id: str) -> None:
    for kind in kinds.KINDS.values():
        for part in (*kind.collection.placeholders, "own"):  # the IDs of the parents, and the resource's own
            ids = dict.fromkeys((*kind.collection.placeholders, "own"), "0123456789abcdef01234567") | {part: invalid_id}
            with pytest.raises(ValueError, match="is not valid in the path"):
                paths.item_path(kind.collection.at(ids), ids["own"])  # `at` fills the IDs into the path


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(11)
async def test_finalize_without_a_deletion_timestamp_releases_the_object(kind: str) -> None:
    """Metacontroller sends this if its label selector no longer matches. The cloud gets no call; the status is kept."""
    async with manual_calls(kind, settled=True) as caller:
        since = await last_call_number(caller.system)
        parent = await caller.live_object()
        response = await caller.call("finalize", parent)
        assert (response.code, response.body["finalized"]) == (200, True)
        assert response.status == parent["status"]
        assert await caller.system.calls(since) == []
        await asyncio.sleep(5)
        events = await caller.system.events(reason="Released")
        assert [event["involvedObject"]["uid"] for event in events] == [parent["metadata"]["uid"]]


def stack_in_two_namespaces() -> list[Object]:
    """Returns a server with all that it can use, parents first. The server is in another Namespace."""
    objects = stack_of("full")
    for item in objects:
        if item["kind"] == "CloudServer":
            item["metadata"]["namespace"] = "team-green"
    return objects


@pytest.mark.field_case(18)
async def test_objects_that_are_deleted_at_once_are_deleted_in_the_cloud_children_first() -> None:
    """The operator deletes the children first. A waiting parent shows `ChildrenExist` and names its children."""
    async with running_system() as system:
        objects = stack_in_two_namespaces()
        await system.apply_until_active(*objects)
        for item in objects:
            await system.delete(item["kind"], item["metadata"]["name"], item["metadata"]["namespace"])
        await system.until(lambda: is_waiting_for_children(system))
        await system.until(system.all_gone, within=300)
        assert await system.resources() == []
        rows = await system.calls(method="DELETE")
        assert [row["status"] for row in rows if row["status"] >= 400] == []
        order = [row["path"].split("/")[-2].lower() for row in rows]
        assert len(order) == len(objects)
        assert order[-2:] == ["vpcs", "projects"]
        for later in ("blockstorages", "elasticips", "keypairs", "subnets", "securitygroups"):
            assert order.index("cloudservers") < order.index(later)
        assert order.index("securitygroups") > max(at for at, plural in enumerate(order) if plural == "securityrules")


async def is_waiting_for_children(system: System) -> bool:
    project = await system.get("Project", "shop") or {}
    ready = condition(project, "Ready")
    if ready.get("reason") != "ChildrenExist":
        return False
    message = whole_message(project["status"])
    assert project["status"]["phase"] == "Deleting"
    assert 1 <= message.count("/") <= 5  # it names up to five objects
    return "CloudServer team-green/shop" in message


@pytest.mark.parametrize("kind", [kind for kind in kinds.IN_A_PROJECT if kind != "CloudServer"])
@pytest.mark.field_case(18)
async def test_a_child_is_deleted_after_its_parent_objects_were_removed_by_force(kind: str) -> None:
    """Somebody removed the parents' finalizers. The child is deleted with the IDs in its own status."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        for item in reversed(kinds.prerequisites(kind)):
            await _remove_by_force(system, item["kind"], item["metadata"]["name"])
        await kinds.allow_risky_deletion(system, kind)
        await delete_subject(system, kind, within=60)
        assert [bool(row["deletedAt"]) for row in await kinds.resources_ever_created(system, kind)] == [True]


async def _remove_by_force(system: System, kind: str, name: str) -> None:
    """Removes the finalizers by hand while the webhooks are down."""
    system.net.hosts.pop(HOOKS, None)
    await system.delete(kind, name)
    await system.patch(kind, name, {"metadata": {"finalizers": None}})
    await system.until_gone(kind, name)
    system.net.hosts[HOOKS] = system.operator.app


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_STATE)  # the kinds whose resources report a state
@pytest.mark.not_for_restore_kinds
@pytest.mark.field_case(57)
async def test_a_resource_that_is_deleted_outside_of_kubernetes_is_not_replaced_until_it_is_gone(kind: str) -> None:
    """If a `Deleting` resource comes back, the object is Ready again. If it is gone, on-external-delete decides."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:  # frequent reads of the cloud
        resource = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        await system.admin("POST", f"resources/{resource}", {"state": "Deleting"})
        await system.until(lambda: has_ready_status(system, kind, "False"), within=30)
        await asyncio.sleep(40)
        assert (await system.status(kind, kinds.name(kind)))["resourceID"] == resource
        await system.admin("POST", f"resources/{resource}", {"state": kinds.final_state(kind)})  # such as Active
        await system.until(lambda: has_ready_status(system, kind, "True"), within=40)
        await system.admin("POST", f"resources/{resource}", {"state": "Deleting"})
        await system.until(lambda: has_ready_status(system, kind, "False"), within=30)
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{resource}")
        if not kind_data(kind).recreated:  # the default of on-external-delete depends on the kind
            await system.until(lambda: has_ready_reason(system, kind, "ExternallyDeleted"), within=60)
            assert (await kinds.subject_status(system, kind))["phase"] == "Failed"
            assert await system.writes(since) == []
        else:
            await system.until(lambda: has_ready_status(system, kind, "True"), within=200)
            assert len(await kinds.create_requests(system, kind)) == 2
            assert (await system.status(kind, kinds.name(kind)))["resourceID"] != resource


async def has_ready_status(system: System, kind: str, status: str) -> bool:
    return condition(await live_subject(system, kind), "Ready").get("status") == status


@pytest.mark.quick
async def test_a_new_resource_is_deleted_although_reads_lag_and_its_annotations_are_lost() -> None:
    """A listing has shown the resource, but later reads do not yet. Only the status records that it is new."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "ElasticIP")
        await asyncio.sleep(30)  # all reads show the project
        await system.apply_until_active(item)
        assert await system.replace(kinds.subject("ElasticIP")) == 200  # `kubectl replace` drops the annotations
        await asyncio.sleep(2)
        await system.set_quirks(listLag=20, readLag=20)  # seconds until lists and reads show a new resource
        await delete_subject(system, "ElasticIP")
        assert await system.resources("ElasticIP") == []


async def test_after_kubectl_replace_the_owner_tag_is_found_although_listings_omit_tags() -> None:
    """`kubectl replace` removes the record of the create, so only the tag proves whose the resource is."""
    async with running_system() as system:
        await system.set_quirks(listsOmitTags=True)
        await kinds.create_subject(system, "KeyPair")
        await system.replace(kinds.subject("KeyPair"))
        await system.apply(kinds.subject("KeyPair") | {"metadata": {"name": "listing", "namespace": "default"}})
        await system.until(system.all_active)
        await delete_subject(system, "KeyPair")
        assert [row["name"] for row in await system.resources("KeyPair")] == ["listing"]
