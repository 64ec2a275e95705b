"""Runs `serve` as a separate process with its mounted files in folders, and calls it."""

from __future__ import annotations

import json
import os
import signal
import ssl
import subprocess
import sys
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any, NamedTuple

from tests.support.waiting import REAL_TIMEOUT, until_blocking

KUBECONFIG = """
apiVersion: v1
kind: Config
clusters: [{name: none, cluster: {server: "http://127.0.0.1:9"}}]
contexts: [{name: none, context: {cluster: none, user: none}}]
current-context: none
users: [{name: none, user: {}}]
"""
"""Leads to a closed port on loopback, for tests that need no cluster."""
API_KEY = {"client-id": "id-of-the-test", "client-secret": "secret-of-the-test"}
CALL_BODY = json.dumps(
    {
        "parent": {
            "apiVersion": "arubacloud.com/v1alpha1",
            "kind": "VPC",
            "metadata": {"name": "net-a", "namespace": "team-blue", "uid": "u-1", "resourceVersion": "1"},
            "spec": {},
        }
    }
).encode()
"""The body of a webhook call for a VPC."""


WEBHOOK_SERVER, METRICS_SERVER = "url", "watch"
"""The fields of the log line `serving` that have the URLs of the two servers."""


class Reply(NamedTuple):
    """`status` is 0 if there was no connection. `body` then has the error."""

    status: int
    body: str

    @property
    def json(self) -> Any:
        return json.loads(self.body)


class ServeProcess:
    """Starts `serve` with these arguments. `config` and `secret` are its mounted folders."""

    def __init__(
        self,
        folder: Path,
        *arguments: str,
        config: dict[str, str] | None = None,
        secret: dict[str, str] | None = None,
        kubeconfig: Path | None = None,
        python: str = sys.executable,
        checkout: str | None = None,
        **environ: str,
    ) -> None:
        self.config, self.secret, self.tls = (folder / name for name in ("config", "secret", "tls"))
        for target in (self.config, self.secret, self.tls):
            target.mkdir(parents=True, exist_ok=True)
        for target, texts in ((self.config, config or {}), (self.secret, API_KEY if secret is None else secret)):
            for name, text in texts.items():
                (target / name).write_text(text)
        (folder / "nowhere.kubeconfig").write_text(KUBECONFIG)
        self.log = folder / "serve.log"
        command = [python, "-m", "hooks", "serve", "--port", "0", "--metrics-port", "0", *arguments]
        command += ["--config-dir", str(self.config), "--secret-dir", str(self.secret)]
        inherited = {name: text for name, text in os.environ.items() if not name.startswith("ARUBA_")}
        with self.log.open("w") as errors:
            command += ["--kubeconfig", str(kubeconfig or folder / "nowhere.kubeconfig")]
            self.process = subprocess.Popen(command, stderr=errors, cwd=checkout, env={**inherited, **environ})

    @property
    def lines(self) -> list[str]:
        return self.log.read_text().splitlines()

    def until(self, condition: Any) -> Any:
        """Waits until the condition is true, and returns its result. Fails with the log if the process ends first."""
        until_blocking(lambda: condition() or self.process.poll() is not None, describe=self.log.read_text)
        assert self.process.poll() is None, self.log.read_text()
        return condition()

    def wait_until_serving(self) -> dict[str, Any]:
        """Returns the log line `serving`, which has the URLs of the servers."""
        self.urls = json.loads(self.until(lambda: [line for line in self.lines if '"serving"' in line])[0])
        return self.urls

    def request(
        self,
        path: str,
        server=WEBHOOK_SERVER,
        tls: ssl.SSLContext | None = None,
        token: str = "",
        body: bytes = CALL_BODY,
    ) -> Reply:
        """Sends a GET, or a POST with a webhook call if the path belongs to a webhook."""
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        data = body if path.startswith("/v2/") else None
        request = urllib.request.Request(self.urls[server] + path, data=data, headers=headers)
        try:
            with urllib.request.urlopen(request, context=tls, timeout=30) as response:
                return Reply(response.status, response.read().decode())
        except urllib.error.HTTPError as refusal:
            with refusal:
                return Reply(refusal.code, refusal.read().decode())
        except OSError as lost:
            return Reply(status=0, body=str(lost))

    def readiness(self) -> Reply:
        return self.request("/readyz", METRICS_SERVER)

    def stop(self) -> int:
        """Sends SIGTERM and returns the exit code."""
        self.process.send_signal(signal.SIGTERM)
        try:
            return self.process.wait(REAL_TIMEOUT)
        finally:
            self.process.kill()
            self.process.wait()
