"""Finds the children and users of an object that is being deleted (protocol §9.1)."""

from collections.abc import Iterable, Sequence
from enum import Enum, auto
from typing import NamedTuple

from hooks.aruba.engine.observe.other_policies import as_parent
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.relative_search import RelativeSearch
from hooks.aruba.engine.read.status import is_reconcile_requested
from hooks.aruba.engine.read.users import objects_of
from hooks.aruba.model.catalog import refers
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import GROUP
from hooks.aruba.model.reasons import WAITING_FOR_OWNER
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.kube_types.tool_keys import CONFIRMATION_REQUIRED
from hooks.common.reconcile.ports import KubePort
from hooks.common.reconcile.requeue import MAX_WAIT
from hooks.common.webhook_api.controller import finalizer_name
from hooks.common.webhook_api.requests import Related


class DependentState(Enum):
    """What depends on an object that is being deleted."""

    NONE = auto()
    CHILDREN = auto()
    """Owned objects that must be deleted first."""
    IN_USE = auto()
    """Other objects refer to it."""
    PROTECTED = auto()
    """The deletion must wait, for a person or for the other changes of the same commit."""
    ORPHANED = auto()
    """An owner is orphaned with all its contents, so this resource is kept too."""
    UNKNOWN = auto()
    """The dependents could not be listed."""


class Dependents(NamedTuple):
    """The children and users of an object, or the failure to list them."""

    children: tuple[OtherObject, ...] = ()
    users: tuple[OtherObject, ...] = ()
    outside_users: tuple[OtherObject, ...] = ()
    """Users that are not deleted together with this object."""
    failure: KubeFailure | None = None

    @property
    def state(self) -> DependentState:
        if self.failure is not None:
            return DependentState.UNKNOWN
        if self.outside_users:
            return DependentState.IN_USE
        if self.children:
            return DependentState.CHILDREN
        return DependentState.IN_USE if self.users else DependentState.NONE

    @property
    def copies(self) -> tuple[OtherObject, ...]:
        """The copies among the outside users. Their deletion may wait until this object has checked everything else."""
        return tuple(user for user in self.outside_users if user.kind.source)

    def deletable_children(self) -> tuple[OtherObject, ...]:
        """Returns the children to delete now: a child waits while a sibling of another kind may use it."""
        kinds = {child.kind.names.kind: child.kind for child in self.children}
        deferred = {name for name in kinds if any(refers(kind, name) for other, kind in kinds.items() if other != name)}
        deferred |= _deferred_for_copies(kinds)
        if not all(kind.deleted_last for kind in kinds.values()):
            deferred |= {name for name, kind in kinds.items() if kind.deleted_last}
        remaining = (child for child in self.children if not child.deleting)
        return tuple(child for child in remaining if child.kind.names.kind not in deferred and _has_finalizer(child))

    def waiting_children(self) -> tuple[OtherObject, ...]:
        """Returns the deleted children that can continue as soon as the deletion of this object begins."""
        reasons = (WAITING_FOR_OWNER, CONFIRMATION_REQUIRED)
        waiting = (child for child in self.children if child.deleting and child.reason in reasons)
        return tuple(child for child in waiting if not is_reconcile_requested(as_parent(child)))

    def need_writes(self) -> bool:
        """Whether a child must be deleted or woken now."""
        return bool(self.deletable_children() or self.waiting_children())


def _deferred_for_copies(kinds: dict[str, Kind]) -> set[str]:
    """Returns the kinds among the children whose deletion waits because of copies.

    Copies wait for the servers: if a server cannot be deleted, its volumes remain and need their copies. But they are
    deleted before a resource with which the cloud may delete their source, such as a registry.
    """
    non_copies = [kind for kind in kinds.values() if kind.source is None and not kind.may_delete]
    sources = {name: kind.source.to.kind for name, kind in kinds.items() if kind.source and kind.source.to}
    copies = {name for name, source in sources.items() if any(refers(kind, source) for kind in non_copies)}
    endangering = (kind for kind in kinds.values() if kind.may_delete)
    return copies | {str(kind) for kind in endangering if any(refers(kind, source) for source in sources.values())}


