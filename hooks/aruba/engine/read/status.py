"""Reads the recorded status, and derives the little that the engine relies on (protocol §11).

A status can be older than the last reply, restored from a backup or edited by a person.

It is trusted only for the ID and whether a read has shown it, the recorded intent, a rejection of this generation, a
reported `Deleted`, and its times and digests.

A restored status is dropped. It is recognized by records under another UID together with times before the object's
creation. The object then adopts its resource as it does without a status.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta
from enum import Enum, auto
from typing import Any, NamedTuple

from hooks.aruba.engine.conversion.status import convert_status, is_accepted_restore
from hooks.aruba.engine.read.other_object import ids_in
from hooks.aruba.engine.read.remembered import Remembered, read_remembered
from hooks.aruba.engine.read.resize import OpenResize, read_resize
from hooks.aruba.model.annotations import (
    CreateAttempt,
    CreateMark,
    created_id,
    go_finalizer,
    is_copy,
    named_resource_id,
    reconcile_at,
)
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.observers import OBSERVED
from hooks.aruba.model.phases import Phase, Reason
from hooks.aruba.model.replaced import Replaced, read_replaced
from hooks.aruba.model.resource_status import ADOPTED, CREATED, TAKEN_OVER
from hooks.common.advice import Message
from hooks.common.advice.details import read_message
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw, strings_in
from hooks.common.reconcile.requeue import last_progress
from hooks.common.times import parse_time
from hooks.common.webhook_api.requests import Parent


class Origin(Enum):
    """Where the resource comes from."""

    CREATED = auto()
    """This operator created it for this object."""
    GO_OPERATOR = auto()
    """The Go operator created it for this object."""
    ADOPTED = auto()
    """It existed before. This includes a resource that the object only observes."""
    UNPROVEN = auto()
    """Only the status says that it was created here: a lookup must show the owner tag first."""


class History(Enum):
    """What the recorded status says about the resource's past."""

    NEW = auto()
    """No intent to create was recorded."""
    INTENT_RECORDED = auto()
    CREATED = auto()
    """The reply to a POST gave an ID."""
    ADOPTED = auto()
    """An adoption recorded an ID."""
    CONFIRMED = auto()
    """A lookup has seen the resource with this ID."""
    INVALID = auto()
    """The cloud found the request for this generation invalid."""
    DELETED = auto()
    """The status already says Deleted."""


ACCEPTED, REJECTED = "taken", "refused"
"""The result of the last change, the last word of `lastChange`."""
_TEXT_FIELDS = ("phase", "resourceID", "origin", "cloudState", "lastChange", "appliedSpec", "account", "installation")


class WaitingChange(NamedTuple):
    """A change that was sent and then postponed in favour of another change."""

    accepted: bool
    due: datetime | None


