"""A real control plane on loopback: etcd, an API server with RBAC, and the controllers that the tests need."""

from __future__ import annotations

import base64
import json
import os
import shutil
import signal
import socket
import ssl
import subprocess
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from functools import partial
from http.client import HTTPSConnection
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Self

import trustme
import yaml

from hooks.common.http import AsyncClient, Response
from hooks.component.names import ACCOUNT, NAMESPACE
from hooks.kube import connect
from tests.e2e.controlplane.processes import background_process
from tests.e2e.programs import binary
from tests.support.types import MERGE_PATCH_HEADERS, Object
from tests.support.waiting import REAL_TIMEOUT, until_blocking

HOST = "127.0.0.1"
CONTROLLERS = (
    "garbage-collector-controller",
    "namespace-controller",
    "serviceaccount-controller",
    "root-ca-certificate-publisher-controller",
    "clusterrole-aggregation-controller",
    "deployment-controller",
    "replicaset-controller",
    "statefulset-controller",
    "daemonset-controller",
    "job-controller",
    "ttl-after-finished-controller",
    "serviceaccount-token-controller",
    "disruption-controller",
    "persistentvolumeclaim-protection-controller",
    "endpoints-controller",
    "endpointslice-controller",
    "validatingadmissionpolicy-status-controller",
)
TOKEN_LIFE = 24 * 3600  # in seconds
EGRESS = """
apiVersion: apiserver.k8s.io/v1beta1
kind: EgressSelectorConfiguration
egressSelections:
  - name: cluster
    connection: {proxyProtocol: HTTPConnect, transport: {uds: {udsName: SOCKET}}}
"""
"""Redirects requests of the API server to Pods, such as `kubectl get --raw`, to a socket of the tests."""
AUDIT = f"""
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - {{level: Metadata, users: ["system:serviceaccount:{NAMESPACE}:{ACCOUNT}"]}}
"""
"""Logs the requests of the Component operator, also those in which it impersonates somebody."""
WITHOUT_WEBHOOKS = "--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook"
"""A flag for the API server."""


