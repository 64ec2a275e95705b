"""Plays a history with one deployer, records what each step does, and returns the cluster to its earlier state."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Collection
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from benchmarks.rivals.watches import background_tasks
from comparisons.switching.snapshots import Key, Snapshot, discover, is_record_name
from comparisons.versions.deployers import Deployer, Outcome
from comparisons.versions.history import Action, History, Step
from comparisons.versions.workloads import unsettled
from hooks.cli.components.deployed import is_deployed
from hooks.common.http import AsyncClient
from hooks.component.model.names import GROUP
from tests.e2e.controlplane.cluster import merge_patch
from tests.e2e.controlplane.kubelet import Kubelet, Run
from tests.e2e.controlplane.watching import changes
from tests.support.rbac import bare_object
from tests.support.types import Object
from tests.support.waiting import until

ALWAYS_READ = {
    *(("", kind) for kind in ("Secret", "ConfigMap", "PersistentVolumeClaim", "Pod")),
    *((GROUP, kind) for kind in ("Component", "Blueprint", "BlueprintVersion")),
    ("batch", "Job"),
}
"""The kinds that are listed in the release's Namespace, besides those that the chart has."""
CRD_CLEANUP = "customresourcecleanup.apiextensions.k8s.io"
"""The finalizer with which Kubernetes deletes the objects of a CRD."""
SETTLING_TIME = 30.0
"""Seconds after which workloads that are still not complete are compared as they are."""
SETTLING_TIME_AFTER_ERROR = 3.0


class Observation(NamedTuple):
    """What one step has done."""

    outcome: Outcome
    before: Snapshot
    objects: Snapshot
    changed_secrets: set[str]
    """`NAME/KEY` of each value that was replaced, even if only for a moment."""
    pod_starts: Counter[str]
    hook_runs: list[str]
    """The owners of all Pods that are meant to end, in their order. It includes Jobs that are no hooks."""
    records: set[Key]
    """The deployer's own objects, such as release Secrets."""


