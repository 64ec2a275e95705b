"""The plan of a seed: its stack (a set of objects), its kinds of faults, and its extras (optional actions).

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
    "rules": 52,  # ... or a SecurityGroup with two SecurityRules
    "network": 4,  # ... or the Subnet, the SecurityGroup and its rules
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
    "revoked": 2,  # all access tokens become invalid
    "token_endpoint_down": 1,
    "restart": 3,  # of the webhooks
    "second_replica": 2,
    "cloud_outage": 1,
    "kube_outage": 2,
    "removed_in_console": 2,
    "copied_in_console": 2,
    "tags_removed": 1,
    "moved_in_console": 1,
    "wrong_key": 2,
    "lists_fail": 1,
    "service_not_found": 1,
}
"""The faults, each a method of `Chaos`, with their weights."""
EXTRAS = {
    "lag": 0.5,  # the cloud's lists and reads show a new resource late
    "replace": 0.5,  # `kubectl replace`, which removes the annotations and the finalizer of the operator
    "delete": 0.5,  # an object is deleted and later applied again
    "second_cluster": 0.06,  # a snapshot of etcd is restored in a second cluster
    "deleted_in_use": 0.5,  # the objects that the server uses are deleted first
    "late_protection": 0.05,  # the Project is protected just after its deletion
    "edit_rule": 0.8,  # a rule gets another port, which replaces its resource
    "edit_server": 0.8,  # the server gets another subnet or security group
    "ignored_member": 0.3,  # the cloud ignores a member that the operator can correct, until the faults end
}
"""What else a seed may contain, with its probability."""
LASTING_QUIRKS: dict[str, tuple[object, ...]] = {
    "serverInterfaces": ("withSubnet", "empty", "noSubnet"),  # what `networkInterfaces` of a server shows
    "serverLinks": ("noGroups", "noVolumes", "noAddress", "empty", "null"),  # what its `linkedResources` lacks
    "backLinks": ("empty", "null"),  # `linkedResources` of the resources that a server uses
    "deletedRead": ("Deleted",),  # a deleted resource stays readable, with this state
    "portlessRules": ("null", "*"),  # the `port` of rules for ANY and ICMP
    "pageLimit": (1, 2),
    **dict.fromkeys(("thinServerList", "earlyActive", "refuseSecondAssociate", "listsOmitTags"), (True,)),
    **dict.fromkeys(("deletedListed", "firstSubnetDefault", "firstGroupDefault", "volumeLinksCopies"), (True,)),
    "uniqueNames": (True,),
}
"""Quirks of hooks/fakes/aruba_cloud/quirks.py that a seed may have from start to end. `Chaos` sets temporary ones."""

CORRECTABLE_MEMBERS = {
    "BlockStorage": ("properties.sizeGb",),
    "CloudServer": ("properties.elasticIp", "volumesToAttach"),
}
"""By kind: the members for the extra `ignored_member`. The server's subnets and groups may be hidden, and then nothing
would show that the cloud has ignored them."""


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
    """Returns a few kinds of faults. One seed in eight draws 100 times, and so gets nearly all kinds."""
    return tuple(rng.choices(list(weights), list(weights.values()), k=rng.choice((1, 2, 2, 3, 3, 4, 6, 100))))


def draw_extras(rng: Random, shares: dict[str, float]) -> tuple[str, ...]:
    return tuple(name for name, share in shares.items() if rng.random() < share)


def draw_plan(seed: int) -> Plan:
    rng = seeded_random(seed + 2**32)  # each offset gives a seed another independent sequence of numbers
    [objects] = rng.choices(list(STACKS), list(STACKS.values()))
    return Plan(objects, draw_faults(rng, FAULTS), draw_extras(rng, EXTRAS))
