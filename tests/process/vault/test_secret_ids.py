"""The operator's secret_id is rotated, revoked or used up."""

from __future__ import annotations

from pathlib import Path

import pytest

from hooks.aruba.credential_selection import credential_source
from hooks.aruba.credentials import vault
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenant_cache import CacheAges, TenantCredentialCache, ThreadedRunner
from hooks.aruba.credentials.vault_reader import REFUSED_BACKOFF, LookupOutcome, VaultReader
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.settings import Settings
from hooks.common.settings import SettingsWatcher
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.place import Place
from tests.process.vault.proxy import Proxy

pytestmark = pytest.mark.real_time
PAIR = Credential("id-100", "secret-100")


def mounted(folder: Path, place: Place, address: str, secret_id: str, key: str = "role-secret") -> SettingsWatcher:
    """Returns settings as in a pod: the secret_id from a file, the rest from the environment."""
    (folder / key).write_text(secret_id)
    environ = {**place.environ(address, ""), "ARUBA_CREDENTIALS_AGE": "10s"}
    watched = SettingsWatcher(Settings, None, folder, environ)
    assert watched.current is not None, watched.faults
    return watched


def current(watched: SettingsWatcher):
    watched.refresh()
    return watched.current


@pytest.mark.parametrize("key", ["role-secret", "secret-id"])
@pytest.mark.field_case(73)
async def test_the_secret_id_rotates_without_a_restart(place: Place, proxy: Proxy, tmp_path: Path, key: str) -> None:
    clock, told, one = AdjustableClock(), [], place.secret_id()
    watched = mounted(tmp_path, place, proxy.url, one, key)
    source = credential_source(lambda: current(watched), clock, on_lookup=lambda *how: told.append(how[0]))
    assert await source.get_credential("t-100") == PAIR
    (tmp_path / key).write_text(place.secret_id())
    place.revoke(one)
    place.call("POST", "auth/token/revoke", {"token": proxy.seen[-1].token})
    assert await source.get_credential("t-200") == Credential("id-200", "secret-200")
    assert set(told) == {LookupOutcome.OK}
    assert proxy.logins == 2


@pytest.mark.field_case(73)
def test_a_new_secret_id_is_used_at_once(place: Place, proxy: Proxy) -> None:
    """The old token is still valid. A wrong new secret_id shows at once, while the old one still exists."""
    ways = [place.access(proxy.url), place.access(proxy.url), place.access(proxy.url, "mistyped")]
    held = VaultReader(vault, lambda: ways[0], AdjustableClock())
    assert held.look_up("t-100").outcome is LookupOutcome.OK
    del ways[0]
    assert held.look_up("t-100").outcome is LookupOutcome.OK
    assert proxy.logins == 2
    del ways[0]
    assert held.look_up("t-100").outcome is LookupOutcome.REFUSED


@pytest.mark.field_case(73)
async def test_a_revoked_secret_id_is_reported(place: Place, proxy: Proxy, tmp_path: Path) -> None:
    clock, told, one = AdjustableClock(), [], place.secret_id()
    place.revoke(one)
    watched = mounted(tmp_path, place, proxy.url, one)
    source = credential_source(lambda: current(watched), clock, on_lookup=lambda *how: told.append(how))
    for _ in range(50):
        failure = await source.get_credential("t-100")
        assert isinstance(failure, Failure)
        assert failure.cause is Cause.CREDENTIALS
    assert f"tenant t-100: Vault at {proxy.url}: the login at auth/{place.path} is refused: invalid" in failure.text
    assert one not in failure.text
    assert told[0][0] is LookupOutcome.REFUSED
    assert proxy.logins == 1
    (tmp_path / "role-secret").write_text(place.secret_id())
    clock.off += 60
    assert await source.get_credential("t-100") == PAIR


@pytest.mark.field_case(73)
def test_rejected_logins_are_repeated_at_growing_intervals(place: Place, proxy: Proxy) -> None:
    clock, one = AdjustableClock(), place.secret_id()
    place.revoke(one)
    way = place.access(proxy.url, one)
    held = VaultReader(vault, lambda: way, clock)
    for _ in range(1800):
        assert held.look_up("t-100").outcome is LookupOutcome.REFUSED
        clock.off += 2
    least, most = REFUSED_BACKOFF
    assert 3600 / most <= proxy.logins <= 3600 / most + 6
    assert least < most


@pytest.mark.field_case(73)
async def test_cached_credentials_are_used_while_the_login_is_rejected(place: Place, proxy: Proxy) -> None:
    clock, one = AdjustableClock(), place.secret_id()
    way = place.access(proxy.url, one)
    tenants = TenantCredentialCache(
        VaultReader(vault, lambda: way, clock).look_up, lambda: CacheAges(10, 100), clock, ThreadedRunner()
    )
    assert await tenants.get_credential("t-100") == PAIR
    place.revoke(one)
    place.call("POST", "auth/token/revoke", {"token": proxy.seen[-1].token})
    clock.off += 50
    assert await tenants.get_credential("t-100") == PAIR
    clock.off += 60
    ended = await tenants.get_credential("t-100")
    assert isinstance(ended, Failure)
    assert "the login at" in ended.text


@pytest.mark.field_case(73)
def test_a_secret_id_for_a_single_login(place: Place, proxy: Proxy) -> None:
    one = place.secret_id(num_uses=1)
    way = place.access(proxy.url, one)
    held = VaultReader(vault, lambda: way, AdjustableClock())
    assert {held.look_up(tenant).outcome for tenant in ("t-100", "t-200") * 10} == {LookupOutcome.OK}
    place.call("POST", "auth/token/revoke", {"token": proxy.seen[-1].token})
    assert held.look_up("t-100").outcome is LookupOutcome.REFUSED
