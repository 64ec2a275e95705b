"""The cloud answers 404 to everything, or all lists are empty: nothing is created, changed or deleted (cases 14)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.apply_and_delete import all_settled
from tests.support.checks import condition, no_duplicates, settled
from tests.support.console import last_call
from tests.support.empty_tenant import EMPTY_TENANT, active_with_contents, another_project, phase_and_conditions, reason
from tests.support.house import House
from tests.support.manifests import fixture_set
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
SOON = {"ARUBA_LISTING_AGE": "20s"}
LONG = 150.0
"""Seconds of the fault: more than two propagation windows."""
READY = ("Active", "True", "Available", "False")
RECREATED = [kind for kind in kinds.ALL if kinds.KINDS[kind].recreate]


async def ready_again(house: House, kind: str) -> bool:
    return settled(await house.get(kind, kinds.name(kind)) or {})


async def shows(house: House, kind: str, wanted: tuple[str, str, str, str]) -> bool:
    return await phase_and_conditions(house, kind) == wanted


async def while_empty(house: House, kind: str, way: str) -> None:
    """Makes the tenant look empty for a while. Checks that the object shows it and that nothing is written."""
    since = await last_call(house)
    await house.faults(*EMPTY_TENANT[way])
    unknown = ("Active", "Unknown", reason(way), "False")
    await house.until(lambda: shows(house, kind, unknown), within=40)
    await asyncio.sleep(LONG)
    assert await phase_and_conditions(house, kind) == unknown
    assert await house.writes(since) == []
    await house.admin("DELETE", "faults")
    await house.until(lambda: ready_again(house, kind), within=40)
    assert await phase_and_conditions(house, kind) == READY
    assert await house.writes(since) == []


@pytest.mark.sweep
@pytest.mark.parametrize(("kind", "others"), [*((kind, False) for kind in kinds.ALL), ("Project", True), ("VPC", True)])
async def test_case_14_a_tenant_that_looks_empty_is_not_believed(kind: str, others: bool) -> None:
    """The object stays Active with Ready Unknown. The reason is `ApiUnreachable` or `TenantUnreadable`.

    When the cloud answers correctly again, the object is Ready.
    """
    async with running_house(environ=SOON) as house:
        item = await active_with_contents(house, kind, *([another_project()] if others else []))
        for way in EMPTY_TENANT:
            await while_empty(house, kind, way)
        after = await house.status(kind, kinds.name(kind))
        assert after["resourceID"] == item["status"]["resourceID"]
        assert [row["deletedAt"] for row in await kinds.ever(house, kind)] == [None]


@pytest.mark.sweep
async def test_case_14_a_proxy_answers_404_for_ten_minutes() -> None:
    """A server and everything it needs are Ready again afterwards, without a write."""
    async with running_house(environ={"ARUBA_LISTING_AGE": "60s"}) as house:
        await house.apply(*fixture_set("Test10"))
        await house.until(house.all_active)
        await asyncio.sleep(30)
        since = await last_call(house)
        await house.faults(*EMPTY_TENANT["html"])
        await asyncio.sleep(600)
        reasons = {(o["status"]["phase"], condition(o, "Ready")["reason"]) for o in await house.objects()}
        assert reasons == {("Active", "ApiUnreachable")}
        await house.admin("DELETE", "faults")
        await house.until(lambda: all_settled(house), within=100)
        assert await house.writes(since) == []


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_14_the_operator_restarts_while_all_lists_are_empty(kind: str) -> None:
    """A new replica without a cache must not recreate anything, even with the policy `recreate`."""
    async with running_house(environ=SOON) as house:
        item = await active_with_contents(house, kind)
        policy = {"arubacloud.com/on-external-delete": "recreate"}
        await house.patch(kind, kinds.name(kind), {"metadata": {"annotations": policy}})
        await asyncio.sleep(5)
        since = await last_call(house)
        await house.faults(*EMPTY_TENANT["empty lists"])
        kill_operator(house)
        restart_operator(house)
        await asyncio.sleep(LONG)
        assert await house.writes(since) == []
        assert await phase_and_conditions(house, kind) == ("Active", "Unknown", "TenantUnreadable", "False")
        await house.admin("DELETE", "faults")
        await house.until(lambda: ready_again(house, kind), within=60)
        assert (await house.status(kind, kinds.name(kind)))["resourceID"] == item["status"]["resourceID"]


async def another(house: House, kind: str, than: str) -> bool:
    item = await house.get(kind, kinds.name(kind)) or {}
    return settled(item) and item["status"]["resourceID"] != than


async def lost(house: House, kind: str) -> bool:
    return (await phase_and_conditions(house, kind))[2] == "ExternallyDeleted"


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_14_a_resource_is_really_lost_after_the_fault(kind: str) -> None:
    """The rest of the project still answers. The policy of the kind decides, and at most one resource is created."""
    async with running_house(environ=SOON) as house:
        item = await active_with_contents(house, kind, another_project())
        resource = item["status"]["resourceID"]
        await while_empty(house, kind, "problem")
        since = await last_call(house)
        await house.admin("DELETE", f"resources/{resource}")
        if kind in RECREATED:
            await house.until(lambda: another(house, kind, resource), within=120)
            made = [row for row in await house.writes(since) if row["path"].endswith(kinds.collection(kind).strip("$"))]
            assert [(row["method"], row["status"]) for row in made] == [("POST", 201)]
        else:
            await house.until(lambda: lost(house, kind), within=60)
            await asyncio.sleep(60)
            assert [row for row in await house.writes(since) if row["path"].endswith(kinds.collection(kind)[:-1])] == []
            assert (await house.status(kind, kinds.name(kind)))["resourceID"] == resource
        await no_duplicates(house)
