"""The demo of both operators: one Component with a server in Aruba Cloud and the application that uses it."""

from __future__ import annotations

from pathlib import Path

from hooks.cli.demo import aruba, component
from hooks.cli.demo.view import Row, View
from hooks.cli.demo.world import DemoFailed, Kubectl, figures, local_stack
from hooks.cli.shared.operators import BOTH
from hooks.clock import Clock
from hooks.meta.objects import Raw

MANIFESTS = Path(__file__).parent / "environment.yaml"
RESOURCES = 9
"""Cloud resources in the chart."""


async def play(folder: Path, timings: str, seed: int, clock: Clock) -> int:
    """Returns 0. Raises `DemoFailed` at the first unexpected result."""
    view = View(clock, _rows, lambda objects: component.message(_of_kind("Component", objects)))
    view.say("Starting a small Kubernetes API, both operators and a simulated Aruba Cloud")
    async with local_stack(folder, clock, "--operator", BOTH, "--timings", timings, "--seed", str(seed)) as endpoints:
        # kubectl reads in this order, so the other objects are at least as new as the status of the Component.
        kubectl = Kubectl(endpoints.kubeconfig, "components,aruba,deployments")
        view.say("kubectl apply -f environment.yaml (one Component; its chart has the cloud and the application)")
        began = clock.monotonic()
        view.quote(await kubectl("apply", "-f", str(MANIFESTS)))
        objects = await view.until(kubectl, _ready, began, "the Component did not become Ready")
        to_ready = clock.monotonic() - began
        view.quote(await _check_ready(objects))

        view.say("kubectl delete component shop (first the application, then the server, and the Project last)")
        began = clock.monotonic()
        view.quote(await kubectl("delete", "component", "shop", "--wait=false"))
        await view.until(kubectl, aruba.nothing(endpoints), began, "not everything was deleted")
        to_gone = clock.monotonic() - began
        seen = await figures(endpoints)
        view.say("Summary")
        view.values(aruba.summary(to_ready, to_gone, seen), width=18)
    aruba.check(seen, RESOURCES)
    view.say("demo: everything went as expected, and no process is left running")
    return 0


def _of_kind(kind: str, objects: list[Raw]) -> list[Raw]:
    return [item for item in objects if item["kind"] == kind]


def _cloud(objects: list[Raw]) -> list[Raw]:
    return [item for item in objects if item["apiVersion"].startswith("arubacloud.com/")]


def _rows(objects: list[Raw]) -> list[Row]:
    running = [item.get("status", {}).get("readyReplicas") for item in _of_kind("Deployment", objects)]
    return [
        *component.rows(_of_kind("Component", objects))[:1],
        *(row._replace(name=f"  cloud: {row.name}") for row in aruba.rows(_cloud(objects))),
        *(Row("  application: Deployment shop", "Ready" if replicas else "Creating") for replicas in running),
    ]


async def _ready(objects: list[Raw]) -> bool:
    components = _of_kind("Component", objects)
    state = components[0].get("status", {}).get("state")
    if state == "Error":
        raise DemoFailed(component.message(components))
    return bool(state == "Ready")


async def _check_ready(objects: list[Raw]) -> str:
    """Checks that the cloud is ready and that the application knows the server. Returns a line about it."""
    if not await aruba.all_active(RESOURCES)(_cloud(objects)):
        raise DemoFailed("the Component is Ready, but not all cloud resources are Active")
    address = _of_kind("ElasticIP", objects)[0]["status"]["address"]
    given = _of_kind("Deployment", objects)[0]["spec"]["template"]["spec"]["containers"][0]["env"][0].get("value")
    if given != address:
        raise DemoFailed(f"the Deployment has DATABASE_HOST={given} instead of {address}")
    return f"checked: {RESOURCES} cloud resources are Active; the application has the server's address, {address}"
