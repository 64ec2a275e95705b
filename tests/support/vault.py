"""A simulated Vault with secrets by tenant and configurable failures, in virtual time."""

from __future__ import annotations

from typing import Any

from hooks.aruba.credentials.vault_types import (
    LoginRefusedError,
    ReadDeniedError,
    SecretMissingError,
    VaultConfig,
    VaultDownError,
    VaultLease,
)

ENVIRON = {
    "ARUBA_VAULT_ENABLED": "true",
    "ARUBA_VAULT_ADDRESS": "http://vault.test:8200",
    "ARUBA_ROLE_ID": "role-of-the-tests",
    "ARUBA_ROLE_SECRET": "secret-of-the-tests",
    "ARUBA_CLIENT_ID": "",
    "ARUBA_CLIENT_SECRET": "",
}
"""Settings for Vault mode without direct credentials."""


class FakeVault:
    """Replaces `hooks.aruba.credentials.vault`. `secrets` maps tenants to client ID and secret."""

    def __init__(self, **secrets: tuple[str, str]) -> None:
        self.secrets = {name.replace("_", "-"): pair for name, pair in secrets.items()}
        self.denied: set[str] = set()  # tenants whose secret may not be read
        self.down = ""  # if set, each call fails with this text
        self.refuses = ""  # if set, each login is refused with this text
        self.all_calls: list[str] = []
        """All calls: `login`, `renew`, `valid`, or the tenant whose secret was read."""
        self.ended: set[str] = set()
        """Tokens that are no longer valid."""
        self.lease = 3600.0  # seconds for which a token is valid

    def login(self, config: VaultConfig) -> VaultLease:
        self._call("login")
        if self.refuses:
            raise LoginRefusedError(self.refuses)
        return VaultLease(f"token-{self.all_calls.count('login')}", self.lease, renewable=True)

    def renew(self, config: VaultConfig, lease: VaultLease) -> VaultLease | None:
        self._call("renew")
        return None if lease.token in self.ended else lease

    def is_token_valid(self, config: VaultConfig, token: str) -> bool:
        self._call("valid")
        return token not in self.ended

    def read_api_key(self, config: VaultConfig, token: str, tenant: str) -> tuple[str, str]:
        self._call(tenant)
        if tenant in self.denied or token in self.ended:
            raise ReadDeniedError(f"no permission to read {config.describe_secret(tenant)}")
        if tenant not in self.secrets:
            raise SecretMissingError(f"there is no secret {config.describe_secret(tenant)}")
        return self.secrets[tenant]

    @property
    def reads(self) -> list[str]:
        """The tenants whose secrets were read, in order."""
        return [item for item in self.all_calls if item not in ("login", "renew", "valid")]

    def _call(self, what: str) -> None:
        self.all_calls.append(what)
        if self.down:
            raise VaultDownError(self.down)


def vault_options(vault: FakeVault, **environ: str) -> dict[str, Any]:
    """Returns options for `running_system`. The test must register the clients of the secrets in the simulator."""
    return {"vault": vault, "environ": {**ENVIRON, **environ}}