class ControlPlane:
    """Starts empty in a `with` statement.

    `folder` has its data and logs, and `admin` is the administrator's kubeconfig.
    """

    def __init__(self, folder: Path, *flags: str, controllers: Iterable[str] = CONTROLLERS) -> None:
        """The flags are for the API server."""
        self.folder = folder
        self._flags = flags
        self._controllers = controllers
        self._processes: list[subprocess.Popen[bytes]] = []
        self._stack = ExitStack()
        self._ca = trustme.CA(organization_name="control plane of the tests")
        self._write("ca.crt", self._ca.cert_pem.bytes())
        self.url = ""
        self.admin = folder / "admin.kubeconfig"
        self.egress = folder / "egress.sock"

    def __enter__(self) -> Self:
        with self._stack:
            self._start()
            self._stack = self._stack.pop_all()  # the processes outlive this block unless the start fails
        return self

    def __exit__(self, *_: object) -> None:
        self._stack.close()

    def _start(self) -> None:
        """Returns when the API server is ready. Fails with the logs."""
        self._etcd_ports, self._port = free_ports(2), free_ports(1)[0]  # etcd has a port for clients and one for peers
        self._write("egress.yaml", EGRESS.replace("SOCKET", str(self.egress)).encode())
        self._write("audit.yaml", AUDIT.encode())
        self.url = f"https://{HOST}:{self._port}"
        self._write_key_pair("server", HOST, "localhost", common_name="kube-apiserver")
        self._write_key_pair("accounts", "accounts.test")  # its key signs the tokens of ServiceAccounts
        self.admin.write_text(self.user_kubeconfig("admin", "system:masters"))
        self._run_storage(self._port)
        self._run("kube-controller-manager", self._controller_manager())

    def _run_storage(self, port: int) -> None:
        self._run("etcd", self._etcd(self._etcd_ports))
        self._run("kube-apiserver", self._api_server(f"http://{HOST}:{self._etcd_ports[0]}", port))
        until_blocking(partial(self._is_ready, port), describe=self._read_logs)

    def _stop(self) -> None:
        self._stack.close()
        self._processes.clear()

    def save_snapshot(self, folder: Path) -> None:
        """Copies the data of etcd, which is paused meanwhile."""
        etcd = self._processes[0]
        etcd.send_signal(signal.SIGSTOP)
        try:
            shutil.copytree(self.folder / "etcd", folder)
        finally:
            etcd.send_signal(signal.SIGCONT)

    def restore_snapshot(self, folder: Path) -> str:
        """Runs only etcd and an API server on another port, and returns its URL. `restart` ends that."""
        self._stop()
        shutil.rmtree(self.folder / "etcd")
        shutil.copytree(folder, self.folder / "etcd")
        (port,) = free_ports(1)
        self._run_storage(port)
        return f"https://{HOST}:{port}"

    def restart(self) -> None:
        self._stop()
        self._run_storage(self._port)
        self._run("kube-controller-manager", self._controller_manager())

    @property
    def pids(self) -> list[int]:
        return [process.pid for process in self._processes]

    def client(self, kubeconfig: Path | None = None, *, lean: bool = False) -> AsyncClient:
        """Returns a client, by default the administrator's. `lean` selects the faster client that the webhooks use."""
        client = connect(kubeconfig or self.admin, "e2e", lean=lean)
        client.timeout = REAL_TIMEOUT  # the machine may be busy
        return client

    async def account_kubeconfig(self, namespace: str, name: str) -> Path:
        """Returns a kubeconfig with a token of this service account, as a pod has it."""
        path = f"/api/v1/namespaces/{namespace}/serviceaccounts/{name}/token"
        body = {
            "apiVersion": "authentication.k8s.io/v1",
            "kind": "TokenRequest",
            "spec": {"expirationSeconds": TOKEN_LIFE},
        }
        async with self.client() as kube:
            response = await kube.post(path, json=body)
        assert response.status_code == 201, response.text
        file = self.folder / f"{namespace}-{name}.kubeconfig"
        file.write_text(self._kubeconfig(name, {"token": response.json()["status"]["token"]}))
        return file

    def user_kubeconfig(self, user: str, group: str) -> str:
        """Returns the text of a kubeconfig with a client certificate."""
        return self._kubeconfig(user, self._client_credentials(user, group))

    def audit_lines(self) -> list[str]:
        """Returns the complete lines of the audit log."""
        return (self.folder / "audit.log").read_text().split("\n")[:-1]

    def _etcd(self, ports: list[int]) -> list[str]:
        client, peer = (f"http://{HOST}:{port}" for port in ports)
        return [
            f"--data-dir={self.folder / 'etcd'}",
            f"--listen-client-urls={client}",
            f"--advertise-client-urls={client}",
            f"--listen-peer-urls={peer}",
            f"--initial-advertise-peer-urls={peer}",
            f"--initial-cluster=default={peer}",
            "--unsafe-no-fsync",  # no data must survive the tests
            "--log-level=warn",
        ]

    def _api_server(self, etcd: str, port: int) -> list[str]:
        return [
            f"--etcd-servers={etcd}",
            f"--bind-address={HOST}",
            f"--secure-port={port}",
            f"--advertise-address={HOST}",
            "--endpoint-reconciler-type=none",
            f"--tls-cert-file={self.folder / 'server.crt'}",
            f"--tls-private-key-file={self.folder / 'server.key'}",
            f"--client-ca-file={self.folder / 'ca.crt'}",
            "--authorization-mode=RBAC",
            "--service-account-issuer=https://kubernetes.default.svc",
            f"--service-account-key-file={self.folder / 'accounts.key'}",
            f"--service-account-signing-key-file={self.folder / 'accounts.key'}",
            "--service-cluster-ip-range=10.0.0.0/24",
            "--enable-admission-plugins=PodSecurity",
            f"--egress-selector-config-file={self.folder / 'egress.yaml'}",
            f"--audit-policy-file={self.folder / 'audit.yaml'}",
            f"--audit-log-path={self.folder / 'audit.log'}",
            "--allow-privileged",
            "--profiling=false",
            *self._flags,
        ]

    def _controller_manager(self) -> list[str]:
        return [
            f"--kubeconfig={self.admin}",
            f"--controllers={','.join(self._controllers)}",
            f"--bind-address={HOST}",
            f"--secure-port={free_ports(1)[0]}",
            "--leader-elect=false",
            "--use-service-account-credentials=false",
            "--kube-api-qps=200",  # tests that run side by side share each controller
            "--kube-api-burst=400",
            f"--service-account-private-key-file={self.folder / 'accounts.key'}",
            f"--root-ca-file={self.folder / 'ca.crt'}",
            f"--cert-dir={self.folder / 'kcm'}",
        ]

    def _run(self, name: str, flags: Iterable[str]) -> None:
        env = {"GOGC": "300", **os.environ}  # the cores are scarcer than the memory
        process = background_process([binary(name), *flags], self.folder / f"{name}.log", cwd=self.folder, env=env)
        self._processes.append(self._stack.enter_context(process))

    def _is_ready(self, port: int) -> bool:
        assert all(process.poll() is None for process in self._processes), self._read_logs()
        context = ssl.create_default_context(cafile=self.folder / "ca.crt")
        with suppress(OSError), closing(HTTPSConnection(HOST, port, context=context)) as server:
            server.request("GET", "/readyz")
            return server.getresponse().status == 200
        return False

    def _read_logs(self) -> str:
        return "\n".join((self.folder / f"{name}.log").read_text()[-2000:] for name in ("etcd", "kube-apiserver"))

    def _client_credentials(self, name: str, group: str) -> Object:
        certificate = self._ca.issue_cert("client.test", common_name=name, organization_name=group)
        chain = b"".join(blob.bytes() for blob in certificate.cert_chain_pems)
        return {
            "client-certificate-data": base64.b64encode(chain).decode(),
            "client-key-data": base64.b64encode(certificate.private_key_pem.bytes()).decode(),
        }

    def _write_key_pair(self, name: str, *identities: str, **more: str) -> None:
        certificate = self._ca.issue_cert(*identities, **more)
        self._write(f"{name}.key", certificate.private_key_pem.bytes())
        self._write(f"{name}.crt", b"".join(blob.bytes() for blob in certificate.cert_chain_pems))

    def _kubeconfig(self, user: str, credentials: Object) -> str:
        ca = base64.b64encode((self.folder / "ca.crt").read_bytes()).decode()
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "tests", "cluster": {"server": self.url, "certificate-authority-data": ca}}],
            "users": [{"name": user, "user": credentials}],
            "contexts": [{"name": "tests", "context": {"cluster": "tests", "user": user}}],
            "current-context": "tests",
        }
        return yaml.safe_dump(config)

    def _write(self, name: str, content: bytes) -> None:
        file = self.folder / name
        file.touch(mode=0o600)
        file.write_bytes(content)


