"""The secret_id with which the operator logs in to Vault (AppRole) is rotated, revoked or used up.

`mounts` has the API keys of two tenants in a real OpenBao, and `proxy` records the requests that it forwards there.
"""

from __future__ import annotations

import asyncio
from itertools import pairwise
from pathlib import Path
from types import SimpleNamespace

import pytest

from hooks.aruba.credential_selection import credential_source
from hooks.aruba.credentials import vault
from hooks.aruba.credentials.vault_reader import REFUSED_BACKOFF, REPLICATION_DELAY, LookupOutcome, VaultReader
from hooks.aruba.credentials.vault_types import InvalidSecretIdError, VaultConfig
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.settings import Settings
from hooks.common.settings import SettingsWatcher
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.mounts import CREDENTIAL, OTHER_CREDENTIAL, VaultMounts, credential_cache, reader_for
from tests.process.vault.proxy import Proxy

pytestmark = pytest.mark.real_time
LOCKOUT_THRESHOLD = 5
"""By default, so many failed logins lock a role."""


class StoppedClock(AdjustableClock):
    def monotonic(self) -> float:
        return 0.0


def mounted_settings(
    folder: Path, mounts: VaultMounts, address: str, secret_id: str, file_name: str = "role-secret"
) -> SettingsWatcher:
    """Returns settings as in a pod: the secret_id from a file, the rest from the environment."""
    (folder / file_name).write_text(secret_id)
    environ = {**mounts.environ(address, secret_id=""), "ARUBA_CREDENTIALS_AGE": "10s"}
    watcher = SettingsWatcher(Settings, None, folder, environ)  # None: no ConfigMap is mounted
    assert watcher.current is not None, watcher.faults
    return watcher


def reloaded(watcher: SettingsWatcher):
    watcher.refresh()
    return watcher.current


@pytest.mark.parametrize("file_name", ["role-secret", "secret-id"])
@pytest.mark.field_case(73)
async def test_the_secret_id_rotates_without_a_restart(
    mounts: VaultMounts, proxy: Proxy, tmp_path: Path, file_name: str
) -> None:
    clock, lookups, secret_id = AdjustableClock(), [], mounts.new_secret_id()
    watcher = mounted_settings(tmp_path, mounts, proxy.url, secret_id, file_name)
    source = credential_source(
        lambda: reloaded(watcher), clock, on_lookup=lambda _tenant, outcome, _text: lookups.append(outcome)
    )
    assert await source.get_credential("t-100") == CREDENTIAL  # the API key of the tenant t-100
    (tmp_path / file_name).write_text(mounts.new_secret_id())
    mounts.revoke(secret_id)
    mounts.call("POST", "auth/token/revoke", {"token": proxy.answered[-1].token})  # forces a new login
    assert await source.get_credential("t-200") == OTHER_CREDENTIAL
    assert set(lookups) == {LookupOutcome.OK}
    assert proxy.logins == 2


@pytest.mark.field_case(73)
def test_a_new_secret_id_is_used_at_once(mounts: VaultMounts, proxy: Proxy) -> None:
    """The reader logs in again although its token is valid, so that a mistyped secret_id is reported at once."""
    configs = [mounts.config(proxy.url), mounts.config(proxy.url), mounts.config(proxy.url, "mistyped")]
    reader = VaultReader(vault, lambda: configs[0], AdjustableClock())
    assert reader.look_up("t-100").outcome is LookupOutcome.OK
    del configs[0]  # the next config has another valid secret_id
    assert reader.look_up("t-100").outcome is LookupOutcome.OK
    assert proxy.logins == 2
    del configs[0]  # the last config has the mistyped secret_id
    assert reader.look_up("t-100").outcome is LookupOutcome.REFUSED


@pytest.mark.field_case(73)
async def test_a_revoked_secret_id_is_reported(mounts: VaultMounts, proxy: Proxy, tmp_path: Path) -> None:
    clock, lookups, secret_id = AdjustableClock(), [], mounts.new_secret_id()
    mounts.revoke(secret_id)
    watcher = mounted_settings(tmp_path, mounts, proxy.url, secret_id)
    source = credential_source(
        lambda: reloaded(watcher), clock, on_lookup=lambda _tenant, outcome, _text: lookups.append(outcome)
    )
    for _ in range(50):
        failure = await source.get_credential("t-100")
        assert isinstance(failure, Failure)
        assert failure.cause is Cause.CREDENTIALS
    assert f"tenant t-100: Vault at {proxy.url}: the login at auth/{mounts.path} is refused: invalid" in failure.text
    assert secret_id not in failure.text
    assert lookups[0] is LookupOutcome.REFUSED
    assert proxy.logins == 1
    (tmp_path / "role-secret").write_text(mounts.new_secret_id())
    clock.offset += 60  # past the backoff during which the cache repeats a failed lookup
    assert await source.get_credential("t-100") == CREDENTIAL


