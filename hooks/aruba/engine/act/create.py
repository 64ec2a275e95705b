"""Creates a cloud resource at most once: record the intent, make a fenced write, send the POST (protocol §4 to §6).

If the reply to the fence shows that the operator's clock was wrong by more than 5 s, the pass sends nothing. It
corrects the mark instead.
"""

from datetime import datetime, timedelta

from hooks.aruba.engine.act import confidential, requests
from hooks.aruba.engine.act.outcome import Done, Result, patch_other, patch_self, record_outcome
from hooks.aruba.engine.act.refused_replacement import RefusedReplacement
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.differences.owned_items import added_items_annotation
from hooks.aruba.engine.observe.differences.values import as_set
from hooks.aruba.engine.observe.lookup.invocation import accepted_resource, check_references_ready
from hooks.aruba.engine.observe.ownership.owners import check_no_rival, confirms_create
from hooks.aruba.engine.observe.preflight import overwrite_consent
from hooks.aruba.engine.observe.preflight.name_checks import check_name_free
from hooks.aruba.engine.observe.preflight.refusals import check_exclusive_use, check_prerequisites
from hooks.aruba.engine.observe.preflight.tenant_key import check_tenant_key
from hooks.aruba.engine.observe.replacement.immutable_edits import create_only_digest
from hooks.aruba.engine.observe.replacement.rebuild import SENT_USER_DATA, BuildValue, format_values, spec_values
from hooks.aruba.engine.read.other_object import read_object
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import (
    CREATED_ID,
    MAX_SKEW,
    NOTHING_PENDING,
    OVERWRITTEN_AT,
    OVERWRITTEN_BY,
    OWNER_TAG,
    REQUESTED,
    RESOURCE_ID,
    RESOURCE_PATH,
    ResourceLocation,
    listing_delay,
    mark_attempt,
    mark_created,
    mark_intent,
    mark_refused,
    mark_unproven,
    restore_mark,
)
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.replaced import Replaced, mark_replaced
from hooks.aruba.model.sent import AttachmentRecord, mark_attachments
from hooks.aruba.model.wire import Call
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, Stale, if_readable
from hooks.common.reconcile.fencing import SchemaChanged, check_fresh, patch_if_fresh
from hooks.common.times import format_time

_AUTHORIZATION_CAUSES = (Cause.CREDENTIALS, Cause.FORBIDDEN, Cause.ACCOUNT)


async def record_intent(assessment: Assessment, ports: Ports) -> Result | SchemaChanged:
    """Records on the object that a resource is about to be created, and removes the previous resource's records."""
    tenant = assessment.tenant
    parent = assessment.parent
    intent = mark_intent(parent.metadata, tenant, "" if assessment.earlier_uid else str(assessment.installation))
    if assessment.diff.replaced and (old := assessment.observation.live) is not None:
        if conflict := await check_no_rival(assessment, old, ports.kube):
            return conflict
        replaced = Replaced(old.id.lower(), assessment.path or "")
        intent |= mark_replaced(parent.metadata, assessment.previous.replaced, replaced)
    if assessment.deletes_for_resize:
        gone = Replaced(assessment.previous.resource_id.lower())
        intent |= mark_replaced(parent.metadata, assessment.previous.replaced, gone)
    if assessment.previous.resource_id:
        obsolete_keys = [CREATED_ID, OWNER_TAG, RESOURCE_PATH]
        if assessment.origin in (Origin.ADOPTED, Origin.GO_OPERATOR):
            obsolete_keys.append(RESOURCE_ID)
        intent = {**intent, **dict.fromkeys(obsolete_keys)}
    if assessment.needs_intent_patch:
        patched = await patch_if_fresh(ports.kube, assessment.kind.names.plural, parent, intent, {})
        if isinstance(patched, Stale | SchemaChanged):
            return patched
    # The status gets the account before any request, because `kubectl replace` removes the annotation with it.
    account = await ports.cloud.account(tenant)
    return Done() if isinstance(account, Failure) else Done(account=account)


async def restore_lost_mark(assessment: Assessment, ports: Ports) -> Result:
    """Rewrites a lost create mark with the current time, so that a full create window precedes the next attempt."""
    mark = restore_mark(assessment.parent.metadata, ports.clock.now(), assessment.path)
    return await patch_self(assessment, ports, mark)


