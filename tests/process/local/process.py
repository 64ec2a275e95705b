"""Runs `hooks local` as a separate process, and the real kubectl against it."""

from __future__ import annotations

import asyncio
import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from hooks.common.http import AsyncClient, Response
from tests.support.waiting import REAL_TIMEOUT

KUBECTL = Path(sys.executable).parent / "kubectl"


class LocalModeProcess:
    """One process of `hooks local`. `settings` are ARUBA_* variables.

    `welcome` is its first line of output, and `endpoints` has the URLs of its servers and the path of its kubeconfig.
    """

    def __init__(self, folder: Path, *arguments: str, **settings: str) -> None:
        self.ready = folder / "ready.json"
        command = [sys.executable, "-m", "hooks", "local", "--state-dir", str(folder / "state"), *arguments]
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

    def kubectl(self, *arguments: str, text: str = "", fails: bool = False) -> str:
        """Runs kubectl with `text` as stdin. Returns its output, or its error message if it should fail."""
        result = subprocess.run(
            [KUBECTL, *arguments],
            input=text,
            capture_output=True,
            text=True,
            timeout=120,
            env={**os.environ, "KUBECONFIG": self.endpoints["kubeconfig"]},
            check=False,
        )
        assert (result.returncode != 0) == fails, result.stdout + result.stderr
        return result.stderr if fails else result.stdout

    def stop(self) -> int:
        self.process.send_signal(signal.SIGTERM)
        return self.wait_for_exit()

    def wait_for_exit(self) -> int:
        self.process.communicate(timeout=REAL_TIMEOUT)
        return self.process.returncode

    @property
    def errors(self) -> str:
        """All output on stderr so far."""
        return self._errors.read_text()

    def get(self, endpoint: str, path: str = "", **query: str) -> Response:
        return asyncio.run(_request("GET", self.endpoints[endpoint] + path, params=query))

    def post(self, endpoint: str, path: str, content: bytes) -> Response:
        return asyncio.run(_request("POST", self.endpoints[endpoint] + path, content=content))


async def _request(method: str, url: str, **more: Any) -> Response:
    async with AsyncClient(timeout=30) as client:
        return await client.request(method, url, **more)


@contextmanager
def running_local_mode(folder: Path, *arguments: str, **settings: str) -> Iterator[LocalModeProcess]:
    """Runs local mode during the block. It must then end with exit code 0."""
    local = LocalModeProcess(folder, *arguments, **settings)
    try:
        yield local
    finally:
        assert local.stop() == 0, local.errors
