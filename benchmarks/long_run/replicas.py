"""Two replicas of one operator behind a Service. The first runs to the end, and the second is restarted."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Any

from benchmarks.process import Process, port_of, start_webhooks
from benchmarks.service import service
from tests.e2e.controlplane.cluster import HOST


class Replicas:
    """`permanent` is the replica that is never restarted, and `scratch` is its folder for temporary files."""

    permanent: Process
    url: str
    _restarted: Process

    def __init__(self, folder: Path, arguments: tuple[str, ...], options: dict[str, Any]) -> None:
        self.scratch = folder / "permanent" / "tmp"
        self._folder = folder
        self._arguments = arguments
        self._options = options
        self._ports: list[int] = []
        self._restarted_stack = AsyncExitStack()

    @property
    def processes(self) -> list[Process]:
        return [self.permanent, self._restarted]

    async def start(self, stack: AsyncExitStack) -> None:
        self.permanent = await self._start_replica(stack, "permanent")
        await stack.enter_async_context(self._restarted_stack)
        self._restarted = await self._start_replica(self._restarted_stack, "restarted")
        self.url = f"http://{HOST}:{await stack.enter_async_context(service(self._ports))}"

    async def restart(self, *, crash: bool) -> None:
        """Replaces the second replica. With `crash`, it gets no time to finish its passes."""
        self._ports.pop()
        if crash:
            self._restarted.child.kill()
        await self._restarted_stack.aclose()
        self._restarted = await self._start_replica(self._restarted_stack, "restarted")

    async def _start_replica(self, stack: AsyncExitStack, name: str) -> Process:
        folder = self._folder / name
        scratch = folder / "tmp"
        scratch.mkdir(parents=True, exist_ok=True)
        process, url = await start_webhooks(stack, folder, *self._arguments, TMPDIR=str(scratch), **self._options)
        self._ports.append(port_of(url))
        return process


@asynccontextmanager
async def replicas(folder: Path, *arguments: str, **options: Any) -> AsyncIterator[Replicas]:
    """The arguments and options are those of `ServeProcess`."""
    async with AsyncExitStack() as stack:
        pair = Replicas(folder, arguments, options)
        await pair.start(stack)
        yield pair
