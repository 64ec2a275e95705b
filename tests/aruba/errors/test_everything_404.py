"""Tests that nothing is created, changed or deleted while the cloud responds with 404 or with empty lists."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import assert_no_duplicates, is_active_and_ready
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date
from tests.support.empty_tenant import (
    EMPTY_TENANT_FAULTS,
    another_project,
    create_in_nonempty_project,
    expected_reason,
    phase_and_conditions,
)
from tests.support.kinds import live_subject
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.system import System, running_system
from tests.support.tenants import until_subject_has_reason

pytestmark = [pytest.mark.every_kind, pytest.mark.field_case(14)]

SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "20s"}  # how often the operator reads the cloud
FAULT_SECONDS = 150.0
"""More than twice the minute for which reads of the cloud may lag behind its writes."""
READY = ("Active", "True", "Available", "False")
"""The phase, the status and reason of Ready, and the status of Stalled."""
RECREATED_KINDS = [kind for kind in kinds.WITH_ID if kinds.KINDS[kind].recreate]
"""Kinds whose resource is created again by default after a deletion in the console."""


async def has_status(system: System, kind: str, wanted: tuple[str, str, str, str]) -> bool:
    return await phase_and_conditions(system, kind) == wanted


async def assert_survives_empty_tenant(system: System, kind: str, variant: str) -> None:
    """Makes the tenant look empty for a while. Checks that Ready is Unknown and that the cloud gets no write."""
    since = await last_call_number(system)
    await system.inject_faults(*EMPTY_TENANT_FAULTS[variant])
    unknown = ("Active", "Unknown", expected_reason(variant), "False")
    await system.until(lambda: has_status(system, kind, unknown), within=55)
    await asyncio.sleep(FAULT_SECONDS)
    assert await phase_and_conditions(system, kind) == unknown
    assert await system.writes(since) == []
    await system.admin("DELETE", "faults")
    await system.until(lambda: is_up_to_date(system, kind), within=40)
    assert await phase_and_conditions(system, kind) == READY
    assert await system.writes(since) == []


@pytest.mark.sample(1)
@pytest.mark.kinds("VPC")
@pytest.mark.parametrize(
    ("kind", "has_other_project"), [*((kind, False) for kind in kinds.WITH_ID), ("Project", True), ("VPC", True)]
)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_tenant_that_looks_empty_is_not_believed(kind: str, has_other_project: bool) -> None:
    """The object stays Active with Ready Unknown. The reason is `ApiUnreachable` or `TenantUnreadable`.

    When the cloud responds correctly again, the object is Ready.
    """
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        item = await create_in_nonempty_project(system, kind, *([another_project()] if has_other_project else []))
        for variant in EMPTY_TENANT_FAULTS:  # three forms of a 404 response, and empty lists
            await assert_survives_empty_tenant(system, kind, variant)
        after = await system.status(kind, kinds.name(kind))
        assert after["resourceID"] == item["status"]["resourceID"]
        assert [row["deletedAt"] for row in await kinds.resources_ever_created(system, kind)] == [None]


@pytest.mark.quick
@pytest.mark.kinds("VPC")
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_restart_while_all_lists_are_empty_recreates_nothing(kind: str) -> None:
    """A new replica without a cache must not recreate anything, even with the policy `recreate`."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        item = await create_in_nonempty_project(system, kind)  # an empty project could really be gone
        await system.annotate(kind, kinds.name(kind), on_external_delete="recreate")
        await asyncio.sleep(5)
        since = await last_call_number(system)
        await system.inject_faults(*EMPTY_TENANT_FAULTS["empty lists"])
        kill_operator(system)
        restart_operator(system)
        await asyncio.sleep(FAULT_SECONDS)
        assert await system.writes(since) == []
        assert await phase_and_conditions(system, kind) == ("Active", "Unknown", "TenantUnreadable", "False")
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_up_to_date(system, kind), within=60)
        assert (await system.status(kind, kinds.name(kind)))["resourceID"] == item["status"]["resourceID"]


async def has_new_resource(system: System, kind: str, old_id: str) -> bool:
    item = await live_subject(system, kind)
    return is_active_and_ready(item) and item["status"]["resourceID"] != old_id


async def collection_writes(system: System, kind: str, since: int) -> list[tuple[str, int]]:
    """Returns the method and HTTP status of each write to the collection of this kind."""
    path = f"/{kinds.KINDS[kind].collection.name}"  # such as "vpcs"
    return [(row["method"], row["status"]) for row in await system.writes(since) if row["path"].endswith(path)]


@pytest.mark.sample(2)
@pytest.mark.kinds("VPC")
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_resource_that_is_really_lost_after_the_fault_is_noticed(kind: str) -> None:
    """The rest of the project still responds. The kind's default for on-external-delete decides on a new create."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        item = await create_in_nonempty_project(system, kind, another_project())
        resource = item["status"]["resourceID"]
        await assert_survives_empty_tenant(system, kind, "problem")  # 404 with a JSON problem document
        since = await last_call_number(system)
        await system.admin("DELETE", f"resources/{resource}")
        if kind in RECREATED_KINDS:
            await system.until(lambda: has_new_resource(system, kind, resource), within=120)
            assert await collection_writes(system, kind, since) == [("POST", 201)]
        else:
            await until_subject_has_reason(system, kind, "ExternallyDeleted", within=60)
            await asyncio.sleep(60)
            assert await collection_writes(system, kind, since) == []
            assert (await system.status(kind, kinds.name(kind)))["resourceID"] == resource
        await assert_no_duplicates(system)
