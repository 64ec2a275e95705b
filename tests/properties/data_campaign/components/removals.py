"""Episodes (tasks of the user) that remove manifests or delete Components, and then deal with what has stopped."""

from __future__ import annotations

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from tempfile import TemporaryDirectory
from unittest.mock import patch

from tests.properties.data_campaign import console
from tests.properties.data_campaign.components import upgrades
from tests.properties.data_campaign.components.expectations import BLOCKING_GUARDS, ComponentRemoval, obstacles_of
from tests.properties.data_campaign.components.harness import CLOUD_DELETE_SECONDS, ComponentsHarness
from tests.properties.data_campaign.harness import BEYOND_DELETION_DELAY
from tests.properties.data_campaign.repository import (
    DATA_KINDS,
    DATABASE_LOGIN_KINDS,
    KINDS_INSIDE_SERVICE,
    PREFIX,
    Change,
    Entry,
)
from tests.properties.driver.result import ViolationError
from tests.support.checks import whole_message
from tests.support.component.commands import Commands

STOPPED_REASON = "the deletion has stopped"


async def prune(harness: ComponentsHarness) -> None:
    """Removes manifests from one Component. If the pruning stops, the user reverts the commit."""
    git, leaving = harness.git, _choose_manifests(harness)
    if not leaving:
        return
    name, removal = git.placement(leaving[0]).component, ComponentRemoval(git, leaving)
    obstacle = removal.obstacle(name)
    _set_expectations(harness, removal, dict.fromkeys(git, obstacle) if obstacle else {})
    may_stop, since = removal.may_stop(name), harness.observer.call_count()
    for entry in leaving:
        git.placement(entry).component = None
    async with harness.with_faults():
        await harness.commit()

    def has_stopped() -> bool:
        return harness.status(name).get("state") == "Error"

    async def find_problem() -> str | None:
        await _answer_for_protected_project(harness, removal)
        if (obstacle or may_stop) and has_stopped():
            return None
        return _not_stopped(harness, name, obstacle) if obstacle else harness.find_unapplied(name)

    await harness.until(find_problem)
    stopped = has_stopped()
    if stopped:
        await _check_nothing_deleted(harness, leaving, since)
    for entry in leaving:
        git.placement(entry).component = name
    if not stopped:
        await _check_and_forget(harness, removal, removal)
    for entry in (entry for entry in leaving if entry.role in git.entries):  # the user takes back what is still there
        git.placement(entry).component = name
    await harness.settle()


async def delete_components(harness: ComponentsHarness) -> None:
    """Deletes both Components at once or in turn, and then undeletes what has stopped, or lifts the protections."""
    git, names = harness.git, harness.shuffled(list(harness.git.specs))
    await _add_obstacles(harness, names[0])
    stopped: list[str] = []
    for group in [names] if harness.sometimes(0.4) else [[name] for name in names]:
        async with _deletion(harness, stopped + group):
            for name in group:
                harness.log(f"delete the Component {name}")
                await harness.kubectl.delete("Component", name)
        stopped = [name for name in stopped + group if name in git.specs]
    if stopped and harness.sometimes(0.3) and "stay_rolled_back" not in harness.plan.extras:
        await _undelete(harness, stopped)
    elif stopped:
        await _lift_guards(harness, stopped)


async def _undelete(harness: ComponentsHarness, names: list[str]) -> None:
    since = harness.observer.call_count()
    with TemporaryDirectory() as journals, patch.dict(os.environ, XDG_STATE_HOME=journals):
        for name in names:
            harness.log(f"undelete the Component {name}")
            await Commands(harness.kubectl)(f"component undelete {name}")

    await harness.until(lambda: next(filter(None, map(harness.find_unapplied, names)), None))
    await harness.wait_and_check(BEYOND_DELETION_DELAY)
    for name in names:
        _check_intact(harness, name)
    harness.observer.check_no_writes(since)


