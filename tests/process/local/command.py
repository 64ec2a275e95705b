"""Runs `hooks local` as a separate process, and the real kubectl against it."""

from __future__ import annotations

import asyncio
import json
import os
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from hooks.common.clock import SystemClock
from hooks.common.http import AsyncClient, Response

KUBECTL = Path(sys.executable).parent / "kubectl"
PATIENCE = 90.0
"""Seconds to wait for a state. A busy machine often needs ten times longer than usual."""


class Local:
    """`settings` are ARUBA_* variables."""

    def __init__(self, folder: Path, *words: str, **settings: str) -> None:
        self.ready = folder / "ready.json"
        command = [sys.executable, "-m", "hooks", "local", "--state-dir", str(folder / "state"), *words]
        self._errors = folder / "errors.log"
        with self._errors.open("w") as errors:  # a full pipe would block the process
            self.process = subprocess.Popen(
                [*command, "--ready-file", str(self.ready)],
                stdout=subprocess.PIPE,
                stderr=errors,
                text=True,
                env={**os.environ, "KUBECONFIG": "/nonexistent", **settings},
            )
        assert self.process.stdout is not None
        self.welcome = self.process.stdout.readline()
        self.endpoints = json.loads(self.ready.read_text()) if self.ready.exists() else {}

    def kubectl(self, *words: str, text: str = "", fails: bool = False) -> str:
        """Runs kubectl. Returns its output, or its error message if it should fail."""
        done = subprocess.run(
            [KUBECTL, *words],
            input=text,
            capture_output=True,
            text=True,
            timeout=120,
            env={**os.environ, "KUBECONFIG": self.endpoints["kubeconfig"]},
            check=False,
        )
        assert (done.returncode != 0) == fails, done.stdout + done.stderr
        return done.stderr if fails else done.stdout

    def until(self, what: Callable[[], Any]) -> Any:
        """Waits until `what` returns something true and returns it. Fails with the log."""
        clock = SystemClock()
        end = clock.monotonic() + PATIENCE
        while not (found := what()):
            assert clock.monotonic() < end, self.errors
            asyncio.run(clock.sleep(0.1))
        return found

    def stop(self) -> int:
        self.process.send_signal(signal.SIGTERM)
        return self.ended()

    def ended(self, within: float = PATIENCE) -> int:
        """Waits for the end of the process and returns its exit code."""
        self.process.communicate(timeout=within)
        return self.process.returncode

    @property
    def errors(self) -> str:
        """All output on stderr so far."""
        return self._errors.read_text()

    def get(self, endpoint: str, path: str = "", **query: str) -> Response:
        """Sends a GET to one of the endpoints."""
        return asyncio.run(_ask("GET", self.endpoints[endpoint] + path, params=query))

    def post(self, endpoint: str, path: str, content: bytes) -> Response:
        return asyncio.run(_ask("POST", self.endpoints[endpoint] + path, content=content))


async def _ask(method: str, url: str, **more: Any) -> Response:
    async with AsyncClient(timeout=30) as client:
        return await client.request(method, url, **more)
