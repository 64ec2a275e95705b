"""The operator uses the API key of another account for a while (cases 14).

That account does not see the resources, and its answers prove nothing about them.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import no_duplicates
from tests.support.console import last_call
from tests.support.empty_tenant import another_project, only_this_project
from tests.support.house import House
from tests.support.kinds import absent, reason_is, shown
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

OTHER = {"ARUBA_CLIENT_ID": "other-account", "ARUBA_CLIENT_SECRET": "other-secret"}


def restart(house: House, environ: dict[str, str]) -> None:
    """Replaces the webhooks by ones with other settings."""
    house.operator.gate.cut_off()
    house.environ = environ
    house.operator = house.start_hooks()


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_a_resource_outlives_a_minute_with_a_wrong_key(kind: str) -> None:
    """The project is invisible and another one is listed. The deletion waits, and finishes with the right key."""
    async with running_house() as house:
        await house.apply(another_project())
        resource = await kinds.active(house, kind)
        await house.faults(*await only_this_project(house))
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(70)
        assert await reason_is(house, kind, "TenantUnreadable")
        await house.admin("DELETE", "faults")
        await house.until(lambda: absent(house, kind), within=100)
        assert resource not in {row["id"] for row in await house.resources()}


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_a_wanted_resource_keeps_its_id_with_a_wrong_key(kind: str) -> None:
    async with running_house(environ={"ARUBA_LISTING_AGE": "20s"}) as house:
        await house.apply(another_project())
        resource = await kinds.active(house, kind)
        since = await last_call(house)
        await house.faults(*await only_this_project(house))
        await house.until(lambda: reason_is(house, kind, "TenantUnreadable"), within=100)
        await asyncio.sleep(100)
        assert (await shown(house, kind))["status"]["resourceID"] == resource
        await house.admin("DELETE", "faults")
        await house.until(house.all_active, within=100)
        assert await house.writes(since) == []
        await no_duplicates(house)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_the_key_of_another_account_never_proves_that_a_resource_is_gone(kind: str) -> None:
    """However long it is in use. The deletion finishes when the right key is back."""
    async with running_house() as house:
        resource = await kinds.active(house, kind)
        clients = {"other-account": "other-secret"}
        await house.admin("POST", "tokens", {"clients": clients})
        await house.admin("POST", "resources", {"kind": "Project", "name": "theirs"})
        await house.faults(*await only_this_project(house))
        right = dict(house.environ)
        restart(house, right | OTHER)
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(600)
        assert not await absent(house, kind)
        assert "until it has that API key again" in (await shown(house, kind))["status"]["message"]
        await house.admin("DELETE", "faults")
        restart(house, right)
        await house.until(lambda: absent(house, kind), within=100)
        assert resource not in {row["id"] for row in await house.resources()}
