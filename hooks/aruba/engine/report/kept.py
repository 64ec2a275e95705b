"""Finds the resources that a pass leaves in the cloud without an object, because they may still be billed."""

from collections.abc import Iterator

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.ports import KeptResource
from hooks.common.webhook_api.replies import FinalizeReply, Reply


def find_kept(step: Step, assessment: Assessment, reply: Reply) -> Iterator[KeptResource]:
    """Yields what a deletion leaves behind, and the resources of an object that is released without a deletion."""
    if not isinstance(reply, FinalizeReply):
        return
    tenant, previous, facts = assessment.tenant, assessment.previous, assessment.deletion_facts
    if step is Step.DONE and facts is not None and reply.status.get("phase") == Phase.DELETED:
        for item in facts.leftovers.kept:
            yield KeptResource(tenant, str(item.kind), item.live.id, item.collection)
    if step is not Step.RELEASE or not reply.finalized or assessment.goal is Goal.DELETE:
        return
    if previous.resource_id and not previous.deletion_sent:
        yield KeptResource(tenant, str(assessment.kind), previous.resource_id, assessment.path or "")
    for replaced in assessment.pending_replaced:
        yield KeptResource(tenant, str(assessment.kind), replaced.id, replaced.collection)
