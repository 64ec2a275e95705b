"""Reads the input of `decide.deletion_guards`: the whole tree of objects, live (protocol §9.4)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import partial
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.engine.observe.claimants import CandidateCache, ClaimCandidates, ResourceClaim, find_claims
from hooks.aruba.engine.observe.deleted_together import (
    AwaitedSource,
    UserFate,
    UserForecast,
    awaited_owner,
    is_in_cascade,
)
from hooks.aruba.engine.observe.dependents import (
    Dependents,
    has_cascade_started,
    list_dependents,
    list_descendants,
    list_users,
)
from hooks.aruba.engine.observe.holders import Hold, find_hold
from hooks.aruba.engine.observe.leftovers import Leftovers, find_leftovers, find_presets
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState
from hooks.aruba.engine.observe.other_policies import as_parent, policies_of, read_namespace_annotations, was_recovered
from hooks.aruba.engine.observe.unmanaged import UnmanagedContents, find_unmanaged
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.moves import follow_rename
from hooks.aruba.engine.read.other_object import OtherObject, wrap_object
from hooks.aruba.engine.read.owners import read_source
from hooks.aruba.engine.read.policies import Policies, keeps_resource
from hooks.aruba.engine.read.status import History, origin_of, read_status
from hooks.aruba.model.annotations import INSTALLATION, USED_BY, create_attempt
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.ports import CloudPort, Ports
from hooks.common.deadline import Deadline
from hooks.common.kube_types.results import KubeFailure
from hooks.common.reconcile.ports import KubePort


class Descendant(NamedTuple):
    """An object that the deletion would delete too, or whose resource the cloud may delete too."""

    object: OtherObject
    policies: Policies
    has_resource: bool
    keeps_resource: bool
    """Whether its resource is kept when the object is deleted."""
    managed_elsewhere: bool
    stuck: bool = False
    """Whether its status shows that its own deletion cannot finish without a person."""
    outside_users: tuple[OtherObject, ...] = ()
    """The objects that use it and are not deleted with it."""

    @property
    def loses_resource(self) -> bool:
        return self.has_resource and not self.keeps_resource


class DeletionFacts(NamedTuple):
    """What the deletion guards know about an object that is being deleted. The context has its ancestors."""

    deletes_resource: bool
    """Whether the object's own resource is deleted, and not released."""
    deletes_children: bool
    """Whether the deletion of its children is still to begin."""
    may_exist: bool = True
    """False if the object has no resource any more, or never had one."""
    descendants: tuple[Descendant, ...] = ()
    claims: tuple[ResourceClaim, ...] = ()
    """Claims to its resource, to those of owners that are being deleted too, and to those of descendants."""
    unmanaged: tuple[UnmanagedContents, ...] = ()
    outside_users: tuple[OtherObject, ...] = ()
    """The users that only their owner distinguishes from a descendant, such as the rules of another group."""
    fates: Mapping[str, UserFate] = MappingProxyType({})
    """What happens to the outside users of the object and of its descendants, by UID."""
    holds: tuple[Hold, ...] = ()
    """The copies that the deletion would put at risk."""
    endangered: tuple[Descendant, ...] = ()
    """The objects of the references `may_delete`, also those that do not exist."""
    leftovers: Leftovers = Leftovers()
    awaited_source: AwaitedSource | None = None


class DeletionState(NamedTuple):
    """The dependents, and the facts if they were read. Without facts, nothing is deleted."""

    dependents: Dependents = Dependents()
    facts: DeletionFacts | None = None


def deletion_requested_at(ctx: Context) -> datetime:
    """Returns when the deletion was requested: for this object, or earlier for one of its owners."""
    owners = (owner.deleted_at for owner in ctx.ancestors if owner.deleted_at)
    return min((ctx.parent.metadata.deletionTimestamp or ctx.now, *owners))


