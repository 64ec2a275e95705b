"""Redacts secrets in messages and plans, even where a template or another system repeats them.

It recognizes a secret verbatim, quoted, in base64, in another letter case, and truncated, but not in other encodings.
"""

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

from hooks.common.kube_types.objects import Raw
from hooks.common.text import one_line

REDACTED = "(hidden)"
MIN_SUBSTRING_LENGTH = 4
"""A shorter value is redacted only as a whole word, not in each name and number that contains it."""
FRAGMENT_LENGTH = 12
"""A fragment of a secret with this length is redacted too, because a message may quote only a part."""
MAX_MESSAGE_LENGTH = 16_384
COMMON_WORDS = frozenset(
    ("true", "false", "null", "none", "yes", "no", "on", "off", "0", "1", "default", "enabled", "disabled")
) | {"always", "never", "debug", "info", "warning", "error", "http", "https"}
"""Values that many Secrets have beside their secrets, and that messages need."""

_CREDENTIAL_KEYS = frozenset(("token", "password", "client-key-data", "client-secret", "id-token", "refresh-token"))
_ELLIPSIS = re.compile(r" \.\.\. |\.\.\.|…")
_RANDOM_WORD = re.compile(r"(?<![^\W_])(?=[^\W_]{0,63}\d)[^\W_]{5,64}(?![^\W_])")
"""A word with a digit, such as the password in a URL."""
_OPENING_TOKENS = (yaml.FlowMappingStartToken, yaml.FlowSequenceStartToken)
_CLOSING_TOKENS = (yaml.FlowMappingEndToken, yaml.FlowSequenceEndToken)
_MAX_OPEN_BRACKETS = 200
"""The time for YAML grows with the square of the open brackets."""
_MAX_NESTING = 3
"""How many levels of documents inside of values are read."""


def is_secret(obj: Raw) -> bool:
    return (obj.get("apiVersion"), obj.get("kind")) == ("v1", "Secret")


class _SecretText(NamedTuple):
    text: str | bytes
    kubeconfig: bool = False


