"""Runs a printed command line with a real shell and the real kubectl, against an API server in virtual time.

The event loop is blocked while the shell runs, except to answer its requests. Virtual time therefore stands still,
unless `kubectl wait` asks for it to pass.
Our own commands wait for an operator, so they run in this process instead.
"""

# ruff: noqa: ASYNC220, ASYNC240 - blocking the loop is the purpose

from __future__ import annotations

import asyncio
import os
import shlex
import socket
import subprocess
import sys
import tempfile
from argparse import ArgumentParser
from http.server import BaseHTTPRequestHandler
from pathlib import Path

from hooks.aruba.kinds import discover
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.usage import usage_of
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import kubeconfig
from tests.fakes.kubernetes.real_kubectl import KUBECTL
from tests.support.cloud_commands import entry_point
from tests.support.time import LoopClock

_PASS_TIME = "/pass-time"
_KUBECTL = f"""kubectl() {{
  case " $* " in
    *" delete "*) command kubectl "$@" --wait=false;;
    *" wait "*)
      for _ in {{1..20}}; do command kubectl get --raw {_PASS_TIME}; command kubectl "$@" --timeout=0 && return; done
      false;;
    *) command kubectl "$@";;
  esac
}}"""
"""kubectl itself must not wait for a controller, because no time passes."""
OUR_COMMAND = shlex.join(["env", f"PYTHONPATH={Path(__file__).parents[2]}", sys.executable, "-m", "hooks"])
_OURS = f'aruba-hooks() {{ {OUR_COMMAND} "$@"; }}'  # a shell function that runs this checkout
_FORWARDED_HEADERS = ("Accept", "Content-Type", "User-Agent")


class _Request(BaseHTTPRequestHandler):
    """Reads one request from a connection, and leaves the response to its creator."""

    def handle(self) -> None:
        self.raw_requestline = self.rfile.readline()
        self.is_valid = bool(self.raw_requestline) and self.parse_request()
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0))) if self.is_valid else b""


async def run_line(line: str, client: AsyncClient) -> None:
    """Runs a command line, and fails unless it succeeds. `client` is that of the Kubernetes API."""
    if not line.startswith(("kubectl aruba ", "kubectl component ")):
        await _run_shell(line, client)
        return
    _, plugin, name, *words = shlex.split(line)
    parser = ArgumentParser()
    usage_of(name).add_arguments(parser)
    parser.set_defaults(program=f"kubectl {plugin}")
    args = parser.parse_args(words)
    objects = ObjectClient(CommandClient(client, LoopClock()), discover(), getattr(args, "timeout", None) or 0.0)
    assert await entry_point(name)(objects, "" if args.all_namespaces else args.namespace or "default", args) == 0, line


async def _run_shell(line: str, client: AsyncClient) -> None:
    with tempfile.TemporaryDirectory() as folder, socket.create_server(("127.0.0.1", 0)) as server:
        config, output = Path(folder, "kubeconfig"), Path(folder, "output")
        config.write_text(kubeconfig(f"http://127.0.0.1:{server.getsockname()[1]}"))
        environ = {"PATH": f"{KUBECTL.parent}:{os.environ['PATH']}", "HOME": folder, "KUBECONFIG": str(config)}
        script = f"set -o pipefail; exec >{output} 2>&1; {_KUBECTL}; {_OURS}; {line}"
        server.settimeout(0.005)  # real seconds between the checks whether the shell has ended
        with subprocess.Popen(["bash", "-c", script], env=environ, stdin=subprocess.DEVNULL) as shell:
            while shell.poll() is None:
                await _forward_next_request(server, client)
        assert shell.returncode == 0, f"{line}\n{output.read_text()}"


async def _forward_next_request(server: socket.socket, client: AsyncClient) -> None:
    try:
        connection, address = server.accept()
    except TimeoutError:
        return
    with connection:
        connection.settimeout(1.0)
        try:
            request = _Request(connection, address, None)
        except TimeoutError:  # kubectl opens spare connections
            return
        if not request.is_valid:
            return
        if request.path == _PASS_TIME:
            await asyncio.sleep(30)  # virtual time for each attempt of `kubectl wait`
            connection.sendall(b"HTTP/1.0 200 -\r\n\r\n")
            return
        headers = {name: request.headers[name] for name in _FORWARDED_HEADERS if name in request.headers}
        response = await client.request(request.command, request.path, content=request.body, headers=headers)
        head = f"HTTP/1.0 {response.status_code} -\r\nContent-Type: {response.headers.get('content-type')}\r\n\r\n"
        connection.sendall(head.encode() + response.content)
