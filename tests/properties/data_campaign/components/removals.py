"""Episodes in which the user removes manifests or deletes Components, and then deals with what has stopped."""

from __future__ import annotations

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from tempfile import TemporaryDirectory
from unittest.mock import patch

from tests.properties.data_campaign import console
from tests.properties.data_campaign.components import upgrades
from tests.properties.data_campaign.components.expectations import GUARDS, Departure, obstacles_of
from tests.properties.data_campaign.components.scene import AFTERMATH, ComponentScene
from tests.properties.data_campaign.observer import ViolationError
from tests.properties.data_campaign.repository import ACCESS, CONTENTS, DATA, PREFIX, Change, Entry
from tests.support.component.commands import Commands

STOPPED = "the deletion has stopped"


async def prune(scene: ComponentScene) -> None:
    """Removes manifests from one Component. If the pruning stops, the user reverts the commit."""
    git, leaving = scene.git, _choose_manifests(scene)
    if not leaving:
        return
    name, departure = git.place(leaving[0]).component, Departure(git, leaving)
    obstacle = departure.obstacle(name)
    _tell_observer(scene, departure, dict.fromkeys(git, obstacle) if obstacle else {})
    may_stop, since = departure.may_stop(name), scene.observer.last_call()
    for entry in leaving:
        git.place(entry).component = None
    async with scene.disturbed():
        await scene.commit()

    def has_stopped() -> bool:
        return scene.status(name).get("state") == "Error"

    async def missing() -> str | None:
        if (obstacle or may_stop) and has_stopped():
            return None
        return f"not stopped, although {obstacle}: {scene.shown(name)}" if obstacle else scene.not_applied(name)

    await scene.until(missing)
    stopped = has_stopped()
    if stopped:
        await _check_nothing_deleted(scene, leaving, since)
    for entry in leaving:
        git.place(entry).component = name
    if not stopped:
        await _finish(scene, departure, departure)
    for entry in (entry for entry in leaving if entry.role in git.entries):  # the user takes back what is still there
        git.place(entry).component = name
    await scene.settle()


async def delete_components(scene: ComponentScene) -> None:
    """Deletes both Components at once or in turn, and then undeletes what has stopped, or lifts the protections."""
    git, names = scene.git, scene.shuffled(list(scene.git.specs))
    await _complicate(scene, names[0])
    stopped: list[str] = []
    for group in [names] if scene.sometimes(0.4) else [[name] for name in names]:
        async with _deletion(scene, stopped + group):
            for name in group:
                scene.note(f"delete the Component {name}")
                await scene.kubectl.delete("Component", name)
        stopped = [name for name in stopped + group if name in git.specs]
    if stopped and scene.sometimes(0.3) and "stay_rolled_back" not in scene.plan.extras:
        await _undelete(scene, stopped)
    elif stopped:
        await _lift_guards(scene, stopped)


async def _undelete(scene: ComponentScene, names: list[str]) -> None:
    since = scene.observer.last_call()
    with TemporaryDirectory() as journals, patch.dict(os.environ, XDG_STATE_HOME=journals):
        for name in names:
            scene.note(f"undelete the Component {name}")
            await Commands(scene.kubectl)(f"component undelete {name}")

    async def missing() -> str | None:
        return next(filter(None, map(scene.not_applied, names)), None)

    await scene.until(missing)
    await scene.linger(6.0)
    for name in names:
        _check_intact(scene, name)
    scene.observer.check_no_writes(since)


async def _lift_guards(scene: ComponentScene, stopped: list[str]) -> None:
    git = scene.git
    guarded = [entry for entry in git if entry.annotations.keys() & GUARDS]
    if not (guarded or git.namespace_annotations.keys() & GUARDS):
        return
    for policies in (git.namespace_annotations, *(entry.annotations for entry in guarded)):
        for name in GUARDS:
            policies.pop(name, None)
    async with _deletion(scene, stopped):
        for entry in guarded:
            await scene.annotate_by_hand(entry, {PREFIX + name: None for name in GUARDS})
        await scene.cluster.annotate_namespace(git.namespace, dict.fromkeys(GUARDS))


async def _complicate(scene: ComponentScene, name: str) -> None:
    """Sometimes creates an object by hand, suspends one, or lets a Component keep all its objects."""
    git = scene.git
    if scene.sometimes(0.1) and (originals := [entry for entry in git.managed() if entry.kind in upgrades.COPIED]):
        entry = upgrades.sibling(scene, scene.chance.choice(originals))
        entry.has_manifest, git.place(entry).component = False, None
        await scene.cluster.send(Change(None, git.manifest(entry)))
        await upgrades.until_ready(scene, entry)
    if scene.sometimes(0.05) and "stay_rolled_back" not in scene.plan.extras:
        git.specs[name]["deletePolicy"] = "Orphan"
        await scene.settle()
    if scene.sometimes(0.05) and git.managed():
        await scene.annotate_by_hand(scene.chance.choice(git.managed()), {PREFIX + "suspend": "true"})