async def create(assessment: Assessment, ports: Ports) -> Result:
    """Does all slow preparation first, then makes the fenced write, and sends the POST at once or not at all."""
    kind, tenant = assessment.kind, assessment.tenant
    ids = assessment.references.parent_ids(kind)
    assert ids is not None, "decide creates only if every reference is Active"
    path, meta = kind.collection.at(ids), assessment.parent.metadata
    not_stored = await confidential.store_generated_password(assessment, ports.kube)
    values = not_stored or await confidential.read_values(assessment, ports.kube)
    if not isinstance(values, confidential.ConfidentialValues):
        return values
    call = _build_request(assessment, path, values)
    failure = await _check_before_request(assessment, path, ports) or await ports.cloud.reserve(tenant)
    account = failure or await ports.cloud.account(tenant)
    if not isinstance(account, str):
        return account
    fenced_at, mark_time = ports.clock.monotonic(), ports.clock.now()
    mark = mark_attempt(meta, mark_time, ResourceLocation(tenant, path, account))
    fence = await patch_self(assessment, ports, mark | _describe_request(assessment, values))
    if isinstance(fence, Stale):
        return fence
    if _has_clock_jumped(mark_time, fenced_at, ports):
        return await _correct_mark(assessment, ports, fence)
    send_by = fenced_at + assessment.settings.act_within.total_seconds()
    unchanged = _is_unchanged(assessment, fence)
    try:
        stale = await _record_overwrite(assessment, ports) if unchanged else Stale("the object changed")
    except RequestFailed:
        await _withdraw_attempt(assessment, ports, fence)
        raise
    if stale or ports.clock.monotonic() > send_by:
        await _withdraw_attempt(assessment, ports, fence)
        return stale or Stale("recording the create request took too long, so it was not sent")
    response = await ports.cloud.write(tenant, call, send_by)
    if isinstance(response, Failure):
        return await _handle_failure(assessment, ports, fence, response)
    created = _identify_created(assessment, response)
    if created is None:
        if is_id(response.id):  # without a tag or its name, no lookup would find it, and each window would add another
            await record_outcome(assessment, ports, mark_unproven(meta, response.id), fence)
        return Done(Live({}))  # later lookups search for the resource
    # If this patch fails, the status has the ID, and a later pass writes the annotation.
    await record_outcome(assessment, ports, mark_created(meta, created.id), fence)
    return Done(created, account=account, secret=values.fingerprint(assessment))


def _build_request(assessment: Assessment, path: str, values: confidential.ConfidentialValues) -> Call:
    resize, meta = assessment.previous.resize, assessment.parent.metadata
    inherited_tags = resize.tags if resize and resize.tags else []
    call = requests.create_request(assessment.kind, meta, assessment.references, path, values.by_path, inherited_tags)
    return call._replace(secrets=tuple(value.decode() for value in values.user_data.values))


def _describe_request(assessment: Assessment, values: confidential.ConfidentialValues) -> dict[str, str | None]:
    """Returns the annotations that record what the create asks for."""
    kind, meta = assessment.kind, assessment.parent.metadata
    annotations = mark_attachments(meta, _initial_attachments(assessment)) | added_items_annotation(assessment, None)
    if (name := assessment.references.resource_name(kind)) or kind.replace.fields:
        annotations[REQUESTED] = f"{name or create_only_digest(assessment)} {meta.uid}"
    elif kind.rebuild_fields:
        built = spec_values(assessment)
        if user_data_digest := values.user_data.new_digest(meta.uid):
            built[SENT_USER_DATA] = BuildValue(user_data_digest)
        annotations[REQUESTED] = f"{';'.join(format_values(built))} {meta.uid}"
    return annotations


def _identify_created(assessment: Assessment, response: Live) -> Live | None:
    """Returns the resource of an accepted create, or None if the response names no resource or another one."""
    if name := assessment.references.resource_name(assessment.kind):
        # The cloud refuses a name that is in use, so this request has created the resource. The suffix of its ID
        # depends on the creation date, which this response may lack, so the next lookup adds the suffix.
        return Live({"metadata": {"id": name}})
    created = accepted_resource(assessment) if assessment.kind.invocation else response
    return created if confirms_create(assessment, created) else None


async def _check_before_request(assessment: Assessment, path: str, ports: Ports) -> Result | None:
    """Returns the first reason why the create must not be sent, or why the cloud would refuse it."""
    fields = assessment.kind.by_name
    used_ids = {ref.id.lower() for ref in assessment.references.objects if not fields[ref.field].attached_later}
    return (
        await _check_not_in_use(assessment, used_ids, ports)
        or await check_tenant_key(assessment, path, ports)
        or await check_name_free(assessment, path, ports)
        or await check_prerequisites(assessment, ports)
        or await check_references_ready(assessment, ports.cloud)
    )


