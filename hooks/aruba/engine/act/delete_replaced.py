"""Deletes a resource that an edit has replaced (protocol §16)."""

import re

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.act.outcome import Done, Outcome, patch_self
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.not_found import confirm_not_found
from hooks.aruba.engine.observe.observation import state_of
from hooks.aruba.engine.observe.ownership import check_no_rival
from hooks.aruba.engine.observe.resource import DELETE_VISIBLE_AFTER
from hooks.aruba.model.annotations import resource_name
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Put
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.replaced import Replaced, mark_replaced
from hooks.aruba.model.states import StateClass
from hooks.aruba.model.wire import Call
from hooks.common.deadline import Deadline
from hooks.common.kube_types.results import Patched

_MENTIONS_NAME = re.compile(r"\bname\b", re.IGNORECASE)


async def delete_replaced(assessment: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    """Deletes the oldest replaced resource. Failures have `sent=False`, which refers to the current resource."""
    old = assessment.pending_replaced[0]
    outcome = await _delete_if_ours(assessment, old, ports, deadline)
    if isinstance(outcome, Failure):
        return outcome._replace(text=f"cannot delete the replaced resource {old.id}: {outcome.text}", sent=False)
    return outcome


async def _delete_if_ours(assessment: Assessment, old: Replaced, ports: Ports, deadline: Deadline) -> Outcome:
    if assessment.tenant_violations:
        return Failure(Cause.FORBIDDEN, assessment.tenant_violations[0].text)
    now = ports.clock.now()
    reading = await ports.cloud.get_resource(assessment.tenant, old.collection, old.id, now, deadline, proof=True)
    if isinstance(reading, Failure):
        return reading
    live = reading.live
    if live is None and not old.deleted_at:
        failure = await confirm_not_found(assessment, ports.cloud, old.id, reading.started, deadline, sent=True)
        if failure is not None:
            return failure
    if live is None or state_of(assessment, live) is StateClass.GONE or not _is_ours(assessment, old, live):
        return await _record_replaced(assessment, Replaced(old.id), Done(gone=True), ports, deadline)
    just_sent = old.deleted_at is not None and now < old.deleted_at + DELETE_VISIBLE_AFTER
    if just_sent or state_of(assessment, live) in (StateClass.DELETING, StateClass.IN_PROGRESS):
        return Done()
    if conflict := await check_no_rival(assessment, live, ports.kube, deadline):
        return conflict
    response = await ports.cloud.write(assessment.tenant, requests.delete_request(assessment.kind, old.path), deadline)
    if isinstance(response, Failure):
        return response
    return await _record_replaced(assessment, old._replace(deleted_at=now), Done(live), ports, deadline)


async def rename_replaced(assessment: Assessment, refusal: Failure, ports: Ports, deadline: Deadline) -> Failure:
    """Renames the replaced resources after a refused create, in case the cloud requires unique names."""
    kind = assessment.kind
    if refusal.sent or not (refusal.cause is Cause.CONFLICT or _MENTIONS_NAME.search(refusal.text)):
        return refusal
    name, now = resource_name(assessment.parent.metadata), ports.clock.now()
    subject = requests.PutSubject(kind, assessment.parent.metadata, assessment.references, created_by_us=False)
    for old in assessment.pending_replaced:
        reading = await ports.cloud.get_resource(assessment.tenant, old.collection, old.id, now, deadline, proof=True)
        if isinstance(reading, Failure):
            return reading._replace(sent=False)
        if (live := reading.live) is not None and live.name == name and _is_ours(assessment, old, live):
            put = next(change for change in kind.changes if isinstance(change, Put))
            body = requests.put_body(subject, put, (), live)
            body["metadata"]["name"] = f"{name[:40].rstrip('-')}-{old.id[-8:]}"
            response = await ports.cloud.write(assessment.tenant, Call("PUT", old.path, body), deadline)
            if isinstance(response, Failure):
                return response._replace(sent=False)
            text = f"the replaced resource {old.id} has the same name, so the operator sent the request to rename it"
            refusal = refusal._replace(cause=Cause.NOT_READY, text=text)
    return refusal


def _is_ours(assessment: Assessment, old: Replaced, live: Live) -> bool:
    """Whether the tag or the status confirms the ownership. The annotation alone can be forged."""
    return assessment.owner_tag in live.tags or old.proven


async def _record_replaced(
    assessment: Assessment, changed: Replaced, done: Done, ports: Ports, deadline: Deadline
) -> Outcome:
    annotations = mark_replaced(assessment.parent.metadata, assessment.previous.replaced, changed)
    patched = await patch_self(assessment, ports, deadline, annotations)
    return done if isinstance(patched, Patched) else patched
