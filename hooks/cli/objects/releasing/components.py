"""Removes the Component operator's controllers and finalizers, or leaves its objects to SAP's operator.

Metacontroller may already have removed our finalizer, so no step relies on it to find the objects. Deleting the
controllers can complete a waiting deletion, so the steps that need such an object come first. Every step can be
repeated, and a failure raises `CommandError`.
"""

from collections.abc import Iterable
from typing import NamedTuple

from hooks.cli.connection.cluster import CRD_API, CommandClient, meta, patch_existing, path_name
from hooks.cli.installation.controllers import delete_controllers, has_lost_service, read_controllers
from hooks.cli.installation.operators import COMPONENT
from hooks.cli.installation.releases import api
from hooks.cli.installation.setup.remedies import REMOVE_FINALIZERS
from hooks.cli.objects.object_client import CommandError, require
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.common.webhook_api.controller import finalizer_name
from hooks.component.model.conversion.status import is_from_sap
from hooks.component.model.names import API_VERSION, GROUP, SAP_OPERATOR_NAME
from hooks.component.model.owners import is_owned_by, owner_id, owner_of
from hooks.component.names import PLURALS
from hooks.kube.transport import path_of

REMOVE = REMOVE_FINALIZERS.advise(first="", uninstall=())
_OWN_COLLECTIONS = tuple((f"/apis/{API_VERSION}", plural) for plural in PLURALS)
_API_COLLECTIONS = ((CRD_API, "customresourcedefinitions"), ("/apis/apiregistration.k8s.io/v1", "apiservices"))
"""The dependents that get a finalizer. It has the same name with both operators."""


class ListedObject(NamedTuple):
    """A Component, a Blueprint, or a dependent that can have a finalizer."""

    api: str
    plural: str
    item: Raw

    @property
    def path(self) -> str:
        return path_of(self.api, self.plural, meta(self.item).get("namespace", ""), meta(self.item)["name"])

    @property
    def finalizers(self) -> list[str]:
        return list(meta(self.item).get("finalizers") or ())

    @property
    def our_finalizer(self) -> str:
        return finalizer_name(self.plural, GROUP)

    @property
    def has_our_finalizer(self) -> bool:
        return self.our_finalizer in self.finalizers

    @property
    def has_sap_finalizer(self) -> bool:
        return SAP_OPERATOR_NAME in self.finalizers

    @property
    def is_deleted(self) -> bool:
        return bool(meta(self.item).get("deletionTimestamp"))

    def __str__(self) -> str:
        return f"{self.plural.removesuffix('s')} {path_name(self.item)}"


async def list_objects(
    cluster: CommandClient, collections: Iterable[tuple[str, str]] = _OWN_COLLECTIONS
) -> list[ListedObject]:
    """Returns all objects of these APIs and plurals, by default the Components and Blueprints."""
    found = []
    for root, plural in collections:
        items = await require(cluster.list_items(path_of(root, plural, "")), f"Cannot list {plural}")
        found += [ListedObject(root, plural, item) for item in items or ()]
    return found


async def find_idle_controllers(cluster: CommandClient) -> list[Raw]:
    """Returns the controllers that an uninstallation has kept. Raises `CommandError` if the operator may still run."""
    controllers = await read_controllers(cluster, COMPONENT)
    for controller in controllers:
        if not await has_lost_service(cluster, controller):
            raise CommandError(
                f"The webhooks of the CompositeController {meta(controller)['name']} may still run: "
                "uninstall the operator first (docs/operate/uninstall.md)"
            )
    return controllers


async def release(cluster: CommandClient) -> None:
    """Removes our finalizer, and that of SAP's operator from the objects that this operator has taken over."""
    controllers = await find_idle_controllers(cluster)
    objects = await list_objects(cluster)
    of_sap = _find_objects_of_sap(objects)
    for dependent in await _find_held_dependents(cluster, objects, of_sap):
        await api.remove_finalizers(cluster, dependent.path, dependent.item, SAP_OPERATOR_NAME)
        print(f"{dependent}: released")
    await delete_controllers(cluster, controllers)
    for obj in objects:
        if obj not in of_sap and (obj.has_our_finalizer or obj.has_sap_finalizer):
            await api.remove_finalizers(cluster, obj.path, obj.item, obj.our_finalizer, SAP_OPERATOR_NAME)
            print(f"{obj}: released")


async def hand_back(cluster: CommandClient) -> None:
    """Leaves the finalizer of SAP's operator in place of ours."""
    controllers = await find_idle_controllers(cluster)
    objects = await list_objects(cluster)
    lacking = [obj for obj in objects if not obj.has_sap_finalizer]
    if deleted := [str(obj) for obj in lacking if obj.is_deleted and obj.has_our_finalizer]:
        cause = (
            f"These objects are being deleted, and cannot get another finalizer: {list_first(deleted)}. "
            "Install this operator again to finish that"
        )
        raise CommandError(cause, REMOVE)
    for obj in (obj for obj in lacking if not obj.is_deleted):
        await _add_sap_finalizer(cluster, obj)
    await delete_controllers(cluster, controllers)
    for obj in objects:
        await api.remove_finalizers(cluster, obj.path, obj.item, obj.our_finalizer)
        print(f"{obj}: handed back")


def _find_objects_of_sap(objects: list[ListedObject]) -> list[ListedObject]:
    """Returns what this operator has not taken over. A Blueprint does not tell, so it follows the Components."""
    others = [obj for obj in objects if not obj.has_our_finalizer]
    components = [obj for obj in others if obj.plural == "components" and is_from_sap(obj.item)]
    blueprints = [obj for obj in others if obj.plural == "blueprints"]
    return [*components, *blueprints] if components else []


async def _find_held_dependents(
    cluster: CommandClient, objects: list[ListedObject], of_sap: list[ListedObject]
) -> list[ListedObject]:
    """Returns the CRDs and APIServices that wait for one of our Components, which may be gone already."""
    cluster_id = dig(await api.read(cluster, "/api/v1/namespaces/kube-system"), "metadata", "uid")
    held = [obj for obj in await list_objects(cluster, _API_COLLECTIONS) if obj.has_sap_finalizer]
    named_by_dependents = {owner_of(obj.item).partition("/")[2] for obj in held}
    names = (_component_names(objects) | named_by_dependents) - _component_names(of_sap)
    owners = [owner_id(cluster_id, *name.split("/")) for name in names if name.count("/") == 1]
    return [obj for obj in held if any(is_owned_by(obj.item, owner) for owner in owners)]


def _component_names(objects: list[ListedObject]) -> set[str]:
    return {path_name(obj.item) for obj in objects if obj.plural == "components"}


async def _add_sap_finalizer(cluster: CommandClient, obj: ListedObject) -> None:
    if obj.plural == "components" and not dig(obj.item, "status", "releaseService"):
        # Otherwise this operator would take the status for one of SAP's, even if that operator never starts.
        change = {"status": {"releaseService": "Helm"}}
        request = patch_existing(cluster, f"{obj.path}/status", change, SAP_OPERATOR_NAME)
        await require(request, f"{obj} was not released", step="Run the command again")
    await api.change_finalizers(
        cluster, obj.path, obj.item, lambda names: list(dict.fromkeys([*names, SAP_OPERATOR_NAME]))
    )