@pytest.mark.field_case(73)
def test_a_locked_role_is_named_and_its_login_is_repeated_at_growing_intervals(
    mounts: VaultMounts, proxy: Proxy
) -> None:
    for _ in range(LOCKOUT_THRESHOLD):
        reader_for(mounts.config(secret_id="mistyped")).look_up("t-100")
    clock = AdjustableClock()
    reader = reader_for(mounts.config(proxy.url), clock)
    for _ in range(1800):  # one hour, in steps of 2 s
        lookup = reader.look_up("t-100")
        assert lookup.outcome is LookupOutcome.REFUSED
        clock.offset += 2
    assert "failed logins have locked the role" in lookup.text
    _, longest = REFUSED_BACKOFF  # the first and the longest delay after a refused login, in seconds
    assert 1 < proxy.logins - 3600 / longest <= 6  # the first delays are shorter, which adds a few logins


def test_an_expired_secret_id_does_not_lock_the_role_against_the_next_one(mounts: VaultMounts) -> None:
    clock, configs = AdjustableClock(), [mounts.config(secret_id="expired")]
    replicas = [VaultReader(vault, lambda: configs[-1], clock) for _ in range(2)]
    for _ in range(450):  # 15 minutes, in steps of 2 s
        assert all("invalid role or secret ID" in replica.look_up("t-100").text for replica in replicas)
        clock.offset += 2
    configs.append(mounts.config())
    assert [replica.look_up("t-100").outcome for replica in replicas] == [LookupOutcome.OK] * 2


@pytest.mark.parametrize("lag", [0, 7, 13, 19])
def test_the_replicas_together_stay_below_the_lockout_threshold_for_hours(lag: int) -> None:
    """The second replica starts `lag` minutes after the first. Vault forgets failures after 15 quiet minutes."""
    clock, failures = AdjustableClock(), []

    def login(config):
        failures.append(clock.offset)
        raise InvalidSecretIdError("invalid role or secret ID")

    first, second = (VaultReader(SimpleNamespace(login=login), lambda: VaultConfig("vault"), clock) for _ in range(2))
    for minute in range(6 * 60):
        clock.offset = minute * 60
        first.look_up("t-100")
        if minute >= lag:
            second.look_up("t-100")
    counted = 1
    for earlier, later in pairwise(failures):
        counted = counted + 1 if later - earlier <= 15 * 60 else 1
        assert counted < LOCKOUT_THRESHOLD
    assert failures[-1] > 5 * 3600  # a repaired role is still noticed


async def test_a_changed_secret_id_is_tried_although_all_keys_are_cached(
    mounts: VaultMounts, proxy: Proxy, tmp_path: Path
) -> None:
    lookups = asyncio.Queue()
    watcher = mounted_settings(tmp_path, mounts, proxy.url, mounts.new_secret_id())
    source = credential_source(
        lambda: reloaded(watcher), StoppedClock(), lambda _tenant, outcome, _text: lookups.put_nowait(outcome)
    )
    assert await source.get_credential("t-100") == CREDENTIAL
    assert await lookups.get() is LookupOutcome.OK
    for secret_id, outcome in (("mistyped", LookupOutcome.REFUSED), (mounts.new_secret_id(), LookupOutcome.OK)):
        (tmp_path / "role-secret").write_text(secret_id)
        assert await source.get_credential("t-100") == CREDENTIAL  # the cached key stays in use
        assert await asyncio.wait_for(lookups.get(), 60) is outcome


def test_tokens_that_are_bound_to_another_network_point_to_the_role(mounts: VaultMounts) -> None:
    mounts.configure_role(token_bound_cidrs=["192.0.2.0/24"])
    clock = AdjustableClock()
    reader = reader_for(mounts.config(), clock)
    reader.look_up("t-100")  # at first, a standby node could be the cause
    for _ in range(3):
        clock.offset += REPLICATION_DELAY
        for lookup in (reader.look_up("t-100"), reader.look_up("t-200")):
            assert lookup.outcome is LookupOutcome.REFUSED
            assert "token_bound_cidrs" in lookup.text


@pytest.mark.field_case(73)
async def test_cached_credentials_are_used_while_the_login_is_rejected(mounts: VaultMounts, proxy: Proxy) -> None:
    clock, secret_id = AdjustableClock(), mounts.new_secret_id()
    config = mounts.config(proxy.url, secret_id)
    cache = credential_cache(reader_for(config, clock), clock, refresh_after=10, expire_after=100)
    assert await cache.get_credential("t-100") == CREDENTIAL
    mounts.revoke(secret_id)
    mounts.call("POST", "auth/token/revoke", {"token": proxy.answered[-1].token})  # forces a new login
    clock.offset += 50  # between refresh_after and expire_after
    assert await cache.get_credential("t-100") == CREDENTIAL
    clock.offset += 60  # now past expire_after
    expired = await cache.get_credential("t-100")
    assert isinstance(expired, Failure)
    assert "the login at" in expired.text


@pytest.mark.field_case(73)
def test_a_secret_id_for_a_single_login_lasts_as_long_as_its_token(mounts: VaultMounts, proxy: Proxy) -> None:
    secret_id = mounts.new_secret_id(num_uses=1)
    config = mounts.config(proxy.url, secret_id)
    reader = reader_for(config)
    assert {reader.look_up(tenant).outcome for tenant in ("t-100", "t-200") * 10} == {LookupOutcome.OK}
    mounts.call("POST", "auth/token/revoke", {"token": proxy.answered[-1].token})  # forces a new login
    assert reader.look_up("t-100").outcome is LookupOutcome.REFUSED
