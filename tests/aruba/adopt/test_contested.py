"""Each resource keeps its owner when objects lose their record of it or compete for it.

Objects lose their metadata, their status or both; two objects want one resource; policies change at bad moments;
Namespaces and CRDs are deleted. The operator must never create a resource twice or write to somebody else's, and every
message must say what to do.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

import pytest

from tests.aruba.adopt.lost_status import delete_crd, erase_status, subject_url
from tests.support import console, kinds
from tests.support.adoption import (
    adopt_subject,
    create_foreign_resource,
    create_orphaned_resources,
    create_resource_and_adopt_prerequisites,
    delete_adopted_subject,
    kind_and_name,
    with_annotations,
    with_resource_id,
)
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.faults import DelayedEvents, add_second_replica
from tests.support.go_objects import ACTIVE, left_by_go, start_webhooks
from tests.support.kinds import (
    delete_subject,
    has_ready_reason,
    inject_create_fault,
    is_subject_gone,
    live_subject,
    subject_message,
    subject_status,
    until_message,
)
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.shop import renamed, resource_ids
from tests.support.stacks import stack_of
from tests.support.system import PLURALS, System, running_system
from tests.support.tenants import annotate_subject, in_namespace, until_subject_has_reason

pytestmark = pytest.mark.every_kind("BlockStorage")
TYPICAL_KINDS = ("Project", "BlockStorage", "SecurityRule")
"""For tests that do not depend on the kind: a kind without a parent, one with data, and one with three ancestors."""
SECONDS_INTO_CREATE = (0.0, 0.1, 1.2)
"""Seconds after an object was applied: before it has recorded its create, just before the POST, and later."""


async def erase_metadata(system: System, kind: str) -> None:
    """Removes annotations and labels, as `kubectl replace` does, but keeps the finalizers."""

    async def try_write() -> bool:
        live = await live_subject(system, kind)
        meta = {part: live["metadata"][part] for part in ("name", "namespace", "resourceVersion", "uid")}
        meta["finalizers"] = live["metadata"].get("finalizers", [])
        return (await system.kube.put(subject_url(system, kind), json={**live, "metadata": meta})).is_success

    await system.until(try_write, within=1, every=0.001)


async def kubectl_replace(system: System, kind: str) -> None:
    assert await system.replace(kinds.subject(kind)) == 200


async def erase_metadata_and_status(system: System, kind: str) -> None:
    """Removes metadata and status while the webhooks are down, so that they never see one without the other."""
    kill_operator(system)
    await erase_metadata(system, kind)
    await erase_status(system, kind)
    restart_operator(system)


ERASE: dict[str, Callable[[System, str], Awaitable[None]]] = {  # the ways to lose the operator's records
    "metadata": erase_metadata,
    "status": erase_status,
    "both": erase_metadata_and_status,
    "replace": kubectl_replace,
}


async def hide_resource(system: System, kind: str, resource: str) -> None:
    """Makes the cloud return 404 for the resource and an empty list for its kind, and starts a read at once."""
    not_found, empty_list = {"title": "Not Found", "status": 404}, {"total": 0, "values": []}
    for path, status, body in ((f"{resource}$", 404, not_found), (kinds.collection_pattern(kind), 200, empty_list)):
        await system.inject_faults({"match": {"method": "GET", "path": path}, "then": {"status": status, "body": body}})
    await annotate_subject(system, kind, reconcile_at="1")  # any new value makes the operator read the cloud


# Adopted objects


@pytest.mark.parametrize("loss", ["metadata", "status", "replace"])
@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.field_case(20)
@pytest.mark.sample(4)
async def test_an_adopted_object_stays_adopted_without_its_metadata_or_its_status(kind: str, loss: str) -> None:
    """Metadata and status each name the resource. An adopted resource is not deleted with its object."""
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        since = await last_call_number(system)
        for _ in range(2):
            await ERASE[loss](system, kind)
            await asyncio.sleep(20)
            status = await subject_status(system, kind)
            assert (status["phase"], status["resourceID"], status["origin"]) == ("Active", resource, "Adopted")
        await ERASE[loss](system, kind)
        await delete_adopted_subject(system, kind)
        assert await system.writes(since) == []
        assert resource in await resource_ids(system)


@pytest.mark.quick
@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.field_case(20)
@pytest.mark.sample(1)
async def test_an_adopted_object_without_metadata_and_status_asks_for_the_id_again(kind: str) -> None:
    """Nothing connects the object to its resource, so the operator neither creates nor deletes a resource."""
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        since = await last_call_number(system)
        await erase_metadata_and_status(system, kind)
        await system.until(lambda: has_ready_reason(system, kind, "AlreadyExists"))
        assert f"arubacloud.com/resource-id={resource}" in await subject_message(system, kind)
        await annotate_subject(system, kind, resource_id=resource)
        await system.until(system.all_active)
        await erase_metadata_and_status(system, kind)
        await asyncio.sleep(3)
        await delete_subject(system, kind)
        assert await system.writes(since) == []
        assert resource in await resource_ids(system)


@pytest.mark.parametrize("loss", ["metadata", "status", "both"])
@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.field_case(20)
@pytest.mark.sample(3)
async def test_nothing_is_written_if_metadata_or_status_is_lost_during_an_adoption(kind: str, loss: str) -> None:
    """Nothing is created, changed or deleted at any moment. Setting the annotation again completes the adoption."""
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, kind)  # the resource has no object yet
        resource, since = ids[kind, kinds.name(kind)], await last_call_number(system)
        for moment in (0.0, 0.3):  # seconds after the object was applied
            await system.apply(with_resource_id(kinds.subject(kind), resource))
            await asyncio.sleep(moment)
            await ERASE[loss](system, kind)
            await asyncio.sleep(5)
            await annotate_subject(system, kind, resource_id=resource)
            await system.until(system.all_active)
            await delete_adopted_subject(system, kind)
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.field_case(20)
@pytest.mark.sample(1)
async def test_an_object_keeps_its_resource_if_the_annotation_names_another_id_later(kind: str) -> None:
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        since = await last_call_number(system)
        await annotate_subject(system, kind, resource_id="0" * 24)  # an ID that no resource has
        await until_message(system, kind, f"{'0' * 24}, but the resource is {resource}", within=400)
        await delete_adopted_subject(system, kind)
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.field_case(20)
@pytest.mark.sample(1)
async def test_an_adoption_finishes_after_a_crash_between_its_annotation_and_its_status(kind: str) -> None:
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, kind)
        resource, since = ids[kind, kinds.name(kind)], await last_call_number(system)
        system.net.latency = 0.05  # so that the kill can fall between the annotation `adopting` and the status
        await system.apply(with_resource_id(kinds.subject(kind), resource))
        await system.until(lambda: has_claim(system, kind), every=0.01)
        kill_operator(system)
        system.net.latency = 0.0
        assert (await live_subject(system, kind)).get("status", {}).get("resourceID") is None
        restart_operator(system)
        await system.until(system.all_active, within=60)
        assert (await subject_status(system, kind))["resourceID"] == resource
        assert await system.writes(since) == []


async def has_claim(system: System, kind: str) -> bool:
    """Whether the subject has its claim: the annotation that it writes before it adopts a resource."""
    return "arubacloud.com/adopting" in (await live_subject(system, kind))["metadata"].get("annotations", {})


@pytest.mark.field_case(20)
async def test_two_replicas_with_stale_caches_adopt_a_stack_without_a_write() -> None:
    """Events reach Metacontroller late, and its calls alternate between two replicas."""
    async with running_system(delivery=DelayedEvents(1.5)) as system:  # events come 1.5 s late
        ids = await create_orphaned_resources(system, *stack_of("security-group"))

        add_second_replica(system)
        since = await last_call_number(system)
        await system.apply_until_active(
            *(with_resource_id(item, ids[kind_and_name(item)]) for item in stack_of("security-group")), within=300
        )
        assert {kind_and_name(item): item["status"]["resourceID"] for item in await system.objects()} == ids
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", ["KeyPair", "VPC", "SecurityRule"])
@pytest.mark.field_case(20)
async def test_a_resource_that_is_not_visible_yet_is_adopted_later(kind: str) -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await asyncio.sleep(60)  # the lag below must not hide the prerequisites
        await system.set_quirks(listLag=50.0, readLag=50.0)  # seconds until lists and GETs show a new resource
        resource = await create_foreign_resource(system, kind, kinds.subject(kind)["spec"].get("tags") or [])
        since = await last_call_number(system)
        await system.apply(with_resource_id(kinds.subject(kind), resource))
        await until_subject_has_reason(system, kind, "IntentionValidationFailed", within=20)
        await system.until(system.all_active, within=120)
        assert (await subject_status(system, kind))["resourceID"] == resource
        assert [row for row in await system.writes(since) if row["method"] != "PUT"] == []


@pytest.mark.parametrize("kind", ["Subnet", "SecurityGroup", "SecurityRule"])
@pytest.mark.field_case(20)
@pytest.mark.sample(1)
async def test_an_id_that_belongs_to_another_parent_is_not_adopted(kind: str) -> None:
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, kind)
        resource = ids[kind, kinds.name(kind)]
        item = kinds.subject(kind)
        field, parent = kinds.KINDS[kind].owner.name, kinds.KINDS[kind].owner.to.kind  # the reference to the parent
        await system.apply_until_active(renamed(kinds.subject(parent), "second"))
        item["spec"][field]["name"] = "second"
        since = await last_call_number(system)
        await system.apply(with_resource_id(item, resource))
        await system.until(lambda: has_ready_reason(system, kind, "IntentionValidationFailed"))
        assert resource in await subject_message(system, kind)
        assert "Check the annotation arubacloud.com/resource-id" in await subject_message(system, kind)
        assert await system.writes(since) == []


@pytest.mark.parametrize("by", ["ID", "name"])
@pytest.mark.field_case(20, 64)
@pytest.mark.sample(1)
async def test_volumes_that_others_attached_stay_attached_after_an_adoption(by: str) -> None:
    """The operator detaches only what it attached itself. The message names the additional volume."""
    async with running_system() as system:
        items = [*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer")]
        ids = await create_orphaned_resources(system, *items)
        extra = await attach_volume_in_console(system, ids)
        since = await last_call_number(system)
        for item in items:
            adopting = {"resource_id": ids[kind_and_name(item)]} if by == "ID" else {"adoption_policy": "if-unowned"}
            await system.apply(with_annotations(item, **adopting))
        await system.until(system.all_active)
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        assert extra in await subject_message(system, "CloudServer")
        assert await system.writes(since) == []


async def attach_volume_in_console(system: System, ids: dict[tuple[str, str], str]) -> str:
    """Attaches another data volume to the existing server, as a person does in the console. Returns the volume's ID."""
    properties = {"sizeGb": 40, "billingPeriod": "Hour", "dataCenter": "ITBG-1"}
    new_volume = {
        "kind": "BlockStorage",
        "projectId": ids["Project", "shop"],
        "name": "by-hand",
        "properties": properties,
    }
    volume = await system.admin("POST", "resources", new_volume)
    [server] = [row for row in await system.resources("CloudServer") if row["id"] == ids["CloudServer", "shop"]]
    body = {"volumesToAttach": [{"uri": volume["uri"]}], "volumesToDetach": []}
    await console.call(system, "POST", f"{server['uri']}/attachDetachDataVolumes", body)
    await asyncio.sleep(3)
    return str(volume["id"])


