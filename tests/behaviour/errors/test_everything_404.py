"""The cloud answers 404 to everything, or all lists are empty: nothing is created, changed or deleted."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.apply_and_delete import all_settled
from tests.support.checks import assert_no_duplicates, condition, is_settled
from tests.support.console import last_call_number
from tests.support.empty_tenant import (
    EMPTY_TENANT,
    another_project,
    create_with_contents,
    expected_reason,
    phase_and_conditions,
)
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.stacks import stack_of
from tests.support.system import System, running_system

pytestmark = pytest.mark.every_kind

SOON = {"ARUBA_LISTING_AGE": "20s"}
LONG = 150.0
"""Seconds of the fault: more than two propagation windows."""
READY = ("Active", "True", "Available", "False")
RECREATED = [kind for kind in kinds.ALL if kinds.KINDS[kind].recreate]


async def ready_again(system: System, kind: str) -> bool:
    return is_settled(await system.get(kind, kinds.name(kind)) or {})


async def shows(system: System, kind: str, wanted: tuple[str, str, str, str]) -> bool:
    return await phase_and_conditions(system, kind) == wanted


async def while_empty(system: System, kind: str, way: str) -> None:
    """Makes the tenant look empty for a while. Checks that the object shows it and that nothing is written."""
    since = await last_call_number(system)
    await system.inject_faults(*EMPTY_TENANT[way])
    unknown = ("Active", "Unknown", expected_reason(way), "False")
    await system.until(lambda: shows(system, kind, unknown), within=40)
    await asyncio.sleep(LONG)
    assert await phase_and_conditions(system, kind) == unknown
    assert await system.writes(since) == []
    await system.admin("DELETE", "faults")
    await system.until(lambda: ready_again(system, kind), within=40)
    assert await phase_and_conditions(system, kind) == READY
    assert await system.writes(since) == []


@pytest.mark.kinds("VPC")
@pytest.mark.parametrize(("kind", "others"), [*((kind, False) for kind in kinds.ALL), ("Project", True), ("VPC", True)])
@pytest.mark.field_case(14)
async def test_a_tenant_that_looks_empty_is_not_believed(kind: str, others: bool) -> None:
    """The object stays Active with Ready Unknown. The reason is `ApiUnreachable` or `TenantUnreadable`.

    When the cloud answers correctly again, the object is Ready.
    """
    async with running_system(environ=SOON) as system:
        item = await create_with_contents(system, kind, *([another_project()] if others else []))
        for way in EMPTY_TENANT:
            await while_empty(system, kind, way)
        after = await system.status(kind, kinds.name(kind))
        assert after["resourceID"] == item["status"]["resourceID"]
        assert [row["deletedAt"] for row in await kinds.resources_ever_created(system, kind)] == [None]


@pytest.mark.quick
@pytest.mark.field_case(14)
async def test_a_proxy_answers_404_for_ten_minutes() -> None:
    """A server and everything it needs are Ready again afterwards, without a write."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "60s"}) as system:
        await system.apply(*stack_of("full"))
        await system.until(system.all_active)
        await asyncio.sleep(30)
        since = await last_call_number(system)
        await system.inject_faults(*EMPTY_TENANT["html"])
        await asyncio.sleep(600)
        reasons = {(o["status"]["phase"], condition(o, "Ready")["reason"]) for o in await system.objects()}
        assert reasons == {("Active", "ApiUnreachable")}
        await system.admin("DELETE", "faults")
        await system.until(lambda: all_settled(system), within=100)
        assert await system.writes(since) == []


@pytest.mark.kinds("VPC")
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(14)
async def test_the_operator_restarts_while_all_lists_are_empty(kind: str) -> None:
    """A new replica without a cache must not recreate anything, even with the policy `recreate`."""
    async with running_system(environ=SOON) as system:
        item = await create_with_contents(system, kind)
        policy = {"arubacloud.com/on-external-delete": "recreate"}
        await system.patch(kind, kinds.name(kind), {"metadata": {"annotations": policy}})
        await asyncio.sleep(5)
        since = await last_call_number(system)
        await system.inject_faults(*EMPTY_TENANT["empty lists"])
        kill_operator(system)
        restart_operator(system)
        await asyncio.sleep(LONG)
        assert await system.writes(since) == []
        assert await phase_and_conditions(system, kind) == ("Active", "Unknown", "TenantUnreadable", "False")
        await system.admin("DELETE", "faults")
        await system.until(lambda: ready_again(system, kind), within=60)
        assert (await system.status(kind, kinds.name(kind)))["resourceID"] == item["status"]["resourceID"]


async def another(system: System, kind: str, than: str) -> bool:
    item = await system.get(kind, kinds.name(kind)) or {}
    return is_settled(item) and item["status"]["resourceID"] != than


async def lost(system: System, kind: str) -> bool:
    return (await phase_and_conditions(system, kind))[2] == "ExternallyDeleted"


@pytest.mark.kinds("VPC")
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.field_case(14)
async def test_a_resource_is_really_lost_after_the_fault(kind: str) -> None:
    """The rest of the project still answers. The policy of the kind decides, and at most one resource is created."""
    async with running_system(environ=SOON) as system:
        item = await create_with_contents(system, kind, another_project())
        resource = item["status"]["resourceID"]
        await while_empty(system, kind, "problem")
        since = await last_call_number(system)
        await system.admin("DELETE", f"resources/{resource}")
        if kind in RECREATED:
            await system.until(lambda: another(system, kind, resource), within=120)
            made = [
                row
                for row in await system.writes(since)
                if row["path"].endswith(kinds.collection_pattern(kind).strip("$"))
            ]
            assert [(row["method"], row["status"]) for row in made] == [("POST", 201)]
        else:
            await system.until(lambda: lost(system, kind), within=60)
            await asyncio.sleep(60)
            assert [
                row for row in await system.writes(since) if row["path"].endswith(kinds.collection_pattern(kind)[:-1])
            ] == []
            assert (await system.status(kind, kinds.name(kind)))["resourceID"] == resource
        await assert_no_duplicates(system)
