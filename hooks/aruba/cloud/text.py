"""Extracts the readable text of HTML pages, which gateways send as errors."""

from __future__ import annotations

import re
from html import unescape

from hooks.meta.text import LIMIT

_HIDDEN = re.compile(r"<(script|style)\b[^<>]*>.*?</\1\s*>", re.IGNORECASE | re.DOTALL)
_TAG = re.compile(r"<[^<>]*>")
_READ = 16 * LIMIT


def readable(page: str) -> str:
    text = _TAG.sub(" ", _HIDDEN.sub(" ", page[:_READ]))
    try:
        return unescape(text)
    except ValueError:  # a character reference with thousands of digits
        return text
