"""Sends all requests of one credential, with its token and its rate limit.

A session also remembers which projects respond, and which ones contained something recently.
"""

import json
from collections.abc import Callable, Mapping
from typing import NamedTuple

from cachetools import LRUCache

from hooks.aruba.cloud.errors import (
    busy_failure,
    is_connect_error,
    is_temporary,
    is_unauthorized,
    redact_failure,
    to_failure,
)
from hooks.aruba.cloud.paths import collection_label, project_of, validate
from hooks.aruba.cloud.scheduler import QUEUED, PassScheduler
from hooks.aruba.cloud.throttles import Throttles
from hooks.aruba.cloud.token_cache import TokenCache
from hooks.aruba.cloud.token_endpoint import TokenEndpoint
from hooks.aruba.cloud.transport import MAX_SLOT_WAIT, MIN_REQUEST_TIME, CloudRequest, CloudTransport
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.wire import Call
from hooks.common.clock import Clock, Random
from hooks.common.deadline import time_left, time_limit
from hooks.common.http.responses import RawResponse

DEFAULT_THROTTLE = 5.0
"""Seconds of throttle after a 429 without `Retry-After`."""
SIGHTING_TTL = 900.0
"""Seconds for which a resource seen in a project proves that the project exists: the API deletes only empty ones."""
SLOW_AFTER = 5.0
"""Seconds without a response from a collection after which no further pass waits for it."""
UNRESPONSIVE_AFTER = 10.0
"""A project counts as unresponsive if a GET in it waited this long, in seconds, without a response."""
UNRESPONSIVE_BACKOFF = 20.0
"""Seconds without a GET to an unresponsive project, so that it cannot use up all slots."""
READ_TIMEOUT = 15.0
"""Time limit of one GET in seconds, even if the caller has more time."""
_MAX_PROJECTS = 1024


class CloudUrls(NamedTuple):
    """The complete URLs of the API gateway and the token endpoint."""

    gateway: str
    token: str


class _Request(NamedTuple):
    """A call with its limits: it waits up to `max_wait` seconds for a rate slot, and is not sent after `leave_by`."""

    call: Call
    max_wait: float = MAX_SLOT_WAIT
    leave_by: float | None = None


