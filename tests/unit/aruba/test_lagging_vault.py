"""A standby node of Vault that does not know a new token yet."""

from __future__ import annotations

from hooks.aruba.credentials.access import Access, Denied, Lease
from hooks.aruba.credentials.vault_reader import Outcome, VaultReader
from tests.process.vault.clock import AdjustableClock


class Lagging:
    """Knows a token two seconds after its login, until `revoked`."""

    def __init__(self, clock: AdjustableClock) -> None:
        self.clock = clock
        self.logins: list[float] = []
        self.revoked = 0

    def login(self, access: Access) -> Lease:
        self.logins.append(self.clock.monotonic())
        return Lease(str(len(self.logins)), 3600, renewable=False)

    def valid(self, access: Access, token: str) -> bool:
        return int(token) > self.revoked and self.clock.monotonic() - self.logins[int(token) - 1] >= 2

    def read(self, access: Access, token: str, tenant: str) -> tuple[str, str]:
        if not self.valid(access, token):
            raise Denied("permission denied")
        return "client", "example"


def test_a_token_that_is_not_known_yet_is_an_outage_and_is_used_again() -> None:
    clock = AdjustableClock()
    vault = Lagging(clock)
    reader = VaultReader(vault, lambda: Access("https://vault.example"), clock)
    for logins in (1, 2):
        assert [reader.look_up("a").outcome for _ in range(2)] == [Outcome.DOWN] * 2
        clock.off += 3
        assert (reader.look_up("a").outcome, len(vault.logins)) == (Outcome.OK, logins)
        vault.revoked = logins


def test_a_revoked_token_is_no_outage_if_another_thread_has_replaced_it_meanwhile() -> None:
    clock = AdjustableClock()
    vault = Lagging(clock)
    reader = VaultReader(vault, lambda: Access("https://vault.example"), clock)
    reader.look_up("a")
    clock.off += 3
    assert reader.look_up("a").outcome is Outcome.OK
    vault.revoked, read = 1, vault.read

    def overtaken(access: Access, token: str, tenant: str) -> tuple[str, str]:
        vault.read = read
        reader.look_up("b")
        clock.off += 3
        assert reader.look_up("b").outcome is Outcome.OK
        return read(access, token, tenant)

    vault.read = overtaken
    assert (reader.look_up("a").outcome, len(vault.logins)) == (Outcome.OK, 2)