@pytest.mark.quick
@pytest.mark.parametrize("kind", ["BlockStorage", "ElasticIP", "Project"])
@pytest.mark.field_case(20)
async def test_a_single_404_does_not_end_an_adoption(kind: str) -> None:
    """After one 404 and a restart, the resource still counts as adopted and is not deleted with its object."""
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        # A 404 proves a loss only while some project is visible.
        await system.admin("POST", "resources", {"kind": "Project", "name": "another-one"})
        since = await last_call_number(system)
        await hide_resource(system, kind, resource)
        await asyncio.sleep(1)
        kill_operator(system)
        await system.admin("DELETE", "faults")
        restart_operator(system)
        await asyncio.sleep(20)
        await delete_subject(system, kind)
        assert await system.writes(since) == []


@pytest.mark.field_case(20)
async def test_an_adopted_resource_that_is_invisible_for_a_while_is_not_created_again() -> None:
    """An adopted resource has no owner tag to search for. The operator keeps its ID and creates no second one."""
    async with running_system() as system:
        resource = await adopt_subject(system, "VPC")
        since = await last_call_number(system)
        await hide_resource(system, "VPC", resource)
        await asyncio.sleep(20)
        await system.admin("DELETE", "faults")
        await asyncio.sleep(200)
        assert await system.writes(since) == []
        assert (await subject_status(system, "VPC")).get("resourceID") == resource