class Redactor:
    """Collects the secrets of one pass or plan. It parses them only when a text must be redacted, which is rare."""

    def __init__(self) -> None:
        self._inputs: list[object] = []
        self._parsed_count = 0
        self._public_names: set[str] = set()
        self._seen_texts: set[str] = set()
        self._values: set[str] = set()
        self._fragment_sources: set[str] = set()
        """The values whose parts are secret too, in lower case. The keys in a document are not."""
        self._lock = Lock()  # much work is done in a thread

    def learn(self, obj: object) -> None:
        """Registers a Secret, which can be malformed or in a list. Ignores anything else."""
        self._inputs.append(obj)

    def learn_texts(self, texts: Iterable[str | bytes]) -> None:
        """Registers secret values, or documents with such values."""
        self._inputs += map(_SecretText, texts)

    def learn_kubeconfig(self, text: str) -> None:
        """Registers only the credentials of a kubeconfig, because messages need its names and addresses."""
        if (entry := _SecretText(text, kubeconfig=True)) not in self._inputs:
            self._inputs.append(entry)

    def allow(self, names: Iterable[str]) -> None:
        """Keeps these names in messages, because their readers see them anyway."""
        self._public_names = self._public_names | set(names)

    @property
    def size(self) -> int:
        """Characters of all secrets. The work for a message grows with them."""
        return sum(map(len, _raw_texts(self._inputs)))

    def cache_key(self, text: str) -> bytes:
        """Identifies what `redact_message` would return, at a fraction of its cost."""
        return sha256(json.dumps([text, sorted(self._public_names), *_raw_texts(self._inputs)]).encode()).digest()

    def secrets_in(self, objects: list[Raw]) -> list[str]:
        """Returns the secrets that these objects contain, for a later pass that cannot learn them any more."""
        text = json.dumps(objects)
        with self._lock:
            self._parse_inputs()
            return sorted(value for value in self._values if json.dumps(value)[1:-1] in text)

    def redact_value(self, text: str) -> str:
        """Redacts secrets in the value of a field. A public name is kept where it is only a part of the value."""
        with self._lock:
            self._parse_inputs()
            found = (value for value in self._values if value in text and value not in self._public_names)
            patterns = (_word_pattern(item) if len(item) < MIN_SUBSTRING_LENGTH else re.escape(item) for item in found)
            return REDACTED if text in self._values else _redact_spans(text, list(_find_spans(patterns, text)))

    def redact_message(self, text: str) -> str:
        """Redacts secrets and their fragments. Common words and public names are kept."""
        text = text if len(text) <= MAX_MESSAGE_LENGTH else f"{text[:MAX_MESSAGE_LENGTH]}…"
        with self._lock:
            self._parse_inputs()
            folded, public = _fold_case(text), "\0".join(self._public_names)
            found = (value for value in self._values if len(value) <= len(text) and _fold_case(value) in folded)
            secret = (value for value in found if value.lower() not in COMMON_WORDS and value not in public)
            parts = self._find_fragments(folded, _fold_case(public))
            return _redact_spans(text, [*_find_spans(map(_message_pattern, secret), text), *parts])

    def _find_fragments(self, text: str, public: str) -> Iterator[tuple[int, int]]:
        """Yields the spans of long fragments of secrets, and of short fragments next to an ellipsis."""
        pieces = {text[at : at + FRAGMENT_LENGTH] for at in range(len(text) - FRAGMENT_LENGTH + 1)}
        secret = {
            piece
            for value in self._fragment_sources
            for at in range(len(value) - FRAGMENT_LENGTH + 1)
            if (piece := value[at : at + FRAGMENT_LENGTH]) in pieces
        }
        secret = {piece for piece in secret if piece not in public}
        yield from ((at, at + FRAGMENT_LENGTH) for at in range(len(text)) if text[at : at + FRAGMENT_LENGTH] in secret)
        ellipses = [found.span() for found in _ELLIPSIS.finditer(text)]
        for size in range(2, FRAGMENT_LENGTH) if ellipses else ():
            heads = {value[:size] for value in self._fragment_sources}
            tails = {value[-size:] for value in self._fragment_sources}
            yield from ((at - size, at) for at, _ in ellipses if at >= size and text[at - size : at] in heads)
            yield from ((at, at + size) for _, at in ellipses if text[at : at + size] in tails)

    def _parse_inputs(self) -> None:
        while self._parsed_count < len(self._inputs):
            texts = _raw_texts(entry := self._inputs[self._parsed_count])
            if isinstance(entry, _SecretText) and entry.kubeconfig:
                texts = (value for key, value in _yaml_scalars(next(texts)) if key in _CREDENTIAL_KEYS)
            for text in texts:
                self._add(text, _MAX_NESTING)
                self._add(_decode_base64(text), _MAX_NESTING)
            self._parsed_count += 1

    def _add(self, text: str, levels: int) -> None:
        if text in self._seen_texts or not text.strip():
            return
        self._seen_texts.add(text)
        scalars = _yaml_scalars(text) if levels and ":" in text else []
        long_lines = (line for line in text.splitlines() if len(line.strip()) >= MIN_SUBSTRING_LENGTH)
        lines = [line for line in long_lines if not line.endswith(":")]
        forms = _spellings(text)
        self._values.update(forms, *(_spellings(line) for line in lines if line != text))
        for _, value in scalars:
            self._add(value, levels - 1)
        # A password can have ": ".
        if not any(key for key, _ in scalars) or (levels < _MAX_NESTING and len(lines) == 1):
            self._fragment_sources.update(map(_fold_case, forms))
            self._values.update(word for word in _RANDOM_WORD.findall(text) if not word.isdecimal())
            self._values.update(filter(None, (line.partition("=")[2].strip(" \"'=") for line in lines)))


