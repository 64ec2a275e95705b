"""`confirm` names all data at any depth, and the operators delete nothing else under its consent."""

import asyncio
import json
from contextlib import asynccontextmanager

import pytest
import yaml

from hooks.cli.commands.confirm import review
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.tool_keys import CONFIRMED_DATA
from hooks.component.model.names import CONFIRM
from tests.advice.shell import run_line
from tests.properties.component_campaign.transitions.controllers import VolumeControllers
from tests.support.component.app import confirm_as_advised, manifest
from tests.support.component.cloud_objects import (
    BOOT_DISK,
    NETWORK,
    PROJECT,
    PROTECTED,
    cloud_manifest,
    database,
    dbaas,
    disk,
    running_both_operators,
    schedule,
    server,
)
from tests.support.component.commands import Commands
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig
from tests.support.component.rollbacks import claim
from tests.support.component.running import running_components
from tests.support.component.scenarios_transitions import stateful_set
from tests.support.component.upgrades import PVC
from tests.support.component.user import blueprint, component, config_map, secret

pytestmark = pytest.mark.core
ASKING = {"prune": "confirm-deletion", "environ": {"ARUBA_CONFIRM_DELETION": "true"}}
ORPHAN = {"arubacloud.com/delete-policy": "orphan"}
ADOPT = {"arubacloud.com/adoption-policy": "always"}
SETTINGS = config_map("a")
DATABASE = stateful_set("db", replicas=1, whenDeleted="Delete")


def child(name, prune="automatic"):
    found = component(name)
    found["metadata"]["annotations"] = {"component-operator.cs.sap.com/prune": prune}
    return yaml.safe_dump(found)


async def confirm(user, line="app --yes"):
    """Returns what the command says about the first waiting object."""
    return json.loads(await Commands(user)(f"component confirm {line} -o json"))["waiting"][0]


def names(entries):
    return sorted(entry["name"] for entry in entries)


async def until_asked(user, name="app"):
    async def asks():
        return ((await user.get("Component", name)) or {}).get("status", {}).get("unconfirmed")

    await user.until(asks, within=300)


@pytest.fixture
def omitted(monkeypatch):
    """The names that the next previews leave out."""
    hidden, find = set(), review.find_component_losses

    async def find_less(*arguments):
        losses = await find(*arguments)
        return losses._replace(lost=tuple(item for item in losses.lost if item.identity.key.name not in hidden))

    monkeypatch.setattr(review, "find_component_losses", find_less)
    return hidden


@asynccontextmanager
async def nested_volumes_wait(step):
    """The children of `app` have volumes at two levels, and would not ask by themselves."""
    async with running_components(prune="confirm-deletion") as cluster:
        user = cluster.user()
        VolumeControllers(cluster.api, "default")
        await user.apply(blueprint("inner", claim("orders"), DATABASE))
        await user.apply(blueprint("shop", child("inner"), claim("thumbnails"), config_map("b")))
        await user.install(SETTINGS, child("shop"))
        await (user.set_manifests(SETTINGS) if step == "prune" else user.delete("Component", "app"))
        await until_asked(user)
        yield user


@pytest.mark.parametrize("step", ["prune", "delete"])
async def test_one_answer_names_and_deletes_the_volumes_of_all_depths(step):
    async with nested_volumes_wait(step) as user:
        losses = (await confirm(user))["losses"]
        assert names(losses) == ["data-db-0", "db", "orders", "thumbnails"]
        assert all(loss["certain"] and loss["uid"] for loss in losses)
        await user.until_gone("Component", "shop", within=120)
        assert [await user.get(PVC, name) for name in ("data-db-0", "orders", "thumbnails")] == [None] * 3


