"""Classifies error responses and connection errors as a `Failure` (protocol §13, api §5.5).

The session repeats some requests at once. The engine decides what each class of failure means for the object.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime

from hooks.aruba.cloud.masking import confidential_values, quotes
from hooks.aruba.cloud.problem import FieldError, Problem, parse_problem
from hooks.aruba.model.failure import Cause, Failure
from hooks.common.http import ConnectError, ConnectTimeout, PoolTimeout
from hooks.common.http.errors import describe_connection_error
from hooks.common.http.responses import RawResponse
from hooks.common.http.retry_after import parse_http_date, parse_retry_after
from hooks.common.text import MAX_LINE_LENGTH, one_line, redact

MAX_RETRY_AFTER = 600.0
HIDDEN_TITLE = "Hidden"
"""The title of a failure whose text quotes a confidential value."""
QUOTA_ADVICE = "Ask Aruba to raise the quota, or delete resources that you no longer need"
GATEWAY_ADVICE = "A gateway or firewall has rejected the request: check the proxy and the network"

_VALIDATION_TITLE = "One or more validation errors occurred"
_FIELDS_PREFIX = "Validation: "
_CAUSE_BY_STATUS = {
    401: Cause.CREDENTIALS,
    403: Cause.FORBIDDEN,
    405: Cause.SEMANTIC,
    408: Cause.TECHNICAL,
    409: Cause.CONFLICT,
    413: Cause.SEMANTIC,
    414: Cause.SEMANTIC,
    415: Cause.SEMANTIC,
    425: Cause.TECHNICAL,
    429: Cause.THROTTLED,
}
_CAUSE_WITHOUT_FIELDS = {400: Cause.NOT_READY, 422: Cause.SEMANTIC}
_FIELDS_OF_STATES = frozenset({"status", "resource", "resources"})
"""Fields of errors that are not about the request: the resource is busy, or others still use it."""
NEVER_SENT = (ConnectError, ConnectTimeout, PoolTimeout)
_RETRYABLE_STATUSES = (0, 502, 503, 504)
"""Statuses after which a GET is repeated; 0 means no response."""


def classify_response(status: int, headers: Mapping[str, str], body: bytes, now: datetime | None = None) -> Failure:
    """Returns the failure for a response whose status is not 2xx. A different status in the body is ignored.

    `now` is used if `Retry-After` is a date and the response has no `Date` header.
    """
    lowered = {name.lower(): value for name, value in headers.items()}
    problem = parse_problem(lowered.get("content-type", ""), body)
    detail = _format_detail(problem)
    suffix = f" (HTTP {status}, trace {problem.trace})" if problem.trace else f" (HTTP {status})"
    text = _format_cause(problem.title, detail)
    # The API's 401 can come without a problem document, but an HTML page is always that of a gateway.
    is_page = body.lstrip().startswith(b"<")
    refused = problem.from_api or status == 429 or (status == 401 and not is_page)
    sent = not 400 <= status < 500 or status == 408 or not refused
    return Failure(
        _cause_of(status, problem),
        one_line(text, MAX_LINE_LENGTH - len(suffix)) + suffix,
        status=status,
        title=problem.title,
        detail=detail,
        trace=problem.trace,
        retry_after=_parse_retry_after(lowered, now),
        sent=sent,
        unexplained=not (sent or any(error.field for error in problem.errors) or status == 429),
        fields=tuple(error.field for error in problem.errors if error.field),
        advice=_advise_on_refusal(status, text, is_page),
    )


def _advise_on_refusal(status: int, text: str, is_page: bool) -> str:
    """Returns the advice for a refusal that neither a permission nor another spec would resolve; else empty."""
    if is_page and status == 403:
        return GATEWAY_ADVICE
    return QUOTA_ADVICE if status in (400, 403) and "quota" in text.lower() else ""


def connection_failure(error: Exception, host: str) -> Failure:
    """Returns the failure for a request that got no response."""
    reason = describe_connection_error(error)
    busy = isinstance(error, PoolTimeout)
    text = f"all connections to {host} are in use" if busy else f"the request to {host} failed: {reason}"
    sent = not isinstance(error, NEVER_SENT)
    return Failure(Cause.BUSY if busy else Cause.TECHNICAL, one_line(text), sent=sent)


def busy_failure(text: str, retry_after: float | None = None) -> Failure:
    """Returns the failure for a request that was not sent because of the operator's own limits."""
    return Failure(Cause.BUSY, text, retry_after=retry_after, sent=False)


