"""Decides whether a deletion may start: who depends on the object, and which policies forbid it (protocol §9)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from hooks.aruba.engine.observe.copy_guard import why_sources_stay
from hooks.aruba.engine.observe.dependents import Dependents, list_dependents, shown_dependents
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.others import OtherObject, other_object
from hooks.aruba.engine.read.policies import Policies, keeps_resource, namespace_annotations, read_policies
from hooks.aruba.engine.read.status import ADOPTED, History, origin_of, read_status
from hooks.aruba.model.annotations import DELETE_POLICY, OWNER_LABEL, PROTECTION, REQUESTED, USED_BY, create_attempt
from hooks.aruba.model.by_name import unstamped
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.ports import Ports
from hooks.contract.requests import Parent, Related
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import NAMED
from hooks.runtime.ports import KubePort
from hooks.runtime.requeue import MAX_WAIT

UNPROTECT = f"remove {PROTECTION} from it, its Namespace or the settings"
OWNERS_PER_LIST = 40
"""How many owners one label selector names, since it is part of a URL."""


async def find_dependents(ctx: Context, observation: Observation, ports: Ports, deadline: Deadline) -> Dependents:
    """Returns what must be deleted first, and what forbids the deletion; nothing once the cloud accepted a DELETE."""
    deletes, kube = ctx.goal is Goal.DELETE and observation.state is not ResourceState.NOT_OURS, ports.kube
    if ctx.tenant_violations and ctx.goal is Goal.DELETE and observation.state is not ResourceState.GONE:
        return Dependents(blockers=tuple(violation.text for violation in ctx.tenant_violations))
    ending = ctx.goal in (Goal.DELETE, Goal.ORPHAN) and ctx.history is not History.DELETED
    if not ending or ctx.previous.delete_accepted:
        return Dependents()
    if ctx.goal_failure is not None:
        return Dependents(failure=ctx.goal_failure)
    found = await list_dependents(ctx, kube, deadline)
    found = await _without_protected_guests(ctx, found, kube, deadline)
    if found.failure is not None:
        return found
    if ctx.policies.deletion == "orphan":  # the way out of every deadlock: neither users nor protections stop it
        return Dependents(children=found.children)
    started = _started(ctx)
    if ctx.policies.protected and (deletes or (found.children and not started)):
        return Dependents(blockers=(f"this object is protected: {UNPROTECT}",))
    if started or not found.children:
        return found
    blockers = await _subtree_blockers(ctx, found.children, deletes, ports, deadline)
    return found._replace(failure=blockers) if isinstance(blockers, KubeFailure) else found._replace(blockers=blockers)


def _started(ctx: Context) -> bool:
    """Whether the deletion of the children was already requested."""
    return bool(ctx.previous.condition("Ready").get("reason") == "ChildrenExist")


def just_deleted(ctx: Context) -> bool:
    """Whether a deletion that only waits may leave it to a later pass to notice that the CRD is being deleted too."""
    began = ctx.parent.metadata.deletionTimestamp or ctx.now
    return (ctx.now - began).total_seconds() < MAX_WAIT


def awaited_dependents(ctx: Context, related: Related) -> Dependents | None:
    """Returns the dependents in the hook call if the deletion can only wait for them, so that it needs no live read.

    Each change of a dependent starts another pass. After the timeout the hook call is no longer trusted.
    """
    unusual = (
        ctx.goal_failure or ctx.policies.protected or ctx.tenant_violations or ctx.overdue or ctx.reconcile_requested
    )
    if ctx.goal is not Goal.DELETE or ctx.previous.deletion_sent or unusual:
        return None
    shown = shown_dependents(ctx, related)
    under_way = shown.children and _started(ctx) and not shown.next_children()
    return shown if shown.outside_users or under_way else None


async def _without_protected_guests(ctx: Context, found: Dependents, kube: KubePort, deadline: Deadline) -> Dependents:
    """Leaves out the children that may neither hold this deletion nor be deleted with it.

    The admission policies refuse to delete an object that is protected or has the annotation used-by.
    """
    guests = [child for child in found.children if not ctx.relatives.holds(child)]
    namespaces = await namespaces_of(guests, kube, deadline)
    if isinstance(namespaces, KubeFailure):
        return Dependents(failure=namespaces)
    staying = {one.uid for one in guests if policies_of(ctx, one, namespaces).protected or one.annotation(USED_BY)}
    return found._replace(children=tuple(child for child in found.children if child.uid not in staying))


async def _subtree_blockers(
    ctx: Context, children: Sequence[OtherObject], deletes: bool, ports: Ports, deadline: Deadline
) -> tuple[str, ...] | KubeFailure:
    """Reads the whole subtree before its first object is deleted, and says which of its objects forbid it.

    An object whose resource must stay forbids it only if the parent's resource is deleted too.
    """
    found: list[OtherObject] = []
    level = list(filter(ctx.relatives.holds, children))
    while level:
        found += level
        below = await _children_of(ctx, level, ports.kube, deadline)
        if isinstance(below, KubeFailure):
            return below
        level = below
    namespaces = await namespaces_of(found, ports.kube, deadline)
    if isinstance(namespaces, KubeFailure):
        return namespaces
    blockers = [text for other in found if (text := _blocks(ctx, other, namespaces, deletes))]
    return tuple(blockers[:NAMED]) or await why_sources_stay(ctx, found, ports.cloud, deadline)


async def _children_of(
    ctx: Context, level: list[OtherObject], kube: KubePort, deadline: Deadline
) -> list[OtherObject] | KubeFailure:
    """Lists the children of these objects that may hold their deletion."""
    below: list[OtherObject] = []
    for kind in {other.kind.names.kind: other.kind for other in level}.values():
        owners = {other.uid: other for other in level if other.kind is kind}
        for child in ctx.catalog.children(kind):
            for start in range(0, len(owners), OWNERS_PER_LIST):
                some = list(owners.values())[start : start + OWNERS_PER_LIST]
                selector = f"{OWNER_LABEL}{kind.names.singular} in ({','.join(owner.uid for owner in some)})"
                listed = await kube.list_objects(child.names.plural, selector, deadline)
                if isinstance(listed, KubeFailure):
                    return listed
                found = [other_object(child, raw) for raw in listed]
                families = [ctx.relatives.of(owner) for owner in some]
                below += [o for o in found if any(family.is_child(o) and family.holds(o) for family in families)]
    return below


async def namespaces_of(
    found: list[OtherObject], kube: KubePort, deadline: Deadline
) -> dict[str, Mapping[str, str]] | KubeFailure:
    """Returns the annotations of the Namespaces that these objects are in."""
    annotations: dict[str, Mapping[str, str]] = {}
    for name in sorted({other.namespace for other in found}):
        raw = await kube.get_namespace(name, deadline)
        if isinstance(raw, KubeFailure):
            return raw
        annotations[name] = namespace_annotations(raw)
    return annotations


def policies_of(ctx: Context, other: OtherObject, namespaces: Mapping[str, Mapping[str, str]]) -> Policies:
    """Returns the policies in force for another object."""
    meta = _as_parent(other).metadata
    return read_policies(meta, namespaces.get(other.namespace, {}), ctx.settings.default_policies)


def _as_parent(other: OtherObject) -> Parent:
    named = {"apiVersion": API_VERSION, "kind": other.kind.names.kind}  # objects in a list may lack both
    return Parent.model_validate((other.raw or {}) | named)


def was_found(other: OtherObject) -> bool:
    """Whether it was adopted after its own request, whose answer was lost. Its resource goes with its owner's."""
    attempt = create_attempt(_as_parent(other).metadata)
    requested = attempt.at is not None and not attempt.refused and other.recorded(REQUESTED) == unstamped(other.id)
    return bool(other.kind.collection.by_name) and requested and other.status.get("origin") == ADOPTED


def _blocks(ctx: Context, other: OtherObject, namespaces: Mapping[str, Mapping[str, str]], deletes: bool) -> str:
    """Says why this object forbids the deletion of the subtree; an empty string if it does not."""
    policies = policies_of(ctx, other, namespaces)
    if policies.protected:
        return f"{other} is protected{policies.fault_of(PROTECTION)}: {UNPROTECT}"
    parent = _as_parent(other)
    previous, attempt = read_status(parent), create_attempt(parent.metadata)
    if other.deleting or not (previous.resource_id or attempt.at):
        return ""
    kept = keeps_resource(policies, origin_of(previous, parent.metadata, attempt, other.kind.names.singular))
    kept = kept and (policies.deletion == "orphan" or not was_found(other))
    if not kept and other.kind.source is not None and other.namespace != ctx.parent.metadata.namespace:
        return f"{other} is a copy in another Namespace: delete it first, if you no longer need its data"
    if not (deletes and kept):
        return ""
    why = f"{DELETE_POLICY} is orphan" if policies.deletion == "orphan" else "it was adopted"
    why += policies.fault_of(DELETE_POLICY)
    return f"the resource of {other} must stay, because {why}: set {DELETE_POLICY}: delete on it to delete it too"
