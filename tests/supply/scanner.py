"""Finds texts that look like a real secret, with a table of patterns.

The library detect-secrets needs half a minute for this repository and does not know Vault's tokens.
"""

from __future__ import annotations

import itertools
import math
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from types import MappingProxyType

WORDS = (
    r"(?:secret|token|passwo?r?d|credential|"
    r"api[-_ ]?key|access[-_ ]?key|private[-_ ]?key|client[-_ ]?id|role[-_ ]?id)"
)
"""Each alternative begins with a letter instead of a group, which makes the search much faster."""
WORDS_IN_BYTES = re.compile(WORDS.encode())

SHAPES = MappingProxyType(
    {
        "private key": re.compile(r"-----BEGIN (?:[A-Z0-9]+ )*PRIVATE KEY(?: BLOCK)?-----"),
        "JSON web token": re.compile(r"\beyJ[\w-]{8,}\.eyJ[\w-]{8,}\.[\w-]{8,}"),
        "AWS access key": re.compile(r"\b(?:AKIA|ASIA|AROA)[A-Z0-9]{16}\b"),
        "Vault token": re.compile(r"\b(?:hv[sbr]\.[\w-]{20,}|[sbr]\.(?=\w*\d)(?=\w*[A-Z])[A-Za-z0-9]{24,}\b)"),
        "token of a code host": re.compile(
            r"\b(?:gh[pousr]_\w{36,}|github_pat_\w{30,}|glpat-[\w-]{20,}|xox[abps]-[\w-]{10,})"
        ),
        "password in a URL": re.compile(r"\b[a-z][a-z0-9+]*://[^\s/:@'\"{}<>$]+:(?P<value>[^\s/:@'\"{}<>$]{3,})@"),
    }
)
"""Patterns that are always secrets. `value` is the secret part of a match, if it is not all of it."""

NAMED = re.compile(
    WORDS
    + r"""[\w.\-]*["'`\])]*(?:[ \t]*(?:=>|[:=]+|,?\s*["']?value["']?\s*[:=])[ \t]*|[ \t]+)["'`(]*"""
    + r"(?P<value>[A-Za-z0-9+/=_.\-]{16,})",
    re.IGNORECASE,
)
"""A long value after a word for a secret: `client-secret: …`, `TOKEN=…`, `--role-id …`, `name: …, value: …`."""

UUID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\Z", re.IGNORECASE)
HEX = re.compile(r"(?:0x)?[0-9a-f]{16,}\Z", re.IGNORECASE)
LETTERS_AND_DIGITS = re.compile(r"(?=.*[0-9])(?=.*[A-Za-z])[A-Za-z0-9+/=_-]+\Z")


MADE_UP = re.compile(
    r"^\(hidden\)$|example|canary|made[-_]?up|dummy|fake|placeholder|changeme|not[-_]?(?:a[-_]?)?(?:real|secret)",
    re.IGNORECASE,
)
"""Values that say that they are invented. Tests with planted secrets use such values."""


@dataclass(frozen=True)
class Finding:
    """Where the value is, and what it looks like. Reports show only its first characters."""

    file: str
    line: int
    shape: str
    value: str

    def __str__(self) -> str:
        return f"{self.file}:{self.line}: looks like a {self.shape}: {self.value[:6]}… ({len(self.value)} characters)"


def scan(file: str, text: str) -> Iterator[Finding]:
    """Yields everything that looks like a secret, each value once."""
    seen: set[str] = set()
    for shape, value, start in _values(text):
        if value not in seen and not MADE_UP.search(value):
            seen.add(value)
            yield Finding(file, text.count("\n", 0, start) + 1, shape, value)


def _values(text: str) -> Iterator[tuple[str, str, int]]:
    for shape, pattern in SHAPES.items():
        for match in pattern.finditer(text):
            yield shape, match.groupdict().get("value") or match.group(), match.start()
    for match in _named_matches(text):
        value = match.group("value").strip(".=")
        if random_looking(value):
            yield "secret by its name", value, match.start("value")


def _named_matches(text: str) -> Iterator[re.Match[str]]:
    """Yields the matches of `NAMED`. It looks for the words first, since a search that ignores case is slow."""
    lowercase = text.encode("ascii", errors="replace").lower()  # one byte for each character
    for word in WORDS_IN_BYTES.finditer(lowercase):
        if match := NAMED.match(text, word.start()):
            yield match


def random_looking(value: str) -> bool:
    """Checks whether a value looks random. Identifiers, words and paths repeat letters and have few digits."""
    if UUID.match(value):
        return entropy(value) > 2.5
    if HEX.match(value):
        return entropy(value) > 3.0
    if not LETTERS_AND_DIGITS.match(value):
        return False
    kinds = ["d" if letter.isdigit() else "u" if letter.isupper() else "l" for letter in value if letter.isalnum()]
    changes = sum(one != other for one, other in itertools.pairwise(kinds))  # between digit, upper and lower case
    return entropy(value) > 3.5 and changes >= len(kinds) / 4


def entropy(value: str) -> float:
    """Returns the entropy in bits per character: up to 4 for hex, up to 6 for base64, about 3 for English."""
    return -sum(count / len(value) * math.log2(count / len(value)) for count in Counter(value).values())
