"""Tests that Components with cloud objects lose no cloud data in updates, deletions and rollbacks."""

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
from tests.support.component.app import advised_confirmation, deployment, manifest
from tests.support.component.cloud_objects import (
    BOOT_DISK,  # the bootable BlockStorage `boot`
    KEEP_OBJECT,  # an annotation with which the Component operator keeps an object
    KINDS,  # the kinds that `running_both_operators` starts by default
    NETWORK,  # Project, VPC, Subnet and SecurityGroup, all named `shop`
    PROJECT,
    PROTECTED,  # the annotation deletion-protection of the Aruba operator
    PlatformTeam,  # its `cloud_kinds()` has the kind of each cloud resource, and `assert_cloud_has_only` checks them
    cloud_manifest,
    database,
    dbaas,
    disk,  # a BlockStorage, by default `data` with 20 GB
    running_both_operators,
    schedule,  # the BackupSchedule `nightly` for the disk `data`
    security_rule,
    server,
    user_with_secrets,  # a DBaaSUser, its Secret, and the Secret `app` with the same password
)
from tests.support.component.runs import hook_job, with_helm_annotations
from tests.support.component.user import blueprint, component, config_map, crd_manifest
from tests.support.rendering import chart

ARUBA = "arubacloud.com/"
HISTORY = {"rollback": {"history": 5, "automatic": False}}  # spec fields that allow rollbacks, but only on request
DATABASE_KINDS = ["DBaaS", "DBaaSDatabase", "Project", "SecurityGroup", "SecurityRule", "Subnet", "VPC"]
"""The cloud resources of a database with its DBaaS and network."""
ORPHANED = {f"{ARUBA}delete-policy": "orphan"}  # the cloud resource outlasts its object
ORPHANED_PROJECT = cloud_manifest("Project", "shop", ORPHANED)
ONLY_DISKS = ("BlockStorage",)
"""Kinds for tests with only Projects and disks. Each further kind costs a list in each pass of a deletion."""
DISK_CRD = ("CustomResourceDefinition", "blockstorages.arubacloud.com")
pytestmark = pytest.mark.sweep


def disk_in_other_namespace(annotations: dict[str, str]) -> dict:
    """Returns a disk in the Namespace `other` that refers to the Project in `default`."""
    item = yaml.safe_load(disk("theirs", annotations))
    item["metadata"]["namespace"], item["spec"]["projectReference"]["namespace"] = "other", "default"
    return item


async def make_backups(platform: PlatformTeam, count: int) -> None:
    """Makes the BackupSchedule `nightly` run `count` times."""
    for number in range(count):  # each new value of the annotation run-at starts a backup
        await platform.annotate("BackupSchedule", "nightly", {f"{ARUBA}run-at": str(number)})
        await asyncio.sleep(90)  # time for the backup to finish
    assert len(await platform.system.resources("Backup")) == count


# Annotations that users set


@pytest.mark.parametrize("policy", ["SsaOverride", "Replace", "Recreate", "drift"])  # or the annotation drift=correct
async def test_no_update_removes_an_annotation_of_the_cloud_operator_that_the_manifests_did_not_set(
    policy: str,
) -> None:
    def manifests(tag: str, annotations: dict[str, str]) -> tuple[str, ...]:
        vpc = cloud_manifest("VPC", "shop", annotations, projectReference="shop", tags=[tag])
        return PROJECT, vpc, manifest("Namespace", "team")

    by_hand = {f"{ARUBA}drift-policy": "report", "example.com/note": "by hand"}
    async with running_both_operators() as platform:
        spec = {} if policy == "drift" else {"updatePolicy": policy}
        await platform.deploy(*manifests("first", {f"{ARUBA}timeout": "1h"}), **spec)
        await platform.annotate("Component", "app", {DRIFT: "correct" if policy == "drift" else None})
        await platform.annotate("VPC", "shop", by_hand)
        await platform.annotate("Namespace", "team", by_hand)
        await platform.reapply()  # sets the annotation reconcile-at, and waits for Ready
        await platform.deploy(*manifests("second", {}), **spec)
        for annotations in (await platform.annotations("VPC", "shop"), await platform.annotations("Namespace", "team")):
            assert annotations[f"{ARUBA}drift-policy"] == "report"
            assert annotations.keys().isdisjoint((f"{ARUBA}timeout", "example.com/note"))
        assert f"{ARUBA}created-id" in await platform.annotations("VPC", "shop")  # the Aruba operator's own record
        assert await platform.system.calls(method="DELETE") == []


async def test_a_kind_description_that_was_set_by_hand_outlasts_a_reapply_of_its_crd() -> None:
    crd = ("CustomResourceDefinition", "widgets.things.example")
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(crd_manifest("things.example"))
        await platform.annotate(*crd, {KIND_DESCRIPTION: "{}"})
        await platform.reapply()
        assert KIND_DESCRIPTION in await platform.annotations(*crd)


async def test_a_protected_disk_blocks_a_deletion_also_if_the_crds_have_no_kind_description() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        for plural in ("projects", "blockstorages"):
            await platform.annotate("CustomResourceDefinition", f"{plural}.arubacloud.com", {KIND_DESCRIPTION: None})
        await platform.deploy(PROJECT, disk())
        await platform.annotate("BlockStorage", "data", PROTECTED)
        await platform.reapply()
        # `blocked_deletion` deletes the Component, waits for DeletionBlocked, and returns the message.
        assert "BlockStorage default/data is protected" in await platform.blocked_deletion()


