"""Starts a render worker and exchanges messages with it, on the side of the webhook server."""

import asyncio
import json
import os
import shutil
import signal
import site
import sys
from asyncio.subprocess import PIPE, Process
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from tempfile import mkdtemp
from typing import NamedTuple

from pydantic import TypeAdapter

import hooks
from hooks.common.advice import Advice
from hooks.common.kube_types.objects import Raw
from hooks.common.text import one_line
from hooks.component.render import remedies
from hooks.component.render.framing import LENGTH_PREFIX, MAX_REPLY_BYTES, encode_frame
from hooks.component.render.generated.calls import GeneratedValues, read_generated
from hooks.component.render.job import TRACE_FILE, Query
from hooks.component.render.text_warnings import TextWarning

MAX_IDLE_BYTES = 200 * 2**20
"""A worker that holds more memory after a job is replaced."""
START_TIMEOUT = 60.0
"""Seconds. A start needs about one second of CPU time, which takes ten seconds under a CPU limit of 100m."""

# -I ignores the working directory and PYTHONPATH, so the worker is told where this package is. It searches there for
# nothing else. -I also ignores the packages of `pip install --user`, so the worker gets their path too.
_BOOTSTRAP = """
import sys
sys.path.insert(0, sys.argv[1])
import hooks
sys.path[:1] = sys.argv[2:]
from hooks.component.render.worker import main
main()
"""
_USER_SITE = tuple(folder for folder in sys.path if folder == site.USER_SITE)
COMMAND = (sys.executable, "-I", "-c", _BOOTSTRAP, str(Path(hooks.__file__).parents[1]), *_USER_SITE)
_FEW_THREADS = {"GOMAXPROCS": "2", "MALLOC_ARENA_MAX": "1"}
"""On a machine with many cores, idle threads would use up the address space."""
_OOM_ERRORS = ("out of memory", "cannot allocate memory", "MemoryError", "stack overflow", "pthread_create failed")


class RenderResult(NamedTuple):
    """The reply of a worker, and its size in bytes."""

    objects: list[Raw]
    fault: str = ""
    queries: tuple[Query, ...] = ()
    expires: float | None = None
    size: int = 0
    blank: bool = False
    """The source has no manifest. One whose templates are all switched off is not blank."""
    unavailable: tuple[str, ...] = ()
    """API groups that are down, and that the objects may depend on."""
    secrets: tuple[str, ...] = ()
    """For the redactor: decrypted values, and the values of Secrets that a failed render has produced."""
    inputs: str = ""
    """Digest of the values and of the files that were used."""
    values: str = ""
    """Digest of the values alone."""
    defaults: str = ""
    """Digest of the values in the chart's own `values.yaml`."""
    files: str = ""
    """Digest of the files that were used, including those of `spec.valuesFiles`."""
    crds: tuple[str, ...] | None = None
    """The names of the CRDs in the folders `crds`; None if the source is not a chart."""
    advice: tuple[Advice, ...] = ()
    """What to do about `fault`."""
    generated: GeneratedValues = GeneratedValues()
    notes: str = ""
    """The chart's NOTES.txt. It can contain passwords."""
    api_groups: frozenset[str] | None = None
    """The API groups on whose kinds the objects depend; None if they may depend on any group."""
    warnings: tuple[TextWarning, ...] = ()
    retry_after: float | None = None
    """Set if a template has declared `fault` temporary: the seconds until the next attempt, or 0 for the default."""
    follows_operation: bool = False
    """The templates may use the number, the type or the time of the operation, or a random function."""
    unread: tuple[str, ...] = ()
    """The files of a blank folder, which are no manifests. A folder that is empty on purpose has none."""
    found_secrets: tuple[tuple[str, str], ...] = ()
    """See `RenderContext.digest_found_secrets`."""


_RESULT = TypeAdapter(RenderResult)


class WorkerStopped(NamedTuple):
    """The worker did not reply. `location` is the last position of a job with `trace`."""

    text: str
    location: str = ""
    cpu_seconds: float | None = None
    """The CPU time of a job that took too long, if it is known."""


class WorkerQuery(NamedTuple):
    """The worker waits in the middle of a job. The next request is the answer, or None to end the job."""

    query: Query


TOO_SLOW = "rendering took too long"


