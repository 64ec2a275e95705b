"""Composes the status: IDs, what the cloud shows, times and conditions.

A pass that finds nothing new must return an identical status, because every difference starts another pass
(protocol §12.3).
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import PRESENT, Step
from hooks.aruba.engine.observe.made import records
from hooks.aruba.engine.observe.observation import OTHERS, ResourceState
from hooks.aruba.engine.observe.rotation import secret_status
from hooks.aruba.engine.observe.values import as_set
from hooks.aruba.engine.read.bindings import next_bindings, redirected
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.fingerprint import Fingerprint
from hooks.aruba.engine.read.relatives import is_attached
from hooks.aruba.engine.read.status import ACCEPTED, ADOPTED, CREATED, REJECTED, TAKEN_OVER, History, Origin
from hooks.aruba.engine.report.conditions import conditions
from hooks.aruba.engine.report.moved import inherited_status
from hooks.aruba.engine.report.progress import Progress, has_progressed, next_attempt
from hooks.aruba.engine.report.wording import same_failure
from hooks.aruba.model.annotations import NOTHING_PENDING
from hooks.aruba.model.by_name import unstamped
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.long_form import omitted
from hooks.aruba.model.marks import At, Of, Seen, UsedBy
from hooks.aruba.model.phases import TIMED, Phase, Reason
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import one_line, some_of
from hooks.meta.times import format_precise

TICK = timedelta(milliseconds=1)
"""Times in the status are cut to milliseconds."""
_AFTER_A_CHANGE = (Phase.UPDATING, Phase.WAITING, Phase.FAILED)


def compose_status(step: Step, ctx: Assessment, outcome: Outcome, progress: Progress, ended: datetime) -> Raw:
    """Returns the whole status. Fields of the previous one that nothing here sets stay."""
    if isinstance(outcome, KubeFailure) or (step is Step.RECORD_INTENT and isinstance(outcome, Failure)):
        step = Step.WAIT  # the step was not carried out
    live = None if ctx.situation.resource in OTHERS else ctx.observation.live
    change = _last_change(step, ctx, outcome)
    status = dict(ctx.previous.raw)
    status.update(_parents(ctx, progress))
    status.update(_inherited(ctx))
    status.update(_digests(step, ctx, progress, change))
    status["defaultedFields"] = list(ctx.defaulted_fields)
    if ctx.observation.ready is not None or step is Step.RECORD_INTENT:
        status["differingFields"] = [] if step is Step.RECORD_INTENT else ctx.diff.lasting
    status["replaces"] = _replaces(step, ctx, outcome)
    status.update(_resource(step, ctx, outcome, progress, live))
    status["boundReferences"] = next_bindings(ctx.kind, ctx.references, ctx.previous, status)
    status.update(_secret(step, ctx, outcome))
    if step is Step.ADOPT and isinstance(outcome, Done) and not outcome.rival:
        status.update(inherited_status(ctx))
    status.update(_times(ctx, progress, ended, changed=change is not None))
    status["phase"] = str(progress.phase)
    status["message"] = progress.message
    status["observedGeneration"] = ctx.parent.metadata.generation
    status["conditions"] = conditions(ctx, progress, ended, seen=live is not None)
    return {key: value for key, value in status.items() if value not in (None, [], "")}


def keep_wording(status: Raw, before: Raw, now: datetime) -> Raw:
    """Keeps the message of a failed lookup while the cause is the same.

    Each response has a new trace ID and often another text. If the status changed with it, every pass would start the
    next one.
    """
    text, earlier = str(status.get("message") or ""), str(before.get("message") or "")
    if outline(before) != outline(status) or not same_failure(text, earlier, now):
        return status
    pairs = zip(status["conditions"], before["conditions"], strict=True)
    worded = [{**new, "message": old.get("message", "")} for new, old in pairs]
    return {**status, "message": before.get("message", ""), "conditions": worded}


def outline(status: Raw) -> tuple[Any, ...]:
    """Returns phase and conditions without messages and times."""
    parts = ("type", "status", "reason", "observedGeneration")
    return status.get("phase"), [tuple(item.get(part) for part in parts) for item in status.get("conditions", ())]


def _replaces(step: Step, ctx: Assessment, outcome: Outcome) -> list[str]:
    """What only the annotation says stays out, since the status counts as a proof."""
    paths = [one.path for one in ctx.left_over if one.proven]
    begun = step is Step.RECORD_INTENT and ctx.diff.replaced and isinstance(outcome, Done)
    return [*paths, f"{ctx.path}/{old.id.lower()}"] if begun and (old := ctx.observation.live) else paths


def _last_change(step: Step, ctx: Assessment, outcome: Outcome) -> str | None:
    """Returns the digest of the change that this pass sent, the IDs to attach, and what became of it."""
    if step is not Step.UPDATE or not isinstance(outcome, (Done, Failure)):
        return None
    change, failed = ctx.diff.changes[0], isinstance(outcome, Failure)
    sent = change.add if isinstance(outcome, Done) or outcome.sent else frozenset()
    return " ".join((change.digest, *sorted(ctx.previous.attaching | sent), REJECTED if failed else ACCEPTED))


def _digests(step: Step, ctx: Assessment, progress: Progress, change: str | None) -> Raw:
    """Returns the digests of the last change, until it is visible, and of the spec that the cloud last matched."""
    if step is Step.RECORD_INTENT:
        return {"lastChange": None, "waitingChanges": None, "appliedSpec": None}
    last = change or (None if progress.phase is Phase.ACTIVE else ctx.previous.raw.get("lastChange"))
    digests = {"lastChange": last, "appliedSpec": _applied_spec(step, ctx) or ctx.previous.applied_spec}
    return {**digests, "waitingChanges": _waiting_changes(ctx)} if change or step is Step.DONE else digests


def _waiting_changes(ctx: Assessment) -> list[str]:
    """Returns the changes that were tried and now give way to the one that this pass sent."""
    previous = ctx.previous
    tried = {**previous.waiting_changes, previous.last_change: (previous.change_accepted, previous.next_attempt)}
    waiting = [(change.digest, *tried[change.digest]) for change in ctx.diff.changes[1:] if change.digest in tried]
    return [f"{one} {ACCEPTED if taken else REJECTED} {format_precise(due or ctx.now)}" for one, taken, due in waiting]


def _applied_spec(step: Step, ctx: Assessment) -> str:
    """Returns the digest of the spec if the cloud matches it, apart from fields that cannot change.

    What the Go operator left different counts as applied, so that only later differences are drift. A copy of
    another source does not, because a source that matched once is not compared again.
    """
    first = ctx.origin is Origin.GO_OPERATOR and not ctx.previous.applied_spec
    wrong_source = any(ctx.kind.by_name[one.field].source for one in ctx.diff.immutable)
    unapplied = wrong_source or ctx.diff.irreplaceable or ctx.diff.protected or (ctx.diff.drift and not first)
    if step is not Step.DONE or ctx.goal is not Goal.KEEP or unapplied:
        return ""
    differs = ctx.diff.immutable or ctx.diff.drift
    return ctx.diff.digest if differs or not ctx.waits_to_attach else ""


def _resource(step: Step, ctx: Assessment, outcome: Outcome, progress: Progress, live: Live | None) -> Raw:
    """Returns the ID and what the cloud shows. A failure never removes an ID."""
    account = outcome.account if isinstance(outcome, Done) else ""
    if step is Step.RECORD_INTENT:
        return {"resourceID": None, "origin": None, "account": account, "cloudState": None, "namesakes": None}
    fields: Raw = {}
    if live is not None:
        fields = {
            "resourceID": live.id or ctx.previous.resource_id,
            "origin": _origin(ctx, live),
            "account": ctx.observation.account or ctx.previous.account,
            "installation": ctx.managed_by or str(ctx.installation),
            "cloudState": one_line(live.state, 64),
            "namesakes": list(ctx.namesakes),
            **_shown(ctx, live),
            **_references(ctx, live),
            **_made(ctx),
        }
    new = outcome.live if isinstance(outcome, Done) and not outcome.rival else None
    if new is not None and new.id and step in (Step.CREATE, Step.ADOPT):
        fields["resourceID"] = new.id
        if step is Step.CREATE:  # the response showed the owner tag, which may be gone at the first lookup
            fields |= {"origin": CREATED, "account": account}
        elif ctx.situation.resource is ResourceState.ADOPTABLE:
            existed = TAKEN_OVER if ctx.origin is Origin.GO_OPERATOR else ADOPTED
            fields["origin"] = CREATED if isinstance(outcome, Done) and outcome.created else existed
    return fields


def _secret(step: Step, ctx: Assessment, outcome: Outcome) -> Raw:
    """Returns the fingerprint of the Secret's value that the cloud has."""
    sent = outcome.secret if isinstance(outcome, Done) else None
    if sent is None and ctx.previous.resource_id and step is not Step.RECORD_INTENT:
        return secret_status(ctx)
    return (sent or Fingerprint()).status() | {"pendingSecret": None}


