"""Reports each workload as ready, in place of Kubernetes' controllers and a kubelet.

Their Pods would add the same CPU time to each compared tool, and so make every ratio look better.
"""

from __future__ import annotations

import asyncio

from hooks.common.http import AsyncClient
from tests.e2e.controlplane.cluster import merge_patch
from tests.e2e.controlplane.watching import changes
from tests.support.types import Object

GROUPS = {"deployments": "apps", "statefulsets": "apps", "daemonsets": "apps", "jobs": "batch"}


async def report_ready(kube: AsyncClient, plural: str, delay: float) -> None:
    """Runs until it is cancelled. With a `delay`, each version of a workload is first unready for so many seconds."""
    root = f"/apis/{GROUPS[plural]}/v1"

    seen: set[tuple[str, int]] = set()

    async def start(item: Object) -> None:
        if delay:
            await report(item, _starting(plural, item))
            await asyncio.sleep(delay)
        await report(item, _ready(plural, item))

    async def report(item: Object, status: Object) -> None:
        path = f"{root}/namespaces/{item['metadata']['namespace']}/{plural}/{item['metadata']['name']}/status"
        response = await merge_patch(kube, path, {"status": status})
        assert response.status_code in (200, 404), response.text  # the workload may be deleted by now

    async with asyncio.TaskGroup() as group:
        async for change, item in changes(kube, f"{root}/{plural}"):
            version = item["metadata"]["uid"], item["metadata"]["generation"]
            if change != "DELETED" and version not in seen:
                seen.add(version)
                group.create_task(start(item))


def _starting(plural: str, item: Object) -> Object:
    if plural == "jobs":
        return {"active": 1, "startTime": item["metadata"]["creationTimestamp"]}
    counts = ("numberReady", "numberAvailable") if plural == "daemonsets" else ("readyReplicas", "availableReplicas")
    return _ready(plural, item) | dict.fromkeys(counts, 0) | {"conditions": None}


def _ready(plural: str, item: Object) -> Object:
    if plural == "jobs":
        times = dict.fromkeys(("startTime", "completionTime"), item["metadata"]["creationTimestamp"])
        ended = [{"type": name, "status": "True"} for name in ("SuccessCriteriaMet", "Complete")]
        return {"active": 0, "succeeded": 1, "conditions": ended, **times}
    status: Object = {"observedGeneration": item["metadata"]["generation"]}
    if plural == "daemonsets":
        scheduled = ("desiredNumberScheduled", "currentNumberScheduled", "updatedNumberScheduled")
        return status | dict.fromkeys((*scheduled, "numberReady", "numberAvailable"), 1)
    count = item["spec"]["replicas"]
    status |= dict.fromkeys(("replicas", "updatedReplicas", "readyReplicas", "availableReplicas"), count)
    if plural == "statefulsets":
        return status | {"currentReplicas": count, "currentRevision": "only", "updateRevision": "only"}
    reasons = {"Available": "MinimumReplicasAvailable", "Progressing": "NewReplicaSetAvailable"}
    return status | {"conditions": [{"type": name, "status": "True", "reason": why} for name, why in reasons.items()]}