async def _lift_guards(harness: ComponentsHarness, stopped: list[str]) -> None:
    git = harness.git
    guarded = [entry for entry in git if entry.annotations.keys() & BLOCKING_GUARDS]
    if not (guarded or git.namespace_annotations.keys() & BLOCKING_GUARDS):
        return
    for policies in (git.namespace_annotations, *(entry.annotations for entry in guarded)):
        for name in BLOCKING_GUARDS:
            policies.pop(name, None)
    async with _deletion(harness, stopped):
        for entry in guarded:
            await harness.annotate_by_hand(entry, {PREFIX + name: None for name in BLOCKING_GUARDS})
        await harness.cluster.annotate_namespace(git.namespace, dict.fromkeys(BLOCKING_GUARDS))


async def _add_obstacles(harness: ComponentsHarness, name: str) -> None:
    """Sometimes creates an object by hand, suspends one, or lets a Component keep all its objects."""
    git = harness.git
    if harness.sometimes(0.1) and (
        originals := [entry for entry in git.managed() if entry.kind in upgrades.DUPLICATED_KINDS]
    ):
        entry = upgrades.add_sibling(harness, harness.rng.choice(originals))
        entry.has_manifest, git.placement(entry).component = False, None
        await harness.cluster.send(Change(before=None, after=git.manifest(entry)))
        await harness.until_ready(git.manifest(entry))
    if harness.sometimes(0.05) and "stay_rolled_back" not in harness.plan.extras:
        git.specs[name]["deletePolicy"] = "Orphan"
        await harness.settle()
    if harness.sometimes(0.05) and git.managed():
        await harness.annotate_by_hand(harness.rng.choice(git.managed()), {PREFIX + "suspend": "true"})


@asynccontextmanager
async def _deletion(harness: ComponentsHarness, names: list[str]) -> AsyncIterator[None]:
    """Checks that each of these Components finishes or stops after the block. Forgets those that finish."""
    git, since = harness.git, harness.observer.call_count()
    obstacles = obstacles_of(git, names)
    finishing = [name for name in names if name not in obstacles]
    removal = ComponentRemoval.of_components(git, finishing)
    may_stop = any(map(removal.may_stop, finishing))
    _set_expectations(harness, removal, {entry: obstacles[name] for name in obstacles for entry in git.inside(name)})
    harness.disturb_component_operator()
    async with harness.with_faults():
        yield

    async def find_problem() -> str | None:
        await _answer_for_protected_project(harness, removal)
        gone = [name for name in names if not harness.component(name)]
        if gone != names:
            left = (entry for name in gone for entry in git.inside(name))
            await _delete_released(harness, [entry for entry in left if not removal.must_be_deleted(entry)])
        return next(filter(None, (_not_ended(harness, name, obstacles.get(name), may_stop) for name in names)), None)

    await harness.until(find_problem)
    if any(map(harness.component, names)):
        await harness.wait_and_check(CLOUD_DELETE_SECONDS)
        await harness.until(find_problem)
    finished = [name for name in names if not harness.component(name)]
    for name in (name for name in names if name not in finished):
        _check_intact(harness, name)
    if finished:
        await _check_and_forget(harness, ComponentRemoval.of_components(git, finished), removal)
    else:
        harness.observer.check_no_writes(since, "a deletion that has stopped", only="DELETE")
    for name in finished:
        del git.specs[name], harness.versions[name]


def _not_stopped(harness: ComponentsHarness, name: str, obstacle: str) -> str:
    return f"not stopped, although {obstacle}: {harness.describe_component(name)}"


def _not_ended(harness: ComponentsHarness, name: str, obstacle: str | None, may_stop: bool) -> str | None:
    has_stopped = harness.reason(name) == "DeletionBlocked"
    if obstacle:
        _check_intact(harness, name, obstacle)
        return None if has_stopped else _not_stopped(harness, name, obstacle)
    has_ended = not harness.component(name) or (has_stopped and may_stop)
    return None if has_ended else f"the deletion does not finish: {harness.describe_component(name)}"


def _set_expectations(harness: ComponentsHarness, removal: ComponentRemoval, obstacles: dict[Entry, str]) -> None:
    for entry in harness.git.resources():
        if reason := obstacles.get(entry) or removal.reason_to_stay(entry):
            harness.observer.record_reason_to_stay(entry, reason)
        elif _is_data_of_protected_project(harness, entry):
            harness.observer.record_reason_to_stay(entry, "its Project is protected, and nobody has answered")
        else:
            harness.observer.allow_deletion(entry)


