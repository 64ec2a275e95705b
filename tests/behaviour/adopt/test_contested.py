"""Adoption and ownership under attack.

Objects lose their metadata, their status or both; two objects want one resource; policies change at bad moments;
Namespaces and CRDs are deleted. The operator must never create a resource twice or write to somebody else's, and every
message must say what to do.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from itertools import cycle
from typing import Any

import pytest

from hooks.fakes.metacontroller.api import Resource
from tests.behaviour.go_operator.test_takeover import ACTIVE, begin, left_by_go
from tests.support import console, kinds
from tests.support.adoption import (
    adopt_subject,
    annotations_patch,
    create_foreign_resource,
    create_orphaned_resources,
    kind_and_name,
    with_resource_id,
)
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.stacks import stack_of
from tests.support.system import HOOKS, PLURALS, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("BlockStorage")
FEW = ("Project", "BlockStorage", "SecurityRule")
"""One kind without a parent, one that keeps data, and the deepest one, for tests that do not depend on the kind."""
MOMENTS = (0.0, 0.1, 1.2)
"""Seconds after an object was applied: before its claim, before its intent, before the POST, and later."""
BLIND = {"status": 404, "body": {"title": "Not Found", "status": 404}}
EMPTY = {"status": 200, "body": {"total": 0, "values": []}}


async def shown(system: System, kind: str, namespace: str = "default") -> Object:
    return await system.get(kind, kinds.name(kind), namespace) or {}


async def absent(system: System, kind: str, namespace: str = "default") -> bool:
    return await shown(system, kind, namespace) == {}


async def reason_is(system: System, kind: str, reason: str, namespace: str = "default") -> bool:
    return bool(condition(await shown(system, kind, namespace), "Ready").get("reason") == reason)


async def message(system: System, kind: str, namespace: str = "default") -> str:
    return str((await shown(system, kind, namespace)).get("status", {}).get("message"))


async def forget_metadata(system: System, kind: str) -> None:
    """Removes annotations and labels, as `kubectl replace` does. Finalizers stay, so that the object is not deleted."""
    for _ in range(20):
        live = await shown(system, kind)
        meta = {part: live["metadata"][part] for part in ("name", "namespace", "resourceVersion", "uid")}
        meta["finalizers"] = live["metadata"].get("finalizers", [])
        answer = await system.kube.put(_url(system, kind), json={**live, "metadata": meta})
        if answer.status_code == 200:
            return
    raise AssertionError("always another writer in between")


async def forget_status(system: System, kind: str) -> None:
    """Empties the status."""
    for _ in range(20):
        live = await shown(system, kind)
        answer = await system.kube.put(f"{_url(system, kind)}/status", json={**live, "status": {}})
        if answer.status_code == 200:
            return
    raise AssertionError("always another writer in between")


async def forget_both(system: System, kind: str) -> None:
    """Removes metadata and status while the webhooks are down, so that they never see one without the other."""
    kill_operator(system)
    await forget_metadata(system, kind)
    await forget_status(system, kind)
    restart_operator(system)


LOSSES: dict[str, Callable[[System, str], Awaitable[None]]] = {
    "metadata": forget_metadata,
    "status": forget_status,
    "both": forget_both,
}


def _url(system: System, kind: str) -> str:
    return f"{system.path(kinds.subject(kind))}/{kinds.name(kind)}"


def elsewhere(item: Object, namespace: str = "team-b") -> Object:
    """Moves the object to another Namespace. It still refers to the same parents."""
    item["metadata"]["namespace"] = namespace
    return item


async def ground(system: System, kind: str, **options: Any) -> dict[tuple[str, str], str]:
    """Creates the subject's resource without an owner, and adopts everything it needs. Returns the IDs."""
    ids = await create_orphaned_resources(system, *kinds.prerequisites(kind), kinds.subject(kind), **options)
    await system.apply(
        *(
            with_resource_id(item, ids[kind_and_name(item)], adoption_policy="always")
            for item in kinds.prerequisites(kind)
        )
    )
    await system.until(system.all_active)
    return ids


# Adopted objects