def _origin(ctx: Assessment, live: Live) -> str:
    """Returns where the resource comes from. It is shown to people, and helps if the metadata is lost."""
    if ctx.owner_tag in live.tags:
        return CREATED
    if ctx.origin is Origin.GO_OPERATOR or ctx.previous.origin == TAKEN_OVER:
        return TAKEN_OVER
    if ctx.origin is Origin.ADOPTED:
        return ADOPTED
    return CREATED if ctx.attempt.at is not None or ctx.previous.origin == CREATED else ADOPTED


def _parents(ctx: Assessment, progress: Progress) -> Raw:
    """Returns the IDs in the collection's path. A deletion needs them when the referenced objects are gone.

    If the resource may exist, they are those of the place where it was created.
    """
    not_begun = progress.phase is Phase.PENDING and ctx.history is History.NEW and ctx.references.waits
    valid = ctx.goal is Goal.KEEP and not ctx.violations and not not_begun
    if not valid and ctx.situation.resource not in PRESENT:
        return {}
    ids = ctx.kind.collection.ids(ctx.path or "")
    creating = progress.phase is Phase.CREATING and progress.restart_clock
    if valid and (creating or ctx.mark in NOTHING_PENDING or ctx.history is History.NEW):
        ids = ctx.references.parent_ids(ctx.kind) or ids
    return {ctx.kind.parent_field(name).id_field: value for name, value in ids.items()}


