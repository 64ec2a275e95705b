"""Runs one pass over one object, from the webhook call to the reply (protocol §2).

A pass starts no write to the cloud with less than 3 s left. Before it only reports, it checks the `resourceVersion`
live, unless the call shows this replica's last reply, the object is at rest, or the pass releases it. If the next pass
is due very soon, the same call may run that pass too (`reply_delay`).

`suspend` and `mode: observe` apply between `decide` and `act`, so that the message can name the step that was held
back.
"""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from typing import NamedTuple

from hooks.aruba.engine.act.connection_secret import SecretState, sync_secret
from hooks.aruba.engine.act.dispatch import act
from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.act.stale_calls import have_same_policies, is_at_rest
from hooks.aruba.engine.decide.assessment import Assessment, assess
from hooks.aruba.engine.decide.rate_class import rate_limit_identity
from hooks.aruba.engine.decide.step import Step, restrict_step
from hooks.aruba.engine.observe.deletion.claimants import CandidateCache
from hooks.aruba.engine.observe.deletion.collect_facts import observe_deletion
from hooks.aruba.engine.observe.deletion.dependents import Dependents, awaited_dependents, is_deletion_recent
from hooks.aruba.engine.observe.deletion.facts import DeletionState
from hooks.aruba.engine.observe.deletion.reported_contents import observe_contents
from hooks.aruba.engine.observe.differences.attachments import observe_attachments
from hooks.aruba.engine.observe.differences.diff import Diff, prioritize_changes
from hooks.aruba.engine.observe.differences.rotation import with_rotation
from hooks.aruba.engine.observe.differences.use import observe_use
from hooks.aruba.engine.observe.differences.user_data import compare_user_data
from hooks.aruba.engine.observe.health import HealthSchedule, observe_health
from hooks.aruba.engine.observe.lookup.job_durations import JobDurationEstimator
from hooks.aruba.engine.observe.lookup.resource import observe
from hooks.aruba.engine.observe.observation import Observation
from hooks.aruba.engine.observe.ownership.owners import find_owners
from hooks.aruba.engine.observe.preflight.detach_guard import block_protected_detach
from hooks.aruba.engine.observe.preflight.first_boot import with_boot_waits
from hooks.aruba.engine.observe.preflight.overwrite_consent import check_sibling_consent
from hooks.aruba.engine.observe.preflight.seed_minimum import with_minimums
from hooks.aruba.engine.observe.replacement.exchanges import detach_first, forget_moved
from hooks.aruba.engine.observe.replacement.group_switch import await_new_rules
from hooks.aruba.engine.observe.replacement.immutable_edits import diff_with_replacement
from hooks.aruba.engine.observe.replacement.turns import await_turn
from hooks.aruba.engine.read.context import Context, build_context
from hooks.aruba.engine.read.live_state import read_deletion_state, read_live_state
from hooks.aruba.engine.read.policies import EngineSettings, own_deletion_policy
from hooks.aruba.engine.report.events import record_events
from hooks.aruba.engine.report.kept import find_kept
from hooks.aruba.engine.report.progress import retry_cloud
from hooks.aruba.engine.report.reply import build_reply
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import omitted
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.ports import Ports
from hooks.common.deadline import time_limit
from hooks.common.kube_types.results import RequestFailed, Stale
from hooks.common.log_fields import add_log_fields
from hooks.common.reconcile.fencing import SchemaChanged, check_fresh
from hooks.common.reconcile.ports import PassClock
from hooks.common.reconcile.reply_cache import RETRY_WHEN_STORED, CallFreshness, ReplyCache
from hooks.common.reconcile.requeue import MAX_WAIT, retry_kubernetes
from hooks.common.webhook_api.replies import Reply, RetryLater, SyncReply
from hooks.common.webhook_api.requests import SyncCall

LOOKUP_TIMEOUT = 10.0
"""Seconds for the lookup in the cloud. The pass needs the rest of its time to report the result."""


