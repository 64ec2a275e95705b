"""The address on which `serve` listens, which depends on the authentication of callers. No test opens a port."""

from __future__ import annotations

from argparse import Namespace

import pytest

from hooks.aruba.settings import Settings
from hooks.common.settings import SettingsWatcher
from hooks.server import CertificateReloader
from hooks.server.startup import ListenerSecurity

EVERYWHERE, HERE = "0.0.0.0", "127.0.0.1"  # noqa: S104 - no test listens on it
TOKEN = {"ARUBA_HOOK_TOKEN": "a-token-of-the-test-1"}
NONE = {"ARUBA_HOOK_AUTH": "none"}


def door(tmp_path, host=EVERYWHERE, client_ca=None, tls=False, **environ):
    pair = {"ARUBA_CLIENT_ID": "id", "ARUBA_CLIENT_SECRET": "secret"}
    certificates = CertificateReloader(tmp_path, client_ca) if tls else None
    return ListenerSecurity(
        SettingsWatcher(Settings, None, None, {**pair, **environ}),
        Namespace(host=host, client_ca_file=client_ca),
        certificates,
    )


@pytest.mark.parametrize(
    ("environ", "wanted"),
    [({}, HERE), (TOKEN, EVERYWHERE), (NONE, EVERYWHERE)],
)
def test_without_authentication_serve_listens_only_on_this_machine(tmp_path, environ, wanted):
    made = door(tmp_path, **environ)
    assert made.host == wanted
    reasons = made.reasons()
    assert bool(reasons) == (wanted == HERE)
    for way_out in ("hook-token", "--client-ca-file", "ARUBA_HOOK_AUTH=none"):
        assert all(way_out in reason for reason in reasons)


@pytest.mark.parametrize("host", ["127.0.0.1", "127.0.0.9", "::1", "localhost"])
def test_an_explicit_local_address_needs_no_authentication(tmp_path, host):
    made = door(tmp_path, host)
    assert (made.host, made.reasons(), made.notes()) == (host, (), ())
    assert made.authorise({}) is None


def test_client_certificates_allow_all_addresses(tmp_path):
    made = door(tmp_path, client_ca=tmp_path / "ca.pem", tls=True)
    assert made.host == EVERYWHERE
    assert made.authorise({}) is None, "the handshake has judged already"


def test_an_unencrypted_token_is_reported_but_accepted(tmp_path):
    assert door(tmp_path, **TOKEN).notes() == ("hook-token is sent unencrypted: set --tls-dir",)
    assert door(tmp_path, HERE, **TOKEN).notes() == ()
