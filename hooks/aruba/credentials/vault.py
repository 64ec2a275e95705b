"""The requests to Vault, each a blocking function. The only module that imports hvac.

Every request creates its own client, because sessions of `requests` are not thread-safe. A changed address or
certificate also takes effect at once this way.
"""

import re
from collections.abc import Callable, Mapping
from contextlib import closing
from typing import Any

import hvac
import requests
from hvac.exceptions import Forbidden, InvalidPath, InvalidRequest, Unauthorized, VaultError
from requests.adapters import HTTPAdapter

from hooks.aruba.credentials.vault_types import (
    InvalidSecretIdError,
    LoginFileError,
    LoginRefusedError,
    ReadDeniedError,
    SecretMissingError,
    VaultConfig,
    VaultDownError,
    VaultLease,
)
from hooks.common.http.errors import describe_connection_error
from hooks.common.http.tls import empty_context
from hooks.common.parsing import errors as reading
from hooks.common.parsing.files import read_file
from hooks.common.parsing.text import read_token, strip_invisible
from hooks.common.text import one_line

REQUEST_TIMEOUT = 5.0
"""Time limit in seconds for the connection, and for each wait for data."""
DEFAULT_LEASE = 300.0
"""Lifetime in seconds of a token whose login response names none."""
_NOT_KV2 = "is not a KV version 2 secrets engine"
_INVALID_ID = re.compile(r"invalid (role|secret)", re.IGNORECASE)
_REFUSALS = (Forbidden, InvalidPath, InvalidRequest, Unauthorized)
"""Errors that concern this request. All others mean that Vault cannot be used at the moment."""


def login(config: VaultConfig) -> VaultLease:
    """Logs in with the method from the settings. Raises LoginRefusedError or VaultDownError."""
    if config.auth == "token":
        return VaultLease(_read_login_file(config.token_file, "vault-token-file"), 0.0, False)
    try:
        body = _request(config, "", lambda client: _LOGIN_METHODS[config.auth](client, config))
    except _REFUSALS as refusal:
        raise _explain_refused_login(config, refusal) from None
    return _parse_lease(body)


def _explain_refused_login(config: VaultConfig, refusal: VaultError) -> LoginRefusedError:
    """Vault responds with 403 to the login of a locked role, and to a path that has no auth method."""
    text = f"the login at auth/{config.auth_path} is refused: {_error_text(refusal)}"
    if config.auth == "approle" and isinstance(refusal, InvalidRequest) and _INVALID_ID.search(text):
        return InvalidSecretIdError(f"{text}. If the secret ID has expired, store a new one")
    if config.auth == "approle" and isinstance(refusal, Forbidden):
        return LoginRefusedError(f"{text}. Either role-path is wrong, or failed logins have locked the role")
    if config.auth == "kubernetes" and isinstance(refusal, Forbidden):
        return LoginRefusedError(f"{text}. Check the role, and that Vault can verify tokens with a TokenReview")
    return LoginRefusedError(text)


def renew(config: VaultConfig, lease: VaultLease) -> VaultLease | None:
    """Renews the lease. Returns None if Vault refuses, so that a login is needed. Raises VaultDownError."""
    try:
        return _parse_lease(_request(config, lease.token, lambda client: client.auth.token.renew_self()))
    except VaultError:
        return None


def is_token_valid(config: VaultConfig, token: str) -> bool:
    """Whether Vault accepts this token at all. Raises VaultDownError."""
    try:
        _request(config, token, lambda client: client.auth.token.lookup_self())
    except VaultError:
        return False
    return True


def read_api_key(config: VaultConfig, token: str, tenant: str) -> tuple[str, str]:
    """Reads a tenant's client ID and secret. Raises ReadDeniedError, SecretMissingError or VaultDownError."""
    try:
        body = _request(config, token, lambda client: _read_latest_version(client, config, tenant))
    except Forbidden:
        raise ReadDeniedError(f"no permission to read {config.describe_secret(tenant)}") from None
    except (InvalidPath, InvalidRequest, Unauthorized) as refusal:
        raise SecretMissingError(_describe_missing(config, tenant, refusal)) from None
    version = body.get("data")
    values = version.get("data") if isinstance(version, Mapping) else None
    if not isinstance(values, Mapping):
        not_kv2 = f"{config.describe_secret(tenant)}: kv-mount {_NOT_KV2}"
        raise SecretMissingError(_describe_deleted(config, tenant, version) or not_kv2)
    missing = [key for key in ("client-id", "client-secret") if not _string_value(values, key)]
    if missing:
        raise SecretMissingError(f"the secret {config.describe_secret(tenant)} lacks {' and '.join(missing)}")
    return _string_value(values, "client-id"), _string_value(values, "client-secret")


def _read_latest_version(client: hvac.Client, config: VaultConfig, tenant: str) -> Any:
    path, mount = config.secret_path(tenant), config.kv_mount
    return client.secrets.kv.v2.read_secret_version(path, mount_point=mount, raise_on_deleted_version=False)


