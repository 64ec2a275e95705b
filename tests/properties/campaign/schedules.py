"""One seed of `make campaign OPERATOR=schedules`: a nightly schedule with kills, outages and failing backups.

The nights include a change of daylight saving time. The checks read the simulated cloud, not the schedule's status.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Callable
from datetime import UTC, date, datetime, timedelta
from hashlib import sha256
from zoneinfo import ZoneInfo

from hooks.common.clock import seeded_random
from hooks.fakes.aruba_cloud.resource import Resource
from tests.properties.driver.replicas import Replicas
from tests.properties.driver.result import Result
from tests.support.faults import FaultyKubernetes, drop_connection, lose_response, pass_through
from tests.support.schedules import KINDS, RESYNC_SECONDS, SCHEDULE, create_schedule, schedule, set_clock
from tests.support.system import CLOUD, System, running_system

ROME = ZoneInfo("Europe/Rome")
AUTUMN_CHANGE, SPRING_CHANGE = date(2026, 10, 25), date(2027, 3, 28)  # of daylight saving time
FAULTS = ("kill", "operator_down", "kube_down", "lost_replies", "cloud_down", "refused", "failed", "reapplied")
"""The cloud has `refused` or `failed` a backup. `reapplied` deletes the schedule and applies it again."""
LONG_SEED_INTERVAL = 50
"""Every seed that is a multiple of this has 60 nights. The others have 8."""
NIGHTS_WITHOUT_FAULTS = 2
LEAD_SECONDS = 5
"""A night begins this long before the schedule's time."""


def scheduled_time(day: date) -> datetime:
    """Returns 02:30 in Rome: the first one if there are two, and 03:00 if there is none."""
    hour, minute = (3, 0) if day == SPRING_CHANGE else (2, 30)  # the clocks skip 02:30
    return datetime(day.year, day.month, day.day, hour, minute, tzinfo=ROME).astimezone(UTC)


def _expiry(backup: Resource) -> datetime:
    return backup.created + timedelta(days=backup.properties["retentionDays"])