async def observe_deletion(
    ctx: Context, observation: Observation, cache: CandidateCache, ports: Ports, deadline: Deadline
) -> DeletionState:
    """Returns the dependents and the facts. Whatever cannot be read makes the dependents unknown."""
    previous = ctx.previous
    if ctx.goal not in (Goal.DELETE, Goal.ORPHAN) or ctx.history is History.DELETED:
        return DeletionState()
    state, kube = observation.state, ports.kube
    is_only_record = ctx.kind.invocation and previous.resource_id  # a renamed object may still need it
    absent = state in (ResourceState.GONE, ResourceState.NOT_OURS) and not is_only_record
    may_exist = not absent and bool(previous.resource_id or ctx.attempt.at or observation.live)
    may_exist = may_exist or ctx.as_object.still_in_effect is not None
    facts = DeletionFacts(ctx.goal is Goal.DELETE and state is not ResourceState.NOT_OURS, False, may_exist)
    if state is ResourceState.GONE and ctx.goal is Goal.DELETE:
        facts = facts._replace(leftovers=await find_leftovers(ctx, ports.cloud, kube, deadline))
    if previous.delete_accepted or (ctx.tenant_violations and ctx.goal is Goal.DELETE and may_exist):
        return DeletionState(facts=facts)
    if ctx.policy_failure is not None:
        return DeletionState(Dependents(failure=ctx.policy_failure))
    is_delayed = ctx.now < deletion_requested_at(ctx) + ctx.settings.deletion_delay
    if may_exist and (is_delayed or (facts.deletes_resource and awaited_owner(ctx))):
        return DeletionState(facts=facts)  # what is read now would have to be read again
    dependents = await _drop_foreign_children(ctx, await list_dependents(ctx, kube, deadline), kube, deadline)
    if dependents.failure is not None:
        return DeletionState(dependents)
    if ctx.policies.deletion == "orphan":  # the way out of every deadlock: users do not stop it
        dependents = Dependents(children=dependents.children)
    cascades = bool(dependents.children) and not has_cascade_started(previous.raw) and ctx.policies.deletion != "orphan"
    facts, lister = facts._replace(deletes_children=cascades), _ObjectLister(cache, kube, deadline)
    found = await _read_tree(ctx, observation, facts, dependents, lister)
    if isinstance(found, KubeFailure):
        return DeletionState(Dependents(failure=found))
    return DeletionState(dependents, await _read_cloud(ctx, observation, found, dependents, ports.cloud, lister))


async def _read_tree(
    ctx: Context, observation: Observation, facts: DeletionFacts, dependents: Dependents, lister: _ObjectLister
) -> DeletionFacts | KubeFailure:
    kube, deadline = lister.kube, lister.deadline
    subtree = await list_descendants(ctx, dependents.children, kube, deadline) if facts.deletes_children else []
    if isinstance(subtree, KubeFailure):
        return subtree
    descendants = await _describe_descendants(ctx, ctx.as_object, subtree, lister)
    if isinstance(descendants, KubeFailure):
        return descendants
    claims = await _find_tree_claims(ctx, observation, facts, subtree, lister)
    if isinstance(claims, KubeFailure):
        return claims
    endangered = await _read_endangered(ctx, kube, deadline) if facts.deletes_resource and facts.may_exist else ()
    if isinstance(endangered, KubeFailure):
        return endangered
    source = await _find_awaited_source(ctx, lister) if facts.deletes_resource and facts.may_exist else None
    if isinstance(source, KubeFailure):
        return source
    facts = facts._replace(descendants=descendants, claims=claims, endangered=endangered, awaited_source=source)
    return await _forecast_users(ctx, facts, lister) if facts.deletes_children else facts


async def _find_awaited_source(ctx: Context, lister: _ObjectLister) -> AwaitedSource | KubeFailure | None:
    if ctx.kind.source is None or ctx.as_object.allows_deletion or is_in_cascade(ctx):
        return None
    sources = await read_source(ctx.as_object, ctx.catalog, lister.kube, lister.deadline)
    return sources if isinstance(sources, KubeFailure) else await _forecast(ctx, lister).find_awaited_source(sources)


def _forecast(ctx: Context, lister: _ObjectLister) -> UserForecast:
    return UserForecast(ctx, partial(_list_tree_users, ctx, lister), lister.kube, lister.deadline)