def _login_approle(client: hvac.Client, config: VaultConfig) -> Any:
    secret_id = config.role_secret or None
    return client.auth.approle.login(config.role_id, secret_id, use_token=False, mount_point=config.auth_path)


def _login_kubernetes(client: hvac.Client, config: VaultConfig) -> Any:
    jwt = _read_login_file(config.jwt_file, "vault-jwt-file")
    return client.auth.kubernetes.login(config.role, jwt, use_token=False, mount_point=config.auth_path)


_LOGIN_METHODS = {"approle": _login_approle, "kubernetes": _login_kubernetes}


def _request(config: VaultConfig, token: str, call: Callable[[hvac.Client], Any]) -> Mapping[str, Any]:
    """Sends one request. Without a token it must be "": for None, hvac takes one from the environment or a file."""
    with closing(requests.Session()) as session:
        session.trust_env = False
        session.mount("https://", _TlsAdapter())
        session.verify = config.ca_file or True
        try:
            client = hvac.Client(
                config.address,
                token=token,
                namespace=config.namespace or None,
                verify=session.verify,
                timeout=REQUEST_TIMEOUT,
                allow_redirects=False,
                session=session,
            )
            body = call(client)
        except VaultError as error:
            if isinstance(error, _REFUSALS) and _is_from_vault(error.json):
                raise
            raise VaultDownError(_error_text(error)) from None
        except requests.RequestException as error:
            setting = " (vault-ca-file, vault-address)" if isinstance(error, requests.exceptions.SSLError) else ""
            raise VaultDownError(describe_connection_error(error) + setting) from None
        except (OSError, ValueError) as error:  # an invalid CA file, or a response that is not JSON
            key = "vault-ca-file: " if config.ca_file and isinstance(error, OSError) else ""
            raise VaultDownError(f"{key}{type(error).__name__}: {one_line(str(error))}") from None
    if not isinstance(body, Mapping) or "request_id" not in body:
        status = f" (HTTP {body.status_code})" if isinstance(body, requests.Response) else ""
        raise VaultDownError(f"the response{status} is not from Vault: check vault-address")
    return body


def _is_from_vault(body: Any) -> bool:
    """Whether Vault itself refused: the error page of a proxy must not remove a cached credential."""
    return isinstance(body, Mapping) and ("errors" in body or "request_id" in body)


def _parse_lease(body: Mapping[str, Any]) -> VaultLease:
    auth = body.get("auth")
    token = auth.get("client_token") if isinstance(auth, Mapping) else None
    if not isinstance(auth, Mapping) or not isinstance(token, str) or not token:
        raise VaultDownError("the response to the login contains no token")
    seconds = auth.get("lease_duration")
    lifetime = float(seconds) if isinstance(seconds, int | float) else DEFAULT_LEASE
    return VaultLease(token, lifetime, bool(auth.get("renewable")))


def _describe_missing(config: VaultConfig, tenant: str, refusal: VaultError) -> str:
    if "no handler for route" in str(refusal):
        return f"kv-mount: no secrets engine is mounted at {config.kv_mount}"
    version = refusal.json.get("data") if isinstance(refusal.json, Mapping) else None
    no_secret = f"there is no secret {config.describe_secret(tenant)}, or kv-mount {_NOT_KV2}"
    return _describe_deleted(config, tenant, version) or no_secret


def _describe_deleted(config: VaultConfig, tenant: str, version: Any) -> str:
    """Says that the latest version was deleted or destroyed. Returns "" if it was not."""
    metadata = version.get("metadata") if isinstance(version, Mapping) else None
    if not isinstance(metadata, Mapping):
        return ""
    state = "destroyed" if metadata.get("destroyed") else "deleted" if metadata.get("deletion_time") else ""
    return f"the latest version of {config.describe_secret(tenant)} is {state}" if state else ""


def _string_value(values: Mapping[str, Any], key: str) -> str:
    value = values.get(key)
    return strip_invisible(value) if isinstance(value, str) else ""


def _read_login_file(path: str, key: str) -> str:
    try:
        text = read_token(path, read_file(path))
    except reading.InvalidFileError as error:
        raise LoginFileError(f"{key}: {error}") from None
    if not text:
        raise LoginFileError(f"{key}: {path} is empty")
    return text


def _error_text(error: VaultError) -> str:
    """Returns Vault's own error text, without the URL that hvac adds. It does not repeat what was sent."""
    errors = [str(line) for line in error.errors or ()]
    return one_line("; ".join(errors)) or one_line(str(error.text or "")) or type(error).__name__


class _TlsAdapter(HTTPAdapter):
    """Verifies with our own rules. `requests` loads the CAs of `session.verify` into the context."""

    def init_poolmanager(self, *args: Any, **options: Any) -> None:
        super().init_poolmanager(*args, ssl_context=empty_context(), **options)