async def test_an_invalid_kind_description_blocks_a_deletion_until_it_is_corrected() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk())
        await platform.annotate(*DISK_CRD, {KIND_DESCRIPTION: '{"date": true}'})  # a misspelling of `data`
        assert "date: Extra inputs are not permitted" in await platform.blocked_deletion()
        await platform.annotate(*DISK_CRD, {KIND_DESCRIPTION: "{}"})
        await platform.user.until_gone("Component", "app", within=900)


# Kept objects


@pytest.mark.parametrize(
    ("manifests", "remaining"),
    [
        ((PROJECT, disk("data", KEEP_OBJECT), disk("other")), ["BlockStorage", "Project"]),
        ((PROJECT, disk("data", ORPHANED), disk("other")), ["BlockStorage", "Project"]),
        ((*NETWORK, security_rule(), dbaas({"helm.sh/resource-policy": "keep"}), database(), disk()), DATABASE_KINDS),
        ((*NETWORK, security_rule(), dbaas(), database(KEEP_OBJECT), disk()), DATABASE_KINDS),
        ((ORPHANED_PROJECT, disk()), ["BlockStorage", "Project"]),
        ((cloud_manifest("Project", "shop", ORPHANED | {DELETE_ORDER: "1"}), disk()), ["BlockStorage", "Project"]),
    ],
    ids=["kept disk", "orphaned disk", "kept DBaaS", "kept database", "orphaned Project", "the same in a later wave"],
)
async def test_a_kept_object_keeps_the_objects_that_it_needs_and_contains(
    manifests: tuple[str, ...], remaining: list[str]
) -> None:
    async with running_both_operators() as platform:
        await platform.deploy(*manifests)
        await platform.remove()  # deletes the Component `app`, and waits until it is gone
        await platform.assert_cloud_has_only(remaining)


async def test_a_database_in_the_dbaas_of_another_component_is_deleted_with_that_dbaas() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK, security_rule(), dbaas(), name="base")
        second = cloud_manifest("DBaaSDatabase", "test", {DELETE_POLICY: "delete"}, dbaasReference="shop", name="test")
        await platform.deploy(database(), second)
        await platform.remove()
        await platform.assert_cloud_has_only(DATABASE_KINDS)
        assert OWNER_ID not in await platform.annotations("DBaaSDatabase", "shop")
        assert "DBaaSDatabase default/shop is kept for DBaaS default/shop" in str(await platform.system.events())
        await platform.remove("base")
        assert await platform.cloud_kinds() == []


async def test_an_object_that_waits_for_a_confirmation_keeps_the_objects_that_it_needs() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK, security_rule(), dbaas(), database())
        await platform.annotate("Component", "app", {PRUNE: "confirm-data"})  # pruning data needs a confirmation
        await platform.deploy(PROJECT)
        await platform.assert_cloud_has_only(DATABASE_KINDS)
        # The status advises the value of the annotation `confirm` that allows this step.
        await platform.annotate("Component", "app", {CONFIRM: advised_confirmation(await platform.user.status())})
        await platform.user.until_gone("VPC", "shop", within=600)


# Blocked deletions


@pytest.mark.parametrize("where", ["object", "namespace", "setting", "suspended", "with Helm hook", "child Component"])
async def test_a_deletion_that_cannot_finish_stops_before_its_first_write(where: str) -> None:
    environ = {"ARUBA_DELETION_PROTECTION": "true"} if where == "setting" else {}
    annotations = PROTECTED if where in ("object", "with Helm hook", "child Component") else {}
    manifests = (*NETWORK[:2], config_map("first"), disk("data", annotations))  # NETWORK[:2] is Project and VPC
    async with running_both_operators(environ=environ, kinds=("VPC", "BlockStorage")) as platform:
        if where == "with Helm hook":
            await platform.user.deploy_files(chart(all="---\n".join(manifests), hook=hook_job("cleanup", "pre-delete")))
            await platform.user.until_status("Ready", within=600)
        elif where == "child Component":
            child = blueprint("child", manifests[-1]), component("child")
            await platform.deploy(*manifests[:-1], *map(yaml.safe_dump, child))
        else:
            await platform.deploy(*manifests)
        await platform.annotate("Namespace", "default", PROTECTED if where == "namespace" else {})
        await platform.annotate("BlockStorage", "data", {f"{ARUBA}suspend": "true"} if where == "suspended" else {})
        cause = "paused" if where == "suspended" else "protected"
        assert f"BlockStorage default/data is {cause}" in await platform.blocked_deletion()
        assert await platform.user.get("ConfigMap", "first")
        assert not await platform.user.get("Job", "cleanup")


async def test_a_component_with_a_child_component_is_deleted_together_with_another_user_of_its_project() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        child = blueprint("child", disk()), component("child")
        await platform.deploy(PROJECT, *map(yaml.safe_dump, child))
        await platform.deploy(disk("other"), name="second")
        await platform.remove("app", "second")
        assert await platform.cloud_kinds() == []


