"""The kinds that run Pods."""

from datetime import datetime
from functools import partial
from typing import Any

from hooks.fakes.kubernetes.kinds.ages import human_duration
from hooks.fakes.kubernetes.kinds.builders import (
    ANY,
    ATOMIC,
    STATUS,
    TEXT,
    column,
    default_to,
    fields,
    kind,
    list_of,
    record,
    required,
    sum_column,
)
from hooks.fakes.kubernetes.kinds.pods import POD_SPEC, POD_TEMPLATE, PVC_SPEC
from hooks.fakes.kubernetes.kinds.resources import Column, Resource
from hooks.fakes.kubernetes.kinds.table import AGE
from hooks.fakes.kubernetes.kinds.volumes import normalize_stateful_set
from hooks.fakes.kubernetes.objects import Object

_POD_FIELDS: dict[str, Any] = {"selector": ATOMIC, "template": POD_TEMPLATE}
_WIDE_COLUMNS = (
    column("Containers", ".spec.template.spec.containers[*].name", priority=1),
    column("Images", ".spec.template.spec.containers[*].image", priority=1),
)
_READY = sum_column("Ready", ".status.readyReplicas", ".spec.replicas")
_JOB = required(
    "template",
    fields(
        "completionMode managedBy podReplacementPolicy",
        "activeDeadlineSeconds backoffLimitPerIndex maxFailedIndexes ttlSecondsAfterFinished",
        "manualSelector suspend",
        "podFailurePolicy successPolicy",
        backoffLimit=default_to(6),
        completions=default_to(1),
        parallelism=default_to(1),
        **_POD_FIELDS,
    ),
)
_CLAIM_TEMPLATE = fields(
    untyped="metadata",
    apiVersion=default_to("v1", TEXT),
    kind=default_to("PersistentVolumeClaim", TEXT),
    spec=PVC_SPEC,
    status=default_to({}, record(phase=default_to("Pending", TEXT)) | ANY),
)
_RETAIN = default_to("Retain", TEXT)
_STATEFUL_SET = fields(
    "serviceName",
    "minReadySeconds",
    ordinals=fields(numbers="start"),
    persistentVolumeClaimRetentionPolicy=default_to({}, record(whenDeleted=_RETAIN, whenScaled=_RETAIN)),
    podManagementPolicy=default_to("OrderedReady", TEXT),
    replicas=default_to(1),
    revisionHistoryLimit=default_to(10),
    updateStrategy=default_to({"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}, ANY),
    volumeClaimTemplates=list_of(_CLAIM_TEMPLATE),
    **_POD_FIELDS,
)


def _workload_schema(spec: Object, names: str = "selector template") -> Object:
    return required("spec", record(spec=required(names, spec), status=STATUS))


def _job_state(job: Object, now: datetime) -> str:
    conditions = (job.get("status") or {}).get("conditions") or ()
    true_types = [condition["type"] for condition in conditions if condition.get("status") == "True"]
    return next((state for state in ("Complete", "Failed", "Suspended") if state in true_types), "Running")


def _job_duration(job: Object, now: datetime) -> str:
    status = job.get("status") or {}
    if not status.get("startTime"):
        return ""
    end = datetime.fromisoformat(status["completionTime"]) if status.get("completionTime") else now
    return human_duration((end - datetime.fromisoformat(status["startTime"])).total_seconds())


def workload_kinds() -> list[Resource]:
    workload = partial(kind, categories=("all",))
    return [
        workload(
            "v1",
            "Pod",
            "po",
            _workload_schema(POD_SPEC, "containers"),
            (
                sum_column("Ready", ".status.containerStatuses[*].ready", ".spec.containers[*].name"),
                column("Status", ".status.phase"),
                sum_column("Restarts", ".status.containerStatuses[*].restartCount"),
                AGE,
                column("IP", ".status.podIP", priority=1),
                column("Node", ".spec.nodeName", priority=1),
            ),
            fields={"status.phase": "status.phase", "spec.nodeName": "spec.nodeName"},
            returns_deleted=True,
        ),
        workload(
            "apps/v1",
            "Deployment",
            "deploy",
            _workload_schema(
                fields(
                    numbers="minReadySeconds revisionHistoryLimit",
                    flags="paused",
                    untyped="strategy",
                    progressDeadlineSeconds=default_to(600),
                    replicas=default_to(1),
                    **_POD_FIELDS,
                )
            ),
            (
                _READY,
                sum_column("Up-to-date", ".status.updatedReplicas"),
                sum_column("Available", ".status.availableReplicas"),
                AGE,
                *_WIDE_COLUMNS,
            ),
            frozen="spec.selector",
        ),
        workload(
            "apps/v1",
            "StatefulSet",
            "sts",
            _workload_schema(_STATEFUL_SET),
            (_READY, AGE, *_WIDE_COLUMNS),
            frozen="spec.selector spec.serviceName spec.podManagementPolicy spec.volumeClaimTemplates",
            normalize=normalize_stateful_set,
        ),
        workload(
            "apps/v1",
            "DaemonSet",
            "ds",
            _workload_schema(
                fields(numbers="minReadySeconds revisionHistoryLimit", untyped="updateStrategy", **_POD_FIELDS)
            ),
            (
                sum_column("Desired", ".status.desiredNumberScheduled"),
                sum_column("Current", ".status.currentNumberScheduled"),
                sum_column("Ready", ".status.numberReady"),
                sum_column("Up-to-date", ".status.updatedNumberScheduled"),
                sum_column("Available", ".status.numberAvailable"),
                AGE,
                *_WIDE_COLUMNS,
            ),
            frozen="spec.selector",
        ),
        workload(
            "apps/v1",
            "ReplicaSet",
            "rs",
            _workload_schema(fields(numbers="minReadySeconds", replicas=default_to(1), **_POD_FIELDS)),
            (
                sum_column("Desired", ".spec.replicas"),
                sum_column("Current", ".status.replicas"),
                sum_column("Ready", ".status.readyReplicas"),
                AGE,
                *_WIDE_COLUMNS,
            ),
            frozen="spec.selector",
        ),
        workload(
            "batch/v1",
            "Job",
            "",
            _workload_schema(_JOB, "template"),
            (
                Column("Status", "string", _job_state),
                sum_column("Completions", ".status.succeeded", ".spec.completions"),
                Column("Duration", "string", _job_duration),
                AGE,
                *_WIDE_COLUMNS,
            ),
            frozen="spec.selector spec.template spec.completions",
        ),
        workload(
            "batch/v1",
            "CronJob",
            "cj",
            _workload_schema(
                fields(
                    "concurrencyPolicy schedule timeZone",
                    "failedJobsHistoryLimit startingDeadlineSeconds successfulJobsHistoryLimit",
                    suspend=default_to(False, {"type": "boolean"}),
                    jobTemplate=record(metadata=POD_TEMPLATE["properties"]["metadata"], spec=_JOB),
                ),
                "schedule jobTemplate",
            ),
            (
                column("Schedule", ".spec.schedule"),
                column("Timezone", ".spec.timeZone"),
                column("Suspend", ".spec.suspend"),
                sum_column("Active", ".status.active[*].name"),
                column("Last Schedule", ".status.lastScheduleTime"),
                AGE,
            ),
        ),
    ]
