"""Waits until the Pods of a release are ready, and reports what they wait for."""

from collections.abc import Callable

from hooks.cli.connection.cluster import CommandClient, meta
from hooks.cli.installation.releases import api
from hooks.cli.installation.setup.steps import describe_pods, read_log
from hooks.cli.installation.workloads import Workload
from hooks.cli.objects.object_client import CommandError
from hooks.common.advice import Message
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.pods import PULL_ERRORS, blocks_workload, find_problem
from hooks.kube.transport import path_of

POLL_INTERVAL = 1.0
FAILURE_GRACE = 30.0
"""Seconds for which a failure must last, because a registry or a node may recover."""
FAILURES = (*PULL_ERRORS, "CrashLoopBackOff", "Error", "OOMKilled", "CreateContainerConfigError", "FailedCreate")


async def wait_for_rollout(
    cluster: CommandClient, release: str, namespace: str, timeout: float, report: Callable[[str], None]
) -> None:
    """Returns when all workloads of a release are rolled out. Raises `CommandError` after a failure or `timeout`."""
    started = healthy_at = cluster.clock.monotonic()
    reported: dict[str, str] = {}
    while True:
        states = await _read_states(cluster, release, namespace)
        for workload, (_, message) in states.items():
            if reported.get(workload) != message.cause:
                report(f"  {workload}: {message.cause}")
                reported[workload] = message.cause
        waiting = {workload: state for workload, state in states.items() if state[0]}
        if not waiting:
            return
        failed = [workload for workload, (reason, _) in waiting.items() if reason in FAILURES]
        now = cluster.clock.monotonic()
        healthy_at = healthy_at if failed else now
        if now - healthy_at >= FAILURE_GRACE or now - started >= timeout:
            workload = next(iter(failed or waiting))
            message = waiting[workload][1]
            state = message.cause.rstrip(".")
            cause = (
                f"{workload}: {state}. Fix the cause, and run the command again"
                if failed
                else f"{workload} is not ready within --timeout: {state}. Run the command again to continue waiting"
            )
            raise CommandError(message.with_cause(cause))
        await cluster.clock.sleep(POLL_INTERVAL)


def describe_rollout(workload: Workload, pods: list[Raw]) -> tuple[str, Message]:
    """Returns the reason why a workload is not rolled out, which is empty if it is, and its state."""
    status, wanted = workload.raw.get("status") or {}, workload.replicas
    counts = {status.get(key, 0) for key in ("replicas", "updatedReplicas", "readyReplicas")}
    if status.get("observedGeneration", 0) < meta(workload.raw)["generation"]:
        return "Progressing", Message("starting")
    if counts == {wanted}:
        return "", Message("ready")
    refusal = conditions_by_type(status.get("conditions")).get("ReplicaFailure", {})
    if refusal.get("status") == "True":
        return "FailedCreate", Message(f"its Pods are refused: {refusal.get('message')}")
    # A Pod of an earlier attempt may still fail with the image that has now been corrected.
    current = [
        pod
        for pod in pods
        if workload.labels.items() <= (meta(pod).get("labels") or {}).items()
        and [container["image"] for container in pod["spec"]["containers"]] == workload.images
    ]
    for pod in current:
        problem = find_problem(pod)
        if blocks_workload(pod, job=False) and problem.reason in (*FAILURES, "Unschedulable"):
            has_log = problem.log_flags is not None
            log = read_log(workload, meta(pod)["name"], previous=problem.reason == "CrashLoopBackOff")
            cause = f"{problem.text.rstrip('.')}. {problem.remark}".strip()
            return problem.reason, Message(cause, (log if has_log else describe_pods(workload),))
    ready = sum(not blocks_workload(pod, job=False) for pod in current)
    state = f"{min(ready, dig(status, 'updatedReplicas') or 0)} of {wanted} new Pods are ready"
    return "Progressing", Message(state, (describe_pods(workload),))


async def _read_states(cluster: CommandClient, release: str, namespace: str) -> dict[str, tuple[str, Message]]:
    selector = f"app.kubernetes.io/instance={release}"
    workloads = [
        Workload(kind, item)
        for kind in ("StatefulSet", "Deployment")
        for item in await api.read_all(cluster, path_of("/apis/apps/v1", f"{kind.lower()}s", namespace), selector)
    ]
    pods = await api.read_all(cluster, path_of(api.CORE_API, "pods", namespace), selector)
    return {str(workload): describe_rollout(workload, pods) for workload in workloads}
