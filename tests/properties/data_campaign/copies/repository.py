"""The manifests of a source, and of the schedules that copy it."""

from __future__ import annotations

from dataclasses import dataclass, field

from tests.properties.data_campaign.repository import Entry, Repository
from tests.support.manifests import cloud_object
from tests.support.schedules import SCHEDULE
from tests.support.types import Object


@dataclass(eq=False)
class ScheduleHistory:
    """One schedule through all its renames."""

    name: str
    keep: int
    moved_from: str | None = None


@dataclass
class ScheduledRepository(Repository):
    kind: str = "Backup"
    """The kind of the copies."""
    schedules: list[ScheduleHistory] = field(default_factory=list)

    @property
    def source(self) -> Entry:
        return self.entries["database" if self.kind == "DBaaSBackup" else "volume"]

    @property
    def source_field(self) -> str:
        return f"{self.source.role}Reference"

    def schedule(self, series: ScheduleHistory) -> Object:
        template = {
            "kind": self.kind,
            "spec": {self.source_field: {"name": self.source.former_name or self.source.name}},
        }
        spec = {"schedule": "30 2 * * *", "keep": series.keep, "template": template}
        moved = {"moved-from": series.moved_from} if series.moved_from else {}
        return cloud_object(SCHEDULE, series.name, spec, self.namespace, **moved)

    def manifests(self) -> list[Object]:
        return [*super().manifests(), *map(self.schedule, self.schedules)]
