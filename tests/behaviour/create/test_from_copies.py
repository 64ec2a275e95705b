"""A volume that starts with the data of a snapshot or a backup."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from tests.behaviour.delete.test_copies import BACKUP, PAGE, PROJECT, SNAPSHOT, annotate, lose, told, up
from tests.support.apply_and_delete import all_settled
from tests.support.pages import steps
from tests.support.system import System, running_system

pytestmark = pytest.mark.kinds("Snapshot", "Backup")
RESTORED = ("BlockStorage", "restored")


def restored(copy: tuple[str, str], **more):
    [text] = [step.text for step in steps(PAGE) if step.file and "# or snapshotReference" in step.text]
    item = yaml.safe_load(text)
    del item["spec"]["backupReference"], item["spec"]["bootable"]
    item["spec"] |= {"projectReference": {"name": PROJECT[1]}, "sizeGB": 20}
    item["spec"] |= {f"{copy[0].lower()}Reference": {"name": copy[1]}, **more}
    item["metadata"]["namespace"] = "default"
    return item


async def sources(system: System) -> list[str]:
    """Returns the copy in each create of the restored volume, as collection and ID."""
    calls = await system.admin("GET", "calls?since=0")
    bodies = [
        call["requestBody"] for call in calls if call["method"] == "POST" and call["path"].endswith("blockStorages")
    ]
    made = [body["properties"] for body in bodies if body["metadata"]["name"] == RESTORED[1]]
    return ["/".join((item.get("snapshot") or item["backup"])["uri"].split("/")[-2:]) for item in made]


@pytest.mark.quick
@pytest.mark.parametrize("copy", [SNAPSHOT, BACKUP])
async def test_the_volume_waits_for_its_copy_and_then_outlives_it(copy) -> None:
    async with running_system() as system:
        await system.apply(restored(copy))
        await up(system)
        assert await sources(system) == [f"{copy[0].lower()}s/{(await system.status(*copy))['resourceID']}"]
        await annotate(system, copy, "deletion-protection", None)
        await system.delete(*copy)
        await asyncio.sleep(400)
        assert await system.get(*copy) is None
        await system.patch(*RESTORED, {"spec": {"sizeGB": 30}})
        await system.until(lambda: all_settled(system))
        assert (await system.status(*RESTORED))["sizeGB"] == 30


@pytest.mark.quick
async def test_a_project_goes_although_its_kinds_refer_to_each_other() -> None:
    async with running_system() as system:
        await system.apply(restored(SNAPSHOT))
        await up(system)
        await annotate(system, BACKUP, "deletion-protection", None)
        await system.delete(*PROJECT)
        await system.until(system.all_gone, within=300)
        assert await system.resources() == []


@pytest.mark.quick
async def test_a_lost_volume_is_never_made_again_without_its_data() -> None:
    async with running_system(environ={"ARUBA_LISTING_AGE": "30s"}) as system:
        await system.apply(restored(BACKUP))
        await up(system)
        await annotate(system, RESTORED, "on-external-delete", "recreate")
        await lose(system, RESTORED)
        await asyncio.sleep(900)
        first, second = await sources(system)
        assert first == second


async def test_a_bootable_volume_needs_no_image_beside_its_copy() -> None:
    async with running_system() as system:
        await system.apply(restored(SNAPSHOT, bootable=True))
        await up(system)
        await system.delete(*SNAPSHOT)
        await asyncio.sleep(400)
        assert await all_settled(system)


async def test_a_copy_is_held_while_a_volume_is_made_from_it() -> None:
    async with running_system() as system:
        await up(system)
        await system.set_quirks(neverSettle="BlockStorage")
        await system.apply(restored(SNAPSHOT))
        await system.until(lambda: sources(system))
        await system.delete(*SNAPSHOT)
        assert "restored" in await told(system, SNAPSHOT, "InUse")
        await system.set_quirks(neverSettle=None)
        await asyncio.sleep(400)
        assert await system.resources("Snapshot") == []


async def test_two_sources_are_refused() -> None:
    async with running_system() as system:
        await up(system)
        await system.apply(restored(SNAPSHOT, backupReference={"name": BACKUP[1]}))
        await asyncio.sleep(20)
        assert "are both sources" in (await system.status(*RESTORED))["message"]
        assert await sources(system) == []
