"""The operator adopts existing resources by ID and by name, and only when the policy allows it."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import (
    adopt_subject,
    create_foreign_resource,
    create_orphaned_resources,
    create_resource_and_adopt_prerequisites,
    has_another_resource,
    kind_and_name,
    set_tunnel_key,
    with_annotations,
    with_resource_id,
)
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date
from tests.support.kinds import delete_subject, live_subject, subject_message, subject_status
from tests.support.shop import resource_ids
from tests.support.system import System, running_system
from tests.support.tenants import annotate_subject

pytestmark = pytest.mark.every_kind("VPC")


async def is_stalled(system: System, kind: str, reason: str) -> bool:
    """Whether the subject has the condition Stalled, and this reason in its condition Ready."""
    item = await live_subject(system, kind)
    return condition(item, "Ready").get("reason") == reason and condition(item, "Stalled").get("status") == "True"


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(20)
async def test_an_adopted_resource_is_deleted_only_with_delete_policy_delete(kind: str) -> None:
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        await annotate_subject(system, kind, delete_policy="delete")
        await kinds.allow_risky_deletion(system, kind)
        await delete_subject(system, kind)
        assert [path.rpartition("/")[2] for path in await kinds.deleted_paths(system, kind)] == [resource]


@pytest.mark.parametrize("kind", kinds.WITH_EDITABLE_TAGS)
@pytest.mark.cloud_keeps_tags
async def test_an_adopted_resource_is_updated_and_gets_no_owner_tag(kind: str) -> None:
    async with running_system() as system:
        resource = await adopt_subject(system, kind)
        await set_tunnel_key(system, kind)  # an adopted VPNTunnel refuses changes until it has a pre-shared key
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["adopted"]}})
        await system.until(lambda: is_up_to_date(system, kind))
        assert [row["tags"] for row in await system.resources() if row["id"] == resource] == [["adopted"]]
        assert [row["method"] for row in await system.writes(since)] == ["PUT"]


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.parametrize("policy", ["if-unowned", "always"])
@pytest.mark.not_for_kinds_named_by_cloud
@pytest.mark.sample(3)
async def test_a_resource_of_the_same_name_is_adopted_if_the_policy_allows_it(kind: str, policy: str) -> None:
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *kinds.prerequisites(kind), kinds.subject(kind))
        since = await last_call_number(system)
        items = [
            with_annotations(item, adoption_policy=policy) for item in [*kinds.prerequisites(kind), kinds.subject(kind)]
        ]
        await system.apply_until_active(*items)
        assert {kind_and_name(item): item["status"]["resourceID"] for item in await system.objects()} == ids
        assert await system.writes(since) == []
        assert await system.events(kind=kind, reason="Adopted")


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.parametrize("policy", ["never", "if-unowned", "always"])
@pytest.mark.not_for_kinds_named_by_cloud
@pytest.mark.sample(4)
@pytest.mark.cloud_keeps_tags
async def test_a_resource_with_the_owner_tag_of_a_deleted_object_is_adopted_only_with_the_policy_always(
    kind: str, policy: str
) -> None:
    """With another policy, the message names the annotations to set."""
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, kind, keep_tags=True)  # it keeps its owner tag
        since = await last_call_number(system)
        await system.apply(with_annotations(kinds.subject(kind), adoption_policy=policy))
        resource = ids[kind, kinds.name(kind)]
        if policy == "always":
            await system.until(system.all_active)
            assert (await subject_status(system, kind))["resourceID"] == resource
        else:
            await system.until(lambda: is_stalled(system, kind, "AlreadyExists"))
            message = await subject_message(system, kind)
            assert "has the tag of an object outside this cluster" in message
            assert f"arubacloud.com/resource-id={resource} arubacloud.com/adoption-policy=always" in message
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(20)
async def test_an_id_to_adopt_that_does_not_exist_is_reported_and_nothing_is_created(kind: str) -> None:
    """The message names the annotation `resource-id`. Once it has the correct ID, the resource is adopted."""
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, kind)
        since = await last_call_number(system)
        await system.apply(with_resource_id(kinds.subject(kind), "0" * 24))  # an ID that no resource has
        if kind == "Project":
            # A 404 proves that a resource does not exist only while some project is visible.
            await system.admin("POST", "resources", {"kind": "Project", "name": "another-one"})
        await system.until(lambda: is_stalled(system, kind, "IntentionValidationFailed"))
        message = await subject_message(system, kind)
        assert "Check the annotation arubacloud.com/resource-id" in message
        await annotate_subject(system, kind, resource_id=ids[kind, kinds.name(kind)])
        await system.until(system.all_active)
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_only_one_of_two_objects_adopts_a_resource_at_the_same_time(kind: str) -> None:
    """One object gets the resource. The other fails and names the first. Nothing is written."""
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, kind)
        await system.ensure_namespace("team-b")
        since = await last_call_number(system)
        resource = ids[kind, kinds.name(kind)]
        first, second = (with_resource_id(kinds.subject(kind), resource) for _ in range(2))
        second["metadata"]["namespace"] = "team-b"
        await asyncio.gather(system.apply(first), system.apply(second))
        await asyncio.sleep(70)  # longer than the setting propagation-window (60 s)
        status = [(await subject_status(system, kind, namespace)) for namespace in ("default", "team-b")]
        assert sorted(item["phase"] for item in status) == ["Active", "Failed"], [item["message"] for item in status]
        [loser] = [item for item in status if item["phase"] == "Failed"]
        assert loser.get("resourceID") is None
        assert resource in loser["message"]
        assert kinds.name(kind) in loser["message"]
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_kinds_named_by_cloud
async def test_two_resources_of_the_same_name_are_ambiguous(kind: str) -> None:
    """Even with the policy `always`, the operator adopts neither of them. The message names both; an ID decides."""
    async with running_system() as system:
        ids = await create_resource_and_adopt_prerequisites(system, kind)
        duplicate = await create_foreign_resource(system, kind, tags=[])  # a second resource with the subject's name
        since = await last_call_number(system)
        await system.apply(with_annotations(kinds.subject(kind), adoption_policy="always"))
        await system.until(lambda: is_stalled(system, kind, "Ambiguous"))
        message = await subject_message(system, kind)
        assert duplicate in message
        assert ids[kind, kinds.name(kind)] in message
        await annotate_subject(system, kind, resource_id=ids[kind, kinds.name(kind)])
        await system.until(system.all_active)
        assert await system.writes(since) == []


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # a restore is sent a second time only with a new consent
@pytest.mark.sample(1)
@pytest.mark.cloud_keeps_tags
async def test_two_objects_of_one_name_that_are_created_at_the_same_time_keep_their_own_resources(kind: str) -> None:
    """Objects in two Namespaces may both create a resource. Each names the other, and deletes only its own."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:  # frequent reads of the cloud
        item = await kinds.create_prerequisites(system, kind)
        other = kinds.subject(kind)
        other["metadata"]["namespace"] = "team-b"
        await system.ensure_namespace("team-b")
        slow = {"match": {"method": "POST", "path": kinds.collection_pattern(kind)}, "times": 2, "then": {"delay": 1.0}}
        await system.inject_faults(slow)
        await asyncio.gather(system.apply(item), system.apply(other))
        await asyncio.sleep(90)  # longer than the setting propagation-window (60 s)
        status = [(await subject_status(system, kind, namespace)) for namespace in ("default", "team-b")]
        ids = [entry["resourceID"] for entry in status if entry["phase"] == "Active"]
        exclusive = any(field.exclusive and field.name in item["spec"] for field in kinds.KINDS[kind].references)
        if exclusive or kind in ("KaaS", "Subnet"):  # only one of them can have the volume, the address or the range
            assert len(ids) == 1
            return
        assert len(set(ids)) == 2
        # Each status names the other object.
        for own_status, duplicate, namespace in zip(status, reversed(ids), ("team-b", "default"), strict=True):
            assert f"{duplicate} ({kind} {namespace}/{kinds.name(kind)}) with the same name" in own_status["message"]
        await delete_subject(system, kind, namespace="team-b")
        await asyncio.sleep(60)
        item = await live_subject(system, kind)
        assert (item["status"]["resourceID"], item["status"].get("message")) == (ids[0], None)
        assert ids[0] in await resource_ids(system)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
@pytest.mark.sample(1)
async def test_a_lost_adopted_resource_is_recreated_only_if_the_policy_allows_it(kind: str) -> None:
    """The operator reports the loss. With `on-external-delete: recreate` it creates a new resource for the object."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        # A 404 proves that a resource does not exist only while some project is visible.
        await system.admin("POST", "resources", {"kind": "Project", "name": "another-one"})
        resource = await adopt_subject(system, kind)
        await system.admin("DELETE", f"resources/{resource}")
        since = await last_call_number(system)
        await system.until(lambda: is_stalled(system, kind, "ExternallyDeleted"), within=60)
        await asyncio.sleep(300)
        assert await is_stalled(system, kind, "ExternallyDeleted")
        assert await system.writes(since) == []
        await annotate_subject(system, kind, on_external_delete="recreate")
        await system.until(lambda: has_another_resource(system, kind, resource), within=120)
        item = await live_subject(system, kind)
        assert item["status"]["origin"] == "Created"  # no longer adopted
        assert "arubacloud.com/resource-id" not in item["metadata"]["annotations"]
        await kinds.allow_risky_deletion(system, kind)
        await delete_subject(system, kind)
        assert item["status"]["resourceID"] not in await resource_ids(system)
