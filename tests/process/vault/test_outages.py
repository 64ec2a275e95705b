"""Vault is sealed, down, slow, or a proxy answers in its place."""

from __future__ import annotations

import asyncio
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from hooks.aruba.credentials import vault, vault_reader
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenant_cache import CacheAges, TenantCredentialCache, ThreadedRunner
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultReader
from hooks.aruba.model.failure import Failure
from tests.process.vault.bao import Bao
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.place import Place
from tests.process.vault.proxy import Proxy, Spoilt

PAIR = Credential("id-100", "secret-100")
PAGES = {
    "a proxy's 404": Spoilt(404, "<html>404 page not found</html>"),
    "a proxy's 403": Spoilt(403, "<html>blocked</html>"),
    "a page in place of Vault": Spoilt(200, "<html>welcome</html>"),
    "other JSON in place of Vault": Spoilt(200, '{"status": "ok"}', "application/json"),
    "other JSON with a 404": Spoilt(404, '{"message": "no such route"}', "application/json"),
    "a way to a login page": Spoilt(302, "", location="https://login.example/"),
    "a standby that sends elsewhere": Spoilt(307, "", location="https://active.example/v1/"),
    "a gateway": Spoilt(502, "<html>bad gateway</html>"),
    "a gateway out of time": Spoilt(504, "<html>timeout</html>"),
    "a standby": Spoilt(473, '{"errors": []}', "application/json"),
    "too many calls": Spoilt(429, '{"errors": ["request path: rate limit quota exceeded"]}', "application/json"),
    "a state that is not known here": Spoilt(412, '{"errors": ["required index state not present"]}'),
    "nothing": Spoilt(204, ""),
}


def furnished(bao: Bao) -> Place:
    place = Place(bao, "kv", "approle").furnish()
    place.put("t-100", "id-100", "secret-100")
    place.put("t-200", "id-200", "secret-200")
    return place


@pytest.mark.field_case(75)
def test_sealed_and_unsealed_again(own: Bao) -> None:
    way = furnished(own).access()
    clock = AdjustableClock()
    own.seal()
    held = VaultReader(vault, lambda: way, clock)
    look = held.look_up("t-100")
    assert look.outcome is LookupOutcome.DOWN
    assert look.text == f"Vault at {own.url} cannot be used: Vault is sealed"
    own.unseal()
    clock.off += 3
    assert held.look_up("t-100").credential == PAIR
    own.seal()
    assert held.look_up("t-100").outcome is LookupOutcome.DOWN
    own.unseal()
    assert held.look_up("t-100").credential == PAIR


@pytest.mark.field_case(75)
def test_vault_returns_with_an_empty_storage(own: Bao, tmp_path: Path) -> None:
    """The old token, role and secrets are unknown after the restart. The operator logs in again."""
    way = furnished(own).access()
    clock = AdjustableClock()
    held = VaultReader(vault, lambda: way, clock)
    assert held.look_up("t-100").credential == PAIR
    own.process.kill()
    own.process.wait()
    look = held.look_up("t-100")
    assert look.outcome is LookupOutcome.DOWN
    assert look.text == f"Vault at {own.url} cannot be used: the connection was refused"
    own.process = own.restart(tmp_path).process
    place = furnished(own)
    way = replace(place.access())
    assert held.look_up("t-100").credential == PAIR


@pytest.mark.parametrize("what", PAGES)
def test_a_response_that_is_not_from_vault_counts_as_an_outage(place: Place, proxy: Proxy, what: str) -> None:
    """Credentials stay in use. Neither the login nor the secret counts as rejected."""
    way = place.access(proxy.url)
    proxy.spoil = ("/login$", PAGES[what])
    clock = AdjustableClock()
    held = VaultReader(vault, lambda: way, clock)
    assert held.look_up("t-100").outcome is LookupOutcome.DOWN
    proxy.spoil = None
    clock.off += 3
    assert held.look_up("t-100").credential == PAIR
    proxy.spoil = ("/data/", PAGES[what])
    look = held.look_up("t-100")
    assert look.outcome is LookupOutcome.DOWN
    assert look.text.startswith(f"Vault at {proxy.url} cannot be used: ")
    assert "\n" not in look.text
    proxy.spoil = None
    assert held.look_up("t-100").credential == PAIR


