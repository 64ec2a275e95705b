"""Keeps secrets out of messages and plans, also where a template or another system repeats them.

It knows a secret as it is, in quotes, in base64, in another letter case, and cut off. It cannot know other changes.
"""

from __future__ import annotations

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator
from contextlib import suppress
from hashlib import sha256
from threading import Lock
from typing import NamedTuple
from urllib.parse import quote

import yaml

from hooks.meta.objects import Raw
from hooks.meta.text import one_line

HIDDEN = "(hidden)"
SHORT = 4
"""A shorter value is not hidden in each name and number that contains it."""
PIECE = 12
"""So many characters of a value are hidden in a message, which may quote only a part."""
LONGEST = 16_384
"""Characters of a message that are kept."""
ORDINARY = frozenset(
    ("true", "false", "null", "none", "yes", "no", "on", "off", "0", "1", "default", "enabled", "disabled")
) | {"always", "never", "debug", "info", "warning", "error", "http", "https"}
"""Values that many Secrets have beside their secrets, and that messages need."""

_CREDENTIALS = frozenset(("token", "password", "client-key-data", "client-secret", "id-token", "refresh-token"))
_CUT = re.compile(r" \.\.\. |\.\.\.|…")
_RANDOM = re.compile(r"(?<![^\W_])(?=[^\W_]{0,63}\d)[^\W_]{5,64}(?![^\W_])")
"""A word with a digit, such as the password in a URL."""
_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_OPEN = (yaml.FlowMappingStartToken, yaml.FlowSequenceStartToken)
_CLOSE = (yaml.FlowMappingEndToken, yaml.FlowSequenceEndToken)
_BRACKETS = 200
"""The time for YAML grows with the square of the open brackets."""
_DOCUMENTS = 3
"""How many levels of documents inside of values are read."""


def is_secret(obj: Raw) -> bool:
    return (obj.get("apiVersion"), obj.get("kind")) == ("v1", "Secret")


class _Secret(NamedTuple):
    text: str | bytes
    kubeconfig: bool = False


class Hider:
    """Learns the secrets of one pass or plan. It only notes them until a text needs it, which at rest none does."""

    def __init__(self) -> None:
        self._notes: list[object] = []
        self._done = 0
        self._public: set[str] = set()
        self._learned: set[str] = set()
        self._values: set[str] = set()
        self._cuttable: set[str] = set()
        """The values whose parts are secret too, in lower case. The keys in a document are not."""
        self._reading = Lock()  # much work is done in a thread

    def learn(self, obj: object) -> None:
        """Notes a Secret, which can be malformed or in a list. Ignores anything else."""
        self._notes.append(obj)

    def learn_texts(self, texts: Iterable[str | bytes]) -> None:
        """Notes secret values, or documents with such values."""
        self._notes += map(_Secret, texts)

    def learn_kubeconfig(self, text: str) -> None:
        """Notes its credentials. Messages need its names and addresses."""
        if (note := _Secret(text, kubeconfig=True)) not in self._notes:
            self._notes.append(note)

    def allow(self, names: Iterable[str]) -> None:
        """Keeps these names in messages, because their readers see them anyway."""
        self._public = self._public | set(names)

    @property
    def size(self) -> int:
        """Characters of all secrets. The work for a message grows with them."""
        return sum(map(len, _texts(self._notes)))

    def digest(self, text: str) -> bytes:
        """Identifies what `message` would return, at a small part of its cost."""
        return sha256(json.dumps([text, sorted(self._public), *_texts(self._notes)]).encode()).digest()

    def among(self, objects: list[Raw]) -> list[str]:
        """Returns the secrets that these objects contain, for a later pass that cannot learn them any more."""
        text = json.dumps(objects)
        with self._reading:
            self._read()
            return sorted(one for one in self._values if json.dumps(one)[1:-1] in text)

    def value(self, text: str) -> str:
        """Hides secrets in the value of a field."""
        with self._reading:
            self._read()
            patterns = (_word(one) if len(one) < SHORT else re.escape(one) for one in self._values if one in text)
            return HIDDEN if text in self._values else _covered(text, list(_places(patterns, text)))

    def message(self, text: str) -> str:
        """Hides secrets and parts of them. Ordinary words and public names stay."""
        text = text if len(text) <= LONGEST else f"{text[:LONGEST]}…"
        with self._reading:
            self._read()
            folded, public = _folded(text), "\0".join(self._public)
            found = (one for one in self._values if len(one) <= len(text) and _folded(one) in folded)
            secret = (one for one in found if one.lower() not in ORDINARY and one not in public)
            parts = self._parts(folded, _folded(public))
            return _covered(text, [*_places(map(_in_message, secret), text), *parts])

    def _parts(self, text: str, public: str) -> Iterator[tuple[int, int]]:
        """Finds long parts of values, and short ones beside a mark of shortening."""
        pieces = {text[at : at + PIECE] for at in range(len(text) - PIECE + 1)}
        known = {
            piece
            for one in self._cuttable
            for at in range(len(one) - PIECE + 1)
            if (piece := one[at : at + PIECE]) in pieces
        }
        known = {piece for piece in known if piece not in public}
        yield from ((at, at + PIECE) for at in range(len(text)) if text[at : at + PIECE] in known)
        cuts = [found.span() for found in _CUT.finditer(text)]
        for size in range(2, PIECE) if cuts else ():
            heads, tails = {one[:size] for one in self._cuttable}, {one[-size:] for one in self._cuttable}
            yield from ((at - size, at) for at, _ in cuts if at >= size and text[at - size : at] in heads)
            yield from ((at, at + size) for _, at in cuts if text[at : at + size] in tails)

    def _read(self) -> None:
        """Turns the notes into values."""
        while self._done < len(self._notes):
            texts = _texts(note := self._notes[self._done])
            if isinstance(note, _Secret) and note.kubeconfig:
                texts = (value for key, value in _scalars(next(texts)) if key in _CREDENTIALS)
            for text in texts:
                self._add(text, _DOCUMENTS)
                self._add(_decoded(text), _DOCUMENTS)
            self._done += 1

    def _add(self, text: str, levels: int) -> None:
        if text in self._learned or not text.strip():
            return
        self._learned.add(text)
        scalars = _scalars(text) if levels and ":" in text else []
        lines = [line for line in text.splitlines() if len(line.strip()) >= SHORT and not line.endswith(":")]
        forms = _forms(text)
        self._values.update(forms, *(_forms(line) for line in lines if line != text))
        for _, value in scalars:
            self._add(value, levels - 1)
        if not any(key for key, _ in scalars) or (levels < _DOCUMENTS and len(lines) == 1):  # a password can have ": "
            self._cuttable.update(map(_folded, forms))
            self._values.update(word for word in _RANDOM.findall(text) if not word.isdecimal())
            self._values.update(filter(None, (line.partition("=")[2].strip(" \"'=") for line in lines)))


