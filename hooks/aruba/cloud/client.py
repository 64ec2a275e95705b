"""`Cloud`, the engine's access to the Aruba Cloud API: it sends each request with the credential of its tenant."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, MutableMapping
from contextvars import ContextVar
from datetime import datetime
from typing import NamedTuple, TypeVar

from cachetools import LRUCache

from hooks.aruba.cloud import paths
from hooks.aruba.cloud.items import ItemRead, Items
from hooks.aruba.cloud.listings import Listings
from hooks.aruba.cloud.monotonic import monotonic_now, to_datetime, to_monotonic
from hooks.aruba.cloud.paging import PAGE, Pager, Read
from hooks.aruba.cloud.problem import read_json
from hooks.aruba.cloud.project_visibility import VisibilityCheck
from hooks.aruba.cloud.session import Origin, Session
from hooks.aruba.cloud.shapes import USUAL, Shapes
from hooks.aruba.cloud.turns import Pass, Turns
from hooks.aruba.cloud.wire import Observer, Wire, ignore
from hooks.aruba.credentials.credential import Credential, Credentials
from hooks.aruba.model.asker import Asker
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import InvalidPath
from hooks.aruba.model.wire import Call, Listing, ProjectVisibility, Reading
from hooks.clock import Clock, Random
from hooks.http import AsyncClient
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.transport.pool import Answer

SESSIONS = 1024
AGENT = "aruba-cloud-operator"


Result = TypeVar("Result")


class Limits(NamedTuple):
    """`rate`: requests per second of one credential in this replica; `in_flight`: parallel requests of all tenants."""

    rate: float = 50.0
    in_flight: int = 50
    page: int = PAGE


class _Connection(NamedTuple):
    """The session and the caches of one credential."""

    credential: Credential
    session: Session
    listings: Listings
    items: Items
    visibility: VisibilityCheck


def ignore_age(collection: str, seconds: float) -> None:
    """Default for `observe_age`: does nothing."""


class Cloud:
    """Errors are returned as a `Failure`, not raised. This includes IDs that are not valid in a URL.

    `origin` returns the current URLs from the settings; `observe_age` receives the age of each listing that is used.
    """

    def __init__(  # noqa: PLR0913 - the last three are optional
        self,
        origin: Callable[[], Origin],
        credentials: Credentials,
        http: AsyncClient,
        clock: Clock,
        chance: Random,
        limits: Limits,
        observe: Observer = ignore,
        observe_age: Callable[[str, float], None] = ignore_age,
        *,
        shapes: Shapes = USUAL,
    ) -> None:
        self._shapes = shapes
        self._origin = origin
        self._credentials = credentials
        self._wire = Wire(http, clock, AGENT, limits.in_flight, observe)
        self._clock = clock
        self._chance = chance
        self._limits = limits
        self._observe_age = observe_age
        self._connections: MutableMapping[tuple[str, Origin], _Connection] = LRUCache(SESSIONS)
        self._pass: ContextVar[Pass | None] = ContextVar("pass", default=None)
        """The pass of the running task. A shared read inherits it from the pass that starts it."""

    def begin_pass(self, asker: Asker) -> None:
        """Says for whom the calling task makes its next requests."""
        self._pass.set(Pass(asker))

    async def take_turn(self, tenant: str, deadline: Deadline) -> Failure | None:
        """Asks for the turn to write. A failure is `BUSY` and says when to ask again."""
        connection = await self._connection(tenant, deadline)
        # The write itself reports missing credentials, after the pass has checked that its object is not stale.
        return None if isinstance(connection, Failure) else await connection.session.may_write()

    async def reserve(self, tenant: str, deadline: Deadline) -> Failure | None:
        """Gets a token and a slot in the rate limit, so that the next `write` is sent at once."""
        return await self._run(tenant, deadline, lambda connection: connection.session.ready(deadline))

    async def account(self, tenant: str, deadline: Deadline) -> str | Failure:
        """Returns the digest of the client ID that the tenant's requests use now."""
        connection = await self._connection(tenant, deadline)
        return connection if isinstance(connection, Failure) else connection.credential.account

    async def list_resources(
        self, tenant: str, path: str, since: datetime, deadline: Deadline, *, proof: bool
    ) -> Listing | Failure:
        """Lists a collection with a read that started at or after `since`; with `proof`, one that proves absence."""
        earliest = to_monotonic(self._clock, since)

        account = ""

        async def get(connection: _Connection) -> Read | Failure:
            nonlocal account
            account = connection.credential.account
            return await connection.listings.get(paths.checked(path), earliest, deadline, proof=proof)

        read = await self._run(tenant, deadline, get)
        if isinstance(read, Failure):
            return read
        self._observe_age(paths.label(path), (monotonic_now(self._clock) - read.started).total_seconds())
        complete = read.conclusive and (proof or not read.missing)
        return Listing(read.rows, complete, to_datetime(self._clock, read.started), account)

    async def get_resource(
        self, tenant: str, path: str, resource_id: str, since: datetime, deadline: Deadline, *, proof: bool
    ) -> Reading | Failure:
        """Reads one resource of the collection at `path`; with `proof` by its own URL, so that a 404 proves absence."""
        earliest = to_monotonic(self._clock, since)

        account = ""

        async def get(connection: _Connection) -> ItemRead | Failure:
            nonlocal account
            account = connection.credential.account
            read = connection.items.get if proof else connection.items.find
            return await read(path, resource_id, earliest, deadline)

        item = await self._run(tenant, deadline, get)
        if isinstance(item, Failure):
            return item
        return Reading(item.live, to_datetime(self._clock, item.started), item.namesakes, account)

    async def project_visibility(
        self, tenant: str, path: str, resource_id: str, since: datetime, deadline: Deadline
    ) -> ProjectVisibility | Failure:
        """Checks whether the project of a missing resource is visible, with reads that started at or after `since`."""
        earliest = to_monotonic(self._clock, since)
        return await self._run(
            tenant, deadline, lambda connection: connection.visibility.run(path, resource_id, earliest, deadline)
        )

    async def write(self, tenant: str, call: Call, deadline: Deadline, leave_by: float | None = None) -> Live | Failure:
        """Sends one write, but not after `leave_by`. Returns the resource as far as the response shows it."""

        async def write(connection: _Connection) -> Answer | Failure:
            return await connection.session.write(call._replace(path=paths.checked(call.path)), deadline, leave_by)

        answer = await self._run(tenant, deadline, write, once=leave_by is not None)
        if isinstance(answer, Failure):
            return answer
        body = read_json(answer.body)
        return self._shapes.live(call.path, body if isinstance(body, dict) else {})

    async def download(self, tenant: str, path: str, deadline: Deadline) -> Raw | Failure:
        """Reads something confidential, which no cache keeps and no other pass shares."""

        async def read(connection: _Connection) -> Answer | Failure:
            session, url = connection.session, paths.checked(path)
            return session.may_read(url, joins=False) or await session.read(url, deadline)

        answer = await self._run(tenant, deadline, read)
        if isinstance(answer, Failure):
            return answer
        body = read_json(answer.body)
        return body if isinstance(body, dict) else {}

    async def drain(self, seconds: float) -> None:
        """Waits up to `seconds` for running requests, then cancels them."""
        await self._wire.tasks.drain(seconds)

    async def _run(
        self,
        tenant: str,
        deadline: Deadline,
        use: Callable[[_Connection], Awaitable[Result | Failure]],
        once: bool = False,
    ) -> Result | Failure:
        """Runs `use` with the tenant's credential, and once more if that is rejected and has been replaced.

        `once`: a create may have had an effect in spite of the 401, so it is not repeated.
        """
        connection = await self._connection(tenant, deadline)
        if isinstance(connection, Failure):
            return connection
        try:
            result = await use(connection)
            if await connection.session.waited_for_turn(result):
                result = await use(connection)
            if not isinstance(result, Failure) or result.cause is not Cause.CREDENTIALS:
                return result
            self._credentials.refused(tenant, connection.credential)
            if once:
                return result
            other = await self._connection(tenant, deadline)
            if isinstance(other, Failure):
                return other
            return result if other.credential == connection.credential else await use(other)
        except InvalidPath as error:  # a retry cannot help
            return Failure(Cause.SEMANTIC, str(error), sent=False)

    async def _connection(self, tenant: str, deadline: Deadline) -> _Connection | Failure:
        credential = await self._credentials.credential(tenant, deadline.remaining(self._clock.monotonic()))
        if isinstance(credential, Failure):
            return credential
        origin = self._origin()
        connection = self._connections.get((credential.key, origin))
        if connection is None:
            connection = self._connections[credential.key, origin] = self._connect(credential, origin)
        return connection

    def _connect(self, credential: Credential, origin: Origin) -> _Connection:
        turns = Turns(self._clock, self._chance, self._limits.rate, self._pass.get)
        session = Session(credential, origin, self._wire, self._clock, self._chance, turns)
        pager = Pager(session, self._clock, self._limits.page, self._shapes)
        listings = Listings(session, pager, self._wire.tasks, self._clock)
        items = Items(session, listings, self._wire.tasks, self._clock, self._shapes)
        return _Connection(credential, session, listings, items, VisibilityCheck(session, listings, items))
