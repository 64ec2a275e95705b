"""Checks that CRDs, CompositeControllers and the setting `kind-groups` agree on the groups of kinds."""

from collections.abc import AsyncIterator, Iterator

from hooks.aruba.manifests.secrets import POLICY
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import parse_groups
from hooks.aruba.model.marks import SECRETS_ROLE
from hooks.aruba.model.phases import GROUP
from hooks.cli.commands.doctor.installation import InstalledOperator
from hooks.cli.connection.cluster import CommandClient, meta
from hooks.cli.inspection.finding import Finding, fail, merge_by_fix, not_checked, ok, warn
from hooks.cli.inspection.settings_sources import read_sources
from hooks.cli.installation.controllers import CONTROLLERS, is_kept_by_helm
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.setup import OperatorSetup, find_setup
from hooks.cli.installation.setup.detection import find_webhooks_workload
from hooks.cli.installation.workloads import Workload, list_workloads
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed, if_readable

SECRET_ACCESS_OBJECTS = (
    ("ClusterRole", "rbac.authorization.k8s.io/v1/clusterroles", SECRETS_ROLE),
    ("admission policy", "admissionregistration.k8s.io/v1/validatingadmissionpolicies", POLICY),
    ("admission policy binding", "admissionregistration.k8s.io/v1/validatingadmissionpolicybindings", POLICY),
)


async def find_enabled_kinds(cluster: CommandClient, catalog: Catalog) -> Catalog:
    """Returns the kinds of the groups that have a CompositeController or, if none can be listed, a CRD.

    Helm keeps the controllers of a group that is disabled, so they count only if the operator's setting has the group.
    """
    found = await if_readable(cluster.list_items(CONTROLLERS))
    if found is None:
        return await cluster.served_kinds(catalog)
    group_of = {f"{kind.names.plural}.{GROUP}": kind.group for kind in catalog if kind.group}
    controllers = [(group_of[name], item) for item in found if (name := meta(item).get("name")) in group_of]
    groups = {group for group, _ in controllers}
    if kept := {group for group, item in controllers if is_kept_by_helm(item)}:
        setting = await _read_groups_setting(cluster, await _find_webhooks(cluster))
        groups -= set() if setting is None else kept - set(setting)
    return catalog.only(groups)


async def _find_webhooks(cluster: CommandClient) -> Workload | None:
    workloads = await if_readable(list_workloads(cluster))
    return None if workloads is None else find_webhooks_workload(workloads, await find_setup(cluster, ARUBA))


async def check_kind_groups(
    cluster: CommandClient, catalog: Catalog, enabled_groups: tuple[str, ...], installed: InstalledOperator
) -> AsyncIterator[Finding]:
    """Reports groups that are enabled in only some places. `enabled_groups` are those with CompositeControllers."""
    setting = await _read_groups_setting(cluster, installed.workload)
    disabled = [kind for kind in await cluster.served_kinds(catalog) if kind.group and kind.group not in enabled_groups]
    in_use = {catalog[kind].group for kind, items in (await cluster.list_kinds(disabled)).items() if dig(items, 0)}
    setup = installed.setup
    for group in catalog.groups:
        fix = setup.enable_group(group)
        if group in enabled_groups and setting is not None and group not in setting:
            yield fail(f"the group {group} has CompositeControllers, but the operator does not serve it", *fix)
        elif group not in enabled_groups and group in (setting or ()):
            yield fail(f"the setting kind-groups includes {group}, but the group has no CompositeControllers", *fix)
        elif group in in_use:
            yield fail(f"the group {group} is disabled, so its objects are not reconciled", *fix)
        elif group in enabled_groups:
            yield ok(f"the group {group} is enabled")
    if enabled_groups and installed.workload is not None:
        for finding in await _check_secret_access(cluster, setup):
            yield finding


async def _check_secret_access(cluster: CommandClient, setup: OperatorSetup) -> Iterator[Finding]:
    values, edit = {"admission.connectionSecrets.enabled": "true"}, "add the resource metacontroller/secrets"
    problems = {}
    for text, path, name in SECRET_ACCESS_OBJECTS:
        title = f"{text} {name}"
        try:
            live = await cluster.get_path(f"/apis/{path}/{name}")
        except RequestFailed as error:
            problems[title] = not_checked(title, error.failure)
            continue
        if live is None:
            fix = setup.change("To install it", values, edit)
            problems[title] = warn(f"the {title} for connection Secrets is missing", fix)
    return merge_by_fix(problems)


async def _read_groups_setting(cluster: CommandClient, workload: Workload | None) -> tuple[str, ...] | None:
    """Returns the setting `kind-groups`, or None if it is unknown. The check of the settings reports why."""
    if workload is None:
        return None
    sources, problems = await read_sources(cluster, workload.namespace, workload)
    if sources is None or "kind-groups" in sources.unreadable or (problems and not sources.value("kind-groups")):
        return None
    try:
        return parse_groups(sources.value("kind-groups"))
    except ValueError:
        return None
