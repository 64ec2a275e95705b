"""The demo of the Component operator: a Helm chart in three waves, a new version of it, and its deletion."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path

from hooks.cli.commands.demo.harness import DemoFailed, Kubectl, of_kind, run_stack, sum_metrics
from hooks.cli.commands.demo.view import DemoRow, DemoView, Predicate
from hooks.cli.machine.package import DEMO_FILES
from hooks.common.clock import Clock
from hooks.common.kube_types.objects import Raw
from hooks.component.names import KEY_SECRET, NAMESPACE

MANIFESTS = DEMO_FILES / "component.yaml"
CHART = DEMO_FILES / "chart"
DISHES = "risotto tiramisu"
"""The value in the Secret. The chart has another default."""
WRITES_METRIC = 'component_kubernetes_request_duration_seconds_count(?=.*verb="(POST|PUT|PATCH|DELETE)").*'
FINISHED_PHASES = ("Ready", "Completed")
SHORT_KINDS = {"CustomResourceDefinition": "CRD"}
PHASE_LABELS = {"ScheduledForApplication": "waiting", "ScheduledForDeletion": "waiting"}


async def run_demo(folder: Path, _timings: str, _seed: int, clock: Clock) -> None:
    """Raises `DemoFailed` at the first unexpected result."""
    view = DemoView(clock, to_rows, status_message)
    view.announce("Starting a small Kubernetes API, a small Metacontroller and the webhooks")
    async with run_stack(folder, clock, "--operator", "component") as endpoints:
        kubectl = Kubectl(endpoints.kubeconfig, "components")
        before = await _list_all_objects(kubectl)
        seconds = {}

        view.announce(
            "kubectl apply -f blueprint.json -f component.yaml (a Helm chart, a Secret with values, a Component)"
        )
        _, seconds["ready after"] = await view.run_step(
            kubectl,
            ("apply", "-f", _write_blueprint(folder, 1), "-f", str(MANIFESTS)),
            _ready_at_revision(1),
            "the Component did not become Ready",
        )
        view.print_output(await _check_cluster(kubectl, 1))

        view.announce("kubectl apply -f blueprint.json (now with appVersion 2 in Chart.yaml)")
        _, seconds["new version ready after"] = await view.run_step(
            kubectl,
            ("apply", "-f", _write_blueprint(folder, 2)),
            _ready_at_revision(2),
            "the new version did not become Ready",
        )
        view.print_output(await _check_cluster(kubectl, 2))

        view.announce("kubectl delete component shop (and then the Blueprint and the Secret)")
        start = clock.monotonic()
        view.print_output(await kubectl("delete", "component", "shop", "--wait=false"))
        await view.wait_until(kubectl, _is_deleted, start, "the Component was not deleted")
        view.print_output(await kubectl("delete", "blueprint/shop", "secret/shop-values"))
        seconds["all deleted after"] = clock.monotonic() - start

        writes = await sum_metrics(endpoints, f'{WRITES_METRIC}resource="(?!events)')
        events = await sum_metrics(endpoints, f'{WRITES_METRIC}resource="events')
        leftovers = sorted(await _list_all_objects(kubectl) - before)
        view.announce("Summary")
        times = {name: f"{value:.1f} s" for name, value in seconds.items()}
        view.print_values(
            {**times, "writes to the cluster": f"{writes}, and {events} Events", "leftovers": str(len(leftovers))}, 24
        )
    if leftovers:
        raise DemoFailed(f"these objects are left in the cluster: {', '.join(leftovers)}")
    view.announce("demo: everything went as expected, and no process is left running")


def _write_blueprint(folder: Path, version: int) -> str:
    """Writes a Blueprint with the files of the chart, and returns its path."""
    files = {path.relative_to(CHART).as_posix(): path.read_text() for path in CHART.rglob("*") if path.is_file()}
    files["Chart.yaml"] = files["Chart.yaml"].replace('appVersion: "1"', f'appVersion: "{version}"')
    head = {"apiVersion": "core.cs.sap.com/v1alpha1", "kind": "Blueprint"}
    file = folder / "blueprint.json"
    metadata = {"name": "shop", "namespace": "default"}
    file.write_text(json.dumps({**head, "metadata": metadata, "spec": {"files": files}}))
    return str(file)


def to_rows(components: list[Raw]) -> list[DemoRow]:
    """Returns what the view shows: each Component, and its objects in the order in which they are applied."""
    found = []
    for component in components:
        status = component.get("status", {})
        found.append(DemoRow("Component shop", state_of(component)))
        for item in sorted(status.get("inventory", ()), key=lambda item: item["applyOrder"]):
            phase = PHASE_LABELS.get(item["phase"], item["phase"])
            kind = SHORT_KINDS.get(item["kind"], item["kind"])
            found.append(DemoRow(f"  wave {item['applyOrder']:4}: {kind} {item['name']}", phase))
    return found


def state_of(component: Raw) -> str:
    return component.get("status", {}).get("state") or "Pending"


async def is_ready(objects: list[Raw]) -> bool:
    """Says whether the first Component is Ready. Raises `DemoFailed` if any Component has failed."""
    components = of_kind("Component", objects)
    if failed := [item for item in components if state_of(item) == "Error"]:
        raise DemoFailed(status_message(failed))
    return state_of(components[0]) == "Ready"


def status_message(objects: list[Raw]) -> str:
    """Returns the message of the first condition of a Component."""
    components = of_kind("Component", objects)
    conditions = (condition for obj in components for condition in obj.get("status", {}).get("conditions", ()))
    return next((str(condition["message"]) for condition in conditions), "")


def _ready_at_revision(revision: int) -> Predicate:
    """Returns the predicate that the Component is Ready at this revision. It also checks the order of waves."""

    async def is_met(components: list[Raw]) -> bool:
        status = components[0].get("status", {})
        _check_waves(status.get("inventory", ()))
        return bool(status.get("state") == "Ready" and status["lastAppliedRevision"] == f"generation:{revision}")

    return is_met


def _check_waves(items: Sequence[Raw]) -> None:
    """Checks that no object is written before all objects of earlier waves are ready."""
    current_wave = min((item["applyOrder"] for item in items if item["phase"] not in FINISHED_PHASES), default=0)
    for item in items:
        if item["phase"] in ("Creating", "Updating") and item["applyOrder"] > current_wave:
            raise DemoFailed(f"{item['kind']} {item['name']} was written before wave {current_wave} was ready")


async def _is_deleted(components: list[Raw]) -> bool:
    return not components


async def _check_cluster(kubectl: Kubectl, version: int) -> str:
    """Checks the image, the values, and that the Job was deleted after its end. Returns a line about them."""
    image = f"registry.example/web:{version}"
    path = "jsonpath={.spec.template.spec.containers[0].image}"
    found = await kubectl("get", "deployment", "web", "--namespace=shop", "-o", path)
    if found != image:
        raise DemoFailed(f"the Deployment has the image {found} instead of {image}")
    if jobs := await kubectl("get", "jobs", "--all-namespaces", "-o", "name"):
        raise DemoFailed(f"{jobs.strip()} still exists")
    menu = "menus.shop.example.com/lunch"
    dishes = await kubectl("get", menu, "--namespace=shop", "-o", "jsonpath={.spec.dishes[*]}")
    if dishes != DISHES:
        raise DemoFailed(f"the Menu has the dishes {dishes} instead of {DISHES}")
    phase = await kubectl("get", "component/shop", "-o", 'jsonpath={.status.inventory[?(@.kind=="Job")].phase}')
    if phase != "Completed":
        raise DemoFailed(f"the hook Job is {phase or 'missing'} instead of Completed")
    return f"checked: image {image}; dishes from the Secret ({dishes}); the hook Job ran and was deleted"


async def _list_all_objects(kubectl: Kubectl) -> set[str]:
    """Returns all objects in the cluster, except for Events and the operator's own key."""
    kinds = (await kubectl("api-resources", "--verbs=list", "-o", "name")).split()
    kind_list = ",".join(kind for kind in kinds if not kind.startswith("events"))
    line = '{.kind} {.metadata.namespace}/{.metadata.name}{"\\n"}'
    found = await kubectl("get", kind_list, "--all-namespaces", "-o", f"jsonpath={{range .items[*]}}{line}{{end}}")
    return set(found.splitlines()) - {f"Namespace /{NAMESPACE}", f"Secret {NAMESPACE}/{KEY_SECRET}"}