@pytest.mark.parametrize("loss", ["metadata", "status"])
@pytest.mark.parametrize("kind", FEW)
@pytest.mark.field_case(20)
async def test_an_adopted_object_loses_its_metadata_or_its_status(kind: str, loss: str) -> None:
    """The remaining half still names the resource. The object stays adopted, so the resource is not deleted with it."""
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        since = await last_call_number(system)
        for _ in range(2):
            await LOSSES[loss](system, kind)
            await asyncio.sleep(20)
            status = (await shown(system, kind))["status"]
            assert (status["phase"], status["resourceID"], status["origin"]) == ("Active", resource, "Adopted")
        await LOSSES[loss](system, kind)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: absent(system, kind))
        assert await system.writes(since) == []
        assert resource in {row["id"] for row in await system.resources()}


@pytest.mark.quick
@pytest.mark.parametrize("kind", FEW)
@pytest.mark.field_case(20)
async def test_an_adopted_object_loses_metadata_and_status(kind: str) -> None:
    """Nothing connects the object to its resource any more. The operator reports `AlreadyExists` with the annotation to
    set.

    It creates nothing, and deleting the object does not touch the resource.
    """
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        since = await last_call_number(system)
        await forget_both(system, kind)
        await system.until(lambda: reason_is(system, kind, "AlreadyExists"))
        assert f"arubacloud.com/resource-id={resource}" in await message(system, kind)
        await system.patch(kind, kinds.name(kind), annotations_patch(resource_id=resource))
        await system.until(system.all_active)
        await forget_both(system, kind)
        await asyncio.sleep(3)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: absent(system, kind))
        assert await system.writes(since) == []
        assert resource in {row["id"] for row in await system.resources()}


@pytest.mark.parametrize("loss", LOSSES)
@pytest.mark.parametrize("kind", FEW)
@pytest.mark.field_case(20)
async def test_metadata_or_status_is_lost_during_an_adoption(kind: str, loss: str) -> None:
    """Nothing is created, changed or deleted at any moment. Setting the annotation again completes the adoption."""
    async with running_system() as system:
        ids = await ground(system, kind)
        resource, since = ids[kind, kinds.name(kind)], await last_call_number(system)
        for moment in (0.0, 0.3):
            await system.apply(with_resource_id(kinds.subject(kind), resource))
            await asyncio.sleep(moment)
            await LOSSES[loss](system, kind)
            await asyncio.sleep(5)
            await system.patch(kind, kinds.name(kind), annotations_patch(resource_id=resource))
            await system.until(system.all_active)
            await system.delete(kind, kinds.name(kind))
            await system.until(lambda: absent(system, kind))
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", FEW)
@pytest.mark.field_case(20)
async def test_the_annotation_names_another_id_after_the_adoption(kind: str) -> None:
    """The object keeps its resource and reports the difference. No resource is changed."""
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), annotations_patch(resource_id="0" * 24))
        await system.until(lambda: _says(system, kind, f"{'0' * 24}, but the resource is {resource}"), within=400)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: absent(system, kind))
        assert await system.writes(since) == []


async def _says(system: System, kind: str, text: str) -> bool:
    return text in await message(system, kind)


@pytest.mark.parametrize("kind", FEW)
@pytest.mark.field_case(20)
async def test_a_crash_between_claim_and_status(kind: str) -> None:
    """The object has its claim but no status yet. The next replica completes the adoption."""
    async with running_system() as system:
        ids = await ground(system, kind)
        resource, since = ids[kind, kinds.name(kind)], await last_call_number(system)
        system.net.latency = 0.05
        await system.apply(with_resource_id(kinds.subject(kind), resource))
        await system.until(lambda: _claimed(system, kind), every=0.01)
        kill_operator(system)
        system.net.latency = 0.0
        assert (await shown(system, kind)).get("status", {}).get("resourceID") is None
        restart_operator(system)
        await system.until(system.all_active, within=60)
        assert (await shown(system, kind))["status"]["resourceID"] == resource
        assert await system.writes(since) == []


async def _claimed(system: System, kind: str) -> bool:
    return "arubacloud.com/adopting" in (await shown(system, kind))["metadata"].get("annotations", {})


