"""Examines the Pods, ports and load balancer of a Service. A Component counts a Service as ready without them."""

from hooks.cli.diagnosis import remedies, workload
from hooks.cli.diagnosis.diagnosis import NOT_READY, Candidate, Cause, Diagnosis, SearchContext
from hooks.cli.objects.inventory import local_entries
from hooks.cli.objects.views import ObjectView
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, if_readable
from hooks.component.model.kinds import DAEMON_SET, DEPLOYMENT, SERVICE, STATEFUL_SET
from hooks.component.model.pods import blocks_workload

NO_PODS, UNKNOWN_PORT, NO_ADDRESS = "NoPods", "UnknownPort", "NoAddress"
_NO_READY_PODS = "NoReadyPods"


async def find_problems_of_component(context: SearchContext, component: ObjectView) -> list[Diagnosis]:
    """Returns the faults of the Services in the Component's own Namespace, as far as the user may read them.

    The state of the workloads is left out, because the Component reports it, and zero replicas can be intended.
    """
    problems = []
    for key, entry in local_entries(component):
        is_elsewhere = key.namespace != component.key.namespace
        if (key.group, key.kind) != SERVICE or is_elsewhere or entry.is_dropped or entry.reason == "Hook":
            continue
        raw = await if_readable(context.reader.get(key))
        if raw is None:
            continue
        problem = await if_readable(find_problem(context, Candidate(key, raw)))
        if problem and problem.reason in (NO_PODS, UNKNOWN_PORT, NO_ADDRESS):
            problems.append(problem)
    return problems


async def find_problem(context: SearchContext, service: Candidate) -> Diagnosis | None:
    """Returns None if the Service is fine. Raises `RequestFailed` if the Pods cannot be listed."""
    key, raw = service
    service_type = dig(raw, "spec", "type")
    problem = None
    if dig(raw, "spec", "selector") and service_type != "ExternalName":
        pods = await _select_pods(context, service)
        problem = await _check_pods(context, service, pods) if pods else await _check_workloads(context, service)
    if problem and not problem.ready:
        return problem
    if service_type == "LoadBalancer" and not dig(raw, "status", "loadBalancer", "ingress"):
        steps = Message("", (remedies.DESCRIBE.advise(service.subject),))
        return Diagnosis(key, NOT_READY, NO_ADDRESS, Message("Its load balancer has no address yet"), steps)
    return problem


async def _select_pods(context: SearchContext, service: Candidate) -> list[Raw]:
    """Returns the Pods that match the selector and have not finished."""
    pods = await context.reader.list_collection(Key("", "Pod", service.key.namespace, ""))
    active = (pod for pod in (pods or {}).values() if dig(pod, "status", "phase") not in ("Succeeded", "Failed"))
    return [pod for pod in active if _selects(service, dig(pod, "metadata", "labels") or {})]


def _selects(service: Candidate, labels: Raw) -> bool:
    selector: Raw = service.raw["spec"]["selector"]
    return selector.items() <= labels.items()


async def _check_pods(context: SearchContext, service: Candidate, pods: list[Raw]) -> Diagnosis | None:
    causes = tuple(await workload.diagnose_unready_pods(context, service.key.namespace, pods, job=False))
    if all(blocks_workload(pod, job=False) for pod in pods):
        return Diagnosis(service.key, NOT_READY, _NO_READY_PODS, causes=causes)
    if problem := _check_ports(service, pods):
        return problem
    return Diagnosis(service.key, "Ready", causes=causes, ready=True, despite_causes=True) if causes else None


async def _check_workloads(context: SearchContext, service: Candidate) -> Diagnosis | None:
    """Examines a Service without Pods by the Pod templates. In local mode, workloads are ready without any Pod."""
    workloads, failure = await _select_workloads(context, service)
    running = [raw for _, raw in workloads if dig(raw, "status", "readyReplicas") or dig(raw, "status", "numberReady")]
    if running:
        return _check_ports(service, [raw["spec"]["template"] for _, raw in workloads])
    if workloads:
        causes = tuple(_workload_cause(context, candidate) for candidate in workloads)
        return Diagnosis(service.key, NOT_READY, _NO_READY_PODS, causes=causes)
    labels = ",".join(f"{name}={value}" for name, value in service.raw["spec"]["selector"].items())
    text = f"Its selector {labels} matches no active Pod"
    if failure:
        message = Message(f"{text}. Cannot look for its workload: {failure.text}")
        return Diagnosis(service.key, NOT_READY, _NO_READY_PODS, message)
    message = Message(f"{text}, and no Deployment, StatefulSet or DaemonSet")
    steps = Message("Correct the selector, or the labels in the Pod template.")
    return Diagnosis(service.key, NOT_READY, NO_PODS, message, steps)


