"""The manifests of a source, and of the schedules that copy it."""

from __future__ import annotations

from dataclasses import dataclass, field

from tests.properties.data_campaign.repository import Entry, Repository
from tests.support.manifests import cloud_object
from tests.support.schedules import SCHEDULE
from tests.support.types import Object


@dataclass(eq=False)
class Schedule:
    """One schedule through all its renames."""

    name: str
    keep: int
    moved_from: str | None = None


@dataclass
class ScheduledRepository(Repository):
    kind: str = "Backup"
    """The kind of the copies."""
    schedules: list[Schedule] = field(default_factory=list)

    @property
    def source(self) -> Entry:
        return self.entries["database" if self.kind == "DBaaSBackup" else "volume"]

    @property
    def source_field(self) -> str:
        return f"{self.source.role}Reference"

    def schedule_manifest(self, schedule: Schedule) -> Object:
        source = {"name": self.source.former_name or self.source.name}
        template = {"kind": self.kind, "spec": {self.source_field: source}}
        spec = {"schedule": "30 2 * * *", "keep": schedule.keep, "template": template}
        moved = {"moved-from": schedule.moved_from} if schedule.moved_from else {}
        return cloud_object(SCHEDULE, schedule.name, spec, self.namespace, **moved)

    def manifests(self) -> list[Object]:
        return [*super().manifests(), *map(self.schedule_manifest, self.schedules)]
