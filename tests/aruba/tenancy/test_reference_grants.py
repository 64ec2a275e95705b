"""Tests references into another Namespace, when that must permit them with its annotation allow-references-from."""

from __future__ import annotations

import asyncio
from copy import deepcopy

import pytest

from tests.support import kinds
from tests.support.checks import condition, whole_message
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, cloud_object, references
from tests.support.shop import resource_ids
from tests.support.system import System, running_system
from tests.support.tenants import (
    OTHER_TENANT,
    OWN_TENANT,
    annotate_subject,
    assert_refused,
    in_namespace,
    last_call_or_login_number,
    two_tenants,
    until_subject_has_reason,
)
from tests.support.types import Object

pytestmark = [pytest.mark.every_kind("SecurityRule"), pytest.mark.field_case(84)]

GUEST_NAMESPACE, HOST_NAMESPACE = "team-green", "default"  # the guest's objects refer to the host's objects
DENIED = "ReferenceNotPermitted"
POLICY_GRANTED = {"ARUBA_REFERENCE_POLICY": "granted"}  # a reference to another Namespace needs the annotation
POLICY_SAME_TENANT = {"ARUBA_REFERENCE_POLICY": "same-tenant"}
TAGGED_CHILDREN = [kind for kind in kinds.WITH_EDITABLE_TAGS if kind != "Project"]


async def apply_without_permission(system: System, kind: str) -> Object:
    """Creates the subject in team-green, without permission for its references. Waits for the reason `DENIED`."""
    await kinds.create_prerequisites(system, kind)
    await system.apply(in_namespace(kinds.subject(kind), GUEST_NAMESPACE))  # its references still name the host
    return await until_subject_has_reason(system, kind, DENIED, GUEST_NAMESPACE)


async def create_with_permission(system: System, kind: str) -> str:
    await system.annotate("Namespace", HOST_NAMESPACE, allow_references_from=GUEST_NAMESPACE)
    await kinds.create_prerequisites(system, kind)
    await system.apply_until_active(in_namespace(kinds.subject(kind), GUEST_NAMESPACE))
    return str((await system.status(kind, kinds.name(kind), GUEST_NAMESPACE))["resourceID"])


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_a_reference_without_permission_is_rejected(kind: str) -> None:
    """The message names the reference and the annotation to set. Nothing is created."""
    async with running_system(environ=POLICY_GRANTED) as system:
        item = await apply_without_permission(system, kind)
        await asyncio.sleep(300)
        assert await system.get(kind, kinds.name(kind), GUEST_NAMESPACE) == item
        assert_refused(item, DENIED)  # not Ready, and Stalled
        for field, named in references(kinds.subject(kind)):
            target = f"{KIND_BY_REFERENCE_FIELD[field]} {HOST_NAMESPACE}/{named['name']}"
            assert f"the reference to {target} is not permitted" in message_of(item)
        assert "arubacloud.com/allow-references-from" in message_of(item)
        assert await kinds.create_requests(system, kind) == []


def message_of(item: Object) -> str:
    return str(whole_message(item["status"]))


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_the_message_reveals_nothing_about_the_other_object(kind: str) -> None:
    """The message is the same whether the referenced object is missing, Active or being deleted."""
    async with running_system(environ=POLICY_GRANTED) as system:
        await system.annotate("Namespace", HOST_NAMESPACE, tenants=None)  # only creates the Namespace
        await system.apply(in_namespace(kinds.subject(kind), GUEST_NAMESPACE))
        before = (await until_subject_has_reason(system, kind, DENIED, GUEST_NAMESPACE))["status"]
        await system.apply(*kinds.prerequisites(kind))
        await asyncio.sleep(60)
        assert await system.status(kind, kinds.name(kind), GUEST_NAMESPACE) == before
        await system.set_quirks(neverSettle="Project")  # the cloud never finishes an operation on a Project
        await system.delete("Project", "shop")
        await asyncio.sleep(60)
        assert await system.status(kind, kinds.name(kind), GUEST_NAMESPACE) == before


