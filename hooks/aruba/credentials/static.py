"""Provides one credential from the settings for every tenant."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.model.failure import Failure


class StaticCredentials:
    """Reads client ID and secret from the settings at each call, so that a rotated file takes effect at once."""

    def __init__(self, read_api_key: Callable[[], tuple[str, str]]) -> None:
        self._read_api_key = read_api_key
        self._build = lru_cache(1)(Credential)  # reusing the instance keeps its cached digests

    async def get_credential(self, tenant: str, seconds: float | None = None) -> Credential | Failure:
        client_id, client_secret = self._read_api_key()
        return self._build(client_id.strip(), client_secret.strip())

    def report_rejected(self, tenant: str, credential: Credential) -> None:
        """Does nothing, because nothing is cached here."""
