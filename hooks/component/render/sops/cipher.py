"""Decrypts the values of one SOPS document, and checks the MAC over them."""

from __future__ import annotations

import hashlib
import hmac
import re
from base64 import b64decode
from collections.abc import Iterable, Iterator, Mapping
from decimal import Decimal
from typing import Any, Self

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from hooks.component.render.fault import BadInput
from hooks.component.render.sops import Keyring
from hooks.component.render.sops.keys import data_key

Path = tuple[str, ...]
"""The keys that lead to a value. Positions in lists do not count."""
Value = str | bool | int | float | None

_SEALED = re.compile(r"ENC\[AES256_GCM,data:([^,]*),iv:([^,]+),tag:([^,]+),type:(\w+)\]")
_CHANGED = "the MAC does not match, so the file was changed after encryption; restore it, and edit it only with sops"


class Comment(str):
    """A decrypted comment. In a list, SOPS stores it as an item."""

    __slots__ = ()


def is_metadata(value: Any) -> bool:
    return isinstance(value, dict) and ("mac" in value or "lastmodified" in value)


def raw(text: str) -> bytes:
    """Returns the bytes of a decrypted text, which need not be UTF-8."""
    return text.encode(errors="surrogateescape")


class Cipher:
    """A context in which `value` must see all values in the order of the file. Leaving it checks the MAC."""

    def __init__(self, metadata: Mapping[str, Any], keys: Keyring) -> None:
        self._metadata = dict(pair for name, value in metadata.items() for pair in _flat(name, value))
        self._aes = AESGCM(data_key(self._metadata, keys.keys))
        self._values = keys.opened
        self._only_encrypted = self._metadata.get("mac_only_encrypted", "").lower() == "true"
        # SOPS starts differently in this mode, so that nobody can switch it on afterwards.
        self._digest = hashlib.sha512(hashlib.sha256(b"sops").digest() if self._only_encrypted else b"")

    def __enter__(self) -> Self:
        return self

    def __exit__(self, failure: type[BaseException] | None, *_: object) -> None:
        if failure is None:
            stored = self._opened(self._metadata.get("mac", ""), self._metadata.get("lastmodified", ""))
            if not hmac.compare_digest(_hashed(stored), self._digest.hexdigest().upper().encode()):
                raise BadInput(_CHANGED)

    def value(self, stored: Value, path: Path) -> Value:
        """Returns the plain value.

        Its form shows whether it is encrypted. The suffixes and patterns in the metadata would add no safety,
        because the MAC does not cover them.
        """
        if isinstance(stored, str) and _SEALED.fullmatch(stored):
            plain = self._opened(stored, _context(path))
            if plain is not None:
                self._digest.update(_hashed(plain))
                self._values.append(str(plain))
                return plain
            if self._only_encrypted:  # otherwise the MAC decides whether this is a text that only looks encrypted
                raise BadInput(_CHANGED)
        if not self._only_encrypted:
            self._digest.update(_hashed(stored))
        return stored

    def comment(self, stored: str, paths: Iterable[Path]) -> str:
        """Decrypts a comment that belongs to one of the paths. Other comments stay as they are."""
        tried = (self._opened(stored, _context(path)) for path in paths)
        return next((plain for plain in tried if isinstance(plain, Comment)), stored)

    def _opened(self, stored: str, context: str) -> Value:
        sealed = _SEALED.fullmatch(stored)
        if sealed is None:
            return None
        try:
            data, nonce, tag = map(b64decode, sealed.group(1, 2, 3))
            plain = self._aes.decrypt(nonce, data + tag, raw(context))
            return _typed(plain.decode(errors="surrogateescape"), sealed[4])
        except (InvalidTag, ValueError):
            return None


def _context(path: Path) -> str:
    return ":".join(path) + ":"


def _typed(text: str, kind: str) -> Value:
    match kind:
        case "int":
            return int(text)
        case "float":
            number = float(text)
            return int(text) if number and number.is_integer() and abs(number) < 1e21 else number
        case "bool":
            return text.lower() == "true"
        case "comment":
            return Comment(text)
    return text


def _hashed(value: Value) -> bytes:
    """Returns what a value adds to the MAC. Numbers are written as in Go, without an exponent."""
    if value is None or isinstance(value, Comment):
        return b""
    if isinstance(value, float):
        digits = format(Decimal(repr(value)).normalize(), "f")
        return {"Infinity": "+Inf", "-Infinity": "-Inf"}.get(digits, digits).encode()
    return raw(str(value))


def _flat(name: str, value: Any) -> Iterator[tuple[str, str]]:
    """Yields metadata in the form that dotenv and INI files have: `age__list_0__map_enc`."""
    if isinstance(value, dict):
        for key, item in value.items():
            yield from _flat(f"{name}__map_{key}", item)
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from _flat(f"{name}__list_{index}", item)
    else:
        yield name, str(value).replace("\\n", "\n")
