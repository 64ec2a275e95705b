"""Lets templates call Python functions.

The only function of Helm's engine that leaves the engine is `lookup`. So the worker serves a Kubernetes API with one
kind on a loopback port: the name of an object is a function call, and its content is the result.
"""

import json
import secrets
import socket
from base64 import urlsafe_b64decode
from collections.abc import Callable
from contextlib import suppress
from threading import Thread
from typing import Any

from hooks.component.render.fault import BadInput

CALL = ' | mustToJson | b64enc | replace "/" "_" | lookup "v1" "Call" "" | dig "result" ""'
"""Template code that turns a list, the name of a function and its arguments, into the result."""
_DISCOVERY = {"kind": "APIResourceList", "groupVersion": "v1", "resources": [{"name": "calls", "kind": "Call"}]}


class Gateway:
    """The loopback server. `function` gets the calls of the current render. Requests need the secret in the URL."""

    def __init__(self) -> None:
        self._listener = socket.create_server(("127.0.0.1", 0))
        self._root = f"/{secrets.token_hex()}"
        self.port: int = self._listener.getsockname()[1]
        self.url = f"http://127.0.0.1:{self.port}{self._root}"
        self.function: Callable[..., Any] | None = None

    def start(self) -> None:
        """Starts to serve. A thread inherits the sandbox, so the worker calls this after it has entered that."""
        Thread(target=self._accept, daemon=True).start()

    def _accept(self) -> None:
        while True:
            Thread(target=self._serve, args=(self._listener.accept()[0],), daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        """Answers GET requests. `http.server` would refuse a URL above 64 KiB, but arguments can be longer."""
        start = f"GET {self._root}/api/v1".encode()
        with suppress(OSError), connection, connection.makefile("rb") as lines:
            while secrets.compare_digest(lines.read(len(start)), start):
                path = lines.readline().split(b" ")[0].partition(b"?")[0]
                while lines.readline().strip():
                    pass
                status, content = self._respond(path)
                body = json.dumps({"apiVersion": "v1", **content}).encode()
                head = f"HTTP/1.1 {status} \r\nContent-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n"
                connection.sendall(head.encode() + body)  # two writes would wait 40 ms for a delayed ACK

    def _respond(self, path: bytes) -> tuple[int, dict[str, Any]]:
        if not path:
            return 200, _DISCOVERY
        assert self.function is not None, "only a running render calls functions"
        try:
            result = self.function(*json.loads(urlsafe_b64decode(path.removeprefix(b"/calls/"))))
        except BadInput as fault:
            return 400, {"kind": "Status", "status": "Failure", "code": 400, "message": str(fault)}
        return 200, {"kind": "Call", "result": result}