@pytest.mark.parametrize("link", ["snapshot", "key", "backup"])
async def test_two_components_that_need_each_other_are_blocked_together_and_deleted_together(link: str) -> None:
    """`app` has the Project. `second` has a disk or KMS in that Project, which a snapshot, key or backup needs."""
    of_app, of_second = {
        "snapshot": ((cloud_manifest("Snapshot", volumeReference="data"),), (disk(),)),
        "key": (
            (cloud_manifest("KMSKey", kmsReference="data", algorithm="Aes"),),
            (cloud_manifest("KMS", "data", projectReference="shop"),),
        ),
        "backup": ((), (disk(), schedule())),
    }[link]
    kind = "KMS" if link == "key" else "BlockStorage"
    async with running_both_operators(
        kinds={"key": ("KMSKey",), "snapshot": ("Snapshot",), "backup": KINDS}[link]
    ) as platform:
        await platform.deploy(PROJECT)
        await platform.deploy(*of_second, name="second")
        await platform.deploy(PROJECT, *of_app)
        if link == "backup":
            await make_backups(platform, count=1)
        await platform.annotate(kind, "data", PROTECTED)
        await platform.blocked_deletion("second")
        await platform.blocked_deletion()
        await platform.annotate(kind, "data", dict.fromkeys(PROTECTED))  # removes the protection
        for name in ("app", "second"):
            await platform.user.until_gone("Component", name, within=600)
        assert await platform.cloud_kinds() == []


async def test_an_orphaned_project_does_not_wait_for_another_component() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(ORPHANED_PROJECT, disk())
        await platform.deploy(disk("other"), config_map("slow", delete_order=-1), name="second")
        await platform.user.patch("ConfigMap", "slow", {"metadata": {"finalizers": ["example.com/slow"]}})
        await platform.user.delete("Component", "second")
        await platform.user.until_state("Deleting", "second")
        await platform.user.delete("Component", "app")
        await platform.assert_cloud_has_only(["BlockStorage", "BlockStorage", "Project"])


async def test_a_suspended_object_stops_a_deletion_also_if_it_was_adopted() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT)
        project = (await platform.system.status("Project", "shop"))["resourceID"]
        body = {"kind": "BlockStorage", "name": "data", "projectId": project, "properties": {"dataCenter": "ITBG-1"}}
        resource = await platform.system.admin("POST", "resources", body)
        await platform.deploy(PROJECT, disk("data", {f"{ARUBA}resource-id": resource["id"]}))
        await platform.annotate("BlockStorage", "data", {f"{ARUBA}suspend": "true"})
        await platform.blocked_deletion()


async def test_the_inventory_marks_objects_as_kept_for_an_orphaned_disk_before_the_disk_is_deleted(monkeypatch) -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk("data", ORPHANED))
        api_store, recorded = platform.system.kubernetes._store, []  # the storage of the simulated API server

        def put(table: str, obj: dict, put=api_store.put) -> dict:
            # In an inventory entry, `keptFor` names the object because of which the dependent is kept.
            if obj["kind"] == "BlockStorage" and "deletionTimestamp" in obj["metadata"] and not recorded:
                [app] = api_store.objects("components.core.cs.sap.com")
                recorded.extend(item.get("keptFor") for item in app["status"]["inventory"])
            return put(table, obj)

        monkeypatch.setattr(api_store, "put", put)
        await platform.remove()
        assert "BlockStorage default/data" in recorded


async def test_an_orphaned_project_that_is_kept_keeps_its_other_disks() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(ORPHANED_PROJECT, disk("data", KEEP_OBJECT), disk("other"))
        await platform.remove()
        await platform.assert_cloud_has_only(["BlockStorage", "BlockStorage", "Project"])


async def test_a_blocked_pruning_deletes_nothing_and_a_revert_cancels_it() -> None:
    async with running_both_operators() as platform:
        everything = (*NETWORK, security_rule(), dbaas(PROTECTED), database())
        await platform.deploy(*everything)
        for remaining, cause in (
            (NETWORK, "DBaaS default/shop is protected"),
            (everything[:-1], "DBaaSDatabase default/shop is the data of DBaaS default/shop"),
            (everything[1:], "which is in the manifests, still needs Project default/shop"),
        ):
            assert cause in await platform.deploy(*remaining, state="Error")
            await platform.assert_cloud_has_only(DATABASE_KINDS)
            await platform.deploy(*everything)


async def test_a_moved_disk_keeps_the_project_of_its_former_component() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk(), disk("other"))
        await platform.deploy(PROJECT, disk("data", {MOVED: "true"}), disk("other"))  # `app` gives the disk up
        await platform.deploy(disk(), name="second")
        assert "BlockStorage default/data of Component default/second still needs" in await platform.blocked_deletion()
        await platform.annotate("Component", "app", {CONFIRM: advised_confirmation(await platform.user.status())})
        await platform.user.until_gone("Component", "app", within=600)
        await platform.assert_cloud_has_only(["BlockStorage", "Project"])


async def test_scheduled_backups_block_the_pruning_of_their_disk_but_not_the_deletion_of_the_project() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk(), schedule())
        await make_backups(platform, count=1)
        message = await platform.deploy(PROJECT, state="Error")
        assert "which belongs to no Component, still needs BlockStorage" in message
        assert await platform.user.get("BackupSchedule", "nightly")
        await platform.remove()
        assert await platform.cloud_kinds() == []