async def _select_workloads(context: SearchContext, service: Candidate) -> tuple[list[Candidate], KubeFailure | None]:
    """Returns the workloads whose Pods would match the selector, and the failure if a kind cannot be listed."""
    workloads: list[Candidate] = []
    failure = None
    for group, kind in (DEPLOYMENT, STATEFUL_SET, DAEMON_SET):
        try:
            listed = await context.reader.list_collection(Key(group, kind, service.key.namespace, ""))
        except RequestFailed as error:
            failure = error.failure
            continue
        for key, raw in (listed or {}).items():
            if any(_selects(service, labels) for labels in _pod_labels(key, raw)):
                workloads.append(Candidate(key, raw))
    return workloads, failure


def _pod_labels(key: Key, raw: Raw) -> list[Raw]:
    """Returns the label sets of a workload's Pods. A StatefulSet adds labels by which a Service can select one Pod."""
    labels = dig(raw, "spec", "template", "metadata", "labels") or {}
    if (key.group, key.kind) != STATEFUL_SET:
        return [labels]
    start = dig(raw, "spec", "ordinals", "start") or 0
    count = dig(raw, "spec", "replicas") or 1
    return [
        labels
        | {"statefulset.kubernetes.io/pod-name": f"{key.name}-{index}", "apps.kubernetes.io/pod-index": str(index)}
        for index in range(start, start + count)
    ]


def _workload_cause(context: SearchContext, obj: Candidate) -> Cause:
    """Explains a workload without ready replicas. If it counts as ready, it is not supposed to have any."""
    if not workload.readiness_of(context, obj).ready:
        return obj
    is_daemon_set = (obj.key.group, obj.key.kind) == DAEMON_SET
    text = "No node is eligible for its Pods" if is_daemon_set else "It is scaled to zero"
    return Diagnosis(obj.key, NOT_READY, "NoReplicas", Message(text))


def _check_ports(service: Candidate, pods: list[Raw]) -> Diagnosis | None:
    """Reports the named target ports that none of these Pods or Pod templates has. A number needs no declaration."""
    declared = {name for pod in pods for name in _port_names(pod)}
    ports = dig(service.raw, "spec", "ports") or ()
    wanted = {_format_port(port, "targetPort") for port in ports if _has_name(port, "targetPort")}
    if wanted <= declared:
        return None
    unknown = " or ".join(sorted(wanted - declared))
    existing = ", ".join(sorted(declared)) or "none"
    message = Message(f"No container of its Pods has a port named {unknown}. Existing port names: {existing}")
    steps = Message("Correct the targetPort of the Service, or the name of the port in the Pod template.")
    return Diagnosis(service.key, NOT_READY, UNKNOWN_PORT, message, steps)


def _port_names(pod: Raw) -> list[str]:
    init_containers = dig(pod, "spec", "initContainers") or ()
    sidecars = [container for container in init_containers if container.get("restartPolicy") == "Always"]
    containers = [*(dig(pod, "spec", "containers") or ()), *sidecars]
    ports = (port for container in containers for port in container.get("ports") or ())
    return [_format_port(port, "name") for port in ports if _has_name(port, "name")]


def _has_name(port: Raw, field: str) -> bool:
    return isinstance(port.get(field), str) and port[field] != ""


def _format_port(port: Raw, field: str) -> str:
    """Returns the name with its protocol, unless that is TCP. Kubernetes requires both to match."""
    protocol = port.get("protocol") or "TCP"
    return str(port[field]) if protocol == "TCP" else f"{port[field]} ({protocol})"
