"""Sends one change of an existing resource.

Changes take turns, each with its own backoff, so that one that never settles blocks no other. An annotation announces
each new password, so that a lost reply hides no change.

Digests in the status replace memory. Until the cloud shows a change, it is repeated only after one to five minutes.
"""

from collections.abc import Mapping
from datetime import timedelta

from hooks.aruba.engine.act import confidential, requests
from hooks.aruba.engine.act.attach import send_attachment
from hooks.aruba.engine.act.outcome import Done, Result, patch_self, record_outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.differences.diff import PendingChange, compared_values, compute_diff
from hooks.aruba.engine.observe.differences.owned_items import added_items_annotation
from hooks.aruba.engine.observe.differences.rotation import current_fingerprint, sends_secret_in_every_put
from hooks.aruba.engine.observe.observation import MaxAge, read_uri, state_of
from hooks.aruba.engine.observe.ownership.owners import Ownership, check_no_rival, ownership_of
from hooks.aruba.engine.observe.preflight.refusals import check_exclusive_use
from hooks.aruba.model import keyed
from hooks.aruba.model.annotations import SECRET_REPLACED
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Action, Put, Rotate
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.states import NO_STATE, StateClass
from hooks.aruba.model.wire import Call
from hooks.aruba.needs import missing_members
from hooks.common.kube_types.results import Stale


async def update(assessment: Assessment, ports: Ports) -> Result:
    """Sends the first pending change, after reading the resource again, because its owner may have changed.

    A PUT needs a new GET, because it repeats values that others set. An action accepts a recent reading, except on a
    new server, which may have shown Active too early, or if only the server's next change of state reveals its result.
    """
    observed, pending = assessment.observation.live, assessment.diff.changes[0]
    assert observed is not None, "decide changes only a resource that is ready"
    is_action = isinstance(pending.change, Action)
    needs_get = not is_action or not assessment.previous.was_active or pending.fields[0] in observed.assumed
    since = ports.clock.now() - (timedelta() if needs_get else MaxAge.BEFORE_ACTION)
    current = await read_uri(assessment, assessment.resource_path, since, ports.cloud, proof=needs_get)
    if isinstance(current, Failure):
        return current
    if current is None and (assessment.kind.collection.by_name or assessment.kind.keyed):
        # The request would reach a successor with the same name, or have the items of an old reading.
        return Stale("the resource has just been deleted")
    live = current or observed
    if ownership_of(assessment, live) is Ownership.OTHERS:
        return Stale("the resource now has the tag of another object")
    if state_of(assessment, live) is not StateClass.READY:
        return Failure(Cause.NOT_READY, f"the cloud reports {live.state or NO_STATE}", sent=False)
    conflict = await check_no_rival(assessment, live, ports.kube)
    conflict = conflict or await check_exclusive_use(assessment, pending.add, ports)
    if conflict is not None:
        return conflict
    return await _send_change(assessment, pending, live, ports)


async def _send_change(assessment: Assessment, pending: PendingChange, live: Live, ports: Ports) -> Result:
    if isinstance(pending.change, Action):
        return await send_attachment(assessment, pending, live, ports)
    if isinstance(pending.change, Rotate) or sends_secret_in_every_put(assessment):
        return await _send_with_secret(assessment, pending, live, ports)
    if isinstance(pending.change, Put) and assessment.kind.changes_by_itself:
        return await _rediff_and_put(assessment, pending, live, ports)
    response = await ports.cloud.write(assessment.tenant, requests.change_request(assessment, pending, live))
    return response if isinstance(response, Failure) else Done(response)


async def _send_with_secret(assessment: Assessment, pending: PendingChange, live: Live, ports: Ports) -> Result:
    """Sends a request that contains the value of a Secret.

    An annotation first records that the old value is being replaced. Otherwise, after a lost reply, reverting the
    Secret to the old value would look like no change.
    """
    values = await confidential.read_values(assessment, ports.kube)
    if isinstance(values, Failure):
        return values
    call = requests.secret_request(assessment, pending, live, values.by_path)
    recorded = current_fingerprint(assessment)
    new_version = values.rotated.fingerprint.version if values.rotated else ""
    replaces = recorded.digest and new_version not in ("", recorded.version)
    annotations = {SECRET_REPLACED: f"{recorded.digest} {assessment.parent.metadata.uid}"} if replaces else {}
    outcome = await _annotate_and_send(assessment, call, annotations, ports)
    return Done(secret=values.fingerprint(assessment)) if isinstance(outcome, Done) else outcome


async def _rediff_and_put(assessment: Assessment, pending: PendingChange, live: Live, ports: Ports) -> Result:
    """Compares the spec with a fresh GET before the PUT, because the cloud also changes this resource."""
    remaining = next((item for item in compute_diff(assessment, live).changes if item.change == pending.change), None)
    if remaining is None:
        return Done()
    for field in assessment.kind.keyed:
        if failure := _check_items(assessment, field, live):
            return failure
    if remaining.postponed != pending.postponed:  # the status would record another request than the one that is sent
        return Stale("the items of a list have just changed in the cloud")
    has_keyed_list = any(field.name in remaining.fields for field in assessment.kind.keyed)
    annotations = added_items_annotation(assessment, live) if has_keyed_list else {}
    call = requests.change_request(assessment, remaining, live)
    return await _annotate_and_send(assessment, call, annotations, ports)


def _check_items(assessment: Assessment, field: FieldSpec, live: Live) -> Failure | None:
    """Checks that a PUT can repeat every item of a keyed list, and that it changes nothing that is fixed."""
    assert field.keyed is not None
    desired, actual = (values[field.name] for values in compared_values(assessment, live))
    if actual is None:
        text = f"the cloud does not show all of spec.{field.name}, so an update could remove or change its entries"
        text += f" ({', '.join(missing)} missing)" if (missing := missing_members(assessment.kind, live)) else ""
        return Failure(Cause.NOT_READY, text, sent=False)
    if changed := keyed.changed_parts(field, desired, actual, field.keyed.fixed):
        name, wanted, present = changed[0]
        text = f"the operator does not change spec.{name} from {present} to {wanted}"
        advice = f"Set it to {present}, or give that entry a new {field.keyed.key} to replace it"
        return Failure(Cause.SEMANTIC, text, title="Fixed value", sent=False, advice=advice)
    return None


async def _annotate_and_send(
    assessment: Assessment, call: Call, annotations: Mapping[str, str | None], ports: Ports
) -> Result:
    """Writes the annotations, then sends the request. If the cloud clearly refuses it, the annotations are reverted."""
    fence = await patch_self(assessment, ports, annotations) if annotations else None
    if isinstance(fence, Stale):
        return fence
    response = await ports.cloud.write(assessment.tenant, call)
    if not isinstance(response, Failure):
        return Done(response)
    if fence is not None and not response.sent and not response.unexplained:
        before = {name: assessment.parent.metadata.annotations.get(name) for name in annotations}
        await record_outcome(assessment, ports, before, fence)
    return response
