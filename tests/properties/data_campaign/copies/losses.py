"""Episodes in which the source or the cluster is lost."""

from __future__ import annotations

from copy import deepcopy

from tests.properties.data_campaign import console, renames, restores
from tests.properties.data_campaign.copies import recovery, runs
from tests.properties.data_campaign.copies.scene import CopyScene
from tests.support.checks import condition

SOURCES = ("Git", "Git", "saved objects", "saved objects with status")


async def lose_source(scene: CopyScene) -> None:
    """Loses the volume, the database or its server. It stays lost until the next episode that needs it."""
    await _delete_source(scene)
    for entry in scene.lost:
        await scene.cluster.annotate(scene.git.manifest(entry), {"reconcile-at": f"lost-{next(scene.numbers)}"})

    async def missing() -> str | None:
        live = await scene.cluster.system.get(scene.git.source.kind, scene.git.source.name, scene.git.namespace)
        return None if condition(live, "Ready").get("status") == "False" else "not true: the lost source is Ready"

    await scene.until(missing)
    if scene.sometimes(0.6):
        await recreate_source(scene)


async def recreate_source(scene: CopyScene) -> None:
    """Creates what was lost again, empty, as the message of `ExternallyDeleted` advises."""
    if not (lost := scene.lost):
        return
    for entry in lost:
        scene.observer.expect_creation(entry)
    await restores.forbid_adoption(scene)
    for entry in lost:
        await scene.cluster.annotate(scene.git.manifest(entry), {"on-external-delete": "recreate"})
    scene.lost = []
    await scene.until(scene.not_ready)
    for entry in lost:
        await scene.cluster.annotate(scene.git.manifest(entry), {"on-external-delete": None})
    await scene.settle()


async def lose_cluster(scene: CopyScene, with_source: bool = False) -> None:
    """Restores the cluster from Git alone, or from saved objects that may be some nights old."""
    source = scene.chance.choice(SOURCES)
    saved = deepcopy([*await scene.cluster.system.objects(), *scene.live_schedules()])
    if source != "Git":
        await runs.nights(scene, scene.chance.choice((0, 1, 2)))
    if with_source:
        await _delete_source(scene)
    await restores.replace_cluster(scene, restores.Backup(scene.git, saved, []), source)
    await finish_restore(scene)


async def lose_everything(scene: CopyScene) -> None:
    await lose_cluster(scene, with_source=True)


async def finish_restore(scene: CopyScene) -> None:
    """While the source is lost, the policy `restore` stays, because the operator would create an empty one."""
    await scene.settle()
    await recovery.import_copies_of_lost_sources(scene)
    if any("moved-from" in entry.annotations for entry in scene.lost):  # as their message advises
        await renames.remove_annotations(scene)
    if scene.lost:
        await recovery.use_last_good_copies(scene)
    else:
        await restores.forbid_adoption(scene)


async def _delete_source(scene: CopyScene) -> None:
    git = scene.git
    entry = git.entries["server"] if "server" in git.entries and scene.sometimes(0.5) else git.source
    scene.lost = git.subtree(entry)
    for part in scene.lost:
        scene.observer.allow_deletion(part)
    await console.delete(scene, entry)