@pytest.mark.field_case(20)
async def test_a_whole_set_adopted_by_two_replicas_with_stale_caches() -> None:
    """Events reach Metacontroller late, and its calls alternate between two replicas."""

    class Late:
        async def deliver(self, resource: Resource, event: Object) -> None:
            await asyncio.sleep(1.5)

    async with running_system(delivery=Late()) as system:
        ids = await create_orphaned_resources(system)
        apps = cycle([system.operator.app, system.start_hooks("second.test").app])

        async def turn(scope: Any, receive: Any, send: Any) -> None:
            await next(apps)(scope, receive, send)

        system.net.hosts[HOOKS] = turn
        since = await last_call_number(system)
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in stack_of("full")))
        await system.until(system.all_active, within=300)
        assert {kind_and_name(item): item["status"]["resourceID"] for item in await system.objects()} == ids
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", ["KeyPair", "VPC", "SecurityRule"])
@pytest.mark.field_case(20)
async def test_the_resource_to_adopt_is_not_visible_yet(kind: str) -> None:
    """The operator creates nothing and adopts the resource as soon as it is visible."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await asyncio.sleep(60)
        await system.set_quirks(listLag=50.0, readLag=50.0)
        resource = await create_foreign_resource(system, kind, kinds.subject(kind)["spec"].get("tags") or [])
        since = await last_call_number(system)
        await system.apply(with_resource_id(kinds.subject(kind), resource))
        await system.until(lambda: reason_is(system, kind, "IntentionValidationFailed"), within=20)
        await system.until(lambda: _has(system, kind, resource), within=120)
        assert [row for row in await system.writes(since) if row["method"] != "PUT"] == []


async def _has(system: System, kind: str, resource: str) -> bool:
    return bool((await shown(system, kind)).get("status", {}).get("resourceID") == resource)


@pytest.mark.parametrize("kind", ["Subnet", "SecurityGroup", "SecurityRule"])
@pytest.mark.field_case(20)
async def test_the_id_to_adopt_belongs_to_another_parent(kind: str) -> None:
    """The resource exists in another parent than the one in the spec. The operator does not adopt it."""
    async with running_system() as system:
        ids = await ground(system, kind)
        resource = ids[kind, kinds.name(kind)]
        item = kinds.subject(kind)
        [(field, parent)] = [(f.name, f.to.kind) for f in kinds.KINDS[kind].references if f is kinds.KINDS[kind].owner]
        beside = kinds.subject(parent)
        beside["metadata"]["name"] = "beside"
        beside["metadata"].pop("annotations", None)
        await system.apply(beside)
        await system.until(system.all_active)
        item["spec"][field]["name"] = "beside"
        since = await last_call_number(system)
        await system.apply(with_resource_id(item, resource))
        await system.until(lambda: reason_is(system, kind, "IntentionValidationFailed"))
        assert resource in await message(system, kind)
        assert "check the annotation arubacloud.com/resource-id" in await message(system, kind)
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.field_case(20)
async def test_volumes_attached_by_others_stay_after_an_adoption_by_id() -> None:
    """The message names the additional volume. The operator does not detach it."""
    async with running_system() as system:
        items = [*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer")]
        ids = await create_orphaned_resources(system, *items)
        extra = await attach_by_hand(system, ids)
        since = await last_call_number(system)
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items))
        await system.until(system.all_active)
        await asyncio.sleep(400)
        assert extra in await message(system, "CloudServer")
        assert await system.writes(since) == []


async def attach_by_hand(system: System, ids: dict[tuple[str, str], str]) -> str:
    """Attaches another data volume to the existing server, as a person does in the console. Returns the volume's ID."""
    properties = {"sizeGb": 40, "billingPeriod": "Hour", "dataCenter": "ITBG-1"}
    made = {"kind": "BlockStorage", "projectId": ids["Project", "shop"], "name": "by-hand", "properties": properties}
    volume = await system.admin("POST", "resources", made)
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
        await system.admin("POST", "resources", {"kind": "Project", "name": "another-one"})
        since = await last_call_number(system)
        await system.inject_faults(
            {"match": {"method": "GET", "path": f"{resource}$"}, "then": BLIND},
            {"match": {"method": "GET", "path": kinds.collection_pattern(kind)}, "then": EMPTY},
        )
        await system.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="1"))
        await asyncio.sleep(1)
        kill_operator(system)
        await system.admin("DELETE", "faults")
        restart_operator(system)
        await asyncio.sleep(20)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: absent(system, kind))
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", ["VPC", "SecurityRule", "KeyPair"])
@pytest.mark.field_case(20)
async def test_a_deleted_adopted_resource_is_reported_and_not_recreated(kind: str) -> None:
    """For adopted resources `on-external-delete` is `report`, whatever the default of the kind."""
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        since = await last_call_number(system)
        await system.admin("DELETE", f"resources/{resource}")
        await system.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="1"))
        await asyncio.sleep(300)
        assert await system.writes(since) == []
        assert condition(await shown(system, kind), "Ready")["reason"] == "ExternallyDeleted"


