"""`Fingerprint` identifies the Secret value that the cloud has, without revealing it in the status.

The digest is slow to compute and has a salt, so that a reader of the status cannot try many passwords. The salt is
stored with the digest and does not depend on the object, so a status remains valid for a renamed or restored object.

A reader of the status can still test guesses slowly, so passwords must be random.
"""

from __future__ import annotations

from hashlib import scrypt, sha256
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw

UNSENT = " unsent"
"""Ends `status.sentSecret` while the resource keeps the value that it had before its adoption."""
UNKNOWN = "unknown"
"""Stands for the version of a Secret that could not be read."""


class Fingerprint(NamedTuple):
    """One value of a Secret, as `status.sentSecret` and `status.secretDigest` record it."""

    version: str = ""
    """The last version of the Secret that is known to have this value."""
    digest: str = ""
    """Salt and hash. Empty if only the version is known."""
    confirmation: str = ""
    """Digest of the Secret's annotation `confirmed`; empty if it has none."""
    unsent: bool = False
    """The Secret had this value at the adoption, so the cloud may have another one."""

    @classmethod
    def from_status(cls, status: Raw) -> Fingerprint:
        sent = str(status.get("sentSecret") or "")
        digest, _, confirmation = str(status.get("secretDigest") or "").partition(" ")
        return cls(sent.removesuffix(UNSENT), digest, confirmation, sent.endswith(UNSENT))

    def to_status(self) -> Raw:
        if not self.unsent:
            return {"sentSecret": self.version, "secretDigest": self.digest}
        return {"sentSecret": self.version + UNSENT, "secretDigest": f"{self.digest} {self.confirmation}".strip()}

    def digest_of(self, value: bytes, version: str) -> str:
        """Returns a digest that equals this one for the same value. A known version needs no computation."""
        if not self.digest:
            return self.successor(value, version).digest
        return self.digest if version == self.version else scrypt_digest(value, self.digest.partition(":")[0])

    def matches(self, value: bytes, version: str) -> bool:
        """Whether this version of the Secret has the recorded value."""
        return self.digest_of(value, version) == self.digest if self.digest else version == self.version

    def successor(self, value: bytes, version: str) -> Fingerprint:
        """Returns the record of a value that replaces this one. Its salt is new, but the same in all replicas."""
        if not version:
            return Fingerprint(UNKNOWN)
        return Fingerprint(version, scrypt_digest(value, short_digest(version + self.digest)))


def short_digest(text: str) -> str:
    return sha256(text.encode(errors="replace")).hexdigest()[:16] if text else ""


def scrypt_digest(value: bytes, salt: str) -> str:
    """Returns the salt and the scrypt hash, which takes 16 MiB and a few hundredths of a second."""
    return f"{salt}:{scrypt(value, salt=salt.encode(errors='replace'), n=2**14, r=8, p=1, dklen=12).hex()}"
