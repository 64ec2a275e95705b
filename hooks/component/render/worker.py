"""The process that renders. It has no access to the cluster, and nothing of the environment of the hooks."""

from __future__ import annotations

import json
import marshal
import os
import sys
from pathlib import Path

from hooks.component.render import sandbox
from hooks.component.render.frames import LENGTH, framed
from hooks.component.render.helm.gateway import Gateway
from hooks.component.render.job import TRACE_FILE, Answer, Question


def main() -> None:
    """Answers one job after the other, until the hooks close the pipe. The working directory is the scratch folder."""
    gateway = Gateway()
    sandbox.limit_memory()
    sandbox.confine(Path.cwd(), gateway.port)
    gateway.start()
    # Helm's library starts threads when it is loaded, and they must be inside the sandbox.
    from hooks.component.render.helm.engine import Engine  # noqa: PLC0415
    from hooks.component.render.pipeline import answer  # noqa: PLC0415

    engine = Engine(gateway)
    while request := _receive():
        sandbox.allow_cpu()
        os.ftruncate(sys.stderr.fileno(), 0)  # what earlier jobs left there must not reach another Component
        Path(TRACE_FILE).unlink(missing_ok=True)
        _send(answer(request, engine, _ask))


def _ask(question: Question) -> Answer | None:
    _send(json.dumps({"question": question}).encode())
    found: Answer | None = marshal.loads(message) if (message := _receive()) else None  # noqa: S302 - from the hooks
    return found


def _receive() -> bytes:
    """Returns nothing when the hooks have closed the pipe."""
    head = sys.stdin.buffer.read(LENGTH.size)
    return head and sys.stdin.buffer.read(*LENGTH.unpack(head))


def _send(message: bytes) -> None:
    sys.stdout.buffer.write(framed(message))
    sys.stdout.buffer.flush()
