"""The demo of the whole project: one Component with a cluster, a database, and the application in that cluster."""

import json
import secrets
from base64 import b64decode
from pathlib import Path

from hooks.cli.commands.demo import aruba, component
from hooks.cli.commands.demo.component import state_of
from hooks.cli.commands.demo.harness import DemoFailed, Kubectl, StackEndpoints, fetch_statistics, of_kind, run_stack
from hooks.cli.commands.demo.view import WAIT_TIMEOUT, DemoRow, DemoView
from hooks.cli.machine.package import DEMO_FILES
from hooks.cli.usage.options import BOTH
from hooks.common.clock import Clock, Polling
from hooks.common.kube_types.objects import Raw

MANIFESTS = DEMO_FILES / "platform.yaml"
OBJECT_COUNT = 10
"""Cloud objects in the chart."""
PROPAGATION_TIMEOUT = 60.0
SLOW_TIMEOUT = 3600.0
"""Seconds to wait for a state with other timings. With `realistic` ones, the cluster takes 20 minutes."""
APP_OBJECTS = ("secret/database", "deployment/web", "service/web")
WRITTEN_SECRETS = ("secret/shop-password", "secret/shop-database", "secret/shop-kubeconfig")


async def run_demo(folder: Path, timings: str, seed: int, clock: Clock) -> None:
    """Raises `DemoFailed` at the first unexpected result."""
    view = new_view(clock, WAIT_TIMEOUT if timings == "fast" else SLOW_TIMEOUT)
    view.announce("Starting two small Kubernetes APIs, both operators and a simulated Aruba Cloud")
    async with run_stack(folder, clock, "--operator", BOTH, "--timings", timings, "--seed", str(seed)) as endpoints:
        await run_scenario(endpoints, folder, view, clock)
    view.announce("demo: everything went as expected, and no process is left running")


def new_view(clock: Clock, timeout: float = WAIT_TIMEOUT) -> DemoView:
    return DemoView(clock, _to_rows, component.status_message, timeout)


async def run_scenario(
    endpoints: StackEndpoints, folder: Path, view: DemoView, clock: Clock, timeout: float = PROPAGATION_TIMEOUT
) -> None:
    """Creates the platform, changes the password, and deletes it all. Raises `DemoFailed`."""
    # kubectl reads in this order, so the other objects are at least as new as the status of the Component.
    kubectl = Kubectl(endpoints.kubeconfig, "components,aruba")
    view.announce(
        "kubectl apply -f platform.yaml (one Component: network, cluster, database, and then the application)"
    )
    objects, create_time = await view.run_step(
        kubectl, ("apply", "-f", str(MANIFESTS)), component.is_ready, "the Component did not become Ready"
    )
    remote = await _connect_to_new_cluster(kubectl, folder)
    view.print_output(await _check_ready(objects, kubectl, remote, endpoints))

    view.announce(
        "kubectl patch secret shop-password (the new password is set in the cloud, and then in the new cluster)"
    )
    delay = await _change_password(kubectl, remote, folder, clock, timeout)
    await _check_password(kubectl, remote, endpoints)
    view.print_output(f"checked: after {delay:.1f} s, the database and the application have the new password")

    view.announce("kubectl delete component shop (first the application, then the cloud resources, the Project last)")
    delete_time = await aruba.delete_all(view, kubectl, endpoints, "component")
    await _wait_until_deleted(remote, APP_OBJECTS, clock)
    await _wait_until_deleted(kubectl, WRITTEN_SECRETS, clock)
    stats = await fetch_statistics(endpoints)
    view.announce("Summary")
    summary = aruba.format_summary(create_time, delete_time, stats)
    view.print_values({"password after": f"{delay:.1f} s"} | summary, width=18)
    aruba.check_statistics(stats, OBJECT_COUNT)


