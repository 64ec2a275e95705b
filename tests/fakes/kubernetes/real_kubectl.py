"""Runs the real kubectl against the local API, for tests marked `real_time`."""

from __future__ import annotations

import asyncio
import json
import os
import socket
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, NamedTuple

import uvicorn
import yaml

from hooks.common.clock import SystemClock, seeded_random
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from tests.fakes.kubernetes.widgets import crd
from tests.support.waiting import until

KUBECTL = Path(sys.prefix) / "bin" / "kubectl"


class Result(NamedTuple):
    code: int
    out: str
    err: str


class Kubectl:
    """Runs kubectl with its own home directory and kubeconfig."""

    def __init__(self, url: str, home: Path) -> None:
        self.url = url
        self._home = home
        (home / "config").write_text(kubeconfig(url))

    async def start(self, *args: str, **env: str) -> asyncio.subprocess.Process:
        pipe = asyncio.subprocess.PIPE
        environment = {
            "HOME": str(self._home),
            "KUBECONFIG": str(self._home / "config"),
            "PATH": os.environ["PATH"],
            **env,
        }
        return await asyncio.create_subprocess_exec(
            KUBECTL, *args, stdin=pipe, stdout=pipe, stderr=pipe, env=environment
        )

    async def run(self, *args: str, stdin: Any = "", **env: str) -> Result:
        process = await self.start(*args, **env)
        text = stdin if isinstance(stdin, str) else yaml.safe_dump(stdin)
        out, err = await asyncio.wait_for(process.communicate(text.encode()), 90)
        return Result(process.returncode or 0, out.decode(), err.decode())

    async def ok(self, *args: str, stdin: Any = "", **env: str) -> str:
        result = await self.run(*args, stdin=stdin, **env)
        assert result.code == 0, result
        return result.out

    async def until_output(self, *args: str) -> str:
        """Repeats a command until it prints something."""
        return await until(lambda: self.ok(*args))

    async def json(self, *args: str) -> Any:
        return json.loads(await self.ok(*args, "-o", "json"))


@asynccontextmanager
async def kubectl(home: Path) -> AsyncIterator[Kubectl]:
    """A kubectl connected to a new API with the kind Widget."""
    api = KubernetesApi(SystemClock(), seeded_random(7))
    listener = socket.socket(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    listener.bind(("127.0.0.1", 0))
    listener.listen()
    server = uvicorn.Server(uvicorn.Config(api.app, log_level="warning", lifespan="off", date_header=False))
    task = asyncio.create_task(server.serve(sockets=[listener]))
    try:
        tool = Kubectl(f"http://127.0.0.1:{listener.getsockname()[1]}", home)
        await tool.ok("create", "-f", "-", stdin=crd())
        yield tool
    finally:
        server.should_exit = True
        await api.aclose()
        await task
        listener.close()
