"""Applies a set of objects in random order and waits until all are Active; deletes them and waits until all are gone.

The tests of the Aruba operator and the benchmark use it.
"""

from __future__ import annotations

from hooks.common.clock import Random, seeded_random
from tests.support.checks import assert_no_duplicates, assert_no_leftovers, is_active_and_ready
from tests.support.manifests import name_of
from tests.support.system import System
from tests.support.types import Object


def seeded_rng(seed: int) -> Random:
    """Returns the random source for an order, and prints the seed for a failing test."""
    print(f"order seed {seed}")  # noqa: T201 - pytest shows it with the failure
    return seeded_random(seed)


async def apply_all(system: System, items: list[Object], rng: Random, within: float = 300.0) -> float:
    """Applies the objects in random order. Returns the seconds until all are Active and Ready."""
    shuffled = [*items]
    rng.shuffle(shuffled)
    await system.apply(*shuffled)
    return await system.seconds_until(lambda: all_active_and_ready(system), within)


async def all_active_and_ready(system: System) -> bool:
    return all(is_active_and_ready(item) for item in await system.objects())


async def delete_all(system: System, rng: Random, within: float = 180.0) -> float:
    """Deletes all objects in random order and checks that the cloud has no leftovers or duplicates."""
    items = await system.objects()
    rng.shuffle(items)
    for item in items:
        await system.delete(item["kind"], name_of(item), item["metadata"]["namespace"])
    return await until_all_deleted(system, within)


async def until_all_deleted(system: System, within: float = 180.0) -> float:
    """Waits until all objects are gone, and checks the cloud for leftovers and duplicates. Returns the seconds."""
    took = await system.seconds_until(system.all_gone, within)
    await assert_no_leftovers(system)
    await assert_no_duplicates(system)
    return took
