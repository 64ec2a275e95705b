"""What is sent to Vault, and which responses withdraw a key. tests/process/vault uses a real OpenBao."""

import json
import ssl
from dataclasses import replace
from datetime import timedelta
from io import BytesIO

import pytest
import requests
from requests.adapters import HTTPAdapter

from hooks.aruba.credentials import vault as vault_api
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultReader
from hooks.aruba.credentials.vault_types import VaultConfig
from tests.support.time import EPOCH

LOGIN = "auth/operators/login"
RENEW = "auth/token/renew-self"
CHECK_TOKEN = "auth/token/lookup-self"
READ = "keys/data/aruba/blue"
KEY = {"client-id": "id", "client-secret": "secret"}
FORBIDDEN = 403, {"errors": ["permission denied"]}
SEALED = 503, {"errors": ["Vault is sealed"]}


def success(**body):
    return 200, {"request_id": "1", **body}


def lease(token, seconds=3600):
    return success(auth={"client_token": token, "lease_duration": seconds, "renewable": True})


class ScriptedVault:
    """Responds by path and records the requests. It is also the clock of its reader."""

    def __init__(self):
        self.config = VaultConfig(
            "https://vault.test", "keys", "aruba", auth_path="operators", role_id="the-role", role_secret="the-secret"
        )
        self.responses = {LOGIN: lease("first-token"), CHECK_TOKEN: success(), READ: success(data={"data": KEY})}
        self.requests = []
        self.options = {}
        self.seconds = 0
        self._reader = VaultReader(vault_api, lambda: self.config, self)

    def monotonic(self):
        return self.seconds

    def now(self):
        return EPOCH + timedelta(seconds=self.seconds)

    def configure(self, **changes):
        self.config = replace(self.config, **changes)

    def look_up(self):
        return self._reader.look_up("blue")

    def tokens_sent_to(self, path):
        return [request.headers.get("X-Vault-Token") for request in self.requests if request.url.endswith(path)]

    def send(self, request, **options):
        self.requests.append(request)
        self.options = options
        scripted = self.responses[request.path_url.removeprefix("/v1/")]
        if isinstance(scripted, Exception):
            raise scripted
        response = requests.Response()
        response.status_code, body = scripted
        response.request = request
        response.url = request.url
        response.raw = BytesIO(json.dumps(body).encode())
        response.headers["Content-Type"] = "application/json"
        if response.status_code == 307:
            response.headers["Location"] = f"https://other.test{request.path_url}"
        return response


@pytest.fixture
def vault(monkeypatch):
    scripted = ScriptedVault()
    monkeypatch.setattr(HTTPAdapter, "send", scripted.send)
    return scripted


def test_the_key_is_read_from_the_configured_place_with_the_token_of_the_login(vault):
    vault.configure(namespace="platform")
    assert vault.look_up().credential == Credential("id", "secret")
    login, read = vault.requests
    assert json.loads(login.body) == {"role_id": "the-role", "secret_id": "the-secret"}
    assert read.headers["X-Vault-Token"] == "first-token"
    assert read.headers["X-Vault-Namespace"] == "platform"


def test_the_kubernetes_login_sends_the_token_of_the_service_account(vault, tmp_path):
    (tmp_path / "jwt").write_text("the-jwt\n")
    vault.configure(auth="kubernetes", role="operator", jwt_file=str(tmp_path / "jwt"))
    assert vault.look_up().outcome is LookupOutcome.OK
    assert json.loads(vault.requests[0].body) == {"role": "operator", "jwt": "the-jwt"}


@pytest.mark.parametrize(("ca_file", "verify"), [("", True), ("own-ca.pem", "own-ca.pem")])
def test_the_environment_chooses_neither_token_nor_proxy_nor_certificates(vault, monkeypatch, ca_file, verify):
    monkeypatch.setenv("VAULT_TOKEN", "another-token")
    monkeypatch.setenv("HTTPS_PROXY", "http://proxy.test")
    monkeypatch.setenv("REQUESTS_CA_BUNDLE", "another-ca.pem")
    vault.configure(ca_file=ca_file)
    vault.look_up()
    assert vault.tokens_sent_to(LOGIN) == [None]
    assert vault.options["verify"] == verify
    assert not vault.options["proxies"]


@pytest.mark.parametrize("path", [LOGIN, READ])
def test_no_secret_follows_a_redirect(vault, path):
    vault.responses[path] = 307, {}
    assert vault.look_up().outcome is LookupOutcome.DOWN
    assert all(request.url.startswith("https://vault.test/") for request in vault.requests)


