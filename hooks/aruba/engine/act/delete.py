"""Deletes the children, then the resource, then the finalizer (protocol §9).

Before the DELETE, the operator checks that nothing in the cloud still needs the resource, such as snapshots of a
volume. A 404 counts as accepted if the project answers (protocol §7.3). A refusal is checked with a GET, because the
API also refuses a second DELETE. If the resource is gone or in state `Deleting`, the DELETE has worked.

If a VPC, subnet or group is refused as the default one and its owner is deleted too, a PUT removes that flag. A preset
rule is deleted with its group. After any other refusal, the message names up to five resources that are still inside.
If the cloud accepts the DELETE and then reports that the resource has failed, the DELETE is repeated after one to five
minutes.
"""

from collections.abc import AsyncIterator
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial

from hooks.aruba.engine.act import requests
from hooks.aruba.engine.act.delete_leftovers import delete_innermost
from hooks.aruba.engine.act.outcome import Done, Result, annotate_self, first_stale, patch_other
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.deletion_guards import find_objections
from hooks.aruba.engine.decide.failures import QUICK_RETRY
from hooks.aruba.engine.decide.objections import strongest
from hooks.aruba.engine.observe.deletion.leftovers import find_presets
from hooks.aruba.engine.observe.deletion.unmanaged import find_unmanaged
from hooks.aruba.engine.observe.lookup.not_found import confirm_not_found
from hooks.aruba.engine.observe.observation import read_uri, state_of
from hooks.aruba.engine.observe.other_policies import was_recovered
from hooks.aruba.engine.observe.ownership.owners import check_no_rival
from hooks.aruba.engine.observe.preflight.name_checks import check_name_not_reused
from hooks.aruba.engine.observe.preflight.refusals import check_delete_blockers
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import DELETE_POLICY, RECONCILE_AT, CreateMark, go_finalizer
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import GROUP
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.common.deadline import time_left
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.common.reconcile.ports import KubePort
from hooks.common.text import list_first
from hooks.common.webhook_api.controller import finalizer_name

REFUSAL_CAUSES = frozenset({Cause.NOT_READY, Cause.SEMANTIC, Cause.CONFLICT})
BATCH_SIZE = 10
"""Number of children that are written concurrently."""
TIME_TO_REPORT = 5.0


async def delete_children(assessment: Assessment, ports: Ports) -> Result:
    """Deletes the child objects that no remaining sibling uses, as many as the deadline allows.

    `delete-policy: orphan` is copied to all children before the first child is deleted, because its purpose is to
    keep everything that exists.
    """
    assert assessment.deletion_facts is not None, "decide deletes only what `objections` has cleared"
    orphaning = assessment.goal is Goal.ORPHAN and assessment.policies.deletion == "orphan"
    all_children = assessment.dependents.children
    unmarked = [child for child in all_children if orphaning and child.annotation(DELETE_POLICY) != "orphan"]
    recovered = [child for child in all_children if was_recovered(child) and not child.annotation(DELETE_POLICY)]
    for write, children in (
        (partial(_set_policy, "orphan"), unmarked),
        (partial(_set_policy, "delete"), recovered if assessment.goal is Goal.DELETE else []),
        (_delete_child, assessment.dependents.deletable_children()),
        (partial(_wake_child, assessment.now), assessment.dependents.waiting_children()),
    ):
        for start in range(0, len(children), BATCH_SIZE):
            if start and time_left(ports.clock) < TIME_TO_REPORT:
                return Done()  # the changes of the children start the next pass
            batch = children[start : start + BATCH_SIZE]
            if stale := await first_stale((write(child, ports.kube) for child in batch), ports.kube):
                return stale
    return Done()


async def _delete_child(child: OtherObject, kube: KubePort) -> None:
    await kube.delete(child.kind.names.plural, child.namespace, child.name, child.uid)


async def _wake_child(now: datetime, child: OtherObject, kube: KubePort) -> None:
    """Starts a pass of a child, which does not watch its owner. After a failure, the child's own timer does that."""
    with suppress(RequestFailed):
        await patch_other(child, {RECONCILE_AT: now.isoformat()}, {}, kube)


async def _set_policy(policy: str, child: OtherObject, kube: KubePort) -> Stale | None:
    return await patch_other(child, {DELETE_POLICY: policy}, {}, kube)


