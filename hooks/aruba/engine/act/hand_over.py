"""Moves a resource from an old object to a new one, without a request to the cloud (protocol §20).

The new object adopts the resource, and first marks the old object. From then on the old object neither changes nor
deletes the resource. When the old object is deleted, it relabels its children and users before it is released.

The new object looks up the old object's ID in the collection that its own references lead to, and checks for rivals as
in any adoption. It records the resource with the old owner tag, and takes over the other records and the status fields
that describe the resource. If the reply is lost, the next pass repeats these steps. The old object is released only
when the new one is Active and owns the connection Secret, or after `SUCCESSOR_TIMEOUT`.

During a replacement (protocol §16), the new object copies the old object's records and continues the replacement. The
hand-over waits up to 30 s for the response to its create.

The new object takes the resource at once, and does not wait for the deletion of the old object, because many tools
prune only after the new objects are ready. The resource keeps its old owner tag, because several kinds cannot change
their tags.
"""

from contextlib import suppress
from datetime import timedelta
from functools import partial

from hooks.aruba.engine.act.delete import BATCH_SIZE, TIME_TO_REPORT, has_go_finalizer, release
from hooks.aruba.engine.act.outcome import Done, Result, annotate_self, first_stale, patch_other
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.relative_search import RelativeSearch
from hooks.aruba.model.annotations import (
    ADOPTING,
    ATTACHMENTS,
    CREATE_PENDING,
    CREATED_ID,
    HANDED_OVER,
    ITEMS_REQUESTED,
    MOVED_FROM,
    OVERWRITTEN_BY,
    OWNER_LABEL,
    OWNER_TAG,
    REPLACED,
    REQUESTED,
    RESIZING,
    RESOURCE_NAME,
    RESTORED,
    SECRET_REPLACED,
    USED_BY,
    ResourceLocation,
    create_attempt,
    mark_intent,
    recorded_value,
    resource_name,
    restore_mark,
    tag_of,
    user_label,
)
from hooks.aruba.model.live import Live
from hooks.aruba.model.moves import MOVE_LABEL, MOVED
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.replaced import mark_all_replaced
from hooks.aruba.model.resource_status import ADOPTED
from hooks.common.deadline import time_left
from hooks.common.kube_types.conditions import condition_of
from hooks.common.kube_types.objects import Changes
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.common.reconcile.ports import KubePort

SUCCESSOR_TIMEOUT = timedelta(seconds=60)
"""How long the old object waits for the first complete pass of the new one."""
_INHERITED_ANNOTATIONS = (ATTACHMENTS, ITEMS_REQUESTED, REQUESTED, REPLACED, RESIZING, RESTORED, SECRET_REPLACED)


async def mark_predecessor(assessment: Assessment, old: OtherObject, kube: KubePort) -> Stale | None:
    """Marks the old object as handed over, with a fenced write."""
    meta = assessment.parent.metadata
    return await patch_other(old, {HANDED_OVER: f"{meta.path} {old.uid}", USED_BY: None}, {}, kube)


async def hand_back(assessment: Assessment, ports: Ports) -> Result:
    """Starts a rename in the opposite direction. Without the label, the annotation counts as new (`returns_from`)."""
    other = assessment.returning_object
    assert other is not None, "`assess` chooses this step only for a reverted rename"
    annotations = {MOVED_FROM: assessment.parent.metadata.name}
    return await patch_other(other, annotations, {MOVE_LABEL: None}, ports.kube) or Done()


def inherited_tag(old: OtherObject) -> str:
    """Returns the tag under which the resource counts as created; empty if the old object had adopted it."""
    return "" if old.status.get("origin") == ADOPTED else tag_of(old.meta)


def inherited_annotations(assessment: Assessment, old: OtherObject, live: Live) -> dict[str, str | None]:
    """Returns the annotations to copy from the old object, and the cloud name, which a later restore looks for."""
    meta, collection = assessment.parent.metadata, assessment.kind.collection
    records: dict[str, str | None] = {
        name: f"{value} {meta.uid}" for name in _INHERITED_ANNOTATIONS if (value := old.recorded_value(name))
    }
    if assessment.move.takes_back:  # its records from before the rename are outdated, as is that of its create
        outdated: dict[str, str | None] = dict.fromkeys((HANDED_OVER, *_INHERITED_ANNOTATIONS))
        records = outdated | mark_intent(meta, assessment.tenant) | records
    if overwriters := old.annotation(OVERWRITTEN_BY):
        records[OVERWRITTEN_BY] = overwriters
    name_is_known = collection.by_name or collection.cloud_names or RESOURCE_NAME in meta.annotations
    if live.name != assessment.name and not name_is_known:
        records[RESOURCE_NAME] = live.name
    return records


