"""One pass over one object, from the hook call to the reply (protocol §2)."""

from __future__ import annotations

from hooks.aruba.engine.act.dispatch import act
from hooks.aruba.engine.decide.assessment import assess
from hooks.aruba.engine.decide.standing import asker
from hooks.aruba.engine.decide.step import apply_mode
from hooks.aruba.engine.observe.deletion_guard import find_dependents
from hooks.aruba.engine.observe.detach_guard import keep_protected
from hooks.aruba.engine.observe.diff import compare
from hooks.aruba.engine.observe.resource import observe
from hooks.aruba.engine.observe.resource_owner import find_owners
from hooks.aruba.engine.read.cluster import read_cluster
from hooks.aruba.engine.read.context import build_context
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.report.events import record_events
from hooks.aruba.engine.report.progress import retry_cloud
from hooks.aruba.engine.report.reply import report
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.ports import Ports
from hooks.contract.replies import Reply, RetryLater, SyncReply
from hooks.contract.requests import SyncCall
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.runtime.live import SchemaChanged
from hooks.runtime.requeue import MAX_WAIT, retry_kubernetes

LOOKUP_TIME = 10.0
"""Seconds for the lookup in the cloud. The pass needs the rest of its time to report the result (cases 52)."""


async def reconcile(
    kind: Kind, catalog: Catalog, call: SyncCall, ports: Ports, settings: EngineSettings, deadline: Deadline
) -> Reply:
    """Reads the object, observes the cloud, decides one step, carries it out, and reports the status."""
    reply = await _pass(kind, catalog, call, ports, settings, deadline)
    if isinstance(reply, SchemaChanged):  # the call shows the object under an old schema: repeat with the live one
        reply = await _pass(kind, catalog, call.about(reply.raw), ports, settings, deadline)
    return RetryLater(1, "the schema of the CRD is changing") if isinstance(reply, SchemaChanged) else reply


async def _pass(
    kind: Kind, catalog: Catalog, call: SyncCall, ports: Ports, settings: EngineSettings, deadline: Deadline
) -> Reply | SchemaChanged:
    if call.parent.metadata.deleting and not call.finalizing:  # Metacontroller calls `finalize` next
        return SyncReply(status=dict(call.parent.status or {}), resyncAfterSeconds=MAX_WAIT)

    cluster = await read_cluster(kind, catalog, call, settings, ports.kube, deadline)
    if isinstance(cluster, KubeFailure):
        return retry_kubernetes(call.parent, cluster, ports.clock.now(), "cannot read the Namespace: ")
    ctx = build_context(kind, catalog, call, settings, ports.clock.now(), cluster)

    ports.cloud.begin_pass(asker(ctx))
    observation = await observe(ctx, ports.cloud, deadline.within(ports.clock.monotonic(), LOOKUP_TIME))
    if observation.failure is not None and observation.failure.cause is Cause.BUSY:
        return retry_cloud(observation.failure, 2)
    dependents = await find_dependents(ctx, observation, call.related, ports.kube, deadline)
    owners = await find_owners(ctx, observation, ports.kube, deadline)

    diff = await keep_protected(ctx, compare(ctx, observation.ready), ports.kube, deadline)

    assessment = assess(ctx, observation, diff, dependents, owners)
    step = apply_mode(assessment.decided_step, ctx)

    outcome = diff.failure or await act(step, assessment, ports, deadline)
    if isinstance(outcome, SchemaChanged):
        return outcome

    reply = report(step, assessment, outcome, ports.clock.now())
    record_events(step, assessment, outcome, reply, ports.kube)
    return reply
