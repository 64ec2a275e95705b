"""Temporary certificates, as files for a pod and as TLS contexts for a caller."""

from __future__ import annotations

import ssl
from pathlib import Path

import trustme


def trusting(*cas: trustme.CA, own: trustme.CA | None = None) -> ssl.SSLContext:
    """Returns a context that trusts these CAs. With `own`, it also has a client certificate of that CA."""
    made = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    for ca in cas:
        ca.configure_trust(made)
    if own is not None:
        own.issue_cert("metacontroller.test").configure_cert(made)
    return made


def install(ca: trustme.CA, folder: Path) -> None:
    """Writes a certificate for this machine in the layout of a mounted Secret."""
    made = ca.issue_cert("127.0.0.1")
    (folder / "tls.key").write_bytes(made.private_key_pem.bytes())
    (folder / "tls.crt").write_bytes(b"".join(blob.bytes() for blob in made.cert_chain_pems))
