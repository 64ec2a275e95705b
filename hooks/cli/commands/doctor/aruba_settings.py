"""Checks that the settings of the Aruba operator are complete and that the addresses in them respond."""

from collections.abc import Iterator, Mapping

from hooks.aruba.settings import Settings
from hooks.cli.commands.doctor.readiness import fetch_url
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.finding import Finding, fail, ok, warn
from hooks.cli.inspection.key_users import check_key_users
from hooks.cli.inspection.settings_sources import SettingsSources, read_sources
from hooks.cli.installation.setup import OperatorSetup
from hooks.common.http import AsyncClient
from hooks.common.kube_types.results import KubeFailure

REQUIRED_KEYS = ("api-gateway", "keycloak-url", "realm-api")
"""Keys that the Go operator requires. This operator has defaults for them."""
VAULT_SEALED = 503
"""The status of Vault's health endpoint. A working standby returns other error statuses."""
_DEFAULTS = Settings()


async def check_aruba_settings(
    cluster: CommandClient, http: AsyncClient, namespace: str, setup: OperatorSetup, peers: Mapping[str, str]
) -> tuple[SettingsSources | None, list[Finding]]:
    """Returns the settings if they are known, and reports missing and invalid keys, and unreachable addresses.

    `peers` are the operator's connection states.
    """
    restore = setup.reinstall("To restore it")
    sources, findings = await read_sources(cluster, namespace, setup.workload, restore_config_map=restore)
    if sources is None or sources.unread_config_maps:  # the defaults would not be the operator's settings
        return None, findings
    findings += [*_check_keys(sources, setup), *await _check_addresses(http, sources, peers)]
    return sources, [*findings, *await check_key_users(cluster, namespace)]


def _check_keys(sources: SettingsSources, setup: OperatorSetup) -> Iterator[Finding]:
    loaded = Settings.load(sources.config, sources.secret, sources.environ)
    errors = [error for error in loaded.faults if error.partition(":")[0] not in sources.unreadable]
    fix = f"correct it there, or in {setup.settings_place} if that is its source"
    yield from (fail(f"settings of {sources.origin}: {error}", fix) for error in errors)
    fix = "remove it or correct its name"
    yield from (warn(f"settings of {sources.origin}: {note}", fix) for note in loaded.warnings)
    for key in REQUIRED_KEYS:
        if not sources.value(key) and key not in sources.unreadable:
            message = f"settings of {sources.origin}: {key} is not set, so the default {_default_value(key)} applies"
            yield warn(message, "set it if the default is wrong; the Go operator does not start without it")
    if not sources.value("cluster-name") and "cluster-name" not in sources.unreadable:
        yield ok(
            "cluster-name is not set, so a complete copy of this cluster (a restored etcd snapshot) looks like this "
            "installation: set cluster-name in such a copy before its operator starts"
        )
    if not errors:
        yield ok(f"settings: {sources.origin} are complete")


async def _check_addresses(http: AsyncClient, sources: SettingsSources, peers: Mapping[str, str]) -> list[Finding]:
    gateway, keycloak, realm = (sources.value(key) or _default_value(key) for key in REQUIRED_KEYS)
    issuer = f"{keycloak.rstrip('/')}/realms/{realm}/.well-known/openid-configuration"
    addresses = [("keycloak-url", issuer, "token endpoint"), ("api-gateway", gateway, "cloud")]
    if sources.value("vault-enabled") == "true" and sources.value("vault-address"):
        addresses.append(("vault-address", f"{sources.value('vault-address').rstrip('/')}/v1/sys/health", "vault"))
    readable = [(key, url, peer) for key, url, peer in addresses if key not in sources.unreadable]
    return [await _check_address(http, key, url, peers.get(peer, "")) for key, url, peer in readable]


async def _check_address(http: AsyncClient, key: str, url: str, peer_state: str) -> Finding:
    """Checks that a URL responds. It may be open to the operator and closed to this machine."""
    response = await fetch_url(http, url)
    if not isinstance(response, KubeFailure):
        if key == "vault-address" and response.status_code == VAULT_SEALED:
            return fail(
                f"Vault is sealed or unavailable: {url} returned {VAULT_SEALED}",
                "unseal or start Vault. Until then, do not restart the operator, because it still has the API keys",
            )
        return ok(f"{key} is reachable: {url} returned {response.status_code}")
    if peer_state == "ok":
        return warn(
            f"{key} is not reachable from this machine: {response.text}",
            "no action is needed, because the operator can reach it",
        )
    return fail(f"{key} is not reachable: {response.text}", f"correct {key}, or allow connections to it")


def _default_value(key: str) -> str:
    return str(getattr(_DEFAULTS, key.replace("-", "_")))
