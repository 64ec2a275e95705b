"""Decrypts SOPS documents.

There are two rules for what is decrypted. `source_files` has that of SAP's operator, and `flux` that of Flux's
kustomize-controller. Both import `formats` only when they need it, because most workers never need its large libraries.

The real sops would add about 47 MB to the image, and call any key service that a file names. It also does not report
which values it has decrypted, which the redaction needs. The tests compare our results with those of the real sops.
"""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import dig

DECRYPT = "kustomize.toolkit.fluxcd.io/decrypt"
Replace = Callable[[Any, tuple[str, ...]], Any]


class Keyring(NamedTuple):
    keys: Mapping[str, bytes]
    """The data of the Secret of `spec.decryption`."""
    plaintexts: list[str]
    """Collects each decrypted value, for the redactor."""
    replace: Replace | None = None
    """Returns what is written in place of a decrypted value, given that value and its path."""
    obeys_annotation: bool = True
    """A document that `stays_encrypted` is left as it is."""


def has_ciphertext(content: bytes) -> bool:
    return b"ENC[AES256_GCM,data:" in content.replace(b"\0", b"")  # also in UTF-16


def stays_encrypted(obj: object) -> bool:
    """Says whether an object has Flux's annotation that turns its decryption off."""
    return str(dig(obj, "metadata", "annotations", DECRYPT)).lower() == "disabled"
