"""What a seed is about: the kind of its copies, and what happens between the first copy and the recovery."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from tests.properties.campaign.plan import Plan
from tests.properties.data_campaign.plan import FAULTS

KINDS = {"Backup": 50, "Snapshot": 15, "DBaaSBackup": 35}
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


def plan_of(seed: int) -> Plan:
    """Returns a plan whose `objects` is the kind of the copies, and whose `extras` are the episodes."""
    chance = seeded_random(seed + 2**37)
    [kind] = chance.choices(list(KINDS), list(KINDS.values()))
    faults = chance.choices(list(FAULTS), list(FAULTS.values()), k=chance.choice((1, 2)))
    [count] = chance.choices((1, 2, 3, 4), (15, 45, 30, 10))
    episodes = chance.choices(list(EPISODES), list(EPISODES.values()), k=count)
    if chance.random() < 0.05:  # no other episode expects adopted resources
        episodes[-1] = "delete_adopted_project"
    return Plan(kind, tuple(faults), tuple(episodes))
