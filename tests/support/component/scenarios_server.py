"""Scenarios about what an API server adds to objects and what it refuses. They run on any API server."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from hooks.component.model.names import DELETE_ORDER, UPDATE_POLICY
from tests.support.component.app import AppUser, job, manifest
from tests.support.component.user import config_map, operator_annotations
from tests.support.waiting import until

RBAC = "rbac.authorization.k8s.io"
SERVICE_POLICIES = {"override": "ssa-override", "merge": "ssa-merge", "whole": "replace"}
"""Names of Services with their update policies."""
REFUSED = {
    "apiVersion: v1\nkind: Service\nmetadata: {name: bad}\nspec: {ports: [{port: http}]}\n": (
        "Cannot create Service default/bad: the Kubernetes API answered 500: failed to create typed patch object"
    ),
    "apiVersion: v1\nkind: Service\nmetadata: {name: bad}\nspec: {port: 80}\n": (
        ".spec.port: field not declared in schema"
    ),
    config_map("Bad_Name"): "Cannot create ConfigMap default/Bad_Name: the Kubernetes API answered 422: ConfigMap",
}
"""Manifests, and the message that each must get."""


def _service(name: str, port: int, policy: str) -> str:
    ports = [{"port": port}]
    return manifest("Service", name, spec={"ports": ports, "selector": {"app": name}}, update_policy=policy)


async def services_keep_their_addresses(user: AppUser) -> None:
    """The API server gives a Service its cluster IP. No update policy but recreate changes it."""
    await user.install(*(_service(name, 80, policy) for name, policy in SERVICE_POLICIES.items()))
    before = {name: await user.live("Service", name) for name in SERVICE_POLICIES}
    await user.set_manifests(*(_service(name, 81, policy) for name, policy in SERVICE_POLICIES.items()))
    await user.until_ready(revision=2)
    for name, old in before.items():
        new = await user.live("Service", name)
        assert [port["port"] for port in new["spec"]["ports"]] == [81]
        assert (new["metadata"]["uid"], new["spec"]["clusterIP"]) == (old["metadata"]["uid"], old["spec"]["clusterIP"])
    await user.remove()


async def claims_keep_their_volumes(user: AppUser) -> None:
    """A template has left the volume and the class of a PVC empty, and the cluster has filled them in."""
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    spec |= {"storageClassName": None, "volumeName": ""}
    assigned = {"storageClassName": "standard", "volumeName": "pv-1"}

    async def wait_for_order(order: str) -> None:
        async def has_order() -> bool:
            live = await user.get("PersistentVolumeClaim", "data")
            return live is not None and live["metadata"]["annotations"][DELETE_ORDER] == order

        await until(has_order)

    await user.deploy(manifest("PersistentVolumeClaim", "data", spec=spec, delete_order="1"))
    await wait_for_order("1")
    await user.patch("PersistentVolumeClaim", "data", {"spec": assigned})
    await user.set_manifests(manifest("PersistentVolumeClaim", "data", spec=spec, delete_order="2"))
    await wait_for_order("2")
    assert (await user.live("PersistentVolumeClaim", "data"))["spec"].items() >= assigned.items()
    await user.remove()


def _with_immutable_field(number: int, **annotations: str) -> dict[str, str]:
    """Returns manifests with a field that cannot change, by their kinds."""
    head = f"metadata: {{name: fixed, annotations: {operator_annotations(annotations)}}}"
    fields = {
        "PriorityClass": ("scheduling.k8s.io", f"value: {number}"),
        "RoleBinding": (RBAC, f"roleRef: {{apiGroup: {RBAC}, kind: ClusterRole, name: role-{number}}}"),
        "StorageClass": ("storage.k8s.io", f"provisioner: example.org/{number}"),
    }
    return {kind: f"apiVersion: {group}/v1\nkind: {kind}\n{head}\n{field}\n" for kind, (group, field) in fields.items()}


async def fixed_fields(user: AppUser) -> None:
    """The message is the same, although the API server words the error about an immutable field by kind."""
    before = _with_immutable_field(1)
    await user.install(*before.values())
    for kind, changed in _with_immutable_field(2).items():
        await user.set_manifests(*{**before, kind: changed}.values())
        message = await user.until_status("Error/Error", f"Cannot update {kind}")
        assert "a field cannot be changed" in message
    await user.set_manifests(*_with_immutable_field(2, update_policy="recreate").values())
    await user.until_ready(revision=5)  # after the three refused revisions
    assert (await user.live("PriorityClass", "fixed"))["value"] == 2
    await user.set_manifests(job("fixed"))
    await user.until_live("Job", "fixed")
    await user.set_manifests(job("fixed", image="example.org/job:2"))
    message = await user.until_status("Error/Error", "Cannot update Job")
    assert f"{UPDATE_POLICY}=recreate" in message
    await user.remove()


async def refused_manifests(user: AppUser) -> None:
    """What the API server refuses is an error of the manifest, and a corrected manifest ends the error."""
    await user.deploy()
    for text, message in REFUSED.items():
        await user.set_manifests(text)
        await user.until_status("Error/Error", message)
    await user.set_manifests(config_map("good"))
    await user.until_status("Ready")
    await user.remove()


SCENARIOS: dict[str, Callable[[AppUser], Awaitable[None]]] = {
    "services": services_keep_their_addresses,
    "fixed fields": fixed_fields,
    "refused manifests": refused_manifests,
}
"""By name, for the test of each backend."""
