"""Vault with TLS: only the CA in `vault-ca-file` is accepted."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
import trustme

from hooks.aruba.credentials import vault
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultLookup, VaultReader
from tests.process.vault import bao as server
from tests.process.vault.bao import Bao
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.place import Place

PAIR = Credential("id-100", "secret-100")


class Safe(NamedTuple):
    bao: Bao
    place: Place
    folder: Path


@pytest.fixture(scope="module")
def safe(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Safe]:
    """A server with a certificate of a private CA, initialised and unsealed."""
    server.needed()
    folder = tmp_path_factory.mktemp("tls")
    ca = trustme.CA()
    certificate = ca.issue_cert("127.0.0.1")
    ca.cert_pem.write_to_path(str(folder / "ca.crt"))
    trustme.CA().cert_pem.write_to_path(str(folder / "foreign.crt"))
    (folder / "none.crt").write_text("no certificate")
    certificate.private_key_and_cert_chain_pem.write_to_path(str(folder / "tls.crt"))
    certificate.private_key_pem.write_to_path(str(folder / "tls.key"))
    with server.with_tls(folder, folder / "tls.crt", folder / "tls.key", folder / "ca.crt") as bao:
        place = Place(bao, "kv", "approle").furnish()
        place.put("t-100", "id-100", "secret-100")
        yield Safe(bao, place, folder)


def look(safe: Safe, ca: str, address: str = "") -> VaultLookup:
    way = safe.place.access(address, ca_file=str(safe.folder / ca) if ca else "")
    return VaultReader(vault, lambda: way, AdjustableClock()).look_up("t-100")


def test_the_configured_ca_is_accepted(safe: Safe) -> None:
    assert look(safe, "ca.crt").credential == PAIR


@pytest.mark.parametrize("ca", ["foreign.crt", ""])
def test_another_ca_is_rejected(safe: Safe, ca: str) -> None:
    found = look(safe, ca)
    assert found.outcome is LookupOutcome.DOWN
    assert "certificate is not signed by a trusted CA (vault-ca-file, vault-address)" in found.text


def test_environment_variables_do_not_set_the_ca(safe: Safe, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "VAULT_CACERT", "SSL_CERT_FILE"):
        monkeypatch.setenv(name, str(safe.folder / "ca.crt"))
    assert look(safe, "").outcome is LookupOutcome.DOWN


@pytest.mark.parametrize("ca", ["absent.crt", "none.crt"])
def test_an_unusable_ca_file_is_reported(safe: Safe, ca: str) -> None:
    found = look(safe, ca)
    assert found.outcome is LookupOutcome.DOWN
    assert "vault-ca-file" in found.text


def test_a_certificate_for_another_host_is_rejected(safe: Safe) -> None:
    found = look(safe, "ca.crt", safe.bao.url.replace("127.0.0.1", "localhost"))
    assert found.outcome is LookupOutcome.DOWN
    assert "vault-ca-file" in found.text
    assert "localhost" in found.text


def test_http_instead_of_https_is_reported(safe: Safe) -> None:
    found = look(safe, "ca.crt", safe.bao.url.replace("https", "http"))
    assert found.outcome is LookupOutcome.DOWN
    assert "HTTP request to an HTTPS server" in found.text


def test_a_changed_ca_file_applies_to_the_next_call(safe: Safe, tmp_path: Path) -> None:
    file = tmp_path / "ca.crt"
    file.write_bytes((safe.folder / "foreign.crt").read_bytes())
    way = safe.place.access(ca_file=str(file))
    clock = AdjustableClock()
    held = VaultReader(vault, lambda: way, clock)
    assert held.look_up("t-100").outcome is LookupOutcome.DOWN
    file.write_bytes(file.read_bytes() + (safe.folder / "ca.crt").read_bytes())
    clock.off += 3
    assert held.look_up("t-100").credential == PAIR
