"""Cloud objects in Components: instructions, kept objects, blocked deletions and rollbacks."""

from __future__ import annotations

import asyncio
import json
from base64 import b64decode
from datetime import timedelta

import pytest
import yaml

from hooks.common.kube_types.kind_description import KIND_DESCRIPTION
from hooks.common.times import format_time
from hooks.component.model.names import CONFIRM, DELETE_ORDER, DELETE_POLICY, DRIFT, MOVED, OWNER_ID, PRUNE
from tests.support import rbac
from tests.support.component.app import advised_confirmation, deployment, job, manifest
from tests.support.component.cloud_objects import (
    BOOT,
    KEEP,
    NETWORK,
    PROJECT,
    PROTECTED,
    PlatformTeam,
    cloud_manifest,
    database,
    dbaas,
    disk,
    password,
    rule,
    running_both,
    schedule,
    server,
)
from tests.support.component.user import blueprint, component, config_map, crd_manifest

A = "arubacloud.com/"
HISTORY = {"rollback": {"history": 5, "automatic": False}}
WITH_DATABASE = ["DBaaS", "DBaaSDatabase", "Project", "SecurityGroup", "SecurityRule", "Subnet", "VPC"]
ORPHANED = {f"{A}delete-policy": "orphan"}
ORPHANED_PROJECT = cloud_manifest("Project", "shop", ORPHANED)
DISK_CRD = ("CustomResourceDefinition", "blockstorages.arubacloud.com")
pytestmark = pytest.mark.sweep


async def make_copies(platform: PlatformTeam, count: int) -> None:
    for number in range(count):
        await platform.annotate("BackupSchedule", "nightly", {f"{A}run-at": str(number)})
        await asyncio.sleep(90)
    assert len(await platform.system.resources("Backup")) == count


# Instructions


@pytest.mark.parametrize("policy", ["SsaOverride", "Replace", "Recreate", "drift"])
async def test_no_update_removes_an_instruction_that_the_manifests_did_not_set(policy: str) -> None:
    def manifests(tag: str, annotations: dict[str, str]) -> tuple[str, ...]:
        group = cloud_manifest("VPC", "shop", annotations, projectReference="shop", tags=[tag])
        return PROJECT, group, manifest("Namespace", "team")

    by_hand = {f"{A}drift-policy": "report", "example.com/note": "by hand"}
    async with running_both() as platform:
        spec = {} if policy == "drift" else {"updatePolicy": policy}
        await platform.deploy(*manifests("first", {f"{A}timeout": "1h"}), **spec)
        await platform.annotate("Component", "app", {DRIFT: "correct" if policy == "drift" else None})
        await platform.annotate("VPC", "shop", by_hand)
        await platform.annotate("Namespace", "team", by_hand)
        await platform.reapply()
        await platform.deploy(*manifests("second", {}), **spec)
        for annotations in (await platform.annotations("VPC", "shop"), await platform.annotations("Namespace", "team")):
            assert annotations[f"{A}drift-policy"] == "report"
            assert annotations.keys().isdisjoint((f"{A}timeout", "example.com/note"))
        assert f"{A}created-id" in await platform.annotations("VPC", "shop")
        assert await platform.system.calls(method="DELETE") == []


async def test_a_description_that_was_set_by_hand_outlasts_a_reapply_of_its_crd() -> None:
    crd = ("CustomResourceDefinition", "widgets.things.example")
    async with running_both() as platform:
        await platform.deploy(crd_manifest("things.example"))
        await platform.annotate(*crd, {KIND_DESCRIPTION: "{}"})
        await platform.reapply()
        assert KIND_DESCRIPTION in await platform.annotations(*crd)


async def test_the_crds_of_an_older_release_are_described_too() -> None:
    async with running_both() as platform:
        for plural in ("projects", "blockstorages"):
            await platform.annotate("CustomResourceDefinition", f"{plural}.arubacloud.com", {KIND_DESCRIPTION: None})
        await platform.deploy(PROJECT, disk())
        await platform.annotate("BlockStorage", "data", PROTECTED)
        await platform.reapply()
        assert "BlockStorage default/data is protected" in await platform.blocked_deletion()


