"""Decrypts the values of one SOPS document.

Like Flux and SAP's operator, it does not verify the MAC over the whole document, which a new label or Namespace breaks.
Each encrypted value is authenticated by itself, together with its key path.
"""

import re
from base64 import b64decode
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes
from hooks.component.render.sops import Keyring
from hooks.component.render.sops.keys import decrypt_data_key

KeyPath = tuple[str, ...]
"""The keys that lead to a value. Positions in lists do not count."""
Scalar = str | bool | int | float | None

_ENCRYPTED = re.compile(r"ENC\[AES256_GCM,data:([^,]*),iv:([^,]+),tag:([^,]+),type:(\w+)\]")
_RULES: dict[str, tuple[bool, Callable[[str, str], bool]]] = {
    "unencrypted_suffix": (False, str.endswith),
    "encrypted_suffix": (True, str.endswith),
    "unencrypted_regex": (False, lambda key, pattern: re.search(pattern, key) is not None),
    "encrypted_regex": (True, lambda key, pattern: re.search(pattern, key) is not None),
}
"""For each setting in the metadata: whether SOPS encrypts the values below the keys that match, and what matches."""


class Comment(str):
    """A decrypted comment. In a list, SOPS stores it as an item."""

    __slots__ = ()


def is_metadata(value: Any) -> bool:
    return isinstance(value, dict) and ("mac" in value or "lastmodified" in value)


class DocumentCipher:
    """With `allows_plain`, a plain value may stand where SOPS encrypts, because kustomize may have added it."""

    def __init__(self, metadata: Mapping[str, Any], keys: Keyring, allows_plain: bool = False) -> None:
        self._metadata = dict(pair for name, value in metadata.items() for pair in _flatten(name, value))
        self._aes = AESGCM(decrypt_data_key(self._metadata, keys.keys))
        self._plaintexts = keys.plaintexts
        self._replace = keys.replace
        self._allows_plain = allows_plain

    def decrypt_value(self, stored: Scalar, path: KeyPath) -> Scalar:
        """Returns the plain value. Raises BadInput."""
        plain = self._try_decrypt(stored, path) if isinstance(stored, str) else None
        if plain is not None:
            self._plaintexts.append(str(plain))
            return self._replace(plain, path) if self._replace and not isinstance(plain, Comment) else plain
        is_accepted = stored in (None, "") or (self._allows_plain and "ENC[" not in str(stored))
        if not is_accepted and self._must_be_encrypted(path):
            raise BadInput(
                f"{'.'.join(path)} cannot be decrypted, because it was added, moved or changed after the encryption; "
                "restore it, and edit encrypted values only with sops"
            )
        return stored

    def _must_be_encrypted(self, path: KeyPath) -> bool:
        """Returns False also if that is unknown: comments can decide it, and Go has patterns that Python lacks."""
        for name, (encrypts, matches) in _RULES.items():
            if setting := self._metadata.get(name):
                try:
                    return any(matches(key, setting) for key in path) == encrypts
                except re.error:
                    return False
        return not any(name.endswith("_comment_regex") for name in self._metadata)

    def decrypt_comment(self, stored: str, paths: Iterable[KeyPath]) -> str:
        """Decrypts a comment that belongs to one of the paths. Other comments stay as they are."""
        attempts = (self._try_decrypt(stored, path) for path in paths)
        return next((plain for plain in attempts if isinstance(plain, Comment)), stored)

    def _try_decrypt(self, stored: str, path: KeyPath) -> Scalar:
        match = _ENCRYPTED.fullmatch(stored)
        if match is None:
            return None
        try:
            data, nonce, tag = map(b64decode, match.group(1, 2, 3))
            plain = self._aes.decrypt(nonce, data + tag, as_bytes(":".join(path) + ":"))
            return _convert(plain.decode(errors="surrogateescape"), match[4])
        except (InvalidTag, ValueError):
            return None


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
