"""Checks the segments of API paths, so that no ID can change which resource a request reaches."""

import re

MAX_ID_LENGTH = 256
_SEGMENT = re.compile(r"[A-Za-z0-9_~-][A-Za-z0-9._~-]*")


class InvalidPath(ValueError):
    """No request can have this path, so none was sent. Another ValueError may come after the request."""


def is_id(text: str) -> bool:
    """Whether a text that a user may have written can be the ID of a resource."""
    return len(text) <= MAX_ID_LENGTH and _SEGMENT.fullmatch(text) is not None


def segment(text: str) -> str:
    """Returns the text unchanged if it is a valid path segment, and raises InvalidPath otherwise.

    It allows only characters that need no escaping, and no leading dot.
    """
    if not _SEGMENT.fullmatch(text):
        raise InvalidPath(f"{text!r} is not valid in the path of a request")
    return text