@pytest.mark.parametrize(("step", "name"), [("prune", "orders"), ("prune", "data-db-0"), ("delete", "data-db-0")])
async def test_a_volume_that_the_list_omits_costs_a_second_question(step, name, omitted):
    async with nested_volumes_wait(step) as user:
        omitted.add(name)
        await confirm(user)
        await until_asked(user, "inner")
        await asyncio.sleep(60)
        assert await user.get(PVC, name)
        assert await user.get(PVC, "thumbnails") is None
        omitted.clear()
        second = await confirm(user, "inner --yes")
        assert f"did not list {PVC} default/{name}" in second["message"]
        assert names(second["losses"]) == (["orders"] if name == "orders" else ["data-db-0", "db"])
        await user.until_gone("Component", "shop", within=120)


@pytest.mark.parametrize("step", ["prune", "delete"])
async def test_a_consent_that_is_written_by_hand_covers_everything(step, omitted):
    async with nested_volumes_wait(step) as user:
        tokens = ",".join((await user.status())["unconfirmed"])
        omitted.add("orders")
        await confirm(user)
        await until_asked(user, "inner")
        await user.annotate("Component", "app", {CONFIRM: tokens})
        await user.until_gone("Component", "shop", within=300)
        assert await user.get(PVC, "orders") is None


@pytest.mark.quick
@pytest.mark.parametrize("by_hand", [False, True])
async def test_a_volume_that_appears_after_the_answer_is_asked_about(by_hand):
    async with running_components(prune="confirm-data") as cluster:
        user = cluster.user()
        VolumeControllers(cluster.api, "default")
        await user.install(SETTINGS, DATABASE)
        await user.set_manifests(SETTINGS)
        await until_asked(user)
        kubectl = Commands(user)

        async def scale(*_):
            await user.patch("StatefulSet", "db", {"spec": {"replicas": 2}})

        kubectl.before_write = scale
        await kubectl("component confirm app --yes")
        message = await user.until_status("Ready", f"did not list {PVC} default/data-db-1")
        assert await user.get(PVC, "data-db-0")
        await (confirm_as_advised(user, message) if by_hand else confirm(user))
        await user.until_gone("StatefulSet", "db")


@pytest.mark.quick
async def test_the_data_in_a_namespace_is_listed_and_enforced(omitted):
    async with running_components(prune="confirm-data") as cluster:
        user, volume = cluster.user(), yaml.safe_load(claim("left"))
        await user.install(SETTINGS, manifest("Namespace", "shop"))
        await user.apply(volume | {"metadata": {"name": "left", "namespace": "shop"}})
        await user.set_manifests(SETTINGS)
        await until_asked(user)
        assert names((await confirm(user, "app --dry-run"))["losses"]) == ["left", "shop"]
        omitted.add("left")
        await confirm(user)
        await user.until_status("Ready", f"did not list {PVC} shop/left")
        omitted.clear()
        await confirm(user)
        await user.until_gone(PVC, "left", "shop")


@pytest.mark.quick
async def test_the_second_question_names_a_volume_that_the_user_cannot_read():
    async with running_components(prune="confirm-data") as cluster:
        user, remote = cluster.user(), add_cluster(cluster)
        await user.apply(secret("far", value=kubeconfig()))
        await user.install(SETTINGS, stateful_set("db", whenDeleted="Delete"), kubeConfig=KUBECONFIG_REF)
        owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db"}
        owner["uid"] = (await remote.live("StatefulSet", "db"))["metadata"]["uid"]
        await remote.apply(yaml.safe_load(claim("data")) | {"metadata": {"name": "data", "ownerReferences": [owner]}})
        await user.set_manifests(SETTINGS)
        await until_asked(user)
        first = await confirm(user)
        assert [(loss["name"], loss["certain"]) for loss in first["losses"]] == [("db", False)]
        await user.until_status("Ready", f"did not list {PVC} default/data")
        assert names((await confirm(user))["losses"]) == ["data", "db"]
        await remote.until_gone(PVC, "data")


