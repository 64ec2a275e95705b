"""`Credential`, an API key with its secret, the interface `CredentialSource`, and its static implementation."""

from base64 import b64encode
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from hashlib import blake2b
from typing import Protocol
from urllib.parse import quote_plus

from hooks.aruba.model.failure import Cause, Failure


@dataclass(frozen=True)
class Credential:
    """An API key: client ID and secret, always from one read. `repr` hides the secret."""

    client_id: str
    client_secret: str = field(repr=False)
    location: str = field(default="", compare=False)
    """The path of the secret in Vault, if the key is from there."""

    @cached_property
    def cache_key(self) -> str:
        """Returns a digest of the pair. Tokens, rate limits and listings are stored under it."""
        return blake2b(self.client_secret.encode(), key=blake2b(self.client_id.encode()).digest()).hexdigest()[:32]

    @cached_property
    def account(self) -> str:
        """Returns a digest of the client ID, to be recorded on objects: a new secret of the same API key keeps it."""
        return blake2b(self.client_id.encode()).hexdigest()[:12]

    @property
    def basic_auth(self) -> str:
        """Returns the pair in the encoding of HTTP Basic."""
        pair = f"{quote_plus(self.client_id)}:{quote_plus(self.client_secret)}"
        return b64encode(pair.encode()).decode()

    @property
    def secret_encodings(self) -> tuple[str, ...]:
        """Returns every encoding in which the secret is sent, so that responses can be cleaned of it."""
        return self.client_secret, quote_plus(self.client_secret), self.basic_auth


class CredentialSource(Protocol):
    """A source of credentials. The client calls it before every request, so a source should cache."""

    async def get_credential(self, tenant: str, seconds: float | None = None) -> Credential | Failure:
        """Returns the tenant's credential within `seconds`, or why there is none. A failing source does not raise."""

    def report_rejected(self, tenant: str, credential: Credential) -> None:
        """Reports that the token endpoint or the API rejected this credential; the source should read it again."""


def no_credentials(text: str) -> Failure:
    """Returns the failure of a request that was not sent because there are no credentials."""
    return Failure(Cause.CREDENTIALS, text, sent=False)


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
