"""Composes the status: IDs, what the cloud shows, times and conditions.

A pass that finds nothing new must return an identical status, because every difference starts another pass
(protocol §12.3).

So a message that names the objects to wait for stays for a minute, and the message of a failed request ends with
`nextAttemptTime`. After a failed lookup, the message stays while the cause is the same, compared without trace IDs,
times and numbers. `lastTransitionTime` changes only with the status of its condition.
"""

from datetime import datetime, timedelta
from typing import Any

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import CLOUD_CHANGING_STEPS, PRESENT_STATES, Step
from hooks.aruba.engine.observe.differences.edits import as_text, recorded_edits, records_for_create
from hooks.aruba.engine.observe.differences.owned_items import item_records
from hooks.aruba.engine.observe.differences.rotation import secret_status
from hooks.aruba.engine.observe.differences.shared_tags import managed_tags
from hooks.aruba.engine.observe.differences.values import as_set, desired_values
from hooks.aruba.engine.observe.observation import FOREIGN_STATES, ResourceState, Use
from hooks.aruba.engine.observe.ownership.owners import conflict_record
from hooks.aruba.engine.observe.preflight.seed_minimum import minimum_fields
from hooks.aruba.engine.observe.replacement.rebuild import edited_fields
from hooks.aruba.engine.read.bindings import next_bindings, redirected_references
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.policies import inherited_policies
from hooks.aruba.engine.read.relatives import is_attached
from hooks.aruba.engine.read.remembered import UNKNOWN_OUTCOME_REASONS
from hooks.aruba.engine.read.status import ACCEPTED, REJECTED, History, Origin
from hooks.aruba.engine.report.conditions import build_conditions
from hooks.aruba.engine.report.hand_over import inherited_status
from hooks.aruba.engine.report.progress import (
    CHANGING_PHASES,
    PassReport,
    has_found_resource,
    has_progressed,
    next_attempt,
    report_text,
)
from hooks.aruba.engine.report.resizing import built_from_field, resize_fields
from hooks.aruba.engine.report.user_data import user_data_fields
from hooks.aruba.model.annotations import NOTHING_PENDING, RESOURCE_TENANT, owner_tag, recorded_value
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.live import Live, in_use
from hooks.aruba.model.long_form import omitted
from hooks.aruba.model.marks import At, Of, OfSource, ReadBy, UsedBy
from hooks.aruba.model.observers import OBSERVED
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.aruba.model.resource_status import ADOPTED, CREATED, TAKEN_OVER
from hooks.aruba.model.volatile_text import failure_digest
from hooks.common.advice.details import details_of
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first, one_line
from hooks.common.times import format_precise, format_time, parse_time

TICK = timedelta(milliseconds=1)
"""Times in the status are cut to milliseconds."""
FAILURE_MESSAGE_TTL = timedelta(minutes=2)
"""How long the message of a failed lookup is kept although the response differs."""


