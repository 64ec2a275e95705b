"""The render worker process. It has no access to the cluster, and none to the environment of the webhook server."""

import json
import marshal
import os
import sys
from pathlib import Path

from hooks.common.cel_command import skip_cel_command
from hooks.common.clock import SystemClock
from hooks.component.render import sandbox
from hooks.component.render.framing import LENGTH_PREFIX, encode_frame
from hooks.component.render.helm.gateway import Gateway
from hooks.component.render.job import TRACE_FILE, Answer, Query


def main() -> None:
    """Runs one job after the other until the server closes the pipe. The working directory is the scratch folder."""
    gateway = Gateway()
    sandbox.limit_memory()
    sandbox.confine(Path.cwd(), gateway.port)
    gateway.start()
    skip_cel_command()
    # Helm's library starts threads when it is loaded, and they must be inside the sandbox.
    from hooks.component.render.helm.engine import HelmEngine  # noqa: PLC0415
    from hooks.component.render.pipeline import run_job  # noqa: PLC0415

    engine = HelmEngine(gateway)
    _send(b"")  # the start has ended, so the time limit of a job can begin
    while request := _receive():
        sandbox.renew_cpu_limit()
        os.ftruncate(sys.stderr.fileno(), 0)  # what earlier jobs left there must not reach another Component
        Path(TRACE_FILE).unlink(missing_ok=True)
        _send(run_job(request, engine, _ask_server, SystemClock().monotonic))


def _ask_server(query: Query) -> Answer | None:
    _send(json.dumps({"question": query}).encode())
    found: Answer | None = marshal.loads(message) if (message := _receive()) else None  # noqa: S302 - from the server
    return found


def _receive() -> bytes:
    """Returns the next message, or empty bytes when the server has closed the pipe."""
    head = sys.stdin.buffer.read(LENGTH_PREFIX.size)
    return head and sys.stdin.buffer.read(*LENGTH_PREFIX.unpack(head))


def _send(message: bytes) -> None:
    sys.stdout.buffer.write(encode_frame(message))
    sys.stdout.buffer.flush()
