"""The life of several stacks at once, in real time. A stack is the set full: a server and all that it needs."""

from __future__ import annotations

import time

from tests.bench.figures import Figure, limited
from tests.bench.objects import for_each
from tests.bench.rig import running_rig
from tests.support.stacks import stack_of


async def stacks(count: int, real: bool = False) -> list[Figure]:
    items = [item for number in range(count) for item in stack_of("full", f"shop-{number}")]
    async with (
        running_rig(real) as rig,
        rig.hooks() as hooks,
        rig.plane.metacontroller(hooks.port) as report,
        rig.objects.watching(),
    ):
        async with hooks.measured(len(items)) as figures:
            began = time.monotonic()
            await for_each(items, rig.objects.create)
            await rig.objects.until_active(items)
            active = time.monotonic()
            assert rig.resources() == len(items), f"{rig.resources()} resources for {len(items)} objects"
            await for_each(items, rig.objects.delete)
            await rig.objects.until_gone(items)
            figures.append(Figure("to_active", active - began, "seconds"))
            figures.append(Figure("to_gone", time.monotonic() - active, "seconds"))
        assert not rig.resources(), f"{rig.resources()} resources are left in the cloud"
        return limited([*figures, *await report()], passes=20)