@pytest.mark.parametrize("place", ["manifests", "child", "by hand"])
async def test_a_cloud_disk_that_the_list_omits_costs_a_second_question(place, omitted):
    async with running_both_operators(prune="confirm-data", kinds=("BlockStorage",)) as platform:
        user = platform.user
        await user.apply(blueprint("shop", PROJECT, disk()))
        manifests = {"manifests": [PROJECT, disk()], "child": [child("shop")], "by hand": [PROJECT]}
        await platform.deploy(SETTINGS, *manifests[place])
        if place == "by hand":
            await user.apply(disk())
            await platform.system.until(platform.system.all_active)
        await platform.deploy(SETTINGS)
        await until_asked(user)
        omitted.add("data")
        await confirm(user)
        await user.until_status("Ready", "did not list BlockStorage default/data")
        await platform.assert_cloud_has_only(["BlockStorage", "Project"])
        omitted.clear()
        assert "data" in names((await confirm(user))["losses"])
        await platform.system.until(platform.system.all_gone, within=600)


async def test_a_disk_that_was_deleted_earlier_gets_the_list_with_the_consent(omitted):
    async with running_both_operators(**ASKING, kinds=("BlockStorage",)) as platform:
        await platform.deploy(PROJECT, disk(), disk("other"))
        await platform.blocked_deletion()
        await platform.user.delete("BlockStorage", "data")
        omitted.add("data")
        await confirm(platform.user)
        await asyncio.sleep(120)
        assert "data" in [row["name"] for row in await platform.system.resources("BlockStorage")]
        assert CONFIRMED_DATA in await platform.annotations("BlockStorage", "data")


async def test_data_that_a_remaining_server_uses_is_listed_and_not_confirmed():
    async with running_both_operators(**ASKING, kinds=("CloudServer",)) as platform:
        using = (*NETWORK, BOOT_DISK, server(dataVolumeReferences=[{"name": "ledger"}]))
        await platform.deploy(*using, disk("ledger"), disk("scratch"))
        await platform.deploy(*using)
        await until_asked(platform.user)
        shown = await confirm(platform.user, "app --dry-run")
        assert names(shown["losses"]) == ["ledger", "scratch"]
        assert "which is in the manifests, still needs BlockStorage default/ledger" in shown["obstacle"]
        with pytest.raises(CommandError, match="nothing was confirmed"):
            await confirm(platform.user)
        assert CONFIRM not in await platform.annotations("Component", "app")


async def test_a_deletion_that_cannot_start_is_not_confirmed_until_the_obstacle_is_kept():
    async with running_both_operators(**ASKING, kinds=("BlockStorage",)) as platform:
        await platform.user.apply(blueprint("shop", PROJECT, disk("safe", PROTECTED)))
        await platform.deploy(child("shop"), claim("logs"))
        await platform.blocked_deletion()
        with pytest.raises(CommandError, match="because BlockStorage default/safe is protected") as refusal:
            await confirm(platform.user)
        assert CONFIRM not in await platform.annotations("Component", "app")
        [keep] = (advice for advice in refusal.value.message.advice if advice.name == "keep-needed")
        await run_line(keep.command_line, platform.user.client)
        await asyncio.sleep(5)
        assert names((await confirm(platform.user))["losses"]) == ["logs"]
        await platform.user.until_gone(PVC, "logs")


@pytest.mark.parametrize("kept", ["disk", "project"])
async def test_nothing_asks_about_a_resource_that_is_kept_anyway(kept):
    async with running_both_operators(**ASKING, kinds=("BlockStorage",)) as platform:
        project = cloud_manifest("Project", "shop", ORPHAN if kept == "project" else None)
        await platform.deploy(SETTINGS, project, disk("data", ORPHAN if kept == "disk" else None))
        await platform.deploy(SETTINGS, *([project] if kept == "disk" else []))
        await platform.user.until_gone("BlockStorage", "data", within=300)
        assert await platform.cloud_kinds() == ["BlockStorage", "Project"]


async def test_a_childs_resources_that_are_kept_are_not_listed():
    async with running_both_operators(**ASKING) as platform:
        await platform.user.apply(blueprint("shop", disk("kept", ORPHAN), disk(), database()))
        await platform.deploy(*NETWORK, dbaas(), child("shop"))
        await platform.deploy(*NETWORK, dbaas())
        await until_asked(platform.user)
        assert names((await confirm(platform.user))["losses"]) == ["data"]
        await platform.user.until_gone("Component", "shop", within=600)
        assert len(await platform.system.resources("DBaaSDatabase")) == 1
        assert [row["name"] for row in await platform.system.resources("BlockStorage")] == ["kept"]


