"""Tests that no output of the operator contains a secret, even if other systems return what they received."""

from __future__ import annotations

import asyncio
import base64
import json
import re
import traceback

import pytest

from hooks.aruba.cloud.token_endpoint import Token
from hooks.aruba.cloud.transport import CloudRequest
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.vault_types import VaultConfig, VaultLease
from hooks.aruba.settings import Settings
from hooks.common.http import AsyncClient
from tests.support import kinds
from tests.support.deviating_cloud import deviate
from tests.support.samples import all_samples, create_sample_secrets
from tests.support.system import HOOKS, System, running_system
from tests.support.types import Object
from tests.support.vault import FakeVault, vault_options

pytestmark = pytest.mark.field_case(83)

CLIENT, SECRET = "client-of-the-canary", "canary-client-secret+/=%&"
ROLE, ROLE_SECRET, VAULT_TOKEN = "canary-role-id", "canary-role-secret", "canary-vault-token"
HOOK_TOKEN = "canary-hook-token-0001"
TENANT = "ARU-000001"
BASIC_AUTH = base64.b64encode(f"{CLIENT}:canary-client-secret%2B%2F%3D%25%26".encode()).decode()
"""The client's credentials as they appear in an Authorization header."""
CANARIES = (SECRET, "canary-client-secret", ROLE, ROLE_SECRET, VAULT_TOKEN, HOOK_TOKEN, BASIC_AUTH)
"""The secrets of these tests. They are distinctive, so that a search finds each leak."""
ENVIRON = {
    "ARUBA_ROLE_ID": ROLE,
    "ARUBA_ROLE_SECRET": ROLE_SECRET,
    "ARUBA_HOOK_TOKEN": HOOK_TOKEN,
    "ARUBA_LOG_LEVEL": "trace",
}


class VaultWithCanaryToken(FakeVault):
    def login(self, config: VaultConfig) -> VaultLease:
        lease = super().login(config)
        return lease._replace(token=VAULT_TOKEN)


def response_with_secrets(status: int, valid_tokens: set[str], html: bool = False) -> Object:
    """Returns the response of a fault rule that quotes the client secret and these bearer tokens."""
    bearers = [f"Bearer {token}" for token in valid_tokens]
    text = " ".join([f"client_secret={SECRET}", f"Authorization: Basic {BASIC_AUTH}", SECRET, *bearers])
    if html:
        return {"status": status, "text": f"<html><p>{text}</p></html>", "headers": {"content-type": "text/html"}}
    return {"status": status, "body": {"title": text, "detail": text, "errors": [{"field": "x", "message": text}]}}


async def all_output(system: System) -> str:
    """Returns all output: log, objects, Events, metrics, readiness, and the cloud's list of calls."""
    http = AsyncClient(transport=system.net, base_url=f"http://{HOOKS}")
    pages = [(await http.get(path)).text for path in ("/metrics", "/readyz")]
    calls = json.dumps(await system.admin("GET", "calls"))
    return "\n".join(
        [system.log.getvalue(), json.dumps(await system.objects()), json.dumps(await system.events()), *pages, calls]
    )


def valid_tokens(system: System) -> set[str]:
    return set(system.simulator.world.tokens._tokens)


def leaked_secrets(text: str, extra: set[str]) -> set[str]:
    return {canary for canary in (*CANARIES, *extra) if canary in text}


@pytest.mark.sample(12)
@pytest.mark.parametrize("endpoint", ["token", "cloud"])
@pytest.mark.parametrize("status", [400, 401, 500, 403, 404, 409, 422, 429, 503])
@pytest.mark.parametrize("html", [False, True], ids=["json", "html"])
async def test_secrets_in_responses_are_masked(endpoint: str, status: int, html: bool) -> None:
    """The token endpoint or the API returns all secrets it received, during reads, creates and deletes."""
    vault = VaultWithCanaryToken(**{TENANT: (CLIENT, SECRET)})  # the tenant's API key, as Vault stores it
    async with running_system(**vault_options(vault, **ENVIRON)) as system:
        await system.admin("POST", "tokens", {"clients": {CLIENT: SECRET}})
        await kinds.create_subject(system, "VPC")
        issued = valid_tokens(system)
        assert issued, "tokens were given out"
        if endpoint == "token":
            await system.admin("POST", "tokens", {"revoke": "all"})
        path = "openid-connect/token" if endpoint == "token" else "^/projects"
        sent = set() if endpoint == "token" or status == 401 else issued  # after a 401 the operator uses new tokens
        await system.inject_faults({"match": {"path": path}, "then": response_with_secrets(status, sent, html)})
        await system.apply(kinds.subject("SecurityGroup"))
        await system.annotate("VPC", "shop", reconcile_at="now")  # triggers a read of the cloud
        await system.delete("VPC", "shop")
        await system.until(lambda: has_masked_output_or_waited(system), within=60)
        assert leaked_secrets(await all_output(system), issued) == set()


async def has_masked_output_or_waited(system: System) -> bool:
    """Whether a secret was masked, or 30 s have passed: the operator does not quote every response."""
    return "***" in json.dumps(await system.objects()) + system.log.getvalue() or system.clock.monotonic() > 30


