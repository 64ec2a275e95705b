"""Parses the body of an error response (api §5.3). Any bytes give a `Problem`, never an exception."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from itertools import islice
from typing import Any, NamedTuple

from hooks.aruba.cloud.text import readable
from hooks.meta.text import one_line

UNKNOWN = "Unknown API error"

_FIELD = ("field", "fieldname", "propertyname", "name")
_MESSAGE = ("message", "errormessage", "error", "description")
_WRAPPERS = ("error", "problem", "data", "response")
_MEMBERS = ("title", "detail", "errors", "status")
_MOST_ENTRIES = 20
_MOST_LEVELS = 5


class FieldError(NamedTuple):
    """One entry of `errors`; field or message may be empty."""

    field: str
    message: str

    def __str__(self) -> str:
        if not self.field:
            return self.message or "invalid"
        return f"{self.field}: {self.message or 'invalid'}"


class Problem(NamedTuple):
    """The parts of an error response. `own` is False if it comes from a gateway in front of the API."""

    title: str
    detail: str
    trace: str
    errors: tuple[FieldError, ...]
    own: bool


def read_json(body: bytes) -> Any:
    """Returns the parsed JSON, or None. The content type is ignored because it is often wrong (api §5.3)."""
    try:
        return json.loads(body.decode("utf-8-sig", "replace"))
    except (ValueError, RecursionError):
        return None


def read(content_type: str, body: bytes) -> Problem:
    html = "html" in content_type.lower()
    whole = read_json(body)
    if isinstance(whole, Mapping):
        return _from_object(_unwrapped(_folded(whole)), "problem+json" in content_type.lower())
    text = body.decode("utf-8", "replace")
    detail = one_line(readable(text) if html or text.lstrip()[:1] == "<" else text)
    return Problem(UNKNOWN, detail, "", (), own=not body.strip() and not html)


def _from_object(body: Mapping[str, Any], declared: bool) -> Problem:
    title = _text(body, "title", "error")
    detail = _text(body, "detail", "error_description", "message")
    return Problem(
        one_line(title, 200) or UNKNOWN,
        one_line(detail),
        one_line(_text(body, "traceid", "trace_id"), 128),
        tuple(field_errors(body.get("errors"))),
        own=declared or "title" in body or "status" in body,
    )


def field_errors(errors: Any) -> list[FieldError]:
    """Reads `errors` in any of its four shapes, or a mixture. A value that is not empty gives at least one entry."""
    found = list(islice(_entries(errors, "", 0), _MOST_ENTRIES))
    return found or ([FieldError("", "invalid")] if errors else [])


def _entries(value: Any, field: str, depth: int) -> Iterator[FieldError]:
    if depth > _MOST_LEVELS or not isinstance(value, Mapping | list):
        if value is not None:
            yield FieldError(field, one_line(str(value), 300))
    elif isinstance(value, list):
        for entry in value:
            yield from _entry(entry, field, depth + 1)
    elif _text(_folded(value), *_FIELD) and _text(_folded(value), *_MESSAGE):
        yield from _entry(value, field, depth + 1)
    else:
        for name, inner in value.items():
            yield from _entries(inner, _joined(field, str(name)), depth + 1)


def _entry(value: Any, field: str, depth: int) -> Iterator[FieldError]:
    """Reads one item of a list: an object with field and message, under any of the known keys."""
    if isinstance(value, Mapping):
        folded = _folded(value)
        name, message = _text(folded, *_FIELD), _text(folded, *_MESSAGE)
        if name or message:
            yield FieldError(one_line(_joined(field, name), 200), one_line(message, 300))
            return
    yield from _entries(value, field, depth)


def _joined(outer: str, inner: str) -> str:
    return ".".join(part for part in (outer, inner) if part)


def _folded(body: Mapping[str, Any]) -> dict[str, Any]:
    return {str(name).lower(): value for name, value in body.items()}


def _unwrapped(body: Mapping[str, Any]) -> Mapping[str, Any]:
    if any(name in body for name in _MEMBERS):
        return body
    inner = next((body[name] for name in _WRAPPERS if isinstance(body.get(name), Mapping)), None)
    return body if inner is None else _folded(inner)


def _text(body: Mapping[str, Any], *names: str) -> str:
    """Returns the first of these members that holds text or a number."""
    found = (body[name] for name in names if isinstance(body.get(name), str | int | float))
    return next((str(value) for value in found if str(value).strip()), "")
