"""The demo of the Aruba operator: applies a full set of resources, and deletes them with their Project."""

from __future__ import annotations

from pathlib import Path

import yaml

from hooks.cli.commands.demo.harness import (
    DemoFailed,
    Kubectl,
    RunStatistics,
    StackEndpoints,
    fetch_statistics,
    run_stack,
    write_manifests,
)
from hooks.cli.commands.demo.view import DemoRow, DemoView, Predicate
from hooks.cli.machine.package import DEMO_FILES
from hooks.common.clock import Clock, seeded_random
from hooks.common.kube_types.objects import Raw

MANIFESTS = DEMO_FILES / "shop.yaml"


async def run_demo(folder: Path, timings: str, seed: int, clock: Clock) -> None:
    """Raises `DemoFailed` at the first unexpected result."""
    view = DemoView(clock, to_rows)
    view.announce(f"Starting a small Kubernetes API, the webhooks and a simulated Aruba Cloud (seed {seed})")
    async with run_stack(folder, clock, "--timings", timings, "--seed", str(seed)) as endpoints:
        kubectl = Kubectl(endpoints.kubeconfig)
        documents = load_manifests()
        seeded_random(seed).shuffle(documents)
        file = write_manifests(folder / "shop.yaml", documents)
        view.announce(f"kubectl apply -f {MANIFESTS} (one apply, random order)")
        active, create_time = await view.run_step(
            kubectl, ("apply", "-f", file), all_active(len(documents)), "not all objects became Active"
        )
        view.print_values(resource_ids(active))

        view.announce("kubectl delete projects.arubacloud.com shop (deletes everything that belongs to it)")
        delete_time = await delete_all(view, kubectl, endpoints, "projects.arubacloud.com")
        stats = await fetch_statistics(endpoints)
        view.announce("Summary")
        view.print_values(format_summary(create_time, delete_time, stats), width=18)
    check_statistics(stats, len(documents))
    view.announce("demo: everything went as expected, and no process is left running")


async def delete_all(view: DemoView, kubectl: Kubectl, endpoints: StackEndpoints, kind: str) -> float:
    """Deletes the object `shop` of this kind. Returns the seconds until no object and no cloud resource is left."""
    words = ("delete", kind, "shop", "--wait=false")
    return (await view.run_step(kubectl, words, all_deleted(endpoints), "not everything was deleted"))[1]


def cloud_objects(objects: list[Raw]) -> list[Raw]:
    return [item for item in objects if item["apiVersion"].startswith("arubacloud.com/")]


def to_rows(objects: list[Raw]) -> list[DemoRow]:
    """Returns what the view shows of each object."""
    statuses = ((_display_name(item), item.get("status", {})) for item in objects)
    return [DemoRow(name, status.get("phase") or "Pending", status.get("message") or "") for name, status in statuses]


def resource_ids(objects: list[Raw]) -> dict[str, str]:
    """Returns each object's ID in the cloud, and its address if it has one."""
    found = {}
    for item in objects:
        status = item["status"]
        found[_display_name(item)] = f"{status['resourceID']}  {status.get('address') or status.get('addresses') or ''}"
    return found


def format_summary(create_time: float, delete_time: float, stats: RunStatistics) -> dict[str, str]:
    methods = ", ".join(f"{method} {count}" for method, count in sorted(stats.methods.items()))
    return {
        "all Active after": f"{create_time:.1f} s",
        "all deleted after": f"{delete_time:.1f} s",
        "cloud calls": f"{sum(stats.methods.values())} ({methods}), refused {stats.refused}",
        "hook calls": str(stats.webhook_calls),
        "resources made": str(stats.created),
        "duplicates": str(stats.duplicates),
        "leftovers": str(stats.leftovers),
    }


def _display_name(item: Raw) -> str:
    namespace, name = item["metadata"]["namespace"], item["metadata"]["name"]
    return f"{item['kind']} {name}" if namespace == "default" else f"{item['kind']} {namespace}/{name}"


def all_active(count: int) -> Predicate:
    """Returns the predicate that there are `count` objects and all are Active."""

    async def is_met(objects: list[Raw]) -> bool:
        return len(objects) == count and all(obj.get("status", {}).get("phase") == "Active" for obj in objects)

    return is_met


def load_manifests() -> list[Raw]:
    return list(yaml.safe_load_all(MANIFESTS.read_text()))


def all_deleted(endpoints: StackEndpoints) -> Predicate:
    """Returns the predicate that neither objects nor cloud resources are left."""

    async def is_met(objects: list[Raw]) -> bool:
        if objects:
            return False
        return not (await endpoints.read_admin("state"))["resources"]

    return is_met


def check_statistics(stats: RunStatistics, count: int) -> None:
    """Raises `DemoFailed` unless `count` resources were created, each once, and all are gone."""
    problems = {
        f"{stats.created} resources were created instead of {count}": stats.created != count,
        f"{stats.duplicates} pairs of resources existed at the same time for one object": stats.duplicates > 0,
        f"{stats.leftovers} resources are left in the cloud": stats.leftovers > 0,
    }
    found = [text for text, is_true in problems.items() if is_true]
    if found:
        raise DemoFailed("; ".join(found))
