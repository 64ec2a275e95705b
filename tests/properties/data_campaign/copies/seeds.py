"""One seed: lets a schedule make copies, runs the episodes with nights between them, and uses the copies."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from tests.properties.campaign.plan import Plan
from tests.properties.data_campaign.cluster import FAULTS
from tests.properties.data_campaign.copies import losses, recovery, removals, renames, runs
from tests.properties.data_campaign.copies.harness import CopiesHarness
from tests.properties.data_campaign.copies.repository import Schedule
from tests.properties.driver.result import Result

KINDS = {"Backup": 50, "Snapshot": 15, "DBaaSBackup": 35}  # the kinds of the copies, with their weights
EPISODES = {
    "repeat_request": 5,
    "fail_run": 7,
    "rename_source": 8,
    "rename_schedule": 8,
    "rename_schedule_again": 6,
    "reuse_name": 5,
    "move_namespace": 4,
    "lose_source": 14,
    "lose_cluster": 18,
    "lose_everything": 8,
    "protect_source": 3,
    "delete_source": 6,
    "delete_schedule": 4,
    "delete_copy": 3,
    "delete_namespace": 9,
}
"""The functions of `runs`, `renames`, `losses` and `removals`, with their weights."""


def draw_plan(seed: int) -> Plan:
    """Returns a plan whose `objects` is the kind of the copies, and whose `extras` are the episodes."""
    rng = seeded_random(seed + 2**37)  # the offset gives this variant its own random numbers
    [kind] = rng.choices(list(KINDS), list(KINDS.values()))
    faults = rng.choices(list(FAULTS), list(FAULTS.values()), k=rng.choice((1, 2)))
    [count] = rng.choices((1, 2, 3, 4), weights=(15, 45, 30, 10))
    episodes = rng.choices(list(EPISODES), list(EPISODES.values()), k=count)
    if rng.random() < 0.05:  # no other episode expects adopted resources
        episodes[-1] = "delete_adopted_project"
    elif kind == "DBaaSBackup" and rng.random() < 0.2:
        episodes.append("reload_database")
    elif rng.random() < 0.1:
        episodes.append("lose_protection")
    return Plan(kind, tuple(faults), tuple(episodes))


async def run_seed(seed: int) -> Result:
    harness = CopiesHarness(draw_plan(seed), seed)
    return await harness.run(_scenario(harness))


async def _scenario(harness: CopiesHarness) -> None:
    harness.git.schedules.append(Schedule("nightly", harness.rng.choice((1, 1, 2, 2, 3))))
    await harness.install()
    await runs.run_nights(harness, harness.rng.choice((1, 2)))
    for episode in harness.plan.extras:
        if episode != "lose_cluster":
            await losses.recreate_source(harness)
        await harness.run_episode(episode, runs, renames, losses, removals)
        await harness.settle()
        await runs.run_nights(harness, harness.rng.choice((0, 1, 1, 2)))
    await harness.settle()
    if harness.lost and harness.sometimes(0.5):
        await losses.recreate_source(harness)
        await runs.run_nights(harness, harness.git.schedules[0].keep)
    elif harness.lost and harness.sometimes(0.5):
        await recovery.give_up_source(harness)
    await recovery.use_last_good_copies(harness)
    if harness.sometimes(0.3):
        await harness.run_episode("delete_everything", removals)
