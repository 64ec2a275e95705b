"""Examines any other object. From a workload, it continues with the Pods and to what they need."""

import re

from hooks.cli.connection.cluster import meta
from hooks.cli.diagnosis import finalizers, remedies
from hooks.cli.diagnosis.diagnosis import NOT_FOUND, NOT_READY, OUTDATED, Candidate, Cause, Diagnosis, SearchContext
from hooks.cli.installation.setup.remedies import READ_LOG
from hooks.common.advice import Message, Subject
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.text import capitalize
from hooks.component.engine.observe.kstatus import ReadinessResult, in_progress
from hooks.component.engine.observe.readiness import assess_status
from hooks.component.model.kinds import DAEMON_SET, DEPLOYMENT, JOB, POD, PVC, STATEFUL_SET
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.pods import (
    NOT_CREATED_REASONS,
    PULL_ERRORS,
    blocks_workload,
    event_time,
    find_problem,
    pull_secrets,
    pvcs,
)
from hooks.component.model.status import Readiness
from hooks.component.model.workloads import config_sources
from hooks.component.sources import flux
from hooks.component.sources.flux_origins import origins_of

REPLICA_SET = ("apps", "ReplicaSet")
POD_OWNERS = (REPLICA_SET, STATEFUL_SET, DAEMON_SET, JOB)
REVISION_ANNOTATION = "deployment.kubernetes.io/revision"
_DENIED = re.compile(r"\b40[13]\b|authoriz|denied", re.IGNORECASE)


def readiness_of(context: SearchContext, obj: Candidate) -> ReadinessResult:
    """Returns the readiness as the operator computes it without `always-ready`. Listed items may lack their kind."""
    typed = {"apiVersion": f"{obj.key.group}/v1", "kind": obj.key.kind, **obj.raw}
    result = assess_status(typed, context.reader.objects.cluster.now())
    return result if isinstance(result, ReadinessResult) else in_progress(result.text)


async def diagnose(context: SearchContext, obj: Candidate) -> Diagnosis:
    key, raw = obj
    kind = (key.group, key.kind)
    if kind == POD:
        return await _diagnose_pod(context, obj, [])
    result = readiness_of(context, obj)
    phase = "Failed" if result.readiness is Readiness.FAILED else NOT_READY
    text = capitalize(result.text)
    diagnosis = Diagnosis(key, phase, _true_condition(raw, "Failed").get("reason", ""), Message(text))
    if meta(raw).get("deletionTimestamp"):
        return await finalizers.diagnose(context, obj)
    if kind == REPLICA_SET and (refusal := _true_condition(raw, "ReplicaFailure")):  # the others only record an Event
        return diagnosis._replace(reason=refusal.get("reason", ""), message=Message(refusal.get("message", "")))
    if kind == DEPLOYMENT and dig(raw, "spec", "paused"):
        return diagnosis._replace(reason="Paused", steps=Message("", (remedies.RESUME_ROLLOUT.advise(obj.subject),)))
    try:
        causes = await _find_causes(context, obj)
    except RequestFailed as error:
        return diagnosis._replace(message=Message(f"{text}. Cannot look for further causes: {error}"))
    diagnosis = await _with_manual_update(context, obj, diagnosis)
    if causes or diagnosis.steps:
        return diagnosis._replace(causes=tuple(causes))
    # The volume controller reports a PVC without a volume in Events of the type Normal.
    events = await _list_events(context, obj, only_warnings=kind != PVC)
    events = [event for event in events if str(event.get("message")) not in text]  # such as that of a Job's deadline
    message = Message(". ".join([text, *(f"Last Event: {event.get('message')}" for event in events[:1])]))
    return diagnosis._replace(message=message, steps=Message("", (remedies.DESCRIBE.advise(obj.subject),)))


def waits_for_pod_deletion(daemon_set: Raw) -> bool:
    updated, wanted = (dig(daemon_set, "status", f"{name}NumberScheduled") or 0 for name in ("updated", "desired"))
    return bool(dig(daemon_set, "spec", "updateStrategy", "type") == "OnDelete" and updated < wanted)