async def test_an_invalid_description_stops_the_component_until_it_is_corrected() -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk())
        crd = ("CustomResourceDefinition", "blockstorages.arubacloud.com")
        await platform.annotate(*crd, {KIND_DESCRIPTION: '{"date": true}'})
        assert "date: Extra inputs are not permitted" in await platform.blocked_deletion()
        await platform.annotate(*crd, {KIND_DESCRIPTION: "{}"})
        await platform.user.until_gone("Component", "app", within=900)


# Kept objects


@pytest.mark.parametrize(
    ("manifests", "left"),
    [
        ((PROJECT, disk("data", KEEP), disk("other")), ["BlockStorage", "Project"]),
        ((PROJECT, disk("data", {f"{A}delete-policy": "orphan"}), disk("other")), ["BlockStorage", "Project"]),
        ((*NETWORK, rule(), dbaas({"helm.sh/resource-policy": "keep"}), database(), disk()), WITH_DATABASE),
        ((*NETWORK, rule(), dbaas(), database(KEEP), disk()), WITH_DATABASE),
        ((cloud_manifest("Project", "shop", {f"{A}delete-policy": "orphan"}), disk()), ["BlockStorage", "Project"]),
        (
            (cloud_manifest("Project", "shop", {f"{A}delete-policy": "orphan", DELETE_ORDER: "1"}), disk()),
            ["BlockStorage", "Project"],
        ),
    ],
    ids=["disk", "resource of a disk", "server", "database", "resource of the project", "the same in a later wave"],
)
async def test_what_is_kept_keeps_what_it_needs_and_contains(manifests: tuple[str, ...], left: list[str]) -> None:
    async with running_both() as platform:
        await platform.deploy(*manifests)
        await platform.remove()
        await platform.assert_untouched(left)


async def test_a_database_in_the_server_of_another_component_goes_with_that_server() -> None:
    async with running_both() as platform:
        await platform.deploy(*NETWORK, rule(), dbaas(), name="base")
        second = cloud_manifest("DBaaSDatabase", "test", {DELETE_POLICY: "delete"}, dbaasReference="shop", name="test")
        await platform.deploy(database(), second)
        await platform.remove()
        await platform.assert_untouched(WITH_DATABASE)
        assert OWNER_ID not in await platform.annotations("DBaaSDatabase", "shop")
        assert "DBaaSDatabase default/shop is kept for DBaaS default/shop" in str(await platform.system.events())
        await platform.remove("base")
        assert await platform.cloud_kinds() == []


async def test_what_waits_for_a_confirmation_holds_back_what_it_needs() -> None:
    async with running_both() as platform:
        await platform.deploy(*NETWORK, rule(), dbaas(), database())
        await platform.annotate("Component", "app", {PRUNE: "confirm-data"})
        await platform.deploy(PROJECT)
        await platform.assert_untouched(WITH_DATABASE)
        await platform.annotate("Component", "app", {CONFIRM: advised_confirmation(await platform.user.status())})
        await platform.user.until_gone("VPC", "shop", within=600)


# Obstacles


@pytest.mark.parametrize("where", ["object", "namespace", "setting", "suspended", "hook", "child"])
async def test_a_deletion_that_cannot_finish_stops_before_its_first_write(where: str) -> None:
    environ = {"ARUBA_DELETION_PROTECTION": "true"} if where == "setting" else {}
    annotations = PROTECTED if where in ("object", "hook", "child") else {}
    manifests = (*NETWORK, rule(), config_map("first"), disk("data", annotations))
    async with running_both(environ=environ) as platform:
        if where == "hook":
            files = {f"templates/{number}.yaml": text for number, text in enumerate(manifests)}
            hook = yaml.safe_load(job("cleanup"))
            hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-delete"}
            files |= {
                "Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
                "templates/hook.yaml": yaml.dump(hook),
            }
            await platform.user.deploy_files(files)
            await platform.user.until_status("Ready", within=600)
        elif where == "child":
            child = blueprint("child", manifests[-1]), component("child")
            await platform.deploy(*manifests[:-1], *map(yaml.safe_dump, child))
        else:
            await platform.deploy(*manifests)
        await platform.annotate("Namespace", "default", PROTECTED if where == "namespace" else {})
        await platform.annotate("BlockStorage", "data", {f"{A}suspend": "true"} if where == "suspended" else {})
        assert "BlockStorage default/data is p" in await platform.blocked_deletion()
        assert await platform.user.get("ConfigMap", "first")
        assert not await platform.user.get("Job", "cleanup")


