"""A real control plane on loopback: etcd, API server with RBAC, and the controllers that users of an operator need.

Each `Cluster` starts empty. `stop` ends all its processes.
"""

from __future__ import annotations

import base64
import json
import os
import socket
import subprocess
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import trustme
import yaml

from hooks.common.http import AsyncClient
from hooks.component.names import ACCOUNT, NAMESPACE
from hooks.kube import connect
from tests.e2e.controlplane.children import die_with_us
from tests.e2e.programs import binary
from tests.support.types import Object

HOST = "127.0.0.1"
UP_WITHIN = 60.0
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
TOKEN_LIFE = 24 * 3600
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


class Cluster:
    """`folder` has its data, certificates and logs. `admin` is the administrator's kubeconfig."""

    def __init__(self, folder: Path, *flags: str, controllers: Iterable[str] = CONTROLLERS) -> None:
        """The flags are for the API server."""
        self.folder = folder
        self._flags = flags
        self._controllers = controllers
        self._parts: list[subprocess.Popen[bytes]] = []
        self._ca = trustme.CA(organization_name="control plane of the tests")
        self._write("ca.crt", self._ca.cert_pem.bytes())
        self.url = ""
        self.admin = folder / "admin.kubeconfig"
        self.egress = folder / "egress.sock"

    def start(self) -> None:
        """Returns when the API server is ready. Fails with the logs."""
        etcd, api = free_ports(2), free_ports(1)[0]
        self._write("egress.yaml", EGRESS.replace("SOCKET", str(self.egress)).encode())
        self._write("audit.yaml", AUDIT.encode())
        self.url = f"https://{HOST}:{api}"
        self._pair("server", HOST, "localhost", common_name="kube-apiserver")
        self._pair("accounts", "accounts.test")
        self.admin.write_text(self.certified("admin", "system:masters"))
        self._run("etcd", self._etcd(etcd))
        self._run("kube-apiserver", self._api_server(f"http://{HOST}:{etcd[0]}", api))
        self._await_ready()
        self._run("kube-controller-manager", self._controller_manager())

    def stop(self) -> None:
        """Stops the parts in reverse order, so that none waits for one that has already ended."""
        for part in reversed(self._parts):
            part.terminate()
            try:
                part.wait(20)
            except subprocess.TimeoutExpired:
                part.kill()
                part.wait()

    @property
    def pids(self) -> list[int]:
        return [part.pid for part in self._parts]

    def client(self, kubeconfig: Path | None = None, *, lean: bool = False) -> AsyncClient:
        """Returns a client for this kubeconfig, by default the administrator's. The webhooks use a `lean` one."""
        return connect(kubeconfig or self.admin, "e2e", lean=lean)

    async def account(self, namespace: str, name: str) -> Path:
        """Returns a kubeconfig with a token of this service account, as a pod has it."""
        path = f"/api/v1/namespaces/{namespace}/serviceaccounts/{name}/token"
        body = {
            "apiVersion": "authentication.k8s.io/v1",
            "kind": "TokenRequest",
            "spec": {"expirationSeconds": TOKEN_LIFE},
        }
        async with self.client() as kube:
            answer = await kube.post(path, json=body)
        assert answer.status_code == 201, answer.text
        file = self.folder / f"{namespace}-{name}.kubeconfig"
        file.write_text(self._kubeconfig(name, {"token": answer.json()["status"]["token"]}))
        return file

    def certified(self, user: str, group: str) -> str:
        """Returns the text of a kubeconfig with a client certificate."""
        return self._kubeconfig(user, self._identity(user, group))

    def audit(self) -> list[str]:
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

    def _run(self, name: str, words: Iterable[str]) -> None:
        with (self.folder / f"{name}.log").open("wb") as log:
            command = [str(binary(name)), *words]
            part = subprocess.Popen(
                command,
                stdout=log,
                stderr=log,
                cwd=self.folder,
                env={"GOGC": "300", **os.environ},  # the cores are scarcer than the memory
                preexec_fn=die_with_us,  # noqa: PLW1509 - it makes one system call and takes no lock
            )
            self._parts.append(part)

    def _await_ready(self) -> None:
        end = time.monotonic() + UP_WITHIN
        while not self._ready():
            gone = [part for part in self._parts if part.poll() is not None]
            if gone or time.monotonic() > end:
                logs = [(self.folder / f"{name}.log").read_text()[-2000:] for name in ("etcd", "kube-apiserver")]
                raise AssertionError("the control plane did not come up:\n" + "\n".join(logs))
            time.sleep(0.1)

    def _ready(self) -> bool:
        import asyncio

        async def ask() -> bool:
            async with self.client() as kube:
                return (await kube.get("/readyz")).status_code == 200

        try:
            return asyncio.run(ask())
        except Exception:  # noqa: BLE001 - any error means "not ready yet"
            return False

    def _identity(self, name: str, group: str) -> Object:
        made = self._ca.issue_cert("client.test", common_name=name, organization_name=group)
        chain = b"".join(blob.bytes() for blob in made.cert_chain_pems)
        return {
            "client-certificate-data": base64.b64encode(chain).decode(),
            "client-key-data": base64.b64encode(made.private_key_pem.bytes()).decode(),
        }

    def _pair(self, name: str, *identities: str, **more: str) -> None:
        made = self._ca.issue_cert(*identities, **more)
        self._write(f"{name}.key", made.private_key_pem.bytes())
        self._write(f"{name}.crt", b"".join(blob.bytes() for blob in made.cert_chain_pems))

    def _kubeconfig(self, user: str, proof: Object) -> str:
        ca = base64.b64encode((self.folder / "ca.crt").read_bytes()).decode()
        whole = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "tests", "cluster": {"server": self.url, "certificate-authority-data": ca}}],
            "users": [{"name": user, "user": proof}],
            "contexts": [{"name": "tests", "context": {"cluster": "tests", "user": user}}],
            "current-context": "tests",
        }
        return yaml.safe_dump(whole)

    def _write(self, name: str, content: bytes) -> None:
        file = self.folder / name
        file.touch(mode=0o600)
        file.write_bytes(content)


@contextmanager
def temporary(*flags: str) -> Iterator[Cluster]:
    """Runs a cluster for a command, and removes its folder afterwards."""
    with TemporaryDirectory() as folder:
        cluster = Cluster(Path(folder), *flags)
        try:
            cluster.start()
            yield cluster
        finally:
            cluster.stop()


def free_ports(count: int) -> list[int]:
    """Returns different ports that are free now."""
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
    answer = await kube.patch(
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
    assert answer.status_code in (200, 201), answer.text
    return dict(answer.json())
