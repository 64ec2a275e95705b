"""Finds out whether the deletion of a Namespace or of a definition would take along something that must stay."""

from __future__ import annotations

from typing import NamedTuple

from hooks.component.engine.observe.live import find_instance
from hooks.component.engine.observe.ownership import OwnerId, has_owner, owner_name, owner_of
from hooks.component.engine.observe.requests import all_of
from hooks.component.engine.read.annotations import own_delete_policy
from hooks.component.model.kinds import CRD, WITH_DATA
from hooks.component.model.names import DELETE_POLICY, HOOK_RUN, OWNER_ID
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Item, Key
from hooks.kube.objects import Objects
from hooks.meta.conditions import by_type
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resource, Resources

_DERIVED = frozenset({"Event", "Endpoints"})
"""Kubernetes makes their objects from others, and Endpoints get the labels of their Service."""
_WAY_OUT = f"To leave it behind instead, give it the annotation {DELETE_POLICY}=orphan"


class Blocked(NamedTuple):
    """The step was not made; `text` says what must happen first."""

    text: str


class Kept(NamedTuple):
    """The object stays for good; `text` says why."""

    text: str


async def check_namespace(
    key: Key, owner: OwnerId, objects: Objects, deadline: Deadline
) -> Kept | Blocked | KubeFailure | None:
    """Reads the metadata of all objects in the Namespace. None means that it can go."""

    def unknown(why: str) -> Blocked:
        return Blocked(f"{key} is kept while the operator cannot check what is in it: {why.rstrip('.')}. {_WAY_OUT}")

    resources = await objects.resources(deadline, fresh=True)
    if isinstance(resources, KubeFailure):
        return resources if resources.throttled else unknown(resources.text)
    if resources.unavailable:
        return unknown(f"the API server cannot say now what it serves in {min(resources.unavailable)}")

    async def inside(resource: Resource) -> list[Raw] | KubeFailure:
        return await objects.list(resource, deadline, namespace=key.name, metadata_only=True)

    # A kind that cannot be deleted is only a view of something else, such as metrics.
    kinds = (one for one in resources if one.namespaced and {"list", "delete"} <= one.verbs)
    lists = await all_of(inside(one) for one in kinds if one.kind not in _DERIVED)
    if isinstance(lists, KubeFailure):
        return lists if lists.throttled else unknown(lists.text)
    for live in (live for some in lists for live in some):
        if why := _must_stay(live, owner):
            return Kept(f"{key} stays, because {Key.of(live)} is in it, which {why}")
    return None


def _must_stay(live: Raw, owner: OwnerId) -> str:
    """The Component's unneeded objects are gone by now, so one with its label was kept at some time."""
    meta = live["metadata"]
    # Controllers copy labels and annotations to their objects, which then go with their owner.
    if meta.get("deletionTimestamp") or any(one.get("controller") for one in meta.get("ownerReferences") or ()):
        return ""
    if Key.of(live)[:2] == (COMPONENT.group, COMPONENT.kind):
        return "" if owner.text.endswith(f"/{meta['namespace']}/{meta['name']}") else "has objects of its own"
    if has_owner(live) and owner_of(live) != owner.text:
        return f"belongs to {owner_name(live, owner)}"
    marks = meta.get("annotations") or {}
    marked = OWNER_ID in marks and (HOOK_RUN not in marks or Key.of(live)[:2] in WITH_DATA)  # a hook leaves its Job
    return "is kept" if marked or own_delete_policy(live) not in (None, DeletePolicy.DELETE) else ""


async def check_definition(
    item: Item, live: Raw, resources: Resources, objects: Objects, deadline: Deadline
) -> Blocked | KubeFailure | None:
    """None means that no object has a kind that this definition or APIService defines."""
    if item.key[:2] == CRD and _may_have_objects(live):
        (managed,) = item.managedTypes
        if resources.find(managed.group, managed.kind) is None:
            text = "is kept while the API server does not serve its kind, because there may be objects of it"
            return Blocked(f"{item.key} {text}: serve a version. {_WAY_OUT}")
    left = await find_instance(item.managedTypes, resources, objects, deadline)
    if isinstance(left, Key):
        text = f"is kept while {left} exists, which would be deleted with it"
        return Blocked(f"{item.key} {text}: delete that object, if you do not need its data. {_WAY_OUT}")
    return left


def _may_have_objects(definition: Raw) -> bool:
    """One that was never established has none. Of one that is being deleted, Kubernetes removes them anyway."""
    established = by_type((definition.get("status") or {}).get("conditions")).get("Established", {})
    return established.get("status") == "True" and not definition["metadata"].get("deletionTimestamp")
