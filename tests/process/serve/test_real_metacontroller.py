"""A real Metacontroller calls webhooks that require TLS, a bearer token and a client certificate.

It uses the CompositeControllers that the command `controllers` prints. Needs METACONTROLLER and METACONTROLLER_CRDS.
"""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
import trustme

from tests.process.local.manifests import PROJECT  # the manifest of the Project `shop`
from tests.process.local.real_metacontroller import NEEDS_METACONTROLLER, real_metacontroller
from tests.process.serve.certificates import write_certificate

TOKEN = "token-of-metacontroller-1"

pytestmark = [pytest.mark.real_time, NEEDS_METACONTROLLER]


def controllers(*arguments: str) -> str:
    """Returns the output of `controllers` without the ClusterRoles, since the API of local mode has no RBAC."""
    command = [sys.executable, "-m", "hooks", "controllers", *arguments]
    text = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    return "---\n".join(part for part in text.split("---\n") if "kind: ClusterRole" not in part)


def test_metacontroller_needs_a_token_and_a_certificate(tmp_path, start_serve) -> None:
    server_ca, client_ca = trustme.CA(), trustme.CA()
    server_ca.cert_pem.write_to_path(tmp_path / "servers.pem")
    client_ca.cert_pem.write_to_path(tmp_path / "callers.pem")
    client_certificate = client_ca.issue_cert("metacontroller.test")
    client_certificate.private_key_pem.write_to_path(tmp_path / "tls.key")
    client_certificate.cert_chain_pems[0].write_to_path(tmp_path / "tls.crt")
    with real_metacontroller(tmp_path) as metacontroller:
        kubectl, endpoints = metacontroller.local.kubectl, metacontroller.local.endpoints
        serve = start_serve(
            *("--tls-dir", str(tmp_path / "tls"), "--client-ca-file", str(tmp_path / "callers.pem")),
            secret={"client-id": "aruba-local", "client-secret": "aruba-local-secret", "hook-token": TOKEN},
            kubeconfig=Path(endpoints["kubeconfig"]),
            ARUBA_API_GATEWAY=endpoints["cloud"],
            ARUBA_KEYCLOAK_URL=endpoints["token"].split("/realms/")[0],
        )
        write_certificate(server_ca, serve.tls)
        kubectl("create", "namespace", "aruba-system")
        kubectl("create", "secret", "generic", "hook-token", "-n", "aruba-system", f"--from-literal=token={TOKEN}")
        key_pair = ["--cert", str(tmp_path / "tls.crt"), "--key", str(tmp_path / "tls.key")]
        kubectl("create", "secret", "tls", "hook-client", "-n", "aruba-system", *key_pair)
        flags = ["--base-url", serve.wait_until_serving()["url"], "--ca-file", str(tmp_path / "servers.pem")]
        flags += ["--bearer-secret", "aruba-system/hook-token"]
        kubectl("replace", "-f", "-", text=controllers(*flags))
        metacontroller.start()
        kubectl("apply", "-f", "-", text=PROJECT)
        # Without a client certificate, the connection is closed.
        serve.until(lambda: "SyncError" in kubectl("get", "events", "-A"))
        assert "phase:" not in kubectl("get", "project", "shop", "-o", "yaml")
        kubectl("replace", "-f", "-", text=controllers(*flags, "--client-secret", "aruba-system/hook-client"))
        kubectl("wait", "--for=condition=Ready", "project/shop", "--timeout=90s")
        kubectl("delete", "project", "shop", "--timeout=90s")
    assert not [line for line in serve.lines if TOKEN in line]