class Player:
    """Follows the release's Namespace, and the `described` objects outside it. Nobody else may use them."""

    def __init__(self, kube: AsyncClient, node: Kubelet, history: History, described: set[Key]) -> None:
        self._kube = kube
        self._node = node
        self._history = history
        self._namespace = history.name
        self._listed = ALWAYS_READ | {(key.group, key.kind) for key in described if key.namespace == history.name}
        self._outside = {key for key in described if key.namespace != history.name}
        self._earlier: Collection[Key] = ()
        self._changed_secrets: set[str] = set()

    async def play(self, deployer: Deployer) -> list[Observation]:
        await self._create_namespace(self._namespace)
        self._earlier = set(await self._everything())
        observations: list[Observation] = []
        async with background_tasks(self._follow_secrets()):
            for step in self._history.steps:
                before = observations[-1].objects if observations else {}
                observations.append(await self._observe(step, deployer, before))
        await until(self._delete_leftovers, describe=self._leftover_names)
        return observations

    async def _observe(self, step: Step, deployer: Deployer, before: Snapshot) -> Observation:
        self._changed_secrets = set()
        earlier_runs = len(self._node.runs)
        outcome = await deployer.take(step)
        found = await self._settled(step, outcome)
        records = _records(found)
        objects = {key: item for key, item in found.items() if key not in records and not _is_owned_pod(key, item)}
        runs = [run for run in self._node.runs[earlier_runs:] if run.namespace == self._namespace]
        pod_starts = Counter(_workload(run) for run in runs if not run.is_finite)
        hook_runs = [run.owner for run in runs if run.is_finite]
        return Observation(outcome, before, objects, self._changed_secrets, pod_starts, hook_runs, records)

    async def _create_namespace(self, name: str) -> None:
        await self._kube.post("/api/v1/namespaces", json=bare_object("Namespace", name))

        async def is_prepared() -> bool:
            paths = ("serviceaccounts/default", "configmaps/kube-root-ca.crt")
            return all([(await self._kube.get(f"/api/v1/namespaces/{name}/{path}")).is_success for path in paths])

        await until(is_prepared)

    async def _follow_secrets(self) -> None:
        known: dict[str, str] = {}
        async for _, secret in changes(self._kube, f"/api/v1/namespaces/{self._namespace}/secrets"):
            if _is_record(secret):
                continue
            for key, value in secret.get("data", {}).items():
                place = f"{secret['metadata']['name']}/{key}"
                if known.get(place, value) != value:
                    self._changed_secrets.add(place)
                known[place] = value

    async def _settled(self, step: Step, outcome: Outcome) -> Snapshot:
        """Waits until Kubernetes' controllers have finished, and returns the objects of the history."""
        found: Snapshot = {}

        async def has_settled() -> bool:
            nonlocal found
            found = await self._new_objects()
            awaits_garbage_collection = step.action is Action.REMOVE and _records(found)
            return not unsettled(found) and not awaits_garbage_collection

        with suppress(AssertionError):  # the judge reports what has not settled
            await until(has_settled, SETTLING_TIME_AFTER_ERROR if outcome.error else SETTLING_TIME, every=0.5)
        return found

    async def _delete_leftovers(self) -> bool:
        """Deletes what the removal has kept, such as CRDs and PVCs. Returns True if there was nothing."""
        leftovers = await self._new_objects()
        kinds = await discover(self._kube)
        for key, item in leftovers.items():
            if kind := kinds.get((key.group, key.kind)):
                path = kind.path(key.namespace, key.name)
                finalizers = item["metadata"].get("finalizers", [])
                needed = [name for name in finalizers if name == CRD_CLEANUP]
                if needed != finalizers:
                    await merge_patch(self._kube, path, {"metadata": {"finalizers": needed}})
                await self._kube.delete(path, params={"propagationPolicy": "Background"})
        return not leftovers

    async def _leftover_names(self) -> str:
        return ", ".join(map(str, await self._new_objects()))

    async def _new_objects(self) -> Snapshot:
        return {key: item for key, item in (await self._everything()).items() if key not in self._earlier}

    async def _everything(self) -> Snapshot:
        found: Snapshot = {}

        async def read(group_kind: tuple[str, str], path: str) -> bool:
            response = await self._kube.get(path)
            if response.status_code == 429:  # the cache of a new kind is not ready yet
                return False
            if response.status_code != 404:
                body = response.raise_for_status().json()
                for item in body.get("items", [body]):
                    found[Key(*group_kind, item["metadata"].get("namespace", ""), item["metadata"]["name"])] = item
            return True

        kinds = await discover(self._kube)
        wanted = [(group_kind, self._namespace, "") for group_kind in self._listed]
        wanted += [((key.group, key.kind), key.namespace, key.name) for key in self._outside]
        async with asyncio.TaskGroup() as tasks:
            for group_kind, namespace, name in wanted:
                if group_kind in kinds:
                    tasks.create_task(until(partial(read, group_kind, kinds[group_kind].path(namespace, name))))
        return found


def _is_owned_pod(key: Key, item: Object) -> bool:
    """Such Pods have random names, so their starts are compared instead."""
    return key.kind == "Pod" and "ownerReferences" in item["metadata"]


def _records(objects: Snapshot) -> set[Key]:
    return {key for key, item in objects.items() if key.group == GROUP or (key.kind == "Secret" and _is_record(item))}


def _is_record(secret: Object) -> bool:
    return is_record_name(secret["metadata"]["name"]) or is_deployed(secret)


def _workload(run: Run) -> str:
    """Names the Deployment in place of its ReplicaSet, whose name has a hash."""
    if template_hash := run.pod["metadata"].get("labels", {}).get("pod-template-hash"):
        return run.owner.replace("ReplicaSet/", "Deployment/").removesuffix(f"-{template_hash}")
    return run.owner
