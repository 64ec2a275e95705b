"""Reads and validates the body of a webhook call, and notices when its caller is gone."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any, NamedTuple, TypedDict, TypeVar

import msgspec
from pydantic import ValidationError
from pydantic_core import PydanticSerializationError, from_json
from starlette.requests import ClientDisconnect, Request

from hooks.common.json_depth import parse_any_depth
from hooks.common.kube_types.slim import SlimObject, trim_metadata
from hooks.common.text import one_line
from hooks.common.webhook_api.controller import Controller
from hooks.common.webhook_api.requests import CustomizeCall, DecoratorCall, Related, SyncCall
from hooks.common.webhook_api.type_checks import check_types
from hooks.server.in_flight import InFlightLimiter
from hooks.server.memory import MAX_GROWTH, MemoryBudget, Reservation, estimate_memory
from hooks.server.streaming_json import CHUNK_SIZE, BodyTooLargeError, StreamingParser

CallT = TypeVar("CallT", SyncCall, CustomizeCall, DecoratorCall)

SMALL_BODY = 128 * 2**10
"""The largest body, in bytes, that is parsed in one step."""
MAX_VALIDATION_ERRORS = 1000
"""Above this number, errors are only counted. Pydantic lists all or none, and each takes 200 times its input."""
MAX_VERSION_LENGTH = 40
"""The most characters of a webhook version that an error repeats, because the text comes from the caller."""
UPGRADE_HINT = (
    "install Metacontroller 4.17.2 or later with the CRDs of that release, then apply the CompositeControllers "
    "again. Older CRDs drop the webhook version, and older releases do not send objects from other namespaces"
)


class _ControllerMetadata(TypedDict, total=False):
    annotations: Any


class _Controller(TypedDict, total=False):
    metadata: _ControllerMetadata
    spec: Any


class _UsedFields(TypedDict, total=False):
    """The parts of a body that a pass may use."""

    controller: _Controller
    parent: SlimObject
    object: Any
    children: Any
    related: dict[str, dict[str, SlimObject]]
    finalizing: Any


_PARSER = msgspec.json.Decoder(_UsedFields)


class Rejection(NamedTuple):
    """The response to a call that is not handled: HTTP status, what is wrong, and what to do."""

    status: int
    error: str
    hint: str


NO_MEMORY = Rejection(429, "this replica's memory for request bodies is in use by other calls", "call again in 1 s")


class BodyReader:
    """Reads the body of one call, and keeps memory reserved for it until `close`.

    A finalize call has no size limit, because its object could otherwise never be deleted. Related objects that other
    users can create do not count towards the limit, because those users could otherwise block the object.
    """

    def __init__(self, request: Request, controller: Controller, webhook: str, limiter: InFlightLimiter) -> None:
        self.related_dropped = False
        """Whether the related objects were dropped because they did not fit into memory."""
        self._request = request
        self._controller = controller
        self._webhook = webhook
        self._is_pass = webhook in ("sync", "finalize")
        self._limiter = limiter
        self._reservation: Reservation | None = None
        self._parser: StreamingParser | None = None
        self._unmetered = controller.unmetered_related if webhook == "sync" else {}

    def close(self) -> None:
        if self._reservation is not None:
            self._reservation.shrink(0)

    async def read(self, model: type[CallT]) -> CallT | Rejection:
        """Reads and validates the call. A sync or finalize call first waits for memory and for the limiter."""
        length = self._request.headers.get("content-length", "")
        seconds = self._limiter.limits.budget
        try:
            size = int(length) if length.isdecimal() else None
            small = size is not None and size <= SMALL_BODY
            if small or not self._unmetered:
                self._check_size(size or 0)
            async with asyncio.timeout(seconds):
                body = await (self._read_small() if small else self._read_large(size))
        except ClientDisconnect:
            return Rejection(400, "the caller closed the connection before the end of the body", "send the whole body")
        except TimeoutError:
            return Rejection(400, f"the body did not arrive within {seconds:g} s", "send the whole body at once")
        except BodyTooLargeError as error:
            return Rejection(413, *error.args)
        except (ValueError, RecursionError, PydanticSerializationError) as error:
            return _invalid_call(f"body: Invalid JSON: {one_line(str(error), 200)}")
        return body if isinstance(body, Rejection) else _validate(model, body, self._controller, self._webhook)

    async def _read_small(self) -> Any:
        text = bytearray()
        while (message := await self._request.receive())["type"] == "http.request":
            text += message.get("body", b"")
            if not message.get("more_body"):
                break
        else:
            raise ClientDisconnect
        small_calls = self._limiter.small_calls
        if self._is_pass and await self._reserve(small_calls, estimate_memory(bytes(text))) is None:
            return NO_MEMORY
        try:
            return parse_any_depth(_PARSER.decode, text) if self._controller.allows_deep_json else _PARSER.decode(text)
        except msgspec.DecodeError:  # the slower parser gives a better error message
            return from_json(text, allow_inf_nan=False)

    async def _read_large(self, size: int | None) -> Any:
        """Reserves memory for the worst case before it reads, and gives back what the call does not need."""
        max_bytes = self._limiter.limits.memory_per_call
        max_bytes = max_bytes if size is None else min(max_bytes, (MAX_GROWTH + 1) * size)
        if not self._is_pass:
            self._reservation = await self._limiter.customize_calls.reserve(max_bytes)
        else:
            await self._reserve(self._limiter.large_calls, max_bytes)
        if self._reservation is None:
            return NO_MEMORY
        parser = StreamingParser(
            self._chunks(),
            self._controller.group,
            max_bytes,
            self._webhook == "finalize",
            self._unmetered,
            allows_deep_json=self._controller.allows_deep_json,
        )
        self._parser = parser
        try:
            body = await parser.read()
        except ValueError:
            self._check_size(size or 0)
            raise
        finally:
            self._parser = None  # a cycle would keep the objects in memory
        self._reservation.shrink(parser.memory_used)
        self.related_dropped = parser.related_dropped
        return body

    async def _reserve(self, budget: MemoryBudget, size: int) -> Reservation | None:
        """Waits for memory and for the limiter. Returns None if too little time would be left for the pass."""
        self._reservation = await budget.reserve(size, self._limiter.limits.budget / 2)
        await self._limiter.pace()
        return self._reservation

    async def _chunks(self) -> AsyncIterator[bytes]:
        total = 0
        async for data in self._request.stream():
            for start in range(0, len(data), CHUNK_SIZE):
                chunk = data[start : start + CHUNK_SIZE]
                total += 0 if self._parser and self._parser.in_unmetered_kind else len(chunk)
                self._check_size(total)
                yield chunk

    def _check_size(self, size: int) -> None:
        limit = self._limiter.limits.body
        if size > limit and self._webhook != "finalize":
            advice = "raise body-limit, or reference fewer objects"
            raise BodyTooLargeError(f"the body is larger than {limit} bytes", advice)


@asynccontextmanager
async def watch_disconnect(request: Request) -> AsyncIterator[Callable[[], bool]]:
    """Yields a function that says whether the caller has closed the connection. Call it after the body was read."""

    async def wait_for_close() -> None:
        while (await request.receive())["type"] != "http.disconnect":
            pass

    watch = asyncio.get_running_loop().create_task(wait_for_close())
    try:
        yield watch.done
    finally:
        watch.cancel()


def _validate(model: type[CallT], body: Any, controller: Controller, webhook: str) -> CallT | Rejection:
    """Checks the types in the body, the kind of its object and the version of the webhooks."""
    path: tuple[str, ...] = ("parent",)
    group = controller.group
    try:
        if model is not DecoratorCall:
            check_types(body.get("parent") if isinstance(body, dict) else None, own=True)
        path = ()
        call = model.model_validate(body)
        if isinstance(call, DecoratorCall):
            return call
        if webhook == "sync" and controller.spec is not None:
            path = ("parent", "spec")
            controller.spec.model_validate(call.parent.spec)
        related: Related = getattr(call, "related", {})
        for kind, objects in related.items():
            own = kind.endswith(f".{controller.api_version}")
            for name, raw in objects.items():
                path = ("related", kind, name)
                check_types(trim_metadata(raw, group), own)
    except ValidationError as type_error:
        return _invalid_call(_describe_errors(type_error, path))
    actual, expected = (call.parent.apiVersion, call.parent.kind), (controller.api_version, controller.kind)
    if actual != expected:
        error = f"this path is for {expected[1]} ({expected[0]}), but the object has another kind or version"
        return Rejection(400, error, "check the webhook URL in the CompositeController")
    if versions := call.versions - {"v2"}:
        text = one_line(", ".join(sorted(versions)), MAX_VERSION_LENGTH)
        return Rejection(400, f"the CompositeController has webhooks of version {text}, not v2", UPGRADE_HINT)
    return call


def _invalid_call(reason: str) -> Rejection:
    return Rejection(400, f"not a webhook call: {reason}", "send the body of a Metacontroller v2 webhook call")


def _describe_errors(error: ValidationError, path: tuple[str, ...]) -> str:
    """Returns the first three errors with their fields, but without values: these may be secret or very long."""
    if error.error_count() > MAX_VALIDATION_ERRORS:
        return f"{error.error_count()} values have a wrong type"
    details = error.errors(include_url=False, include_input=False, include_context=False)[:3]
    faults = (f"{'.'.join(map(str, path + detail['loc'])) or 'body'}: {detail['msg']}"[:200] for detail in details)
    return "; ".join(faults)
