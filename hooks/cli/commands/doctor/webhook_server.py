"""Checks that the webhooks respond at the URLs in the CompositeControllers.

Services are called through the API server's proxy, so that the check works outside the cluster. Other URLs are called
directly.
"""

from collections.abc import Iterator, Mapping
from types import MappingProxyType
from typing import NamedTuple

from hooks.cli.commands.doctor.readiness import check_readyz, fetch_url
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.finding import Finding, Level, fail, not_checked, ok, read_for_check, skip, warn
from hooks.cli.installation.setup import OperatorSetup
from hooks.cli.installation.setup.steps import describe_pods, read_log
from hooks.cli.installation.webhooks import ServiceAddress, find_selected_workload, parse_service_url
from hooks.cli.installation.workloads import Workload
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, if_readable
from hooks.kube.responses import json_body


class ServerReport(NamedTuple):
    """Findings, the workload and Service behind a base URL, and the webhooks' connection states."""

    findings: list[Finding]
    workload: Workload | None = None
    service: ServiceAddress | None = None
    peers: Mapping[str, str] = MappingProxyType({})


async def check_server(
    cluster: CommandClient, http: AsyncClient, url: str, workloads: list[Workload], setup: OperatorSetup
) -> ServerReport:
    """Checks the Service behind a base URL, its workload, and `/readyz`."""
    service = parse_service_url(url)
    if service is None:
        response = await fetch_url(http, f"{url}/readyz")
        hint = "check that the URL in the CompositeControllers points to the webhooks"
        findings, peers = check_readyz(url, response, hint, setup)
        return ServerReport(findings, peers=peers)
    try:
        raw = await cluster.get_path(service.api_path)
    except RequestFailed as error:
        return ServerReport([not_checked(f"Service {service.path}", error.failure)], service=service)
    if raw is None:
        text = f"Service {service.path}, which the CompositeControllers call, does not exist"
        return ServerReport([fail(text, setup.reinstall("To restore it"))], service=service)
    workload = find_selected_workload(raw, service, workloads)
    setup = setup._replace(workload=workload or setup.workload)
    findings = [*_check_port(raw, service, setup), _check_replicas(setup, service)]
    if setup.workload and not setup.workload.is_running:  # that explains the endpoints and /readyz
        return ServerReport(findings, workload, service)
    findings += await _check_endpoints(cluster, service, setup)
    target = await _find_metrics_service(cluster, service) or service
    try:
        response = await cluster.request("GET", f"{target.proxy_path}/readyz")
    except RequestFailed as error:
        response = error.failure
    unreached = isinstance(response, KubeFailure) or (response.is_server_error and "ready" not in json_body(response))
    if unreached and target != service and all(finding.level in (Level.OK, Level.SKIP) for finding in findings):
        message = f"/readyz not checked: the Pods are ready, but the API server cannot reach Service {target.path}"
        fix = "to check it, add the API server's addresses to the NetworkPolicy (chart value networkPolicy.metricsFrom)"
        return ServerReport([*findings, warn(message, fix)], workload, service)
    if unreached and any(finding.level is Level.FAIL for finding in findings):
        return ServerReport(findings, workload, service)
    step = read_log(setup.workload) if setup.workload else f"check the Pods behind Service {service.path}"
    health, peers = check_readyz(f"Service {target.path}", response, step, setup)
    return ServerReport([*findings, *health], workload, service, peers)


async def _find_metrics_service(cluster: CommandClient, service: ServiceAddress) -> ServiceAddress | None:
    """Returns the metrics Service, which serves `/readyz` to any client. The webhook port may refuse us."""
    name = f"{service.name}-metrics"
    raw = await if_readable(cluster.get_path(f"/api/v1/namespaces/{service.namespace}/services/{name}"))
    port = dig(raw, "spec", "ports", 0, "port")
    return ServiceAddress(service.namespace, name, port, "http") if isinstance(port, int) else None


def _check_port(raw: Raw, service: ServiceAddress, setup: OperatorSetup) -> Iterator[Finding]:
    ports = [dig(port, "port") for port in dig(raw, "spec", "ports") or ()]
    if service.port not in ports:
        message = f"Service {service.path} has no port {service.port}, which the CompositeControllers call"
        yield fail(f"{message}; it has {', '.join(map(str, ports)) or 'none'}", setup.reinstall("To restore it"))


async def _check_endpoints(cluster: CommandClient, service: ServiceAddress, setup: OperatorSetup) -> list[Finding]:
    path = f"/apis/discovery.k8s.io/v1/namespaces/{service.namespace}/endpointslices"
    listing = cluster.list_items(path, f"kubernetes.io/service-name={service.name}")
    slices = await read_for_check(listing, f"endpoints of Service {service.path}")
    if isinstance(slices, Finding):
        return [slices]
    endpoints = [endpoint for item in slices for endpoint in dig(item, "endpoints") or ()]
    ready = sum(dig(endpoint, "conditions", "ready") is not False for endpoint in endpoints)
    if ready:
        return [ok(f"Service {service.path} has {ready} ready endpoint{'s' * (ready > 1)}")]
    reason = f"{len(endpoints)} not ready" if endpoints else "it selects no pod"
    fix = describe_pods(setup.workload) if endpoints and setup.workload else setup.reinstall("To restore its Pods")
    return [fail(f"Service {service.path} has no ready endpoint: {reason}", fix)]


def _check_replicas(setup: OperatorSetup, service: ServiceAddress) -> Finding:
    if (workload := setup.workload) is None:
        return skip(f"the operator's Pods not checked: the Deployment behind Service {service.path} is not known")
    state = f"{workload}, {', '.join(workload.images)}, {workload.ready_replicas} of {workload.replicas} ready"
    if workload.replicas == 0:
        return fail(f"the operator is scaled to 0: {state}", setup.start(workload, "To start it"))
    if workload.ready_replicas < workload.replicas:
        report = warn if workload.ready_replicas else fail
        return report(f"some operator Pods are not ready: {state}", describe_pods(workload))
    return ok(f"the operator is running: {state}")
