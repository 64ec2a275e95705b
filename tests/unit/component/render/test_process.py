"""The worker is a real process: it is limited, and replaced when it fails."""

from __future__ import annotations

import asyncio
import json
import os
import signal
import sys
from contextlib import aclosing
from pathlib import Path

import pytest
import uvloop

from hooks.component.render.process import Rendered, RenderFault, WorkerProcess

pytestmark = pytest.mark.real_time

THING = {"apiVersion": "v1", "kind": "Thing"}
REQUEST = json.dumps({"manifests": {"a.yaml": json.dumps(THING)}}).encode()


def process_id(worker):
    return worker._process.pid


@pytest.fixture
def patient():
    """A worker for tests on a busy machine."""
    return WorkerProcess(seconds=60)


async def test_one_process_answers_many_requests(patient):
    async with aclosing(patient) as worker:
        assert (await worker.ask(REQUEST)).objects == [THING]
        first = process_id(worker)
        assert (await worker.ask(REQUEST)).objects == [THING]
        bad = json.dumps({"manifests": {"a.yaml": "- 1"}}).encode()
        assert await worker.ask(bad) == RenderFault(
            "a.yaml, document 1: this is a list, but an object is needed", permanent=True
        )
        assert process_id(worker) == first
    with pytest.raises(ProcessLookupError):
        os.kill(first, 0)


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
async def test_the_process_has_limits_and_nothing_of_its_parent(patient, monkeypatch):
    monkeypatch.setenv("SECRET", "s")
    inherited = os.open(__file__, os.O_RDONLY)
    os.set_inheritable(inherited, True)
    async with aclosing(patient) as worker:
        await worker.ask(REQUEST)
        process = Path("/proc", str(process_id(worker)))
        limits = process.joinpath("limits").read_text()
        files = [str(file.readlink()) for file in process.joinpath("fd").iterdir()]
        assert process.joinpath("environ").read_bytes() == b""
    os.close(inherited)
    assert __file__ not in files
    rows = {row[:25].strip(): row[26:46].strip() for row in limits.splitlines()}
    assert rows["Max address space"] == str(2 * 2**30)
    assert 60 <= int(rows["Max cpu time"]) < 120


async def test_a_killed_process_is_replaced(patient):
    async with aclosing(patient) as worker:
        await worker.ask(REQUEST)
        os.kill(process_id(worker), signal.SIGSTOP)
        asking = asyncio.create_task(worker.ask(REQUEST))
        await asyncio.sleep(0)
        os.kill(process_id(worker), signal.SIGKILL)
        fault = await asking
        assert isinstance(fault, RenderFault)
        assert fault.text.startswith("the render process stopped: exit code")  # asyncio does not always learn which
        assert not fault.permanent
        assert isinstance(await worker.ask(REQUEST), Rendered)


async def test_an_abandoned_request_leaves_no_reply_behind(patient):
    async with aclosing(patient) as worker:
        await worker.ask(REQUEST)
        first = process_id(worker)
        os.kill(first, signal.SIGSTOP)
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(0.01):
                await worker.ask(json.dumps({"manifests": {}}).encode())
        assert (await worker.ask(REQUEST)).objects == [THING]
        assert process_id(worker) != first


@pytest.mark.parametrize(
    ("command", "said"),
    [
        (["sleep", "60"], "rendering took longer than 0.2 s"),
        (["cat"], "the render process sent no valid reply"),  # the request itself
        (["yes"], "the render process sent no valid reply"),  # a length of exabytes
        (["sh", "-c", "echo one >&2; echo two >&2"], "the render process stopped: two"),
        (
            ["sh", "-c", "echo 'fatal error: memory' >&2; echo trace >&2"],
            "the render process stopped: fatal error: memory",
        ),
        (["/missing"], "the render process stopped: [Errno 2] No such file or directory"),
    ],
)
@pytest.mark.parametrize("loop", [asyncio.new_event_loop, uvloop.new_event_loop])
def test_failures_are_values(command, said, loop):
    with asyncio.Runner(loop_factory=loop) as runner:
        runner.run(fails(command, said))


async def fails(command, said):
    seconds = 0.2 if command[0] == "sleep" else 60
    async with aclosing(WorkerProcess(command, seconds)) as worker:
        fault = await worker.ask(REQUEST)
        assert isinstance(fault, RenderFault)
        assert not fault.permanent
        assert fault.text.startswith(said)
        assert worker._process is None
