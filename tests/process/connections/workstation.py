"""A folder with kubeconfigs and credential plugins, which kubectl, our commands and Helm's library all read."""

from __future__ import annotations

import json
import os
import subprocess
from base64 import b64encode
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any, NamedTuple

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.kubeconfigs import ClusterAccess, resolve_access
from hooks.common.clock import Clock, SystemClock
from hooks.common.kube_types.results import RequestFailed
from hooks.kube import KubeconfigError
from tests.fakes.kubernetes.real_kubectl import KUBECTL
from tests.process.connections.certificates import CA, SERVER, Certificate
from tests.process.connections.servers import Api, HttpProxy, RecordingServer, SocksProxy, server_tls

V1 = "client.authentication.k8s.io/v1"
CA_DATA = "certificate-authority-data"
PROXIES = {"$HTTP": (HttpProxy, False), "$TLS_PROXY": (HttpProxy, True), "$SOCKS": (SocksProxy, False)}
"""For each placeholder in a file or a variable: the proxy's handler, and whether the proxy uses TLS."""


def encoded(text: str) -> str:
    return b64encode(text.encode()).decode()


def kubeconfig(cluster: Any = (), user: Any = None, name: str = "a", **whole: Any) -> str:
    """Returns a kubeconfig that works, with these changes. A field with the value None is left out."""
    cluster = {"server": "https://127.0.0.1:$PORT", CA_DATA: encoded(CA.pem), **dict(cluster)}
    document = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": name,
        "contexts": [{"name": name, "context": {"cluster": name, "user": name}}],
        "clusters": [{"name": name, "cluster": {key: value for key, value in cluster.items() if value is not None}}],
        "users": [{"name": name, "user": {"token": "t"} if user is None else user}],
    }
    return json.dumps(document | whole)


def plugin(**fields: Any) -> dict[str, Any]:
    """Returns a user whose plugin is the file `login` beside the kubeconfig."""
    return {"exec": {"apiVersion": V1, "command": "./login", "interactiveMode": "Never", **fields}}


def plugin_script(version: str = V1, before: str = "", **status: str) -> str:
    """Returns a plugin that runs `before` and prints this status. The shell expands the variables in it."""
    credential = json.dumps({"apiVersion": version, "kind": "ExecCredential", "status": status})
    return f"#!/bin/sh\n{before}\ncat <<END\n{credential}\nEND\n"


class Workstation(NamedTuple):
    """A user's folder and environment variables, and the API server that they lead to."""

    folder: Path
    environ: dict[str, str]
    api: RecordingServer

    def access(self, clock: Clock | None = None) -> ClusterAccess:
        return resolve_access(explicit=None, context="", environ=self.environ, clock=clock or SystemClock())

    async def call(self, *, lean: bool = False) -> str:
        """Sends one request as a command does. Returns the error, or an empty text."""
        try:
            async with self.access().client("test", lean=lean) as client:
                await CommandClient(client, SystemClock()).get_path("/version")
        except (KubeconfigError, RequestFailed) as error:
            return str(error)
        return ""

    def call_with_kubectl(self) -> str:
        """Sends one request with kubectl. Returns the error, or an empty text."""
        arguments = [KUBECTL, "version"]
        result = subprocess.run(arguments, env=self.environ, input="", capture_output=True, text=True, check=False)
        return result.stderr if result.returncode else ""


@contextmanager
def workstation(
    folder: Path, files: dict[str, str], environ: Any = (), chain: tuple[Certificate, ...] = (SERVER,)
) -> Iterator[Workstation]:
    """Writes the files, and starts the server and the proxies that they name. Without a chain, there is no TLS."""
    environ = {"HOME": "$DIR", "PATH": os.environ["PATH"], "KUBECONFIG": "$DIR/config", **dict(environ)}
    with ExitStack() as stack:
        api = stack.enter_context(RecordingServer(Api, server_tls(folder, *chain) if chain else None).running())
        values = {"$PORT": str(api.port), "$DIR": str(folder)}
        for name, (handler, has_tls) in PROXIES.items():
            if name in f"{files} {environ}":
                proxy = stack.enter_context(
                    RecordingServer(handler, server_tls(folder) if has_tls else None, api).running()
                )
                values[name] = f"127.0.0.1:{proxy.port}"

        def expand(text: str) -> str:
            for name, value in values.items():
                text = text.replace(name, value)
            return text

        for name, text in files.items():
            (folder / name).parent.mkdir(exist_ok=True)
            (folder / name).write_text(expand(text), "utf-8")
            (folder / name).chmod(0o700)
        yield Workstation(folder, {name: expand(value) for name, value in environ.items()}, api)
