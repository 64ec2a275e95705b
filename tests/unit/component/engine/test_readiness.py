"""When an applied object counts as ready, by its kind and by the annotation status-hint."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from hooks.component.engine.observe.kstatus import ReadinessResult
from hooks.component.engine.observe.readiness import assess_readiness
from hooks.component.engine.read.status_hints import HintFault, read_hints
from hooks.component.model.names import STATUS_HINT
from hooks.component.model.status import Readiness
from tests.support.ready_objects import READY, ready_object

CREATED = datetime(2026, 7, 1, 8, tzinfo=UTC)
LATER = CREATED + timedelta(hours=1)
# CURRENT is the term of kstatus for ready.
CURRENT, IN_PROGRESS, FAILED, UNKNOWN = Readiness.CURRENT, Readiness.IN_PROGRESS, Readiness.FAILED, Readiness.UNKNOWN

OBSERVED_GENERATION = "has-observed-generation"
READY_CONDITION = "has-ready-condition"
CUSTOM_HINT = "conditions=Test"  # requires a condition of the type Test


def readiness_of(obj: dict[str, Any], hints: str | None = None) -> ReadinessResult:
    if hints is not None:
        obj["metadata"]["annotations"] = {STATUS_HINT: hints}
    found = assess_readiness(obj, LATER)
    assert isinstance(found, ReadinessResult)
    assert found.ready is (found.readiness is CURRENT)
    assert bool(found.text) is not found.ready
    return found


@pytest.mark.parametrize("kind", READY)  # READY has a ready sample object for each kind
def test_the_sample_of_each_kind_is_ready(kind: str) -> None:
    assert readiness_of(ready_object(kind)) == ReadinessResult(CURRENT)


@pytest.mark.parametrize(
    ("hints", "observed", "condition", "ready"),
    [
        (None, None, None, True),
        (None, 1, None, False),
        (None, 3, None, True),
        (None, None, ("Ready", "Unknown"), False),
        (None, 3, ("Ready", "False"), False),
        (None, 1, ("Ready", "True"), False),
        (None, 3, ("Ready", "True"), True),
        (OBSERVED_GENERATION, None, None, False),
        (OBSERVED_GENERATION, 1, None, False),
        (OBSERVED_GENERATION, 3, None, True),
        (OBSERVED_GENERATION, None, ("Ready", "True"), False),
        (OBSERVED_GENERATION, None, ("Ready", "True", 1), False),
        (OBSERVED_GENERATION, None, ("Ready", "True", 3), True),
        (OBSERVED_GENERATION, None, ("Ready", "False", 3), False),
        (OBSERVED_GENERATION, 1, ("Ready", "True", 3), False),
        (READY_CONDITION, None, None, False),
        (READY_CONDITION, 3, None, False),
        (READY_CONDITION, 3, ("Test", "True"), False),
        (READY_CONDITION, 3, ("Ready", "True"), True),
        (f"{OBSERVED_GENERATION},{READY_CONDITION}", 3, None, False),
        (f"{OBSERVED_GENERATION},{READY_CONDITION}", None, ("Ready", "True", 3), True),
        (CUSTOM_HINT, None, None, False),
        (CUSTOM_HINT, 3, ("Test", "Unknown"), False),
        (CUSTOM_HINT, 3, ("Test", "False"), False),
        (CUSTOM_HINT, None, ("Test", "True"), True),
        (CUSTOM_HINT, 1, ("Test", "True"), False),
        (CUSTOM_HINT, 3, ("Test", "True"), True),
        (f"{OBSERVED_GENERATION},{CUSTOM_HINT}", None, ("Test", "True"), False),
    ],
)
def test_hints_and_generations(
    hints: str | None, observed: int | None, condition: tuple[Any, ...] | None, ready: bool
) -> None:
    """The generation of the object is 3. The third part of a condition is its own `observedGeneration`."""
    obj = ready_object("Ingress")
    names = ("type", "status", "observedGeneration")
    obj["status"] = {"conditions": [dict(zip(names, condition, strict=False))]} if condition else {}
    if observed is not None:
        obj["status"]["observedGeneration"] = observed
    assert readiness_of(obj, hints).ready is ready


def test_an_object_without_status_is_ready_unless_a_hint_requires_a_status() -> None:
    fresh = {"status": ...}  # `...` removes the field
    assert readiness_of(ready_object("Certificate", fresh)).ready
    assert (
        readiness_of(ready_object("Certificate", fresh), OBSERVED_GENERATION).text
        == "its controller has not yet seen the latest change"
    )
    assert readiness_of(ready_object("Certificate", fresh), READY_CONDITION).text == "condition Ready is Unknown"


def test_all_conditions_of_the_hint_are_needed() -> None:
    healthy = {"type": "Healthy", "status": "True"}
    obj = ready_object("Certificate", {"status.conditions": [healthy]})
    assert readiness_of(obj, "conditions=Healthy") == ReadinessResult(CURRENT)
    for hints in ("conditions=Healthy;Synced", "conditions=Healthy,conditions=Synced"):
        assert readiness_of(obj, hints) == ReadinessResult(IN_PROGRESS, "condition Synced is not True")


@pytest.mark.parametrize(
    "text", ["", OBSERVED_GENERATION, "hasObservedGeneration", "HasReadyCondition, Conditions=A;B", "conditions=A; B,"]
)
def test_valid_hints(text: str) -> None:
    assert not isinstance(read_hints(text), HintFault)


@pytest.mark.parametrize(
    "text",
    [
        "ready",
        "always-ready=true",
        "conditions",
        "conditions=",
        "conditions=;",
        f"{OBSERVED_GENERATION}=1",
        f"{READY_CONDITION}=",
        "=A",
    ],
)
def test_invalid_hints_are_a_fault_that_names_the_annotation(text: str) -> None:
    fault = assess_readiness(
        ready_object("Ingress", {"metadata.annotations": {STATUS_HINT: f"{OBSERVED_GENERATION},{text}"}}), LATER
    )
    assert fault == HintFault(
        f'the annotation component-operator.cs.sap.com/status-hint contains "{text}": expected a '
        "comma-separated list of always-ready, has-observed-generation, has-ready-condition and conditions=A;B"
    )
    assert read_hints(text) == fault


# Paths into the conditions of the ready objects. Pod: PodScheduled, Ready. Deployment: Available, Progressing.
# Job: Failed, Complete. CRD: NamesAccepted, Established. Generation and replicas are 3; a StatefulSet partition is 2.
STATUS_0, STATUS_1 = "status.conditions.0.status", "status.conditions.1.status"
REASON_0, REASON_1 = "status.conditions.0.reason", "status.conditions.1.reason"
PHASE = "status.phase"
CRASH = {"status.containerStatuses.0.state.waiting.reason": "CrashLoopBackOff"}
CHANGES: list[tuple[str, dict[str, Any], Readiness, str]] = [
    ("Certificate", {"metadata.deletionTimestamp": "2026-07-01T08:00:00Z"}, Readiness.TERMINATING, "is being deleted"),
    ("Certificate", {"metadata.generation": 4}, IN_PROGRESS, "its controller has not yet seen the latest change"),
    ("Certificate", {"metadata.generation": ...}, CURRENT, ""),
    (
        "Certificate",
        {STATUS_0: "False", "status.conditions.0.message": "no\nissuer"},
        IN_PROGRESS,
        "no issuer",  # "Any" is the reason of each condition in the ready objects
    ),
    (
        "ConfigMap",
        {"status.conditions": [{"type": "Reconciling", "status": "True"}]},
        IN_PROGRESS,
        "Reconciling is True",
    ),
    ("ConfigMap", {"status.conditions": [{"type": "Stalled", "status": "True"}]}, FAILED, "condition Stalled is True"),
    ("ConfigMap", {"status.conditions": [{"type": "Ready", "status": "False"}]}, CURRENT, ""),
    ("Secret", {"status.conditions": [{"type": "Ready", "status": "False"}]}, CURRENT, ""),
    ("CronJob", {"status.conditions": [{"type": "Ready", "status": "False"}]}, CURRENT, ""),
    ("PodDisruptionBudget", {"status.conditions": [{"type": "Ready", "status": "False"}]}, CURRENT, ""),
    ("PodDisruptionBudget", {"status.observedGeneration": 2}, IN_PROGRESS, "has not yet seen the latest change"),
    ("Service", {"spec.clusterIP": ...}, IN_PROGRESS, "it has no cluster IP yet"),
    ("Service", {"spec.clusterIP": ..., "spec.type": "ExternalName"}, CURRENT, ""),
    (
        "PersistentVolumeClaim",
        {PHASE: "Pending"},
        IN_PROGRESS,
        "no volume is bound to it (phase Pending), perhaps because its StorageClass waits until a Pod mounts it",
    ),
    ("Pod", {PHASE: "Succeeded", STATUS_1: "False"}, CURRENT, ""),
    ("Pod", {PHASE: "Failed", STATUS_1: "False"}, CURRENT, ""),
    ("Pod", {STATUS_1: "False"}, IN_PROGRESS, "it is not ready"),
    ("Pod", {STATUS_1: "False", **CRASH}, FAILED, "these containers crash repeatedly: app"),
    ("Pod", CRASH, CURRENT, ""),
    ("Pod", {PHASE: "Pending"}, IN_PROGRESS, "its containers have not started"),
    ("Pod", {PHASE: "Pending", STATUS_0: "False", REASON_0: "Unschedulable"}, FAILED, "no node can run it"),
    ("Pod", {PHASE: ...}, IN_PROGRESS, "it has not started"),
    ("Pod", {PHASE: "Odd"}, UNKNOWN, "status.phase has the unknown value Odd"),
    ("Deployment", {"status.replicas": 2}, IN_PROGRESS, "2 of 3 replicas exist"),
    ("Deployment", {"status.updatedReplicas": 1, "status.replicas": 4}, IN_PROGRESS, "1 of 3 replicas are updated"),
    ("Deployment", {"status.replicas": 4, "status.availableReplicas": 2}, IN_PROGRESS, "2 of 4 old and new replicas"),
    (
        "Deployment",
        {"status.availableReplicas": 2, "status.readyReplicas": 2},
        IN_PROGRESS,
        "2 of 3 replicas are available",
    ),
    ("Deployment", {"status.readyReplicas": ...}, IN_PROGRESS, "0 of 3 replicas are ready"),
    ("Deployment", {"spec.replicas": ...}, IN_PROGRESS, "old replicas still exist: 2"),
    ("Deployment", {STATUS_0: "False"}, IN_PROGRESS, "condition Available is not True"),
    ("Deployment", {REASON_1: "ReplicaSetUpdated"}, IN_PROGRESS, "its new ReplicaSet is not available"),
    ("Deployment", {REASON_1: "ReplicaSetUpdated", "spec.progressDeadlineSeconds": 2**31 - 1}, CURRENT, ""),  # no limit
    ("Deployment", {REASON_1: "ProgressDeadlineExceeded"}, FAILED, "its rollout has exceeded the progress deadline"),
    ("ReplicaSet", {STATUS_0: "True"}, IN_PROGRESS, "condition ReplicaFailure is True (Any)"),
    ("ReplicaSet", {"status.fullyLabeledReplicas": 2}, IN_PROGRESS, "2 of 3 replicas have all labels"),
    ("ReplicaSet", {"status.availableReplicas": 2}, IN_PROGRESS, "2 of 3 replicas are available"),
    ("ReplicaSet", {"status.readyReplicas": 2}, IN_PROGRESS, "2 of 3 replicas are ready"),
    ("ReplicaSet", {"status.replicas": 5}, IN_PROGRESS, "old replicas still exist: 2"),
    ("StatefulSet", {"status": {}}, IN_PROGRESS, "0 of 3 replicas exist"),
    ("StatefulSet", {"status": {}, "spec.updateStrategy.type": "OnDelete"}, CURRENT, ""),
    ("StatefulSet", {"status.readyReplicas": 2}, IN_PROGRESS, "2 of 3 replicas are ready"),
    ("StatefulSet", {"status.replicas": 4}, IN_PROGRESS, "old replicas still exist: 1"),
    ("StatefulSet", {"status.currentReplicas": 2}, IN_PROGRESS, "2 of 3 replicas have the current revision"),
    ("StatefulSet", {"status.updateRevision": "web-2"}, IN_PROGRESS, "its rollout has not finished"),
    ("partitioned StatefulSet", {"status.updatedReplicas": 0}, IN_PROGRESS, "0 of 1 replicas are updated"),
    ("DaemonSet", {"status.observedGeneration": ...}, IN_PROGRESS, "its controller has not yet seen it"),
    ("DaemonSet", {"metadata.generation": ...}, IN_PROGRESS, "its controller has not yet seen it"),
    ("DaemonSet", {"status.desiredNumberScheduled": ...}, IN_PROGRESS, "its controller has not yet seen it"),
    ("DaemonSet", {"status.currentNumberScheduled": 2}, IN_PROGRESS, "2 of 3 nodes have a Pod"),
    ("DaemonSet", {"status.updatedNumberScheduled": 2}, IN_PROGRESS, "2 of 3 Pods are updated"),
    ("DaemonSet", {"status.numberAvailable": 2}, IN_PROGRESS, "2 of 3 Pods are available"),
    ("DaemonSet", {"status.numberReady": 2}, IN_PROGRESS, "2 of 3 Pods are ready"),
    ("Job", {"status.conditions": []}, IN_PROGRESS, "it is still running"),
    ("Job", {STATUS_1: "False", "status.startTime": ...}, IN_PROGRESS, "it has not started"),
    ("Job", {STATUS_0: "True", STATUS_1: "False"}, FAILED, "Any"),
    ("CustomResourceDefinition", {STATUS_0: "False"}, FAILED, "condition NamesAccepted is False (Any)"),
    ("CustomResourceDefinition", {STATUS_0: "Unknown"}, IN_PROGRESS, "condition NamesAccepted is Unknown (Any)"),
    ("CustomResourceDefinition", {STATUS_1: "False"}, FAILED, "condition Established is False (Any)"),
    ("CustomResourceDefinition", {STATUS_1: "False", REASON_1: "Installing"}, IN_PROGRESS, "it is not established"),
    ("CustomResourceDefinition", {"status": {}}, IN_PROGRESS, "it is not established"),
    ("APIService", {STATUS_0: "False"}, IN_PROGRESS, "condition Available is False (Any)"),
    ("APIService", {"status": {}}, IN_PROGRESS, "condition Available is not True"),
    ("Certificate", {"metadata": None}, CURRENT, ""),
    ("Certificate", {"metadata": "web"}, UNKNOWN, "metadata.deletionTimestamp is not text"),
    ("Certificate", {"metadata.generation": "3"}, UNKNOWN, "metadata.generation is not a whole number"),
    ("Certificate", {"status.observedGeneration": 3.0}, UNKNOWN, "status.observedGeneration is not a whole number"),
    ("Certificate", {"status.conditions": {}}, UNKNOWN, "status.conditions is not a list"),
    (
        "Certificate",
        {"status.conditions.0": "Ready"},
        UNKNOWN,
        "status.conditions contains an item that is not an object",
    ),
    ("Certificate", {STATUS_0: True}, UNKNOWN, "status.conditions has a field that is not a string"),
]
"""A kind, changes of its ready object by dotted path (`...` removes a field), the result, and part of its text."""


@pytest.mark.parametrize(("kind", "changes", "readiness", "text"), CHANGES)
def test_what_an_object_waits_for(kind: str, changes: dict[str, Any], readiness: Readiness, text: str) -> None:
    found = readiness_of(ready_object(kind, changes))
    assert found.readiness is readiness
    assert text in found.text


def test_a_new_pod_has_15_seconds_to_find_a_node() -> None:
    pod = ready_object("Pod", {PHASE: "Pending", STATUS_0: "False", REASON_0: "Unschedulable"})
    early, late = (assess_readiness(pod, CREATED + timedelta(seconds=age)) for age in (14, 15))
    assert early == ReadinessResult(IN_PROGRESS, "no node was found for it yet")
    assert late == ReadinessResult(FAILED, "no node can run it: condition PodScheduled is False (Unschedulable)")


@pytest.mark.parametrize("value", [None, 1, "text", [None], {"conditions": 1}, {"conditions": [1]}])
@pytest.mark.parametrize("field", ["apiVersion", "kind", "metadata", "status"])
def test_hints_on_a_malformed_object_raise_nothing(field: str, value: object) -> None:
    obj = ready_object(
        "Ingress", {"metadata.annotations": {STATUS_HINT: f"{OBSERVED_GENERATION},{READY_CONDITION},{CUSTOM_HINT}"}}
    )
    assert isinstance(assess_readiness({**obj, field: value}, LATER), ReadinessResult)