async def test_the_message_does_not_reveal_tenant_or_region() -> None:
    """Without permission, the operator must not compare tenant and region with those of the referenced object."""
    async with running_system(environ=POLICY_GRANTED) as system:
        await kinds.create_prerequisites(system, "Subnet")
        item = in_namespace(kinds.subject("Subnet", tenant=OTHER_TENANT, region="ITBG-Elsewhere"), GUEST_NAMESPACE)
        await system.apply(item)
        message = message_of(await until_subject_has_reason(system, "Subnet", DENIED, GUEST_NAMESPACE))
        assert OWN_TENANT not in message
        assert kinds.subject("VPC")["spec"]["region"] not in message


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_without_permission_there_is_no_owner(kind: str) -> None:
    """The object gets no labels and no owner, so the parent's deletion neither waits for it nor deletes it."""
    async with running_system(environ=POLICY_GRANTED) as system:
        meta = (await apply_without_permission(system, kind))["metadata"]
        assert [name for name in meta.get("labels", {}) if name.startswith("arubacloud.com/")] == []
        assert "arubacloud.com/owner-references" not in meta.get("annotations", {})
        await system.delete("Project", "shop")

        async def is_only_guest_left() -> bool:
            return [item["metadata"]["namespace"] for item in await system.objects()] == [GUEST_NAMESPACE]

        await system.until(is_only_guest_left)
        assert await system.resources() == []


@pytest.mark.sample(3)
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.parametrize("allowed", [GUEST_NAMESPACE, "*", f"team-red, {GUEST_NAMESPACE}"])
@pytest.mark.not_for_restore_kinds
async def test_the_object_continues_after_the_permission(kind: str, allowed: str) -> None:
    """Granting the permission triggers a pass of the refused object, which then becomes Active."""
    async with running_system(environ=POLICY_GRANTED) as system:
        await apply_without_permission(system, kind)
        await asyncio.sleep(30)
        await system.annotate("Namespace", HOST_NAMESPACE, allow_references_from=allowed)
        await until_not_denied(system, kind)
        await system.until(system.all_active)


async def until_not_denied(system: System, kind: str) -> None:
    async def is_not_denied() -> bool:
        item = await system.get(kind, kinds.name(kind), GUEST_NAMESPACE) or {}
        return condition(item, "Ready")["reason"] != DENIED

    await system.until(is_not_denied, within=2)


@pytest.mark.parametrize("allowed", ["team-gree", "team-red", "", "team-green2", "default"])
async def test_a_permission_applies_only_to_the_named_namespaces(allowed: str) -> None:
    async with running_system(environ=POLICY_GRANTED) as system:
        await system.annotate("Namespace", HOST_NAMESPACE, allow_references_from=allowed)
        await apply_without_permission(system, "VPC")
        await asyncio.sleep(60)
        assert await kinds.create_requests(system, "VPC") == []


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.not_for_restore_kinds
async def test_a_withdrawn_permission_stops_updates(kind: str) -> None:
    """The resource is kept and gets no more updates. It can still be deleted."""
    async with running_system(environ={**POLICY_GRANTED, "ARUBA_LISTING_AGE": "1m"}) as system:  # frequent cloud reads
        resource_id = await create_with_permission(system, kind)
        await system.annotate("Namespace", HOST_NAMESPACE, allow_references_from=None)
        await until_subject_has_reason(system, kind, DENIED, GUEST_NAMESPACE)
        since = await last_call_or_login_number(system)
        if kind in TAGGED_CHILDREN:
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["changed"]}}, GUEST_NAMESPACE)
        await asyncio.sleep(300)
        item = await system.get(kind, kinds.name(kind), GUEST_NAMESPACE) or {}
        assert_refused(item, DENIED)
        assert item["status"]["resourceID"] == resource_id
        assert await system.writes(since) == []
        await system.delete(kind, kinds.name(kind), GUEST_NAMESPACE)
        await system.until_gone(kind, kinds.name(kind), GUEST_NAMESPACE)
        assert resource_id not in await resource_ids(system)


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", TAGGED_CHILDREN)
@pytest.mark.not_for_restore_kinds
async def test_a_restored_permission_resumes_updates(kind: str) -> None:
    async with running_system(environ=POLICY_GRANTED) as system:
        await system.set_quirks(dropsTags={})  # the cloud shows the tags of all kinds
        resource_id = await create_with_permission(system, kind)
        await system.annotate("Namespace", HOST_NAMESPACE, allow_references_from=None)
        await until_subject_has_reason(system, kind, DENIED, GUEST_NAMESPACE)
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["changed"]}}, GUEST_NAMESPACE)
        await asyncio.sleep(60)
        await system.annotate("Namespace", HOST_NAMESPACE, allow_references_from=GUEST_NAMESPACE)

        async def has_new_tag() -> bool:
            [row] = [row for row in await system.resources() if row["id"] == resource_id]
            return "changed" in row["tags"]

        await system.until(has_new_tag)
        await system.until(system.all_active)


