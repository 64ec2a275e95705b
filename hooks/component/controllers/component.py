"""One pass over one Component, from the hook call to the reply."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial

from hooks.component.clusters.remotes import distrusted, no_turn
from hooks.component.clusters.target import Away, Target
from hooks.component.controllers.customize import polls
from hooks.component.controllers.dependencies import waiting_for
from hooks.component.controllers.desired import Inputs, find_wanted
from hooks.component.controllers.ports import Ports
from hooks.component.engine.act.rollout import advance, find_foreign
from hooks.component.engine.read.component import Component, Unreadable, read_component
from hooks.component.engine.read.location import LOCAL, has_moved, refuse_move
from hooks.component.engine.read.sap_status import continued_digest, continued_source
from hooks.component.engine.report.outcome import (
    FIRST_SEEN,
    GONE,
    MOVED,
    RESTARTING,
    SUSPENDED,
    Attempt,
    Outcome,
    after_apply,
    after_removal,
    blocked,
    deletion_pending,
    failed,
    retrying,
)
from hooks.component.engine.report.status import report
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import Reason
from hooks.component.sources.secrets import Secrets, read_secrets
from hooks.component.sources.source import RETRY, Missing, Refused, Source
from hooks.contract.replies import FinalizeReply, Reply, RetryLater, SyncReply
from hooks.contract.requests import Parent, SyncCall
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of
from hooks.runtime.requeue import retry_kubernetes

Result = Outcome | KubeFailure
LEAVE = "To leave the objects behind instead, remove the finalizer of this Component"


async def reconcile(call: SyncCall, ports: Ports, deadline: Deadline) -> Reply:
    """Applies what the Component asks for, or deletes it together with the Component."""
    component = await _read(call.parent, ports, deadline)
    if isinstance(component, RetryLater):
        return component
    if call.finalizing and not call.parent.metadata.deleting:  # the controller no longer selects this Component
        return FinalizeReply(status=call.parent.status or {}, finalized=True)
    work = _remove if call.finalizing else apply_component
    outcome = failed(component.text) if isinstance(component, Unreadable) else await work(component, ports, deadline)
    ports.teller.counters.ended(outcome)
    if isinstance(outcome, KubeFailure):
        if not outcome.permanent:
            return retry_kubernetes(call.parent, outcome, ports.clock.now())
        outcome = failed(outcome.text)
    reply = report(component, outcome, ports.clock.now())
    ports.teller.components.tell(component.raw, reply.status)
    earlier = polls(component, outcome, call.related, ports.clock.now()) if isinstance(component, Component) else ()
    after = min([reply.resyncAfterSeconds, *earlier])
    if call.finalizing:
        return FinalizeReply(status=reply.status, resyncAfterSeconds=after, finalized=outcome is GONE)
    return SyncReply(status=reply.status, resyncAfterSeconds=after)


async def _read(parent: Parent, ports: Ports, deadline: Deadline) -> Component | Unreadable | RetryLater:
    """Reads the live Component. The call may show an old one, without the inventory that was stored last."""
    meta = parent.metadata
    raw = await ports.objects.get(COMPONENT, meta.namespace or "", meta.name, deadline)
    if isinstance(raw, KubeFailure):
        ports.teller.counters.ended(raw)
        return retry_kubernetes(parent, raw, ports.clock.now())
    if raw is None or raw["metadata"]["uid"] != meta.uid:
        return RetryLater(1, "the Component of this call does not exist any more")
    if bool(raw["metadata"].get("deletionTimestamp")) != meta.deleting:
        return RetryLater(1, "the deletion of the Component has just started")
    return read_component(raw)


async def apply_component(component: Component, ports: Ports, deadline: Deadline) -> Result:
    """Applies the manifests of the source, wave by wave, as soon as the dependencies are ready."""
    if component.status.observedGeneration <= 0:
        return FIRST_SEEN
    if component.spec is None:
        return failed(component.fault)
    if component.spec.suspend:
        return SUSPENDED

    dependencies = await ports.dependencies.read(component, deadline)
    if not isinstance(dependencies, dict):
        return dependencies
    target = await ports.clusters.target(component, deadline)
    if not isinstance(target, Target):
        # A dependency may create the cluster, or the Secret with its kubeconfig.
        return waiting_for(component, dependencies, None) or _not_resolved(target)
    inputs = await resolve_inputs(component, target, ports, deadline)
    if not isinstance(inputs, Inputs):
        return _not_resolved(inputs)

    source = inputs.source.status
    # A sticky Component finishes its version, also if a dependency already has the next one.
    synced_with = None if source == component.kept_source(ports.clock.now()) else source.artifact
    result: Result = RESTARTING
    if component.status.processingDigest in (None, inputs.digest):
        roll_out = partial(_roll_out, component, inputs, target, ports, deadline)
        result = waiting_for(component, dependencies, synced_with) or await _in(target, component, ports, roll_out)
    return result._replace(attempt=Attempt(inputs.digest, source)) if isinstance(result, Outcome) else result


async def resolve_inputs(
    component: Component, target: Target, ports: Ports, deadline: Deadline
) -> Inputs | Missing | Refused | KubeFailure:
    """Reads the source and the Secrets, with the operator's own rights."""
    assert component.spec is not None, "the caller has checked the spec"
    kept = component.kept_source(ports.clock.now())
    source = await ports.sources.resolve(component.namespace, component.spec, deadline, kept)
    if not isinstance(source, Source):
        return source
    secrets = await read_secrets(component.namespace, component.spec, ports.objects, deadline)
    if not isinstance(secrets, Secrets):
        return secrets
    if component.spec.sourceRef.httpRepository:
        source = source._replace(status=continued_source(component.status, source.status))
    references = {"source": source.status.digest or "", **secrets.digests, **target.digests}
    return Inputs(source, secrets, continued_digest(component.raw, component.status, references))