@pytest.mark.field_case(20)
async def test_an_adopted_resource_is_invisible_for_a_while() -> None:
    """An adopted resource has no owner tag to search for. The operator keeps its ID and creates no second one."""
    async with running_system() as system:
        resource = await adopt_subject(system, "VPC")
        since = await last_call_number(system)
        await system.inject_faults(
            {"match": {"method": "GET", "path": f"{resource}$"}, "then": BLIND},
            {"match": {"method": "GET", "path": "vpcs$"}, "then": EMPTY},
        )
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(reconcile_at="1"))
        await asyncio.sleep(20)
        await system.admin("DELETE", "faults")
        await asyncio.sleep(200)
        assert await system.writes(since) == []
        assert (await shown(system, "VPC"))["status"].get("resourceID") == resource


# Created objects


@pytest.mark.parametrize("loss", ["metadata", "status"])
@pytest.mark.parametrize("kind", FEW)
async def test_an_active_object_loses_metadata_or_status(kind: str, loss: str) -> None:
    """The operator finds the resource by its owner tag, writes nothing, and deletes the resource with its object."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(90)
        since = await last_call_number(system)
        await LOSSES[loss](system, kind)
        await asyncio.sleep(100)
        status = (await shown(system, kind))["status"]
        assert (status["phase"], status["resourceID"]) == ("Active", resource)
        assert await system.writes(since) == []
        await LOSSES[loss](system, kind)
        await asyncio.sleep(5)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: absent(system, kind))
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [resource]


@pytest.mark.parametrize("kind", FEW)
async def test_an_active_object_loses_metadata_and_status(kind: str) -> None:
    """Nothing is left that proves whose the tagged resource is. The message names the annotation that settles it."""
    async with running_system() as system:
        await system.set_quirks(dropsTags={})
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(90)
        since = await last_call_number(system)
        await LOSSES["both"](system, kind)
        await system.until(lambda: kinds.has_ready_reason(system, kind, "Ambiguous"), within=100)
        assert f"arubacloud.com/resource-id={resource}" in (await shown(system, kind))["status"]["message"]
        await system.patch(kind, kinds.name(kind), annotations_patch(resource_id=resource))
        await system.until(system.all_active, within=100)
        assert await system.writes(since) == []
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: absent(system, kind))
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [resource]


@pytest.mark.parametrize("loss", ["metadata", "status"])
@pytest.mark.parametrize("moment", MOMENTS)
@pytest.mark.parametrize("kind", FEW)
async def test_metadata_or_status_is_lost_during_a_creation(kind: str, moment: float, loss: str) -> None:
    """Exactly one resource is created."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.apply(item)
        await asyncio.sleep(moment)
        await LOSSES[loss](system, kind)
        await asyncio.sleep(150)
        [made] = await kinds.resources_ever_created(system, kind)
        status = (await shown(system, kind))["status"]
        assert (status["phase"], status["resourceID"]) == ("Active", made["id"])


@pytest.mark.parametrize("after", [1, 30])
@pytest.mark.parametrize("kind", FEW)
async def test_an_id_to_adopt_is_set_during_a_creation(kind: str, after: int) -> None:
    """The result of the POST is still unknown when the user sets the annotation.

    The object keeps the resource that it created, adopts nothing, and the message names both.
    """
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        fault = {
            "match": {"method": "POST", "path": kinds.collection_pattern(kind)},
            "times": 1,
            "then": {"drop": "after"},
        }
        await system.inject_faults(fault)
        await system.set_quirks(listLag=40.0)
        await system.apply(item)
        await system.until(lambda: kinds.create_requests(system, kind), every=0.05)
        await asyncio.sleep(after)
        other = "0" * 24 if kind in ("Project", "CloudServer") else await create_foreign_resource(system, kind, [])
        await system.patch(kind, kinds.name(kind), annotations_patch(resource_id=other))
        await system.until(lambda: reason_is(system, kind, "Available"), within=300)
        assert len(await kinds.create_requests(system, kind)) == 1
        assert (await shown(system, kind))["status"]["resourceID"] != other
        await system.until(lambda: _says(system, kind, f"resource-id is {other}"), within=400)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: absent(system, kind))
        assert [path for path in await kinds.deleted_paths(system) if other in path] == []


