"""`make bench`: prints one figure per line as `NAME VALUE UNIT`, and `bench: done` at the end.

Most figures are measured in virtual time, so they do not depend on this machine. Only the micro figures and those of
the Component operator use real time; compare their ratios within one run.
"""

from __future__ import annotations

import asyncio
import sys

import uvloop

from tests.bench.component import large_component
from tests.bench.figures import Figure
from tests.bench.life import whole_life
from tests.bench.rendering import rendering
from tests.bench.rest import at_rest
from tests.support.time import virtual_loop


async def figures() -> list[Figure]:
    return [*await whole_life(), *await at_rest()]


def main() -> int:
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        for figure in runner.run(figures()):
            print(figure)
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        for figure in (*runner.run(large_component()), *runner.run(rendering())):
            print(figure)
    print("bench: done")
    return 0


if __name__ == "__main__":
    sys.exit(main())
