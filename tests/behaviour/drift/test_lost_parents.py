"""When a resource is lost, the objects that depend on it read the cloud at once, and come back with it."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import condition, is_settled
from tests.support.databases import set_password, valid_password
from tests.support.manifests import name_of
from tests.support.system import System, running_system

RECREATE = {"arubacloud.com/on-external-delete": "recreate"}
NOW = {"metadata": {"annotations": {"arubacloud.com/reconcile-at": "now"}}}
CASES = [
    pytest.param(child, lost, marks=[pytest.mark.kinds(child), *[pytest.mark.quick] * (child == "Subnet")])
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


async def start(system: System, child: str, annotations: dict[str, str], age: float) -> None:
    items = [*kinds.prerequisites(child), kinds.subject(child)]
    for item in items:
        item["metadata"]["annotations"] = item["metadata"].get("annotations", {}) | annotations
    await set_password(system, valid_password())
    await system.apply(*items)
    await system.until(system.all_active)
    await asyncio.sleep(age)


async def lose(system: System, kind: str, noticed_by: str) -> None:
    made = (await kinds.live_subject(system, kind))["status"]["resourceID"]
    [row] = [row for row in await system.resources(kind) if made.partition("~")[0] in (row["id"], row["name"])]
    await system.admin("DELETE", f"resources/{row['id']}")
    await system.patch(noticed_by, kinds.name(noticed_by), NOW)


async def comes_back(system: System, child: str, old: str, within: float) -> None:
    async def back() -> bool:
        objects = await system.objects()
        assert [name_of(item) for item in objects if condition(item, "ChangeRefused")] == []
        return (
            all(map(is_settled, objects)) and (await kinds.live_subject(system, child))["status"]["resourceID"] != old
        )

    await system.until(back, within=within)


@pytest.mark.parametrize(("child", "lost"), CASES)
async def test_children_come_back_with_their_parent(child: str, lost: str) -> None:
    async with running_system() as system:
        await start(system, child, RECREATE, age=65)
        old = (await kinds.live_subject(system, child))["status"]["resourceID"]
        await lose(system, lost, noticed_by=lost)
        await comes_back(system, child, old, within=30)


@pytest.mark.parametrize(("child", "lost"), CASES[:3])
async def test_a_child_that_notices_the_loss_first_does_not_wait_for_its_backoff(child: str, lost: str) -> None:
    async with running_system(environ={"ARUBA_LISTING_AGE": "30m"}) as system:
        await start(system, child, RECREATE, age=65)
        old = (await kinds.live_subject(system, child))["status"]["resourceID"]
        await lose(system, lost, noticed_by=child)
        await asyncio.sleep(120)
        await system.patch(lost, kinds.name(lost), NOW)
        await comes_back(system, child, old, within=30)


@pytest.mark.kinds("DBaaSGrant")
async def test_nothing_inside_a_lost_server_stays_ready() -> None:
    async with running_system() as system:
        await start(system, "DBaaSGrant", {}, age=65)
        await lose(system, "DBaaS", noticed_by="DBaaS")
        await asyncio.sleep(5)
        for kind in ("DBaaSDatabase", "DBaaSUser", "DBaaSGrant"):
            assert condition(await kinds.live_subject(system, kind), "Ready")["status"] == "False", kind


@pytest.mark.kinds("SecurityRule")
async def test_young_children_are_not_ready_while_their_absence_is_no_proof_yet() -> None:
    async with running_system() as system:
        await start(system, "VPC", {}, age=65)
        await system.apply(kinds.subject("SecurityGroup"), kinds.subject("SecurityRule"))
        await system.until(system.all_active)
        old = (await kinds.live_subject(system, "SecurityRule"))["status"]["resourceID"]
        await lose(system, "VPC", noticed_by="VPC")
        await asyncio.sleep(5)
        for kind in ("SecurityGroup", "SecurityRule"):
            assert await kinds.has_ready_reason(system, kind, "ResourceMissing"), kind
        await comes_back(system, "SecurityRule", old, within=90)


@pytest.mark.kinds("Subnet")
async def test_a_create_that_was_refused_as_invalid_is_repeated_for_a_new_parent() -> None:
    """The cloud may call a request invalid because what it refers to is gone. That must not cost an hour."""
    async with running_system() as system:
        await start(system, "VPC", RECREATE, age=65)
        await system.inject_faults(
            {"match": {"method": "POST", "path": "/subnets$"}, "times": 1, "then": {"status": 422}}
        )
        await system.apply(kinds.subject("Subnet"))
        await system.until(lambda: kinds.has_ready_reason(system, "Subnet", "ValidationFailed"))
        await asyncio.sleep(60)
        await lose(system, "VPC", noticed_by="VPC")
        await comes_back(system, "Subnet", "", within=30)
