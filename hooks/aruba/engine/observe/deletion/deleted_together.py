"""Finds out how the deletions of several objects depend on each other (protocol §9.5).

Only an owner reads its whole tree. So a child that is deleted together with its owner waits for the owner's result, and
an owner waits for the deletions of those who use its tree. A copy waits until its source waits for nothing but copies.

The owner's result is the reason `ChildrenExist`, and the child wakes the owner with `reconcile-at`. The wait for an
outside user ends when the deletion of that user, or of one of its owners, has passed the guards.

A child that is deleted much later than its owner does not wait for the owner's result. That deletion counts as
deliberate, so that a person can remove what blocks the owner.
"""

from collections.abc import Awaitable, Callable, Sequence
from enum import Enum, auto
from functools import reduce
from typing import NamedTuple

from hooks.aruba.engine.observe.deletion.dependents import has_cascade_started
from hooks.aruba.engine.observe.other_policies import as_parent, read_policies_of
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.owners import Ancestor, read_ancestors
from hooks.aruba.engine.read.policies import keeps_resource
from hooks.aruba.engine.read.relatives import RelativeFilter
from hooks.aruba.engine.read.status import Origin, read_status
from hooks.aruba.model.annotations import OWNER_LABEL
from hooks.aruba.model.reasons import BLOCKED
from hooks.aruba.model.resource_status import ADOPTED
from hooks.common.kube_types.confirmed_data import ConfirmedData
from hooks.common.reconcile.ports import KubePort


class UserFate(Enum):
    """What happens to an object that uses something in the tree of a deletion, but is not part of that tree."""

    REMAINS = auto()
    """Neither it nor one of its owners is being deleted."""
    WAITS = auto()
    """Its deletion is requested, but may have to wait."""
    LEAVES = auto()
    """Its deletion has passed the guards, or waits only for the deletion that asks."""


class AwaitedSource(NamedTuple):
    """The source of a copy, whose deletion must wait, and the user that makes it wait, if that is the cause."""

    source: OtherObject | None
    """None if a person has ended that wait by keeping the resource of the source. The copy must not be lost then."""
    user: OtherObject | None = None


def is_in_cascade(ctx: Context) -> bool:
    """Whether an owner has checked its whole tree, and has begun to delete it."""
    return any(owner.verified and has_passed_guards(owner.object) and _checks_cloud(owner) for owner in ctx.ancestors)


def deleting_chain(ctx: Context) -> list[OtherObject]:
    """Returns the owners that are being deleted, outermost first, followed by the object itself."""
    owners = [owner.object for owner in ctx.ancestors if owner.verified and owner.object.deleting]
    return [*owners, ctx.as_object]


def find_confirmed_data(ctx: Context) -> ConfirmedData | None:
    """Returns the data that the confirmations of this object and of its deleted owners list. None without a list."""
    lists = [found for other in deleting_chain(ctx) if (found := other.confirmed_data)]
    return reduce(ConfirmedData.union, lists) if lists else None


def outermost_deleting(ctx: Context) -> OtherObject:
    """Returns the object that `undelete` must be given, because an owner would delete this object again."""
    return deleting_chain(ctx)[0]


def pausing_object(ctx: Context) -> OtherObject | None:
    """Returns the outermost of this object and its owners that a Component has in its source again.

    `allow-delete` on that object, or on one between it and this object, ends the pause.
    """
    chain = deleting_chain(ctx)
    for position, other in enumerate(chain):
        if other.is_back_in_source:
            is_allowed = any(inner.allows_deletion for inner in chain[position:])
            return None if is_allowed else other
    return None


def _checks_cloud(owner: Ancestor) -> bool:
    """Whether the owner's guards include the cloud. They do not if it keeps its resource, or has `allow-delete`."""
    origin = Origin.ADOPTED if owner.object.status.get("origin") == ADOPTED else Origin.CREATED
    return not (keeps_resource(owner.policies, origin) or owner.object.allows_deletion)


def awaited_owner(ctx: Context) -> Ancestor | None:
    """Returns the outermost owner that was deleted together with this object, and has not passed its guards yet.

    The record of a restore never waits: it has no data, and its owner may be waiting for the volume that it uses.
    Nothing waits for an observer, because it deletes no children.
    """
    if ctx.as_object.allows_deletion or ctx.kind.overwrites or is_in_cascade(ctx):
        return None
    inner, found = ctx.as_object, None
    for owner in reversed(ctx.ancestors):
        label = (inner.metadata.get("labels") or {}).get(f"{OWNER_LABEL}{owner.object.kind.names.singular}")
        is_child = RelativeFilter(owner.object).is_child(inner)
        if not (owner.verified and label == owner.object.uid and is_child):
            break  # this owner does not find the object among its descendants
        if has_passed_guards(owner.object):
            break
        if _is_deleted_together(ctx, owner) and not owner.object.only_observes:
            found = owner
        inner = owner.object
    return found


