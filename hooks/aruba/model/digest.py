"""The digest of values, as a status stores it."""

import hashlib
import json
from typing import Any

_CANONICAL_JSON = json.JSONEncoder(sort_keys=True, default=lambda value: sorted(map(str, value)))


def digest(values: Any) -> str:
    """Returns a short digest of values, the same in every process and replica."""
    text = _CANONICAL_JSON.encode(values)
    return hashlib.sha256(text.encode()).hexdigest()[:12]
