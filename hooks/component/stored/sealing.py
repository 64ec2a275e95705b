"""Encrypts and authenticates stored data with the operator's random key.

The same content always gives the same bytes, so replicas agree, and an unchanged release is not written again.
"""

import hmac
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.ciphers.aead import AESSIV


def seal(key: bytes, owner: str, content: bytes) -> bytes:
    """`owner` is the Namespace and name of the Component. No other one can use the result."""
    return _cipher(key).encrypt(content, [owner.encode()])


def unseal(key: bytes, owner: str, sealed: bytes) -> bytes | None:
    """Returns None if the data was sealed with another key or for another Component, or was changed."""
    from cryptography.exceptions import InvalidTag  # noqa: PLC0415 - as below

    try:
        return _cipher(key).decrypt(sealed, [owner.encode()])
    except (InvalidTag, ValueError):
        return None


def _cipher(key: bytes) -> "AESSIV":
    from cryptography.hazmat.primitives.ciphers.aead import AESSIV  # noqa: PLC0415 - few Components need its memory

    return AESSIV(hmac.digest(key, b"stored release", "sha512"))