async def test_a_reference_from_another_namespace_blocks_only_with_the_id_of_its_target() -> None:
    """The disk is suspended, so it never gets the Project's ID, and does not block its deletion."""
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT)
        foreign_disk = disk_in_other_namespace(PROTECTED | {"arubacloud.com/suspend": "true"})
        await platform.user.apply(manifest("Namespace", "other"), foreign_disk)
        await platform.remove()


async def grant_team_access(platform: PlatformTeam, resources: str) -> None:
    """Gives the ServiceAccount `team` all permissions for these cloud resources in the Namespace `default`."""
    granted = rbac.rule(resources, "*", "arubacloud.com"), rbac.rule("events")
    await platform.user.apply(rbac.role("team", "default", *granted), rbac.binding("team", "default"))


@pytest.mark.parametrize("how", ["deletion", "pruning"])
async def test_a_database_is_kept_in_a_dbaas_that_the_service_account_cannot_see(how: str) -> None:
    async with running_both_operators() as platform:
        await grant_team_access(platform, "dbaasdatabases")
        await platform.deploy(*NETWORK, security_rule(), dbaas(), name="base")
        other = cloud_manifest("DBaaSDatabase", "test", {DELETE_POLICY: "delete"}, dbaasReference="shop", name="test")
        await platform.deploy(database(), other, serviceAccountName="team")
        await (platform.remove() if how == "deletion" else platform.deploy(other, serviceAccountName="team"))
        await platform.assert_cloud_has_only(sorted(DATABASE_KINDS + ["DBaaSDatabase"] * (how == "pruning")))


@pytest.mark.parametrize("has_id_field", [True, False])
async def test_a_project_is_kept_for_a_disk_in_a_namespace_that_its_account_cannot_see(has_id_field: bool) -> None:
    async with running_both_operators() as platform:
        await grant_team_access(platform, "projects")
        await platform.deploy(PROJECT, serviceAccountName="team")
        foreign_disk = disk_in_other_namespace(KEEP_OBJECT)
        await platform.deploy(manifest("Namespace", "other"), yaml.safe_dump(foreign_disk), name="second")
        if not has_id_field:  # a description without `idField`, the field in which a disk has its Project's ID
            description = json.dumps({"partOf": [{"field": "spec.projectReference", "kind": "Project"}]})
            await platform.annotate(*DISK_CRD, {KIND_DESCRIPTION: description})
        await platform.remove()
        await platform.assert_cloud_has_only(["BlockStorage", "Project"])
        cause = "BlockStorage other/theirs" if has_id_field else "a BlockStorage of another Namespace"
        assert f"Project default/shop is kept for {cause}" in str(await platform.system.events())


async def test_objects_of_another_namespace_without_a_resource_do_not_affect_a_deletion() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT)
        await platform.user.apply(manifest("Namespace", "other"), disk_in_other_namespace({f"{ARUBA}mode": "observe"}))
        await asyncio.sleep(60)  # until its status has the ID of the Project
        await platform.remove()


async def test_an_owner_reference_from_another_namespace_does_not_affect_a_deletion() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT)
        uid = (await platform.user.live("Project", "shop"))["metadata"]["uid"]
        foreign = yaml.safe_load(disk("theirs", {f"{ARUBA}deletion-protection": "true"}))
        owner = {"apiVersion": "example.com/v1", "kind": "Unknown", "name": "shop", "uid": uid}
        foreign["metadata"] |= {"namespace": "other", "ownerReferences": [owner]}
        await platform.user.apply(manifest("Namespace", "other"), foreign)
        await platform.remove()
        assert await platform.cloud_kinds() == []


async def test_another_namespace_cannot_redirect_a_reference_with_moved_from() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK, dbaas(), name="server")
        await platform.deploy(database())
        renamed = yaml.safe_load(dbaas())
        renamed["metadata"] = {"name": "store", "annotations": {f"{ARUBA}moved-from": "default/shop"}}
        await platform.deploy(*NETWORK, yaml.safe_dump(renamed), name="server")
        renamed["metadata"]["namespace"] = "other"
        await platform.user.apply(manifest("Namespace", "other"), renamed)
        await platform.remove()
        await platform.assert_cloud_has_only(sorted(set(DATABASE_KINDS) - {"SecurityRule"}))


async def test_a_blocking_object_in_another_namespace_is_not_named_without_the_id_of_its_target() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT)
        description = json.dumps({"uses": [{"field": "spec.projectReference", "kind": "Project"}]})
        await platform.annotate(*DISK_CRD, {KIND_DESCRIPTION: description})
        foreign_disk = disk_in_other_namespace({})
        await platform.user.apply(manifest("Namespace", "other"), foreign_disk)
        await asyncio.sleep(60)
        assert "BlockStorage of another Namespace still needs Project" in await platform.blocked_deletion()
        assert "theirs" not in str(await platform.user.status())


