"""Reads the secrets of tenants from Vault, and keeps the operator's own Vault token valid.

The calls block and are thread-safe. No background task exists: the lookup that needs the token renews it when it gets
old, or logs in again if Vault refuses to renew it.
"""

from __future__ import annotations

import threading
from collections.abc import Callable
from enum import StrEnum
from typing import NamedTuple, Protocol

from hooks.aruba.credentials.access import Access, Denied, Down, Lease, Missing, Refused, Unreadable
from hooks.aruba.credentials.credential import Credential
from hooks.clock import Clock
from hooks.meta.text import hide

RENEW_AT = 1 / 3
"""A token is renewed when this part of its lifetime is left."""
MARGIN = 0.5
"""A token is not used any more in the last seconds of its lifetime."""
REFUSED_PAUSE = (10.0, 300.0)
"""First and longest pause in seconds after a refused login. Each attempt may use up the `secret_id`."""
NEW_LOGIN_AFTER = 300.0
"""If a read is denied, a valid token is replaced only if its login is older than this, in seconds."""
SPREADS_WITHIN = 10.0
"""Seconds in which a standby node may not know a new token yet. That is an outage, and no withdrawn access."""
UNKNOWN_TOKEN = "it does not know the token that it has just issued"  # noqa: S105 - a message
DOWN_PAUSE = 3.0
"""Seconds before the next attempt if Vault does not respond, or if a file cannot be read."""


class Outcome(StrEnum):
    """The result of a lookup, also a label of metrics. MISSING and DENIED concern one tenant; REFUSED and DOWN all."""

    OK = "found"
    MISSING = "missing"
    DENIED = "denied"
    REFUSED = "login-refused"
    DOWN = "unreachable"


class Lookup(NamedTuple):
    """The credential that was read, or why there is none."""

    outcome: Outcome
    credential: Credential | None
    text: str = ""


class Vault(Protocol):
    """The requests to Vault; the module `vault` implements them."""

    def login(self, access: Access) -> Lease: ...

    def renew(self, access: Access, lease: Lease) -> Lease | None: ...

    def valid(self, access: Access, token: str) -> bool: ...

    def read(self, access: Access, token: str, tenant: str) -> tuple[str, str]: ...


class _Login(NamedTuple):
    """A lease with its times in seconds of `Clock.monotonic`. `renew_at` and `end` are None if it does not expire."""

    access: Access
    lease: Lease
    since: float
    renew_at: float | None
    end: float | None
    proven: threading.Event
    """Set when a read with this token has worked. Other threads may still use it after it was replaced."""


