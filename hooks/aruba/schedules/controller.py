"""The webhooks of BackupSchedules. There is no finalizer, because deleting a schedule deletes nothing else."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Protocol

from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.schedules.decide import ScheduleRun, build_copy, due_run, reason_to_keep, surplus_copies
from hooks.aruba.schedules.model import SCHEDULE, SCHEDULE_LABEL
from hooks.aruba.schedules.observe import ScheduledCopy, ScheduleFacts, find_user, observe_schedule
from hooks.aruba.schedules.report import ScheduleOutcome, build_status, invalid_status
from hooks.aruba.schedules.schedule import Schedule, read_schedule
from hooks.common.deadline import Deadline
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, Stale
from hooks.common.reconcile.fencing import SchemaChanged, check_fresh
from hooks.common.reconcile.ports import KubePort, PassClock
from hooks.common.reconcile.requeue import retry_kubernetes
from hooks.common.times import parse_time
from hooks.common.webhook_api.controller import Controller
from hooks.common.webhook_api.replies import CustomizeReply, FinalizeReply, RelatedRule, Reply, RetryLater, SyncReply
from hooks.common.webhook_api.requests import CustomizeCall, Parent, SyncCall

RETRY_REFUSED = 60.0
"""Seconds after which a request is repeated that the Kubernetes API has refused."""


class SchedulePort(KubePort, PassClock, Protocol):
    """The Kubernetes API and the clock, as a schedule uses them."""

    async def create(self, plural: str, obj: Raw, deadline: Deadline) -> Stale | KubeFailure | None:
        """Creates an object. Returns `Stale` if its name is taken."""


def schedule_controller(catalog: Catalog, kube: SchedulePort, settings: Callable[[], EngineSettings]) -> Controller:
    async def sync(call: SyncCall, deadline: Deadline) -> Reply:
        parent = call.parent
        stale = await check_fresh(kube, SCHEDULE.plural, parent, deadline, compare_content=True)
        if isinstance(stale, Stale):
            return RetryLater(1, stale.text)
        if isinstance(stale, SchemaChanged):
            parent, stale = call.with_parent(stale.raw).parent, None
        reply = stale or await _run_pass(parent, catalog, kube, settings(), deadline)
        return retry_kubernetes(parent, reply, kube.now()) if isinstance(reply, KubeFailure) else reply

    async def finalize(call: SyncCall, _deadline: Deadline) -> Reply:
        return FinalizeReply(status=call.parent.status or {}, finalized=True)

    return Controller(SCHEDULE.plural, SCHEDULE.kind, API_VERSION, sync, finalize, partial(_customize, catalog))


def _customize(catalog: Catalog, call: CustomizeCall) -> CustomizeReply:
    """Selects the objects whose changes start a pass: the Namespace, the source and the copies."""
    meta = call.parent.metadata
    rules = [RelatedRule(apiVersion="v1", resource="namespaces", names=[meta.namespace])] if meta.namespace else []
    # Metacontroller caches the rules until the spec changes, so a fault in an annotation must not remove any.
    plain = call.parent.model_copy(update={"metadata": meta.model_copy(update={"annotations": {}})})
    if isinstance(schedule := read_schedule(plain, catalog), Schedule):
        rule = partial(RelatedRule, apiVersion=API_VERSION, namespace=meta.namespace)
        rules.append(rule(resource=catalog[schedule.source.kind].names.plural, names=[schedule.source.name]))
        rules.append(
            rule(resource=schedule.kind.names.plural, labelSelector={"matchLabels": {SCHEDULE_LABEL: meta.name}})
        )
    return CustomizeReply(relatedResources=rules)


async def _run_pass(
    parent: Parent, catalog: Catalog, kube: SchedulePort, settings: EngineSettings, deadline: Deadline
) -> SyncReply | KubeFailure:
    if parent.metadata.deleting:
        return SyncReply(status=parent.status or {})
    schedule, now = read_schedule(parent, catalog), kube.now()
    if isinstance(schedule, str):
        return SyncReply(status=invalid_status(parent, schedule, now))
    facts = await observe_schedule(schedule, catalog, settings, kube, deadline)
    if isinstance(facts, KubeFailure):
        return facts

    run = due_run(schedule, facts, now)
    failure = await _create_copy(schedule, facts, run, kube, deadline) if run else None
    run = None if failure else run
    kept: dict[str, str] = {}
    for copy in surplus_copies(schedule, facts, now):
        result = reason_to_keep(copy) or await _delete_copy(copy, facts, catalog, kube, deadline)
        if isinstance(result, KubeFailure):
            failure = failure or result._replace(text=f"cannot delete {copy.object}: {result.text}")
            break
        if result:
            kept[copy.object.name] = result
    if failure and not failure.permanent:
        return failure

    status = build_status(parent, schedule, facts, ScheduleOutcome(run, kept, failure.text if failure else ""), now)
    times = filter(None, (parse_time(status.get(field)) for field in ("nextScheduleTime", "overdueTime")))
    waits = [(time - now).total_seconds() for time in times if time > now] + [RETRY_REFUSED] * bool(failure)
    return SyncReply(status=status, resyncAfterSeconds=max(1.0, min(waits)) if waits else 0.0)


async def _create_copy(
    schedule: Schedule, facts: ScheduleFacts, run: ScheduleRun, kube: SchedulePort, deadline: Deadline
) -> KubeFailure | None:
    """Creates the copy of a run, unless another pass has done so."""
    result = await kube.create(schedule.kind.names.plural, build_copy(schedule, facts, run), deadline)
    if isinstance(result, KubeFailure):
        return result._replace(text=f"cannot create {schedule.kind} {run.name}: {result.text}")
    return None


async def _delete_copy(
    copy: ScheduledCopy, facts: ScheduleFacts, catalog: Catalog, kube: SchedulePort, deadline: Deadline
) -> str | KubeFailure:
    """Deletes a copy, or returns the reason for keeping it."""
    obj = copy.object
    user = await find_user(copy, facts, catalog, kube, deadline)
    if user is not None:
        return user if isinstance(user, KubeFailure) else f"used by {user}"
    result = await kube.delete(obj.kind.names.plural, obj.namespace, obj.name, obj.uid, deadline)
    return result if isinstance(result, KubeFailure) else ""