def _has_finalizer(child: OtherObject) -> bool:
    """Whether a deletion of this object is sure to delete its resource too.

    `kubectl replace` removes the finalizer until the next pass.
    """
    finalizers = child.metadata.get("finalizers") or ()
    return not child.id or finalizer_name(child.kind.names.plural, GROUP) in finalizers


def has_cascade_started(status: Raw) -> bool:
    """Whether the object with this status has begun to delete its children."""
    return bool(condition_of(status, "Ready").get("reason") == "ChildrenExist")


def is_deletion_recent(ctx: Context) -> bool:
    """Whether the deletion is so recent that a later pass can check whether the CRD is being deleted too."""
    began = ctx.parent.metadata.deletionTimestamp or ctx.now
    return (ctx.now - began).total_seconds() < MAX_WAIT


def awaited_dependents(ctx: Context, related: Related) -> Dependents | None:
    """Returns the dependents in the webhook call if the deletion can only wait for them, which saves a live read.

    Each change of a dependent starts another pass. After the timeout, the call is no longer trusted.
    """
    if ctx.goal is not Goal.DELETE:
        return None
    may_be_blocked = ctx.policy_failure or ctx.policies.protected or ctx.tenant_violations
    needs_read = may_be_blocked or ctx.overdue or ctx.reconcile_requested or ctx.as_object.is_back_in_source
    if ctx.previous.deletion_sent or needs_read:
        return None
    cached = _cached_dependents(ctx, related)
    under_way = cached.children and has_cascade_started(ctx.previous.raw) and not cached.need_writes()
    may_hand_back = ctx.as_object.moved_from is not None  # the users then remain, and only the claims show that
    only_waits = cached.outside_users and not (cached.copies or may_hand_back)
    return cached if only_waits or under_way else None


def _cached_dependents(ctx: Context, related: Related) -> Dependents:
    """Returns the dependents in the webhook call, which may be stale."""
    children = [other for child in ctx.catalog.children(ctx.kind) for other in objects_of(child, related)]
    users = [other for user in ctx.catalog.users(ctx.kind) for other in objects_of(user, related)]
    return _sort_dependents(ctx, filter(ctx.relatives.is_child, children), filter(ctx.relatives.is_user, users))


async def list_dependents(ctx: Context, kube: KubePort) -> Dependents:
    """Lists the dependents live, as a DELETE requires."""
    search, outside_kinds = RelativeSearch(kube), ctx.catalog.outside_users(ctx.kind)
    own = ctx.as_object
    children, users = await kube.gather(
        [search.children([own], ctx.catalog.children(ctx.kind)), search.users(own, outside_kinds)]
    )
    # Users among the descendants matter only when the children are gone.
    nested_kinds = [kind for kind in ctx.catalog.users(ctx.kind) if kind not in outside_kinds]
    nested = [] if any(map(ctx.relatives.may_block, children)) else await search.users(own, nested_kinds)
    return _sort_dependents(ctx, children, users + nested)


def _sort_dependents(ctx: Context, children: Iterable[OtherObject], users: Iterable[OtherObject]) -> Dependents:
    """Counts a child that moves to another owner as an outside user, unless both are deleted with their own owner."""
    inside = sorted(children, key=str)
    is_deleted_with_owner = any(owner.verified and owner.object.deleting for owner in ctx.ancestors)
    leaving = [] if is_deleted_with_owner else list(filter(ctx.relatives.is_leaving, inside))
    using = sorted(users, key=str)
    outside = [user for user in using if user.kind in ctx.catalog.outside_users(ctx.kind)]
    staying = (child for child in inside if child not in leaving)
    return Dependents(tuple(staying), (*using, *leaving), (*outside, *leaving))


async def list_descendants(ctx: Context, children: Sequence[OtherObject], kube: KubePort) -> list[OtherObject]:
    """Lists the whole subtree live, without the objects that may not block the deletion."""
    subtree: list[OtherObject] = []
    search, level = RelativeSearch(kube), list(filter(ctx.relatives.may_block, children))
    while level:
        subtree += level
        parents, level = level, []
        for kind in {str(other.kind): other.kind for other in parents}.values():
            owners = [other for other in parents if other.kind is kind]
            level += await search.children(owners, ctx.catalog.children(kind), only_blocking=True)
    return subtree