async def _forecast_users(ctx: Context, facts: DeletionFacts, lister: _ObjectLister) -> DeletionFacts | KubeFailure:
    """Adds the outside users of the object itself, and the fates of all outside users."""
    kinds = ctx.catalog.peer_users(ctx.kind) if facts.deletes_resource and facts.may_exist else ()
    listed = await list_users(ctx, ctx.as_object, kinds, lister.kube, lister.deadline)
    if isinstance(listed, KubeFailure):
        return listed
    inside = {descendant.object.uid for descendant in facts.descendants}
    own = tuple(user for user in listed if user.uid not in inside)
    forecast = _forecast(ctx, lister)
    fates: dict[str, UserFate] = {}
    for user in (*own, *(user for descendant in facts.descendants for user in descendant.outside_users)):
        fate = fates.get(user.uid) or await forecast.fate_of(user)
        if isinstance(fate, KubeFailure):
            return fate
        fates[user.uid] = fate
    return facts._replace(outside_users=own, fates=fates)


async def _list_tree_users(ctx: Context, lister: _ObjectLister, root: OtherObject) -> list[OtherObject] | KubeFailure:
    """Lists the outside users of another object and of its descendants."""
    tree = await list_descendants(ctx, [root], lister.kube, lister.deadline)
    described = tree if isinstance(tree, KubeFailure) else await _describe_descendants(ctx, root, tree, lister)
    return described if isinstance(described, KubeFailure) else [u for item in described for u in item.outside_users]


async def _read_cloud(
    ctx: Context,
    observation: Observation,
    facts: DeletionFacts,
    dependents: Dependents,
    cloud: CloudPort,
    lister: _ObjectLister,
) -> DeletionFacts:
    """Adds what the cloud shows before the first child is deleted, and again before the resource is deleted."""
    deadline = lister.deadline
    if not facts.deletes_resource:
        return await _read_descendants_in_cloud(ctx, facts, cloud, deadline)
    if not facts.may_exist or (dependents.outside_users and not dependents.copies_await_check):
        return facts
    resource_id = observation.live.id if observation.live is not None else ctx.previous.resource_id
    is_next = observation.live is not None and not dependents.children
    if (facts.deletes_children or is_next) and ctx.path and resource_id and not dependents.outside_users:
        since, uri = max(deletion_requested_at(ctx), ctx.now - MaxAge.TO_CONFIRM), f"{ctx.path}/{resource_id}"
        holders = (holder for holder in ctx.kind.held_by if holder.risk and not _accepts_risk(ctx, holder.collection))
        holds = [await find_hold(ctx, holder, uri, since, cloud, deadline) for holder in holders]
        facts = facts._replace(holds=tuple(holds))
    if not facts.deletes_children:
        return facts
    unmanaged = await _find_unmanaged_in_tree(ctx, facts, (), cloud, deadline)
    if observation.live and any(found.rows for found in unmanaged):
        presets = await find_presets(ctx, observation.live, _contents_since(ctx), cloud, deadline)
        if ids := [*(preset.live.id for preset in presets), *await _ids_awaiting_users(ctx, lister)]:
            unmanaged = await _find_unmanaged_in_tree(ctx, facts, ids, cloud, deadline)
    return facts._replace(unmanaged=unmanaged)


async def _ids_awaiting_users(ctx: Context, lister: _ObjectLister) -> list[str]:
    """Returns the resources of the Namespace whose deletion waits only for their users, which may wait for this object.

    An object whose reference to its owner is broken does not count as a child, but its resource is still inside.
    """
    kinds = ctx.catalog.children(ctx.kind)
    if await lister.load(kinds):
        return []  # they count as somebody else's
    others = (other for kind in kinds for other in lister[kind] if other.namespace == ctx.parent.metadata.namespace)
    return [other.id for other in others if other.id and other.deleting and other.reason == "InUse"]


async def _read_descendants_in_cloud(
    ctx: Context, facts: DeletionFacts, cloud: CloudPort, deadline: Deadline
) -> DeletionFacts:
    """Adds the contents of the resources that are deleted although this one is kept, as in an adopted project."""
    lost = {descendant.object.uid for descendant in facts.descendants if descendant.loses_resource}
    if not (lost and ctx.path) or ctx.tenant_violations:
        return facts
    unmanaged = await _find_unmanaged_in_tree(ctx, facts, (), cloud, deadline)
    return facts._replace(unmanaged=tuple(found for found in unmanaged if found.container.uid in lost))


