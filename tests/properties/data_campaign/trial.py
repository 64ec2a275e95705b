"""One seed: creates a stack without faults, plays the episodes of its plan, and ends with a removal."""

from __future__ import annotations

from collections.abc import Awaitable
from hashlib import sha256

from tests.properties.campaign.result import Result
from tests.properties.data_campaign import console, database_restore, removals, renames, restores, situations
from tests.properties.data_campaign.observer import ViolationError
from tests.properties.data_campaign.plan import plan_of
from tests.properties.data_campaign.scene import Scene


async def trial(seed: int) -> Result:
    scene = Scene(plan_of(seed), seed)
    return await judge(scene, _play(scene))


async def judge(scene: Scene, story: Awaitable[None]) -> Result:
    result = scene.result
    async with scene.running:
        try:
            await story
        except ViolationError as violation:
            result.problems.append(f"{violation}\n{await scene.describe()}")
    result.figures = f"{scene.clock.monotonic():.0f} s, {scene.observer.last_call()} cloud calls"
    result.digest = sha256(result.digest.encode()).hexdigest()[:12]
    return result


async def install(scene: Scene) -> None:
    await scene.start_cluster()
    await scene.send(scene.git.changes_since([]))
    await scene.cluster.system.until(scene.cluster.system.all_active, within=600, every=1.0)
    scene.observer.register(scene.git.managed())
    await scene.until(scene.not_ready)


async def _play(scene: Scene) -> None:
    await install(scene)
    if "volume" in scene.git.entries and scene.sometimes(0.15):
        await console.create_and_adopt_volume(scene)
    has_restore = "dump" in scene.git.entries
    if has_restore:
        await database_restore.run_once(scene)
    if scene.plan.extras and scene.sometimes(0.3):
        await situations.set_guard(scene)
    for episode in scene.plan.extras:
        scene.note(f"episode {episode}")
        await getattr(restores if episode.startswith("restore") else renames, episode)(scene)
    await renames.prune_old_objects(scene)
    if has_restore:
        await database_restore.apply_again(scene)
    scene.note("episode remove")
    await removals.remove(scene)
