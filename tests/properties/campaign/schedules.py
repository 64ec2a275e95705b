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
from tests.properties.campaign.replicas import Replicas
from tests.properties.campaign.result import Result
from tests.support.faults import FaultyKubernetes, drop_connection, lose_response, pass_through
from tests.support.schedules import KINDS, RESYNC, SCHEDULE, create_schedule, schedule, skip_to
from tests.support.system import CLOUD, System, running_system

ROME = ZoneInfo("Europe/Rome")
CHANGES = (date(2026, 10, 25), date(2027, 3, 28))
FAULTS = ("kill", "operator_down", "kube_down", "lost_replies", "cloud_down", "refused", "failed", "reapplied")
LONG_SEEDS = 50
"""Every seed that is a multiple of this has 60 nights. The others have 8."""
CALM_NIGHTS = 2
LEAD = 5
"""Seconds before its time at which a night begins."""


def scheduled_time(day: date) -> datetime:
    """Returns 02:30 in Rome: the first one if there are two, and 03:00 if there is none."""
    hour, minute = (3, 0) if day == CHANGES[1] else (2, 30)
    return datetime(day.year, day.month, day.day, hour, minute, tzinfo=ROME).astimezone(UTC)


def _expiry(backup: Resource) -> datetime:
    return backup.created + timedelta(days=backup.properties["retentionDays"])


