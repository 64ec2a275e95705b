"""Reports on a resource that is ready: changes, drift, and what else a person should know about it."""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import Any

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.resize import describe_fields
from hooks.aruba.engine.decide.step import MAX_CHANGE_BACKOFF, is_change_given_up
from hooks.aruba.engine.observe.differences.diff import ImmutableField, compared_values
from hooks.aruba.engine.observe.differences.edits import EditState
from hooks.aruba.engine.observe.differences.hidden_fields import find_uneditable_fields
from hooks.aruba.engine.observe.differences.rotation import secret_error
from hooks.aruba.engine.observe.differences.values import value_pairs
from hooks.aruba.engine.observe.observation import ResourceState, Use
from hooks.aruba.engine.observe.ownership.owners import fits_attempt_time
from hooks.aruba.engine.observe.replacement.rebuild import built_values, has_consent
from hooks.aruba.engine.read.bindings import lost_references
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.policies import keeps_resource
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.engine.read.users import user_conflicts
from hooks.aruba.engine.report.messages import EXPIRED_NOTE, cloud_reason, format_value
from hooks.aruba.engine.report.progress import PassReport, next_poll
from hooks.aruba.engine.report.user_data import user_data_notes
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import DRIFT_POLICY, MOVED_FROM, RESOURCE_ID, RESOURCE_NAME, CreateMark, reconcile_at
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.digest import digest
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import ATTACHING, NOT_ATTACHED, Phase, Reason
from hooks.aruba.model.remedies import advise_step
from hooks.aruba.model.sent import read_attachments
from hooks.aruba.needs import missing_members
from hooks.common.advice import Advice, Message
from hooks.common.reconcile import requeue
from hooks.common.text import capitalize, list_first, one_line
from hooks.common.times import parse_time

CHANGE_BACK = advise_step("To keep the value of the spec, undo the change in the console if that is possible")
FOLLOW_CLOUD = advise_step("Set the spec to the cloud's value (this changes nothing in the cloud)")
SET_TWICE = advise_step("To have the spec's value applied instead, set the cloud's value first, and then yours again")
GIVE_UP = advise_step("To give up, revert the edit")
ATTACH_IN_CONSOLE = advise_step("Attach it in the cloud's console, or ask Aruba's support to do so")
ATTACHED_AFTER = timedelta(minutes=2)
"""How long an address or a volume may look unused although its user is ready."""


def report_updating(assessment: Assessment, outcome: Outcome) -> PassReport:
    """Reports a change that the cloud accepted. It is sent again only after it has had time to become visible."""
    change = assessment.diff.changes[0]
    fields = ", ".join(f"spec.{name}" for name in change.fields)
    later = f". Only then does the operator remove {', '.join(sorted(change.postponed))}" if change.postponed else ""
    start = assessment.previous.phase_start or assessment.now
    elapsed = (assessment.now - start).total_seconds() if assessment.is_resend else 0.0
    phase = Phase.UPDATING if assessment.previous.was_active else Phase.WAITING
    return PassReport(
        phase,
        Reason.SYNCHRONIZING,
        f"Waiting until the cloud has applied {fields}{later}",
        str(phase),
        restart_clock=not assessment.is_resend,
        requeue_after=requeue.USUAL_FIRST_POLL,
        backoff=max(requeue.CHANGE_VISIBLE_AFTER, min(elapsed / 2, MAX_CHANGE_BACKOFF)),
    )


def report_without_effect(assessment: Assessment) -> PassReport | None:
    """Reports an accepted change that has had its time, and that the operator sends again much later, or not at all."""
    live, change = assessment.observation.ready, next(iter(assessment.diff.changes), None)
    if not (live and change):
        return None
    is_given_up = assessment.backoff_over and is_change_given_up(assessment, assessment.observation, change)
    if not (is_given_up or (assessment.is_resend and assessment.overdue)):
        return None
    fields = ", ".join(f"spec.{name}" for name in change.fields)
    reason = cloud_reason(assessment)
    cause = f" ({reason})" if reason else ""
    text = f"The cloud has accepted the change of {fields}, but has not applied it{cause}"
    resend = remedies.SEND_AGAIN.advise(assessment.subject, value=assessment.previous.text_of("nextAttemptTime") or "1")
    advice = (resend, GIVE_UP)
    phase = Phase.UPDATING if assessment.previous.was_active else Phase.WAITING
    after = next_poll(assessment)
    return PassReport(
        phase, Reason.SYNCHRONIZING, text, str(phase), stalled=is_given_up, requeue_after=after, advice=advice
    )