def compose_status(step: Step, assessment: Assessment, outcome: Outcome, report: PassReport, ended: datetime) -> Raw:
    """Returns the whole status. Fields that this module does not set keep their previous values."""
    if isinstance(outcome, KubeFailure) or (step is Step.RECORD_INTENT and isinstance(outcome, Failure)):
        step = Step.WAIT  # the step was not carried out
    live = None if assessment.situation.resource in FOREIGN_STATES else assessment.observation.live
    change = _last_change(step, assessment, outcome)
    status = dict(assessment.previous.raw)
    status.update(_parent_id_fields(assessment, report))
    status.update(_inherited_fields(assessment))
    status.update(_digest_fields(step, assessment, report, change))
    status["inheritedPolicies"] = inherited_policies(assessment.policies, assessment.parent.metadata) or None
    status["defaultedFields"] = list(assessment.defaulted_fields)
    if assessment.observation.ready is not None or step is Step.RECORD_INTENT:
        status["differingFields"] = [] if step is Step.RECORD_INTENT else _differing_fields(assessment)
    if step is Step.RECORD_INTENT or (assessment.observation.ready is not None and assessment.references.spec):
        status["hiddenFields"] = [] if step is Step.RECORD_INTENT else list(assessment.diff.hidden)
    status["refusedSince"] = _refused_since(step, assessment, outcome, report)
    status["replaces"] = _replaced_paths(step, assessment, outcome)
    status.update(_cloud_fields(step, assessment, outcome, live))
    status.update(_health_fields(step, assessment))
    status.update(minimum_fields(assessment, assessment.observation))
    status["lostResourceID"] = None if status.get("resourceID") else _lost_resource_id(assessment)
    status["ownerTag"] = _inherited_tag(assessment) if status.get("resourceID") else None
    status["tenantAdded"] = _has_added_tenant(assessment) or None
    status["boundReferences"] = next_bindings(assessment.kind, assessment.references, assessment.previous, status)
    status.update(_secret_fields(step, assessment, outcome))
    status.update(built_from_field(step, assessment))
    status.update(user_data_fields(step, assessment))
    status.update(_edit_fields(step, assessment, outcome))
    if step is Step.ADOPT and isinstance(outcome, Done) and not outcome.rival:
        status.update(inherited_status(assessment))
    status.update(resize_fields(step, assessment, outcome))
    status.update(_time_fields(assessment, report, ended, changed=change is not None))
    status["phase"] = str(report.phase)
    status["message"] = report_text(assessment, report)
    status |= {"details": details_of(report.full_message), "readFailure": None}
    status |= _cause_fields(step, assessment, outcome, report)
    status["observedGeneration"] = assessment.parent.metadata.generation
    status["conditions"] = build_conditions(assessment, report, ended, observed=live is not None)
    return {key: value for key, value in status.items() if value not in (None, [], "")}


def keep_failure_message(status: Raw, before: Raw, now: datetime) -> Raw:
    """Keeps the message of a failed lookup while the cause is the same, or while the message is new.

    Each response has a new trace ID and often another text. If the status changed with it, every pass would start the
    next one.
    """
    cause = failure_digest(str(status.get("message") or ""))
    time, _, earlier = str(before.get("readFailure") or "").partition(" ")
    is_new = (since := parse_time(time)) is not None and now - since < FAILURE_MESSAGE_TTL
    status = {**status, "readFailure": f"{format_time(now)} {cause}"}
    if status_outline(before) != status_outline(status) or not (cause == earlier or is_new):
        return status
    pairs = zip(status["conditions"], before["conditions"], strict=True)
    conditions = [{**new, "message": old.get("message", "")} for new, old in pairs]
    kept = {name: before.get(name) for name in ("message", "details", "readFailure")}
    return {name: value for name, value in {**status, **kept, "conditions": conditions}.items() if value is not None}


def _cause_fields(step: Step, assessment: Assessment, outcome: Outcome, report: PassReport) -> Raw:
    """Returns what later passes and `plan` must know about the reported problem."""
    previous, live, facts = assessment.previous, assessment.observation.live, assessment.deletion_facts
    reasons = {report.ready_reason, previous.condition("Ready").get("reason")} - {"Timeout"}
    error = previous.text_of("lastError") if len(reasons) < 2 or reasons <= set(UNKNOWN_OUTCOME_REASONS) else ""
    if step is Step.DONE or has_found_resource(assessment):
        error = ""
    if step in (Step.CREATE, Step.UPDATE):
        error = one_line(outcome.text) if isinstance(outcome, Failure) else ""
    owner = outcome.rival if isinstance(outcome, Done) and outcome.rival else assessment.conflict_owner
    return {
        "lastError": error,
        "conflict": conflict_record(live, owner) if live and report.ready_reason == "AlreadyExists" else None,
        "remainingCopies": (facts and facts.remaining_copies) or None,
    }


def status_outline(status: Raw) -> tuple[Any, ...]:
    """Returns phase and conditions without messages and times."""
    parts = ("type", "status", "reason", "observedGeneration")
    return status.get("phase"), [tuple(item.get(part) for part in parts) for item in status.get("conditions", ())]