class ReplicaCache(NamedTuple):
    """What a replica caches between passes. It only saves requests, so a restart loses nothing."""

    replies: ReplyCache
    durations: JobDurationEstimator
    candidates: CandidateCache
    health: HealthSchedule

    @classmethod
    def empty(cls, clock: PassClock) -> ReplicaCache:
        return cls(ReplyCache(clock.monotonic), JobDurationEstimator(), CandidateCache(), HealthSchedule())


async def reconcile(
    kind: Kind,
    catalog: Catalog,
    call: SyncCall,
    ports: Ports,
    settings: EngineSettings,
    cache: ReplicaCache | None = None,
) -> Reply:
    """Reads the object, observes the cloud, decides one step, carries it out, and reports the status."""
    cache = cache or ReplicaCache.empty(ports.clock)
    reply = await _run_pass(kind, catalog, call, ports, settings, cache)
    if isinstance(reply, SchemaChanged):  # the call shows the object under an old schema: repeat with the live one
        reply = await _run_pass(kind, catalog, call.with_parent(reply.raw), ports, settings, cache)
    return RetryLater(1, "the schema of the CRD is changing") if isinstance(reply, SchemaChanged) else reply


async def _run_pass(
    kind: Kind, catalog: Catalog, call: SyncCall, ports: Ports, settings: EngineSettings, cache: ReplicaCache
) -> Reply | SchemaChanged:
    meta = call.parent.metadata
    if meta.deleting and not call.finalizing:  # Metacontroller calls `finalize` next
        return SyncReply(status=dict(call.parent.status or {}), resyncAfterSeconds=MAX_WAIT)
    freshness = cache.replies.classify(call.parent)
    if freshness is CallFreshness.BEHIND:
        return RETRY_WHEN_STORED
    may_be_stale = freshness is CallFreshness.UNKNOWN
    if may_be_stale and (retry := await _reject_stale_deletion(kind, call, ports, settings)):
        return retry

    try:
        ctx, dependents = await _read_context(kind, catalog, call, ports, settings)
    except RequestFailed as error:
        subject = "Namespace or Project" if omitted(kind, call.parent.spec) else "Namespace"
        return retry_kubernetes(call.parent, error.failure, ports.clock.now(), f"cannot read the {subject}: ")
    add_log_fields(tenant=ctx.tenant or None)
    ctx.first_poll_delay = cache.durations.first_poll(kind, meta.uid, ctx.previous)
    ctx.shows_last_reply = freshness is CallFreshness.CURRENT
    ctx.is_flapping = ctx.previous.phase == Phase.ACTIVE and cache.replies.is_flapping(call.parent)
    return await _observe_and_act(ctx, dependents, call, ports, cache)


async def _observe_and_act(
    ctx: Context, dependents: Dependents | None, call: SyncCall, ports: Ports, cache: ReplicaCache
) -> Reply | SchemaChanged:
    try:
        ctx.references = await with_boot_waits(ctx, ports.kube)
    except RequestFailed as error:
        return retry_kubernetes(call.parent, error.failure, ports.clock.now())
    ports.cloud.begin_pass(rate_limit_identity(ctx))
    with time_limit(ports.clock, LOOKUP_TIMEOUT):
        observation = await _observe_cloud(ctx, ports)
    if observation.failure is not None and observation.failure.cause is Cause.BUSY:
        return retry_cloud(observation.failure, 2)
    observation = await observe_health(ctx, observation, cache.health, ports)
    observation = await forget_moved(ctx, observation, ports.kube)
    ctx.references = with_minimums(ctx, observation)
    deletion = DeletionState(dependents) if dependents else None
    deletion = deletion or await observe_deletion(ctx, observation, cache.candidates, ports)
    owners = await find_owners(ctx, observation, ports.kube)

    diff = await _find_changes(ctx, observation, ports)
    assessment = assess(ctx, observation, diff, deletion, owners)
    step = restrict_step(assessment.decided_step, ctx)

    outcome, connection = (diff.failure, None) if diff.failure else await _carry_out(step, assessment, ports)
    if isinstance(outcome, SchemaChanged):
        return outcome

    reply = build_reply(step, assessment, outcome, ports.clock.now(), connection)
    record_events(step, assessment, outcome, reply, ports.kube)
    for resource in find_kept(step, assessment, reply):
        ports.log_kept(resource)
    if isinstance(reply, SyncReply) and not is_at_rest(step, assessment):
        cache.replies.record(call.parent, reply)
        cache.durations.record_pass(ctx, observation, done=step in (Step.DONE, Step.UPDATE))
    return reply


