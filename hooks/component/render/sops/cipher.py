"""Decrypts the values of one SOPS document, and checks the MAC over them."""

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
from hooks.component.render.sops.keys import decrypt_data_key

KeyPath = tuple[str, ...]
"""The keys that lead to a value. Positions in lists do not count."""
Scalar = str | bool | int | float | None

_ENCRYPTED = re.compile(r"ENC\[AES256_GCM,data:([^,]*),iv:([^,]+),tag:([^,]+),type:(\w+)\]")
_MAC_ERROR = "the MAC does not match, so the file was changed after encryption; restore it, and edit it only with sops"


class Comment(str):
    """A decrypted comment. In a list, SOPS stores it as an item."""

    __slots__ = ()


def is_metadata(value: Any) -> bool:
    return isinstance(value, dict) and ("mac" in value or "lastmodified" in value)


def to_bytes(text: str) -> bytes:
    """Returns the bytes of a decrypted text, which need not be UTF-8."""
    return text.encode(errors="surrogateescape")


class DocumentCipher:
    """A context in which `decrypt_value` must see all values in the order of the file. Leaving it checks the MAC."""

    def __init__(self, metadata: Mapping[str, Any], keys: Keyring) -> None:
        self._metadata = dict(pair for name, value in metadata.items() for pair in _flatten(name, value))
        self._aes = AESGCM(decrypt_data_key(self._metadata, keys.keys))
        self._plaintexts = keys.plaintexts
        self._replace = keys.replace
        self._only_encrypted = self._metadata.get("mac_only_encrypted", "").lower() == "true"
        # SOPS starts differently in this mode, so that nobody can switch it on afterwards.
        self._digest = hashlib.sha512(hashlib.sha256(b"sops").digest() if self._only_encrypted else b"")

    def __enter__(self) -> Self:
        return self

    def __exit__(self, failure: type[BaseException] | None, *_: object) -> None:
        if failure is None:
            stored = self._try_decrypt(self._metadata.get("mac", ""), self._metadata.get("lastmodified", ""))
            if not hmac.compare_digest(_mac_input(stored), self._digest.hexdigest().upper().encode()):
                raise BadInput(_MAC_ERROR)

    def decrypt_value(self, stored: Scalar, path: KeyPath) -> Scalar:
        """Returns the plain value.

        Its form shows whether it is encrypted. The suffixes and patterns in the metadata would add no safety,
        because the MAC does not cover them.
        """
        if isinstance(stored, str) and _ENCRYPTED.fullmatch(stored):
            plain = self._try_decrypt(stored, _additional_data(path))
            if plain is not None:
                self._digest.update(_mac_input(plain))
                self._plaintexts.append(str(plain))
                return self._replace(plain, path) if self._replace and not isinstance(plain, Comment) else plain
            if self._only_encrypted:  # otherwise the MAC decides whether this is a text that only looks encrypted
                raise BadInput(_MAC_ERROR)
        if not self._only_encrypted:
            self._digest.update(_mac_input(stored))
        return stored

    def decrypt_comment(self, stored: str, paths: Iterable[KeyPath]) -> str:
        """Decrypts a comment that belongs to one of the paths. Other comments stay as they are."""
        attempts = (self._try_decrypt(stored, _additional_data(path)) for path in paths)
        return next((plain for plain in attempts if isinstance(plain, Comment)), stored)

    def _try_decrypt(self, stored: str, context: str) -> Scalar:
        match = _ENCRYPTED.fullmatch(stored)
        if match is None:
            return None
        try:
            data, nonce, tag = map(b64decode, match.group(1, 2, 3))
            plain = self._aes.decrypt(nonce, data + tag, to_bytes(context))
            return _convert(plain.decode(errors="surrogateescape"), match[4])
        except (InvalidTag, ValueError):
            return None


def _additional_data(path: KeyPath) -> str:
    return ":".join(path) + ":"


def _convert(text: str, kind: str) -> Scalar:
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


def _mac_input(value: Scalar) -> bytes:
    """Returns what a value adds to the MAC. Numbers are written as in Go, without an exponent."""
    if value is None or isinstance(value, Comment):
        return b""
    if isinstance(value, float):
        digits = format(Decimal(repr(value)).normalize(), "f")
        return {"Infinity": "+Inf", "-Infinity": "-Inf"}.get(digits, digits).encode()
    return to_bytes(str(value))


def _flatten(name: str, value: Any) -> Iterator[tuple[str, str]]:
    """Yields metadata in the form that dotenv and INI files have: `age__list_0__map_enc`."""
    if isinstance(value, dict):
        for key, item in value.items():
            yield from _flatten(f"{name}__map_{key}", item)
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from _flatten(f"{name}__list_{index}", item)
    else:
        yield name, str(value).replace("\\n", "\n")
