"""`plan` shows what resuming an object would do, and says that it happens only then."""

from __future__ import annotations

import asyncio
import json
from contextlib import asynccontextmanager

import pytest
import yaml

from hooks.aruba.model.annotations import MODE, SUSPEND
from tests.support.component.app import manifest
from tests.support.component.cloud_objects import (
    NETWORK,
    PROJECT,
    disk,  # the BlockStorage `data`
    running_both_operators,
    schedule,  # the BackupSchedule `nightly` of that volume
    security_rule,
)
from tests.support.component.commands import Commands, fake_host
from tests.support.component.git_team import child, folder, git_team
from tests.support.component.user import blueprint, component, config_map


class Team:
    def __init__(self, platform, file):
        self.platform, self.user, self.system, self._file = platform, platform.user, platform.system, file
        # The user has the API key, but not the operator's settings.
        environ = {name: value for name, value in self.system.environ.items() if "SUSPEND" not in name}
        self.run = Commands(self.user, fake_host(self.system.net, environ | {"COMPONENT_PRUNE": "automatic"}))

    async def apply(self, *manifests):
        await self.user.apply(*manifests)
        await asyncio.sleep(300)

    async def plan(self, *manifests, options="", code=2):
        """Returns the JSON, and the text in one line. The markdown must have the same summary."""
        objects = (yaml.safe_load(item) if isinstance(item, str) else item for item in manifests)
        self._file.write_text(yaml.safe_dump_all(objects))
        line = f"aruba plan -f {self._file} --detailed-exitcode {options}"
        text = " ".join((await self.run(line, code)).split())
        markdown = await self.run(f"{line} -o markdown", code)
        assert ("resume" in markdown) == ("resume" in text)
        return json.loads(await self.run(f"{line} -o json", code)), text

    async def delete_in_console(self, kind):
        (row,) = (row for row in await self.system.resources() if row["kind"] == kind)
        await self.system.admin("DELETE", f"resources/{row['id']}")
        await asyncio.sleep(60)

    async def annotate_namespace(self, annotations):
        await self.user.patch("Namespace", "default", {"metadata": {"annotations": annotations}})
        await asyncio.sleep(60)


@pytest.fixture
def new_team(tmp_path):
    @asynccontextmanager
    async def start(**options):
        async with running_both_operators(**options) as platform:
            yield Team(platform, tmp_path / "manifests.yaml")

    return start


def cloud_changes(data):
    return [(item["action"], item["kind"], item.get("afterResume", False)) for item in data["aruba"]["changes"]]


@pytest.mark.core
async def test_the_edit_of_a_suspended_volume_is_a_change_that_waits(new_team):
    async with new_team() as team:
        await team.apply(PROJECT, disk(), disk("other"))
        await team.run("aruba suspend blockstorage/data")
        data, text = await team.plan(PROJECT, disk(), code=0)
        assert "Suspended objects: 1" in text

        data, text = await team.plan(PROJECT, disk(sizeGB=300), disk("other", sizeGB=30))
        assert cloud_changes(data) == [("change", "BlockStorage", True), ("change", "BlockStorage", False)]
        assert data["aruba"]["suspended"] == [{"kind": "BlockStorage", "namespace": "default", "name": "data"}]
        assert data["risks"]["irreversible"] == ["BlockStorage default/data", "BlockStorage default/other"]
        for words in ("sizeGB: 20 → 300", "only after a resume: 1", "kubectl aruba resume blockstorage/data"):
            assert words in text


async def test_a_manifest_that_ends_the_suspension_does_not_wait(new_team):
    async with new_team() as team:
        await team.apply(PROJECT, disk())
        await team.run("aruba suspend blockstorage/data")
        data, text = await team.plan(PROJECT, disk("data", {SUSPEND: "false"}, sizeGB=300))
        assert cloud_changes(data) == [("change", "BlockStorage", False)]
        assert "resume" not in text