@pytest.mark.parametrize("kind", FEW)
async def test_suspended_while_the_result_of_the_create_is_unknown(kind: str) -> None:
    """When the object is resumed much later, the operator finds the created resource and creates no other."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        fault = {
            "match": {"method": "POST", "path": kinds.collection_pattern(kind)},
            "times": 1,
            "then": {"drop": "after"},
        }
        await system.inject_faults(fault)
        await system.apply(item)
        await system.until(lambda: kinds.create_requests(system, kind), every=0.01)
        await system.patch(kind, kinds.name(kind), annotations_patch(suspend="true"))
        await asyncio.sleep(200)
        await system.patch(kind, kinds.name(kind), annotations_patch(suspend=None))
        await system.until(system.all_active)
        [made] = await kinds.resources_ever_created(system, kind)
        assert (await shown(system, kind))["status"]["resourceID"] == made["id"]


# Two objects


@pytest.mark.parametrize("policy", ["if-unowned", "always"])
@pytest.mark.parametrize("kind", FEW)
async def test_one_name_in_two_namespaces_with_adoption_by_name(kind: str, policy: str) -> None:
    """The operator adopts by name by default. Objects still never adopt each other's resources."""
    async with running_system(environ={"ARUBA_ADOPTION_POLICY": policy}) as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.ensure_namespace("team-b")
        await asyncio.gather(system.apply(item), system.apply(elsewhere(kinds.subject(kind))))
        await asyncio.sleep(150)
        made = {row["id"] for row in await kinds.resources_ever_created(system, kind)}
        has = [(await shown(system, kind, space))["status"].get("resourceID") for space in ("default", "team-b")]
        taken = [entry for entry in has if entry]
        assert set(taken) == made
        assert len(taken) == len(set(taken))
        for space, resource in zip(("default", "team-b"), has, strict=True):
            if resource is None:
                assert f"belongs to {kind} " in await message(system, kind, space)
                await system.delete(kind, kinds.name(kind), space)
                await system.until(lambda space=space: absent(system, kind, space))  # type: ignore[misc]
        assert {
            row["id"] for row in await kinds.resources_ever_created(system, kind) if row["deletedAt"] is None
        } == made


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_grants
async def test_a_copied_object_does_not_take_the_resource(kind: str) -> None:
    """An object is copied to another Namespace with all annotations and labels. The copy adopts and deletes nothing."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        live = await shown(system, kind)
        copied = {part: live["metadata"].get(part, {}) for part in ("annotations", "labels")}
        await system.ensure_namespace("team-b")
        await system.apply(
            {**kinds.subject(kind), "metadata": {**copied, "name": kinds.name(kind), "namespace": "team-b"}}
        )
        await system.until(lambda: reason_is(system, kind, "AlreadyExists", "team-b"))
        assert f"belongs to {kind} default/{kinds.name(kind)}" in await message(system, kind, "team-b")
        await system.delete(kind, kinds.name(kind), "team-b")
        await system.until(lambda: absent(system, kind, "team-b"))
        assert await system.writes(since) == []
        assert (await shown(system, kind))["status"]["resourceID"] == resource


@pytest.mark.parametrize("kind", FEW)
async def test_an_object_is_recreated_after_its_finalizer_was_removed_by_hand(kind: str) -> None:
    """The old object is gone, but its resource still exists. The new object does not adopt it automatically.

    The message names the annotations to set; with them the object gets the same resource.
    """
    async with running_system() as system:
        await system.set_quirks(dropsTags={})
        resource = await kinds.create_subject(system, kind)
        kill_operator(system)
        await system.delete(kind, kinds.name(kind))
        await system.patch(kind, kinds.name(kind), {"metadata": {"finalizers": None}})
        await system.until(lambda: absent(system, kind))
        restart_operator(system)
        since = await last_call_number(system)
        await system.apply(kinds.subject(kind))
        await system.until(lambda: reason_is(system, kind, "AlreadyExists"))
        paste = f"arubacloud.com/resource-id={resource} arubacloud.com/adoption-policy=always"
        assert paste in await message(system, kind)
        await system.patch(kind, kinds.name(kind), annotations_patch(resource_id=resource, adoption_policy="always"))
        await system.until(lambda: reason_is(system, kind, "Available"))
        assert (await shown(system, kind))["status"]["resourceID"] == resource
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", ["BlockStorage", "SecurityRule"])
async def test_a_resource_of_the_same_name_that_is_being_deleted(kind: str) -> None:
    """Even with the policy `always` it is not adopted. The operator waits until it is gone and creates its own."""
    async with running_system() as system:
        ids = await ground(system, kind)
        await system.admin("POST", f"resources/{ids[kind, kinds.name(kind)]}", {"state": "Deleting"})
        since = await last_call_number(system)
        item = kinds.subject(kind)
        item["metadata"]["annotations"] = annotations_patch(adoption_policy="always")["metadata"]["annotations"]
        await system.apply(item)
        await system.until(lambda: reason_is(system, kind, "NameTaken"))
        await asyncio.sleep(120)
        assert "is being deleted in the cloud" in await message(system, kind)
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{ids[kind, kinds.name(kind)]}")
        await system.until(system.all_active)
        assert [row["method"] for row in await system.writes(since)] == ["POST"]


# Policies that change during a deletion


@pytest.mark.parametrize("kind", ["BlockStorage", "SecurityRule"])
async def test_orphan_is_set_after_the_delete_was_sent(kind: str) -> None:
    """The object is released at once, without another DELETE."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await system.set_quirks(neverSettle=kind)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: kinds.deleted_paths(system, kind), every=0.05)
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), annotations_patch(delete_policy="orphan"))
        await system.until(lambda: absent(system, kind), within=10)
        assert await system.writes(since) == []


