"""Vault is sealed, down, slow, or a proxy answers in its place. The outcome of a lookup is then DOWN."""

from __future__ import annotations

import asyncio
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from hooks.aruba.credentials import vault, vault_reader
from hooks.aruba.credentials.tenant_cache import CacheAges, TenantCredentialCache, ThreadedRunner
from hooks.aruba.credentials.vault_reader import DOWN_BACKOFF, LookupOutcome, VaultReader
from hooks.aruba.model.failure import Failure
from tests.process.vault.bao import OpenBao
from tests.process.vault.clock import AdjustableClock  # runs `offset` seconds ahead of the real clock
from tests.process.vault.mounts import CREDENTIAL, OTHER_CREDENTIAL, VaultMounts, credential_cache, reader_for
from tests.process.vault.proxy import FakeResponse, Proxy

OUTAGE_RESPONSES = {
    "a proxy's 404": FakeResponse(404, "<html>404 page not found</html>"),
    "a proxy's 403": FakeResponse(403, "<html>blocked</html>"),
    "a page in place of Vault": FakeResponse(200, "<html>welcome</html>"),
    "other JSON in place of Vault": FakeResponse(200, '{"status": "ok"}', "application/json"),
    "other JSON with a 404": FakeResponse(404, '{"message": "no such route"}', "application/json"),
    "a redirect to a login page": FakeResponse(302, "", location="https://login.example/"),
    "a redirect from a standby": FakeResponse(307, "", location="https://active.example/v1/"),
    "a gateway's 502": FakeResponse(502, "<html>bad gateway</html>"),
    "a gateway's timeout": FakeResponse(504, "<html>timeout</html>"),
    "a standby node's 473": FakeResponse(473, '{"errors": []}', "application/json"),
    "too many calls": FakeResponse(429, '{"errors": ["request path: rate limit quota exceeded"]}', "application/json"),
    "a node that lags behind": FakeResponse(412, '{"errors": ["required index state not present"]}'),
    "an empty response": FakeResponse(204, ""),
}


@pytest.mark.field_case(75)
def test_reads_fail_while_vault_is_sealed_and_work_afterwards(unshared_bao: OpenBao) -> None:
    # `unshared_bao` is an OpenBao server for this test alone. "kv" and "approle" are mount paths.
    reader = VaultMounts(unshared_bao, "kv", "approle").create().reader(clock=(clock := AdjustableClock()))
    unshared_bao.seal()
    lookup = reader.look_up("t-100")  # t-100 is a tenant, and CREDENTIAL is its API key
    assert lookup.outcome is LookupOutcome.DOWN
    assert lookup.text == f"Vault at {unshared_bao.url} cannot be used: Vault is sealed"
    unshared_bao.unseal()
    clock.offset += DOWN_BACKOFF  # the reader does not ask Vault again before that
    assert reader.look_up("t-100").credential == CREDENTIAL
    unshared_bao.seal()
    assert reader.look_up("t-100").outcome is LookupOutcome.DOWN
    unshared_bao.unseal()
    assert reader.look_up("t-100").credential == CREDENTIAL


@pytest.mark.field_case(75)
def test_reads_work_again_after_vault_has_lost_its_storage(unshared_bao: OpenBao, tmp_path: Path) -> None:
    """The old token, role and secrets are unknown after the restart. The operator logs in again."""
    config = VaultMounts(unshared_bao, "kv", "approle").create().config()
    clock = AdjustableClock()
    reader = VaultReader(vault, lambda: config, clock)
    assert reader.look_up("t-100").credential == CREDENTIAL
    unshared_bao.process.kill()
    unshared_bao.process.wait()
    lookup = reader.look_up("t-100")
    assert lookup.outcome is LookupOutcome.DOWN
    assert lookup.text == f"Vault at {unshared_bao.url} cannot be used: the connection was refused"
    unshared_bao.process = unshared_bao.restart(tmp_path).process
    config = VaultMounts(unshared_bao, "kv", "approle").create().config()
    assert reader.look_up("t-100").credential == CREDENTIAL


@pytest.mark.parametrize("name", OUTAGE_RESPONSES)
def test_a_response_that_is_not_from_vault_counts_as_an_outage(mounts: VaultMounts, proxy: Proxy, name: str) -> None:
    """Credentials stay in use. Neither the login nor the secret counts as rejected."""
    reader = mounts.reader(proxy.url, clock := AdjustableClock())
    proxy.replacement = ("/login$", OUTAGE_RESPONSES[name])  # a pattern for the path, and the response
    assert reader.look_up("t-100").outcome is LookupOutcome.DOWN
    proxy.replacement = None
    clock.offset += DOWN_BACKOFF
    assert reader.look_up("t-100").credential == CREDENTIAL
    proxy.replacement = ("/data/", OUTAGE_RESPONSES[name])
    lookup = reader.look_up("t-100")
    assert lookup.outcome is LookupOutcome.DOWN
    assert lookup.text.startswith(f"Vault at {proxy.url} cannot be used: ")
    assert "\n" not in lookup.text
    proxy.replacement = None
    assert reader.look_up("t-100").credential == CREDENTIAL


