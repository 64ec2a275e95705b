"""Reads the secrets of tenants from Vault, and keeps the operator's own Vault token valid.

The calls block and are thread-safe. No background task exists: the lookup that needs the token renews it when it gets
old, or logs in again if Vault refuses to renew it.
"""

import threading
from collections.abc import Callable
from enum import StrEnum
from typing import NamedTuple, Protocol

from hooks.aruba.credentials.credential import Credential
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
from hooks.common.clock import Clock
from hooks.common.text import redact

RENEWAL_FRACTION = 1 / 3
"""A token is renewed when this part of its lifetime is left."""
EXPIRY_MARGIN = 0.5
"""A token is not used any more in the last seconds of its lifetime."""
REFUSED_BACKOFF = (10.0, 300.0)
"""Initial and maximum backoff in seconds after a refused login. Each attempt may use up the `secret_id`."""
LOCKOUT_RESET = 16 * 60.0
"""Seconds without a failed login after which Vault has forgotten them, with a margin. By default, five lock a role."""
INVALID_LOGIN_PERIOD = 20 * 60.0
"""An invalid `secret_id` is tried again only at multiples of this on the wall clock. So all replicas try it at the same
time, and the pause between their attempts exceeds `LOCKOUT_RESET`."""
INVALID_LOGIN_WINDOW = 3 * 60.0
"""Seconds after such a time in which the attempt may be made. A replica without a lookup in them leaves it out."""
MIN_AGE_FOR_RELOGIN = 300.0
"""If a read is denied, a valid token is replaced only if its login is older than this, in seconds. So no
tenant can use up a limited `secret_id`."""
REPLICATION_DELAY = 10.0
"""Seconds in which a standby node may not know a new token yet. A denial then counts as an outage."""
DOWN_BACKOFF = 3.0
"""Seconds before the next attempt if Vault does not respond, or if a file cannot be read."""


class LookupOutcome(StrEnum):
    """The result of a lookup, also a label of metrics. MISSING and DENIED concern one tenant; REFUSED and DOWN all."""

    OK = "found"
    MISSING = "missing"
    DENIED = "denied"
    REFUSED = "login-refused"
    DOWN = "unreachable"


class VaultLookup(NamedTuple):
    """The credential that was read, or why there is none."""

    outcome: LookupOutcome
    credential: Credential | None
    text: str = ""


class VaultApi(Protocol):
    """The requests to Vault; the module `vault` implements them."""

    def login(self, config: VaultConfig) -> VaultLease: ...

    def renew(self, config: VaultConfig, lease: VaultLease) -> VaultLease | None: ...

    def is_token_valid(self, config: VaultConfig, token: str) -> bool: ...

    def read_api_key(self, config: VaultConfig, token: str, tenant: str) -> tuple[str, str]: ...


class _Login(NamedTuple):
    """A lease with its times in monotonic seconds. `renew_at` and `expires_at` are None if it does not expire."""

    config: VaultConfig
    lease: VaultLease
    logged_in_at: float
    renew_at: float | None
    expires_at: float | None
    has_worked: threading.Event
    """Set when a read with this token has worked. Other threads may still use it after it was replaced."""


