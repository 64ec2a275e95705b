"""A BackupSchedule with its volume, and the days that pass for it."""

from __future__ import annotations

import asyncio
from datetime import datetime

from tests.support import kinds
from tests.support.checks import whole_message
from tests.support.manifests import cloud_object, name_of
from tests.support.system import System
from tests.support.types import Object

SCHEDULE = "BackupSchedule"
KINDS = ("VolumeRestore", "Snapshot")
"""The kinds to start. A kind of the group `operations` brings BackupSchedule with it."""
RESYNC_SECONDS = 330
"""Seconds after which every object has had a pass. Metacontroller's resync period is 300 seconds."""


def schedule(name: str = "nightly", kind: str = "Backup", copy: Object | None = None, **spec) -> Object:
    """Returns a BackupSchedule that makes copies of this `kind`. `copy` has more fields for their spec."""
    source = "databaseReference" if kind == "DBaaSBackup" else "volumeReference"
    template = {"kind": kind, "spec": {source: {"name": "shop"}} | (copy or {})}
    return cloud_object(SCHEDULE, name, {"schedule": "30 2 * * *", "keep": 2, "template": template} | spec)


async def create_schedule(system: System, item: Object | None = None) -> None:
    """Creates the source, and then the schedule."""
    item = item or schedule()
    await system.apply_until_active(*kinds.prerequisites(item["spec"]["template"]["kind"]), within=600)
    await system.apply(item)
    await asyncio.sleep(2)  # for the schedule's first pass


def set_clock(system: System, time: datetime | str) -> None:
    """Sets the date. Timers do not notice that, so the hours between two runs cost nothing."""
    system.clock.skipped += (datetime.fromisoformat(time) if isinstance(time, str) else time) - system.clock.now()


async def run_on_july_days(system: System, *days: int) -> None:
    """Lets the runs at 02:30 UTC of these days of July 2026 happen."""
    for day in days:
        set_clock(system, f"2026-07-{day:02}T02:24:00Z")  # early enough for a resync to set the timer
        await asyncio.sleep(2 * RESYNC_SECONDS)


async def copy_names(system: System, kind: str = "Backup") -> list[str]:
    return sorted(map(name_of, await system.list(kind)))


def copy_name(day: int) -> str:
    """Returns the name of the copy that the schedule `nightly` makes on this day of July 2026."""
    return copy_names_of_days(day)[0]


def copy_names_of_days(*days: int, stem: str = "nightly") -> list[str]:
    """Returns the names of the copies that the runs of these days of July 2026 make."""
    return [f"{stem}-202607{day:02}-0230" for day in days]


async def reason_and_message(system: System, name: str = "nightly") -> tuple[str, str]:
    """Returns the reason of the condition Ready, and the message of the status."""
    status = await system.status(SCHEDULE, name)
    return next(item["reason"] for item in status["conditions"] if item["type"] == "Ready"), whole_message(status)
