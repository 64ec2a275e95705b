"""Decrypts the data key of a SOPS document with the age and PGP keys of a Secret, and with no others."""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress

import pyrage  # type: ignore[import-untyped]  # the package has no type information
import pysequoia
from pysequoia.packet import PacketPile, Tag

from hooks.common.parsing.text import normalize_bytes
from hooks.component.render.fault import BadInput
from hooks.component.render.sops.key_types import ADD_SUPPORTED_KEY, has_supported_key, name_unsupported_keys

_ENCRYPTED_KEY_FIELD = re.compile(r"(key_groups__list_\d+__map_|)(\w+?)__list_\d+__map_enc")
_PGP_KEY = re.compile(rb"-{5}BEGIN PGP PRIVATE KEY BLOCK-{5}.*?-{5}END PGP PRIVATE KEY BLOCK-{5}", re.DOTALL)
_SECRET_LABEL = "the Secret of spec.decryption.secretRef"  # noqa: S105 - words of a message


def decrypt_data_key(metadata: Mapping[str, str], keys: Mapping[str, bytes]) -> bytes:
    """Returns the key of the values. The metadata have a copy for each recipient, or a share for each key group."""
    groups: dict[str, bytes | None] = {}
    for field, encrypted in metadata.items():
        if (copy := _ENCRYPTED_KEY_FIELD.fullmatch(field)) and not groups.get(copy[1]):
            groups[copy[1]] = _try_keys(copy[2], encrypted.encode(), keys)
    shares = [share for share in groups.values() if share]
    if not shares:
        raise BadInput(_no_key_message(metadata))
    if len(groups) == 1:
        return shares[0]
    needed = int(metadata.get("shamir_threshold", 0)) or len(groups)
    if len(shares) < needed:
        message = f"the file needs keys of {needed} key groups, but {_SECRET_LABEL} has {len(shares)}; add the others"
        raise BadInput(message)
    return _combine_shares(shares)


def _no_key_message(metadata: Mapping[str, str]) -> str:
    recipients = [text for field, text in metadata.items() if field.endswith("__map_fp")]
    recipients += (text for field, text in metadata.items() if field.endswith("recipient") and has_supported_key(text))
    unsupported = name_unsupported_keys("\n".join(f"{field}={text}" for field, text in metadata.items()))
    if not recipients:
        types = unsupported or "a key service"
        return f"the file is encrypted only for {types}, which the operator does not support; {ADD_SUPPORTED_KEY}"
    others = f" (the operator does not support {unsupported})" if unsupported else ""
    named = " or ".join(text[:70] for text in recipients[:3])
    return (
        f"no key in {_SECRET_LABEL} decrypts the file{others}; add the private key of {named},"
        " not expired and without a passphrase, under a name that ends in .agekey (age) or .asc (PGP)"
    )


def _try_keys(service: str, encrypted: bytes, keys: Mapping[str, bytes]) -> bytes | None:
    """Tries each key. An unusable one is skipped: another may fit, and the libraries' errors may quote it."""
    for name, content in keys.items():
        if service == "age" and name.endswith(".agekey"):
            for line in re.findall(rb"(?m)^[ \t]*(AGE-SECRET-KEY-\w+)", normalize_bytes(content)):
                with suppress(pyrage.IdentityError, pyrage.DecryptError, OSError):
                    return bytes(pyrage.decrypt(encrypted, [pyrage.x25519.Identity.from_str(line.decode())]))
        if service == "pgp" and name.endswith(".asc"):
            for key in _pgp_keys(normalize_bytes(content)):
                with suppress(BaseException):  # a damaged message causes a Rust panic, which is no Exception
                    return pysequoia.decrypt(encrypted, key.decryptor()).bytes
    return None


def _pgp_keys(content: bytes) -> Iterator[pysequoia.Tsk]:
    for block in _PGP_KEY.findall(content):
        with suppress(RuntimeError):
            for key in pysequoia.Tsk.split_bytes(block):
                yield key
                yield from _subkeys(key)


def _subkeys(key: pysequoia.Tsk) -> Iterator[pysequoia.Tsk]:
    """Yields copies in which only one subkey is private, because the library tries only the first private one."""
    public = list(PacketPile.from_bytes(bytes(key.extract_certificate())))
    for private in PacketPile.from_bytes(bytes(key)):
        if private.tag == Tag.SecretSubkey:
            yield pysequoia.Tsk.from_packets([private if part.key_id == private.key_id else part for part in public])


def _combine_shares(shares: list[bytes]) -> bytes:
    """Interpolates Shamir's shares at zero. The last byte of a share is its x."""
    key = bytes(len(shares[0]) - 1)
    for *values, x in shares:
        weight = 1
        for other in {share[-1] for share in shares} - {x}:
            quotient = next(number for number in range(256) if _gf_multiply(number, x ^ other) == other)
            weight = _gf_multiply(weight, quotient)
        key = bytes(byte ^ _gf_multiply(value, weight) for byte, value in zip(key, values, strict=True))
    return key


def _gf_multiply(left: int, right: int) -> int:
    """Multiplies in the field of 256 elements that AES uses."""
    product = 0
    for bit in range(8):
        if right >> bit & 1:
            product ^= left
        left = left << 1 ^ (0x11B if left & 0x80 else 0)
    return product
