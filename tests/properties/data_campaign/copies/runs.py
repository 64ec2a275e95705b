"""Episodes in which the schedules run."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta

from tests.properties.data_campaign.cluster import MERGE
from tests.properties.data_campaign.copies.observer import Copy
from tests.properties.data_campaign.copies.repository import Series
from tests.properties.data_campaign.copies.scene import CopyScene
from tests.properties.data_campaign.repository import PREFIX
from tests.support.checks import condition
from tests.support.types import Object


async def nights(scene: CopyScene, count: int) -> None:
    """Each schedule must make a copy each night, and delete what it no longer needs."""
    for _ in range(count):
        made = len(scene.observer.copies)
        async with scene.disturbed():
            await _skip_to_next_run(scene)
        if scene.lost or not scene.git.schedules:
            await scene.linger(12.0)
            continue
        for series in scene.git.schedules:
            await _await_copy(scene, series, made, lambda copy: copy.is_good)
        await scene.until(scene.unsettled)
        await scene.until(lambda: _surplus(scene))
        await scene.until(scene.unsettled)


async def repeat_request(scene: CopyScene) -> None:
    """Each new value of `run-at` makes a copy, also one that was used before."""
    series, number = scene.chance.choice(scene.git.schedules), next(scene.numbers)
    for value in (f"before-upgrade-{number}", f"manual-{number}", f"before-upgrade-{number}"):
        made = len(scene.observer.copies)
        async with scene.disturbed():
            await scene.cluster.annotate(scene.git.schedule(series), {"run-at": value})
        await _await_copy(scene, series, made, lambda copy: copy.is_good)
        await scene.settle()


async def fail_run(scene: CopyScene) -> None:
    """The cloud fails to make the copies of one or two nights. That is a condition of its own."""
    await scene.cluster.system.set_quirks(createFails=scene.git.kind)
    for _ in range(scene.chance.choice((1, 2))):
        made = len(scene.observer.copies)
        await _skip_to_next_run(scene)
        for series in scene.git.schedules:
            await _await_copy(scene, series, made, lambda copy: copy.resource.state == "Failed")

        async def missing() -> str | None:
            for series in scene.git.schedules:
                if condition(scene.live_schedule(series.name), "LastRunFailed").get("status") != "True":
                    return f"not true: {series.name} does not report its failed run"
            return await scene.unsettled()

        await scene.until(missing)
    await scene.cluster.system.set_quirks(createFails=None)


async def _skip_to_next_run(scene: CopyScene) -> None:
    """Timers do not notice the new date, so an edit of each schedule starts the pass that its timer would start."""
    now, system = scene.clock.now(), scene.cluster.system
    due = now.replace(hour=2, minute=30, second=0, microsecond=0)
    due += timedelta(days=due <= now)
    scene.note(f"the night of {due:%d %B}")
    scene.clock.skipped += due - now
    system.clock.skipped = scene.clock.skipped
    patch = {"metadata": {"annotations": {"example.com/night": f"{due:%F}"}}}
    for item in scene.live_schedules():
        await system.kube.patch(scene.cluster.url(item), json=patch, headers=MERGE)


async def _await_copy(scene: CopyScene, series: Series, made: int, is_wanted: Callable[[Copy], bool]) -> None:
    async def missing() -> str | None:
        new = (copy for copy in scene.observer.copies[made:] if copy.series is series)
        return None if any(map(is_wanted, new)) else f"no copy: {series.name} has not run"

    await scene.until(missing)


async def _surplus(scene: CopyScene) -> str | None:
    """A recovered copy may have had a protection, so the schedule may keep it if it says so."""
    objects, allowed = await scene.copy_objects(), sum(series.keep for series in scene.git.schedules)

    def counts(item: Object) -> bool:
        is_recovered = f"{PREFIX}resource-id" in item["metadata"]["annotations"]
        return not (is_recovered and item["metadata"]["name"] in scene.messages())

    managed = (copy for copy in scene.copies_of_source() if copy.resource.id in objects)
    billed = [str(copy) for copy in managed if counts(objects[copy.resource.id])]
    return f"still billed: {billed}, although the schedules keep {allowed}" if len(billed) > allowed else None
