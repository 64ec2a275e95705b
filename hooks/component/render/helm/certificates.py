"""Helm's functions for keys and certificates, with randomness from a stream."""

from base64 import b64encode
from collections.abc import Callable
from datetime import UTC, datetime
from functools import lru_cache
from hashlib import sha256
from ipaddress import ip_address
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives import hashes, padding, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from hooks.component.render.helm.random_stream import RSA_EXPONENT, RandomStream
from hooks.component.render.job import RenderContext, RenderJob

PrivateKey = rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey | ed25519.Ed25519PrivateKey
CertAndKey = dict[str, str]
"""`Cert` and `Key` as PEM."""

DAY = 86400
BACKDATE_SECONDS = 300
"""Seconds for which a certificate is valid before it is issued."""


class CertificateIssuer:
    """Computes the result of one template call."""

    def __init__(self, stream: RandomStream, job: RenderJob, context: RenderContext) -> None:
        self._stream = stream
        self._job = job
        self._context = context

    def functions(self) -> dict[str, Callable[..., Any]]:
        return {
            "genPrivateKey": self._generate_key,
            "encryptAES": self._encrypt,
            "genCA": lambda name, days: self._issue(name, None, days),
            "genCAWithKey": lambda name, days, key: self._issue(name, None, days, key),
            "genSelfSignedCert": lambda name, ips, dns, days: self._issue(name, _alt_names(ips, dns), days),
            "genSelfSignedCertWithKey": lambda name, ips, dns, days, key: self._issue(
                name, _alt_names(ips, dns), days, key
            ),
            "genSignedCert": lambda name, ips, dns, days, ca: self._issue(
                name, _alt_names(ips, dns), days, None, _read_ca(ca)
            ),
            "genSignedCertWithKey": lambda name, ips, dns, days, ca, key: self._issue(
                name, _alt_names(ips, dns), days, key, _read_ca(ca)
            ),
        }

    def _generate_key(self, kind: str) -> str:
        if kind in ("", "rsa"):  # Helm uses 4096 bits, but the search for such primes can take longer than a render may
            return _to_pem(self._generate_rsa(3072))
        if kind == "ecdsa":
            curve = ec.SECP256R1()
            return _to_pem(ec.derive_private_key(1 + self._stream.int_below(curve.group_order - 1), curve))
        if kind == "ed25519":
            return _to_pem(ed25519.Ed25519PrivateKey.from_private_bytes(self._stream.read(32)))
        raise ValueError(f'the type "{kind}" is not supported: use rsa, ecdsa or ed25519')

    def _generate_rsa(self, bits: int) -> PrivateKey:
        if self._context.seeds.is_trial:  # any key shows where the result lands, and this type needs no primes
            return ed25519.Ed25519PrivateKey.from_private_bytes(self._stream.read(32))
        return _rsa_key(self._stream.prime(bits // 2), self._stream.prime(bits // 2))

    def _encrypt(self, password: str, text: str) -> str:
        if not text:
            return ""
        iv, padder = self._stream.read(16), padding.PKCS7(128).padder()
        cipher = Cipher(algorithms.AES(password.encode().ljust(32, b"\0")[:32]), modes.CBC(iv)).encryptor()
        return b64encode(iv + cipher.update(padder.update(text.encode()) + padder.finalize())).decode()

    def _issue(
        self,
        name: str,
        hosts: list[x509.GeneralName] | None,
        days: int,
        key_pem: str | None = None,
        ca: tuple[x509.Certificate, PrivateKey] | None = None,
    ) -> CertAndKey:
        """Returns a certificate for these hosts; without a list of hosts, that of a CA."""
        key = self._generate_rsa(2048) if key_pem is None else _read_key(key_pem)
        subject = _subject(name)
        issuer, signer = (ca[0].subject, ca[1]) if ca else (subject, key)
        start, end = self._validity(days)
        serial = sha256(self._stream.read(16) + repr((start, end, hosts, key_pem)).encode()).digest()[:16]
        builder = x509.CertificateBuilder(issuer, subject, key.public_key(), int.from_bytes(serial))
        builder = builder.not_valid_before(start).not_valid_after(end)
        for extension in _extensions(key, hosts, ca[0] if ca else None):
            builder = builder.add_extension(extension, isinstance(extension, x509.KeyUsage | x509.BasicConstraints))
        algorithm = None if isinstance(signer, ed25519.Ed25519PrivateKey) else hashes.SHA256()
        deterministic = isinstance(signer, ec.EllipticCurvePrivateKey) or None
        signed = builder.sign(signer, algorithm, ecdsa_deterministic=deterministic)
        return {"Cert": signed.public_bytes(serialization.Encoding.PEM).decode(), "Key": _to_pem(key)}

    def _validity(self, days: int) -> tuple[datetime, datetime]:
        """Returns the validity. It starts with the Component, and is renewed after two thirds of its length."""
        if not isinstance(days, int) or days < 1:  # type: ignore[redundant-expr]  # a template can pass anything
            raise ValueError("the number of days must be a whole number of at least 1")
        period = days * DAY * 2 // 3
        start = self._job.created + max(0, self._job.now - self._job.created) // period * period
        self._context.expire_at(start + period)
        return datetime.fromtimestamp(start - BACKDATE_SECONDS, UTC), datetime.fromtimestamp(start + days * DAY, UTC)


def _subject(name: str) -> x509.Name:
    """Cuts the name to the 64 bytes that the standard allows. Clients check only the alternative names."""
    short = str(name).encode()[:64].decode(errors="ignore")
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, short)] if short else [])