def _raw_texts(entry: object) -> Iterator[str]:
    """Yields the texts in a registered input, without parsing them."""
    if isinstance(entry, _SecretText):
        yield entry.text if isinstance(entry.text, str) else entry.text.decode(errors="replace")
    elif isinstance(entry, list):
        yield from (text for item in entry for text in _raw_texts(item))
    elif isinstance(entry, dict) and is_secret(entry):
        for field in ("data", "stringData"):
            values = entry[field].values() if isinstance(entry.get(field), dict) else ()
            yield from (str(value or "") for value in values)


def _decode_base64(text: str) -> str:
    """Returns the decoded text, or an empty text if the input is not base64."""
    try:
        return b64decode("".join(text.split()), validate=True).decode()
    except ValueError:
        return ""


def _yaml_scalars(text: str) -> list[tuple[str, str]]:
    """Returns the values in a YAML or JSON document, each after the last key before it."""
    found, key, previous, brackets = [], "", None, 0
    with suppress(yaml.YAMLError, ValueError):
        for token in yaml.scan(text, yaml.CSafeLoader):
            if isinstance(token, yaml.ScalarToken) and isinstance(previous, yaml.KeyToken):
                key = token.value
            elif isinstance(token, yaml.ScalarToken):
                found.append((key, token.value))
            brackets += isinstance(token, _OPENING_TOKENS) - isinstance(token, _CLOSING_TOKENS)
            previous = token
            if brackets > _MAX_OPEN_BRACKETS:
                break
        else:
            return found
    return found + [("", line.partition(":")[2].strip(" \"'")) for line in text.splitlines()]


def _spellings(text: str) -> set[str]:
    """Returns the ways in which templates, Go and Python write a value."""
    value, data = text.strip(), text.encode(errors="replace")
    forms = {value, b64encode(data).decode()}
    if not (value.isascii() and value.isalnum()):
        quoted = json.dumps(value, ensure_ascii=False)[1:-1]
        in_go = re.sub("[<>&]", lambda found: f"\\u{ord(found[0]):04x}", quoted)
        forms |= {quoted, in_go, repr(value)[1:-1], value.replace("'", "''"), quote(data.strip(), safe="")}
        forms |= {json.dumps(form)[1:-1] for form in (text, quoted)}
        forms |= {one_line(form, len(form)) for form in forms}
    elif re.fullmatch(r"[1-9]\d{6,18}", value):  # Helm reads numbers as floats
        forms.add(re.sub(r"\.?0*e", "e", f"{int(value):.{len(value) - 1}e}"))
    elif re.fullmatch(r"0[0-7]{4,20}", value):
        forms |= _spellings(str(int(value, 8)))
    return forms - {""}


def _message_pattern(value: str) -> str:
    """Returns the pattern of a value. The more it is like a word of the message itself, the less it matches."""
    exact = re.escape(value)
    if len(value) < MIN_SUBSTRING_LENGTH:
        word = _word_pattern(value)
        return rf"""(?<=["'`]){exact}(?=\\*["'`])|(?<=Value:){word}|(?<=value: ){word}"""
    if len(value) < FRAGMENT_LENGTH and value.isalpha():
        return rf"(?<![^\W\d_])(?:{exact}|{re.escape(value.upper())})(?![^\W\d_])"
    return f"(?i:{exact})"


def _word_pattern(value: str) -> str:
    return rf"(?<![\w.]){re.escape(value)}(?!\.?\w)"


def _fold_case(text: str) -> str:
    """Returns the text in lower case, with each character in its place."""
    return text.replace("\u0130", "i").lower()


def _find_spans(patterns: Iterable[str], text: str) -> Iterator[tuple[int, int]]:
    return (found.span() for pattern in patterns for found in re.finditer(pattern, text))


def _redact_spans(text: str, spans: list[tuple[int, int]]) -> str:
    """Replaces these parts of the text, which can overlap."""
    parts: list[str] = []
    position = 0
    for start, end in sorted(spans):
        if start > position or not parts:
            parts += [text[position:start], REDACTED]
        position = max(position, end)
    return "".join([*parts, text[position:]])
