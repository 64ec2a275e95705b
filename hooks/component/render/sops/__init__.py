"""Decrypts the SOPS documents among the files of a source."""

from __future__ import annotations

from collections.abc import Mapping

from hooks.component.render.fault import BadInput

_MARKER = b"ENC[AES256_GCM,data:"


def decrypt(files: Mapping[str, bytes], keys: Mapping[str, bytes]) -> dict[str, bytes]:
    """Returns all files, SOPS documents as plain text. `keys` is the data of the Secret. Raises BadInput."""
    return {name: _plain(name, content, keys) if _MARKER in content else content for name, content in files.items()}


def _plain(name: str, content: bytes, keys: Mapping[str, bytes]) -> bytes:
    from hooks.component.render.sops import formats  # noqa: PLC0415 - most workers never need its large libraries

    try:
        return formats.decrypted(name, content, keys)
    except BadInput as fault:
        raise BadInput(f"{name}: {fault}") from None
