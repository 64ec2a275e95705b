"""Checks that the hooks answer at the URLs in the CompositeControllers.

Services are called through the API server's proxy, so that the check works outside the cluster. Other URLs are called
directly.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from types import MappingProxyType
from typing import NamedTuple

from hooks.cli.doctor.finding import Finding, Level, fail, not_checked, ok, warn
from hooks.cli.doctor.readiness import fetch, readiness
from hooks.cli.shared.cluster import Cluster, at
from hooks.cli.shared.workloads import Workload
from hooks.http import URL, AsyncClient, InvalidURL
from hooks.kube.answers import body
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure

_HOST = re.compile(r"([a-z0-9][-a-z0-9]*)\.([a-z0-9][-a-z0-9]*)\.svc(\.[-a-z0-9.]+)?")


class Service(NamedTuple):
    """The Service in a hook's URL."""

    namespace: str
    name: str
    port: int
    scheme: str

    @property
    def path(self) -> str:
        return f"{self.namespace}/{self.name}"

    @property
    def proxy_path(self) -> str:
        """Path of the Service in the API server's proxy."""
        scheme = "https:" if self.scheme == "https" else ""
        return f"/api/v1/namespaces/{self.namespace}/services/{scheme}{self.name}:{self.port}/proxy"


class Serving(NamedTuple):
    """Findings, the workload and Service behind a base URL, and the hooks' connection states."""

    findings: list[Finding]
    workload: Workload | None = None
    service: Service | None = None
    peers: Mapping[str, str] = MappingProxyType({})


def service_of(base: str) -> Service | None:
    """Returns the Service that a base URL names, or None for any other host."""
    try:
        url = URL(base)
    except InvalidURL:
        return None
    named = _HOST.fullmatch(url.host)
    if named is None:
        return None
    return Service(named[2], named[1], url.port or (443 if url.scheme == "https" else 80), url.scheme)


async def serving(cluster: Cluster, direct: AsyncClient, base: str, found: list[Workload]) -> Serving:
    """Checks the Service behind a base URL, its workload, and `/readyz`."""
    service = service_of(base)
    if service is None:
        answer = await fetch(direct, f"{base}/readyz")
        findings, peers = readiness(base, answer, "check that the URL in the CompositeControllers leads to the hooks")
        return Serving(findings, peers=peers)
    raw = await cluster.get(f"/api/v1/namespaces/{service.namespace}/services/{service.name}")
    if not isinstance(raw, dict):
        return Serving([_no_service(service, raw)], service=service)
    workload = _workload_of(raw, service, found)
    findings = [*_ports(raw, service), *await _endpoints(cluster, service), *_running(workload, service)]
    probed = await _metrics_service(cluster, service) or service
    answer = await cluster.ask("GET", f"{probed.proxy_path}/readyz")
    unreached = isinstance(answer, KubeFailure) or (answer.is_server_error and "ready" not in body(answer))
    if unreached and probed != service and all(finding.level is Level.OK for finding in findings):
        what = f"/readyz not checked: the Pods are ready, but the API server does not reach Service {probed.path}"
        fix = "allow the API server in the NetworkPolicy (networkPolicy.metricsFrom), or use kubectl port-forward"
        return Serving([*findings, warn(what, fix)], workload, service)
    fix = f"kubectl -n {service.namespace} get pods,endpointslices"
    health, peers = readiness(f"Service {probed.path}", answer, fix)
    return Serving([*findings, *health], workload, service, peers)


async def _metrics_service(cluster: Cluster, service: Service) -> Service | None:
    """Returns the Service for metrics, or None. It serves `/readyz` too, to any client: the port of the hooks may
    require a client certificate or accept only Metacontroller.
    """
    name = f"{service.name}-metrics"
    raw = await cluster.get(f"/api/v1/namespaces/{service.namespace}/services/{name}")
    port = at(raw, "spec", "ports", 0, "port")
    return Service(service.namespace, name, port, "http") if isinstance(port, int) else None


def _no_service(service: Service, why: KubeFailure | None) -> Finding:
    if why is not None:
        return not_checked(f"Service {service.path}", why)
    return fail(
        f"Service {service.path}, which the CompositeControllers call, does not exist",
        "install the hooks there, or correct the URLs in the CompositeControllers",
    )


def _workload_of(raw: Raw, service: Service, found: list[Workload]) -> Workload | None:
    """Returns the workload whose pods the Service selects."""
    selector = at(raw, "spec", "selector")
    if not isinstance(selector, dict) or not selector:
        return None
    near = (w for w in found if w.namespace == service.namespace)
    return next((w for w in near if selector.items() <= w.labels.items()), None)


def _ports(raw: Raw, service: Service) -> Iterator[Finding]:
    ports = [at(port, "port") for port in at(raw, "spec", "ports") or ()]
    if service.port not in ports:
        what = f"Service {service.path} has no port {service.port}, which the CompositeControllers call"
        yield fail(f"{what}; it has {', '.join(map(str, ports)) or 'none'}", "add the port to the Service")


async def _endpoints(cluster: Cluster, service: Service) -> list[Finding]:
    path = f"/apis/discovery.k8s.io/v1/namespaces/{service.namespace}/endpointslices"
    slices = await cluster.items(path, f"kubernetes.io/service-name={service.name}")
    if not isinstance(slices, list):
        return [not_checked(f"endpoints of Service {service.path}", slices)]
    points = [point for item in slices for point in at(item, "endpoints") or ()]
    ready = sum(at(point, "conditions", "ready") is not False for point in points)
    if ready:
        return [ok(f"Service {service.path} has {ready} ready endpoint{'s' * (ready > 1)}")]
    why = f"{len(points)} not ready" if points else "it selects no pod"
    return [fail(f"Service {service.path} has no ready endpoint: {why}", f"kubectl -n {service.namespace} get pods")]


def _running(workload: Workload | None, service: Service) -> list[Finding]:
    if workload is None:
        return [warn(f"no Deployment found behind Service {service.path}", "nothing to do if its endpoints are ready")]
    state = f"{workload}, {', '.join(workload.images)}, {workload.ready} of {workload.wanted} ready"
    if workload.wanted == 0:
        return [fail(f"the hooks are scaled to 0: {state}", f"{workload.scale_command}1")]
    if workload.ready < workload.wanted:
        fix = f"kubectl -n {workload.namespace} logs {workload.kind.lower()}/{workload.name}"
        return [(warn if workload.ready else fail)(f"the hooks are not all ready: {state}", fix)]
    return [ok(f"the hooks run: {state}")]
