"""The cloud client for commands: it retries reads. Only `probe` changes anything."""

import sys
from collections.abc import Awaitable, Callable, Sequence
from copy import copy
from functools import partial
from typing import Self, TypeVar

from hooks.aruba.cloud.client import ClientLimits, CloudClient
from hooks.aruba.cloud.exchanges import VERBOSE_LEVELS, Exchange, ExchangeObserver, ignore_exchange, log_exchange
from hooks.aruba.cloud.shapes import BodyParser
from hooks.aruba.credential_selection import credential_source
from hooks.aruba.derived_settings import cloud_urls
from hooks.aruba.kinds import discover
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Call, Listing, Reading
from hooks.aruba.settings import Settings
from hooks.cli.remedies import START_LOCAL
from hooks.common.advice import Message
from hooks.common.clock import Clock, system_random
from hooks.common.deadline import own_deadline
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw

REQUEST_TIMEOUT = 60.0
"""Seconds for one collection."""
MAX_ATTEMPTS = 4
MAX_RETRY_DELAY = 60.0
"""Seconds. If the cloud asks for a longer pause, the read fails instead."""
TEMPORARY_CAUSES = frozenset({Cause.THROTTLED, Cause.TRANSIENT, Cause.TECHNICAL, Cause.BUSY})
"""Failures that are worth a retry."""
VAULT_HINT = (
    "if the API keys are in Vault, set ARUBA_VAULT_ENABLED=true ARUBA_VAULT_AUTH=token, ARUBA_VAULT_ADDRESS, "
    "ARUBA_VAULT_TOKEN_FILE, ARUBA_KV_MOUNT and ARUBA_KV_PREFIX: see docs/operate/vault.md#use-the-commands"
)

T = TypeVar("T")


def with_key_hints(faults: Sequence[str]) -> list[str]:
    """Returns the faults of the settings, with more lines for a user who has no API key."""
    if not any(fault.startswith("client-id: missing") for fault in faults):
        return list(faults)
    hint = Message("local mode lets you try this without an account", (START_LOCAL.advise(),))
    return [*faults, VAULT_HINT, str(hint)]


def _stderr_observer(level: str, clock: Clock) -> ExchangeObserver:
    if level not in VERBOSE_LEVELS:
        return ignore_exchange
    from hooks.common.telemetry.log import create_logger  # noqa: PLC0415 - the import takes a tenth of a second

    return partial(log_exchange, create_logger(sys.stderr, level, clock.now), level)


class RetryingCloud:
    """Reads the cloud with the settings of `serve`, retries temporary failures, and reports each one with `log`.

    `on_exchange` receives every request with its response. If the setting `log-level` is debug or trace, they are also
    written to stderr, as the operator logs them.
    """

    def __init__(
        self,
        settings: Settings,
        http: AsyncClient,
        clock: Clock,
        tenant: str,
        log: Callable[[str], None],
        *,
        on_exchange: ExchangeObserver = ignore_exchange,
    ) -> None:
        log_verbosely = _stderr_observer(settings.log_level, clock)

        def observe(exchange: Exchange) -> None:
            log_verbosely(exchange)
            on_exchange(exchange)

        limits = ClientLimits(rate=settings.rate_limit / settings.replicas)
        credentials = credential_source(lambda: settings, clock)
        parser = BodyParser((kind.collection for kind in discover()), lambda: settings.cloud_overrides)
        rng = system_random()
        self._cloud = CloudClient(
            lambda: cloud_urls(settings), credentials, http, clock, rng, limits, observe, shapes=parser
        )
        self.http = http
        """The client without credentials, for links to other hosts."""
        self.is_encrypted = settings.api_gateway.lower().startswith("https:")
        self._clock = clock
        self._tenant = tenant
        self._log = log

    def for_tenant(self, tenant: str) -> Self:
        """Returns the same client with the credentials of another tenant."""
        other = copy(self)
        other._tenant = tenant  # noqa: SLF001 - an instance of this class
        return other

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_exc_info: object) -> None:
        await self._cloud.drain(1.0)

    async def list_resources(self, path: str) -> Listing | Failure:
        """Reads a collection, and checks that it is complete as far as the cloud allows it."""
        return await self._with_retries(
            lambda: self._cloud.list_resources(self._tenant, path, self._clock.now(), proof=True)
        )

    async def get_resource(self, path: str, resource_id: str) -> Reading | Failure:
        """Reads a resource by its own URL."""
        return await self._with_retries(
            lambda: self._cloud.get_resource(self._tenant, path, resource_id, self._clock.now(), proof=True)
        )

    async def download(self, path: str) -> Raw | Failure:
        return await self._with_retries(lambda: self._cloud.download(self._tenant, path))

    async def write(self, call: Call) -> Live | Failure:
        """Sends a write once, because it may have had an effect even if it failed."""
        return await self._in_time(self._cloud.write(self._tenant, call))

    async def write_with_retries(self, call: Call) -> Live | Failure:
        """Sends a write that changes no resource, such as the request for a link."""
        return await self._with_retries(lambda: self.write(call))

    async def _in_time(self, request: Awaitable[T]) -> T:
        with own_deadline(self._clock, REQUEST_TIMEOUT):
            return await request

    async def _with_retries(self, read: Callable[[], Awaitable[T | Failure]]) -> T | Failure:
        result = await self._in_time(read())
        for attempt in range(1, MAX_ATTEMPTS):
            if not isinstance(result, Failure) or result.cause not in TEMPORARY_CAUSES:
                break
            delay = float(attempt) if result.retry_after is None else result.retry_after
            if delay > MAX_RETRY_DELAY:
                break
            self._log(f"{result.text}; next attempt in {delay:.0f} s")
            await self._clock.sleep(delay)
            result = await self._in_time(read())
        return result