async def test_a_parent_deletes_the_cloud_objects_of_its_child_and_two_components_go_together() -> None:
    async with running_both() as platform:
        child = blueprint("child", disk()), component("child")
        await platform.deploy(PROJECT, *map(yaml.safe_dump, child))
        await platform.deploy(disk("other"), name="second")
        await platform.remove("app", "second")
        assert await platform.cloud_kinds() == []


@pytest.mark.parametrize("between", ["snapshot", "key", "copy"])
async def test_two_components_that_need_each_other_stop_together_and_go_together(between: str) -> None:
    """The first has the Project, the second a part of it, and that part is needed by an object in the Project."""
    first, second = {
        "snapshot": ((cloud_manifest("Snapshot", volumeReference="data"),), (disk(),)),
        "key": (
            (cloud_manifest("KMSKey", kmsReference="data", algorithm="Aes"),),
            (cloud_manifest("KMS", "data", projectReference="shop"),),
        ),
        "copy": ((), (disk(), schedule())),
    }[between]
    kind = "KMS" if between == "key" else "BlockStorage"
    async with running_both() as platform:
        await platform.deploy(PROJECT)
        await platform.deploy(*second, name="second")
        await platform.deploy(PROJECT, *first)
        if between == "copy":
            await make_copies(platform, 1)
        await platform.annotate(kind, "data", PROTECTED)
        await platform.blocked_deletion("second")
        await platform.blocked_deletion()
        await platform.annotate(kind, "data", dict.fromkeys(PROTECTED))
        for name in ("app", "second"):
            await platform.user.until_gone("Component", name, within=600)
        assert await platform.cloud_kinds() == []


async def test_an_orphaned_project_does_not_wait_for_another_component() -> None:
    async with running_both() as platform:
        await platform.deploy(ORPHANED_PROJECT, disk())
        await platform.deploy(disk("other"), config_map("slow", delete_order=-1), name="second")
        await platform.user.patch("ConfigMap", "slow", {"metadata": {"finalizers": ["example.com/slow"]}})
        await platform.user.delete("Component", "second")
        await platform.user.until_state("Deleting", "second")
        await platform.user.delete("Component", "app")
        await platform.assert_untouched(["BlockStorage", "BlockStorage", "Project"])


async def test_a_suspended_object_stops_a_deletion_also_if_it_was_adopted() -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT)
        project = (await platform.system.status("Project", "shop"))["resourceID"]
        body = {"kind": "BlockStorage", "name": "data", "projectId": project, "properties": {"dataCenter": "ITBG-1"}}
        made = await platform.system.admin("POST", "resources", body)
        await platform.deploy(PROJECT, disk("data", {f"{A}resource-id": made["id"]}))
        await platform.annotate("BlockStorage", "data", {f"{A}suspend": "true"})
        await platform.blocked_deletion()


async def test_what_an_orphaned_disk_needs_is_recorded_before_the_disk_is_deleted(monkeypatch) -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk("data", {f"{A}delete-policy": "orphan"}))
        store, recorded = platform.system.kubernetes._store, []

        def put(table: str, obj: dict, put=store.put) -> dict:
            if obj["kind"] == "BlockStorage" and "deletionTimestamp" in obj["metadata"] and not recorded:
                [app] = store.objects("components.core.cs.sap.com")
                recorded.extend(item.get("keptFor") for item in app["status"]["inventory"])
            return put(table, obj)

        monkeypatch.setattr(store, "put", put)
        await platform.remove()
        assert "BlockStorage default/data" in recorded


async def test_an_orphaned_project_that_is_kept_keeps_its_other_disks() -> None:
    async with running_both() as platform:
        await platform.deploy(ORPHANED_PROJECT, disk("data", KEEP), disk("other"))
        await platform.remove()
        await platform.assert_untouched(["BlockStorage", "BlockStorage", "Project"])


