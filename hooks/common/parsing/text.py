"""Turns the bytes of a file into text, whatever the locale is."""

import re

from hooks.common.parsing.errors import InvalidFileError, ParseFault

BOM = "\ufeff"
NOT_UTF8 = re.compile("[\ud800-\udfff]")
"""What `decode_text` makes of a byte that is no UTF-8."""
WRONG_ENCODING = "the file is not encoded in UTF-8: save it as UTF-8"

_WIDE_ENCODINGS = {
    "utf-32-le": re.compile(rb"\xff\xfe\0\0|[\t-~]\0\0\0"),
    "utf-32-be": re.compile(rb"\0\0\xfe\xff|\0\0\0[\t-~]"),
    "utf-16-le": re.compile(rb"\xff\xfe|[\t-~]\0[\t-~]\0"),
    "utf-16-be": re.compile(rb"\xfe\xff|\0[\t-~]\0[\t-~]"),
}
"""How a file begins in each encoding, with a byte order mark or without."""
_LEADING_BOMS = re.compile(f"(?<![^\n]){BOM}+")
"""Byte order marks at the start of a line: files that were concatenated have one before each part."""


def decode_text(content: bytes | str) -> str:
    """Decodes UTF-8, UTF-16 or UTF-32. An invalid byte becomes a surrogate. Line ends and byte order marks are kept."""
    if isinstance(content, str):
        return content
    wide = _decode_wide(content)
    return content.decode(errors="surrogateescape") if wide is None else wide


def as_utf8(content: bytes) -> bytes:
    """Converts UTF-16 and UTF-32 for a program that reads only UTF-8. All other content stays as it is."""
    wide = _decode_wide(content)
    return content if wide is None else wide.removeprefix(BOM).encode()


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


def _decode_wide(content: bytes) -> str | None:
    encoding = next((name for name, start in _WIDE_ENCODINGS.items() if start.match(content)), None)
    try:
        return content.decode(encoding) if encoding else None
    except UnicodeDecodeError:
        return None
