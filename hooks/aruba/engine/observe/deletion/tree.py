"""Reads from Kubernetes what a deletion affects: descendants, their users, and claims to resources (protocol §9.4)."""

from collections.abc import Sequence
from functools import partial

from hooks.aruba.engine.observe.deletion.claimants import CandidateCache, ClaimCandidates, ResourceClaim, find_claims
from hooks.aruba.engine.observe.deletion.deleted_together import UserFate, UserForecast, is_in_cascade
from hooks.aruba.engine.observe.deletion.dependents import Dependents, has_cascade_started, list_descendants
from hooks.aruba.engine.observe.deletion.facts import (
    DeletionFacts,
    Descendant,
    ScheduledCopyFacts,
    deletion_requested_at,
)
from hooks.aruba.engine.observe.observation import Observation
from hooks.aruba.engine.observe.other_policies import as_parent, is_kept, read_policies_of
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.moves import follow_rename
from hooks.aruba.engine.read.other_object import OtherObject, list_kind, read_object
from hooks.aruba.engine.read.owners import read_named_source, read_source
from hooks.aruba.engine.read.policies import Policies
from hooks.aruba.engine.read.relative_search import RelativeSearch
from hooks.aruba.engine.read.relatives import RelativeFilter
from hooks.aruba.engine.read.status import read_status
from hooks.aruba.model.annotations import INSTALLATION, create_attempt
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.common.kube_types.objects import raw_at
from hooks.common.reconcile.ports import KubePort


class ObjectLister:
    """Lists all objects of a kind on demand, at most once per pass."""

    def __init__(self, cache: CandidateCache, kube: KubePort) -> None:
        self._cache, self.kube = cache, kube
        self._objects: dict[str, list[OtherObject]] = {}

    async def list_all(self, kinds: Sequence[Kind]) -> list[OtherObject]:
        new = {str(kind): kind for kind in kinds if str(kind) not in self._objects}
        lists = await self.kube.gather(list_kind(kind, self.kube) for kind in new.values())
        self._objects.update(zip(new, lists, strict=True))
        return [other for kind in kinds for other in self._objects[str(kind)]]

    async def list_candidates(self, ctx: Context, kind: Kind) -> ClaimCandidates:
        """Returns the possible claimants, from a list that began after the delay of this deletion had ended."""
        cached = self._cache.get(kind, deletion_requested_at(ctx) + ctx.settings.deletion_delay, ctx.now)
        if cached is not None:
            return cached
        listed = ClaimCandidates.from_objects(await self.list_all([kind]), ctx.now)
        self._cache.put(kind, listed)
        return listed


async def read_tree(
    ctx: Context, observation: Observation, facts: DeletionFacts, dependents: Dependents, lister: ObjectLister
) -> DeletionFacts:
    kube = lister.kube
    subtree = await list_descendants(ctx, dependents.children, kube) if facts.deletes_children else []
    descendants = await _describe_descendants(ctx, ctx.as_object, subtree, lister)
    claims = await _find_tree_claims(ctx, observation, facts, subtree, lister)
    endangered = await _read_endangered(ctx, lister) if facts.deletes_resource and facts.may_exist else ()
    with_sources = await _add_sources(ctx, facts, lister)
    policies = await read_policies_of(ctx, dependents.copies, kube)
    copies = tuple(_build_descendant(ctx, copy, policies[copy], ()) for copy in dependents.copies)
    facts = with_sources._replace(descendants=descendants, claims=claims, endangered=endangered, copies=copies)
    return await _forecast_users(ctx, facts, lister) if facts.deletes_children else facts


async def _add_sources(ctx: Context, facts: DeletionFacts, lister: ObjectLister) -> DeletionFacts:
    """Adds what decides whether a copy may be deleted, unless an owner or a person has decided that."""
    own, kube = ctx.as_object, lister.kube
    deletes_copy = ctx.kind.source and facts.deletes_resource and facts.may_exist
    if not deletes_copy or own.allows_deletion or is_in_cascade(ctx):
        return facts
    sources = await read_source(own, ctx.catalog, kube)
    awaited = await _forecast(ctx, lister).find_awaited_source(sources)
    if not own.schedule:
        return facts._replace(awaited_source=awaited)
    named = await read_named_source(own, ctx.catalog, kube)
    namespace = await kube.get_namespace(own.namespace)
    deleting = bool(raw_at(namespace, "metadata.deletionTimestamp"))
    protected = next((source.object for source in (*sources, *named) if source.policies.protected), None)
    return facts._replace(
        awaited_source=awaited,
        scheduled=ScheduledCopyFacts(protected, deleting, any(source.object.allows_deletion for source in sources)),
    )


def _forecast(ctx: Context, lister: ObjectLister) -> UserForecast:
    return UserForecast(ctx, partial(_list_tree_users, ctx, lister), lister.kube)


async def _forecast_users(ctx: Context, facts: DeletionFacts, lister: ObjectLister) -> DeletionFacts:
    """Adds the outside users of the object itself, and the fates of all outside users."""
    kinds = ctx.catalog.peer_users(ctx.kind) if facts.deletes_resource and facts.may_exist else ()
    listed = await RelativeSearch(lister.kube).users(ctx.as_object, kinds)
    inside = {descendant.object.uid for descendant in facts.descendants}
    own = tuple(user for user in listed if user.uid not in inside)
    forecast = _forecast(ctx, lister)
    fates: dict[str, UserFate] = {}
    for user in (*own, *(user for descendant in facts.descendants for user in descendant.outside_users)):
        fates[user.uid] = fates.get(user.uid) or await forecast.fate_of(user)
    return facts._replace(outside_users=own, fates=fates)