@pytest.mark.parametrize(
    ("dropped", "resources", "cause"),
    [
        (cloud_manifest("Project", "second"), "*", "in all Namespaces: Backup.arubacloud.com"),
        (database(), "dbaasdatabases", "is the data of DBaaS default/shop, which may be kept"),
    ],
    ids=["children of the Project", "DBaaS of the database"],
)
async def test_related_objects_that_cannot_be_read_block_a_deletion(dropped: str, resources: str, cause: str) -> None:
    async with running_both_operators() as platform:
        await grant_team_access(platform, resources)
        await platform.deploy(*NETWORK, dbaas(), name="base")
        await platform.deploy(dropped, serviceAccountName="team")
        with platform.restricted_operator():  # the operator's own account may not read cloud objects
            assert cause in await platform.blocked_deletion()
        await platform.user.until_gone("Component", "app", within=900)


async def test_a_namespace_with_a_protected_object_is_kept() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(manifest("Namespace", "team"))
        by_hand = yaml.safe_load(cloud_manifest("Project", "shop", PROTECTED))
        by_hand["metadata"]["namespace"] = "team"
        await platform.user.apply(by_hand)
        await platform.remove()
        assert "deletionTimestamp" not in (await platform.user.live("Namespace", "team"))["metadata"]


async def test_a_security_group_that_a_server_uses_is_updated_despite_the_policy_recreate() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK, BOOT_DISK, server(), updatePolicy="Recreate")
        tagged = cloud_manifest("SecurityGroup", vpcReference="shop", tags=["tagged"])
        await platform.deploy(*NETWORK[:-1], tagged, BOOT_DISK, server(), updatePolicy="Recreate")
        assert await platform.system.calls(method="DELETE") == []


async def test_a_renamed_server_that_waits_for_the_old_one_gets_the_advice_to_use_moved_from() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK, BOOT_DISK, server())
        await platform.deploy(*NETWORK, BOOT_DISK, server("renamed"), state="Processing")
        await platform.user.until_status("Processing", f"annotation {ARUBA}moved-from=shop")


@pytest.mark.parametrize("annotations", [{}, PROTECTED, ORPHANED], ids=["plain", "protected", "orphaned"])
async def test_one_commit_retires_a_server_and_gives_its_volume_to_another_server(annotations) -> None:
    rest = *NETWORK, BOOT_DISK, disk("second", bootable=True, image="LU22-001"), disk("data")
    with_data = {"dataVolumeReferences": [{"name": "data"}]}
    async with running_both_operators() as platform:
        await platform.deploy(*rest, server(**with_data), server("second", bootVolumeReference="second"))
        await platform.annotate("CloudServer", "shop", annotations)
        heir = server("second", bootVolumeReference="second", **with_data)
        await platform.deploy(*rest, heir, state="Processing" if annotations else "Ready")
        await asyncio.sleep(120)
        old = await platform.user.get("CloudServer", "shop")
        assert bool(old and not old["metadata"].get("deletionTimestamp")) == bool(annotations)
        assert (await platform.cloud_kinds()).count("BlockStorage") == 3


async def test_the_message_begins_with_a_failed_object_and_not_with_those_that_wait_for_it() -> None:
    async with running_both_operators() as platform:
        refused = cloud_manifest("Project", tags=["not:valid"])
        await platform.deploy(refused, *(disk(f"data-{number}") for number in range(8)), state="Processing")
        await asyncio.sleep(60)
        message = await platform.user.until_state("Processing", "app")
        assert message.index("Project default/shop is not ready") < message.index("BlockStorage")


async def test_an_object_that_refers_to_an_earlier_name_of_its_parent_blocks_the_pruning() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT)
        await platform.deploy(disk("data", PROTECTED), name="team")
        for annotation in ("moved-from", "resource-name"):  # the latter sets the name in the cloud
            await platform.deploy(cloud_manifest("Project", "store", {f"{ARUBA}{annotation}": "shop"}))
        assert "BlockStorage default/data of" in await platform.blocked_deletion()


# Rollbacks


async def test_a_rollback_destroys_and_replaces_nothing() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(
            *NETWORK, security_rule(port=80), BOOT_DISK, server(), disk(), schedule(keep=1), **HISTORY
        )
        attached = {"dataVolumeReferences": [{"name": "data"}], "flavorName": "CSO4A8", "resizePolicy": "Replace"}
        added = cloud_manifest("SecurityGroup", "second", vpcReference="shop")
        later = (
            security_rule(port=443),
            BOOT_DISK,
            server(**attached),
            disk("data", PROTECTED, sizeGB=40),
            schedule(keep=14),
            added,
        )
        await platform.deploy(*NETWORK, *later, **HISTORY)
        await make_backups(platform, count=3)
        since = len(await platform.system.calls())
        message = await platform.roll_back()  # to revision 1 by default
        assert "BackupSchedule default/nightly keeps spec.keep (14)" in message
        assert "before they are pruned: SecurityGroup default/second" in message
        await platform.reapply(state="Pending")
        assert await platform.system.writes(since) == []
        assert PROTECTED.items() <= (await platform.annotations("BlockStorage", "data")).items()


@pytest.mark.quick
async def test_a_revert_after_a_rollback_applies_the_values_that_the_rollback_has_kept() -> None:
    async with running_both_operators() as platform:
        first = (*NETWORK, security_rule(port=80), disk())
        await platform.deploy(*first, **HISTORY)
        await platform.deploy(*NETWORK, security_rule(port=443), disk(sizeGB=40), **HISTORY)
        assert "keeps spec.port (443)" in await platform.roll_back()
        await platform.deploy(*first, **HISTORY)
        [rule], [volume] = await platform.system.list("SecurityRule"), await platform.system.list("BlockStorage")
        assert (str(rule["spec"]["port"]), volume["spec"]["sizeGB"]) == ("80", 40)


