"""Adoption of existing resources, by ID and by name, and when the operator must not adopt."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import (
    adopt_subject,
    annotations_patch,
    create_foreign_resource,
    create_orphaned_resources,
    kind_and_name,
    set_tunnel_key,
    with_resource_id,
)
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.kinds import is_subject_gone
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("VPC")


async def shown(system: System, kind: str, namespace: str = "default") -> Object:
    item = await system.get(kind, kinds.name(kind), namespace)
    assert item is not None
    return item


async def refused(system: System, kind: str, reason: str, namespace: str = "default") -> bool:
    item = await shown(system, kind, namespace)
    return condition(item, "Ready").get("reason") == reason and condition(item, "Stalled").get("status") == "True"


@pytest.mark.quick
@pytest.mark.field_case(20)
async def test_a_whole_set_is_adopted_and_released_without_a_write() -> None:
    """Adopted resources are managed without any write. They stay in the cloud when their objects are deleted."""
    async with running_system() as system:
        ids = await create_orphaned_resources(system)
        since = await last_call_number(system)
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in stack_of("full")))
        await system.until(system.all_active)
        assert {kind_and_name(item): item["status"]["resourceID"] for item in await system.objects()} == ids
        assert {item["status"]["origin"] for item in await system.objects()} == {"Adopted"}
        await system.delete("Project", "shop")
        for item in await system.objects():
            await system.delete(*kind_and_name(item))
        await system.until(system.all_gone)
        assert await system.writes(since) == []
        assert {row["id"] for row in await system.resources()} == set(ids.values())


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(20)
async def test_an_adopted_resource_is_deleted_only_with_delete_policy_delete(kind: str) -> None:
    """An adopted resource stays when its object is deleted, unless the object has `delete-policy: delete`."""
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        await system.patch(kind, kinds.name(kind), annotations_patch(delete_policy="delete"))
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind))
        assert [path.rpartition("/")[2] for path in await kinds.deleted_paths(system, kind)] == [resource]


@pytest.mark.parametrize("kind", kinds.TAGGED)
async def test_an_adopted_resource_is_updated_and_gets_no_owner_tag(kind: str) -> None:
    """An edit of the spec changes the adopted resource like any other. The operator does not add its owner tag."""
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        await set_tunnel_key(system, kind)
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["adopted"]}})
        await system.until(lambda: _tags(system, resource, ["adopted"]))
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]


async def _tags(system: System, resource: str, tags: list[str]) -> bool:
    return [row["tags"] for row in await system.resources() if row["id"] == resource] == [tags]


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_an_adopted_object_survives_kubectl_replace(kind: str) -> None:
    """`kubectl replace` removes all annotations. The operator restores them and does not delete the resource."""
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        since = await last_call_number(system)
        assert await system.replace(kinds.subject(kind)) == 200
        await system.until(lambda: _named(system, kind, resource), within=10)
        assert await system.replace(kinds.subject(kind)) == 200
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind))
        assert await system.writes(since) == []
        assert resource in {row["id"] for row in await system.resources()}


async def _named(system: System, kind: str, resource: str) -> bool:
    annotations = (await shown(system, kind))["metadata"].get("annotations", {})
    return bool(annotations.get("arubacloud.com/resource-id") == resource)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.parametrize("policy", ["if-unowned", "always"])
@pytest.mark.own_names
async def test_a_resource_of_the_same_name_is_adopted_if_the_policy_allows_it(kind: str, policy: str) -> None:
    """A resource with the same name and without an owner is adopted. Nothing is written or created."""
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *kinds.prerequisites(kind), kinds.subject(kind))
        since = await last_call_number(system)
        items = [*kinds.prerequisites(kind), kinds.subject(kind)]
        for item in items:
            item["metadata"]["annotations"] = annotations_patch(adoption_policy=policy)["metadata"]["annotations"]
        await system.apply(*items)
        await system.until(system.all_active)
        assert {kind_and_name(item): item["status"]["resourceID"] for item in await system.objects()} == ids
        assert await system.writes(since) == []
        reasons = {event["reason"] for event in await system.events() if event["involvedObject"]["kind"] == kind}
        assert "Adopted" in reasons


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.parametrize("policy", ["never", "if-unowned", "always"])
@pytest.mark.own_names
async def test_a_resource_with_the_owner_tag_of_a_deleted_object(kind: str, policy: str) -> None:
    """Only the policy `always` adopts it. Otherwise the message names the annotations to set."""
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *kinds.prerequisites(kind), kinds.subject(kind), tags=True)
        items = kinds.prerequisites(kind)
        await system.apply(
            *(with_resource_id(item, ids[kind_and_name(item)], adoption_policy="always") for item in items)
        )
        await system.until(system.all_active)
        since = await last_call_number(system)
        item = kinds.subject(kind)
        item["metadata"]["annotations"] = annotations_patch(adoption_policy=policy)["metadata"]["annotations"]
        await system.apply(item)
        resource = ids[kind, kinds.name(kind)]
        if policy == "always":
            await system.until(system.all_active)
            assert (await system.status(kind, kinds.name(kind)))["resourceID"] == resource
        else:
            await system.until(lambda: refused(system, kind, "AlreadyExists"))
            message = (await shown(system, kind))["status"]["message"]
            assert "has the tag of an object outside this cluster" in message
            assert f"arubacloud.com/resource-id={resource} arubacloud.com/adoption-policy=always" in message
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(20)
async def test_the_id_to_adopt_does_not_exist(kind: str) -> None:
    """The operator creates nothing and the message names the annotation. A correct ID is adopted at once."""
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *kinds.prerequisites(kind), kinds.subject(kind))
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in kinds.prerequisites(kind)))
        await system.until(system.all_active)
        since = await last_call_number(system)
        await system.apply(with_resource_id(kinds.subject(kind), "0" * 24))
        if kind == "Project":
            await system.admin("POST", "resources", {"kind": "Project", "name": "another-one"})
        await system.until(lambda: refused(system, kind, "IntentionValidationFailed"))
        message = (await shown(system, kind))["status"]["message"]
        assert "check the annotation arubacloud.com/resource-id" in message
        await system.patch(kind, kinds.name(kind), annotations_patch(resource_id=ids[kind, kinds.name(kind)]))
        await system.until(system.all_active)
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_grants
@pytest.mark.field_case(20)
async def test_a_second_object_with_the_same_id_is_rejected(kind: str) -> None:
    """A second object with the same ID, such as a copied manifest, is rejected and the message names the first object.

    Deleting the second object changes nothing.
    """
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        first = await shown(system, kind)
        await system.ensure_namespace("team-b")
        since = await last_call_number(system)
        copied = {"name": first["metadata"]["name"], "namespace": "team-b"}
        copied |= {part: first["metadata"].get(part, {}) for part in ("annotations", "labels")}
        await system.apply({**kinds.subject(kind), "metadata": copied})
        await system.until(lambda: refused(system, kind, "AlreadyExists", "team-b"))
        message = (await shown(system, kind, "team-b"))["status"]["message"]
        assert f"The resource {resource} belongs to {kind} default/{kinds.name(kind)}" in message
        await system.delete(kind, kinds.name(kind), "team-b")
        await system.until(lambda: _gone_from(system, kind, "team-b"))
        assert await system.writes(since) == []
        assert (await shown(system, kind))["status"]["resourceID"] == resource
        assert (await shown(system, kind))["status"]["phase"] == "Active"


async def _gone_from(system: System, kind: str, namespace: str) -> bool:
    return await system.get(kind, kinds.name(kind), namespace) is None


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_grants
async def test_two_objects_adopt_one_resource_at_the_same_time(kind: str) -> None:
    """One object gets the resource. The other fails and names the first. Nothing is written."""
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *kinds.prerequisites(kind), kinds.subject(kind))
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in kinds.prerequisites(kind)))
        await system.until(system.all_active)
        await system.ensure_namespace("team-b")
        since = await last_call_number(system)
        resource = ids[kind, kinds.name(kind)]
        one, other = (with_resource_id(kinds.subject(kind), resource) for _ in range(2))
        other["metadata"]["namespace"] = "team-b"
        await asyncio.gather(system.apply(one), system.apply(other))
        await asyncio.sleep(70)
        status = [(await shown(system, kind, space))["status"] for space in ("default", "team-b")]
        assert sorted(item["phase"] for item in status) == ["Active", "Failed"], [item["message"] for item in status]
        [loser] = [item for item in status if item["phase"] == "Failed"]
        assert loser.get("resourceID") is None
        assert resource in loser["message"]
        assert kinds.name(kind) in loser["message"]
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.own_names
async def test_two_resources_of_the_same_name_are_ambiguous(kind: str) -> None:
    """Even with the policy `always`, the operator adopts neither of them. The message names both; an ID decides."""
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *kinds.prerequisites(kind), kinds.subject(kind))
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in kinds.prerequisites(kind)))
        await system.until(system.all_active)
        twin = await create_foreign_resource(system, kind, [])
        since = await last_call_number(system)
        item = kinds.subject(kind)
        item["metadata"]["annotations"] = annotations_patch(adoption_policy="always")["metadata"]["annotations"]
        await system.apply(item)
        await system.until(lambda: refused(system, kind, "Ambiguous"))
        message = (await shown(system, kind))["status"]["message"]
        assert twin in message
        assert ids[kind, kinds.name(kind)] in message
        await system.patch(kind, kinds.name(kind), annotations_patch(resource_id=ids[kind, kinds.name(kind)]))
        await system.until(system.all_active)
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_grants
@pytest.mark.without_consent
async def test_two_objects_of_one_name_are_created_at_the_same_time(kind: str) -> None:
    """Two objects in different Namespaces may both create a resource. Each keeps its own and names the other.

    Deleting one object deletes only its own resource.
    """
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:
        item = await kinds.create_prerequisites(system, kind)
        other = kinds.subject(kind)
        other["metadata"]["namespace"] = "team-b"
        await system.ensure_namespace("team-b")
        slow = {"match": {"method": "POST", "path": kinds.collection_pattern(kind)}, "times": 2, "then": {"delay": 1.0}}
        await system.inject_faults(slow)
        await asyncio.gather(system.apply(item), system.apply(other))
        await asyncio.sleep(90)
        status = [(await shown(system, kind, space))["status"] for space in ("default", "team-b")]
        ids = [entry["resourceID"] for entry in status if entry["phase"] == "Active"]
        exclusive = any(field.exclusive and field.name in item["spec"] for field in kinds.KINDS[kind].references)
        if exclusive or kind in ("KaaS", "Subnet"):  # only one of them can have the volume, the address or the range
            assert len(ids) == 1
            return
        assert len(set(ids)) == 2
        for one, twin, space in zip(status, reversed(ids), ("team-b", "default"), strict=True):
            assert f"{twin} ({kind} {space}/{kinds.name(kind)}) with the same name" in one["message"]
        await system.delete(kind, kinds.name(kind), "team-b")
        await system.until(lambda: _gone_from(system, kind, "team-b"))
        await asyncio.sleep(60)
        item = await shown(system, kind)
        assert (item["status"]["resourceID"], item["status"].get("message")) == (ids[0], None)
        assert ids[0] in {row["id"] for row in await system.resources()}


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_grants
async def test_a_later_object_of_the_same_name_is_rejected(kind: str) -> None:
    """The second object creates nothing, writes nothing, and names the first."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        other = kinds.subject(kind)
        other["metadata"]["namespace"] = "team-b"
        since = await last_call_number(system)
        await system.apply(other)
        await system.until(lambda: refused(system, kind, "AlreadyExists", "team-b"))
        message = (await shown(system, kind, "team-b"))["status"]["message"]
        assert f"with ID {resource} and belongs to {kind} default/{kinds.name(kind)}" in message
        await system.delete(kind, kinds.name(kind), "team-b")
        await system.until(lambda: _gone_from(system, kind, "team-b"))
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
async def test_a_lost_adopted_resource_is_recreated_only_if_the_policy_allows_it(kind: str) -> None:
    """The operator reports the loss. With `on-external-delete: recreate` it creates a new resource for the object."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        await system.admin("POST", "resources", {"kind": "Project", "name": "another-one"})
        resource = await adopt_subject(system, kind)
        await system.admin("DELETE", f"resources/{resource}")
        since = await last_call_number(system)
        await system.until(lambda: refused(system, kind, "ExternallyDeleted"), within=60)
        await asyncio.sleep(300)
        assert await refused(system, kind, "ExternallyDeleted")
        assert await system.writes(since) == []
        await system.patch(kind, kinds.name(kind), annotations_patch(on_external_delete="recreate"))
        await system.until(lambda: _another(system, kind, resource), within=120)
        item = await shown(system, kind)
        assert item["status"]["origin"] == "Created"
        assert "arubacloud.com/resource-id" not in item["metadata"]["annotations"]
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind))
        assert item["status"]["resourceID"] not in {row["id"] for row in await system.resources()}


async def _another(system: System, kind: str, resource: str) -> bool:
    status = (await shown(system, kind))["status"]
    return status["phase"] == "Active" and status.get("resourceID") != resource
