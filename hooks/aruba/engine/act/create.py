"""Creates a resource at most once: record the intent, fence, send the POST (protocol §4 to §6)."""

from __future__ import annotations

from datetime import datetime, timedelta

from hooks.aruba.engine.act import confidential, requests
from hooks.aruba.engine.act.outcome import Done, Outcome, patch, patch_other
from hooks.aruba.engine.act.retire import free_name
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe import consent
from hooks.aruba.engine.observe.made import announce
from hooks.aruba.engine.observe.names import name_taken
from hooks.aruba.engine.observe.preflight import held_by_other, missing_prerequisites
from hooks.aruba.engine.observe.replacement import requested
from hooks.aruba.engine.observe.resource_owner import claimed_by_other, of_another_source
from hooks.aruba.engine.observe.values import as_set
from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import (
    CREATED_ID,
    MAX_SKEW,
    NOTHING_PENDING,
    OVERWRITTEN_BY,
    OWNER_TAG,
    REQUESTED,
    RESOURCE_ID,
    RESOURCE_PATH,
    Place,
    listing_delay,
    mark_attempt,
    mark_created,
    mark_intent,
    mark_refused,
    restore_mark,
)
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.replaced import Replaced, mark_replaced
from hooks.aruba.model.sent import Sent, mark_sent
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure, Patched, Stale
from hooks.runtime.live import SchemaChanged, check_fresh, patch_if_fresh

_NOT_ADMITTED = (Cause.CREDENTIALS, Cause.FORBIDDEN, Cause.ACCOUNT)


