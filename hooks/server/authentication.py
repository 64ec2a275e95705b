"""Authentication of callers by bearer token, before the body is read.

The TLS handshake checks client certificates (`tls`). Without tokens and certificates, the webhooks listen on loopback
only (`startup`), unless the settings allow all callers.
"""

from collections.abc import Callable
from hmac import compare_digest
from typing import NamedTuple

from starlette.datastructures import Headers

from hooks.server.health import Reasons, no_reasons

Tokens = Callable[[], tuple[str, ...]]
Authorise = Callable[[Headers], str | None]
"""Returns why a caller with these headers is rejected, or None if it is accepted."""


def accept_all(_headers: Headers) -> str | None:
    """Accepts every caller, for local mode."""
    return None


class AccessPolicy(NamedTuple):
    """Authenticates callers, and reports its problems to `/readyz` like `HealthChecks`."""

    authorise: Authorise = accept_all
    unready: Reasons = no_reasons
    notes: Reasons = no_reasons


OPEN_ACCESS = AccessPolicy()


class TokenAuthenticator:
    """Accepts callers that send one of the `tokens`. If there are no tokens, it accepts callers only if `trusted`."""

    def __init__(self, tokens: Tokens, trusted: bool) -> None:
        self._tokens = tokens
        self._trusted = trusted

    def __call__(self, headers: Headers) -> str | None:
        """Returns why the caller is rejected, or None. Compares all tokens in constant time."""
        tokens = self._tokens()
        if not tokens:
            return None if self._trusted else "all callers are rejected, because the setting hook-token is now empty"
        scheme, _, sent = headers.get("authorization", "").partition(" ")
        if scheme.lower() != "bearer" or not sent:
            return "the caller sent no token"
        token = sent.strip().encode("latin-1", "replace")
        matches = [compare_digest(token, other.encode()) for other in tokens]
        return None if any(matches) else "the token that the caller sent is not valid"
