"""The render worker is a real process with limits on memory and CPU time. It is replaced when it fails."""

from __future__ import annotations

import asyncio
import marshal
import os
import signal
from contextlib import aclosing
from pathlib import Path

import pytest
import uvloop

from hooks.component.operator import worker_pool
from hooks.component.render import process as render_process
from hooks.component.render.job import health_check_job
from hooks.component.render.pool import IDLE_SECONDS, WorkerPool, _describe_stop
from hooks.component.render.process import COMMAND, TOO_SLOW, WorkerProcess, WorkerStopped
from hooks.component.settings import Settings
from tests.support.rendering import build_render_job
from tests.support.skips import needs_linux

pytestmark = pytest.mark.real_time

TIMEOUT = 60
RENDERED_OBJECT = {"apiVersion": "v1", "kind": "Thing"}
JOB = build_render_job({"a.yaml": str(RENDERED_OBJECT)})


def send_job(worker, job=JOB, seconds=TIMEOUT):
    return worker.send(marshal.dumps(tuple(job)), seconds)


async def test_one_process_answers_many_requests_and_leaves_nothing_behind():
    async with aclosing(WorkerProcess()) as worker:
        assert (await send_job(worker)).objects == [RENDERED_OBJECT]
        first, scratch = worker._process.pid, Path(worker._scratch)  # the worker's temporary folder
        refused = await send_job(worker, build_render_job({"a.yaml": "- 1"}))  # `fault` is the error message
        assert refused.fault == "a.yaml, document 1: this is a list, but an object is needed"
        assert worker._process.pid == first
    assert not await asyncio.to_thread(scratch.exists)
    with pytest.raises(ProcessLookupError):
        os.kill(first, 0)


async def test_the_operator_ends_its_idle_workers():
    assert worker_pool(Settings())._idle_seconds == IDLE_SECONDS


@pytest.mark.sweep
@pytest.mark.core
async def test_a_health_check_loads_no_library_that_the_image_leaves_out():
    command = (COMMAND[0], "-X", "importtime", *COMMAND[1:])
    async with aclosing(WorkerProcess(command)) as worker:
        assert not (await send_job(worker, health_check_job([], [], "default"))).fault
        imported = worker._read_scratch_file("errors")
    assert " cel\n" in imported
    assert "typer" not in imported


@pytest.mark.sweep
@pytest.mark.core
async def test_a_request_may_arrive_while_the_process_is_being_ended():
    async with aclosing(WorkerProcess()) as worker:
        await send_job(worker)
        _, result = await asyncio.gather(worker.aclose(), send_job(worker))
        assert result.objects == [RENDERED_OBJECT]
        assert await asyncio.to_thread(Path(worker._scratch).exists)


@needs_linux("it reads /proc")
async def test_the_process_has_limits_and_inherits_no_secret_variable_or_open_file(monkeypatch):
    monkeypatch.setenv("SECRET", "s")
    inherited = os.open(__file__, os.O_RDONLY)
    os.set_inheritable(inherited, True)
    async with aclosing(WorkerProcess()) as worker:
        await send_job(worker)
        process = Path("/proc", str(worker._process.pid))
        limits = process.joinpath("limits").read_text()
        files = [str(file.readlink()) for file in process.joinpath("fd").iterdir()]
        assert b"SECRET" not in process.joinpath("environ").read_bytes()
        assert process.joinpath("oom_score_adj").read_text() == "1000\n"  # the first to be killed
        monkeypatch.setattr(render_process, "MAX_IDLE_BYTES", 2**20)  # so low that the worker stops after its next job
        assert (await send_job(worker)).objects == [RENDERED_OBJECT]
        assert not worker.running
    os.close(inherited)
    assert __file__ not in files
    # The columns of /proc/PID/limits: name and soft limit.
    rows = {row[:25].strip(): row[26:46].strip() for row in limits.splitlines()}
    assert rows["Max address space"] == str(2 * 2**30)
    assert 60 <= int(rows["Max cpu time"]) < 120  # CPU_SECONDS (60), and the CPU time that was used before


async def test_a_killed_process_is_replaced_and_its_job_is_finished():
    async with aclosing(WorkerProcess()) as worker:
        pool = WorkerPool([worker], seconds=TIMEOUT, trace=TIMEOUT)  # `trace` limits the search for a hang
        await send_job(worker)
        os.kill(worker._process.pid, signal.SIGSTOP)
        running = asyncio.create_task(pool.run(JOB))
        await asyncio.sleep(0)
        os.kill(worker._process.pid, signal.SIGKILL)
        result = await running
        assert (result.objects, pool.restarts, pool.running) == ([RENDERED_OBJECT], 1, 1)


