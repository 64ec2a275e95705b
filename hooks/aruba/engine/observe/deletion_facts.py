"""Reads what `decide.destruction` must know before anything is deleted: the whole tree, live (protocol §9.4)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import NamedTuple

from hooks.aruba.engine.observe.claims import Candidates, RecentCandidates, ResourceClaim, find_claims
from hooks.aruba.engine.observe.dependents import Dependents, cascade_started, list_dependents, list_descendants
from hooks.aruba.engine.observe.observation import MaxAge, Observation, ResourceState
from hooks.aruba.engine.observe.other_policies import as_parent, namespaces_of, policies_of, was_found
from hooks.aruba.engine.observe.unmanaged import Unmanaged, find_unmanaged
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.others import OtherObject, other_object
from hooks.aruba.engine.read.policies import Policies, keeps_resource
from hooks.aruba.engine.read.status import History, origin_of, read_status
from hooks.aruba.model.annotations import INSTALLATION, USED_BY, create_attempt
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.ports import CloudPort, Ports
from hooks.meta.conditions import condition_of
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.runtime.ports import KubePort


class Descendant(NamedTuple):
    """An object that the deletion would delete too."""

    object: OtherObject
    policies: Policies
    has_resource: bool
    keeps_resource: bool
    """Whether its resource stays when the object is deleted."""
    managed_elsewhere: bool
    outside_users: tuple[OtherObject, ...] = ()
    """The objects that use it and are not deleted with it."""


class DeletionFacts(NamedTuple):
    """What surrounds an object that is being deleted. The context has the owners above it."""

    deletes_resource: bool
    """Whether the object's own resource is deleted, and not released."""
    deletes_children: bool
    """Whether the deletion of its children is still to begin."""
    may_exist: bool = True
    """False if the object has no resource any more, or never had one."""
    descendants: tuple[Descendant, ...] = ()
    claims: tuple[ResourceClaim, ...] = ()
    """Claims to its resource, to those of owners that are being deleted too, and to those of descendants."""
    unmanaged: tuple[Unmanaged, ...] = ()


class Deletion(NamedTuple):
    """The dependents, and the facts if they were read. Without facts, nothing is deleted."""

    dependents: Dependents = Dependents()
    facts: DeletionFacts | None = None


def requested_at(ctx: Context) -> datetime:
    """Returns when the deletion was requested: for this object, or earlier for one of its owners."""
    owners = (owner.deleted_at for owner in ctx.ancestors if owner.deleted_at)
    return min((ctx.parent.metadata.deletionTimestamp or ctx.now, *owners))


async def observe_deletion(
    ctx: Context, observation: Observation, recent: RecentCandidates, ports: Ports, deadline: Deadline
) -> Deletion:
    """Returns the dependents and the facts. Whatever cannot be read makes the dependents unknown."""
    if ctx.goal not in (Goal.DELETE, Goal.ORPHAN) or ctx.history is History.DELETED:
        return Deletion()
    state, kube = observation.state, ports.kube
    absent = state in (ResourceState.GONE, ResourceState.NOT_OURS)
    may_exist = not absent and bool(ctx.previous.resource_id or ctx.attempt.at or observation.live)
    facts = DeletionFacts(ctx.goal is Goal.DELETE and state is not ResourceState.NOT_OURS, False, may_exist)
    if ctx.previous.delete_accepted or (ctx.tenant_violations and ctx.goal is Goal.DELETE and may_exist):
        return Deletion(facts=facts)
    if ctx.goal_failure is not None:
        return Deletion(Dependents(failure=ctx.goal_failure))
    if may_exist and ctx.now < requested_at(ctx) + ctx.settings.deletion_delay:
        return Deletion(facts=facts)  # what is read now would have to be read again
    dependents = await _without_protected_guests(ctx, await list_dependents(ctx, kube, deadline), kube, deadline)
    if dependents.failure is not None:
        return Deletion(dependents)
    if ctx.policies.deletion == "orphan":  # the way out of every deadlock: users do not stop it
        dependents = Dependents(children=dependents.children)
    starts = bool(dependents.children) and not cascade_started(ctx.previous.raw) and ctx.policies.deletion != "orphan"
    facts, lists = facts._replace(deletes_children=starts), _Lists(recent, kube, deadline)
    found = await _read_tree(ctx, observation, facts, dependents, lists, ports.cloud)
    return Deletion(Dependents(failure=found)) if isinstance(found, KubeFailure) else Deletion(dependents, found)