def _alt_names(ips: list[str] | None, dns: list[str] | None) -> list[x509.GeneralName]:
    if not all(isinstance(names, list | None) for names in (ips, dns)):
        raise ValueError("the IP addresses and the DNS names must be lists")
    return [*map(x509.DNSName, dns or ()), *(x509.IPAddress(ip_address(ip)) for ip in ips or ())]


def _extensions(
    key: PrivateKey, hosts: list[x509.GeneralName] | None, ca: x509.Certificate | None
) -> list[x509.ExtensionType]:
    unused = ("content_commitment", "data_encipherment", "key_agreement", "crl_sign", "encipher_only", "decipher_only")
    usage = {"digital_signature": True, "key_encipherment": True, "key_cert_sign": hosts is None}
    ca_ids = [ext.value for ext in ca.extensions if isinstance(ext.value, x509.SubjectKeyIdentifier)] if ca else []
    return [
        x509.KeyUsage(**usage, **dict.fromkeys(unused, False)),
        x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH]),
        x509.BasicConstraints(ca=hosts is None, path_length=None),
        x509.SubjectKeyIdentifier.from_public_key(key.public_key()),
        *map(x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier, ca_ids),
        *([x509.SubjectAlternativeName(hosts)] if hosts else []),
    ]


def _read_ca(pair: Any) -> tuple[x509.Certificate, PrivateKey]:
    match pair:
        case {"Cert": str(certificate), "Key": str(key)}:
            return x509.load_pem_x509_certificate(certificate.encode()), _read_key(key)
    raise ValueError("the CA must come from genCA or buildCustomCert")


@lru_cache(128)
def _rsa_key(p: int, q: int) -> PrivateKey:
    d = rsa.rsa_recover_private_exponent(RSA_EXPONENT, p, q)
    public = rsa.RSAPublicNumbers(RSA_EXPONENT, p * q)
    numbers = rsa.RSAPrivateNumbers(p, q, d, d % (p - 1), d % (q - 1), rsa.rsa_crt_iqmp(p, q), public)
    return numbers.private_key(unsafe_skip_rsa_key_validation=True)  # OpenSSL has already checked both primes


def _read_key(pem: str) -> PrivateKey:
    key = serialization.load_pem_private_key(str(pem).encode(), None)
    if not isinstance(key, PrivateKey):
        raise ValueError("the key must be of the type rsa, ecdsa or ed25519")
    return key


def _to_pem(key: PrivateKey) -> str:
    forms = serialization.PrivateFormat
    form = forms.PKCS8 if isinstance(key, ed25519.Ed25519PrivateKey) else forms.TraditionalOpenSSL
    return key.private_bytes(serialization.Encoding.PEM, form, serialization.NoEncryption()).decode()
