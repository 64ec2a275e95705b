"""HTTP responses: replies in Metacontroller's format, and one format for all errors."""

from collections.abc import Mapping

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, Response

from hooks.common.webhook_api.replies import CustomizeReply, DecoratorReply, FinalizeReply, RetryLater, SyncReply

JSON = "application/json"


def error_response(status: int, error: str, hint: str, headers: Mapping[str, str] | None = None) -> Response:
    """Returns `{"error", "hint"}`: what is wrong, and what to do."""
    return JSONResponse({"error": error, "hint": hint}, status, dict(headers or {}))


def busy_response(retry_after: float, reason: str) -> Response:
    """Returns 429 with at least 1 s: with 0, Metacontroller would repeat the call without a pause (mc §2.6)."""
    seconds = max(1, -int(-retry_after // 1))
    return error_response(429, reason, f"call again in {seconds} s", {"Retry-After": str(seconds)})


def reply_response(webhook: str, reply: SyncReply | DecoratorReply | RetryLater) -> Response:
    """Returns the response for a reply. Only finalize replies have `finalized`: see `webhook_api.replies`."""
    if isinstance(reply, RetryLater):
        return busy_response(reply.retry_after, reply.reason)
    if webhook == "finalize" and not isinstance(reply, FinalizeReply):
        reply = FinalizeReply(**reply.model_dump(), finalized=False)
    excluded = {"finalized"} if webhook == "sync" and isinstance(reply, FinalizeReply) else None
    return Response(reply.model_dump_json(exclude=excluded), media_type=JSON)


def customize_response(reply: CustomizeReply) -> Response:
    """Returns the response of customize, without None fields: null may not mean the same as a missing field."""
    return Response(reply.model_dump_json(exclude_none=True), media_type=JSON)


async def handle_http_error(_request: Request, error: Exception) -> Response:
    """Returns the response for an unknown path or a wrong method."""
    if not isinstance(error, HTTPException):
        raise error
    hint = {
        404: "if the kind belongs to a disabled group, enable that group (docs/operate/install.md#enable-more-kinds). "
        "Otherwise check the URL: the webhooks are POST /v2/<plural>/sync, /finalize and /customize",
        405: "use POST for webhooks, and GET for /healthz, /readyz and /metrics",
    }.get(error.status_code, "")
    return error_response(error.status_code, error.detail, hint, error.headers)


async def handle_internal_error(_request: Request, _error: Exception) -> Response:
    """Returns the response for an unexpected exception, without its text."""
    return error_response(500, "internal error", "see the operator's log for details")
