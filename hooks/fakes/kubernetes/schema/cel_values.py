"""Converts values for CEL rules, and defines the functions that Kubernetes adds to CEL."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import datetime
from ipaddress import ip_address, ip_network
from typing import Any

from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.schema.structural import EMBEDDED, field_schema

_KEYWORDS = set(
    "true false null in as break const continue else for function if import let loop package namespace return"
    " var void while".split()
)
_ESCAPES = (("__", "__underscores__"), (".", "__dot__"), ("-", "__dash__"), ("/", "__slash__"))


def _validator_for(parse: Callable[[str], object]) -> Callable[[str], bool]:
    def check(text: str) -> bool:
        try:
            parse(text)
        except ValueError:
            return False
        return True

    return check


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "isIP": _validator_for(ip_address),
    "isCIDR": _validator_for(ip_network),
    "lowerAscii": str.lower,
    "upperAscii": str.upper,
    "trim": str.strip,
    "split": lambda text, mark: text.split(mark),
    "join": lambda parts, mark="": mark.join(parts),
    "replace": str.replace,
    "indexOf": str.find,
    "substring": lambda text, start, end=None: text[start:end],
    "find": lambda text, pattern: (re.search(pattern, text) or [""])[0],
    "isSorted": lambda items: list(items) == sorted(items),
    "sum": sum,
}


def to_cel(value: Any, schema: Object, root: bool = False) -> Any:
    """Converts a value: escapes field names, parses times, and of the metadata keeps only the names.

    A declared field that is null counts as missing.
    """
    if isinstance(value, dict):
        if root or schema.get(EMBEDDED):
            meta = value.get("metadata") or {}
            value = {**value, "metadata": {name: meta[name] for name in ("name", "generateName") if name in meta}}
        declared = schema.get("properties") or {}
        given = ((key, item) for key, item in value.items() if item is not None or key not in declared)
        return {_escape_name(key, schema): to_cel(item, field_schema(schema, key) or {}) for key, item in given}
    if isinstance(value, list):
        return [to_cel(item, schema.get("items") or {}) for item in value]
    if isinstance(value, str) and schema.get("format") == "date-time":
        return datetime.fromisoformat(value)
    return _typed_number(value, schema.get("type"))


def _typed_number(value: Any, kind: str | None) -> Any:
    """Converts numbers to the schema's type, because CEL does not mix integers and doubles."""
    if isinstance(value, bool) or not isinstance(value, int | float):
        return value
    if kind == "number":
        return float(value)
    return int(value) if kind == "integer" else value


def _escape_name(name: str, schema: Object) -> str:
    if name not in (schema.get("properties") or {}):
        return name
    if name in _KEYWORDS:
        return f"__{name}__"
    for symbol, escape in _ESCAPES:
        name = name.replace(symbol, escape)
    return name
