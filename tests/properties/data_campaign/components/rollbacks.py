"""Episodes (tasks of the user) with a rollback. It must finish, delete no resource, and keep names and protections."""

from __future__ import annotations

from copy import deepcopy

from tests.properties.data_campaign.components import upgrades
from tests.properties.data_campaign.components.harness import CLOUD_DELETE_SECONDS, ComponentsHarness, Version
from tests.properties.data_campaign.repository import PREFIX, Entry
from tests.properties.driver.result import ViolationError

LASTING_ANNOTATIONS = (f"{PREFIX}deletion-protection", f"{PREFIX}delete-policy")


async def roll_back(harness: ComponentsHarness) -> None:
    """Returns to any earlier revision on request. Then the user undoes that, or commits a correction."""
    name = _with_longest_history(harness)
    if await _request_rollback(harness, name) or harness.sometimes(0.3):
        upgrades.edit(harness, name)
        await harness.commit()
    await harness.annotate_component(name, rollback=None)
    await harness.settle()


async def stay_rolled_back(harness: ComponentsHarness) -> None:
    """Leaves the Component on the earlier revision until it is deleted."""
    await _request_rollback(harness, _with_longest_history(harness))


async def _request_rollback(harness: ComponentsHarness, name: str) -> list[Entry]:
    """Returns the entries that the rollback has created again. The user puts them back into the source."""
    if not _earlier_revisions(harness, name) or harness.sometimes(0.3):
        upgrades.edit(harness, name)
        await harness.settle()
    if not (earlier := _earlier_revisions(harness, name)):
        return []
    revision = harness.rng.choice((max(earlier), *earlier))  # the latest is twice as likely
    target, since = harness.revisions[name, revision], harness.observer.call_count()
    returning = _expect_deleted_objects(harness, name, target)
    async with harness.with_faults():
        await harness.annotate_component(name, rollback=f"{revision}@{next(harness.numbers)}")
    await _await_and_check_rollback(harness, name, target, since)
    for entry in returning:
        harness.git.entries[entry.role] = entry
        placement = harness.git.placement(entry)
        placement.component, placement.keep = name, target.git.placement(entry).keep
    return returning


async def fail_upgrade(harness: ComponentsHarness) -> None:
    """Commits changes together with an object that never becomes ready, which causes an automatic rollback."""
    git, name = harness.git, harness.rng.choice(list(harness.git.specs))
    target, spec, since = harness.versions[name], git.specs[name], harness.observer.call_count()
    upgrades.edit(harness, name)
    git.broken, git.specs[name] = name, spec | {"rollback": {"history": 5, "automatic": True}, "timeout": "10s"}
    await harness.commit()
    await _await_and_check_rollback(harness, name, target, since)
    git.broken, git.specs[name] = None, spec
    await harness.settle()


def _with_longest_history(harness: ComponentsHarness) -> str:
    return max(harness.shuffled(list(harness.git.specs)), key=lambda name: len(_earlier_revisions(harness, name)))


def _earlier_revisions(harness: ComponentsHarness, name: str) -> list[int]:
    """Returns the revisions of the history that have other manifests than the source."""
    listed = (item["revision"] for item in harness.status(name).get("history", ()))
    known = (revision for revision in listed if (name, revision) in harness.revisions)
    return [revision for revision in known if harness.revisions[name, revision] is not harness.versions[name]]


def _expect_deleted_objects(harness: ComponentsHarness, name: str, target: Version) -> list[Entry]:
    """A rollback creates an object again, empty, if a later version has deleted it."""
    present = {(entry.role, entry.cloud_name) for entry in harness.git}
    deleted = [entry for entry in target.git.inside(name) if (entry.role, entry.cloud_name) not in present]
    returning = [deepcopy(entry) for entry in deleted if entry.has_manifest]
    for entry in returning:
        by_hand = target.git.placement(entry).by_hand
        entry.annotations = {key: value for key, value in entry.annotations.items() if PREFIX + key not in by_hand}
        if entry.role in harness.git.entries:
            entry.role = f"returned-{next(harness.numbers)}"
        harness.observer.expect_creation(entry)
    return returning


async def _await_and_check_rollback(harness: ComponentsHarness, name: str, target: Version, since: int) -> None:
    async def find_problem() -> str | None:
        harness.observer.check_no_writes(since, "a rollback", only="DELETE")
        if harness.reason(name) != "RolledBack" or harness.applied_version(name) != target.number:
            return f"the rollback does not finish: {harness.describe_component(name)}"
        return None

    await harness.until(find_problem)
    await harness.wait_and_check(CLOUD_DELETE_SECONDS)
    await harness.until(find_problem)
    for entry in (entry for entry in harness.git.inside(name) if entry.has_manifest):
        if not (live := harness.live(entry)) or "deletionTimestamp" in live["metadata"]:
            raise ViolationError(f"a rollback deleted the object of {entry}")
        annotations = live["metadata"].get("annotations", {})
        for key, value in harness.git.instructions(entry).items():
            if (key in LASTING_ANNOTATIONS or not key.startswith(PREFIX)) and annotations.get(key) != value:
                raise ViolationError(f"a rollback removed {key} from {entry}")