async def _with_manual_update(context: SearchContext, obj: Candidate, diagnosis: Diagnosis) -> Diagnosis:
    """Adds advice if Kubernetes does not replace an outdated Pod of a DaemonSet or StatefulSet by itself."""
    kind, status = (obj.key.group, obj.key.kind), obj.raw.get("status") or {}
    if kind not in (DAEMON_SET, STATEFUL_SET):
        return diagnosis
    collection = Key("", "Pod", obj.key.namespace, "")
    owned = await if_readable(context.reader.list_related(collection, obj.raw))
    pods = sorted(owned or (), key=lambda raw: meta(raw).get("creationTimestamp") or "")
    if kind == DAEMON_SET:
        if not waits_for_pod_deletion(obj.raw):
            return diagnosis
        if readiness_of(context, obj).ready:
            diagnosis = diagnosis._replace(
                phase=OUTDATED, message=Message("Some of its Pods still have the old template")
            )
        reason = "OnDelete"
        remark = "With the update strategy OnDelete, a Pod is updated only when you delete it. Replace one at a time."
    else:
        revision = status.get("updateRevision")
        outdated = (raw for raw in pods if dig(raw, "metadata", "labels", "controller-revision-hash") != revision)
        pods = [raw for raw in outdated if blocks_workload(raw, job=False) and not is_deleting(raw)]
        # Below a partition, a deleted Pod would come back with the same revision.
        if not revision or not pods or dig(obj.raw, "spec", "updateStrategy", "rollingUpdate", "partition"):
            return diagnosis
        reason = "OutdatedPod"
        remark = "A StatefulSet does not replace a Pod that is not ready."
    advice = (remedies.REPLACE_POD.advise(Subject(collection._replace(name=meta(raw)["name"]))) for raw in pods[:1])
    return diagnosis._replace(reason=reason, steps=Message(remark, tuple(advice)))


def _true_condition(raw: Raw, name: str) -> Raw:
    """Returns a condition if it is True."""
    condition = dict(conditions_by_type(dig(raw, "status", "conditions")).get(name, {}))
    return condition if condition.get("status") == "True" else {}


async def _find_causes(context: SearchContext, obj: Candidate) -> list[Cause]:
    kind = (obj.key.group, obj.key.kind)
    if kind == DEPLOYMENT:
        return await _replica_set_causes(context, obj)
    if kind in POD_OWNERS:
        return await _pod_causes(context, obj)
    return await find_failing_origins(context, obj)


async def find_failing_origins(context: SearchContext, source: Candidate) -> list[Cause]:
    """Returns the nearest objects that Flux builds a source from, and that are missing or not ready."""
    causes: list[Cause] = []
    chain, visited = [source], {source.key}
    for obj in chain:
        field = "spec.sourceRef" if obj.key.group == flux.GROUP else "spec.sources"
        for key in (key for key in origins_of(*obj) if key not in visited):
            visited.add(key)
            try:
                found = await context.reader.get(key)
            except RequestFailed:
                continue
            if found is None:
                causes.append(await context.diagnose_missing(key, field, obj.subject))
            elif readiness_of(context, Candidate(key, found)).ready:
                chain.append(Candidate(key, found))
            else:
                causes.append(Candidate(key, found))
    return causes


async def _replica_set_causes(context: SearchContext, obj: Candidate) -> list[Cause]:
    """Returns the newest ReplicaSet that is not ready. The problems of older ones end when they are scaled down."""
    collection = obj.key._replace(kind="ReplicaSet", name="")
    owned = await context.reader.list_related(collection, obj.raw)
    owned = sorted(owned, key=lambda raw: str(dig(raw, "metadata", "annotations", REVISION_ANNOTATION) or "").zfill(20))
    sets = (Candidate(collection._replace(name=meta(raw)["name"]), raw) for raw in reversed(owned))
    newest = next((item for item in sets if not readiness_of(context, item).ready), None)
    return [newest] if newest else []


