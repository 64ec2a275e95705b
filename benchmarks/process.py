"""A child process whose CPU time and memory are measured. It reads /proc, so it needs Linux."""

from __future__ import annotations

import asyncio
import os
import subprocess
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple

from prometheus_client.parser import text_string_to_metric_families
from prometheus_client.samples import Sample

from benchmarks.caller import Caller
from benchmarks.shipped import PYTHON
from tests.e2e.controlplane.processes import background_process
from tests.process.serve.process import METRICS_SERVER, WEBHOOK_SERVER, ServeProcess
from tests.support.waiting import until


class Metrics(list[Sample]):
    def total(self, name: str, **labels: str) -> float:
        """Adds up the samples with these labels. A label can list several values, separated by spaces."""
        named = (sample for sample in self if sample.name == name)
        return sum(
            item.value for item in named if all(item.labels[key] in text.split() for key, text in labels.items())
        )


def peak_memory(pid: int) -> float:
    """Returns the largest resident size since the start, in millions of bytes."""
    return _megabytes(pid, "VmHWM:")


def resident_memory(pid: int) -> float:
    """Returns the present resident size, in millions of bytes."""
    return _megabytes(pid, "VmRSS:")


def anonymous_memory(pid: int) -> float:
    """Returns the part of the resident size that no file backs. The kernel can share and drop the rest."""
    return _megabytes(pid, "RssAnon:")


def _megabytes(pid: int, field: str) -> float:
    status = Path(f"/proc/{pid}/status").read_text()
    return int(status.partition(field)[2].split()[0]) * 1024 / 1e6


def cpu_seconds(pid: int) -> float:
    """Returns the CPU seconds of all threads since the start."""
    return sum(_times(pid)[:2])


def tree_cpu_seconds(pid: int) -> float:
    """Returns the CPU seconds of a process. Includes all descendants, also those that have ended."""
    return sum(sum(_times(item)) for item in process_tree(pid))


def process_tree(pid: int) -> list[int]:
    """Returns a process and its descendants."""
    return [pid, *(item for child in children(pid) for item in process_tree(child))]


def children(pid: int) -> list[int]:
    return [int(child) for child in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]


def _times(pid: int) -> list[float]:
    """Returns the seconds in user and in kernel mode, and the same for the children that have ended."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return [int(ticks) / os.sysconf("SC_CLK_TCK") for ticks in fields[11:15]]  # utime, stime, cutime and cstime


class Process(NamedTuple):
    child: subprocess.Popen[bytes]
    log: Path
    metrics_port: int

    async def until_ready(self, line: str, times: int = 1) -> None:
        """Waits until the log contains `line` often enough and the metrics are served."""

        async def is_ready() -> bool:
            assert self.child.poll() is None, self.log.read_text()[-2000:]
            with suppress(OSError):
                return self.log.read_text().count(line) >= times and bool(await self.metrics())
            return False

        await until(is_ready, describe=lambda: self.log.read_text()[-2000:])

    def cpu(self) -> float:
        return cpu_seconds(self.child.pid)

    def peak_memory(self) -> float:
        return peak_memory(self.child.pid)

    async def metrics(self) -> Metrics:
        async with Caller(self.metrics_port) as caller:
            page = (await caller.send("GET", "/metrics")).body.decode()
        return Metrics(sample for family in text_string_to_metric_families(page) for sample in family.samples)


@asynccontextmanager
async def running(
    command: list[str], log: Path, metrics_port: int = 0, environ: dict[str, str] | None = None
) -> AsyncIterator[Process]:
    with background_process(command, log, env=environ) as child:
        yield Process(child, log, metrics_port)


async def start_webhooks(stack: AsyncExitStack, folder: Path, *arguments: str, **options: Any) -> tuple[Process, str]:
    """Runs a `ServeProcess` until the stack is closed. Returns the process and the URL of its webhooks."""
    serve = ServeProcess(folder, *arguments, python=PYTHON, **options)
    stack.push_async_callback(asyncio.to_thread, serve.stop)
    urls = await asyncio.to_thread(serve.wait_until_serving)
    return Process(serve.process, serve.log, port_of(urls[METRICS_SERVER])), urls[WEBHOOK_SERVER]


def port_of(url: str) -> int:
    return int(url.rpartition(":")[2])
