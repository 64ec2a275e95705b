"""Starts a cluster with one real node, and a simulated cloud. Only the node is emulated."""

import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from tests.e2e.controlplane.cluster import HOST, ControlPlane, free_ports
from tests.e2e.controlplane.processes import background_process
from tests.e2e.node import machine
from tests.e2e.node.network import egress_tunnel, service_names
from tests.e2e.node.shell import NodeShell, wait_for
from tests.support.pages import REPO_ROOT

API_SERVICE = "10.0.0.1"
API_HOST, API_PORT = "10.0.2.100", 6443
CLOUD = "10.0.2.101:80"
"""These addresses exist only inside the machine."""
API_ENDPOINTS = f"""
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {{name: kubernetes, namespace: default, labels: {{kubernetes.io/service-name: kubernetes}}}}
addressType: IPv4
endpoints: [{{addresses: [{API_HOST}]}}]
ports: [{{name: https, port: {API_PORT}}}]
"""


class NodeControlPlane(ControlPlane):
    """A control plane that a kubelet can join."""

    def __init__(self, folder: Path) -> None:
        folder.mkdir()
        super().__init__(
            folder,
            "--authorization-mode=Node",
            f"--tls-cert-file={folder}/forwarded.crt",
            f"--tls-private-key-file={folder}/forwarded.key",
            f"--kubelet-client-certificate={folder}/kubelet-client.crt",
            f"--kubelet-client-key={folder}/kubelet-client.key",
            "--kubelet-preferred-address-types=InternalIP",
            # No node controller runs, which would remove the taint of a new node.
            "--disable-admission-plugins=TaintNodesByCondition",
        )
        self._write_key_pair("forwarded", HOST, API_HOST, API_SERVICE)
        self._write_key_pair(
            "kubelet-client", "client.test", common_name="kube-apiserver", organization_name="system:masters"
        )

    def _start(self) -> None:
        super()._start()
        self._run("kube-scheduler", [f"--kubeconfig={self.admin}", "--leader-elect=false", "--secure-port=0"])

    def node_files(self) -> dict[str, bytes]:
        """Returns the credentials of the node's programs."""
        users = {"kubelet": ("system:node:node", "system:nodes"), "kube-proxy": ("system:kube-proxy", "proxies")}
        inside = f"https://{API_HOST}:{API_PORT}"
        return {"ca.crt": (self.folder / "ca.crt").read_bytes()} | {
            f"{name}.kubeconfig": self.user_kubeconfig(*user).replace(self.url, inside).encode()
            for name, user in users.items()
        }


@contextmanager
def running_testbed(folder: Path, system: Path, images: Path) -> Iterator[None]:
    """Yields when the node is Ready. `folder` gets all logs, and everything that a `NodeShell` needs."""
    shell, cluster = NodeShell(folder), NodeControlPlane(folder / "cluster")
    with ExitStack() as stack:
        stack.enter_context(cluster)
        shell.apply(API_ENDPOINTS)
        cloud_port, ssh_port = free_ports(2)
        (folder / "cloud-url").write_text(f"http://{HOST}:{cloud_port}")
        simulator = [sys.executable, "-m", "hooks", "simulator", f"--port={cloud_port}"]
        stack.enter_context(background_process(simulator, folder / "simulator.log", cwd=REPO_ROOT))

        files = cluster.node_files() | {"authorized_keys": machine.prepare_ssh(folder, ssh_port)}
        ram_disk = machine.write_ram_disk(system / "root", folder, files)
        forwards = {f"{API_HOST}:{API_PORT}": int(cluster.url.rpartition(":")[2]), CLOUD: cloud_port}
        console = folder / "console.log"
        qemu = stack.enter_context(
            background_process(
                machine.qemu_command(system, images, ram_disk, ssh_port, forwards), console, cwd=REPO_ROOT
            )
        )

        def is_ready() -> bool:
            assert qemu.poll() is None, f"the machine has stopped:\n{console.read_text()[-3000:]}"
            return " Ready " in shell.run("kubectl get nodes")

        wait_for("the node is Ready", is_ready)
        # All later ssh commands share this connection, because each handshake takes seconds.
        stack.enter_context(
            background_process(machine.ssh_command(folder, "-M", "-N"), folder / "ssh.log", cwd=REPO_ROOT)
        )
        wait_for("ssh is connected", (folder / "ssh.sock").exists)
        stack.enter_context(egress_tunnel(cluster.egress, folder))
        stack.enter_context(service_names(shell))
        yield
