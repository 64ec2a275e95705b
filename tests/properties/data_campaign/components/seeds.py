"""One seed: lets the Components install a stack, runs the episodes of its plan, and ends with their deletion."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from tests.properties.campaign.plan import Plan
from tests.properties.data_campaign import console, renames
from tests.properties.data_campaign.cluster import FAULTS
from tests.properties.data_campaign.components import removals, rollbacks, upgrades
from tests.properties.data_campaign.components.harness import ComponentsHarness
from tests.properties.driver.result import Result

STACKS = {
    "volume": 390,
    "address": 120,
    "address+volume": 40,
    "snapshot": 90,
    "backup": 90,
    "key": 200,
    "kmip": 20,
    "database": 25,
    "grant": 12,
    "dump": 8,
    "cluster": 3,
    "registry": 2,
}
"""The stacks, each with its share of 1,000 seeds. A Component's passes make large stacks more expensive."""
EPISODES = {
    "guard": 24,
    "upgrade": 6,
    "reapply": 12,
    "hand_over": 12,
    "roll_back": 16,
    "fail_upgrade": 8,
    "prune": 16,
    "restore": 4,
    "move": 5,
    "move_and_back": 1,
    "move_namespace": 1,
    "forget_annotation": 2,
    "mistype_annotation": 1,
    "replace": 2,
}
"""The functions of `upgrades`, `rollbacks`, `removals` and `renames`, with their weights."""


def draw_plan(seed: int) -> Plan:
    """Returns a plan whose `extras` are the episodes, in their order."""
    rng = seeded_random(seed + 2**36)  # the offset gives this variant its own random numbers
    [stack] = rng.choices(list(STACKS), list(STACKS.values()))
    faults = rng.choices(list(FAULTS), list(FAULTS.values()), k=rng.choice((1, 2)))
    [count] = rng.choices((1, 2, 3), weights=(64, 30, 6))
    episodes = rng.choices(list(EPISODES), list(EPISODES.values()), k=count)
    if rng.random() < 0.35:
        episodes.insert(0, "guard")
    if episodes[-1] == "roll_back" and "hand_over" not in episodes and rng.random() < 0.4:
        episodes[-1] = "stay_rolled_back"
    if stack == "volume" and rng.random() < 0.2:
        second = rng.choice(("roll_back", "roll_back", "prune", "guard", "hand_over", "restore", "move"))
        episodes = ["schedule", second]
    if stack == "dump" and rng.random() < 0.7:
        episodes = ["restore_database", "roll_back"]
    return Plan(stack, tuple(faults), tuple(episodes))


async def run_seed(seed: int) -> Result:
    harness = ComponentsHarness(draw_plan(seed), seed)
    return await harness.run(_scenario(harness))


async def _scenario(harness: ComponentsHarness) -> None:
    await harness.start_cluster()
    await harness.commit()

    async def is_installed() -> bool:
        harness.check_instructions()
        return not any(map(harness.find_unapplied, harness.versions))

    await harness.cluster.system.until(is_installed, within=600, every=1.0)
    harness.observer.register(harness.git.managed())
    await harness.until(harness.find_difference)
    if "volume" in harness.git.entries and harness.sometimes(0.08):
        await console.create_and_adopt_volume(harness)
    for episode in harness.plan.extras:
        await harness.run_episode(episode, renames, upgrades, rollbacks, removals)
        harness.git.unpruned = []
    await harness.run_episode("delete_components", removals)
