"""Classifies the API server's responses.

After a fenced patch, a 409, a 404 for the object, and a 422 about `metadata.uid` mean that the view was stale.
"""

import json
import re
from typing import Any

from msgspec.json import Decoder

from hooks.common import text as meta_text
from hooks.common.http import Response
from hooks.common.http.retry_after import parse_retry_after
from hooks.common.json_depth import parse_any_depth
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale, StatusCause
from hooks.common.kube_types.slim import SlimObject

MAX_EVENT_BYTES = 1024
SLIM_DECODER = Decoder(SlimObject)


def event_text(text: str) -> str:
    """Cleans foreign text for an Event, whose limit is in bytes."""
    clean = meta_text.one_line(text, MAX_EVENT_BYTES)
    raw = clean.encode("utf-8", "replace")
    return clean if len(raw) <= MAX_EVENT_BYTES else raw[: MAX_EVENT_BYTES - 3].decode("utf-8", "ignore") + "..."


def json_body(response: Response, parser: Decoder[Any] | None = None) -> Raw:
    """Returns the JSON object of a response, or an empty one. A `parser` selects its fields."""
    try:
        parsed_body = parse_any_depth(parser.decode if parser else json.loads, response.content)
    except (ValueError, RecursionError):
        return {}
    return parsed_body if isinstance(parsed_body, dict) else {}


def is_not_found(response: Response, plural: str = "") -> bool:
    """Returns whether the API server reports that this object does not exist.

    Other 404s do not prove that: they come from proxies, or mean that the kind is not served. After a write, pass the
    `plural` of the object's kind, because the 404 can also be about the Namespace.
    """
    status = json_body(response) if response.status_code == 404 else {}
    details = status.get("details") or {}
    return status.get("kind") == "Status" and bool(details.get("name")) and plural in ("", details.get("kind"))


def is_precondition_failed(response: Response) -> bool:
    """Returns whether the object has another uid or resourceVersion than the request (protocol §4.3)."""
    if response.status_code != 422:
        return response.status_code == 409
    failure = to_failure(response)
    return any(cause.field == "metadata.uid" for cause in failure.causes) or "metadata.uid" in failure.server_message


def _causes(status: Raw) -> tuple[StatusCause, ...]:
    details = status.get("details")
    causes = dig(details, "causes")
    entries = (cause for cause in causes if isinstance(cause, dict)) if isinstance(causes, list) else ()
    return tuple(StatusCause(*(str(cause.get(part) or "") for part in StatusCause._fields)) for cause in entries)


PATCH_MISMATCH = "the server rejected our request due to an error in our request"
"""Start of the message of a 422 if an operation of a JSON patch does not fit the object, such as a failed test."""


def to_stale(response: Response) -> Stale:
    return Stale(_message(response))


TEMPORARY_STATUSES = frozenset({401, 404, 408, 409, 410, 429})
"""4xx statuses after which the same call may succeed later, for example with a new token or when the kind is served."""


TERMINATING_CAUSE = "NamespaceTerminating"
"""The cause of a 403 for a new object in a Namespace that is being deleted."""
SCHEMA_ERRORS = ("failed to create typed patch object", "failed to convert new object")
"""In the message of a 500 after a server-side apply: a field of the object is unknown or has a wrong value."""
MAX_MESSAGE_LENGTH = 900
"""The most characters kept of the API server's message. The middle is cut, because the reason stands at the end."""
_ACCESS_REFUSAL = re.compile(
    r"ValidatingAdmissionPolicy '(?:access|inputs|tenants)\.(?:arubacloud\.com|core\.cs\.sap\.com)' with binding "
    r"'[^']+' denied request: (?P<cause>.+?)(?:(?<=can run): (?P<command>.+))?$"
)
"""A refusal by the policies of `hooks.manifests.access`. It can end with the command that grants the permission."""
_MAX_REFUSAL_LENGTH = 3000


def to_failure(response: Response) -> KubeFailure:
    """Returns the failure for any other error, with the server's message and `Retry-After`."""
    code, status = response.status_code, json_body(response)
    reason, message, causes = str(status.get("reason") or ""), str(status.get("message") or ""), _causes(status)
    refused = 400 <= code < 500 and code not in TEMPORARY_STATUSES
    is_terminating = any(cause.reason == TERMINATING_CAUSE for cause in causes)  # the Namespace can soon be back
    permanent = (refused and not is_terminating) or any(phrase in message for phrase in SCHEMA_ERRORS)
    refusal = _access_refusal(message)
    text = refusal or event_text(f"the Kubernetes API answered {code}: {_message(response)}")
    retry_after = parse_retry_after(response.headers.get("Retry-After", ""))
    return KubeFailure(text, retry_after, permanent, code, reason, message, causes, needs_grant=bool(refusal))


def to_error(response: Response) -> RequestFailed:
    return RequestFailed(to_failure(response))


def _access_refusal(message: str) -> str:
    """Returns the whole refusal, if it is one. Its command is quoted, so that no line break or sentence changes it."""
    found = _ACCESS_REFUSAL.search(message)
    if found is None:
        return ""
    command = f" `{found['command']}`" if found["command"] else ""
    return meta_text.one_line(f"refused by an admission policy: {found['cause']}{command}", _MAX_REFUSAL_LENGTH)


def _message(response: Response) -> str:
    status = json_body(response)
    text = str(status.get("message") or status.get("reason") or response.reason_phrase or "no explanation")
    if len(text) > MAX_MESSAGE_LENGTH:
        text = f"{text[: MAX_MESSAGE_LENGTH // 2]} ... {text[-MAX_MESSAGE_LENGTH // 2 :]}"
    return event_text(text)


def to_body(response: Response, parser: Decoder[Any] | None = None) -> Raw:
    """Returns the object of a successful response."""
    if body := json_body(response, parser):
        return body
    raise RequestFailed(KubeFailure(f"the Kubernetes API answered {response.status_code} without an object"))


def to_object(response: Response, parser: Decoder[Any] | None = None) -> Raw | None:
    """Returns the object of a GET response, or None if the object does not exist."""
    if response.status_code == 200:
        return to_body(response, parser)
    if is_not_found(response):
        return None
    raise to_error(response)


def to_write_result(response: Response, plural: str, parser: Decoder[Any] | None = None) -> Raw | Stale:
    """Returns the written object, or `Stale` if the live object is not the one that the request describes."""
    if response.is_success:
        return to_body(response, parser)
    mismatch = response.status_code == 422 and str(json_body(response).get("message")).startswith(PATCH_MISMATCH)
    is_stale = mismatch or is_precondition_failed(response) or is_not_found(response, plural)
    if is_stale:
        return to_stale(response)
    raise to_error(response)