def report_deleting_replaced(assessment: Assessment, outcome: Outcome) -> PassReport:
    """Reports that the new resource is ready, while the replaced resource is still in effect."""
    old_id = assessment.pending_replaced[0].id
    text = f"Waiting until the cloud has deleted the replaced resource {old_id}"
    if isinstance(outcome, Done) and outcome.awaited:
        text = f"The replaced resource {old_id} is kept until {outcome.awaited} has its new security group"
    begins = assessment.previous.phase not in (Phase.UPDATING, Phase.FAILED)
    sent = isinstance(outcome, Done) and outcome.live is not None
    after = requeue.USUAL_FIRST_POLL if begins or sent else next_poll(assessment)
    return PassReport(Phase.UPDATING, Reason.SYNCHRONIZING, text, "Updating", restart_clock=begins, requeue_after=after)


def with_replacement_note(assessment: Assessment, report: PassReport) -> PassReport:
    """Adds to the message of a replacement that is stuck what has become of the old resource, and the way back."""
    is_stuck = report.message and (report.failure is not None or report.stalled)
    if not (is_stuck and assessment.pending_replaced) or assessment.goal is not Goal.KEEP:
        return report
    old = assessment.pending_replaced[-1]
    if assessment.observation.ready is not None or old.id in report.message:
        return report
    note = f"The operator has not deleted the replaced resource {old.id}"
    if old.deleted_at is not None:
        note = f"The replaced resource {old.id} may be deleted already. To get its values back, revert the edit"
    return report._replace(message=f"{report.message}. {note}")


def report_lost_with_reference(assessment: Assessment) -> PassReport | None:
    """Reports not Ready before the absence of the resource is proven, if a referenced resource is lost too."""
    lost = lost_references(assessment.kind, assessment.references, assessment.previous)
    missing = assessment.situation.resource in (ResourceState.GONE, ResourceState.NOT_FOUND)
    just_lost = missing and assessment.previous.phase == Phase.ACTIVE and lost
    if not just_lost or assessment.kind.overwrites or assessment.expiry_violations:
        return None
    text = (
        f"The cloud no longer shows the resource {assessment.previous.resource_id}, and {lost[0]} has lost its "
        "resource too. The operator checks again before it treats the resource as deleted"
    )
    return PassReport(Phase.ACTIVE, Reason.SYNCHRONIZED, text, "ResourceMissing", requeue_after=next_poll(assessment))


def report_up_to_date(assessment: Assessment, outcome: Outcome) -> PassReport:
    """Reports that nothing is left to send, with the differences that no request can resolve."""
    if assessment.diff.immutable or assessment.diff.protected or assessment.diff.drift:
        parts = list(_describe_unresolved(assessment))
        parts += assessment.diff.protected
        parts += [_describe_drift(assessment)] if assessment.diff.drift else []
        reason = "DetachBlocked" if assessment.diff.protected else "Drifted"
        refused = bool(assessment.diff.immutable)
        stalled = refused or bool(assessment.diff.protected)
        message = Message.join(parts, ". ")
        return _active_report(assessment, message, "ChangeRefused" if refused else reason, "False", stalled)
    if error := secret_error(assessment):
        message = Message(f"The operator sends no new value, because {error}", assessment.secret.advice)
        return _active_report(assessment, message, "SecretUnavailable", "False", True)
    if assessment.attach_blockers:
        message = assessment.references.describe_wait(assessment.attach_blockers)
        if rules := tuple(rule.object_key for rule in assessment.diff.awaited_rules):
            text = "The server keeps its security groups until these rules of the new groups are in effect"
            message = Message(f"{text}: {', '.join(map(str, rules))}", objects=rules)
        if assessment.previous.was_active:
            return _active_report(assessment, message, "WaitingForReferences", "False")
        return PassReport(Phase.WAITING, Reason.SYNCHRONIZING, "", "WaitingForReferences").with_message(message)
    if report := _report_not_attached(assessment):
        return report
    notes = [
        *_health_notes(assessment),
        *_kind_notes(assessment),
        *_source_notes(assessment),
        *_recovery_notes(assessment),
        *_default_notes(assessment),
        *_hidden_notes(assessment),
        *_fixed_tag_notes(assessment),
        *_unmanaged_notes(assessment),
        *_assumption_notes(assessment),
        *_rename_notes(assessment),
        *_name_conflict_notes(assessment),
    ]
    with_advice = (*user_data_notes(assessment), *_content_notes(assessment), *_annotation_notes(assessment))
    message = Message.join((*map(Message, notes), *with_advice))
    return _active_report(assessment, message.with_cause(capitalize(message.cause)), "Available", "True")


