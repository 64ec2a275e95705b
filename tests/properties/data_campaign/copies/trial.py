"""One seed: lets a schedule make copies, plays the episodes with nights between them, and uses the copies."""

from __future__ import annotations

from tests.properties.campaign.result import Result
from tests.properties.data_campaign.copies import losses, recovery, removals, renames, runs
from tests.properties.data_campaign.copies.plan import plan_of
from tests.properties.data_campaign.copies.repository import Series
from tests.properties.data_campaign.copies.scene import CopyScene
from tests.properties.data_campaign.trial import install, judge


async def trial(seed: int) -> Result:
    scene = CopyScene(plan_of(seed), seed)
    return await judge(scene, _play(scene))


async def _play(scene: CopyScene) -> None:
    scene.git.schedules.append(Series("nightly", scene.chance.choice((1, 1, 2, 2, 3))))
    await install(scene)
    await runs.nights(scene, scene.chance.choice((1, 2)))
    for episode in scene.plan.extras:
        if episode != "lose_cluster":
            await losses.recreate_source(scene)
        scene.note(f"episode {episode}")
        module = next(module for module in (runs, renames, losses, removals) if hasattr(module, episode))
        await getattr(module, episode)(scene)
        await scene.settle()
        await runs.nights(scene, scene.chance.choice((0, 1, 1, 2)))
    await scene.settle()
    if scene.lost and scene.sometimes(0.5):
        await losses.recreate_source(scene)
        await runs.nights(scene, scene.git.schedules[0].keep)
    elif scene.lost and scene.sometimes(0.5):
        await recovery.give_up_source(scene)
    await recovery.use_last_good_copies(scene)
    if scene.sometimes(0.3):
        scene.note("episode delete_everything")
        await removals.delete_everything(scene)
