"""Records every request to the cloud API and the token endpoint, without secrets.

`GET calls` returns the records. `status` and `ms` are null until the response is sent; if the connection was cut,
`status` stays null.
"""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from urllib.parse import parse_qs

MASK = "***"
_SECRET_FIELDS = frozenset({"client_secret", "clientsecret", "password", "userdata", "secret"})


@dataclass
class RecordedCall:
    n: int
    time: str
    method: str
    path: str
    query: dict[str, Any]
    status: int | None
    ms: float | None
    clientId: str | None  # noqa: N815  JSON name
    requestBody: Any  # noqa: N815


class CallLog:
    """The recorded calls. `n` starts at 1, so the call `n` has the index n - 1."""

    def __init__(self) -> None:
        self._calls: list[RecordedCall] = []

    def record(
        self, now: datetime, method: str, path: str, query: str, headers: Mapping[str, str], body: bytes
    ) -> RecordedCall:
        n = len(self._calls) + 1
        parsed = _without_secrets(read_body(headers.get("content-type", ""), body))
        params = _mask_fields(_parse_query(query))
        call = RecordedCall(n, format_time(now), method, path, params, None, None, None, parsed)
        self._calls.append(call)
        return call

    def since(self, n: int) -> list[dict[str, Any]]:
        return [vars(call).copy() for call in self._calls[max(n, 0) :]]


def format_time(time: datetime) -> str:
    """Formats a time as the cloud does: ISO 8601 in UTC, with `Z`."""
    return time.isoformat(timespec="microseconds").replace("+00:00", "Z")


def read_body(content_type: str, body: bytes) -> Any:
    """Parses a form or JSON body; returns other bodies as text, and None for an empty one.

    JSON that cannot be serialized again (half of a surrogate pair, very deep nesting) is also returned as text.
    """
    text = body.decode("utf-8", "replace")
    if not text:
        return None
    if content_type.startswith("application/x-www-form-urlencoded"):
        return _parse_query(text)
    try:
        parsed = json.loads(text)
        if "\\u" in text:
            json.dumps(parsed, ensure_ascii=False).encode()
    except (ValueError, RecursionError):
        return text
    return parsed


def _parse_query(query: str) -> dict[str, Any]:
    fields = parse_qs(query, keep_blank_values=True)
    return {name: values[0] if len(values) == 1 else values for name, values in fields.items()}


def _without_secrets(body: Any) -> Any:
    """Masks secrets. Text that could not be parsed is masked completely if it contains the name of a secret field."""
    if isinstance(body, str):
        return MASK if any(word in body.lower() for word in _SECRET_FIELDS) else body
    return _mask_fields(body)


def _mask_fields(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: MASK if key.lower() in _SECRET_FIELDS else _mask_fields(item) for key, item in value.items()}
    return [_mask_fields(item) for item in value] if isinstance(value, list) else value