async def test_the_refused_revert_of_a_grown_disk_names_the_live_size() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk(sizeGB=500))
        message = await platform.deploy(PROJECT, disk(sizeGB=40), state="Error")
        assert "The live value of spec.sizeGB is 500" in message
        assert "Revert the edit" not in message


async def test_an_omitted_size_is_named_only_if_its_default_is_refused() -> None:
    without_size = cloud_manifest("BlockStorage", "data", projectReference="shop")
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, without_size)
        in_other_zone = cloud_manifest("BlockStorage", "data", projectReference="shop", zone="ITBG-2")
        message = await platform.deploy(PROJECT, in_other_zone, state="Error")
        assert ("zone" in message, "The live value" in message) == (True, False)
        await platform.deploy(PROJECT, disk(sizeGB=500))
        assert "The live value of spec.sizeGB is 500" in await platform.deploy(PROJECT, without_size, state="Error")


@pytest.mark.parametrize(("answer", "flavor"), [("works", "DBO4A8"), ("refused", "DBO1A2"), ("ignored", "DBO1A2")])
async def test_a_rollback_keeps_the_flavor_of_a_database_server_unless_its_change_has_failed(answer, flavor) -> None:
    async with running_both_operators() as platform:
        await platform.system.set_quirks(flavorChange=answer)
        await platform.deploy(*NETWORK, dbaas(), **HISTORY)
        await platform.deploy(
            *NETWORK, dbaas(flavor="DBO4A8"), state="Ready" if answer == "works" else "Error", **HISTORY
        )
        await platform.roll_back()
        since = len(await platform.system.calls())
        server = await platform.system.until_reason("DBaaS", "shop", "Available")
        assert server["spec"]["flavorName"] == flavor
        await asyncio.sleep(120)
        assert await platform.system.writes(since) == []


@pytest.mark.parametrize("names", ["ab", "abc"])  # each letter is a successive name of the disk
async def test_a_rollback_keeps_the_new_name_of_a_renamed_object(names: str) -> None:
    async with running_both_operators() as platform:
        for old, new in zip(("", *names), names, strict=False):
            annotations = PROTECTED | ({f"{ARUBA}moved-from": f"disk-{old}"} if old else {})
            snapshot = cloud_manifest("Snapshot", volumeReference=f"disk-{new}")
            await platform.deploy(PROJECT, disk(f"disk-{new}", annotations), snapshot, **HISTORY)
        assert f"disk-{names[-1]} keeps its name instead of disk-a" in await platform.roll_back()
        await platform.assert_cloud_has_only(["BlockStorage", "Project", "Snapshot"])
        assert len(await platform.system.list("BlockStorage")) == 1


async def test_a_rollback_prunes_the_old_object_of_a_rename_also_if_it_was_adopted() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.user.apply(PROJECT, disk())
        await platform.deploy(PROJECT, disk(), **HISTORY)
        renamed = disk("new", {f"{ARUBA}moved-from": "data"})
        await platform.deploy(PROJECT, renamed, deployment("broken"), state="Processing", **HISTORY)
        await platform.roll_back()
        assert [obj["metadata"]["name"] for obj in await platform.system.list("BlockStorage")] == ["new"]


async def test_a_rollback_keeps_the_object_that_has_the_cloud_name_of_an_older_one() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk(), **HISTORY)
        await platform.deploy(PROJECT, **HISTORY)
        await platform.deploy(PROJECT, disk("other", {f"{ARUBA}resource-name": "data"}), **HISTORY)
        assert "default/other keeps its name instead of data" in await platform.roll_back()


async def test_an_automatic_rollback_undoes_what_has_failed_and_keeps_what_has_not() -> None:
    spec = {"rollback": {"history": 5}, "timeout": "2m"}
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK, security_rule(port=80), disk("older"), **spec)
        renamed = disk("newer", {f"{ARUBA}moved-from": "older"}, sizeGB=40)
        invalid_rule = security_rule(port=70000)
        await platform.deploy(*NETWORK, invalid_rule, renamed, state="Error/RolledBack", **spec)
        await platform.assert_cloud_has_only(
            ["BlockStorage", "Project", "SecurityGroup", "SecurityRule", "Subnet", "VPC"]
        )
        assert [obj["spec"]["sizeGB"] for obj in await platform.system.list("BlockStorage")] == [40]
        assert str((await platform.user.live("SecurityRule", "shop"))["spec"]["port"]) == "80"


async def test_a_rollback_keeps_the_current_database_password_also_in_the_secret_of_the_application() -> None:
    async with running_both_operators() as platform:
        for value in ("Old-example-12!", "New-example-34!"):
            await platform.deploy(*NETWORK, dbaas(), *user_with_secrets(value), **HISTORY)
        await asyncio.sleep(120)  # time for the cloud to get the new password
        since = len(await platform.system.calls())
        message = await platform.roll_back()
        assert "Secret default/app keeps the current value of the key url" in message
        assert "example-" not in message
        data = {key: b64decode(text) for key, text in (await platform.user.live("Secret", "app"))["data"].items()}
        assert data == {"url": b"mysql://shop:New-example-34!@db", "note": b"Old"}  # `note` has no password
        assert await platform.system.writes(since) == []


