"""The cost of lookups in which each name comes from the result of the previous lookup, in a real worker process."""

from __future__ import annotations

import time
from contextlib import aclosing

from benchmarks.figures import Figure
from benchmarks.process import cpu_seconds
from hooks.component.render.pool import RENDER_TIMEOUT, WorkerPool
from hooks.component.render.process import WorkerProcess
from hooks.component.render.renderer import MAX_LOOKUPS, Renderer
from tests.support.rendering import LOOKUP_FUNCTION_BY_SOURCE, answer_chained_lookup, build_render_job, chained_lookups

REPETITIONS = 5


async def lookups() -> list[Figure]:
    figures = []
    async with aclosing(WorkerPool([worker := WorkerProcess()])) as pool:
        # The start of the process does not count.
        await pool.run(build_render_job(chained_lookups("chart", count=1)), answer_chained_lookup)
        for kind in LOOKUP_FUNCTION_BY_SOURCE:  # the forms of a source, such as a chart or a folder
            few, many = [await _cpu(pool, worker, kind, count) for count in (MAX_LOOKUPS // 10, MAX_LOOKUPS)]
            figures += [
                Figure(f"lookups_{kind}_{MAX_LOOKUPS}_cpu", many, "seconds", limit=RENDER_TIMEOUT),
                Figure(f"lookups_{kind}_{MAX_LOOKUPS}_to_{MAX_LOOKUPS // 10}", many / few, "times", limit=15),
            ]
    return figures


async def _cpu(pool: WorkerPool, worker: WorkerProcess, kind: str, count: int) -> float:
    """Returns the CPU seconds of one render, in the worker and in this process."""
    assert worker._process is not None
    pid, job = worker._process.pid, build_render_job(chained_lookups(kind, count))
    began = cpu_seconds(pid) + time.process_time()
    for _ in range(REPETITIONS):
        result = await Renderer(pool).render("uid", job, answer_chained_lookup)
        assert [obj["data"]["text"] for obj in result.objects] == [str(count)], result.fault
    return (cpu_seconds(pid) + time.process_time() - began) / REPETITIONS