def _replaced_paths(step: Step, assessment: Assessment, outcome: Outcome) -> list[str]:
    """Returns `status.replaces`. Paths that only the annotation has are omitted, because the status counts as proof."""
    paths = [item.path for item in assessment.pending_replaced if item.proven]
    begun = step is Step.RECORD_INTENT and assessment.diff.replaced and isinstance(outcome, Done)
    return [*paths, f"{assessment.path}/{old.id.lower()}"] if begun and (old := assessment.observation.live) else paths


def _last_change(step: Step, assessment: Assessment, outcome: Outcome) -> str | None:
    """Returns the digest of the change that this pass sent, the IDs to attach, and what became of it."""
    if step is not Step.UPDATE or not isinstance(outcome, (Done, Failure)):
        return None
    change, failed = assessment.diff.changes[0], isinstance(outcome, Failure)
    sent = change.add if isinstance(outcome, Done) or outcome.sent else frozenset()
    return " ".join((change.digest, *sorted(assessment.previous.attaching | sent), REJECTED if failed else ACCEPTED))


def _digest_fields(step: Step, assessment: Assessment, report: PassReport, change: str | None) -> Raw:
    """Returns the digests of the last change, until it is visible, and of the spec that the cloud last matched."""
    if step is Step.RECORD_INTENT:
        return {"lastChange": None, "waitingChanges": None, "appliedSpec": None}
    last = change or (None if report.phase is Phase.ACTIVE else assessment.previous.raw.get("lastChange"))
    digests = {"lastChange": last, "appliedSpec": _applied_spec(step, assessment) or assessment.previous.applied_spec}
    return {**digests, "waitingChanges": _waiting_changes(assessment)} if change or step is Step.DONE else digests


def _waiting_changes(assessment: Assessment) -> list[str]:
    """Returns the changes that were tried and are now postponed in favour of the change that this pass sent."""
    previous = assessment.previous
    tried = {**previous.waiting_changes, previous.last_change: (previous.change_accepted, previous.next_attempt)}
    waiting = [(item.digest, *tried[item.digest]) for item in assessment.diff.changes[1:] if item.digest in tried]
    now = assessment.now
    return [
        f"{key} {ACCEPTED if accepted else REJECTED} {format_precise(due or now)}" for key, accepted, due in waiting
    ]


def _applied_spec(step: Step, assessment: Assessment) -> str:
    """Returns the digest of the spec if the cloud matches it, apart from fields that cannot change.

    What differs after a takeover or a restore counts as applied, so that only later differences are drift.
    """
    first_after_takeover = assessment.starts_with_drift and not assessment.previous.applied_spec
    diff = assessment.diff
    unapplied = diff.irreplaceable or diff.protected or (diff.drift and not first_after_takeover)
    if step is not Step.DONE or assessment.goal is not Goal.KEEP or unapplied:
        return ""
    differs = assessment.diff.immutable or assessment.diff.drift
    return assessment.diff.digest if differs or not assessment.attach_blockers else ""


def _cloud_fields(step: Step, assessment: Assessment, outcome: Outcome, live: Live | None) -> Raw:
    """Returns the ID and what the cloud shows. A failure never removes an ID."""
    account = outcome.account if isinstance(outcome, Done) else ""
    if step is Step.RECORD_INTENT:
        return {"resourceID": None, "origin": None, "account": account, "cloudState": None, "namesakes": None}
    fields: Raw = {}
    if live is not None:
        fields = {
            "resourceID": live.id or assessment.previous.resource_id,
            "origin": _origin_value(assessment, live),
            "account": assessment.observation.account or assessment.previous.account,
            "installation": assessment.managed_by or str(assessment.installation),
            "cloudState": one_line(live.state, 64),
            "namesakes": list(assessment.name_conflicts),
            **_kind_fields(assessment, live),
            **_reference_id_fields(assessment, live),
            **_owned_item_fields(assessment),
        }
        if assessment.kind.reported_contents and assessment.observation.contents is not None:
            fields[assessment.kind.reported_contents.field] = list(assessment.observation.contents)
        if assessment.kind.keeps_other_tags:
            fields["managedTags"] = sorted(managed_tags(assessment, live))
    new = outcome.live if isinstance(outcome, Done) and not outcome.rival else None
    if new is not None and new.id and step in (Step.CREATE, Step.ADOPT):
        fields["resourceID"] = new.id
        if step is Step.CREATE:  # the response is the proof, because no lookup may show the owner tag
            fields |= {"origin": CREATED, "account": account}
        elif assessment.only_observes:
            fields["origin"] = OBSERVED
        elif assessment.situation.resource is ResourceState.ADOPTABLE:
            adopted_origin = TAKEN_OVER if assessment.origin is Origin.GO_OPERATOR else ADOPTED
            fields["origin"] = CREATED if isinstance(outcome, Done) and outcome.created else adopted_origin
    return fields


