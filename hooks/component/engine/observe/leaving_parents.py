"""Finds the deleted objects that ask whether to keep their resource, although their parent is being removed too.

An adopted firewall rule asks only while the object of its group remains. Its operator cannot see that the group follows
in a later wave, or with a Component that waits for this one. The Component can, and answers that the resource is kept.
"""

from collections.abc import Awaitable, Callable, Collection, Mapping
from contextlib import suppress

from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.kube_types.results import RequestFailed
from hooks.common.kube_types.tool_keys import CONFIRMATION_REQUIRED
from hooks.component.engine.read.described import find_switch, referenced_keys
from hooks.component.model.descriptions import Kinds
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.owners import owner_of

Get = Callable[[Key], Awaitable[Raw | None]]


async def find_leaving_with_parent(
    unneeded: Collection[Key], live: Mapping[Key, Raw], kinds: Kinds, cluster: str, get: Get
) -> frozenset[Key]:
    """What cannot be read leaves the question to a person. `cluster` is the ID of the Component's cluster."""
    found = set()
    for key in unneeded:
        if key in live and _asks_whether_to_keep(key, live[key], kinds):
            for parent in referenced_keys(key, live[key], kinds[key[:2]].partOf):
                if parent in unneeded or await _has_deleted_component(parent, cluster, get):
                    found.add(key)
    return frozenset(found)


def _asks_whether_to_keep(key: Key, obj: Raw, kinds: Kinds) -> bool:
    description = kinds[key[:2]]
    if description.data or not is_deleting(obj) or not find_switch(description.orphanedBy, obj):
        return False
    return bool(ready_condition(obj).get("reason") == CONFIRMATION_REQUIRED)


async def _has_deleted_component(key: Key, cluster: str, get: Get) -> bool:
    with suppress(RequestFailed):
        obj = await get(key)
        match owner_of(obj).split("/") if obj else ():
            case [owner_cluster, namespace, name] if owner_cluster == cluster:
                component = await get(Key(*COMPONENT_KIND, namespace, name))
                return component is not None and is_deleting(component)
    return False