@pytest.mark.core
@pytest.mark.parametrize("may_read_namespace", [True, False])
async def test_a_suspended_namespace_delays_a_repair_and_a_new_object(new_team, may_read_namespace):
    async with new_team() as team:
        await team.apply(*NETWORK, security_rule())
        await team.annotate_namespace({SUSPEND: "true"})
        await team.delete_in_console("SecurityRule")
        team.run.forbidden = () if may_read_namespace else ("/api/v1/namespaces/default",)
        data, text = await team.plan(*NETWORK, security_rule(), disk())
        assert sorted(cloud_changes(data)) == [("add", "BlockStorage", True), ("add", "SecurityRule", True)]
        assert "by a Namespace or by the operator's settings" in text
        assert "kubectl aruba resume" not in text


async def test_the_setting_of_the_operator_is_found_although_the_user_does_not_have_it(new_team):
    async with new_team(environ={"ARUBA_SUSPEND": "true"}) as team:
        await team.apply(PROJECT)
        data, _ = await team.plan(PROJECT, disk())
        assert cloud_changes(data) == [("add", "Project", True), ("add", "BlockStorage", True)]


@pytest.mark.parametrize(("manifest", "option"), [(disk(), "--delete"), (PROJECT, "--prune")])
async def test_the_deletion_of_a_suspended_volume_names_its_data(new_team, manifest, option):
    async with new_team() as team:
        await team.apply(PROJECT, disk())
        await team.run("aruba suspend --all")
        data, _ = await team.plan(manifest, options=option)
        assert cloud_changes(data) == [("destroy", "BlockStorage", True)]
        assert data["risks"]["deletesData"] == ["BlockStorage default/data"]


@pytest.mark.parametrize("suspended", ["backupschedule/nightly", "blockstorage/data", "--all"])
async def test_the_retention_of_a_schedule_deletes_copies_after_the_resume(new_team, suspended):
    async with new_team() as team:
        await team.apply(PROJECT, disk(), schedule(keep=3))
        await team.platform.run_schedule(times=2)
        await team.run(f"aruba suspend {suspended}")
        data, _ = await team.plan(schedule(keep=1))
        assert [item for item in cloud_changes(data) if item[1] == "Backup"] == [("destroy", "Backup", True)]

        await team.apply(schedule(keep=1))
        assert (await team.platform.cloud_kinds()).count("Backup") == 2
        await team.run(f"aruba resume {suspended}")
        await asyncio.sleep(600)
        assert (await team.platform.cloud_kinds()).count("Backup") == 1


async def test_an_observed_object_does_not_pass_for_changed_or_unchanged(new_team):
    async with new_team() as team:
        await team.apply(PROJECT, disk(), schedule())
        await team.annotate_namespace({MODE: "observe"})
        team.run.forbidden = ("/api/v1/namespaces/default",)
        data, text = await team.plan(PROJECT, disk(sizeGB=300), schedule(), code=1)
        assert cloud_changes(data) == []
        assert "to change spec.sizeGB" in text
        assert "No changes" not in text
        assert "BackupSchedule default/nightly creates and deletes no copies" in text


def app(*manifests):
    return blueprint("app", *manifests), component("app")


async def test_the_suspended_cloud_objects_of_a_component_are_compared_with_the_cloud(new_team):
    async with new_team() as team:
        await team.apply(*app(*NETWORK, security_rule(), disk()))
        await team.run("aruba suspend --all")
        await team.delete_in_console("SecurityRule")
        data, text = await team.plan(*app(*NETWORK, security_rule(), disk()))
        assert cloud_changes(data) == [("add", "SecurityRule", True)]
        assert text.endswith("changes in the cloud wait for a resume")

        data, _ = await team.plan(*app(*NETWORK, security_rule(), disk(sizeGB=300)))
        assert sorted(cloud_changes(data)) == [("add", "SecurityRule", True), ("change", "BlockStorage", True)]


