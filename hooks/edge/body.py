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

from hooks.contract.controller import Controller
from hooks.contract.requests import CustomizeCall, Related, SyncCall
from hooks.contract.shapes import check_types
from hooks.edge.gate import Gate
from hooks.edge.memory import GROWTH, Memory, Share, weight
from hooks.edge.pieces import PIECE, Pieces, TooLarge
from hooks.meta.nesting import parsed
from hooks.meta.slim import SlimObject, trim
from hooks.meta.text import one_line

Call = TypeVar("Call", SyncCall, CustomizeCall)

SMALL = 128 * 2**10
"""Bytes of a body that is parsed in one step."""
MOST_ERRORS = 1000
"""Pydantic lists all errors or none, and each takes 200 times the bytes that caused it."""
LONGEST_VERSION = 40
"""Characters of a hook version in an error: the text comes from the caller."""
TOO_OLD = (
    "install Metacontroller 4.17.2 or later with the CRDs of that release, then apply the CompositeControllers again. "
    "Older CRDs drop the version of a hook, and older releases send no objects of other namespaces"
)


class _Controller(TypedDict, total=False):
    spec: Any


class _Used(TypedDict, total=False):
    """The parts of a body that a pass may use."""

    controller: _Controller
    parent: SlimObject
    children: Any
    related: dict[str, dict[str, SlimObject]]
    finalizing: Any


_PARSER = msgspec.json.Decoder(_Used)


class Refused(NamedTuple):
    """The response to a call that is not handled: HTTP status, what is wrong, and what to do."""

    status: int
    error: str
    hint: str


NO_MEMORY = Refused(429, "other calls use the memory that this replica has for bodies", "call again in 1 s")


class Body:
    """The body of one call. It holds its share of the memory until `close`.

    A finalize call has no limit of size, because its object could otherwise never be deleted. Guests do not count
    towards the limit, because their authors could otherwise stop the object.
    """

    def __init__(self, request: Request, controller: Controller, hook: str, gate: Gate) -> None:
        self.left_out = False
        """Whether the related objects did not fit."""
        self._request = request
        self._controller = controller
        self._hook = hook
        self._gate = gate
        self._share: Share | None = None
        self._pieces: Pieces | None = None
        self._guests = controller.guests if hook == "sync" else {}

    def close(self) -> None:
        if self._share is not None:
            self._share.shrink(0)

    async def read(self, model: type[Call]) -> Call | Refused:
        """Reads and validates the call. For a pass, it waits for memory and for its turn."""
        declared = self._request.headers.get("content-length", "")
        seconds = self._gate.limits.budget
        try:
            size = int(declared) if declared.isdecimal() else None
            small = size is not None and size <= SMALL
            if small or not self._guests:
                self._check_size(size or 0)
            async with asyncio.timeout(seconds):
                body = await (self._small() if small else self._large(size))
        except ClientDisconnect:
            return Refused(400, "the caller closed the connection before the end of the body", "send the whole body")
        except TimeoutError:
            return Refused(400, f"the body did not arrive within {seconds:g} s", "send the whole body at once")
        except TooLarge as fault:
            return Refused(413, *fault.args)
        except (ValueError, RecursionError, PydanticSerializationError) as fault:
            return _invalid(f"body: Invalid JSON: {one_line(str(fault), 200)}")
        return body if isinstance(body, Refused) else _validate(model, body, self._controller, self._hook)

    async def _small(self) -> Any:
        text = bytearray()
        while (message := await self._request.receive())["type"] == "http.request":
            text += message.get("body", b"")
            if not message.get("more_body"):
                break
        else:
            raise ClientDisconnect
        if self._hook != "customize" and await self._wait(self._gate.small_calls, weight(bytes(text))) is None:
            return NO_MEMORY
        try:
            return parsed(_PARSER.decode, text) if self._controller.any_depth else _PARSER.decode(text)
        except msgspec.DecodeError:  # the slower way says better what is wrong
            return from_json(text, allow_inf_nan=False)

    async def _large(self, size: int | None) -> Any:
        """Reserves memory for the worst case before it reads, and gives back what the call does not need."""
        room = self._gate.limits.one_call
        room = room if size is None else min(room, (GROWTH + 1) * size)
        if self._hook == "customize":
            self._share = await self._gate.customize_calls.take(room)
        else:
            await self._wait(self._gate.large_calls, room)
        if self._share is None:
            return NO_MEMORY
        pieces = Pieces(
            self._parts(),
            self._controller.group,
            room,
            self._hook == "finalize",
            self._guests,
            any_depth=self._controller.any_depth,
        )
        self._pieces = pieces
        try:
            body = await pieces.read()
        except ValueError:
            self._check_size(size or 0)
            raise
        finally:
            self._pieces = None  # a cycle would keep the objects in memory
        self._share.shrink(pieces.weight)
        self.left_out = pieces.left_out
        return body

    async def _wait(self, memory: Memory, size: int) -> Share | None:
        """Waits for memory, then for the turn. Returns None if too little time would be left for the pass."""
        self._share = await memory.take(size, self._gate.limits.budget / 2)
        await self._gate.turn()
        return self._share

    async def _parts(self) -> AsyncIterator[bytes]:
        total = 0
        async for part in self._request.stream():
            for start in range(0, len(part), PIECE):
                piece = part[start : start + PIECE]
                total += 0 if self._pieces and self._pieces.among_guests else len(piece)
                self._check_size(total)
                yield piece

    def _check_size(self, size: int) -> None:
        limit = self._gate.limits.body
        if size > limit and self._hook != "finalize":
            raise TooLarge(f"the body is larger than {limit} bytes", "raise body-limit, or reference fewer objects")


