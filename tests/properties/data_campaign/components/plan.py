"""What a seed is about: its objects, and what the user does before deleting the Components."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from tests.properties.campaign.plan import Plan
from tests.properties.data_campaign.plan import FAULTS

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
IN_CI = range(1, 31)
"""The seeds that `.ci/run` runs."""


def plan_of(seed: int) -> Plan:
    """Returns a plan whose `extras` are the episodes, in their order."""
    chance = seeded_random(seed + 2**36)
    [stack] = chance.choices(list(STACKS), list(STACKS.values()))
    faults = chance.choices(list(FAULTS), list(FAULTS.values()), k=chance.choice((1, 2)))
    [count] = chance.choices((1, 2, 3), (64, 30, 6))
    episodes = chance.choices(list(EPISODES), list(EPISODES.values()), k=count)
    if chance.random() < 0.35:
        episodes.insert(0, "guard")
    if episodes[-1] == "roll_back" and "hand_over" not in episodes and chance.random() < 0.4:
        episodes[-1] = "stay_rolled_back"
    if stack == "volume" and chance.random() < 0.2:
        episodes = [
            "schedule",
            chance.choice(("roll_back", "roll_back", "prune", "guard", "hand_over", "restore", "move")),
        ]
    if stack == "dump" and chance.random() < 0.7:
        episodes = ["restore_database", "roll_back"]
    return Plan(stack, tuple(faults), tuple(episodes))
