"""Deletes very many Active objects, in real time."""

from __future__ import annotations

import time

from benchmarks.copies import PROJECTS, create_originals, store_copies
from benchmarks.environment import BenchEnvironment, Hooks, bench_environment
from benchmarks.figures import Figure
from benchmarks.objects import for_each
from tests.support.types import Object
from tests.support.waiting import until


async def delete_all(size: int, real: bool = False) -> list[Figure]:
    """Deletes all objects of several Projects, and the Projects, at once."""
    async with bench_environment(real) as env:
        items = await store_copies(env, await create_originals(env, PROJECTS), size)
        return await _delete(env, items, items)


async def delete_project(children: int, real: bool = False) -> list[Figure]:
    """Deletes only the Project. The operator deletes its children."""
    async with bench_environment(real) as env:
        originals = await create_originals(env, count=1)
        return await _delete(env, [originals[0].project], await store_copies(env, originals, 1 + children))


async def _delete(env: BenchEnvironment, deleted: list[Object], items: list[Object]) -> list[Figure]:
    async with env.hooks() as hooks, env.plane.metacontroller(hooks.port) as report, env.objects.watching():
        await _until_idle(hooks, len(items))
        assert env.resources() == len(items), f"{env.resources()} resources for {len(items)} objects"
        before = {figure.name: figure.value for figure in await report() if figure.unit != "MB"}
        async with hooks.measured(len(items)) as figures:
            began = time.monotonic()
            await for_each(deleted, env.objects.delete)
            await env.objects.until_gone(items)
            figures.append(Figure("to_gone", time.monotonic() - began, "seconds"))
        assert not env.resources(), f"{env.resources()} resources are left in the cloud"
        return [*figures, *(item._replace(value=item.value - before.get(item.name, 0)) for item in await report())]


async def _until_idle(hooks: Hooks, objects: int) -> None:
    """Waits until Metacontroller has called for all objects and is nearly idle."""
    passes = [0.0]

    async def is_idle() -> bool:
        passes.append((await hooks.work()).passes)
        # Nearly idle: at most 1% of the objects had a pass in the last second.
        return passes[-1] >= objects and passes[-1] - passes[-2] <= objects / 100

    await until(is_idle, describe=lambda: f"{objects} objects are not at rest after {passes[-1]:.0f} passes", every=1.0)