async def test_a_blocked_pruning_deletes_nothing_and_a_revert_cancels_it() -> None:
    async with running_both() as platform:
        everything = (*NETWORK, rule(), dbaas(PROTECTED), database())
        await platform.deploy(*everything)
        for remaining, cause in (
            (NETWORK, "DBaaS default/shop is protected"),
            (everything[:-1], "DBaaSDatabase default/shop is the data of DBaaS default/shop"),
            (everything[1:], "which is in the manifests, still needs Project default/shop"),
        ):
            assert cause in await platform.deploy(*remaining, state="Error")
            await platform.assert_untouched(WITH_DATABASE)
            await platform.deploy(*everything)


async def test_a_moved_disk_keeps_the_project_of_its_former_component() -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk(), disk("other"))
        await platform.deploy(PROJECT, disk("data", {MOVED: "true"}), disk("other"))
        await platform.deploy(disk(), name="second")
        assert "BlockStorage default/data of Component default/second still needs" in await platform.blocked_deletion()
        await platform.annotate("Component", "app", {CONFIRM: advised_confirmation(await platform.user.status())})
        await platform.user.until_gone("Component", "app", within=600)
        await platform.assert_untouched(["BlockStorage", "Project"])


async def test_copies_block_the_deletion_of_their_source_but_not_that_of_the_project() -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk(), schedule())
        await make_copies(platform, 1)
        assert "which belongs to no Component, still needs BlockStorage" in await platform.deploy(
            PROJECT, state="Error"
        )
        assert await platform.user.get("BackupSchedule", "nightly")
        await platform.remove()
        assert await platform.cloud_kinds() == []


async def test_a_reference_from_another_namespace_blocks_only_with_the_id_of_its_target() -> None:
    async with running_both(environ={"ARUBA_REFERENCE_POLICY": "granted"}) as platform:
        await platform.deploy(PROJECT)
        stranger = yaml.safe_load(disk("theirs", PROTECTED))
        stranger["metadata"]["namespace"] = "other"
        stranger["spec"]["projectReference"]["namespace"] = "default"
        await platform.user.apply(manifest("Namespace", "other"), stranger)
        await platform.remove()


async def allow_team(platform: PlatformTeam, resources: str) -> None:
    granted = rbac.rule(resources, "*", "arubacloud.com"), rbac.rule("events")
    await platform.user.apply(rbac.role("team", "default", *granted), rbac.binding("team", "default"))


@pytest.mark.parametrize("how", ["deletion", "pruning"])
async def test_a_database_stays_in_a_server_that_its_account_cannot_see(how: str) -> None:
    async with running_both() as platform:
        await allow_team(platform, "dbaasdatabases")
        await platform.deploy(*NETWORK, rule(), dbaas(), name="base")
        other = cloud_manifest("DBaaSDatabase", "test", {DELETE_POLICY: "delete"}, dbaasReference="shop", name="test")
        await platform.deploy(database(), other, serviceAccountName="team")
        await (platform.remove() if how == "deletion" else platform.deploy(other, serviceAccountName="team"))
        await platform.assert_untouched(sorted(WITH_DATABASE + ["DBaaSDatabase"] * (how == "pruning")))


@pytest.mark.parametrize("has_proof", [True, False])
async def test_a_project_stays_for_a_disk_in_a_namespace_that_its_account_cannot_see(has_proof: bool) -> None:
    async with running_both() as platform:
        await allow_team(platform, "projects")
        await platform.deploy(PROJECT, serviceAccountName="team")
        theirs = yaml.safe_load(disk("theirs", KEEP))
        theirs["metadata"]["namespace"] = "other"
        theirs["spec"]["projectReference"]["namespace"] = "default"
        await platform.deploy(manifest("Namespace", "other"), yaml.safe_dump(theirs), name="second")
        if not has_proof:
            described = json.dumps({"partOf": [{"field": "spec.projectReference", "kind": "Project"}]})
            await platform.annotate(*DISK_CRD, {KIND_DESCRIPTION: described})
        await platform.remove()
        await platform.assert_untouched(["BlockStorage", "Project"])
        cause = "BlockStorage other/theirs" if has_proof else "a BlockStorage of another Namespace"
        assert f"Project default/shop is kept for {cause}" in str(await platform.system.events())


