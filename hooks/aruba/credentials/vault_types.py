"""The types that the Vault modules share: configuration, token leases and errors."""

from dataclasses import dataclass, field
from typing import NamedTuple


@dataclass(frozen=True)
class VaultConfig:
    """Address and login of Vault; `auth` is approle, kubernetes or token, `auth_path` the mount path of the method."""

    address: str
    kv_mount: str = "kv"
    kv_prefix: str = ""
    namespace: str = ""
    auth: str = "approle"
    auth_path: str = "approle"
    role_id: str = field(default="", repr=False)
    role_secret: str = field(default="", repr=False)
    role: str = ""
    jwt_file: str = ""
    token_file: str = ""
    ca_file: str = ""

    def describe_secret(self, tenant: str) -> str:
        """Returns the location of a tenant's secret for messages. Vault's own URL has `data/` after the mount."""
        inside = f" in namespace {self.namespace}" if self.namespace else ""
        return f"{self.kv_mount}/{self.secret_path(tenant)}{inside}"

    def secret_path(self, tenant: str) -> str:
        """Returns the path of a tenant's secret inside the mount."""
        return f"{self.kv_prefix}/{tenant}" if self.kv_prefix else tenant


class VaultLease(NamedTuple):
    """A Vault token that is valid for `seconds`; 0 means that it never expires."""

    token: str
    seconds: float
    renewable: bool

    def __repr__(self) -> str:
        return f"Lease(seconds={self.seconds}, renewable={self.renewable})"


class VaultDownError(Exception):
    """Vault did not respond, or not in a usable way. A retry may succeed."""


class LoginRefusedError(Exception):
    """Vault rejected the login, or its credentials cannot be read from their file."""


class LoginFileError(LoginRefusedError):
    """The file with the login credentials cannot be read. No login was sent, so a retry uses up no `secret_id`."""


class InvalidSecretIdError(LoginRefusedError):
    """Vault does not know this pair of role ID and secret ID. A few such logins lock the role."""


class ReadDeniedError(Exception):
    """The token has no permission to read this path."""


class SecretMissingError(Exception):
    """The secret does not exist, or lacks a key."""