def _health_fields(step: Step, assessment: Assessment) -> Raw:
    """A new resource starts without the health of its predecessor."""
    if assessment.kind.health and step is Step.RECORD_INTENT:
        return assessment.kind.health.fields_for(None)
    return dict(assessment.observation.health.fields)


def _edit_fields(step: Step, assessment: Assessment, outcome: Outcome) -> Raw:
    """Returns `status.edits`, with the value that this pass has sent unless the cloud has clearly refused it."""
    kind, diff = assessment.kind, assessment.diff
    if step is Step.RECORD_INTENT:
        return {"edits": None}
    records = records_for_create(assessment) if step is Step.CREATE else [edit.record for edit in diff.edits]
    may_be_applied = isinstance(outcome, Done) or (isinstance(outcome, Failure) and outcome.sent)
    sent_fields = diff.changes[0].fields if step is Step.UPDATE and may_be_applied else ()
    entries = []
    for record in records:
        entry = record.model_dump(exclude_none=True)
        if record.field in sent_fields:
            entry["sent"] = as_text(desired_values(kind, assessment.references)[record.field])
            entry.pop("ignored", None)
        entries.append(entry)
    return {"edits": entries} if entries else {}


def _has_added_tenant(assessment: Assessment) -> bool:
    """Whether a Project names a tenant although it was created without one. The CRD's rule cannot read annotations."""
    if assessment.kind.owner is not None or "tenant" not in assessment.parent.spec:
        return False
    return recorded_value(assessment.parent.metadata, RESOURCE_TENANT) == ""


def _lost_resource_id(assessment: Assessment) -> str:
    """Returns the ID of the created resource that the object has given up as lost, because that 404 may be wrong."""
    previous = assessment.previous
    is_lost = assessment.situation.resource is ResourceState.GONE and not assessment.deletes_for_resize
    own_id = previous.text_of("resourceID") if is_lost and assessment.origin is Origin.CREATED else ""
    return own_id or previous.text_of("lostResourceID")


def _secret_fields(step: Step, assessment: Assessment, outcome: Outcome) -> Raw:
    """Returns the fingerprint of the Secret's value that the cloud has."""
    sent = outcome.secret if isinstance(outcome, Done) else None
    if sent is None and assessment.previous.resource_id and step is not Step.RECORD_INTENT:
        return secret_status(assessment)
    return (sent or Fingerprint()).to_status() | {"pendingSecret": None}


def _origin_value(assessment: Assessment, live: Live) -> str:
    """Returns where the resource comes from. It is shown to people, and helps if the metadata is lost."""
    if assessment.owner_tag in live.tags:
        return CREATED
    if assessment.only_observes:
        return OBSERVED
    if assessment.origin is Origin.GO_OPERATOR or assessment.previous.origin == TAKEN_OVER:
        return TAKEN_OVER
    if assessment.origin is Origin.ADOPTED:
        return ADOPTED
    return CREATED if assessment.attempt.at is not None or assessment.previous.origin == CREATED else ADOPTED


