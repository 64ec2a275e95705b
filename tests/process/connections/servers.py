"""An API server that records who has called it, and proxies that lead only to that server. All are on loopback."""

from __future__ import annotations

import json
import socket
import ssl
from base64 import b64encode
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from select import select
from socketserver import BaseRequestHandler
from typing import Any, NamedTuple

from tests.process.connections.certificates import CLIENT_CA, SERVER, Certificate
from tests.process.http_server import Handler, Server

PROXY_LOGIN = "me:made-up"
VERSION = {"major": "1", "minor": "37", "gitVersion": "v1.37.0"}


class Caller(NamedTuple):
    """What the server saw of a request. `prefix` is the path before that of the API."""

    authorization: str = ""
    certificate: str = ""
    impersonation: tuple[str, ...] = ()
    prefix: str = ""
    proxy: str = ""


class RecordingServer(Server):
    """`accepts` decides between a response and 401. `tunnels` has the proxy of each connection, by its port."""

    def __init__(self, handler: type[BaseRequestHandler], tls: ssl.SSLContext | None, target: Any = None) -> None:
        super().__init__(handler)
        self.port, self.tls = self.server_port, tls
        self.target = target
        """The API server to which a proxy leads."""
        self.callers: list[Caller] = []
        self.tunnels: dict[int, str] = {}
        self.accepts: Callable[[Caller], bool] = lambda _: True

    def finish_request(self, request, client_address) -> None:
        with suppress(OSError), self.tls.wrap_socket(request, server_side=True) if self.tls else request as connection:
            super().finish_request(connection, client_address)


class Api(Handler):
    """Answers /version, and any other path with an empty list."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:  # noqa: N802
        path, peer = self.path.partition("?")[0], self.server.tls and self.connection.getpeercert()
        headers = (f"{name.lower()}: {value}" for name, value in self.headers.items())
        caller = Caller(
            self.headers.get("Authorization", ""),
            peer["subject"][0][0][1] if peer else "",  # the common name
            tuple(sorted(line.removeprefix("impersonate-") for line in headers if line.startswith("impersonate-"))),
            path.partition("/api")[0].removesuffix("/version"),
            self.server.tunnels.get(self.client_address[1], ""),
        )
        self.server.callers.append(caller)
        accepted = self.server.accepts(caller)
        body = json.dumps((VERSION if path.endswith("/version") else {"items": []}) if accepted else {}).encode()
        self.respond(200 if accepted else 401, body)


class HttpProxy(Api):
    def do_CONNECT(self) -> None:  # noqa: N802
        allowed = self.headers.get("Proxy-Authorization") == f"Basic {b64encode(PROXY_LOGIN.encode()).decode()}"
        self.send_response(200 if allowed else 407)
        self.end_headers()
        self.close_connection = True
        if allowed:
            _relay(self.connection, self.server.target, f"http to {self.path.partition(':')[0]}")


class SocksProxy(BaseRequestHandler):
    """A SOCKS 5 proxy. It checks the password if the client offers one (method 2)."""

    def handle(self) -> None:
        def read(length: int) -> bytes:
            return self.request.recv(length, socket.MSG_WAITALL)

        def read_field() -> bytes:
            return read(int.from_bytes(read(1)))

        read(1)  # the version
        if 2 in read_field():  # the methods that the client offers
            self.request.sendall(b"\5\2")
            read(1)
            allowed = (read_field() + b":" + read_field()).decode() == PROXY_LOGIN
            self.request.sendall(b"\1\0" if allowed else b"\1\1")
            if not allowed:
                return
        else:
            self.request.sendall(b"\5\0")
        # Address type 3 is a name, else IPv4.
        host = read_field().decode() if read(4)[3:] == b"\3" else socket.inet_ntoa(read(4))
        read(2)  # the port
        self.request.sendall(b"\5\0\0\1" + bytes(6))  # success, with an empty address
        _relay(self.request, self.server.target, f"socks to {host}")


def _relay(client: socket.socket, target: RecordingServer, name: str) -> None:
    with socket.create_connection(target.server_address) as server:
        target.tunnels[server.getsockname()[1]] = name
        while data := (source := select([client, server], [], [])[0][0]).recv(2**16):
            (server if source is client else client).sendall(data)


def server_tls(folder: Path, certificate: Certificate = SERVER, *chain: Certificate) -> ssl.SSLContext:
    """Returns a server's TLS context with this certificate chain. It also accepts client certificates."""
    file = folder / "server.pem"
    file.write_text("".join(item.pem for item in (certificate, *chain)) + certificate.key())
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(file)
    context.load_verify_locations(cadata=CLIENT_CA.pem)
    context.verify_mode = ssl.CERT_OPTIONAL
    return context