def _inherited(ctx: Assessment) -> Raw:
    """Returns the references that the spec omits. They prove ownership, so only permitted ones are recorded."""
    fields: Raw = {}
    if ctx.goal is not Goal.KEEP:
        return fields
    if not ctx.previous.resource_id:
        fields = {field.name: None for field in ctx.kind.references if field.inherited is not None}
    for field in omitted(ctx.kind, ctx.parent.spec) if not ctx.violations else ():
        for other in ctx.references.of(field.name):
            fields[field.name] = {"name": other.name, "namespace": other.namespace}
    return fields


def _shown(ctx: Assessment, live: Live) -> Raw:
    """Returns the status fields that the kind reads from the resource, such as an address."""
    fields: Raw = {}
    for name, mark in ctx.kind.status_marks:
        if isinstance(mark, Seen):
            fields[name] = _plain(mark.read(live))
        elif isinstance(mark, At):
            fields[name] = _plain(live.get(mark.path))
        elif isinstance(mark, Of):
            fields[name] = _plain(_from_reference(ctx, live, mark))
        elif isinstance(mark, UsedBy):
            attached = [user for user in ctx.users if is_attached(ctx.kind, user, live.id)]
            users = some_of([f"{user.namespace}/{user.name}" for user in attached])
            fields[name] = _plain(users or mark.read(live))
        if isinstance(mark, (Seen, At)) and fields[name] in (None, "") and live.id == ctx.previous.id_of("resourceID"):
            del fields[name]  # a list may show less than a GET did
    return fields


def _made(ctx: Assessment) -> Raw:
    live = ctx.observation.ready
    return {f.made_field: [" ".join(one) for one in records(ctx, f, live)] for f in ctx.kind.keyed} if live else {}


def _plain(value: Any) -> str | int | None:
    """Returns text and numbers. A status has no place for other values."""
    if isinstance(value, str):
        return one_line(value)
    return value if isinstance(value, int) and not isinstance(value, bool) else None