def _report_not_attached(assessment: Assessment) -> PassReport | None:
    """Reports addresses and volumes that contradict the spec. The cloud first gets time to attach them."""
    use = assessment.observation.use
    missing = [other for other in assessment.references.objects if use.get(other.id.lower(), Use.UNKNOWN).contradicts]
    if not missing:
        return None
    names = " and ".join(f"{other} of spec.{other.field}" for other in missing)
    if assessment.now - _not_attached_since(assessment) < ATTACHED_AFTER:
        message = Message(f"Waiting until the cloud has attached {names}")
        return _active_report(assessment, message, ATTACHING, "False")._replace(requeue_after=requeue.POLL_INTERVAL)
    is_taken = use[missing[0].id.lower()] is Use.TAKEN
    finding = "another resource uses" if is_taken else "nothing uses"
    cause = f"The cloud has not attached {names}: it reports that {finding} the {missing[0].kind}"
    advice: tuple[Advice, ...] = (ATTACH_IN_CONSOLE,)
    if not is_taken and assessment.kind.by_name[missing[0].field] in assessment.kind.edit_only:
        advice = (advise_step(f"To request it again, remove spec.{missing[0].field}, and then set it again"), *advice)
    return _active_report(assessment, Message(cause, advice), NOT_ATTACHED, "False", stalled=True)


def _not_attached_since(assessment: Assessment) -> datetime:
    """Returns when the object became Active, or later ceased to be Ready."""
    ready, active = (assessment.previous.condition(name) for name in ("Ready", Phase.ACTIVE))
    if ready.get("reason") not in (ATTACHING, NOT_ATTACHED):
        return assessment.now
    times = (parse_time(condition.get("lastTransitionTime")) for condition in (ready, active))
    return max(filter(None, times), default=assessment.now)


def _describe_rebuild(assessment: Assessment) -> Message:
    """Describes edits that lack only the consent to a rebuild."""
    resize = assessment.kind.resize
    assert resize is not None
    assert resize.rebuild is not None
    cause = f"Only a new server can get the new {describe_fields(assessment.diff.rebuilt)}"
    for name in (name for name in assessment.diff.rebuilt if assessment.kind.by_name[name].exclusive):
        cause += f", and it would start without the files on {built_values(assessment)[name].name}"
        cause += f". A volume that is only renamed needs {MOVED_FROM} in the same commit, and no new server"
    undo = "To keep the server as it is, revert the edit"
    consent = (
        f"To replace the server, set spec.{resize.rebuild.policy} to Replace. It is down meanwhile, and keeps its data"
        " volumes and its public address"
    )
    return Message(cause, (advise_step(consent), advise_step(undo)))


def _describe_unresolved(assessment: Assessment) -> Iterator[Message]:
    """Describes the differences for which the operator sends no request, by cause."""
    diff = assessment.diff
    ignored_names = {edit.record.field for edit in diff.edits if edit.state is EditState.IGNORED}
    unedited_names = {field.name for field in assessment.kind.edit_only} - ignored_names
    if ignored := [field for field in diff.immutable if field.field in ignored_names]:
        cause = f"The cloud has accepted the change, but has not applied it: {_format_fields(assessment, ignored)}"
        if reason := cloud_reason(assessment):
            cause += f" ({reason})"
        resend = remedies.SEND_AGAIN.advise(assessment.subject, value=_new_reconcile_value(assessment))
        yield Message(f"{cause}. The operator does not repeat the request", (GIVE_UP, resend))
    if unedited := [field for field in diff.immutable if field.field in unedited_names]:
        cause = f"The operator changes this only after an edit: {_format_fields(assessment, unedited)}"
        yield Message(cause, (FOLLOW_CLOUD, SET_TWICE))
    if fixed := [field for field in diff.immutable if field.field not in ignored_names | unedited_names]:
        yield _describe_immutable(assessment, fixed)


