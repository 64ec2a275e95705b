"""Collects the facts for a deletion: first from Kubernetes (`tree`), and then from the cloud.

The owners, with their policies and those of their Namespaces, are always read. The objects that may ask for the
resource, or for that of an owner that is being deleted, are read until an owner has begun to delete its children.

The descendants, their users, the objects that ask for their data, and the cloud resources without an object are read
before the first child is deleted. Databases and keys without an object are read again before the DELETE.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime

from hooks.aruba.engine.observe.deletion.claimants import CandidateCache
from hooks.aruba.engine.observe.deletion.deleted_together import awaited_owner, find_confirmed_data, pausing_object
from hooks.aruba.engine.observe.deletion.dependents import Dependents, has_cascade_started, list_dependents
from hooks.aruba.engine.observe.deletion.facts import DeletionFacts, DeletionState, deletion_requested_at
from hooks.aruba.engine.observe.deletion.holders import Hold, HoldFinder
from hooks.aruba.engine.observe.deletion.leftovers import find_leftovers, find_presets
from hooks.aruba.engine.observe.deletion.tree import ObjectLister, read_tree
from hooks.aruba.engine.observe.deletion.unmanaged import UnmanagedContents, find_unmanaged
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState
from hooks.aruba.engine.observe.other_policies import as_parent, read_policies_of
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.status import History, read_status, recorded_parents
from hooks.aruba.model.annotations import USED_BY
from hooks.aruba.model.ports import CloudPort, Ports
from hooks.common.kube_types.confirmed_data import ConfirmedData, resource_entry
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.reconcile.ports import KubePort


async def observe_deletion(
    ctx: Context, observation: Observation, cache: CandidateCache, ports: Ports
) -> DeletionState:
    """Returns the dependents and the facts. Whatever cannot be read makes the dependents unknown."""
    if ctx.goal not in (Goal.DELETE, Goal.ORPHAN) or ctx.history is History.DELETED:
        return DeletionState()
    state, kube = observation.state, ports.kube
    may_exist = _may_exist(ctx, observation)
    facts = DeletionFacts(ctx.goal is Goal.DELETE and state is not ResourceState.NOT_OURS, False, may_exist)
    if state is ResourceState.GONE and ctx.goal is Goal.DELETE:
        facts = facts._replace(leftovers=await find_leftovers(ctx, ports.cloud, kube))
    if ctx.previous.delete_accepted or (ctx.tenant_violations and ctx.goal is Goal.DELETE and may_exist):
        return DeletionState(facts=facts)
    if ctx.policy_failure is not None:
        return DeletionState(Dependents(failure=ctx.policy_failure))
    is_delayed = ctx.now < deletion_requested_at(ctx) + ctx.settings.deletion_delay
    if may_exist and (is_delayed or (facts.deletes_resource and awaited_owner(ctx))):
        return DeletionState(facts=facts)  # what is read now would have to be read again
    lister = ObjectLister(cache, kube)
    try:
        dependents, facts = await observe_objects(ctx, observation, facts, lister)
    except RequestFailed as error:
        return DeletionState(Dependents(failure=error.failure))
    return DeletionState(dependents, await _read_cloud(ctx, observation, facts, dependents, ports.cloud, lister))


def _may_exist(ctx: Context, observation: Observation) -> bool:
    is_only_record = ctx.kind.invocation and ctx.previous.resource_id  # a renamed object may still need it
    absent = observation.state in (ResourceState.GONE, ResourceState.NOT_OURS) and not is_only_record
    was_created = bool(ctx.previous.resource_id or ctx.attempt.at or observation.live)
    return (was_created and not absent) or ctx.as_object.still_in_effect is not None


async def observe_objects(
    ctx: Context, observation: Observation, facts: DeletionFacts, lister: ObjectLister
) -> tuple[Dependents, DeletionFacts]:
    """Returns the dependents, and adds to the facts what the objects in Kubernetes say."""
    kube, orphans = lister.kube, ctx.policies.deletion == "orphan"
    dependents = await _drop_foreign_children(ctx, await list_dependents(ctx, kube), kube)
    if orphans:  # the way out of every deadlock: users do not stop it
        dependents = Dependents(children=dependents.children)
    is_under_way = has_cascade_started(ctx.previous.raw) and pausing_object(ctx) is None
    cascades = bool(dependents.children) and not is_under_way and not orphans
    remaining = tuple(user for user in dependents.outside_users if _keeps_referring(user, ctx.as_object))
    facts = facts._replace(deletes_children=cascades, remaining_users=remaining)
    return dependents, await read_tree(ctx, observation, facts, dependents, lister)


def _keeps_referring(user: OtherObject, used: OtherObject) -> bool:
    """Whether the user will go on using the object. One whose spec has dropped it only waits for the detachment.

    A copy cannot be detached from its source.
    """
    fields = user.kind.uses(str(used.kind))
    is_named = any(user.leads_to(field.name, used) for field in fields)
    is_copy = any(field.source for field in fields) and bool(user.is_copy_of(used))
    return not user.deleting and (is_named or is_copy)


async def _drop_foreign_children(ctx: Context, found: Dependents, kube: KubePort) -> Dependents:
    """Drops the children in other Namespaces that may neither block this deletion nor be deleted with it.

    The admission policies refuse to delete an object that is protected or has the annotation used-by.
    """
    foreign = [child for child in found.children if not ctx.relatives.may_block(child)]
    policies = await read_policies_of(ctx, foreign, kube)
    undeletable = {obj.uid for obj in foreign if policies[obj].protected or obj.annotation(USED_BY)}
    return found._replace(children=tuple(child for child in found.children if child.uid not in undeletable))


async def _read_cloud(
    ctx: Context,
    observation: Observation,
    facts: DeletionFacts,
    dependents: Dependents,
    cloud: CloudPort,
    lister: ObjectLister,
) -> DeletionFacts:
    """Adds what the cloud shows before the first child is deleted, and again before the resource is deleted."""
    if not facts.deletes_resource:
        return await _read_descendants_in_cloud(ctx, facts, cloud)
    if not facts.may_exist or (dependents.outside_users and not facts.copies):
        return facts
    resource_id = observation.live.id if observation.live is not None else ctx.previous.resource_id
    is_next = observation.live is not None and not dependents.children
    if (facts.deletes_others_first or is_next) and ctx.path and resource_id:
        own = {ctx.as_object: f"{ctx.path}/{resource_id}"}
        facts = facts._replace(holds=await _find_holds(ctx, facts, own, cloud))
    if not facts.deletes_children:
        return facts
    unmanaged = await _find_unmanaged_in_tree(ctx, facts, (), cloud)
    if observation.live and any(found.rows for found in unmanaged):
        presets = await find_presets(ctx, observation.live, _contents_since(ctx), cloud)
        if ids := [*(preset.live.id for preset in presets), *await _ids_awaiting_users(ctx, lister)]:
            unmanaged = await _find_unmanaged_in_tree(ctx, facts, ids, cloud)
    return facts._replace(unmanaged=unmanaged)


async def _ids_awaiting_users(ctx: Context, lister: ObjectLister) -> list[str]:
    """Returns the resources of the Namespace whose deletion waits only for their users, which may wait for this object.

    An object whose reference to its owner is broken does not count as a child, but its resource is still inside.
    """
    # If they cannot be listed, they count as somebody else's.
    listed = await if_readable(lister.list_all(ctx.catalog.children(ctx.kind))) or []
    others = (other for other in listed if other.namespace == ctx.parent.metadata.namespace)
    return [other.id for other in others if other.id and other.deleting and other.reason == "InUse"]


async def _read_descendants_in_cloud(ctx: Context, facts: DeletionFacts, cloud: CloudPort) -> DeletionFacts:
    """Adds the contents of the resources that are deleted although this one is kept, as in an adopted project."""
    lost = {descendant.object.uid: descendant.object for descendant in facts.descendants if descendant.loses_resource}
    if not (lost and ctx.path) or ctx.tenant_violations:
        return facts
    unmanaged = await _find_unmanaged_in_tree(ctx, facts, (), cloud)
    uris = {other: uri for other in lost.values() if other.kind.held_by and (uri := _recorded_uri(other))}
    holds = () if ctx.as_object.allows_deletion else await _find_holds(ctx, facts, uris, cloud)
    return facts._replace(holds=holds, unmanaged=tuple(found for found in unmanaged if found.container.uid in lost))


def _recorded_uri(other: OtherObject) -> str:
    """Returns an empty string if the status lacks an ID. The object's own deletion then looks for its copies."""
    parents = recorded_parents(other.kind, read_status(as_parent(other)))
    return f"{other.kind.collection.at(parents)}/{other.id}" if parents and other.id else ""


