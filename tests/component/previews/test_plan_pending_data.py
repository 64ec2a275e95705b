"""A plan names the data whose deletion waits, also if an earlier change has asked for it."""

from __future__ import annotations

import json

import pytest

from tests.support.component.app import manifest
from tests.support.component.cloud_objects import BOOT_DISK, NETWORK, PROTECTED, disk, running_both_operators, server
from tests.support.component.commands import Commands, fake_host
from tests.support.component.git_team import folder, git_team
from tests.support.component.rollbacks import claim
from tests.support.component.user import config_map

DISK = "BlockStorage default/data"


async def plan_files(platform, tmp_path, *manifests, options=""):
    (tmp_path / "all.yaml").write_text("\n---\n".join(manifests))
    commands = Commands(platform.user, fake_host(platform.system.net, platform.system.environ))
    return json.loads((await commands.run(f"aruba plan -f {tmp_path} -o json {options}")).stdout)


async def test_a_plan_names_the_deleted_volume_that_it_detaches(tmp_path):
    async with running_both_operators() as platform:
        await platform.user.apply(*NETWORK, BOOT_DISK, disk(), server(dataVolumeReferences=[{"name": "data"}]))
        await platform.system.until(platform.system.all_active)
        await platform.user.delete("BlockStorage", "data")
        await platform.system.until_reason("BlockStorage", "data", "InUse")
        detached = server(dataVolumeReferences=[])

        plan = await plan_files(platform, tmp_path, detached)

        assert plan["risks"] == {"mayDeleteData": [DISK]}
        assert DISK in plan["aruba"]["notes"][-1]
        await platform.user.apply(detached)
        await platform.user.until_gone("BlockStorage", "data")


async def test_a_plan_names_the_data_of_a_deletion_that_it_cannot_finish(tmp_path):
    async with running_both_operators() as platform:
        await platform.user.apply(NETWORK[0], disk("data", PROTECTED))
        await platform.system.until(platform.system.all_active)

        plan = await plan_files(platform, tmp_path, disk("data", PROTECTED), options="--delete")

        assert (plan["succeeds"], plan["risks"]) == (False, {"mayDeleteData": [DISK]})


async def test_a_plan_names_the_data_that_already_waits_for_a_confirmation(tmp_path):
    without_data = folder("apps", config_map("settings"))
    async with git_team(tmp_path, folder("apps", config_map("settings"), claim("data")), "confirm-data") as team:
        await team.merge(without_data)

        output = await team.plan(without_data)

        assert (output.code, output.changes) == (0, [])
        assert json.loads(output.json)["risks"] == {"holdsData": ["PersistentVolumeClaim default/data"]}


@pytest.mark.quick
async def test_a_plan_warns_of_data_only_for_a_namespace_that_has_some(tmp_path):
    namespaces = manifest("Namespace", "empty"), manifest("Namespace", "team")
    async with git_team(tmp_path, folder("apps", config_map("settings"), *namespaces)) as team:
        await team.user.apply(claim("by-hand").replace("name: by-hand", "name: by-hand\n  namespace: team"))
        output = await team.plan(folder("apps", config_map("settings")))
        assert {change.key.name for change in output.changes} == {"empty", "team"}
        assert [line for line in output.text.splitlines() if "empty" in line and "data" in line.lower()] == []
        assert "team/by-hand" in output.text
