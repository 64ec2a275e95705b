"""A last episode in which the user deletes objects of an adopted stack. A rule or grant asks if its owners remain."""

from __future__ import annotations

from contextlib import redirect_stdout
from io import StringIO

from tests.properties.data_campaign import restores, situations
from tests.properties.data_campaign.harness import DataHarness
from tests.properties.data_campaign.repository import Change, Entry, identity
from tests.support.checks import condition
from tests.support.cloud_commands import run_command

STACKS = ("https", "https+egress", "grant")
PERMISSION_KINDS = ("SecurityRule", "DBaaSGrant")


async def remove_adopted_access(harness: DataHarness) -> None:
    git = harness.git
    await _adopt_everything(harness)
    permissions = [entry for entry in git if entry.kind in PERMISSION_KINDS]
    subject = harness.rng.choice(permissions)
    owner = harness.rng.choice(git.owners(subject))
    deleted = harness.rng.choice(([subject], [subject], permissions, [subject, owner], git.managed(), None))
    if harness.sometimes(0.15):
        await harness.annotate(subject, situations.ORPHAN)
    async with harness.cluster.with_faults(harness.rng.choice((10.0, 40.0))):
        if deleted is None:
            await harness.cluster.delete_namespace(git.namespace)
        else:
            changes = harness.shuffled([Change(git.manifest(entry), after=None) for entry in deleted])
            await harness.send(changes, harness.rng.choice((0.0, 60.0)))
    await harness.wait_and_check()
    deleted = deleted or git.managed()
    for entry in permissions:
        has_deleted_owner = any(other in deleted for other in git.owners(entry))
        if entry in deleted and not (has_deleted_owner or git.policy(entry, "delete-policy")):
            await _answer(harness, entry)
        if entry in deleted or has_deleted_owner:
            await _until_reason(harness, entry, None)
    await harness.wait_and_check()


async def _adopt_everything(harness: DataHarness) -> None:
    only_git = restores.Backup(harness.git, objects=[], connection_secrets=[])
    await restores.replace_cluster(harness, only_git, "Git", policy="always")

    async def find_problem() -> str | None:
        objects = (await harness.cluster.objects()).values()
        is_adopted = all(live.get("status", {}).get("origin") == "Adopted" for live in objects)
        return None if is_adopted else "not adopted"

    await harness.until(find_problem)


async def _answer(harness: DataHarness, entry: Entry) -> None:
    await _until_reason(harness, entry, "ConfirmationRequired")
    answer = harness.rng.choice(("--yes", "--keep"))
    harness.log(f"the user answers {answer} for {entry}")
    if answer == "--yes":
        harness.observer.allow_deletion(entry)
    with redirect_stdout(StringIO()):
        line = f"confirm {entry.kind.lower()}/{entry.name} -n {harness.git.namespace} {answer}"
        await run_command(harness.cluster.system, line)
    if answer == "--yes":
        await harness.until(lambda: f"not deleted: {entry}" if harness.observer.exists(entry) else None)


async def _until_reason(harness: DataHarness, entry: Entry, expected: str | None) -> None:
    """None expects that the object is gone."""

    async def find_problem() -> str | None:
        live = (await harness.cluster.objects()).get(identity(harness.git.manifest(entry)), {})
        reason = condition(live, "Ready").get("reason")
        return None if reason == expected else f"wrong status: {entry} shows {reason} instead of {expected}"

    await harness.until(find_problem)
