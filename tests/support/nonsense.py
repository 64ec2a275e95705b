"""Shows that no decision depends on a message: the operators read nonsense in place of each stored message.

The messages are replaced in all that an operator reads, and restored in what it replies. The stored objects, and with
them the timing of a seeded run, thus stay as they are without it.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import Any
from unittest.mock import patch

from hooks.aruba.engine.report.reply import build_reply
from hooks.cli.connection.throttling import RepeatingTransport
from hooks.common.http import Request, Response
from hooks.common.webhook_api.replies import SyncReply
from hooks.component.stored.release import ReleaseRecord
from hooks.fakes.loopback import Loopback
from hooks.fakes.metacontroller.webhook_client import WebhookClient
from hooks.kube.transport import KubeTransport

TEXT_FIELDS = frozenset({"message", "cause", "action", "lastError", "failure", "changes"})
"""The fields of a status, at any depth, that have text for people."""
_OWN_GROUPS = ("arubacloud.com/", "core.cs.sap.com/")
_WORD = re.compile(r"Xq(\d+)qX~*")


class _Cipher:
    """Replaces each message by a numbered word of nonsense, and restores it."""

    def __init__(self) -> None:
        self._numbers: dict[str, int] = {}

    def hide(self, value: Any, in_status: bool = False) -> Any:
        if isinstance(value, list):
            return [self.hide(item, in_status) for item in value]
        if not isinstance(value, dict):
            return value
        is_own = str(value.get("apiVersion")).startswith(_OWN_GROUPS)
        return {
            name: self._word(item)
            if in_status and name in TEXT_FIELDS and item and isinstance(item, str)
            else self.hide(item, in_status or (is_own and name == "status"))
            for name, item in value.items()
        }

    def _word(self, text: str) -> str:
        """Returns nonsense as long as the text, because the size of a request decides in how many steps it is read."""
        return f"Xq{self._numbers.setdefault(text, len(self._numbers))}qX".ljust(len(text.encode()), "~")

    def build_reply(self, *args: Any) -> Any:
        """A pass compares its whole status with the stored one, to save writes. So both must have the same nonsense."""
        reply = build_reply(*args)
        if not isinstance(reply, SyncReply):
            return reply
        status = self.hide(json.loads(self.restore(json.dumps(reply.status))), in_status=True)
        return reply.model_copy(update={"status": status})

    def release_record(self, **fields: Any) -> ReleaseRecord:
        """The record of a release has a copy of the history. Once it is signed, its texts cannot be restored."""
        return ReleaseRecord.model_validate_json(self.restore(ReleaseRecord(**fields).model_dump_json()))

    def restore(self, text: str) -> str:
        texts = list(self._numbers) if "Xq" in text else []
        return _WORD.sub(lambda word: json.dumps(texts[int(word[1])])[1:-1], text)


@contextmanager
def recorded_writes(*, nonsense: bool) -> Iterator[list[str]]:
    """Yields a list that receives all writes of the operators to the cloud and to Kubernetes, in their order.

    Events are reports too, and may depend on the last message. They are dropped, with or without nonsense.
    """
    writes, cipher = [], _Cipher()
    send, request, call = Loopback.handle_async_request, KubeTransport.request, WebhookClient.call

    async def send_and_record(self: Loopback, sent: Request) -> Response:
        if sent.method != "GET" and sent.url.path.startswith("/projects"):
            writes.append(f"{sent.method} {sent.url.path}")
        return await send(self, sent)

    async def request_and_record(self: KubeTransport, method: str, path: str, *args: Any, **options: Any) -> Any:
        if method != "GET" and "/events" in path:
            return Response(201, json={})
        if method != "GET":
            text = cipher.restore(json.dumps(options.get("content")))
            writes.append(f"{method} {path} {text if '/status' not in path else ''}")
            options = options | {"content": json.loads(text)}
        response = await request(self, method, path, *args, **options)
        if isinstance(self, RepeatingTransport):  # a command compares the message with its details, which may be older
            return response
        if nonsense and isinstance(response, Response) and response.is_success and b'"status"' in response.content:
            return Response(response.status_code, json=cipher.hide(response.json()))
        return response

    async def call_with_nonsense(self: WebhookClient, body: Any) -> bytes:
        return cipher.restore((await call(self, cipher.hide(body))).decode()).encode()

    with ExitStack() as stack:
        stack.enter_context(patch.object(Loopback, "handle_async_request", send_and_record))
        stack.enter_context(patch.object(KubeTransport, "request", request_and_record))
        if nonsense:
            stack.enter_context(patch.object(WebhookClient, "call", call_with_nonsense))
            stack.enter_context(patch("hooks.aruba.engine.reconcile.build_reply", cipher.build_reply))
            stack.enter_context(patch("hooks.component.controllers.storing.ReleaseRecord", cipher.release_record))
        yield writes
