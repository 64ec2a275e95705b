"""Reads and validates a BackupSchedule."""

import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from math import ceil
from typing import NamedTuple

from pydantic import ValidationError

from hooks.aruba.model.annotations import DELETE_POLICY, MOVED_FROM, PROTECTION, RUN_AT, TIMEOUT, read_duration
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import missing_group_hint
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.moves import moved_from
from hooks.aruba.model.phases import GROUP
from hooks.aruba.schedules.model import (
    SCHEDULE_NAME_PATTERN,
    SCHEDULE_NAME_RULE,
    BackupScheduleSpec,
    CopyTemplate,
    SourceName,
    named_source,
)
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw
from hooks.common.times import parse_time
from hooks.common.timetables.times import Timetable, longest_span, parse_timetable
from hooks.common.webhook_api.requests import Parent

MIN_GRACE = timedelta(hours=2)
"""How long a copy may take before its schedule is overdue, unless the template sets a longer timeout."""
SPARE_DAYS = 30
"""By default, the cloud keeps a Backup so much longer than needed: runs may fail this long without a loss."""
MAX_RETENTION_DAYS = 3650
TEMPLATE_ANNOTATIONS = (TIMEOUT, DELETE_POLICY, PROTECTION)
"""The operator's other annotations identify one resource, or would make a new copy under an old date."""


class Schedule(NamedTuple):
    """A valid BackupSchedule."""

    meta: ObjectMeta
    spec: BackupScheduleSpec
    status: Raw
    timetable: Timetable
    kind: Kind
    """The kind of its copies."""
    source: SourceName

    @property
    def namespace(self) -> str:
        return self.meta.namespace or ""

    @property
    def is_new(self) -> bool:
        """Whether this is its first pass."""
        return not self.status.get("phase")

    @property
    def requested_run(self) -> str:
        """The value of `run-at`. It is cut because the status repeats it."""
        return self.meta.annotations.get(RUN_AT, "")[:128]

    @property
    def grace(self) -> timedelta:
        timeout = read_duration(self.spec.template.metadata.annotations.get(TIMEOUT, ""))
        return max(MIN_GRACE, timeout or MIN_GRACE)

    @property
    def needed_days(self) -> int:
        """The days for which a copy must exist, until `keep` newer copies are complete."""
        return ceil((longest_span(self.timetable, self.spec.keep) + self.grace) / timedelta(days=1))

    @property
    def retention_days(self) -> int | None:
        """The days after which the cloud deletes a new copy; None if copies of this kind do not expire."""
        if "retentionDays" not in self.kind.spec.model_fields:
            return None
        return self.spec.template.spec.retentionDays or min(self.needed_days + SPARE_DAYS, MAX_RETENTION_DAYS)

    def recorded_time(self, field: str) -> datetime | None:
        return parse_time(self.status.get(field))


def read_schedule(parent: Parent, catalog: Catalog) -> Schedule | str:
    """Returns the schedule, or what is wrong with it."""
    try:
        spec = BackupScheduleSpec.model_validate(parent.spec)
    except ValidationError as error:
        first = error.errors(include_url=False)[0]
        return f"spec.{'.'.join(map(str, first['loc']))}: {first['msg']}"
    timetable = parse_timetable(spec.schedule, spec.timeZone)
    if isinstance(timetable, str):
        return timetable
    if (kind := catalog.get(spec.template.kind)) is None:
        return f"spec.template.kind {spec.template.kind} is not enabled: {missing_group_hint('databases')}"
    if fault := next(_find_faults(parent.metadata, spec.template, kind), None):
        return fault
    source = named_source(parent.spec)
    assert source is not None, "a missing source is a fault"
    return Schedule(parent.metadata, spec, parent.status or {}, timetable, kind, source)


def _find_faults(meta: ObjectMeta, template: CopyTemplate, kind: Kind) -> Iterator[str]:
    if not re.match(SCHEDULE_NAME_PATTERN, meta.name):
        yield SCHEDULE_NAME_RULE
    given, fields = template.spec.model_dump(exclude_none=True), kind.spec.model_fields
    for name in (name for name in given if name not in fields):
        yield f"a {kind} has no field {name}: remove spec.template.spec.{name}"
    for name in (name for name, field in fields.items() if field.is_required() and name not in given):
        yield f"a {kind} needs a source: set spec.template.spec.{name}"
    for part, allowed in (("labels", ()), ("annotations", TEMPLATE_ANNOTATIONS)):
        for key in getattr(template.metadata, part):
            if key.startswith(f"{GROUP}/") and key not in allowed:
                yield f"copies cannot share {key}: remove it from spec.template.metadata.{part}"
    if MOVED_FROM in meta.annotations:
        old = moved_from(meta)
        if old is None or old.namespace != meta.namespace or not re.match(SCHEDULE_NAME_PATTERN, old.name):
            yield f"the annotation {MOVED_FROM} must be the earlier name of this schedule, in the same Namespace"