# Created objects


@pytest.mark.parametrize("loss", ["metadata", "status"])
@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.sample(3)
async def test_an_active_object_finds_its_resource_without_its_metadata_or_its_status(kind: str, loss: str) -> None:
    """The operator finds the resource by its owner tag, writes nothing, and deletes the resource with its object."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(90)  # longer than the setting propagation-window (60 s)
        since = await last_call_number(system)
        await ERASE[loss](system, kind)
        await asyncio.sleep(100)
        status = await subject_status(system, kind)
        assert (status["phase"], status["resourceID"]) == ("Active", resource)
        assert await system.writes(since) == []
        await ERASE[loss](system, kind)
        await asyncio.sleep(5)
        await delete_subject(system, kind)
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [resource]


@pytest.mark.parametrize("kind", TYPICAL_KINDS)
async def test_an_active_object_without_metadata_and_status_asks_whether_the_resource_is_its_own(kind: str) -> None:
    """Nothing is left that proves whose the tagged resource is. The message names the annotation that settles it."""
    async with running_system() as system:
        await system.set_quirks(dropsTags={})  # the cloud shows the tags of all kinds
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(90)
        since = await last_call_number(system)
        await ERASE["both"](system, kind)
        await until_subject_has_reason(system, kind, "Ambiguous", within=100)  # a person must decide
        assert f"arubacloud.com/resource-id={resource}" in await subject_message(system, kind)
        await annotate_subject(system, kind, resource_id=resource)
        await system.until(system.all_active, within=100)
        assert await system.writes(since) == []
        await delete_subject(system, kind)
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [resource]


@pytest.mark.parametrize("loss", ["metadata", "status"])
@pytest.mark.parametrize("moment", SECONDS_INTO_CREATE)
@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.sample(6)
async def test_one_resource_is_created_if_metadata_or_status_is_lost_during_the_create(
    kind: str, moment: float, loss: str
) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.apply(item)
        await asyncio.sleep(moment)
        await ERASE[loss](system, kind)
        await asyncio.sleep(150)
        [resource] = await kinds.resources_ever_created(system, kind)
        status = await subject_status(system, kind)
        assert (status["phase"], status["resourceID"]) == ("Active", resource["id"])


@pytest.mark.parametrize("seconds", [1, 30])
@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.sample(3)
async def test_an_id_to_adopt_that_is_set_during_a_create_is_reported_and_not_adopted(kind: str, seconds: int) -> None:
    """The user sets the annotation while the result of the POST is unknown. The object keeps what it has created."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await inject_create_fault(system, kind, {"drop": "after"}, times=1)  # the response is lost
        await system.set_quirks(listLag=40.0)  # seconds until lists show a new resource
        await system.apply(item)
        await system.until(lambda: kinds.create_requests(system, kind), every=0.05)
        await asyncio.sleep(seconds)
        other = "0" * 24 if kind == "Project" else await create_foreign_resource(system, kind, tags=[])
        await annotate_subject(system, kind, resource_id=other)
        await until_subject_has_reason(system, kind, "Available", within=300)
        assert len(await kinds.create_requests(system, kind)) == 1
        assert (await subject_status(system, kind))["resourceID"] != other
        await until_message(system, kind, f"resource-id is {other}", within=400)
        await delete_subject(system, kind)
        assert [path for path in await kinds.deleted_paths(system) if other in path] == []