def _new_reconcile_value(assessment: Assessment) -> str:
    """Returns a value that the annotation reconcile-at does not have yet, and that is the same in every pass."""
    return digest(reconcile_at(assessment.parent.metadata))


def _format_fields(assessment: Assessment, fields: Iterable[ImmutableField]) -> str:
    return _format_differences((field.field, _label_wanted(assessment, field), field.actual) for field in fields)


def _describe_immutable(assessment: Assessment, fields: list[ImmutableField]) -> Message:
    shown = [field for field in fields if field.field not in assessment.diff.rebuilt]
    if not shown:
        return _describe_rebuild(assessment)
    way, resize = assessment.diff.irreplaceable or _immutable_advice(assessment, fields), assessment.kind.resize
    refusal = Message(f"The operator cannot change this: {_format_fields(assessment, shown)}")
    message = Message.join((refusal, way), ". ")
    if resize is not None and resize.field in assessment.diff.unresolved_fields:
        later = f"Only a later edit resizes the server, and only with spec.{resize.policy}: Replace"
        return message.with_advice(advise_step(later))
    return message


def _immutable_advice(assessment: Assessment, differences: list[ImmutableField]) -> Message:
    """Returns advice that keeps the resource. The difference usually comes from the cloud, as the CRD refuses edits."""
    fields = [assessment.kind.by_name[field.field] for field in differences]
    if all(field.to is not None for field in fields):
        removable = all(field.optional and not (field.inherited or field.supplies) for field in fields)
        removable = removable and not has_consent(assessment)  # that would rebuild the server without it
        undo = f"Refer to the object that manages that resource{', or remove the reference' if removable else ''}"
        another = f"To use the other resource, create another {assessment.kind}"
        cause = f"This {assessment.kind} continues to use its current resource"
        return Message(cause, (advise_step(undo), advise_step(another)))
    if assessment.origin is Origin.ADOPTED and not keeps_resource(assessment.policies, assessment.origin):
        keep = remedies.KEEP_WHEN_DELETED.advise(assessment.subject)
        return Message("Deleting this object deletes the resource", (FOLLOW_CLOUD, keep))
    if all(field.name in assessment.kind.replace.fields for field in fields):
        cause = "If you edit the spec to yet another value, the operator replaces the resource with a new one"
        return Message(cause, (FOLLOW_CLOUD, CHANGE_BACK))
    if assessment.origin is Origin.ADOPTED:
        return Message(advice=(FOLLOW_CLOUD,))
    if _was_never_ready(assessment) and (at := fields[0].at) is not None and fields[0].to is None:
        return Message(advice=(remedies.IGNORE_PROPERTY.advise(kind=assessment.kind, path=at.path), FOLLOW_CLOUD))
    return Message(advice=(FOLLOW_CLOUD, CHANGE_BACK))


def _was_never_ready(assessment: Assessment) -> bool:
    """Whether the object has not been Ready since its create request, so that nobody is likely to have changed it."""
    ready, created = assessment.previous.condition("Ready"), assessment.attempt.at
    since = parse_time(ready.get("lastTransitionTime"))
    return ready.get("status") != "True" and since is not None and created is not None and since <= created


def _label_wanted(assessment: Assessment, field: ImmutableField) -> Any:
    """Returns the desired value. An ID is followed by the name of its object, which may have been recreated."""
    names = ", ".join(map(str, assessment.references.for_field(field.field)))
    return f"{format_value(field.wanted)} ({names})" if names else field.wanted


def _describe_drift(assessment: Assessment) -> Message:
    values = _describe_differences(assessment, [name for change in assessment.diff.drift for name in change.fields])
    if assessment.origin is Origin.GO_OPERATOR and not assessment.policies.drift:
        cause = "By default, the operator does not correct resources that it took over from the Go operator"
    else:
        cause = f"The operator does not correct this, because {DRIFT_POLICY} is report"
    keep = advise_step("To keep the values of the cloud, change the spec")
    return Message(f"Drift: {values}. {cause}", (keep, remedies.CORRECT_DRIFT.advise(assessment.subject)))


