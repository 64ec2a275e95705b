"""Turns the bytes of a file into text, whatever the locale is."""

import codecs
import json
import re
from typing import Any

from hooks.common.parsing.errors import InvalidFileError, ParseFault

BOM = "\ufeff"
NOT_UTF8 = re.compile("[\ud800-\udfff]")
"""What `decode_text` makes of an invalid byte."""
WRONG_ENCODING = "the file is not encoded in UTF-8: save it as UTF-8"

_LEADING_BOMS = re.compile(f"(?<![^\n]){BOM}+")
"""Byte order marks at the start of a line: files that were concatenated have one before each part."""


def _escape_bytes(error: Any) -> tuple[str, int]:
    """Does what `surrogateescape` does, also for the bytes below 128 that can be invalid in UTF-16."""
    return "".join(chr(0xDC80 | byte) for byte in error.object[error.start : error.end]), error.end


codecs.register_error("escape_bytes", _escape_bytes)


def decode_text(content: bytes | str) -> str:
    """Decodes a text file in UTF-8, UTF-16 or UTF-32, without its byte order mark. Invalid bytes become surrogates."""
    return content if isinstance(content, str) else content.decode(json.detect_encoding(content), "escape_bytes")


def as_utf8(content: bytes) -> bytes:
    """Converts a text file for a program that reads only UTF-8."""
    return decode_text(content).encode(errors="surrogateescape")


def normalize_text(content: bytes | str) -> str:
    """Decodes the content, removes byte order marks, and converts line ends to those of Unix."""
    text = decode_text(content).replace("\r\n", "\n").replace("\r", "\n")
    return _LEADING_BOMS.sub("", text) if BOM in text else text


def normalize_bytes(content: bytes) -> bytes:
    """Returns the result of `normalize_text` as valid UTF-8, which every other program reads alike."""
    return NOT_UTF8.sub("\ufffd", normalize_text(content)).encode()


def read_text(name: str, content: bytes | str) -> str:
    """Returns the result of `normalize_text`. Raises `InvalidFileError` for a binary or wrongly encoded file."""
    text = normalize_text(content)
    if fault := find_nul(text) or find_bad_encoding(text):
        raise InvalidFileError(f"{name}, line {fault.line}: {fault.text}")
    return text


def read_token(name: str, content: bytes | str) -> str:
    """Reads a key or a token, without what is invisible around it."""
    return strip_invisible(read_text(name, content))


def strip_invisible(text: str) -> str:
    return text.replace(BOM, "").strip()


def read_pem(content: bytes | str) -> str:
    """Returns keys or certificates as ASCII, which the module ssl needs. Only comments can have other characters."""
    return normalize_text(content).encode("ascii", "ignore").decode()


def find_nul(text: str) -> ParseFault | None:
    if (at := text.find("\0")) < 0:
        return None
    cause = "the file contains a NUL character, so it is binary or partly UTF-16: save it as UTF-8"
    return ParseFault(cause, text.count("\n", 0, at) + 1)


def find_bad_encoding(text: str) -> ParseFault | None:
    match = None if text.isascii() else NOT_UTF8.search(text)
    return ParseFault(WRONG_ENCODING, text.count("\n", 0, match.start()) + 1) if match else None
