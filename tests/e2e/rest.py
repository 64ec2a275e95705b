"""Checks that an idle cluster is quiet: nothing is written, and no object is reconciled repeatedly."""

from __future__ import annotations

import asyncio

from tests.e2e.system import RealSystem
from tests.support.manifests import name_of
from tests.support.types import Object

STILL, QUIET = 4.0, 10.0
OFTEN = 3
"""The highest number of calls for an idle object in `QUIET` seconds.

One is at its own request, one for the periodic resync, and one for an earlier event. An endless loop has hundreds.
"""


def key(item: Object) -> str:
    return f"{item['kind']} {name_of(item)}"


async def versions(system: RealSystem) -> dict[str, tuple[str, int]]:
    """Returns resourceVersion and generation of every object."""
    metas = {key(item): item["metadata"] for item in await system.objects()}
    return {name: (meta["resourceVersion"], meta["generation"]) for name, meta in metas.items()}


async def calm(system: RealSystem) -> dict[str, tuple[str, int]]:
    """Waits until no object was written for `STILL` seconds. Returns the versions."""
    found = [await versions(system)]

    async def unchanged() -> bool:
        await asyncio.sleep(STILL)
        found.append(await versions(system))
        return found[-1] == found[-2]

    await system.until(unchanged, within=60)
    return found[-1]


async def at_rest(system: RealSystem) -> None:
    """Checks that no object is written any more and that webhooks and Metacontroller are in no loop."""
    before = await calm(system)
    passes = system.passes.copy()
    await asyncio.sleep(QUIET)
    after = await versions(system)
    assert after == before, {name for name in before if before[name] != after.get(name)}
    often = {name: count for name, count in (system.passes - passes).items() if count > OFTEN}
    assert not often, f"passes in {QUIET:.0f} s over objects at rest: {often}"
