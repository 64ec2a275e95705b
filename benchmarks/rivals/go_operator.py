"""Creates and deletes several stacks with Aruba's Go operator of December 2025, and with our operator.

Each operator gets a new control plane and a new simulated cloud.
"""

from __future__ import annotations

import json
import os
import time
from contextlib import AsyncExitStack

from benchmarks.environment import CountingCloud
from benchmarks.figures import Figure
from benchmarks.objects import for_each
from benchmarks.process import Process, cpu_seconds, running
from benchmarks.rivals.cluster import Admin, definitions
from benchmarks.rivals.comparisons import Run, medians
from benchmarks.rivals.watches import watching
from benchmarks.stacks import stacks
from hooks.aruba.model.phases import API_VERSION
from hooks.cli.commands.local.stack import serve_app
from hooks.common.http import AsyncClient
from tests.e2e.controlplane.cluster import HOST, ControlPlane, free_ports, temporary_control_plane
from tests.support.stacks import stack_of
from tests.support.types import Object

NAMESPACE, NAME = "aruba-system", "aruba-controller-manager"
"""Where the Go operator looks for its ConfigMap and Secret."""
KINDS = {"VPC": "Vpc", "ElasticIP": "ElasticIp"}
FIELDS = {"zone": "dataCenter", "sizeGB": "sizeGb", "elasticIPReference": "elasticIpReference"}
"""Maps our names of kinds and fields to those in the Go operator's CRDs."""


async def compare(count: int) -> list[Figure]:
    async def once() -> Run:
        run = Run()
        run.add("ours", await stacks(count, real=True))
        run.add("go", await _measure_go_operator(count))
        run.ratio("time_to_go", ["ours_to_active", "ours_to_gone"], ["go_to_active", "go_to_gone"])
        run.ratio("cpu_to_go", ["ours_hooks_cpu", "ours_metacontroller_cpu"], ["go_cpu"])
        run.ratio("plane_cpu_to_go", ["ours_plane_cpu"], ["go_plane_cpu"], limit=5.2)
        return run

    return await medians(once)


async def _measure_go_operator(count: int) -> list[Figure]:
    items = [_translated(item) for number in range(count) for item in stack_of("full", f"shop-{number}")]
    async with AsyncExitStack() as stack:
        cluster = stack.enter_context(temporary_control_plane())
        kube = await stack.enter_async_context(cluster.client())
        admin, process = Admin(kube), await _start(stack, cluster, kube)
        kinds = {item["kind"] for item in items}
        watched = {kind: await stack.enter_async_context(watching(kube, _path(kind))) for kind in kinds}

        async def time_when_all(wanted) -> float:
            for kind, objects in watched.items():
                await objects.until([item["metadata"]["name"] for item in items if item["kind"] == kind], wanted)
            return time.monotonic()

        async def create(item: Object) -> None:
            response = await kube.post(_path(item["kind"]), json=item)
            assert response.is_success, response.text

        began, cpu, plane_cpu = time.monotonic(), process.cpu(), sum(map(cpu_seconds, cluster.pids))
        await for_each(items, create)
        active = await time_when_all(_is_ready)
        await for_each(items, admin.remove)
        gone = await time_when_all(lambda item: item is None)
        return [
            Figure("to_active", active - began, "seconds"),
            Figure("to_gone", gone - active, "seconds"),
            Figure("cpu", process.cpu() - cpu, "seconds"),
            Figure("plane_cpu", sum(map(cpu_seconds, cluster.pids)) - plane_cpu, "seconds"),
            Figure("requests", (await process.metrics()).total("rest_client_requests_total"), "calls"),
            Figure("memory", process.peak_memory(), "MB"),
        ]


async def _start(stack: AsyncExitStack, cluster: ControlPlane, kube: AsyncClient) -> Process:
    """Starts the operator, with the simulator in place of all addresses of the cloud."""
    admin, cloud, crds = Admin(kube), await serve_app(stack, CountingCloud()), definitions("GO_OPERATOR_CRDS")
    settings = {"api-gateway": cloud, "keycloak-url": f"{cloud}/auth", "realm-api": "cmp-new-apikey"}  # Aruba's realm
    key = {"client-id": "aruba-local", "client-secret": "aruba-local-secret"}
    meta = {"name": NAME, "namespace": NAMESPACE}
    await admin.apply(
        *crds,
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}},
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": settings | {"vault-enabled": "false"}},
        {"apiVersion": "v1", "kind": "Secret", "metadata": meta, "stringData": key},
    )
    for crd in crds:
        await admin.until_served(json.loads(crd)["spec"]["names"]["kind"])
    (metrics,) = free_ports(1)
    command = [os.environ["GO_OPERATOR"], f"--kubeconfig={cluster.admin}", "--health-probe-bind-address=0"]
    command += [f"--metrics-bind-address={HOST}:{metrics}", "--metrics-secure=false"]
    process = await stack.enter_async_context(running(command, cluster.folder / "go.log", metrics))
    await process.until_ready("Starting workers", len({item["kind"] for item in stack_of("full")}))
    return process


def _path(kind: str) -> str:
    return f"/apis/{API_VERSION}/namespaces/default/{kind.lower()}s"


def _is_ready(item: Object | None) -> bool:
    status = (item or {}).get("status", {})
    return status.get("phase") == "Created" and (item["kind"] != "CloudServer" or bool(status.get("dataVolumeIDs")))


def _translated(item: Object) -> Object:
    """Returns the same resource for the CRDs of the Go operator."""
    kind, spec = item["kind"], {FIELDS.get(name, name): value for name, value in item["spec"].items()}
    if (region := spec.pop("region", None)) and kind != "Subnet":
        spec["location"] = {"value": region}
    match kind:
        case "Subnet":
            spec["network"] = {"address": spec.pop("cidr")}
        case "SecurityRule":
            spec["target"] = {"kind": spec["target"]["type"], "value": spec["target"]["value"]}
        case "ElasticIP":
            spec["billingPlan"] = {"billingPeriod": spec.pop("billingPeriod")}
    return item | {"kind": KINDS.get(kind, kind), "spec": spec}
