"""The requests to Vault, each a blocking function. The only module that imports hvac.

Every request creates its own client, because sessions of `requests` are not thread-safe. A changed address or
certificate also takes effect at once this way.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import closing
from typing import Any

import hvac
import requests
from hvac.exceptions import Forbidden, InvalidPath, InvalidRequest, Unauthorized, VaultError

from hooks.aruba.credentials.access import Access, Denied, Down, Lease, Missing, Refused, Unreadable
from hooks.meta.text import one_line
from hooks.reading import fault as reading
from hooks.reading.files import read_file
from hooks.reading.text import bare, read_word

CALL_TIME = 5.0
"""Time limit in seconds for the connection, and for each wait for data."""
DEFAULT_LEASE = 300.0
"""Lifetime in seconds of a token whose login response names none."""
_NOT_KV2 = "is not a KV secrets engine of version 2"
_REFUSALS = (Forbidden, InvalidPath, InvalidRequest, Unauthorized)
"""Errors that concern this request. All others mean that Vault cannot be used at the moment."""


def login(access: Access) -> Lease:
    """Logs in with the method from the settings. Raises Refused or Down."""
    if access.auth == "token":
        return Lease(_file(access.token_file, "vault-token-file"), 0.0, False)
    try:
        body = _request(access, "", lambda client: _METHODS[access.auth](client, access))
    except _REFUSALS as refusal:
        raise Refused(f"the login at auth/{access.auth_path} is refused: {_error_text(refusal)}") from None
    return _lease(body)


def renew(access: Access, lease: Lease) -> Lease | None:
    """Renews the lease. Returns None if Vault refuses, so that a new login is needed. Raises Down."""
    try:
        return _lease(_request(access, lease.token, lambda client: client.auth.token.renew_self()))
    except VaultError:
        return None


def valid(access: Access, token: str) -> bool:
    """Whether Vault accepts this token at all. Raises Down."""
    try:
        _request(access, token, lambda client: client.auth.token.lookup_self())
    except VaultError:
        return False
    return True


def read(access: Access, token: str, tenant: str) -> tuple[str, str]:
    """Reads client ID and secret of a tenant from one version of its secret. Raises Denied, Missing or Down."""
    try:
        body = _request(access, token, lambda client: _latest_version(client, access, tenant))
    except Forbidden:
        raise Denied(f"no permission to read {access.place(tenant)}") from None
    except (InvalidPath, InvalidRequest, Unauthorized) as refusal:
        raise Missing(_missing_text(access, tenant, refusal)) from None
    version = body.get("data")
    values = version.get("data") if isinstance(version, Mapping) else None
    if not isinstance(values, Mapping):
        raise Missing(_deleted_text(access, tenant, version) or f"{access.place(tenant)}: kv-mount {_NOT_KV2}")
    lacking = [key for key in ("client-id", "client-secret") if not _text(values, key)]
    if lacking:
        raise Missing(f"the secret {access.place(tenant)} lacks {' and '.join(lacking)}")
    return _text(values, "client-id"), _text(values, "client-secret")


def _latest_version(client: hvac.Client, access: Access, tenant: str) -> Any:
    below, mount = access.below(tenant), access.kv_mount
    return client.secrets.kv.v2.read_secret_version(below, mount_point=mount, raise_on_deleted_version=False)


def _approle(client: hvac.Client, access: Access) -> Any:
    return client.auth.approle.login(
        access.role_id, access.role_secret or None, use_token=False, mount_point=access.auth_path
    )


def _kubernetes(client: hvac.Client, access: Access) -> Any:
    jwt = _file(access.jwt_file, "vault-jwt-file")
    return client.auth.kubernetes.login(access.role, jwt, use_token=False, mount_point=access.auth_path)


_METHODS: Mapping[str, Callable[[hvac.Client, Access], Any]] = {"approle": _approle, "kubernetes": _kubernetes}


def _request(access: Access, token: str, call: Callable[[hvac.Client], Any]) -> Mapping[str, Any]:
    """Sends one request. Without a token it must be "": for None, hvac takes one from the environment or a file."""
    with closing(requests.Session()) as session:
        session.trust_env = False
        session.verify = access.ca_file or True
        try:
            client = hvac.Client(
                access.address,
                token=token,
                namespace=access.namespace or None,
                verify=session.verify,
                timeout=CALL_TIME,
                allow_redirects=False,
                session=session,
            )
            body = call(client)
        except VaultError as error:
            if isinstance(error, _REFUSALS) and _is_from_vault(error.json):
                raise
            raise Down(_error_text(error)) from None
        except requests.RequestException as error:
            raise Down(_connection_error(error)) from None
        except (OSError, ValueError) as error:  # an invalid CA file, or a response that is not JSON
            key = "vault-ca-file: " if access.ca_file and isinstance(error, OSError) else ""
            raise Down(f"{key}{type(error).__name__}: {one_line(str(error))}") from None
    if not isinstance(body, Mapping) or "request_id" not in body:
        status = f" (HTTP {body.status_code})" if isinstance(body, requests.Response) else ""
        raise Down(f"the response{status} is not from Vault: check vault-address")
    return body


def _is_from_vault(body: Any) -> bool:
    """Whether Vault itself refused: the error page of a proxy must not remove a cached credential."""
    return isinstance(body, Mapping) and ("errors" in body or "request_id" in body)


def _lease(body: Mapping[str, Any]) -> Lease:
    auth = body.get("auth")
    token = auth.get("client_token") if isinstance(auth, Mapping) else None
    if not isinstance(auth, Mapping) or not isinstance(token, str) or not token:
        raise Down("the response to the login contains no token")
    seconds = auth.get("lease_duration")
    lifetime = float(seconds) if isinstance(seconds, int | float) else DEFAULT_LEASE
    return Lease(token, lifetime, bool(auth.get("renewable")))


def _missing_text(access: Access, tenant: str, refusal: VaultError) -> str:
    if "no handler for route" in str(refusal):
        return f"kv-mount: no secrets engine is mounted at {access.kv_mount}"
    version = refusal.json.get("data") if isinstance(refusal.json, Mapping) else None
    no_secret = f"there is no secret {access.place(tenant)}, or kv-mount {_NOT_KV2}"
    return _deleted_text(access, tenant, version) or no_secret


def _deleted_text(access: Access, tenant: str, version: Any) -> str:
    """Says that the latest version was deleted or destroyed. Returns "" if it was not."""
    metadata = version.get("metadata") if isinstance(version, Mapping) else None
    if not isinstance(metadata, Mapping):
        return ""
    state = "destroyed" if metadata.get("destroyed") else "deleted" if metadata.get("deletion_time") else ""
    return f"the latest version of {access.place(tenant)} is {state}" if state else ""


def _text(values: Mapping[str, Any], key: str) -> str:
    value = values.get(key)
    return bare(value) if isinstance(value, str) else ""


def _file(path: str, key: str) -> str:
    try:
        text = read_word(path, read_file(path))
    except reading.Unreadable as error:
        raise Unreadable(f"{key}: {error}") from None
    if not text:
        raise Unreadable(f"{key}: {path} is empty")
    return text


def _error_text(error: VaultError) -> str:
    """Returns Vault's own error text, without the URL that hvac adds. It does not repeat what was sent."""
    errors = [str(line) for line in error.errors or ()]
    return one_line("; ".join(errors)) or one_line(str(error.text or "")) or type(error).__name__


def _connection_error(error: requests.RequestException) -> str:
    if isinstance(error, requests.exceptions.SSLError):
        return f"its certificate is not accepted (vault-ca-file): {one_line(str(error))}"
    if isinstance(error, requests.exceptions.Timeout):
        return "no answer in time"
    return "no connection" if isinstance(error, requests.exceptions.ConnectionError) else type(error).__name__