async def _find_holds(
    ctx: Context, facts: DeletionFacts, uris: Mapping[OtherObject, str], cloud: CloudPort
) -> tuple[Hold, ...]:
    """Finds the copies of these resources that no deletion of an object would remove.

    If nothing else is deleted first, the DELETE itself looks for the copies that make the cloud refuse it.
    """
    since = max(deletion_requested_at(ctx), ctx.now - MaxAge.TO_CONFIRM)
    described = (*facts.copies, *facts.descendants)
    kept = {item.object.uid for item in described if item.keeps_resource}
    others = (other for item in described for other in (item.object, *item.outside_users) if other.uid not in kept)
    finder = HoldFinder(ctx, since, cloud, others)
    holds = [
        await finder.find(target, holder, uri)
        for target, uri in uris.items()
        for holder in target.kind.held_by
        if (not _accepts_risk(ctx, target, holder.collection) if holder.risk else facts.deletes_others_first)
    ]
    limit = find_confirmed_data(ctx)
    return tuple(_without_confirmed(hold, limit) for hold in holds) if limit else tuple(holds)


def _without_confirmed(hold: Hold, limit: ConfirmedData) -> Hold:
    """Leaves out the kept backups whose possible loss a person has accepted with the confirmation."""
    if not hold.holder.risk:
        return hold
    return hold._replace(rows=tuple(row for row in hold.rows if resource_entry(row.id) not in limit.entries))


async def _find_unmanaged_in_tree(
    ctx: Context, facts: DeletionFacts, leaving_ids: Sequence[str], cloud: CloudPort
) -> tuple[UnmanagedContents, ...]:
    tree = [ctx.as_object, *(descendant.object for descendant in facts.descendants)]
    users = (*facts.outside_users, *(user for descendant in facts.descendants for user in descendant.outside_users))
    user_ids = (user.id for user in users)  # the guards ask their objects whether they really leave
    leaving = {resource_id.lower() for resource_id in (*user_ids, *leaving_ids)}
    return await find_unmanaged(ctx, tree, _contents_since(ctx), cloud, leaving)


def _contents_since(ctx: Context) -> datetime:
    return max(deletion_requested_at(ctx), ctx.now - MaxAge.OF_HOLDERS_AFTER_REFUSAL)


def _accepts_risk(ctx: Context, target: OtherObject, collection: str) -> bool:
    """Whether `allow-delete` is set on the target, or on a deleted owner that the same copies would hold."""
    owners = (owner.object for owner in ctx.ancestors if owner.verified and owner.object.deleting)
    held = (other for other in (target, *owners) if any(h.collection == collection for h in other.kind.held_by))
    return any(other.allows_deletion for other in held)
