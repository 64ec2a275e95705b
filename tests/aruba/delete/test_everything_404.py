"""Tests that a deletion does not leave the resource behind while the cloud responds to everything with 404.

A propagation window is the minute for which reads of the cloud may lag behind its writes.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.empty_tenant import (
    EMPTY_TENANT_FAULTS,
    NOT_FOUND,
    another_project,
    faults_hiding_project,
    phase_and_conditions,
)
from tests.support.kinds import is_subject_gone
from tests.support.system import System, running_system

pytestmark = [pytest.mark.every_kind, pytest.mark.field_case(14)]

SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "20s"}  # how often the operator reads the cloud


async def deleted_ids(system: System, since: int) -> list[str]:
    """Returns the IDs of the resources whose DELETE the cloud accepted."""
    rows = await system.calls(since, method="DELETE")
    return [row["path"].rpartition("/")[2] for row in rows if row["status"] < 300]


async def create_subject_at_rest(system: System, kind: str) -> str:
    """Creates the subject, and lets the calls that still show it as Creating end before the test breaks the cloud.

    Otherwise a second replica may report Creating once more, and the deletion then waits for the phase timeout.
    """
    resource_id = await kinds.create_subject(system, kind)
    await asyncio.sleep(1)
    return resource_id


async def assert_deletion_waits(system: System, kind: str, reason: str = "TenantUnreadable") -> None:
    phase, ready_status, ready_reason, _ = await phase_and_conditions(system, kind)
    assert (phase, ready_status, ready_reason) == ("Deleting", "False", reason)


@pytest.mark.core
@pytest.mark.parametrize(("kind", "body_type"), [*((kind, "problem") for kind in kinds.WITH_ID), ("VPC", "bare")])
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_deletion_waits_while_the_whole_tenant_looks_empty(kind: str, body_type: str) -> None:
    """The object is kept for two propagation windows. If the tenant is visible again, the resource is deleted."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await system.apply(another_project())  # a second Project in the same tenant
        resource = await create_subject_at_rest(system, kind)
        since = await last_call_number(system)
        # Each 404 has a JSON problem document ("problem") or no body ("bare").
        await system.inject_faults(*EMPTY_TENANT_FAULTS[body_type])
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(115)  # just under two windows
        await assert_deletion_waits(system, kind)
        assert "the operator creates and deletes nothing" in (await system.status(kind, kinds.name(kind)))["message"]
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=100)
        assert await deleted_ids(system, since) == [resource]


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_an_empty_tenant_is_believed_after_two_windows(kind: str) -> None:
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await system.apply(another_project())
        await create_subject_at_rest(system, kind)
        await system.inject_faults(*EMPTY_TENANT_FAULTS["problem"])
        await system.delete(kind, kinds.name(kind))
        seconds = await system.seconds_until(lambda: is_subject_gone(system, kind), within=200)
        assert 120 <= seconds <= 160  # two windows, and the next retry


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)  # the kinds with an ID, except Project
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_deletion_waits_two_windows_if_only_its_project_is_missing(kind: str) -> None:
    """Other projects are visible, as with the API key of another account."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await system.apply(another_project())
        await create_subject_at_rest(system, kind)
        since = await last_call_number(system)
        await system.inject_faults(*await faults_hiding_project(system))
        await asyncio.sleep(1)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(115)  # just under two windows
        await assert_deletion_waits(system, kind)
        await system.until(lambda: is_subject_gone(system, kind), within=45)
        assert await deleted_ids(system, since) == []


INCONCLUSIVE = {
    "no list of projects": (
        [
            {"match": {"path": "/projects/"}, "then": NOT_FOUND},
            {"match": {"path": "/projects$"}, "then": {"status": 503}},
        ],
        100,
    ),
    "HTML page": (EMPTY_TENANT_FAULTS["html"], 60),
}
"""Fault rules whose 404 proves nothing, and the seconds that the deletion may need after their end."""


@pytest.mark.parametrize(
    ("kind", "fault"), [*((kind, "no list of projects") for kind in kinds.IN_A_PROJECT), ("Project", "HTML page")]
)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_deletion_waits_as_long_as_a_404_cannot_be_confirmed(kind: str, fault: str) -> None:
    rules, within = INCONCLUSIVE[fault]
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        resource = await create_subject_at_rest(system, kind)
        since = await last_call_number(system)
        await system.inject_faults(*rules)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(180)  # longer than two propagation windows
        await assert_deletion_waits(system, kind, "ApiUnreachable")
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=within)
        assert await deleted_ids(system, since) == [resource]
