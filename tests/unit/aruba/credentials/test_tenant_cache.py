"""The cache of tenants' credentials: when it is refreshed, and which callers wait for a lookup."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from collections.abc import Callable

import pytest

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenant_cache import FAILED_BACKOFF, REJECTED_BACKOFF, CacheAges, TenantCredentialCache
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultLookup
from hooks.aruba.model.failure import Failure
from tests.support.time import LoopClock

FIRST_KEY, SECOND_KEY = Credential("id-1", "secret-1"), Credential("id-2", "secret-2")
_, MAX_BACKOFF = FAILED_BACKOFF  # the shortest and the longest wait after a failed lookup, in seconds


class CacheHarness:
    """A cache whose lookups return `results` after `delay` seconds. The argument `t_1` is for the tenant t-1."""

    def __init__(self, **tenants: VaultLookup) -> None:
        self.results = {name.replace("_", "-"): lookup for name, lookup in tenants.items()}
        self.delay: dict[str, float] = {}
        self.looked_up: list[str] = []
        self.cache = TenantCredentialCache(
            self.look_up, lambda: CacheAges(refresh_after=300, expire_after=3600), LoopClock(), self.run_lookup
        )

    def look_up(self, tenant: str) -> VaultLookup:
        return self.results.get(tenant, VaultLookup(LookupOutcome.MISSING, None, "there is no secret"))

    async def run_lookup(self, look_up: Callable[[str], VaultLookup], tenant: str) -> VaultLookup:
        self.looked_up.append(tenant)
        await asyncio.sleep(self.delay.get(tenant, 0.01))
        return look_up(tenant)

    async def get_credential(self, tenant: str = "t-1") -> Credential | Failure:
        return await self.cache.get_credential(tenant)


def successful_lookup(credential: Credential) -> VaultLookup:
    return VaultLookup(LookupOutcome.OK, credential)


VAULT_SEALED = VaultLookup(LookupOutcome.DOWN, None, "Vault is sealed")
LOGIN_REFUSED = VaultLookup(LookupOutcome.REFUSED, None, "refused")  # Vault has refused the operator's login
SECRET_MISSING = VaultLookup(LookupOutcome.MISSING, None, "there is no secret")
READ_DENIED = VaultLookup(LookupOutcome.DENIED, None, "no permission")


@pytest.fixture
def harness():
    return CacheHarness(t_1=successful_lookup(FIRST_KEY))


async def test_parallel_callers_share_one_lookup_per_tenant() -> None:
    harness = CacheHarness(t_1=successful_lookup(FIRST_KEY), t_2=successful_lookup(SECOND_KEY))
    credentials = await asyncio.gather(*(harness.get_credential(f"t-{number % 2 + 1}") for number in range(40)))
    assert credentials == [FIRST_KEY, SECOND_KEY] * 20
    assert sorted(harness.looked_up) == ["t-1", "t-2"]


@pytest.mark.field_case(75)
async def test_a_slow_lookup_delays_only_its_own_tenant() -> None:
    harness = CacheHarness(t_1=successful_lookup(FIRST_KEY), t_2=successful_lookup(SECOND_KEY))
    harness.delay["t-1"] = 20
    slow = asyncio.ensure_future(harness.get_credential("t-1"))
    await asyncio.sleep(0)
    began = LoopClock().monotonic()
    assert await harness.get_credential("t-2") == SECOND_KEY
    assert LoopClock().monotonic() - began < 0.1
    assert await slow == FIRST_KEY


async def test_an_old_credential_is_refreshed_in_the_background(harness: CacheHarness) -> None:
    await harness.get_credential()
    harness.results["t-1"], harness.delay["t-1"] = successful_lookup(SECOND_KEY), 5
    await asyncio.sleep(301)  # past `refresh_after`
    began = LoopClock().monotonic()
    assert await harness.get_credential() == FIRST_KEY
    assert LoopClock().monotonic() == began
    await asyncio.sleep(6)
    assert await harness.get_credential() == SECOND_KEY
    assert harness.looked_up == ["t-1"] * 2


@pytest.mark.field_case(75)
async def test_during_a_vault_outage_the_cached_credential_is_used_for_an_hour(harness: CacheHarness) -> None:
    await harness.get_credential()
    harness.results["t-1"] = VAULT_SEALED
    for _ in range(3590):  # until just before the credential expires
        await asyncio.sleep(1)
        assert await harness.get_credential() == FIRST_KEY
    # Lookups fail for 3300 s, from the first refresh on. The first retries come sooner than the longest backoff.
    assert 3300 / MAX_BACKOFF <= len(harness.looked_up) <= 3300 / MAX_BACKOFF + 6
    await asyncio.sleep(11)  # past `expire_after`
    failure = await harness.get_credential()
    assert isinstance(failure, Failure)
    assert failure.text == "no credentials for tenant t-1: Vault is sealed"
    harness.results["t-1"] = successful_lookup(FIRST_KEY)
    await asyncio.sleep(MAX_BACKOFF)
    assert await harness.get_credential() == FIRST_KEY


@pytest.mark.parametrize("lookup", [SECRET_MISSING, READ_DENIED], ids=["deleted", "denied"])
async def test_a_credential_withdrawn_in_vault_is_dropped_after_the_next_lookup(
    harness: CacheHarness, lookup: VaultLookup
) -> None:
    await harness.get_credential()
    harness.results["t-1"] = lookup
    await asyncio.sleep(301)  # past `refresh_after`
    await harness.get_credential()  # starts the lookup in the background
    await asyncio.sleep(1)
    assert isinstance(await harness.get_credential(), Failure)


async def test_a_missing_credential_is_looked_up_less_and_less_often() -> None:
    harness = CacheHarness()
    for _ in range(600):
        assert isinstance(await harness.get_credential(), Failure)
        await asyncio.sleep(1)
    assert 10 <= len(harness.looked_up) <= 14  # the backoff grows from 5 s to 60 s


@pytest.mark.field_case(79)
async def test_a_rejected_credential_is_looked_up_again_once(harness: CacheHarness) -> None:
    await harness.get_credential()
    await asyncio.sleep(REJECTED_BACKOFF)  # the shortest time between lookups when the cloud rejects a credential
    harness.results["t-1"] = successful_lookup(SECOND_KEY)
    for _ in range(100):
        harness.cache.report_rejected("t-1", FIRST_KEY)
    assert await asyncio.gather(*(harness.get_credential() for _ in range(20))) == [SECOND_KEY] * 20
    harness.cache.report_rejected("t-1", FIRST_KEY)  # a late report about the old credential has no effect
    assert await harness.get_credential() == SECOND_KEY
    assert len(harness.looked_up) == 2


@pytest.mark.field_case(77)
async def test_a_credential_that_stays_rejected_is_looked_up_rarely(harness: CacheHarness) -> None:
    for _ in range(100):
        credential = await harness.get_credential()
        assert credential == FIRST_KEY
        harness.cache.report_rejected("t-1", FIRST_KEY)
        await asyncio.sleep(1)
    assert 8 <= len(harness.looked_up) <= 100 / REJECTED_BACKOFF + 1


@pytest.mark.parametrize("lookup", [VAULT_SEALED, LOGIN_REFUSED])
@pytest.mark.field_case(79)
async def test_a_rejected_credential_is_kept_while_vault_is_unavailable(
    harness: CacheHarness, lookup: VaultLookup
) -> None:
    """No other credential is available, and the rejection may be a mistake."""
    await harness.get_credential()
    await asyncio.sleep(REJECTED_BACKOFF)
    harness.results["t-1"] = lookup
    harness.cache.report_rejected("t-1", FIRST_KEY)
    assert await harness.get_credential() == FIRST_KEY


async def test_a_cancelled_caller_does_not_end_the_lookup_for_the_others(harness: CacheHarness) -> None:
    harness.delay["t-1"] = 3
    cancelled, waiting = (asyncio.ensure_future(harness.get_credential()) for _ in range(2))
    await asyncio.sleep(1)
    cancelled.cancel()
    assert await waiting == FIRST_KEY
    assert harness.looked_up == ["t-1"]


@pytest.mark.parametrize("tenant", ["", "..", "t-2/../t-1", "t-1?version=1"])
async def test_an_invalid_tenant_never_becomes_a_path_in_vault(harness: CacheHarness, tenant: str) -> None:
    assert isinstance(await harness.get_credential(tenant), Failure)
    assert harness.looked_up == []


async def test_a_rejected_credential_is_not_used_while_its_lookup_runs(harness: CacheHarness) -> None:
    await harness.get_credential()
    await asyncio.sleep(REJECTED_BACKOFF + 1)
    harness.delay["t-1"] = 20
    harness.cache.report_rejected("t-1", FIRST_KEY)
    assert isinstance(await harness.cache.get_credential("t-1", seconds=1), Failure)


async def test_a_credential_is_looked_up_again_when_the_settings_change(harness: CacheHarness) -> None:
    settings = {"mount": "first"}
    cache = TenantCredentialCache(harness.look_up, CacheAges, LoopClock(), harness.run_lookup, settings=settings.copy)
    await cache.get_credential("t-1")
    settings["mount"] = "second"
    harness.results["t-1"] = successful_lookup(SECOND_KEY)
    await cache.get_credential("t-1")  # starts the lookup in the background
    await asyncio.sleep(1)
    assert await cache.get_credential("t-1") == SECOND_KEY


@pytest.mark.parametrize("other", [Credential("id-1", "secret-2"), Credential("id-2", "secret-1")])
def test_credentials_share_tokens_and_listings_only_if_both_parts_are_equal(other: Credential) -> None:
    assert other.cache_key != FIRST_KEY.cache_key


def test_every_encoding_of_a_secret_is_known_for_redaction() -> None:
    assert set(Credential("id", "a&b").secret_encodings) == {"a&b", "a%26b", b64encode(b"id:a%26b").decode()}
