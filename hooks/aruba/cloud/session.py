"""Sends all requests of one credential, with its token and its rate limit.

A session also remembers which projects respond, and which ones contained something recently.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import NamedTuple

from cachetools import LRUCache

from hooks.aruba.cloud.endpoint import TokenEndpoint
from hooks.aruba.cloud.errors import busy, without
from hooks.aruba.cloud.paths import checked, label, project
from hooks.aruba.cloud.pauses import Pauses
from hooks.aruba.cloud.retry import is_temporary, not_connected, to_failure, unauthorized
from hooks.aruba.cloud.token import TokenSource
from hooks.aruba.cloud.turns import IN_LINE, Turns
from hooks.aruba.cloud.wire import PATIENCE, SHORTEST, Message, Wire
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.by_name import unstamped
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.wire import Call
from hooks.clock import Clock, Random
from hooks.meta.deadline import Deadline
from hooks.transport.pool import Answer

DEFAULT_PAUSE = 5.0
"""Pause in seconds after a 429 without `Retry-After`."""
REMEMBERED_FOR = 900.0
"""Seconds for which a resource seen in a project proves that the project exists: the API deletes only empty ones."""
SLOW_AFTER = 5.0
"""Seconds without a response from a collection after which no further pass waits for it."""
UNRESPONSIVE_AFTER = 10.0
"""A project counts as unresponsive if a GET in it waited this long, in seconds, without a response."""
UNRESPONSIVE_PAUSE = 20.0
"""Seconds without a GET to an unresponsive project, so that it cannot use up all slots."""
READ_TIME = 15.0
"""Time limit of one GET in seconds, even if the caller has more time."""
_PROJECTS = 1024


class Origin(NamedTuple):
    """The complete URLs of the API gateway and the token endpoint."""

    gateway: str
    token: str


class _Request(NamedTuple):
    """A call with its limits: it waits up to `patience` seconds for a rate slot, and is not sent after `leave_by`."""

    call: Call
    deadline: Deadline
    patience: float = PATIENCE
    leave_by: float | None = None


class Session:
    """The requests of one credential. Errors of the API are returned as a `Failure`, not raised."""

    def __init__(
        self, credential: Credential, origin: Origin, wire: Wire, clock: Clock, chance: Random, turns: Turns
    ) -> None:
        self._gateway = origin.gateway.rstrip("/")
        self._secrets = credential.forms
        self._wire = wire
        self._clock = clock
        self._chance = chance
        self._turns = turns
        self._rate = turns.rate
        self._pauses = Pauses(clock)
        self._tokens = TokenSource(TokenEndpoint(origin.token, credential, wire, clock), wire.tasks, clock)
        self._projects: LRUCache[str, float] = LRUCache(_PROJECTS)
        """When each project was last seen."""
        self._contents: LRUCache[str, float] = LRUCache(_PROJECTS)
        """When a resource was last seen in each project."""
        self._deleted: LRUCache[str, bool] = LRUCache(_PROJECTS)
        self._unresponsive: LRUCache[str, float] = LRUCache(_PROJECTS)
        """When the pause of each unresponsive project ends."""
        self._unanswered: LRUCache[tuple[str, str], float] = LRUCache(_PROJECTS)
        """Since when a GET is running in each project and collection without any having ended."""

    def may_read(self, path: str, *, joins: bool) -> Failure | None:
        """Says why the pass must not start a read, or wait for the running one that it `joins`."""
        project_id, now = project(path), self._clock.monotonic()
        if self._left_alone(project_id) or (joins and project_id and project_id in self._unresponsive):
            return _no_answer(project_id)
        if self._turns.current() and now - self._unanswered.get((project_id, label(path)), now) >= SLOW_AFTER:
            return busy(f"project {project_id} has not answered a running request yet", SLOW_AFTER)
        return None if joins else self._pauses.holds(path) or self._turns.to_read()

    async def may_write(self) -> Failure | None:
        """Says why it is not the turn of the pass."""
        failure = self._turns.to_write()
        return None if await self.waited_for_turn(failure) else failure

    async def waited_for_turn(self, result: object) -> bool:
        """Waits for the turn of the pass if the result offers that."""
        if result is IN_LINE:
            await self._turns.wait()
        return result is IN_LINE

    async def ready(self, deadline: Deadline) -> Failure | None:
        """Gets a token and reserves a rate slot for the write that follows."""
        one = self._turns.current()
        token = self._pauses.holds(one.asker.path if one else "") or await self._tokens.get(deadline)
        if isinstance(token, Failure):
            return token
        failure = await self._take_slot(deadline, PATIENCE)
        if failure is None:
            self._rate.reserve()
        return failure

    async def read(
        self, path: str, deadline: Deadline, params: Mapping[str, str] | None = None, patience: float = PATIENCE
    ) -> Answer | Failure:
        """Sends a GET, and once more at once after a temporary network or gateway error."""
        request = _Request(Call("GET", path, query=params or {}), self._read_deadline(deadline), patience)
        answer = await self._read_responsive(request)
        if not isinstance(answer, Failure) or not is_temporary(answer):
            return answer
        pause = self._chance.uniform(0.1, 0.3)
        if deadline.remaining(self._clock.monotonic()) < pause + 2 * SHORTEST:
            return answer
        await self._clock.sleep(pause)
        return await self._run(request._replace(deadline=self._read_deadline(deadline)))

    async def _read_responsive(self, request: _Request) -> Answer | Failure:
        """Sends the GET unless its project is unresponsive. After the pause, only one caller at a time tries it."""
        project_id, began = project(request.call.path), self._clock.monotonic()
        if self._left_alone(project_id):
            return _no_answer(project_id)
        if project_id in self._unresponsive:
            self._unresponsive[project_id] = began + READ_TIME
        collection = project_id, label(request.call.path)
        if project_id:
            self._unanswered.setdefault(collection, began)
        try:
            answer = await self._run(request)
        finally:
            self._unanswered.pop(collection, None)
        now = self._clock.monotonic()
        if isinstance(answer, Failure) and answer.status == 0 and answer.sent and now - began >= UNRESPONSIVE_AFTER:
            self._unresponsive[project_id] = now + UNRESPONSIVE_PAUSE
        elif project_id:
            self._unresponsive.pop(project_id, None)
        return answer

    async def write(self, call: Call, deadline: Deadline, leave_by: float | None = None) -> Answer | Failure:
        """Sends a write, and once more only if no connection was made."""
        request = _Request(call, deadline, leave_by=leave_by)
        if call.method == "DELETE":
            self._deleted[call.path.rpartition("/")[2]] = True
        began = self._clock.monotonic()
        answer = await self._run(request)
        if isinstance(answer, Failure) and not_connected(answer):
            answer = await self._run(request)
        if isinstance(answer, Answer) or answer.cause is Cause.TECHNICAL:
            self._turns.record_write(isinstance(answer, Failure), self._clock.monotonic() - began)
        return answer

    def has_contents(self, project_id: str) -> bool:
        """Whether a resource was seen in this project recently."""
        at = self._contents.get(project_id)
        return at is not None and self._clock.monotonic() - at <= REMEMBERED_FOR

    def record_seen(self, path: str) -> None:
        """Remembers that a resource at this path, or in this collection, was read or created."""
        project_id = project(path)
        if project_id:
            seen = self._projects if path.endswith(f"/{project_id}") else self._contents
            seen[project_id] = self._clock.monotonic()

    def was_only_project(self, project_id: str) -> bool:
        """Whether only this project was seen recently, and no resource in it.

        If the ID is empty, at most one project without resources may have been seen.
        """
        since = self._clock.monotonic() - REMEMBERED_FOR
        recent = {name for name, at in self._projects.items() if at >= since}
        if any(self.has_contents(name) for name in (*recent, project_id)):
            return False
        others = {name for name in recent if name != project_id and name not in self._deleted}
        return project_id in recent and not others if project_id else len(others) <= 1

    def _read_deadline(self, deadline: Deadline) -> Deadline:
        return deadline.within(self._clock.monotonic(), READ_TIME)

    def _left_alone(self, project_id: str) -> bool:
        now = self._clock.monotonic()
        return bool(project_id) and self._unresponsive.get(project_id, now) > now

    async def _take_slot(self, deadline: Deadline, patience: float) -> Failure | None:
        """Waits for the next slot of the rate limit, unless that takes too long."""
        left = deadline.remaining(self._clock.monotonic()) - SHORTEST
        wait = self._turns.take_slot(min(patience, left))
        if wait is None:
            return busy("the operator's rate limit for this API key is reached", self._rate.wait())
        if wait:
            await self._clock.sleep(wait)
        return None

    async def _run(self, request: _Request) -> Answer | Failure:
        """Sends the request, and once more with a new token if the API rejects the first one.

        A create, which has a `leave_by`, is never sent twice: a later pass first checks that it had no effect.
        So its own response is returned, also if there is no new token.
        """
        checked(request.call.path)
        token = self._pauses.holds(request.call.path) or await self._tokens.get(request.deadline)
        if isinstance(token, Failure):
            return token
        answer, tokens = await self._attempt(request, token), [token]
        if unauthorized(answer):
            other = await self._tokens.replace(token, request.deadline)
            if other is not None and request.leave_by is None:
                if isinstance(other, Failure):
                    return other
                answer = await self._attempt(request, other)
                tokens.append(other)
                if unauthorized(answer):
                    self._tokens.refused_again()
        return self._evaluate(request.call, answer, tokens)

    async def _attempt(self, request: _Request, token: str) -> Answer | Failure:
        call = request.call
        reserved = call.method != "GET" and self._rate.use_reserved()
        failure = self._pauses.holds(call.path)
        if failure is None and not reserved:  # a pause may begin while the request waits
            failure = await self._take_slot(request.deadline, request.patience) or self._pauses.holds(call.path)
        if failure is not None:
            return failure
        headers = {"accept": "application/json", "authorization": f"Bearer {token}"}
        content = None if call.body is None else json.dumps(call.body, allow_nan=False).encode()
        if content is not None:
            headers["content-type"] = "application/json"
        query = {"api-version": call.version} | dict(call.query)
        url, name = self._gateway + unstamped(call.path), label(call.path)
        message = Message(call.method, url, name, headers, query, content, leave_by=request.leave_by)
        return await self._wire.exchange(message, request.deadline, project(call.path))

    def _evaluate(self, call: Call, answer: Answer | Failure, tokens: list[str]) -> Answer | Failure:
        """Returns the response, or its failure without secrets. A 429 also starts a pause."""
        if isinstance(answer, Answer) and answer.good and (answer.whole or call.method != "GET"):
            self._pauses.record_success(call.path)
            if call.method == "POST":
                self.record_seen(call.path)
            return answer
        failure = without(to_failure(answer, self._clock.now()), (*self._secrets, *tokens))
        if failure.status == 429:
            pause = DEFAULT_PAUSE if failure.retry_after is None else failure.retry_after
            failure = failure._replace(retry_after=pause)
            self._pauses.record_throttled(call.path, pause)
        return failure


def _no_answer(project_id: str) -> Failure:
    return Failure(Cause.TECHNICAL, f"project {project_id} did not answer the last request", sent=False, retry_after=5)
