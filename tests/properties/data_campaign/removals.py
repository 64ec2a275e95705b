"""The last episode of each seed: the user deletes objects, resolves what waits, and may then delete the rest."""

from __future__ import annotations

import asyncio
from dataclasses import replace

from tests.properties.data_campaign import console
from tests.properties.data_campaign.expectations import Removal
from tests.properties.data_campaign.observer import ViolationError
from tests.properties.data_campaign.repository import (
    ACCESS,
    CONTENTS,
    DATA,
    OTHER_TENANT,
    TENANT,
    Change,
    Entry,
    identity,
)
from tests.properties.data_campaign.scene import ONE_COMMIT, Scene
from tests.support.databases import word

PROTECT, ORPHAN, SUSPEND = {"deletion-protection": "true"}, {"delete-policy": "orphan"}, {"suspend": "true"}
SLOW_PRUNE = 25.0
"""Seconds between the first and the last deletion. What belongs to a guarded owner waits 30 seconds for that owner."""
GUARD_WEIGHTS = {"DBaaS": 4, "KMS": 3, "Project": 3, "VPC": 1} | dict.fromkeys(ACCESS, 1)


async def set_guard(scene: Scene, guards: tuple[dict[str, str], ...] = (PROTECT, ORPHAN)) -> None:
    """Protects or orphans one object, or the whole Namespace."""
    guard = scene.chance.choice(guards)
    if guard is not SUSPEND and scene.sometimes(0.08):
        await scene.annotate_namespace(guard)
        return
    entries = scene.git.managed()
    weights = [GUARD_WEIGHTS.get(entry.kind, 2 if entry.kind in DATA else 0) for entry in entries]
    await scene.annotate(scene.chance.choices(entries, weights)[0], guard)


async def remove(scene: Scene) -> None:
    git, with_namespace = scene.git, scene.sometimes(0.15)
    removal = Removal(git, git.managed() if with_namespace else _choose_objects(scene))
    await _add_obstacles(scene, removal)
    await asyncio.sleep(scene.chance.choice((0.0, 2.0)))
    _tell_observer(scene, removal)
    async with scene.cluster.disturbed(scene.chance.choice((10.0, 40.0))):
        await (scene.cluster.delete_namespace(git.namespace) if with_namespace else _prune(scene, removal))
        if removal.forced:
            await asyncio.sleep(scene.chance.choice((1.0, 10.0)))
            await scene.cluster.remove_finalizers(git.manifest(removal.forced))
    await _await_result(scene, removal)
    if git.namespace_annotations.get("tenants") == OTHER_TENANT:
        git.namespace_annotations["tenants"] = TENANT
        _tell_observer(scene, removal)
        await scene.annotate_namespace({"tenants": TENANT})
        await _await_result(scene, removal)
    if await _lift_guards(scene, removal):
        await _await_result(scene, removal)
    if scene.sometimes(0.4):
        await _delete_the_rest(scene, removal)


async def _add_obstacles(scene: Scene, removal: Removal) -> None:
    """Adds policies, and resources of other people. It also decides whether the user will remove a finalizer."""
    git = scene.git
    containers = [entry for entry in git if entry.kind in ("DBaaS", "KMS")]
    if containers and scene.sometimes(0.35):
        await scene.annotate(scene.chance.choice(containers), scene.chance.choice((PROTECT, ORPHAN)))
    for _ in range(scene.chance.choice((0, 0, 1, 1, 1, 2))):
        await set_guard(scene, (PROTECT, PROTECT, ORPHAN, ORPHAN, SUSPEND))
    await _annotate_contents(scene, removal)
    if scene.sometimes(0.2):
        await console.create_unmanaged(scene)
    if "snapshot" in git.entries and scene.sometimes(0.25):
        await _let_another_team_copy(scene)
    if "tenants" in git.namespace_annotations and scene.sometimes(0.3):
        await scene.annotate_namespace({"tenants": OTHER_TENANT})
    protected = [entry for entry in containers if entry in removal.deleted and git.policy(entry, "deletion-protection")]
    if protected and scene.sometimes(0.25):
        removal.forced = protected[0]


def _choose_objects(scene: Scene) -> list[Entry]:
    """Returns all objects, an object alone or with all that belongs to it, only what belongs to it, or any objects."""
    git, entries = scene.git, scene.git.managed()
    [subject] = scene.chance.choices(
        entries, [4 if entry.kind in (*DATA, *ACCESS, "Project") else 1 for entry in entries]
    )
    tree = [entry for entry in git.subtree(subject) if entry.has_manifest]
    with_users = [entry for entry in entries if entry in tree or entry in git.users(subject)]
    any_objects = [entry for entry in entries if scene.sometimes(0.5)]
    choices = (entries, entries, entries[:1], [subject], [subject], with_users, with_users, tree[1:], any_objects)
    return scene.chance.choice(choices) or [subject]


