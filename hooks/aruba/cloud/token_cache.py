"""Caches the access token of one credential and renews it before it expires (api §2.2)."""

import asyncio

from hooks.aruba.cloud.tasks import DetachedTasks, wait_for
from hooks.aruba.cloud.token_endpoint import Token, TokenEndpoint
from hooks.aruba.model.failure import Cause, Failure
from hooks.common.clock import Clock
from hooks.common.deadline import time_left

REJECTED_BACKOFF = 10.0
"""Seconds before the next token request after the credential was rejected."""
FAILED_BACKOFF = 2.0
"""Seconds before the next token request after any other failure."""
REPLACE_BACKOFF = 30.0
"""Seconds without a new token after the API rejected two in a row: a third would not help."""


class TokenCache:
    """Caches the token, and the last failure for a few seconds, so that many passes cause one token request."""

    def __init__(self, endpoint: TokenEndpoint, tasks: DetachedTasks, clock: Clock) -> None:
        self._endpoint = endpoint
        self._tasks = tasks
        self._clock = clock
        self._token: Token | None = None
        self._fetching: asyncio.Task[Token | Failure] | None = None
        self._failure: Failure | None = None
        self._retry_at = clock.monotonic()
        self._replace_at = self._retry_at

    @property
    def current(self) -> Token | None:
        """The cached token, unless it has expired."""
        token = self._token
        return token if token is not None and token.expires_at > self._clock.monotonic() else None

    async def get(self) -> str | Failure:
        """Returns a valid token. Waits only if none is cached."""
        token = self.current
        if token is None:
            return await self._wait_for_token()
        if token.renew_at <= self._clock.monotonic() and not self._recent_failure():
            self._start_fetch()
        return token.value

    async def replace(self, old_token: str) -> str | Failure | None:
        """Returns a new token after the API rejected one, or None if new tokens are rejected too.

        If parallel requests report the same token, it is replaced once.
        """
        token = self._token
        if token is not None and token.value == old_token:
            if self._clock.monotonic() < self._replace_at:
                return None
            self._token = None
        return await self.get()

    def record_second_rejection(self) -> None:
        """Records that the API rejected the new token too, so that no further token is requested for a while."""
        self._replace_at = self._clock.monotonic() + REPLACE_BACKOFF

    async def _wait_for_token(self) -> str | Failure:
        failure = self._recent_failure()
        if failure is not None:
            return failure
        remaining = time_left(self._clock)
        token = await wait_for(self._start_fetch(), remaining)
        if token is None:
            return self._endpoint.technical_failure(f"{self._endpoint.host} did not answer within {remaining:.0f} s")
        return token if isinstance(token, Failure) else token.value

    def _recent_failure(self) -> Failure | None:
        return self._failure if self._clock.monotonic() < self._retry_at else None

    def _start_fetch(self) -> asyncio.Task[Token | Failure]:
        if self._fetching is None or self._fetching.done():
            self._fetching = self._tasks.start(self._fetch_token())
        return self._fetching

    async def _fetch_token(self) -> Token | Failure:
        token = await self._endpoint.request_token()
        if isinstance(token, Failure):
            rejected = token.cause is Cause.CREDENTIALS
            backoff = REJECTED_BACKOFF if rejected else max(FAILED_BACKOFF, token.retry_after or 0.0)
            self._failure, self._retry_at = token, self._clock.monotonic() + backoff
        else:
            self._failure, self._token = None, token
        return token
