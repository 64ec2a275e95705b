"""The harness with schedules. It is settled when their statuses agree with the copies in the cloud."""

from __future__ import annotations

from contextlib import AbstractAsyncContextManager, nullcontext

from hooks.fakes.aruba_cloud.quirks import Quirks
from tests.properties.campaign.plan import Plan
from tests.properties.data_campaign.copies.observer import Copy, CopyObserver
from tests.properties.data_campaign.copies.repository import Schedule, ScheduledRepository
from tests.properties.data_campaign.harness import DataHarness
from tests.properties.data_campaign.repository import Entry, identity
from tests.support import schedules
from tests.support.checks import condition, whole_message
from tests.support.system import GROUP
from tests.support.types import Object

TRUNCATION_SUFFIX = ", and more"
"""Ends a list of names that is too long for a message."""


class CopiesHarness(DataHarness):
    git: ScheduledRepository
    observer: CopyObserver

    def __init__(self, plan: Plan, seed: int) -> None:
        super().__init__(plan._replace(objects="database" if plan.objects == "DBaaSBackup" else "volume"), seed)
        self.result.name = " ".join([plan.objects, *plan.extras])
        self.git = ScheduledRepository(
            self.git.entries, namespace_annotations=self.git.namespace_annotations, kind=plan.objects
        )
        self.observer = CopyObserver(self.cloud.world, self.git)
        self._has_tags = plan.objects != "DBaaSBackup" or self.sometimes(0.85)
        self.cloud.world.set_quirks(Quirks(unsafe_defaults=True, database_backup_drops_tags=not self._has_tags))
        self.lost: list[Entry] = []
        """The entries whose resources were deleted in the console, and have not been created again."""

    def kinds(self) -> list[str]:
        return [*super().kinds(), self.git.kind, *schedules.KINDS]

    def with_faults(self) -> AbstractAsyncContextManager[None]:
        """Without tags, the user would have to confirm each create whose reply is lost: see `OPERATOR=managed`."""
        return self.cluster.with_faults(seconds=4.0) if self._has_tags and self.sometimes(0.25) else nullcontext()

    async def describe(self) -> str:
        reported = [f"{identity(item)}: {item.get('status')}" for item in self.live_schedules()]
        copies = [f"{copy} of {copy.source.id}: {copy.resource.state}" for copy in self.observer.copies if copy.exists]
        return "\n".join([*reported, *copies, await super().describe()])

    # what the user sees

    def live_schedules(self) -> list[Object]:
        return list(self.cluster.system.kubernetes._store.objects(f"backupschedules.{GROUP}"))

    def live_schedule(self, name: str) -> Object:
        wanted = (schedules.SCHEDULE, name, self.git.namespace)
        return next((item for item in self.live_schedules() if identity(item) == wanted), {})

    def messages(self) -> str:
        return "\n".join(whole_message(item.get("status", {})) for item in self.live_schedules())

    async def copy_objects(self) -> dict[str, Object]:
        """Returns the objects of the copies by the IDs of their resources."""
        items = (item for item in await self.cluster.system.objects() if item["kind"] == self.git.kind)
        usable = (item for item in items if "deletionTimestamp" not in item["metadata"])
        return {found: item for item in usable if (found := item.get("status", {}).get("resourceID"))}

    def copies_of_source(self) -> list[Copy]:
        source = self.observer.resource(self.git.source)
        return [copy for copy in self.observer.copies if copy.exists and copy.source is source]

    # checks

    async def settle(self) -> None:
        await self.until(self.find_unsettled)
        await self.wait_and_check(seconds=3.0)
        await self.until(self.find_unsettled)

    def expected(self) -> list[Entry]:
        return [entry for entry in self.git.managed() if entry not in self.lost]

    async def objects_from_git(self) -> dict[tuple[str, str, str], Object]:
        lost, objects = [identity(self.git.manifest(entry)) for entry in self.lost], await self.cluster.objects()
        return {key: item for key, item in objects.items() if key not in lost and item["kind"] != self.git.kind}

    async def find_unsettled(self) -> str | None:
        objects = await self.copy_objects()
        for copy in self.observer.copies:
            if copy.resource.alive and copy.resource.state not in ("Active", "Failed"):
                return f"not finished: {copy} is {copy.resource.state}"
        problems = (self._wrong_status(schedule, objects) for schedule in self.git.schedules if not self.lost)
        return await self.find_difference() or self._forgotten_copy(objects) or next(filter(None, problems), None)

    def _forgotten_copy(self, objects: dict[str, Object]) -> str | None:
        """In a restore, a schedule recovers the copies of its name or its `moved-from`. It names all others."""
        git, messages = self.git, self.messages()
        for copy in self.observer.copies:
            if not copy.exists or copy.schedule not in git.schedules or copy.resource.id in objects:
                continue
            names = ((git.namespace, copy.schedule.name), (git.namespace, copy.schedule.moved_from))
            if self._has_tags and not git.source.adopted and copy.schedule_key in names:
                return f"forgotten: {copy} has no object"
            if not any(
                text in messages for text in (copy.resource.id, copy.shown_name, copy.resource.name, TRUNCATION_SUFFIX)
            ):
                return f"forgotten: {copy} has no object, and no schedule names it"
        return None

    def _wrong_status(self, schedule: Schedule, objects: dict[str, Object]) -> str | None:
        """Two schedules may have used the same name, so a newer copy of the other schedule is correct too."""
        live = self.live_schedule(schedule.name)
        if (reason := condition(live, "Ready").get("reason")) != "Available":
            return f"not Ready: the schedule {schedule.name} shows {reason}"
        good = [copy for copy in self.copies_of_source() if copy.is_good and copy.resource.id in objects]
        own = [index for index, copy in enumerate(good) if copy.schedule is schedule]
        acceptable = [objects[copy.resource.id]["metadata"]["name"] for copy in good[max(own, default=0) :]]
        reported = live["status"].get("lastCompleteCopy")
        if reported in acceptable or not (reported or own):
            return None
        return f"wrong status: the lastCompleteCopy of {schedule.name} is {reported}, and not in {acceptable}"
