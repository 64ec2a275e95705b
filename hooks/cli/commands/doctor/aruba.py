"""The checks of the Aruba operator."""

from collections.abc import AsyncIterator

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.manifests.access import access_objects
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.names import operator_names
from hooks.cli.commands.doctor.access_policies import ExpectedPolicies, PolicySetting, check_access_policies
from hooks.cli.commands.doctor.aruba_objects import check_go_operator, check_objects
from hooks.cli.commands.doctor.aruba_settings import check_aruba_settings
from hooks.cli.commands.doctor.expected import ExpectedManifests
from hooks.cli.commands.doctor.installation import check_installation
from hooks.cli.commands.doctor.kind_groups import check_kind_groups, find_enabled_kinds
from hooks.cli.connection.cluster import ARUBA_API, CommandClient
from hooks.cli.inspection.finding import Finding, not_checked, skip
from hooks.cli.inspection.permissions import permissions_in
from hooks.cli.inspection.settings_sources import SettingsSources
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.setup import InstallMethod
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, if_readable
from hooks.manifests import metacontroller_rbac, webhooks_rbac


async def serves_kinds(cluster: CommandClient) -> bool:
    return bool(dig(await if_readable(cluster.get_path(ARUBA_API)), "resources"))


def current_crds() -> list[Raw]:
    return crds(discover())


async def check_operator(cluster: CommandClient, http: AsyncClient, namespace: str = "") -> AsyncIterator[Finding]:
    """Runs all checks. `http` sends requests to URLs outside the cluster's API."""
    all_kinds = discover()
    catalog = await find_enabled_kinds(cluster, all_kinds)
    names = operator_names(catalog)
    expected = ExpectedManifests(ARUBA, names, crds(catalog), catalog.groups)
    findings, operator = await check_installation(cluster, http, expected, namespace)
    for finding in findings:
        yield finding
    if operator is None:
        return
    for finding in await operator.check_rbac(
        cluster, permissions_in(webhooks_rbac(names)), permissions_in(metacontroller_rbac(names))
    ):
        yield finding
    async for finding in check_kind_groups(cluster, all_kinds, catalog.groups, operator):
        yield finding
    setup = operator.setup
    sources = None
    if setup.method is InstallMethod.LOCAL and operator.workload is None:
        findings = [skip("settings not checked: local mode uses its own settings")]
    elif isinstance(operator.workloads, KubeFailure):
        findings = [not_checked("settings", operator.workloads)]
    else:
        sources, findings = await check_aruba_settings(cluster, http, operator.namespace, setup, operator.peers)
    findings += await check_access_policies(cluster, _expected_policies(sources), setup)
    for finding in findings:
        yield finding
    objects = await check_objects(cluster, catalog)
    go_findings = check_go_operator(operator.workloads, objects.with_go_finalizer, operator.controllers.base_urls)
    for finding in (
        *go_findings,
        *operator.explain_progress(objects.findings),
        *operator.check_rate_limits(objects.counts),
    ):
        yield finding


def _expected_policies(sources: SettingsSources | None) -> ExpectedPolicies:
    has_vault = sources is not None and sources.value("vault-enabled") == "true"
    is_known = sources is not None and "adoption-policy" not in sources.unreadable
    adoption = (sources.value("adoption-policy") or "never") if sources and is_known else None
    settings = [PolicySetting("defaultAdoption", "settings.adoption-policy", adoption)]
    probe = {"apiVersion": API_VERSION, "kind": "Project", "spec": {}}
    return ExpectedPolicies(access_objects(has_tenants=has_vault), settings, probe)
