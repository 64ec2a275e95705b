"""Reports each workload as ready at once, in place of Kubernetes' controllers and a kubelet.

Their Pods would add the same CPU time to each side, and so make every ratio look better.
"""

from __future__ import annotations

import asyncio

from hooks.common.http import AsyncClient
from hooks.kube.transport import MERGE_PATCH
from tests.e2e.controlplane.watching import changes
from tests.support.component.user import Object

GROUPS = {"deployments": "apps", "statefulsets": "apps", "daemonsets": "apps", "jobs": "batch"}


async def report_ready(kube: AsyncClient, plural: str) -> None:
    """Runs until it is cancelled."""
    root = f"/apis/{GROUPS[plural]}/v1"

    async def report(item: Object) -> None:
        path = f"{root}/namespaces/{item['metadata']['namespace']}/{plural}/{item['metadata']['name']}/status"
        answer = await kube.patch(path, json={"status": _ready(plural, item)}, headers={"Content-Type": MERGE_PATCH})
        assert answer.status_code in (200, 404), answer.text

    async with asyncio.TaskGroup() as group:
        async for change, item in changes(kube, f"{root}/{plural}"):
            status = item.get("status", {})
            reported = "succeeded" in status or status.get("observedGeneration") == item["metadata"]["generation"]
            if change != "DELETED" and not reported:
                group.create_task(report(item))


def _ready(plural: str, item: Object) -> Object:
    if plural == "jobs":
        times = dict.fromkeys(("startTime", "completionTime"), item["metadata"]["creationTimestamp"])
        ended = [{"type": name, "status": "True"} for name in ("SuccessCriteriaMet", "Complete")]
        return {"succeeded": 1, "conditions": ended, **times}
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
