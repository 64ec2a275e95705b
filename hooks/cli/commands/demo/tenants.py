"""The demo with two tenants: their API keys are in a real OpenBao, and neither can read the other's resources."""

from pathlib import Path
from typing import Any, NamedTuple

from hooks.cli.commands.demo.aruba import all_active, all_deleted, load_manifests, resource_ids, to_rows
from hooks.cli.commands.demo.harness import DemoFailed, Kubectl, StackEndpoints, run_stack, write_manifests
from hooks.cli.commands.demo.openbao import run_openbao
from hooks.cli.commands.demo.view import DemoView
from hooks.common.clock import Clock, Random, seeded_random
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import Raw

TENANTS = {"team-blue": "t-100", "team-green": "t-200"}
"""Namespaces, and the tenant that each uses."""
CLIENTS = {"t-100": "client-blue", "t-200": "client-green"}
FOREIGN_PROJECT = "foreign-project"


class CloudCall(NamedTuple):
    """A call to the cloud: the API key, the project, the method and the response's status."""

    client: str
    project: str
    method: str
    status: int


async def run_demo(folder: Path, timings: str, seed: int, clock: Clock, rng: Random) -> None:
    """Raises `DemoFailed` at the first unexpected result."""
    view = DemoView(clock, to_rows)
    keys = {tenant: (client, f"secret-{rng.getrandbits(64):016x}") for tenant, client in CLIENTS.items()}
    view.announce("Starting a real OpenBao with the API keys of two tenants, and a role that may read them")
    async with run_openbao(folder, keys, clock, rng) as settings:
        view.announce(f"Starting the local stack in Vault mode (seed {seed}), without an API key in its settings")
        options = ("--timings", timings, "--seed", str(seed))
        async with run_stack(folder, clock, *options, environ=settings) as endpoints:
            await _register_clients(endpoints, dict(keys.values()))
            await _run_scenario(folder, view, Kubectl(endpoints.kubeconfig), endpoints, clock, seed)
    view.announce("demo: neither tenant could read the other's resources, and no process is left running")


async def _register_clients(endpoints: StackEndpoints, clients: dict[str, str]) -> None:
    """Registers the two API keys in the simulated cloud, each with its own account."""
    async with AsyncClient(timeout=30, trust_env=False) as http:
        await http.post(f"{endpoints.admin}/tokens", json={"clients": clients})


async def _run_scenario(
    folder: Path, view: DemoView, kubectl: Kubectl, endpoints: StackEndpoints, clock: Clock, seed: int
) -> None:
    view.announce("kubectl apply: the same manifests in two namespaces, each for its own tenant")
    start = clock.monotonic()
    documents = [*_namespaces(), *tenant_manifests(seed)]
    await kubectl("apply", "-f", write_manifests(folder / "shops.yaml", documents))
    objects = await view.wait_until(kubectl, all_active(len(documents) - 2), start, "not all objects became Active")
    view.print_values(resource_ids(objects))
    owners = {_project_id(objects, namespace): CLIENTS[tenant] for namespace, tenant in TENANTS.items()}

    view.announce("Calls with each API key, as the cloud recorded them")
    _check_isolation(view, await _fetch_calls(endpoints), owners)
    view.announce("team-green tries to adopt the project of team-blue by its ID")
    blue_project = _project_id(objects, "team-blue")
    adopter = _project_object(FOREIGN_PROJECT, TENANTS["team-green"], {"arubacloud.com/resource-id": blue_project})
    await kubectl("apply", "-f", write_manifests(folder / "project.yaml", [adopter]))
    view.print_output(await _wait_for_refusal(kubectl, clock, FOREIGN_PROJECT, "Forbidden"))
    _check_isolation(view, await _fetch_calls(endpoints), owners)

    view.announce("kubectl delete: both projects with everything that belongs to them")
    start = clock.monotonic()
    for namespace, tenant in TENANTS.items():
        await kubectl("delete", "projects.arubacloud.com", "--all", "-n", namespace, "--wait=false")
        view.print_output(f"{namespace} ({tenant}): deleting")
    await view.wait_until(kubectl, all_deleted(endpoints), start, "not everything was deleted")
    _check_isolation(view, await _fetch_calls(endpoints), owners)


def tenant_manifests(seed: int) -> list[Raw]:
    """Returns the manifests of the default demo for each namespace, in an order that depends on the seed."""
    docs = [_with_tenant(doc, namespace, tenant) for namespace, tenant in TENANTS.items() for doc in load_manifests()]
    seeded_random(seed).shuffle(docs)
    return docs


def _with_tenant(node: Any, namespace: str, tenant: str) -> Any:
    """Returns a copy with another namespace and tenant, at every depth."""
    if isinstance(node, list):
        return [_with_tenant(child, namespace, tenant) for child in node]
    if not isinstance(node, dict):
        return node
    new = {"namespace": namespace, "tenant": tenant}
    return {key: new[key] if key in new else _with_tenant(value, namespace, tenant) for key, value in node.items()}


def _namespaces() -> list[Raw]:
    return [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in TENANTS]


def _project_object(name: str, tenant: str, annotations: dict[str, str]) -> Raw:
    meta = {"name": name, "namespace": "team-green", "annotations": annotations}
    return {"apiVersion": "arubacloud.com/v1alpha1", "kind": "Project", "metadata": meta, "spec": {"tenant": tenant}}


def _project_id(objects: list[Raw], namespace: str) -> str:
    found = (obj for obj in objects if obj["kind"] == "Project" and obj["metadata"]["namespace"] == namespace)
    return str(next(found)["status"]["resourceID"])


async def _wait_for_refusal(kubectl: Kubectl, clock: Clock, name: str, reason: str) -> str:
    """Waits until the object's Ready condition has this reason, and returns its message."""
    for _ in range(100):
        status = await _read_status(kubectl, name)
        ready: Raw = next((c for c in status.get("conditions", ()) if c["type"] == "Ready"), {})
        if ready.get("reason") == reason:
            return f"Project team-green/{name}: {status['phase']} ({reason}): {status['message']}"
        await clock.sleep(0.2)
    message = (await _read_status(kubectl, name)).get("message")
    raise DemoFailed(f"Project team-green/{name} was not refused with reason {reason}; its message: {message}")


async def _read_status(kubectl: Kubectl, name: str) -> Raw:
    found = (obj for obj in await kubectl.list_objects() if obj["metadata"]["name"] == name)
    return dict(next(found, {}).get("status") or {})


async def _fetch_calls(endpoints: StackEndpoints) -> list[CloudCall]:
    return [
        CloudCall(str(row["clientId"]), _project_in_path(row["path"]), row["method"], row["status"] or 0)
        for row in await endpoints.read_api_calls()
    ]


def _project_in_path(path: str) -> str:
    parts = path.split("/")
    return parts[2] if len(parts) > 2 and parts[1] == "projects" else ""


def _check_isolation(view: DemoView, calls: list[CloudCall], owners: dict[str, str]) -> None:
    """Checks that all calls into a project used its owner's API key, and that the cloud refused reads with others."""
    for project, client in owners.items():
        in_project = [call for call in calls if call.project == project]
        foreign = [call for call in in_project if call.client != client]
        text = f"project {project}: {len(in_project) - len(foreign)} calls with the API key of its owner, {client}"
        view.print_output(f"{text}; {len(foreign)} reads with another key, all refused" if foreign else text)
        if any(call.method != "GET" or call.status not in (403, 404) for call in foreign):
            raise DemoFailed(f"an API key other than that of {client} had access to project {project}: {foreign[:5]}")
