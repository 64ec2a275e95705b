"""The operator's Vault token is renewed, replaced in time, and requested only once."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pytest

from hooks.aruba.credentials import vault
from hooks.aruba.credentials.tenant_cache import CacheAges, TenantCredentialCache, ThreadedRunner
from hooks.aruba.credentials.vault_reader import MIN_AGE_FOR_RELOGIN, LookupOutcome, VaultReader
from hooks.common.clock import SystemClock
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.place import Place
from tests.process.vault.proxy import Proxy

pytestmark = pytest.mark.real_time


def vaulted(place: Place, proxy: Proxy, clock: AdjustableClock | None = None) -> VaultReader:
    way = place.access(proxy.url)
    return VaultReader(vault, lambda: way, clock or AdjustableClock())


async def looks(held: VaultReader, seconds: float, every: float = 0.1) -> set[LookupOutcome]:
    clock, found = SystemClock(), set()
    end = clock.monotonic() + seconds
    while clock.monotonic() < end:
        found.add((await asyncio.to_thread(held.look_up, "t-100")).outcome)
        await asyncio.sleep(every)
    return found


@pytest.mark.field_case(72)
async def test_a_token_is_replaced_at_the_end_of_its_life(place: Place, proxy: Proxy) -> None:
    """Tokens are valid for 2 s and can be renewed up to 3 s. The test lasts longer than that."""
    place.role(token_ttl="2s", token_max_ttl="3s")
    assert await looks(vaulted(place, proxy), 5) == {LookupOutcome.OK}
    assert proxy.statuses(403) <= 1
    assert 2 <= proxy.logins <= 4
    assert len(proxy.paths("renew-self")) <= 5


@pytest.mark.field_case(72)
async def test_a_token_is_renewed(place: Place, proxy: Proxy) -> None:
    place.role(token_ttl="2s", token_max_ttl="1h")
    assert await looks(vaulted(place, proxy), 3.2) == {LookupOutcome.OK}
    assert proxy.logins == 1
    assert 1 <= len(proxy.paths("renew-self")) <= 3
    assert proxy.statuses(403) == 0


@pytest.mark.field_case(72)
async def test_a_token_that_cannot_be_renewed_is_replaced(place: Place, proxy: Proxy) -> None:
    """Vault counts the life of a batch token in whole seconds, so it can be one second shorter. Four are enough."""
    place.role(token_type="batch", token_ttl="4s")
    assert await looks(vaulted(place, proxy), 3.5) == {LookupOutcome.OK}
    assert proxy.statuses(403) == 0
    assert proxy.logins == 2
    assert proxy.paths("renew-self") == []


@pytest.mark.field_case(72)
def test_a_token_with_limited_uses(place: Place, proxy: Proxy) -> None:
    place.role(token_num_uses=4)
    held = vaulted(place, proxy)
    assert {held.look_up("t-100").outcome for _ in range(12)} == {LookupOutcome.OK}
    assert proxy.logins <= 4
    assert proxy.statuses(403) <= 2 * proxy.logins


@pytest.mark.field_case(72)
def test_parallel_reads_share_one_login(place: Place, proxy: Proxy) -> None:
    held = vaulted(place, proxy)
    with ThreadPoolExecutor(16) as pool:
        found = list(pool.map(held.look_up, ["t-100", "t-200"] * 16))
    assert {look.outcome for look in found} == {LookupOutcome.OK}
    assert proxy.logins == 1


@pytest.mark.field_case(72)
def test_parallel_reads_with_a_revoked_token_share_one_login(place: Place, proxy: Proxy) -> None:
    held = vaulted(place, proxy)
    held.look_up("t-100")
    place.call("POST", "auth/token/revoke", {"token": proxy.seen[-1].token})
    with ThreadPoolExecutor(16) as pool:
        found = list(pool.map(held.look_up, ["t-100", "t-200"] * 8))
    assert {look.outcome for look in found} == {LookupOutcome.OK}
    assert proxy.logins == 2


@pytest.mark.field_case(72)
async def test_parallel_calls_read_each_secret_once(place: Place, proxy: Proxy) -> None:
    clock = AdjustableClock()
    tenants = TenantCredentialCache(vaulted(place, proxy, clock).look_up, CacheAges, clock, ThreadedRunner())
    pairs = await asyncio.gather(*(tenants.get_credential(f"t-{number % 2 + 1}00") for number in range(50)))
    assert {pair.client_id for pair in pairs} == {"id-100", "id-200"}
    assert (proxy.logins, len(proxy.paths("/data/"))) == (1, 2)


@pytest.mark.field_case(72)
async def test_a_new_policy_of_the_role_applies_after_some_minutes(place: Place, proxy: Proxy) -> None:
    """A token keeps the policies of its login. A token without permission is replaced when it is a few minutes old."""
    clock = AdjustableClock()
    held = vaulted(place, proxy, clock)
    place.allow("t-200")
    assert held.look_up("t-100").outcome is LookupOutcome.DENIED
    place.call("PUT", "sys/policies/acl/late", {"policy": f'path "{place.mount}/data/*" {{capabilities = ["read"]}}'})
    place.role(token_policies=[place.policy, "late"])
    assert held.look_up("t-100").outcome is LookupOutcome.DENIED
    assert proxy.logins == 1
    clock.off = MIN_AGE_FOR_RELOGIN
    assert held.look_up("t-100").outcome is LookupOutcome.OK
    assert proxy.logins == 2


@pytest.mark.parametrize("change", [lambda place: place.allow("t-100"), lambda place: place.allow("*")])
def test_a_changed_policy_applies_at_once(place: Place, proxy: Proxy, change: Callable[[Place], None]) -> None:
    place.allow("t-200")
    held = vaulted(place, proxy)
    denied = held.look_up("t-100")
    assert denied.outcome is LookupOutcome.DENIED
    assert f"no permission to read {place.mount}/t-100: check the policy of the role" in denied.text
    change(place)
    assert held.look_up("t-100").outcome is LookupOutcome.OK
    assert proxy.logins == 1
