"""Says what Kubernetes' controllers must have done by the end of a step."""

from comparisons.switching.snapshots import Key, Snapshot, is_quiet
from tests.support.types import Object

WORKLOADS = {("apps", kind) for kind in ("Deployment", "StatefulSet", "DaemonSet")}


def unsettled(objects: Snapshot) -> set[Key]:
    """Returns the workloads that lack Pods, the Jobs that still run, and the objects that are being deleted."""
    return {key for key, item in objects.items() if not is_quiet({key: item}) or _lacks_available_pods(key, item)}


def terminating(objects: Snapshot) -> set[Key]:
    return {key for key, item in objects.items() if "deletionTimestamp" in item["metadata"]}


def needed_restarts(before: Snapshot, after: Snapshot) -> dict[Key, int]:
    """Returns how many Pods each workload must start because its template has changed."""
    needed = {}
    for key in sorted((before.keys() & after.keys()) - unsettled(before)):
        if (key.group, key.kind) not in WORKLOADS:
            continue
        spec = after[key]["spec"]
        if spec["template"] != before[key]["spec"]["template"] and _replaces_all_pods(spec):
            needed[key] = _wanted_pods(after[key])
    return needed


def _lacks_available_pods(key: Key, item: Object) -> bool:
    if (key.group, key.kind) not in WORKLOADS:
        return False
    available: int = item["status"].get("numberAvailable" if key.kind == "DaemonSet" else "availableReplicas", 0)
    return available < _wanted_pods(item)


def _wanted_pods(workload: Object) -> int:
    return int(workload["spec"].get("replicas", workload["status"].get("desiredNumberScheduled", 0)))


def _replaces_all_pods(spec: Object) -> bool:
    strategy = spec.get("updateStrategy", {})
    has_partition = strategy.get("rollingUpdate", {}).get("partition")
    return not (spec.get("paused") or has_partition or strategy.get("type") == "OnDelete")
