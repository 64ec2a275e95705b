"""Converts an error response to a `Failure`, and decides whether the session may repeat the request at once."""

from __future__ import annotations

from datetime import datetime

from hooks.aruba.cloud.errors import classify_response
from hooks.aruba.model.failure import Cause, Failure
from hooks.common.http.pool import RawResponse
from hooks.common.text import one_line

_RETRYABLE_STATUSES = (0, 502, 503, 504)
"""Statuses after which a GET is repeated; 0 means no response."""


def to_failure(response: RawResponse | Failure, now: datetime) -> Failure:
    if isinstance(response, Failure):
        return response
    if response.is_success:
        return Failure(Cause.TECHNICAL, f"the response (HTTP {response.status}) was cut off")
    failure = classify_response(response.status, response.headers, response.body, now)
    if (
        not response.complete and response.status != 429
    ):  # without its body, a gateway's page looks like the API's refusal
        failure = failure._replace(sent=True, unexplained=False)
    if response.status == 401:
        return failure._replace(text=one_line(f"the access token is not accepted: {failure.text}"))
    return failure if response.complete or failure.cause is not Cause.GONE else failure._replace(cause=Cause.TECHNICAL)


def is_unauthorized(response: RawResponse | Failure) -> bool:
    """Whether the API rejected the token."""
    return isinstance(response, RawResponse) and response.status == 401


def is_connect_error(failure: Failure) -> bool:
    """Whether no connection was made, so that the API cannot have received the request."""
    return failure.cause is Cause.TECHNICAL and failure.status == 0 and not failure.sent


def is_temporary(failure: Failure) -> bool:
    """Whether a network or gateway error is probably short, so that a GET may be repeated at once."""
    temporary = failure.cause is Cause.TECHNICAL and failure.status in _RETRYABLE_STATUSES
    return temporary and failure.retry_after is None
