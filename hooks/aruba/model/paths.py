"""Checks the segments of API paths, so that no ID can change which resource a request reaches (cases 9)."""

from __future__ import annotations

import re

_SEGMENT = re.compile(r"[A-Za-z0-9_~-][A-Za-z0-9._~-]*")


def segment(text: str) -> str:
    """Returns the text unchanged if it is a valid path segment, and raises ValueError otherwise.

    It allows only characters that need no escaping, and no leading dot.
    """
    if not _SEGMENT.fullmatch(text):
        raise ValueError(f"{text!r} is not valid in the path of a request")
    return text