def _from_reference(ctx: Assessment, live: Live, mark: Of) -> Any:
    """Returns a status field of a referenced object while the cloud shows that the two are attached."""
    field = ctx.kind.by_name[mark.reference]
    attached = as_set(field.read(ctx.kind.translated(live)))
    if not attached and field.name not in ctx.kind.mutable and ctx.origin is Origin.CREATED:
        attached = as_set(ctx.references.ids(field))  # the create attached it, and the cloud may hide that
    objects = [reference for reference in ctx.references.of(mark.reference) if reference.id.lower() in attached]
    return objects[0].status.get(mark.field) if objects else None


def _references(ctx: Assessment, live: Live) -> Raw:
    """Returns the IDs of referenced resources: as the cloud shows them, without those that others attached."""
    fields: Raw = {}
    live = ctx.kind.translated(live)
    in_path = {ctx.kind.parent_field(name).name for name in ctx.kind.collection.placeholders}
    refused = {reference.field for reference in redirected(ctx.kind, ctx.references, ctx.previous)}
    for field in ctx.kind.references:
        if field.name in in_path or field.seed or (field.name in refused and field.read(live) is None):
            continue
        desired, actual = ctx.references.ids(field), field.read(live) if field.at or field.seen else None
        recorded = ctx.previous.ids_of(field.id_field)
        shown = isinstance(actual, frozenset) and field.name not in live.assumed
        if not ctx.previous.confirmed and ctx.attempt.at is not None and shown:
            recorded |= as_set(actual)  # the POST attached them, whatever the spec says by now
        recorded |= ctx.previous.attaching & as_set(actual)
        fields[field.id_field] = _id_value(field.many, desired, actual, recorded)
    if "bootVolumeID" in fields:
        boot, data = fields.get("bootVolumeID"), fields.get("dataVolumeIDs") or []
        fields["volumeIDs"] = [*([boot] if boot else []), *data]
    return fields


def _id_value(many: bool, desired: Any, actual: Any, recorded: frozenset[str]) -> Any:
    ours = as_set(desired) | recorded
    if isinstance(actual, frozenset):
        ids = sorted(actual & ours)
    elif actual:
        ids = [next((one for one in (*recorded, *as_set(desired)) if unstamped(one) == actual), str(actual))]
    else:
        ids = sorted(ours if many else [desired] if desired else recorded)
    if many:
        return ids
    return ids[0] if ids else None


def _times(ctx: Assessment, progress: Progress, ended: datetime, changed: bool) -> Raw:
    """Returns the start of the phase, its last progress, the end of the backoff, and since when a project is missing.

    A request counts as progress when it was answered: no earlier reading of the cloud counts for it.
    """
    before = ctx.previous.raw
    began = before.get("phaseStartTime") if progress.phase in (*TIMED, Phase.FAILED) else None
    start = began and (before.get("lastProgressTime") or began)
    if progress.phase in TIMED:
        again = progress.restart_clock or ctx.previous.phase_start is None or has_progressed(ctx)
        start = format_precise(ended + TICK) if again else start
        began = start if began is None or (again and progress.phase != ctx.previous.phase) else began
    due = next_attempt(progress, ended)
    lookup_failed = progress.failure is not None and not ctx.retry_due
    change_waits = ctx.previous.last_change and progress.phase in _AFTER_A_CHANGE and not changed
    if due is None and (lookup_failed or change_waits or progress.reason is Reason.FAILED):
        due = before.get("nextAttemptTime")
    return {
        "phaseStartTime": began,
        "lastProgressTime": None if start == began else start,
        "nextAttemptTime": due,
        "missingSince": _missing(ctx, progress, ended),
    }


def _missing(ctx: Assessment, progress: Progress, ended: datetime) -> str | None:
    """Returns when a deletion first missed the whole project; it is confirmed some create windows later."""
    failures = (progress.failure, ctx.observation.failure)
    before = ctx.previous.raw.get("missingSince")
    if ctx.goal is Goal.DELETE and any(f is not None and f.cause is Cause.BLIND for f in failures):
        return before or format_precise(ended)
    return None if ctx.observation.live is not None else before
