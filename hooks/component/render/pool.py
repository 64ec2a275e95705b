"""Runs jobs on a few workers, so that one slow chart does not stop all other Components.

A job that crashes a worker runs again with a trace, because the engine cannot say where it was. A pass does not wait
behind slow renders of its Namespace, because it would hold a worker of Metacontroller.
"""

import asyncio
import marshal
from collections.abc import Awaitable, Callable, Sequence
from contextlib import AsyncExitStack, suppress
from contextvars import Context
from typing import NamedTuple, Protocol

from cachetools import TTLCache

from hooks.component.fair_share import FairShareLimiter, Slot
from hooks.component.render.job import IN_KUSTOMIZE, Answer, Query, RenderJob
from hooks.component.render.process import TOO_SLOW, RenderResult, WorkerQuery, WorkerStopped

RENDER_TIMEOUT = 10.0
"""Seconds in a worker for one render, by default. Its start and its waits for answers do not count."""
STARVED_BELOW = 0.5
"""A job that took too long with less than this share of one core lacked CPU."""
KUSTOMIZE_CAPACITY = 1200
"""Objects that kustomize builds in that time. It needs four times as long for twice as many."""
TRACE_TIMEOUT = 3.0
"""Time for a second attempt, which finds out where the first one stopped."""
FAILURE_TTL = 60.0
"""Seconds for which a job that stopped a worker is not run again."""
BORROW_SECONDS = 1.0
"""How long one Namespace may occupy all workers. Then its last job is stopped, and waits for another worker."""
PENALTY_SECONDS = 600.0
"""How long that Namespace must then leave one worker to the others."""
ANSWER_WAIT = 0.25
"""Seconds for which a job may hold its worker only to wait for answers, while other jobs need it. A job that has worked
for longer may wait that long, up to `BORROW_SECONDS`, because it would have to repeat the work.
"""
START_AFTER = 0.5
"""Seconds for which a job waits for a running worker before it starts another, which takes time and 90 MB of memory."""
IDLE_SECONDS = 30.0
"""Seconds without a job after which the operator ends a worker, to free that memory."""

AnswerQuery = Callable[[Query], Awaitable[Answer | None]]
"""Answers a worker's query, or returns None to end the job. A cancelled call must not lose its answer."""


class SlowRenderError(Exception):
    """The pass has run out of time, and has spent it on its own templates and not on waiting for a worker."""


class Worker(Protocol):
    @property
    def running(self) -> bool: ...

    async def send(self, request: bytes, seconds: float) -> RenderResult | WorkerQuery | WorkerStopped:
        """Returns the reply of the worker. Calls do not overlap."""

    async def start(self) -> None:
        """Prepares for a request, which can come at any moment."""

    async def wait_until_ready(self) -> None:
        """Starts the worker if necessary, and waits until it can begin a job at once."""

    async def aclose(self) -> None: ...


class _Assignment(NamedTuple):
    worker: Worker
    slot: Slot
    answer_query: AnswerQuery | None


