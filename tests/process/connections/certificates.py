"""Certificates in the shapes that real distributions of Kubernetes issue."""

from __future__ import annotations

import ssl
from datetime import UTC, datetime
from ipaddress import ip_address
from typing import Any, NamedTuple

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa

ANY_ADDRESS = "0.0.0.0"  # noqa: S104 - a client reaches this machine with it, but Go does not take it for loopback
HOSTS = ("127.0.0.1", ANY_ADDRESS, "kube.test")
ECDSA_WITH_SHA256 = bytes.fromhex("300a06082a8648ce3d040302")


class Certificate(NamedTuple):
    name: x509.Name
    private: Any
    pem: str

    def key(self, form: str = "PKCS8") -> str:
        encoding, plain = serialization.Encoding.PEM, serialization.NoEncryption()
        return self.private.private_bytes(encoding, getattr(serialization.PrivateFormat, form), plain).decode()


def issue(
    name: str,
    issuer: Certificate | None = None,
    *,
    hosts: tuple[str, ...] = (),
    ca: bool = False,
    years: tuple[int, int] = (2020, 2120),
    with_rsa: bool = False,
    version_1: bool = False,
) -> Certificate:
    """Returns a certificate without keyUsage, as from MicroK8s, and without key identifiers, as from older EKS."""
    key = rsa.generate_private_key(65537, 2048) if with_rsa else ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
    issuer = issuer or Certificate(subject, key, pem="")
    validity = (datetime(year, 1, 1, tzinfo=UTC) for year in years)
    builder = x509.CertificateBuilder(issuer.name, subject, key.public_key(), x509.random_serial_number(), *validity)
    if ca:
        builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=False)
    if hosts:
        names = [x509.IPAddress(ip_address(host)) if host[0].isdigit() else x509.DNSName(host) for host in hosts]
        builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
    certificate = builder.sign(issuer.private, hashes.SHA256())
    der = _as_version_1(certificate, issuer) if version_1 else certificate.public_bytes(serialization.Encoding.DER)
    return Certificate(subject, key, ssl.DER_cert_to_PEM_cert(der))


def _as_version_1(certificate: x509.Certificate, issuer: Certificate) -> bytes:
    """Signs the certificate again without its version field. The library writes only version 3."""
    # 0x30 is the ASN.1 tag SEQUENCE and 3 is BIT STRING. a003020102 is the version field.
    signed = _der(0x30, certificate.tbs_certificate_bytes.partition(bytes.fromhex("a003020102"))[2])
    signature = issuer.private.sign(signed, ec.ECDSA(hashes.SHA256()))
    return _der(0x30, signed + ECDSA_WITH_SHA256 + _der(3, b"\0" + signature))


def _der(tag: int, content: bytes) -> bytes:
    """Encodes one ASN.1 value in DER."""
    size = len(content).to_bytes(1 if len(content) < 256 else 2)
    return bytes([tag]) + (b"" if len(content) < 128 else bytes([0x80 + len(size)])) + size + content


CA, CLIENT_CA = issue("kubernetes", ca=True), issue("client-ca", ca=True)
SERVER = issue("apiserver", CA, hosts=HOSTS)
CLIENT = issue("client", CLIENT_CA)
