"""One pass over one object, from the hook call to the reply (protocol §2)."""

from __future__ import annotations

from datetime import timedelta
from typing import NamedTuple

from hooks.aruba.engine.act.connection import Connection, connect
from hooks.aruba.engine.act.dispatch import act
from hooks.aruba.engine.act.outcome import Done
from hooks.aruba.engine.act.stale import at_rest, same_policies
from hooks.aruba.engine.decide.assessment import assess
from hooks.aruba.engine.decide.standing import asker
from hooks.aruba.engine.decide.step import Step, apply_mode
from hooks.aruba.engine.observe.attachments import with_attachments
from hooks.aruba.engine.observe.claims import RecentCandidates
from hooks.aruba.engine.observe.deletion_facts import Deletion, observe_deletion
from hooks.aruba.engine.observe.dependents import Dependents, awaited_dependents, just_deleted
from hooks.aruba.engine.observe.detach_guard import keep_protected
from hooks.aruba.engine.observe.diff import compare
from hooks.aruba.engine.observe.replacement import with_replacement
from hooks.aruba.engine.observe.resource import observe
from hooks.aruba.engine.observe.resource_owner import find_owners
from hooks.aruba.engine.observe.rotation import with_rotation
from hooks.aruba.engine.observe.turns import in_turn
from hooks.aruba.engine.observe.usual_times import UsualTimes
from hooks.aruba.engine.read.cluster import read_cluster, read_deletion
from hooks.aruba.engine.read.context import Context, build_context
from hooks.aruba.engine.read.policies import EngineSettings, own_deletion_policy
from hooks.aruba.engine.report.events import record_events
from hooks.aruba.engine.report.progress import retry_cloud
from hooks.aruba.engine.report.reply import report
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import omitted
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.ports import Ports
from hooks.contract.replies import Reply, RetryLater, SyncReply
from hooks.contract.requests import SyncCall
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure, Stale
from hooks.runtime.live import SchemaChanged, check_fresh
from hooks.runtime.ports import Clock
from hooks.runtime.replies import BEHIND, LastReplies, View
from hooks.runtime.requeue import MAX_WAIT, retry_kubernetes

LOOKUP_TIME = 10.0
"""Seconds for the lookup in the cloud. The pass needs the rest of its time to report the result."""


class Memory(NamedTuple):
    """What a replica remembers between passes. It saves requests, and nothing is lost if it is forgotten."""

    replies: LastReplies
    times: UsualTimes
    candidates: RecentCandidates

    @classmethod
    def empty(cls, clock: Clock) -> Memory:
        return cls(LastReplies(clock.monotonic), UsualTimes(), RecentCandidates())


async def reconcile(
    kind: Kind,
    catalog: Catalog,
    call: SyncCall,
    ports: Ports,
    settings: EngineSettings,
    deadline: Deadline,
    memory: Memory | None = None,
) -> Reply:
    """Reads the object, observes the cloud, decides one step, carries it out, and reports the status."""
    memory, settings = memory or Memory.empty(ports.clock), settings.of(kind)
    reply = await _pass(kind, catalog, call, ports, settings, deadline, memory)
    if isinstance(reply, SchemaChanged):  # the call shows the object under an old schema: repeat with the live one
        reply = await _pass(kind, catalog, call.about(reply.raw), ports, settings, deadline, memory)
    return RetryLater(1, "the schema of the CRD is changing") if isinstance(reply, SchemaChanged) else reply


