"""Turns a bad response into a `Failure`, and decides whether the session may repeat the request at once."""

from __future__ import annotations

from datetime import datetime

from hooks.aruba.cloud.errors import classify
from hooks.aruba.model.failure import Cause, Failure
from hooks.meta.text import one_line
from hooks.transport.pool import Answer

_TEMPORARY = (0, 502, 503, 504)
"""Statuses after which a GET is repeated; 0 means no response."""


def to_failure(answer: Answer | Failure, now: datetime) -> Failure:
    if isinstance(answer, Failure):
        return answer
    if answer.good:
        return Failure(Cause.TECHNICAL, f"the response (HTTP {answer.status}) was cut off")
    failure = classify(answer.status, answer.headers, answer.body, now)
    if not answer.whole and answer.status != 429:  # without its body, a gateway's page looks like the API's refusal
        failure = failure._replace(sent=True, unexplained=False)
    if answer.status == 401:
        return failure._replace(text=one_line(f"the access token is not accepted: {failure.text}"))
    return failure if answer.whole or failure.cause is not Cause.GONE else failure._replace(cause=Cause.TECHNICAL)


def unauthorized(answer: Answer | Failure) -> bool:
    """Whether the API rejected the token."""
    return isinstance(answer, Answer) and answer.status == 401


def not_connected(failure: Failure) -> bool:
    """Whether no connection was made, so that the API cannot have received the request."""
    return failure.cause is Cause.TECHNICAL and failure.status == 0 and not failure.sent


def is_temporary(failure: Failure) -> bool:
    """Whether a network or gateway error is probably short, so that a GET may be repeated at once."""
    temporary = failure.cause is Cause.TECHNICAL and failure.status in _TEMPORARY
    return temporary and failure.retry_after is None
