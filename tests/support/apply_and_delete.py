"""Applies a set of objects in random order and waits until all are Active; deletes them and waits until all are gone.

The behaviour tests and the benchmark use it.
"""

from __future__ import annotations

from typing import Any

from hooks.clock import Random, seeded
from tests.support.checks import no_duplicates, no_leftovers, settled
from tests.support.house import House
from tests.support.manifests import name_of

Object = dict[str, Any]


def order(seed: int) -> Random:
    """Returns the random source for an order, and prints the seed for a failing test."""
    print(f"order seed {seed}")  # noqa: T201 - pytest shows it with the failure
    return seeded(seed)


async def apply_all(house: House, items: list[Object], chance: Random, within: float = 180.0) -> float:
    """Applies the objects in random order. Returns the seconds until all are Active and Ready."""
    shuffled = [*items]
    chance.shuffle(shuffled)
    await house.apply(*shuffled)
    return await house.until(lambda: all_settled(house), within)


async def all_settled(house: House) -> bool:
    return all(settled(item) for item in await house.objects())


async def delete_all(house: House, chance: Random, within: float = 180.0) -> float:
    """Deletes all objects in random order and checks that the cloud has no leftovers or duplicates."""
    items = await house.objects()
    chance.shuffle(items)
    for item in items:
        await house.delete(item["kind"], name_of(item), item["metadata"]["namespace"])
    return await ended(house, within)


async def ended(house: House, within: float = 180.0) -> float:
    took = await house.until(house.all_gone, within)
    await no_leftovers(house)
    await no_duplicates(house)
    return took
