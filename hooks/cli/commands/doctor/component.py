"""The checks of `doctor` for the Component operator."""

from base64 import b64decode
from collections.abc import AsyncIterator, Iterator

from hooks.cli.commands.doctor.access_policies import ExpectedPolicies, PolicySetting, check_access_policies
from hooks.cli.commands.doctor.component_objects import check_components, check_sap_operator
from hooks.cli.commands.doctor.expected import ExpectedManifests
from hooks.cli.commands.doctor.installation import InstalledOperator, check_installation
from hooks.cli.connection.cluster import CommandClient, is_absent, meta, path_name
from hooks.cli.inspection.component_settings import check_settings
from hooks.cli.inspection.finding import Finding, fail, not_checked, ok, warn
from hooks.cli.inspection.flux_access import check_flux_access
from hooks.cli.inspection.permissions import Permission, check_permissions, permissions_in, review_access
from hooks.cli.inspection.protections import has_own_identity
from hooks.cli.inspection.teams import check_teams
from hooks.cli.installation.operators import COMPONENT
from hooks.cli.installation.setup import OperatorSetup, Step
from hooks.cli.installation.setup.steps import as_list
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, if_readable
from hooks.common.text import list_first
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.manifests import crds as current_crds
from hooks.component.manifests.access import ACCESS_POLICY, INPUTS_POLICY, access_objects
from hooks.component.manifests.rbac import metacontroller_watch_rbac, narrow_rules
from hooks.component.model.names import API_VERSION, OBJECT_NAME, PRIVILEGED_INPUT
from hooks.component.names import KEY_SECRET, operator_names
from hooks.component.settings import Settings


async def serves_kinds(cluster: CommandClient) -> bool:
    """Other operators of SAP have kinds in the same API group."""
    resources = dig(await if_readable(cluster.get_path(f"/apis/{API_VERSION}")), "resources") or ()
    return any(dig(resource, "kind") == "Component" for resource in resources)


async def check_operator(cluster: CommandClient, http: AsyncClient, namespace: str = "") -> AsyncIterator[Finding]:
    """Runs all checks. `http` sends requests to URLs outside the cluster's API."""
    expected = ExpectedManifests(COMPONENT, operator_names(), current_crds())
    findings, installed = await check_installation(cluster, http, expected, namespace)
    for finding in findings:
        yield finding
    if installed is None:
        return
    if isinstance(installed.workloads, KubeFailure):
        loaded, findings = None, [not_checked("settings", installed.workloads)]
    else:
        loaded, findings = await check_settings(cluster, installed.setup)
    settings = loaded or Settings(namespace=installed.found_namespace or installed.namespace)
    items, unlisted = await _list_components(cluster)
    findings += await _check_own_permissions(cluster, installed, settings)
    for policies in _expected_policies(loaded):
        findings += await check_access_policies(cluster, policies, installed.setup)
    if installed.account:
        findings += await check_flux_access(cluster, installed.workloads, installed.workload)
        findings += await _check_impersonation(
            cluster, installed.account, items, settings.default_service_account, installed.setup
        )
        if loaded and loaded.default_service_account:
            findings += await check_teams(cluster, loaded.default_service_account, installed.account, items)
        if loaded and not loaded.default_service_account:
            findings += await _check_without_default_account(cluster, installed.account, items)
    is_key_used = unlisted is not None or any(dig(item, "status", "keyFingerprint") for item in items)
    is_assumed = not installed.found_namespace
    findings.append(
        await _check_random_key(cluster, settings.namespace, is_unused=not is_key_used, is_assumed=is_assumed)
    )
    is_managing = bool(installed.controllers.base_urls) and settings.mode == "manage"
    findings += check_sap_operator(installed.workloads, items, is_managing)
    if unlisted:
        findings.append(unlisted)
    else:
        findings += installed.explain_progress(check_components(items, cluster.now()))
    for finding in (*findings, *installed.check_rate_limits({"Component": len(items)})):
        yield finding


async def _list_components(cluster: CommandClient) -> tuple[list[Raw], Finding | None]:
    """Returns the Components, or none and the finding that they cannot be listed."""
    try:
        with cluster.progress.display():
            return await cluster.list_items(f"/apis/{API_VERSION}/components", slim=True) or [], None
    except RequestFailed as error:
        return [], not_checked("Components", error.failure)


def _expected_policies(settings: Settings | None) -> Iterator[ExpectedPolicies]:
    account = settings.default_service_account if settings else None
    urls = (settings.http_sources or ("none",)) if settings else None
    repeated = [
        PolicySetting("defaultAccount", "options.defaultServiceAccount", account),
        PolicySetting("httpSources", "options.httpSources", urls),
    ]
    probes = {
        ACCESS_POLICY: {"kind": "Component", "spec": {"sourceRef": {"blueprint": {"name": "probe"}}}},
        INPUTS_POLICY: {"kind": "Blueprint", "metadata": {"labels": {PRIVILEGED_INPUT: "true"}}, "spec": {"files": {}}},
    }
    for name, probe in probes.items():
        objects = [item for item in access_objects() if item["metadata"]["name"] == name]
        yield ExpectedPolicies(objects, repeated, probe | {"apiVersion": API_VERSION})


