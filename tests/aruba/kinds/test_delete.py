"""Every kind: the resource was deleted in the cloud, and a deletion that must wait (protocol §15.2)."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.kinds.data import kind_data
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, until_all_deleted
from tests.support.checks import assert_no_duplicates, assert_no_rejected_writes, condition, is_active_and_ready
from tests.support.manifests import name_of
from tests.support.system import System, running_system

FAST_POLLING = {"ARUBA_LISTING_AGE": "30s"}  # the longest time between two checks of an idle object
ON_EXTERNAL_DELETE = "arubacloud.com/on-external-delete"
USED_BY_SERVER = ("VPC", "Subnet", "SecurityGroup", "KeyPair", "BlockStorage", "ElasticIP")


async def delete_in_cloud(system: System, kind: str) -> str:
    """Deletes the resource of the subject in the cloud. Returns its ID."""
    lost_id = (await system.status(kind, kinds.name(kind)))["resourceID"]
    await system.admin("DELETE", f"resources/{lost_id}")
    return str(lost_id)


async def create_with_policy(system: System, kind: str, on_external_delete: str = "") -> None:
    items = [*kinds.prerequisites(kind), kinds.subject(kind)]
    if on_external_delete:
        items[-1]["metadata"]["annotations"] = {ON_EXTERNAL_DELETE: on_external_delete}
    await system.apply(*items)
    await system.until(lambda: all_active_and_ready(system))


async def has_new_resource(system: System, kind: str, old_id: str) -> bool:
    live = await system.get(kind, kinds.name(kind))
    return live is not None and is_active_and_ready(live) and live["status"]["resourceID"] != old_id


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # a restore overwrites data, so it is repeated only with a new consent
@pytest.mark.sample(6)
async def test_a_lost_resource_is_recreated(kind: str) -> None:
    """Kinds without data or an address do this by default (`recreated`). Others need `on-external-delete`."""
    async with running_system(environ=FAST_POLLING) as system:
        await create_with_policy(system, kind, on_external_delete="" if kind_data(kind).recreated else "recreate")
        lost_id = await delete_in_cloud(system, kind)
        await system.until(lambda: has_new_resource(system, kind, lost_id), within=120)
        assert len(await system.resources(kind)) == 1
        await assert_no_duplicates(system)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
@pytest.mark.sample(6)
async def test_a_lost_resource_is_reported(kind: str) -> None:
    """The message has the lost ID and nothing is created. `on-external-delete: recreate` creates a resource."""
    async with running_system(environ=FAST_POLLING) as system:
        await create_with_policy(system, kind, on_external_delete="report" if kind_data(kind).recreated else "")
        writes = len(await system.writes())
        lost_id = await delete_in_cloud(system, kind)
        await system.until_reason(kind, kinds.name(kind), "ExternallyDeleted")
        await asyncio.sleep(90)  # several reads of the cloud
        live = await kinds.live_subject(system, kind)
        assert (live["status"]["phase"], live["status"]["resourceID"]) == ("Failed", lost_id)
        assert condition(live, "Stalled")["status"] == "True"
        assert lost_id in live["status"]["message"]
        assert len(await system.writes()) == writes
        await system.patch(kind, kinds.name(kind), {"metadata": {"annotations": {ON_EXTERNAL_DELETE: "recreate"}}})
        await system.until(lambda: has_new_resource(system, kind, lost_id), within=120)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.sample(6)
async def test_an_object_whose_resource_is_lost_can_be_deleted(kind: str) -> None:
    async with running_system() as system:
        await create_with_policy(system, kind, on_external_delete="report")
        await delete_in_cloud(system, kind)
        await system.delete("Project", "shop")
        await until_all_deleted(system)


@pytest.mark.core
async def test_deletions_wait_for_the_server_that_needs_the_resources() -> None:
    """Each object names the server. Nothing is sent to the cloud until the server is deleted."""
    async with running_system() as system:
        await create_with_policy(system, "CloudServer")
        writes, resources = len(await system.writes()), len(await system.resources())
        for kind in USED_BY_SERVER:
            await system.delete(kind, "shop")
        await asyncio.sleep(40)  # time for a wrong DELETE
        for kind in USED_BY_SERVER:
            status = await system.status(kind, "shop")
            assert status["phase"] == "Deleting", (kind, status)
            assert "CloudServer default/shop" in status["message"], (kind, status["message"])
        assert (len(await system.writes()), len(await system.resources())) == (writes, resources)
        await system.delete("CloudServer", "shop")
        await system.until(lambda: is_only_project_left(system), within=60)
        assert [row["kind"] for row in await system.resources()] == ["Project"]
        await assert_no_rejected_writes(system)


async def is_only_project_left(system: System) -> bool:
    return [(item["kind"], name_of(item)) for item in await system.objects()] == [("Project", "shop")]