async def test_a_rollback_keeps_the_password_of_a_database_user_in_another_component() -> None:
    async with running_both_operators() as platform:
        *first_secrets, database_user = user_with_secrets("Old-example-12!")
        await platform.deploy(*first_secrets, **HISTORY)
        await platform.deploy(*NETWORK, dbaas(), database_user, name="server")
        await platform.deploy(*user_with_secrets("New-example-34!")[:-1], **HISTORY)
        assert "Secret default/login keeps the current value of the key" in await platform.roll_back()


async def test_a_rollback_warns_if_it_restores_a_secret_with_another_name_and_an_earlier_password() -> None:
    async with running_both_operators() as platform:
        for name, value in {"login-a": "Old-example-12!", "login-b": "New-example-34!"}.items():
            manifests = (text.replace("name: login", f"name: {name}") for text in user_with_secrets(value))
            await platform.deploy(*NETWORK, dbaas(), *manifests, **HISTORY)
        assert "the earlier password in Secret default/login-a is not valid" in await platform.roll_back()


async def test_a_helm_hook_that_other_cloud_objects_use_is_not_deleted_before_an_upgrade() -> None:
    group = with_helm_annotations(NETWORK[3], hook="pre-install,pre-upgrade")  # the SecurityGroup
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK[:3], name="base")
        for revision in (1, 2):
            files = chart(hook=group, rule=security_rule(port=22), text=config_map("a", text=str(revision)))
            await platform.user.deploy_files(files)
            await platform.user.until_ready(revision=revision, within=600)
        assert await platform.system.calls(method="DELETE") == []


@pytest.mark.parametrize("where", ["manifest", "BlockStorage", "Namespace"])
async def test_a_rollback_adopts_the_resource_that_the_upgrade_has_orphaned(where: str) -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk("data", ORPHANED if where == "manifest" else {}), **HISTORY)
        if where != "manifest":
            await platform.annotate(where, "default" if where == "Namespace" else "data", ORPHANED)
        await platform.deploy(PROJECT, **HISTORY)
        await platform.roll_back()
        (resource,) = await platform.system.resources("BlockStorage")
        assert (await platform.system.status("BlockStorage", "data"))["resourceID"] == resource["id"]
        assert "leftResources" not in await platform.user.status()  # the status no longer lists an orphaned resource


@pytest.mark.parametrize("how", ["rename", "adoption"])
async def test_a_rollback_skips_an_object_whose_resource_another_component_has(how: str) -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk("data", ORPHANED if how == "adoption" else {}), **HISTORY)
        resource_id = (await platform.system.status("BlockStorage", "data"))["resourceID"]
        if how == "rename":
            await platform.deploy(disk("new", {f"{ARUBA}moved-from": "data"}), name="second")
        await platform.deploy(PROJECT, **HISTORY)
        adopting = {f"{ARUBA}resource-id": resource_id, f"{ARUBA}adoption-policy": "always"}
        await platform.deploy(disk("new", adopting if how == "adoption" else {}), name="second")
        assert "because BlockStorage default/new has its resource now" in await platform.roll_back()
        assert [obj["status"]["resourceID"] for obj in await platform.system.list("BlockStorage")] == [resource_id]


async def test_a_rollback_does_not_repeat_a_restore() -> None:
    async with running_both_operators() as platform:
        backup = cloud_manifest("Backup", volumeReference="data")
        await platform.deploy(PROJECT, disk(), backup, **HISTORY)
        restore = cloud_manifest("VolumeRestore", "again", backupReference="shop", volumeReference="data")
        await platform.deploy(PROJECT, disk("data", {f"{ARUBA}allow-restore": "again"}), backup, restore, **HISTORY)
        await platform.deploy(PROJECT, disk(), backup, **HISTORY)
        since = len(await platform.system.calls())
        assert "VolumeRestore default/again is not created again" in await platform.roll_back(revision=2)
        assert await platform.system.writes(since) == []
        assert f"{ARUBA}allow-restore" not in await platform.annotations("BlockStorage", "data")


async def test_a_rollback_does_not_bring_back_a_schedule_that_would_delete_copies() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk(), schedule(keep=1), **HISTORY)
        await platform.deploy(PROJECT, disk(), schedule(keep=14), **HISTORY)
        await make_backups(platform, count=2)
        await platform.deploy(PROJECT, disk(), **HISTORY)
        assert "BackupSchedule default/nightly is not created again" in await platform.roll_back()
        await platform.assert_cloud_has_only(["Backup", "Backup", "BlockStorage", "Project"])


async def test_a_failed_backup_blocks_no_upgrade() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk(), schedule())
        await platform.system.set_quirks(copyFails=True)  # a new backup ends in the state Failed
        await make_backups(platform, count=1)
        assert "has failed" in (await platform.system.status("BackupSchedule", "nightly"))["message"]
        await platform.deploy(PROJECT, disk(), schedule(), config_map("settings"))