class VaultReader:
    """`current` returns the access settings at each call, so the next login uses a rotated `secret_id`."""

    def __init__(self, vault: Vault, current: Callable[[], Access], clock: Clock) -> None:
        self._vault = vault
        self._current = current
        self._clock = clock
        self._lock = threading.Lock()
        self._login: _Login | None = None
        self._error: Refused | Down | None = None
        self._error_access: Access | None = None
        self._next_login = clock.monotonic()
        self._pause = REFUSED_PAUSE[0]

    def look_up(self, tenant: str) -> Lookup:
        """Reads the secret of a tenant. Does not raise if Vault fails."""
        access = self._current()
        try:
            return Lookup(Outcome.OK, Credential(*self._read(access, tenant)))
        except Missing as error:
            return Lookup(Outcome.MISSING, None, self._message(access, f": {error}"))
        except Denied as error:
            advice = "check the policy of the role, kv-mount and kv-prefix"
            return Lookup(Outcome.DENIED, None, self._message(access, f": {error}: {advice}"))
        except Refused as error:
            return Lookup(Outcome.REFUSED, None, self._message(access, f": {error}"))
        except Down as error:
            return Lookup(Outcome.DOWN, None, self._message(access, f" cannot be used: {error}"))

    def _message(self, access: Access, text: str) -> str:
        """Builds the error message without secrets, which a response may repeat."""
        login = self._login
        secrets = (access.role_secret, access.role_id, login.lease.token if login is not None else "")
        return f"Vault at {access.address}{hide(text, secrets)}"

    def _read(self, access: Access, tenant: str) -> tuple[str, str]:
        """Reads a secret, and once more after a new login if Vault denies it.

        Vault also denies a read if the token has expired, or if the role got the policy after the login.
        """
        login = self._valid_login(access, "")
        try:
            return self._read_with(login, tenant)
        except Denied as denied:
            age = self._clock.monotonic() - login.since
            if age < NEW_LOGIN_AFTER and self._vault.valid(access, login.lease.token):
                raise
            if age < SPREADS_WITHIN and access.auth != "token" and not login.proven.is_set():
                raise Down(UNKNOWN_TOKEN) from None
            other = self._valid_login(access, login.lease.token)
            if other.lease.token == login.lease.token:
                raise self._same_token(denied, access, login.lease.token) from None
        try:
            return self._read_with(other, tenant)
        except Denied:
            if self._vault.valid(access, other.lease.token):
                raise
            raise Down(UNKNOWN_TOKEN) from None

    def _read_with(self, login: _Login, tenant: str) -> tuple[str, str]:
        found = self._vault.read(login.access, login.lease.token, tenant)
        login.proven.set()
        return found

    def _same_token(self, denied: Denied, access: Access, token: str) -> Denied | Refused:
        """Returns why the token in `vault-token-file` was denied: it has no permission, or it is invalid."""
        if self._vault.valid(access, token):
            return denied
        return Refused("the token in vault-token-file is not valid any more")

    def _valid_login(self, access: Access, refused: str) -> _Login:
        """Returns a login whose token is not `refused`. Only one of several parallel callers logs in."""
        with self._lock:
            now, login = self._clock.monotonic(), self._login
            if login is None or login.access != access or login.lease.token == refused or _has_expired(login, now):
                return self._log_in(access, now)
            if login.renew_at is None or now < login.renew_at:
                return login
            try:
                return self._renew(login, now)
            except (Refused, Down):  # the old token is still valid; the other waiting threads must not retry in turn
                self._login = login._replace(renew_at=self._clock.monotonic() + DOWN_PAUSE)
                return self._login

    def _log_in(self, access: Access, now: float) -> _Login:
        if access != self._error_access:
            self._error, self._error_access, self._pause = None, access, REFUSED_PAUSE[0]
        if self._error is not None and now < self._next_login:
            raise self._error
        try:
            lease = self._vault.login(access)
        except (Refused, Down) as error:
            self._error = error
            temporary = isinstance(error, Down | Unreadable)
            # Measured from the end of the attempt, so that the threads that waited for it do not retry in turn.
            self._next_login = self._clock.monotonic() + (DOWN_PAUSE if temporary else self._pause)
            if not temporary:
                self._pause = min(2 * self._pause, REFUSED_PAUSE[1])
            raise
        self._error, self._pause = None, REFUSED_PAUSE[0]
        self._login = _with_times(access, lease, now)
        return self._login

    def _renew(self, login: _Login, now: float) -> _Login:
        """Renews the token, or logs in again if it has reached its maximum lifetime and cannot be extended."""
        lease = self._vault.renew(login.access, login.lease) if login.lease.renewable else None
        if lease is None or (login.end is not None and now + lease.seconds <= login.end + 1):
            return self._log_in(login.access, now)
        self._login = _with_times(login.access, lease, now)._replace(since=login.since, proven=login.proven)
        return self._login


def _has_expired(login: _Login, now: float) -> bool:
    return login.end is not None and now >= login.end - MARGIN


def _with_times(access: Access, lease: Lease, now: float) -> _Login:
    """Computes when to renew a token. One from a file is read again at each use, because an agent replaces it."""
    login = _Login(access, lease, now, None, None, threading.Event())
    if access.auth == "token":
        return login._replace(renew_at=now)
    if lease.seconds <= 0:
        return login
    return login._replace(renew_at=now + lease.seconds * (1 - RENEW_AT), end=now + lease.seconds)
