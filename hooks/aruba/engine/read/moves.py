"""Reads the objects that take part in a rename: the old one, the new one, and those of references (protocol §20)."""

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from hooks.aruba.engine.read.other_object import OtherObject, ids_in, list_kind, read_object, read_shared, wrap_object
from hooks.aruba.engine.read.policies import EngineSettings, namespace_annotations, read_policies
from hooks.aruba.engine.read.status import read_status
from hooks.aruba.model.annotations import HANDED_OVER, MOVED_FROM, MOVED_TO, create_attempt, recorded_value
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import ReferencedName
from hooks.aruba.model.moves import MOVE_LABEL, MOVED, move_digest, moved_from, parse_name
from hooks.aruba.model.phases import API_VERSION
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.reconcile.ports import KubePort
from hooks.common.webhook_api.requests import Parent, Related

MAX_RENAME_CHAIN = 4
"""How many renames in a row a reference follows, while the objects in between still exist."""


class Move(NamedTuple):
    """This object's role in a rename."""

    predecessor: OtherObject | None = None
    """The object that `moved-from` names, until this one has a resource. It may not exist."""
    consented: bool = False
    """Whether the predecessor lets this object take its resource."""
    handed_over: bool = False
    """Whether this object has given its resource away, so that it neither changes nor deletes it."""
    successor: OtherObject | None = None
    """The object that has the resource now, or is about to record it."""
    takes_back: bool = False
    """Whether the predecessor has the resource from this object, which has not been deleted since."""
    renamed: OtherObject | None = None
    """The object that had the name of this new one before a rename. Only for kinds that the cloud names itself."""

    @property
    def offered_id(self) -> str:
        """The ID of the resource that this object takes over; empty if there is none."""
        return self.predecessor.movable_id if self.predecessor is not None and self.consented else ""

    @property
    def continues_replacement(self) -> bool:
        """Whether the offered resource is being replaced, so that this object must still create the new one."""
        return self.predecessor is not None and self.consented and self.predecessor.still_in_effect is not None


async def read_move(kind: Kind, parent: Parent, settings: EngineSettings, kube: KubePort) -> Move:
    """Reads the predecessor or the successor. An object that takes no part in a rename needs no request."""
    meta = parent.metadata
    if HANDED_OVER in meta.annotations and (returning := await _read_return(kind, parent, kube)):
        return returning
    if recorded_value(meta, HANDED_OVER) is not None or condition_of(parent.status, "Ready").get("reason") == MOVED:
        return await _read_successor(kind, parent, kube)
    if HANDED_OVER in meta.annotations and not read_status(parent).resource_id:  # restored before its prune
        move = await _read_successor(kind, parent, kube)
        if move.handed_over:
            return move
    if kind.collection.cloud_names and MOVED_FROM not in meta.annotations:
        return await _read_renamed(kind, parent, kube)
    return await _read_predecessor(kind, parent, settings, kube)


async def _read_predecessor(kind: Kind, parent: Parent, settings: EngineSettings, kube: KubePort) -> Move:
    meta = parent.metadata
    old_name = moved_from(meta) if MOVED_FROM in meta.annotations and not meta.deleting else None
    if old_name is None or (previous := read_status(parent)).text_of("resourceID") or previous.was_active:
        return Move()
    if any(record.proven for record in previous.replaced):
        return Move()  # it has taken the resource, and is replacing it
    if (attempt := create_attempt(meta)).at is not None and not attempt.refused and not previous.replaced:
        return Move()  # it has asked for a resource of its own before it got the annotation
    predecessor = await read_object(kind, *old_name, kube)
    if previous.is_replaced(predecessor.id) and predecessor.still_in_effect is None:
        return Move()  # it has taken the resource, and a resize has deleted it
    new_name = ReferencedName(meta.namespace or "", meta.name)
    return Move(predecessor, await _has_consented(predecessor, new_name, settings, kube))


async def _read_return(kind: Kind, parent: Parent, kube: KubePort) -> Move | None:
    """Returns the move with which the old object of a rename takes its resource back, if it asks for that."""
    meta = parent.metadata
    own = wrap_object(kind, {"metadata": meta.model_dump(mode="json"), "status": parent.status})
    if meta.deleting or own.returns_from is None:
        return None
    holder = await read_object(kind, *own.returns_from, kube)
    has_same_resource = bool(own.id) and holder.id == own.id and holder.still_in_effect is None
    has_passed_it_on = holder.recorded_value(HANDED_OVER) not in (None, meta.path)
    return Move(holder, consented=True, takes_back=True) if has_same_resource and not has_passed_it_on else None


async def _read_renamed(kind: Kind, parent: Parent, kube: KubePort) -> Move:
    """Finds the object that was renamed from the name of this one, until this one asks the cloud for a resource."""
    meta = parent.metadata
    if meta.deleting or read_status(parent).resource_id or create_attempt(meta).at is not None:
        return Move()
    name = ReferencedName(meta.namespace or "", meta.name)
    for other in await list_kind(kind, kube, f"{MOVE_LABEL}={move_digest(name)}"):
        has_resource = bool(other.id) and not (other.handed_over or other.allows_deletion)
        if has_resource and other.namespace == name.namespace and other.moved_from == name:
            return Move(renamed=other)
    return Move()


