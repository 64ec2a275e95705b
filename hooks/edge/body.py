"""Reads and validates the body of a webhook call, and notices when its caller is gone."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import NamedTuple, TypeVar

from pydantic import ValidationError
from starlette.requests import ClientDisconnect, Request

from hooks.contract.controller import Controller
from hooks.contract.requests import CustomizeCall, SyncCall
from hooks.meta.text import one_line

Call = TypeVar("Call", SyncCall, CustomizeCall)

LONGEST_VERSION = 40
"""Characters of a hook version in an error: the text comes from the caller."""
TOO_OLD = (
    "install Metacontroller 4.17.2 or later with the CRDs of that release, then apply the CompositeControllers again. "
    "Older CRDs drop the version of a hook, and older releases send no objects of other namespaces"
)


class Refused(NamedTuple):
    """The response to an invalid call: HTTP status, what is wrong, and what to do."""

    status: int
    error: str
    hint: str


async def read(request: Request, limit: int, seconds: float) -> bytes | Refused:
    """Reads the body, up to `limit` bytes and for up to `seconds`."""
    size = request.headers.get("content-length", "")
    if size.isdecimal() and int(size) > limit:
        return _too_large(limit)
    try:
        async with asyncio.timeout(seconds):
            return await _collect(request, limit)
    except ClientDisconnect:
        return Refused(400, "the caller closed the connection before the end of the body", "send the whole body")
    except TimeoutError:
        return Refused(400, f"the body did not arrive within {seconds:g} s", "send the whole body at once")


async def _collect(request: Request, limit: int) -> bytes | Refused:
    parts, total = [], 0
    async for part in request.stream():
        total += len(part)
        if total > limit:
            return _too_large(limit)
        parts.append(part)
    return b"".join(parts)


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


def parse(model: type[Call], raw: bytes, controller: Controller) -> Call | Refused:
    """Parses the body and checks the kind of its object and the version of the hooks."""
    try:
        call = model.model_validate_json(raw)
    except ValidationError as fault:
        return Refused(400, f"not a hook call: {_first(fault)}", "send the body of a Metacontroller v2 hook")
    named, expected = (call.parent.apiVersion, call.parent.kind), (controller.api_version, controller.kind)
    if named != expected:
        error = f"this path is for {expected[1]} ({expected[0]}), but the object has another kind or version"
        return Refused(400, error, "check the URL of the hook in the CompositeController")
    if others := call.versions - {"v2"}:
        found = one_line(", ".join(sorted(others)), LONGEST_VERSION)
        return Refused(400, f"the CompositeController has hooks of version {found}, not v2", TOO_OLD)
    return call


def _too_large(limit: int) -> Refused:
    return Refused(413, f"the body is larger than {limit} bytes", "raise body-limit, or reference fewer objects")


def _first(fault: ValidationError) -> str:
    """Returns the first three errors with their fields, but without values: these may be secret or very long."""
    found = fault.errors(include_url=False, include_input=False, include_context=False)[:3]
    return "; ".join(f"{'.'.join(str(part) for part in one['loc']) or 'body'}: {one['msg']}"[:200] for one in found)
