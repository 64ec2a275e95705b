"""Episodes in which the user deletes objects. Only `delete_copy` and `delete_everything` ask to destroy a copy."""

from __future__ import annotations

import os
from contextlib import redirect_stdout
from io import StringIO
from tempfile import TemporaryDirectory
from unittest.mock import patch

from tests.properties.data_campaign import restores
from tests.properties.data_campaign.copies import losses, runs
from tests.properties.data_campaign.copies.scene import CopyScene
from tests.properties.data_campaign.observer import ViolationError
from tests.properties.data_campaign.repository import Change, Entry
from tests.properties.data_campaign.scene import ONE_COMMIT
from tests.properties.data_campaign.situations import ORPHAN, PROTECT
from tests.support.cloud_commands import run_command


async def protect_source(scene: CopyScene) -> None:
    """Retention must continue."""
    await scene.annotate(_source_or_server(scene), PROTECT)
    await runs.nights(scene, 2)


async def delete_source(scene: CopyScene) -> None:
    """Prunes the source, often with its schedules. The deletion must wait, so the user can revert and undelete."""
    git, entry = scene.git, _source_or_server(scene)
    if scene.sometimes(0.3):
        await scene.annotate(entry, PROTECT)
    schedules = list(map(git.schedule, git.schedules)) if scene.sometimes(0.5) else []
    pruned = [*map(git.manifest, git.subtree(entry)), *schedules]
    async with scene.disturbed():
        await scene.send(scene.shuffled([Change(item, None) for item in pruned]), ONE_COMMIT)
    await scene.linger()
    await _undelete(scene, entry)
    await scene.send([Change(None, item) for item in schedules])


async def delete_schedule(scene: CopyScene) -> None:
    """Removes the schedules, and reverts that after up to one night."""
    git, before = scene.git, scene.git.manifests()
    schedules, git.schedules = git.schedules, []
    await scene.send(git.changes_since(before))
    await scene.linger(12.0)
    await runs.nights(scene, scene.chance.choice((0, 1)))
    before, git.schedules = git.manifests(), schedules
    await scene.send(git.changes_since(before))


async def delete_copy(scene: CopyScene) -> None:
    """Deletes one copy by its name. Its schedule must not bring the object back."""
    objects = await scene.copy_objects()
    candidates = [copy for copy in scene.copies_of_source() if copy.resource.id in objects]
    if not candidates:
        return
    copy = scene.chance.choice(candidates)
    scene.observer.release_copies([copy])
    if _is_protected(scene):
        await scene.cluster.annotate(objects[copy.resource.id], {"deletion-protection": "false"})
    async with scene.disturbed():
        await scene.cluster.send(Change(objects[copy.resource.id], None))

    async def missing() -> str | None:
        return f"not deleted: {copy}" if copy.resource.alive else None

    await scene.until(missing)


async def delete_namespace(scene: CopyScene) -> None:
    """Deletes the Namespace of a guarded source. The user orphans what waits, and restores the objects from Git."""
    git, cluster = scene.git, scene.cluster
    guard = scene.chance.choice((PROTECT, PROTECT, ORPHAN))
    entry = scene.chance.choice((git.source, _source_or_server(scene), git.entries["project"], None))
    await (cluster.annotate(git.manifest(entry), guard) if entry else cluster.annotate_namespace(git.namespace, guard))
    async with scene.disturbed():
        await cluster.delete_namespace(git.namespace)
    await orphan_what_waits(scene, git.namespace)
    await scene.create_namespace()
    await restores.create_objects(scene, restores.Backup(git, [], []), "Git")
    await losses.finish_restore(scene)


async def orphan_what_waits(scene: CopyScene, namespace: str) -> None:
    """Ends the deletion of a Namespace in the way that keeps the resources."""
    cluster = scene.cluster
    await scene.linger()
    for item in await cluster.system.objects():
        if item["metadata"]["namespace"] == namespace:
            await cluster.annotate(item, ORPHAN)

    async def missing() -> str | None:
        found = await cluster.system.kube.get(f"/api/v1/namespaces/{namespace}")
        return f"not gone: the Namespace, with {sorted(await cluster.objects())}" if found.is_success else None

    await scene.until(missing)


async def delete_adopted_project(scene: CopyScene) -> None:
    """After a restore with the policy `always`, only the new copies would be deleted with the Project's object."""
    git = scene.git
    await restores.replace_cluster(scene, restores.Backup(git, [], []), "Git", policy="always")
    for entry in git:
        entry.adopted = True
    await scene.settle()
    await restores.forbid_adoption(scene)
    await runs.nights(scene, 1)
    await scene.cluster.send(Change(git.manifest(git.entries["project"]), None))
    await scene.linger()
    await _undelete(scene, git.entries["project"])


async def delete_everything(scene: CopyScene) -> None:
    """Deletes an unprotected Project, or its Namespace. That deletes the copies too."""
    git, observer, objects = scene.git, scene.observer, await scene.copy_objects()
    copies = [copy for copy in observer.copies if copy.exists]
    # The cloud cannot delete the snapshot of a lost volume, and a copy without an object blocks the Project.
    is_stuck = git.kind == "Snapshot" and not all(copy.source.alive for copy in copies)
    has_adopted = git.source.adopted or any(item["status"].get("origin") == "Adopted" for item in objects.values())
    is_kept = has_adopted or _is_protected(scene)
    if is_stuck or is_kept or any(copy.resource.id not in objects for copy in copies):
        return
    observer.release_copies(copies)
    for entry in git:
        observer.allow_deletion(entry)
    async with scene.disturbed():
        if scene.sometimes(0.5):
            await scene.cluster.delete_namespace(git.namespace)
        else:
            await scene.cluster.send(Change(git.manifest(git.entries["project"]), None))

    async def missing() -> str | None:
        billed = [*(copy for copy in observer.copies if copy.resource.alive), *filter(observer.exists, git)]
        return f"not deleted in the end: {list(map(str, billed))}" if billed else None

    await scene.until(missing)


async def _undelete(scene: CopyScene, entry: Entry) -> None:
    scene.note(f"undelete {entry}")
    line, output = f"undelete {entry.kind.lower()}/{entry.name} -n {scene.git.namespace}", StringIO()
    with TemporaryDirectory() as journals, patch.dict(os.environ, XDG_STATE_HOME=journals), redirect_stdout(output):
        if await run_command(scene.cluster.system, line):
            raise ViolationError(f"not undeleted: {entry}: {output.getvalue()}")


def _source_or_server(scene: CopyScene) -> Entry:
    return scene.chance.choice((scene.git.source, scene.git.entries.get("server", scene.git.source)))


def _is_protected(scene: CopyScene) -> bool:
    return any(scene.git.policy(entry, "deletion-protection") for entry in scene.git)
