"""Extracts the readable text of HTML pages, which gateways send as errors."""

from __future__ import annotations

import re
from html import unescape

from hooks.common.text import MAX_LINE_LENGTH

_SCRIPT_OR_STYLE = re.compile(r"<(script|style)\b[^<>]*>.*?</\1\s*>", re.IGNORECASE | re.DOTALL)
_TAG = re.compile(r"<[^<>]*>")
_MAX_HTML_LENGTH = 16 * MAX_LINE_LENGTH


def html_to_text(page: str) -> str:
    text = _TAG.sub(" ", _SCRIPT_OR_STYLE.sub(" ", page[:_MAX_HTML_LENGTH]))
    try:
        return unescape(text)
    except ValueError:  # a character reference with thousands of digits
        return text
