"""Checks the prerequisites before `install` writes anything."""

import asyncio
from collections.abc import Iterable

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.installation.operators import parse_version
from hooks.cli.installation.releases import api
from hooks.cli.installation.releases.installations import ChartInstallation
from hooks.cli.installation.workloads import Workload, find_predecessors
from hooks.cli.objects.object_client import CommandError, require
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first

MIN_KUBERNETES = (1, 30)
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


async def check_cluster(cluster: CommandClient) -> str:
    """Checks the version of Kubernetes and the user's permissions, and returns the version."""
    problem = f"cannot reach the cluster at {cluster.server}"
    found = await require(cluster.get_path("/version"), problem, step="Check your kubeconfig")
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


def check_namespaces(allowed: Iterable[str], protected: set[str]) -> None:
    """Raises `CommandError` if Components would be allowed in kube-system, or in one of the operators' Namespaces."""
    if unsafe := sorted({"kube-system", *protected} & set(allowed)):
        raise CommandError(
            f"--restrict-to {unsafe[0]}: a Component in this Namespace could act as an operator or as Kubernetes "
            "itself. Choose another Namespace"
        )
