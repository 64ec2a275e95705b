"""The demo of both operators: one Component with a server in Aruba Cloud and the application that uses it."""

from pathlib import Path

from hooks.cli.commands.demo import aruba, component
from hooks.cli.commands.demo.harness import DemoFailed, Kubectl, fetch_statistics, of_kind, run_stack
from hooks.cli.commands.demo.view import DemoRow, DemoView
from hooks.cli.machine.package import DEMO_FILES
from hooks.cli.usage.options import BOTH
from hooks.common.clock import Clock
from hooks.common.kube_types.objects import Raw

MANIFESTS = DEMO_FILES / "environment.yaml"
RESOURCE_COUNT = 9
"""Cloud resources in the chart."""


async def run_demo(folder: Path, timings: str, seed: int, clock: Clock) -> None:
    """Raises `DemoFailed` at the first unexpected result."""
    view = DemoView(clock, _to_rows, component.status_message)
    view.announce("Starting a small Kubernetes API, both operators and a simulated Aruba Cloud")
    async with run_stack(folder, clock, "--operator", BOTH, "--timings", timings, "--seed", str(seed)) as endpoints:
        # kubectl reads in this order, so the other objects are at least as new as the status of the Component.
        kubectl = Kubectl(endpoints.kubeconfig, "components,aruba,deployments")
        view.announce(
            "kubectl apply -f environment.yaml (one Component; its chart has cloud resources and an application)"
        )
        objects, create_time = await view.run_step(
            kubectl, ("apply", "-f", str(MANIFESTS)), component.is_ready, "the Component did not become Ready"
        )
        view.print_output(await _check_ready(objects))

        view.announce("kubectl delete component shop (first the application, then the server, and the Project last)")
        delete_time = await aruba.delete_all(view, kubectl, endpoints, "component")
        stats = await fetch_statistics(endpoints)
        view.announce("Summary")
        view.print_values(aruba.format_summary(create_time, delete_time, stats), width=18)
    aruba.check_statistics(stats, RESOURCE_COUNT)
    view.announce("demo: everything went as expected, and no process is left running")


def _to_rows(objects: list[Raw]) -> list[DemoRow]:
    ready_counts = [item.get("status", {}).get("readyReplicas") for item in of_kind("Deployment", objects)]
    return [
        *component.to_rows(of_kind("Component", objects))[:1],
        *(row._replace(name=f"  cloud: {row.name}") for row in aruba.to_rows(aruba.cloud_objects(objects))),
        *(DemoRow("  application: Deployment shop", "Ready" if replicas else "Creating") for replicas in ready_counts),
    ]


async def _check_ready(objects: list[Raw]) -> str:
    """Checks that the cloud is ready and that the application knows the server. Returns a line about it."""
    if not await aruba.all_active(RESOURCE_COUNT)(aruba.cloud_objects(objects)):
        raise DemoFailed("the Component is Ready, but not all cloud resources are Active")
    address = of_kind("ElasticIP", objects)[0]["status"]["address"]
    host = of_kind("Deployment", objects)[0]["spec"]["template"]["spec"]["containers"][0]["env"][0].get("value")
    if host != address:
        raise DemoFailed(f"the Deployment has DATABASE_HOST={host} instead of {address}")
    return f"checked: {RESOURCE_COUNT} cloud resources are Active; the application has the server's address, {address}"
