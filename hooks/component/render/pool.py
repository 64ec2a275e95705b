"""Runs jobs on a few workers, so that one slow chart does not stop all other Components."""

from __future__ import annotations

import asyncio
import marshal
from collections.abc import Awaitable, Callable, Sequence
from contextlib import AsyncExitStack
from typing import NamedTuple, Protocol

from cachetools import TTLCache

from hooks.component.render.job import IN_KUSTOMIZE, Answer, Job, Question
from hooks.component.render.process import TOO_SLOW, Asked, Rendered, Stopped
from hooks.component.turns import Turn, Turns

SECONDS = 10.0
"""Time in a worker for one render, without the time that it waits for answers."""
KUSTOMIZED = 1200
"""Objects that kustomize builds in that time. It needs four times as long for twice as many."""
TRACE_SECONDS = 3.0
"""Time for a second attempt, which finds out where the first one stopped."""
PAUSE = 60.0
"""Seconds for which a job that stopped a worker is not run again."""
SLOW = 1.0
"""Seconds for which one Namespace may have all workers. Then its last job is stopped, and waits for another one."""
BARRED = 600.0
"""Seconds for which that Namespace then leaves one worker to the others."""
HOLD = 0.25
"""Seconds for which a job may keep its worker only to wait for answers, while others need it. A job that has worked for
longer may wait that long, up to `SLOW`, because it must repeat the work."""

Answering = Callable[[Question], Awaitable[Answer | None]]
"""Returns None to end the job. A call that is cancelled must not lose its answer."""


class Worker(Protocol):
    @property
    def running(self) -> bool: ...

    async def ask(self, request: bytes, seconds: float) -> Rendered | Asked | Stopped:
        """Returns the reply of the worker. Calls do not overlap."""

    async def start(self) -> None:
        """Prepares for a request, which can come at any moment."""

    async def aclose(self) -> None: ...


class _Seat(NamedTuple):
    worker: Worker
    turn: Turn
    answering: Answering | None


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

    async def run(self, job: Job, answering: Answering | None = None) -> Rendered:
        """Returns the result. It is void if one of its questions has got no answer.

        Raises `Busy` instead of waiting behind slow jobs of the same Namespace: waiting passes would occupy all of
        Metacontroller's workers.
        """
        count = len(self.workers)
        while True:
            most = count - 1 if job.home in self._slow else count
            async with self._turns.take(job.home, most, SLOW) as turn:
                borrowed = turn.place == count > 1
                if borrowed and job.home in self._slow:  # it was found slow while this job waited
                    continue
                if (result := await self._in_worker(job, turn, answering, borrowed)) is not None:
                    return result
                self._slow[job.home] = None

    async def _in_worker(self, job: Job, turn: Turn, answering: Answering | None, borrowed: bool) -> Rendered | None:
        """Returns None if the job is too much for a borrowed worker."""
        # A slow job ends its worker. Its Namespace leaves the running one to others.
        worker = max(reversed(self._idle), key=lambda one: one.running != (job.home in self._slow))
        self._idle.remove(worker)
        spare = asyncio.get_running_loop().create_task(self._keep_one_ready())
        seat = _Seat(worker, turn, answering)
        try:
            result = await self._converse(seat, job, SLOW if borrowed else self._seconds)
            if isinstance(result, Rendered):
                return result
            if not borrowed:
                return await self._explain(seat, job, result)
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

    async def _converse(self, seat: _Seat, job: Job, seconds: float) -> Rendered | Stopped:
        """Sends the job, and then the answer to each question of the worker."""
        clock = asyncio.get_running_loop().time
        request, began, waited = marshal.dumps(tuple(job)), clock(), 0.0
        while isinstance(result := await seat.worker.ask(request, seconds + began + waited - clock()), Asked):
            asked = clock()
            allowed = min(max(HOLD, asked - began - waited), SLOW)
            try:
                request = marshal.dumps(await self._answer(seat, result.question, allowed - waited))
            except BaseException:  # the next job would be taken for the answer
                await seat.worker.aclose()
                raise
            waited += clock() - asked
        self.restarts += isinstance(result, Stopped)
        return result

    async def _answer(self, seat: _Seat, question: Question, patience: float) -> Answer | None:
        """Waits for the answer. When the patience is used up, it does so only until somebody needs a worker."""
        with seat.turn.resting():
            while seat.answering:
                limit = asyncio.timeout(patience if patience > 0 or self._turns.wanted else HOLD)
                try:
                    async with limit:
                        return await seat.answering(question)
                except TimeoutError:
                    if not limit.expired():
                        raise
                if self._turns.wanted:
                    break
                patience = 0
        return None

    async def _explain(self, seat: _Seat, job: Job, first: Stopped) -> Rendered:
        """Runs the job again with a trace. It succeeds if something else had stopped the worker."""
        second = await self._converse(seat, job._replace(trace=True), self._trace_seconds)
        slow = first.text == TOO_SLOW
        if isinstance(second, Rendered) and (not slow or job.answers.keys() >= set(second.questions)):
            return second
        text = f"rendering took longer than {self._seconds:g} s" if slow else first.text
        if isinstance(second, Stopped) and second.place == IN_KUSTOMIZE:
            text += f", and stopped in kustomize, which handles about {KUSTOMIZED:,} objects: use several Components"
        elif isinstance(second, Stopped) and second.place:
            text += f", and stopped near {second.place}: check the loops and the sizes there"
        return Rendered([], text, expires=job.now + PAUSE)

    async def aclose(self) -> None:
        """Ends the workers after their present jobs."""
        async with AsyncExitStack() as held:
            for _ in self.workers:
                await held.enter_async_context(self._turns.take("", len(self.workers)))
            for worker in self.workers:
                await worker.aclose()
