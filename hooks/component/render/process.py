"""The hooks' side of a render worker."""

from __future__ import annotations

import asyncio
import json
import sys
from asyncio.subprocess import PIPE, Process
from collections.abc import Sequence
from pathlib import Path
from typing import Any, NamedTuple

import hooks
from hooks.component.render.frames import LENGTH, REPLY_BYTES, framed
from hooks.meta.objects import Raw
from hooks.meta.text import one_line

SECONDS = 10.0
"""Time for one request. It includes the start of the process."""

# -I ignores the working directory and PYTHONPATH, so the worker is told where this package is. It searches there for
# nothing else.
_START = """
import sys
sys.path.insert(0, sys.argv[1])
import hooks
del sys.path[0]
from hooks.component.render.worker import main
main()
"""
COMMAND = (sys.executable, "-I", "-c", _START, str(Path(hooks.__file__).parents[1]))


class RenderFault(NamedTuple):
    """Why there are no objects."""

    text: str
    permanent: bool
    """Whether the same files have the same fault again. If not, another attempt makes sense."""


class Rendered(NamedTuple):
    """The objects of a reply, and how many bytes it had."""

    objects: list[Raw]
    size: int


class WorkerProcess:
    """A child process that starts with the first request, and anew after a failure. It takes one request at a time."""

    def __init__(self, command: Sequence[str] = COMMAND, seconds: float = SECONDS) -> None:
        self._command = command
        self._seconds = seconds
        self._process: Process | None = None

    async def ask(self, request: bytes) -> Rendered | RenderFault:
        """Sends the request and returns the reply."""
        answered = False
        try:
            async with asyncio.timeout(self._seconds):
                result = read_reply(await self._exchange(request))
            answered = True
        except TimeoutError:
            return RenderFault(f"rendering took longer than {self._seconds:g} s", permanent=False)
        except (EOFError, OSError) as error:
            said = await self._stop() or one_line(str(error))
            return RenderFault(f"the render process stopped: {said}", permanent=False)
        except (ValueError, RecursionError):
            return RenderFault("the render process sent no valid reply", permanent=False)
        finally:
            # After a cancellation too: the next request would get the reply to this one.
            if not answered:
                await self._stop()
        return result

    async def aclose(self) -> None:
        await self._stop()

    async def _exchange(self, request: bytes) -> bytes:
        if self._process is None or self._process.returncode is not None:
            await self._stop()
            self._process = await asyncio.create_subprocess_exec(
                *self._command, stdin=PIPE, stdout=PIPE, stderr=PIPE, env={}, cwd="/"
            )
        process = self._process
        assert process.stdin is not None
        assert process.stdout is not None
        if process.stdin.is_closing():  # uvloop raises RuntimeError when one writes to it
            raise EOFError
        process.stdin.write(framed(request))
        await process.stdin.drain()
        (length,) = LENGTH.unpack(await process.stdout.readexactly(LENGTH.size))
        if length > REPLY_BYTES:
            raise ValueError("the reply is too large")
        return await process.stdout.readexactly(length)

    async def _stop(self) -> str:
        """Kills the process, if there is one, and returns its last words."""
        process, self._process = self._process, None
        if process is None:
            return ""
        if process.returncode is None:
            process.kill()
        _, errors = await process.communicate()
        return _last_words(errors.decode(errors="replace")) or f"exit code {process.returncode}"


def _last_words(errors: str) -> str:
    """Returns the line that names the error: Go writes it before its stack traces, and Python after them."""
    lines = errors.strip().split("\n")
    return one_line(next((line for line in lines if line.startswith(("fatal error: ", "panic: "))), lines[-1]))


def read_reply(reply: bytes) -> Rendered | RenderFault:
    """Reads a reply of the worker. Raises ValueError if it is none."""
    message: Any = json.loads(reply)
    match message:
        case {"objects": list(objects)}:
            return Rendered(objects, len(reply))
        case {"fault": str(text)}:
            return RenderFault(text, permanent=True)
    raise ValueError("neither objects nor a fault")