async def _carry_out(
    step: Step, assessment: Assessment, ports: Ports
) -> tuple[Outcome | SchemaChanged, SecretState | None]:
    """Carries out the step, and then updates the connection Secret. A problem there must not hide what a step did."""
    try:
        result = await act(step, assessment, ports)
    except RequestFailed as error:
        return error.failure, None
    try:
        connection = await sync_secret(step, assessment, ports) if isinstance(result, Done | Failure) else None
    except RequestFailed as error:
        return (error.failure if step is Step.DONE else result), None
    if connection is None or isinstance(connection, SecretState):
        return result, connection
    return (connection if step is Step.DONE else result), None


async def _find_changes(ctx: Context, observation: Observation, ports: Ports) -> Diff:
    """Compares the spec with the resource, and holds back the changes that must wait for other objects."""
    diff = with_rotation(ctx, diff_with_replacement(ctx, observation), observation.ready)
    with_user_data = partial(compare_user_data, live=observation.ready)
    for refine in (block_protected_detach, await_new_rules, with_user_data, await_turn, detach_first):
        try:
            diff = await refine(ctx, diff, ports.kube)
        except RequestFailed as error:
            diff = diff._replace(failure=error.failure)
    return prioritize_changes(ctx, diff)


async def _observe_cloud(ctx: Context, ports: Ports) -> Observation:
    observation = await observe(ctx, ports.cloud)
    observation = await observe_attachments(ctx, observation, ports.cloud)
    observation = await observe_use(ctx, observation, ports.cloud)
    observation = await observe_contents(ctx, observation, ports.cloud)
    return await check_sibling_consent(ctx, observation, ports)


async def _reject_stale_deletion(
    kind: Kind, call: SyncCall, ports: Ports, settings: EngineSettings
) -> RetryLater | None:
    """Rejects a stale call before a deletion reads its whole tree: a broken watch repeats the call every second.

    A failing API server gets no further requests in this pass, unless the object is being orphaned.
    """
    began = call.parent.metadata.deletionTimestamp
    if began is None or ports.clock.now() < began + max(settings.deletion_delay, timedelta(seconds=2)):
        return None
    try:
        stale = await check_fresh(ports.kube, kind.names.plural, call.parent)
    except RequestFailed as error:
        if error.failure.permanent or own_deletion_policy(call.parent.metadata) == "orphan":
            return None
        return retry_kubernetes(call.parent, error.failure, ports.clock.now())
    return RetryLater(1, stale.text) if isinstance(stale, Stale) else None


async def _read_context(
    kind: Kind, catalog: Catalog, call: SyncCall, ports: Ports, settings: EngineSettings
) -> tuple[Context, Dependents | None]:
    """Returns the context, and the dependents if a deletion only waits for them. Other deletions read policies live."""
    live = await read_live_state(kind, catalog, call, settings, ports.kube)
    ctx = build_context(kind, catalog, call, settings, ports.clock.now(), live)
    awaited = awaited_dependents(ctx, call.related)
    if not call.parent.metadata.deleting or ctx.previous.deletion_sent or (awaited and is_deletion_recent(ctx)):
        return ctx, awaited
    live = await read_deletion_state(kind, catalog, call.parent, live, ports.kube)
    if not (live.failure or live.crd_deleting) and have_same_policies(live.own_namespace, ctx.namespace):
        ctx.ancestors = live.owners
        return ctx, awaited
    ctx = build_context(kind, catalog, call, settings, ports.clock.now(), live)
    return ctx, awaited and awaited_dependents(ctx, call.related)
