"""Deletes very many Active objects, in real time."""

from __future__ import annotations

import time

from tests.bench.families import PROJECTS, founded, stored
from tests.bench.figures import Figure
from tests.bench.objects import for_each
from tests.bench.rig import Hooks, Rig, running_rig
from tests.e2e.waiting import until
from tests.support.types import Object


async def delete_all(size: int, real: bool = False) -> list[Figure]:
    """Deletes all objects of several Projects, and the Projects, at once."""
    async with running_rig(real) as rig:
        items = await stored(rig, await founded(rig, PROJECTS), size)
        return await _delete(rig, items, items)


async def delete_project(children: int, real: bool = False) -> list[Figure]:
    """Deletes only the Project. The operator deletes its children."""
    async with running_rig(real) as rig:
        families = await founded(rig, 1)
        return await _delete(rig, [families[0].project], await stored(rig, families, 1 + children))


async def _delete(rig: Rig, deleted: list[Object], items: list[Object]) -> list[Figure]:
    async with rig.hooks() as hooks, rig.plane.metacontroller(hooks.port) as report, rig.objects.watching():
        await _first_wave(hooks, len(items))
        assert rig.resources() == len(items), f"{rig.resources()} resources for {len(items)} objects"
        before = {figure.name: figure.value for figure in await report() if figure.unit != "MB"}
        async with hooks.measured(len(items)) as figures:
            began = time.monotonic()
            await for_each(deleted, rig.objects.delete)
            await rig.objects.until_gone(items)
            figures.append(Figure("to_gone", time.monotonic() - began, "seconds"))
        assert not rig.resources(), f"{rig.resources()} resources are left in the cloud"
        return [*figures, *(item._replace(value=item.value - before.get(item.name, 0)) for item in await report())]


async def _first_wave(hooks: Hooks, objects: int) -> None:
    """Waits until Metacontroller has called for all objects and is nearly idle."""
    passes = [0.0]

    async def over() -> bool:
        passes.append((await hooks.work()).passes)
        return passes[-1] >= objects and passes[-1] - passes[-2] <= objects / 100

    await until(over, lambda: f"{objects} objects are not at rest after {passes[-1]:.0f} passes", every=1.0)
