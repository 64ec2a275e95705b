"""Runs jobs on a few workers, so that one slow chart does not stop all other Components."""

from __future__ import annotations

import asyncio
import marshal
from collections.abc import Sequence
from contextlib import AsyncExitStack
from typing import Protocol

from hooks.component.render.job import Job
from hooks.component.render.process import TOO_SLOW, Rendered, Stopped

SECONDS = 10.0
"""Time in the workers for one render, with all its rounds."""
TRACE_SECONDS = 3.0
"""Time for a second attempt, which finds out where the first one stopped."""
PAUSE = 60.0
"""Seconds for which a job that stopped a worker is not run again."""


class Worker(Protocol):
    @property
    def running(self) -> bool: ...

    async def ask(self, request: bytes, seconds: float) -> Rendered | Stopped:
        """Returns the reply of the worker. Calls do not overlap."""

    async def aclose(self) -> None: ...


class Pool:
    """A worker starts only when all running ones are busy. `restarts` counts those that a job has stopped."""

    def __init__(self, workers: Sequence[Worker], seconds: float = SECONDS, trace: float = TRACE_SECONDS) -> None:
        self.workers = workers
        self.restarts = 0
        self._seconds = seconds
        self._trace_seconds = trace
        self._idle = list(workers)
        self._free = asyncio.Semaphore(len(workers))

    @property
    def running(self) -> int:
        return sum(worker.running for worker in self.workers)

    async def run(self, job: Job, spent: float) -> tuple[Rendered, float]:
        """Returns the result, and the seconds that the render has spent in workers, with those of earlier rounds."""
        async with self._free:
            worker, clock = self._idle.pop(), asyncio.get_running_loop().time
            began = clock()
            try:
                result = await self._ask(worker, job, self._seconds - spent)
                if isinstance(result, Stopped):
                    result = await self._explain(worker, job, result)
            finally:
                self._idle.append(worker)
        return result, spent + clock() - began

    async def _ask(self, worker: Worker, job: Job, seconds: float) -> Rendered | Stopped:
        result = await worker.ask(marshal.dumps(tuple(job)), seconds)
        self.restarts += isinstance(result, Stopped)
        return result

    async def _explain(self, worker: Worker, job: Job, first: Stopped) -> Rendered:
        """Runs the job again with a trace. It succeeds if something else had stopped the worker."""
        second = await self._ask(worker, job._replace(trace=True), self._trace_seconds)
        slow = first.text == TOO_SLOW
        if isinstance(second, Rendered) and (not slow or job.answers.keys() >= set(second.questions)):
            return second
        text = f"rendering took longer than {self._seconds:g} s" if slow else first.text
        if isinstance(second, Stopped) and second.place:
            text += f", and stopped near {second.place}: check the loops and the sizes there"
        return Rendered([], text, expires=job.now + PAUSE)

    async def aclose(self) -> None:
        """Ends the workers after their present jobs."""
        async with AsyncExitStack() as held:
            for _ in self.workers:
                await held.enter_async_context(self._free)
            for worker in self.workers:
                await worker.aclose()
