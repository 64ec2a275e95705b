"""Tests that `serve` reports wrong settings, and waits for mounted files that may still change."""

from __future__ import annotations

import subprocess
import sys

import pytest

from tests.e2e.controlplane.cluster import free_ports
from tests.process.serve.process import API_KEY, WEBHOOK_SERVER
from tests.support.waiting import REAL_TIMEOUT


@pytest.mark.field_case(103)
def test_serve_waits_until_wrong_settings_are_corrected(start_serve):
    """The log and `/readyz` name every wrong setting. After the correction `serve` starts to work without a restart."""
    wrong = {"phase-timeout": "banana", "listing-age": "-5s", "api-gateway": "no-scheme", "mode": "watch"}
    serve = start_serve(config=wrong, secret={"client-id": "only-half"})  # mounted ConfigMap and Secret
    lines = serve.until(lambda: [line for line in serve.lines if line.startswith("serve: waiting")] and serve.lines)
    named = [line.partition(":")[0] for line in lines if not line.startswith("serve:")]
    assert named == ["api-gateway", "mode", "phase-timeout", "listing-age", "client-secret"]
    for key in wrong:
        (serve.config / key).unlink()
    for key, text in API_KEY.items():  # client-id and client-secret
        (serve.secret / key).write_text(text)
    serve.wait_until_serving()
    assert serve.readiness().status == 200  # requests /readyz
    (serve.config / "listing-age").write_text("soon")
    assert serve.readiness().status == 200
    (note,) = serve.readiness().json["notes"]  # problems that do not make the process unready
    assert note.startswith("listing-age: 'soon' (file listing-age): ")


def test_a_process_that_waits_for_valid_settings_is_alive_but_not_ready(start_serve):
    (port,) = free_ports(1)
    serve = start_serve("--port", str(port), secret={})
    serve.until(lambda: any(line.startswith("serve: waiting") for line in serve.lines))
    serve.urls = {WEBHOOK_SERVER: f"http://127.0.0.1:{port}"}
    serve.until(lambda: serve.request("/healthz").status == 200)
    response = serve.request("/readyz")
    assert response.status == 503
    assert response.json["reasons"][0] == "no valid settings yet"
    assert [reason.partition(":")[0] for reason in response.json["reasons"][1:]] == ["client-id", "client-secret"]
    response = serve.request("/v2/vpcs/sync", body=b"{}")
    assert (response.status, set(response.json)) == (503, {"error", "hint"})


def run_serve(*arguments: str, env: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
    """Runs a `serve` that is expected to exit at once."""
    command = [sys.executable, "-m", "hooks", "serve", *arguments]
    return subprocess.run(command, env=env, capture_output=True, text=True, timeout=REAL_TIMEOUT, check=False)


def test_without_mounted_files_serve_exits_with_one_line_per_error():
    result = run_serve(
        "--port", "0", env={"ARUBA_PHASE_TIMEOUT": "banana", "ARUBA_CLIENT_ID": "id", "PATH": "/usr/bin"}
    )
    assert result.returncode == 2
    assert [line.partition(":")[0] for line in result.stderr.splitlines()] == ["phase-timeout", "client-secret"]


def test_client_certificates_need_tls():
    result = run_serve("--client-ca-file", "/ca.pem")
    assert (result.returncode, result.stderr.count("\n")) == (2, 1)
    assert "--tls-dir" in result.stderr
