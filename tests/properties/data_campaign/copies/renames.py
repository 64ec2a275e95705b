"""Episodes (tasks of the user) that rename a schedule or its source, the volume or database that it copies."""

from __future__ import annotations

from tests.properties.data_campaign import renames
from tests.properties.data_campaign.copies import removals, runs
from tests.properties.data_campaign.copies.harness import CopiesHarness
from tests.properties.data_campaign.copies.repository import Schedule
from tests.properties.data_campaign.harness import COMMIT_SECONDS
from tests.properties.data_campaign.repository import Change
from tests.support.checks import condition
from tests.support.types import Object


async def rename_source(harness: CopiesHarness) -> None:
    """Runs renames of the plain campaign, which mostly choose the objects that hold data."""
    for _ in range(harness.rng.choice((1, 1, 2))):
        await harness.rng.choice((renames.move, renames.move, renames.move_and_back))(harness)
    await renames.prune_old_objects(harness)


async def move_namespace(harness: CopiesHarness) -> None:
    """Moves the manifests to another Namespace, and deletes the old one with the objects of the copies."""
    for schedule in harness.git.schedules:
        schedule.moved_from = None
    old_namespace = harness.git.namespace
    await renames.move_namespace(harness, namespace_deletion_share=1.0)
    await removals.orphan_what_waits(harness, old_namespace)
    await harness.settle()
    await _recover_copies(harness)


async def rename_schedule(harness: CopiesHarness) -> None:
    await _rename(harness, harness.git.schedules[0], _unused_name(harness))


async def rename_schedule_again(harness: CopiesHarness) -> None:
    """Renames a schedule, and then gives it a third name or its first one."""
    schedule = harness.git.schedules[0]
    first = schedule.name
    await _rename(harness, schedule, _unused_name(harness))
    await runs.run_nights(harness, harness.rng.choice((0, 1)))
    await _rename(harness, schedule, harness.rng.choice((first, _unused_name(harness))))


async def reuse_name(harness: CopiesHarness) -> None:
    """Creates a schedule that keeps more copies, under the name that another one still has in `moved-from`."""
    git, schedule = harness.git, harness.git.schedules[0]
    if len(git.schedules) > 1:
        return
    name = schedule.name
    await _rename(harness, schedule, _unused_name(harness))
    before = git.manifests()
    git.schedules.append(Schedule(name, schedule.keep + 2))
    await harness.send(git.changes_since(before))
    await harness.settle()
    await runs.run_nights(harness, count=2)


async def _rename(harness: CopiesHarness, schedule: Schedule, name: str) -> None:
    """Sometimes the old schedule stays for a night. It must not run."""
    git = harness.git
    old = git.schedule_manifest(schedule)
    schedule.name, schedule.moved_from = name, schedule.name
    create, prune = Change(before=None, after=git.schedule_manifest(schedule)), Change(old, after=None)
    prunes_late = harness.sometimes(0.3)
    async with harness.with_faults():
        changes = [create] if prunes_late else harness.shuffled([create, prune])
        await harness.send(changes, harness.rng.choice((0.0, COMMIT_SECONDS)))

    async def find_problem() -> str | None:
        reason = condition(harness.live_schedule(old["metadata"]["name"]), "Ready").get("reason")
        return None if reason == "Moved" else f"wrong status: the old schedule shows {reason}"

    if prunes_late:
        await harness.until(find_problem)
        await runs.run_nights(harness, count=1)
        await harness.send([prune])
    await harness.settle()


async def _recover_copies(harness: CopiesHarness) -> None:
    """Sets the policy `restore` on each schedule that advises it, until the advice has disappeared."""

    def advising() -> list[Object]:
        return [item for item in harness.live_schedules() if "adoption-policy=restore" in str(item.get("status"))]

    schedules = advising()
    for item in schedules:
        await harness.cluster.annotate(item, {"adoption-policy": "restore"})
    problem = "forgotten: the policy restore does not recover the copies"
    await harness.until(lambda: problem if advising() else harness.find_unsettled())
    for item in schedules:
        await harness.cluster.annotate(item, {"adoption-policy": None})


def _unused_name(harness: CopiesHarness) -> str:
    return f"daily-v{next(harness.numbers)}"