async def _has_consented(old: OtherObject, new: ReferencedName, settings: EngineSettings, kube: KubePort) -> bool:
    """Whether the old object allows the move. Otherwise anybody who may adopt could take another team's resource.

    Its deletion counts as consent, unless it is protected.
    """
    if old.namespace == new.namespace or parse_name(old.annotation(MOVED_TO), old.namespace) == new:
        return True
    if not old.deleting:
        return False
    namespace = await kube.get_namespace(old.namespace)
    return not read_policies(old.meta, namespace_annotations(namespace), settings.default_policies).protected


async def _read_successor(kind: Kind, parent: Parent, kube: KubePort) -> Move:
    """Finds the object that has the same resource. It counts even if `kubectl replace` has removed the record."""
    meta, resource_id = parent.metadata, read_status(parent).resource_id
    others = [other for other in await list_kind(kind, kube) if other.uid != meta.uid]
    record = recorded_value(meta, HANDED_OVER)
    holders = (other for other in others if other.id and other.id == resource_id and not other.handed_over)
    name = meta.annotations.get(HANDED_OVER, "").partition(" ")[0]
    matches = (other for other in others if str(other.key) == name and other.moved_from == (meta.namespace, meta.name))
    pending = (other for other in matches if not (other.deleting or _has_unrelated_resource(other, resource_id)))
    successor = next(holders, None) or next(pending, None)
    return Move(handed_over=record is not None or successor is not None, successor=successor)


def _has_unrelated_resource(other: OtherObject, resource_id: str) -> bool:
    return bool(other.id and resource_id) and other.id != resource_id and not other.has_replaced(resource_id)


async def follow_rename(current: OtherObject, recorded_ids: Collection[str], kube: KubePort) -> OtherObject:
    """Returns the object that a name stands for: its successor if it was renamed, else the named object.

    Anybody can write `moved-from`. So an object in another Namespace counts only if it has the old object's ID, or one
    of the `recorded_ids`.

    References follow a rename by themselves, because an inherited reference is in no manifest that a commit could edit.
    """
    for _ in range(MAX_RENAME_CHAIN):
        if current.raw is not None and not current.handed_over:
            break
        found = await list_kind(current.kind, kube, f"{MOVE_LABEL}={move_digest(current.key)}")
        successor = next((other for other in found if _is_successor(other, current, recorded_ids)), None)
        if successor is None:
            break
        # A list has only summaries, and the name may be in use again without the webhook call showing it yet.
        before, after = await kube.gather(_read_again(other, kube) for other in (current, successor))
        if isinstance(before, KubeFailure):
            raise RequestFailed(before)
        if before.raw is not None and not before.handed_over:
            return before
        if isinstance(after, KubeFailure):
            raise RequestFailed(after)
        current = after
    return current


def _is_successor(other: OtherObject, old: OtherObject, recorded_ids: Collection[str]) -> bool:
    if other.moved_from != old.key or not other.id or old.id not in ("", other.id):
        return False
    return other.namespace == old.namespace or other.id == old.id or other.id.lower() in recorded_ids


async def _read_again(other: OtherObject, kube: KubePort) -> OtherObject | KubeFailure:
    """A failure is a result here, because the successor is not needed if the old name is in use again."""
    try:
        return await read_shared(other, kube)
    except RequestFailed as error:
        return error.failure


async def follow_references(references: Sequence[OtherObject], status: Raw, kube: KubePort) -> Related:
    """Returns the successors of these referenced objects, each under the name that the spec uses.

    The first pass of an object does not look, because most of what it lacks is just being applied too.
    """
    successors: Related = {}
    gone = [other for other in references if other.raw is None or other.handed_over] if status.get("phase") else []
    if not gone:
        return successors
    by_kind = [[other for other in gone if str(other.kind) == kind] for kind in sorted({str(o.kind) for o in gone})]
    # A new object has recorded nothing, but the object from which it inherits a reference has.
    fields = ((item, name) for item in (status, *(other.status for other in references)) for name in item)
    recorded_ids = {value for item, name in fields if name.endswith(("ID", "IDs")) for value in ids_in(item, name)}
    for renamed in await kube.gather(_find_renamed(of_kind, kube) for of_kind in by_kind):
        for other in renamed:
            successor = await follow_rename(other, recorded_ids, kube)
            if successor.key != other.key and successor.raw is not None:
                successors.setdefault(f"{other.kind}.{API_VERSION}", {})[str(other.key)] = successor.raw
    return successors


async def _find_renamed(objects: Sequence[OtherObject], kube: KubePort) -> list[OtherObject]:
    """Returns the objects that some object names in `moved-from`. They must be of one kind, which is listed once."""
    kind, digests = objects[0].kind, ",".join(sorted({move_digest(other.key) for other in objects}))
    old_names = {other.moved_from for other in await list_kind(kind, kube, f"{MOVE_LABEL} in ({digests})")}
    return [other for other in objects if other.key in old_names]


def merge_related(*parts: Mapping[str, Mapping[str, Raw]]) -> Related:
    """Merges these sets of related objects. If two objects have the same name, the later set wins."""
    merged: Related = {}
    for part in parts:
        for group, objects in part.items():
            merged[group] = {**merged.get(group, {}), **objects}
    return merged
