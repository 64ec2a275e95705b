"""Cleans text from other systems for conditions, Events and log lines."""

import re
import unicodedata
from collections.abc import Iterable, Sequence

MAX_LISTED = 5
"""How many items a message lists."""
MAX_LINE_LENGTH = 1024

_ESCAPES = re.compile(r"\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)?")
_NAME = re.compile(r"[\w-]+[./]\w")
_SCAN_FACTOR = 16


def one_line(text: str, limit: int = MAX_LINE_LENGTH) -> str:
    """Returns at most `limit` characters without escape sequences, control characters and repeated spaces."""
    head = text[: _SCAN_FACTOR * limit]
    if not head.isprintable():
        head = "".join(map(_to_printable, _ESCAPES.sub("", head)))
    line = " ".join(head.split())
    return line if len(line) <= limit else line[: limit - 1].rstrip() + "…"


def printable(text: str) -> str:
    """Returns the lines without escape sequences and control characters."""
    return "".join(map(_to_printable, _ESCAPES.sub("", text).replace("\r", "")))


def _to_printable(char: str) -> str:
    """Replaces a control character by a space and removes invisible format characters."""
    if char.isspace():
        return char
    category = unicodedata.category(char)
    return " " if category == "Cc" else "" if category[0] == "C" else char


def redact(text: str, secrets: Iterable[str]) -> str:
    """Replaces these secrets in the text: a server may repeat them in its response."""
    for secret in secrets:
        if secret:
            text = text.replace(secret, "***")
    return text


def list_first(items: Sequence[str]) -> str:
    """Returns the first items as a list in a text, and says whether there are more."""
    return ", ".join(items[:MAX_LISTED]) + (", and more" if len(items) > MAX_LISTED else "")


def capitalize(text: str) -> str:
    """Returns the text with a capital first letter, unless it begins with the name of a field or file."""
    return text if _NAME.match(text) else text[:1].upper() + text[1:]