class PreviousStatus(NamedTuple):
    """The recorded status, with missing and invalid values as empty ones."""

    raw: Raw
    phase: str
    resource_id: str
    """The recorded ID: from the annotation of a create request, which no restored status can replace, or the status."""
    origin: str
    """`Created`, `TakenOver`, `Adopted` or `Observed`; empty before the resource exists."""
    phase_start: datetime | None
    """When the phase began or last made progress. Lookups and the timeout count from here."""
    next_attempt: datetime | None
    missing_since: datetime | None
    """Since when the API shows neither the resource nor its project."""
    last_change: str
    """Digest of the last change that was sent."""
    change_accepted: bool
    """The cloud accepted that change, but no later read has shown it."""
    applied_spec: str
    account: str
    """The account that showed the resource last; without an ID, the one that was to create it."""
    installation: str
    """The installation that managed the object at the last pass."""
    defaulted_fields: tuple[str, ...]
    name_conflicts: tuple[str, ...]
    cloud_state: str
    conditions: Mapping[str, Mapping[str, Any]]
    replaced: tuple[Replaced, ...] = ()
    """Earlier resources of this object, also those that are gone."""
    resize: OpenResize | None = None

    def is_replaced(self, resource_id: str) -> bool:
        return any(item.id == resource_id.lower() for item in self.replaced)

    @property
    def intent_recorded(self) -> bool:
        """Whether an intent to create was recorded at any time."""
        return Phase.CREATING in self.conditions

    @property
    def confirmed(self) -> bool:
        """Whether a read has shown the resource with the recorded ID, not only the reply to a POST."""
        creating = self.conditions.get(Phase.CREATING)
        return creating is None or creating.get("reason") == Reason.SYNCHRONIZED

    @property
    def was_active(self) -> bool:
        return Phase.ACTIVE in self.conditions

    @property
    def delete_accepted(self) -> bool:
        """Whether the cloud accepted our DELETE, so that the operator only waits for the end of the deletion."""
        return self.condition(Phase.DELETING).get("reason") == Reason.SYNCHRONIZING

    @property
    def deletion_sent(self) -> bool:
        """Whether it is too late for a policy or a dependent to stop the deletion."""
        return self.delete_accepted or self.phase == Phase.DELETED

    @property
    def hidden_fields(self) -> tuple[str, ...]:
        return strings_in(self.raw.get("hiddenFields"))

    @property
    def refused_since(self) -> datetime | None:
        return parse_time(self.raw.get("refusedSince"))

    @property
    def waiting_changes(self) -> dict[str, WaitingChange]:
        """The changes that were sent before the last one and are not done, by digest."""
        entries = [text.split() for text in strings_in(self.raw.get("waitingChanges"))]
        return {parts[0]: WaitingChange(parts[1] == ACCEPTED, parse_time(parts[2])) for parts in entries if parts[2:]}

    def accepted_change(self, digest: str) -> WaitingChange | None:
        """Returns the record of this change if the cloud has accepted it, whether or not it was sent last."""
        last = WaitingChange(self.change_accepted, self.next_attempt)
        change = last if digest == self.last_change else self.waiting_changes.get(digest)
        return change if change is not None and change.accepted else None

    @property
    def remembered(self) -> Remembered:
        return read_remembered(self.raw)

    @property
    def message(self) -> Message:
        """The last report. Only the code that reports may use more of it than its objects."""
        return read_message(self.raw, self.text_of("message"))

    def condition(self, name: str) -> Mapping[str, Any]:
        return self.conditions.get(name, {})

    def text_of(self, field: str) -> str:
        """Returns a string field of the status, such as an ID, or an empty string."""
        value = self.raw.get(field)
        return value if isinstance(value, str) else ""

    def texts_of(self, field: str) -> tuple[str, ...]:
        """Returns a field of the status that is a list of strings. Values of another type are left out."""
        return strings_in(self.raw.get(field))

    def ids_of(self, field: str) -> frozenset[str]:
        """Returns the recorded IDs of referenced resources, in lower case."""
        return ids_in(self.raw, field)

    @property
    def attaching(self) -> frozenset[str]:
        """The IDs that the running update asked to attach. They are ours, even if the spec has dropped them since."""
        return frozenset(self.text_of("lastChange").split()[1:-1])


def read_status(parent: Parent) -> PreviousStatus:
    """Reads a status. A value that is missing or has the wrong type counts as empty."""
    raw = {} if _is_from_backup(parent) else convert_status(parent.metadata, parent.status or {})
    replaced = read_replaced(parent.metadata, raw)
    if replaced and any(item.id == str(raw.get("resourceID")).lower() for item in replaced):
        raw = _forget_replaced_resource(raw)
    text = {key: str(raw.get(key) or "") for key in _TEXT_FIELDS}
    marked_id = created_id(parent.metadata)
    return PreviousStatus(
        raw=raw,
        phase=text["phase"],
        resource_id=text["resourceID"] if marked_id in ("", strip_id_suffix(text["resourceID"])) else marked_id,
        origin=text["origin"],
        phase_start=last_progress(raw),
        next_attempt=parse_time(raw.get("nextAttemptTime")),
        missing_since=parse_time(raw.get("missingSince")),
        last_change=text["lastChange"].partition(" ")[0],
        change_accepted=text["lastChange"].endswith(f" {ACCEPTED}"),
        applied_spec=text["appliedSpec"],
        account=text["account"],
        installation=text["installation"],
        defaulted_fields=strings_in(raw.get("defaultedFields")),
        name_conflicts=strings_in(raw.get("namesakes")),
        cloud_state=text["cloudState"],
        conditions=conditions_by_type(raw.get("conditions")),
        replaced=replaced,
        resize=read_resize(parent.metadata, raw),
    )


def _is_from_backup(parent: Parent) -> bool:
    """Whether the status is that of an earlier object, which a tool such as Velero has restored with the manifest.

    Such a status proves nothing, so the object adopts its resource as it does without one. The annotations alone do not
    tell, because a saved manifest can also be applied to the object that has the resource now.
    """
    meta, status = parent.metadata, parent.status or {}
    resource_id = str(status.get("resourceID") or status.get("lostResourceID") or "")
    if not resource_id or meta.creationTimestamp is None or not is_copy(meta):
        return False
    if is_accepted_restore(meta, status, resource_id):
        return False
    conditions = conditions_by_type(status.get("conditions")).values()
    times = filter(None, (parse_time(condition.get("lastTransitionTime")) for condition in conditions))
    return any(time < meta.creationTimestamp - timedelta(seconds=1) for time in times)  # both have whole seconds


