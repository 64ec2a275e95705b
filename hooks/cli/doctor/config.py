"""Checks that the settings are complete and that the addresses in them answer."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from hooks.aruba.settings import Settings
from hooks.cli.doctor.finding import Finding, fail, ok, warn
from hooks.cli.doctor.readiness import fetch
from hooks.cli.doctor.settings_sources import SettingsSources, read_sources
from hooks.cli.shared.cluster import Cluster
from hooks.cli.shared.workloads import Workload
from hooks.http import AsyncClient
from hooks.meta.outcomes import KubeFailure

REQUIRED = ("api-gateway", "keycloak-url", "realm-api")
"""Keys that the Go operator requires. This operator has defaults for them."""
_DEFAULTS = Settings()


async def config(
    cluster: Cluster, direct: AsyncClient, namespace: str, workload: Workload | None, peers: Mapping[str, str]
) -> list[Finding]:
    """Reports missing and invalid keys, and addresses that do not answer. `peers` are the hooks' connection states."""
    found, findings = await read_sources(cluster, namespace, workload)
    if found is None:
        return findings
    return [*findings, *_check_keys(found), *await _check_addresses(direct, found, peers)]


def _check_keys(found: SettingsSources) -> Iterator[Finding]:
    loaded = Settings.load(found.config, found.secret, found.environ)
    faults = [fault for fault in loaded.faults if fault.partition(":")[0] not in found.hidden]
    yield from (fail(f"settings of {found.where}: {fault}", "correct it, then restart the hooks") for fault in faults)
    yield from (warn(f"settings of {found.where}: {text}", "remove it or correct its name") for text in loaded.warnings)
    for key in REQUIRED:
        if not found.value(key) and key not in found.hidden:
            what = f"settings of {found.where}: {key} is not set, the default {_default(key)} applies"
            yield warn(what, "set it if the default is wrong; the Go operator does not start without it")
    if not found.value("cluster-name") and "cluster-name" not in found.hidden:
        yield ok(
            "cluster-name is not set, so a complete copy of this cluster (a restored etcd snapshot) looks like this "
            "installation: give the operator there a cluster-name before it starts"
        )
    if found.value("reference-policy") in ("", "any") and "reference-policy" not in found.hidden:
        yield ok(
            "reference-policy is any, so anyone with permission to create objects in one Namespace can use the objects "
            "of all others without consent: tunnel into their subnets, peer with their VPCs, open ports in their "
            "SecurityGroups, and read their Snapshots and Backups through new volumes. For several teams, set "
            "reference-policy: granted (docs/how-to/lock-down-tenants.md)"
        )
    if not faults:
        yield ok(f"settings: {found.where} are complete")


async def _check_addresses(direct: AsyncClient, found: SettingsSources, peers: Mapping[str, str]) -> list[Finding]:
    gateway, keycloak, realm = (found.value(key) or _default(key) for key in REQUIRED)
    issuer = f"{keycloak.rstrip('/')}/realms/{realm}/.well-known/openid-configuration"
    addresses = [("keycloak-url", issuer, "token endpoint"), ("api-gateway", gateway, "cloud")]
    if found.value("vault-enabled") == "true" and found.value("vault-address"):
        addresses.append(("vault-address", f"{found.value('vault-address').rstrip('/')}/v1/sys/health", "vault"))
    return [
        await _check_address(direct, key, url, peers.get(peer, ""))
        for key, url, peer in addresses
        if key not in found.hidden
    ]


async def _check_address(direct: AsyncClient, key: str, url: str, peer_state: str) -> Finding:
    """Accepts a response with any status. An address may be open to the hooks and closed to this machine."""
    answer = await fetch(direct, url)
    if not isinstance(answer, KubeFailure):
        return ok(f"{key} is reachable: {url} answered {answer.status_code}")
    if peer_state == "ok":
        return warn(f"{key} is not reachable from this machine: {answer.text}", "nothing to do: the hooks reach it")
    return fail(f"{key} is not reachable: {answer.text}", f"correct {key}, or allow connections to it")


def _default(key: str) -> str:
    return str(getattr(_DEFAULTS, key.replace("-", "_")))
