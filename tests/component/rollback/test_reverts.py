"""The revert of a commit undoes a rename, and a deletion that still waits destroys no data that is back."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from tests.support.component.app import advised_commands
from tests.support.component.cloud_objects import PROJECT, cloud_manifest, disk, running_both_operators
from tests.support.component.commands import Commands
from tests.support.component.rollbacks import claim
from tests.support.component.upgrades import PVC, pod_mounting, workload
from tests.support.component.user import blueprint, component, config_map

MOVED_FROM = "arubacloud.com/moved-from"
PROTECTED = {"arubacloud.com/deletion-protection": "true"}


async def volume_ids(platform):
    return sorted(row["id"] for row in await platform.system.resources("BlockStorage"))


async def resource_of(platform, name):
    return (await platform.user.live("BlockStorage", name))["status"]["resourceID"]


async def hold_deletion(platform, name="data"):
    """Makes the deletion of a volume wait, with a backup that no Component has. Returns a function that ends that."""
    await platform.user.apply(cloud_manifest("Backup", "by-hand", volumeReference=name))
    await platform.system.until_reason("Backup", "by-hand", "Available", within=600)
    await platform.annotate("Backup", "by-hand", {"arubacloud.com/delete-policy": "orphan"})
    await platform.user.delete_and_wait("Backup", "by-hand")
    [backup] = await platform.system.resources("Backup")
    return lambda: platform.system.admin("DELETE", f"resources/{backup['id']}")


@pytest.mark.parametrize("annotations", [pytest.param({}, marks=pytest.mark.core), PROTECTED])
async def test_each_revert_of_a_rename_gives_the_volume_back(annotations):
    versions = [disk("data", annotations), disk("files", annotations | {MOVED_FROM: "data"})]
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, versions[0])
        [volume] = await volume_ids(platform)
        for name, manifest in [("files", versions[1]), ("data", versions[0]), ("files", versions[1])]:
            await platform.deploy(PROJECT, manifest)
            assert (await resource_of(platform, name), await volume_ids(platform)) == (volume, [volume])
            await platform.reapply()
            assert await resource_of(platform, name) == volume


async def test_a_rename_is_reverted_before_the_old_name_is_pruned():
    stuck = workload("web", ready_after="never")
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk("data"))
        [volume] = await volume_ids(platform)
        await platform.deploy(PROJECT, disk("files", {MOVED_FROM: "data"}), stuck, state="Processing")
        await platform.system.until_reason("BlockStorage", "data", "Moved", within=600)
        await platform.deploy(PROJECT, disk("data"))
        assert (await resource_of(platform, "data"), await volume_ids(platform)) == (volume, [volume])
        assert await platform.user.get("BlockStorage", "files") is None


async def test_the_former_name_beside_the_new_one_gets_a_volume_of_its_own():
    files = disk("files", {MOVED_FROM: "data"})
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk("data"))
        await platform.deploy(PROJECT, files)
        volume = await resource_of(platform, "files")
        await platform.deploy(PROJECT, files, disk("data", {"arubacloud.com/resource-name": "other"}))
        other = await resource_of(platform, "data")
        assert await resource_of(platform, "files") == volume != other
        await platform.deploy(PROJECT, disk("data", {"arubacloud.com/resource-name": "other"}))
        assert await volume_ids(platform) == [other]
        assert MOVED_FROM not in await platform.annotations("BlockStorage", "data")


@pytest.mark.core
async def test_a_reverted_prune_keeps_the_volume_until_it_is_undeleted(monkeypatch, tmp_path):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk())
        volumes, end_backup = await volume_ids(platform), await hold_deletion(platform)
        await platform.deploy(PROJECT, state="Processing")
        await platform.system.until_reason("BlockStorage", "data", "BackupsExist", within=600)
        await platform.deploy(PROJECT, disk(), state="Processing")
        await platform.user.until_status("Processing", "kubectl aruba undelete")
        await end_backup()
        await asyncio.sleep(400)
        assert await volume_ids(platform) == volumes

        [command] = advised_commands(await platform.user.status()).values()
        await Commands(platform.user)(" ".join(command[1:]))
        await platform.user.until_status("Ready", within=600)
        assert [await resource_of(platform, "data")] == volumes


async def test_the_deletion_continues_if_the_source_drops_the_volume_again():
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk())
        end_backup = await hold_deletion(platform)
        await platform.deploy(PROJECT, state="Processing")
        await platform.system.until_reason("BlockStorage", "data", "BackupsExist", within=600)
        await platform.deploy(PROJECT, disk(), state="Processing")
        await platform.user.until_live("BlockStorage", "data", lambda live: BACK_IN_SOURCE in str(live["metadata"]))
        await end_backup()
        await platform.deploy(PROJECT)
        assert await volume_ids(platform) == []


async def test_a_volume_that_a_person_deletes_is_created_again():
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk())
        [old] = await volume_ids(platform)
        await platform.user.delete("BlockStorage", "data")
        await platform.reapply()
        assert len(volumes := await volume_ids(platform)) == 1
        assert volumes != [old]


async def test_a_reverted_removal_of_a_child_keeps_its_volume_until_it_is_undeleted(monkeypatch, tmp_path):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    shop = yaml.safe_dump(component("shop"))
    async with running_both_operators() as platform:
        await platform.user.apply(PROJECT, blueprint("shop", disk()))
        await platform.deploy(config_map("a"), shop)
        volumes, end_backup = await volume_ids(platform), await hold_deletion(platform)
        await platform.deploy(config_map("a"), state="Processing")
        await platform.system.until_reason("BlockStorage", "data", "BackupsExist", within=600)
        await platform.deploy(config_map("a"), shop, state="Processing")
        await platform.user.until_state("Deleting/DeletionBlocked", "shop", "the source of the parent has this")
        await end_backup()
        await asyncio.sleep(400)
        assert await volume_ids(platform) == volumes

        await platform.user.until_status("Processing", "kubectl component undelete")
        [command] = advised_commands(await platform.user.status()).values()
        await Commands(platform.user)(" ".join(command[1:]))
        await platform.user.until_status("Ready", within=600)
        assert [await resource_of(platform, "data")] == volumes
        assert BACK_IN_SOURCE not in await platform.annotations("Component", "shop")


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_a_mounted_claim_is_not_deleted_so_that_a_revert_keeps_it(user):
    database = workload("db", pod_mounting("data"))
    await user.install(database, claim("data"))
    before = (await user.live(PVC, "data"))["metadata"]["uid"]
    await user.set_manifests(database)
    await user.until_status("Processing", "is deleted when Deployment default/db no longer mounts it")
    assert list(advised_commands(await user.status())) == ["restore-claim"]
    await user.install(database, claim("data"), as_revision=3)
    metadata = (await user.live(PVC, "data"))["metadata"]
    assert (metadata["uid"], "deletionTimestamp" in metadata) == (before, False)
    await user.install(workload("db"), as_revision=4)
    assert await user.get(PVC, "data") is None
