"""Digests as SAP's operator computes them, from JSON as Go writes it. Users pin them, and statuses store them."""

import hashlib
import json
from decimal import Decimal
from typing import Any


class GoStruct(dict[str, Any]):
    """An object whose keys keep their order. Those of any other object are sorted."""


def go_digest(*values: Any) -> str:
    """Returns the digest of JSON values."""
    text = _encode(values)
    for char in "<>&\u2028\u2029":
        text = text.replace(char, f"\\u{ord(char):04x}")
    return checksum(text.encode(errors="replace"))


def checksum(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def _encode(value: Any) -> str:
    if isinstance(value, dict):
        names = value if isinstance(value, GoStruct) else sorted(value)
        return "{" + ",".join(f"{_encode(name)}:{_encode(value[name])}" for name in names) + "}"
    if isinstance(value, list | tuple):
        return f"[{','.join(map(_encode, value))}]"
    if isinstance(value, float):
        return format(Decimal(repr(value)).normalize(), "f" if not value or 1e-6 <= abs(value) < 1e21 else "e")
    return json.dumps(value, ensure_ascii=False)
