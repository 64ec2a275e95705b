"""An answer that `confirm` accepts does what the command has shown. Otherwise the command refuses it."""

import asyncio

import pytest
import yaml

from hooks.cli.objects.object_client import CommandError
from tests.support import databases
from tests.support.component.cloud_objects import (
    KEEP_OBJECT,
    NETWORK,
    PROJECT,
    PROTECTED,
    cloud_manifest,
    disk,
    running_both_operators,
    security_rule,
)
from tests.support.component.commands import Commands
from tests.support.component.git_team import child, folder, git_team
from tests.support.component.rollbacks import claim
from tests.support.component.user import blueprint, component, config_map

pytestmark = pytest.mark.core
ORPHANED = {"arubacloud.com/delete-policy": "orphan"}
PROTECTED_PROJECT = cloud_manifest("Project", "shop", PROTECTED)


async def apply_and_wait(platform, *manifests):
    await platform.user.apply(*manifests)
    await platform.system.until(platform.system.all_active)


async def adopted_project(platform):
    """The deletion of such a Project asks about the backups of its volumes, and the answer is written on the volume."""
    created = await platform.system.admin("POST", "resources", {"kind": "Project", "name": "shop"})
    return cloud_manifest("Project", "shop", {"arubacloud.com/resource-id": created["id"]})


async def delete(platform, *manifests):
    for obj in map(yaml.safe_load, manifests):
        await platform.user.delete(obj["kind"], obj["metadata"]["name"])
    await asyncio.sleep(70)


async def test_an_answer_covers_the_objects_inside_that_ask_too():
    objects = (PROTECTED_PROJECT, *NETWORK[1:], security_rule())
    async with running_both_operators(kinds=("SecurityRule", "Subnet")) as platform:
        await apply_and_wait(platform, *objects)
        await delete(platform, *objects)

        printed = await Commands(platform.user)("aruba confirm securitygroup/shop --yes")

        assert "Your answer also covers SecurityRule default/shop" in printed
        await platform.user.until_gone("SecurityGroup", "shop", within=120)
        assert await platform.cloud_kinds() == ["Project", "Subnet", "VPC"]


async def test_an_answer_on_another_object_is_refused_while_a_further_obstacle_remains():
    backup = cloud_manifest("Backup", "copy", ORPHANED, volumeReference="data")
    async with running_both_operators(kinds=("Backup",)) as platform:
        await apply_and_wait(platform, await adopted_project(platform), disk(), disk("safe", PROTECTED), backup)
        await delete(platform, backup)
        await delete(platform, PROJECT)
        with pytest.raises(CommandError, match="nothing was confirmed, because BlockStorage default/safe is protected"):
            await Commands(platform.user)("aruba confirm project/shop --yes")


async def test_no_consent_is_offered_while_resources_in_the_cloud_block_the_deletion():
    backup = cloud_manifest("Backup", "copy", ORPHANED, volumeReference="data")
    snapshot = cloud_manifest("Snapshot", "copy", ORPHANED, volumeReference="data")
    async with running_both_operators(kinds=("Backup", "Snapshot")) as platform:
        await apply_and_wait(platform, await adopted_project(platform), disk(), backup, snapshot)
        await delete(platform, backup, snapshot)
        await delete(platform, PROJECT)
        with pytest.raises(CommandError, match=r"does not wait for a confirmation.*it still has snapshots"):
            await Commands(platform.user)("aruba confirm project/shop --yes")


async def test_no_answer_is_offered_for_unmanaged_contents_while_unmanaged_databases_block_anyway():
    async with running_both_operators(kinds=("DBaaSDatabase", "BlockStorage")) as platform:
        system = platform.system
        await databases.create_dbaas(system)
        await databases.create_in_console(system, "DBaaSDatabase", "legacy")
        await apply_and_wait(platform, disk("kept", ORPHANED))
        await delete(platform, disk("kept"))
        await delete(platform, PROJECT)
        with pytest.raises(CommandError, match=r"does not wait for a confirmation.*has databases that no object"):
            await Commands(platform.user)("aruba confirm project/shop --yes")


async def test_an_answer_is_refused_for_a_volume_whose_backup_names_another_volume_by_now():
    backup, redirected = (cloud_manifest("Backup", "copy", volumeReference=name) for name in ("data", "other"))
    async with running_both_operators(kinds=("Backup",), environ={"ARUBA_CONFIRM_DELETION": "true"}) as platform:
        await apply_and_wait(platform, PROJECT, disk(), disk("other"), backup)
        await platform.user.apply(redirected)
        await delete(platform, disk())
        with pytest.raises(CommandError, match="is still used by Backup default/copy"):
            await Commands(platform.user)("aruba confirm blockstorage/data --yes")


async def test_an_obstacle_of_a_child_shows_before_the_answer_although_the_project_is_kept():
    async with running_both_operators(prune="confirm-deletion", kinds=("BlockStorage",)) as platform:
        user = platform.user
        await user.apply(blueprint("child", disk(), disk("safe", PROTECTED)))
        await platform.deploy(cloud_manifest("Project", "shop", KEEP_OBJECT), yaml.safe_dump(component("child")))
        await platform.blocked_deletion()

        with pytest.raises(CommandError, match="nothing was confirmed, because BlockStorage default/safe is protected"):
            await Commands(user)("component confirm app --yes")

        await platform.annotate("BlockStorage", "safe", dict.fromkeys(PROTECTED))
        await Commands(user)("component confirm app --yes")
        await user.until_gone("Component", "app", within=300)


async def test_the_removal_of_a_child_is_not_confirmed_while_a_sibling_is_rolled_back(tmp_path):
    shop = child("shop", rollback={"history": 3, "automatic": False})
    old = folder("old", claim("data"))
    first = folder("apps", shop, child("old")) | folder("shop", config_map("a")) | old
    async with git_team(tmp_path, first, "confirm-data") as team:
        kubectl = Commands(team.user)
        await team.merge(folder("apps", shop) | folder("shop", config_map("a"), config_map("b")))
        await kubectl("component rollback shop")

        with pytest.raises(CommandError, match="old is not removed until Component default/shop is ready: Rolled back"):
            await kubectl("component confirm root --yes")

        await kubectl("component rollback shop --undo")
        await kubectl("component confirm root --yes")
        await team.user.until_gone("Component", "old", within=120)