@contextmanager
def temporary_control_plane(*flags: str, controllers: Iterable[str] = CONTROLLERS) -> Iterator[ControlPlane]:
    """Runs a control plane in a folder that is deleted afterwards."""
    with TemporaryDirectory() as folder, ControlPlane(Path(folder), *flags, controllers=controllers) as cluster:
        yield cluster


def free_ports(count: int) -> list[int]:
    sockets = [socket.create_server((HOST, 0)) for _ in range(count)]
    ports = [entry.getsockname()[1] for entry in sockets]
    for item in sockets:
        item.close()
    return ports


def documents(text: str) -> list[Object]:
    """Returns the objects of a YAML stream or of a List in JSON."""
    found = [item for item in yaml.safe_load_all(text) if item]
    return [inner for item in found for inner in (item["items"] if item.get("kind") == "List" else [item])]


async def apply(kube: AsyncClient, path: str, item: Object, manager: str = "tests", *, dry: bool = False) -> Object:
    """Applies one object on the server side below a collection's path. With `dry`, nothing is stored."""
    response = await kube.patch(
        f"{path}/{item['metadata']['name']}",
        params={
            "fieldManager": manager,
            "force": "true",
            "fieldValidation": "Strict",
            **({"dryRun": "All"} if dry else {}),
        },
        content=json.dumps(item),
        headers={"Content-Type": "application/apply-patch+yaml"},
    )
    assert response.status_code in (200, 201), response.text
    return dict(response.json())


async def merge_patch(kube: AsyncClient, path: str, patch: Object, **options: Any) -> Response:
    return await kube.patch(path, json=patch, headers=MERGE_PATCH_HEADERS, **options)