def _to_rows(objects: list[Raw]) -> list[DemoRow]:
    components = of_kind("Component", objects)
    return [
        *(DemoRow(f"Component {item['metadata']['name']}", state_of(item)) for item in components[:1]),
        *(row._replace(name=f"  cloud: {row.name}") for row in aruba.to_rows(aruba.cloud_objects(objects))),
        *(DemoRow(f"  new cluster: Component {item['metadata']['name']}", state_of(item)) for item in components[1:]),
    ]


async def _read_secret(kubectl: Kubectl, name: str) -> dict[str, str]:
    data = json.loads(await kubectl("get", "secret", name, "-o", "json"))["data"]
    return {key: b64decode(value).decode() for key, value in data.items()}


async def _connect_to_new_cluster(kubectl: Kubectl, folder: Path) -> Kubectl:
    """Returns a kubectl for the new cluster, with the kubeconfig that the KaaS has written."""
    file = folder / "shop.kubeconfig"
    file.write_text((await _read_secret(kubectl, "shop-kubeconfig"))["value"], encoding="utf-8")
    return Kubectl(str(file))


async def _check_ready(objects: list[Raw], kubectl: Kubectl, remote: Kubectl, endpoints: StackEndpoints) -> str:
    """Checks that the application runs in the new cluster, and only there, with the login. Returns a line about it."""
    if not await aruba.all_active(OBJECT_COUNT)(aruba.cloud_objects(objects)):
        raise DemoFailed("the Component is Ready, but not all cloud resources are Active")
    if await kubectl("get", *APP_OBJECTS, "--ignore-not-found", "-o", "name"):
        raise DemoFailed("the application was deployed to the operators' cluster")
    if not await remote("get", "deployment", "web", "-o", "jsonpath={.status.readyReplicas}"):
        raise DemoFailed("the application does not run in the new cluster")
    address = next(item["status"]["privateIP"] for item in objects if item["kind"] == "DBaaS")
    if (host := (await _read_secret(remote, "database")).get("host")) != address:
        raise DemoFailed(f"the application has the host {host} instead of {address}")
    await _check_password(kubectl, remote, endpoints)
    return f"checked: the application runs in the new cluster, with the password and the address {address}"


async def _check_password(kubectl: Kubectl, remote: Kubectl, endpoints: StackEndpoints) -> None:
    resources = (await endpoints.read_admin("state"))["resources"]
    user = next(item["id"] for item in resources if item["kind"] == "DBaaSUser")
    in_cloud = (await endpoints.read_admin(f"resources/{user}/password"))["password"]
    expected, actual = await _read_secret(kubectl, "shop-password"), await _read_secret(remote, "database")
    if not expected["password"] == in_cloud == actual["password"]:
        raise DemoFailed("the Secret shop-password, the database and the application do not have the same password")


async def _change_password(kubectl: Kubectl, remote: Kubectl, folder: Path, clock: Clock, timeout: float) -> float:
    """Changes the password, and returns the seconds until it arrives. A file keeps it out of the process list."""
    password, patch = f"{secrets.token_hex(6)}aA1!", folder / "password.json"
    patch.write_text(json.dumps({"stringData": {"password": password}}), encoding="utf-8")
    start = clock.monotonic()
    polling = Polling(clock, timeout, 1)
    await kubectl("patch", "secret", "shop-password", "--type=merge", f"--patch-file={patch}")
    while (await _read_secret(remote, "database"))["password"] != password:
        if not await polling.again():
            raise DemoFailed(f"the new password did not reach the new cluster within {timeout:.0f} s")
    return clock.monotonic() - start


async def _wait_until_deleted(kubectl: Kubectl, names: tuple[str, ...], clock: Clock) -> None:
    """Waits until the garbage collector has deleted the objects. Raises `DemoFailed` after a timeout."""
    polling = Polling(clock, PROPAGATION_TIMEOUT, 1)
    while leftovers := await kubectl("get", *names, "--ignore-not-found", "-o", "name"):
        if not await polling.again():
            raise DemoFailed(f"these objects are left: {', '.join(leftovers.split())}")
