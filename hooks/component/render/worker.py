"""The process that renders. It has no credentials, no environment and no open files, and its memory is limited.

A request is an object with the input of one renderer, today `{"manifests": {name: text}}`. The reply is
`{"objects": [...]}`, or `{"fault": text}` if something is wrong with the input.
"""

from __future__ import annotations

import json
import resource
import sys

from hooks.component.render import documents
from hooks.component.render.frames import LENGTH, REPLY_BYTES, framed

MEMORY_BYTES = 2 * 2**30
"""Address space. Helm's library does not start with less."""

CPU_SECONDS = 60
"""For one request. The hooks end a worker earlier; this ends one whose hooks are gone."""

NAMED = 5
"""How many faults a reply contains."""


def answer(request: bytes) -> bytes:
    """Returns the reply to a request. The same request always has the same reply."""
    objects, faults = documents.read(json.loads(request)["manifests"])
    if faults:
        more = f"; and {len(faults) - NAMED} more" if len(faults) > NAMED else ""
        return _fault("; ".join(faults[:NAMED]) + more)
    reply = json.dumps({"objects": objects}).encode()
    if len(reply) > REPLY_BYTES:
        return _fault(
            f"the objects have {len(reply) / 2**20:.0f} MiB as JSON, and a Component can have {REPLY_BYTES // 2**20}; "
            "divide them among several Components"
        )
    return reply


def _fault(text: str) -> bytes:
    return json.dumps({"fault": text}).encode()


def main() -> None:
    """Answers one request after the other, until the hooks close the pipe."""
    if sys.platform == "linux":  # macOS refuses this limit
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY_BYTES, MEMORY_BYTES))
    while head := sys.stdin.buffer.read(LENGTH.size):
        _allow_cpu()
        request = sys.stdin.buffer.read(*LENGTH.unpack(head))
        sys.stdout.buffer.write(framed(answer(request)))
        sys.stdout.buffer.flush()


def _allow_cpu() -> None:
    """Sets the limit anew, since it counts from the start of the process."""
    used = resource.getrusage(resource.RUSAGE_SELF)
    _, hard = resource.getrlimit(resource.RLIMIT_CPU)
    resource.setrlimit(resource.RLIMIT_CPU, (int(used.ru_utime + used.ru_stime) + CPU_SECONDS, hard))
