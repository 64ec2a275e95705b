"""The settings of the Aruba operator. Its environment variables begin with `ARUBA_`."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from typing import ClassVar

from hooks.aruba.cloud.overrides import Override, parse_overrides
from hooks.aruba.kinds import discover
from hooks.aruba.model.groups import parse_groups
from hooks.aruba.model.phases import DEFAULT_PHASE_TIMEOUT, GROUP
from hooks.aruba.model.wire import DEFAULT_LISTING_AGE
from hooks.common.settings import CommonSettings
from hooks.common.settings.base import parsed_by
from hooks.common.settings.parsers import count, duration, file, flag, one_of, path, rate, text, url


def _parse_overrides(raw: str) -> tuple[Override, ...]:
    return parse_overrides(raw, discover())


@dataclass(frozen=True, kw_only=True)
class Settings(CommonSettings):
    """All settings with their defaults; `rate_limit` is in requests per second."""

    PREFIX: ClassVar[str] = "ARUBA_"

    api_gateway: str = field(default="https://api.arubacloud.com", metadata=parsed_by(url, protects=True))
    keycloak_url: str = field(default="https://mylogin.aruba.it/auth", metadata=parsed_by(url, protects=True))
    realm_api: str = field(default="cmp-new-apikey", metadata=parsed_by(path))
    client_id: str = field(default="", metadata=parsed_by(text, in_secret=True))
    client_secret: str = field(default="", repr=False, metadata=parsed_by(text))
    vault_enabled: bool = field(default=False, metadata=parsed_by(flag))
    vault_address: str = field(default="", metadata=parsed_by(url))
    vault_auth: str = field(default="approle", metadata=parsed_by(one_of("approle", "kubernetes", "token")))
    vault_role: str = field(default="", metadata=parsed_by(text))
    vault_jwt_file: str = field(default="/var/run/secrets/kubernetes.io/serviceaccount/token", metadata=parsed_by(file))
    vault_token_file: str = field(default="", metadata=parsed_by(file))
    vault_ca_file: str = field(default="", metadata=parsed_by(file))
    role_path: str = field(default="approle", metadata=parsed_by(path))
    role_id: str = field(default="", repr=False, metadata=parsed_by(text, fallback="ROLE_ID"))
    role_secret: str = field(
        default="", repr=False, metadata=parsed_by(text, alias="secret-id", fallback="ROLE_SECRET")
    )
    kv_mount: str = field(default="kv", metadata=parsed_by(path))
    kv_prefix: str = field(default="", metadata=parsed_by(path))
    role_namespace: str = field(default="", metadata=parsed_by(path))
    credentials_age: timedelta = field(default=timedelta(minutes=5), metadata=parsed_by(duration(1)))
    credentials_kept: timedelta = field(default=timedelta(hours=1), metadata=parsed_by(duration(1)))
    mode: str = field(default="manage", metadata=parsed_by(one_of("manage", "observe"), protects=True))
    adoption_policy: str = field(
        default="", metadata=parsed_by(one_of("never", "if-unowned", "always", "restore"), protects=True)
    )
    delete_policy: str = field(default="", metadata=parsed_by(one_of("delete", "orphan"), protects=True))
    on_external_delete: str = field(default="", metadata=parsed_by(one_of("recreate", "report"), protects=True))
    drift_policy: str = field(default="", metadata=parsed_by(one_of("correct", "report"), protects=True))
    suspend: str = field(default="", metadata=parsed_by(one_of("false", "true"), protects=True))
    deletion_protection: str = field(default="", metadata=parsed_by(one_of("false", "true"), protects=True))
    deletion_delay: timedelta = field(default=timedelta(seconds=5), metadata=parsed_by(duration(0)))
    confirm_deletion: bool = field(default=False, metadata=parsed_by(flag, protects=True))
    phase_timeout: timedelta = field(default=DEFAULT_PHASE_TIMEOUT, metadata=parsed_by(duration(1)))
    propagation_window: timedelta = field(default=timedelta(minutes=1), metadata=parsed_by(duration(1)))
    listing_age: timedelta = field(default=DEFAULT_LISTING_AGE, metadata=parsed_by(duration(1)))
    cloud_overrides: tuple[Override, ...] = field(default=(), metadata=parsed_by(_parse_overrides))
    events: str = field(default="changes", metadata=parsed_by(one_of("all", "changes")))
    rate_limit: float = field(default=50.0, metadata=parsed_by(rate))
    replicas: int = field(default=1, metadata=parsed_by(count(1000)))
    cluster_name: str = field(default="", metadata=parsed_by(text))
    kind_groups: tuple[str, ...] = field(default=(), metadata=parsed_by(parse_groups))

    @property
    def policies(self) -> dict[str, str]:
        """Returns the default values of annotations, by annotation."""
        names = ("adoption_policy", "delete_policy", "on_external_delete", "drift_policy", "suspend")
        values = {name: getattr(self, name) for name in (*names, "deletion_protection")}
        values["mode"] = "" if self.mode == "manage" else self.mode
        return {f"{GROUP}/{name.replace('_', '-')}": value for name, value in values.items() if value}

    @property
    def create_window(self) -> timedelta:
        return max(self.propagation_window, MIN_CREATE_WINDOW)

    @property
    def auth_path(self) -> str:
        """Returns the mount path of Vault's auth method; the default is the name of the method."""
        return self.vault_auth if self.role_path == "approle" else self.role_path

    @property
    def token_url(self) -> str:
        """Returns the URL that issues tokens."""
        return f"{self.keycloak_url}/realms/{self.realm_api}/protocol/openid-connect/token"

    def required(self) -> Mapping[str, str]:
        """Returns the settings for getting tokens: an API key, or the login to Vault."""
        if not self.vault_enabled:
            names: tuple[str, ...] = ("client_id", "client_secret")
        else:
            names = ("vault_address", *_VAULT_LOGINS[self.vault_auth])
        return {name: _DESCRIPTIONS[name] for name in names}

    def remarks(self) -> tuple[str, ...]:
        remarks = []
        if self.propagation_window < MIN_CREATE_WINDOW:
            cause = f"propagation-window: too short to be safe, so {MIN_CREATE_WINDOW.seconds}s is used"
            remarks.append(f"{cause}: set at least that value")
        if self.keycloak_url.startswith(f"https://{_FORMER_TOKEN_HOST}/"):
            remarks.append(f"keycloak-url: Aruba has left {_FORMER_TOKEN_HOST}: set it to {Settings.keycloak_url}")
        return tuple(remarks)

    def conflicts(self) -> tuple[str, ...]:
        if self.credentials_kept < self.credentials_age:
            return ("credentials-kept: must be at least as long as credentials-age",)
        return ()


MIN_CREATE_WINDOW = timedelta(seconds=10)
"""Lower limit of the create window. The fenced write and the POST must both fit into a fifth of it."""
_FORMER_TOKEN_HOST = "login.aruba.it"  # noqa: S105 - a host name
_VAULT_LOGINS = {"approle": ("role_id", "role_secret"), "kubernetes": ("vault_role",), "token": ("vault_token_file",)}
_DESCRIPTIONS = {
    "client_id": "an API key of Aruba Cloud",
    "client_secret": "the secret of the API key",
    "vault_address": "the URL of Vault",
    "role_id": "the role_id of the AppRole",
    "role_secret": "a secret_id of the AppRole",
    "vault_role": "the role of Vault's Kubernetes auth method",
    "vault_token_file": "the file that contains the Vault token",
}