@pytest.mark.parametrize("words", [{"suspend": "true"}, {"mode": "observe"}])
@pytest.mark.parametrize("kind", ["BlockStorage", "SecurityRule"])
async def test_suspended_or_observed_after_the_delete_was_sent(kind: str, words: dict[str, str]) -> None:
    """The operator sends nothing in the meantime. When it may continue, object and resource are deleted."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.set_quirks(neverSettle=kind)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: kinds.deleted_paths(system, kind), every=0.05)
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), annotations_patch(**words))
        await asyncio.sleep(100)
        assert await system.writes(since) == []
        assert not await absent(system, kind)
        await system.admin("POST", "quirks", {"neverSettle": None})
        await system.patch(kind, kinds.name(kind), annotations_patch(**dict.fromkeys(words)))
        await system.until(lambda: absent(system, kind), within=60)
        assert resource not in {row["id"] for row in await system.resources()}


@pytest.mark.quick
@pytest.mark.parametrize("child", ["VPC", "BlockStorage", "Subnet"])
async def test_deletion_protection_is_set_while_the_project_is_being_deleted(child: str) -> None:
    """A child whose deletion has not started stays and says why. Its parent waits until the protection is removed."""
    async with running_system() as system:
        await system.apply(*kinds.prerequisites("Subnet"), kinds.subject("Subnet"), kinds.subject("BlockStorage"))
        await system.until(system.all_active)
        resource = (await shown(system, child))["status"]["resourceID"]
        kill_operator(system)
        for kind in ("Project", child):
            await system.delete(kind, kinds.name(kind))
        await system.patch(child, kinds.name(child), annotations_patch(deletion_protection="true"))
        restart_operator(system)
        await system.until(lambda: reason_is(system, child, "DeletionBlocked"), within=60)
        await asyncio.sleep(60)
        assert resource in {row["id"] for row in await system.resources()}
        assert f"{child} default/{kinds.name(child)}" in await message(system, "Project")
        await system.patch(child, kinds.name(child), annotations_patch(deletion_protection=None))
        await system.until(system.all_gone, within=200)


@pytest.mark.parametrize("kind", FEW)
async def test_a_protected_object_can_be_released_with_orphan(kind: str) -> None:
    """With `delete-policy: orphan` the object is removed, the resource stays, and nothing is sent."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.patch(kind, kinds.name(kind), annotations_patch(deletion_protection="true"))
        since = await last_call_number(system)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: reason_is(system, kind, "DeletionBlocked"), within=10)
        await system.patch(kind, kinds.name(kind), annotations_patch(delete_policy="orphan"))
        await system.until(lambda: absent(system, kind), within=10)
        assert await system.writes(since) == []
        assert resource in {row["id"] for row in await system.resources()}


