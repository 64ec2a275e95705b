"""Deletes a resource for a resize or a rebuild, once nothing would stop the new one (protocol §16.1).

One pass checks the cloud, and its reply puts the record into `status.resize`. The next pass checks again. A fenced
PATCH copies the record to the annotation `resizing`, and the DELETE follows unless another server was first. For 60
seconds, the server counts as being deleted. Then the DELETE is repeated if the edit still stands.

Once the server is proven gone, the intent of the create moves its ID to `replaced`. When the cloud matches the spec,
the record is removed.
"""

from hooks.aruba.engine.act import confidential, rename_guard, requests
from hooks.aruba.engine.act.outcome import Done, Result, annotate_self, patch_self, record_outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.resize import describe_unnamed
from hooks.aruba.engine.observe.differences.attachments import collection_of, ids_linked_to
from hooks.aruba.engine.observe.differences.shared_tags import other_tags
from hooks.aruba.engine.observe.differences.user_data import has_user_data_changed
from hooks.aruba.engine.observe.differences.values import as_set
from hooks.aruba.engine.observe.observation import read_uri, state_of
from hooks.aruba.engine.observe.ownership.owners import Ownership, check_no_rival, ownership_of
from hooks.aruba.engine.observe.replacement.rebuild import built_values
from hooks.aruba.engine.observe.replacement.turns import has_rival_claims
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import reference_uri
from hooks.aruba.engine.read.resize import OpenResize, read_resize
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import RESIZING
from hooks.aruba.model.failure import Cause, Failure, incomplete_list
from hooks.aruba.model.live import Live, users
from hooks.aruba.model.naming import unused_name
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.reasons import RESIZE_BLOCKED
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.model.wire import Listing
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.common.text import one_line


async def resize(assessment: Assessment, ports: Ports) -> Result:
    """Checks the cloud. The first pass then only reports the record; the next one makes the fenced write and deletes.

    So the status has the record before the DELETE, and `kubectl replace` cannot remove the only one.
    """
    live = await _check_cloud(assessment, ports)
    if not isinstance(live, Live):
        return live._replace(sent=False) if isinstance(live, Failure) else live
    if conflict := await check_no_rival(assessment, live, ports.kube):
        return conflict
    endangered = await rename_guard.find_possibly_renamed(assessment, ports.kube)
    record = _build_record(assessment, live, endangered)
    if not record.is_stored_in(assessment.previous.raw):
        return Done(resize=record)
    if stale := await rename_guard.protect(endangered, ports.kube):
        return stale
    return await _claim_and_delete(assessment, live, record, ports)


async def _claim_and_delete(assessment: Assessment, live: Live, record: OpenResize, ports: Ports) -> Result:
    meta = assessment.parent.metadata
    send_by = ports.clock.monotonic() + assessment.settings.act_within.total_seconds()
    fence = await patch_self(assessment, ports, record.to_annotation(meta, ports.clock.now()))
    if isinstance(fence, Stale):
        return fence
    try:
        has_rivals = await has_rival_claims(assessment, assessment.observation, ports.kube)
    except RequestFailed:
        await record_outcome(assessment, ports, {RESIZING: None}, fence)
        raise
    if has_rivals:
        await record_outcome(assessment, ports, {RESIZING: None}, fence)
        return Stale("another server is being replaced")
    call = requests.delete_request(assessment.kind, assessment.resource_path)
    response = await ports.cloud.write(assessment.tenant, call, send_by)
    if not isinstance(response, Failure):
        return Done(live, resize=record.model_copy(update={"deleteAccepted": True}))
    if not (response.sent or response.unexplained):
        await record_outcome(assessment, ports, record.to_annotation(meta, None), fence)
    return response._replace(text=f"cannot delete the server: {response.text}")


async def end_resize(assessment: Assessment, ports: Ports) -> Result:
    """Removes the record, so that a later deletion in the console counts as a lost resource again.

    If the annotation is lost, a DELETE may just have been sent. It is then restored with the current time instead.
    """
    meta, record = assessment.parent.metadata, assessment.previous.resize
    annotated = read_resize(meta, {})
    if record and assessment.deletes_for_resize and (annotated is None or annotated.resourceID != record.resourceID):
        restored = record.to_annotation(meta, ports.clock.now())
        return await annotate_self(assessment, ports, restored) or Done(resize=record)
    return await annotate_self(assessment, ports, {RESIZING: None}) or Done()