class WorkerProcess:
    """A child process that starts with the first request, and anew after a failure. It takes one request at a time."""

    def __init__(self, command: Sequence[str] = COMMAND) -> None:
        self._command = command
        self._process: Process | None = None
        self._scratch: str | None = None
        self._in_job = False
        self._ready = False
        self._cpu_before_job = 0.0
        self._starting = asyncio.Lock()

    @property
    def running(self) -> bool:
        return self._process is not None and self._process.returncode is None

    async def send(self, request: bytes, seconds: float) -> RenderResult | WorkerQuery | WorkerStopped:
        """Sends the request and returns the reply. Call `wait_until_ready` first, or the time includes the start."""
        reusable = False
        try:
            async with asyncio.timeout(seconds):
                result = read_reply(await self._exchange(request))
            self._in_job = isinstance(result, WorkerQuery)
            reusable = self._in_job or self.resident_bytes() <= MAX_IDLE_BYTES
        except TimeoutError:
            return WorkerStopped(TOO_SLOW, self._last_location(), self._cpu_of_job())
        except (EOFError, OSError) as error:
            return WorkerStopped(_describe_crash(await self._kill() or str(error)), self._last_location())
        except (ValueError, TypeError, RecursionError):
            return WorkerStopped("the render process sent no valid reply")
        finally:
            # After a cancellation too: the next request would get the reply to this one.
            if not reusable:
                await self.aclose()
        return result

    async def start(self) -> None:
        """Starts the process before a request needs it."""
        with suppress(OSError):  # the request will say why
            await self._ensure_started()

    async def wait_until_ready(self) -> None:
        """Waits until the process has loaded its libraries. After a cancellation it continues to load them."""
        with suppress(OSError, EOFError, ValueError):  # the request will say why; a timeout is an OSError too
            async with asyncio.timeout(START_TIMEOUT):
                await self._read_ready(await self._ensure_started())

    def resident_bytes(self) -> int:
        """Returns the resident bytes of the process; 0 if they are not known."""
        with suppress(OSError):
            if self._process is not None:
                return int(Path(f"/proc/{self._process.pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE")
        return 0

    async def aclose(self) -> None:
        """Ends the process. A request may start the next one meanwhile."""
        scratch, self._scratch = self._scratch, None
        try:
            await self._kill()
        finally:
            if scratch:
                shutil.rmtree(scratch, ignore_errors=True)

    async def _exchange(self, request: bytes) -> bytes:
        if self._in_job and not self.running:  # a new process would take the answer for a job
            raise EOFError
        process = await self._ensure_started()
        assert process.stdin is not None
        assert process.stdout is not None
        if process.stdin.is_closing():  # uvloop raises RuntimeError when one writes to it
            raise EOFError
        process.stdin.write(encode_frame(request))
        if not self._in_job:
            self._cpu_before_job = _cpu_seconds(process.pid)
        await process.stdin.drain()
        await self._read_ready(process)
        (length,) = LENGTH_PREFIX.unpack(await process.stdout.readexactly(LENGTH_PREFIX.size))
        if length > MAX_REPLY_BYTES:
            raise ValueError("the reply is too large")
        return await process.stdout.readexactly(length)

    async def _read_ready(self, process: Process) -> None:
        """Reads the empty message with which a new process begins."""
        assert process.stdout is not None
        if not self._ready and await process.stdout.readexactly(LENGTH_PREFIX.size) != encode_frame(b""):
            raise ValueError("the first message is not empty")
        self._ready = True

    def _cpu_of_job(self) -> float | None:
        """Returns the CPU time of the current job, including that of a running kustomize."""
        if self._process is None or not (own := _cpu_seconds(self._process.pid)):
            return None
        children: list[str] = []
        with suppress(OSError):
            for file in Path(f"/proc/{self._process.pid}/task").glob("*/children"):
                children += file.read_text().split()
        return own - self._cpu_before_job + sum(_cpu_seconds(int(pid)) for pid in children)

    async def _ensure_started(self) -> Process:
        async with self._starting:
            return self._process if self._process and self.running else await self._start()

    async def _start(self) -> Process:
        """Starts the process in a session of its own, so that it can be killed together with kustomize."""
        await self.aclose()
        self._scratch = scratch = mkdtemp(prefix="component-render-")
        environ = {"TMPDIR": scratch, "HOME": scratch, **_FEW_THREADS}
        # Helm's library writes warnings, which would fill a pipe.
        with Path(scratch, "errors").open("ab") as errors:  # noqa: ASYNC230 - a new, empty file
            self._process = await asyncio.create_subprocess_exec(
                *self._command, stdin=PIPE, stdout=PIPE, stderr=errors, env=environ, cwd=scratch, start_new_session=True
            )
        return self._process

    async def _kill(self) -> str:
        """Kills the process, if there is one, and returns what it wrote about errors."""
        process, self._process, self._in_job, self._ready = self._process, None, False, False
        if process is None:
            return ""
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(process.pid, signal.SIGKILL)
        await process.communicate()
        return self._read_scratch_file("errors").strip() or f"exit code {process.returncode}"

    def _last_location(self) -> str:
        return one_line(self._read_scratch_file(TRACE_FILE))

    def _read_scratch_file(self, name: str) -> str:
        with suppress(OSError):
            if self._scratch:
                with Path(self._scratch, name).open(errors="replace") as file:
                    return file.read(2**20)
        return ""


def _cpu_seconds(pid: int) -> float:
    """Returns the CPU time of a process and of its finished children; 0 if it is not known."""
    with suppress(OSError):
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
        return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")
    return 0.0


def _describe_crash(errors: str) -> str:
    """Finds the line that names the error: Go writes it before its stack traces, and Python after them."""
    if any(phrase in errors for phrase in _OOM_ERRORS):
        return "rendering exceeded its memory limit"
    lines = errors.split("\n")
    cause = next((line for line in lines if line.startswith(("fatal error: ", "panic: "))), lines[-1])
    if cause.startswith("ModuleNotFoundError"):
        cause += ". Install this package with its extra `component`, or use the image of the Component operator"
    return f"the render process stopped: {one_line(cause)}"


def read_reply(reply: bytes) -> RenderResult | WorkerQuery:
    """Reads a reply of the worker. Raises ValueError or TypeError if it is none."""
    match json.loads(reply):
        case {"question": list(question)}:
            return WorkerQuery(tuple(map(str, question)))
        case dict(fields) if "queries" in fields:
            remedy = remedies.BY_NAME.get(str(fields.pop("remedy", None)))
            fields["advice"] = (remedy.advise(),) if remedy else ()
            if "generated" in fields:
                fields["generated"] = read_generated(fields["generated"])
            return _RESULT.validate_python(fields | {"size": len(reply)})
    raise ValueError("no reply of a worker")
