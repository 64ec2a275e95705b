"""The identity provider: issues tokens like Keycloak (api §2.1) and finds the client of a token."""

import base64
import binascii
import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from types import MappingProxyType
from typing import Any
from urllib.parse import unquote_plus

from hooks.fakes.aruba_cloud.ids import IdGenerator

DEFAULT_LIFETIME = 3600.0
DEFAULT_CLIENTS: Mapping[str, str] = MappingProxyType({"aruba-local": "aruba-local-secret"})
_BAD_CLIENT = "Invalid client or Invalid client credentials"


class OAuthError(Exception):
    """An OAuth error response."""

    def __init__(self, status: int, error: str, description: str) -> None:
        super().__init__(description)
        self.status = status
        self.body = {"error": error, "error_description": description}


@dataclass(frozen=True)
class _Token:
    client: str
    expires: datetime


class TokenIssuer:
    """The known clients with their secrets, and the issued tokens."""

    def __init__(self, clients: Mapping[str, str], ids: IdGenerator) -> None:
        self.clients = dict(clients)
        self.accounts: dict[str, str] = {}
        """The account of each client ID that has none of its own. An account is named after its first client ID."""
        self.lifetime = DEFAULT_LIFETIME
        self._ids = ids
        self._tokens: dict[str, _Token] = {}

    def add_clients(self, secrets: Mapping[str, str], accounts: Mapping[str, str]) -> None:
        """Adds clients, and joins those in `accounts` to the account of another client. Raises ValueError."""
        if unknown := {*accounts, *accounts.values()} - {*self.clients, *secrets}:
            raise ValueError(f"accounts names unknown client IDs: {', '.join(sorted(unknown))}")
        self.clients |= secrets
        for client, other in accounts.items():
            self.accounts[client] = self.accounts.get(other, other)

    def grant(self, authorization: str, form: Mapping[str, Any], now: datetime) -> dict[str, Any]:
        """Issues a token for the credentials in the HTTP Basic header or the form; raises OAuthError if wrong."""
        grant = form.get("grant_type")
        if grant is None:
            raise OAuthError(400, "invalid_request", "Missing form parameter: grant_type")
        if grant != "client_credentials":
            raise OAuthError(400, "unsupported_grant_type", "Unsupported grant_type")
        client, secret = client_credentials(authorization, form)
        if client not in self.clients:
            raise OAuthError(401, "invalid_client", _BAD_CLIENT)
        if self.clients[client] != secret:
            raise OAuthError(401, "unauthorized_client", _BAD_CLIENT)
        return self._issue(client, now)

    def owner(self, authorization: str, now: datetime) -> str | None:
        """Returns the account of a valid token."""
        token = self._find_token(authorization)
        return self.accounts.get(token.client, token.client) if token and token.expires > now else None

    def client_of(self, authorization: str) -> str | None:
        """Returns the client ID of a token, even if it has expired."""
        token = self._find_token(authorization)
        return token.client if token else None

    def revoke(self, client: str) -> int:
        """Revokes the tokens of one client, or of `all`; returns their number."""
        revoked = [text for text, token in self._tokens.items() if client in ("all", token.client)]
        for text in revoked:
            del self._tokens[text]
        return len(revoked)

    def _find_token(self, authorization: str) -> _Token | None:
        scheme, _, text = authorization.partition(" ")
        return self._tokens.get(text.strip()) if scheme.lower() == "bearer" else None

    def _issue(self, client: str, now: datetime) -> dict[str, Any]:
        expires = now + timedelta(seconds=self.lifetime)
        claims = {"azp": client, "exp": int(expires.timestamp()), "iat": int(now.timestamp()), "jti": self._ids.hex(32)}
        signature = _base64(bytes.fromhex(self._ids.hex(64)))
        text = ".".join((_jwt_part({"alg": "RS256", "typ": "JWT"}), _jwt_part(claims), signature))
        self._tokens[text] = _Token(client, expires)
        return {
            "access_token": text,
            "expires_in": max(int(self.lifetime), 0),
            "refresh_expires_in": 0,
            "token_type": "Bearer",
            "not-before-policy": 0,
            "scope": "profile email",
        }


def client_credentials(authorization: str, form: Mapping[str, Any]) -> tuple[str, str]:
    """Returns client ID and secret from HTTP Basic, which encodes them like a URL, or from the form."""
    scheme, _, encoded = authorization.partition(" ")
    if scheme.lower() != "basic":
        return str(form.get("client_id", "")), str(form.get("client_secret", ""))
    try:
        client, _, secret = base64.b64decode(encoded, validate=True).decode().partition(":")
    except (binascii.Error, UnicodeDecodeError):
        return "", ""
    return unquote_plus(client), unquote_plus(secret)


def _jwt_part(value: Mapping[str, Any]) -> str:
    return _base64(json.dumps(value).encode())


def _base64(value: bytes) -> str:
    return base64.urlsafe_b64encode(value).rstrip(b"=").decode()
