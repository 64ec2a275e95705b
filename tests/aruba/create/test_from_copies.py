"""A volume can start with the data of a copy, which is a Snapshot or a Backup."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from tests.aruba.adopt.lost_cluster import lose_cluster, restore
from tests.aruba.delete.copies import BACKUP, PAGE, PROJECT, SNAPSHOT, create_volume_with_copies, delete_in_console
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, until_all_deleted
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.console import last_call_number
from tests.support.manifests import cloud_object, ref
from tests.support.pages import steps
from tests.support.second_cluster import restore_status, second_cluster
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.kinds("Snapshot", "Backup")
RESTORED = ("BlockStorage", "restored")  # kind and name, like SNAPSHOT, BACKUP and PROJECT


def restored_volume(copy: tuple[str, str], **more):
    """Returns the volume from the guide to volume backups (`PAGE`), with this copy as its source."""
    copy_kind, copy_name = copy
    [text] = [step.text for step in steps(PAGE) if "metadata: {name: restored}" in step.text]
    item = yaml.safe_load(text.partition("<<EOF")[2].partition("EOF")[0])
    del item["spec"]["backupReference"], item["spec"]["bootable"]
    item["spec"] |= {"projectReference": {"name": PROJECT[1]}, "sizeGB": 20}
    item["spec"] |= {f"{copy_kind.lower()}Reference": {"name": copy_name}, **more}
    item["metadata"]["namespace"] = "default"
    return item


async def requested_copies(system: System) -> list[str]:
    """Returns the copy in each create of the restored volume, as collection and ID."""
    bodies = [call["requestBody"] for call in await system.calls(method="POST", path="blockStorages")]
    properties = [body["properties"] for body in bodies if body["metadata"]["name"] == RESTORED[1]]
    return ["/".join((item.get("snapshot") or item["backup"])["uri"].split("/")[-2:]) for item in properties]


@pytest.mark.core
@pytest.mark.parametrize("copy", [SNAPSHOT, BACKUP])
async def test_the_volume_waits_for_its_copy_and_then_outlives_it(copy) -> None:
    async with running_system() as system:
        await system.apply(restored_volume(copy))
        await create_volume_with_copies(system)
        assert await requested_copies(system) == [f"{copy[0].lower()}s/{(await system.status(*copy))['resourceID']}"]
        await system.annotate(*copy, deletion_protection=None)  # the guide protects its Backup
        await system.delete(*copy)
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        assert await system.get(*copy) is None
        await system.patch(*RESTORED, {"spec": {"sizeGB": 30}})
        await system.until(lambda: all_active_and_ready(system))
        assert (await system.status(*RESTORED))["sizeGB"] == 30


async def test_a_project_is_deleted_although_its_kinds_refer_to_each_other() -> None:
    async with running_system() as system:
        await system.apply(restored_volume(SNAPSHOT))
        await create_volume_with_copies(system)
        await system.annotate(*BACKUP, deletion_protection=None)
        await system.delete(*PROJECT)
        await until_all_deleted(system, within=300)


@pytest.mark.core
async def test_a_lost_volume_is_never_made_again_without_its_data() -> None:
    async with running_system(environ={"ARUBA_LISTING_AGE": "30s"}) as system:  # frequent reads of the cloud
        await system.apply(restored_volume(BACKUP))
        await create_volume_with_copies(system)
        await system.annotate(*RESTORED, on_external_delete="recreate")
        await delete_in_console(system, RESTORED)
        await asyncio.sleep(900)
        first, second = await requested_copies(system)  # the first create, and the one after the loss
        assert first == second


async def test_a_bootable_volume_that_starts_from_a_copy_needs_no_image() -> None:
    async with running_system() as system:
        await system.apply(restored_volume(SNAPSHOT, bootable=True))
        await create_volume_with_copies(system)
        await system.delete(*SNAPSHOT)
        await asyncio.sleep(400)
        assert await all_active_and_ready(system)


async def test_the_deletion_of_a_copy_waits_while_a_volume_is_created_from_it() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await system.set_quirks(neverSettle="BlockStorage")  # its operations never finish
        await system.apply(restored_volume(SNAPSHOT))
        await system.until(lambda: requested_copies(system))
        await system.delete(*SNAPSHOT)
        assert "restored" in (await system.until_reason(*SNAPSHOT, "InUse", within=400))["status"]["message"]
        await system.set_quirks(neverSettle=None)
        await asyncio.sleep(400)
        assert await system.resources("Snapshot") == []


async def test_a_volume_with_both_a_snapshot_and_a_backup_as_source_is_refused() -> None:
    async with running_system() as system:
        await create_volume_with_copies(system)
        await system.apply(restored_volume(SNAPSHOT, backupReference={"name": BACKUP[1]}))
        await asyncio.sleep(20)
        assert "are both sources" in (await system.status(*RESTORED))["message"]
        assert await requested_copies(system) == []


def large_volume_with_copy(copy_kind: str) -> list[Object]:
    """Returns a Project, a volume of 100 GB and its copy, all named `shop`."""
    return [
        kinds.subject("Project"),
        cloud_object("BlockStorage", "shop", {"projectReference": ref("shop"), "sizeGB": 100}),
        cloud_object(copy_kind, "shop", {"volumeReference": ref("shop")}),
    ]


def volume_from(copy_kind: str, **spec) -> Object:
    seed = {f"{copy_kind.lower()}Reference": ref("shop")}
    return cloud_object(*RESTORED, {"projectReference": ref("shop"), **seed, **spec})


async def size_when_ready(system: System) -> int:
    """Waits until all objects are Ready, and returns the size of the restored volume, which must have no message."""
    await system.until(lambda: all_active_and_ready(system))
    status = await system.status(*RESTORED)
    assert "message" not in status
    return int(status["sizeGB"])


@pytest.mark.parametrize(
    ("copy_kind", "spec", "size"),
    [
        pytest.param("Backup", {}, 100, marks=pytest.mark.core),
        ("Snapshot", {}, 100),
        ("Backup", {"sizeGB": 50}, 100),
        ("Snapshot", {"sizeGB": 120}, 120),
    ],
)
async def test_the_volume_gets_at_least_the_size_of_its_copy_as_the_plan_says(copy_kind, spec, size) -> None:
    async with running_system() as system:
        await system.apply_until_active(*large_volume_with_copy(copy_kind))
        await system.patch("BlockStorage", "shop", {"spec": {"sizeGB": 200}})  # the copy keeps its size
        await system.until(lambda: all_active_and_ready(system))
        await system.annotate(copy_kind, "shop", reconcile_at="now")
        volume = volume_from(copy_kind, **spec)
        assert f"    sizeGB: {size}" in (await plan_report(system, volume)).lines
        since = await last_call_number(system)
        await system.apply(volume)
        assert await size_when_ready(system) == size
        assert [call["method"] for call in await system.writes(since)] == ["POST"]
        assert exit_codes(await plan_report(system, volume)) == (0, 0)  # no changes


async def test_the_larger_volume_stays_ready_without_its_reference_and_can_grow() -> None:
    async with running_system() as system:
        await system.apply(*large_volume_with_copy("Backup"), volume_from("Backup"))
        assert await size_when_ready(system) == 100
        await system.patch(*RESTORED, {"spec": {"backupReference": None, "tags": ["restored"]}})
        assert await size_when_ready(system) == 100
        await system.patch(*RESTORED, {"spec": {"sizeGB": 150}})
        assert await size_when_ready(system) == 150


async def test_the_larger_volume_is_ready_after_a_restore_of_the_objects() -> None:
    async with running_system() as first:
        manifests = [*large_volume_with_copy("Backup"), volume_from("Backup")]
        await first.apply_until_active(*manifests)
        saved, writes = await lose_cluster(first), await first.writes()
        async with second_cluster(first) as second:
            await restore(second, "git", manifests, saved)
            assert await size_when_ready(second) == 100
        assert await first.writes() == writes


async def test_an_existing_volume_that_is_smaller_than_its_copy_is_not_changed() -> None:
    """The volume is as an earlier release has left it: with the default size, and without a minimum in its status."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:  # frequent reads of the cloud
        project, original, snapshot = large_volume_with_copy("Snapshot")
        original["spec"]["sizeGB"] = 20
        await system.apply_until_active(project, original, snapshot, volume_from("Snapshot"))
        await restore_status(volume_from("Snapshot") | {"status": {"minimumSizeGB": None}}, system)
        snapshot_id, writes = (await system.status("Snapshot", "shop"))["resourceID"], await system.writes()
        await system.admin("POST", f"resources/{snapshot_id}", {"properties": {"sizeGb": 100}})
        await asyncio.sleep(60)
        assert (await system.status("Snapshot", "shop"))["sizeGB"] == 100
        assert await size_when_ready(system) == 20
        assert await system.writes() == writes
