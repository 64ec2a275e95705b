"""The controllers of workloads and the kubelet, as far as one sees them in the status of the workloads.

No Pods are created and nothing runs. The annotation `simulated/ready-after` of a workload says when it becomes ready.
"""

from __future__ import annotations

import asyncio
from math import inf
from typing import Any

from hooks.common.clock import Clock
from hooks.fakes.kubernetes.controllers.statuses import STATUS_BUILDERS, Phase, is_load_balancer
from hooks.fakes.kubernetes.kinds.readiness import FAILED, parse_delay, ready_after_of
from hooks.fakes.kubernetes.kinds.resources import ResourceCatalog
from hooks.fakes.kubernetes.objects import Key, Object, key_of, metadata
from hooks.fakes.kubernetes.registry.lifecycle import Lifecycle, WriteOptions
from hooks.fakes.kubernetes.registry.store import StoreEvent


class WorkloadController:
    """Reports the status of workloads. The store calls `observe` after each write."""

    def __init__(self, catalog: ResourceCatalog, lifecycle: Lifecycle, clock: Clock) -> None:
        self._catalog = catalog
        self._lifecycle = lifecycle
        self._clock = clock
        self._starting: dict[str, asyncio.Task[None]] = {}
        """UID of a workload -> the task that makes it ready."""

    async def aclose(self) -> None:
        """Cancels the pending changes."""
        tasks = list(self._starting.values())
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    def observe(self, table: str, change: StoreEvent) -> None:
        if table not in STATUS_BUILDERS:
            return
        if table == "services" and not (is_load_balancer(change.new) or is_load_balancer(change.old or {})):
            return
        if change.verb == "DELETED":
            self._cancel_start(change.new)
        elif change.old is None or _restart_triggers(change.new) != _restart_triggers(change.old):
            self._cancel_start(change.new)
            self._start(table, change.new)

    def _cancel_start(self, workload: Object) -> None:
        task = self._starting.pop(metadata(workload)["uid"], None)
        if task is not None:
            task.cancel()

    def _start(self, table: str, workload: Object) -> None:
        setting, key = ready_after_of(workload), key_of(workload)
        delay = parse_delay(setting)
        if delay == 0:
            self._write_status(table, key, "ready")
            return
        self._write_status(table, key, "failed" if setting == FAILED else "starting")
        if delay < inf:
            uid = metadata(workload)["uid"]
            self._starting[uid] = asyncio.get_running_loop().create_task(self._become_ready(table, key, uid, delay))

    async def _become_ready(self, table: str, key: Key, uid: str, delay: float) -> None:
        await self._clock.sleep(delay)
        del self._starting[uid]
        self._write_status(table, key, "ready")

    def _write_status(self, table: str, key: Key, phase: Phase) -> None:
        now = self._lifecycle.now()

        def change(old: Object) -> Object:
            status = STATUS_BUILDERS[table](old, phase, now)
            return {**old, "status": _with_transition_times(status, old.get("status") or {}, now)}

        options = WriteOptions(manager="kube-controller-manager")
        self._lifecycle.update(self._catalog.of_table(table)[0], key, change, options, "status")


def _restart_triggers(workload: Object) -> tuple[Any, str]:
    """Returns the parts of a workload whose changes restart it."""
    return workload.get("spec"), ready_after_of(workload)


def _with_transition_times(status: Object, old: Object, now: str) -> Object:
    """Adds the time at which each condition got its status."""
    before = {condition["type"]: condition for condition in old.get("conditions") or ()}

    def since(condition: Object) -> str:
        last = before.get(condition["type"], {})
        moment: str | None = last.get("lastTransitionTime") if last.get("status") == condition["status"] else None
        return moment or now

    conditions = [{**condition, "lastTransitionTime": since(condition)} for condition in status.get("conditions") or ()]
    return {**status, "conditions": conditions} if conditions else status
