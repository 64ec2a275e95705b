"""The demo of the whole project: one Component with a cluster, a database, and the application in that cluster."""

from __future__ import annotations

import json
import secrets
from base64 import b64decode
from pathlib import Path

from hooks.cli.demo import aruba, component
from hooks.cli.demo.view import PATIENCE, Row, View
from hooks.cli.demo.world import DemoFailed, Endpoints, Kubectl, figures, local_stack
from hooks.cli.shared.operators import BOTH
from hooks.clock import Clock
from hooks.http import AsyncClient
from hooks.meta.objects import Raw

MANIFESTS = Path(__file__).parent / "platform.yaml"
OBJECTS = 10
"""Cloud objects in the chart."""
RESOURCES = OBJECTS + 2
"""The cluster makes a subnet and a security group of its own."""
ARRIVES_WITHIN = 60.0
SLOWEST = 3600.0
"""Seconds to wait for a state with other timings. With `realistic` ones, the cluster takes 20 minutes."""
APPLICATION = ("secret/database", "deployment/web", "service/web")
WRITTEN = ("secret/shop-password", "secret/shop-database", "secret/shop-kubeconfig")


async def play(folder: Path, timings: str, seed: int, clock: Clock) -> int:
    """Returns 0. Raises `DemoFailed` at the first unexpected result."""
    view = new_view(clock, PATIENCE if timings == "fast" else SLOWEST)
    view.say("Starting two small Kubernetes APIs, both operators and a simulated Aruba Cloud")
    async with local_stack(folder, clock, "--operator", BOTH, "--timings", timings, "--seed", str(seed)) as endpoints:
        await walk(endpoints, folder, view, clock)
    view.say("demo: everything went as expected, and no process is left running")
    return 0


def new_view(clock: Clock, patience: float = PATIENCE) -> View:
    return View(clock, _rows, lambda objects: component.message(_components(objects)), patience)


async def walk(endpoints: Endpoints, folder: Path, view: View, clock: Clock, within: float = ARRIVES_WITHIN) -> None:
    """Creates the platform, changes the password, and deletes it all. Raises `DemoFailed`."""
    # kubectl reads in this order, so the other objects are at least as new as the status of the Component.
    kubectl = Kubectl(endpoints.kubeconfig, "components,aruba")
    view.say("kubectl apply -f platform.yaml (one Component: network, cluster, database, and then the application)")
    began = clock.monotonic()
    view.quote(await kubectl("apply", "-f", str(MANIFESTS)))
    objects = await view.until(kubectl, _ready, began, "the Component did not become Ready")
    to_ready = clock.monotonic() - began
    there = await _new_cluster(kubectl, folder)
    view.quote(await _check_ready(objects, kubectl, there, endpoints))

    view.say("kubectl patch secret shop-password (the new password goes to the cloud, and then to the new cluster)")
    to_arrive = await _change_password(kubectl, there, folder, clock, within)
    await _check_password(kubectl, there, endpoints)
    view.quote(f"checked: after {to_arrive:.1f} s, the database and the application have the new password")

    view.say("kubectl delete component shop (first the application, then the cloud, and the Project last)")
    began = clock.monotonic()
    view.quote(await kubectl("delete", "component", "shop", "--wait=false"))
    await view.until(kubectl, aruba.nothing(endpoints), began, "not everything was deleted")
    to_gone = clock.monotonic() - began
    await _check_gone(there, APPLICATION, clock)
    await _check_gone(kubectl, WRITTEN, clock)
    seen = await figures(endpoints)
    view.say("Summary")
    view.values({"password after": f"{to_arrive:.1f} s"} | aruba.summary(to_ready, to_gone, seen), width=18)
    aruba.check(seen, RESOURCES)


def _components(objects: list[Raw]) -> list[Raw]:
    return [item for item in objects if item["kind"] == "Component"]


def _cloud(objects: list[Raw]) -> list[Raw]:
    return [item for item in objects if item["kind"] != "Component"]


def _state(item: Raw) -> str:
    return item.get("status", {}).get("state") or "Pending"


