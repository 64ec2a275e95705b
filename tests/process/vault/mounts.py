"""Separate mounts, a role and the tenants' secrets on a real OpenBao server, for one test."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from hooks.aruba.credentials import vault
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenant_cache import CacheAges, TenantCredentialCache, ThreadedRunner
from hooks.aruba.credentials.vault_reader import VaultReader
from hooks.aruba.credentials.vault_types import VaultConfig
from tests.process.vault.bao import OpenBao
from tests.process.vault.clock import AdjustableClock

CREDENTIAL, OTHER_CREDENTIAL = Credential("id-100", "secret-100"), Credential("id-200", "secret-200")
"""The credentials of the tenants t-100 and t-200."""


@dataclass
class VaultMounts:
    """`mount`, `prefix`, `path` and `namespace` are the settings kv-mount, kv-prefix, role-path and role-namespace."""

    bao: OpenBao
    mount: str
    path: str
    prefix: str = ""
    namespace: str = ""
    role_id: str = ""

    def call(self, method: str, path: str, body: Any = None) -> Any:
        return self.bao.call(method, path, body, self.namespace)

    def create(self) -> VaultMounts:
        """Creates the KV engine, the policy, the role, and the secrets of the tenants t-100 and t-200."""
        if self.namespace:
            self.bao.call("POST", f"sys/namespaces/{self.namespace}")
        self.call("POST", f"sys/mounts/{self.mount}", {"type": "kv", "options": {"version": "2"}})
        self.allow("*")
        self.call("POST", f"sys/auth/{self.path}", {"type": "approle"})
        self.configure_role()
        self.role_id = self.call("GET", f"auth/{self.path}/role/operator/role-id")["data"]["role_id"]
        self.put("t-100", client_id="id-100", client_secret="secret-100")
        self.put("t-200", client_id="id-200", client_secret="secret-200")
        return self

    @property
    def policy(self) -> str:
        return f"tenants-{self.mount.replace('/', '-')}"

    def configure_role(self, **settings: Any) -> None:
        self.call("POST", f"auth/{self.path}/role/operator", {"token_policies": [self.policy], **settings})

    def allow(self, *tenants: str) -> None:
        """Lets the role read only the secrets of these tenants. `*` means all."""
        below = f"{self.mount}/data/{self.prefix}/" if self.prefix else f"{self.mount}/data/"
        rules = "".join(f'path "{below}{tenant}" {{ capabilities = ["read"] }}\n' for tenant in tenants)
        self.call("PUT", f"sys/policies/acl/{self.policy}", {"policy": rules})

    def new_secret_id(self, **settings: Any) -> str:
        created = self.call("POST", f"auth/{self.path}/role/operator/secret-id", settings or None)
        return str(created["data"]["secret_id"])

    def revoke(self, secret_id: str) -> None:
        self.call("POST", f"auth/{self.path}/role/operator/secret-id/destroy", {"secret_id": secret_id})

    def put(self, tenant: str, client_id: str, client_secret: str) -> None:
        self.write(tenant, {"client-id": client_id, "client-secret": client_secret})

    def write(self, tenant: str, values: dict[str, Any]) -> None:
        self.call("POST", f"{self.mount}/data/{self._secret_path(tenant)}", {"data": values})

    def delete(self, tenant: str) -> None:
        """Deletes the latest version, like `kv delete`."""
        self.call("DELETE", f"{self.mount}/data/{self._secret_path(tenant)}")

    def destroy(self, tenant: str, version: int) -> None:
        self.call("PUT", f"{self.mount}/destroy/{self._secret_path(tenant)}", {"versions": [version]})

    def undelete(self, tenant: str, version: int) -> None:
        self.call("POST", f"{self.mount}/undelete/{self._secret_path(tenant)}", {"versions": [version]})

    def _secret_path(self, tenant: str) -> str:
        return f"{self.prefix}/{tenant}" if self.prefix else tenant

    def config(self, address: str = "", secret_id: str | None = None, **other: Any) -> VaultConfig:
        """Returns the operator's configuration for these mounts, with a new secret_id unless one is given."""
        return VaultConfig(
            address or self.bao.url,
            kv_mount=self.mount,
            kv_prefix=self.prefix,
            namespace=self.namespace,
            auth_path=self.path,
            role_id=self.role_id,
            role_secret=self.new_secret_id() if secret_id is None else secret_id,
            **other,
        )

    def reader(self, address: str = "", clock: AdjustableClock | None = None, **changes: Any) -> VaultReader:
        """Returns the operator's reader for these mounts. `changes` replace fields of its configuration."""
        return reader_for(replace(self.config(address), **changes), clock)

    def environ(self, address: str = "", secret_id: str | None = None, **other: str) -> dict[str, str]:
        """Returns the same configuration as environment variables, without direct credentials."""
        settings = {
            "VAULT_ENABLED": "true",
            "VAULT_ADDRESS": address or self.bao.url,
            "KV_MOUNT": self.mount,
            "KV_PREFIX": self.prefix,
            "ROLE_NAMESPACE": self.namespace,
            "ROLE_PATH": self.path,
            "ROLE_ID": self.role_id,
            "ROLE_SECRET": self.new_secret_id() if secret_id is None else secret_id,
            "CLIENT_ID": "",
            "CLIENT_SECRET": "",
        }
        return {f"ARUBA_{key}": text for key, text in {**settings, **other}.items()}


def credential_cache(reader: VaultReader, clock: AdjustableClock, **ages: float) -> TenantCredentialCache:
    """Returns the operator's cache in front of a reader. `ages` are fields of `CacheAges`."""
    return TenantCredentialCache(reader.look_up, lambda: CacheAges(**ages), clock, ThreadedRunner())


def reader_for(config: VaultConfig, clock: AdjustableClock | None = None) -> VaultReader:
    return VaultReader(vault, lambda: config, clock or AdjustableClock())
