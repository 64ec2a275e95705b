"""Watches the scheduled copies in the simulated cloud. It reads neither their tags nor the operator's records."""

from __future__ import annotations

from dataclasses import dataclass

from hooks.fakes.aruba_cloud.resource import Resource
from hooks.fakes.aruba_cloud.world import World
from tests.properties.data_campaign.copies.repository import Schedule, ScheduledRepository
from tests.properties.data_campaign.observer import CloudObserver
from tests.properties.driver.result import ViolationError


@dataclass(eq=False)
class Copy:
    """A Backup, Snapshot or DBaaSBackup that a schedule has created in the cloud."""

    resource: Resource
    source: Resource
    schedule: Schedule
    schedule_key: tuple[str, str]
    """The Namespace and the name that its schedule had."""
    must_stay: bool = False
    """Whether it was complete, and nobody has asked to destroy it."""
    is_released: bool = False  # the user has asked to destroy it
    is_protected: bool = False

    @property
    def exists(self) -> bool:
        return self.resource.alive and self.resource.state != "Deleting"

    @property
    def is_good(self) -> bool:
        return self.resource.alive and self.resource.state in ("Active", "Updating")

    @property
    def shown_name(self) -> str:  # the cloud gives a database backup a name of its own
        return self.resource.overrides.get("name", self.resource.name)

    def __str__(self) -> str:
        return f"{self.resource.kind.name} {self.resource.name} ({self.resource.id})"


class CopyObserver(CloudObserver):
    """A complete copy must be kept until `keep` newer copies of its source are complete, or the user releases it."""

    def __init__(self, world: World, git: ScheduledRepository) -> None:
        super().__init__(world)
        self._git = git
        self.copies: list[Copy] = []
        """All copies that ever existed, the oldest first."""

    def check(self) -> None:
        self._world.settle()
        for resource in self._world.store:
            if resource.kind.name == self._git.kind and resource.id not in self._known:
                self._known.add(resource.id)
                self.copies.append(self._identify(resource))
        for copy in self.copies:
            if copy.must_stay and not copy.exists:
                self._check_retention(copy)
            copy.must_stay = copy.is_good and not copy.is_released
        super().check()

    def release_copies(self, copies: list[Copy]) -> None:
        self.check()
        for copy in copies:
            copy.must_stay, copy.is_released = False, True

    def last_good_copies(self) -> list[Copy]:
        """Returns one copy for each resource that was ever the source."""
        return list({copy.source.id: copy for copy in self.copies if copy.is_good}.values())

    def _check_retention(self, copy: Copy) -> None:
        if copy.is_protected:
            raise ViolationError(f"destroyed {copy}, although the user has protected it")
        newer = [other for other in self.copies[self.copies.index(copy) + 1 :] if other.source is copy.source]
        if (count := sum(other.is_good or other.must_stay for other in newer)) < copy.schedule.keep:
            raise ViolationError(
                f"destroyed {copy}, although its source has {count} newer copies and keep is {copy.schedule.keep}"
            )

    def _identify(self, resource: Resource) -> Copy:
        """The simulator keeps the name of the request, which begins with the name of the schedule."""
        schedule = next((item for item in self._git.schedules if resource.name.startswith(f"{item.name}-")), None)
        if schedule is None:
            raise ViolationError(f"created {resource.kind.name} {resource.name}, although its schedule is not in Git")
        return Copy(resource, self._source_of(resource), schedule, (self._git.namespace, schedule.name))

    def _source_of(self, copy: Resource) -> Resource:
        if volume := copy.hidden.get("volume"):
            return volume
        inside = (item for item in self._world.store if item.parent is copy.hidden["service"])
        return [item for item in inside if item.kind.name == "DBaaSDatabase" and item.created <= copy.created][-1]
