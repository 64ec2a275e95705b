"""The controllers of workloads and the kubelet, as far as one sees them in the status of the workloads.

No Pods are created and nothing runs. The annotation `simulated/ready-after` of a workload says when it becomes ready.
"""

from __future__ import annotations

import asyncio
from math import inf
from typing import Any

from hooks.clock import Clock
from hooks.local.kubernetes.controllers.statuses import REPORTS, Phase
from hooks.local.kubernetes.kinds.readiness import FAILED, delay_of, setting_of
from hooks.local.kubernetes.kinds.resources import Served
from hooks.local.kubernetes.objects import Key, Object, key_of, metadata
from hooks.local.kubernetes.registry.lifecycle import Lifecycle, Options
from hooks.local.kubernetes.registry.store import Change


class Workloads:
    """Reports the status of workloads. The store calls `observe` after each write."""

    def __init__(self, served: Served, life: Lifecycle, clock: Clock) -> None:
        self._served = served
        self._life = life
        self._clock = clock
        self._starting: dict[str, asyncio.Task[None]] = {}
        """UID of a workload -> the task that makes it ready."""

    async def aclose(self) -> None:
        """Cancels the pending changes."""
        tasks = list(self._starting.values())
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    def observe(self, table: str, change: Change) -> None:
        if table not in REPORTS:
            return
        if change.verb == "DELETED":
            self._stop(change.new)
        elif change.old is None or _relevant(change.new) != _relevant(change.old):
            self._stop(change.new)
            self._start(table, change.new)

    def _stop(self, workload: Object) -> None:
        task = self._starting.pop(metadata(workload)["uid"], None)
        if task is not None:
            task.cancel()

    def _start(self, table: str, workload: Object) -> None:
        setting, key = setting_of(workload), key_of(workload)
        delay = delay_of(setting)
        if delay == 0:
            self._report(table, key, "ready")
            return
        self._report(table, key, "failed" if setting == FAILED else "starting")
        if delay < inf:
            uid = metadata(workload)["uid"]
            self._starting[uid] = asyncio.get_running_loop().create_task(self._finish(table, key, uid, delay))

    async def _finish(self, table: str, key: Key, uid: str, delay: float) -> None:
        await self._clock.sleep(delay)
        del self._starting[uid]
        self._report(table, key, "ready")

    def _report(self, table: str, key: Key, phase: Phase) -> None:
        now = self._life.now()

        def change(old: Object) -> Object:
            status = REPORTS[table](old, phase, now)
            return {**old, "status": _with_times(status, old.get("status") or {}, now)}

        options = Options(manager="kube-controller-manager")
        self._life.update(self._served.of_table(table)[0], key, change, options, "status")


def _relevant(workload: Object) -> tuple[Any, str]:
    """Returns the parts of a workload whose changes restart it."""
    return workload.get("spec"), setting_of(workload)


def _with_times(status: Object, old: Object, now: str) -> Object:
    """Adds the time at which each condition got its status."""
    before = {condition["type"]: condition for condition in old.get("conditions") or ()}

    def since(condition: Object) -> str:
        known = before.get(condition["type"], {})
        moment: str | None = known.get("lastTransitionTime") if known.get("status") == condition["status"] else None
        return moment or now

    conditions = [{**condition, "lastTransitionTime": since(condition)} for condition in status.get("conditions") or ()]
    return {**status, "conditions": conditions} if conditions else status