def _is_deleted_together(ctx: Context, other: Ancestor) -> bool:
    """A Namespace deletes all its objects, so that counts also if the other deletion has been waiting for long."""
    requested = ctx.parent.metadata.deletionTimestamp or ctx.now
    recent = other.deleted_at is not None and abs(requested - other.deleted_at) <= ctx.settings.prune_duration
    return recent or other.namespace_deleting


def has_passed_guards(other: OtherObject) -> bool:
    """Whether the deletion is under way. A timeout replaces the reason, but only a wait for a person is `Stalled`."""
    slow = other.reason == "Timeout" and not other.stalled
    return other.deleting and (has_cascade_started(other.status) or slow or read_status(as_parent(other)).deletion_sent)


ListUsers = Callable[[OtherObject], Awaitable[Sequence[OtherObject]]]


class UserForecast:
    """Predicts the fate of users. `list_users` returns the outside users of an object and of its descendants.

    Two trees can use each other, like two security groups with rules that name the other group. So a deletion that
    waits only for users is followed to those users, and a cycle counts as no obstacle.
    """

    def __init__(self, ctx: Context, list_users: ListUsers, kube: KubePort) -> None:
        self._ctx, self._list_users, self._kube = ctx, list_users, kube
        self._can_begin = {ctx.parent.metadata.uid: True}
        """By the UID of an owner: whether the deletion of its tree can begin."""

    async def fate_of(self, user: OtherObject) -> UserFate:
        owners = await read_ancestors(user.kind, self._ctx.catalog, as_parent(user), None, self._kube)
        deleting = [other for other in (*(owner.object for owner in owners if owner.verified), user) if other.deleting]
        if not deleting:
            return UserFate.REMAINS
        if user.deleting and user.stalled:
            return UserFate.WAITS
        leaves = any(map(has_passed_guards, deleting)) or await self._is_free_to_begin(deleting[0])
        return UserFate.LEAVES if leaves else UserFate.WAITS

    async def find_awaited_source(self, sources: Sequence[Ancestor]) -> AwaitedSource | None:
        """Returns the outermost source that was deleted together with this copy, if it waits for anything else."""
        if not sources or sources[0].orphans:
            return AwaitedSource(None) if self._ctx.previous.remembered.awaits_source else None
        source = next((item.object for item in sources if _is_deleted_together(self._ctx, item)), None)
        if source is None or has_passed_guards(source):
            return None
        if not source.deleting or source.reason != "InUse":
            return AwaitedSource(source)
        for user in await self._list_users(source):
            fate = await (self._fate_of_copy(user, source) if user.kind.source else self.fate_of(user))
            if fate is not UserFate.LEAVES and user.uid != self._ctx.parent.metadata.uid:
                return AwaitedSource(source, user)
        return None

    async def _fate_of_copy(self, copy: OtherObject, source: OtherObject) -> UserFate:
        """Another copy is an obstacle only if it cannot be deleted.

        A deletion that was requested after the source began to wait is deliberate, so only a blocked copy holds it.
        """
        ctx, source_deleted_at = self._ctx, source.meta.deletionTimestamp or self._ctx.now
        if copy.reason == BLOCKED:
            return UserFate.WAITS
        if (ctx.parent.metadata.deletionTimestamp or ctx.now) >= source_deleted_at + ctx.settings.deletion_delay:
            return UserFate.LEAVES
        [policies] = (await read_policies_of(ctx, [copy], self._kube)).values()
        return UserFate.WAITS if policies.protected or policies.suspended or policies.observing else UserFate.LEAVES

    async def _is_free_to_begin(self, root: OtherObject) -> bool:
        if root.uid in self._can_begin or root.reason != "InUse":
            return self._can_begin.get(root.uid, False)
        self._can_begin[root.uid] = True
        for user in await self._list_users(root):
            # While the object has such a user, it has not checked the rest of its tree.
            unchecked = user.kind in self._ctx.catalog.outside_users(root.kind)
            fate = UserFate.WAITS if unchecked else await self.fate_of(user)
            if fate is not UserFate.LEAVES:
                self._can_begin[root.uid] = False
                break
        return self._can_begin[root.uid]