class NightlyScheduleHarness:
    def __init__(self, system: System, seed: int) -> None:
        self.system, self.rng, self.result = system, seeded_random(seed), Result(seed, "schedule")
        count = 8 if seed % LONG_SEED_INTERVAL else 60  # nights
        first = self.rng.choice((AUTUMN_CHANGE, SPRING_CHANGE)) - timedelta(days=self.rng.randrange(1, count))
        self.days = [first + timedelta(days=number) for number in range(count + NIGHTS_WITHOUT_FAULTS)]
        self.keep = self.rng.choice((1, 2, 3) if count < 60 else (3, 7))
        copy = self.rng.choice(({}, {"retentionDays": self.keep + 2}))
        self.manifest = schedule(keep=self.keep, timeZone="Europe/Rome", copy=copy)
        self.kube, self.replicas = FaultyKubernetes(system), Replicas(system, self.rng)
        self.complete: set[str] = set()
        """The names of the backups that were Active at the last check."""
        self.protected: set[str] = set()

    async def run(self) -> None:
        set_clock(
            self.system, scheduled_time(self.days[0]) - timedelta(hours=9)
        )  # the afternoon before the first night
        await create_schedule(self.system, self.manifest)
        self.replicas.add()
        faults: list[str] = []
        for day in self.days:
            if day in self.days[-NIGHTS_WITHOUT_FAULTS:] or self.rng.random() < 0.6:  # otherwise the faults continue
                count = self.rng.choice((0, 1, 1, 2))
                faults = self.rng.sample(FAULTS, count if day < self.days[-NIGHTS_WITHOUT_FAULTS] else 0)
            await self._run_night(day, faults)
        await self._check_retention(3 * RESYNC_SECONDS, is_done=lambda: not self._surplus())
        await self._check_end()

    async def _run_night(self, day: date, faults: list[str]) -> None:
        system, due = self.system, scheduled_time(day)
        await self._set_faults(faults)
        await self._skip_to(due - timedelta(seconds=LEAD_SECONDS))
        await self._expire()
        # The next fault comes just before or after the scheduled time.
        await asyncio.sleep(LEAD_SECONDS + self.rng.choice((-0.1, 0.01, 0.02, 0.05, 0.3, 1, 6)))
        if "kill" in faults and "operator_down" not in faults:
            await self.replicas.restart(at_once=self.rng.random() < 0.5, downtime=self.rng.uniform(0, 20))
            self.replicas.add()
        if "reapplied" in faults:
            await system.delete(SCHEDULE, "nightly")
            await system.apply(self.manifest)
        await self._check_retention(self.rng.choice((20, 20, 20, 150)) if faults else 20)
        if not faults:
            name = f"nightly-{due:%Y%m%d-%H%M}"  # the name of this night's backup
            await self._check_retention(
                3 * RESYNC_SECONDS, lambda: name in self.complete
            )  # the backoff of earlier faults
            if name not in self.complete:
                self.result.problems.append(f"no copy for {due}\n{await system.describe()}")
        if day == self.days[-NIGHTS_WITHOUT_FAULTS] and self.result.seed % 2:
            await self._hide_backups()
        if day == AUTUMN_CHANGE:  # the same local time comes again
            await self._skip_to(due + timedelta(hours=1))
            await self._check_retention(seconds=20)
        if self.complete and self.rng.random() < 0.05:
            self.protected.add(name := max(self.complete))
            await system.annotate("Backup", name, deletion_protection="true")
        self.result.timeline.append(f"{day} {' '.join(faults) or 'no faults'}: {' '.join(sorted(self.complete))}")

    async def _hide_backups(self) -> None:
        """The cloud returns 404 for all backups, for long enough that each object takes its backup for deleted."""
        await self.system.inject_faults({"match": {"method": "GET", "path": "/backups"}, "then": {"status": 404}})
        await self._check_retention(2 * RESYNC_SECONDS)
        await self.system.admin("DELETE", "faults")
        await self._check_retention(RESYNC_SECONDS)

    async def _skip_to(self, time: datetime) -> None:
        """Timers do not notice the new date, so an edit starts a pass, which sets the schedule's timer again."""
        set_clock(self.system, time)
        await self.system.patch(SCHEDULE, "nightly", {"metadata": {"annotations": {"example.com/night": str(time)}}})

    async def _set_faults(self, faults: list[str]) -> None:
        system = self.system

        async def lose_replies(app, scope, receive, send):
            loses = scope["method"] != "GET" and self.rng.random() < 0.4
            await (lose_response if loses else pass_through)(app, scope, receive, send)

        mild_fault = lose_replies if "lost_replies" in faults else None
        self.kube.fault = drop_connection if "kube_down" in faults else mild_fault
        self.replicas.kill(at_once=True) if "operator_down" in faults else self.replicas.ensure_running()
        system.net.hosts[CLOUD] = system.simulator.app
        if "cloud_down" in faults:
            system.net.cut(CLOUD)
        await system.admin("DELETE", "faults")
        if "refused" in faults:
            status = self.rng.choice((400, 403, 500))
            await system.inject_faults({"match": {"method": "POST", "path": "/backups$"}, "then": {"status": status}})
        await system.set_quirks(copyFails="failed" in faults)  # a new backup ends in the state Failed

    async def _expire(self) -> None:
        """Deletes the backups whose retention has ended, as the cloud does."""
        for backup in self._existing_backups():
            if _expiry(backup) <= self.system.clock.now():
                await self.system.admin("DELETE", f"resources/{backup.id}")
                self.complete.discard(backup.name)
                self.protected.discard(backup.name)

    async def _check_retention(self, seconds: float, is_done: Callable[[], bool] = lambda: False) -> None:
        """Checks for some time that a complete copy is deleted only if enough newer copies exist."""
        for _ in range(int(seconds // 10)):
            if is_done():
                return
            await asyncio.sleep(10)
            complete = {backup.name for backup in self._existing_backups() if backup.state == "Active"}
            for name in sorted(self.complete - complete):
                if name in self.protected or sum(other > name for other in complete) < self.keep:
                    self.result.problems.append(f"{name} was deleted, and {sorted(complete)} are left")
            self.complete = complete

    def _existing_backups(self) -> list[Resource]:
        world = self.system.simulator.world
        world.settle()
        return [resource for resource in world.store if resource.alive and resource.kind.name == "Backup"]

    def _surplus(self) -> list[str]:
        """Returns the backups that should be deleted. A backup that expires before the next run does not count."""
        overdue = scheduled_time(self.days[-1] + timedelta(days=1)) + timedelta(hours=2)
        billed = self._existing_backups()
        lasting = sorted(backup.name for backup in billed if backup.name in self.complete and _expiry(backup) > overdue)
        oldest_needed = lasting[-self.keep] if len(lasting) >= self.keep else ""
        needed = {name for name in self.complete if name >= oldest_needed} | self.protected
        return [backup.name for backup in billed if backup.name not in needed]

    async def _check_end(self) -> None:
        problems, all_backups = self.result.problems, await self.system.resources("Backup", include_deleted=True)
        allowed = {f"nightly-{scheduled_time(day):%Y%m%d-%H%M}" for day in self.days}
        counts = Counter(row["name"] for row in all_backups)
        # Each night may have one backup, and other names none.
        problems += [f"{count} copies {name}" for name, count in counts.items() if count > (name in allowed)]
        if surplus := self._surplus():
            problems.append(f"still billed: {surplus}\n{await self.system.describe()}")
        problems += self.replicas.problems()
        self.result.statistics = f"{len(self.days)} nights, {len(all_backups)} copies, keep {self.keep}"
        self.result.digest = sha256(str(self.result.timeline).encode()).hexdigest()[:12]


async def run_seed(seed: int) -> Result:
    async with running_system(seed=seed, kinds=KINDS) as system:
        harness = NightlyScheduleHarness(system, seed)
        try:
            await harness.run()
        finally:
            harness.replicas.stop()
        return harness.result
