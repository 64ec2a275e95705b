"""Decrypts the SOPS documents among the files of a source.

`pipeline` calls `decrypt` below. Read `formats` next.
"""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from hooks.component.render.fault import BadInput

_MARKER = b"ENC[AES256_GCM,data:"
Replace = Callable[[Any, tuple[str, ...]], Any]


class Keyring(NamedTuple):
    keys: Mapping[str, bytes]
    plaintexts: list[str]
    """Collects each decrypted value, for the redactor."""
    replace: Replace | None = None
    """Returns what is written in place of a decrypted value, given that value and its path."""


def decrypt(
    files: Mapping[str, bytes],
    keys: Mapping[str, bytes] | None,
    plaintexts: list[str] | None = None,
    replace: Replace | None = None,
) -> dict[str, bytes]:
    """Returns all files, SOPS documents as plain text. `keys` is the data of the Secret. Raises BadInput."""
    if keys is None:
        return dict(files)
    ring = Keyring(keys, [] if plaintexts is None else plaintexts, replace)
    encrypted = (name for name, content in files.items() if _MARKER in content.replace(b"\0", b""))  # also in UTF-16
    return {**files, **{name: _decrypt_file(name, files[name], ring) for name in encrypted}}


def _decrypt_file(name: str, content: bytes, keys: Keyring) -> bytes:
    from hooks.component.render.sops import formats  # noqa: PLC0415 - most workers never need its large libraries

    try:
        return formats.decrypt_document(name, content, keys)
    except BadInput as fault:
        raise BadInput(f"{name}: {fault}") from None
