"""Starts the workers, finds the tests that reach each mutant, and runs them until one of them fails."""

import asyncio
import json
import os
import signal
import socket
import sys
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import AsyncExitStack, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from tools.mutate.mutants import Mutant
from tools.mutate.selection import Selection
from tools.mutate.worker import Reply, Request

FIRST_TIMEOUT = 300.0
"""Seconds for a test whose duration is not known yet."""
TEARDOWN_TIMEOUT = 20.0
MAX_REPLY_BYTES = 2**28


class WorkerError(Exception):
    pass


class Worker:
    """One pytest process. If it has crashed or hung, the next request starts a new one."""

    def __init__(self, checkout: Path, scratch: Path, selection: Selection, paths: Sequence[str]) -> None:
        self._checkout = checkout
        self._log = scratch.with_suffix(".log")
        self._selection = selection
        self._arguments = [f"--basetemp={scratch}", *paths]
        self._resources = AsyncExitStack()
        self.tests: list[str] = []

    async def start(self) -> None:
        ours, theirs = socket.socketpair()
        self._reader, self._writer = await asyncio.open_connection(sock=ours, limit=MAX_REPLY_BYTES)
        self._resources.callback(self._writer.close)
        command = [sys.executable, "-m", "tools.mutate.worker", str(theirs.fileno()), *self._arguments]
        with theirs, self._log.open("w") as log:
            process = await asyncio.create_subprocess_exec(
                *command, cwd=self._checkout, stdout=log, stderr=log, pass_fds=[theirs.fileno()], start_new_session=True
            )
        self._resources.push_async_callback(_kill_group, process)
        try:
            self.tests = await self._exchange(self._selection)
        except (EOFError, ConnectionError):
            await process.wait()
            raise WorkerError(f"pytest could not collect any quick tests:\n{self._log.read_text()}") from None

    async def run(self, request: Request) -> Reply:
        if not self.tests:
            await self.start()
        try:
            async with asyncio.timeout(request.timeout + TEARDOWN_TIMEOUT):
                return Reply(*await self._exchange(request))
        except (EOFError, ConnectionError, TimeoutError):
            await self.stop()
            return Reply(has_failed=True)

    async def stop(self) -> None:
        self.tests = []
        await self._resources.aclose()

    async def _exchange(self, message: object) -> Any:
        self._writer.write(json.dumps(message).encode() + b"\n")
        return json.loads(await self._reader.readuntil())


async def _kill_group(process: asyncio.subprocess.Process) -> None:
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    await process.wait()


@dataclass
class Trial:
    """What is known about one mutant."""

    mutant: Mutant
    pending: set[str] = field(default_factory=set)
    """The tests that reach the mutant, and have not run with it yet."""
    passed: int = 0
    is_killed: bool = False


class Runner:
    """Its attributes hold the results so far, also after `run` was cancelled."""

    def __init__(self, mutants: Iterable[Mutant], workers: Sequence[Worker]) -> None:
        self.trials = {mutant.key: Trial(mutant) for mutant in mutants}
        self.has_coverage = False
        self.unusable_tests: set[str] = set()
        """They fail without a mutant too."""
        self._workers = workers
        self._seconds: dict[str, float] = {}
        self._kills_by_file: dict[str, Counter[str]] = defaultdict(Counter)

    async def run(self) -> None:
        try:
            async with asyncio.TaskGroup() as group:
                for worker in self._workers:
                    group.create_task(worker.start())
            tests = self._workers[0].tests
            print(f"Running {len(tests)} tests to find those that reach the {len(self.trials)} mutants", flush=True)
            await self._distribute(tests, self._record_coverage)
            self.has_coverage = True
            # Most mutants fail their first tests. The rounds keep a few survivors from using up the time limit.
            seconds = 1
            while trials := [trial for trial in self.trials.values() if trial.pending]:
                print(f"Testing {len(trials)} mutants, each for about {seconds} s", flush=True)
                await self._distribute(trials, self._test_mutant, seconds)
                seconds *= 3
        finally:
            for worker in self._workers:
                await worker.stop()

    async def _distribute(self, items: Iterable[object], step: Callable[..., Awaitable[None]], *more: object) -> None:
        queue = iter(items)

        async def work(worker: Worker) -> None:
            for item in queue:
                await step(worker, item, *more)

        async with asyncio.TaskGroup() as group:
            for worker in self._workers:
                group.create_task(work(worker))

    async def _record_coverage(self, worker: Worker, test: str) -> None:
        reply = await worker.run(Request(test, FIRST_TIMEOUT))
        if reply.has_failed:
            self.unusable_tests.add(test)
            return
        self._seconds[test] = reply.seconds
        for key in reply.reached:
            self.trials[key].pending.add(test)

    async def _test_mutant(self, worker: Worker, trial: Trial, seconds: float) -> None:
        """Runs short tests first, and prefers those that have killed other mutants of the file."""
        kills = self._kills_by_file[trial.mutant.file]
        trial.pending -= self.unusable_tests
        for test in sorted(trial.pending, key=lambda test: self._seconds[test] / (1 + 5 * kills[test])):
            timeout = 10 + 10 * self._seconds[test]
            reply = await worker.run(Request(test, timeout, trial.mutant.key))
            if not reply.has_failed:
                trial.passed += 1
            elif await self._passes_without_mutant(worker, test, timeout):
                kills[test] += 1
                trial.is_killed = True
                trial.pending.clear()
                return
            trial.pending.remove(test)
            seconds -= reply.seconds
            if seconds <= 0:
                return

    async def _passes_without_mutant(self, worker: Worker, test: str, timeout: float) -> bool:
        """Checks that the mutant has caused a failure. If not, replaces the worker, whose state may be damaged."""
        reply = await worker.run(Request(test, timeout))
        if reply.has_failed:
            self.unusable_tests.add(test)
            await worker.stop()
        return not reply.has_failed