def _is_data_of_protected_project(harness: ComponentsHarness, entry: Entry) -> bool:
    git = harness.git
    return entry.kind in DATA_KINDS and bool(git.policy(git.owners(entry)[-1], "deletion-protection"))


async def _answer_for_protected_project(harness: ComponentsHarness, removal: ComponentRemoval) -> None:
    """Allows the deletion of the data that asks because of its Project, with the data inside it."""
    for entry in (entry for entry in removal.deleted if _is_data_of_protected_project(harness, entry)):
        message = whole_message((harness.live(entry) or {}).get("status", {}))
        if "which is protected" in message and f"allow-delete={entry.name}" in message:
            for part in harness.git.subtree(entry):
                harness.observer.allow_deletion(part)
            await harness.cluster.annotate(harness.git.manifest(entry), {"allow-delete": entry.name})


async def _check_nothing_deleted(harness: ComponentsHarness, entries: list[Entry], since: int) -> None:
    await harness.wait_and_check(CLOUD_DELETE_SECONDS)
    _check_objects_exist(harness, entries)
    harness.observer.check_no_writes(since, "a pruning that has stopped", only="DELETE")


def _check_intact(harness: ComponentsHarness, name: str, reason: str = STOPPED_REASON) -> None:
    _check_objects_exist(harness, harness.git.inside(name), reason)
    if not harness.applied_version(name):
        raise ViolationError(f"deleted the ConfigMap of {name}, although {reason}")


def _check_objects_exist(harness: ComponentsHarness, entries: list[Entry], reason: str = STOPPED_REASON) -> None:
    for entry in entries:
        if not (live := harness.live(entry)) or "deletionTimestamp" in live["metadata"]:
            raise ViolationError(f"deleted the object of {entry}, although {reason}")


async def _check_and_forget(harness: ComponentsHarness, removal: ComponentRemoval, requested: ComponentRemoval) -> None:
    """Checks what a Component has left, and takes what is gone out of the repository.

    `requested` includes the Components that have stopped. What their orphans need is kept too.
    """
    git = harness.git

    async def find_problem() -> str | None:
        must_be_gone = filter(requested.must_be_deleted, filter(removal.must_be_deleted, git.resources()))
        return next((f"not deleted: {entry}" for entry in must_be_gone if harness.observer.exists(entry)), None)

    await harness.until(find_problem)
    await harness.wait_and_check(CLOUD_DELETE_SECONDS if any(map(harness.observer.exists, git.resources())) else 0.0)
    for entry in (entry for entry in removal.leaving if entry in removal.kept):
        _check_objects_exist(harness, [entry], removal.kept[entry])
    if any(map(harness.component, git.specs)):
        await _delete_released(harness, list(git))
    for entry in filter(removal.is_left_to_parent, removal.leaving):  # other objects keep their Component's label
        git.placement(entry).component = None
    for entry in [entry for entry in git if not harness.live(entry)]:
        git.forget(entry)


async def _delete_released(harness: ComponentsHarness, entries: list[Entry]) -> None:
    """Deletes in the console the resources that were orphaned. The remaining Component cannot know that they exist."""
    for entry in reversed(harness.git.resources()):
        if entry in entries and not harness.live(entry) and harness.observer.exists(entry):
            for part in (
                part for part in harness.git.subtree(entry) if part is entry or part.kind in KINDS_INSIDE_SERVICE
            ):
                harness.observer.allow_deletion(part)
            await console.delete(harness, entry)


def _choose_manifests(harness: ComponentsHarness) -> list[Entry]:
    """Returns an object alone, or with all of its Component that needs it."""
    git, entries = harness.git, harness.git.managed()
    if len(entries) < 2:
        return []
    subject = harness.choose_entry(entries, (*DATA_KINDS, *DATABASE_LOGIN_KINDS))
    leaving = [subject]
    for entry in leaving if harness.sometimes(0.6) and subject.kind != "Project" else ():
        inside = git.inside(git.placement(subject).component)
        leaving += [other for other in git.needed_by(entry) if other in inside and other not in leaving]
    return leaving
