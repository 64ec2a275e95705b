"""Checks that an idle cluster is quiet: nothing is written, and no object is reconciled repeatedly."""

from __future__ import annotations

import asyncio
from typing import Any

from tests.e2e.house import RealHouse
from tests.support.manifests import name_of

Object = dict[str, Any]
STILL, QUIET = 4.0, 10.0
OFTEN = 3
"""The highest number of calls for an idle object in `QUIET` seconds.

One is at its own request, one for the periodic resync, and one for an earlier event. An endless loop has hundreds.
"""


def key(item: Object) -> str:
    return f"{item['kind']} {name_of(item)}"


async def versions(house: RealHouse) -> dict[str, tuple[str, int]]:
    """Returns resourceVersion and generation of every object."""
    metas = {key(item): item["metadata"] for item in await house.objects()}
    return {name: (meta["resourceVersion"], meta["generation"]) for name, meta in metas.items()}


async def calm(house: RealHouse) -> dict[str, tuple[str, int]]:
    """Waits until no object was written for `STILL` seconds. Returns the versions."""
    found = [await versions(house)]

    async def unchanged() -> bool:
        await asyncio.sleep(STILL)
        found.append(await versions(house))
        return found[-1] == found[-2]

    await house.until(unchanged, within=60)
    return found[-1]


async def at_rest(house: RealHouse) -> None:
    """Checks that no object is written any more and that webhooks and Metacontroller are in no loop."""
    before = await calm(house)
    passes = house.passes.copy()
    await asyncio.sleep(QUIET)
    after = await versions(house)
    assert after == before, {name for name in before if before[name] != after.get(name)}
    often = {name: count for name, count in (house.passes - passes).items() if count > OFTEN}
    assert not often, f"passes in {QUIET:.0f} s over objects at rest: {often}"