async def _find_unmanaged_in_tree(
    ctx: Context, facts: DeletionFacts, leaving_ids: Sequence[str], cloud: CloudPort, deadline: Deadline
) -> tuple[UnmanagedContents, ...]:
    tree = [ctx.as_object, *(descendant.object for descendant in facts.descendants)]
    users = (*facts.outside_users, *(user for descendant in facts.descendants for user in descendant.outside_users))
    user_ids = (user.id for user in users)  # the guards ask their objects whether they really leave
    leaving = {resource_id.lower() for resource_id in (*user_ids, *leaving_ids)}
    return await find_unmanaged(ctx, tree, _contents_since(ctx), cloud, deadline, leaving)


def _contents_since(ctx: Context) -> datetime:
    return max(deletion_requested_at(ctx), ctx.now - MaxAge.OF_HOLDERS_AFTER_REFUSAL)


def _accepts_risk(ctx: Context, collection: str) -> bool:
    """Whether `allow-delete` is set on the object, or on a deleted owner that the same copies would hold."""
    owners = (owner.object for owner in ctx.ancestors if owner.verified and owner.object.deleting)
    held = (other for other in (ctx.as_object, *owners) if any(h.collection == collection for h in other.kind.held_by))
    return any(other.allows_deletion for other in held)


async def _read_endangered(ctx: Context, kube: KubePort, deadline: Deadline) -> tuple[Descendant, ...] | KubeFailure:
    """Reads the objects whose resources the cloud may delete together with this resource."""
    found, own = [], ctx.as_object
    for field, ref in named_references(ctx.kind, own.spec, own.namespace):
        if field.name not in ctx.kind.may_delete or field.to is None:
            continue
        kind, ids = ctx.catalog[field.to.kind], own.recorded_ids(field)
        raw = await kube.get_object(kind.names.plural, *ref, deadline)
        if isinstance(raw, KubeFailure):
            return raw
        other = await follow_rename(OtherObject(kind, *ref, raw), ids, kube, deadline)
        if isinstance(other, KubeFailure):
            return other
        if other.raw is None or (ids and other.id.lower() not in ids):
            found.append(Descendant(OtherObject(kind, *ref, None), Policies(), True, True, managed_elsewhere=False))
            continue
        namespaces = await read_namespace_annotations([other], kube, deadline)
        if isinstance(namespaces, KubeFailure):
            return namespaces
        found.append(_build_descendant(ctx, other, namespaces, ()))
    return tuple(found)


class _ObjectLister:
    """Lists all objects of a kind on demand, at most once per pass."""

    def __init__(self, cache: CandidateCache, kube: KubePort, deadline: Deadline) -> None:
        self._cache, self.kube, self.deadline = cache, kube, deadline
        self._objects: dict[str, list[OtherObject]] = {}

    async def load(self, kinds: Sequence[Kind]) -> KubeFailure | None:
        new = list({str(kind): kind for kind in kinds if str(kind) not in self._objects}.values())
        results = await self.kube.gather(self.kube.list_objects(kind.names.plural, "", self.deadline) for kind in new)
        for kind, listed in zip(new, results, strict=True):
            if isinstance(listed, KubeFailure):
                return listed
            self._objects[str(kind)] = [wrap_object(kind, raw) for raw in listed]
        return None

    def __getitem__(self, kind: Kind) -> list[OtherObject]:
        return self._objects[str(kind)]

    async def list_candidates(self, ctx: Context, kind: Kind) -> ClaimCandidates | KubeFailure:
        """Returns the possible claimants, from a list that began after the delay of this deletion had ended."""
        cached = self._cache.get(kind, deletion_requested_at(ctx) + ctx.settings.deletion_delay, ctx.now)
        if cached is not None:
            return cached
        if failure := await self.load([kind]):
            return failure
        listed = ClaimCandidates.from_objects(self[kind], ctx.now)
        self._cache.put(kind, listed)
        return listed


