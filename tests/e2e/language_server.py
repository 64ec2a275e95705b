"""A client for the real yaml-language-server, which speaks the Language Server Protocol over standard streams."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path

from tests.e2e.programs import binary

OFFLINE = {"schemaStore": {"enable": False}, "kubernetesCRDStore": {"enable": False}}
"""By default, the server downloads catalogs of schemas."""


class Editor:
    """Has one folder open, with these settings of the section `yaml`."""

    def __init__(self, process: subprocess.Popen[bytes], folder: Path, settings: dict) -> None:
        self._process = process
        self._folder = folder
        self._settings = {"validate": True, "hover": True, "completion": True, **settings, **OFFLINE}
        self._ids = count(1)

    def initialize(self) -> None:
        uri = self._folder.as_uri()
        capabilities = {"workspace": {"configuration": True, "workspaceFolders": True}}
        folders = [{"uri": uri, "name": "repository"}]
        self._request("initialize", processId=None, rootUri=uri, workspaceFolders=folders, capabilities=capabilities)
        self._send(method="initialized", params={})
        self._wait_for(lambda message: message.get("method") == "workspace/configuration")

    def open(self, name: str, text: str) -> list[tuple[int, str]]:
        """Returns the diagnostics of a file, each with its line. Lines count from 0."""
        uri = (self._folder / name).as_uri()
        document = {"uri": uri, "languageId": "yaml", "version": 1, "text": text}
        self._send(method="textDocument/didOpen", params={"textDocument": document})
        published = self._wait_for(
            lambda message: (
                message.get("method") == "textDocument/publishDiagnostics" and message["params"]["uri"] == uri
            )
        )
        return [(item["range"]["start"]["line"], item["message"]) for item in published["params"]["diagnostics"]]

    def complete(self, name: str, line: int, column: int) -> set[str]:
        return {item["label"] for item in self._ask_at("completion", name, line, column)["items"]}

    def hover(self, name: str, line: int, column: int) -> str:
        """Returns the text without the escapes of Markdown."""
        return self._ask_at("hover", name, line, column)["contents"]["value"].replace("\\", "")

    def _ask_at(self, method: str, name: str, line: int, column: int):
        document = {"uri": (self._folder / name).as_uri()}
        position = {"line": line, "character": column}
        return self._request(f"textDocument/{method}", textDocument=document, position=position)

    def _request(self, method: str, **params):
        number = next(self._ids)
        self._send(id=number, method=method, params=params)
        return self._wait_for(lambda message: "method" not in message and message["id"] == number)["result"]

    def _send(self, **message) -> None:
        body = json.dumps({"jsonrpc": "2.0", **message}).encode()
        self._process.stdin.write(b"Content-Length: %d\r\n\r\n%b" % (len(body), body))
        self._process.stdin.flush()

    def _wait_for(self, is_wanted: Callable[[dict], bool]) -> dict:
        """Answers the requests of the server until the wanted message has arrived."""
        while True:
            message = self._receive()
            if message.get("method") == "workspace/configuration":
                sections = [item.get("section") for item in message["params"]["items"]]
                self._send(id=message["id"], result=[self._settings if name == "yaml" else {} for name in sections])
            elif "method" in message and "id" in message:
                self._send(id=message["id"], result=None)
            if is_wanted(message):
                return message

    def _receive(self) -> dict:
        headers = dict(
            line.decode().split(":", 1) for line in iter(lambda: self._process.stdout.readline().strip(), b"")
        )
        assert headers, "the language server has ended"
        return json.loads(self._process.stdout.read(int(headers["Content-Length"])))


@contextmanager
def open_editor(folder: Path, settings: dict) -> Iterator[Editor]:
    words = [binary("yaml-language-server"), "--stdio"]
    with subprocess.Popen(words, cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        try:
            editor = Editor(process, folder, settings)
            editor.initialize()
            yield editor
        finally:
            process.kill()
