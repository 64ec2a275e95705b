"""Finds other objects that claim a resource whose object is being deleted, as after a rename (protocol §9.4).

A cached listing counts only if it was read after the deletion's delay.

An object claims a resource if it is not being deleted and has handed that resource over. Without a resource of its own,
it claims by `moved-from`, by `resource-id`, or by the cloud name below the same parent.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from enum import Enum, auto
from typing import NamedTuple

from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import CREATED_ID, MOVED_FROM, RESOURCE_ID, RESOURCE_NAME
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import ReferencedName
from hooks.aruba.model.phases import Phase
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import raw_at

MIN_OBJECTS_TO_CACHE = 100
"""A listing is cached only above this number of objects. Below it, each deletion lists its kind itself."""
CACHE_TTL = timedelta(seconds=10)


class ClaimBasis(Enum):
    """The way in which an object claims a resource."""

    MOVE = auto()
    """Its annotation moved-from names the object, and it has not taken the resource yet."""
    LATE_MOVE = auto()
    """Like MOVE, but the claimant created a resource of its own before it got the annotation."""
    UNRESOLVED_MOVE = auto()
    """Its annotation moved-from names no existing object, so it may be a misspelling of the target's name."""
    PREDECESSOR = auto()
    """It has handed the resource over and still exists, as when the commit with the rename is reverted."""
    REVERTED_MOVE = auto()
    """It is a new object with the target's former name. Without a cloud name, no other basis shows that."""
    ID = auto()
    NAME = auto()


class ResourceClaim(NamedTuple):
    """The claim of the object `claimant` to the resource of the object `target`."""

    target: OtherObject
    claimant: OtherObject
    basis: ClaimBasis
    has_predecessor: bool = False
    """Whether the claimant's annotation moved-from names an object that exists."""

    @property
    def reverts_rename(self) -> bool:
        return self.target.moved_from == self.claimant.key


class ClaimCandidates(NamedTuple):
    """The possible claimants in a listing of all objects of one kind."""

    listed_at: datetime
    claimants: tuple[OtherObject, ...]
    """The objects that have no resource, or take part in a rename."""
    names: frozenset[ReferencedName]
    """The names of all objects."""

    @classmethod
    def from_objects(cls, objects: Sequence[OtherObject], listed_at: datetime) -> ClaimCandidates:
        active = (other for other in objects if not (other.deleting or other.only_observes))
        former_names = {other.moved_from for other in objects if other.deleting}
        claimants = tuple(
            other
            for other in active
            if not other.id or other.moved_from or other.handed_over or other.key in former_names
        )
        return cls(listed_at, claimants, frozenset(other.key for other in objects))


class CandidateCache:
    """Caches the last listing of each kind with many objects. Otherwise deleting them all would take quadratic time."""

    def __init__(self) -> None:
        self._by_kind: dict[str, ClaimCandidates] = {}

    def get(self, kind: Kind, since: datetime, now: datetime) -> ClaimCandidates | None:
        """Returns a list that began at or after `since`, and is still recent."""
        cached = self._by_kind.get(str(kind))
        return cached if cached is not None and cached.listed_at >= max(since, now - CACHE_TTL) else None

    def put(self, kind: Kind, candidates: ClaimCandidates) -> None:
        if len(candidates.names) > MIN_OBJECTS_TO_CACHE:
            self._by_kind[str(kind)] = candidates


def find_claims(
    ctx: Context, targets: Sequence[OtherObject], candidates: ClaimCandidates, name: str
) -> list[ResourceClaim]:
    """Returns the claims to the resources of these objects of one kind. `name` is this object's name in the cloud."""
    claims = []
    for target in (target for target in targets if candidates.claimants and target.movable_id):
        names = {*_cloud_names(target), *([name] if target.uid == ctx.parent.metadata.uid else [])}
        for other in (other for other in candidates.claimants if other.uid != target.uid):
            has_predecessor = other.moved_from in candidates.names
            basis = _claim_basis(target, other, names, has_predecessor)
            if basis is not None:
                claims.append(ResourceClaim(target, other, basis, has_predecessor))
    return claims


def _claim_basis(target: OtherObject, other: OtherObject, names: set[str], old_exists: bool) -> ClaimBasis | None:
    if other.moved_from == target.key and not other.id:
        return ClaimBasis.MOVE
    if other.id and other.id.lower() == target.id.lower():
        return ClaimBasis.PREDECESSOR if other.handed_over else None  # `check_no_rival` decides other duplicates
    if other.moved_from == target.key and target.id:
        # An object that is older than the target names an earlier object of the same name.
        return ClaimBasis.LATE_MOVE if _creation_time(target) <= _creation_time(other) else None
    has_former_name = target.moved_from == other.key and _creation_time(target) <= _creation_time(other)
    if has_former_name and target.deleting and target.id and _shows_no_name(other):
        return ClaimBasis.REVERTED_MOVE
    # Only a rename takes over a resource that is being replaced.
    return None if other.id or not target.id else _basis_without_move(target, other, names, old_exists)


def _shows_no_name(other: OtherObject) -> bool:
    """Whether the manifest does not say which resource it means, as for a database backup, a grant or a restore."""
    if other.kind.collection.cloud_names:
        return True
    return not other.id and (other.kind.invocation is not None or not _cloud_names(other))


def _basis_without_move(
    target: OtherObject, other: OtherObject, names: set[str], old_exists: bool
) -> ClaimBasis | None:
    named_ids = {other.annotation(RESOURCE_ID).strip().lower()}
    if target.kind.collection.cloud_names:
        named_ids.add(other.annotation(CREATED_ID).partition(" ")[0].lower())
    if target.id.lower() in named_ids:
        return ClaimBasis.ID
    if not _may_have_same_parent(target, other):
        return None
    if not names.isdisjoint(_cloud_names(other)) or strip_id_suffix(target.id).lower() in named_ids:
        return ClaimBasis.NAME
    never_active = Phase.ACTIVE not in conditions_by_type(other.status.get("conditions"))
    unresolved = bool(other.annotation(MOVED_FROM)) and not old_exists and never_active
    return ClaimBasis.UNRESOLVED_MOVE if unresolved and other.namespace == target.namespace else None


def _creation_time(other: OtherObject) -> str:
    return str(other.metadata.get("creationTimestamp"))


def _cloud_names(other: OtherObject) -> set[str]:
    """Returns the names that the object's resource has, or would be looked for under."""
    collection = other.kind.collection
    if collection.by_name is not None:
        name = strip_id_suffix(other.id) or raw_at(other.spec, collection.by_name.field)
        return {name} if isinstance(name, str) else set()
    if name := other.annotation(RESOURCE_NAME):
        return {name}
    return {other.name, *([other.moved_from.name] if other.moved_from and not other.id else [])}


def _may_have_same_parent(target: OtherObject, other: OtherObject) -> bool:
    """Whether both objects may use the same collection. Within one Namespace, an unknown parent counts as the same."""
    owner = target.kind.owner
    if owner is None:
        return target.spec.get("tenant") == other.spec.get("tenant")
    if parent_ids := other.recorded_ids(owner):
        return parent_ids == target.recorded_ids(owner)
    new_same_ref = not other.phase and other.spec.get(owner.name) == target.spec.get(owner.name)
    return new_same_ref or other.namespace == target.namespace
