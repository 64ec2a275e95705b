"""The address on which `serve` listens, which depends on the authentication of callers. No test opens a port."""

from __future__ import annotations

from argparse import Namespace

import pytest

from hooks.aruba.settings import Settings
from hooks.common.settings import SettingsWatcher
from hooks.server import CertificateReloader
from hooks.server.startup import ListenerSecurity

ALL_ADDRESSES, LOOPBACK = "0.0.0.0", "127.0.0.1"  # noqa: S104 - no test listens on it
TOKEN = {"ARUBA_HOOK_TOKEN": "a-token-of-the-test-1"}
NO_AUTH = {"ARUBA_HOOK_AUTH": "none"}


def listener_security(tmp_path, host=ALL_ADDRESSES, client_ca=None, tls=False, **environ):
    api_key = {"ARUBA_CLIENT_ID": "id", "ARUBA_CLIENT_SECRET": "secret"}
    certificates = CertificateReloader(tmp_path, client_ca) if tls else None
    return ListenerSecurity(
        SettingsWatcher(Settings, None, None, {**api_key, **environ}),
        Namespace(host=host, client_ca_file=client_ca),
        certificates,
    )


@pytest.mark.parametrize(
    ("environ", "expected_host"),
    [({}, LOOPBACK), (TOKEN, ALL_ADDRESSES), (NO_AUTH, ALL_ADDRESSES)],
)
def test_without_authentication_serve_listens_only_on_this_machine(tmp_path, environ, expected_host):
    security = listener_security(tmp_path, **environ)
    assert security.host == expected_host
    reasons = security.reasons()  # why it is not ready
    assert bool(reasons) == (expected_host == LOOPBACK)
    for option in ("hook-token", "--client-ca-file", "ARUBA_HOOK_AUTH=none"):
        assert all(option in reason for reason in reasons)


@pytest.mark.parametrize("host", ["127.0.0.1", "127.0.0.9", "::1", "localhost"])
def test_an_explicit_local_address_needs_no_authentication(tmp_path, host):
    security = listener_security(tmp_path, host)
    assert (security.host, security.reasons(), security.notes()) == (host, (), ())  # notes are warnings
    assert security.authorise({}) is None  # None: a request without headers is accepted


def test_client_certificates_allow_all_addresses(tmp_path):
    security = listener_security(tmp_path, client_ca=tmp_path / "ca.pem", tls=True)
    assert security.host == ALL_ADDRESSES
    assert security.authorise({}) is None, "the TLS handshake has checked the caller"


def test_an_unencrypted_token_is_reported_but_accepted(tmp_path):
    assert listener_security(tmp_path, **TOKEN).notes() == ("hook-token is sent unencrypted: set --tls-dir",)
    assert listener_security(tmp_path, LOOPBACK, **TOKEN).notes() == ()
