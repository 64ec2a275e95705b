"""A user with one Component, and manifests for it, on any API server."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

import yaml

from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.component.model.names import API_VERSION, CONFIRM
from hooks.component.names import KEY_SECRET
from hooks.component.stored import release_secret_name
from tests.support.component.user import User, blueprint, component, operator_annotations, whole_message
from tests.support.types import MERGE_PATCH_HEADERS, Object

WIDGET_GROUP = "things.example"
GATE_GROUP = "gates.example"
"""A Gate is a custom object that is not ready, and so blocks later waves, until the test calls `open_gate`."""
STATUS_PATHS = {
    "Deployment": "/apis/apps/v1/namespaces/default/deployments/{}/status",
    "Gate": f"/apis/{GATE_GROUP}/v1/namespaces/default/gates/{{}}/status",
    "Component": f"/apis/{API_VERSION}/namespaces/default/components/{{}}/status",
    "Job": "/apis/batch/v1/namespaces/default/jobs/{}/status",
    "Pod": "/api/v1/namespaces/default/pods/{}/status",
    "StatefulSet": "/apis/apps/v1/namespaces/default/statefulsets/{}/status",
    "DaemonSet": "/apis/apps/v1/namespaces/default/daemonsets/{}/status",
    "Widget": f"/apis/{WIDGET_GROUP}/v1/namespaces/default/widgets/{{}}/status",
}
"""The path of the status subresource by kind, with a placeholder for the name."""


class AppUser(User):
    """A user with shortcuts for one Component and its Blueprint, which both have the name `app`."""

    def __init__(
        self,
        client: AsyncClient,
        clock: Clock,
        read_log: Callable[[], str],
        restart_hooks: Callable[..., Awaitable[None]],
    ) -> None:
        super().__init__(client, clock, read_log)
        self.restart_hooks = restart_hooks
        """Kills the process of the webhooks in the middle of its work, and starts it again with the given settings."""

    async def set_manifests(self, *manifests: str) -> None:
        """Writes the manifests into the Blueprint."""
        await self.apply(blueprint("app", *manifests))

    async def deploy(self, *manifests: str, **spec: Any) -> None:
        """Creates the Component with these manifests."""
        await self.set_manifests(*manifests)
        await self.apply(component("app", **spec))

    async def deploy_files(self, files: Object, **spec: Any) -> None:
        """Creates or changes the Component, with these files by their path."""
        await self.apply(blueprint("app") | {"spec": {"files": files}}, component("app", **spec))

    async def install(self, *manifests: str, as_revision: int = 1, **spec: Any) -> None:
        """Creates or changes the Component with these manifests, and waits until that revision is Ready."""
        await self.deploy(*manifests, **spec)
        await self.until_ready(as_revision)

    async def install_files(self, files: Object, as_revision: int = 1, **spec: Any) -> None:
        """Creates or changes the Component with these files, and waits until that revision is Ready."""
        await self.deploy_files(files, **spec)
        await self.until_ready(as_revision)

    async def list_secrets(self) -> list[Object]:
        """Returns all Secrets but the operator's key."""
        found = (await self.client.get("/api/v1/secrets")).json()["items"]
        return [item for item in found if item["metadata"]["name"] != KEY_SECRET]

    async def forget_release(self) -> None:
        """Leaves the Component as an operator without stored releases has left it."""
        await self.delete("Secret", release_secret_name("app"))
        await self.set_status("Component", "app", release=None)

    async def status(self) -> Object:
        status: Object = (await self.live("Component", "app")).get("status") or {}
        return status

    async def message(self) -> str:
        """Returns the message of the condition Ready, with all its advice."""
        return whole_message(await self.status())

    async def inventory_entry(self, name: str) -> Object:
        """Returns the entry of `status.inventory` for the object with this name."""
        return next(item for item in (await self.status()).get("inventory", ()) if item["name"] == name)

    async def until_status(self, state: str, text: str = "", within: float = 60.0) -> str:
        """Waits until the Component shows this state, or `State/Reason`, and a text in its message."""
        return await self.until_state(state, "app", text, within)

    async def until_ready(self, revision: int = 1, within: float = 60.0) -> None:
        """Waits until a revision of the Component is Ready."""

        async def ready() -> bool:
            status = await self.status()
            return status.get("state") == "Ready" and status.get("revision") == revision

        await self.until(ready, within)

    async def until_live(
        self, kind: str, name: str, predicate: Callable[[Object], Any] = bool, within: float = 60.0
    ) -> None:
        """Waits until an object exists for which `predicate` is true."""

        async def matches() -> Any:
            found = await self.get(kind, name)
            return found is not None and predicate(found)

        await self.until(matches, within)

    async def set_status(self, kind: str, name: str, **status: Any) -> None:
        path = STATUS_PATHS[kind].format(name)
        response = await self.client.patch(path, json={"status": status}, headers=MERGE_PATCH_HEADERS)
        assert response.is_success, response.text

    async def mark_deployment_ready(self, name: str) -> None:
        """Writes the status of a Deployment whose one replica is available, as its controller would."""
        generation = (await self.live("Deployment", name))["metadata"]["generation"]
        counts = dict.fromkeys(("replicas", "updatedReplicas", "readyReplicas", "availableReplicas"), 1)
        reasons = {"Available": "MinimumReplicasAvailable", "Progressing": "NewReplicaSetAvailable"}
        conditions = [{"type": name, "status": "True", "reason": reason} for name, reason in reasons.items()]
        await self.set_status("Deployment", name, observedGeneration=generation, **counts, conditions=conditions)

    async def install_crd(self, definition: str) -> None:
        """Creates a CustomResourceDefinition outside the Component, and waits until its kind is served."""
        spec = (await self.apply(definition))["spec"]
        path = f"/apis/{spec['group']}/v1/{spec['names']['plural']}"

        async def served() -> bool:
            return (await self.client.get(path)).status_code == 200

        await self.until(served)

    async def open_gate(self, gate: str) -> None:
        await self.set_status("Gate", gate, conditions=[{"type": "Ready", "status": "True"}])

    async def remove(self) -> None:
        """Deletes the Component and its source, and waits until both are gone."""
        for kind in ("Component", "Blueprint"):
            await self.delete_and_wait(kind, "app")


