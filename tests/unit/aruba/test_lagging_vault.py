"""A standby node of Vault that does not know a new token yet."""

from __future__ import annotations

from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultReader
from hooks.aruba.credentials.vault_types import ReadDeniedError, VaultConfig, VaultLease
from tests.process.vault.clock import AdjustableClock


class LaggingVault:
    """Accepts a token from two seconds after its login. Tokens are numbered, and revoked up to `last_revoked`."""

    def __init__(self, clock: AdjustableClock) -> None:
        self.clock = clock
        self.logins: list[float] = []
        self.last_revoked = 0

    def login(self, access: VaultConfig) -> VaultLease:
        self.logins.append(self.clock.monotonic())
        return VaultLease(str(len(self.logins)), seconds=3600, renewable=False)

    def is_token_valid(self, access: VaultConfig, token: str) -> bool:
        return int(token) > self.last_revoked and self.clock.monotonic() - self.logins[int(token) - 1] >= 2

    def read_api_key(self, access: VaultConfig, token: str, tenant: str) -> tuple[str, str]:
        if not self.is_token_valid(access, token):
            raise ReadDeniedError("permission denied")
        return "client", "example"


def test_a_token_that_is_not_known_yet_is_an_outage_and_is_used_again() -> None:
    clock = AdjustableClock()
    vault = LaggingVault(clock)
    reader = VaultReader(vault, lambda: VaultConfig("https://vault.example"), clock)
    for logins in (1, 2):
        assert [reader.look_up("a").outcome for _ in range(2)] == [LookupOutcome.DOWN] * 2  # DOWN: an outage
        clock.offset += 3  # Vault knows the token by now
        assert (reader.look_up("a").outcome, len(vault.logins)) == (LookupOutcome.OK, logins)
        vault.last_revoked = logins


def test_a_revoked_token_is_no_outage_if_another_thread_has_replaced_it_meanwhile() -> None:
    clock = AdjustableClock()
    vault = LaggingVault(clock)
    reader = VaultReader(vault, lambda: VaultConfig("https://vault.example"), clock)
    reader.look_up("a")  # reads the API key of the tenant a, and logs in for that
    clock.offset += 3
    assert reader.look_up("a").outcome is LookupOutcome.OK
    vault.last_revoked, read = 1, vault.read_api_key

    def read_while_another_thread_logs_in(access: VaultConfig, token: str, tenant: str) -> tuple[str, str]:
        vault.read_api_key = read
        reader.look_up("b")
        clock.offset += 3
        assert reader.look_up("b").outcome is LookupOutcome.OK
        return read(access, token, tenant)

    vault.read_api_key = read_while_another_thread_logs_in
    assert (reader.look_up("a").outcome, len(vault.logins)) == (LookupOutcome.OK, 2)
