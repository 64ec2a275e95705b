"""References to another Namespace, if the settings require that Namespace's permission."""

from __future__ import annotations

import asyncio
from copy import deepcopy

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.manifests import TARGETS, cloud_object, references
from tests.support.system import System, running_system
from tests.support.tenants import (
    OTHER,
    OWN,
    annotate_subject,
    assert_refused,
    in_namespace,
    last_request_number,
    two_tenants,
    until_ready_reason,
)
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("SecurityRule")

GREEN, BLUE = "team-green", "default"
DENIED = "ReferenceNotPermitted"
GRANTED = {"ARUBA_REFERENCE_POLICY": "granted"}
SAME = {"ARUBA_REFERENCE_POLICY": "same-tenant"}
RETAGGED = [kind for kind in kinds.TAGGED if kind != "Project"]


async def denied(system: System, kind: str) -> Object:
    """Creates the subject in team-green, without permission for its references. Waits until it is rejected."""
    await kinds.create_prerequisites(system, kind)
    await system.apply(in_namespace(kinds.subject(kind), GREEN))
    return await until_ready_reason(system, kind, DENIED, GREEN)


async def permitted(system: System, kind: str) -> str:
    await system.annotate("Namespace", BLUE, allow_references_from=GREEN)
    await kinds.create_prerequisites(system, kind)
    await system.apply(in_namespace(kinds.subject(kind), GREEN))
    await system.until(system.all_active)
    return str((await system.status(kind, kinds.name(kind), GREEN))["resourceID"])


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(84)
async def test_a_reference_without_permission_is_rejected(kind: str) -> None:
    """The message names the reference and the annotation to set. Nothing is created."""
    async with running_system(environ=GRANTED) as system:
        item = await denied(system, kind)
        await asyncio.sleep(300)
        assert await system.get(kind, kinds.name(kind), GREEN) == item
        assert_refused(item, DENIED)
        for field, named in references(kinds.subject(kind)):
            assert f"the reference to {TARGETS[field]} {BLUE}/{named['name']} is not permitted" in told(item)
        assert "arubacloud.com/allow-references-from" in told(item)
        assert await kinds.create_requests(system, kind) == []


def told(item: Object) -> str:
    return str(item["status"]["message"])


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(84)
async def test_the_message_reveals_nothing_about_the_other_object(kind: str) -> None:
    """It is the same whether the object is missing, Active or being deleted."""
    async with running_system(environ=GRANTED) as system:
        await system.annotate("Namespace", BLUE, tenants=None)
        await system.apply(in_namespace(kinds.subject(kind), GREEN))
        before = (await until_ready_reason(system, kind, DENIED, GREEN))["status"]
        await system.apply(*kinds.prerequisites(kind))
        await asyncio.sleep(60)
        assert await system.status(kind, kinds.name(kind), GREEN) == before
        await system.set_quirks(neverSettle="Project")
        await system.delete("Project", "shop")
        await asyncio.sleep(60)
        assert await system.status(kind, kinds.name(kind), GREEN) == before


@pytest.mark.field_case(84)
async def test_the_message_does_not_reveal_tenant_or_region() -> None:
    """Rules that compare the two objects must not run without permission."""
    async with running_system(environ=GRANTED) as system:
        await kinds.create_prerequisites(system, "Subnet")
        item = in_namespace(kinds.subject("Subnet", tenant=OTHER, region="ITBG-Elsewhere"), GREEN)
        await system.apply(item)
        said = told(await until_ready_reason(system, "Subnet", DENIED, GREEN))
        assert OWN not in said
        assert kinds.subject("VPC")["spec"]["region"] not in said


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(84)
async def test_without_permission_there_is_no_owner(kind: str) -> None:
    """The object gets no labels and no owner, so the parent's deletion neither waits for it nor deletes it."""
    async with running_system(environ=GRANTED) as system:
        meta = (await denied(system, kind))["metadata"]
        assert [name for name in meta.get("labels", {}) if name.startswith("arubacloud.com/")] == []
        assert "arubacloud.com/owner-references" not in meta.get("annotations", {})
        await system.delete("Project", "shop")

        async def left() -> bool:
            return [item["metadata"]["namespace"] for item in await system.objects()] == [GREEN]

        await system.until(left)
        assert await system.resources() == []


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.parametrize("names", [GREEN, "*", f"team-red, {GREEN}"])
@pytest.mark.without_consent
@pytest.mark.field_case(84)
async def test_the_object_continues_after_the_permission(kind: str, names: str) -> None:
    """A change of the Namespace's annotation triggers a reconcile."""
    async with running_system(environ=GRANTED) as system:
        await denied(system, kind)
        await asyncio.sleep(100)
        await system.annotate("Namespace", BLUE, allow_references_from=names)
        await until_gone_reason(system, kind)
        await system.until(system.all_active)


async def until_gone_reason(system: System, kind: str) -> None:
    async def on() -> bool:
        item = await system.get(kind, kinds.name(kind), GREEN) or {}
        return condition(item, "Ready")["reason"] != DENIED

    await system.until(on, within=2)


