"""Checks that CRDs, CompositeControllers and the setting `kind-groups` agree on the groups of kinds."""

from __future__ import annotations

from collections.abc import AsyncIterator

from hooks.aruba.manifests.secrets import POLICY
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import parse_groups
from hooks.aruba.model.marks import SECRETS_ROLE
from hooks.aruba.model.phases import GROUP
from hooks.cli.doctor.finding import Finding, fail, not_checked, ok, warn
from hooks.cli.doctor.installation import Installation
from hooks.cli.doctor.settings_sources import read_sources
from hooks.cli.shared.cluster import CONTROLLERS, Cluster, at
from hooks.meta.outcomes import KubeFailure

ENABLE = "see docs/how-to/install.md#groups-of-kinds"
SECRETS = (
    ("ClusterRole", "rbac.authorization.k8s.io/v1/clusterroles", SECRETS_ROLE),
    ("admission policy", "admissionregistration.k8s.io/v1/validatingadmissionpolicies", POLICY),
    ("admission policy binding", "admissionregistration.k8s.io/v1/validatingadmissionpolicybindings", POLICY),
)


async def enabled(cluster: Cluster, catalog: Catalog) -> Catalog:
    """Returns the kinds of the groups that have a CompositeController or, if none can be listed, a CRD."""
    found = await cluster.items(f"{CONTROLLERS}/compositecontrollers")
    if not isinstance(found, list):
        return await cluster.served(catalog)
    called = {at(item, "metadata", "name") for item in found}
    return catalog.only({kind.group for kind in catalog if f"{kind.names.plural}.{GROUP}" in called})


async def groups(
    cluster: Cluster, catalog: Catalog, on: tuple[str, ...], found: Installation
) -> AsyncIterator[Finding]:
    """Reports on the groups that are enabled in only some places. `on` are those with CompositeControllers."""
    setting = await _setting(cluster, found)
    left = [kind for kind in await cluster.served(catalog) if kind.group and kind.group not in on]
    used = {catalog[kind].group for kind, items in (await cluster.objects(left)).items() if at(items, 0)}
    for group in catalog.groups:
        if group in on and setting is not None and group not in setting:
            what = f"the group {group} has CompositeControllers, but the hooks do not serve it"
            yield fail(what, f"add it to the setting kind-groups, and restart the hooks: {ENABLE}")
        elif group not in on and group in (setting or ()):
            what = f"the setting kind-groups names {group}, but the group has no CompositeControllers"
            yield fail(what, f"install its CRDs, rights and controllers, or remove it from the setting: {ENABLE}")
        elif group in used:
            yield fail(f"the group {group} is off, so its objects are not reconciled", f"enable it: {ENABLE}")
        elif group in on:
            yield ok(f"the group {group} is on")
    for what, path, name in SECRETS if on and found.workload is not None else ():
        live = await cluster.get(f"/apis/{path}/{name}")
        if isinstance(live, KubeFailure):
            yield not_checked(f"{what} {name}", live)
        elif live is None:
            yield warn(
                f"the {what} {name} for connection Secrets is missing", "kubectl apply -k metacontroller/secrets"
            )


async def _setting(cluster: Cluster, found: Installation) -> tuple[str, ...] | None:
    """Returns None if the setting is unknown. The check of the settings says why."""
    if found.workload is None:
        return None
    sources, unread = await read_sources(cluster, found.namespace, found.workload)
    if sources is None or "kind-groups" in sources.hidden or (unread and not sources.value("kind-groups")):
        return None
    try:
        return parse_groups(sources.value("kind-groups"))
    except ValueError:
        return None