async def _read_tree(
    ctx: Context,
    observation: Observation,
    facts: DeletionFacts,
    dependents: Dependents,
    lists: _Lists,
    cloud: CloudPort,
) -> DeletionFacts | KubeFailure:
    kube, deadline = lists.kube, lists.deadline
    below = await list_descendants(ctx, dependents.children, kube, deadline) if facts.deletes_children else []
    if isinstance(below, KubeFailure):
        return below
    descendants = await _describe(ctx, below, lists)
    if isinstance(descendants, KubeFailure):
        return descendants
    claims = await _claims(ctx, observation, facts, below, lists)
    if isinstance(claims, KubeFailure):
        return claims
    facts = facts._replace(descendants=descendants, claims=claims)
    if not (facts.deletes_children and facts.deletes_resource and facts.may_exist) or dependents.outside_users:
        return facts
    since = max(requested_at(ctx), ctx.now - MaxAge.OF_HOLDERS_AFTER_REFUSAL)
    return facts._replace(unmanaged=await find_unmanaged(ctx, [ctx.itself, *below], since, cloud, deadline))


class _Lists:
    """All objects of some kinds, each kind listed at most once."""

    def __init__(self, recent: RecentCandidates, kube: KubePort, deadline: Deadline) -> None:
        self._recent, self.kube, self.deadline = recent, kube, deadline
        self._objects: dict[str, list[OtherObject]] = {}

    async def read(self, kinds: Sequence[Kind]) -> KubeFailure | None:
        new = list({str(kind): kind for kind in kinds if str(kind) not in self._objects}.values())
        answers = await self.kube.together(self.kube.list_objects(kind.names.plural, "", self.deadline) for kind in new)
        for kind, listed in zip(new, answers, strict=True):
            if isinstance(listed, KubeFailure):
                return listed
            self._objects[str(kind)] = [other_object(kind, raw) for raw in listed]
        return None

    def __getitem__(self, kind: Kind) -> list[OtherObject]:
        return self._objects[str(kind)]

    async def candidates(self, ctx: Context, kind: Kind) -> Candidates | KubeFailure:
        """Returns the possible claimants, from a list that began after the delay of this deletion had ended."""
        known = self._recent.get(kind, requested_at(ctx) + ctx.settings.deletion_delay, ctx.now)
        if known is not None:
            return known
        if failure := await self.read([kind]):
            return failure
        listed = Candidates.among(self[kind], ctx.now)
        self._recent.put(kind, listed)
        return listed


async def _claims(
    ctx: Context, observation: Observation, facts: DeletionFacts, below: Sequence[OtherObject], lists: _Lists
) -> tuple[ResourceClaim, ...] | KubeFailure:
    """Finds the claims, unless an owner did so for its whole subtree before it began to delete its children."""
    deleted = [owner.object for owner in ctx.ancestors if owner.known and owner.deleted_at]
    if not facts.may_exist or any(cascade_started(owner.status) for owner in deleted):
        return ()
    targets = [ctx.itself, *deleted, *(other for other in below if other.kind.holds_data)]
    claims: list[ResourceClaim] = []
    name = observation.live.name if observation.live is not None else ""
    for kind in {str(target.kind): target.kind for target in targets}.values():
        candidates = await lists.candidates(ctx, kind)
        if isinstance(candidates, KubeFailure):
            return candidates
        of_kind = [target for target in targets if target.kind is kind]
        found = await find_claims(ctx, of_kind, candidates, name, lists.kube, lists.deadline)
        if isinstance(found, KubeFailure):
            return found
        claims += found
    return tuple(claims)


async def _describe(ctx: Context, below: Sequence[OtherObject], lists: _Lists) -> tuple[Descendant, ...] | KubeFailure:
    namespaces = await namespaces_of(below, lists.kube, lists.deadline)
    if isinstance(namespaces, KubeFailure):
        return namespaces
    kinds = {str(other.kind): other.kind for other in below}.values()
    user_kinds = list({str(user): user for kind in kinds for user in ctx.catalog.users(kind)}.values())
    if failure := await lists.read(user_kinds):
        return failure
    inside = {ctx.parent.metadata.uid, *(other.uid for other in below)}
    users = _by_target([user for kind in user_kinds for user in lists[kind] if user.uid not in inside])
    described = []
    for other in below:
        candidates = dict.fromkeys((*users.get(str(other), ()), *users.get(other.id.lower(), ())))
        described.append(
            _descendant(ctx, other, namespaces, tuple(filter(ctx.relatives.of(other).is_user, candidates)))
        )
    return tuple(described)


def _by_target(users: Sequence[OtherObject]) -> dict[str, list[OtherObject]]:
    """Indexes objects by the names and IDs of what they refer to. One that is on its way out holds nothing."""
    index: dict[str, list[OtherObject]] = {}
    for user in users:
        if user.deleting and condition_of(user.status, "Stalled").get("status") != "True":
            continue
        for field, named in named_references(user.kind, user.spec, user.namespace):
            for key in (f"{field.to.kind if field.to else ''} {named}", *user.recorded_ids(field)):
                index.setdefault(key, []).append(user)
    return index


def _descendant(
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
        keeps_resource=keeps and (policies.deletion == "orphan" or not was_found(other)),
        managed_elsewhere=bool(manager),
        outside_users=users,
    )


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
