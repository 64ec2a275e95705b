"""Hides the confidential values in the bodies of requests and responses, and in the cloud's errors.

A response can contain a secret that the operator does not know, in a member that it has never seen. So text is hidden
unless the name of its member or its form shows that it is public. Names of members, numbers and flags stay visible.
"""

import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from functools import lru_cache
from typing import Any

HIDDEN = "(hidden)"
MIN_QUOTE_LENGTH = 12
"""Number of consecutive characters of a confidential value that count as a quotation."""
MAX_DEPTH = 20

_PUBLIC_WORDS = frozenset(
    """
    action address algorithm category center cidr city code country cron description direction dns encryption family
    flavor fqdn gateway group hash id ids image instance ip kind label location message mode name period pfs phase plan
    port protocol provider ranges reason reasons recurrency region role site size state status subnet tags type typology
    username verb version zone
    """.split()
)
"""The last words of the names of members whose text is public, such as `period` for `billingPeriod`."""
_PUBLIC_VALUES = frozenset({"location", "target", "version"})
"""The last words of the members whose `value` is public. Elsewhere, a `value` can be a key."""
_ERROR_WORDS = frozenset({"detail", "details", "error", "errors", "field", "messages", "msg", "text", "title"})
"""Further last words that are public in an error."""
_CONFIDENTIAL_NAME = re.compile(r"passw|pwd|passphrase|secret|token|credential|kubeconfig|userdata|privatekey")
_WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+")
_PUBLIC_FORM = re.compile(
    r"""
      \d{1,3}(\.\d{1,3}){3}(/\d{1,2})?           # an IPv4 address or network
    | \d{4}-\d\d-\d\d(T[\d:.]+(Z|[+-][\d:]+)?)?  # a time
    | /projects(/[\w.~-]+)*/?                    # a path of the API
    """,
    re.VERBOSE,
)
_SENTENCE = re.compile(r"[^\s=]{1,40}( [^\s=]{1,40})+")
"""Matches a line of several words. An encoded value, a key or a file does not look like this."""

Path = tuple[str, ...]


def mask(value: Any, secrets: Iterable[str] = (), *, is_error: bool = False) -> Any:
    """Returns a JSON value with `HIDDEN` in place of all text that may be confidential or that quotes one of `secrets`.

    An error keeps its sentences under any name, because its format may be unknown too.
    """
    return _mask(value, (), tuple(secrets), is_error)


def _mask(value: Any, path: Path, secrets: tuple[str, ...], is_error: bool) -> Any:
    if len(path) > MAX_DEPTH:
        return HIDDEN
    if isinstance(value, Mapping):
        return {
            HIDDEN if quotes(name, secrets) else name: _mask(member, (*path, name), secrets, is_error)
            for name, member in value.items()
        }
    if isinstance(value, list):
        return [_mask(item, (*path, ""), secrets, is_error) for item in value]
    if value is None or isinstance(value, bool) or value == "":
        return value
    names = tuple(name for name in path if name)
    is_public = _is_public(names, value) or (is_error and _explains_error(names, value))
    return value if is_public and not quotes(str(value), secrets) else HIDDEN


def _is_public(names: Path, value: Any) -> bool:
    if any(map(_is_confidential, names)):
        return False
    if not isinstance(value, str) or _PUBLIC_FORM.fullmatch(value):
        return True
    words = [_last_word(name) for name in ("", "", *names)]
    return words[-2] in _PUBLIC_VALUES if words[-1] == "value" else words[-1] in _PUBLIC_WORDS


def _explains_error(names: Path, value: Any) -> bool:
    """Whether the value is a part of an error's text. Directly below `errors`, a name is that of a faulty field."""
    words = [_last_word(name) for name in ("", "", *names)]
    is_sentence = _SENTENCE.fullmatch(str(value)) is not None
    if not names or (words[-2] == "errors" and is_sentence):
        return True
    return not any(map(_is_confidential, names)) and (is_sentence or words[-1] in _ERROR_WORDS)


@lru_cache(maxsize=1024)
def _last_word(name: str) -> str:
    return "".join(_WORD.findall(name)[-1:]).lower()


@lru_cache(maxsize=1024)
def _is_confidential(name: str) -> bool:
    return _CONFIDENTIAL_NAME.search(re.sub("[^a-z]", "", name.lower())) is not None


def confidential_values(body: Any) -> list[str]:
    """Returns the confidential values of a request, each in the forms in which a response may quote it."""
    return [form for text in _find_confidential(body, is_confidential=False) for form in _encodings(text)]


def _find_confidential(value: Any, *, is_confidential: bool) -> Iterator[str]:
    if isinstance(value, Mapping):
        for name, member in value.items():
            yield from _find_confidential(member, is_confidential=is_confidential or _is_confidential(name))
    elif isinstance(value, list):
        for item in value:
            yield from _find_confidential(item, is_confidential=is_confidential)
    elif is_confidential and isinstance(value, str):
        yield value


def _encodings(text: str) -> Iterator[str]:
    """Yields the text as it was sent, and also encoded and decoded, because most values are sent in Base64."""
    yield text
    yield b64encode(text.encode(errors="replace")).decode()
    with suppress(ValueError):
        yield b64decode(text, validate=True).decode(errors="replace")


def quotes(text: str, secrets: Iterable[str]) -> bool:
    """Whether the text contains one of the secrets, or a part of one. White space may differ."""
    line = _join_lines(text)
    for secret in secrets:
        joined = _join_lines(secret)
        length = min(MIN_QUOTE_LENGTH, len(joined))
        if joined and any(line[start : start + length] in joined for start in range(len(line) - length + 1)):
            return True
    return False


def _join_lines(text: str) -> str:
    return " ".join(text.split())
