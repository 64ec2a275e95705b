"""Reads, adopts and deletes the CompositeControllers, which outlast an installation as the CRDs do.

When a CompositeController is deleted, Metacontroller 4.17.6 and later remove its finalizer from all objects, and call
no webhook (mc §3.7). A deletion that was waiting would then complete, and leave its resources behind. So the charts
keep the controllers, and only the command `finalizers` deletes them.
"""

from collections.abc import Iterable, Sequence

from hooks.cli.connection.cluster import METACONTROLLER_API, CommandClient, is_absent, meta
from hooks.cli.installation.operators import OperatorChart
from hooks.cli.installation.releases import api
from hooks.cli.installation.webhooks import called_service
from hooks.cli.objects.object_client import require
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.tool_keys import HELM_RELEASE, MANAGED_BY, TOOL_KEYS

CONTROLLERS = f"{METACONTROLLER_API}/compositecontrollers"
CLEANUP_FINALIZER = "metacontroller.io/parent-finalizer-cleanup"
"""Metacontroller's finalizer on a controller. Only a running Metacontroller 4.17.6 or later would remove it."""
STOP_SECONDS = 1.0
"""The time that Metacontroller gets to notice a deleted controller. Until then, it adds its finalizer to objects."""


def is_in_group(item: Raw, chart: OperatorChart) -> bool:
    """Whether the name of a CRD or a controller ends with the API group of the operator."""
    return str(meta(item).get("name")).endswith(f".{chart.group}")


def is_kept_by_helm(item: Raw) -> bool:
    return bool(dig(item, "metadata", "annotations", "helm.sh/resource-policy") == "keep")


async def read_controllers(cluster: CommandClient, chart: OperatorChart) -> list[Raw]:
    return [item for item in await api.read_all(cluster, CONTROLLERS) if is_in_group(item, chart)]


async def has_lost_service(cluster: CommandClient, controller: Raw) -> bool:
    """Whether a controller calls a Service that certainly does not exist, as it does after an uninstallation."""
    service = called_service(controller)
    return service is not None and await is_absent(cluster.get_path(service.api_path))


async def delete_controllers(cluster: CommandClient, controllers: Sequence[Raw]) -> None:
    """Deletes controllers, whether or not Metacontroller runs. Their objects may or may not lose the finalizer."""
    for controller in controllers:
        name = meta(controller)["name"]
        await api.delete(cluster, f"{CONTROLLERS}/{name}", f"CompositeController {name}")
        await _remove_cleanup_finalizer(cluster, controller)
        print(f"CompositeController {name}: deleted")
    if controllers:
        await cluster.clock.sleep(STOP_SECONDS)


async def finish_deletions(cluster: CommandClient, controllers: Iterable[Raw]) -> None:
    """Removes the controllers that are being deleted, so that an installation can create them again.

    Helm would update such a controller without an error. The next Metacontroller would then release its objects, and
    leave the installation without it.
    """
    for controller in controllers:
        if meta(controller).get("deletionTimestamp"):
            await _remove_cleanup_finalizer(cluster, controller)


async def adopt_controllers(cluster: CommandClient, controllers: Iterable[Raw], release: str, namespace: str) -> None:
    """Gives the controllers of an earlier installation to a new Helm release, whichever tool has applied them.

    It also removes a field of the spec, which Helm then restores. Only a change of the spec makes a running
    Metacontroller read the new token, and forget the backoff of the calls that have failed in the meantime.
    """
    other_tools = dict.fromkeys(TOOL_KEYS)
    owner = dict(zip(HELM_RELEASE, (namespace, release), strict=True))
    metadata = {"labels": other_tools | {MANAGED_BY: "Helm"}, "annotations": other_tools | owner}
    for controller in controllers:
        name = meta(controller)["name"]
        change = {"metadata": metadata, "spec": {"resyncPeriodSeconds": None}}
        request = cluster.patch_path(f"{CONTROLLERS}/{name}", change, api.MANAGER)
        await require(request, f"cannot adopt the CompositeController {name}", step="Run the command again")


async def _remove_cleanup_finalizer(cluster: CommandClient, controller: Raw) -> None:
    path = f"{CONTROLLERS}/{meta(controller)['name']}"
    await api.remove_finalizers(cluster, path, controller, CLEANUP_FINALIZER)
