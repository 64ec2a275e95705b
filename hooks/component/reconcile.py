"""One pass over one Component, from the hook call to the reply."""

from __future__ import annotations

from hooks.component.engine.advance import advance, find_foreign
from hooks.component.engine.component import Component, Unreadable, read_component
from hooks.component.engine.digest import component_digest
from hooks.component.engine.outcome import (
    FIRST_SEEN,
    GONE,
    RESTARTING,
    SUSPENDED,
    Attempt,
    Outcome,
    after_apply,
    after_removal,
    blocked,
    failed,
    retrying,
)
from hooks.component.engine.report import report
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import State
from hooks.component.ports import Ports
from hooks.component.sources.resolve import POLL, is_polled
from hooks.component.sources.secrets import Secrets, read_secrets
from hooks.component.sources.source import RETRY, Missing, Refused, Source
from hooks.component.wanted import find_wanted
from hooks.contract.replies import FinalizeReply, Reply, RetryLater, SyncReply
from hooks.contract.requests import Parent, SyncCall
from hooks.meta.deadline import Deadline
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of
from hooks.runtime.requeue import retry_kubernetes


async def reconcile(call: SyncCall, ports: Ports, deadline: Deadline) -> Reply:
    """Applies what the Component asks for, or deletes it together with the Component."""
    component = await _read(call.parent, ports, deadline)
    if isinstance(component, RetryLater):
        return component
    if call.finalizing and not call.parent.metadata.deleting:  # the controller no longer selects this Component
        return FinalizeReply(status=call.parent.status or {}, finalized=True)
    work = _remove if call.finalizing else _apply
    outcome = failed(component.text) if isinstance(component, Unreadable) else await work(component, ports, deadline)
    if isinstance(outcome, KubeFailure):
        if not outcome.permanent:
            return retry_kubernetes(call.parent, outcome, ports.clock.now())
        outcome = failed(outcome.text)
    reply = report(component, outcome, ports.clock.now())
    _record_event(component, outcome, reply, ports)
    if call.finalizing:
        return FinalizeReply(**dict(reply), finalized=outcome is GONE)
    return _polling(reply, component, call)


def _polling(reply: SyncReply, component: Component | Unreadable, call: SyncCall) -> SyncReply:
    """Requeues the Component earlier if only a pass can notice a change of its source."""
    if isinstance(component, Component) and component.spec and is_polled(component.spec.sourceRef, call.related):
        return SyncReply(status=reply.status, resyncAfterSeconds=min(reply.resyncAfterSeconds or POLL, POLL))
    return reply


async def _read(parent: Parent, ports: Ports, deadline: Deadline) -> Component | Unreadable | RetryLater:
    """Reads the live Component. The call may show an old one, without the inventory that was stored last."""
    meta = parent.metadata
    raw = await ports.objects.get(COMPONENT, meta.namespace or "", meta.name, deadline)
    if isinstance(raw, KubeFailure):
        return retry_kubernetes(parent, raw, ports.clock.now())
    if raw is None or raw["metadata"]["uid"] != meta.uid:
        return RetryLater(1, "the Component of this call does not exist any more")
    if bool(raw["metadata"].get("deletionTimestamp")) != meta.deleting:
        return RetryLater(1, "the deletion of the Component has just started")
    return read_component(raw)


async def _apply(component: Component, ports: Ports, deadline: Deadline) -> Outcome | KubeFailure:
    """Applies the manifests of the source, wave by wave."""
    if component.status.observedGeneration <= 0:
        return FIRST_SEEN
    if component.spec is None or component.fault:
        return failed(component.fault)
    if component.spec.suspend:
        return SUSPENDED

    kept = component.kept_source(ports.clock.now())
    source = await ports.sources.resolve(component.namespace, component.spec, deadline, kept)
    if not isinstance(source, Source):
        return _not_resolved(source)
    secrets = await read_secrets(component.namespace, component.spec, ports.objects, deadline)
    if not isinstance(secrets, Secrets):
        return _not_resolved(secrets)
    digest = component_digest(component.raw, {"source": source.status.digest or "", **secrets.digests})
    attempt = Attempt(digest, source.status)
    if component.status.processingDigest not in (None, digest):
        return RESTARTING._replace(attempt=attempt)

    wanted = await find_wanted(component, source, secrets, digest, ports, deadline)
    if not isinstance(wanted, dict):
        return wanted if isinstance(wanted, KubeFailure) else failed(wanted.text)._replace(attempt=attempt)
    plan = await advance(component, wanted, ports.objects, ports.kube, deadline)
    return plan if isinstance(plan, KubeFailure) else after_apply(plan, attempt)


def _not_resolved(fault: Missing | Refused | KubeFailure) -> Outcome | KubeFailure:
    if isinstance(fault, KubeFailure):
        return fault
    return retrying(fault.text, RETRY) if isinstance(fault, Missing) else failed(fault.text)


async def _remove(component: Component, ports: Ports, deadline: Deadline) -> Outcome | KubeFailure:
    """Deletes the objects of the inventory. Neither the source nor the spec is needed."""
    if component.finalizers:
        return blocked(f"the Component has the finalizers {some_of(component.finalizers)} of somebody else")
    foreign = await find_foreign(component, ports.objects, ports.kube, deadline)
    if foreign is not None:
        return foreign if isinstance(foreign, KubeFailure) else blocked(foreign)
    plan = await advance(component, {}, ports.objects, ports.kube, deadline)
    return plan if isinstance(plan, KubeFailure) else after_removal(plan)


def _record_event(component: Component | Unreadable, outcome: Outcome, reply: SyncReply, ports: Ports) -> None:
    """Records an Event if the status has news."""
    if reply.status != component.raw.get("status"):
        warning = outcome.state is State.ERROR
        ports.kube.record_event(component.raw, COMPONENT.kind, warning, str(outcome.reason), outcome.message)
