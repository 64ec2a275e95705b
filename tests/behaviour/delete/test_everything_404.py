"""While the cloud answers 404 to everything, a deletion must not leave the resource behind."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.empty_tenant import (
    EMPTY_TENANT,
    NOT_FOUND,
    another_project,
    faults_hiding_project,
    phase_and_conditions,
)
from tests.support.kinds import is_subject_gone
from tests.support.system import System, running_system

pytestmark = pytest.mark.every_kind

SOON = {"ARUBA_LISTING_AGE": "20s"}


async def taken(system: System, since: int) -> list[str]:
    """Returns the IDs of the resources whose DELETE the cloud accepted."""
    rows = await system.calls(since, method="DELETE")
    return [row["path"].rpartition("/")[2] for row in rows if row["status"] < 300]


async def still_waits(system: System, kind: str) -> None:
    assert (await phase_and_conditions(system, kind))[:3] == ("Deleting", "False", "TenantUnreadable")


@pytest.mark.quick
@pytest.mark.parametrize(("kind", "way"), [*((kind, "problem") for kind in kinds.ALL), ("VPC", "bare")])
@pytest.mark.field_case(14)
async def test_a_deletion_waits_while_the_whole_tenant_looks_empty(kind: str, way: str) -> None:
    """The object stays for two propagation windows. If the tenant is visible again, the resource is deleted."""
    async with running_system(environ=SOON) as system:
        await system.apply(another_project())
        resource = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        await system.inject_faults(*EMPTY_TENANT[way])
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(115)
        await still_waits(system, kind)
        assert "the operator creates and deletes nothing" in (await system.status(kind, kinds.name(kind)))["message"]
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=100)
        assert await taken(system, since) == [resource]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(14)
async def test_an_empty_tenant_is_believed_after_two_windows(kind: str) -> None:
    """After two propagation windows the object is removed."""
    async with running_system(environ=SOON) as system:
        await system.apply(another_project())
        await kinds.create_subject(system, kind)
        await system.inject_faults(*EMPTY_TENANT["problem"])
        await system.delete(kind, kinds.name(kind))
        took = await system.seconds_until(lambda: is_subject_gone(system, kind), within=200)
        assert 120 <= took <= 160


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(14)
async def test_a_deletion_waits_two_windows_if_only_its_project_is_missing(kind: str) -> None:
    """Other projects are visible, as with the API key of another account."""
    async with running_system(environ=SOON) as system:
        await system.apply(another_project())
        await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        await system.inject_faults(*await faults_hiding_project(system))
        await asyncio.sleep(1)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(115)
        await still_waits(system, kind)
        await system.until(lambda: is_subject_gone(system, kind), within=45)
        assert await taken(system, since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(14)
async def test_a_deletion_waits_while_the_projects_cannot_be_listed(kind: str) -> None:
    """A 404 proves nothing without the list of projects. The deletion continues when the list is available."""
    async with running_system(environ=SOON) as system:
        resource = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        below, above = {"path": "/projects/"}, {"path": "/projects$"}
        await system.inject_faults({"match": below, "then": NOT_FOUND}, {"match": above, "then": {"status": 503}})
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(300)
        assert (await phase_and_conditions(system, kind))[:3] == ("Deleting", "False", "ApiUnreachable")
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=100)
        assert await taken(system, since) == [resource]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(14)
async def test_a_deletion_waits_while_a_proxy_answers_with_html(kind: str) -> None:
    """A 404 with an HTML page does not come from the API. The deletion finishes when the API answers again."""
    async with running_system(environ=SOON) as system:
        resource = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        await system.inject_faults(*EMPTY_TENANT["html"])
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(300)
        assert (await phase_and_conditions(system, kind))[:3] == ("Deleting", "False", "ApiUnreachable")
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert await taken(system, since) == [resource]