@pytest.mark.parametrize("kind", TYPICAL_KINDS)
async def test_an_object_suspended_after_a_lost_create_response_finds_its_resource_later(kind: str) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await inject_create_fault(system, kind, {"drop": "after"}, times=1)
        await system.apply(item)
        await system.until(lambda: kinds.create_requests(system, kind), every=0.01)
        await annotate_subject(system, kind, suspend="true")
        await asyncio.sleep(200)
        await annotate_subject(system, kind, suspend=None)
        await system.until(system.all_active)
        [resource] = await kinds.resources_ever_created(system, kind)
        assert (await subject_status(system, kind))["resourceID"] == resource["id"]


# Two objects


@pytest.mark.parametrize("policy", ["if-unowned", "always"])
@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.sample(3)
async def test_objects_of_one_name_in_two_namespaces_never_adopt_each_others_resources(kind: str, policy: str) -> None:
    """With both values of the setting adoption-policy, every object may adopt a resource by its name."""
    async with running_system(environ={"ARUBA_ADOPTION_POLICY": policy}) as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.ensure_namespace("team-b")
        await asyncio.gather(system.apply(item), system.apply(in_namespace(kinds.subject(kind), "team-b")))
        await asyncio.sleep(150)
        created_ids = {row["id"] for row in await kinds.resources_ever_created(system, kind)}
        ids_in_status = [
            (await subject_status(system, kind, namespace)).get("resourceID") for namespace in ("default", "team-b")
        ]
        owned_ids = [entry for entry in ids_in_status if entry]
        assert set(owned_ids) == created_ids
        assert len(owned_ids) == len(set(owned_ids))
        for namespace, resource in zip(("default", "team-b"), ids_in_status, strict=True):
            if resource is None:
                assert f"belongs to {kind} " in await subject_message(system, kind, namespace)
                await delete_subject(system, kind, namespace)
        assert await resource_ids(system, kind) == created_ids


