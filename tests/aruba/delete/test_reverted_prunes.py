"""A deletion that still waits keeps its data when the commit that pruned the object is reverted."""

from __future__ import annotations

import asyncio

import pytest

from hooks.common.kube_types.tool_keys import APP_INSTANCE, ARGO_TRACKING_ID, BACK_IN_SOURCE
from tests.docs.situations_adopting_and_policies import volume_with_orphaned_backup
from tests.support import kinds
from tests.support.apply_and_delete import until_all_deleted
from tests.support.cloud_commands import run_command
from tests.support.component.user import User
from tests.support.deletions import assert_nothing_is_deleted, until_objects_are_gone
from tests.support.shop import SHOP_KINDS, apply_and_wait, database_server, network, until_all_ready, volume_and_backup
from tests.support.system import System, running_system

VOLUME = ("BlockStorage", "shop")


@pytest.fixture(autouse=True)
def state_folder(tmp_path, monkeypatch):
    """Keeps the files in which `undelete` saves objects out of the home folder."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))


async def set_back_in_source(system: System, kind: str, value: str | None = "true") -> None:
    await system.patch(kind, "shop", {"metadata": {"annotations": {BACK_IN_SOURCE: value}}})


async def advice_of(system: System, kind: str) -> list[str]:
    return [advice["name"] for advice in (await system.status(kind, "shop"))["details"]["advice"]]


@pytest.mark.core
async def test_a_volume_that_is_back_in_the_source_outlasts_its_user_until_the_annotation_is_removed():
    async with running_system(kinds=["CloudServer"]) as system:
        await kinds.create_subject(system, "CloudServer")
        await system.delete(*VOLUME)
        await system.until_reason(*VOLUME, "InUse")
        await set_back_in_source(system, "BlockStorage")
        await system.until_reason(*VOLUME, "DeletionPaused", within=2)
        assert await advice_of(system, "BlockStorage") == ["undelete", "delete-on-purpose"]
        volumes = len(await system.resources("BlockStorage"))
        await system.delete_and_wait("CloudServer", "shop")
        await asyncio.sleep(60)
        assert len(await system.resources("BlockStorage")) == volumes
        await set_back_in_source(system, "BlockStorage", None)
        await until_objects_are_gone(system, VOLUME)


async def test_undelete_ends_the_pause_and_does_not_copy_the_annotation(capsys):
    async with running_system(kinds=["Backup"]) as system:
        await apply_and_wait(system, network()[0], volume_and_backup()[0])
        await system.delete(*VOLUME)
        await set_back_in_source(system, "BlockStorage")  # within the deletion delay
        await assert_nothing_is_deleted(system)
        await run_command(system, "why blockstorage/shop")
        assert capsys.readouterr().out.count("kubectl aruba undelete") == 1
        assert await run_command(system, "undelete blockstorage/shop") == 0
        assert BACK_IN_SOURCE not in (await system.get(*VOLUME))["metadata"]["annotations"]
        await assert_nothing_is_deleted(system)


@pytest.mark.parametrize("then", ["undelete", "allow-delete"])
async def test_a_cascade_that_is_under_way_stops_before_the_data(then):
    async with running_system(kinds=SHOP_KINDS) as system:
        await apply_and_wait(system, *network(), *database_server())
        await system.delete("Project", "shop")
        await system.until(lambda: kinds.deleted_paths(system), every=0.1)  # the grant is the first
        await set_back_in_source(system, "Project")
        await asyncio.sleep(90)
        assert len(await system.resources("DBaaSDatabase")) == 1
        await system.until_reason("DBaaSDatabase", "shop", "DeletionPaused", within=0)
        if then == "undelete":
            await run_command(system, "undelete project/shop")
            await until_all_ready(system)
            assert len(await system.resources("DBaaSDatabase")) == 1
        else:
            await system.annotate("Project", "shop", allow_delete="shop")
            await until_all_deleted(system, within=600)


# Other tools


async def prune_volume(system: System) -> None:
    await system.patch(*VOLUME, {"metadata": {"annotations": {ARGO_TRACKING_ID: "shop:"}}})
    await system.delete(*VOLUME)


async def test_a_pruned_volume_outlasts_its_last_backup():
    async with running_system(kinds=["Backup"]) as system:
        await volume_with_orphaned_backup(system)
        await prune_volume(system)
        await system.until_reason(*VOLUME, "BackupsExist")
        assert "Reverting the commit does not cancel" in (await system.status(*VOLUME))["message"]
        assert (await advice_of(system, "BlockStorage"))[0] == "undelete-applied"
        [backup] = await system.resources("Backup")
        await system.admin("DELETE", f"resources/{backup['id']}")
        await system.until_reason(*VOLUME, "ConfirmationRequired", within=120)
        await assert_nothing_is_deleted(system)
        await run_command(system, "confirm blockstorage/shop --yes")
        await until_objects_are_gone(system, VOLUME, within=120)


async def test_a_pruned_volume_outlasts_its_server():
    async with running_system(kinds=["CloudServer"]) as system:
        await kinds.create_subject(system, "CloudServer")
        await prune_volume(system)
        await system.until_reason(*VOLUME, "InUse")
        assert "then needs a confirmation" in (await system.status(*VOLUME))["message"]
        await system.delete_and_wait("CloudServer", "shop")
        await system.until_reason(*VOLUME, "ConfirmationRequired")


@pytest.mark.quick
async def test_a_volume_that_argo_cd_tracks_by_its_label_waits_also_after_an_undelete():
    volume = volume_and_backup()[0]
    volume["metadata"]["labels"] = {APP_INSTANCE: "shop"}
    async with running_system(kinds=["BlockStorage"]) as system:
        await apply_and_wait(system, network()[0])
        await User(system.kube, system.clock, manager="argocd-controller").apply(volume)
        await until_all_ready(system)
        await system.delete(*VOLUME)
        await system.until_reason(*VOLUME, "ConfirmationRequired")
        await run_command(system, "undelete blockstorage/shop")
        await system.delete(*VOLUME)
        await system.until_reason(*VOLUME, "ConfirmationRequired")