def test_redirects_are_not_followed(place: Place, proxy: Proxy) -> None:
    """The request would send the token or secret_id to another server."""
    way = place.access(proxy.url)
    proxy.spoil = ("/login$", Spoilt(307, "", location=f"{proxy.url}/v1/elsewhere"))
    look = VaultReader(vault, lambda: way, AdjustableClock()).look_up("t-100")
    assert "(HTTP 307) is not from Vault: check vault-address" in look.text
    assert proxy.paths("elsewhere") == []


@pytest.mark.field_case(93)
def test_many_calls_share_one_timeout_of_vault(place: Place, proxy: Proxy, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(vault, "REQUEST_TIMEOUT", 2.5)
    monkeypatch.setattr(vault_reader, "DOWN_BACKOFF", 2.0)  # shorter than the timeout itself
    way = place.access(proxy.url)
    proxy.hold = "/login$"
    held = VaultReader(vault, lambda: way, AdjustableClock())
    with ThreadPoolExecutor(16) as pool:
        found = list(pool.map(held.look_up, [f"t-{number}" for number in range(48)]))
    assert {look.outcome for look in found} == {LookupOutcome.DOWN}
    assert "no answer in time" in found[0].text
    assert proxy.logins == 1


@pytest.mark.field_case(93)
def test_a_token_renewal_without_an_answer_blocks_only_one_call(
    place: Place, proxy: Proxy, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(vault, "REQUEST_TIMEOUT", 3.0)
    way = place.access(proxy.url)
    clock = AdjustableClock()
    held = VaultReader(vault, lambda: way, clock)
    held.look_up("t-100")
    clock.off = 0.9 * 32 * 24 * 3600
    proxy.hold = "renew-self"
    with ThreadPoolExecutor(8) as pool:
        found = list(pool.map(held.look_up, ["t-100", "t-200"] * 8))
    assert {look.outcome for look in found} == {LookupOutcome.OK}
    assert len([path for path in proxy.arrived if "renew-self" in path]) == 1


@pytest.mark.real_time
@pytest.mark.field_case(75)
async def test_cached_credentials_are_used_for_a_limited_time(own: Bao) -> None:
    way = furnished(own).access()
    clock, told = AdjustableClock(), []
    looks = VaultReader(vault, lambda: way, clock).look_up
    tenants = TenantCredentialCache(
        looks, lambda: CacheAges(10, 100), clock, ThreadedRunner(), lambda *how: told.append(how[0])
    )
    assert await tenants.get_credential("t-100") == PAIR
    own.seal()
    for off in (11, 60, 99):
        clock.off = off
        assert await tenants.get_credential("t-100") == PAIR
        assert isinstance(await tenants.get_credential("t-200"), Failure)
    clock.off = 101
    failure = await tenants.get_credential("t-100")
    assert isinstance(failure, Failure)
    assert failure.text == f"no credentials for tenant t-100: Vault at {own.url} cannot be used: Vault is sealed"
    own.unseal()
    clock.off = 200
    assert await tenants.get_credential("t-100") == PAIR
    assert set(told) == {LookupOutcome.OK, LookupOutcome.DOWN}


@pytest.mark.real_time
@pytest.mark.field_case(75)
async def test_a_slow_secret_blocks_only_its_tenant(place: Place, proxy: Proxy, monkeypatch: Any) -> None:
    monkeypatch.setattr(vault, "REQUEST_TIMEOUT", 3.0)
    way = place.access(proxy.url)
    clock = AdjustableClock()
    tenants = TenantCredentialCache(VaultReader(vault, lambda: way, clock).look_up, CacheAges, clock, ThreadedRunner())
    proxy.hold = "/data/t-100$"
    slow = asyncio.gather(*(tenants.get_credential("t-100") for _ in range(50)))
    await asyncio.sleep(0)
    assert await tenants.get_credential("t-200") == Credential("id-200", "secret-200")
    assert not slow.done()
    assert {type(found) for found in await slow} == {Failure}
    assert len([path for path in proxy.arrived if path.endswith("/t-100")]) == 1