def inherited_replacement(
    assessment: Assessment, old: OtherObject, location: ResourceLocation
) -> dict[str, str | None]:
    """Returns the annotations with which the new object continues a replacement, as if it had sent the last create.

    That create may have succeeded, so the new object needs its time, values, name and tag to find the resource.
    """
    meta, attempt = assessment.parent.metadata, create_attempt(old.meta)
    records: dict[str, str | None] = {ADOPTING: None, **location.to_annotations(meta)}
    records |= mark_all_replaced(meta, old.replaced)
    for name in (CREATE_PENDING, CREATED_ID, REQUESTED):
        records[name] = f"{value} {meta.uid}" if (value := old.recorded_value(name)) else None
    if not attempt.present:
        records |= restore_mark(meta, assessment.now, location.path)
    is_settled = attempt.present and (attempt.at is None or attempt.refused)
    records[OWNER_TAG] = None if is_settled else f"{tag_of(old.meta)} {meta.uid}"
    return {RESOURCE_NAME: meta.annotations.get(RESOURCE_NAME) or resource_name(old.meta), **records}


async def hand_over(assessment: Assessment, ports: Ports) -> Result:
    """Carries out the old object's side of a rename. `Done.gone` means that the object may be released."""
    meta, successor = assessment.parent.metadata, assessment.move.successor
    if successor is not None and recorded_value(meta, HANDED_OVER) is None:  # `kubectl replace` has removed it
        return await annotate_self(assessment, ports, {HANDED_OVER: f"{successor.key} {meta.uid}"}) or Done()
    if not meta.deleting:
        return Done(gone=assessment.goal is Goal.RELEASE)
    if successor is not None and not _is_successor_ready(assessment, successor):
        return Done()
    relabeled = await _relabel_dependents(assessment, successor, ports) if successor is not None else Done(gone=True)
    if isinstance(relabeled, Done) and relabeled.gone and has_go_finalizer(assessment):
        released = await release(assessment, ports)
        return released if isinstance(released, Stale) else relabeled
    return relabeled


def _is_successor_ready(assessment: Assessment, successor: OtherObject) -> bool:
    """Whether the new object has the resource, is ready for its dependents, and has taken the connection Secret.

    Kubernetes would otherwise delete that Secret together with the old object.
    """
    ready = condition_of(successor.status, "Ready")
    settled = successor.phase == Phase.ACTIVE and ready.get("reason") not in ("WaitingForSecret", MOVED)
    deleted_at = assessment.parent.metadata.deletionTimestamp or assessment.now
    has_taken_over = bool(successor.id or successor.status.get("replaces"))
    return has_taken_over and (settled or assessment.now - deleted_at > SUCCESSOR_TIMEOUT)


async def _relabel_dependents(assessment: Assessment, successor: OtherObject, ports: Ports) -> Result:
    """Points the labels of children and users to the new object, whose deletion finds them only by these labels.

    If another team's object cannot be written, its resource counts as one without an object, which is just as safe.
    """
    old, catalog, kube = assessment.as_object, assessment.catalog, ports.kube
    search = RelativeSearch(kube, successor)
    as_child: dict[str, str | None] = {f"{OWNER_LABEL}{old.kind.names.singular}": successor.uid}
    as_user: dict[str, str | None] = {user_label(old.uid): None, user_label(successor.uid): "true"}

    async def relabel(other: OtherObject, labels: Changes) -> Stale | None:
        if other.namespace in (old.namespace, successor.namespace):
            return await patch_other(other, {}, labels, kube)
        with suppress(RequestFailed):
            await patch_other(other, {}, labels, kube)
        return None

    for find, labels in (
        (partial(search.children, [old], catalog.children(old.kind)), as_child),
        (partial(search.users, old, catalog.users(old.kind)), as_user),
    ):
        found = await find()
        for start in range(0, len(found), BATCH_SIZE):
            if time_left(ports.clock) < TIME_TO_REPORT:
                return Done()
            batch = found[start : start + BATCH_SIZE]
            if stale := await first_stale((relabel(other, labels) for other in batch), kube):
                return stale
    return Done(gone=True)
