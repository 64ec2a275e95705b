"""Temporary certificates, as files for a pod and as TLS contexts for a caller."""

from __future__ import annotations

import ssl
from pathlib import Path

import trustme


def trusting(*cas: trustme.CA, client_ca: trustme.CA | None = None) -> ssl.SSLContext:
    """Returns a context that trusts these CAs. With `client_ca`, it also has a client certificate of that CA."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    for ca in cas:
        ca.configure_trust(context)
    if client_ca is not None:
        client_ca.issue_cert("metacontroller.test").configure_cert(context)
    return context


def write_certificate(ca: trustme.CA, folder: Path) -> None:
    """Writes a certificate for this machine in the layout of a mounted Secret."""
    certificate = ca.issue_cert("127.0.0.1")
    (folder / "tls.key").write_bytes(certificate.private_key_pem.bytes())
    (folder / "tls.crt").write_bytes(b"".join(blob.bytes() for blob in certificate.cert_chain_pems))