async def test_an_obstacle_in_another_namespace_is_not_named_without_the_id_of_its_target() -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT)
        described = json.dumps({"uses": [{"field": "spec.projectReference", "kind": "Project"}]})
        await platform.annotate(*DISK_CRD, {KIND_DESCRIPTION: described})
        theirs = yaml.safe_load(disk("theirs"))
        theirs["metadata"]["namespace"] = "other"
        theirs["spec"]["projectReference"]["namespace"] = "default"
        await platform.user.apply(manifest("Namespace", "other"), theirs)
        await asyncio.sleep(60)
        assert "BlockStorage of another Namespace still needs Project" in await platform.blocked_deletion()
        assert "theirs" not in str(await platform.user.status())


@pytest.mark.parametrize(
    ("dropped", "resources", "cause"),
    [
        (cloud_manifest("Project", "second"), "*", "in all Namespaces: Backup.arubacloud.com"),
        (database(), "dbaasdatabases", "is the data of DBaaS default/shop, which may be kept"),
    ],
    ids=["parts", "parent"],
)
async def test_what_nobody_may_read_is_an_obstacle(dropped: str, resources: str, cause: str) -> None:
    async with running_both() as platform:
        await allow_team(platform, resources)
        await platform.deploy(*NETWORK, dbaas(), name="base")
        await platform.deploy(dropped, serviceAccountName="team")
        with platform.restricted_operator():
            assert cause in await platform.blocked_deletion()
        await platform.user.until_gone("Component", "app", within=900)


async def test_a_namespace_with_a_protected_object_is_kept() -> None:
    async with running_both() as platform:
        await platform.deploy(manifest("Namespace", "team"))
        by_hand = yaml.safe_load(cloud_manifest("Project", "shop", PROTECTED))
        by_hand["metadata"]["namespace"] = "team"
        await platform.user.apply(by_hand)
        await platform.remove()
        assert "deletionTimestamp" not in (await platform.user.live("Namespace", "team"))["metadata"]


async def test_a_used_object_is_updated_instead_of_being_re_created() -> None:
    async with running_both() as platform:
        await platform.deploy(*NETWORK, BOOT, server(), updatePolicy="Recreate")
        tagged = cloud_manifest("SecurityGroup", vpcReference="shop", tags=["tagged"])
        await platform.deploy(*NETWORK[:-1], tagged, BOOT, server(), updatePolicy="Recreate")
        assert await platform.system.calls(method="DELETE") == []


async def test_the_message_names_a_dropped_server_that_keeps_its_successor_waiting() -> None:
    async with running_both() as platform:
        await platform.deploy(*NETWORK, BOOT, server())
        await platform.deploy(*NETWORK, BOOT, server("renamed"), state="Processing")
        await platform.user.until_status("Processing", f"annotation {A}moved-from=shop")


# Rollbacks


async def test_a_rollback_destroys_and_replaces_nothing() -> None:
    async with running_both() as platform:
        await platform.deploy(*NETWORK, rule(80), BOOT, server(), disk(), schedule(1), **HISTORY)
        attached = {"dataVolumeReferences": [{"name": "data"}], "flavorName": "CSO4A8", "resizePolicy": "Replace"}
        added = cloud_manifest("SecurityGroup", "second", vpcReference="shop")
        later = (rule(443), BOOT, server(**attached), disk("data", PROTECTED, sizeGB=40), schedule(14), added)
        await platform.deploy(*NETWORK, *later, **HISTORY)
        await make_copies(platform, 3)
        since = len(await platform.system.calls())
        message = await platform.roll_back()
        assert "BackupSchedule default/nightly keeps spec.keep (14)" in message
        assert "before they are pruned: SecurityGroup default/second" in message
        await platform.reapply("Pending")
        assert await platform.system.writes(since) == []
        assert PROTECTED.items() <= (await platform.annotations("BlockStorage", "data")).items()


