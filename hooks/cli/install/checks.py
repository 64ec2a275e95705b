"""Checks the prerequisites before `install` writes anything."""

import asyncio
from collections import defaultdict
from collections.abc import Iterable, Sequence

from hooks.cli.doctor.teams import GUIDE, TeamOption
from hooks.cli.install import api
from hooks.cli.install.installations import ChartInstallation
from hooks.cli.shared.cluster import ApiClient, meta, path_name
from hooks.cli.shared.object_client import CommandError
from hooks.cli.shared.operators import parse_version
from hooks.cli.shared.workloads import Workload, find_predecessors
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first
from hooks.component.model.names import API_VERSION, GROUP

MIN_KUBERNETES = (1, 30)
ADMIN_ROLE = "/apis/rbac.authorization.k8s.io/v1/clusterroles/admin"
PERMISSIONS = (
    ("create", "namespaces"),
    ("get", "secrets"),
    ("create", "secrets"),
    ("create", "deployments.apps"),
    ("create", "customresourcedefinitions.apiextensions.k8s.io"),
    ("escalate", "clusterroles.rbac.authorization.k8s.io"),
    ("bind", "clusterroles.rbac.authorization.k8s.io"),
    ("create", "clusterrolebindings.rbac.authorization.k8s.io"),
    ("create", "compositecontrollers.metacontroller.k8s.io"),
)
"""A sample of what the charts need. Somebody who has these permissions can grant themselves all others."""


async def check_cluster(cluster: ApiClient) -> str:
    """Checks the version of Kubernetes and the user's permissions, and returns the version."""
    found = await cluster.get("/version")
    if isinstance(found, KubeFailure):
        raise CommandError(f"cannot reach the cluster at {cluster.server}: {found.text}. Check your kubeconfig")
    version = str(dig(found, "gitVersion") or "")
    if parse_version(version) < MIN_KUBERNETES:
        raise CommandError(
            f"the cluster at {cluster.server} runs Kubernetes {version}, but the operators need 1.30 or later. "
            "Upgrade the cluster first"
        )
    allowed = await asyncio.gather(*(api.is_allowed(cluster, *permission) for permission in PERMISSIONS))
    if missing := [
        " ".join(permission) for permission, granted in zip(PERMISSIONS, allowed, strict=True) if not granted
    ]:
        raise CommandError(
            f"you lack the permission to {list_first(missing)} in the cluster at {cluster.server}. "
            "Use the kubeconfig of a cluster administrator"
        )
    return version


def check_installation(
    installation: ChartInstallation, values: Raw, version: str, namespace: str, workloads: list[Workload]
) -> None:
    """Raises `CommandError` if `version` must not be installed here. `values` include the chart's defaults."""
    chart, release = installation.chart, installation.release
    if installation.foreign:
        raise CommandError(installation.foreign)
    if namespace not in ("", installation.namespace):
        raise CommandError(
            f"the {chart.title} and its CRDs belong to the Namespace {installation.namespace}, and cannot be moved. "
            "Leave out --namespace"
        )
    if parse_version(installation.version) > parse_version(version):
        raise CommandError(
            f"the {chart.title} has version {installation.version}, which is newer than this command ({version}). "
            "Older CRDs would drop fields of your objects. Use the newer command, or follow docs/operate/upgrade.md"
        )
    if release or not installation.has_crds:
        return
    if running := [workload for workload in find_predecessors(chart, workloads) if workload.replicas]:
        raise CommandError(f"another operator manages these kinds ({running[0]}). Follow {chart.migration_guide}")
    if dig(values, "crds", chart.crd_switch) and not installation.owns_crds:
        raise CommandError(
            f"the CRD {chart.main_kind} exists, but this chart did not install it. If it is another operator's, "
            f"follow {chart.migration_guide}. If you manage the CRDs yourself, set crds.{chart.crd_switch}=false"
        )