@pytest.mark.parametrize("names", ["team-gree", "team-red", "", "team-green2", "default"])
@pytest.mark.field_case(84)
async def test_a_permission_applies_only_to_the_named_namespaces(names: str) -> None:
    """Parts of a name do not match."""
    async with running_system(environ=GRANTED) as system:
        await system.annotate("Namespace", BLUE, allow_references_from=names)
        await denied(system, "VPC")
        await asyncio.sleep(60)
        assert await kinds.create_requests(system, "VPC") == []


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.without_consent
@pytest.mark.field_case(84)
async def test_the_permission_is_withdrawn(kind: str) -> None:
    """The resource stays and gets no more updates. It can still be deleted."""
    async with running_system(environ={**GRANTED, "ARUBA_LISTING_AGE": "1m"}) as system:
        made = await permitted(system, kind)
        await system.annotate("Namespace", BLUE, allow_references_from=None)
        await until_ready_reason(system, kind, DENIED, GREEN)
        since = await last_request_number(system)
        if kind in RETAGGED:
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["changed"]}}, GREEN)
        await asyncio.sleep(300)
        item = await system.get(kind, kinds.name(kind), GREEN) or {}
        assert_refused(item, DENIED)
        assert item["status"]["resourceID"] == made
        assert await system.writes(since) == []
        await system.delete(kind, kinds.name(kind), GREEN)
        await system.until(lambda: gone(system, kind))
        assert made not in {row["id"] for row in await system.resources()}


async def gone(system: System, kind: str) -> bool:
    return await system.get(kind, kinds.name(kind), GREEN) is None


@pytest.mark.parametrize("kind", RETAGGED)
@pytest.mark.without_consent
@pytest.mark.field_case(84)
async def test_the_permission_is_restored(kind: str) -> None:
    """An edit from the time in between is sent now."""
    async with running_system(environ=GRANTED) as system:
        await system.set_quirks(dropsTags={})
        made = await permitted(system, kind)
        await system.annotate("Namespace", BLUE, allow_references_from=None)
        await until_ready_reason(system, kind, DENIED, GREEN)
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["changed"]}}, GREEN)
        await asyncio.sleep(60)
        await system.annotate("Namespace", BLUE, allow_references_from=GREEN)

        async def tagged() -> bool:
            [row] = [row for row in await system.resources() if row["id"] == made]
            return "changed" in row["tags"]

        await system.until(tagged)
        await system.until(system.all_active)


@pytest.mark.field_case(84)
async def test_a_missing_permission_does_not_block_a_deletion() -> None:
    """This also applies to objects without a resource, and to the deletion of the owner."""
    async with running_system(environ=GRANTED) as system:
        await denied(system, "VPC")
        await system.delete("VPC", "shop", GREEN)
        await system.until(lambda: gone(system, "VPC"))
        await permitted_again(system)
        await system.annotate("Namespace", BLUE, allow_references_from=None)
        await until_ready_reason(system, "VPC", DENIED, GREEN)
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert await system.resources() == []


async def permitted_again(system: System) -> None:
    await system.annotate("Namespace", BLUE, allow_references_from=GREEN)
    await system.apply(in_namespace(kinds.subject("VPC"), GREEN))
    await system.until(system.all_active)


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(84)
async def test_references_in_the_own_namespace_need_no_permission(kind: str) -> None:
    """The policy only affects references to other Namespaces."""
    async with running_system(environ=GRANTED) as system:
        await kinds.create_subject(system, kind)


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.without_grants
@pytest.mark.without_consent
@pytest.mark.field_case(84)
async def test_by_default_all_references_are_allowed(kind: str) -> None:
    """The setting `reference-policy` must ask for permissions."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(in_namespace(kinds.subject(kind), GREEN))
        await system.until(system.all_active)


@pytest.mark.field_case(84)
async def test_the_policy_same_tenant() -> None:
    """References to objects of the same tenant are allowed from every Namespace, all others are rejected."""
    async with two_tenants(**SAME) as system:
        await kinds.create_prerequisites(system, "Subnet")
        await system.apply(in_namespace(kinds.subject("Subnet"), GREEN))
        await system.until(system.all_active)
        await system.apply(cloud_object("Project", "theirs", {"tenant": OTHER}))
        await system.until(system.all_active)
        since, reads = await last_request_number(system), len(system.vault.asked)
        item = deepcopy(kinds.subject("VPC", tenant=OTHER))
        await system.apply(in_namespace(item, GREEN))
        found = await until_ready_reason(system, "VPC", DENIED, GREEN)
        assert_refused(found, DENIED)
        assert f"its tenant is '{OWN}', but this object's tenant is '{OTHER}'" in told(found)
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        assert system.vault.asked[reads:] == []


@pytest.mark.field_case(84)
async def test_the_policy_same_tenant_with_inherited_tenants() -> None:
    """Children without a tenant use their Project's, even before anything is created."""
    async with two_tenants(**SAME) as system:
        down = {"match": {"method": "POST", "path": "/projects$"}, "times": None, "then": {"status": 503, "body": {}}}
        await system.inject_faults(down)
        for kind in ("Project", "VPC", "Subnet"):
            item = kinds.subject(kind)
            if kind != "Project":
                item["spec"]["tenant"] = ""
            await system.apply(item)
        await until_ready_reason(system, "Subnet", "WaitingForReferences", within=2)
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=300)


@pytest.mark.field_case(84)
async def test_the_policy_same_tenant_uses_the_recorded_tenant() -> None:
    """If the spec has no tenant, the one that created the resource counts, not that of the Project."""
    async with two_tenants(**SAME) as system:
        await system.apply(kinds.subject("Project"), kinds.subject("VPC", tenant=""))
        await system.until(system.all_active)
        uid = (await system.get("VPC", "shop") or {})["metadata"]["uid"]
        await annotate_subject(system, "VPC", resource_tenant=f"{OTHER} {uid}")
        await system.apply(kinds.subject("Subnet", tenant=""))
        found = await until_ready_reason(system, "Subnet", DENIED)
        assert f"its tenant is '{OTHER}'" in told(found)
        assert await kinds.create_requests(system, "Subnet") == []
