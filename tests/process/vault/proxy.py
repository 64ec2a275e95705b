"""A proxy in front of the real server. It records requests, and can withhold or replace responses."""

from __future__ import annotations

import re
import threading
from contextlib import closing
from typing import NamedTuple

import requests

from tests.process.http_server import Handler, Server

MAX_SILENCE = 30.0  # seconds after which an unanswered request is dropped


class LoggedRequest(NamedTuple):
    method: str
    path: str
    namespace: str
    token: str
    status: int


class FakeResponse(NamedTuple):
    """A response of the proxy in place of the server's."""

    status: int
    text: str
    content_type: str = "text/html"
    location: str = ""


class Proxy(Server):
    """Requests that match `unanswered_path` get no response. `replacement` has a pattern and the response for it.

    `arrived` has the path of every request, and `answered` has the requests that got a response.
    """

    def __init__(self, upstream: str) -> None:
        super().__init__(_ProxyHandler)
        self.upstream = upstream
        self.unanswered_path = ""
        self.replacement: tuple[str, FakeResponse] | None = None
        self.answered: list[LoggedRequest] = []
        self.arrived: list[str] = []
        self.stopped = threading.Event()

    def server_close(self) -> None:
        self.stopped.set()
        super().server_close()

    def paths(self, part: str = "") -> list[str]:
        return [entry.path for entry in self.answered if part in entry.path]

    @property
    def logins(self) -> int:
        return sum(path.endswith("/login") for path in self.arrived)

    def count_responses(self, status: int) -> int:
        return sum(entry.status == status for entry in self.answered)


class _ProxyHandler(Handler):
    server: Proxy

    def _handle(self) -> None:
        proxy, body = self.server, self.read_body()
        proxy.arrived.append(self.path)
        if proxy.unanswered_path and re.search(proxy.unanswered_path, self.path):
            proxy.stopped.wait(MAX_SILENCE)
            return
        pattern, fake = proxy.replacement or ("", None)
        status, text, content_type, location = fake if fake and re.search(pattern, self.path) else self._forward(body)
        headers = self.headers.get("X-Vault-Namespace", ""), self.headers.get("X-Vault-Token", "")
        proxy.answered.append(LoggedRequest(self.command, self.path, *headers, status))
        self.respond(status, text.encode(), content_type, location)

    def _forward(self, body: bytes) -> FakeResponse:
        headers = {name: value for name, value in self.headers.items() if name.lower().startswith("x-vault")}
        url = self.server.upstream + self.path
        with closing(requests.Session()) as session:
            session.trust_env = False
            response = session.request(self.command, url, headers=headers, data=body, timeout=10)
        return FakeResponse(response.status_code, response.text, response.headers.get("Content-Type", ""))

    do_GET = do_POST = do_PUT = _handle  # noqa: N815  the names are the library's