async def check_restriction(
    cluster: ApiClient,
    allowed: list[str],
    protected: set[str],
    closing: Sequence[TeamOption] = (),
    *,
    is_first: bool = False,
    aggregates: bool = False,
) -> None:
    """Raises `CommandError` if these Namespaces and options would be ineffective, or would stop Components.

    `is_first`: Components without a ServiceAccount have had the operator's permissions so far.
    `aggregates`: the chart adds the operator's own kinds to the role admin.
    """
    check_namespaces(allowed, protected)
    components = await api.read_all(cluster, f"/apis/{API_VERSION}/components")
    if is_first and (deleted := [path_name(item) for item in components if meta(item).get("deletionTimestamp")]):
        raise CommandError(f"--restrict-to could stop the deletion of {list_first(deleted)}. Wait until it has ended")
    if is_first and (users := [path_name(item) for item in components if _has_objects_elsewhere(item)]):
        raise CommandError(
            f"--restrict-to would stop the Components {list_first(users)}, because they have objects outside their "
            f"Namespace. Set their spec.serviceAccountName to an account that may manage those objects ({GUIDE})"
        )
    if is_first:
        await _check_admin_role(cluster, components, aggregates)
    if outside := [path_name(item) for item in components if meta(item)["namespace"] not in allowed]:
        raise CommandError(
            f"--restrict-to would stop the Components {list_first(outside)}. Add their Namespaces with --restrict-to"
        )
    for option in closing:
        if users := [path_name(item) for item in components if option.is_used_by(item)]:
            raise CommandError(
                f"--restrict-to would stop the Components {list_first(users)}, because they {option.feature}. Change "
                f"them first, or set the Component operator's value options.{option.name} yourself ({GUIDE})"
            )


def _objects_without_account(component: Raw) -> Sequence[Raw]:
    """Returns the inventory of a Component that acts with the operator's permissions."""
    has_account = dig(component, "spec", "serviceAccountName") or dig(component, "spec", "kubeConfig")
    return () if has_account else dig(component, "status", "inventory") or ()


def _has_objects_elsewhere(component: Raw) -> bool:
    return any(item.get("namespace") != meta(component)["namespace"] for item in _objects_without_account(component))


async def _check_admin_role(cluster: ApiClient, components: Sequence[Raw], aggregates: bool) -> None:
    """Raises `CommandError` if the role admin, which new ServiceAccounts get, cannot write a Component's objects."""
    users: dict[tuple[str, str, str], list[str]] = defaultdict(list)
    for component in components:
        objects = _objects_without_account(component)
        for key in sorted({(item.get("group", ""), item.get("version", ""), item["kind"]) for item in objects}):
            users[key].append(path_name(component))
    role = await api.read(cluster, ADMIN_ROLE) if users else None
    writable = [rule for rule in dig(role, "rules") or () if {"*", "patch"} & set(rule["verbs"])]
    for (group, version, kind), names in users.items():
        if role is None or (aggregates and group == GROUP):
            continue
        served = await api.read(cluster, f"/apis/{group}/{version}" if group else api.CORE_API)
        plurals = {item["name"] for item in dig(served, "resources") or () if item["kind"] == kind}
        of_group = (rule for rule in writable if {"*", group} & set(rule.get("apiGroups", ())))
        if plurals and not any({"*", *plurals} & set(rule["resources"]) for rule in of_group):
            advice = f"Set their spec.serviceAccountName to an account that may manage those objects ({GUIDE})"
            advice += ", or add --operator component --set rbac.aggregate=true" if group == GROUP else ""
            raise CommandError(
                f"--restrict-to would stop the Components {list_first(names)}, because the role admin cannot write the "
                f"kind {kind}. {advice}"
            )


def check_namespaces(allowed: Iterable[str], protected: set[str]) -> None:
    """Raises `CommandError` if Components would be allowed in kube-system, or in one of the operators' Namespaces."""
    if unsafe := sorted({"kube-system", *protected} & set(allowed)):
        raise CommandError(
            f"--restrict-to {unsafe[0]}: a Component in this Namespace could act as an operator or as Kubernetes "
            "itself. Choose another Namespace"
        )
