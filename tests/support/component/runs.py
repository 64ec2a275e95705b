"""Records the runs of Jobs and Pods in the small Kubernetes API, and deletes Jobs after their TTL."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import yaml

from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.support.component.app import AppUser, job, manifest
from tests.support.component.running import ComponentSystem, running_components
from tests.support.types import Object


class RunRecorder:
    """`started` has the name of each created Job or Pod, and `overlaps` those that began while another one ran."""

    def __init__(self, cluster: ComponentSystem) -> None:
        self.cluster = cluster
        self.started: list[str] = []
        self.overlaps: list[str] = []
        self.killed: list[str] = []  # deleted while they were running
        self._running: set[str] = set()
        self._timers: set[asyncio.Task[None]] = set()
        cluster.api._store.observers.insert(0, self._observe)

    def take_started(self) -> list[str]:
        """Returns the names of the Jobs and Pods that have started since the last call."""
        started, self.started = self.started, []
        return started

    def close(self) -> None:
        for timer in self._timers:
            timer.cancel()

    def _observe(self, table: str, change: StoreEvent) -> None:
        if table not in ("jobs.batch", "pods"):
            return
        meta, status = change.new["metadata"], change.new.get("status") or {}
        if change.old is None:
            self.started.append(meta["name"])
            self.overlaps += [meta["name"]] if self._running else []
            self._running.add(meta["uid"])
        if meta["uid"] not in self._running:
            return
        ended = {condition["type"] for condition in status.get("conditions") or ()} | {status.get("phase")}
        if not ended.isdisjoint(("Complete", "Failed", "Succeeded")):
            self._running.remove(meta["uid"])
            if (seconds := change.new["spec"].get("ttlSecondsAfterFinished")) is not None:
                self._timers.add(asyncio.ensure_future(self._expire(meta, seconds)))
        elif change.verb == "DELETED":
            self._running.remove(meta["uid"])
            self.killed.append(meta["name"])

    async def _expire(self, meta: Object, seconds: int) -> None:
        await asyncio.sleep(seconds)
        path = f"/apis/batch/v1/namespaces/{meta['namespace']}/jobs/{meta['name']}"
        options = {"propagationPolicy": "Background", "preconditions": {"uid": meta["uid"]}}
        await self.cluster.client.request("DELETE", path, json=options)


@asynccontextmanager
async def running_operator_and_job_recorder() -> AsyncIterator[tuple[AppUser, RunRecorder]]:
    async with running_components() as cluster:
        runs = RunRecorder(cluster)
        try:
            yield cluster.user(), runs
        finally:
            runs.close()


def with_helm_annotations(text: str, **annotations: Any) -> str:
    item = yaml.safe_load(text)
    given = {f"helm.sh/{key.replace('_', '-')}": str(value) for key, value in annotations.items()}
    item["metadata"]["annotations"] = item["metadata"].get("annotations", {}) | given
    return yaml.safe_dump(item)


def with_ttl(text: str, seconds: int | None) -> str:
    item = yaml.safe_load(text)
    item["spec"] |= {} if seconds is None else {"ttlSecondsAfterFinished": seconds}
    return yaml.safe_dump(item)


def hook_job(
    name: str, events: str, policy: str = "", ttl: int | None = None, takes: str = "500ms", **more: Any
) -> str:
    """Returns a Job that is a Helm hook for these events. `takes` is its duration, `failed`, `never` or a template."""
    more |= {"hook_delete_policy": policy} if policy else {}
    return with_helm_annotations(with_ttl(job(name, ready_after=takes), ttl), hook=events, **more)


async def start_new_revision(user: AppUser, text: str = "now") -> None:
    """Changes an annotation of the Component, which starts a new revision."""
    await user.patch("Component", "app", {"metadata": {"annotations": {"again": text}}})


def wave_patch(wave: int, **target: str) -> Object:
    """Returns an entry of `postBuild.patches` that moves the objects with this `kind` or `name` into a wave."""
    return {"target": target, "patch": manifest("Any", "any", apply_order=wave)}