async def record_intent(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome | SchemaChanged:
    """Writes on the object that a resource is about to be created, and removes the records of the last one."""
    intent = mark_intent(ctx.parent.metadata, ctx.tenant, "" if ctx.earlier_uid else str(ctx.installation))
    if ctx.diff.replaced and (old := ctx.observation.live) is not None:
        if held := await claimed_by_other(ctx, old, ports.kube, deadline):
            return held
        intent |= mark_replaced(ctx.parent.metadata, ctx.previous.replaced, Replaced(old.id.lower(), ctx.path or ""))
    if ctx.previous.resource_id:
        forgotten = [CREATED_ID, OWNER_TAG, RESOURCE_PATH]
        if ctx.origin in (Origin.ADOPTED, Origin.GO_OPERATOR):
            forgotten.append(RESOURCE_ID)
        intent = {**intent, **dict.fromkeys(forgotten)}
    if ctx.needs_intent:
        patched = await patch_if_fresh(ports.kube, ctx.kind.names.plural, ctx.parent, deadline, intent, {})
        if not isinstance(patched, Patched):
            return patched
    # The status gets the account before any request, because `kubectl replace` removes the annotation with it.
    account = await ports.cloud.account(ctx.tenant, deadline)
    return Done() if isinstance(account, Failure) else Done(account=account)


async def restore_lost_mark(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    """Writes a lost mark again with the present time, so that a whole create window passes before the next attempt."""
    return await patch(ctx, ports, deadline, restore_mark(ctx.parent.metadata, ports.clock.now(), ctx.path))


async def create(ctx: Assessment, ports: Ports, deadline: Deadline) -> Outcome:
    """Prepares everything that may take time, sets the fence, and sends the POST at once or not at all."""
    ids = ctx.references.parent_ids(ctx.kind)
    assert ids is not None, "decide creates only if every reference is Active"
    path, meta = ctx.kind.collection.at(ids), ctx.parent.metadata
    values = await confidential.read_values(ctx, ports.kube, deadline)
    if isinstance(values, Failure):
        return values
    call = requests.create_request(ctx.kind, meta, ctx.references, path, values.by_path)
    used = {r.id.lower() for r in ctx.references.objects if not ctx.kind.by_name[r.field].late}
    failure = await _held(ctx, used, ports, deadline) or await name_taken(ctx, path, ports, deadline)
    failure = failure or await missing_prerequisites(ctx, ports, deadline)
    failure = failure or await ports.cloud.reserve(ctx.tenant, deadline)
    account = failure or await ports.cloud.account(ctx.tenant, deadline)
    if not isinstance(account, str):
        return account
    fenced_at, stamped = ports.clock.monotonic(), ports.clock.now()
    sent = mark_sent(meta, _attached_at_once(ctx)) | announce(ctx, None)
    name = ctx.references.name(ctx.kind)
    sent |= {REQUESTED: f"{name or requested(ctx)} {meta.uid}"} if name or ctx.kind.replace.fields else {}
    fence = await patch(ctx, ports, deadline, mark_attempt(meta, stamped, Place(ctx.tenant, path, account)) | sent)
    if not isinstance(fence, Patched):
        return fence
    if _clock_was_wrong(stamped, fenced_at, ports):
        return await _correct_mark(ctx, ports, deadline, fence)
    leave_by = fenced_at + ctx.settings.act_within.total_seconds()
    doubt = await _use_consent(ctx, ports, deadline) if _unchanged(ctx, fence.raw) else Stale("the object changed")
    if doubt or ports.clock.monotonic() > leave_by:
        await _withdraw_attempt(ctx, ports, deadline, fence)
        return doubt or Stale("the fence took too long: nothing was sent")
    response = await ports.cloud.write(ctx.tenant, call, deadline, leave_by)
    if isinstance(response, Failure):
        failure = await _failed(
            ctx, ports, deadline, fence, confidential.without_quotes(response, values.by_path.values())
        )
        return await free_name(ctx, failure, ports, deadline) if ctx.left_over else failure
    untagged = ctx.kind.collection.cloud_names and not response.tags and not of_another_source(ctx, response)
    if name:  # it is unique, so this request has made it. A lookup adds the stamp, as all later ones will see it
        response = Live({"metadata": {"id": name}})
    elif not response.id or not (ctx.owner_tag in response.tags or untagged):
        return Done(Live({}))  # the reply names no resource, or another one: later lookups search for the tag
    # If this patch fails, the status has the ID, and a later pass writes the annotation.
    await patch(ctx, ports, deadline, mark_created(meta, response.id), version=_version(fence))
    return Done(response, account=account, secret=values.fingerprint(ctx))


async def _use_consent(ctx: Assessment, ports: Ports, deadline: Deadline) -> Stale | KubeFailure | None:
    """Records this object on the one whose data it overwrites, fenced by the version that has the consent."""
    if (shown := consent.target_of(ctx)) is None:
        return None
    where = shown.kind.names.plural, shown.namespace, shown.name
    raw = await ports.kube.get_object(*where, deadline)
    if isinstance(raw, KubeFailure):
        return raw
    live = OtherObject(shown.kind, shown.namespace, shown.name, raw)
    if (live.uid, live.id) != (shown.uid, shown.id) or consent.why_not(ctx, live):
        return Stale(f"{shown} has changed since")
    record = {OVERWRITTEN_BY: ",".join(dict.fromkeys((*consent.entries(live), consent.entry(ctx))))}
    return await patch_other(live, record, {}, ports.kube, deadline)


async def _held(ctx: Assessment, used: set[str], ports: Ports, deadline: Deadline) -> Failure | Stale | None:
    """The holder may be what another replica has just created for this object."""
    held = await held_by_other(ctx, used, ports, deadline)
    doubt = held and await check_fresh(ports.kube, ctx.kind.names.plural, ctx.parent, deadline)
    return doubt if isinstance(doubt, Stale) else held


def _attached_at_once(ctx: Assessment) -> dict[str, Sent]:
    """Returns what the create attaches: the spec may be another one by the time the resource is found."""
    ids = {f.name: frozenset() if f.late else as_set(ctx.references.ids(f)) for f in ctx.kind.attachments}
    return {name: Sent(some, some) for name, some in ids.items()}


async def _failed(ctx: Assessment, ports: Ports, deadline: Deadline, fence: Patched, failure: Failure) -> Failure:
    """Withdraws the attempt if the cloud refused it."""
    if failure.unexplained and ctx.kind.overwrites and failure.cause not in _NOT_ADMITTED:
        return failure._replace(sent=True)  # a gateway may have repeated a request that succeeded
    if failure.unexplained:
        delay = listing_delay(ctx.settings.create_window)
        await _withdraw_attempt(ctx, ports, deadline, fence, delay)
        return failure._replace(retry_after=max(failure.retry_after or 0.0, delay.total_seconds()))
    if not failure.sent:
        await _withdraw_attempt(ctx, ports, deadline, fence)
    return failure


def _clock_was_wrong(stamped: datetime, fenced_at: float, ports: Ports) -> bool:
    """Whether the response to the fence corrected our clock by more than the create window allows for."""
    passed = timedelta(seconds=ports.clock.monotonic() - fenced_at)
    return abs(ports.clock.now() - stamped - passed) > MAX_SKEW


async def _correct_mark(ctx: Assessment, ports: Ports, deadline: Deadline, fence: Patched) -> Outcome:
    """Replaces the time of the fence. An earlier attempt gets a whole window again, because its age was wrong too."""
    meta = ctx.parent.metadata
    nothing_pending = ctx.mark in NOTHING_PENDING
    mark = mark_refused(meta, ports.clock.now()) if nothing_pending else restore_mark(meta, ports.clock.now(), ctx.path)
    await patch(ctx, ports, deadline, mark, version=_version(fence))
    return Stale("the clock was wrong: nothing was sent")


def _unchanged(ctx: Assessment, live: Raw) -> bool:
    """Whether the live object has the spec from which the POST was built."""
    meta = live.get("metadata", {})
    same = meta.get("uid") == ctx.parent.metadata.uid and not meta.get("deletionTimestamp")
    return bool(same and live.get("spec", {}) == ctx.parent.spec)


async def _withdraw_attempt(
    ctx: Assessment, ports: Ports, deadline: Deadline, fence: Patched, delay: timedelta = timedelta(0)
) -> None:
    """Records that the attempt was refused or never left. Only a lookup after `delay` proves that nothing exists."""
    mark = mark_refused(ctx.parent.metadata, ports.clock.now() + delay)
    await patch(ctx, ports, deadline, mark, version=_version(fence))


def _version(fence: Patched) -> str:
    return str(fence.raw.get("metadata", {}).get("resourceVersion", ""))
