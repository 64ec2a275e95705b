"""The webhooks of BackupSchedules. There is no finalizer, because deleting a schedule deletes nothing else."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta
from functools import partial
from typing import NamedTuple, Protocol

from hooks.aruba.engine.act.outcome import patch_other
from hooks.aruba.engine.read.failed_reads import CONFIRMATION_INTERVAL
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.model.annotations import SCHEDULE_LABEL, SCHEDULED_FOR
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.ports import CloudPort, Ports
from hooks.aruba.schedules.cloud_copies import with_cloud_copies
from hooks.aruba.schedules.decide import (
    build_copy,
    due_run,
    is_paused,
    outlived_copies,
    reason_to_keep,
    recovered_objects,
    release_annotations,
    surplus_copies,
)
from hooks.aruba.schedules.model import SCHEDULE
from hooks.aruba.schedules.observe import ScheduledCopy, ScheduleFacts, find_user, observe_schedule
from hooks.aruba.schedules.rename import find_successor, take_over
from hooks.aruba.schedules.report import ScheduleOutcome, agree_on_status, build_status, invalid_status, moved_status
from hooks.aruba.schedules.schedule import Schedule, read_schedule
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed, Stale
from hooks.common.reconcile.fencing import SchemaChanged, check_fresh
from hooks.common.reconcile.ports import KubePort, PassClock
from hooks.common.reconcile.requeue import retry_kubernetes
from hooks.common.times import parse_time
from hooks.common.webhook_api.controller import Controller
from hooks.common.webhook_api.replies import CustomizeReply, FinalizeReply, RelatedRule, Reply, RetryLater, SyncReply
from hooks.common.webhook_api.requests import CustomizeCall, Parent, SyncCall

RETRY_AFTER = 60.0
"""Seconds until the next pass, if the schedule waits for something that no watch reports."""
RECOVERY_DELAY = timedelta(seconds=15)
"""The same restore may still bring the saved objects of the copies, with annotations that the cloud does not have."""


class SchedulePort(KubePort, PassClock, Protocol):
    """The Kubernetes API and the clock, as a schedule uses them."""

    async def create(self, plural: str, obj: Raw) -> Stale | None:
        """Creates an object. Returns `Stale` if its name is taken."""


def schedule_controller(
    catalog: Catalog, kube: SchedulePort, cloud: CloudPort, settings: Callable[[], EngineSettings]
) -> Controller:
    async def sync(call: SyncCall) -> Reply:
        parent = call.parent
        try:
            stale = await check_fresh(kube, SCHEDULE.plural, parent, compare_content=True)
            if isinstance(stale, SchemaChanged):
                parent, stale = call.with_parent(stale.raw).parent, None
            reply = stale or await _SchedulePass(catalog, kube, cloud, settings()).run(parent)
        except RequestFailed as error:
            return retry_kubernetes(parent, error.failure, kube.now())
        return RetryLater(1, reply.text) if isinstance(reply, Stale) else reply

    async def finalize(call: SyncCall) -> Reply:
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


class _SchedulePass(NamedTuple):
    catalog: Catalog
    kube: SchedulePort
    cloud: CloudPort
    settings: EngineSettings

    async def run(self, parent: Parent) -> SyncReply | Stale:
        if parent.metadata.deleting:
            return SyncReply(status=parent.status or {})
        successor = await find_successor(parent.metadata, self.kube)
        if isinstance(successor, Stale):
            return successor
        if successor:
            return SyncReply(status=moved_status(parent, successor, self.kube.now()), resyncAfterSeconds=RETRY_AFTER)
        schedule = read_schedule(parent, self.catalog)
        if isinstance(schedule, str):
            return SyncReply(status=invalid_status(parent, schedule, self.kube.now()))
        facts = await observe_schedule(schedule, self.catalog, self.settings, self.kube)
        ports = Ports(self.cloud, self.kube, self.kube)
        facts = await with_cloud_copies(schedule, facts, self.catalog, self.settings, ports)
        now = self.kube.now()
        outcome = await self._act(schedule, facts, now)
        if isinstance(outcome, Stale):
            return outcome
        status = build_status(parent, schedule, facts, outcome, now)
        status, needs_confirmation = agree_on_status(parent.status or {}, status, facts, now)
        after = CONFIRMATION_INTERVAL if needs_confirmation else self._next_pass(status, facts, outcome, now)
        return SyncReply(status=status, resyncAfterSeconds=after)

    async def _act(self, schedule: Schedule, facts: ScheduleFacts, now: datetime) -> ScheduleOutcome | Stale:
        """Makes the writes of a pass. A refusal is part of the outcome; any other failure repeats the pass."""
        run = due_run(schedule, facts, now)
        run_failure: KubeFailure | None = None
        try:
            if run:
                await self._create(build_copy(schedule, facts, run))
        except RequestFailed as error:
            run_failure = error.failure
        kept: dict[str, str] = {}
        failure: Stale | KubeFailure | None
        try:
            failure = await self._manage_copies(schedule, facts, now, kept)
        except RequestFailed as error:
            failure = error.failure
        for problem in (run_failure, failure):
            if isinstance(problem, Stale):
                return problem
            if problem and not problem.permanent:
                raise RequestFailed(problem)
        texts = (problem.text if problem else "" for problem in (run_failure, failure))
        return ScheduleOutcome(None if run_failure else run, kept, *texts)

    async def _manage_copies(
        self, schedule: Schedule, facts: ScheduleFacts, now: datetime, kept: dict[str, str]
    ) -> Stale | None:
        """Takes over, recovers and deletes copies. `kept` gets the reason for each surplus copy that remains."""
        if stale := await self._take_over(schedule, facts):
            return stale
        if now >= (schedule.meta.creationTimestamp or now) + RECOVERY_DELAY:
            for manifest in recovered_objects(schedule, facts):
                await self._create(manifest)
        if stale := await self._exempt_from_retention(list(outlived_copies(schedule, facts))):
            return stale
        for copy in surplus_copies(schedule, facts, now):
            try:
                result = reason_to_keep(copy, facts) or await self._delete(copy, facts)
            except RequestFailed as error:
                raise RequestFailed(error.failure._replace(text=f"cannot delete {copy.object}: {error}")) from error
            if isinstance(result, Stale):
                return Stale(f"cannot delete {copy.object}: {result.text}")
            if result:
                kept[copy.object.name] = result
        return None

    async def _take_over(self, schedule: Schedule, facts: ScheduleFacts) -> Stale | None:
        """Finishes a rename before anything is deleted, because the relabeled copies must be read again."""
        copies = [*(copy.object for copy in facts.copies), *facts.unmanaged]
        inherited = [copy for copy in copies if copy.schedule != schedule.meta.name and not copy.deleting]
        if is_paused(facts) or not (inherited or facts.rename.unmarked):
            return None
        stale = await take_over(schedule.meta, facts.rename.unmarked, inherited, self.kube)
        return stale or Stale("the copies have a new label")

    async def _exempt_from_retention(self, copies: list[ScheduledCopy]) -> Stale | None:
        """Records this before anything is deleted, because the newer copies that show it will be deleted in turn."""
        for copy in copies:
            if stale := await patch_other(copy.object, {SCHEDULED_FOR: None}, {}, self.kube):
                return stale
        return Stale("copies have left the retention") if copies else None

    async def _create(self, manifest: Raw) -> None:
        """Creates the object of a copy, unless another pass has done so."""
        try:
            await self.kube.create(self.catalog[manifest["kind"]].names.plural, manifest)
        except RequestFailed as error:
            text = f"cannot create {manifest['kind']} {manifest['metadata']['name']}: {error}"
            raise RequestFailed(error.failure._replace(text=text)) from error

    async def _delete(self, copy: ScheduledCopy, facts: ScheduleFacts) -> str | Stale:
        """Deletes a copy, or returns the reason for keeping it."""
        obj, kube = copy.object, self.kube
        user = await find_user(copy, facts, self.catalog, kube)
        if user is not None:
            return f"used by {user}"
        if stale := await patch_other(obj, release_annotations(copy), {}, kube):
            return stale
        await kube.delete(obj.kind.names.plural, obj.namespace, obj.name, obj.uid)
        return ""

    def _next_pass(self, status: Raw, facts: ScheduleFacts, outcome: ScheduleOutcome, now: datetime) -> float:
        times = filter(None, (parse_time(status.get(field)) for field in ("nextScheduleTime", "overdueTime")))
        waits = [(time - now).total_seconds() for time in times if time > now]
        if outcome.run_failure or outcome.failure or facts.cloud.is_unread or facts.policies.restoring:
            waits.append(RETRY_AFTER)
        if facts.cloud.missing and facts.policies.restoring and not (outcome.failure or is_paused(facts)):
            waits.append(RECOVERY_DELAY.total_seconds() / 3)
        return max(1.0, min(waits)) if waits else 0.0