async def _pass(
    kind: Kind,
    catalog: Catalog,
    call: SyncCall,
    ports: Ports,
    settings: EngineSettings,
    deadline: Deadline,
    memory: Memory,
) -> Reply | SchemaChanged:
    meta = call.parent.metadata
    if meta.deleting and not call.finalizing:  # Metacontroller calls `finalize` next
        return SyncReply(status=dict(call.parent.status or {}), resyncAfterSeconds=MAX_WAIT)
    view = memory.replies.view(call.parent)
    if view is View.BEHIND:
        return BEHIND
    if view is View.UNKNOWN and (retry := await _stale_deletion(kind, call, ports, settings, deadline)):
        return retry

    read = await _read(kind, catalog, call, ports, settings, deadline)
    if isinstance(read, KubeFailure):
        what = "Namespace or Project" if omitted(kind, call.parent.spec) else "Namespace"
        return retry_kubernetes(call.parent, read, ports.clock.now(), f"cannot read the {what}: ")
    ctx, awaited = read
    ctx.first_poll = memory.times.first_poll(kind, meta.uid, ctx.previous)
    ctx.shows_last_reply = view is View.CURRENT
    ctx.keeps_changing = ctx.previous.phase == Phase.ACTIVE and memory.replies.keeps_changing(call.parent)

    ports.cloud.begin_pass(asker(ctx))
    lookup = deadline.within(ports.clock.monotonic(), LOOKUP_TIME)
    observation = await with_attachments(ctx, await observe(ctx, ports.cloud, lookup), ports.cloud, lookup)
    if observation.failure is not None and observation.failure.cause is Cause.BUSY:
        return retry_cloud(observation.failure, 2)
    deletion = (
        Deletion(awaited) if awaited else await observe_deletion(ctx, observation, memory.candidates, ports, deadline)
    )
    owners = await find_owners(ctx, observation, ports.kube, deadline)

    diff = with_replacement(ctx, compare(ctx, observation.ready), observation.ready)
    diff = in_turn(ctx, await keep_protected(ctx, with_rotation(ctx, diff, observation.ready), ports.kube, deadline))

    assessment = assess(ctx, observation, diff, deletion, owners)
    step = apply_mode(assessment.decided_step, ctx)

    outcome = diff.failure or await act(step, assessment, ports, deadline)
    connection = await connect(step, assessment, ports, deadline) if isinstance(outcome, Done | Failure) else None
    if not isinstance(connection, Connection):  # a doubt must not hide what another step has done
        outcome, connection = (step is Step.DONE and connection) or outcome, None
    if isinstance(outcome, SchemaChanged):
        return outcome

    reply = report(step, assessment, outcome, ports.clock.now(), connection)
    record_events(step, assessment, outcome, reply, ports.kube)
    if isinstance(reply, SyncReply) and not at_rest(step, assessment):
        memory.replies.record(call.parent, reply)
        memory.times.learn(ctx, observation, done=step in (Step.DONE, Step.UPDATE))
    return reply


async def _stale_deletion(
    kind: Kind, call: SyncCall, ports: Ports, settings: EngineSettings, deadline: Deadline
) -> RetryLater | None:
    """Rejects an old view before a deletion reads its whole tree. A broken watch repeats it every second.

    An API server that fails gets no further requests in this pass, unless the object is being orphaned.
    """
    began = call.parent.metadata.deletionTimestamp
    if began is None or ports.clock.now() < began + max(settings.deletion_delay, timedelta(seconds=2)):
        return None
    doubt = await check_fresh(ports.kube, kind.names.plural, call.parent, deadline)
    if isinstance(doubt, KubeFailure) and not doubt.permanent and own_deletion_policy(call.parent.metadata) != "orphan":
        return retry_kubernetes(call.parent, doubt, ports.clock.now())
    return RetryLater(1, doubt.text) if isinstance(doubt, Stale) else None


async def _read(
    kind: Kind, catalog: Catalog, call: SyncCall, ports: Ports, settings: EngineSettings, deadline: Deadline
) -> tuple[Context, Dependents | None] | KubeFailure:
    """Returns the context, and the dependents if a deletion only waits for them. Other deletions read policies live."""
    cluster = await read_cluster(kind, catalog, call, settings, ports.kube, deadline)
    if isinstance(cluster, KubeFailure):
        return cluster
    ctx = build_context(kind, catalog, call, settings, ports.clock.now(), cluster)
    awaited = awaited_dependents(ctx, call.related)
    if not call.parent.metadata.deleting or ctx.previous.deletion_sent or (awaited and just_deleted(ctx)):
        return ctx, awaited
    cluster = await read_deletion(kind, catalog, call.parent, cluster, ports.kube, deadline)
    _, shown = ctx.namespaces_used[0]
    if not (cluster.failure or cluster.crd_deleting) and same_policies(cluster.own_namespace, shown):
        ctx.ancestors = cluster.owners
        return ctx, awaited
    ctx = build_context(kind, catalog, call, settings, ports.clock.now(), cluster)
    return ctx, awaited and awaited_dependents(ctx, call.related)
