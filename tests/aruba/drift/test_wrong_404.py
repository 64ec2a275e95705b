"""An object continues with its resource if one service of the cloud has returned 404 for it for a while.

The inventory is the cloud's list of all resources of a project, at the path `/resources`.
"""

import asyncio

import pytest

from tests.support import kinds
from tests.support.databases import create_dbaas, dbaas_user
from tests.support.system import System, running_system


async def assert_survives_404(system: System, kind: str, path: str) -> None:
    before = await kinds.subject_status(system, kind)
    await system.inject_faults({"match": {"path": f"{path}|/resources$"}, "then": {"status": 404}})  # and the inventory

    async def has_given_up_its_resource() -> bool:
        return "resourceID" not in await kinds.subject_status(system, kind)

    await system.until(has_given_up_its_resource, within=900)
    await asyncio.sleep(100)
    await system.admin("DELETE", "faults")
    await system.until(system.all_active, within=900)
    after = await kinds.subject_status(system, kind)
    assert (after["resourceID"], after["origin"]) == (before["resourceID"], "Created")  # not "Adopted"
    assert after.get("lostResourceID") is None  # it holds the ID only while the cloud does not show the resource
    await kinds.delete_subject(system, kind, within=300)
    assert await system.resources(kind) == []


@pytest.mark.parametrize("kind", ["SecurityRule", "Subnet"])
async def test_a_resource_with_tags_is_found_again_after_temporary_404s(kind: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await assert_survives_404(system, kind, "Aruba.Network")


@pytest.mark.kinds("DBaaSUser")
async def test_a_resource_without_tags_is_found_again_after_temporary_404s() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        await assert_survives_404(system, "DBaaSUser", "Aruba.Database")


@pytest.mark.core
@pytest.mark.parametrize(("kind", "service"), [("CloudServer", "Aruba.Compute"), ("SecurityRule", "Aruba.Network")])
async def test_a_404_is_not_believed_while_the_inventory_lists_the_resource(kind: str, service: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        before = await kinds.subject_status(system, kind)
        await system.inject_faults({"match": {"path": service}, "then": {"status": 404}})
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        assert (await kinds.subject_status(system, kind))["resourceID"] == before["resourceID"]
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(200)
        assert "inventory" in (await kinds.subject_status(system, kind))["message"]
        await system.admin("DELETE", "faults")
        await system.until_gone(kind, kinds.name(kind), within=600)
        assert await system.resources(kind) == []


@pytest.mark.kinds("DBaaSUser")
async def test_a_database_user_is_not_left_behind_while_its_updating_dbaas_returns_404() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        server = f"resources/{(await system.status('DBaaS', 'shop'))['resourceID']}"
        await system.admin("POST", server, {"state": "Updating"})
        await system.inject_faults({"match": {"path": "/users"}, "then": {"status": 404}})
        await system.delete("DBaaSUser", "shop")
        await asyncio.sleep(200)
        await system.admin("DELETE", "faults")
        await system.admin("POST", server, {"state": "Active"})
        await system.until_gone("DBaaSUser", "shop", within=600)
        assert await system.resources("DBaaSUser") == []