async def _pod_causes(context: SearchContext, obj: Candidate) -> list[Cause]:
    owned = await context.reader.list_related(Key("", "Pod", obj.key.namespace, ""), obj.raw)
    return await diagnose_unready_pods(context, obj.key.namespace, owned, job=(obj.key.group, obj.key.kind) == JOB)


async def diagnose_unready_pods(context: SearchContext, namespace: str, pods: list[Raw], *, job: bool) -> list[Cause]:
    """Returns the newest Pod for each kind of problem."""
    similar: dict[tuple[str, str], list[Candidate]] = {}
    for raw in sorted(pods, key=lambda raw: meta(raw).get("creationTimestamp") or "", reverse=True):
        if blocks_workload(raw, job=job):
            problem = find_problem(raw)
            candidate = Candidate(Key("", "Pod", namespace, meta(raw)["name"]), raw)
            similar.setdefault((problem.reason, problem.container), []).append(candidate)
    return [await _diagnose_pod(context, first, others) for first, *others in similar.values()]


async def _diagnose_pod(context: SearchContext, obj: Candidate, similar: list[Candidate]) -> Diagnosis:
    key, problem = obj.key, find_problem(obj.raw)
    texts = [problem.text]
    if problem.event_pattern:
        messages = (str(event.get("message")) for event in await _list_events(context, obj))
        texts += [f"Last Event: {text}" for text in messages if re.search(problem.event_pattern, text)][:1]
    causes = await _reference_causes(context, obj, problem.reason, " ".join(texts))
    if similar:
        texts.append(f"{len(similar)} more {'Pods are' if similar[1:] else 'Pod is'} in this state")
    steps = Message(problem.remark)
    if problem.log_flags is not None:
        steps = steps.with_advice(
            READ_LOG.advise(Subject(key), flags=("-c", problem.container, *problem.log_flags.split()))
        )
    phase, message = dig(obj.raw, "status", "phase") or "Pending", ". ".join(text.rstrip(".") for text in texts)
    return Diagnosis(
        key, phase, problem.reason, Message(message), Message() if causes else steps, tuple(causes), summary=message
    )


async def _reference_causes(context: SearchContext, obj: Candidate, reason: str, message: str) -> list[Cause]:
    """Returns the Pod's missing or unready references, as far as they can explain its state."""
    if reason in PULL_ERRORS:
        refs = pull_secrets(obj.raw) if _DENIED.search(message) else []
    elif reason == "Unschedulable":
        refs = pvcs(obj.raw) if "persistentvolumeclaim" in message.lower() else []
    else:
        pod = obj.raw | {"kind": "Pod"}  # the items of a list have no kind
        sources = config_sources(pod) if reason in NOT_CREATED_REASONS else {}
        refs = [(source.kind, source.name) for source, is_optional in sources.items() if not is_optional]
    causes: list[Cause] = []
    for kind, name in dict.fromkeys(refs):
        key = Key("", kind, obj.key.namespace, name)
        try:
            found = await context.reader.get(key)
        except RequestFailed:
            continue
        if found is None:
            steps = Message("Create it, or correct its name in the Pod template.")
            causes.append(Diagnosis(key, NOT_FOUND, steps=steps))
        elif ("", kind) == PVC and not readiness_of(context, Candidate(key, found)).ready:
            causes.append(Candidate(key, found))
    return causes


async def _list_events(context: SearchContext, obj: Candidate, *, only_warnings: bool = True) -> list[Raw]:
    """Returns the Events about an object, the newest first. They only add detail, so a failed list is ignored.

    The operator's own Events are left out. They may be about an earlier commit, and a Component shows its current
    error.
    """
    collection = Key("", "Event", obj.key.namespace or "default", "")
    found = await if_readable(context.reader.list_related(collection, obj.raw))
    events = (event for event in found or () if event.get("reportingComponent") != SAP_OPERATOR_NAME)
    return sorted((obj for obj in events if obj.get("type") == "Warning" or not only_warnings), key=event_time)[::-1]