def _parent_id_fields(assessment: Assessment, report: PassReport) -> Raw:
    """Returns the IDs in the collection's path. A deletion needs them when the referenced objects are gone.

    If the resource may exist, they are those of the place where it was created.
    """
    not_begun = report.phase is Phase.PENDING and assessment.history is History.NEW and assessment.references.waits
    valid = assessment.goal is Goal.KEEP and not assessment.violations and not not_begun
    if not valid and assessment.situation.resource not in PRESENT_STATES:
        return {}
    ids = assessment.kind.collection.ids(assessment.path or "")
    creating = report.phase is Phase.CREATING and report.restart_clock
    if valid and (creating or assessment.create_mark in NOTHING_PENDING or assessment.history is History.NEW):
        ids = assessment.references.parent_ids(assessment.kind) or ids
    return {assessment.kind.parent_field(name).id_field: value for name, value in ids.items()}


def _inherited_tag(assessment: Assessment) -> str | None:
    """Returns the tag of a renamed or restored object, so that it outlasts `kubectl replace`."""
    uid = assessment.parent.metadata.uid
    return None if assessment.owner_tag == owner_tag(uid) else f"{assessment.owner_tag} {uid}"


def _inherited_fields(assessment: Assessment) -> Raw:
    """Returns the references that the spec omits. They prove ownership, so only valid ones are recorded."""
    fields: Raw = {}
    if assessment.goal is not Goal.KEEP:
        return fields
    if not assessment.previous.resource_id:
        fields = {field.name: None for field in assessment.kind.references if field.inherited is not None}
    for field in omitted(assessment.kind, assessment.parent.spec) if not assessment.violations else ():
        for other in assessment.references.for_field(field.name):
            fields[field.name] = {"name": other.name, "namespace": other.namespace}
    return fields


def _kind_fields(assessment: Assessment, live: Live) -> Raw:
    """Returns the status fields that the kind reads from the resource, such as an address."""
    fields: Raw = {}
    for name, marker in assessment.kind.status_marks:
        if isinstance(marker, ReadBy):
            fields[name] = _scalar(marker.read(live))
        elif isinstance(marker, At):
            fields[name] = _scalar(live.get(marker.path))
        elif isinstance(marker, Of):
            fields[name] = _scalar(_from_attached(assessment, live, name, marker))
        elif isinstance(marker, OfSource):
            fields[name] = _scalar(_from_source(assessment, live, name, marker))
        elif isinstance(marker, UsedBy):
            attached = [user for user in assessment.users if is_attached(assessment.kind, user, live.id)]
            users = list_first([f"{user.namespace}/{user.name}" for user in attached])
            fields[name] = _scalar(users if users and in_use(live) is not False else marker.read(live))
        is_missing = isinstance(marker, (ReadBy, At)) and fields[name] in (None, "")
        if is_missing and live.id == assessment.previous.text_of("resourceID"):
            del fields[name]  # a list may show less than a GET did
    return fields


def _owned_item_fields(assessment: Assessment) -> Raw:
    live = assessment.observation.ready
    keyed = assessment.kind.keyed
    if not live:
        return {}
    return {f.owned_items_field: [" ".join(item) for item in item_records(assessment, f, live)] for f in keyed}


def _scalar(value: Any) -> str | int | None:
    """Returns text and numbers. A status has no place for other values."""
    if isinstance(value, str):
        return one_line(value)
    return value if isinstance(value, int) and not isinstance(value, bool) else None


def _from_attached(assessment: Assessment, live: Live, name: str, mark: Of) -> Any:
    """Returns a status field of an address once it is attached. A pass that cannot tell adds no new value.

    An address that the spec has dropped is shown for as long as the cloud has it.
    """
    field = assessment.kind.by_name[mark.reference]
    dropped = assessment.previous.ids_of(field.id_field) - as_set(assessment.references.ids(field))
    value = _from_reference(assessment, live, mark)
    if value is None and dropped & as_set(field.read(assessment.kind.translated(live))):
        return assessment.previous.raw.get(name)
    references = assessment.references.for_field(mark.reference)
    use = next((assessment.observation.use.get(other.id.lower(), Use.UNKNOWN) for other in references), Use.UNKNOWN)
    was_shown = value == assessment.previous.raw.get(name) and live.id == assessment.previous.text_of("resourceID")
    return value if use is Use.ATTACHED or (use is Use.UNKNOWN and was_shown) else None