@pytest.mark.parametrize(
    ("response", "outcome"),
    [
        (FORBIDDEN, LookupOutcome.DENIED),
        ((404, {"errors": []}), LookupOutcome.MISSING),
        ((404, {"request_id": "1", "data": {"metadata": {"deletion_time": "today"}}}), LookupOutcome.MISSING),
        (
            (404, {"request_id": "1", "data": {"metadata": {"deletion_time": "", "destroyed": True}}}),
            LookupOutcome.MISSING,
        ),
        (success(data={"data": {"client-id": "id"}}), LookupOutcome.MISSING),
        (success(data={"data": {"client-secret": "secret"}}), LookupOutcome.MISSING),
        (SEALED, LookupOutcome.DOWN),
        ((403, {"message": "from a proxy"}), LookupOutcome.DOWN),
        ((200, {"message": "from a proxy"}), LookupOutcome.DOWN),
        (requests.ConnectionError("refused"), LookupOutcome.DOWN),
    ],
)
def test_only_a_refusal_by_vault_itself_withdraws_a_key(vault, response, outcome):
    vault.responses[READ] = response
    lookup = vault.look_up()
    assert (lookup.outcome, lookup.credential) == (outcome, None)


@pytest.mark.parametrize(("age", "logins"), [(60, 1), (600, 2)])
def test_a_denied_tenant_remains_denied_and_cannot_use_up_the_secret_id(vault, age, logins):
    vault.look_up()
    vault.seconds = age
    vault.responses |= {LOGIN: lease("second-token"), READ: FORBIDDEN}
    assert [vault.look_up().outcome for _ in range(3)] == [LookupOutcome.DENIED] * 3
    assert len(vault.tokens_sent_to(LOGIN)) == logins


@pytest.mark.parametrize("secret", ["the-role", "the-secret", "first-token"])
def test_a_message_has_no_secret_that_the_response_repeats(vault, secret):
    vault.responses[READ] = 500, {"errors": [f"cannot handle {secret}"]}
    text = vault.look_up().text
    assert "cannot handle" in text
    assert secret not in text


@pytest.mark.parametrize("change", [{"address": "https://new.test"}, {"role_secret": "rotated"}], ids=str)
def test_a_token_is_not_used_after_the_settings_have_changed(vault, change):
    vault.look_up()
    vault.configure(**change)
    vault.responses[LOGIN] = lease("second-token")
    vault.look_up()
    assert vault.tokens_sent_to(READ) == ["first-token", "second-token"]


@pytest.mark.parametrize(
    ("age", "renewal", "token"),
    [
        pytest.param(3000, lease("first-token"), "first-token", id="renewed"),
        pytest.param(3000, SEALED, "first-token", id="still valid"),
        pytest.param(3000, FORBIDDEN, "second-token", id="revoked"),
        pytest.param(3000, lease("first-token", 600), "second-token", id="at its maximum lifetime"),
        pytest.param(3600, SEALED, "second-token", id="expired"),
    ],
)
def test_an_old_token_is_renewed_or_replaced(vault, age, renewal, token):
    vault.look_up()
    vault.seconds = age
    vault.responses |= {LOGIN: lease("second-token"), RENEW: renewal}
    vault.look_up()
    assert vault.tokens_sent_to(READ) == ["first-token", token]


def test_a_token_file_is_read_for_each_lookup(vault, tmp_path):
    vault.configure(auth="token", token_file=str(tmp_path / "token"))
    for token in ("old", "new"):
        (tmp_path / "token").write_text(token)
        vault.look_up()
    assert vault.tokens_sent_to(READ) == ["old", "new"]


@pytest.mark.parametrize(("check", "outcome"), [(success(), LookupOutcome.DENIED), (FORBIDDEN, LookupOutcome.REFUSED)])
def test_a_denial_withdraws_the_key_only_if_the_token_in_the_file_is_valid(vault, tmp_path, check, outcome):
    (tmp_path / "token").write_text("from-file")
    vault.configure(auth="token", token_file=str(tmp_path / "token"))
    vault.responses |= {READ: FORBIDDEN, CHECK_TOKEN: check}
    assert vault.look_up().outcome is outcome


@pytest.mark.parametrize(
    ("refusal", "minutes", "logins"), [((400, {"errors": ["invalid role or secret ID"]}), 35, 2), (FORBIDDEN, 2, 4)]
)
def test_a_refused_login_is_repeated_rarely_until_the_secret_id_is_replaced(vault, refusal, minutes, logins):
    """By default, five logins with an invalid secret ID lock the role."""
    vault.responses[LOGIN] = refusal
    while vault.seconds < minutes * 60:
        assert vault.look_up().outcome is LookupOutcome.REFUSED
        vault.seconds += 10
    assert len(vault.requests) == logins
    vault.configure(role_secret="rotated")
    vault.responses[LOGIN] = lease("first-token")
    assert vault.look_up().outcome is LookupOutcome.OK


def test_the_certificate_of_vault_is_verified_by_the_operators_own_rules(monkeypatch):
    scripted = ScriptedVault()
    contexts = []

    def send(adapter, request, **options):
        contexts.append(adapter.poolmanager.connection_pool_kw.get("ssl_context"))
        return scripted.send(request, **options)

    monkeypatch.setattr(HTTPAdapter, "send", send)
    scripted.look_up()
    assert contexts[0].verify_mode is ssl.CERT_REQUIRED
    assert contexts[0].check_hostname
    assert not contexts[0].hostname_checks_common_name
    assert contexts[0].get_ca_certs() == []
