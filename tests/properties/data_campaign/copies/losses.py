"""Episodes (tasks of the user) in which the cluster is lost, or the source: the volume or database that is copied."""

from __future__ import annotations

import re
from copy import deepcopy

from tests.properties.data_campaign import console, renames, restores
from tests.properties.data_campaign.copies import recovery, runs
from tests.properties.data_campaign.copies.harness import CopiesHarness
from tests.support.checks import condition

RESTORE_ORIGINS = ("Git", "Git", "saved objects", "saved objects with status")


async def lose_source(harness: CopiesHarness) -> None:
    """Loses the volume, the database or its server. It stays lost until the next episode that needs it."""
    await _delete_source(harness)
    for entry in harness.lost:
        await harness.cluster.annotate(harness.git.manifest(entry), {"reconcile-at": f"lost-{next(harness.numbers)}"})

    async def find_problem() -> str | None:
        live = await harness.cluster.system.get(harness.git.source.kind, harness.git.source.name, harness.git.namespace)
        return None if condition(live, "Ready").get("status") == "False" else "wrong status: the lost source is Ready"

    await harness.until(find_problem)
    if harness.sometimes(0.6):
        await recreate_source(harness)


async def recreate_source(harness: CopiesHarness) -> None:
    """Creates what was lost again, empty, as the message of `ExternallyDeleted` advises."""
    if not (lost := harness.lost):
        return
    for entry in lost:
        harness.observer.expect_creation(entry)
    await restores.forbid_adoption(harness)
    for entry in lost:
        await harness.cluster.annotate(harness.git.manifest(entry), {"on-external-delete": "recreate"})
    harness.lost = []
    await harness.until(harness.find_difference)
    for entry in lost:
        await harness.cluster.annotate(harness.git.manifest(entry), {"on-external-delete": None})
    await harness.settle()


async def reload_database(harness: CopiesHarness) -> None:
    """A person drops the database and creates it again, as when loading a dump. A run starts before the next read."""
    git, cluster = harness.git, harness.cluster
    parts = [entry for entry in git.subtree(git.source) if entry is not git.source]  # its grants
    await harness.wait_and_check(seconds=70.0)  # until the cloud can no longer be late in showing the database
    for entry in parts:
        harness.observer.allow_deletion(entry)
    await console.replace_by_namesake(harness, git.source)
    for schedule in git.schedules:
        await cluster.annotate(git.schedule_manifest(schedule), {"run-at": "after-reload"})
    await harness.wait_and_check(seconds=20.0)
    await cluster.annotate(git.manifest(git.source), {"reconcile-at": "after-reload"})

    async def advised_ids() -> list[str]:
        status = await cluster.system.status(git.source.kind, git.source.name, git.namespace)
        return re.findall("resource-id=([^']+)", status.get("message", ""))

    async def find_problem() -> str | None:
        return None if await advised_ids() else "wrong status: the database does not say how to adopt its namesake"

    await harness.until(find_problem)
    [new_id] = await advised_ids()
    await cluster.annotate(git.manifest(git.source), {"resource-id": new_id})
    git.source.adopted, harness.lost = True, parts
    await harness.until_ready(git.manifest(git.source))
    await recreate_source(harness)


async def lose_cluster(harness: CopiesHarness, with_source: bool = False) -> None:
    """Restores the cluster from Git alone, or from saved objects that may be some nights old."""
    source = harness.rng.choice(RESTORE_ORIGINS)
    saved = deepcopy([*await harness.cluster.system.objects(), *harness.live_schedules()])
    if source != "Git":
        await runs.run_nights(harness, harness.rng.choice((0, 1, 2)))
    if with_source:
        await _delete_source(harness)
    await restores.replace_cluster(harness, restores.Backup(harness.git, saved, connection_secrets=[]), source)
    await finish_restore(harness)


async def lose_protection(harness: CopiesHarness) -> None:
    """Protects a copy after the objects were saved, and loses the cluster when the copy has outlived its retention."""
    await runs.run_nights(harness, count=1)
    await harness.wait_and_check(seconds=12.0)  # until retention has deleted the surplus copy
    saved = deepcopy([*await harness.cluster.system.objects(), *harness.live_schedules()])
    copy = harness.copies_of_source()[-1]
    await harness.cluster.annotate((await harness.copy_objects())[copy.resource.id], {"deletion-protection": "true"})
    copy.is_protected = True
    await runs.run_nights(harness, copy.schedule.keep)
    backup = restores.Backup(harness.git, saved, connection_secrets=[])
    await restores.replace_cluster(harness, backup, harness.rng.choice(RESTORE_ORIGINS))
    await finish_restore(harness)


async def lose_everything(harness: CopiesHarness) -> None:
    await lose_cluster(harness, with_source=True)


async def finish_restore(harness: CopiesHarness) -> None:
    """While the source is lost, the policy `restore` stays, because the operator would create an empty one."""
    await harness.settle()
    await recovery.import_copies_of_lost_sources(harness)
    if any("moved-from" in entry.annotations for entry in harness.lost):  # as their message advises
        await renames.remove_annotations(harness)
    if harness.lost:
        await recovery.use_last_good_copies(harness)
    else:
        await restores.forbid_adoption(harness)


async def _delete_source(harness: CopiesHarness) -> None:
    git = harness.git
    entry = git.entries["server"] if "server" in git.entries and harness.sometimes(0.5) else git.source
    harness.lost = git.subtree(entry)
    for part in harness.lost:
        harness.observer.allow_deletion(part)
    await console.delete(harness, entry)
