"""The statuses that Kubernetes reports for workloads while they start, when they are ready, and when they failed."""

from collections.abc import Callable
from hashlib import sha256
from typing import Literal
from uuid import UUID

from hooks.fakes.kubernetes.objects import Object, metadata

Phase = Literal["starting", "ready", "failed"]
StatusBuilder = Callable[[Object, Phase, str], Object]
"""Returns the status of a workload in a phase at a time."""


def _condition(kind: str, is_true: bool, reason: str, message: str = "") -> Object:
    return {"type": kind, "status": "True" if is_true else "False", "reason": reason, "message": message}


def _nonzero(**counts: int) -> Object:
    """Returns the counts that are not 0, because Kubernetes omits the others."""
    return {name: count for name, count in counts.items() if count}


def _observed_generation(workload: Object) -> Object:
    return {"observedGeneration": metadata(workload)["generation"]}


def _replica_counts(workload: Object, phase: Phase) -> tuple[int, int]:
    """Returns how many replicas there are, and how many of them are ready."""
    desired = workload["spec"].get("replicas", 1)
    return desired, desired if phase == "ready" else 0


def _deployment_status(deployment: Object, phase: Phase, now: str) -> Object:
    desired, ready = _replica_counts(deployment, phase)
    name = metadata(deployment)["name"]
    progress = {
        "starting": _condition("Progressing", True, "ReplicaSetUpdated", f'ReplicaSet "{name}" is progressing.'),
        "ready": _condition(
            "Progressing", True, "NewReplicaSetAvailable", f'ReplicaSet "{name}" has successfully progressed.'
        ),
        "failed": _condition(
            "Progressing", False, "ProgressDeadlineExceeded", f'ReplicaSet "{name}" has timed out progressing.'
        ),
    }
    available = ready == desired
    reason = "MinimumReplicasAvailable" if available else "MinimumReplicasUnavailable"
    counts = _nonzero(replicas=desired, updatedReplicas=desired, readyReplicas=ready)
    counts |= _nonzero(availableReplicas=ready, unavailableReplicas=desired - ready)
    conditions = [_condition("Available", available, reason), progress[phase]]
    return {**_observed_generation(deployment), **counts, "conditions": conditions}


def _replica_set_status(replica_set: Object, phase: Phase, now: str) -> Object:
    desired, ready = _replica_counts(replica_set, phase)
    counts = _nonzero(fullyLabeledReplicas=desired, readyReplicas=ready, availableReplicas=ready)
    return {**_observed_generation(replica_set), "replicas": desired, **counts}


def _stateful_set_status(workload: Object, phase: Phase, now: str) -> Object:
    desired, ready = _replica_counts(workload, phase)
    digest = sha256(repr(workload["spec"].get("template")).encode()).hexdigest()[:10]
    revision = f"{metadata(workload)['name']}-{digest}"
    counts = _nonzero(readyReplicas=ready, currentReplicas=desired, updatedReplicas=desired)
    revisions = {"currentRevision": revision, "updateRevision": revision}
    return {**_observed_generation(workload), "replicas": desired, "availableReplicas": ready, **counts, **revisions}


def _daemon_set_status(daemon_set: Object, phase: Phase, now: str) -> Object:
    """Reports a cluster with one node."""
    ready = int(phase == "ready")
    return {
        **_observed_generation(daemon_set),
        "desiredNumberScheduled": 1,
        "currentNumberScheduled": 1,
        "numberMisscheduled": 0,
        "numberReady": ready,
        **_nonzero(updatedNumberScheduled=1, numberAvailable=ready, numberUnavailable=1 - ready),
    }


def _job_status(job: Object, phase: Phase, now: str) -> Object:
    spec = job["spec"]
    if spec.get("suspend"):
        return {"conditions": [_condition("Suspended", True, "JobSuspended", "Job suspended")]}
    started = {"startTime": (job.get("status") or {}).get("startTime") or now}
    if phase == "starting":
        return {**started, **_nonzero(active=spec["parallelism"], ready=spec["parallelism"])}
    if phase == "failed":
        text = "Job has reached the specified backoff limit"
        conditions = [_condition(kind, True, "BackoffLimitExceeded", text) for kind in ("FailureTarget", "Failed")]
        return {**started, "failed": spec["backoffLimit"] + 1, "conditions": conditions}
    text = "Reached expected number of succeeded pods"
    conditions = [_condition(kind, True, "CompletionsReached", text) for kind in ("SuccessCriteriaMet", "Complete")]
    return {**started, "completionTime": now, "succeeded": spec["completions"], "conditions": conditions}


def _pod_status(pod: Object, phase: Phase, now: str) -> Object:
    """Reports a running Pod. The containers of a failed one crash again and again.

    A Pod that is not restarted, such as a chart's test, ends instead.
    """
    if pod["spec"].get("restartPolicy") in ("Never", "OnFailure") and phase != "starting":
        return {"phase": "Succeeded" if phase == "ready" else "Failed", "startTime": now}
    waiting = {"waiting": {"reason": "CrashLoopBackOff" if phase == "failed" else "ContainerCreating"}}
    containers = [
        {
            "name": container["name"],
            "image": container.get("image", ""),
            "ready": phase == "ready",
            "restartCount": 5 if phase == "failed" else 0,
            "state": {"running": {"startedAt": now}} if phase == "ready" else waiting,
        }
        for container in pod["spec"].get("containers") or ()
    ]
    ready_condition = _condition("Ready", phase == "ready", "" if phase == "ready" else "ContainersNotReady")
    conditions = [_condition("PodScheduled", True, ""), ready_condition]
    pod_phase = "Pending" if phase == "starting" else "Running"
    return {"phase": pod_phase, "startTime": now, "conditions": conditions, "containerStatuses": containers}


def _pvc_status(pvc: Object, phase: Phase, now: str) -> Object:
    if phase != "ready":
        return {"phase": "Pending"}
    spec = pvc["spec"]
    capacity = (spec.get("resources") or {}).get("requests") or {}
    return {"phase": "Bound", "accessModes": spec.get("accessModes") or [], "capacity": capacity}


def _service_status(service: Object, phase: Phase, now: str) -> Object:
    """Gives a load balancer an address from a range that is reserved for documentation."""
    if phase != "ready" or not is_load_balancer(service):
        return {"loadBalancer": {}}
    host = UUID(metadata(service)["uid"]).int % 254 + 1
    return {"loadBalancer": {"ingress": [{"ip": f"203.0.113.{host}"}]}}


def is_load_balancer(service: Object) -> bool:
    return (service.get("spec") or {}).get("type") == "LoadBalancer"


def _api_service_status(service: Object, phase: Phase, now: str) -> Object:
    reasons = {"starting": "MissingEndpoints", "ready": "Passed", "failed": "FailedDiscoveryCheck"}
    return {"conditions": [_condition("Available", phase == "ready", reasons[phase])]}


STATUS_BUILDERS: dict[str, StatusBuilder] = {
    "pods": _pod_status,
    "deployments.apps": _deployment_status,
    "replicasets.apps": _replica_set_status,
    "statefulsets.apps": _stateful_set_status,
    "daemonsets.apps": _daemon_set_status,
    "jobs.batch": _job_status,
    "persistentvolumeclaims": _pvc_status,
    "services": _service_status,
    "apiservices.apiregistration.k8s.io": _api_service_status,
}
"""The function for each table."""
