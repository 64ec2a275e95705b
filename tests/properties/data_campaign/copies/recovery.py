"""Gets the data of the last good copy of each source, as docs/cloud/backups.md describes."""

from __future__ import annotations

from tests.properties.data_campaign.copies.observer import Copy
from tests.properties.data_campaign.copies.scene import CopyScene
from tests.properties.data_campaign.repository import Change, Entry, identity
from tests.properties.data_campaign.situations import ORPHAN
from tests.support.checks import condition, is_settled
from tests.support.manifests import cloud_object, ref
from tests.support.types import Object


async def use_last_good_copies(scene: CopyScene) -> None:
    """The copy of a database only needs a Ready object, because the simulator has no data to compare."""
    for copy in scene.observer.last_good_copies():
        scene.note(f"use {copy}")
        existing = (await scene.copy_objects()).get(copy.resource.id)
        item = existing or await _adopt(scene, copy)
        await _until_ready(scene, item, f"not usable: {copy}")
        if scene.git.kind != "DBaaSBackup":
            await _restore_volume(scene, copy, item)
        if not existing:
            await _delete(scene, [item])


async def import_copies_of_lost_sources(scene: CopyScene) -> None:
    """Follows the advice during a restore. Afterwards, nothing may connect such a copy with its schedule."""
    objects = await scene.copy_objects()
    for copy in scene.observer.copies:
        if copy.is_good and not copy.source.alive and copy.resource.id not in objects:
            await _until_ready(scene, await _adopt(scene, copy), f"not usable: {copy}")


async def give_up_source(scene: CopyScene) -> None:
    """Removes the schedules and the lost source from Git, and keeps the copies without their objects."""
    git, before = scene.git, scene.git.manifests()
    git.schedules = []
    await scene.send(git.changes_since(before))
    await scene.linger(3.0)
    copies = [item for item in await scene.cluster.system.objects() if item["kind"] == git.kind]
    for item in copies:
        await scene.cluster.annotate(item, ORPHAN)
    for entry in scene.lost:
        await scene.annotate(entry, {"deletion-protection": None})
    await _delete(scene, [*copies, *map(git.manifest, scene.lost)])


async def _adopt(scene: CopyScene, copy: Copy) -> Object:
    git = scene.git
    references = {"projectReference": git.entries["project"].name, git.source_field: "gone"}
    spec = {field: ref(name, git.namespace) for field, name in references.items()}
    annotations = {"resource-id": copy.resource.id, "adoption-policy": "always"}
    item = cloud_object(git.kind, f"found-{next(scene.numbers)}", spec, git.namespace, **annotations)
    await scene.cluster.annotate_namespace(git.namespace, {"allow-adoption-in": "*"})
    await scene.cluster.send(Change(None, item))
    return item


async def _restore_volume(scene: CopyScene, copy: Copy, item: Object) -> None:
    """Deletes the new volume afterwards, because it would keep the copy from retention."""
    git, name = scene.git, f"restored-{next(scene.numbers)}"
    references = {"projectReference": git.entries["project"].name, f"{git.kind.lower()}Reference": identity(item)[1]}
    spec = git.source.spec | {field: ref(target, git.namespace) for field, target in references.items()}
    volume = cloud_object("BlockStorage", name, spec, git.namespace, adoption_policy="never")
    entry = Entry(name, "BlockStorage", name, name)
    scene.observer.expect_creation(entry)
    await scene.cluster.send(Change(None, volume))
    await _until_ready(scene, volume, f"not usable: the volume from {copy}")
    scene.observer.check()
    scene.observer.allow_deletion(entry)
    await _delete(scene, [volume])


async def _until_ready(scene: CopyScene, item: Object, finding: str) -> None:
    async def missing() -> str | None:
        live = (await scene.cluster.objects()).get(identity(item), {})
        return None if live and is_settled(live) else f"{finding} shows {condition(live, 'Ready').get('reason')}"

    await scene.until(missing)


async def _delete(scene: CopyScene, items: list[Object]) -> None:
    await scene.send([Change(item, None) for item in items])

    async def missing() -> str | None:
        left = sorted((await scene.cluster.objects()).keys() & set(map(identity, items)))
        return f"not gone: {left}" if left else None

    await scene.until(missing)
