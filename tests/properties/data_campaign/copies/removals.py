"""Episodes (tasks of the user) that delete objects. Only `delete_copy` and `delete_everything` may destroy a copy."""

from __future__ import annotations

import os
from contextlib import redirect_stdout
from io import StringIO
from tempfile import TemporaryDirectory
from unittest.mock import patch

from tests.properties.data_campaign import restores
from tests.properties.data_campaign.copies import losses, runs
from tests.properties.data_campaign.copies.harness import CopiesHarness
from tests.properties.data_campaign.harness import COMMIT_SECONDS
from tests.properties.data_campaign.repository import Change, Entry
from tests.properties.data_campaign.situations import ORPHAN, PROTECT
from tests.properties.driver.result import ViolationError
from tests.support.cloud_commands import run_command


async def protect_source(harness: CopiesHarness) -> None:
    """The schedules must still delete old copies of a protected source."""
    await harness.annotate(_source_or_server(harness), PROTECT)
    await runs.run_nights(harness, count=2)


async def delete_source(harness: CopiesHarness) -> None:
    """Prunes the source, often with its schedules. The deletion must wait, so the user can revert and undelete."""
    git, entry = harness.git, _source_or_server(harness)
    if harness.sometimes(0.3):
        await harness.annotate(entry, PROTECT)
    schedules = list(map(git.schedule_manifest, git.schedules)) if harness.sometimes(0.5) else []
    pruned = [*map(git.manifest, git.subtree(entry)), *schedules]
    async with harness.with_faults():
        await harness.send(harness.shuffled([Change(item, after=None) for item in pruned]), COMMIT_SECONDS)
    await harness.wait_and_check()
    await _undelete(harness, entry)
    await harness.send([Change(before=None, after=item) for item in schedules])


async def delete_schedule(harness: CopiesHarness) -> None:
    """Removes the schedules, and reverts that after up to one night."""
    git, before = harness.git, harness.git.manifests()
    schedules, git.schedules = git.schedules, []
    await harness.send(git.changes_since(before))
    await harness.wait_and_check(seconds=12.0)
    await runs.run_nights(harness, harness.rng.choice((0, 1)))
    before, git.schedules = git.manifests(), schedules
    await harness.send(git.changes_since(before))


async def delete_copy(harness: CopiesHarness) -> None:
    """Deletes one copy by its name. Its schedule must not bring the object back."""
    objects = await harness.copy_objects()
    candidates = [copy for copy in harness.copies_of_source() if copy.resource.id in objects]
    if not candidates:
        return
    copy = harness.rng.choice(candidates)
    harness.observer.release_copies([copy])
    if _is_protected(harness):
        await harness.cluster.annotate(objects[copy.resource.id], {"deletion-protection": "false"})
    async with harness.with_faults():
        await harness.cluster.send(Change(objects[copy.resource.id], after=None))

    await harness.until(lambda: f"not deleted: {copy}" if copy.resource.alive else None)


async def delete_namespace(harness: CopiesHarness) -> None:
    """Deletes the Namespace of a guarded source. The user orphans what waits, and restores the objects from Git."""
    git, cluster = harness.git, harness.cluster
    guard = harness.rng.choice((PROTECT, PROTECT, ORPHAN))
    entry = harness.rng.choice((git.source, _source_or_server(harness), git.entries["project"], None))
    await (cluster.annotate(git.manifest(entry), guard) if entry else cluster.annotate_namespace(git.namespace, guard))
    async with harness.with_faults():
        await cluster.delete_namespace(git.namespace)
    await orphan_what_waits(harness, git.namespace)
    await harness.create_namespace()
    await restores.create_objects(harness, restores.Backup(git, objects=[], connection_secrets=[]), "Git")
    await losses.finish_restore(harness)


async def orphan_what_waits(harness: CopiesHarness, namespace: str) -> None:
    """Ends the deletion of a Namespace in the way that keeps the resources."""
    cluster = harness.cluster
    await harness.wait_and_check()
    for item in await cluster.system.objects():
        if item["metadata"]["namespace"] == namespace:
            await cluster.annotate(item, ORPHAN)

    async def find_problem() -> str | None:
        found = await cluster.system.kube.get(f"/api/v1/namespaces/{namespace}")
        return f"not gone: the Namespace, with {sorted(await cluster.objects())}" if found.is_success else None

    await harness.until(find_problem)


async def delete_adopted_project(harness: CopiesHarness) -> None:
    """After a restore with the policy `always`, only the new copies would be deleted with the Project's object."""
    git = harness.git
    only_git = restores.Backup(git, objects=[], connection_secrets=[])
    await restores.replace_cluster(harness, only_git, "Git", policy="always")
    for entry in git:
        entry.adopted = True
    await harness.settle()
    await restores.forbid_adoption(harness)
    await runs.run_nights(harness, count=1)
    await harness.cluster.send(Change(git.manifest(git.entries["project"]), after=None))
    await harness.wait_and_check()
    await _undelete(harness, git.entries["project"])


async def delete_everything(harness: CopiesHarness) -> None:
    """Deletes an unprotected Project, or its Namespace. That deletes the copies too."""
    git, observer, objects = harness.git, harness.observer, await harness.copy_objects()
    copies = [copy for copy in observer.copies if copy.exists]
    # The cloud cannot delete the snapshot of a lost volume, and a copy without an object blocks the Project.
    is_stuck = git.kind == "Snapshot" and not all(copy.source.alive for copy in copies)
    has_adopted = git.source.adopted or any(item["status"].get("origin") == "Adopted" for item in objects.values())
    is_kept = has_adopted or _is_protected(harness)
    if is_stuck or is_kept or any(copy.resource.id not in objects for copy in copies):
        return
    observer.release_copies(copies)
    for entry in git:
        observer.allow_deletion(entry)
    async with harness.with_faults():
        if harness.sometimes(0.5):
            await harness.cluster.delete_namespace(git.namespace)
        else:
            await harness.cluster.send(Change(git.manifest(git.entries["project"]), after=None))

    async def find_problem() -> str | None:
        billed = [*(copy for copy in observer.copies if copy.resource.alive), *filter(observer.exists, git)]
        return f"not deleted in the end: {list(map(str, billed))}" if billed else None

    await harness.until(find_problem)


async def _undelete(harness: CopiesHarness, entry: Entry) -> None:
    harness.log(f"undelete {entry}")
    line, output = f"undelete {entry.kind.lower()}/{entry.name} -n {harness.git.namespace}", StringIO()
    with TemporaryDirectory() as journals, patch.dict(os.environ, XDG_STATE_HOME=journals), redirect_stdout(output):
        if await run_command(harness.cluster.system, line):
            raise ViolationError(f"not undeleted: {entry}: {output.getvalue()}")


def _source_or_server(harness: CopiesHarness) -> Entry:
    return harness.rng.choice((harness.git.source, harness.git.entries.get("server", harness.git.source)))


def _is_protected(harness: CopiesHarness) -> bool:
    return any(harness.git.policy(entry, "deletion-protection") for entry in harness.git)
