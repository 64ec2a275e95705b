"""One seed: creates a stack (a set of objects), runs the episodes (tasks of the user), and ends with a removal."""

from __future__ import annotations

from types import ModuleType

from hooks.common.clock import seeded_random
from tests.properties.campaign import rebuild
from tests.properties.campaign.plan import Plan
from tests.properties.data_campaign import (
    adopted_access,
    console,
    database_restore,
    removals,
    renames,
    restores,
    situations,
    tool_prunes,
)
from tests.properties.data_campaign.cluster import FAULTS
from tests.properties.data_campaign.copies import seeds as copies
from tests.properties.data_campaign.harness import DataHarness
from tests.properties.data_campaign.stacks import STACKS
from tests.properties.driver.result import Result

EPISODES = {
    "move": 30,
    "move_and_back": 6,
    "move_namespace": 8,
    "forget_annotation": 14,
    "mistype_annotation": 6,
    "replace": 5,
    "restore": 24,
    "restore_old_backup": 4,
}
"""The functions of `renames` and `restores`, with their weights."""


def draw_plan(seed: int) -> Plan:
    """Returns a plan whose `extras` are the episodes, in their order."""
    rng = seeded_random(seed + 2**35)  # the offset gives the plan its own random numbers
    [stack] = rng.choices(list(STACKS), list(STACKS.values()))
    faults = rng.choices(list(FAULTS), list(FAULTS.values()), k=rng.choice((1, 2, 3)))
    if removes_adopted_access(seed):
        return Plan(rng.choice(adopted_access.STACKS), tuple(faults), ())
    [count] = rng.choices((0, 1, 2, 3), weights=(35, 45, 16, 4))
    return Plan(stack, tuple(faults), tuple(rng.choices(list(EPISODES), list(EPISODES.values()), k=count)))


def removes_adopted_access(seed: int) -> bool:
    return seed % 32 in (2, 5, 23)


def other_variant(seed: int) -> ModuleType | None:
    """Returns the variant that this seed runs instead. That is rare, because those seeds cost twice as much."""
    if seed % 8 == 6:
        return copies
    return rebuild if seed % 16 in (9, 13) else None


async def run_seed(seed: int) -> Result:
    if variant := other_variant(seed):
        return await variant.run_seed(seed)
    harness = DataHarness(draw_plan(seed), seed)
    return await harness.run(_scenario(harness))


async def _scenario(harness: DataHarness) -> None:
    await harness.install()
    if removes_adopted_access(harness.result.seed):
        await harness.run_episode("remove_adopted_access", adopted_access)
        return
    if "volume" in harness.git.entries and harness.sometimes(0.15):
        await console.create_and_adopt_volume(harness)
    has_restore = "dump" in harness.git.entries
    if has_restore:
        await database_restore.run_once(harness)
    if harness.plan.extras and harness.sometimes(0.3):
        await situations.set_guard(harness)
    for episode in harness.plan.extras:
        await harness.run_episode(episode, restores, renames)
    await renames.prune_old_objects(harness)
    if has_restore:
        await database_restore.apply_again(harness)
    is_pruned_by_tool = harness.result.seed % 16 in (4, 8, 11)
    await harness.run_episode("prune_by_tool" if is_pruned_by_tool else "remove", removals, tool_prunes)
