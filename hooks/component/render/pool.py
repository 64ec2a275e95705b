"""Runs jobs on a few workers, so that one slow chart does not stop all other Components."""

from __future__ import annotations

import asyncio
import marshal
from collections.abc import Sequence
from contextlib import AsyncExitStack
from typing import Protocol

from cachetools import TTLCache

from hooks.component.render.job import Job
from hooks.component.render.process import TOO_SLOW, Rendered, Stopped
from hooks.component.turns import Turns

SECONDS = 10.0
"""Time in the workers for one render, with all its rounds."""
TRACE_SECONDS = 3.0
"""Time for a second attempt, which finds out where the first one stopped."""
PAUSE = 60.0
"""Seconds for which a job that stopped a worker is not run again."""
SLOW = 1.0
"""Seconds for which one Namespace may have all workers. Then its last job is stopped, and waits for another one."""
BARRED = 600.0
"""Seconds for which that Namespace then leaves one worker to the others."""


class Worker(Protocol):
    @property
    def running(self) -> bool: ...

    async def ask(self, request: bytes, seconds: float) -> Rendered | Stopped:
        """Returns the reply of the worker. Calls do not overlap."""

    async def start(self) -> None:
        """Prepares for a request, which can come at any moment."""

    async def aclose(self) -> None: ...


class Pool:
    """Namespaces take turns. A worker starts only when all running ones are busy.

    `restarts` counts those that a job has stopped.
    """

    def __init__(self, workers: Sequence[Worker], seconds: float = SECONDS, trace: float = TRACE_SECONDS) -> None:
        self.workers = workers
        self.restarts = 0
        self._seconds = seconds
        self._trace_seconds = trace
        self._idle = list(workers)
        self._turns = Turns(len(workers))
        self._slow: TTLCache[str, None] = TTLCache(10_000, BARRED, lambda: asyncio.get_running_loop().time())

    @property
    def running(self) -> int:
        return sum(worker.running for worker in self.workers)

    async def run(self, job: Job, spent: float) -> tuple[Rendered, float]:
        """Returns the result, and the seconds that the render has spent in workers, with those of earlier rounds.

        Raises `Busy` instead of waiting behind slow jobs of the same Namespace: waiting passes would occupy all of
        Metacontroller's workers.
        """
        clock, count = asyncio.get_running_loop().time, len(self.workers)
        while True:
            most = count - 1 if job.home in self._slow else count
            async with self._turns.take(job.home, most, SLOW) as turn:
                borrowed = turn.place == count > 1
                if borrowed and job.home in self._slow:  # it was found slow while this job waited
                    continue
                began = clock()
                if (result := await self._in_worker(job, self._seconds - spent, borrowed)) is not None:
                    return result, spent + clock() - began
                self._slow[job.home] = None

    async def _in_worker(self, job: Job, seconds: float, borrowed: bool) -> Rendered | None:
        """Returns None if the job is too slow for a borrowed worker."""
        # A slow job ends its worker. Its Namespace leaves the running one to others.
        worker = max(reversed(self._idle), key=lambda one: one.running != (job.home in self._slow))
        self._idle.remove(worker)
        spare = asyncio.get_running_loop().create_task(self._keep_one_ready())
        try:
            async with asyncio.timeout(SLOW if borrowed else None):
                result = await self._ask(worker, job, seconds)
                return await self._explain(worker, job, result) if isinstance(result, Stopped) else result
        except TimeoutError:
            self.restarts += 1
            await worker.start()  # another Namespace may need it next
            return None
        finally:
            spare.cancel()
            self._idle.append(worker)

    async def _keep_one_ready(self) -> None:
        """Starts a free worker during a slow job, so that the next Namespace need not wait for its start."""
        while True:
            await asyncio.sleep(SLOW)
            if self._idle and not any(one.running for one in self._idle):
                await self._idle[-1].start()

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
                await held.enter_async_context(self._turns.take("", len(self.workers)))
            for worker in self.workers:
                await worker.aclose()
