"""Reports on the old object of a rename, and what the status of the new one takes over from it."""

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.shared_advice import advise_take_over
from hooks.aruba.engine.report.errors import current_phase, current_reason
from hooks.aruba.engine.report.progress import PassReport, status_retry_delay
from hooks.aruba.model import remedies
from hooks.aruba.model.moves import MOVED
from hooks.aruba.model.phases import Phase, Reason
from hooks.aruba.model.resource_status import resource_status
from hooks.common.advice import Advice, Tool
from hooks.common.kube_types.objects import Raw


def report_moved(assessment: Assessment) -> PassReport:
    """Reports that the object has handed its resource over."""
    successor, deleting = assessment.move.successor, assessment.parent.metadata.deleting
    resource = assessment.previous.resource_id or assessment.as_object.movable_id or "of this object"
    advice: tuple[Advice, ...] = (
        () if deleting else (remedies.advise_removal(assessment.subject, "To remove this object"),)
    )
    if successor is None:
        text = f"The resource {resource} was handed over to an object that no longer manages it"
        advice = advice and (remedies.TAKE_BACK.advise(assessment.subject), *advice)
    else:
        text = f"{successor} {'has taken' if successor.id else 'is taking'} over the resource {resource}"
        if advice and assessment.as_object.moved_from == successor.key:
            purpose = "To take it back, this object must be created again from its manifest. To remove it first"
            advice = (remedies.DELETE_OBJECT.advise(assessment.subject, purpose=purpose),)
        elif advice and assessment.subject.applier.tool is not Tool.HAND:  # a tool would prune it after a revert
            text += ". If your manifests have neither object, pruning them can delete the resource"
            removal = remedies.advise_removal(
                assessment.subject, f"Only if they have {successor}: to remove this object"
            )
            advice = (advise_take_over(assessment.subject, successor.object_key), removal)
    under_way = deleting or (successor is not None and successor.phase != Phase.ACTIVE)
    phase = Phase.DELETING if deleting else current_phase(assessment)
    return PassReport(
        phase,
        Reason.SHALL_SYNCHRONIZE if deleting else current_reason(assessment, phase),
        text,
        MOVED,
        restart_clock=deleting and assessment.previous.phase != Phase.DELETING,
        requeue_after=status_retry_delay(assessment) if under_way else None,
        advice=advice,
    )


def inherited_status(assessment: Assessment) -> Raw:
    """Returns what only the old object's status knows, such as the accepted password and the node pools it made."""
    old = assessment.move.predecessor
    if old is not None and assessment.move.continues_replacement:
        return {"replaces": [record.path for record in old.replaced if record.proven and record.collection]}
    return resource_status(assessment.kind, old.status) if old is not None and assessment.move.offered_id else {}
