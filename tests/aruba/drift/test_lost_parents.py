"""Tests that the children of a lost resource (deleted in the console) notice at once, and are recreated with it."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import condition, is_active_and_ready
from tests.support.databases import set_password, valid_password
from tests.support.manifests import name_of
from tests.support.system import System, running_system

RECREATE = {"arubacloud.com/on-external-delete": "recreate"}

CHILD_AND_LOST_KINDS = [
    pytest.param(child, lost, marks=[pytest.mark.kinds(child), *([pytest.mark.quick] if child == "Subnet" else [])])
    for child, lost in (
        ("Subnet", "VPC"),
        ("SecurityRule", "VPC"),
        ("DBaaSGrant", "DBaaSUser"),
        ("DBaaSGrant", "DBaaS"),
        ("VPNRoute", "VPNTunnel"),
        ("VPCPeeringRoute", "VPCPeering"),
        ("KMSKey", "KMS"),
    )
]
"""Pairs of a child's kind and the kind of an ancestor whose resource is lost."""


async def create_with_parents(system: System, child: str, annotations: dict[str, str]) -> None:
    items = [*kinds.prerequisites(child), kinds.subject(child)]
    for item in items:
        item["metadata"]["annotations"] = item["metadata"].get("annotations", {}) | annotations
    await set_password(system, valid_password())
    await system.apply_until_active(*items)
    await asyncio.sleep(65)  # the absence of a resource that is younger than a minute proves nothing


async def delete_in_console(system: System, kind: str, noticed_by: str) -> None:
    """Deletes the resource of a kind's subject, and triggers a reconcile of the subject of `noticed_by`."""
    resource_id = (await kinds.live_subject(system, kind))["status"]["resourceID"]
    # The ID of a resource that has only a name is `<name>~<hash>`.
    [row] = [row for row in await system.resources(kind) if resource_id.partition("~")[0] in (row["id"], row["name"])]
    await system.admin("DELETE", f"resources/{row['id']}")
    await system.annotate(noticed_by, kinds.name(noticed_by), reconcile_at="now")  # triggers a read of the cloud


async def until_recreated(system: System, child: str, old_id: str, within: float) -> None:
    async def is_recreated() -> bool:
        objects = await system.objects()
        # `ChangeRefused` reports a difference from the spec that the cloud cannot change.
        assert [name_of(item) for item in objects if condition(item, "ChangeRefused")] == []
        return (
            all(map(is_active_and_ready, objects))
            and (await kinds.subject_status(system, child))["resourceID"] != old_id
        )

    await system.until(is_recreated, within=within)


@pytest.mark.sample(3)
@pytest.mark.parametrize(("child", "lost"), CHILD_AND_LOST_KINDS)
async def test_children_are_recreated_with_their_parent(child: str, lost: str) -> None:
    async with running_system() as system:
        await create_with_parents(system, child, RECREATE)
        old_id = (await kinds.live_subject(system, child))["status"]["resourceID"]
        await delete_in_console(system, lost, noticed_by=lost)
        await until_recreated(system, child, old_id, within=30)


@pytest.mark.parametrize(("child", "lost"), CHILD_AND_LOST_KINDS[:3])
async def test_a_child_that_notices_the_loss_first_does_not_wait_for_its_backoff(child: str, lost: str) -> None:
    async with running_system(environ={"ARUBA_LISTING_AGE": "30m"}) as system:  # no periodic read during the test
        await create_with_parents(system, child, RECREATE)
        old_id = (await kinds.live_subject(system, child))["status"]["resourceID"]
        await delete_in_console(system, lost, noticed_by=child)
        await asyncio.sleep(120)
        await system.annotate(lost, kinds.name(lost), reconcile_at="now")
        await until_recreated(system, child, old_id, within=30)


@pytest.mark.kinds("DBaaSGrant")
async def test_no_database_user_or_grant_of_a_lost_dbaas_stays_ready() -> None:
    async with running_system() as system:
        await create_with_parents(system, "DBaaSGrant", annotations={})
        await delete_in_console(system, "DBaaS", noticed_by="DBaaS")
        await asyncio.sleep(5)
        for kind in ("DBaaSDatabase", "DBaaSUser", "DBaaSGrant"):
            assert condition(await kinds.live_subject(system, kind), "Ready")["status"] == "False", kind


@pytest.mark.kinds("SecurityRule")
async def test_new_children_of_a_lost_vpc_show_resource_missing_until_they_are_recreated() -> None:
    async with running_system() as system:
        await create_with_parents(system, "VPC", annotations={})
        await system.apply_until_active(kinds.subject("SecurityGroup"), kinds.subject("SecurityRule"))
        old_id = (await kinds.live_subject(system, "SecurityRule"))["status"]["resourceID"]
        await delete_in_console(system, "VPC", noticed_by="VPC")
        await asyncio.sleep(5)
        for kind in ("SecurityGroup", "SecurityRule"):
            assert await kinds.has_ready_reason(system, kind, "ResourceMissing"), kind
        await until_recreated(system, "SecurityRule", old_id, within=90)


@pytest.mark.kinds("Subnet")
async def test_a_create_that_was_refused_as_invalid_is_repeated_for_a_new_parent() -> None:
    """The cloud may call a request invalid because what it refers to is gone. A new parent ends the backoff."""
    async with running_system() as system:
        await create_with_parents(system, "VPC", RECREATE)
        await kinds.inject_create_fault(system, "Subnet", {"status": 422}, times=1)
        await system.apply(kinds.subject("Subnet"))
        await system.until(lambda: kinds.has_ready_reason(system, "Subnet", "ValidationFailed"))
        await asyncio.sleep(60)
        await delete_in_console(system, "VPC", noticed_by="VPC")
        await until_recreated(system, "Subnet", old_id="", within=30)