async def test_a_service_is_retired_with_one_answer_while_its_last_backup_is_kept():
    async with running_both_operators(**ASKING) as platform:
        backups = (
            cloud_manifest("Backup", "last", ORPHAN, volumeReference="data"),
            cloud_manifest("DBaaSBackup", "last-db", ORPHAN, databaseReference="shop"),
        )
        await platform.deploy(SETTINGS, *NETWORK, dbaas(), database(), disk(), schedule(), *backups)
        await platform.deploy(SETTINGS)
        await until_asked(platform.user)
        await asyncio.sleep(60)
        shown = await confirm(platform.user)
        certain = {loss["kind"] for loss in shown["losses"] if loss["certain"]}
        assert certain == {"BlockStorage", "DBaaS", "DBaaSDatabase"}
        assert names(loss for loss in shown["losses"] if not loss["certain"]) == ["last", "last-db"]
        assert {item["kind"] for item in shown["keeps"]} == {
            *("Backup", "DBaaSBackup", "BackupSchedule", "BlockStorage", "DBaaS")
        }

        async def is_retired():
            return await platform.cloud_kinds() == ["Backup", "DBaaSBackup", "Project"]

        await platform.user.until(is_retired, within=900)


@asynccontextmanager
async def child_with_last_backup_waits(step):
    async with running_both_operators(**ASKING, kinds=("Backup",)) as platform:
        backup = cloud_manifest("Backup", "last", ORPHAN, volumeReference="data")
        await platform.user.apply(blueprint("shop", PROJECT, disk(), backup, claim("cache")))
        await platform.deploy(SETTINGS, child("shop"))
        await (platform.deploy(SETTINGS) if step == "prune" else platform.user.delete("Component", "app"))
        await until_asked(platform.user)
        yield platform


@pytest.mark.parametrize(
    ("step", "lost", "remaining"),
    [("prune", ["cache", "data", "last"], ["last"]), ("delete", ["cache"], ["data", "last"])],
)
async def test_confirm_says_whether_the_source_of_a_childs_last_backup_remains(step, lost, remaining):
    async with child_with_last_backup_waits(step) as platform:
        shown = await confirm(platform.user)
        assert (names(shown["losses"]), names(shown["remains"])) == (lost, remaining)
        assert names(shown["keeps"]) == ["data", "last"]
        await platform.user.until_gone("Component", "shop", within=900)
        assert await platform.cloud_kinds() == ["Backup", *(["BlockStorage"] if "data" in remaining else []), "Project"]


async def test_a_child_whose_only_data_is_the_source_of_its_last_backup_asks():
    async with running_both_operators(prune="", kinds=("Backup",)) as platform:
        backup = cloud_manifest("Backup", "last", ORPHAN, volumeReference="data")
        await platform.user.apply(blueprint("shop", PROJECT, disk(), backup))
        await platform.deploy(SETTINGS, yaml.safe_dump(component("shop")))
        await platform.deploy(SETTINGS)
        await until_asked(platform.user)
        assert names((await confirm(platform.user))["losses"]) == ["data", "last"]
        await platform.user.until_gone("Component", "shop", within=900)
        assert await platform.cloud_kinds() == ["Backup", "Project"]


async def test_a_consent_that_is_written_by_hand_leaves_the_source_of_a_childs_last_backup():
    async with child_with_last_backup_waits("prune") as platform:
        user = platform.user
        await user.annotate("Component", "app", {CONFIRM: ",".join((await user.status())["unconfirmed"])})
        await user.until_gone("Component", "shop", within=900)
        assert await platform.cloud_kinds() == ["Backup", "BlockStorage", "Project"]