@pytest.mark.parametrize("names", ["ab", "abc"])
async def test_a_rollback_keeps_the_new_name_of_a_renamed_object(names: str) -> None:
    async with running_both() as platform:
        for old, new in zip(("", *names), names, strict=False):
            annotations = PROTECTED | ({f"{A}moved-from": f"disk-{old}"} if old else {})
            snapshot = cloud_manifest("Snapshot", volumeReference=f"disk-{new}")
            await platform.deploy(PROJECT, disk(f"disk-{new}", annotations), snapshot, **HISTORY)
        assert f"disk-{names[-1]} keeps its name instead of disk-a" in await platform.roll_back()
        await platform.assert_untouched(["BlockStorage", "Project", "Snapshot"])
        assert len(await platform.system.list("BlockStorage")) == 1


async def test_a_rollback_prunes_the_old_object_of_a_rename_also_if_it_was_adopted() -> None:
    async with running_both() as platform:
        await platform.user.apply(PROJECT, disk())
        await platform.deploy(PROJECT, disk(), **HISTORY)
        renamed = disk("new", {f"{A}moved-from": "data"})
        await platform.deploy(PROJECT, renamed, deployment("broken"), state="Processing", **HISTORY)
        await platform.roll_back()
        assert [obj["metadata"]["name"] for obj in await platform.system.list("BlockStorage")] == ["new"]


async def test_a_rollback_keeps_the_object_that_has_the_cloud_name_of_an_older_one() -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk(), **HISTORY)
        await platform.deploy(PROJECT, **HISTORY)
        await platform.deploy(PROJECT, disk("other", {f"{A}resource-name": "data"}), **HISTORY)
        assert "default/other keeps its name instead of data" in await platform.roll_back()


async def test_an_automatic_rollback_undoes_what_has_failed_and_keeps_what_has_not() -> None:
    spec = {"rollback": {"history": 5}, "timeout": "2m"}
    async with running_both() as platform:
        await platform.deploy(*NETWORK, rule(80), disk("older"), **spec)
        renamed = disk("newer", {f"{A}moved-from": "older"}, sizeGB=40)
        await platform.deploy(*NETWORK, rule(70000), renamed, state="Error/RolledBack", **spec)
        await platform.assert_untouched(["BlockStorage", "Project", "SecurityGroup", "SecurityRule", "Subnet", "VPC"])
        assert [obj["spec"]["sizeGB"] for obj in await platform.system.list("BlockStorage")] == [40]
        assert str((await platform.user.live("SecurityRule", "shop"))["spec"]["port"]) == "80"


async def test_a_rollback_keeps_a_password_that_the_cloud_has_also_in_the_secret_of_the_application() -> None:
    async with running_both() as platform:
        for value in ("Old-example-12!", "New-example-34!"):
            await platform.deploy(*NETWORK, dbaas(), *password(value), **HISTORY)
        await asyncio.sleep(120)
        since = len(await platform.system.calls())
        message = await platform.roll_back()
        assert ("Secret default/app keeps the present password in url" in message, "example-" in message) == (
            True,
            False,
        )
        data = {key: b64decode(text) for key, text in (await platform.user.live("Secret", "app"))["data"].items()}
        assert data == {"url": b"mysql://shop:New-example-34!@db", "note": b"Old"}
        assert await platform.system.writes(since) == []


@pytest.mark.parametrize("where", ["manifest", "BlockStorage", "Namespace"])
async def test_a_rollback_adopts_the_resource_that_the_upgrade_has_orphaned(where: str) -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk("data", ORPHANED if where == "manifest" else {}), **HISTORY)
        if where != "manifest":
            await platform.annotate(where, "default" if where == "Namespace" else "data", ORPHANED)
        await platform.deploy(PROJECT, **HISTORY)
        await platform.roll_back()
        (resource,) = await platform.system.resources("BlockStorage")
        assert (await platform.system.status("BlockStorage", "data"))["resourceID"] == resource["id"]
        assert "leftResources" not in await platform.user.status()


