"""Sends an action that attaches or detaches, and records it on the object before and after the request.

After a kill or a lost reply, the action is repeated. If the cloud refuses that and the server has changed meanwhile,
the first action counts as done.
"""

from datetime import timedelta

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.act.outcome import Done, Result, patch_self, record_outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.differences.diff import PendingChange, managed_ids
from hooks.aruba.engine.observe.differences.values import as_set
from hooks.aruba.engine.observe.observation import read_uri, state_of
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Ids, Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.sent import AttachmentRecord, mark_attachments, read_attachments, state_changed_at
from hooks.aruba.model.states import StateClass
from hooks.common.kube_types.results import Stale

ALREADY_APPLIED_CAUSES = frozenset({Cause.SEMANTIC, Cause.NOT_READY, Cause.CONFLICT, Cause.GONE})
"""Causes with which the cloud may refuse a request because it has already applied it."""


async def send_attachment(assessment: Assessment, pending: PendingChange, live: Live, ports: Ports) -> Result:
    """Sends the action; `live` is a recent reading. The first patch is fenced, so only one replica sends it."""
    observed, meta = assessment.observation.live, assessment.parent.metadata
    assert observed is not None, "decide changes only a resource that is ready"
    field, record = assessment.kind.by_name[pending.fields[0]], read_attachments(meta)
    before = as_set(field.read(observed)) & (managed_ids(assessment, field) | as_set(assessment.references.ids(field)))
    sent = AttachmentRecord(before, (before | pending.add) - pending.remove, state_changed_at(live))
    earlier = record.get(field.name) if field.name in observed.assumed else None
    earlier = earlier if earlier is not None and earlier.unsure else None
    if earlier is not None and (earlier.before, earlier.after) == (sent.before, sent.after):
        sent = earlier
    call = requests.change_request(assessment, pending, observed)
    fence = await patch_self(assessment, ports, mark_attachments(meta, {**record, field.name: sent}))
    if isinstance(fence, Stale):
        return fence
    response = await ports.cloud.write(assessment.tenant, call)
    ids: Ids | None = sent.after
    if isinstance(response, Failure):
        ids = await _infer_attached_ids(assessment, response, sent, earlier, ports)
    if ids is not None:  # if this patch fails, the result stays unknown, as after a kill
        annotations = mark_attachments(meta, {**record, field.name: AttachmentRecord(ids, ids)})
        await record_outcome(assessment, ports, annotations, fence)
    if isinstance(response, Failure):
        return Done() if ids == sent.after else response
    return Done(response)


async def _infer_attached_ids(
    assessment: Assessment, failure: Failure, sent: AttachmentRecord, earlier: AttachmentRecord | None, ports: Ports
) -> Ids | None:
    """Returns the IDs that are attached after a failed request, or None if that is unknown.

    `earlier` is a previous request with an unknown result, which can be inferred from the refusal of this request.
    """
    if failure.sent or (earlier is not None and failure.cause not in ALREADY_APPLIED_CAUSES):
        return None
    if earlier is None and not failure.unexplained:
        return sent.before
    since = ports.clock.now() + timedelta(milliseconds=1)  # after the request, also if the clock has not moved
    current = await read_uri(assessment, assessment.resource_path, since, ports.cloud, proof=True)
    if not isinstance(current, Live) or state_of(assessment, current) is not StateClass.READY:
        return None  # a gateway may have repeated a request that the cloud had accepted
    if earlier is None:
        return None if sent.stamp and sent.may_have_run(current) else sent.before
    if sent.before == earlier.after:
        return earlier.before
    return earlier.after if earlier.may_have_run(current) else earlier.before
