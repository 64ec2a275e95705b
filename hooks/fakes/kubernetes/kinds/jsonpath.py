"""Evaluates the JSONPath of printer columns."""

import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any

_ESCAPED_FIELD = re.compile(r"\.((?:[\w/-]*\\\.)+[\w/-]*)")
"""Kubernetes writes a dot in a field's name after a backslash, where the standard quotes the name."""


@lru_cache(256)
def compile_path(text: str) -> Callable[[Any], list[Any]]:
    """Returns a function that finds all values at the path. Raises ValueError for invalid syntax."""
    import jsonpath  # noqa: PLC0415 - the command `check` imports this module, and prints no columns

    path = text.strip().removeprefix("{").removesuffix("}").removeprefix("$")
    path = _ESCAPED_FIELD.sub(lambda field: "['" + field[1].replace("\\", "") + "']", path)
    try:
        return jsonpath.compile(f"${path}").findall
    except jsonpath.JSONPathError as error:
        raise ValueError(f"unrecognized JSONPath: {text}") from error
