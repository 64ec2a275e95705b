"""The kinds that run Pods."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from hooks.local.kubernetes.kinds.ages import human
from hooks.local.kubernetes.kinds.notation import (
    ATOMIC,
    STATUS,
    fields,
    kind,
    needs,
    otherwise,
    record,
    total,
    value,
)
from hooks.local.kubernetes.kinds.pods import POD, TEMPLATE
from hooks.local.kubernetes.kinds.resources import Column, Resource
from hooks.local.kubernetes.kinds.table import AGE
from hooks.local.kubernetes.objects import Object

_ALL = ("all",)
_PODS: dict[str, Any] = {"selector": ATOMIC, "template": TEMPLATE}
_WIDE = (
    value("Containers", ".spec.template.spec.containers[*].name", priority=1),
    value("Images", ".spec.template.spec.containers[*].image", priority=1),
)
_READY = total("Ready", ".status.readyReplicas", ".spec.replicas")
_JOB = needs(
    "template",
    fields(
        "completionMode managedBy podReplacementPolicy",
        "activeDeadlineSeconds backoffLimitPerIndex maxFailedIndexes ttlSecondsAfterFinished",
        "manualSelector suspend",
        "podFailurePolicy successPolicy",
        backoffLimit=otherwise(6),
        completions=otherwise(1),
        parallelism=otherwise(1),
        **_PODS,
    ),
)


def _body(spec: Object, required: str = "selector template") -> Object:
    return needs("spec", record(spec=needs(required, spec), status=STATUS))


def _job_state(job: Object, now: datetime) -> str:
    conditions = (job.get("status") or {}).get("conditions") or ()
    held = [condition["type"] for condition in conditions if condition.get("status") == "True"]
    return next((state for state in ("Complete", "Failed", "Suspended") if state in held), "Running")


def _job_duration(job: Object, now: datetime) -> str:
    status = job.get("status") or {}
    if not status.get("startTime"):
        return ""
    end = datetime.fromisoformat(status["completionTime"]) if status.get("completionTime") else now
    return human((end - datetime.fromisoformat(status["startTime"])).total_seconds())


def workloads() -> list[Resource]:
    return [
        kind(
            "v1",
            "Pod",
            "po",
            _body(POD, "containers"),
            (
                total("Ready", ".status.containerStatuses[*].ready", ".spec.containers[*].name"),
                value("Status", ".status.phase"),
                total("Restarts", ".status.containerStatuses[*].restartCount"),
                AGE,
                value("IP", ".status.podIP", priority=1),
                value("Node", ".spec.nodeName", priority=1),
            ),
            fields={"status.phase": "status.phase", "spec.nodeName": "spec.nodeName"},
            returns_deleted=True,
            categories=_ALL,
        ),
        kind(
            "apps/v1",
            "Deployment",
            "deploy",
            _body(
                fields(
                    numbers="minReadySeconds revisionHistoryLimit",
                    flags="paused",
                    free="strategy",
                    progressDeadlineSeconds=otherwise(600),
                    replicas=otherwise(1),
                    **_PODS,
                )
            ),
            (
                _READY,
                total("Up-to-date", ".status.updatedReplicas"),
                total("Available", ".status.availableReplicas"),
                AGE,
                *_WIDE,
            ),
            fixed="spec.selector",
            categories=_ALL,
        ),
        kind(
            "apps/v1",
            "StatefulSet",
            "sts",
            _body(
                fields(
                    "podManagementPolicy serviceName",
                    "minReadySeconds revisionHistoryLimit",
                    free="ordinals persistentVolumeClaimRetentionPolicy updateStrategy volumeClaimTemplates",
                    replicas=otherwise(1),
                    **_PODS,
                )
            ),
            (_READY, AGE, *_WIDE),
            fixed="spec.selector spec.serviceName spec.podManagementPolicy spec.volumeClaimTemplates",
            categories=_ALL,
        ),
        kind(
            "apps/v1",
            "DaemonSet",
            "ds",
            _body(fields(numbers="minReadySeconds revisionHistoryLimit", free="updateStrategy", **_PODS)),
            (
                total("Desired", ".status.desiredNumberScheduled"),
                total("Current", ".status.currentNumberScheduled"),
                total("Ready", ".status.numberReady"),
                total("Up-to-date", ".status.updatedNumberScheduled"),
                total("Available", ".status.numberAvailable"),
                AGE,
                *_WIDE,
            ),
            fixed="spec.selector",
            categories=_ALL,
        ),
        kind(
            "apps/v1",
            "ReplicaSet",
            "rs",
            _body(fields(numbers="minReadySeconds", replicas=otherwise(1), **_PODS)),
            (
                total("Desired", ".spec.replicas"),
                total("Current", ".status.replicas"),
                total("Ready", ".status.readyReplicas"),
                AGE,
                *_WIDE,
            ),
            fixed="spec.selector",
            categories=_ALL,
        ),
        kind(
            "batch/v1",
            "Job",
            "",
            _body(_JOB, "template"),
            (
                Column("Status", "string", _job_state),
                total("Completions", ".status.succeeded", ".spec.completions"),
                Column("Duration", "string", _job_duration),
                AGE,
                *_WIDE,
            ),
            fixed="spec.selector spec.template spec.completions",
            categories=_ALL,
        ),
        kind(
            "batch/v1",
            "CronJob",
            "cj",
            _body(
                fields(
                    "concurrencyPolicy schedule timeZone",
                    "failedJobsHistoryLimit startingDeadlineSeconds successfulJobsHistoryLimit",
                    suspend=otherwise(False, {"type": "boolean"}),
                    jobTemplate=record(metadata=TEMPLATE["properties"]["metadata"], spec=_JOB),
                ),
                "schedule jobTemplate",
            ),
            (
                value("Schedule", ".spec.schedule"),
                value("Timezone", ".spec.timeZone"),
                value("Suspend", ".spec.suspend"),
                total("Active", ".status.active[*].name"),
                value("Last Schedule", ".status.lastScheduleTime"),
                AGE,
            ),
            categories=_ALL,
        ),
    ]