async def test_the_error_output_of_an_earlier_job_is_cleared():
    async with aclosing(WorkerProcess()) as worker:
        await send_job(worker)
        errors = Path(worker._scratch, "errors")
        await asyncio.to_thread(errors.write_text, "panic: the password of another Component\n")
        await send_job(worker)  # the next job has begun before the process stops
        assert "password" not in await worker._kill()  # it returns the worker's error output


async def test_the_next_job_does_not_get_the_reply_to_a_cancelled_job():
    async with aclosing(WorkerProcess()) as worker:
        await send_job(worker)
        os.kill(worker._process.pid, signal.SIGSTOP)
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(0.01):
                await send_job(worker, build_render_job({}))
        assert (await send_job(worker)).objects == [RENDERED_OBJECT]


@pytest.mark.parametrize(
    ("command", "message"),
    [
        (["sh", "-c", "sleep 6000 & wait"], TOO_SLOW),  # the child must end too, or the pipe stays open
        (["cat"], "the render process sent no valid reply"),  # it replies with the request
        (["yes"], "the render process sent no valid reply"),  # its first bytes, read as a length, mean exabytes
        (["sh", "-c", "echo one >&2; echo two >&2"], "the render process stopped: two"),
        (["sh", "-c", "echo 'panic: no' >&2; echo trace >&2"], "the render process stopped: panic: no"),
        (["/missing"], "the render process stopped: [Errno 2] No such file or directory"),
    ],
)
@pytest.mark.parametrize("loop", [asyncio.new_event_loop, uvloop.new_event_loop])
def test_a_hanging_or_broken_worker_returns_a_failure_instead_of_raising(command, message, loop):
    with asyncio.Runner(loop_factory=loop) as runner:
        runner.run(assert_worker_stops(command, message))


async def assert_worker_stops(command, message):
    async with aclosing(WorkerProcess(command)) as worker:
        if message == TOO_SLOW:  # as in the pool, so that the short limit cannot interrupt the start
            await worker.start()
        stopped = await send_job(worker, seconds=0.2 if message == TOO_SLOW else TIMEOUT)
        assert isinstance(stopped, WorkerStopped)
        assert stopped.text.startswith(message)
        assert not worker.running


@pytest.mark.sweep
async def test_the_start_of_a_worker_is_not_part_of_the_time_limit():
    limits = []

    class RecordingWorker(WorkerProcess):
        async def send(self, request, seconds):
            limits.append((self._ready, round(seconds)))  # `_ready`: the process has finished starting
            return await super().send(request, seconds)

    async with aclosing(RecordingWorker(["sh", "-c", 'sleep 1; exec "$@"', "-", *render_process.COMMAND])) as worker:
        assert (await WorkerPool([worker], TIMEOUT).run(JOB)).objects == [RENDERED_OBJECT]
    assert limits == [(True, TIMEOUT)]


@pytest.mark.sweep
@pytest.mark.core
async def test_a_job_that_is_cancelled_while_the_worker_starts_leaves_the_worker_running():
    async with aclosing(WorkerProcess()) as worker:
        await worker.start()
        os.kill(pid := worker._process.pid, signal.SIGSTOP)
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(0.01):
                await WorkerPool([worker]).run(JOB)
        os.kill(pid, signal.SIGCONT)
        assert (await send_job(worker)).objects == [RENDERED_OBJECT]
        assert worker._process.pid == pid


@pytest.mark.sweep
@pytest.mark.core
@needs_linux("it reads /proc")
async def test_a_timeout_message_tells_a_lack_of_cpu_from_slow_templates():
    async with aclosing(WorkerProcess()) as worker:
        await send_job(worker)
        os.kill(worker._process.pid, signal.SIGSTOP)
        stopped = await send_job(worker, seconds=0.05)
    assert "the operator lacks CPU, because the render got only 0.0 s" in _describe_stop(stopped, "a.yaml", limit=10)
    busy = _describe_stop(stopped._replace(cpu_seconds=9.8), "a.yaml", limit=10)
    assert "the templates used 9.8 s of CPU time, so check the loops" in busy
