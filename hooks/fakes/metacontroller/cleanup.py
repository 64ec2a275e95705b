"""Keeps Metacontroller's finalizer on CompositeControllers, and releases the parents of a deleted one (mc §3.7)."""

from functools import partial

from hooks.fakes.metacontroller.api import KubeApi, Object, Resource, finalizers_of, remove_finalizer
from hooks.fakes.metacontroller.errors import ApiError

CLEANUP_FINALIZER = "metacontroller.io/parent-finalizer-cleanup"
_CONTROLLERS = Resource("metacontroller.k8s.io/v1alpha1", "compositecontrollers", "CompositeController", False)


async def prepare_controller(api: KubeApi, controller: Object) -> bool:
    """Adds the finalizer to a controller that has the hook `finalize`. Returns whether the controller may run."""
    metadata = controller["metadata"]
    finalizers = finalizers_of(controller)
    if metadata.get("deletionTimestamp"):
        return False
    if "finalize" not in controller["spec"]["hooks"] or CLEANUP_FINALIZER in finalizers:
        return True
    try:
        await _set_finalizers(api, controller, [*finalizers, CLEANUP_FINALIZER])
    except ApiError:
        return False
    return True


async def clean_up(api: KubeApi, controller: Object) -> None:
    """Finishes the deletion of a stopped controller, without a call of its hooks. After `ApiError`, call it again."""
    metadata = controller["metadata"]
    finalizers = finalizers_of(controller)
    if not metadata.get("deletionTimestamp") or CLEANUP_FINALIZER not in finalizers:
        return
    release = partial(remove_finalizer, f"metacontroller.io/compositecontroller-{metadata['name']}")
    if resource := await _find_resource(api, controller["spec"]["parentResource"]):
        for item in (await api.list(resource))["items"]:
            await api.update(resource, item, release)
    await _set_finalizers(api, controller, [name for name in finalizers if name != CLEANUP_FINALIZER])


async def _find_resource(api: KubeApi, parent: Object) -> Resource | None:
    """Returns the resource of the parents, or None if its CRD is deleted."""
    try:
        return await api.discover(parent["apiVersion"], parent["resource"])
    except ApiError as error:
        if error.code == 404:
            return None
        raise


async def _set_finalizers(api: KubeApi, controller: Object, finalizers: list[str]) -> None:
    metadata = {"finalizers": finalizers, "resourceVersion": controller["metadata"]["resourceVersion"]}
    await api.merge_patch(_CONTROLLERS.path(controller), {"metadata": metadata})