async def _check_own_permissions(
    cluster: CommandClient, installed: InstalledOperator, settings: Settings
) -> list[Finding]:
    """Checks the minimal permissions of the webhooks, and that Metacontroller may watch what they ask for."""
    names = installed.expected.names
    rules = narrow_rules(names)
    key_role = {"rules": rules["key"], "metadata": {"namespace": settings.namespace}}
    roles: list[Raw] = [{"rules": rules["cluster"]}, key_role]
    watch_rbac = metacontroller_watch_rbac(names)
    findings = await installed.check_rbac(cluster, permissions_in(roles), permissions_in(watch_rbac))
    if (metacontroller := installed.metacontroller.workload) and settings.watched:
        account = (metacontroller.namespace, metacontroller.account)
        subject = "Metacontroller (for the setting watched)"
        fix = "add them to its ClusterRole, or remove the kinds from watched. Until then, no Component is reconciled"
        findings += await check_permissions(cluster, subject, account, list(_watch_permissions(settings)), fix)
    return findings


def _watch_permissions(settings: Settings) -> Iterator[Permission]:
    for name in settings.watched:
        plural, _, group = name.partition(".")
        yield from (Permission(group, plural, verb) for verb in ("list", "watch"))


async def _check_impersonation(
    cluster: CommandClient, account: tuple[str, str], items: list[Raw], default: str, setup: OperatorSetup
) -> list[Finding]:
    """Checks the ServiceAccounts that Components use in this cluster."""
    leaving = await _find_deleting_namespaces(cluster, items)  # nobody can create an account or a role there
    local = [item for item in items if not dig(item, "spec", "kubeConfig") and meta(item)["namespace"] not in leaving]
    used = {(meta(item)["namespace"], dig(item, "spec", "serviceAccountName") or default) for item in local}
    accounts = sorted(item for item in used if OBJECT_NAME.fullmatch(item[1]))
    if not accounts:
        return []
    required = [Permission("", "serviceaccounts", "impersonate", name, namespace) for namespace, name in accounts]
    fix = _allow_namespaces(setup, sorted({namespace for namespace, _ in accounts}))
    findings = await check_permissions(cluster, "the operator (for impersonation)", account, required, fix)
    path = "/api/v1/namespaces/{}/serviceaccounts/{}"
    are_absent = await run_concurrently(is_absent(cluster.get_path(path.format(*item))) for item in accounts)
    if absent := ["/".join(item) for item, is_missing in zip(accounts, are_absent, strict=True) if is_missing]:
        message = f"Components use ServiceAccounts that do not exist: {list_first(absent)}"
        findings.append(warn(message, "create them with their roles, or correct spec.serviceAccountName"))
    return findings


async def _find_deleting_namespaces(cluster: CommandClient, components: list[Raw]) -> set[str]:
    names = sorted({meta(item)["namespace"] for item in components if meta(item).get("deletionTimestamp")})
    live = await run_concurrently(if_readable(cluster.get_path(f"/api/v1/namespaces/{name}")) for name in names)
    return {name for name, raw in zip(names, live, strict=True) if dig(raw, "metadata", "deletionTimestamp")}


def _allow_namespaces(setup: OperatorSetup, used: list[str]) -> Step:
    """Returns the step that lets the operator act in Namespaces. The value is a list, so it must repeat the others."""
    if setup.release is None:
        return (
            "if these Namespaces may have Components, add them to rbac.namespaces of the chart, or bind its role there"
        )
    allowed = dig(setup.release.values, "rbac", "namespaces") or []
    if not allowed or not (added := [name for name in used if name not in allowed]):
        return setup.restore_roles()
    return setup.change(
        f"To allow Components in {', '.join(added)}", {"rbac.namespaces": as_list([*allowed, *added])}, ""
    )


async def _check_without_default_account(
    cluster: CommandClient, account: tuple[str, str], items: list[Raw]
) -> list[Finding]:
    """Names the Components that get the permissions of an operator which is no administrator."""
    no_account = [path_name(item) for item in items if not has_own_identity(item)]
    if not no_account or await if_readable(review_access(cluster, account, Permission("*", "*", "*"))) is not False:
        return []
    text = f"Components without a ServiceAccount have only the operator's limited permissions: {list_first(no_account)}"
    return [warn(text, "set default-service-account (docs/operate/teams.md)")]


async def _check_random_key(cluster: CommandClient, namespace: str, *, is_unused: bool, is_assumed: bool) -> Finding:
    """`is_assumed`: the operator was not found in `namespace`, so its Secret may be in another Namespace."""
    name = f"Secret {namespace}/{KEY_SECRET}"
    try:
        raw = await cluster.get_path(f"/api/v1/namespaces/{namespace}/secrets/{KEY_SECRET}")
    except RequestFailed as error:
        return not_checked(name, error.failure)
    if raw is None and is_unused:
        return ok(f"{name} is created when a template first uses a random function")
    if raw is None and is_assumed:
        text = f"Secret {KEY_SECRET} not checked: the operator's Namespace is not known"
        return warn(text, f"if the operator does not use {namespace}, pass its Namespace as --namespace")
    if raw is None:
        fix = "if a template has used a random function, restore the Secret: its Component is blocked until then"
        return warn(f"{name} with the key for random functions does not exist", fix)
    if len(b64decode(dig(raw, "data", "key") or "")) < 32:
        return fail(f"{name} has fewer than 32 bytes in data.key", "restore it from a backup")
    return ok(f"{name} has the key for random functions")
