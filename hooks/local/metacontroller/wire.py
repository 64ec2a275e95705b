"""Calls webhooks over HTTP (mc §2.1, §2.6)."""

from __future__ import annotations

import asyncio
import math
import re
from collections.abc import Callable
from datetime import UTC, datetime

from pydantic_core import to_json

from hooks.clock import Clock
from hooks.http import AsyncClient, HTTPError, InvalidURL, Response
from hooks.local.metacontroller.api import Object
from hooks.local.metacontroller.declaration import Webhook
from hooks.local.metacontroller.errors import HookError, RetryLater

__all__ = ["Hook"]

INTEGER = re.compile(r"[+-]?[0-9]+")
JSON = {"Content-Type": "application/json"}
HTTP_DATE = "%a, %d %b %Y %H:%M:%S GMT"


class Hook:
    """A webhook of one controller. `count` runs before each call."""

    def __init__(self, webhook: Webhook, client: AsyncClient, clock: Clock, count: Callable[[], None]) -> None:
        self._webhook = webhook
        self._client = client
        self._clock = clock
        self._count = count

    async def call(self, body: Object) -> bytes:
        """Returns the body of a 200 response. Raises `RetryLater` for status 429 and `HookError` for other failures.

        After a timeout the webhook may still be running, so the retry can run beside it.
        """
        self._count()
        try:
            async with asyncio.timeout(self._webhook.timeout):
                answer = await self._client.request(
                    "POST", self._webhook.url, content=to_json(body), headers=JSON, timeout=None, follow_redirects=True
                )
        except TimeoutError:
            raise HookError(f"http error: no answer from {self._webhook.url} in {self._webhook.timeout:g} s") from None
        except (HTTPError, InvalidURL, ValueError) as error:  # ValueError: the body is no valid JSON
            raise HookError(f"http error: {error}") from error
        if answer.status_code == 429:
            raise RetryLater(self._retry_after(answer))
        if answer.status_code != 200:
            raise HookError(f"unsupported status code: {answer.status_code} body: {answer.text}")
        return answer.content

    def _retry_after(self, answer: Response) -> int:
        """Returns the seconds of Retry-After: an integer, or a date rounded up. Other values count as 0."""
        text = answer.headers.get("Retry-After", "").strip()
        if INTEGER.fullmatch(text):
            return int(text)
        try:
            moment = datetime.strptime(text, HTTP_DATE).replace(tzinfo=UTC)
        except ValueError:
            return 0
        return math.ceil((moment - self._clock.now()).total_seconds())
