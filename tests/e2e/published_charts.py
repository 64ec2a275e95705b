from __future__ import annotations

import asyncio
import io
from base64 import b64encode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, redirect_stderr, redirect_stdout
from pathlib import Path

import pytest
from starlette.responses import Response

from hooks.__main__ import main
from tests.e2e.controlplane.processes import run_program
from tests.e2e.programs import binary
from tests.e2e.registry import running_registry
from tests.support.artifacts import pack, serving_artifacts

USER, PASSWORD, WRONG_PASSWORD = "reader", "made-up-right", "made-up-wrong"
TEMPLATE = """
{apiVersion: v1, kind: ConfigMap, metadata: {name: published}, data: {version: "{{ .Chart.Version }}"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: published}, stringData: {password: "{{ .Values.password }}"}}
"""


def chart(version: str, padding: bytes = b"", name: str = "web") -> bytes:
    files = {"Chart.yaml": f"{{apiVersion: v2, name: {name}, version: {version}}}", "templates/all.yaml": TEMPLATE}
    return pack({f"{name}/{path}": content for path, content in {**files, "padding.txt": padding}.items()})


def basic_auth(password: str) -> str:
    return b64encode(f"{USER}:{password}".encode()).decode()


class ChartClient:
    """Runs Helm and our commands. `registry` is a host, and `repository` a URL."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.registry = self.repository = ""

    async def helm(self, line: str, stdin: str = "") -> None:
        result = await run_program(binary("helm"), *line.split(), stdin=stdin.encode())
        assert result.returncode == 0, result.stderr

    async def run_cli(self, line: str, code: int = 0) -> str:
        """Runs one of our commands in this process. Checks its exit code, and that it prints no password."""
        with redirect_stdout(io.TextIOWrapper(output := io.BytesIO(), write_through=True)) as stream:
            with redirect_stderr(stream):
                exit_code = await asyncio.to_thread(main, line.split())
            text = output.getvalue().decode()
        assert (exit_code, "made-up" in text) == (code, False), text  # every password of these tests contains it
        return text


def isolate_helm_configuration(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> ChartClient:
    monkeypatch.chdir(tmp_path)
    for name in ("HELM_CONFIG_HOME", "HELM_CACHE_HOME", "HELM_DATA_HOME", "DOCKER_CONFIG", "HELM_REGISTRY_CONFIG"):
        monkeypatch.setenv(name, str(tmp_path / name))
    monkeypatch.delenv("HELM_REPOSITORY_CONFIG", raising=False)
    return ChartClient(tmp_path)


@asynccontextmanager
async def published_charts(client: ChartClient) -> AsyncIterator[None]:
    """Publishes a small chart as 1.0.0, and a large one as 2.0.0. The repository has a public and a private folder."""
    (charts := client.folder / "charts").mkdir()
    (charts / "web-1.0.0.tgz").write_bytes(chart("1.0.0"))
    (charts / "web-2.0.0.tgz").write_bytes(chart("2.0.0", b"a line of text\n" * 200_000))
    (charts / "My.web-1.0.0.tgz").write_bytes(chart("1.0.0", name="My.web"))
    await client.helm("repo index charts")
    async with serving_artifacts() as server:  # an HTTP server on loopback; `put` adds a file
        for file in charts.iterdir():
            server.put(f"/public/{file.name}", file.read_bytes())

            async def private(scope, receive, send, name=file.name):
                allowed = dict(scope["headers"]).get(b"authorization") == f"Basic {basic_auth(PASSWORD)}".encode()
                await (server.answers[f"/public/{name}"] if allowed else Response(None, 401))(scope, receive, send)

            server.answers[f"/private/{file.name}"] = private  # `answers` has the ASGI app of each path
        server.put("/huge.tgz", chart("3.0.0", bytes(40 << 20)))  # 40 MiB when it is unpacked
        with running_registry(client.folder, (USER, PASSWORD)) as client.registry:
            client.repository = server.url
            await client.helm(f"registry login {client.registry} --plain-http -u {USER} --password-stdin", PASSWORD)
            await client.helm(f"repo add ours {server.url}/private --username {USER} --password-stdin", PASSWORD)
            await client.helm(f"push charts/web-1.0.0.tgz oci://{client.registry}/charts --plain-http")
            yield
