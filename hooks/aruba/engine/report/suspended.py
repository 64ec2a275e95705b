"""Reports on objects that the operator may not change: suspended, only observed, or managed elsewhere."""

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.shared_advice import advise_destroying, advise_resumption
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.report.errors import current_phase, current_reason
from hooks.aruba.engine.report.progress import PassReport
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import MODE, SUSPEND
from hooks.aruba.model.phases import Phase, Reason
from hooks.common.advice import Advice
from hooks.common.text import MAX_LISTED

SUSPENDED = (
    f"Suspended: the operator does nothing until {SUSPEND} is removed from the object, its Namespace and the settings"
)


def report_suspended(assessment: Assessment) -> PassReport:
    if assessment.goal is Goal.KEEP:
        return PassReport(current_phase(assessment), Reason.SYNCHRONIZED, SUSPENDED, "Suspended")
    advice = advise_resumption(assessment.as_object, SUSPEND)
    return _report_deletion_waits(assessment, f"{SUSPENDED}. The deletion is blocked", "Suspended", advice)


def report_managed_elsewhere(assessment: Assessment) -> PassReport:
    """Reports that another installation manages the object, such as the cluster that a backup was taken from."""
    other, own = assessment.managed_by.removeprefix("- "), str(assessment.installation).removeprefix("- ")
    text = (
        f"The installation {other!r} manages this object. This installation is {own!r}, so the operator changes "
        "and deletes nothing"
    )
    if assessment.goal is not Goal.KEEP:
        delete = advise_destroying(remedies.DELETE_FROM_HERE, assessment.as_object)
        return _report_deletion_waits(assessment, text, "ManagedElsewhere", delete)._replace(stalled=True)
    phase = current_phase(assessment)
    report = PassReport(phase, current_reason(assessment, phase), text, "ManagedElsewhere", stalled=True)
    return report._replace(advice=(remedies.MANAGE_HERE.advise(assessment.subject),))


def report_dry_run(assessment: Assessment) -> PassReport:
    """Reports the decided step instead of taking it."""
    if assessment.managed_by:
        return report_managed_elsewhere(assessment)
    cause = f"{MODE} is observe on the object, its Namespace or in the settings"
    text = f"{describe_step(assessment)}. The operator sends nothing while {cause}"
    if assessment.goal is not Goal.KEEP:
        return _report_deletion_waits(assessment, text, "Observing")
    replaces = assessment.diff.replaced or assessment.resize
    found = assessment.decided_step in (Step.UPDATE, Step.DELETE_REPLACED, Step.DONE) or replaces
    exists = assessment.previous.resource_id and found
    phase = Phase.ACTIVE if exists else Phase.PENDING
    return PassReport(phase, Reason.SYNCHRONIZED, text, "Observing")


def _report_deletion_waits(assessment: Assessment, text: str, reason: str, *destructive: Advice) -> PassReport:
    first = Phase.DELETING not in assessment.previous.conditions
    advice = (remedies.KEEP_RESOURCE.advise(assessment.subject), *destructive) if destructive else ()
    return PassReport(Phase.DELETING, Reason.SHALL_SYNCHRONIZE, text, reason, restart_clock=first, advice=advice)


def describe_step(assessment: Assessment) -> str:
    """Describes the decided step, with the request that it would send."""
    step, live = assessment.decided_step, assessment.observation.live
    if step is Step.CREATE:
        path = assessment.kind.collection.at(assessment.references.parent_ids(assessment.kind) or {})
        call = requests.create_request(assessment.kind, assessment.parent.metadata, assessment.references, path)
        text = f"Would send {call.target} to create {assessment.name!r}"
        not_found = f"The cloud has no {assessment.kind} named {assessment.name!r}"
        return f"{not_found}. {text}" if assessment.only_observes else text
    if step is Step.UPDATE and live is not None:
        change = assessment.diff.changes[0]
        fields = ", ".join(f"spec.{name}" for name in change.fields)
        return f"Would send {requests.change_request(assessment, change, live).target} to change {fields}"
    if step is Step.DELETE:
        call = requests.delete_request(assessment.kind, assessment.resource_path, assessment.references.spec)
        return f"Would send {call.target}"
    if step is Step.ADOPT and live is not None:
        source = f"{assessment.move.predecessor} manages" if assessment.move.offered_id else "has the same name"
        return f"Would adopt {live.id}, which {source}"
    if step in (Step.RECORD_INTENT, Step.DELETE_REPLACED, Step.RESIZE, Step.AWAIT_TURN):
        return _describe_replacement(assessment)
    if step is Step.DELETE_CHILDREN:
        children = ", ".join(map(str, assessment.dependents.deletable_children()[:MAX_LISTED]))
        return f"Would first delete {children or 'its children'}"
    others = {
        Step.ORPHAN: "Would release this object and keep the resource, because of an owner's delete policy",
        Step.HAND_BACK: f"Would give the resource back to {assessment.returning_object}",
        Step.DELETE_LEFTOVERS: "Would delete what the cloud has left of the resource",
    }
    return others.get(step, "Would look for the result of an earlier create request")


def _describe_replacement(assessment: Assessment) -> str:
    if assessment.decided_step is Step.DELETE_REPLACED:
        return f"Would delete the replaced resource {assessment.pending_replaced[0].id}"
    if (request := assessment.resize) is not None:
        return f"Would replace the server {request.purpose}"
    if assessment.deletes_for_resize:
        return "Would create the new server"
    if assessment.diff.replaced:
        return f"Would replace the resource to change {', '.join(f'spec.{name}' for name in assessment.diff.replaced)}"
    return f"The resource {assessment.previous.resource_id} was deleted in the cloud: would create a new one"