async def _let_another_team_copy(scene: Scene) -> None:
    """Creates a Snapshot of the volume in another Namespace."""
    before, name = scene.git.manifests(), "their-snapshot"
    entry = replace(scene.git.entries["snapshot"], role=name, name=name, cloud_name=name, other_namespace="neighbours")
    entry.annotations, entry.adopted, entry.former_name = {}, False, None
    scene.git.entries[name] = entry
    scene.observer.expect_creation(entry)
    await scene.cluster.system.namespace(entry.other_namespace)
    await scene.cluster.annotate_namespace(entry.other_namespace, {"tenants": TENANT})
    await scene.send(scene.git.changes_since(before))
    await scene.until(scene.not_ready)


async def _annotate_contents(scene: Scene, removal: Removal) -> None:
    """Confirms the deletion of a database or key, or sets an annotation that only looks like a confirmation."""
    for entry in (entry for entry in removal.deleted if entry.kind in CONTENTS):
        if scene.sometimes(0.4) and not scene.git.policy(entry, "delete-policy"):
            choices = ({"allow-delete": entry.name}, {"allow-delete": "another-name"}, {"delete-policy": "delete"})
            await scene.annotate(entry, scene.chance.choices(choices, (3, 1, 2))[0])


async def _prune(scene: Scene, removal: Removal) -> None:
    changes = [Change(scene.git.manifest(entry), None) for entry in removal.deleted]
    await scene.send(scene.shuffled(changes), scene.chance.choice((0.0, ONE_COMMIT, 8.0, SLOW_PRUNE)))


def _tell_observer(scene: Scene, removal: Removal) -> None:
    for entry in scene.git:
        if reason := removal.reason_to_stay(entry):
            scene.observer.explain(entry, reason)
        else:
            scene.observer.allow_deletion(entry)


async def _await_result(scene: Scene, removal: Removal) -> None:
    git, observer = scene.git, scene.observer

    async def missing() -> str | None:
        objects = await scene.cluster.objects()
        for entry in git.managed():
            has_object = identity(git.manifest(entry)) in objects
            if not has_object and observer.exists(entry) and not removal.may_be_released(entry):
                return f"not deleted: the resource of {entry}, although its object is gone"
            if removal.must_be_deleted(entry) and (has_object or observer.exists(entry)):
                return f"not deleted: {entry}"
        return None

    if not all(map(removal.must_be_deleted, removal.deleted)):
        await scene.linger()
    await scene.until(missing)
    await scene.linger(6.0)
    if "user" in git.entries and scene.password_in_cloud() != word():
        raise ViolationError("the password of the application has changed")


async def _lift_guards(scene: Scene, removal: Removal) -> bool:
    """Ends each protection and suspension. Some users keep the resources, and set `orphan` first."""
    git, lifted = scene.git, {"deletion-protection": None, "suspend": None}
    guarded = [entry for entry in git.managed() if entry.annotations.keys() & lifted.keys()]
    in_namespace = "deletion-protection" in git.namespace_annotations
    if not guarded and not in_namespace:
        return False
    keep = scene.sometimes(0.3)
    for entry in guarded:
        entry.annotations = {name: value for name, value in entry.annotations.items() if name not in lifted}
        entry.annotations |= ORPHAN if keep else {}
    if in_namespace:
        del git.namespace_annotations["deletion-protection"]
        git.namespace_annotations |= ORPHAN if keep else {}
    _tell_observer(scene, removal)
    for change in [ORPHAN, lifted] if keep else [lifted]:
        for entry in guarded:
            await scene.cluster.annotate(git.manifest(entry), change)
        if in_namespace:
            await scene.cluster.annotate_namespace(git.namespace, change)
    return True


async def _delete_the_rest(scene: Scene, removal: Removal) -> None:
    """Deletes all objects, and in the console what has no object. Nothing may be left in the cluster or the cloud."""
    git, observer, objects = scene.git, scene.observer, await scene.cluster.objects()
    scene.note("the user deletes everything that is left")
    remaining = [entry for entry in git.managed() if identity(git.manifest(entry)) in objects]
    released = [entry for entry in git if entry not in remaining or removal.may_be_released(entry)]
    for entry in git:
        observer.allow_deletion(entry)
    for entry in remaining:
        if removal.forced in git.owners(entry):
            await scene.annotate(entry, ORPHAN)
        elif entry in released:
            await scene.annotate(entry, {"delete-policy": "delete"})
    await scene.send(scene.shuffled([Change(git.manifest(entry), None) for entry in remaining]))

    async def missing() -> str | None:
        objects = await scene.cluster.objects()
        for entry in released:
            needed = any(map(observer.exists, (*git.users(entry), *git.subtree(entry)[1:])))
            if identity(git.manifest(entry)) not in objects and observer.exists(entry) and not needed:
                await console.delete(scene, entry)
        left = sorted(objects) or [str(entry) for entry in git if observer.exists(entry)]
        return f"not deleted in the end: {left}" if left else None

    await scene.until(missing)
