"""What a seed is about: its objects, what the user does before the final removal, and the kinds of faults."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from tests.properties.campaign.plan import Plan
from tests.properties.data_campaign.stacks import STACKS

FAULTS = {"restart": 6, "lost_call": 4, "bad_answer": 1, "second_replica": 1, "kube_outage": 1, "lists_fail": 1}
"""The disturbances of `Chaos`, with their weights."""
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
IN_CI = range(1, 31)
"""The seeds that `.ci/run` runs."""


def plan_of(seed: int) -> Plan:
    """Returns a plan whose `extras` are the episodes, in their order."""
    chance = seeded_random(seed + 2**35)
    [stack] = chance.choices(list(STACKS), list(STACKS.values()))
    faults = chance.choices(list(FAULTS), list(FAULTS.values()), k=chance.choice((1, 2, 3)))
    [count] = chance.choices((0, 1, 2, 3), (35, 45, 16, 4))
    return Plan(stack, tuple(faults), tuple(chance.choices(list(EPISODES), list(EPISODES.values()), k=count)))
