"""The operator's Vault token is renewed, replaced in time, and requested only once. `proxy` records the requests."""

from __future__ import annotations

import asyncio
from concurrent.futures import ThreadPoolExecutor

import pytest

from hooks.aruba.credentials.vault_reader import MIN_AGE_FOR_RELOGIN, LookupOutcome, VaultReader
from hooks.common.clock import SystemClock
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.mounts import VaultMounts, credential_cache
from tests.process.vault.proxy import Proxy

pytestmark = pytest.mark.real_time


async def outcomes_during(reader: VaultReader, seconds: float, every: float = 0.1) -> set[LookupOutcome]:
    """Reads the credentials of the tenant t-100 repeatedly for so many seconds. Returns the outcomes."""
    clock, result = SystemClock(), set()
    end = clock.monotonic() + seconds
    while clock.monotonic() < end:
        result.add((await asyncio.to_thread(reader.look_up, "t-100")).outcome)
        await asyncio.sleep(every)
    return result


@pytest.mark.field_case(72)
async def test_a_token_is_replaced_at_the_end_of_its_life(mounts: VaultMounts, proxy: Proxy) -> None:
    """Tokens are valid for 2 s and can be renewed up to 3 s, so the 5 s of reads need at least two logins."""
    mounts.configure_role(token_ttl="2s", token_max_ttl="3s")  # `mounts`: this test's own KV engine and AppRole
    assert await outcomes_during(mounts.reader(proxy.url), seconds=5) == {LookupOutcome.OK}
    assert proxy.count_responses(403) <= 1
    assert 2 <= proxy.logins <= 4
    assert len(proxy.paths("renew-self")) <= 5  # the requests whose path contains this text


@pytest.mark.field_case(72)
async def test_a_token_is_renewed(mounts: VaultMounts, proxy: Proxy) -> None:
    mounts.configure_role(token_ttl="2s", token_max_ttl="1h")
    assert await outcomes_during(mounts.reader(proxy.url), seconds=3.2) == {LookupOutcome.OK}  # outlasts token_ttl
    assert proxy.logins == 1
    assert 1 <= len(proxy.paths("renew-self")) <= 3  # one renewal after each two thirds of token_ttl
    assert proxy.count_responses(403) == 0


@pytest.mark.field_case(72)
async def test_a_token_that_cannot_be_renewed_is_replaced(mounts: VaultMounts, proxy: Proxy) -> None:
    """The second login comes after two thirds of 4 s. Vault counts whole seconds, so the token may end after 3 s."""
    mounts.configure_role(token_type="batch", token_ttl="4s")
    assert await outcomes_during(mounts.reader(proxy.url), seconds=3.5) == {LookupOutcome.OK}
    assert proxy.count_responses(403) == 0
    assert proxy.logins == 2
    assert proxy.paths("renew-self") == []


@pytest.mark.field_case(72)
def test_a_token_with_limited_uses_is_replaced(mounts: VaultMounts, proxy: Proxy) -> None:
    mounts.configure_role(token_num_uses=4)
    reader = mounts.reader(proxy.url)
    assert {reader.look_up("t-100").outcome for _ in range(12)} == {LookupOutcome.OK}
    assert proxy.logins <= 4  # 12 reads, with 4 uses for each token
    assert proxy.count_responses(403) <= 2 * proxy.logins


@pytest.mark.field_case(72)
def test_parallel_reads_share_one_login(mounts: VaultMounts, proxy: Proxy) -> None:
    reader = mounts.reader(proxy.url)
    with ThreadPoolExecutor(16) as pool:
        result = list(pool.map(reader.look_up, ["t-100", "t-200"] * 16))
    assert {lookup.outcome for lookup in result} == {LookupOutcome.OK}
    assert proxy.logins == 1


@pytest.mark.field_case(72)
def test_parallel_reads_with_a_revoked_token_share_one_login(mounts: VaultMounts, proxy: Proxy) -> None:
    reader = mounts.reader(proxy.url)
    reader.look_up("t-100")  # logs in
    mounts.call("POST", "auth/token/revoke", {"token": proxy.answered[-1].token})  # the token of the last request
    with ThreadPoolExecutor(16) as pool:
        result = list(pool.map(reader.look_up, ["t-100", "t-200"] * 8))
    assert {lookup.outcome for lookup in result} == {LookupOutcome.OK}
    assert proxy.logins == 2


@pytest.mark.field_case(72)
async def test_parallel_calls_read_each_secret_once(mounts: VaultMounts, proxy: Proxy) -> None:
    clock = AdjustableClock()
    tenants = credential_cache(mounts.reader(proxy.url, clock), clock)
    credentials = await asyncio.gather(*(tenants.get_credential(f"t-{number % 2 + 1}00") for number in range(50)))
    assert {credential.client_id for credential in credentials} == {"id-100", "id-200"}
    assert (proxy.logins, len(proxy.paths("/data/"))) == (1, 2)


@pytest.mark.field_case(72)
async def test_a_new_policy_of_the_role_applies_after_some_minutes(mounts: VaultMounts, proxy: Proxy) -> None:
    """A token keeps the policies of its login. A token without permission is replaced when it is a few minutes old."""
    clock = AdjustableClock()
    reader = mounts.reader(proxy.url, clock)
    mounts.allow("t-200")  # the role may now read only this tenant's secret
    assert reader.look_up("t-100").outcome is LookupOutcome.DENIED
    mounts.call("PUT", "sys/policies/acl/late", {"policy": f'path "{mounts.mount}/data/*" {{capabilities = ["read"]}}'})
    mounts.configure_role(token_policies=[mounts.policy, "late"])
    assert reader.look_up("t-100").outcome is LookupOutcome.DENIED
    assert proxy.logins == 1
    clock.offset = MIN_AGE_FOR_RELOGIN  # advances the clock by so many seconds
    assert reader.look_up("t-100").outcome is LookupOutcome.OK
    assert proxy.logins == 2


@pytest.mark.parametrize("allowed", ["t-100", "*"])
def test_an_edited_policy_needs_no_new_login(mounts: VaultMounts, proxy: Proxy, allowed: str) -> None:
    mounts.allow("t-200")
    reader = mounts.reader(proxy.url)
    denied = reader.look_up("t-100")
    assert denied.outcome is LookupOutcome.DENIED
    assert f"no permission to read {mounts.mount}/t-100. If the operator is meant to manage" in denied.text
    mounts.allow(allowed)
    assert reader.look_up("t-100").outcome is LookupOutcome.OK
    assert proxy.logins == 1