def _build_record(assessment: Assessment, live: Live, endangered: list[OtherObject]) -> OpenResize:
    """Returns the record. If the result of an open resize is replaced too, the value from before that one is kept."""
    declared, request, earlier = assessment.kind.resize, assessment.resize, assessment.previous.resize
    assert declared is not None
    assert request is not None, "decide resizes only on request"
    switch, stopped = declared.stopped
    power = assessment.kind.by_name[switch].read(live)
    losses = list(declared.losses(assessment.references.spec, live))
    if live.name and live.name != assessment.name:
        losses.append(f"its name in the cloud changes from {one_line(live.name, 64)} to {assessment.name}")
    if has_user_data_changed(assessment, assessment.diff):
        losses.append("the new server gets the user data that has changed since the old one was created")
    losses += map(rename_guard.describe_protection, endangered)
    rebuilt = {*request.rebuilt, *(earlier.rebuiltFields or ())} if earlier else request.rebuilt
    return OpenResize(
        resourceID=live.id.lower(),
        previous=earlier.previous if earlier else request.current,
        stopped=earlier.stopped if earlier and power is None else power == stopped,
        rebuiltFields=sorted(rebuilt) or None,
        tags=other_tags(assessment, live) or None,
        losses=losses,
    )


async def _check_cloud(assessment: Assessment, ports: Ports) -> Live | Failure | Stale:
    """Returns a new reading of the resource if nothing is in the way. A failed read prevents the resize too."""
    values = await confidential.read_values(assessment, ports.kube)
    if isinstance(values, Failure):
        return _blocked(values.text)
    observed = assessment.observation.live
    assert observed is not None, "decide resizes only a resource that was seen"
    live = await read_uri(assessment, assessment.resource_path, ports.clock.now(), ports.cloud, proof=True)
    if isinstance(live, Failure):
        return live
    if live is None or _has_changed(assessment, observed, live):
        return Stale("the server has just changed in the cloud")
    for check in (_check_references, _check_name, _check_attachments):
        if failure := await check(assessment, live, ports):
            return failure
    return live


def _has_changed(assessment: Assessment, observed: Live, live: Live) -> bool:
    """Whether the reading from which the step was decided is out of date, for example because an operation runs."""
    assert assessment.kind.resize is not None
    field = assessment.kind.by_name[assessment.kind.resize.field]
    same = state_of(assessment, live) is state_of(assessment, observed) and field.read(live) == field.read(observed)
    return not same or ownership_of(assessment, live) is not Ownership.OURS


async def _check_references(assessment: Assessment, live: Live, ports: Ports) -> Failure | None:
    """Checks that each referenced resource exists, is ready, and serves no other resource if it can serve only one."""
    for reference in assessment.references.objects:
        found = await read_uri(assessment, reference_uri(reference), ports.clock.now(), ports.cloud, proof=True)
        if isinstance(found, Failure):
            return found
        if found is None or classify_state(reference.kind.states, found.state) is not StateClass.READY:
            return _blocked(f"{reference} is {found.state if found else 'missing'} in the cloud: check that object")
        if assessment.kind.by_name[reference.field].exclusive and (others := users(found) - {live.id.lower()}):
            return _blocked(f"{reference} is in use by {', '.join(sorted(others))}: correct spec.{reference.field}")
    return None


async def _check_name(assessment: Assessment, live: Live, ports: Ports) -> Failure | None:
    """Checks that no other resource has the name, because the create would then wait for a person."""
    listing = await _list(assessment, assessment.path or "", ports)
    if isinstance(listing, Failure):
        return listing
    for row in listing.rows:
        is_other = row.id.lower() != live.id.lower() and not assessment.previous.is_replaced(row.id)
        if is_other and row.name in assessment.names and state_of(assessment, row) is not StateClass.GONE:
            advice = remedies.RENAME_SERVER.advise(assessment.subject, new_name=unused_name(assessment.parent.metadata))
            return _blocked(f"{row.id} has the name {row.name!r} too")._replace(remedies=(advice,))
    return None


async def _check_attachments(assessment: Assessment, live: Live, ports: Ports) -> Failure | None:
    """Checks that the spec names all that is attached. The link may show only on the attached resource."""
    named = {reference.id.lower() for reference in assessment.references.objects}
    named |= {value.id for value in built_values(assessment).values()}  # the old boot volume
    named |= {str(field.read(live)) for field in assessment.kind.rebuild_fields if field.exclusive}
    for field in assessment.kind.attachments:
        listing = await _list(assessment, collection_of(assessment, field), ports)
        if isinstance(listing, Failure):
            return listing
        if unnamed := (as_set(field.read(live)) | ids_linked_to(live, listing.rows)) - named:
            return _blocked(describe_unnamed(field.name, unnamed))
    return None


async def _list(assessment: Assessment, path: str, ports: Ports) -> Listing | Failure:
    listing = await ports.cloud.list_resources(assessment.tenant, path, ports.clock.now(), proof=True)
    if isinstance(listing, Listing) and not listing.complete:
        return incomplete_list(path)
    return listing


def _blocked(text: str) -> Failure:
    return Failure(Cause.IN_USE, text, reason=RESIZE_BLOCKED)