@asynccontextmanager
async def _deletion(scene: ComponentScene, names: list[str]) -> AsyncIterator[None]:
    """Checks that each of these Components finishes or stops after the block. The former leave the repository."""
    git, since = scene.git, scene.observer.last_call()
    obstacles = obstacles_of(git, names)
    going = [name for name in names if name not in obstacles]
    departure = Departure.of_components(git, going)
    may_stop = any(map(departure.may_stop, going))
    _tell_observer(scene, departure, {entry: obstacles[name] for name in obstacles for entry in git.inside(name)})
    scene.arm_faults()
    async with scene.disturbed():
        yield

    async def missing() -> str | None:
        gone = [name for name in names if not scene.component(name)]
        if gone != names:
            left = (entry for name in gone for entry in git.inside(name))
            await _delete_released(scene, [entry for entry in left if not departure.must_be_deleted(entry)])
        return next(filter(None, (_not_ended(scene, name, obstacles.get(name), may_stop) for name in names)), None)

    await scene.until(missing)
    if any(map(scene.component, names)):
        await scene.linger(AFTERMATH)
        await scene.until(missing)
    finished = [name for name in names if not scene.component(name)]
    for name in (name for name in names if name not in finished):
        _check_intact(scene, name)
    if finished:
        await _finish(scene, Departure.of_components(git, finished), departure)
    else:
        scene.check_no_calls(since, "a deletion that has stopped")
    for name in finished:
        del git.specs[name], scene.versions[name]


def _not_ended(scene: ComponentScene, name: str, obstacle: str | None, may_stop: bool) -> str | None:
    has_stopped = scene.reason(name) == "DeletionBlocked"
    if obstacle:
        _check_intact(scene, name, obstacle)
        return None if has_stopped else f"not stopped, although {obstacle}: {scene.shown(name)}"
    has_ended = not scene.component(name) or (has_stopped and may_stop)
    return None if has_ended else f"the deletion does not finish: {scene.shown(name)}"


def _tell_observer(scene: ComponentScene, departure: Departure, obstacles: dict[Entry, str]) -> None:
    for entry in scene.git.resources():
        if reason := obstacles.get(entry) or departure.reason_to_stay(entry):
            scene.observer.explain(entry, reason)
        else:
            scene.observer.allow_deletion(entry)


async def _check_nothing_deleted(scene: ComponentScene, entries: list[Entry], since: int) -> None:
    await scene.linger(AFTERMATH)
    _check_objects_exist(scene, entries)
    scene.check_no_calls(since, "a pruning that has stopped")


def _check_intact(scene: ComponentScene, name: str, reason: str = STOPPED) -> None:
    _check_objects_exist(scene, scene.git.inside(name), reason)
    if not scene.applied(name):
        raise ViolationError(f"deleted the ConfigMap of {name}, although {reason}")


def _check_objects_exist(scene: ComponentScene, entries: list[Entry], reason: str = STOPPED) -> None:
    for entry in entries:
        if not (live := scene.live(entry)) or "deletionTimestamp" in live["metadata"]:
            raise ViolationError(f"deleted the object of {entry}, although {reason}")


async def _finish(scene: ComponentScene, departure: Departure, requested: Departure) -> None:
    """Checks what a Component has left, and takes what is gone out of the repository.

    `requested` includes the Components that have stopped. What their orphans need is kept too.
    """
    git = scene.git

    async def missing() -> str | None:
        billed = filter(requested.must_be_deleted, filter(departure.must_be_deleted, git.resources()))
        return next((f"not deleted: {entry}" for entry in billed if scene.observer.exists(entry)), None)

    await scene.until(missing)
    await scene.linger(AFTERMATH if any(map(scene.observer.exists, git.resources())) else 0.0)
    for entry in (entry for entry in departure.leaving if entry in departure.kept):
        _check_objects_exist(scene, [entry], departure.kept[entry])
    if any(map(scene.component, git.specs)):
        await _delete_released(scene, list(git))
    for entry in filter(departure.is_left_to_parent, departure.leaving):  # all else keeps its owner label
        git.place(entry).component = None
    for entry in [entry for entry in git if not scene.live(entry)]:
        git.forget(entry)


async def _delete_released(scene: ComponentScene, entries: list[Entry]) -> None:
    """Deletes in the console the resources that were orphaned. The remaining Component cannot know that they exist."""
    for entry in reversed(scene.git.resources()):
        if entry in entries and not scene.live(entry) and scene.observer.exists(entry):
            for part in (part for part in scene.git.subtree(entry) if part is entry or part.kind in CONTENTS):
                scene.observer.allow_deletion(part)
            await console.delete(scene, entry)


def _choose_manifests(scene: ComponentScene) -> list[Entry]:
    """Returns an object alone, or with all of its Component that needs it."""
    git, entries = scene.git, scene.git.managed()
    if len(entries) < 2:
        return []
    [subject] = scene.chance.choices(entries, [4 if entry.kind in (*DATA, *ACCESS) else 1 for entry in entries])
    leaving = [subject]
    for entry in leaving if scene.sometimes(0.6) and subject.kind != "Project" else ():
        inside = git.inside(git.place(subject).component)
        leaving += [other for other in git.needed_by(entry) if other in inside and other not in leaving]
    return leaving
