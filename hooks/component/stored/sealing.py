"""Encrypts and authenticates stored data with the operator's random key.

The same content always gives the same bytes, so replicas agree, and an unchanged release is not written again.
"""

import hmac
from hashlib import sha256
from typing import TYPE_CHECKING

from hooks.component.model.component import Component

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.ciphers.aead import AESSIV


def release_owner(component: Component) -> str:
    return f"{component.namespace}/{component.name}"


def revision_owner(component: Component) -> str:
    """Differs from the owner of a release, so that neither can pass as the other."""
    return f"revision of {release_owner(component)}"


def sign(key: bytes, owner: str, *parts: bytes) -> bytes:
    """Proves that the operator has written these parts for this owner, without hiding them."""
    digests = b"".join(sha256(part).digest() for part in parts)
    return hmac.digest(hmac.digest(key, f"record of {owner}".encode(), "sha256"), digests, "sha256")


def seal(key: bytes, owner: str, content: bytes) -> bytes:
    """`owner` is the Namespace and name of the Component. No other one can use the result."""
    return _cipher(key).encrypt(content, [owner.encode()])


def unseal(key: bytes | None, owner: str, sealed: bytes) -> bytes | None:
    """Returns None if the data was sealed with another key or for another Component, or was changed."""
    from cryptography.exceptions import InvalidTag  # noqa: PLC0415 - as below

    try:
        return _cipher(key).decrypt(sealed, [owner.encode()]) if key else None
    except (InvalidTag, ValueError):
        return None


def _cipher(key: bytes) -> "AESSIV":
    from cryptography.hazmat.primitives.ciphers.aead import AESSIV  # noqa: PLC0415 - few Components need its memory

    return AESSIV(hmac.digest(key, b"stored release", "sha512"))