def _forget_replaced_resource(raw: Raw) -> Raw:
    """Removes the replaced resource from a status whose update was lost, so that the intent is recorded again first."""
    conditions = [item for name, item in conditions_by_type(raw.get("conditions")).items() if name != Phase.CREATING]
    obsolete = ("resourceID", "origin", "cloudState", "appliedSpec", "lastChange")
    return {name: value for name, value in raw.items() if name not in obsolete} | {"conditions": conditions}


def is_reconcile_requested(parent: Parent) -> bool:
    """Whether the annotation reconcile-at has a value that the status does not show yet."""
    return reconcile_at(parent.metadata) not in ("", (parent.status or {}).get("lastHandledReconcileAt"))


def origin_of(previous: PreviousStatus, meta: ObjectMeta, attempt: CreateAttempt, singular: str) -> Origin:
    """Returns where the resource comes from, as far as the object proves it without a request to the cloud.

    A recorded attempt proves that we created it, and the finalizer of the Go operator that the Go operator did. The
    status proves nothing: if it is the only evidence, a lookup must show our owner tag.
    """
    if go_finalizer(singular) in meta.finalizers:
        return Origin.GO_OPERATOR
    if created_id(meta):
        return Origin.CREATED
    if previous.origin in (ADOPTED, OBSERVED) and previous.resource_id:
        return Origin.ADOPTED
    has_named_id = named_resource_id(meta) and not previous.is_replaced(named_resource_id(meta))
    if attempt.at is not None or not (previous.resource_id or has_named_id):
        return Origin.CREATED
    if has_named_id and previous.origin != CREATED:
        return Origin.ADOPTED
    return Origin.UNPROVEN


def mark_of(
    previous: PreviousStatus, origin: Origin, attempt: CreateAttempt, now: datetime, window: timedelta
) -> CreateMark:
    """Classifies the create mark, and corrects it if it contradicts the status.

    The mark `none` beside a creation under way was restored from a copy of the object: the true mark is lost. An
    adopted resource needs no mark, because the operator never sent a request for it.
    """
    mark, creating = attempt.mark(now, window), previous.condition(Phase.CREATING)
    under_way = creating.get("status") == "True" and creating.get("reason") == Reason.SYNCHRONIZING
    if mark is CreateMark.INTENT and under_way and not previous.resource_id:
        return CreateMark.MISSING
    adopted = origin is Origin.ADOPTED and previous.resource_id
    if adopted and mark is CreateMark.MISSING:
        return CreateMark.EXPIRED
    if previous.resource_id and not adopted and mark in (CreateMark.MISSING, CreateMark.INTENT):
        ended = parse_time(creating.get("lastTransitionTime"))
        if ended is not None and abs(now - ended) < window:  # so young that some reads may not show it
            mark = CreateMark.RECENT
    # The cloud accepted our DELETE, so it knew the resource, and a lookup that does not find it is expected.
    deleted = previous.delete_accepted and previous.next_attempt is None
    record = previous.resize
    deleted = deleted or bool(record and record.deleteAccepted and record.resourceID == previous.resource_id.lower())
    return CreateMark.EXPIRED if deleted and mark is CreateMark.RECENT else mark


def history_of(previous: PreviousStatus, meta: ObjectMeta, now: datetime, retry_now: bool = False) -> History:
    """Classifies the recorded status for `decide`. Deleted counts only while the object is being deleted.

    `retry_now`: a request that the cloud found invalid is sent again, for example because a person asked for it.
    """
    if previous.phase == Phase.DELETED and meta.deleting:
        return History.DELETED
    if previous.resource_id:
        if previous.confirmed:
            return History.CONFIRMED
        return History.ADOPTED if previous.origin in (ADOPTED, TAKEN_OVER, OBSERVED) else History.CREATED
    if not retry_now and _was_rejected_as_invalid(previous, meta.generation, now):
        return History.INVALID
    return History.INTENT_RECORDED if previous.intent_recorded else History.NEW


def _was_rejected_as_invalid(previous: PreviousStatus, generation: int, now: datetime) -> bool:
    """Whether the cloud found the request for this generation invalid and its backoff is not over."""
    failed = previous.condition(Phase.FAILED)
    if failed.get("status") != "True" or failed.get("reason") != Reason.VALIDATION_FAILED:
        return False
    retry_at = parse_time(previous.raw.get("nextAttemptTime")) or now
    return failed.get("observedGeneration") == generation and now < retry_at


def recorded_parents(kind: Kind, previous: PreviousStatus) -> dict[str, str] | None:
    """Returns the recorded IDs of the parents in the kind's cloud path, or None if one is missing."""
    ids = {name: previous.text_of(kind.parent_field(name).id_field) for name in kind.collection.placeholders}
    return ids if all(ids.values()) else None
