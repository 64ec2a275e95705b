"""Connects the control plane on loopback with the Pods in the machine."""

import socketserver
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.e2e.node.machine import ssh_command
from tests.e2e.node.shell import NodeShell

HOSTS_LINES = (
    "{range .items[*]}{.spec.clusterIP} {.metadata.name}.{.metadata.namespace}.svc.cluster.local{'\\n'}{end}"
).replace("'", '"')


@contextmanager
def egress_tunnel(socket: Path, folder: Path) -> Iterator[None]:
    """Serves the API server's egress selector: each connection to a Pod or the kubelet is opened inside the machine."""

    class Handler(socketserver.StreamRequestHandler):
        def handle(self) -> None:
            target = self.rfile.readline().split()[1].decode()  # CONNECT HOST:PORT
            while self.rfile.readline().strip():
                pass  # skips the headers
            self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            arguments = ssh_command(folder, "-W", target)
            subprocess.run(arguments, stdin=self.request, stdout=self.request, stderr=subprocess.DEVNULL, check=False)

    with socketserver.ThreadingUnixStreamServer(str(socket), Handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()


@contextmanager
def service_names(shell: NodeShell) -> Iterator[None]:
    """Keeps the machine's DNS server informed about the Services. It takes the place of CoreDNS."""
    stopped = threading.Event()

    def publish() -> None:
        published = ""
        while not stopped.wait(3):
            try:
                hosts = shell.run(f"kubectl get services -A -o jsonpath='{HOSTS_LINES}'")
                if hosts != published:
                    shell.on_node(f"echo '{hosts}' > /run/hosts && mv /run/hosts /run/services")
                    published = hosts
            except AssertionError as error:
                print(f"The names of the Services are not published yet: {error}", flush=True)

    thread = threading.Thread(target=publish)
    thread.start()
    try:
        yield
    finally:
        stopped.set()
        thread.join()