@pytest.mark.quick
@pytest.mark.parametrize("origin", ["created", "adopted"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(20)
@pytest.mark.sample(2)
async def test_a_copied_object_does_not_take_the_resource(kind: str, origin: str) -> None:
    """An object is copied to another Namespace with all annotations and labels. The copy adopts and deletes nothing."""
    async with running_system() as system:
        resource = await (adopt_subject if origin == "adopted" else kinds.create_subject)(system, kind)
        since, live = await last_call_number(system), await live_subject(system, kind)
        copied = {part: live["metadata"].get(part, {}) for part in ("name", "annotations", "labels")}
        await system.apply({**kinds.subject(kind), "metadata": {**copied, "namespace": "team-b"}})
        copy = await until_subject_has_reason(system, kind, "AlreadyExists", namespace="team-b")
        assert condition(copy, "Stalled")["status"] == "True"
        owner = f"belongs to {kind} default/{kinds.name(kind)}"
        before_owner = f"The resource {resource}" if origin == "adopted" else f"with ID {resource} and"
        assert f"{before_owner} {owner}" in copy["status"]["message"]
        if origin == "created":
            assert "moved-from" not in copy["status"]["message"], "the first advice is not to take the resource"
        await delete_subject(system, kind, namespace="team-b")
        assert await system.writes(since) == []
        status = await subject_status(system, kind)
        assert (status["phase"], status["resourceID"]) == ("Active", resource)


@pytest.mark.parametrize("kind", ["BlockStorage", "SecurityRule"])
@pytest.mark.sample(1)
async def test_a_resource_of_the_same_name_that_is_being_deleted_is_not_adopted(kind: str) -> None:
    """The object waits with the reason `NameTaken` until the resource is gone, and then creates its own."""
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, kind)
        await system.admin("POST", f"resources/{ids[kind, kinds.name(kind)]}", {"state": "Deleting"})
        since = await last_call_number(system)
        await system.apply(with_annotations(kinds.subject(kind), adoption_policy="always"))
        await system.until(lambda: has_ready_reason(system, kind, "NameTaken"))
        await asyncio.sleep(120)
        assert "is being deleted in the cloud" in await subject_message(system, kind)
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{ids[kind, kinds.name(kind)]}")
        await system.until(system.all_active)
        assert [row["method"] for row in await system.writes(since)] == ["POST"]


# Policies that change during a deletion


@pytest.mark.parametrize("kind", ["BlockStorage", "SecurityRule"])
async def test_orphan_releases_an_object_whose_delete_was_already_sent(kind: str) -> None:
    """The object is released at once, without another DELETE. No Event says that the resource is kept."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await system.set_quirks(neverSettle=kind)  # its operations never finish
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: kinds.deleted_paths(system, kind), every=0.05)
        await asyncio.sleep(1)
        since = await last_call_number(system)
        await annotate_subject(system, kind, delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, kind), within=10)
        assert await system.writes(since) == []
        assert "is kept in the cloud" not in str(await system.event_messages(reason="Released"))


@pytest.mark.parametrize("annotations", [{"suspend": "true"}, {"mode": "observe"}])
@pytest.mark.parametrize("kind", ["BlockStorage", "SecurityRule"])
@pytest.mark.sample(2)
async def test_a_deletion_that_was_already_sent_pauses_while_the_object_is_suspended_or_observed(
    kind: str, annotations: dict[str, str]
) -> None:
    """The operator sends nothing in the meantime. When it may continue, object and resource are deleted."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.set_quirks(neverSettle=kind)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: kinds.deleted_paths(system, kind), every=0.05)
        since = await last_call_number(system)
        await annotate_subject(system, kind, **annotations)
        await asyncio.sleep(100)
        assert await system.writes(since) == []
        assert not await is_subject_gone(system, kind)
        await system.set_quirks(neverSettle=None)
        await annotate_subject(system, kind, **dict.fromkeys(annotations))  # None removes them
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert resource not in await resource_ids(system)


@pytest.mark.parametrize("child", ["VPC", pytest.param("BlockStorage", marks=pytest.mark.core), "Subnet"])
@pytest.mark.sample(1)
async def test_deletion_protection_stops_the_deletion_of_a_child_that_has_not_started(child: str) -> None:
    """A child whose deletion has not started stays and says why. Its parent waits until the protection is removed."""
    async with running_system() as system:
        await system.apply_until_active(
            *kinds.prerequisites("Subnet"), kinds.subject("Subnet"), kinds.subject("BlockStorage")
        )
        resource = (await subject_status(system, child))["resourceID"]
        kill_operator(system)
        for kind in ("Project", child):
            await system.delete(kind, kinds.name(kind))
        await annotate_subject(system, child, deletion_protection="true")
        restart_operator(system)
        await until_subject_has_reason(system, child, "DeletionBlocked", within=60)
        await asyncio.sleep(60)
        assert resource in await resource_ids(system)
        assert f"{child} default/{kinds.name(child)}" in await subject_message(system, "Project")
        await annotate_subject(system, child, deletion_protection=None)
        await system.until(system.all_gone, within=200)


@pytest.mark.parametrize("kind", TYPICAL_KINDS)
async def test_a_protected_object_can_be_released_with_orphan(kind: str) -> None:
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await annotate_subject(system, kind, deletion_protection="true")
        since = await last_call_number(system)
        await system.delete(kind, kinds.name(kind))
        await until_subject_has_reason(system, kind, "DeletionBlocked", within=10)
        await annotate_subject(system, kind, delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, kind), within=10)
        assert await system.writes(since) == []
        assert resource in await resource_ids(system)