async def test_a_missing_permission_does_not_block_a_deletion() -> None:
    """This also applies to objects without a resource, and to the deletion of the owner."""
    async with running_system(environ=POLICY_GRANTED) as system:
        await apply_without_permission(system, "VPC")
        await system.delete("VPC", "shop", GUEST_NAMESPACE)
        await system.until_gone("VPC", kinds.name("VPC"), GUEST_NAMESPACE)
        await system.annotate("Namespace", HOST_NAMESPACE, allow_references_from=GUEST_NAMESPACE)
        await system.apply_until_active(in_namespace(kinds.subject("VPC"), GUEST_NAMESPACE))
        await system.annotate("Namespace", HOST_NAMESPACE, allow_references_from=None)
        await until_subject_has_reason(system, "VPC", DENIED, GUEST_NAMESPACE)
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert await system.resources() == []


async def test_the_policy_same_tenant_allows_only_references_within_a_tenant() -> None:
    """References to objects of the same tenant are allowed from every Namespace, all others are rejected."""
    async with two_tenants(**POLICY_SAME_TENANT) as system:  # Vault mode, with keys for OWN_TENANT and OTHER_TENANT
        await kinds.create_prerequisites(system, "Subnet")
        await system.apply_until_active(in_namespace(kinds.subject("Subnet"), GUEST_NAMESPACE))
        await system.apply_until_active(cloud_object("Project", "theirs", {"tenant": OTHER_TENANT}))
        since, reads = await last_call_or_login_number(system), len(system.vault.all_calls)
        item = deepcopy(kinds.subject("VPC", tenant=OTHER_TENANT))
        await system.apply(in_namespace(item, GUEST_NAMESPACE))
        found = await until_subject_has_reason(system, "VPC", DENIED, GUEST_NAMESPACE)
        assert_refused(found, DENIED)
        assert f"its tenant is '{OWN_TENANT}', but this object's tenant is '{OTHER_TENANT}'" in message_of(found)
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        assert system.vault.all_calls[reads:] == []  # no further call to Vault


async def test_the_policy_same_tenant_accepts_inherited_tenants() -> None:
    """Children without `spec.tenant` use that of their Project, even before the Project exists in the cloud."""
    async with two_tenants(**POLICY_SAME_TENANT) as system:
        await kinds.inject_create_fault(system, "Project", {"status": 503, "body": {}})
        await system.apply(kinds.subject("Project"), *(kinds.subject(kind, tenant="") for kind in ("VPC", "Subnet")))
        await until_subject_has_reason(system, "Subnet", "WaitingForReferences", within=2)
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=300)


async def test_the_policy_same_tenant_uses_the_recorded_tenant() -> None:
    """Without `spec.tenant`, the VPC has the tenant in its annotation resource-tenant, not its Project's."""
    async with two_tenants(**POLICY_SAME_TENANT) as system:
        await system.apply_until_active(kinds.subject("Project"), kinds.subject("VPC", tenant=""))
        uid = (await system.get("VPC", "shop") or {})["metadata"]["uid"]
        # The operator's records end with the object's UID.
        await annotate_subject(system, "VPC", resource_tenant=f"{OTHER_TENANT} {uid}")
        await system.apply(kinds.subject("Subnet", tenant=""))
        found = await until_subject_has_reason(system, "Subnet", DENIED)
        assert f"its tenant is '{OTHER_TENANT}'" in message_of(found)
        assert await kinds.create_requests(system, "Subnet") == []