class VaultReader:
    """Reads the configuration again at each lookup, so that the next login uses a rotated `secret_id`."""

    def __init__(self, vault: VaultApi, read_config: Callable[[], VaultConfig], clock: Clock) -> None:
        self._vault = vault
        self._read_config = read_config
        self._clock = clock
        self._lock = threading.Lock()
        self._login: _Login | None = None
        self._error: LoginRefusedError | VaultDownError | None = None
        self._error_config: VaultConfig | None = None
        self._next_login = clock.monotonic()
        self._backoff = REFUSED_BACKOFF[0]
        self._new_tokens_fail_since: float | None = None

    def look_up(self, tenant: str) -> VaultLookup:
        """Reads the secret of a tenant. Does not raise if Vault fails."""
        config = self._read_config()
        try:
            api_key = self._read_or_log_in_again(config, tenant)
            return VaultLookup(LookupOutcome.OK, Credential(*api_key, location=config.describe_secret(tenant)))
        except SecretMissingError as error:
            return VaultLookup(LookupOutcome.MISSING, None, self._format_error(config, f": {error}"))
        except ReadDeniedError as error:
            path = f"{config.kv_mount}/data/{config.secret_path(tenant)}"
            advice = f"If the operator is meant to manage this tenant, the policy of the role must allow {path}"
            text = f": {error}. {advice}, and kv-mount must be a KV version 2 secrets engine"
            return VaultLookup(LookupOutcome.DENIED, None, self._format_error(config, text))
        except LoginRefusedError as error:
            return VaultLookup(LookupOutcome.REFUSED, None, self._format_error(config, f": {error}"))
        except VaultDownError as error:
            return VaultLookup(LookupOutcome.DOWN, None, self._format_error(config, f" cannot be used: {error}"))

    def _format_error(self, config: VaultConfig, text: str) -> str:
        """Builds the error message without secrets, which a response may repeat."""
        login = self._login
        secrets = (config.role_secret, config.role_id, login.lease.token if login is not None else "")
        return f"Vault at {config.address}{redact(text, secrets)}"

    def _read_or_log_in_again(self, config: VaultConfig, tenant: str) -> tuple[str, str]:
        """Reads a secret, and once more after a new login if Vault denies it.

        Vault also denies a read if the token has expired, or if the role got the policy after the login.
        """
        login = self._ensure_login(config, "")
        try:
            return self._read_with(login, tenant)
        except ReadDeniedError:
            age = self._clock.monotonic() - login.logged_in_at
            if age < MIN_AGE_FOR_RELOGIN and self._vault.is_token_valid(config, login.lease.token):
                raise
            if age < REPLICATION_DELAY and config.auth != "token" and not login.has_worked.is_set():
                raise self._explain_rejected_token() from None
            new_login = self._ensure_login(config, login.lease.token)
            if new_login.lease.token == login.lease.token:
                if self._vault.is_token_valid(config, login.lease.token):  # it lacks the permission
                    raise
                raise LoginRefusedError("the token in vault-token-file is no longer valid") from None
        try:
            return self._read_with(new_login, tenant)
        except ReadDeniedError:
            if self._vault.is_token_valid(config, new_login.lease.token):
                raise
            raise self._explain_rejected_token() from None

    def _read_with(self, login: _Login, tenant: str) -> tuple[str, str]:
        found = self._vault.read_api_key(login.config, login.lease.token, tenant)
        login.has_worked.set()
        self._new_tokens_fail_since = None
        return found

    def _explain_rejected_token(self) -> VaultDownError | LoginRefusedError:
        """Returns why Vault rejects a new token: at first a standby node may lag, and later the role is the cause."""
        now, since = self._clock.monotonic(), self._new_tokens_fail_since
        if since is None:
            since = self._new_tokens_fail_since = now
        advice = "check token_bound_cidrs and token_num_uses of the role"
        if now - since < REPLICATION_DELAY:
            return VaultDownError(f"it does not know the token that it has just issued. If this lasts, {advice}")
        return LoginRefusedError(f"it rejects each new token: {advice}")

    def _ensure_login(self, config: VaultConfig, denied_token: str) -> _Login:
        """Returns a login whose token is not `denied_token`. Only one of several parallel callers logs in."""
        with self._lock:
            now, login = self._clock.monotonic(), self._login
            if login is None or login.config != config or login.lease.token == denied_token or _has_expired(login, now):
                return self._log_in(config, now)
            if login.renew_at is None or now < login.renew_at:
                return login
            try:
                return self._renew(login, now)
            except (LoginRefusedError, VaultDownError):
                # The old token is still valid. The other waiting threads must not each retry.
                self._login = login._replace(renew_at=self._clock.monotonic() + DOWN_BACKOFF)
                return self._login

    def _log_in(self, config: VaultConfig, now: float) -> _Login:
        if config != self._error_config:
            self._error, self._error_config, self._backoff = None, config, REFUSED_BACKOFF[0]
        if self._error is not None and not self._may_retry(now):
            raise self._error
        try:
            lease = self._vault.login(config)
        except InvalidSecretIdError as error:
            self._error, self._next_login = error, self._clock.monotonic() + LOCKOUT_RESET
            raise
        except (LoginRefusedError, VaultDownError) as error:
            self._error = error
            temporary = isinstance(error, VaultDownError | LoginFileError)
            # Measured from the end of the attempt, so that the threads that waited for it do not each retry.
            self._next_login = self._clock.monotonic() + (DOWN_BACKOFF if temporary else self._backoff)
            if not temporary:
                self._backoff = min(2 * self._backoff, REFUSED_BACKOFF[1])
            raise
        self._error, self._backoff = None, REFUSED_BACKOFF[0]
        self._login = _build_login(config, lease, now)
        return self._login

    def _may_retry(self, now: float) -> bool:
        is_in_window = self._clock.now().timestamp() % INVALID_LOGIN_PERIOD < INVALID_LOGIN_WINDOW
        return now >= self._next_login and (is_in_window or not isinstance(self._error, InvalidSecretIdError))

    def _renew(self, login: _Login, now: float) -> _Login:
        """Renews the token, or logs in again if it has reached its maximum lifetime and cannot be extended."""
        lease = self._vault.renew(login.config, login.lease) if login.lease.renewable else None
        if lease is None or (login.expires_at is not None and now + lease.seconds <= login.expires_at + 1):
            return self._log_in(login.config, now)
        new_login = _build_login(login.config, lease, now)
        self._login = new_login._replace(logged_in_at=login.logged_in_at, has_worked=login.has_worked)
        return self._login


def _has_expired(login: _Login, now: float) -> bool:
    return login.expires_at is not None and now >= login.expires_at - EXPIRY_MARGIN


def _build_login(config: VaultConfig, lease: VaultLease, now: float) -> _Login:
    """Returns the login with its renewal time. A token file is read at each use, because an agent replaces it."""
    login = _Login(config, lease, now, None, None, threading.Event())
    if config.auth == "token":
        return login._replace(renew_at=now)
    if lease.seconds <= 0:
        return login
    return login._replace(renew_at=now + lease.seconds * (1 - RENEWAL_FRACTION), expires_at=now + lease.seconds)
