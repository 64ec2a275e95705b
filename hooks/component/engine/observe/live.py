"""Reads the live dependents with few requests: it lists by the owner label, for each kind and Namespace.

A Component reads each new object before it writes any, so that a conflict stops it untouched. If the same replica has
the next pass, that one lists nothing: a create fails anyway if the object exists by then.

The lists are optional, so that an account that may only get its objects works.
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.descriptions import GroupKind
from hooks.component.model.kinds import BINDING_KINDS, COMPONENT_KIND, CRD, RBAC_GROUP, covers_kind
from hooks.component.model.names import OWNER_ID
from hooks.component.model.owners import OwnerId
from hooks.component.model.status import Item, ManagedType, Phase
from hooks.kube.interface import ClusterClient

MAX_SINGLE_GETS = 100
"""If more objects of a kind are missing in one Namespace, the Namespace is listed instead."""
MAX_LISTS_BY_NAME = 4
"""Up to this many objects of a kind are listed by name. A label selector makes the API server scan the Namespace."""
MAX_NAMESPACE_LISTS = 3
"""Up to this many Namespaces are listed separately. Beyond that, the whole cluster is listed."""
_METADATA_ONLY = frozenset(
    {
        *(("", kind) for kind in ("ConfigMap", "Secret", "ServiceAccount")),
        *((RBAC_GROUP, kind) for kind in ("Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding")),
        ("networking.k8s.io", "NetworkPolicy"),
        ("scheduling.k8s.io", "PriorityClass"),
    }
)
"""Kinds without a status. Their content can be large, and only drift, ignored fields and expressions need it."""


async def read_live_objects(
    inventory: Sequence[Item],
    dependents: Mapping[Key, Dependent],
    owner: OwnerId,
    resources: ApiResources,
    client: ClusterClient,
    *,
    custom_kinds: Iterable[tuple[str, str]] = (),
    absent: Container[Key] = (),
) -> dict[Key, Raw]:
    """Returns the live objects of the inventory, and those that new dependents would replace.

    `custom_kinds` have a health check expression. `absent` objects did not exist a moment ago.
    Those that are still to be created need no list: if one exists now, its creation fails, and it is read then.
    """
    versions = {(item.group, item.kind): item.version for item in inventory}
    versions |= {(key.group, key.kind): obj.version for key, obj in dependents.items()}
    found_kinds = ((kind, resources.find_any_version(*kind, version)) for kind, version in versions.items())
    served = {kind: resource for kind, resource in found_kinds if resource is not None}
    full_kinds = {key[:2] for key, obj in dependents.items() if obj.corrects_drift or obj.ignored} | {*custom_kinds}
    if any(item.key[:2] == COMPONENT_KIND and item.key not in dependents for item in inventory):
        full_kinds |= BINDING_KINDS  # a removed child keeps its permissions
    reader = _LiveReader(client, owner, full_kinds)
    to_list = _keys_to_list(inventory, dependents, absent).items()
    lists = await run_concurrently(reader.list_owned(served[kind], keys) for kind, keys in to_list if kind in served)
    live = {Key.of(found): found for listing in lists for found in listing}
    missing = [key for key in _keys_to_get(inventory, dependents, absent) if key not in live and (key[:2]) in served]
    live |= await reader.get_by_name(missing, served)
    unserved = {kind: version for kind, version in versions.items() if kind not in served}
    _check_discovery(unserved, resources, inventory, live)
    return live


def _keys_to_list(
    inventory: Sequence[Item], dependents: Container[Key], absent: Container[Key]
) -> dict[GroupKind, list[Key]]:
    """Returns the recorded objects by kind, without the kinds whose objects are all still to be created."""
    recorded: dict[GroupKind, list[Key]] = {}
    for item in inventory:
        recorded.setdefault(item.key[:2], []).append(item.key)
    unwritten = {item.key for item in inventory if item.is_unwritten and item.key in absent and item.key in dependents}
    return {kind: keys for kind, keys in recorded.items() if not unwritten.issuperset(keys)}


def _check_discovery(
    unserved: Mapping[GroupKind, str], resources: ApiResources, inventory: Sequence[Item], live: Mapping[Key, Raw]
) -> None:
    """Raises `RequestFailed` if a kind may only seem to be unserved, because its API is down."""
    gone_types = [entry for item in inventory if _is_deleted(item, live.get(item.key)) for entry in item.managedTypes]
    for (group, kind), version in unserved.items():
        if group in resources.unavailable and not covers_kind(gone_types, group, version, kind):
            raise RequestFailed(KubeFailure(f"API discovery is currently unavailable for {kind} in {group}"))


def _is_deleted(item: Item, live: Raw | None) -> bool:
    """Says whether the object was deleted. The server of an APIService can be gone by then, with all its objects."""
    return item.since is not None and (live is None or bool(live["metadata"].get("deletionTimestamp")))


def _keys_to_get(
    inventory: Sequence[Item], dependents: Mapping[Key, Dependent], absent: Container[Key]
) -> Iterable[Key]:
    """Yields the objects whose absence from the lists proves nothing: new ones, and those that lost their label.

    An unneeded object without our label is always kept, but a CRD can still have our finalizer. An
    object that the operator has not written yet is not read again, unless it is being handed over: its creation fails
    if it exists.
    """
    yield from (item.key for item in inventory if item.managedTypes and item.key not in dependents)
    recorded = {item.key: item for item in inventory if item.is_needed}
    for key in dependents:
        item = recorded.get(key)
        if item is None:
            may_exist = key not in absent
        else:
            may_exist = item.phase is not Phase.COMPLETED and (item.adopted or item.received or not item.is_unwritten)
        if may_exist:
            yield key


class _LiveReader(NamedTuple):
    """Reads objects with listings to save requests. Without the permission to list, it gets them one by one."""

    client: ClusterClient
    owner: OwnerId
    full_kinds: Container[tuple[str, str]]
    """The kinds whose content is needed."""

    async def list_owned(self, resource: ApiResource, keys: Sequence[Key]) -> list[Raw]:
        """Returns at least those of these objects that have the owner label."""
        selector = f"{OWNER_ID}={self.owner.label}"
        if len(keys) <= MAX_LISTS_BY_NAME and keys[0][:2] != CRD:
            lists = await run_concurrently(
                self._list(resource, key.namespace, [key], selector, key.name) for key in keys
            )
            return [obj for listing in lists for obj in listing]
        namespaces = sorted({key.namespace for key in keys})
        found: list[Raw] = []
        for namespace in namespaces if resource.namespaced and len(namespaces) <= MAX_NAMESPACE_LISTS else [""]:
            inside = [key for key in keys if namespace in ("", key.namespace)]
            found += await self._list(resource, namespace, inside, selector)
        return found

    async def get_by_name(self, keys: Sequence[Key], served: Mapping[tuple[str, str], ApiResource]) -> dict[Key, Raw]:
        """Reads these objects. Where there are many in one Namespace, it reads the whole Namespace instead."""
        groups: dict[tuple[ApiResource, str], list[Key]] = {}
        for key in keys:
            groups.setdefault((served[key[:2]], key.namespace), []).append(key)
        lists = await run_concurrently(
            self._list(resource, namespace, inside) if len(inside) > MAX_SINGLE_GETS else self._get(resource, inside)
            for (resource, namespace), inside in groups.items()
        )
        by_key = {Key.of(found): found for listing in lists for found in listing}
        return {key: by_key[key] for key in keys if key in by_key}

    async def _list(
        self, resource: ApiResource, namespace: str, keys: Sequence[Key], selector: str = "", name: str = ""
    ) -> Sequence[Raw]:
        kind = resource.group, resource.kind
        with suppress(RequestRefused):
            if kind == CRD and selector and kind not in self.full_kinds:  # a chart's schemas can have many megabytes
                return await self.client.list_with_status(resource, selector)
            meta_only = kind in _METADATA_ONLY and kind not in self.full_kinds
            by_name = {"metadata.name": name} if name else None
            return await self.client.list(
                resource, selector=selector, namespace=namespace, fields=by_name, metadata_only=meta_only
            )
        return await self._get(resource, keys)

    async def _get(self, resource: ApiResource, keys: Sequence[Key]) -> list[Raw]:
        found = await run_concurrently(self.client.get(resource, key.namespace, key.name) for key in keys)
        return [obj for obj in found if obj is not None]


async def get_objects(dependents: Iterable[Dependent], client: ClusterClient) -> dict[Key, Raw]:
    """Reads each object with its own GET, also if it has another owner. Leaves out the missing ones."""
    resources = await client.resources()
    served = ((resources.find_any_version(*obj.key[:2], obj.version), obj.key) for obj in dependents)
    found = await run_concurrently(client.get(kind, key.namespace, key.name) for kind, key in served if kind)
    return {Key.of(live): live for live in found if live}


async def find_instance(types: Sequence[ManagedType], access: ApiAccess, selector: str = "") -> Key | None:
    """Returns an object of one of these types that matches the label selector, or None if there is none."""
    for resource in access.resources:
        if "list" in resource.verbs and covers_kind(types, resource.group, resource.version, resource.kind):
            found = await access.client.list(resource, selector=selector, metadata_only=True, limit=1)
            if found:
                return Key.of(found[0])
    return None