def _describe_differences(assessment: Assessment, names: Iterable[str]) -> str:
    live = assessment.observation.live
    assert live is not None, "only a resource that was seen can differ"
    desired, actual = compared_values(assessment, live)
    pairs = (pair for name in names for pair in value_pairs(assessment.kind.by_name[name], desired[name], actual[name]))
    return _format_differences(pairs)


def _format_differences(fields: Iterable[tuple[str, Any, Any]]) -> str:
    texts = (f"spec.{name} is {format_value(spec)}, the cloud has {format_value(live)}" for name, spec, live in fields)
    return "; ".join(texts)


def _health_notes(assessment: Assessment) -> Iterator[str]:
    health = assessment.kind.health
    if health and (warning := health.warn({**assessment.previous.raw, **assessment.observation.health.fields})):
        yield warning


def _kind_notes(assessment: Assessment) -> Iterator[str]:
    kind = assessment.kind
    spec, live = assessment.references.spec, assessment.observation.live
    if spec is not None and live is not None:
        yield from filter(None, (note(spec, live) for note in kind.notes))
    for check in (item for item in kind.reference_checks if item.lasting and not assessment.expiry_violations):
        refs = assessment.references.for_field(check.reference)
        yield from (f"{ref} {text}" for ref in refs if (text := check.test(ref.spec)))
    for user in assessment.conflicting_users:
        conflicts = user_conflicts(user.kind, kind, assessment.parent.spec)
        yield from (f"{user} is affected: this {kind} {text}" for text in conflicts)
    yield from (EXPIRED_NOTE for _ in assessment.expiry_violations)


def _source_notes(assessment: Assessment) -> Iterator[str]:
    """Reports that a copy has other data than its spec suggests."""
    field = assessment.kind.source
    for source in assessment.references.for_field(field.name) if field else ():
        if assessment.as_object.is_copy_of(source) is False:
            yield f"this is a copy of another or an earlier resource than the one that {source} has now"


def _recovery_notes(assessment: Assessment) -> Iterator[str]:
    may_be_sent = assessment.create_mark in (CreateMark.RECENT, CreateMark.EXPIRED) and assessment.attempt.at
    live = assessment.observation.live
    is_adopted_by_name = assessment.kind.collection.by_name and assessment.origin is Origin.ADOPTED
    if is_adopted_by_name and may_be_sent and live and fits_attempt_time(assessment, live):
        yield (
            "the response to the create request was lost, and somebody else may have created this resource at the "
            "same time. The resource is therefore kept if only this object is deleted, as an adopted one is"
        )


def _default_notes(assessment: Assessment) -> Iterator[str]:
    """Reports values of an adopted resource that differ from a default which nobody wrote."""
    if assessment.diff.defaulted:
        yield (
            "the adopted resource keeps its values for fields that only have their default in the spec: "
            f"{_describe_differences(assessment, assessment.diff.defaulted)}"
        )


def _hidden_notes(assessment: Assessment) -> Iterator[str]:
    """Reports values that no read has confirmed. Tags have no effect, so only the status field lists them."""
    if names := [f"spec.{name}" for name in assessment.diff.hidden if name != "tags"]:
        yield f"the cloud has accepted {' and '.join(names)}, but shows no value: check it in the console"
    live = assessment.observation.ready
    if live is not None and (names := [f"spec.{name}" for name in find_uneditable_fields(assessment, live)]):
        members = " and ".join(missing_members(assessment.kind, live)) or "the value"
        yield f"an edit of {' or '.join(names)} has no effect, because the cloud does not show {members}"


def _fixed_tag_notes(assessment: Assessment) -> Iterator[str]:
    """Reports tags that were added to the spec too late. A resource that shows no tags at all may hide them."""
    live = assessment.observation.ready
    if live is None or not (live.tags and assessment.kind.has_fixed_tags):
        return
    if missing := sorted(assessment.spec_tags - set(live.tags)):
        yield f"the resource lacks the tags {list_first(missing)}, because the cloud sets tags only when it creates one"


