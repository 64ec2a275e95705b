"""The facts from which the guards decide whether a deletion may proceed. `collect_facts` collects them."""

from collections.abc import Mapping
from datetime import datetime
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.engine.observe.deletion.claimants import ResourceClaim
from hooks.aruba.engine.observe.deletion.deleted_together import AwaitedSource, UserFate
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.deletion.holders import Hold
from hooks.aruba.engine.observe.deletion.leftovers import Leftovers
from hooks.aruba.engine.observe.deletion.unmanaged import UnmanagedContents
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.policies import Policies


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


class ScheduledCopyFacts(NamedTuple):
    """What decides whether the deletion of a schedule's copy was asked for."""

    protected_source: OtherObject | None
    """A protected object that has the copied resource, or that has lost it."""
    namespace_deleting: bool
    source_allows_deletion: bool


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
    """The copies that remain in the cloud, and so prevent the deletion of this resource or of a descendant's."""
    copies: tuple[Descendant, ...] = ()
    """The objects of the copies of this resource."""
    endangered: tuple[Descendant, ...] = ()
    """The objects of the references `may_delete`, also those that do not exist, and their protected copies."""
    leftovers: Leftovers = Leftovers()
    awaited_source: AwaitedSource | None = None
    scheduled: ScheduledCopyFacts | None = None
    remaining_users: tuple[OtherObject, ...] = ()
    """The objects whose specs name this one, and which are not being deleted."""

    @property
    def remaining_copies(self) -> int:
        return sum(len(hold.rows) for hold in self.holds)

    @property
    def deletes_others_first(self) -> bool:
        """Whether children or copies are deleted before this resource, so that all obstacles must be known now."""
        return self.deletes_children or bool(self.copies)


class DeletionState(NamedTuple):
    """The dependents, and the facts if they were read. Without facts, nothing is deleted."""

    dependents: Dependents = Dependents()
    facts: DeletionFacts | None = None


def deletion_requested_at(ctx: Context) -> datetime:
    """Returns when the deletion was requested: for this object, or earlier for one of its owners."""
    owners = (owner.deleted_at for owner in ctx.ancestors if owner.deleted_at)
    return min((ctx.parent.metadata.deletionTimestamp or ctx.now, *owners))