class WorkerPool:
    """Shares the workers fairly among Namespaces. A worker starts only when all running workers stay busy.

    `restarts` counts the workers that a job has stopped. With `idle_seconds`, a worker ends when it is not needed.

    A Namespace only borrows the last free worker (`BORROW_SECONDS`). A worker that was always reserved for others would
    halve the speed of a cluster with one Namespace and two workers. Endless templates in as many Namespaces as there
    are workers can still delay the other Namespaces.
    """

    def __init__(
        self,
        workers: Sequence[Worker],
        seconds: float = RENDER_TIMEOUT,
        trace: float = TRACE_TIMEOUT,
        idle_seconds: float | None = None,
    ) -> None:
        self.workers = workers
        self.restarts = 0
        self._seconds = seconds
        self._trace_seconds = trace
        self._idle = list(workers)
        self._idle_seconds = idle_seconds
        self._unused: set[Worker] = set()
        """The workers that have had no job since the last check for them."""
        self._ending_unused: asyncio.Task[None] | None = None
        self._loading = 0
        self._changed = asyncio.Event()
        """Is set when a worker has loaded its libraries, or has become idle."""
        self._limiter = FairShareLimiter(len(workers))
        self._penalized: TTLCache[str, None] = TTLCache(
            10_000, PENALTY_SECONDS, lambda: asyncio.get_running_loop().time()
        )

    @property
    def running(self) -> int:
        return sum(worker.running for worker in self.workers)

    async def run(self, job: RenderJob, answer_query: AnswerQuery | None = None) -> RenderResult:
        """Returns the result. It is invalid if one of its queries was not answered.

        Raises `NamespaceBusyError` instead of waiting behind slow jobs of the same Namespace: waiting passes would
        occupy all of Metacontroller's workers. At `job.ends_at`, raises `SlowRenderError` or else `TimeoutError`.
        """
        clock = asyncio.get_running_loop().time
        began = clock()
        starts: list[float] = []
        try:
            async with asyncio.timeout_at(job.ends_at):
                job = job._replace(time_limit=self._seconds)
                return await self._run_in_turn(job, answer_query, lambda: starts.append(clock()))
        except TimeoutError:
            if starts and clock() - starts[-1] >= starts[-1] - began:
                raise SlowRenderError from None
            raise

    async def _run_in_turn(
        self, job: RenderJob, answer_query: AnswerQuery | None, on_start: Callable[[], None]
    ) -> RenderResult:
        count = len(self.workers)
        while True:
            limit = count - 1 if job.component_namespace in self._penalized else count
            async with self._limiter.acquire(job.component_namespace, limit, BORROW_SECONDS) as slot:
                borrowed = slot.ordinal == count > 1
                if borrowed and job.component_namespace in self._penalized:  # it was found slow while this job waited
                    continue
                on_start()
                if (result := await self._run_in_worker(job, slot, answer_query, borrowed)) is not None:
                    return result
                self._penalized[job.component_namespace] = None

    async def _run_in_worker(
        self, job: RenderJob, slot: Slot, answer_query: AnswerQuery | None, borrowed: bool
    ) -> RenderResult | None:
        """Runs the job on an idle worker. Returns None if the job is too slow for a borrowed worker."""
        if job.component_namespace not in self._penalized:
            with slot.paused():
                await self._wait_for_running_worker()
        # A slow job ends its worker, so a penalized Namespace prefers a worker that has not started.
        worker = max(
            reversed(self._idle), key=lambda idle: idle.running != (job.component_namespace in self._penalized)
        )
        self._idle.remove(worker)
        self._unused.discard(worker)
        warm_up = asyncio.get_running_loop().create_task(self._keep_one_ready())
        assignment = _Assignment(worker, slot, answer_query)
        try:
            result = await self._exchange(assignment, job, BORROW_SECONDS if borrowed else self._seconds)
            if isinstance(result, RenderResult):
                return result
            if not borrowed:
                return await self._retry_with_trace(assignment, job, result)
            await worker.start()  # another Namespace may need it next
            return None
        finally:
            warm_up.cancel()
            self._idle.append(worker)
            self._changed.set()
            if self._idle_seconds and (self._ending_unused is None or self._ending_unused.done()):
                self._ending_unused = asyncio.create_task(self._end_unused(self._idle_seconds), context=Context())

    async def _end_unused(self, seconds: float) -> None:
        """Ends each worker that has had no job for `seconds`, at the latest after twice that time."""
        while self.running:
            self._unused = set(self._idle)
            await asyncio.sleep(seconds)
            for worker in self.workers:
                if worker in self._unused and worker.running:
                    await worker.aclose()

    async def _wait_for_running_worker(self) -> None:
        """Waits briefly if only workers that would have to start are idle. Most jobs take milliseconds."""
        with suppress(TimeoutError):
            while (self.running or self._loading) and not any(worker.running for worker in self._idle):
                self._changed.clear()
                async with asyncio.timeout(None if self._loading else START_AFTER):
                    await self._changed.wait()

    async def _keep_one_ready(self) -> None:
        """Starts a free worker during a slow job, so that the next Namespace need not wait for its start."""
        while True:
            was_loading = self._loading
            await asyncio.sleep(BORROW_SECONDS)
            if self._idle and not was_loading and not any(candidate.running for candidate in self._idle):
                await self._idle[-1].start()

    async def _exchange(self, assignment: _Assignment, job: RenderJob, seconds: float) -> RenderResult | WorkerStopped:
        """Sends the job, and then the answer to each query of the worker."""
        self._loading += 1
        try:
            with assignment.slot.paused():
                await assignment.worker.wait_until_ready()
        finally:
            self._loading -= 1
            self._changed.set()
        clock = asyncio.get_running_loop().time
        request, started, waited = marshal.dumps(tuple(job)), clock(), 0.0
        while isinstance(
            result := await assignment.worker.send(request, seconds + started + waited - clock()), WorkerQuery
        ):
            asked_at = clock()
            max_wait = min(max(ANSWER_WAIT, asked_at - started - waited), BORROW_SECONDS)
            try:
                request = marshal.dumps(await self._await_answer(assignment, result.query, max_wait - waited))
            except BaseException:  # the next job would be taken for the answer
                await assignment.worker.aclose()
                raise
            waited += clock() - asked_at
        self.restarts += isinstance(result, WorkerStopped)
        return result

    async def _await_answer(self, assignment: _Assignment, query: Query, max_wait: float) -> Answer | None:
        """Waits for the answer. After `max_wait`, it waits only until another job needs a worker."""
        with assignment.slot.paused():
            while assignment.answer_query:
                limit = asyncio.timeout(max_wait if max_wait > 0 or self._limiter.has_waiters else ANSWER_WAIT)
                try:
                    async with limit:
                        return await assignment.answer_query(query)
                except TimeoutError:
                    if not limit.expired():
                        raise
                if self._limiter.has_waiters:
                    break
                max_wait = 0
        return None

    async def _retry_with_trace(self, assignment: _Assignment, job: RenderJob, first: WorkerStopped) -> RenderResult:
        """Runs the job again with a trace. It succeeds if something else had stopped the worker."""
        second = await self._exchange(assignment, job._replace(trace=True), self._trace_seconds)
        slow = first.text == TOO_SLOW
        if isinstance(second, RenderResult) and (not slow or job.answers.keys() >= set(second.queries)):
            return second
        location = second.location if isinstance(second, WorkerStopped) else ""
        return RenderResult([], _describe_stop(first, location, self._seconds), expires=job.now + FAILURE_TTL)

    async def aclose(self) -> None:
        """Ends the workers after their current jobs."""
        async with AsyncExitStack() as slots:
            for _ in self.workers:
                await slots.enter_async_context(self._limiter.acquire("", len(self.workers)))
            if self._ending_unused:
                self._ending_unused.cancel()
            for worker in self.workers:
                await worker.aclose()


def _describe_stop(stopped: WorkerStopped, location: str, limit: float) -> str:
    """Says why a job stopped, and whether its templates or a lack of CPU are the cause."""
    text = f"rendering took longer than {limit:g} s" if stopped.text == TOO_SLOW else stopped.text
    advice = ""
    if location == IN_KUSTOMIZE:
        text += f", and stopped in kustomize, which handles about {KUSTOMIZE_CAPACITY:,} objects"
        advice = "use several Components"
    elif location:
        text += f", and stopped near {location}"
        advice = "check the loops and the sizes there"
    if stopped.cpu_seconds is not None and stopped.cpu_seconds < STARVED_BELOW * limit:
        advice = (
            f"the operator lacks CPU, because the render got only {stopped.cpu_seconds:.1f} s of CPU time. "
            "Give the operator's Pods more CPU, or raise its setting render-timeout"
        )
    elif stopped.cpu_seconds is not None:
        advice = f"the templates used {stopped.cpu_seconds:.1f} s of CPU time, so {advice or 'simplify them'}"
    return f"{text}: {advice}" if advice else text