async def _find_tree_claims(
    ctx: Context, observation: Observation, facts: DeletionFacts, subtree: Sequence[OtherObject], lister: _ObjectLister
) -> tuple[ResourceClaim, ...] | KubeFailure:
    """Finds the claims, unless an owner did so for its whole subtree before it began to delete its children."""
    deleting = [owner.object for owner in ctx.ancestors if owner.verified and owner.deleted_at]
    if not facts.may_exist or any(has_cascade_started(owner.status) for owner in deleting):
        return ()
    targets = [ctx.as_object, *deleting, *(other for other in subtree if other.kind.holds_data)]
    claims: list[ResourceClaim] = []
    name = observation.live.name if observation.live is not None else ""
    for kind in {str(target.kind): target.kind for target in targets}.values():
        candidates = await lister.list_candidates(ctx, kind)
        if isinstance(candidates, KubeFailure):
            return candidates
        of_kind = [target for target in targets if target.kind is kind]
        found = await find_claims(ctx, of_kind, candidates, name, lister.kube, lister.deadline)
        if isinstance(found, KubeFailure):
            return found
        claims += found
    return tuple(claims)


async def _describe_descendants(
    ctx: Context, root: OtherObject, subtree: Sequence[OtherObject], lister: _ObjectLister
) -> tuple[Descendant, ...] | KubeFailure:
    namespaces = await read_namespace_annotations(subtree, lister.kube, lister.deadline)
    if isinstance(namespaces, KubeFailure):
        return namespaces
    kinds = {str(other.kind): other.kind for other in subtree}.values()
    user_kinds = list({str(user): user for kind in kinds for user in ctx.catalog.users(kind)}.values())
    if failure := await lister.load(user_kinds):
        return failure
    tree_uids = {root.uid, *(other.uid for other in subtree)}
    users = _index_by_target([user for kind in user_kinds for user in lister[kind] if user.uid not in tree_uids])
    described = []
    for other in subtree:
        candidates = dict.fromkeys((*users.get(str(other), ()), *users.get(other.id.lower(), ())))
        outside = tuple(filter(ctx.relatives.for_target(other).is_user, candidates))
        described.append(_build_descendant(ctx, other, namespaces, outside))
    return tuple(described)


def _index_by_target(users: Sequence[OtherObject]) -> dict[str, list[OtherObject]]:
    """Indexes users by the names and IDs that they refer to."""
    index: dict[str, list[OtherObject]] = {}
    for user in users:
        for field, ref_name in named_references(user.kind, user.spec, user.namespace):
            for key in (f"{field.to.kind if field.to else ''} {ref_name}", *user.recorded_ids(field)):
                index.setdefault(key, []).append(user)
    return index


def _build_descendant(
    ctx: Context, other: OtherObject, namespaces: Mapping[str, Mapping[str, str]], users: tuple[OtherObject, ...]
) -> Descendant:
    parent, policies = as_parent(other), policies_of(ctx, other, namespaces)
    previous, attempt = read_status(parent), create_attempt(parent.metadata)
    keeps = keeps_resource(policies, origin_of(previous, parent.metadata, attempt, other.kind.names.singular))
    manager = ctx.installation.other_manager(other.annotation(INSTALLATION), other.uid, previous.installation)
    return Descendant(
        other,
        policies,
        has_resource=bool(previous.resource_id or attempt.at) and not (previous.deletion_sent or other.handed_over),
        keeps_resource=keeps and (policies.deletion == "orphan" or not was_recovered(other)),
        managed_elsewhere=bool(manager),
        stuck=other.reason in ("Ambiguous", "TenantNotAllowed") or (other.deleting and other.reason == "CloudFailed"),
        outside_users=users,
    )


async def _drop_foreign_children(ctx: Context, found: Dependents, kube: KubePort, deadline: Deadline) -> Dependents:
    """Drops the children in other Namespaces that may neither block this deletion nor be deleted with it.

    The admission policies refuse to delete an object that is protected or has the annotation used-by.
    """
    foreign = [child for child in found.children if not ctx.relatives.may_block(child)]
    namespaces = await read_namespace_annotations(foreign, kube, deadline)
    if isinstance(namespaces, KubeFailure):
        return Dependents(failure=namespaces)
    undeletable = {obj.uid for obj in foreign if policies_of(ctx, obj, namespaces).protected or obj.annotation(USED_BY)}
    return found._replace(children=tuple(child for child in found.children if child.uid not in undeletable))