def _texts(note: object) -> Iterator[str]:
    """Yields the texts in a note, without parsing any."""
    if isinstance(note, _Secret):
        yield note.text if isinstance(note.text, str) else note.text.decode(errors="replace")
    elif isinstance(note, list):
        yield from (text for one in note for text in _texts(one))
    elif isinstance(note, dict) and is_secret(note):
        for field in ("data", "stringData"):
            values = note[field].values() if isinstance(note.get(field), dict) else ()
            yield from (str(value or "") for value in values)


def _decoded(text: str) -> str:
    """Returns the text that this one is in base64; an empty one if there is none."""
    try:
        return b64decode("".join(text.split()), validate=True).decode()
    except ValueError:
        return ""


def _scalars(text: str) -> list[tuple[str, str]]:
    """Returns the values in a YAML or JSON document, each after the last key before it."""
    found, key, previous, brackets = [], "", None, 0
    with suppress(yaml.YAMLError, ValueError):
        for token in yaml.scan(text, _LOADER):
            if isinstance(token, yaml.ScalarToken) and isinstance(previous, yaml.KeyToken):
                key = token.value
            elif isinstance(token, yaml.ScalarToken):
                found.append((key, token.value))
            previous, brackets = token, brackets + isinstance(token, _OPEN) - isinstance(token, _CLOSE)
            if brackets > _BRACKETS:
                break
        else:
            return found
    return found + [("", line.partition(":")[2].strip(" \"'")) for line in text.splitlines()]


def _forms(text: str) -> set[str]:
    """Returns the ways in which templates, Go and Python write a value."""
    value, data = text.strip(), text.encode(errors="replace")
    forms = {value, b64encode(data).decode()}
    if not (value.isascii() and value.isalnum()):
        quoted = json.dumps(value, ensure_ascii=False)[1:-1]
        in_go = re.sub("[<>&]", lambda found: f"\\u{ord(found[0]):04x}", quoted)
        forms |= {quoted, in_go, repr(value)[1:-1], value.replace("'", "''"), quote(data.strip(), safe="")}
        forms |= {json.dumps(one)[1:-1] for one in (text, quoted)}
        forms |= {one_line(one, len(one)) for one in forms}
    elif re.fullmatch(r"[1-9]\d{6,18}", value):  # Helm reads numbers as floats
        forms.add(re.sub(r"\.?0*e", "e", f"{int(value):.{len(value) - 1}e}"))
    elif re.fullmatch(r"0[0-7]{4,20}", value):
        forms |= _forms(str(int(value, 8)))
    return forms - {""}


def _in_message(value: str) -> str:
    """Returns the pattern of a value. The more it is like a word of the message itself, the less it matches."""
    exact = re.escape(value)
    if len(value) < SHORT:
        return rf"""(?<=["'`]){exact}(?=\\*["'`])|(?<=Value:){_word(value)}|(?<=value: ){_word(value)}"""
    if len(value) < PIECE and value.isalpha():
        return rf"(?<![^\W\d_])(?:{exact}|{re.escape(value.upper())})(?![^\W\d_])"
    return f"(?i:{exact})"


def _word(value: str) -> str:
    return rf"(?<![\w.]){re.escape(value)}(?!\.?\w)"


def _folded(text: str) -> str:
    """Returns the text in lower case, with each character in its place."""
    return text.replace("\u0130", "i").lower()


def _places(patterns: Iterable[str], text: str) -> Iterator[tuple[int, int]]:
    return (found.span() for pattern in patterns for found in re.finditer(pattern, text))


def _covered(text: str, places: list[tuple[int, int]]) -> str:
    """Replaces these parts of the text, which can overlap."""
    parts: list[str] = []
    done = 0
    for start, end in sorted(places):
        if start > done or not parts:
            parts += [text[done:start], HIDDEN]
        done = max(done, end)
    return "".join([*parts, text[done:]])
