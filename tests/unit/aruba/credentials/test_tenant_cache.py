"""The cache of tenants' credentials: when it is refreshed, and which callers wait for a lookup."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

import pytest

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenant_cache import FAILED_BACKOFF, REJECTED_BACKOFF, CacheAges, TenantCredentialCache
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultLookup
from hooks.aruba.model.failure import Failure
from tests.support.time import LoopClock

ONE, TWO = Credential("id-1", "secret-1"), Credential("id-2", "secret-2")


class Source:
    """A fake lookup that returns `now` after `delay` seconds and records the tenants in `asked`."""

    def __init__(self, **tenants: VaultLookup) -> None:
        self.now = {name.replace("_", "-"): lookup for name, lookup in tenants.items()}
        self.delay: dict[str, float] = {}
        self.asked: list[str] = []
        self.tenants = TenantCredentialCache(self.look_up, lambda: CacheAges(300, 3600), LoopClock(), self.run)

    def look_up(self, tenant: str) -> VaultLookup:
        return self.now.get(tenant, VaultLookup(LookupOutcome.MISSING, None, "there is no secret"))

    async def run(self, look_up: Callable[[str], VaultLookup], tenant: str) -> VaultLookup:
        self.asked.append(tenant)
        await asyncio.sleep(self.delay.get(tenant, 0.01))
        return look_up(tenant)

    async def ask(self, tenant: str = "t-1") -> Credential | Failure:
        return await self.tenants.get_credential(tenant)


def found(pair: Credential) -> VaultLookup:
    return VaultLookup(LookupOutcome.OK, pair)


DOWN, GONE = (
    VaultLookup(LookupOutcome.DOWN, None, "Vault is sealed"),
    VaultLookup(LookupOutcome.MISSING, None, "there is no secret"),
)


async def test_parallel_callers_share_one_lookup_per_tenant() -> None:
    source = Source(t_1=found(ONE), t_2=found(TWO))
    pairs = await asyncio.gather(*(source.ask(f"t-{number % 2 + 1}") for number in range(40)))
    assert pairs == [ONE, TWO] * 20
    assert sorted(source.asked) == ["t-1", "t-2"]


@pytest.mark.field_case(75)
async def test_a_slow_lookup_delays_only_its_own_tenant() -> None:
    source = Source(t_1=found(ONE), t_2=found(TWO))
    source.delay["t-1"] = 20
    slow = asyncio.ensure_future(source.ask("t-1"))
    await asyncio.sleep(0)
    began = LoopClock().monotonic()
    assert await source.ask("t-2") == TWO
    assert LoopClock().monotonic() - began < 0.1
    assert await slow == ONE


async def test_an_old_credential_is_refreshed_in_the_background() -> None:
    source = Source(t_1=found(ONE))
    await source.ask()
    source.now["t-1"], source.delay["t-1"] = found(TWO), 5
    await asyncio.sleep(301)
    began = LoopClock().monotonic()
    assert await source.ask() == ONE
    assert LoopClock().monotonic() == began
    await asyncio.sleep(6)
    assert await source.ask() == TWO
    assert source.asked == ["t-1"] * 2


@pytest.mark.field_case(75)
async def test_during_an_outage_the_old_credential_serves_for_an_hour() -> None:
    source = Source(t_1=found(ONE))
    await source.ask()
    source.now["t-1"] = DOWN
    for _ in range(3590):
        await asyncio.sleep(1)
        assert await source.ask() == ONE
    assert 3300 / FAILED_BACKOFF[1] <= len(source.asked) <= 3300 / FAILED_BACKOFF[1] + 6
    await asyncio.sleep(11)
    failure = await source.ask()
    assert isinstance(failure, Failure)
    assert failure.text == "no credentials for tenant t-1: Vault is sealed"
    source.now["t-1"] = found(ONE)
    await asyncio.sleep(FAILED_BACKOFF[1])
    assert await source.ask() == ONE


async def test_a_credential_deleted_in_vault_is_dropped_after_the_next_lookup() -> None:
    source = Source(t_1=found(ONE))
    await source.ask()
    source.now["t-1"] = GONE
    await asyncio.sleep(301)
    await source.ask()
    await asyncio.sleep(1)
    assert isinstance(await source.ask(), Failure)


async def test_a_missing_credential_is_looked_up_less_and_less_often() -> None:
    source = Source()
    for _ in range(600):
        assert isinstance(await source.ask(), Failure)
        await asyncio.sleep(1)
    assert 10 <= len(source.asked) <= 14


@pytest.mark.field_case(79)
async def test_a_rejected_credential_is_looked_up_again_once() -> None:
    source = Source(t_1=found(ONE))
    await source.ask()
    await asyncio.sleep(REJECTED_BACKOFF)
    source.now["t-1"] = found(TWO)
    for _ in range(100):
        source.tenants.report_rejected("t-1", ONE)
    assert await asyncio.gather(*(source.ask() for _ in range(20))) == [TWO] * 20
    source.tenants.report_rejected("t-1", ONE)  # a late report about the old credential has no effect
    assert await source.ask() == TWO
    assert len(source.asked) == 2


@pytest.mark.field_case(77)
async def test_a_credential_that_stays_rejected_is_looked_up_rarely() -> None:
    source = Source(t_1=found(ONE))
    for _ in range(100):
        pair = await source.ask()
        assert pair == ONE
        source.tenants.report_rejected("t-1", ONE)
        await asyncio.sleep(1)
    assert 8 <= len(source.asked) <= 100 / REJECTED_BACKOFF + 1


@pytest.mark.parametrize("lookup", [DOWN, VaultLookup(LookupOutcome.REFUSED, None, "refused")])
@pytest.mark.field_case(79)
async def test_a_rejected_credential_is_kept_while_vault_is_unavailable(lookup: VaultLookup) -> None:
    """No other credential is available, and the rejection may be a mistake."""
    source = Source(t_1=found(ONE))
    await source.ask()
    await asyncio.sleep(REJECTED_BACKOFF)
    source.now["t-1"] = lookup
    source.tenants.report_rejected("t-1", ONE)
    assert await source.ask() == ONE


async def test_a_cancelled_caller_does_not_end_the_lookup_for_the_others() -> None:
    source = Source(t_1=found(ONE))
    source.delay["t-1"] = 3
    hasty, patient = (asyncio.ensure_future(source.ask()) for _ in range(2))
    await asyncio.sleep(1)
    hasty.cancel()
    assert await patient == ONE
    assert source.asked == ["t-1"]