def _rows(objects: list[Raw]) -> list[Row]:
    components = _components(objects)
    return [
        *(Row(f"Component {item['metadata']['name']}", _state(item)) for item in components[:1]),
        *(row._replace(name=f"  cloud: {row.name}") for row in aruba.rows(_cloud(objects))),
        *(Row(f"  new cluster: Component {item['metadata']['name']}", _state(item)) for item in components[1:]),
    ]


async def _ready(objects: list[Raw]) -> bool:
    components = _components(objects)
    if failed := [item for item in components if _state(item) == "Error"]:
        raise DemoFailed(component.message(failed))
    return _state(components[0]) == "Ready"


async def _secret(kubectl: Kubectl, name: str) -> dict[str, str]:
    data = json.loads(await kubectl("get", "secret", name, "-o", "json"))["data"]
    return {key: b64decode(value).decode() for key, value in data.items()}


async def _new_cluster(kubectl: Kubectl, folder: Path) -> Kubectl:
    """Uses the kubeconfig that the KaaS has written."""
    file = folder / "shop.kubeconfig"
    file.write_text((await _secret(kubectl, "shop-kubeconfig"))["value"], encoding="utf-8")
    return Kubectl(str(file))


async def _check_ready(objects: list[Raw], kubectl: Kubectl, there: Kubectl, endpoints: Endpoints) -> str:
    """Checks that the application runs in the new cluster, and only there, with the login. Returns a line about it."""
    if not await aruba.all_active(OBJECTS)(_cloud(objects)):
        raise DemoFailed("the Component is Ready, but not all cloud resources are Active")
    if await kubectl("get", *APPLICATION, "--ignore-not-found", "-o", "name"):
        raise DemoFailed("the application is in the cluster of the operators")
    if not await there("get", "deployment", "web", "-o", "jsonpath={.status.readyReplicas}"):
        raise DemoFailed("the application does not run in the new cluster")
    address = next(item["status"]["privateIP"] for item in objects if item["kind"] == "DBaaS")
    if (host := (await _secret(there, "database")).get("host")) != address:
        raise DemoFailed(f"the application has the host {host} instead of {address}")
    await _check_password(kubectl, there, endpoints)
    return f"checked: the application runs in the new cluster, with the password and the address {address}"


async def _check_password(kubectl: Kubectl, there: Kubectl, endpoints: Endpoints) -> None:
    async with AsyncClient(timeout=30, trust_env=False) as http:
        resources = (await http.get(f"{endpoints.admin}/state")).json()["resources"]
        user = next(one["id"] for one in resources if one["kind"] == "DBaaSUser")
        in_cloud = (await http.get(f"{endpoints.admin}/resources/{user}/password")).json()["password"]
    wanted, given = await _secret(kubectl, "shop-password"), await _secret(there, "database")
    if not wanted["password"] == in_cloud == given["password"]:
        raise DemoFailed("the Secret shop-password, the database and the application do not have the same password")


async def _change_password(kubectl: Kubectl, there: Kubectl, folder: Path, clock: Clock, within: float) -> float:
    """Returns the seconds until the new cluster has the password. A file keeps it out of the list of processes."""
    password, patch = f"{secrets.token_hex(6)}aA1!", folder / "password.json"
    patch.write_text(json.dumps({"stringData": {"password": password}}), encoding="utf-8")
    began = clock.monotonic()
    await kubectl("patch", "secret", "shop-password", "--type=merge", f"--patch-file={patch}")
    while (await _secret(there, "database"))["password"] != password:
        if clock.monotonic() - began > within:
            raise DemoFailed(f"the new password did not reach the new cluster within {within:.0f} s")
        await clock.sleep(1)
    return clock.monotonic() - began


async def _check_gone(kubectl: Kubectl, names: tuple[str, ...], clock: Clock) -> None:
    """The garbage collector may need a moment."""
    end = clock.monotonic() + ARRIVES_WITHIN
    while left := await kubectl("get", *names, "--ignore-not-found", "-o", "name"):
        if clock.monotonic() > end:
            raise DemoFailed(f"these objects are left: {', '.join(left.split())}")
        await clock.sleep(1)