def _from_reference(assessment: Assessment, live: Live, mark: Of) -> Any:
    """Returns a status field of a referenced object while the cloud shows that the two are attached."""
    field = assessment.kind.by_name[mark.reference]
    attached = as_set(field.read(assessment.kind.translated(live)))
    if not attached and field in assessment.kind.edit_only:
        attached = as_set(_settled_id(assessment, field)) if assessment.origin is Origin.CREATED else attached
    elif not attached and field.name not in assessment.kind.mutable and assessment.origin is Origin.CREATED:
        attached = as_set(assessment.references.ids(field))  # the create attached it, and the cloud may hide that
    objects = [ref for ref in assessment.references.for_field(mark.reference) if ref.id.lower() in attached]
    return objects[0].status.get(mark.field) if objects else None


def _settled_id(assessment: Assessment, field: FieldSpec) -> str | None:
    """Returns the ID that counts as attached while the cloud shows none. An edit counts only once it is applied."""
    records = recorded_edits(assessment) | {edit.record.field: edit.record for edit in assessment.diff.edits}
    if field.name in records:
        return records[field.name].settled or None
    return next(iter(assessment.previous.ids_of(field.id_field) or as_set(assessment.references.ids(field))), None)


def _from_source(assessment: Assessment, live: Live, name: str, mark: OfSource) -> Any:
    """Returns the value that was recorded for this copy, or else the one that its source has now."""
    previous, source = assessment.previous, assessment.kind.source
    assert source is not None, "only a copy has this mark"
    is_same_copy = previous.confirmed and live.id == previous.text_of("resourceID")
    recorded = previous.raw.get(name) if is_same_copy else None
    return recorded or _from_reference(assessment, live, Of(source.name, mark.field))


def _reference_id_fields(assessment: Assessment, live: Live) -> Raw:
    """Returns the IDs of referenced resources: as the cloud shows them, without those that others attached."""
    fields: Raw = {}
    live = assessment.kind.translated(live)
    in_path = {assessment.kind.parent_field(name).name for name in assessment.kind.collection.placeholders}
    redirects = redirected_references(assessment.kind, assessment.references, assessment.previous)
    redirected = {*(ref.field for ref in redirects), *edited_fields(assessment, live)}
    for field in assessment.kind.references:
        if field.name in in_path or field.seed or (field.name in redirected and field.read(live) is None):
            continue
        if field.source:
            fields[field.id_field] = _source_id(assessment, field, live)
            continue
        desired, actual = assessment.references.ids(field), field.read(live) if field.at or field.read_by else None
        if field in assessment.kind.edit_only:
            shown = _id_value(False, desired, actual, assessment.previous.ids_of(field.id_field)) if actual else None
            fields[field.id_field] = shown or _settled_id(assessment, field)
            continue
        recorded = assessment.previous.ids_of(field.id_field)
        confirmed = isinstance(actual, frozenset) and field.name not in live.assumed
        if not assessment.previous.confirmed and assessment.attempt.at is not None and confirmed:
            recorded |= as_set(actual)  # the POST attached them, whatever the spec says by now
        recorded |= assessment.previous.attaching & as_set(actual)
        fields[field.id_field] = _id_value(field.many, desired, actual, recorded)
    for field in assessment.kind.occupies:
        if field.id_field in fields:
            fields[field.id_field] = _without_contradicted(assessment, fields[field.id_field])
    if "bootVolumeID" in fields:
        boot, data = fields.get("bootVolumeID"), fields.get("dataVolumeIDs") or []
        fields["volumeIDs"] = [*([boot] if boot else []), *data]
    return fields


def _without_contradicted(assessment: Assessment, ids: str | list[str] | None) -> str | list[str] | None:
    """Removes the addresses and volumes that the object reports as not attached."""
    contradicted = {item for item, use in assessment.observation.use.items() if use.contradicts}
    if isinstance(ids, list):
        return [item for item in ids if item not in contradicted]
    return None if ids in contradicted else ids