# Namespaces and CRDs are deleted


@pytest.mark.quick
async def test_a_namespace_with_adopted_and_created_objects_is_deleted() -> None:
    """Created resources are deleted, adopted ones stay. The Namespace is gone afterwards."""
    async with running_system() as system:
        ids = await ground(system, "BlockStorage")
        [project] = [item for item in stack_of("full") if item["kind"] == "Project"]
        await system.ensure_namespace("team-b")
        mine = elsewhere(kinds.subject("BlockStorage"))
        mine["metadata"]["name"] = "mine"
        old = elsewhere(
            with_resource_id(kinds.subject("BlockStorage"), ids["BlockStorage", kinds.name("BlockStorage")])
        )
        await system.apply(mine, old)
        await system.until(system.all_active)
        created = (await system.status("BlockStorage", "mine", "team-b"))["resourceID"]
        since = await last_call_number(system)
        assert (await system.kube.delete("/api/v1/namespaces/team-b")).status_code in (200, 202)
        await system.until(lambda: _no_namespace(system, "team-b"))
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [created]
        assert (await system.status("Project", project["metadata"]["name"]))["phase"] == "Active"


async def _no_namespace(system: System, name: str) -> bool:
    return bool((await system.kube.get(f"/api/v1/namespaces/{name}")).status_code == 404)


@pytest.mark.quick
async def test_all_crds_are_deleted_at_once() -> None:
    """All objects are removed, and nothing is sent to the cloud."""
    async with running_system() as system:
        await system.apply(*stack_of("full"))
        await system.until(system.all_active)
        since = await last_call_number(system)
        for plural in system.plurals.values():
            await undefine(system, plural)
        await system.until(system.all_gone)
        assert await system.writes(since) == []


async def undefine(system: System, plural: str) -> None:
    path = f"/apis/apiextensions.k8s.io/v1/customresourcedefinitions/{plural}.arubacloud.com"
    assert (await system.kube.delete(path)).status_code in (200, 202)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_the_crd_of_an_active_object_is_deleted(kind: str) -> None:
    """The object is removed and its resource stays, even if the object is protected or suspended."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        words = {"deletion_protection": "true", "suspend": "true"}
        await system.patch(kind, kinds.name(kind), annotations_patch(**words))
        await asyncio.sleep(5)
        since = await last_call_number(system)
        await undefine(system, PLURALS[kind])
        await system.until(lambda: absent(system, kind), within=60)
        assert await system.writes(since) == []
        assert resource in {row["id"] for row in await system.resources()}


@pytest.mark.parametrize("kind", FEW)
async def test_the_crd_is_deleted_and_the_object_has_delete_policy_delete(kind: str) -> None:
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.patch(kind, kinds.name(kind), annotations_patch(delete_policy="delete"))
        await undefine(system, PLURALS[kind])
        await system.until(lambda: absent(system, kind), within=60)
        assert resource not in {row["id"] for row in await system.resources()}


# Objects of the Go operator


@pytest.mark.parametrize("loss", ["metadata", "status", "both"])
@pytest.mark.parametrize("kind", FEW)
async def test_an_object_taken_over_from_the_go_operator_loses_metadata_or_status(kind: str, loss: str) -> None:
    """The finalizer still proves the ownership. The operator finds the resource and deletes it with its object."""
    async with left_by_go(kind, ACTIVE) as (system, resource, since):
        begin(system)
        await system.until(system.all_active)
        await LOSSES[loss](system, kind)
        await asyncio.sleep(100)
        status = (await shown(system, kind))["status"]
        assert (status["phase"], status["resourceID"]) == ("Active", resource)
        assert await system.writes(since) == []
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: absent(system, kind), within=200)
        assert [row["path"].rpartition("/")[2] for row in await system.writes(since)] == [resource]