def _unmanaged_notes(assessment: Assessment) -> Iterator[str]:
    """Reports what somebody else attached. It is left alone, but not hidden."""
    for link in assessment.diff.unmanaged:
        ids = ", ".join(sorted(link.ids))
        field = assessment.kind.by_name[link.field]
        add_verb, remove_verb = ("create", "delete") if field.keyed else ("attach", "detach")
        advice = f"add it to the spec, or {remove_verb} it in the cloud"
        yield f"the cloud also has {ids} at spec.{link.field}, which the operator did not {add_verb}: {advice}"


def _content_notes(assessment: Assessment) -> Iterator[Message]:
    """Reports resources inside this one that have no object, as last listed."""
    declared, entries = assessment.kind.reported_contents, assessment.observation.contents
    if declared is None:
        return
    if entries is None:
        entries = assessment.previous.texts_of(declared.field)
    if entries:
        yield Message(f"{declared.text}: {list_first(entries)}", (advise_step(declared.advice),))


def _assumption_notes(assessment: Assessment) -> Iterator[str]:
    """Reports attachments that neither the cloud nor a request of the operator confirms."""
    live, sent = assessment.observation.live, read_attachments(assessment.parent.metadata)
    fields = assessment.kind.attachments
    names = [field.name for field in fields if not field.optional and live is not None and field.name in live.assumed]
    if unproven := [f"spec.{name}" for name in names if name not in sent]:
        yield f"the cloud does not show {' and '.join(unproven)}: check in the console that the spec is correct"


def _annotation_notes(assessment: Assessment) -> Iterator[Message]:
    """Reports annotations that name another resource, or another name, than the resource has."""
    meta, resource_id, live = assessment.parent.metadata, assessment.previous.resource_id, assessment.observation.live
    named_id, name = assessment.annotated_id, meta.annotations.get(RESOURCE_NAME, "")
    if named_id and named_id.lower() not in (resource_id.lower(), strip_id_suffix(resource_id).lower()):
        cause = f"the annotation {RESOURCE_ID} is {named_id[:64]}, but the resource is {resource_id}"
        yield Message(cause, (remedies.CORRECT_ID.advise(assessment.subject, id=resource_id),))
    if name and live is not None and live.name and name != live.name:
        yield Message(
            f"the annotation {RESOURCE_NAME} is {name[:64]!r}, but the operator renames no resource: its name remains "
            f"{live.name!r}"
        )


def _rename_notes(assessment: Assessment) -> Iterator[str]:
    """Reports references that follow a rename only as long as the new object has the annotation moved-from."""
    if assessment.as_object.schedule:  # no manifest has this copy, and the ID of its source is recorded
        return
    references = named_references(assessment.kind, assessment.parent.spec, assessment.parent.metadata.namespace)
    in_spec = {(field.name, ref) for field, ref in references}
    for other in assessment.references.objects:
        if other.moved_from and (other.field, other.moved_from) in in_spec and (other.field, other.key) not in in_spec:
            where = "" if other.namespace == other.moved_from.namespace else f" in the Namespace {other.namespace}"
            yield f"spec.{other.field} has the old name of {other}: set it to {other.name}{where}"


def _name_conflict_notes(assessment: Assessment) -> Iterator[str]:
    """Reports resources of the same name. Two objects that start at the same time may each create one."""
    if assessment.name_conflicts:
        names = one_line(", ".join(assessment.name_conflicts), 400)
        yield f"the cloud also has {names} with the same name: check whether you need all of them"


def _active_report(
    assessment: Assessment, message: Message, reason: str, ready: str, stalled: bool = False
) -> PassReport:
    now = assessment.now
    age, uid = assessment.settings.listing_age, assessment.parent.metadata.uid
    after = (requeue.resync_times(age, assessment.path or "", uid, now)[1] - now).total_seconds() + 0.1
    if assessment.diff.protected or assessment.diff.awaited_rules:
        after = min(after, requeue.MAX_WAIT)  # no event tells when the protection ends, or when a rule is ready
    report = PassReport(Phase.ACTIVE, Reason.SYNCHRONIZED, "", reason, ready, stalled=stalled, requeue_after=after)
    return report.with_message(message)
