"""Checks that NetworkPolicies let the Component operator download artifacts from Flux's source controller.

A problem is only a warning, because not every network plugin enforces the policies. Egress rules and the policy
kinds of a network plugin are not checked.
"""

from hooks.cli.connection.cluster import CommandClient, is_absent, meta
from hooks.cli.inspection.finding import Finding, not_checked, ok, read_for_check, warn
from hooks.cli.inspection.network_policies import Connection, admits, isolates
from hooks.cli.inspection.remedies import ADMIT_TO_FLUX
from hooks.cli.installation.setup import Step
from hooks.cli.installation.workloads import Workload
from hooks.common.kube_types.objects import dict_at
from hooks.common.kube_types.results import KubeFailure, if_readable
from hooks.common.text import list_first
from hooks.component.manifests.flux_policy import ARTIFACT_PORT, ARTIFACT_SERVERS, flux_policy
from hooks.component.names import FLUX_API_VERSION

SUBJECT = "NetworkPolicies of Flux's source controller"


async def check_flux_access(
    cluster: CommandClient, workloads: list[Workload] | KubeFailure | None, operator: Workload | None
) -> list[Finding]:
    """Returns one finding for each source controller, and none in a cluster without Flux."""
    if await is_absent(cluster.get_path(f"/apis/{FLUX_API_VERSION}")):
        return []
    if isinstance(workloads, KubeFailure):
        return [not_checked(SUBJECT, workloads)]
    controllers = filter(_is_source_controller, workloads or ())
    return [await _check_controller(cluster, controller, operator) for controller in controllers]


def _is_source_controller(workload: Workload) -> bool:
    """The shards of a source controller differ in the label `app`, and older versions have only that label."""
    return any(workload.labels.get(label) in ARTIFACT_SERVERS for label in ("app.kubernetes.io/component", "app"))


async def _check_controller(cluster: CommandClient, controller: Workload, operator: Workload | None) -> Finding:
    name = f"Flux's source controller ({controller})"
    subject = f"NetworkPolicies of {name}"
    path = f"/apis/networking.k8s.io/v1/namespaces/{controller.namespace}/networkpolicies"
    listed = await read_for_check(cluster.list_items(path), subject)
    if isinstance(listed, Finding):
        return listed
    policies = [policy for policy in listed if isolates(policy, controller.labels)]
    if not policies:
        return ok(f"no NetworkPolicy restricts the access to {name}")
    if operator is None:
        fix = "make sure that they admit the operator (docs/reference/component-operator/spec.md#fluxs-networkpolicies)"
        return warn(f"{subject} not checked: the Deployment of the Component operator was not found", fix)
    port = _find_artifact_port(controller)
    if port is None:
        fix = "make sure that they admit the operator on the port for artifacts"
        return warn(f"{subject} not checked: it has no container port named {ARTIFACT_PORT}", fix)

    namespace = await if_readable(cluster.get_path(f"/api/v1/namespaces/{operator.namespace}"))
    labels = dict_at(namespace, "metadata", "labels") if namespace else None
    connection = Connection(operator.namespace, labels, operator.labels, controller.namespace, port, ARTIFACT_PORT)
    is_admitted = admits(policies, connection)
    if is_admitted:
        return ok(f"a NetworkPolicy admits the operator to {name}")
    step = _advise_policy(controller, connection)
    if is_admitted is None:
        unknown = "IP addresses"
        if labels is None:
            unknown += f" or the labels of the Namespace {operator.namespace}, which cannot be read"
        return warn(f"{subject} not checked: whether they admit the operator depends on {unknown}", step)
    names = list_first([meta(policy)["name"] for policy in policies])
    cause = f"no NetworkPolicy of {name} admits the operator on port {port} (checked: {names})"
    return warn(f"{cause}. If the cluster enforces them, Components cannot download from Flux's sources", step)


def _find_artifact_port(controller: Workload) -> int | None:
    ports = (port for container in controller.containers for port in container.get("ports") or ())
    return next((port["containerPort"] for port in ports if port.get("name") == ARTIFACT_PORT), None)


def _advise_policy(controller: Workload, connection: Connection) -> Step:
    """Advises our own policy only if it would work: the Pods of either side may have other labels."""
    namespace, flux_namespace = connection.client_namespace, connection.server_namespace
    port = connection.port
    policy = flux_policy(namespace, flux_namespace)
    if isolates(policy, controller.labels) and admits([policy], connection):
        return ADMIT_TO_FLUX.advise(namespace=namespace, flux_namespace=flux_namespace)
    return f"add a NetworkPolicy to {flux_namespace} that admits the operator's Pods in {namespace} on port {port}"
