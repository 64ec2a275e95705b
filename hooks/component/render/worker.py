"""The process that renders. It has no access to the cluster, and nothing of the environment of the hooks."""

from __future__ import annotations

import os
import sys
from pathlib import Path

from hooks.component.render import sandbox
from hooks.component.render.frames import LENGTH, framed
from hooks.component.render.helm.gateway import Gateway
from hooks.component.render.job import TRACE_FILE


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
    while head := sys.stdin.buffer.read(LENGTH.size):
        sandbox.allow_cpu()
        os.ftruncate(sys.stderr.fileno(), 0)  # what earlier jobs left there must not reach another Component
        Path(TRACE_FILE).unlink(missing_ok=True)
        request = sys.stdin.buffer.read(*LENGTH.unpack(head))
        sys.stdout.buffer.write(framed(answer(request, engine)))
        sys.stdout.buffer.flush()