# Namespaces and CRDs are deleted


@pytest.mark.quick
async def test_deleting_a_namespace_deletes_created_resources_and_keeps_adopted_ones() -> None:
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, "BlockStorage")
        new_volume = renamed(kinds.subject("BlockStorage"), "mine", namespace="team-b")
        adopted_volume = in_namespace(
            with_resource_id(kinds.subject("BlockStorage"), ids["BlockStorage", kinds.name("BlockStorage")]), "team-b"
        )
        await system.apply_until_active(new_volume, adopted_volume)
        created = (await system.status("BlockStorage", "mine", namespace="team-b"))["resourceID"]
        since = await last_call_number(system)
        assert (await system.kube.delete("/api/v1/namespaces/team-b")).status_code in (200, 202)
        await system.until(lambda: is_namespace_gone(system, "team-b"))
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [created]
        assert (await system.status("Project", "shop"))["phase"] == "Active"


async def is_namespace_gone(system: System, name: str) -> bool:
    return (await system.kube.get(f"/api/v1/namespaces/{name}")).status_code == 404


@pytest.mark.parametrize("origin", [pytest.param("created", marks=pytest.mark.core), "adopted"])
@pytest.mark.field_case(107)
async def test_deleting_all_crds_at_once_removes_all_objects_and_no_resource(origin: str) -> None:
    """A cache may still show children that are already gone. They must not block their parents."""
    async with running_system() as system:
        items = stack_of("full")
        if origin == "adopted":
            ids = await create_orphaned_resources(system)  # by default for the stack "full"
            items = [with_resource_id(item, ids[kind_and_name(item)]) for item in items]
        await system.apply_until_active(*items)
        since = await last_call_number(system)
        for plural in system.plurals.values():
            await delete_crd(system, plural)
        await system.until(system.all_gone)
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_deleting_the_crd_of_an_active_object_keeps_its_resource(kind: str) -> None:
    """The object is removed and its resource stays, even if the object is protected or suspended."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await annotate_subject(system, kind, deletion_protection="true", suspend="true")
        await asyncio.sleep(5)
        since = await last_call_number(system)
        await delete_crd(system, PLURALS[kind])
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert await system.writes(since) == []
        assert resource in await resource_ids(system)


@pytest.mark.parametrize("kind", TYPICAL_KINDS)
async def test_deleting_the_crd_deletes_the_resource_of_an_object_with_delete_policy_delete(kind: str) -> None:
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await annotate_subject(system, kind, delete_policy="delete")
        await delete_crd(system, PLURALS[kind])
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert resource not in await resource_ids(system)


# Objects of the Go operator


@pytest.mark.parametrize("loss", ["metadata", "status", "both"])
@pytest.mark.parametrize("kind", TYPICAL_KINDS)
@pytest.mark.sample(3)
async def test_an_object_of_the_go_operator_keeps_its_resource_without_metadata_or_status(kind: str, loss: str) -> None:
    """The finalizer still proves the ownership. The operator finds the resource and deletes it with its object."""
    async with left_by_go(kind, ACTIVE) as (system, resource, since):  # an Active object; the webhooks are not running
        start_webhooks(system)
        await system.until(system.all_active)
        await ERASE[loss](system, kind)
        await asyncio.sleep(100)
        status = await subject_status(system, kind)
        assert (status["phase"], status["resourceID"]) == ("Active", resource)
        assert await system.writes(since) == []
        await delete_subject(system, kind, within=200)
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [resource]
