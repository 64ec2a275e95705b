"""Finds the existing Components that new restrictions would stop."""

from collections import defaultdict
from collections.abc import AsyncIterator, Collection, Iterator, Sequence
from typing import NamedTuple

from hooks.aruba.model.phases import GROUP as CLOUD_GROUP
from hooks.cli.commands.install.stopped import Stopped
from hooks.cli.commands.install.stopped_cloud_access import find_components_without_cloud_role, read_planned_rbac
from hooks.cli.commands.install.team_namespaces import has_account
from hooks.cli.connection.cluster import CommandClient, meta, path_name
from hooks.cli.inspection.protections import TEAM_OPTIONS, has_own_identity
from hooks.cli.inspection.rbac import RBAC_API, Access
from hooks.cli.inspection.teams import GUIDE
from hooks.cli.installation.releases import api
from hooks.cli.objects.inventory import source_of
from hooks.cli.objects.views import parse_component
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import API_VERSION, GROUP
from hooks.component.sources import flux
from hooks.component.sources.untrusted_http import is_allowed

ADMIN_ROLE = f"{RBAC_API}/clusterroles/admin"
_USE_ACCOUNT = f"Set their spec.serviceAccountName to an account that may manage those objects ({GUIDE})"


class Restriction(NamedTuple):
    """The chart's values before and after the installation, both with their defaults."""

    before: Raw
    after: Raw
    granted_groups: Collection[str] = ()
    """The API groups whose kinds the planned charts give to the default ServiceAccounts."""
    planned: Sequence[Raw] = ()
    """The objects that the installation creates."""

    def changes(self, option: str) -> bool:
        return bool(self.before["options"][option] != self.after["options"][option])


async def find_stopped_components(cluster: CommandClient, restriction: Restriction) -> list[Stopped]:
    components = await api.read_all(cluster, f"/apis/{API_VERSION}/components")
    found = []
    if (
        restriction.after["options"]["defaultServiceAccount"]
        and not restriction.before["options"]["defaultServiceAccount"]
    ):
        found += [item async for item in _lose_operators_permissions(cluster, components, restriction)]
    if allowed := restriction.after["rbac"]["namespaces"]:
        outside = [item for item in components if meta(item)["namespace"] not in allowed]
        found.append(_stopped(outside, "their Namespaces are not allowed", "Add them with --restrict-to"))
    found += _use_closed_options(components, restriction)
    found += _use_other_servers(components, restriction)
    return [item for item in found if item.names]


async def find_components_in_removed_namespaces(cluster: CommandClient, restriction: Restriction) -> list[Stopped]:
    """An empty list allows all Namespaces. A Component that is being deleted does not count."""
    before, after = (values["rbac"]["namespaces"] for values in (restriction.before, restriction.after))
    if not after or before == after:
        return []
    components = await api.read_all(cluster, f"/apis/{API_VERSION}/components")
    remaining = (item for item in components if not meta(item).get("deletionTimestamp"))
    allowed_so_far = (item for item in remaining if not before or meta(item)["namespace"] in before)
    outside = [item for item in allowed_so_far if meta(item)["namespace"] not in after]
    step = "Keep their Namespaces in the list, or delete the Components first"
    return [_stopped(outside, "their Namespaces would no longer be allowed", step)] if outside else []


def _stopped(components: Sequence[Raw], cause: str, step: str) -> Stopped:
    return Stopped(tuple(f"Component {path_name(item)}" for item in components), cause, step)


async def _lose_operators_permissions(
    cluster: CommandClient, components: Sequence[Raw], restriction: Restriction
) -> AsyncIterator[Stopped]:
    """Checks the Components without a ServiceAccount, which have had the operator's permissions so far."""
    deleted = [item for item in components if meta(item).get("deletionTimestamp")]
    yield _stopped(deleted, "they are being deleted", "Wait until that has ended")
    affected = [item for item in components if not has_own_identity(item)]
    elsewhere = [item for item in affected if _has_objects_elsewhere(item)]
    yield _stopped(elsewhere, "they have objects outside their Namespace", _USE_ACCOUNT)
    account = restriction.after["options"]["defaultServiceAccount"]
    if CLOUD_GROUP in restriction.granted_groups:
        rbac = await read_planned_rbac(cluster, restriction.planned)
        for stopped in find_components_without_cloud_role(affected, rbac, account):
            yield stopped
    if not restriction.after["rbac"]["namespaces"]:
        lacking = [item for item in affected if not await has_account(cluster, meta(item)["namespace"], account)]
        step = "To create it, add --restrict-to for each Namespace with Components"
        yield _stopped(lacking, f"their Namespaces have no ServiceAccount {account}", step)
    async for group, kind, users in _kinds_beyond_admin(cluster, affected):
        if group not in restriction.granted_groups:
            option = ", or add --set component.rbac.aggregate=true" if group == GROUP else ""
            yield _stopped(users, f"the role admin cannot write the kind {kind}", _USE_ACCOUNT + option)


def _inventory(component: Raw) -> Sequence[Raw]:
    return dig(component, "status", "inventory") or ()


def _has_objects_elsewhere(component: Raw) -> bool:
    return any(item.get("namespace") != meta(component)["namespace"] for item in _inventory(component))


async def _kinds_beyond_admin(
    cluster: CommandClient, components: Sequence[Raw]
) -> AsyncIterator[tuple[str, str, list[Raw]]]:
    """Yields the group, the name and the users of each kind that the role admin cannot write today."""
    users: dict[tuple[str, str, str], list[Raw]] = defaultdict(list)
    for component in components:
        kinds = {(item.get("group", ""), item.get("version", ""), item["kind"]) for item in _inventory(component)}
        for key in sorted(kinds):
            users[key].append(component)
    role = await api.read(cluster, ADMIN_ROLE) if users else None
    if role is None:
        return
    for (group, version, kind), found in users.items():
        served = await api.read(cluster, f"/apis/{group}/{version}" if group else api.CORE_API)
        plurals = {item["name"] for item in dig(served, "resources") or () if item["kind"] == kind}
        if plurals and not any(Access(group, plural, verbs=("patch",)).is_in(role) for plural in plurals):
            yield group, kind, found


def _use_closed_options(components: Sequence[Raw], restriction: Restriction) -> Iterator[Stopped]:
    for option in TEAM_OPTIONS:
        if restriction.changes(option.name) and restriction.after["options"][option.name] is False:
            step = f"Change them first, or set the Component operator's value options.{option.name} yourself ({GUIDE})"
            yield _stopped(list(filter(option.is_used_by, components)), f"they {option.feature}", step)


def _use_other_servers(components: Sequence[Raw], restriction: Restriction) -> Iterator[Stopped]:
    if not restriction.changes("artifactServers"):
        return
    allowed = tuple(restriction.after["options"]["artifactServers"])
    users: dict[str, list[Raw]] = defaultdict(list)
    for item in components:
        source, url = source_of(parse_component(item)), dig(item, "status", "sourceRef", "artifact", "url")
        if source and source.group == flux.GROUP and url and not is_allowed(url, allowed):
            users[flux.server_of(url)].append(item)
    for server, found in users.items():
        step = f"If that is Flux's source controller, add --set 'component.options.artifactServers={{{server}}}'"
        yield _stopped(found, f"their artifacts are at {server}", step)
