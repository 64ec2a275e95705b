"""What a seed is about: which objects, and which kinds of faults.

Most seeds have few objects and few kinds of faults (swarm testing). They are cheap, and their faults meet the same
object again and again instead of hiding each other. Some seeds have a whole stack, or all kinds of faults.
"""

from __future__ import annotations

from typing import NamedTuple

from hooks.common.clock import Random, seeded_random

STACKS = {
    "groups": 90,  # "groups", "managed" and "resize" run a seed of the variant with that name
    "managed": 15,
    "resize": 15,
    "project": 220,  # a Project
    "key": 160,  # ... with a KeyPair
    "address": 160,  # ... with an ElasticIP
    "volume": 160,  # ... with a BlockStorage
    "vpc": 80,  # ... with a VPC
    "subnet": 25,  # ... and a Subnet
    "rules": 52,  # ... or a SecurityGroup and a SecurityRule
    "network": 4,  # ... or all three
    "no-server": 3,  # every kind but the server
    "server": 8,  # every kind
    "full": 8,  # ... and a data volume
}
"""The stacks, each with its share of 1,000 seeds."""
FAULTS = {
    "slow_post": 4,
    "lost_call": 4,
    "error_response": 3,
    "done_but_refused": 4,
    "throttled": 2,
    "revoked": 2,
    "token_endpoint_down": 1,
    "restart": 3,
    "second_replica": 2,
    "cloud_outage": 1,
    "kube_outage": 2,
    "removed_in_console": 2,
    "copied_in_console": 2,
    "tags_removed": 1,
    "moved_in_console": 1,
    "wrong_key": 2,
    "lists_fail": 2,
}
"""The faults, each a method of `Chaos`, with their weights."""
EXTRAS = {
    "lag": 0.5,
    "replace": 0.5,
    "delete": 0.5,
    "second_cluster": 0.06,
    "deleted_in_use": 0.5,
    "late_protection": 0.05,
    "edit_rule": 0.8,
    "edit_server": 0.8,
}
"""What else a seed may contain, with its probability. `lag` delays the cloud's reads; the rest are user actions."""
LASTING_QUIRKS: dict[str, tuple[object, ...]] = {
    "serverInterfaces": ("withSubnet", "empty", "noSubnet"),
    "serverLinks": ("noGroups", "noVolumes", "noAddress", "empty", "null"),
    "backLinks": ("empty", "null"),
    "deletedRead": ("Deleted",),
    "portlessRules": ("null", "*"),
    "pageLimit": (1, 2),
    **dict.fromkeys(("thinServerList", "earlyActive", "refuseSecondAssociate", "listsOmitTags"), (True,)),
    **dict.fromkeys(("deletedListed", "firstSubnetDefault", "firstGroupDefault", "volumeLinksCopies"), (True,)),
    "uniqueNames": (True,),
}
"""Quirks that the cloud of a seed may have from start to end. `Chaos` sets those that come and go."""


def draw_lasting_quirks(seed: int) -> dict[str, object]:
    """Returns the lasting quirks. Each of the first three is on in two of three seeds, each other in one of four."""
    rng = seeded_random(seed + 2**33)  # the offset gives the quirks their own random numbers
    shares = {name: 2 / 3 if number < 3 else 1 / 4 for number, name in enumerate(LASTING_QUIRKS)}
    return {name: rng.choice(values) for name, values in LASTING_QUIRKS.items() if rng.random() < shares[name]}


class Plan(NamedTuple):
    """The name of a seed's set of objects, its kinds of faults, and what else happens in it."""

    objects: str
    faults: tuple[str, ...]
    extras: tuple[str, ...]


def draw_faults(rng: Random, weights: dict[str, int]) -> tuple[str, ...]:
    """Returns a few kinds of faults, or with 100 draws nearly all."""
    return tuple(rng.choices(list(weights), list(weights.values()), k=rng.choice((1, 2, 2, 3, 3, 4, 6, 100))))


def draw_extras(rng: Random, shares: dict[str, float]) -> tuple[str, ...]:
    return tuple(name for name, share in shares.items() if rng.random() < share)


def draw_plan(seed: int) -> Plan:
    rng = seeded_random(seed + 2**32)  # each offset gives a seed another independent sequence of numbers
    [objects] = rng.choices(list(STACKS), list(STACKS.values()))
    return Plan(objects, draw_faults(rng, FAULTS), draw_extras(rng, EXTRAS))