async def delete(assessment: Assessment, ports: Ports) -> Result:
    """Sends the DELETE, unless another object has the resource or another resource still needs it."""
    assert assessment.observation.live is not None, "decide deletes only a resource that was seen"
    if assessment.observation.live.unremovable:
        return _defer_to_owner(assessment)
    blocker: Result | None = await check_no_rival(assessment, assessment.observation.live, ports.kube)
    blocker = blocker or await check_delete_blockers(assessment, assessment.resource_path, ports)
    blocker = blocker or await _recheck_objections(assessment, ports)
    blocker = blocker or await check_name_not_reused(assessment, assessment.observation.live, ports)
    if blocker is not None:
        return blocker
    call = requests.delete_request(assessment.kind, assessment.resource_path, assessment.references.spec)
    response = await ports.cloud.write(assessment.tenant, call)
    if not isinstance(response, Failure):
        return Done(response)
    if response.cause is Cause.GONE and assessment.create_mark is CreateMark.RECENT:
        return response._replace(cause=Cause.NOT_READY, sent=False)  # a new resource is not known everywhere yet
    if response.cause is Cause.GONE:
        # Later lookups must confirm the deletion, because a new resource may not be visible everywhere yet.
        return await _check_404(assessment, ports) or Done()
    if response.cause not in REFUSAL_CAUSES:
        return response
    outcome = await _check_already_gone(assessment, ports)
    outcome = outcome or await _unset_default(response, assessment, ports)
    outcome = outcome or await _delete_presets(response, assessment, ports)
    return outcome or await _explain_refusal(response, assessment, ports)


async def _recheck_objections(assessment: Assessment, ports: Ports) -> Failure | None:
    """Runs the deletion guards again before the DELETE, with the resource's contents after its children are gone."""
    facts = assessment.deletion_facts
    assert facts is not None, "decide deletes only what `objections` has cleared"
    if unknown := next((hold.failure for hold in facts.holds if hold.failure), None):
        return unknown
    if assessment.kind.holds_data:
        obj = assessment.as_object
        obj.id = assessment.resource_path.rpartition("/")[2]  # the status may not have it yet
        unmanaged = await find_unmanaged(assessment, [obj], ports.clock.now(), ports.cloud)
        facts = facts._replace(unmanaged=unmanaged)
    for objection in strongest(find_objections(assessment, facts)):
        text, advice = objection.text, (remedies.KEEP_RESOURCE.advise(assessment.subject), *objection.advice)
        refusal = Failure(Cause.IN_USE, text, title="In the way", detail=text, reason=objection.reason)
        return (objection.failure or refusal)._replace(text=text, sent=False, remedies=advice)
    return None


async def set_orphan_policy(assessment: Assessment, ports: Ports) -> Result:
    """Copies the owner's `delete-policy: orphan` to the object, so that it still applies when the owner is gone."""
    return await annotate_self(assessment, ports, {DELETE_POLICY: "orphan"}) or Done()


def _owner_object(assessment: Assessment) -> OtherObject | None:
    """Returns the object of the resource that contains this resource."""
    return next((owner.object for owner in assessment.ancestors[-1:] if owner.object.raw is not None), None)


def _defer_to_owner(assessment: Assessment) -> Result:
    """Handles a preset that the cloud deletes only with its owner: it counts as gone once the owner is deleting."""
    owner_object = _owner_object(assessment)
    if owner_object is None or owner_object.deleting:
        return Done(gone=True)
    owner = assessment.kind.owner_kind or "owner"
    text = f"the cloud deletes this preset only together with its {owner}"
    return _or_keep(assessment, Failure(Cause.SEMANTIC, text, title="Preset", detail=text, sent=False))


def _or_keep(assessment: Assessment, refusal: Failure) -> Failure:
    return refusal._replace(remedies=(remedies.KEEP_RESOURCE.advise(assessment.subject),))


async def _unset_default(refusal: Failure, assessment: Assessment, ports: Ports) -> Failure | None:
    """Clears the flag `default`, because the cloud refuses to delete a default VPC, subnet or group (api §9.3).

    This happens only if the owner is being deleted too, so that a remaining project does not lose its default.
    """
    put = assessment.kind.default_change
    if put is None or assessment.kind.owner is None or "default" not in refusal.text.lower():
        return None
    with_advice = _or_keep(assessment, refusal._replace(advice="Make another resource the default"))
    owner = _owner_object(assessment)  # without an object, its resource may well stay
    if owner is None or not owner.deleting:
        return with_advice
    live = await read_uri(assessment, assessment.resource_path, ports.clock.now(), ports.cloud, proof=True)
    if not isinstance(live, Live) or live.get("default") is False:
        return None
    call = requests.flag_request(assessment.kind, assessment.resource_path, put, live, "default", value=False)
    if isinstance(await ports.cloud.write(assessment.tenant, call), Failure):
        return with_advice
    text = f"it is the default {assessment.kind}, so the operator has asked the cloud to remove that flag"
    advice = "If this message persists, make another resource the default in the console"
    if assessment.previous.refused_since is not None:  # the cloud may accept this request and then ignore it
        refusal = refusal._replace(retry_after=max(refusal.retry_after or 0.0, QUICK_RETRY))
    return refusal._replace(cause=Cause.NOT_READY, text=text, advice=advice)