async def test_nothing_asks_about_a_disk_that_was_refused_before_it_got_a_resource():
    async with running_both_operators(**ASKING, kinds=("BlockStorage",)) as platform:
        await platform.user.deploy(PROJECT, disk("lv"))
        await platform.user.until_status("Processing", "Nothing was sent to the cloud")
        await platform.deploy(PROJECT, disk("longer-name"))
        await platform.user.until_gone("BlockStorage", "lv", within=120)


async def test_an_obstacle_does_not_hide_the_data_that_is_deleted_with_a_project():
    async with running_both_operators(**ASKING, kinds=("BlockStorage",)) as platform:
        await platform.deploy(SETTINGS, PROJECT)
        await platform.user.apply(disk("protected", PROTECTED), disk("by-hand"))
        await platform.system.until(platform.system.all_active, within=900)
        await platform.deploy(SETTINGS)
        shown = await confirm(platform.user, "app --dry-run")
        assert "is protected" in shown["obstacle"]
        assert names(shown["losses"]) == ["by-hand", "protected", "shop"]


async def test_a_kept_project_of_the_parent_does_not_hide_the_disk_of_a_child():
    async with running_both_operators(**ASKING, kinds=("BlockStorage",)) as platform:
        await platform.user.apply(blueprint("shop", disk()))
        kept = cloud_manifest("Project", "shop", {"component-operator.cs.sap.com/delete-policy": "orphan"})
        await platform.deploy(kept, child("shop"), claim("cache"))
        await platform.user.delete("Component", "app")
        await until_asked(platform.user)
        assert names((await confirm(platform.user))["losses"]) == ["cache", "data"]
        await platform.user.until_gone("Component", "app", within=900)


async def test_nothing_asks_about_a_database_that_its_orphaned_server_keeps():
    async with running_both_operators(**ASKING) as platform:
        await platform.deploy(*NETWORK, dbaas(ORPHAN), database())
        await platform.deploy(*NETWORK, dbaas(ORPHAN))
        await platform.user.until_gone("DBaaSDatabase", "shop", within=300)
        assert "DBaaSDatabase" in await platform.cloud_kinds()


async def test_without_a_question_a_kept_backup_still_keeps_its_source():
    async with running_both_operators(kinds=("Backup",)) as platform:
        await platform.deploy(PROJECT, disk(), cloud_manifest("Backup", "last", ORPHAN, volumeReference="data"))
        await platform.deploy(PROJECT)
        await platform.assert_cloud_has_only(["Backup", "BlockStorage", "Project"])


async def test_one_printed_command_deletes_all_copies_that_are_in_the_way():
    async with running_both_operators(**ASKING, kinds=("Backup", "Snapshot")) as platform:
        user = platform.user
        await platform.deploy(PROJECT, disk())
        copies = [("Backup", f"night-{number}") for number in range(7)] + [("Snapshot", "noon")]
        await user.apply(*(cloud_manifest(*copy, volumeReference="data") for copy in copies))
        await platform.system.until(platform.system.all_active, within=900)
        await platform.deploy(PROJECT)
        await until_asked(user)
        with pytest.raises(CommandError, match="still needs BlockStorage default/data") as refusal:
            await confirm(user)
        await run_line(refusal.value.message.advice[-1].command_line, user.client)
        await asyncio.sleep(30)
        assert len((await confirm(user))["losses"]) == len(copies) + 1
        await user.until_gone("BlockStorage", "data", within=900)
        assert await platform.cloud_kinds() == ["Project"]


async def test_one_answer_is_enough_for_an_adopted_project_with_a_disk():
    async with running_both_operators(**ASKING, kinds=("BlockStorage",)) as platform:
        await platform.deploy(SETTINGS, cloud_manifest("Project", "shop", ORPHAN))
        await platform.deploy(SETTINGS)
        await platform.user.until_gone("Project", "shop", within=300)
        await platform.deploy(SETTINGS, cloud_manifest("Project", "shop", ADOPT), disk())
        await platform.deploy(SETTINGS)
        await until_asked(platform.user)
        assert names((await confirm(platform.user))["losses"]) == ["data"]
        await platform.system.until(platform.system.all_gone, within=600)
        assert await platform.cloud_kinds() == ["Project"]
