"""Reads which dependents exist, with few requests: one list per kind, by the owner label."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from hooks.component.engine.dependent import Dependent
from hooks.component.engine.order import manages
from hooks.component.engine.ownership import OwnerId
from hooks.component.engine.requests import all_of
from hooks.component.model.names import OWNER_ID
from hooks.component.model.status import Item, Key, ManagedType, Phase
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resource, Resources

MANY = 100
"""So many objects in one Namespace are read with one list."""
_RBAC = "rbac.authorization.k8s.io"
_METADATA_ONLY = frozenset(
    {
        *(("", kind) for kind in ("ConfigMap", "Secret", "ServiceAccount")),
        *((_RBAC, kind) for kind in ("Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding")),
        ("networking.k8s.io", "NetworkPolicy"),
        ("scheduling.k8s.io", "PriorityClass"),
    }
)
"""Kinds without a status. Their content can be large, and no decision needs it."""


async def observe(
    inventory: Sequence[Item],
    dependents: Mapping[Key, Dependent],
    owner: OwnerId,
    resources: Resources,
    objects: Objects,
    deadline: Deadline,
) -> dict[Key, Raw] | KubeFailure:
    """Returns the live objects of the inventory, and those that new dependents would replace."""
    versions = {(item.group, item.kind): item.version for item in inventory}
    versions |= {(key.group, key.kind): one.version for key, one in dependents.items()}
    served: dict[tuple[str, str], Resource] = {}
    for (group, kind), version in versions.items():
        resource = resources.find(group, kind, version) or resources.find(group, kind)
        if resource is not None:
            served[group, kind] = resource
    recorded = {(item.group, item.kind) for item in inventory} & served.keys()
    lists = await all_of(_list(served[kind], owner, objects, deadline) for kind in recorded)
    if isinstance(lists, KubeFailure):
        return lists
    live = {Key.of(found): found for each in lists for found in each or ()}
    missing = [key for key in _read_singly(inventory, dependents) if key not in live and (key[:2]) in served]
    singles = await _by_name(missing, served, objects, deadline)
    if isinstance(singles, KubeFailure):
        return singles
    live |= singles
    ended = [one for item in inventory if _ended(item, live.get(item.key)) for one in item.managedTypes]
    for (group, kind), version in versions.items():
        if group in resources.unavailable and (group, kind) not in served and not manages(ended, group, version, kind):
            return KubeFailure(f"the API server cannot say now whether it serves {kind} in {group}")
    return live


def _ended(item: Item, live: Raw | None) -> bool:
    """Says whether the object was deleted. The server of an APIService can be gone by then, with all its objects."""
    return item.since is not None and (live is None or bool(live["metadata"].get("deletionTimestamp")))


def _read_singly(inventory: Sequence[Item], dependents: Mapping[Key, Dependent]) -> Iterable[Key]:
    """Yields the objects whose absence from the lists proves nothing: new ones, and those that lost their label.

    An unneeded object without our label always stays, but a definition can still have our finalizer. An
    object that the operator has not written yet is not read again: its creation fails if it exists.
    """
    yield from (item.key for item in inventory if item.managedTypes and item.key not in dependents)
    recorded = {item.key: item for item in inventory if item.since is None}
    for key in dependents:
        if key not in recorded or recorded[key].phase not in (Phase.SCHEDULED_FOR_APPLICATION, Phase.COMPLETED):
            yield key


async def _by_name(
    keys: Sequence[Key], served: Mapping[tuple[str, str], Resource], objects: Objects, deadline: Deadline
) -> dict[Key, Raw] | KubeFailure:
    """Reads these objects. Where there are many in one Namespace, it reads the whole Namespace instead."""
    places = Counter(key[:3] for key in keys)
    crowded = [place for place, count in places.items() if count > MANY]
    lists = await all_of(
        objects.list(served[group, kind], deadline, namespace=namespace, metadata_only=(group, kind) in _METADATA_ONLY)
        for group, kind, namespace in crowded
    )
    if isinstance(lists, KubeFailure):
        return lists
    nearby = {Key.of(found): found for each in lists for found in each}
    others = [key for key in keys if key[:3] not in crowded]
    singles = await all_of(objects.get(served[key[:2]], key.namespace, key.name, deadline) for key in others)
    if isinstance(singles, KubeFailure):
        return singles
    found = {key: each for key, each in zip(others, singles, strict=True) if each is not None}
    return found | {key: nearby[key] for key in keys if key in nearby}


async def _list(
    resource: Resource, owner: OwnerId, objects: Objects, deadline: Deadline
) -> list[Raw] | KubeFailure | None:
    metadata_only = (resource.group, resource.kind) in _METADATA_ONLY
    selector = f"{OWNER_ID}={owner.label}"
    return await objects.list(resource, deadline, selector=selector, metadata_only=metadata_only)


async def find_instance(
    types: Sequence[ManagedType], resources: Resources, objects: Objects, deadline: Deadline, selector: str = ""
) -> Key | KubeFailure | None:
    """Returns an object of one of these types that matches the label selector, or None if there is none."""
    for resource in resources:
        if "list" in resource.verbs and manages(types, resource.group, resource.version, resource.kind):
            found = await objects.list(resource, deadline, selector=selector, metadata_only=True, most=1)
            if isinstance(found, KubeFailure):
                return found
            if found:
                return Key.of(found[0])
    return None
