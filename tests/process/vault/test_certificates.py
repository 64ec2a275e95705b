"""Vault with TLS: only the CA in `vault-ca-file` is accepted."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import pytest
import trustme

from hooks.aruba.credentials.vault_reader import DOWN_BACKOFF, LookupOutcome, VaultLookup
from tests.process.vault.bao import OpenBao, running_tls_server
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.mounts import CREDENTIAL, VaultMounts

UNTRUSTED = "certificate is not signed by a trusted CA (vault-ca-file, vault-address)"


class TlsVault(NamedTuple):
    bao: OpenBao
    mounts: VaultMounts  # the KV engine with the tenants' secrets, and the AppRole that may read them
    folder: Path


@pytest.fixture(scope="module")
def tls_vault(tmp_path_factory: pytest.TempPathFactory) -> Iterator[TlsVault]:
    """A server with a certificate of a private CA, initialised and unsealed."""
    folder = tmp_path_factory.mktemp("tls")
    ca = trustme.CA()
    certificate = ca.issue_cert("127.0.0.1")
    ca.cert_pem.write_to_path(str(folder / "ca.crt"))
    trustme.CA().cert_pem.write_to_path(str(folder / "foreign.crt"))
    (folder / "invalid.crt").write_text("no certificate")
    certificate.private_key_and_cert_chain_pem.write_to_path(str(folder / "tls.crt"))
    certificate.private_key_pem.write_to_path(str(folder / "tls.key"))
    with running_tls_server(folder, folder / "tls.crt", folder / "tls.key", folder / "ca.crt") as bao:
        yield TlsVault(bao, VaultMounts(bao, "kv", "approle").create(), folder)


def look_up(tls_vault: TlsVault, ca: str, address: str = "") -> VaultLookup:
    """Reads the credentials of the tenant t-100, which are `CREDENTIAL`, with this file as `vault-ca-file`."""
    return tls_vault.mounts.reader(address, ca_file=str(tls_vault.folder / ca) if ca else "").look_up("t-100")


def test_the_configured_ca_is_accepted(tls_vault: TlsVault) -> None:
    assert look_up(tls_vault, "ca.crt").credential == CREDENTIAL


@pytest.mark.parametrize(
    ("ca", "message"),
    [("foreign.crt", UNTRUSTED), ("", UNTRUSTED), ("absent.crt", "vault-ca-file"), ("invalid.crt", "vault-ca-file")],
)
def test_another_ca_or_an_unusable_file_is_reported(tls_vault: TlsVault, ca: str, message: str) -> None:
    result = look_up(tls_vault, ca)
    assert (result.outcome, message in result.text) == (LookupOutcome.DOWN, True), result


def test_environment_variables_do_not_set_the_ca(tls_vault: TlsVault, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "VAULT_CACERT", "SSL_CERT_FILE"):
        monkeypatch.setenv(name, str(tls_vault.folder / "ca.crt"))
    assert look_up(tls_vault, ca="").outcome is LookupOutcome.DOWN  # DOWN: Vault cannot be used


def test_a_certificate_for_another_host_is_rejected(tls_vault: TlsVault) -> None:
    result = look_up(tls_vault, "ca.crt", tls_vault.bao.url.replace("127.0.0.1", "localhost"))
    assert result.outcome is LookupOutcome.DOWN
    assert "vault-ca-file" in result.text
    assert "localhost" in result.text


def test_http_instead_of_https_is_reported(tls_vault: TlsVault) -> None:
    result = look_up(tls_vault, "ca.crt", tls_vault.bao.url.replace("https", "http"))
    assert result.outcome is LookupOutcome.DOWN
    # The server closes the connection without reading the request, so its answer may be lost.
    assert re.search("HTTP request to an HTTPS server|the connection failed", result.text)


def test_a_changed_ca_file_applies_to_the_next_call(tls_vault: TlsVault, tmp_path: Path) -> None:
    file = tmp_path / "ca.crt"
    file.write_bytes((tls_vault.folder / "foreign.crt").read_bytes())
    reader = tls_vault.mounts.reader(clock=(clock := AdjustableClock()), ca_file=str(file))
    assert reader.look_up("t-100").outcome is LookupOutcome.DOWN
    file.write_bytes(file.read_bytes() + (tls_vault.folder / "ca.crt").read_bytes())
    clock.offset += DOWN_BACKOFF  # the wait before the next attempt after the outcome DOWN
    assert reader.look_up("t-100").credential == CREDENTIAL