def test_redirects_are_not_followed(mounts: VaultMounts, proxy: Proxy) -> None:
    """The request would send the token or secret_id to another server."""
    proxy.replacement = ("/login$", FakeResponse(307, "", location=f"{proxy.url}/v1/elsewhere"))
    lookup = mounts.reader(proxy.url).look_up("t-100")
    assert "(HTTP 307) is not from Vault: check vault-address" in lookup.text
    assert proxy.paths("elsewhere") == []


@pytest.mark.field_case(93)
def test_concurrent_lookups_share_one_login_that_times_out(
    mounts: VaultMounts, proxy: Proxy, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(vault, "REQUEST_TIMEOUT", 2.5)
    monkeypatch.setattr(vault_reader, "DOWN_BACKOFF", 2.0)  # shorter than the timeout itself
    proxy.unanswered_path = "/login$"
    reader = mounts.reader(proxy.url)
    with ThreadPoolExecutor(16) as pool:
        result = list(pool.map(reader.look_up, [f"t-{number}" for number in range(48)]))
    assert {lookup.outcome for lookup in result} == {LookupOutcome.DOWN}
    assert "no answer in time" in result[0].text
    assert proxy.logins == 1


@pytest.mark.field_case(93)
def test_a_token_renewal_without_an_answer_blocks_only_one_call(
    mounts: VaultMounts, proxy: Proxy, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(vault, "REQUEST_TIMEOUT", 3.0)
    reader = mounts.reader(proxy.url, clock := AdjustableClock())
    reader.look_up("t-100")  # logs in
    clock.offset = 0.9 * 32 * 24 * 3600  # near the end of a token's default life of 32 days
    proxy.unanswered_path = "renew-self"
    with ThreadPoolExecutor(8) as pool:
        result = list(pool.map(reader.look_up, ["t-100", "t-200"] * 8))
    assert {lookup.outcome for lookup in result} == {LookupOutcome.OK}
    assert len([path for path in proxy.arrived if "renew-self" in path]) == 1  # `arrived` includes unanswered requests


@pytest.mark.real_time
@pytest.mark.field_case(75)
async def test_cached_credentials_are_used_for_a_limited_time(unshared_bao: OpenBao) -> None:
    config = VaultMounts(unshared_bao, "kv", "approle").create().config()
    clock, outcomes = AdjustableClock(), []
    look_up = reader_for(config, clock).look_up
    tenants = TenantCredentialCache(
        look_up,
        lambda: CacheAges(refresh_after=10, expire_after=100),
        clock,
        ThreadedRunner(),
        lambda _tenant, outcome, _text: outcomes.append(outcome),  # called after each lookup
    )
    assert await tenants.get_credential("t-100") == CREDENTIAL
    unshared_bao.seal()
    for offset in (11, 60, 99):  # between refresh_after and expire_after
        clock.offset = offset
        assert await tenants.get_credential("t-100") == CREDENTIAL
        assert isinstance(await tenants.get_credential("t-200"), Failure)  # it was never cached
    clock.offset = 101  # just after expire_after
    failure = await tenants.get_credential("t-100")
    assert isinstance(failure, Failure)
    cause = f"Vault at {unshared_bao.url} cannot be used: Vault is sealed"
    assert failure.text == f"no credentials for tenant t-100: {cause}"
    unshared_bao.unseal()
    clock.offset = 200
    assert await tenants.get_credential("t-100") == CREDENTIAL
    assert set(outcomes) == {LookupOutcome.OK, LookupOutcome.DOWN}


@pytest.mark.real_time
@pytest.mark.field_case(75)
async def test_a_slow_secret_blocks_only_its_tenant(mounts: VaultMounts, proxy: Proxy, monkeypatch: Any) -> None:
    monkeypatch.setattr(vault, "REQUEST_TIMEOUT", 3.0)
    clock = AdjustableClock()
    tenants = credential_cache(mounts.reader(proxy.url, clock), clock)
    proxy.unanswered_path = "/data/t-100$"
    slow = asyncio.gather(*(tenants.get_credential("t-100") for _ in range(50)))
    await asyncio.sleep(0)  # lets the slow calls start first
    assert await tenants.get_credential("t-200") == OTHER_CREDENTIAL
    assert not slow.done()
    assert {type(result) for result in await slow} == {Failure}
    assert len([path for path in proxy.arrived if path.endswith("/t-100")]) == 1
