"""Makes every TLS context, so that all connections verify alike, and alike on each version of Python.

The rules are those of Go, because users' certificates were made for kubectl, Helm and Vault's own client.

Any certificate can be trusted, and needs no `keyUsage` or key identifiers.
"""

import re
import ssl
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from hooks.common.http import create_ssl_context

_VERIFY_FLAGS = ssl.VERIFY_X509_TRUSTED_FIRST | ssl.VERIFY_X509_PARTIAL_CHAIN
"""Any certificate can be trusted, not only a root. Python 3.13 would add VERIFY_X509_STRICT, which refuses the CAs of
MicroK8s and of older EKS clusters, because they lack keyUsage or key identifiers."""
_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----")


def system_context() -> ssl.SSLContext:
    """Returns a client's context that trusts the system's CAs, or those of SSL_CERT_FILE or SSL_CERT_DIR."""
    return _apply_rules(create_ssl_context())


def empty_context() -> ssl.SSLContext:
    """Returns a client's context that trusts no CA yet."""
    return _apply_rules(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))


def authority_context(pem: str) -> ssl.SSLContext:
    """Returns a client's context that trusts only these certificates. Raises ValueError if none of them is valid."""
    context = empty_context()
    for certificate in _CERTIFICATE.findall(pem):
        with suppress(ssl.SSLError):
            context.load_verify_locations(cadata=certificate)
    if not context.cert_store_stats()["x509"]:
        raise ValueError("the CA has no certificate in PEM format")
    return context


def unverified_context() -> ssl.SSLContext:
    """Returns a client's context that accepts any server."""
    context = empty_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def server_context() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    context.verify_flags = ssl.VERIFY_X509_TRUSTED_FIRST  # a client's certificate must lead to a root
    return context


def server_name_of(host: str) -> str:
    """Returns the name to ask for and to verify. As in Go, it lacks the final dot of an absolute name."""
    return host.removesuffix(".")


def load_client_certificate(context: ssl.SSLContext, certificate: bytes, key: bytes) -> None:
    """Loads PEM through a temporary file, because the ssl module reads only files. Raises OSError or ValueError."""
    with TemporaryDirectory() as directory:
        pem = Path(directory) / "client.pem"
        pem.touch(mode=0o600)
        pem.write_bytes(certificate + b"\n" + key)
        try:
            context.load_cert_chain(pem, password=_refuse_password)
        except ssl.SSLError as error:
            cause = _in_words(error) or "one of them is missing or not in PEM format"
            raise ValueError(f"the client certificate cannot be used with its key: {cause}") from None


def _in_words(error: ssl.SSLError) -> str:
    return "" if error.reason in (None, "PEM_LIB") else error.reason.lower().replace("_", " ")


def _refuse_password() -> str:
    """Refuses an encrypted key. Trying any password takes as long as the key's author wants, and blocks the process."""
    raise ValueError("the client key is encrypted: store it without a password")


def _apply_rules(context: ssl.SSLContext) -> ssl.SSLContext:
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    context.verify_flags = _VERIFY_FLAGS
    if type(context) is ssl.SSLContext:  # on macOS, the library's subclass lets the system verify
        context.hostname_checks_common_name = False
    return context