def _source_id(assessment: Assessment, field: FieldSpec, live: Live) -> str | None:
    """Returns the ID of the resource that was copied, or only its name if that is all that is known of a database.

    The referenced object may have another resource by now. Its ID counts only if the request has just named it, or if
    the statuses prove it.
    """
    previous, source = assessment.previous, next(iter(assessment.references.for_field(field.name)), None)
    known, shown = previous.text_of(field.id_field), field.read(live)
    if source is not None and source.id:
        is_copy = assessment.as_object.is_copy_of(source)
        just_requested = assessment.attempt.at is not None and not (known and previous.confirmed)
        if is_copy or just_requested:
            known = source.id.lower()
        elif is_copy is False and known == source.id.lower():  # the times show that the record is wrong
            known = ""
    return (known if shown in (None, strip_id_suffix(known)) else str(shown)) or None


def _id_value(many: bool, desired: Any, actual: Any, recorded: frozenset[str]) -> Any:
    managed = as_set(desired) | recorded
    if isinstance(actual, frozenset):
        ids = sorted(actual & managed)
    elif actual:
        ids = [next((item for item in (*recorded, *as_set(desired)) if strip_id_suffix(item) == actual), str(actual))]
    else:
        ids = sorted(managed if many else [desired] if desired else recorded)
    if many:
        return ids
    return ids[0] if ids else None


def _time_fields(assessment: Assessment, report: PassReport, ended: datetime, changed: bool) -> Raw:
    """Returns the start of the phase, its last progress, the end of the backoff, and since when a project is missing.

    A request counts as progress from the time of its response, so that earlier readings of the cloud are not used.
    """
    before = assessment.previous.raw
    phase_start = before.get("phaseStartTime") if report.phase in (*TIMED, Phase.FAILED) else None
    last_progress = phase_start and (before.get("lastProgressTime") or phase_start)
    if report.phase in TIMED:
        restart = report.restart_clock or assessment.previous.phase_start is None or has_progressed(assessment)
        last_progress = format_precise(ended + TICK) if restart else last_progress
        if phase_start is None or (restart and report.phase != assessment.previous.phase):
            phase_start = last_progress
    due = next_attempt(report, ended)
    lookup_failed = report.failure is not None and not assessment.retry_due
    change_waits = assessment.previous.last_change and report.phase in CHANGING_PHASES and not changed
    timed_out = report.reason is Reason.FAILED and report.ready_reason != "ExternallyDeleted"
    if due is None and (lookup_failed or change_waits or timed_out):
        due = before.get("nextAttemptTime")
    return {
        "phaseStartTime": phase_start,
        "lastProgressTime": None if last_progress == phase_start else last_progress,
        "nextAttemptTime": due,
        "missingSince": _missing_since(assessment, report, ended),
    }


def _differing_fields(assessment: Assessment) -> list[str]:
    """Includes the hidden fields that each change of an adopted resource needs, so that a user can correct them."""
    kind, live, fields = assessment.kind, assessment.observation.live, set(assessment.diff.unresolved_fields)
    if live is not None and assessment.origin is not Origin.CREATED:
        fields.update(kind.hidden_required_fields(live))
    return sorted(fields)


def _refused_since(step: Step, assessment: Assessment, outcome: Outcome, report: PassReport) -> str | None:
    """Returns since when the cloud refuses the request. An edit or a step that succeeds ends the series."""
    succeeded = isinstance(outcome, Done) and (step is Step.DONE or step in CLOUD_CHANGING_STEPS)
    since = report.refused_since or (None if succeeded or assessment.edited else assessment.previous.refused_since)
    return format_precise(since) if since else None


def _missing_since(assessment: Assessment, report: PassReport, ended: datetime) -> str | None:
    """Returns when a deletion first missed the whole project; it is confirmed some create windows later."""
    failures = (report.failure, assessment.observation.failure)
    before = assessment.previous.raw.get("missingSince")
    if assessment.goal is Goal.DELETE and any(f is not None and f.cause is Cause.NOT_VISIBLE for f in failures):
        return before or format_precise(ended)
    return None if assessment.observation.live is not None else before
