"""Parses the body of an error response (api §5.3). Any bytes give a `Problem`, never an exception."""

import json
import re
from collections.abc import Iterator, Mapping
from html import unescape
from itertools import islice
from typing import Any, NamedTuple

from hooks.aruba.cloud.masking import mask
from hooks.common.text import MAX_LINE_LENGTH, one_line

UNKNOWN_TITLE = "Unknown API error"

_FIELD_KEYS = ("field", "fieldname", "propertyname", "name")
_MESSAGE_KEYS = ("message", "errormessage", "error", "description")
_WRAPPER_KEYS = ("error", "problem", "data", "response")
_PROBLEM_KEYS = ("title", "detail", "errors", "status")
_KNOWN_KEYS = frozenset(
    {*_PROBLEM_KEYS, "type", "instance", "traceid", "trace_id", "error", "error_description", "message"}
)
"""If an error has no detail, any other member may contain its cause."""
_MAX_ERRORS = 20
_MAX_DEPTH = 5
_SCRIPT_OR_STYLE = re.compile(r"<(script|style)\b[^<>]*>.*?</\1\s*>", re.IGNORECASE | re.DOTALL)
_TAG = re.compile(r"<[^<>]*>")
_MAX_HTML_LENGTH = 16 * MAX_LINE_LENGTH


class FieldError(NamedTuple):
    """One entry of `errors`; field or message may be empty."""

    field: str
    message: str

    def __str__(self) -> str:
        if not self.field:
            return self.message or "invalid"
        return f"{self.field}: {self.message or 'invalid'}"


class Problem(NamedTuple):
    """The parts of an error response. `from_api` is False if it comes from a gateway in front of the API."""

    title: str
    detail: str
    trace: str
    errors: tuple[FieldError, ...]
    from_api: bool


def read_json(body: bytes) -> Any:
    """Returns the parsed JSON, or None. The content type is ignored because it is often wrong (api §5.3)."""
    try:
        return json.loads(body.decode("utf-8-sig", "replace"))
    except (ValueError, RecursionError):
        return None


def parse_problem(content_type: str, body: bytes) -> Problem:
    html = "html" in content_type.lower()
    document = read_json(body)
    if isinstance(document, Mapping):
        members = _unwrap(_lowercase_keys(document))
        problem = _parse_object(members, "problem+json" in content_type.lower())
        is_understood = problem.detail or problem.errors or not _has_unread_members(members)
        return problem if is_understood else problem._replace(detail=_quote(document))
    if isinstance(document, list):
        return Problem(UNKNOWN_TITLE, _quote(document), "", (), from_api=False)
    text = body.decode("utf-8", "replace")
    detail = one_line(html_to_text(text) if html or text.lstrip()[:1] == "<" else text)
    return Problem(UNKNOWN_TITLE, detail, "", (), from_api=not body.strip() and not html)


def _has_unread_members(body: Mapping[str, Any]) -> bool:
    return any(value and (name not in _KNOWN_KEYS or isinstance(value, Mapping | list)) for name, value in body.items())


def _quote(document: Any) -> str:
    """Returns an error in an unknown format as one line of JSON, without the values that may be confidential."""
    return one_line(json.dumps(mask(document, is_error=True), ensure_ascii=False))


def _parse_object(body: Mapping[str, Any], has_problem_type: bool) -> Problem:
    title = _first_text(body, "title", "error")
    detail = _first_text(body, "detail", "error_description", "message")
    return Problem(
        one_line(title, 200) or UNKNOWN_TITLE,
        one_line(detail),
        one_line(_first_text(body, "traceid", "trace_id"), 128),
        tuple(parse_field_errors(body.get("errors"))),
        from_api=has_problem_type or "title" in body or "status" in body,
    )


def parse_field_errors(errors: Any) -> list[FieldError]:
    """Reads `errors` in any of its four shapes, or a mixture. A value that is not empty gives at least one entry."""
    found = list(islice(_walk_errors(errors, "", 0), _MAX_ERRORS))
    return found or ([FieldError("", "invalid")] if errors else [])


def _walk_errors(value: Any, field: str, depth: int) -> Iterator[FieldError]:
    if depth > _MAX_DEPTH or not isinstance(value, Mapping | list):
        if value is not None:
            yield FieldError(field, one_line(str(value), 300))
    elif isinstance(value, list):
        for entry in value:
            yield from _parse_entry(entry, field, depth + 1)
    elif _first_text(_lowercase_keys(value), *_FIELD_KEYS) and _first_text(_lowercase_keys(value), *_MESSAGE_KEYS):
        yield from _parse_entry(value, field, depth + 1)
    else:
        for name, inner in value.items():
            yield from _walk_errors(inner, _join_path(field, str(name)), depth + 1)


def _parse_entry(value: Any, field: str, depth: int) -> Iterator[FieldError]:
    """Reads one item of a list: an object with field and message, under any of the known keys."""
    if isinstance(value, Mapping):
        lowered = _lowercase_keys(value)
        name, message = _first_text(lowered, *_FIELD_KEYS), _first_text(lowered, *_MESSAGE_KEYS)
        if name or message:
            yield FieldError(one_line(_join_path(field, name), 200), one_line(message, 300))
            return
    yield from _walk_errors(value, field, depth)


def _join_path(outer: str, inner: str) -> str:
    return ".".join(part for part in (outer, inner) if part)


def _lowercase_keys(body: Mapping[str, Any]) -> dict[str, Any]:
    return {str(name).lower(): value for name, value in body.items()}


def _unwrap(body: Mapping[str, Any]) -> Mapping[str, Any]:
    if any(name in body for name in _PROBLEM_KEYS):
        return body
    inner = next((body[name] for name in _WRAPPER_KEYS if isinstance(body.get(name), Mapping)), None)
    return body if inner is None else _lowercase_keys(inner)


def _first_text(body: Mapping[str, Any], *names: str) -> str:
    """Returns the first of these members that holds text or a number."""
    found = (body[name] for name in names if isinstance(body.get(name), str | int | float))
    return next((str(value) for value in found if str(value).strip()), "")


def html_to_text(page: str) -> str:
    """Returns the readable text of an HTML page, which gateways send as errors."""
    text = _TAG.sub(" ", _SCRIPT_OR_STYLE.sub(" ", page[:_MAX_HTML_LENGTH]))
    try:
        return unescape(text)
    except ValueError:  # a character reference with thousands of digits
        return text