def _not_resolved(fault: Missing | Refused | Away | KubeFailure) -> Result:
    if isinstance(fault, KubeFailure):
        return fault
    if isinstance(fault, Missing):
        return retrying(fault.text, RETRY)
    return failed(fault.text)._replace(after=RETRY if isinstance(fault, Away) else None)


async def _roll_out(component: Component, inputs: Inputs, target: Target, ports: Ports, deadline: Deadline) -> Result:
    wanted = await find_wanted(component, inputs, target, ports, deadline)
    if not isinstance(wanted, dict):
        return wanted if isinstance(wanted, KubeFailure) else failed(wanted.text)
    witness = ports.teller.witness(component, target)
    plan = await advance(component, wanted, target.objects, ports.kube, deadline, witness, ports.readiness)
    if isinstance(plan, KubeFailure):
        return plan
    corrected = frozenset(key for key, one in wanted.items() if one.corrects_drift)
    return after_apply(plan)._replace(location=target.location, corrected=corrected)


async def _remove(component: Component, ports: Ports, deadline: Deadline) -> Result:
    """Deletes the objects of the inventory, after the Components that depend on them. The source is not needed."""
    begun = any(one.reason == Reason.DELETION_PROCESSING for one in component.status.conditions)
    if not begun and (waiting := await ports.dependencies.before_deletion(component, deadline)):
        return waiting
    if component.finalizers:
        return blocked(f"the Component has the finalizers {some_of(component.finalizers)} of somebody else")
    if not component.status.inventory:
        return GONE
    target = await ports.clusters.target(component, deadline)
    if isinstance(target, KubeFailure):
        return target
    if not isinstance(target, Target):
        return deletion_pending(f"{target.text}. {LEAVE}", RETRY)
    result = await _in(target, component, ports, partial(_delete, component, target, ports, deadline))
    if not isinstance(result, KubeFailure) or not result.permanent:
        return result
    return GONE if await _goes_with_namespace(component, target, ports, deadline) else failed(f"{result.text}. {LEAVE}")


async def _goes_with_namespace(component: Component, target: Target, ports: Ports, deadline: Deadline) -> bool:
    """Says whether Kubernetes deletes all dependents anyway. It has then also deleted the account's RoleBindings."""
    home = component.namespace
    if target.location.server != LOCAL or any(item.namespace != home for item in component.status.inventory):
        return False
    namespace = await ports.kube.get_namespace(home, deadline)
    return isinstance(namespace, dict) and "deletionTimestamp" in namespace["metadata"]


async def _delete(component: Component, target: Target, ports: Ports, deadline: Deadline) -> Result:
    foreign = await find_foreign(component, target.objects, ports.kube, deadline)
    if foreign is not None:
        return foreign if isinstance(foreign, KubeFailure) else blocked(foreign)
    plan = await advance(component, {}, target.objects, ports.kube, deadline, ports.teller.witness(component, target))
    return plan if isinstance(plan, KubeFailure) else after_removal(plan)


async def _in(target: Target, component: Component, ports: Ports, work: Callable[[], Awaitable[Result]]) -> Result:
    """Does the work in the Component's cluster, if that is still the one of its inventory."""
    server = target.location.server
    if has_moved(component, target.location):
        refusal = refuse_move(component, target.location)
        return failed(refusal) if refusal else MOVED
    async with ports.clusters.turn(component, target) as free:
        if not free:
            return no_turn(server)
        result = await (work() if server == LOCAL else distrusted(work()))
    if isinstance(result, KubeFailure) and not result.permanent and server != LOCAL:
        return _not_resolved(Away(f"cannot continue in cluster {server}: {result.text}"))
    return result