@pytest.mark.parametrize("is_pruned", [True, False])  # whether the upgrade gets as far as pruning the old name
async def test_a_rollback_keeps_the_new_name_of_a_schedule(is_pruned: bool) -> None:
    renamed = yaml.safe_load(schedule())
    renamed["metadata"] = {"name": "daily", "annotations": {f"{ARUBA}moved-from": "nightly"}}
    unready = cloud_manifest("VPC", projectReference="missing")
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk(), schedule(), **HISTORY)
        await make_backups(platform, count=1)
        others = () if is_pruned else (unready,)
        state = "Ready" if is_pruned else "Processing"
        await platform.deploy(PROJECT, disk(), json.dumps(renamed), *others, state=state, **HISTORY)
        await asyncio.sleep(30)
        await platform.roll_back()
        assert (await platform.system.status("BackupSchedule", "daily"))["copies"] == 1


async def test_a_rollback_skips_a_scheduled_job_whose_time_has_passed() -> None:
    async with running_both_operators(kinds=("ScheduledJob", "CloudServer")) as platform:
        at = format_time(platform.user.clock.now() + timedelta(minutes=20))
        once = cloud_manifest("ScheduledJob", serverReference="shop", action="PowerOff", at=at)
        await platform.deploy(*NETWORK, BOOT_DISK, server(), once, **HISTORY)
        await platform.deploy(*NETWORK, BOOT_DISK, server(), **HISTORY)
        await asyncio.sleep(1200)  # until the time in `at`
        assert "is not created again, because the time in spec.at has passed" in await platform.roll_back()


async def test_a_reapply_keeps_a_disk_that_was_grown_by_hand() -> None:
    async with running_both_operators(kinds=ONLY_DISKS) as platform:
        await platform.deploy(PROJECT, disk())
        await platform.user.patch("BlockStorage", "data", {"spec": {"sizeGB": 40}})
        await asyncio.sleep(30)
        await platform.reapply()
        assert (await platform.system.status("BlockStorage", "data"))["sizeGB"] == 40


async def test_a_blocked_prune_does_not_roll_back_a_healthy_upgrade() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(PROJECT, disk("data", PROTECTED), config_map("app"), rollback={"history": 5})
        await platform.deploy(PROJECT, config_map("app", text="new"), state="Error", rollback={"history": 5})
        await asyncio.sleep(120)  # a rollback starts after 30 seconds
        assert (await platform.user.live("ConfigMap", "app"))["data"] == {"text": "new"}
        await platform.user.until_status("Error", "Nothing is pruned")


async def test_the_revert_of_an_unfinished_rename_keeps_the_volume() -> None:
    async with running_both_operators() as platform:
        system, moved_from = platform.system, "arubacloud.com/moved-from"
        await platform.deploy(PROJECT, disk("data"))
        unready = disk("other", projectReference="missing")  # delays the pruning
        await platform.deploy(PROJECT, disk("files", {moved_from: "data"}), unready, state="Processing")
        await system.until_reason("BlockStorage", "files", "Available")
        await platform.deploy(PROJECT, disk("data"))
        await system.until_reason("BlockStorage", "data", "Available")
        await platform.user.until_gone("BlockStorage", "files", within=600)
        assert [call["method"] for call in await system.writes()] == ["POST", "POST"]  # the Project and the volume


async def test_a_deleted_volume_that_waits_for_its_user_warns_that_its_manifest_does_not_keep_it() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK, BOOT_DISK, disk("data"), server(dataVolumeReferences=[{"name": "data"}]))
        await platform.system.delete("BlockStorage", "data")
        await platform.system.until_reason("BlockStorage", "data", "InUse")
        message = (await platform.system.status("BlockStorage", "data"))["message"]
        assert "deleted with its data" in message
        assert "kubectl aruba undelete" in message


async def test_one_commit_rebuilds_a_server_and_the_old_boot_volume_waits_without_advice_for_a_rename() -> None:
    async with running_both_operators() as platform:
        await platform.deploy(*NETWORK, BOOT_DISK, server())
        await platform.annotate("Component", "app", {PRUNE: "confirm-data"})
        old_id = (await platform.user.live("CloudServer", "shop"))["status"]["resourceID"]
        debian = disk("debian", bootable=True, image="DE12-001")
        await platform.deploy(*NETWORK, debian, server(bootVolumeReference="debian", rebuildPolicy="Replace"))
        message = await platform.user.until_state("Ready", "app", "need your confirmation", within=600)
        assert (await platform.user.live("CloudServer", "shop"))["status"]["resourceID"] != old_id
        assert "BlockStorage default/boot" in message
        assert "does not have the data" not in message
        assert await platform.user.events(event_type="Warning") == []


async def test_a_boot_volume_that_is_renamed_without_moved_from_survives_and_a_revert_returns_to_it() -> None:
    def version(name: str) -> tuple[str, ...]:
        volume = disk(name, bootable=True, image="LU22-001")
        return *NETWORK, volume, server(bootVolumeReference=name, rebuildPolicy="Replace")

    async def boot_volume_id() -> str:
        return (await platform.user.live("CloudServer", "shop"))["status"]["bootVolumeID"]

    async with running_both_operators() as platform:
        await platform.deploy(*version("boot"))
        original = await boot_volume_id()
        await platform.user.deploy(*version("system"))
        await platform.user.until_state("Error", "app", "BlockStorage default/boot is protected", within=300)
        assert await boot_volume_id() != original
        await platform.deploy(*version("boot"))
        await platform.user.until_gone("BlockStorage", "system", within=300)
        assert await boot_volume_id() == original