@asynccontextmanager
async def caller_gone(request: Request) -> AsyncIterator[Callable[[], bool]]:
    """Yields a function that says whether the caller has closed the connection. Call it after the body was read."""

    async def disconnected() -> None:
        while (await request.receive())["type"] != "http.disconnect":
            pass

    watch = asyncio.get_running_loop().create_task(disconnected())
    try:
        yield watch.done
    finally:
        watch.cancel()


def _validate(model: type[Call], body: Any, controller: Controller, hook: str) -> Call | Refused:
    """Checks the types in the body, the kind of its object and the version of the hooks."""
    place: tuple[str, ...] = ("parent",)
    group = controller.group
    try:
        check_types(body.get("parent") if isinstance(body, dict) else None, own=True)
        place = ()
        call = model.model_validate(body)
        if hook == "sync" and controller.spec is not None:
            place = ("parent", "spec")
            controller.spec.model_validate(call.parent.spec)
        related: Related = getattr(call, "related", {})
        for kind, objects in related.items():
            own = kind.endswith(f".{controller.api_version}")
            for name, raw in objects.items():
                place = ("related", kind, name)
                check_types(trim(raw, group), own)
    except ValidationError as fault:
        return _invalid(_first(fault, place))
    named, expected = (call.parent.apiVersion, call.parent.kind), (controller.api_version, controller.kind)
    if named != expected:
        error = f"this path is for {expected[1]} ({expected[0]}), but the object has another kind or version"
        return Refused(400, error, "check the URL of the hook in the CompositeController")
    if others := call.versions - {"v2"}:
        found = one_line(", ".join(sorted(others)), LONGEST_VERSION)
        return Refused(400, f"the CompositeController has hooks of version {found}, not v2", TOO_OLD)
    return call


def _invalid(why: str) -> Refused:
    return Refused(400, f"not a hook call: {why}", "send the body of a Metacontroller v2 hook")


def _first(fault: ValidationError, place: tuple[str, ...]) -> str:
    """Returns the first three errors with their fields, but without values: these may be secret or very long."""
    if fault.error_count() > MOST_ERRORS:
        return f"{fault.error_count()} values have a wrong type"
    found = fault.errors(include_url=False, include_input=False, include_context=False)[:3]
    return "; ".join(f"{'.'.join(map(str, place + one['loc'])) or 'body'}: {one['msg']}"[:200] for one in found)