async def _record_overwrite(assessment: Assessment, ports: Ports) -> Stale | None:
    """Records this object on the object whose data it overwrites, fenced by the version that has the consent."""
    if (target := overwrite_consent.overwrite_target(assessment)) is None:
        return None
    live = await read_object(target.kind, *target.key, ports.kube)
    if (live.uid, live.id) != (target.uid, target.id) or overwrite_consent.check_consent(assessment, live):
        return Stale(f"{target} has changed since it was read")
    entries = (*overwrite_consent.overwriters(live), overwrite_consent.own_entry(assessment))
    record = {OVERWRITTEN_BY: ",".join(dict.fromkeys(entries))}
    if target.kind.collection.by_name:  # its ID follows from its creation time, which the restore may change
        record[OVERWRITTEN_AT] = f"{format_time(ports.clock.now())} {live.uid}"
    return await patch_other(live, record, {}, ports.kube)


async def _check_not_in_use(assessment: Assessment, used_ids: set[str], ports: Ports) -> Failure | Stale | None:
    """Checks that no other resource uses these IDs. In a stale call, the user may be our own new resource."""
    conflict = await check_exclusive_use(assessment, used_ids, ports)
    if conflict is None:
        return None
    stale = await if_readable(check_fresh(ports.kube, assessment.kind.names.plural, assessment.parent))
    return stale if isinstance(stale, Stale) else conflict


def _initial_attachments(assessment: Assessment) -> dict[str, AttachmentRecord]:
    """Returns what the create request attaches. It is recorded because the spec may change before the next lookup."""
    fields = assessment.kind.attachments
    ids = {f.name: frozenset() if f.attached_later else as_set(assessment.references.ids(f)) for f in fields}
    return {name: AttachmentRecord(attached, attached) for name, attached in ids.items()}


async def _handle_failure(assessment: Assessment, ports: Ports, fence: Raw, failure: Failure) -> Result:
    """Handles a failed create, and withdraws the attempt if the cloud refused it."""
    if assessment.kind.invocation and failure.status:
        return failure._replace(sent=True)  # no lookup can confirm that the refused request had no effect
    if failure.unexplained and assessment.kind.overwrites and failure.cause not in _AUTHORIZATION_CAUSES:
        return failure._replace(sent=True)  # a gateway may have repeated a request that succeeded
    if failure.sent and not failure.unexplained:
        return failure
    delay = listing_delay(assessment.settings.create_window) if failure.unexplained else timedelta(0)
    if failure.unexplained:
        failure = failure._replace(retry_after=max(failure.retry_after or 0.0, delay.total_seconds()))
    withdrawn = await _withdraw_attempt(assessment, ports, fence, delay)
    if assessment.pending_replaced and withdrawn:
        return await RefusedReplacement(assessment, failure, withdrawn, ports).handle()
    return failure


def _has_clock_jumped(mark_time: datetime, fenced_at: float, ports: Ports) -> bool:
    """Whether the response to the fence corrected our clock by more than the create window allows for."""
    elapsed = timedelta(seconds=ports.clock.monotonic() - fenced_at)
    return abs(ports.clock.now() - mark_time - elapsed) > MAX_SKEW


async def _correct_mark(assessment: Assessment, ports: Ports, fence: Raw) -> Result:
    """Corrects the time in the create mark. An earlier attempt gets a full window, because its age was wrong too."""
    meta = assessment.parent.metadata
    nothing_pending = assessment.create_mark in NOTHING_PENDING
    now = ports.clock.now()
    mark = mark_refused(meta, now) if nothing_pending else restore_mark(meta, now, assessment.path)
    await record_outcome(assessment, ports, mark, fence)
    return Stale("the clock was wrong, so the request was not sent")


def _is_unchanged(assessment: Assessment, live: Raw) -> bool:
    """Whether the live object has the spec from which the POST was built."""
    meta = live.get("metadata", {})
    same = meta.get("uid") == assessment.parent.metadata.uid and not meta.get("deletionTimestamp")
    return bool(same and live.get("spec", {}) == assessment.parent.spec)


async def _withdraw_attempt(
    assessment: Assessment, ports: Ports, fence: Raw, delay: timedelta = timedelta(0)
) -> Raw | None:
    """Records that the request was refused or not sent. Only a lookup after `delay` proves that nothing exists."""
    mark = mark_refused(assessment.parent.metadata, ports.clock.now() + delay)
    return await record_outcome(assessment, ports, mark, fence)