class CloudSession:
    """The requests of one credential. Errors of the API are returned as a `Failure`, not raised."""

    def __init__(
        self,
        credential: Credential,
        urls: CloudUrls,
        transport: CloudTransport,
        clock: Clock,
        rng: Random,
        scheduler: PassScheduler,
        api_version: Callable[[str, str], str],
    ) -> None:
        self._api_version = api_version
        self._gateway = urls.gateway.rstrip("/")
        self._secrets = credential.secret_encodings
        self._transport = transport
        self._clock = clock
        self._rng = rng
        self._scheduler = scheduler
        self._limiter = scheduler.limiter
        self._throttles = Throttles(clock)
        self._tokens = TokenCache(TokenEndpoint(urls.token, credential, transport, clock), transport.tasks, clock)
        self._project_seen_at: LRUCache[str, float] = LRUCache(_MAX_PROJECTS)
        """When each project was last seen."""
        self._contents_seen_at: LRUCache[str, float] = LRUCache(_MAX_PROJECTS)
        """When a resource was last seen in each project."""
        self._deleted: LRUCache[str, bool] = LRUCache(_MAX_PROJECTS)
        self._unresponsive: LRUCache[str, float] = LRUCache(_MAX_PROJECTS)
        """When the backoff of each unresponsive project ends."""
        self._pending_since: LRUCache[tuple[str, str], float] = LRUCache(_MAX_PROJECTS)
        """Since when a GET is running in each project and collection without any having ended."""

    def admit_read(self, path: str, *, joins: bool) -> Failure | None:
        """Returns a failure if the pass must not start a read or, with `joins`, wait for a running read."""
        project_id, now = project_of(path), self._clock.monotonic()
        if self._is_backing_off(project_id) or (joins and project_id and project_id in self._unresponsive):
            return _unresponsive_failure(project_id)
        pending_since = self._pending_since.get((project_id, collection_label(path)), now)
        if self._scheduler.current_pass() and now - pending_since >= SLOW_AFTER:
            return busy_failure(f"project {project_id} has not answered a running request yet", SLOW_AFTER)
        return None if joins else self._throttles.check(path) or self._scheduler.admit_read()

    async def admit_write(self) -> Failure | None:
        """Returns a failure if the scheduler does not admit the write."""
        failure = self._scheduler.admit_write()
        return None if await self.wait_if_queued(failure) else failure

    async def wait_if_queued(self, result: object) -> bool:
        """Waits in the scheduler's queue if the result is `QUEUED`. Returns whether it waited."""
        if result is QUEUED:
            await self._scheduler.wait_in_queue()
        return result is QUEUED

    async def prepare_write(self) -> Failure | None:
        """Gets a token and reserves a rate slot for the write that follows."""
        ticket = self._scheduler.current_pass()
        token = self._throttles.check(ticket.requester.path if ticket else "") or await self._tokens.get()
        if isinstance(token, Failure):
            return token
        failure = await self._take_slot(MAX_SLOT_WAIT)
        if failure is None:
            self._limiter.reserve()
        return failure

    async def read(
        self, path: str, params: Mapping[str, str] | None = None, max_wait: float = MAX_SLOT_WAIT
    ) -> RawResponse | Failure:
        """Sends a GET, and once more at once after a temporary network or gateway error."""
        request = _Request(Call("GET", path, query=params or {}), max_wait)
        with time_limit(self._clock, READ_TIMEOUT):
            response = await self._read_if_responsive(request)
        if not isinstance(response, Failure) or not is_temporary(response):
            return response
        delay = self._rng.uniform(0.1, 0.3)
        if time_left(self._clock) < delay + 2 * MIN_REQUEST_TIME:
            return response
        await self._clock.sleep(delay)
        with time_limit(self._clock, READ_TIMEOUT):
            return await self._send(request)

    async def _read_if_responsive(self, request: _Request) -> RawResponse | Failure:
        """Sends the GET unless its project is unresponsive. After the backoff, one caller at a time tries again."""
        project_id, began = project_of(request.call.path), self._clock.monotonic()
        if self._is_backing_off(project_id):
            return _unresponsive_failure(project_id)
        if project_id in self._unresponsive:
            self._unresponsive[project_id] = began + READ_TIMEOUT
        collection = project_id, collection_label(request.call.path)
        if project_id:
            self._pending_since.setdefault(collection, began)
        try:
            response = await self._send(request)
        finally:
            self._pending_since.pop(collection, None)
        now = self._clock.monotonic()
        no_response = isinstance(response, Failure) and response.status == 0 and response.sent
        if no_response and now - began >= UNRESPONSIVE_AFTER:
            self._unresponsive[project_id] = now + UNRESPONSIVE_BACKOFF
        elif project_id:
            self._unresponsive.pop(project_id, None)
        return response

    async def write(self, call: Call, leave_by: float | None = None) -> RawResponse | Failure:
        """Sends a write, and once more only if no connection was made."""
        request = _Request(call, leave_by=leave_by)
        if call.method == "DELETE":
            self._deleted[call.path.rpartition("/")[2]] = True
        began = self._clock.monotonic()
        response = await self._send(request)
        if isinstance(response, Failure) and is_connect_error(response):
            response = await self._send(request)
        if isinstance(response, RawResponse) or response.cause is Cause.TECHNICAL:
            self._scheduler.record_write(isinstance(response, Failure), self._clock.monotonic() - began)
        return response

    def has_contents(self, project_id: str) -> bool:
        """Whether a resource was seen in this project recently."""
        at = self._contents_seen_at.get(project_id)
        return at is not None and self._clock.monotonic() - at <= SIGHTING_TTL

    def record_seen(self, path: str) -> None:
        """Remembers that a resource at this path, or in this collection, was read or created."""
        project_id = project_of(path)
        if project_id:
            seen_at = self._project_seen_at if path.endswith(f"/{project_id}") else self._contents_seen_at
            seen_at[project_id] = self._clock.monotonic()

    def was_only_project(self, project_id: str) -> bool:
        """Whether only this project was seen recently, and no resource in it.

        If the ID is empty, at most one project without resources may have been seen.
        """
        since = self._clock.monotonic() - SIGHTING_TTL
        recent = {name for name, at in self._project_seen_at.items() if at >= since}
        if any(self.has_contents(name) for name in (*recent, project_id)):
            return False
        others = {name for name in recent if name != project_id and name not in self._deleted}
        return project_id in recent and not others if project_id else len(others) <= 1

    def _is_backing_off(self, project_id: str) -> bool:
        now = self._clock.monotonic()
        return bool(project_id) and self._unresponsive.get(project_id, now) > now

    async def _take_slot(self, max_wait: float) -> Failure | None:
        """Waits for the next slot of the rate limit, unless that takes too long."""
        remaining = time_left(self._clock) - MIN_REQUEST_TIME
        wait = self._scheduler.take_slot(min(max_wait, remaining))
        if wait is None:
            return busy_failure("the operator's rate limit for this API key is reached", self._limiter.next_slot_in())
        if wait:
            await self._clock.sleep(wait)
        return None

    async def _send(self, request: _Request) -> RawResponse | Failure:
        """Sends the request, and once more with a new token if the API rejects the first one.

        A create, which has a `leave_by`, is never sent twice: a later pass first checks that it had no effect.
        So its own response is returned, also if there is no new token. Any other write may have had an effect too, so
        the failure of its repeat is `unexplained`.
        """
        validate(request.call.path)
        token = self._throttles.check(request.call.path) or await self._tokens.get()
        if isinstance(token, Failure):
            return token
        response = await self._attempt(request, token)
        new_token = await self._tokens.replace(token) if is_unauthorized(response) else None
        if new_token is None or request.leave_by is not None:
            return self._handle_response(request.call, response, [token])
        result = new_token if isinstance(new_token, Failure) else await self._repeat(request, token, new_token)
        if isinstance(result, Failure) and not result.sent and request.call.method != "GET":
            return result._replace(unexplained=True)
        return result

    async def _repeat(self, request: _Request, rejected_token: str, token: str) -> RawResponse | Failure:
        response = await self._attempt(request, token)
        if is_unauthorized(response):
            self._tokens.record_second_rejection()
        return self._handle_response(request.call, response, [rejected_token, token])

    async def _attempt(self, request: _Request, token: str) -> RawResponse | Failure:
        call = request.call
        reserved = call.method != "GET" and self._limiter.use_reserved()
        failure = self._throttles.check(call.path)
        if failure is None and not reserved:  # a throttle may begin while the request waits
            failure = await self._take_slot(request.max_wait) or self._throttles.check(call.path)
        if failure is not None:
            return failure
        headers = {"accept": "application/json", "authorization": f"Bearer {token}"}
        content = None if call.body is None else json.dumps(call.body, allow_nan=False).encode()
        if content is not None:
            headers["content-type"] = "application/json"
        query = {"api-version": self._api_version(call.method, call.path)} | dict(call.query)
        url, name = self._gateway + strip_id_suffix(call.path), collection_label(call.path)
        credentials = (*self._secrets, token, *call.secrets)
        message = CloudRequest(
            call.method, url, name, headers, query, content, leave_by=request.leave_by, credentials=credentials
        )
        return await self._transport.exchange(message, project_of(call.path))

    def _handle_response(self, call: Call, response: RawResponse | Failure, tokens: list[str]) -> RawResponse | Failure:
        """Returns the response, or its failure without secrets. A 429 also starts a throttle."""
        if isinstance(response, RawResponse) and response.is_success and (response.complete or call.method != "GET"):
            self._throttles.record_success(call.path)
            if call.method == "POST":
                self.record_seen(call.path)
            return response
        secrets = (*self._secrets, *tokens, *call.secrets)
        failure = redact_failure(to_failure(response, self._clock.now()), secrets, call.body)
        if failure.status == 429:
            delay = DEFAULT_THROTTLE if failure.retry_after is None else failure.retry_after
            failure = failure._replace(retry_after=delay)
            self._throttles.record_throttled(call.path, delay)
        return failure


def _unresponsive_failure(project_id: str) -> Failure:
    return Failure(Cause.TECHNICAL, f"project {project_id} did not answer the last request", sent=False, retry_after=5)