async def _delete_presets(refusal: Failure, assessment: Assessment, ports: Ports) -> Failure | None:
    """Deletes the presets that the cloud has put into the resource. Most have none, so this follows a refusal."""
    live = assessment.observation.live
    presets = await find_presets(assessment, live, ports.clock.now(), ports.cloud) if live else ()
    if not presets:
        return None
    text = f"it contains the preset {list_first([str(preset) for preset in presets])}, which the operator deletes first"
    failure = await delete_innermost(assessment, presets, ports)
    return refusal._replace(cause=Cause.NOT_READY, text=f"{text}: {failure.text}" if failure else text)


async def _check_404(assessment: Assessment, ports: Ports) -> Failure | None:
    """Returns a failure unless the project is visible, so that a 404 can be believed."""
    resource_id = assessment.resource_path.rpartition("/")[2]
    since = ports.clock.now() + timedelta(milliseconds=1)  # after the DELETE, even if the clock has not advanced
    failure = await confirm_not_found(assessment, ports.cloud, resource_id, since, sent=True)
    return None if failure is None else failure._replace(sent=False)


async def _check_already_gone(assessment: Assessment, ports: Ports) -> Done | Failure | None:
    """Checks with a GET whether the resource is gone anyway: the API also refuses a second DELETE."""
    live = await read_uri(assessment, assessment.resource_path, ports.clock.now(), ports.cloud, proof=True)
    if isinstance(live, Failure):
        return None
    if live is None:
        return await _check_404(assessment, ports) or Done(gone=True)
    return Done() if state_of(assessment, live) in (StateClass.DELETING, StateClass.GONE) else None


async def _explain_refusal(refusal: Failure, assessment: Assessment, ports: Ports) -> Failure:
    """Adds the names of contained resources that no object manages, which only a person can delete."""
    contents = [row async for row in _list_contents(assessment, ports)]
    if not contents:
        return refusal
    names = [f"{row.meta('category.typology.name') or 'resource'} {row.name!r} ({row.id})" for row in contents]
    advice = "Delete these resources in the cloud, because no Kubernetes object manages them"
    return _or_keep(assessment, refusal._replace(cause=Cause.SEMANTIC, advice=f"{advice}: {list_first(names)}"))


async def _list_contents(assessment: Assessment, ports: Ports) -> AsyncIterator[Live]:
    """Lists what the resource contains: from its inventory if it has one, else from the collections of its children."""
    children = [child.collection.name for child in assessment.catalog.children(assessment.kind)]
    for name in [assessment.kind.inventory] if assessment.kind.inventory else children:
        path, now = f"{assessment.resource_path}/{name}", ports.clock.now()
        listing = await ports.cloud.list_resources(assessment.tenant, path, now, proof=False)
        for row in () if isinstance(listing, Failure) else listing.rows:
            deleting = classify_state(States.SHOWN, row.state) in (StateClass.DELETING, StateClass.GONE)
            if not deleting and not row.unremovable:
                yield row


def has_go_finalizer(assessment: Assessment) -> bool:
    """Whether the Go operator's finalizer would keep the object in Kubernetes."""
    return go_finalizer(assessment.kind.names.singular) in assessment.parent.metadata.finalizers


def only_other_finalizers(assessment: Assessment) -> bool:
    """Whether only other finalizers remain. Metacontroller then still calls the webhook and stores the status."""
    finalizers = assessment.parent.metadata.finalizers
    return bool(finalizers) and finalizer_name(assessment.kind.names.plural, GROUP) not in finalizers


async def release(assessment: Assessment, ports: Ports) -> Result:
    """Removes the Go operator's finalizer. Metacontroller removes its own."""
    meta, finalizer = assessment.parent.metadata, go_finalizer(assessment.kind.names.singular)
    remaining = [name for name in meta.finalizers if name != finalizer]
    return await ports.kube.set_finalizers(meta.fenced(assessment.kind.names.plural), remaining)
