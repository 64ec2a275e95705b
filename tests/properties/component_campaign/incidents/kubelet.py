"""Decides which workloads are ready, and adds the kinds ResourceQuota and LimitRange to the simulated API server.

A harmful quota or LimitRange keeps new Pods from starting, also those of a hook. A harmful NetworkPolicy makes the Pods
of all Deployments unready, also those that are running.
"""

from __future__ import annotations

import asyncio

from hooks.common.kube_types.objects import dig
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.kubernetes.controllers.statuses import Phase
from hooks.fakes.kubernetes.kinds.builders import ANY, kind, record
from hooks.fakes.kubernetes.objects import key_of
from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.properties.component_campaign.incidents.source import (
    ADMISSION_RULES,
    BAD_IMAGE,
    DEPLOYMENT,
    FLAW,
    HARMFUL,
    NETWORK_POLICY,
    POST_HOOK,
    WORKER,
    Key,
    role_of,
)
from tests.support.types import Object

START_SECONDS = 2.0
POST_HOOK_SECONDS = 15.0
_TABLES = {DEPLOYMENT: "deployments.apps", "Job": "jobs.batch"}


def flaw_of(live: Object) -> str:
    return str((live["metadata"].get("annotations") or {}).get(FLAW, ""))


def is_ready(workload: Object) -> bool:
    """Says whether a Job has succeeded, or a Deployment is ready with its present spec."""
    status = workload.get("status") or {}
    is_current = status.get("observedGeneration") == workload["metadata"]["generation"]
    return bool(status.get("succeeded") or (is_current and status.get("readyReplicas")))


class Kubelet:
    """The manifests say that no workload ever becomes ready, so only this class makes one ready."""

    def __init__(self, api: KubernetesApi) -> None:
        self.is_worker_crashing = False
        self.hook_failures = 0
        """How many of the next runs of a hook fail."""
        self._store = api._store
        self._controller = api._workload_controller
        self._workloads: dict[Key, Object] = {}
        self._harmful: set[Key] = set()
        self._hook_ends: dict[str, float] = {}
        self._next_sync: asyncio.TimerHandle | None = None
        for name in ADMISSION_RULES:
            self._controller._catalog.add(kind("v1", name, "", record(spec=ANY), (), generations=False))
        self._store.observers.append(self._observe)

    def set_outage(self, is_worker_crashing: bool) -> None:
        """Begins or ends a fault outside the cluster, because of which the worker crashes."""
        self.is_worker_crashing = is_worker_crashing
        self._sync()

    def evict_pods(self) -> None:
        for (kind_name, _), workload in list(self._workloads.items()):
            if kind_name == DEPLOYMENT:
                self._write_status(workload, "starting")

    def _observe(self, table: str, change: StoreEvent) -> None:
        live = change.new
        key = live.get("kind", ""), live["metadata"]["name"]
        if key[0] not in _TABLES and flaw_of(live) != HARMFUL:
            return
        if change.verb == "DELETED":
            self._workloads.pop(key, None)
            self._harmful.discard(key)
        elif key[0] in _TABLES:
            self._workloads[key] = self._store.get(table, key_of(live))  # with the status that it has got meanwhile
        else:
            self._harmful.add(key)
        if self._next_sync is None:
            self._next_sync = asyncio.get_running_loop().call_later(START_SECONDS, self._sync)

    def _sync(self) -> None:
        self._next_sync = None
        can_start = not any(kind_name in ADMISSION_RULES for kind_name, _ in self._harmful)
        for workload in list(self._workloads.values()):
            is_crashing = self._is_crashing(workload)
            if dig(workload, "status", "failed"):
                continue
            if workload["kind"] == "Job" and self.hook_failures and not is_ready(workload):
                self.hook_failures -= 1
                self._write_status(workload, "failed")
            elif is_ready(workload) and is_crashing:
                self._write_status(workload, "starting")
            elif not is_ready(workload) and not is_crashing and can_start and self._has_had_time(workload):
                self._write_status(workload, "ready")

    def _has_had_time(self, workload: Object) -> bool:
        """Schedules another sync while the post hook runs."""
        loop, meta = asyncio.get_running_loop(), workload["metadata"]
        if meta["name"] != POST_HOOK:
            return True
        if meta["uid"] not in self._hook_ends:
            self._hook_ends[meta["uid"]] = loop.time() + POST_HOOK_SECONDS
            loop.call_later(POST_HOOK_SECONDS + 0.1, self._sync)
        return loop.time() >= self._hook_ends[meta["uid"]]

    def _is_crashing(self, workload: Object) -> bool:
        if workload["kind"] != DEPLOYMENT:
            return False
        is_isolated = any(kind_name == NETWORK_POLICY for kind_name, _ in self._harmful)
        has_outage = self.is_worker_crashing and role_of(workload["metadata"]["name"]) == WORKER
        return is_isolated or has_outage or flaw_of(workload) == BAD_IMAGE

    def _write_status(self, workload: Object, phase: Phase) -> None:
        self._controller._write_status(_TABLES[workload["kind"]], key_of(workload), phase)
