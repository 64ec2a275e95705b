"""The names, spec and status of a BackupSchedule, from which its CRD and reference page are generated."""

from collections.abc import Iterable
from datetime import datetime
from types import MappingProxyType
from typing import Annotated, Literal

from pydantic import Field, model_validator

from hooks.aruba.model.kind import Kind, Names
from hooks.aruba.model.schema import ConditionSchema, Schema, Tenant
from hooks.common.advice.details import Details
from hooks.common.kube_types.objects import Raw

SCHEDULE = Names("BackupSchedule", "backupschedules", "bkpsched", "arusched")
SCHEDULE_GROUP = "operations"
SCHEDULE_NAME_PATTERN = "^[-a-z0-9]{0,35}[a-z0-9]$"
"""A copy's name adds 14 characters to the schedule's name, and the cloud accepts 50."""
SCHEDULE_NAME_RULE = (
    "metadata.name must have at most 36 characters and no dots, because it is part of each copy's name in the cloud"
)
COPY_PLURALS = ("backups", "dbaasbackups", "snapshots")
SOURCE_FIELDS = MappingProxyType({"volumeReference": "BlockStorage", "databaseReference": "DBaaSDatabase"})


def has_schedules(kinds: Iterable[Kind]) -> bool:
    """Whether an installation with these kinds also serves BackupSchedules."""
    return any(kind.group == SCHEDULE_GROUP for kind in kinds)


class SourceRef(Schema):
    """A reference to an object in the schedule's Namespace."""

    name: Annotated[str, Field(pattern=r"^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$", max_length=253)]
    """Name of the object."""


class CopySpec(Schema):
    """The spec of each copy."""

    volumeReference: SourceRef | None = None
    """For a Backup or Snapshot: the BlockStorage to copy."""
    databaseReference: SourceRef | None = None
    """For a DBaaSBackup: the DBaaSDatabase to copy."""
    retentionDays: Annotated[int | None, Field(ge=1, le=3650)] = None
    """Days until the cloud deletes each Backup.

    The default is the time for which the schedule needs the Backup, plus 30 days. For example, a nightly schedule that
    keeps 7 copies needs each Backup for 8 days, so the default is 38.
    """
    region: str | None = None
    """Region of each copy. The default is the region of the volume or database."""
    tags: tuple[str, ...] | None = None
    """Tags of each copy in the cloud. The schedule adds two more tags, by which it recognises its copies."""
    tenant: Tenant = None
    """Tenant (Aruba account) of each copy. The default is the tenant of the Project."""


class _WithoutNulls(Schema):
    """Reads a null field as missing. The API server stores null for an object that a server-side apply has emptied."""

    @model_validator(mode="before")
    @classmethod
    def _drop_nulls(cls, fields: object) -> object:
        if not isinstance(fields, dict):
            return fields
        return {name: value for name, value in fields.items() if value is not None}


class CopyMetadata(_WithoutNulls):
    """The metadata of each copy."""

    labels: dict[str, str] = Field(default_factory=dict)
    """Labels of each copy."""
    annotations: dict[str, str] = Field(default_factory=dict)
    """Annotations of each copy. Three of the operator's own annotations are allowed here: timeout, delete-policy and deletion-protection. Any other name with the prefix arubacloud.com/ makes the schedule invalid."""  # noqa: E501 - one text, shown whole by kubectl explain


class CopyTemplate(_WithoutNulls):
    """The object that each run creates."""

    kind: Literal["Backup", "Snapshot", "DBaaSBackup"]
    """Kind of each copy."""
    metadata: CopyMetadata = Field(default_factory=CopyMetadata)
    """The metadata of each copy."""
    spec: CopySpec
    """The spec of each copy."""


class BackupScheduleSpec(Schema):
    """Makes copies (backups or snapshots) of a volume or a database on a schedule, and deletes the old copies."""

    schedule: Annotated[str, Field(max_length=200)]
    """A cron expression as in a CronJob, such as "30 2 * * *". The minute field must be one number, so "*/15" and "0,30" are refused. You can also write @hourly, @daily, @weekly or @monthly."""  # noqa: E501 - one text, shown whole by kubectl explain
    timeZone: Annotated[str, Field(max_length=64)] = "UTC"
    """Time zone of spec.schedule, for example Europe/Rome. The default is UTC."""
    keep: Annotated[int, Field(ge=1, le=1000)]
    """Number of complete copies to keep."""
    template: CopyTemplate
    """The object that each run creates."""


class BackupScheduleStatus(Schema):
    """Observed state of a BackupSchedule."""

    phase: str | None = None
    """Normally Active. It is Pending while the volume or database is missing, and Failed if the spec is invalid."""
    message: str | None = None
    """What went wrong and what to do, and which old copies are not deleted."""
    details: Details | None = None
    observedGeneration: int | None = None
    """Generation of the spec that this status is about."""
    copies: int | None = None
    """Number of complete copies of the volume or database."""
    lastCopy: str | None = None
    """Name of the newest copy, which may be unfinished."""
    lastCompleteCopy: str | None = None
    """Name of the newest complete copy. If the volume or database is deleted in the cloud, its copies are no longer shown here."""  # noqa: E501 - one text, shown whole by kubectl explain
    lastScheduleTime: datetime | None = None
    """Scheduled time of the last run."""
    lastSuccessTime: datetime | None = None
    """Scheduled time of the last run whose copy was completed."""
    nextScheduleTime: datetime | None = None
    """Time of the next run. A suspended schedule has none."""
    overdueTime: datetime | None = None
    """Time at which the schedule reports Overdue unless a new copy is complete.

    Each run has two hours to finish. For example, if a nightly run at 02:30 last succeeded on Monday, the schedule is
    overdue on Tuesday at 04:30. To allow more time, set the annotation arubacloud.com/timeout in the template.
    A suspended schedule gets one more week, or less if the cloud would soon delete an expired copy.
    """
    lastHandledRunAt: str | None = None
    """Last value of the annotation arubacloud.com/run-at for which the schedule has started an extra run."""
    movedFrom: str | None = None
    """After a rename: the name of the old schedule, whose copies this schedule has taken over."""
    lastHandledReconcileAt: str | None = None
    """Last value of the annotation arubacloud.com/reconcile-at that the operator has handled."""
    conditions: list[ConditionSchema] | None = None
    """Ready, Stalled, Suspended and LastRunFailed."""


class SourceName(Schema):
    """What a schedule copies."""

    field: str
    kind: str
    name: str


def named_source(spec: Raw) -> SourceName | None:
    """Returns the source that a schedule's spec names. The spec may be invalid."""
    copy_spec = (spec.get("template") or {}).get("spec") or {}
    for field, kind in SOURCE_FIELDS.items():
        if name := (copy_spec.get(field) or {}).get("name"):
            return SourceName(field=field, kind=kind, name=name)
    return None
