"""Parses JSON like Metacontroller's strict decoder (mc §2.5).

Null counts as a missing field, as in Go. Unknown fields, duplicate keys, wrong types and NaN are errors. Unlike
Metacontroller, this parser also rejects duplicate keys inside children.

Metacontroller always accepts unknown fields inside `status` or a child, and never an empty body or Infinity. Field
names are case-sensitive, and `1` and `1.0` are not equal.
"""

import json
import math
from typing import Any, NoReturn, TypeAlias

from hooks.fakes.metacontroller.errors import WebhookError

FieldTypes: TypeAlias = dict[str, type | tuple[type, ...]]


def parse_json(raw: bytes) -> Any:
    """Parses a response. Raises `WebhookError` if it is invalid."""
    try:
        return json.loads(
            raw.decode(),
            object_pairs_hook=_reject_duplicates,
            parse_constant=_reject_constant,
            parse_float=_parse_float,
            parse_int=_parse_int,
        )
    except (ValueError, RecursionError) as error:
        raise WebhookError(f"can't unmarshal webhookResponse: {error}") from error


def check_fields(value: Any, types: FieldTypes, location: str) -> dict[str, Any]:
    """Returns the non-null fields of an object. Raises `WebhookError` for an unknown field or a wrong type."""
    if value is None:
        return {}
    if not isinstance(value, dict):
        raise WebhookError(f"can't unmarshal webhookResponse: {location or 'the reply'} must be an object")
    for name, item in value.items():
        path = f"{location}.{name}".lstrip(".")
        if name not in types:
            raise WebhookError(f'strict validation failed for v2 webhookResponse: unknown field "{path}"')
        if item is not None and not _has_type(item, types[name]):
            raise WebhookError(f"can't unmarshal webhookResponse: {path} cannot be {type(item).__name__}")
    return {name: item for name, item in value.items() if item is not None}


def check_strings(values: list[Any], location: str) -> list[str]:
    """Returns the list of strings. Null becomes an empty string, as in Go."""
    for item in values:
        if item is not None and not isinstance(item, str):
            raise WebhookError(f"can't unmarshal webhookResponse: {location} takes strings, not {type(item).__name__}")
    return [item or "" for item in values]


def _has_type(item: Any, expected: type | tuple[type, ...]) -> bool:
    if isinstance(item, bool):
        return expected is bool
    return isinstance(item, expected)


def _reject_duplicates(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for name, item in pairs:
        if name in found:
            raise ValueError(f'strict validation failed: duplicate field "{name}"')
        found[name] = item
    return found


def _reject_constant(text: str) -> NoReturn:
    raise ValueError(f"{text} is not JSON")


def _parse_float(text: str) -> float:
    number = float(text)
    if math.isinf(number):
        raise ValueError(f"{text} is out of range")
    return number


def _parse_int(text: str) -> int | float:
    number = int(text)
    return number if -(2**63) <= number < 2**63 else float(text)
