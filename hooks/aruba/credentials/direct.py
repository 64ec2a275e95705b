"""Direct mode: one credential from the settings serves every tenant."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.failure import Failure


class Direct:
    """`current` reads client ID and secret from the settings at each call, so a rotated file takes effect at once."""

    def __init__(self, current: Callable[[], tuple[str, str]]) -> None:
        self._current = current
        self._made = lru_cache(1)(Credential)  # it keeps its digests

    async def credential(self, tenant: str, seconds: float | None = None) -> Credential | Failure:
        client_id, client_secret = self._current()
        return self._made(client_id.strip(), client_secret.strip())

    def refused(self, tenant: str, credential: Credential) -> None:
        """Does nothing, because nothing is cached here."""
