"""`CloudClient`, the engine's access to the Aruba Cloud API. Each request uses the credential of its tenant.

Tokens, rate limits and cached listings belong to an API key, not to the name of a tenant. So tenants with the same key
share them, and a rotated key starts afresh.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping, MutableMapping
from contextvars import ContextVar
from datetime import datetime
from typing import NamedTuple, TypeVar

from cachetools import LRUCache

from hooks.aruba.cloud import paths
from hooks.aruba.cloud.exchanges import ExchangeObserver, ignore_exchange
from hooks.aruba.cloud.item_cache import ItemCache
from hooks.aruba.cloud.listing_cache import ListingCache
from hooks.aruba.cloud.monotonic import monotonic_now, to_datetime, to_monotonic
from hooks.aruba.cloud.overrides import override_request
from hooks.aruba.cloud.paging import PAGE_SIZE, Pager
from hooks.aruba.cloud.problem import read_json
from hooks.aruba.cloud.project_visibility import VisibilityCheck
from hooks.aruba.cloud.scheduler import PassScheduler, PassTicket
from hooks.aruba.cloud.session import CloudSession, CloudUrls
from hooks.aruba.cloud.shapes import DEFAULT_PARSER, BodyParser
from hooks.aruba.cloud.transport import CloudTransport
from hooks.aruba.credentials.credential import Credential, CredentialSource
from hooks.aruba.model.asker import Requester
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import InvalidPath
from hooks.aruba.model.wire import Call, Listing, ProjectVisibility, Reading
from hooks.common.clock import Clock, Random
from hooks.common.deadline import time_left
from hooks.common.http import AsyncClient
from hooks.common.http.responses import RawResponse
from hooks.common.kube_types.objects import Raw

MAX_SESSIONS = 1024
USER_AGENT = "aruba-cloud-operator"


Result = TypeVar("Result")


class ClientLimits(NamedTuple):
    """The limits of one replica: `rate` in requests per second of one credential, `in_flight` for all tenants."""

    rate: float = 50.0
    in_flight: int = 50
    page_size: int = PAGE_SIZE


class _Connection(NamedTuple):
    """The session and the caches of one credential."""

    credential: Credential
    session: CloudSession
    listings: ListingCache
    items: ItemCache
    visibility: VisibilityCheck


def ignore_age(collection: str, seconds: float) -> None:
    """Default for `observe_age`: does nothing."""


def ignore_refusal(tenant: str, text: str) -> None:
    """Default for `observe_refusal`: does nothing."""


class CloudClient:
    """Implements `CloudPort`. Errors are returned as a `Failure`, including IDs that are not valid in a URL.

    `endpoints` returns the current URLs from the settings. `observe` receives every request with its response, and
    `observe_age` the age of each listing that is used.
    `observe_refusal` receives the tenant and the error whenever an operation fails because its API key is refused.
    """

    def __init__(  # noqa: PLR0913 - the last four are optional
        self,
        endpoints: Callable[[], CloudUrls],
        credentials: CredentialSource,
        http: AsyncClient,
        clock: Clock,
        rng: Random,
        limits: ClientLimits,
        observe: ExchangeObserver = ignore_exchange,
        observe_age: Callable[[str, float], None] = ignore_age,
        *,
        shapes: BodyParser = DEFAULT_PARSER,
        observe_refusal: Callable[[str, str], None] = ignore_refusal,
    ) -> None:
        self._parser = shapes
        self._endpoints = endpoints
        self._credentials = credentials
        self._transport = CloudTransport(http, clock, USER_AGENT, limits.in_flight, observe)
        self._clock = clock
        self._rng = rng
        self._limits = limits
        self._observe_age = observe_age
        self._observe_refusal = observe_refusal
        self._connections: MutableMapping[tuple[str, CloudUrls], _Connection] = LRUCache(MAX_SESSIONS)
        self._current_pass: ContextVar[PassTicket | None] = ContextVar("pass", default=None)
        """The pass of the running task. A shared read inherits it from the pass that starts it."""

    def begin_pass(self, requester: Requester) -> None:
        """Attributes the next requests of the calling task to this pass."""
        self._current_pass.set(PassTicket(requester))

    async def admit_write(self, tenant: str) -> Failure | None:
        """Asks the scheduler to admit a write. A failure has the cause `BUSY` and a requeue time."""
        connection = await self._get_connection(tenant)
        # The write itself reports missing credentials, after the pass has checked that its object is not stale.
        return None if isinstance(connection, Failure) else await connection.session.admit_write()

    async def reserve(self, tenant: str) -> Failure | None:
        """Gets a token and a slot in the rate limit, so that the next `write` is sent at once."""
        return await self._with_credential(tenant, lambda conn: conn.session.prepare_write())

    async def account(self, tenant: str) -> str | Failure:
        """Returns the digest of the client ID that the tenant's requests use now."""
        connection = await self._get_connection(tenant)
        return connection if isinstance(connection, Failure) else connection.credential.account

    async def list_resources(self, tenant: str, path: str, since: datetime, *, proof: bool) -> Listing | Failure:
        """Lists a collection with a read that started at or after `since`; with `proof`, one that proves absence."""
        earliest = to_monotonic(self._clock, since)

        async def get(connection: _Connection) -> Listing | Failure:
            read = await connection.listings.get(paths.validate(path), earliest, proof=proof)
            if isinstance(read, Failure):
                return read
            age = monotonic_now(self._clock) - read.started
            self._observe_age(paths.collection_label(path), age.total_seconds())
            complete = read.proves_absence and (proof or not read.missing)
            return Listing(read.rows, complete, to_datetime(self._clock, read.started), connection.credential.account)

        return await self._with_credential(tenant, get)

    async def get_resource(
        self, tenant: str, path: str, resource_id: str, since: datetime, *, proof: bool
    ) -> Reading | Failure:
        """Reads one resource of the collection at `path`; with `proof` by its own URL, so that a 404 proves absence."""
        earliest = to_monotonic(self._clock, since)

        async def get(connection: _Connection) -> Reading | Failure:
            read = connection.items.get if proof else connection.items.find
            item = await read(path, resource_id, earliest)
            if isinstance(item, Failure):
                return item
            started = to_datetime(self._clock, item.started)
            return Reading(item.live, started, item.name_conflicts, connection.credential.account)

        return await self._with_credential(tenant, get)

    async def project_visibility(
        self, tenant: str, path: str, resource_id: str, since: datetime
    ) -> ProjectVisibility | Failure:
        """Checks whether the project of a missing resource is visible, with reads that started at or after `since`."""
        earliest = to_monotonic(self._clock, since)
        return await self._with_credential(
            tenant, lambda connection: connection.visibility.run(path, resource_id, earliest)
        )

    async def write(self, tenant: str, call: Call, leave_by: float | None = None) -> Live | Failure:
        """Sends one write, but not after `leave_by`. Returns the resource as far as the response shows it."""

        async def write(connection: _Connection) -> RawResponse | Failure:
            paths.validate(call.path)
            return await connection.session.write(override_request(self._parser.overrides(), call), leave_by)

        response = await self._with_credential(tenant, write, no_retry=leave_by is not None)
        if isinstance(response, Failure):
            return response
        body = read_json(response.body)
        return self._parser.parse(call.path, body if isinstance(body, dict) else {})

    async def download(self, tenant: str, path: str, query: Mapping[str, str] | None = None) -> Raw | Failure:
        """Reads data that is neither cached nor shared with other passes, such as a kubeconfig."""

        async def read(connection: _Connection) -> RawResponse | Failure:
            session, url = connection.session, paths.validate(path)
            return session.admit_read(url, joins=False) or await session.read(url, query)

        response = await self._with_credential(tenant, read)
        if isinstance(response, Failure):
            return response
        body = read_json(response.body)
        return body if isinstance(body, dict) else {}

    async def drain(self, seconds: float) -> None:
        """Waits up to `seconds` for running requests, then cancels them."""
        await self._transport.tasks.drain(seconds)

    async def _with_credential(
        self, tenant: str, operation: Callable[[_Connection], Awaitable[Result | Failure]], no_retry: bool = False
    ) -> Result | Failure:
        """Runs `operation` with the tenant's credential, and again if that is rejected and has been replaced.

        `no_retry` is for a create, which may have had an effect in spite of the 401.
        """
        connection = await self._get_connection(tenant)
        if isinstance(connection, Failure):
            return connection
        try:
            result = await operation(connection)
            if await connection.session.wait_if_queued(result):
                result = await operation(connection)
            if not isinstance(result, Failure):
                return result
            # The key of another account lacks every permission, so Vault may have a corrected key by now.
            concerns_key = result.cause is Cause.CREDENTIALS or result.lacks_permission
            if concerns_key:
                self._credentials.report_rejected(tenant, connection.credential)
            if no_retry or not concerns_key:
                return self._attribute_failure(result, tenant, connection)
            renewed = await self._get_connection(tenant)
            if isinstance(renewed, Failure):
                return renewed
            result = result if renewed.credential == connection.credential else await operation(renewed)
            return self._attribute_failure(result, tenant, renewed) if isinstance(result, Failure) else result
        except InvalidPath as error:  # a retry cannot help
            return Failure(Cause.SEMANTIC, str(error), sent=False)

    def _attribute_failure(self, failure: Failure, tenant: str, connection: _Connection) -> Failure:
        """Adds which key is refused or lacks a permission, and reports a refused key."""
        location = connection.credential.location
        is_refused = failure.cause is Cause.CREDENTIALS
        if is_refused or failure.lacks_permission:
            source = f". The key of tenant {tenant} is the Vault secret {location}" if location else ""
            failure = failure._replace(text=failure.text + source, account=connection.credential.account)
        if is_refused:
            self._observe_refusal(tenant, failure.text)
        return failure

    async def _get_connection(self, tenant: str) -> _Connection | Failure:
        credential = await self._credentials.get_credential(tenant, time_left(self._clock))
        if isinstance(credential, Failure):
            return credential
        endpoints = self._endpoints()
        connection = self._connections.get((credential.cache_key, endpoints))
        if connection is None:
            connection = self._connections[credential.cache_key, endpoints] = self._connect(credential, endpoints)
        if connection.credential.location != credential.location:  # tenants with the same key share the connection
            return connection._replace(credential=credential)
        return connection

    def _connect(self, credential: Credential, endpoints: CloudUrls) -> _Connection:
        scheduler = PassScheduler(self._clock, self._rng, self._limits.rate, self._current_pass.get)
        session = CloudSession(
            credential, endpoints, self._transport, self._clock, self._rng, scheduler, self._parser.api_version
        )
        pager = Pager(session, self._clock, self._limits.page_size, self._parser)
        listings = ListingCache(session, pager, self._transport.tasks, self._clock)
        items = ItemCache(session, listings, self._transport.tasks, self._clock, self._parser)
        return _Connection(credential, session, listings, items, VisibilityCheck(session, listings, items))
