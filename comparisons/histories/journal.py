"""Records every change of the compared objects, and tells from that what the hooks of a Namespace did and saw."""

from __future__ import annotations

import asyncio
import re
from bisect import insort
from collections import Counter, defaultdict
from typing import NamedTuple

from comparisons.histories.chart import COMPARED_LABEL, TEXT_KEY
from comparisons.histories.generator import RANDOM_PREFIX
from hooks.common.http import AsyncClient
from hooks.component.model.names import API_VERSION
from tests.e2e.controlplane.watching import changes
from tests.support.types import Object

PATHS = {
    "ConfigMap": "/api/v1/configmaps",
    "Secret": "/api/v1/secrets",
    "ServiceAccount": "/api/v1/serviceaccounts",
    "PersistentVolumeClaim": "/api/v1/persistentvolumeclaims",
    "Pod": "/api/v1/pods",
    "Job": "/apis/batch/v1/jobs",
    "Deployment": "/apis/apps/v1/deployments",
    "StatefulSet": "/apis/apps/v1/statefulsets",
}
WORKLOADS = ("Deployment", "StatefulSet")


class Change(NamedTuple):
    """All kinds are in one etcd, so `version` orders the changes of different kinds too."""

    version: int
    key: str
    item: Object | None


class HookWrite(NamedTuple):
    """The write of a hook, and the state of each other object at that time."""

    text: str
    others: dict[str, str]


class Timeline(NamedTuple):
    """The result of all changes in a Namespace so far. Objects are named `Kind/name`."""

    hooks: list[HookWrite]
    objects: dict[str, Object]
    creations: Counter[str]
    rollouts: Counter[str]
    """How often the Pod template of a workload has changed."""


class Journal:
    """`components` has the live Component of each Namespace."""

    def __init__(self) -> None:
        self.changes: defaultdict[str, list[Change]] = defaultdict(list)
        self.components: dict[str, Object] = {}

    async def run(self, kube: AsyncClient) -> None:
        """Runs until it is cancelled."""
        await asyncio.gather(self._follow_components(kube), *(self._follow(kube, kind) for kind in PATHS))

    def timeline(self, namespace: str) -> Timeline:
        timeline = Timeline([], {}, Counter(), Counter())
        for _, key, item in self.changes[namespace]:
            before = timeline.objects.pop(key, None)
            if item is None:
                continue
            timeline.creations[key] += before is None
            if before and item["kind"] in WORKLOADS:
                timeline.rollouts[key] += before["spec"]["template"] != item["spec"]["template"]
            if is_hook(item) and (before is None or text_of(before) != text_of(item)):
                others = {name: _state(entry) for name, entry in sorted(timeline.objects.items()) if is_lasting(entry)}
                timeline.hooks.append(HookWrite(f"{'updates' if before else 'creates'} {key}={text_of(item)}", others))
            timeline.objects[key] = item
        return timeline

    async def _follow(self, kube: AsyncClient, kind: str) -> None:
        async for change, item in changes(kube, PATHS[kind], labelSelector=COMPARED_LABEL):
            meta, current = item["metadata"], None if change == "DELETED" else item | {"kind": kind}
            entry = Change(int(meta["resourceVersion"]), f"{kind}/{stable_name(meta['name'], item)}", current)
            insort(self.changes[meta["namespace"]], entry, key=lambda other: other.version)

    async def _follow_components(self, kube: AsyncClient) -> None:
        async for change, item in changes(kube, f"/apis/{API_VERSION}/components"):
            self.components[item["metadata"]["namespace"]] = item
            if change == "DELETED":
                del self.components[item["metadata"]["namespace"]]


def stable_name(name: str, item: Object) -> str:
    """Replaces the random end of a name with the text of the object, which is the number of its step."""
    return re.sub(f"(?<={RANDOM_PREFIX}).*", text_of(item), name)


def is_hook(item: Object) -> bool:
    return "helm.sh/hook" in item["metadata"]["annotations"]


def text_of(item: Object) -> str:
    return str(item["metadata"]["annotations"][TEXT_KEY])


def is_lasting(item: Object) -> bool:
    """Says whether an object is certain to remain. A deleted object or an expiring Job disappears at a random time."""
    # 60 separates the generated times to live: 0 and 1 s end during a step, and 600 s does not.
    expires_soon = item.get("spec", {}).get("ttlSecondsAfterFinished", 60) < 60 and progress(item) != "running"
    return not expires_soon and "deletionTimestamp" not in item["metadata"]


def progress(item: Object) -> str:
    """Returns one word for the state of a workload, a Job or a Pod, and nothing for other kinds."""
    status = item.get("status", {})
    if item["kind"] in WORKLOADS:
        current = status.get("observedGeneration") == item["metadata"]["generation"]
        counts = {status.get(name) for name in ("replicas", "updatedReplicas", "availableReplicas")}
        return "ready" if current and counts == {1} else "starting"
    if item["kind"] not in ("Job", "Pod"):
        return ""
    reached = {
        status.get("phase"),
        *(condition["type"] for condition in status.get("conditions", ()) if condition["status"] == "True"),
    }
    return "failed" if "Failed" in reached else "succeeded" if reached & {"Complete", "Succeeded"} else "running"


def _state(item: Object) -> str:
    return f"{text_of(item)} {progress(item)}".rstrip()
