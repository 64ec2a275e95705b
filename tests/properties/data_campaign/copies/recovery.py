"""Gets the data of the last good copy of each source, as docs/cloud/backups.md describes."""

from __future__ import annotations

from tests.properties.data_campaign.copies.harness import CopiesHarness
from tests.properties.data_campaign.copies.observer import Copy
from tests.properties.data_campaign.repository import Change, Entry, identity
from tests.properties.data_campaign.situations import ORPHAN
from tests.support.manifests import cloud_object, name_of, ref
from tests.support.types import Object


async def use_last_good_copies(harness: CopiesHarness) -> None:
    """The copy of a database only needs a Ready object, because the simulator has no data to compare."""
    for copy in harness.observer.last_good_copies():
        harness.log(f"use {copy}")
        existing = (await harness.copy_objects()).get(copy.resource.id)
        item = existing or await _adopt(harness, copy)
        await harness.until_ready(item, f"not usable: {copy}")
        if harness.git.kind != "DBaaSBackup":
            await _restore_volume(harness, copy, item)
        if not existing:
            await _delete(harness, [item])


async def import_copies_of_lost_sources(harness: CopiesHarness) -> None:
    """Follows the advice during a restore. Afterwards, nothing may connect such a copy with its schedule."""
    objects = await harness.copy_objects()
    for copy in harness.observer.copies:
        if copy.is_good and not copy.source.alive and copy.resource.id not in objects:
            await harness.until_ready(await _adopt(harness, copy), f"not usable: {copy}")


async def give_up_source(harness: CopiesHarness) -> None:
    """Removes the schedules and the lost source from Git, and keeps the copies without their objects."""
    git, before = harness.git, harness.git.manifests()
    git.schedules = []
    await harness.send(git.changes_since(before))
    await harness.wait_and_check(seconds=3.0)
    copies = [item for item in await harness.cluster.system.objects() if item["kind"] == git.kind]
    for item in copies:
        await harness.cluster.annotate(item, ORPHAN)
    for entry in harness.lost:
        await harness.annotate(entry, {"deletion-protection": None})
    await _delete(harness, [*copies, *map(git.manifest, harness.lost)])


async def _adopt(harness: CopiesHarness, copy: Copy) -> Object:
    git = harness.git
    # The source has no object any more.
    references = {"projectReference": git.entries["project"].name, git.source_field: "gone"}
    spec = {field: ref(name, git.namespace) for field, name in references.items()}
    annotations = {"resource-id": copy.resource.id, "adoption-policy": "always"}
    item = cloud_object(git.kind, f"found-{next(harness.numbers)}", spec, git.namespace, **annotations)
    await harness.cluster.send(Change(before=None, after=item))
    return item


async def _restore_volume(harness: CopiesHarness, copy: Copy, item: Object) -> None:
    """Deletes the new volume afterwards, so that it cannot keep the schedule from deleting the copy."""
    git, name = harness.git, f"restored-{next(harness.numbers)}"
    references = {"projectReference": git.entries["project"].name, f"{git.kind.lower()}Reference": name_of(item)}
    spec = git.source.spec | {field: ref(target, git.namespace) for field, target in references.items()}
    volume = cloud_object("BlockStorage", name, spec, git.namespace, adoption_policy="never")
    entry = Entry(role=name, kind="BlockStorage", name=name, cloud_name=name)
    harness.observer.expect_creation(entry)
    await harness.cluster.send(Change(before=None, after=volume))
    await harness.until_ready(volume, f"not usable: the volume from {copy}")
    harness.observer.check()
    harness.observer.allow_deletion(entry)
    await _delete(harness, [volume])


async def _delete(harness: CopiesHarness, items: list[Object]) -> None:
    await harness.send([Change(item, after=None) for item in items])

    async def find_problem() -> str | None:
        left = sorted((await harness.cluster.objects()).keys() & set(map(identity, items)))
        return f"not gone: {left}" if left else None

    await harness.until(find_problem)