async def test_secrets_in_errors_of_vault_are_masked() -> None:
    """Each error of Vault has its secrets in the message."""
    for failure in ("down", "refuses"):  # attributes of FakeVault: every call fails, or the login is refused
        vault = VaultWithCanaryToken(**{TENANT: (CLIENT, SECRET)})
        setattr(vault, failure, f"secret_id={ROLE_SECRET} role_id {ROLE}")
        async with running_system(**vault_options(vault, **ENVIRON)) as system:
            await system.admin("POST", "tokens", {"clients": {CLIENT: SECRET}})
            await system.apply(*kinds.prerequisites("VPC"), kinds.subject("VPC"))
            await system.until(lambda: has_object_with_text(system, "Vault at"), within=30)
            vault.down = vault.refuses = ""
            await system.until(system.all_active)
            vault.down = f"secret_id={ROLE_SECRET} role_id {ROLE} token {VAULT_TOKEN}"
            await asyncio.sleep(4000)  # longer than the setting credentials-kept (one hour)
            await system.until(lambda: has_object_with_text(system, "cannot be used"), within=600)
            assert leaked_secrets(await all_output(system), valid_tokens(system)) == set()


async def has_object_with_text(system: System, text: str) -> bool:
    return text in json.dumps(await system.objects())


@pytest.mark.quick
async def test_secrets_in_an_unexpected_exception_are_masked(monkeypatch: pytest.MonkeyPatch) -> None:
    vault = VaultWithCanaryToken(**{TENANT: (CLIENT, SECRET)})
    async with running_system(**vault_options(vault, **ENVIRON)) as system:
        await system.admin("POST", "tokens", {"clients": {CLIENT: SECRET}})
        await kinds.create_subject(system, "Project")
        token = next(iter(system.simulator.world.tokens._tokens))  # the one that the operator uses

        async def broken(*args: object, **extra: object) -> object:
            headers = {"authorization": f"Bearer {token}", "client_secret": SECRET}
            raise RuntimeError(f"unexpected: {headers} client_secret={SECRET} {args!r}")

        monkeypatch.setattr("hooks.aruba.cloud.session.CloudSession._attempt", broken)
        await system.annotate("Project", "shop", reconcile_at="now")
        await system.until(lambda: "RuntimeError" in system.log.getvalue(), within=30)
        text = await all_output(system)
        assert "a webhook call failed" in text
        assert leaked_secrets(text, {token}) == set()


def values_with_secrets() -> list[object]:
    """Returns one value of each type that contains a secret."""
    files = {"client-id": "id", "client-secret": SECRET, "hook-token": HOOK_TOKEN}
    sent = CloudRequest("POST", "http://login", "token", {"authorization": f"Bearer {VAULT_TOKEN}"}, data={"x": SECRET})
    return [
        Settings.load({}, files, ENVIRON).settings,
        Credential("id", SECRET),
        VaultConfig("http://vault", role_id=ROLE, role_secret=ROLE_SECRET),
        VaultLease(VAULT_TOKEN, seconds=1.0, renewable=True),
        Token(VAULT_TOKEN, renew_at=0, expires_at=0),
        sent,
    ]


@pytest.mark.parametrize("value", values_with_secrets(), ids=lambda value: type(value).__name__)
def test_types_with_secrets_hide_them(value: object) -> None:
    assert value is not None
    texts = [repr(value), str(value), f"{value}", *traceback.format_exception(ValueError(value))]
    assert not [canary for canary in CANARIES for text in texts if canary in text]


USER_DATA = "#cloud-config\nruncmd: [canary-of-the-user-data]\n"
UNKNOWN_MEMBERS = {"blob": "canary-blob", "extra": {"value": "canary-value", "items": ["canary-item"]}}
"""Members that the operator has never seen, with values that it cannot know."""


async def test_the_log_of_all_kinds_has_no_confidential_value() -> None:
    """Each response has unknown members, and the first write to each path fails with an error that repeats it."""
    refused_paths = set()

    def refuse_once(method: str, path: str, body: Object | None) -> Object | None:
        is_restore = path.endswith("/restores")  # it would not be repeated
        if body is None or is_restore or (method, path) in refused_paths:
            return None
        refused_paths.add((method, path))
        return {"code": "E1", "errorText": f"not now: {json.dumps(body.get('properties', body))}"} | UNKNOWN_MEMBERS

    samples = all_samples()
    for server in (item for item in samples if item["kind"] == "CloudServer"):
        server["spec"] = {key: value for key, value in server["spec"].items() if key != "userDataFrom"}
        server["spec"]["userData"] = USER_DATA
    async with running_system(environ={"ARUBA_LOG_LEVEL": "trace"}, kinds=kinds.KINDS) as system:
        deviate(system, refuse_once, lambda path, body: body | UNKNOWN_MEMBERS)
        await create_sample_secrets(system)
        await system.apply(*samples)
        await system.until(system.all_active, within=1800, every=5)
        await asyncio.sleep(60)  # the connection Secrets are written after that
        secrets = (await system.kube.get("/api/v1/namespaces/default/secrets")).json()["items"]
        values = {
            value
            for secret in secrets
            for key, value in secret["data"].items()
            if re.search("pass|key|config|psk|value|zip", key, re.IGNORECASE)
        }
        values.add(base64.b64encode(USER_DATA.encode()).decode())
        assert len(values) >= 4, "a password, user data, a kubeconfig and a certificate's key"
        statuses = json.dumps([item["status"] for item in await system.objects()])
        output = system.log.getvalue() + statuses + json.dumps(await system.events())
        assert ('"blob": "(hidden)"' in output, '"userData": "(hidden)"' in output) == (True, True)
        assert "canary" not in output
        plain = {base64.b64decode(value).decode(errors="replace") for value in values}
        parts = {json.dumps(text[-30:])[1:-1] for text in (*values, *plain, *valid_tokens(system))}
        assert [part for part in parts if part in output] == []
