"""One seed: lets the Components install a stack, plays the episodes of its plan, and ends with their deletion."""

from __future__ import annotations

from tests.properties.campaign.result import Result
from tests.properties.data_campaign import console, renames
from tests.properties.data_campaign.components import removals, rollbacks, upgrades
from tests.properties.data_campaign.components.plan import plan_of
from tests.properties.data_campaign.components.scene import ComponentScene
from tests.properties.data_campaign.trial import judge


async def trial(seed: int) -> Result:
    scene = ComponentScene(plan_of(seed), seed)
    return await judge(scene, _play(scene))


async def _play(scene: ComponentScene) -> None:
    await scene.start_cluster()
    await scene.commit()

    async def is_installed() -> bool:
        scene.check_instructions()
        return not any(map(scene.not_applied, scene.versions))

    await scene.cluster.system.until(is_installed, within=600, every=1.0)
    scene.observer.register(scene.git.managed())
    await scene.until(scene.not_ready)
    if "volume" in scene.git.entries and scene.sometimes(0.08):
        await console.create_and_adopt_volume(scene)
    for episode in scene.plan.extras:
        scene.note(f"episode {episode}")
        module = next(module for module in (renames, upgrades, rollbacks, removals) if hasattr(module, episode))
        await getattr(module, episode)(scene)
        scene.git.unpruned = []
    scene.note("episode delete_components")
    await removals.delete_components(scene)
