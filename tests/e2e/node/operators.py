"""Installs the operators with TLS, and reads their Pods, webhooks and metrics."""

import http.client
import re
import socket
import ssl
from typing import Any

import trustme
import yaml

from hooks.cli.installation.operators import ARUBA, CHARTS, OperatorChart
from tests.e2e.install_environment import API_KEY
from tests.e2e.node.images import REGISTRY
from tests.e2e.node.shell import NodeShell
from tests.e2e.node.testbed import CLOUD

INSTALL = (
    f"aruba-hooks install --registry {REGISTRY} --values values.yaml --timeout 20m "
    "--client-id-file client-id --client-secret-file client-secret"
)
CLOUD_SETTINGS = {
    "api-gateway": f"http://{CLOUD}",
    "keycloak-url": f"http://{CLOUD}/auth",
    "realm-api": "cmp-new-apikey",  # the default realm
}


def service_name(chart: OperatorChart) -> str:
    """Returns the name of the chart's Deployment and of its Service for webhooks."""
    return f"{chart.name}-hooks"


def install_operators(shell: NodeShell) -> None:
    """Probes, resources and time limits keep the defaults of the charts."""
    authority = trustme.CA()
    authority.cert_pem.write_to_path(shell.workdir / "ca.crt")
    values: dict[str, Any] = {}
    for operator, chart in CHARTS.items():
        certificate = authority.issue_cert(f"{service_name(chart)}.{chart.namespace}.svc")
        certificate.cert_chain_pems[0].write_to_path(shell.workdir / "tls.crt")
        certificate.private_key_pem.write_to_path(shell.workdir / "tls.key")
        shell.run(f"""
            kubectl create namespace {chart.namespace}
            kubectl label namespace {chart.namespace} pod-security.kubernetes.io/enforce=restricted
            kubectl -n {chart.namespace} create secret tls hooks-tls --cert=tls.crt --key=tls.key
        """)
        tls = {"existingSecret": "hooks-tls", "ca": authority.cert_pem.bytes().decode()}
        values[operator] = {"controller": {"replicas": 1}, "tls": tls}
    # With the cloud's address in the values, `install` would call it, but the address exists only inside the machine.
    literals = " ".join(f"--from-literal={name}={value}" for name, value in CLOUD_SETTINGS.items())
    shell.run(f"kubectl -n {ARUBA.namespace} create configmap simulator {literals}")
    values["aruba"]["config"] = {"existingConfigMap": "simulator"}
    for name, text in (API_KEY | {"values.yaml": yaml.safe_dump(values)}).items():
        (shell.workdir / name).write_text(text)
    shell.run(f"{INSTALL} 2>&1 | tee install.log")


def operator_pods(shell: NodeShell) -> list[dict[str, Any]]:
    """Returns the Pods of both operators and of Metacontroller, except those that are being deleted."""
    namespaces = {chart.namespace for chart in CHARTS.values()}
    pods = [pod for pod in shell.items("pods -A") if pod["metadata"]["namespace"] in namespaces]
    return [pod for pod in pods if "deletionTimestamp" not in pod["metadata"]]


def stored_token(shell: NodeShell, chart: OperatorChart) -> str:
    template = "{{.data.token | base64decode}}"
    return shell.run(f"kubectl -n {chart.namespace} get secret {chart.token_secret} --template='{template}'")


def call_webhook(shell: NodeShell, chart: OperatorChart, token: str) -> int:
    """Sends an empty request to a webhook over TLS, verifying the certificate. Returns the HTTP status."""
    url = shell.run(f"kubectl get compositecontroller {chart.main_kind} -o jsonpath={{.spec.hooks.sync.webhook.url}}")
    host, port, path = re.fullmatch(r"https://(.+?):(\d+)(/.*)", url).groups()
    address = shell.run(f"kubectl -n {chart.namespace} get svc {service_name(chart)} -o jsonpath={{.spec.clusterIP}}")
    with socket.socket(socket.AF_UNIX) as tunnel:
        tunnel.settimeout(120)
        tunnel.connect(str(shell.folder / "cluster/egress.sock"))
        tunnel.sendall(f"CONNECT {address}:{port} HTTP/1.1\r\n\r\n".encode())
        tunnel.recv(1024)  # the response to CONNECT
        context = ssl.create_default_context(cafile=shell.workdir / "ca.crt")
        with context.wrap_socket(tunnel, server_hostname=host) as secured:
            connection = http.client.HTTPConnection(host)
            connection.sock = secured
            headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
            connection.request("POST", path, "{}", headers)
            return connection.getresponse().status


def count_calls(shell: NodeShell, chart: OperatorChart, outcome: str) -> int:
    """Returns how many webhook calls of the chart's Pod have had this outcome."""
    (name,) = (
        pod["metadata"]["name"]
        for pod in operator_pods(shell)
        if pod["metadata"]["name"].startswith(service_name(chart))
    )
    metrics = shell.run(f"kubectl get --raw /api/v1/namespaces/{chart.namespace}/pods/{name}:8081/proxy/metrics")
    counts = re.findall(rf'_hook_duration_seconds_count{{.*outcome="{outcome}".*}} (\S+)', metrics)
    return round(sum(map(float, counts)))