@pytest.mark.parametrize("how", ["rename", "adoption"])
async def test_a_rollback_skips_an_object_whose_resource_another_component_has(how: str) -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk("data", ORPHANED if how == "adoption" else {}), **HISTORY)
        held = (await platform.system.status("BlockStorage", "data"))["resourceID"]
        if how == "rename":
            await platform.deploy(disk("new", {f"{A}moved-from": "data"}), name="second")
        await platform.deploy(PROJECT, **HISTORY)
        adopting = {f"{A}resource-id": held, f"{A}adoption-policy": "always"}
        await platform.deploy(disk("new", adopting if how == "adoption" else {}), name="second")
        assert "because BlockStorage default/new has its resource now" in await platform.roll_back()
        assert [obj["status"]["resourceID"] for obj in await platform.system.list("BlockStorage")] == [held]


async def test_a_rollback_does_not_repeat_a_restore() -> None:
    async with running_both() as platform:
        backup = cloud_manifest("Backup", volumeReference="data")
        await platform.deploy(PROJECT, disk(), backup, **HISTORY)
        restore = cloud_manifest("VolumeRestore", "again", backupReference="shop", volumeReference="data")
        await platform.deploy(PROJECT, disk("data", {f"{A}allow-restore": "again"}), backup, restore, **HISTORY)
        await platform.deploy(PROJECT, disk(), backup, **HISTORY)
        since = len(await platform.system.calls())
        assert "VolumeRestore default/again is not created again" in await platform.roll_back(2)
        assert await platform.system.writes(since) == []
        assert f"{A}allow-restore" not in await platform.annotations("BlockStorage", "data")


async def test_a_rollback_does_not_bring_back_a_schedule_that_would_delete_copies() -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk(), schedule(1), **HISTORY)
        await platform.deploy(PROJECT, disk(), schedule(14), **HISTORY)
        await make_copies(platform, 2)
        await platform.deploy(PROJECT, disk(), **HISTORY)
        assert "BackupSchedule default/nightly is not created again" in await platform.roll_back()
        await platform.assert_untouched(["Backup", "Backup", "BlockStorage", "Project"])


async def test_a_failed_backup_blocks_no_upgrade() -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk(), schedule())
        await platform.system.set_quirks(copyFails=True)
        await make_copies(platform, 1)
        assert "has failed" in (await platform.system.status("BackupSchedule", "nightly"))["message"]
        await platform.deploy(PROJECT, disk(), schedule(), config_map("settings"))


@pytest.mark.parametrize("is_pruned", [True, False])
async def test_a_rollback_keeps_the_new_name_of_a_schedule(is_pruned: bool) -> None:
    renamed = yaml.safe_load(schedule())
    renamed["metadata"] = {"name": "daily", "annotations": {f"{A}moved-from": "nightly"}}
    unready = cloud_manifest("VPC", projectReference="missing")
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk(), schedule(), **HISTORY)
        await make_copies(platform, 1)
        others = () if is_pruned else (unready,)
        state = "Ready" if is_pruned else "Processing"
        await platform.deploy(PROJECT, disk(), json.dumps(renamed), *others, state=state, **HISTORY)
        await asyncio.sleep(30)
        await platform.roll_back()
        assert (await platform.system.status("BackupSchedule", "daily"))["copies"] == 1


async def test_a_rollback_skips_a_job_whose_time_has_passed() -> None:
    async with running_both(kinds=("ScheduledJob", "CloudServer")) as platform:
        at = format_time(platform.user.clock.now() + timedelta(minutes=20))
        once = cloud_manifest("ScheduledJob", serverReference="shop", action="PowerOff", at=at)
        await platform.deploy(*NETWORK, BOOT, server(), once, **HISTORY)
        await platform.deploy(*NETWORK, BOOT, server(), **HISTORY)
        await asyncio.sleep(1200)
        assert "is not created again, because the time in spec.at has passed" in await platform.roll_back()


async def test_a_reapply_keeps_a_disk_that_was_grown_by_hand() -> None:
    async with running_both() as platform:
        await platform.deploy(PROJECT, disk())
        await platform.user.patch("BlockStorage", "data", {"spec": {"sizeGB": 40}})
        await asyncio.sleep(30)
        await platform.reapply()
        assert (await platform.system.status("BlockStorage", "data"))["sizeGB"] == 40
