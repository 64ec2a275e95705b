"""Deletes a resource that an edit has replaced (protocol §16).

That happens when the new resource is ready, or the object is deleted. The replaced resource must have the owner tag, be
in the status, or have the object's name and parent. Otherwise the object reports `Ambiguous`.
"""

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.act.outcome import Done, Result, annotate_self
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.lookup.not_found import confirm_not_found
from hooks.aruba.engine.observe.observation import state_of
from hooks.aruba.engine.observe.ownership.owners import check_no_rival, foreign_tag
from hooks.aruba.engine.observe.replacement.group_switch import find_switching_server
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import REPLACED
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.replaced import Replaced, mark_replaced
from hooks.aruba.model.states import StateClass


async def delete_replaced(assessment: Assessment, ports: Ports) -> Result:
    """Deletes the oldest replaced resource. Failures have `sent=False`, which refers to the current resource."""
    old = assessment.pending_replaced[0]
    outcome = await _delete_if_ours(assessment, old, ports)
    if isinstance(outcome, Failure):
        return outcome._replace(text=f"cannot delete the replaced resource {old.id}: {outcome.text}", sent=False)
    return outcome


async def _delete_if_ours(assessment: Assessment, old: Replaced, ports: Ports) -> Result:
    if assessment.tenant_violations:
        violation = assessment.tenant_violations[0]
        advice = "The replaced resource is kept until the tenant is valid"
        return Failure(Cause.FORBIDDEN, violation.text, advice=advice, remedies=violation.advice)
    now = ports.clock.now()
    reading = await ports.cloud.get_resource(assessment.tenant, old.collection, old.id, now, proof=True)
    if isinstance(reading, Failure):
        return reading
    live = reading.live
    if live is None and not old.deleted_at:
        failure = await confirm_not_found(assessment, ports.cloud, old.id, reading.started, sent=True)
        if failure is not None:
            return failure
    is_gone = live is None or state_of(assessment, live) is StateClass.GONE
    if live is None or is_gone or (foreign_tag(assessment, live) and not is_ours(assessment, old, live)):
        return await _record_replaced(assessment, Replaced(old.id), Done(gone=True), ports)
    if not is_ours(assessment, old, live):  # to forget it could leave a port open
        return _unproven_failure(assessment, old)
    if old.is_being_deleted(now) or state_of(assessment, live) in (StateClass.DELETING, StateClass.IN_PROGRESS):
        return Done()
    if server := await find_switching_server(assessment, old, live, ports.kube):
        return Done(awaited=str(server))
    return await _send_delete(assessment, old, live, ports)


async def _send_delete(assessment: Assessment, old: Replaced, live: Live, ports: Ports) -> Result:
    now = ports.clock.now()
    if conflict := await check_no_rival(assessment, live, ports.kube):
        return conflict
    response = await ports.cloud.write(assessment.tenant, requests.delete_request(assessment.kind, old.path))
    if isinstance(response, Failure):
        return response
    return await _record_replaced(assessment, old._replace(deleted_at=now), Done(live), ports)


def is_ours(assessment: Assessment, old: Replaced, live: Live) -> bool:
    """Whether more than the annotation confirms the ownership.

    Without tag and status, the name is enough in the object's own collection.
    """
    if assessment.owner_tag in live.tags or old.proven:
        return True
    has_own_name = live.name in (assessment.name, temporary_name(assessment, live.id))
    return has_own_name and old.collection == assessment.path and not foreign_tag(assessment, live)


def temporary_name(assessment: Assessment, resource_id: str) -> str:
    """Returns the name that a replaced resource gets if the new resource needs its name."""
    return f"{assessment.name[:40].rstrip('-')}-{resource_id.lower()[-8:]}"


def _unproven_failure(assessment: Assessment, old: Replaced) -> Failure:
    text = "it has no owner tag, and the status does not show that it belongs to this object"
    records = mark_replaced(assessment.parent.metadata, assessment.previous.replaced, Replaced(old.id))
    forget = remedies.FORGET_REPLACED.advise(assessment.subject, value=records[REPLACED])
    failure = Failure(Cause.SEMANTIC, text, title="No proof", reason="Ambiguous")
    return failure._replace(advice="If it does, delete it in the console", remedies=(forget,))


async def _record_replaced(assessment: Assessment, changed: Replaced, done: Done, ports: Ports) -> Result:
    annotations = mark_replaced(assessment.parent.metadata, assessment.previous.replaced, changed)
    return await annotate_self(assessment, ports, annotations) or done
