"""Episodes with a rollback. It must finish, delete nothing in the cloud, and keep all names and protections."""

from __future__ import annotations

from copy import deepcopy

from tests.properties.data_campaign.components import upgrades
from tests.properties.data_campaign.components.scene import AFTERMATH, ComponentScene, Version
from tests.properties.data_campaign.observer import ViolationError
from tests.properties.data_campaign.repository import PREFIX, Entry

LASTING = (f"{PREFIX}deletion-protection", f"{PREFIX}delete-policy")


async def roll_back(scene: ComponentScene) -> None:
    """Returns to any earlier revision on request. Then the user undoes that, or commits a correction."""
    name = _with_longest_history(scene)
    if await _request(scene, name) or scene.sometimes(0.3):
        upgrades.edit(scene, name)
        await scene.commit()
    await scene.annotate_component(name, rollback=None)
    await scene.settle()


async def stay_rolled_back(scene: ComponentScene) -> None:
    """Leaves the Component on the earlier revision until it is deleted."""
    await _request(scene, _with_longest_history(scene))


async def _request(scene: ComponentScene, name: str) -> list[Entry]:
    """Returns the entries that the rollback has created again. The user puts them back into the source."""
    if not _earlier(scene, name) or scene.sometimes(0.3):
        upgrades.edit(scene, name)
        await scene.settle()
    if not (earlier := _earlier(scene, name)):
        return []
    revision = scene.chance.choice((max(earlier), *earlier))
    target, since = scene.revisions[name, revision], scene.observer.last_call()
    returning = _expect_deleted_objects(scene, name, target)
    async with scene.disturbed():
        await scene.annotate_component(name, rollback=f"{revision}@{next(scene.numbers)}")
    await _finish(scene, name, target, since)
    for entry in returning:
        scene.git.entries[entry.role] = entry
        scene.git.place(entry).component, scene.git.place(entry).keep = name, target.git.place(entry).keep
    return returning


async def fail_upgrade(scene: ComponentScene) -> None:
    """Commits changes together with an object that never becomes ready, which causes an automatic rollback."""
    git, name = scene.git, scene.chance.choice(list(scene.git.specs))
    target, spec, since = scene.versions[name], git.specs[name], scene.observer.last_call()
    upgrades.edit(scene, name)
    git.broken, git.specs[name] = name, spec | {"rollback": {"history": 5, "automatic": True}, "timeout": "10s"}
    await scene.commit()
    await _finish(scene, name, target, since)
    git.broken, git.specs[name] = None, spec
    await scene.settle()


def _with_longest_history(scene: ComponentScene) -> str:
    return max(scene.shuffled(list(scene.git.specs)), key=lambda name: len(_earlier(scene, name)))


def _earlier(scene: ComponentScene, name: str) -> list[int]:
    """Returns the revisions of the history that have other manifests than the source."""
    listed = (item["revision"] for item in scene.status(name).get("history", ()))
    known = (revision for revision in listed if (name, revision) in scene.revisions)
    return [revision for revision in known if scene.revisions[name, revision] is not scene.versions[name]]


def _expect_deleted_objects(scene: ComponentScene, name: str, target: Version) -> list[Entry]:
    """A rollback creates an object again, empty, if a later version has deleted it."""
    present = {(entry.role, entry.cloud_name) for entry in scene.git}
    deleted = [entry for entry in target.git.inside(name) if (entry.role, entry.cloud_name) not in present]
    returning = [deepcopy(entry) for entry in deleted if entry.has_manifest]
    for entry in returning:
        by_hand = target.git.place(entry).by_hand
        entry.annotations = {key: value for key, value in entry.annotations.items() if PREFIX + key not in by_hand}
        if entry.role in scene.git.entries:
            entry.role = f"returned-{next(scene.numbers)}"
        scene.observer.expect_creation(entry)
    return returning


async def _finish(scene: ComponentScene, name: str, target: Version, since: int) -> None:
    async def missing() -> str | None:
        scene.check_no_calls(since, "a rollback")
        if scene.reason(name) != "RolledBack" or scene.applied(name) != target.number:
            return f"the rollback does not finish: {scene.shown(name)}"
        return None

    await scene.until(missing)
    await scene.linger(AFTERMATH)
    await scene.until(missing)
    for entry in (entry for entry in scene.git.inside(name) if entry.has_manifest):
        if not (live := scene.live(entry)) or "deletionTimestamp" in live["metadata"]:
            raise ViolationError(f"a rollback deleted the object of {entry}")
        annotations = live["metadata"].get("annotations", {})
        for key, value in scene.git.instructions(entry).items():
            if (key in LASTING or not key.startswith(PREFIX)) and annotations.get(key) != value:
                raise ViolationError(f"a rollback removed {key} from {entry}")
