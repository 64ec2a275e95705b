"""Finds out from its Pods why a workload is not ready, so that a status and a notification have the cause.

It reads with the Component's permissions. The cause only adds detail, so a failed request is ignored.
"""

import re

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import if_readable
from hooks.common.text import one_line
from hooks.component.model.kinds import DEPLOYMENT, JOB
from hooks.component.model.pods import blocks_workload, event_time, find_problem, without_output
from hooks.kube.interface import ClusterClient

MAX_CAUSE_LENGTH = 300
MAX_PODS = 100
"""Pods of one workload that are read."""
_PODS = ApiResource("", "v1", "Pod", "pods", namespaced=True)
_EVENTS = ApiResource("", "v1", "Event", "events", namespaced=True)


async def read_pod_cause(workload: Raw, client: ClusterClient) -> str:
    """Describes the newest Pod that has a problem. Returns an empty text if there is none."""
    is_job = Key.of(workload)[:2] == JOB
    pods = [pod for pod in await _list_pods(workload, client) if blocks_workload(pod, job=is_job)]
    for pod in sorted(pods, key=lambda pod: pod["metadata"].get("creationTimestamp") or "", reverse=True):
        problem = find_problem(pod)
        if problem.reason not in ("", "Terminating"):
            event = await _last_warning(pod, problem.event_pattern, client) if problem.event_pattern else ""
            text = problem.text[:1].lower() + problem.text[1:] + (f" ({event})" if event else "")
            return one_line(f"Pod {pod['metadata']['name']} ({problem.reason}): {text}", MAX_CAUSE_LENGTH)
    return ""


async def _list_pods(workload: Raw, client: ClusterClient) -> list[Raw]:
    labels = dig(workload, "spec", "selector", "matchLabels")
    if not labels:
        return []
    namespace = Key.of(workload).namespace
    selector = ",".join(f"{name}={value}" for name, value in labels.items())
    listing = client.list(_PODS, namespace=namespace, selector=selector, summary=without_output, limit=MAX_PODS)
    return [pod for pod in await if_readable(listing) or () if _belongs_to(pod, workload)]


async def _last_warning(pod: Raw, pattern: str, client: ClusterClient) -> str:
    uid, namespace = pod["metadata"]["uid"], pod["metadata"]["namespace"]
    events = await if_readable(client.list(_EVENTS, namespace=namespace, fields={"involvedObject.uid": uid}))
    for event in sorted(events or (), key=event_time, reverse=True):
        is_warning = dig(event, "involvedObject", "uid") == uid and event.get("type") == "Warning"
        if is_warning and re.search(pattern, str(event.get("message"))):
            return str(event.get("message"))
    return ""


def _belongs_to(pod: Raw, workload: Raw) -> bool:
    """The selector is not enough: a chart often gives the Pods of its Jobs the labels of its Deployment."""
    owner, key = dig(pod, "metadata", "ownerReferences", 0) or {}, Key.of(workload)
    if key[:2] == DEPLOYMENT:
        return owner.get("kind") == "ReplicaSet" and str(owner.get("name")).rpartition("-")[0] == key.name
    return bool(owner.get("uid") == workload["metadata"]["uid"])