async def _list_tree_users(ctx: Context, lister: ObjectLister, root: OtherObject) -> list[OtherObject]:
    """Lists the outside users of another object and of its descendants."""
    tree = await list_descendants(ctx, [root], lister.kube)
    described = await _describe_descendants(ctx, root, tree, lister)
    return [user for item in described for user in item.outside_users]


async def _read_endangered(ctx: Context, lister: ObjectLister) -> tuple[Descendant, ...]:
    """Reads the objects whose resources the cloud may delete with this resource, and their protected copies."""
    found, own, kube = [], ctx.as_object, lister.kube
    for field, ref in named_references(ctx.kind, own.spec, own.namespace):
        if field.name not in ctx.kind.may_delete:
            continue
        kind, ids = ctx.catalog[field.target_kind], own.recorded_ids(field)
        other = await follow_rename(await read_object(kind, *ref, kube), ids, kube)
        if other.raw is None or (ids and other.id.lower() not in ids):
            found.append(Descendant(OtherObject(kind, *ref, None), Policies(), True, True, managed_elsewhere=False))
            continue
        copy_kinds = [user for user in ctx.catalog.users(kind) if user.source and user.source.to == field.to]
        copies = [copy for copy in await lister.list_all(copy_kinds) if copy.is_copy_of(other)]
        policies = await read_policies_of(ctx, [other, *copies], kube)
        used, *of_copies = (_build_descendant(ctx, item, policies[item], ()) for item in (other, *copies))
        found += [used, *(copy for copy in of_copies if copy.policies.protected)]
    return tuple(found)


async def _find_tree_claims(
    ctx: Context, observation: Observation, facts: DeletionFacts, subtree: Sequence[OtherObject], lister: ObjectLister
) -> tuple[ResourceClaim, ...]:
    """Finds the claims, unless an owner did so for its whole subtree before it began to delete its children."""
    deleting = [owner.object for owner in ctx.ancestors if owner.verified and owner.deleted_at]
    if not facts.may_exist or any(has_cascade_started(owner.status) for owner in deleting):
        return ()
    targets = [ctx.as_object, *deleting, *(other for other in subtree if other.kind.holds_data)]
    claims: list[ResourceClaim] = []
    name = observation.live.name if observation.live is not None else ""
    for kind in {str(target.kind): target.kind for target in targets}.values():
        candidates = await lister.list_candidates(ctx, kind)
        of_kind = [target for target in targets if target.kind is kind]
        claims += find_claims(ctx, of_kind, candidates, name)
    return tuple(claims)


async def _describe_descendants(
    ctx: Context, root: OtherObject, subtree: Sequence[OtherObject], lister: ObjectLister
) -> tuple[Descendant, ...]:
    policies = await read_policies_of(ctx, subtree, lister.kube)
    kinds = {str(other.kind): other.kind for other in subtree}.values()
    user_kinds = list({str(user): user for kind in kinds for user in ctx.catalog.users(kind)}.values())
    tree_uids = {root.uid, *(other.uid for other in subtree)}
    users = _index_by_target([user for user in await lister.list_all(user_kinds) if user.uid not in tree_uids])
    described = []
    for other in subtree:
        candidates = dict.fromkeys((*users.get(str(other), ()), *users.get(other.id.lower(), ())))
        outside = tuple(filter(RelativeFilter(other).is_user, candidates))
        described.append(_build_descendant(ctx, other, policies[other], outside))
    return tuple(described)


def _index_by_target(users: Sequence[OtherObject]) -> dict[str, list[OtherObject]]:
    """Indexes users by the names and IDs that they refer to."""
    index: dict[str, list[OtherObject]] = {}
    for user in users:
        for field, ref_name in named_references(user.kind, user.spec, user.namespace):
            for key in (f"{field.target_kind} {ref_name}", *user.recorded_ids(field)):
                index.setdefault(key, []).append(user)
    return index


def _build_descendant(
    ctx: Context, other: OtherObject, policies: Policies, users: tuple[OtherObject, ...]
) -> Descendant:
    parent = as_parent(other)
    previous, attempt = read_status(parent), create_attempt(parent.metadata)
    manager = ctx.installation.other_manager(other.annotation(INSTALLATION), other.uid, previous.installation)
    had_resource = bool(previous.resource_id or attempt.at) and not other.only_observes
    return Descendant(
        other,
        policies,
        has_resource=had_resource and not (previous.deletion_sent or other.handed_over),
        keeps_resource=is_kept(other, policies),
        managed_elsewhere=bool(manager),
        stuck=had_resource and _is_stuck(other),
        outside_users=users,
    )


def _is_stuck(other: OtherObject) -> bool:
    is_paused = other.is_back_in_source and not other.allows_deletion
    has_failed = other.deleting and other.reason == "CloudFailed"
    return is_paused or has_failed or other.reason == "Ambiguous"
