"""HTTP responses: replies in Metacontroller's format, and one format for all errors."""

from __future__ import annotations

from collections.abc import Mapping

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, Response

from hooks.contract.replies import CustomizeReply, FinalizeReply, RetryLater, SyncReply

JSON = "application/json"


def refusal(status: int, error: str, hint: str, headers: Mapping[str, str] | None = None) -> Response:
    """Returns `{"error", "hint"}`: what is wrong, and what to do."""
    return JSONResponse({"error": error, "hint": hint}, status, dict(headers or {}))


def busy(retry_after: float, reason: str) -> Response:
    """Returns 429 with at least 1 s: with 0, Metacontroller would repeat the call without a pause (mc §2.6)."""
    seconds = max(1, -int(-retry_after // 1))
    return refusal(429, reason, f"call again in {seconds} s", {"Retry-After": str(seconds)})


def replied(hook: str, reply: SyncReply | RetryLater) -> Response:
    """Returns the response for a reply. Only finalize replies have `finalized`: see `hooks.contract.replies`."""
    if isinstance(reply, RetryLater):
        return busy(reply.retry_after, reply.reason)
    if hook == "finalize" and not isinstance(reply, FinalizeReply):
        reply = FinalizeReply(**reply.model_dump(), finalized=False)
    excluded = {"finalized"} if hook == "sync" and isinstance(reply, FinalizeReply) else None
    return Response(reply.model_dump_json(exclude=excluded), media_type=JSON)


def related(reply: CustomizeReply) -> Response:
    """Returns the response of customize, without None fields: null may not mean the same as a missing field."""
    return Response(reply.model_dump_json(exclude_none=True), media_type=JSON)


async def http_fault(_request: Request, fault: Exception) -> Response:
    """Returns the response for an unknown path or a wrong method."""
    if not isinstance(fault, HTTPException):
        raise fault
    hint = {
        404: "the webhooks are POST /v2/<plural>/sync, /finalize and /customize",
        405: "use POST for webhooks, and GET for /healthz, /readyz and /metrics",
    }.get(fault.status_code, "")
    return refusal(fault.status_code, fault.detail, hint, fault.headers)


async def fault(_request: Request, _fault: Exception) -> Response:
    """Returns the response for an unexpected exception, without its text."""
    return refusal(500, "internal error", "see the log of the hooks for details")
