"""While the cloud answers 404 to everything, a deletion must not leave the resource behind (cases 14)."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.console import last_call
from tests.support.empty_tenant import EMPTY_TENANT, NOT_FOUND, another_project, only_this_project, phase_and_conditions
from tests.support.house import House
from tests.support.kinds import absent
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

SOON = {"ARUBA_LISTING_AGE": "20s"}


async def taken(house: House, since: int) -> list[str]:
    """Returns the IDs of the resources whose DELETE the cloud accepted."""
    rows = await house.calls(since, method="DELETE")
    return [row["path"].rpartition("/")[2] for row in rows if row["status"] < 300]


async def still_waits(house: House, kind: str) -> None:
    assert (await phase_and_conditions(house, kind))[:3] == ("Deleting", "False", "TenantUnreadable")


@pytest.mark.parametrize(("kind", "way"), [*((kind, "problem") for kind in kinds.ALL), ("VPC", "bare")])
async def test_case_14_a_deletion_waits_while_the_whole_tenant_looks_empty(kind: str, way: str) -> None:
    """The object stays for two propagation windows. If the tenant is visible again, the resource is deleted."""
    async with running_house(environ=SOON) as house:
        await house.apply(another_project())
        resource = await kinds.active(house, kind)
        since = await last_call(house)
        await house.faults(*EMPTY_TENANT[way])
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(115)
        await still_waits(house, kind)
        assert "the operator creates and deletes nothing" in (await house.status(kind, kinds.name(kind)))["message"]
        await house.admin("DELETE", "faults")
        await house.until(lambda: absent(house, kind), within=100)
        assert await taken(house, since) == [resource]


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_14_an_empty_tenant_is_believed_after_two_windows(kind: str) -> None:
    """After two propagation windows the object is removed."""
    async with running_house(environ=SOON) as house:
        await house.apply(another_project())
        await kinds.active(house, kind)
        await house.faults(*EMPTY_TENANT["problem"])
        await house.delete(kind, kinds.name(kind))
        took = await house.until(lambda: absent(house, kind), within=200)
        assert 120 <= took <= 160


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_14_a_deletion_waits_two_windows_if_only_its_project_is_missing(kind: str) -> None:
    """Other projects are visible, as with the API key of another account."""
    async with running_house(environ=SOON) as house:
        await house.apply(another_project())
        await kinds.active(house, kind)
        since = await last_call(house)
        await house.faults(*await only_this_project(house))
        await asyncio.sleep(1)
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(115)
        await still_waits(house, kind)
        await house.until(lambda: absent(house, kind), within=45)
        assert await taken(house, since) == []


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_14_a_deletion_waits_while_the_projects_cannot_be_listed(kind: str) -> None:
    """A 404 proves nothing without the list of projects. The deletion continues when the list is available."""
    async with running_house(environ=SOON) as house:
        resource = await kinds.active(house, kind)
        since = await last_call(house)
        below, above = {"path": "/projects/"}, {"path": "/projects$"}
        await house.faults({"match": below, "then": NOT_FOUND}, {"match": above, "then": {"status": 503}})
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(300)
        assert (await phase_and_conditions(house, kind))[:3] == ("Deleting", "False", "ApiUnreachable")
        await house.admin("DELETE", "faults")
        await house.until(lambda: absent(house, kind), within=100)
        assert await taken(house, since) == [resource]


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_14_a_deletion_waits_while_a_proxy_answers_with_html(kind: str) -> None:
    """A 404 with an HTML page does not come from the API. The deletion finishes when the API answers again."""
    async with running_house(environ=SOON) as house:
        resource = await kinds.active(house, kind)
        since = await last_call(house)
        await house.faults(*EMPTY_TENANT["html"])
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(300)
        assert (await phase_and_conditions(house, kind))[:3] == ("Deleting", "False", "ApiUnreachable")
        await house.admin("DELETE", "faults")
        await house.until(lambda: absent(house, kind), within=60)
        assert await taken(house, since) == [resource]
