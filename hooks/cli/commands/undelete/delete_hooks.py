"""Stops the delete hooks that a deletion has started. The new Component has no record of them."""

from hooks.cli.commands.undelete.requests import write
from hooks.cli.objects.object_client import ObjectClient, require
from hooks.cli.output.formatting import print_message
from hooks.common.kube_types.objects import dig
from hooks.component.model.component import Component
from hooks.component.model.helm import DELETE_EVENTS
from hooks.component.model.kinds import JOB, RUN_KINDS
from hooks.component.model.names import HOOK_RUN, LOCAL, RESULT_FINALIZER
from hooks.component.model.status import Item
from hooks.kube.transport import path_of


def started_delete_hooks(component: Component) -> list[Item]:
    return [item for item in component.hooks if item.hook and item.hook.event in DELETE_EVENTS]


async def stop_delete_hooks(objects: ObjectClient, old: Component) -> None:
    """Removes the operator's finalizer from their Jobs and Pods, and deletes those without a result."""
    cluster = objects.cluster
    for item in started_delete_hooks(old):
        if item.hook is None or item.key[:2] not in RUN_KINDS:
            continue
        if old.status.cluster not in (None, LOCAL):
            print_message(
                f"The hook {item.key} is not stopped, because it is in the cluster {old.status.cluster}. "
                f"If it has not finished, it also keeps the finalizer {RESULT_FINALIZER}."
            )
            continue
        root, plural = ("/apis/batch/v1", "jobs") if item.key[:2] == JOB else ("/api/v1", "pods")
        path, purpose = path_of(root, plural, item.namespace, item.name), f"stop the hook {item.key}"
        live = await require(cluster.get_path(path), f"cannot {purpose}")
        if live is None or dig(live, "metadata", "annotations", HOOK_RUN) != item.hook.id:
            continue
        if item.hook.result is None:
            options = {"propagationPolicy": "Background", "preconditions": {"uid": live["metadata"]["uid"]}}
            await write(cluster, "DELETE", path, options, purpose)
        if RESULT_FINALIZER in (finalizers := live["metadata"].get("finalizers") or []):
            place = f"/metadata/finalizers/{finalizers.index(RESULT_FINALIZER)}"
            patch = [{"op": "test", "path": place, "value": RESULT_FINALIZER}, {"op": "remove", "path": place}]
            await write(cluster, "PATCH", path, patch, purpose)
