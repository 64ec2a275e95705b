from __future__ import annotations

from typing import Any


def nulls_in(body: Any) -> list[Any]:
    if isinstance(body, dict | list):
        return [null for value in (body.values() if isinstance(body, dict) else body) for null in nulls_in(value)]
    return [body] if body is None else []