class Trial:
    def __init__(self, system: System, seed: int) -> None:
        self.system, self.chance, self.result = system, seeded_random(seed), Result(seed, "schedule")
        count = 8 if seed % LONG_SEEDS else 60
        first = self.chance.choice(CHANGES) - timedelta(days=self.chance.randrange(1, count))
        self.days = [first + timedelta(days=number) for number in range(count + CALM_NIGHTS)]
        self.keep = self.chance.choice((1, 2, 3) if count < 60 else (3, 7))
        copy = self.chance.choice(({}, {"retentionDays": self.keep + 2}))
        self.manifest = schedule(keep=self.keep, timeZone="Europe/Rome", copy=copy)
        self.kube, self.replicas = FaultyKubernetes(system), Replicas(system, self.chance)
        self.good: set[str] = set()
        self.protected: set[str] = set()

    async def run(self) -> None:
        skip_to(self.system, scheduled_time(self.days[0]) - timedelta(hours=9))
        await create_schedule(self.system, self.manifest)
        self.replicas.add()
        faults: list[str] = []
        for day in self.days:
            if day in self.days[-CALM_NIGHTS:] or self.chance.random() < 0.6:  # otherwise the faults continue
                faults = self.chance.sample(FAULTS, self.chance.choice((0, 1, 1, 2)) * (day < self.days[-CALM_NIGHTS]))
            await self._night(day, faults)
        await self._watch(3 * RESYNC, until=lambda: not self._surplus())
        await self._check_end()

    async def _night(self, day: date, faults: list[str]) -> None:
        system, due = self.system, scheduled_time(day)
        await self._set_faults(faults)
        await self._skip_to(due - timedelta(seconds=LEAD))
        await self._expire()
        await asyncio.sleep(LEAD + self.chance.choice((-0.1, 0.01, 0.02, 0.05, 0.3, 1, 6)))
        if "kill" in faults and "operator_down" not in faults:
            self.replicas.kill(at_once=self.chance.random() < 0.5)
            await asyncio.sleep(self.chance.uniform(0, 20))
            self.replicas.ensure()
            self.replicas.add()
        if "reapplied" in faults:
            await system.delete(SCHEDULE, "nightly")
            await system.apply(self.manifest)
        await self._watch(self.chance.choice((20, 20, 20, 150)) if faults else 20)
        if not faults:
            name = f"nightly-{due:%Y%m%d-%H%M}"
            await self._watch(3 * RESYNC, until=lambda: name in self.good)  # the backoff of earlier faults
            if name not in self.good:
                self.result.problems.append(f"no copy for {due}\n{await system.describe()}")
        if day == CHANGES[0]:  # the same local time comes again
            await self._skip_to(due + timedelta(hours=1))
            await self._watch(20)
        if self.good and self.chance.random() < 0.05:
            self.protected.add(name := max(self.good))
            await system.annotate("Backup", name, deletion_protection="true")
        self.result.story.append(f"{day} {' '.join(faults) or 'calm'}: {' '.join(sorted(self.good))}")

    async def _skip_to(self, time: datetime) -> None:
        """Timers do not notice the new date, so an edit starts a pass, which sets the schedule's timer again."""
        skip_to(self.system, time)
        await self.system.patch(SCHEDULE, "nightly", {"metadata": {"annotations": {"example.com/night": str(time)}}})

    async def _set_faults(self, faults: list[str]) -> None:
        system = self.system

        async def lose_replies(app, scope, receive, send):
            loses = scope["method"] != "GET" and self.chance.random() < 0.4
            await (lose_response if loses else pass_through)(app, scope, receive, send)

        self.kube.fault = (
            drop_connection if "kube_down" in faults else lose_replies if "lost_replies" in faults else None
        )
        self.replicas.kill(at_once=True) if "operator_down" in faults else self.replicas.ensure()
        system.net.hosts[CLOUD] = system.simulator.app
        if "cloud_down" in faults:
            system.net.cut(CLOUD)
        await system.admin("DELETE", "faults")
        if "refused" in faults:
            status = self.chance.choice((400, 403, 500))
            await system.inject_faults({"match": {"method": "POST", "path": "/backups$"}, "then": {"status": status}})
        await system.set_quirks(copyFails="failed" in faults)

    async def _expire(self) -> None:
        """Deletes the backups whose retention has ended, as the cloud does."""
        for backup in self._billed():
            if _expiry(backup) <= self.system.clock.now():
                await self.system.admin("DELETE", f"resources/{backup.id}")
                self.good.discard(backup.name)
                self.protected.discard(backup.name)

    async def _watch(self, seconds: float, until: Callable[[], bool] = lambda: False) -> None:
        """Checks that the operator deletes a good copy only if enough newer ones exist."""
        for _ in range(int(seconds // 10)):
            if until():
                return
            await asyncio.sleep(10)
            good = {backup.name for backup in self._billed() if backup.state == "Active"}
            for name in sorted(self.good - good):
                if name in self.protected or sum(other > name for other in good) < self.keep:
                    self.result.problems.append(f"{name} was deleted, and {sorted(good)} are left")
            self.good = good

    def _billed(self) -> list[Resource]:
        world = self.system.simulator.world
        world.settle()
        return [resource for resource in world.store if resource.alive and resource.kind.name == "Backup"]

    def _surplus(self) -> list[str]:
        """A copy that expires before the next run is overdue does not count towards `keep`."""
        overdue = scheduled_time(self.days[-1] + timedelta(days=1)) + timedelta(hours=2)
        billed = self._billed()
        lasting = sorted(backup.name for backup in billed if backup.name in self.good and _expiry(backup) > overdue)
        oldest_needed = lasting[-self.keep] if len(lasting) >= self.keep else ""
        needed = {name for name in self.good if name >= oldest_needed} | self.protected
        return [backup.name for backup in billed if backup.name not in needed]

    async def _check_end(self) -> None:
        problems, ever = self.result.problems, await self.system.resources("Backup", everything=True)
        allowed = {f"nightly-{scheduled_time(day):%Y%m%d-%H%M}" for day in self.days}
        counts = Counter(row["name"] for row in ever)
        problems += [f"{count} copies {name}" for name, count in counts.items() if count > (name in allowed)]
        if surplus := self._surplus():
            problems.append(f"still billed: {surplus}\n{await self.system.describe()}")
        if self.replicas.answers[500] or self.replicas.hot:
            problems.append(f"responses: {self.replicas.answers}, seconds with endless calls: {self.replicas.hot}")
        self.result.figures = f"{len(self.days)} nights, {len(ever)} copies, keep {self.keep}"
        self.result.digest = sha256(str(self.result.story).encode()).hexdigest()[:12]


async def trial(seed: int) -> Result:
    async with running_system(seed=seed, kinds=KINDS) as system:
        running = Trial(system, seed)
        try:
            await running.run()
        finally:
            running.replicas.end()
        return running.result
