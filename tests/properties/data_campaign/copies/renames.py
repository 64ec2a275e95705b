"""Episodes in which the user renames a source or a schedule."""

from __future__ import annotations

from tests.properties.data_campaign import renames
from tests.properties.data_campaign.copies import removals, runs
from tests.properties.data_campaign.copies.repository import Series
from tests.properties.data_campaign.copies.scene import CopyScene
from tests.properties.data_campaign.repository import Change
from tests.properties.data_campaign.scene import ONE_COMMIT
from tests.support.checks import condition
from tests.support.types import Object


async def rename_source(scene: CopyScene) -> None:
    """Plays renames of the plain campaign, which mostly choose the objects that hold data."""
    for _ in range(scene.chance.choice((1, 1, 2))):
        await scene.chance.choice((renames.move, renames.move, renames.move_and_back))(scene)
    await renames.prune_old_objects(scene)


async def move_namespace(scene: CopyScene) -> None:
    """Moves the manifests to another Namespace, and deletes the old one with the objects of the copies."""
    for series in scene.git.schedules:
        series.moved_from = None
    old_namespace = scene.git.namespace
    await renames.move_namespace(scene, deletes_namespace=1.0)
    await removals.orphan_what_waits(scene, old_namespace)
    await scene.settle()
    await _recover_copies(scene)


async def rename_schedule(scene: CopyScene) -> None:
    await _rename(scene, scene.git.schedules[0], _unused_name(scene))


async def rename_schedule_again(scene: CopyScene) -> None:
    """Renames a schedule, and then gives it a third name or its first one."""
    series = scene.git.schedules[0]
    first = series.name
    await _rename(scene, series, _unused_name(scene))
    await runs.nights(scene, scene.chance.choice((0, 1)))
    await _rename(scene, series, scene.chance.choice((first, _unused_name(scene))))


async def reuse_name(scene: CopyScene) -> None:
    """Creates a schedule that keeps more copies, under the name that another one still has in `moved-from`."""
    git, series = scene.git, scene.git.schedules[0]
    if len(git.schedules) > 1:
        return
    name = series.name
    await _rename(scene, series, _unused_name(scene))
    before = git.manifests()
    git.schedules.append(Series(name, series.keep + 2))
    await scene.send(git.changes_since(before))
    await scene.settle()
    await runs.nights(scene, 2)


async def _rename(scene: CopyScene, series: Series, name: str) -> None:
    """Sometimes the old schedule stays for a night. It must not run."""
    git = scene.git
    old = git.schedule(series)
    series.name, series.moved_from = name, series.name
    create, prune = Change(None, git.schedule(series)), Change(old, None)
    prunes_late = scene.sometimes(0.3)
    async with scene.disturbed():
        changes = [create] if prunes_late else scene.shuffled([create, prune])
        await scene.send(changes, scene.chance.choice((0.0, ONE_COMMIT)))

    async def missing() -> str | None:
        reason = condition(scene.live_schedule(old["metadata"]["name"]), "Ready").get("reason")
        return None if reason == "Moved" else f"not true: the old schedule shows {reason}"

    if prunes_late:
        await scene.until(missing)
        await runs.nights(scene, 1)
        await scene.send([prune])
    await scene.settle()


async def _recover_copies(scene: CopyScene) -> None:
    """Sets the policy `restore` on each schedule that advises it, until the advice has disappeared."""

    def advising() -> list[Object]:
        return [item for item in scene.live_schedules() if "adoption-policy=restore" in str(item.get("status"))]

    async def missing() -> str | None:
        return "forgotten: the policy restore does not recover the copies" if advising() else await scene.unsettled()

    schedules = advising()
    for item in schedules:
        await scene.cluster.annotate(item, {"adoption-policy": "restore"})
    await scene.until(missing)
    for item in schedules:
        await scene.cluster.annotate(item, {"adoption-policy": None})


def _unused_name(scene: CopyScene) -> str:
    return f"daily-v{next(scene.numbers)}"