def redact_failure(failure: Failure, credentials: Iterable[str], request: object = None) -> Failure:
    """Returns the failure without the secrets that the response repeats.

    A credential is replaced by `***`. If any part of a credential or of a confidential value in the body `request`
    remains, the whole explanation is dropped, because a response may have cut or reformatted the value.
    """
    secrets = tuple(credentials)
    text, title, detail, trace = (
        redact(part, secrets) for part in (failure.text, failure.title, failure.detail, failure.trace)
    )
    if failure.status and quotes(f"{text} {title} {detail}", (*secrets, *confidential_values(request))):
        text = f"the cloud answered {failure.status}; its text is hidden because it quotes a confidential value"
        return failure._replace(text=text, title=HIDDEN_TITLE, detail=text, trace="")
    return failure._replace(text=text, title=title, detail=detail, trace=trace)


def _format_cause(title: str, detail: str) -> str:
    """Returns the title and the detail, without the words with which every validation error begins."""
    if not detail:
        return title
    if title.rstrip(".") == _VALIDATION_TITLE:
        return detail.removeprefix(_FIELDS_PREFIX)
    return f"{title.rstrip('.')}: {detail}"


def _format_detail(problem: Problem) -> str:
    """Returns the detail, followed by the field errors in the format of the Go operator (go §2.1)."""
    if not problem.errors:
        return problem.detail
    fields = _FIELDS_PREFIX + "; ".join(str(error) for error in problem.errors)
    return one_line(f"{one_line(problem.detail, 300)} | {fields}" if problem.detail else fields)


def _cause_of(status: int, problem: Problem) -> Cause:
    if status in (404, 410):
        return Cause.GONE if problem.from_api else Cause.TECHNICAL
    if not 400 <= status < 500:
        return Cause.TECHNICAL
    if status in _CAUSE_BY_STATUS:
        return _CAUSE_BY_STATUS[status]
    if problem.errors:
        return _cause_from_fields(problem.errors)
    return _CAUSE_WITHOUT_FIELDS.get(status, Cause.TRANSIENT)


def _cause_from_fields(errors: tuple[FieldError, ...]) -> Cause:
    """Classifies a 400 or 422: errors only about states or the billing service are temporary (api §5.5)."""
    fields = {error.field.lower() for error in errors} - _FIELDS_OF_STATES
    if not all(field.startswith("ecommerce.") for field in fields):
        return Cause.SEMANTIC
    return Cause.ACCOUNT if fields else Cause.NOT_READY


def _parse_retry_after(headers: Mapping[str, str], now: datetime | None) -> float | None:
    """Returns the throttle in seconds, up to `MAX_RETRY_AFTER`. A date is compared with the `Date` header."""
    sent_at = parse_http_date(headers.get("date", ""), assume_utc=False) or now
    seconds = parse_retry_after(headers.get("retry-after", "").strip(), sent_at, assume_utc=False)
    return seconds and min(seconds, MAX_RETRY_AFTER)


def to_failure(response: RawResponse | Failure, now: datetime | None) -> Failure:
    if isinstance(response, Failure):
        return response
    if response.is_success:
        return Failure(Cause.TECHNICAL, f"the response (HTTP {response.status}) was cut off")
    failure = classify_response(response.status, response.headers, response.body, now)
    if not response.complete and response.status != 429:  # a cut-off gateway page looks like a refusal
        failure = failure._replace(sent=True, unexplained=False)
    if response.status == 401:
        return failure._replace(text=one_line(f"the access token was rejected: {failure.text}"))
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
