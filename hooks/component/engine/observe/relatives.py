"""Reads the objects outside the inventory that are parts or users of the objects that a plan may delete.

The operator reads them in its own name, because the safety of data must not depend on what a ServiceAccount can see.
"""

from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from typing import TypeVar

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, RequestRefused
from hooks.component.engine.observe.access import ApiAccess, if_permitted
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.engine.observe.ownership import other_owner
from hooks.component.engine.observe.relations import Relations, Relatives
from hooks.component.engine.read.described import content_parents
from hooks.component.model.descriptions import GroupKind, Kinds, target_kind
from hooks.component.model.keys import record_key
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.owners import OwnerId, has_owner, owner_of
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.resources import COMPONENT, NAMESPACES
from hooks.component.model.status import State
from hooks.component.model.workloads import values_at
from hooks.kube.interface import ClusterClient

T = TypeVar("T")
_DELETING_POLICIES = (DeletePolicy.DELETE, DeletePolicy.ORPHAN_ON_APPLY)


async def read_relatives(candidates: Mapping[Key, Raw], kinds: Kinds, access: ApiAccess) -> Relatives:
    """Reads the related kinds, the Namespaces with their settings, and the inventories of child Components."""
    components = {key: obj for key, obj in candidates.items() if key[:2] == COMPONENT_KIND}
    records = await _read_members(components, kinds, access.client)
    recorded = dict(records)
    keys = [key for key in (*candidates, *recorded) if key[:2] in kinds.related]
    deleted = {key[:2] for key in keys}
    wanted = kinds.dependents_of(deleted) | ({key[:2] for key in recorded} & kinds.related)
    wanted |= {target_kind(kind, parent) for kind in deleted for parent in kinds[kind].partOf if parent.content}
    keys += (parent for key, obj in candidates.items() for parent in content_parents(key, obj, kinds))
    namespaces = sorted({key.namespace for key in keys} - {""})

    async def get_namespace(name: str) -> Raw | None:
        return await if_permitted(access.client.as_itself().get(NAMESPACES, "", name))

    listed = await list_kinds(wanted, namespaces, access)
    found = await run_concurrently(map(get_namespace, namespaces))
    objects = {**listed.objects, **{Key.of(obj): obj for obj in found if obj}}
    members = {key: child for key, child in records if not _has_left(objects.get(key), child)}
    return listed._replace(objects=objects, members=members)


def _has_left(obj: Raw | None, child: Key) -> bool:
    """Says whether another Component has taken the object. A child that cannot render its source keeps the record."""
    parts = owner_of(obj).split("/") if obj else []
    return len(parts) == 3 and parts[1:] != [child.namespace, child.name]


async def list_kinds(wanted: Collection[GroupKind], namespaces: Sequence[str], access: ApiAccess) -> Relatives:
    """Lists the kinds in all Namespaces, or without that permission in as many of the `namespaces` as possible."""
    unread: dict[GroupKind, frozenset[str]] = {}

    async def list_in(resource: ApiResource, namespace: str) -> list[Raw] | None:
        return await _try_identities(
            access.client, lambda reader: reader.list(resource, namespace=namespace, summary=_without_bulk)
        )

    async def list_kind(kind: GroupKind) -> list[Raw]:
        if (resource := access.resources.find(*kind)) is None:
            return []
        if (found := await list_in(resource, "")) is not None:
            return found
        lists = await run_concurrently(list_in(resource, name) for name in namespaces)
        unread[kind] = frozenset(name for name, listing in zip(namespaces, lists, strict=True) if listing is not None)
        return [obj for listing in lists for obj in listing or ()]

    if down := sorted({group for group, _ in wanted} & access.resources.unavailable):
        raise RequestFailed(KubeFailure(f"API discovery is currently unavailable for {down[0]}"))
    lists = await run_concurrently(map(list_kind, sorted(wanted)))
    objects = {Key.of(obj): obj for listing in lists for obj in listing}
    return Relatives(objects, unread=unread, is_preview=access.client.is_preview)


async def _try_identities(client: ClusterClient, read: Callable[[ClusterClient], Awaitable[T]]) -> T | None:
    """Reads as the operator. A restricted operator may have fewer permissions than the Component's ServiceAccount.

    Returns None if both are refused.
    """
    own = client.as_itself()
    for reader in (own,) if own.transport is client.transport else (own, client):
        with suppress(RequestRefused):
            return await read(reader)
    return None


async def add_peers(
    relatives: Relatives, candidates: Mapping[Key, Raw], owner: OwnerId, kinds: Kinds, access: ApiAccess
) -> Relatives:
    """Adds the objects of the Components that are being deleted too, and would delete a user of the `candidates`."""
    objects = {**relatives.objects, **candidates}
    relations = Relations(objects, (), kinds)
    users = [key for key in relatives.objects if key not in candidates and relations.needed_by(key) & candidates.keys()]
    unowned = (key for key in users if not has_owner(objects[key]))
    parents = await _read_all({key for user in unowned for key in relations.parents[user]} - candidates.keys(), access)
    owners = (other_owner(obj, owner) for obj in (*map(objects.__getitem__, users), *parents))
    components = await _read_all(set(filter(None, owners)), access)
    peers = {Key.of(obj): obj for obj in components if dig(obj, "status", "state") == State.DELETING}
    if not peers:
        return relatives
    more = await read_relatives({**candidates, **peers}, kinds, access)
    return more._replace(members=relatives.members, peers=frozenset(more.members.keys() - relatives.members.keys()))


async def _read_all(keys: Iterable[Key], access: ApiAccess) -> list[Raw]:
    served = ((access.resources.find(*key[:2]), key) for key in sorted(keys))
    found = await run_concurrently(_get(resource, key, access.client) for resource, key in served if resource)
    return [obj for obj in found if obj]


async def _get(resource: ApiResource, key: Key, client: ClusterClient) -> Raw | None:
    """Returns None if the object does not exist, or may not be read."""
    return await _try_identities(client, lambda reader: reader.get(resource, key.namespace, key.name))


async def _read_members(components: Mapping[Key, Raw], kinds: Kinds, client: ClusterClient) -> list[tuple[Key, Key]]:
    """Follows the inventories of child Components downwards. One that cannot be read checks its objects itself.

    Returns each object with the child that records it. After a move, two children may record the same object.
    """
    members: list[tuple[Key, Key]] = []
    visited: set[Key] = set()
    pending = list(components.items())
    while pending:
        component, obj = pending.pop()
        for key in _deleted_with(obj):
            if key in visited or not (key[:2] == COMPONENT_KIND or key[:2] in kinds.related):
                continue
            child = await _get(COMPONENT, key, client) if key[:2] == COMPONENT_KIND else None
            if _has_left(child, component):
                continue
            members.append((key, component))
            if child is not None:
                visited.add(key)
                pending.append((key, child))
    return members


def _deleted_with(component: Raw) -> Iterable[Key]:
    if dig(component, "spec", "kubeConfig") or dig(component, "spec", "deletePolicy") == DeletePolicy.ORPHAN:
        return ()
    items = values_at(component, "status", "inventory", "*")
    return (record_key(item) for item in items if item.get("deletePolicy") in _DELETING_POLICIES)


def _without_bulk(obj: Raw) -> Raw:
    meta, status = obj["metadata"], obj.get("status")
    slim = {**obj, "metadata": {name: value for name, value in meta.items() if name != "managedFields"}}
    return slim | {"status": {**status, "conditions": None}} if isinstance(status, dict) else slim
