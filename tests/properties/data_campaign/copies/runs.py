"""Episodes (tasks of the user) in which the BackupSchedules run."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta

from tests.properties.data_campaign.copies.harness import CopiesHarness
from tests.properties.data_campaign.copies.observer import Copy
from tests.properties.data_campaign.copies.repository import Schedule
from tests.properties.data_campaign.repository import PREFIX
from tests.support.checks import condition
from tests.support.types import Object


async def run_nights(harness: CopiesHarness, count: int) -> None:
    """Each schedule must make a copy each night, and delete what it no longer needs."""
    for _ in range(count):
        earlier_count = len(harness.observer.copies)
        async with harness.with_faults():
            await _skip_to_next_run(harness)
        if harness.lost or not harness.git.schedules:
            await harness.wait_and_check(seconds=12.0)
            continue
        for schedule in harness.git.schedules:
            await _await_copy(harness, schedule, earlier_count, lambda copy: copy.is_good)
        await harness.until(harness.find_unsettled)
        await harness.until(lambda: _find_surplus(harness))
        await harness.until(harness.find_unsettled)


async def repeat_request(harness: CopiesHarness) -> None:
    """Each new value of `run-at` makes a copy, also one that was used before."""
    schedule, number = harness.rng.choice(harness.git.schedules), next(harness.numbers)
    for value in (f"before-upgrade-{number}", f"manual-{number}", f"before-upgrade-{number}"):
        earlier_count = len(harness.observer.copies)
        async with harness.with_faults():
            await harness.cluster.annotate(harness.git.schedule_manifest(schedule), {"run-at": value})
        await _await_copy(harness, schedule, earlier_count, lambda copy: copy.is_good)
        await harness.settle()


async def fail_run(harness: CopiesHarness) -> None:
    """The cloud fails to make the copies of one or two nights. The condition LastRunFailed must report that."""
    await harness.cluster.system.set_quirks(createFails=harness.git.kind)  # new copies end in the state Failed
    for _ in range(harness.rng.choice((1, 2))):
        earlier_count = len(harness.observer.copies)
        await _skip_to_next_run(harness)
        for schedule in harness.git.schedules:
            await _await_copy(harness, schedule, earlier_count, lambda copy: copy.resource.state == "Failed")

        async def find_problem() -> str | None:
            for schedule in harness.git.schedules:
                if condition(harness.live_schedule(schedule.name), "LastRunFailed").get("status") != "True":
                    return f"wrong status: {schedule.name} does not report its failed run"
            return await harness.find_unsettled()

        await harness.until(find_problem)
    await harness.cluster.system.set_quirks(createFails=None)


async def _skip_to_next_run(harness: CopiesHarness) -> None:
    """Timers do not notice the new date, so an edit of each schedule starts the pass that its timer would start."""
    now, system = harness.clock.now(), harness.cluster.system
    due = now.replace(hour=2, minute=30, second=0, microsecond=0)
    due += timedelta(days=due <= now)  # tomorrow, if today's time has passed
    harness.log(f"the night of {due:%d %B}")
    harness.clock.skipped += due - now
    system.clock.skipped = harness.clock.skipped
    patch = {"metadata": {"annotations": {"example.com/night": f"{due:%F}"}}}
    for item in harness.live_schedules():
        await harness.cluster.patch(harness.cluster.url(item), patch, may_be_missing=True)


async def _await_copy(
    harness: CopiesHarness, schedule: Schedule, earlier_count: int, is_wanted: Callable[[Copy], bool]
) -> None:
    async def find_problem() -> str | None:
        new = (copy for copy in harness.observer.copies[earlier_count:] if copy.schedule is schedule)
        return None if any(map(is_wanted, new)) else f"no copy: {schedule.name} has not run"

    await harness.until(find_problem)


async def _find_surplus(harness: CopiesHarness) -> str | None:
    """A recovered copy may have had a protection, so the schedule may keep it if it says so."""
    objects, allowed = await harness.copy_objects(), sum(schedule.keep for schedule in harness.git.schedules)

    def counts(item: Object) -> bool:
        is_recovered = f"{PREFIX}resource-id" in item["metadata"]["annotations"]
        return not (is_recovered and item["metadata"]["name"] in harness.messages())

    managed = (copy for copy in harness.copies_of_source() if copy.resource.id in objects and not copy.is_protected)
    billed = [str(copy) for copy in managed if counts(objects[copy.resource.id])]
    return f"still billed: {billed}, although the schedules keep {allowed}" if len(billed) > allowed else None
