"""Reads the objects outside the inventory that are parts or users of the objects that a plan may delete."""

from collections.abc import Collection, Iterable, Mapping

from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.observe.concurrency import gather_or_fail
from hooks.component.engine.observe.ownership import OwnerId, has_owner, is_foreign, owner_of
from hooks.component.engine.observe.relations import Relations, Relatives
from hooks.component.engine.read.workloads import value_at, values_at
from hooks.component.model.descriptions import GroupKind, Kinds, target_kind
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.resources import COMPONENT, NAMESPACES
from hooks.component.model.status import Key, State
from hooks.kube.dynamic import DynamicClient

_DELETING_POLICIES = (DeletePolicy.DELETE, DeletePolicy.ORPHAN_ON_APPLY)


async def read_relatives(
    candidates: Mapping[Key, Raw], kinds: Kinds, resources: ApiResources, client: DynamicClient, deadline: Deadline
) -> Relatives | KubeFailure:
    """Lists the related kinds in all Namespaces, or without that permission in those of the `candidates`."""
    components = {key: obj for key, obj in candidates.items() if key[:2] == COMPONENT_KIND}
    members = await _read_members(components, kinds, client, deadline)
    if isinstance(members, KubeFailure):
        return members
    keys = [key for key in (*candidates, *members) if key[:2] in kinds.related]
    wanted = _kinds_to_list({key[:2] for key in keys}, kinds) | ({key[:2] for key in members} & kinds.related)
    namespaces, unread = sorted({key.namespace for key in keys} - {""}), set()

    async def list_kind(kind: GroupKind) -> list[Raw] | KubeFailure:
        resource = resources.find(*kind)
        found = await client.list(resource, deadline, summary=_without_bulk) if resource else []
        if resource is None or not isinstance(found, KubeFailure) or not found.permanent:
            return found
        lists = await gather_or_fail(client.list(resource, deadline, namespace=name) for name in namespaces)
        if not isinstance(lists, KubeFailure):
            return [obj for listing in lists for obj in listing]
        unread.add(kind)
        return [] if lists.permanent else lists

    async def get_namespace(name: str) -> list[Raw] | KubeFailure:
        found = await client.as_itself().get(NAMESPACES, "", name, deadline)
        if isinstance(found, KubeFailure):
            return [] if found.permanent else found
        return [found] if found else []

    if down := sorted({group for group, _ in wanted} & resources.unavailable):
        return KubeFailure(f"API discovery is currently unavailable for {down[0]}")
    lists = await gather_or_fail([*map(list_kind, sorted(wanted)), *map(get_namespace, namespaces)])
    if isinstance(lists, KubeFailure):
        return lists
    return Relatives({Key.of(obj): obj for listing in lists for obj in listing}, members, frozenset(unread))


async def add_peers(
    relatives: Relatives,
    candidates: Mapping[Key, Raw],
    owner: OwnerId,
    kinds: Kinds,
    resources: ApiResources,
    client: DynamicClient,
    deadline: Deadline,
) -> Relatives | KubeFailure:
    """Adds the objects of the Components that are being deleted too, and would delete a user of the `candidates`."""
    access = resources, client, deadline
    objects = {**relatives.objects, **candidates}
    relations = Relations(objects, (), kinds)
    users = [key for key in relatives.objects if key not in candidates and relations.needed_by(key) & candidates.keys()]
    unowned = (key for key in users if not has_owner(objects[key]))
    parents = await _read_all({key for user in unowned for key in relations.parents[user]} - candidates.keys(), *access)
    if isinstance(parents, KubeFailure):
        return parents
    owners = (
        owner_of(obj).split("/") for obj in (*map(objects.__getitem__, users), *parents) if is_foreign(obj, owner)
    )
    names = {Key(*COMPONENT_KIND, *parts[1:]) for parts in owners if len(parts) == 3 and parts[0] == owner.cluster}
    components = await _read_all(names, *access)
    if isinstance(components, KubeFailure):
        return components
    peers = {Key.of(obj): obj for obj in components if value_at(obj, "status", "state") == State.DELETING}
    if not peers:
        return relatives
    more = await read_relatives({**candidates, **peers}, kinds, *access)
    if isinstance(more, KubeFailure):
        return more
    return more._replace(members=relatives.members, peers=frozenset(more.members.keys() - relatives.members.keys()))


async def _read_all(
    keys: Iterable[Key], resources: ApiResources, client: DynamicClient, deadline: Deadline
) -> list[Raw] | KubeFailure:
    """Leaves out the objects that do not exist, or that the Component may not read."""

    async def read(key: Key) -> Raw | KubeFailure | None:
        resource = resources.find(*key[:2])
        found = resource and await client.get(resource, key.namespace, key.name, deadline)
        return None if isinstance(found, KubeFailure) and found.permanent else found

    found = await gather_or_fail(map(read, sorted(keys)))
    return found if isinstance(found, KubeFailure) else [obj for obj in found if obj]


def _kinds_to_list(deleted: Collection[GroupKind], kinds: Kinds) -> set[GroupKind]:
    """Returns the kinds of the parts at any depth, of the users of all these, and of the parents of `content`."""
    parts: set[GroupKind] = set()
    while more := _referring({*deleted, *parts}, kinds, "partOf") - parts:
        parts |= more
    parents = {target_kind(kind, parent) for kind in deleted for parent in kinds[kind].partOf if parent.content}
    return parts | parents | _referring({*deleted, *parts}, kinds, "uses")


def _referring(targets: Collection[GroupKind], kinds: Kinds, relation: str) -> set[GroupKind]:
    return {kind for kind in kinds if any(target_kind(kind, ref) in targets for ref in getattr(kinds[kind], relation))}


async def _read_members(
    components: Mapping[Key, Raw], kinds: Kinds, client: DynamicClient, deadline: Deadline
) -> dict[Key, Key] | KubeFailure:
    """Follows the inventories of child Components downwards. One that cannot be read checks its objects itself."""
    members: dict[Key, Key] = {}
    pending = list(components.items())
    while pending:
        component, obj = pending.pop()
        for key in _deleted_with(obj):
            if key in members or not (key[:2] == COMPONENT_KIND or key[:2] in kinds.related):
                continue
            members[key] = component
            child = (
                await client.get(COMPONENT, key.namespace, key.name, deadline) if key[:2] == COMPONENT_KIND else None
            )
            if isinstance(child, KubeFailure) and not child.permanent:
                return child
            if isinstance(child, dict):
                pending.append((key, child))
    return members


def _deleted_with(component: Raw) -> Iterable[Key]:
    if value_at(component, "spec", "kubeConfig") or value_at(component, "spec", "deletePolicy") == DeletePolicy.ORPHAN:
        return ()
    items = values_at(component, "status", "inventory", "*")
    deleted = (item for item in items if item.get("deletePolicy") in _DELETING_POLICIES)
    return (Key(*(item.get(name, "") for name in Key._fields)) for item in deleted)


def _without_bulk(obj: Raw) -> Raw:
    meta, status = obj["metadata"], obj.get("status")
    slim = {**obj, "metadata": {name: value for name, value in meta.items() if name != "managedFields"}}
    return slim | {"status": {**status, "conditions": None}} if isinstance(status, dict) else slim
