"""Calls webhooks over HTTP (mc §2.1, §2.6)."""

import asyncio
import math
import re
from collections.abc import Callable
from datetime import UTC, datetime

from pydantic_core import to_json

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient, HTTPError, InvalidURL, Response
from hooks.fakes.metacontroller.api import Object
from hooks.fakes.metacontroller.composite import Webhook
from hooks.fakes.metacontroller.errors import RetryLater, WebhookError

INTEGER = re.compile(r"[+-]?[0-9]+")
JSON_HEADERS = {"Content-Type": "application/json"}
HTTP_DATE = "%a, %d %b %Y %H:%M:%S GMT"


class WebhookClient:
    """Calls one webhook of one controller. `on_call` runs before each call."""

    def __init__(self, webhook: Webhook, client: AsyncClient, clock: Clock, on_call: Callable[[], None]) -> None:
        self._webhook = webhook
        self._client = client
        self._clock = clock
        self._on_call = on_call

    async def call(self, body: Object) -> bytes:
        """Returns the body of a 200 response. Raises `RetryLater` for status 429 and `WebhookError` for other failures.

        After a timeout the webhook may still be running, so the retry can run beside it.
        """
        self._on_call()
        try:
            async with asyncio.timeout(self._webhook.timeout):
                url = self._webhook.url
                content = to_json(body)
                response = await self._client.request(
                    "POST", url, content=content, headers=JSON_HEADERS, timeout=None, follow_redirects=True
                )
        except TimeoutError:
            raise WebhookError(
                f"http error: no answer from {self._webhook.url} in {self._webhook.timeout:g} s"
            ) from None
        except (HTTPError, InvalidURL, ValueError) as error:  # ValueError: the body is no valid JSON
            raise WebhookError(f"http error: {error}") from error
        if response.status_code == 429:
            raise RetryLater(self._retry_after(response))
        if response.status_code != 200:
            raise WebhookError(f"unsupported status code: {response.status_code} body: {response.text}")
        return response.content

    def _retry_after(self, response: Response) -> int:
        """Returns the seconds of Retry-After: an integer, or a date rounded up. Other values count as 0."""
        text = response.headers.get("Retry-After", "").strip()
        if INTEGER.fullmatch(text):
            return int(text)
        try:
            moment = datetime.strptime(text, HTTP_DATE).replace(tzinfo=UTC)
        except ValueError:
            return 0
        return math.ceil((moment - self._clock.now()).total_seconds())