def manifest(kind: str, name: str, api_version: str = "v1", spec: Object | None = None, **annotations: Any) -> str:
    """Returns a manifest. `apply_order=1` becomes the operator's annotation `apply-order`.

    `ready_after` is the time after which the simulated API reports a workload as ready, or `never`, or `failed`.
    """
    delay = annotations.pop("ready_after", None)
    found = {**operator_annotations(annotations), **({"simulated/ready-after": delay} if delay else {})}
    body = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "annotations": found}}
    return yaml.safe_dump({**body, **({"spec": spec} if spec else {})})


def deployment(name: str, **annotations: Any) -> str:
    """Returns a Deployment with one replica, which needs `ready_after` or `mark_deployment_ready` to get ready."""
    labels, containers = {"app": name}, [{"name": "main", "image": "example.org/app:1"}]
    template = {"metadata": {"labels": labels}, "spec": {"containers": containers}}
    spec = {"replicas": 1, "selector": {"matchLabels": labels}, "template": template}
    return manifest("Deployment", name, "apps/v1", spec, **{"ready_after": "never", **annotations})


def job(name: str, image: str = "example.org/job:1", **annotations: Any) -> str:
    containers = [{"name": "main", "image": image}]
    spec = {"template": {"spec": {"containers": containers, "restartPolicy": "Never"}}}
    return manifest("Job", name, "batch/v1", spec, **annotations)


def gate(name: str, **annotations: Any) -> str:
    """Returns an object that blocks later waves until `open_gate` is called. No controller changes its status."""
    return manifest("Gate", name, f"{GATE_GROUP}/v1", status_hint="has-ready-condition", **annotations)


def widget(name: str, size: int = 1, **annotations: Any) -> str:
    return manifest("Widget", name, f"{WIDGET_GROUP}/v1", {"size": size}, **annotations)


def advised_commands(status: Object) -> dict[str, list[str]]:
    """Returns the command of each advice in a status, by the name of the advice."""
    return {advice["name"]: advice.get("command", []) for advice in status.get("details", {}).get("advice", ())}


def advised_confirmation(status: Object) -> str:
    """Returns the value of the annotation `confirm` that a status advises for going ahead, or an empty text."""
    words = (word for name, command in advised_commands(status).items() if name != "keep-data" for word in command)
    return next((word.partition("=")[2] for word in words if word.startswith(f"{CONFIRM}=")), "")


async def confirm_as_advised(user: User, message: str, name: str = "app") -> None:
    """Gives the confirmation that a status message advises: sets the annotation of its last `kubectl annotate`."""
    annotation, _, value = message.rsplit(maxsplit=1)[-1].strip("`'").partition("=")
    await user.patch("Component", name, {"metadata": {"annotations": {annotation: value}}})