@pytest.mark.core
async def test_a_component_prunes_a_suspended_volume_after_the_resume(new_team):
    async with new_team() as team:
        await team.apply(*app(PROJECT, disk()))
        await team.run("aruba suspend blockstorage/data")
        data, text = await team.plan(*app(PROJECT))
        assert cloud_changes(data) == [("destroy", "BlockStorage", True)]
        assert "0 of 1 Components would be Ready, and 1 only after a resume" in text

        await team.apply(*app(PROJECT))
        assert "BlockStorage" in await team.platform.cloud_kinds()
        await team.run("aruba resume blockstorage/data")
        await asyncio.sleep(900)
        assert await team.platform.cloud_kinds() == ["Project"]


@pytest.mark.core
async def test_the_pruning_of_an_observed_volume_remains_blocked(new_team):
    async with new_team() as team:
        await team.apply(*app(PROJECT, disk()))
        await team.platform.annotate("BlockStorage", "data", {MODE: "observe"})
        data, text = await team.plan(*app(PROJECT), code=1)
        assert "aruba" not in data
        assert "BlockStorage default/data is paused" in text


@pytest.mark.core
async def test_a_component_that_was_suspended_by_hand_stays_suspended_when_its_manifest_is_applied(new_team):
    async with new_team() as team:
        await team.apply(*app(PROJECT, disk()))
        await team.run("component suspend app")
        data, text = await team.plan(*app(PROJECT, disk(sizeGB=300)))
        (planned,) = data["component"]["components"]
        assert (planned["suspended"], [change["afterResume"] for change in planned["changes"]]) == (True, [True])
        assert cloud_changes(data) == [("change", "BlockStorage", True)]
        assert "kubectl component resume app" in text


async def test_a_manifest_sets_and_ends_the_suspension_of_a_component(new_team):
    async with new_team() as team:
        source = blueprint("app", config_map("a"))
        data, _ = await team.plan(source, component("app", suspend=True))
        assert data["component"]["components"][0]["suspended"]
        await team.apply(source, component("app", suspend=True))
        _, text = await team.plan(source, component("app"))
        assert "resume" not in text


VOLUME = manifest("PersistentVolumeClaim", "data", spec={"resources": {"requests": {"storage": "1Gi"}}})


def repository(*children, **folders):
    files = folder("apps", *(children or map(child, folders)))
    for name, manifests in folders.items():
        files |= folder(name, *manifests)
    return files


@pytest.mark.prune_automatic
async def test_a_commit_that_was_merged_during_a_suspension_is_still_a_change(tmp_path):
    async with git_team(tmp_path, repository(shop=[config_map("a"), VOLUME])) as team:
        await team.user.patch("Component", "shop", {"spec": {"suspend": True}})
        files = repository(shop=[config_map("a"), config_map("b")])
        await team.merge(files)
        output = await team.plan(files)
        assert (output.code, output.verbs) == (2, {"b": "create", "data": "delete"})
        assert all(change.after_resume for change in output.changes)
        assert json.loads(output.json)["risks"]["deletesData"] == ["PersistentVolumeClaim default/data"]
        ready = list((await team.states()).values()).count("Ready")
        assert output.says(f"{ready} of 2 Components would be Ready, and {2 - ready} only after a resume")


async def test_the_children_of_a_suspended_parent_follow_their_own_sources_at_once(tmp_path):
    async with git_team(tmp_path, repository(shop=[config_map("a")])) as team:
        await team.user.patch("Component", "root", {"spec": {"suspend": True}})
        files = repository(shop=[config_map("a"), config_map("now")], new=[config_map("later")])
        output = await team.plan(files)
        delays = {change.key.name: change.after_resume for change in output.changes}
        assert delays == {"now": False, "new": True, "later": True}
        assert output.says("1 of 3 Components would be Ready, and 2 only after a resume")
        await team.merge(files)
        assert {"ConfigMap/now", "ConfigMap/later"} & (await team.uids()).keys() == {"ConfigMap/now"}
