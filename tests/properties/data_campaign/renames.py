"""Episodes in which the user renames objects in Git. Each ends when the cluster matches Git again."""

from __future__ import annotations

import asyncio
from contextlib import nullcontext

from tests.properties.data_campaign.repository import ACCESS, DATA, NAMED_IN_SPEC, Change, Entry, identity
from tests.properties.data_campaign.scene import ONE_COMMIT, Scene

REPLACEABLE = ("BlockStorage", "Snapshot", "Backup", "ElasticIP", "DBaaSDatabase", "DBaaSBackup", "KMSKey", "KMIP")


async def move(scene: Scene) -> None:
    """Renames some objects, or all, with `moved-from`."""
    await _move(scene, {entry: unused_name(scene, entry) for entry in _some(scene)})
    if scene.sometimes(0.3):
        await remove_annotations(scene)


async def move_and_back(scene: Scene) -> None:
    names = {entry: entry.name for entry in _some(scene)}
    await _move(scene, {entry: unused_name(scene, entry) for entry in names})
    await _move(scene, names)


async def move_namespace(scene: Scene, deletes_namespace: float = 0.4) -> None:
    """Moves all objects to a new Namespace. The old objects agree by `moved-to`, or by being deleted."""
    await prune_old_objects(scene)
    git, since = scene.git, scene.observer.last_call()
    before, old_namespace = git.manifests(), git.namespace
    git.namespace = f"team-{next(scene.numbers)}"
    await scene.create_namespace()
    await scene.cluster.annotate_namespace(git.namespace, {"allow-adoption-in": "*"})
    agreed = any(git.policy(entry, "deletion-protection") for entry in git) or scene.sometimes(0.4) or scene.prunes_last
    for entry, old in zip(git.managed(), before, strict=False):  # the manifests of schedules come last
        _pin_cloud_name(entry)
        entry.former_name = None
        entry.annotations["moved-from"] = f"{old_namespace}/{entry.name}"
        if agreed:
            await scene.cluster.annotate(old, {"moved-to": f"{git.namespace}/{entry.name}"})
    changes = git.changes_since(before)
    async with scene.cluster.disturbed(12.0):
        if scene.sometimes(deletes_namespace):
            await scene.send(scene.shuffled([change for change in changes if change.after]), ONE_COMMIT)
            await scene.cluster.delete_namespace(old_namespace)
        else:
            await _commit(scene, changes)
    await _finish_hand_over(scene, since)


async def forget_annotation(scene: Scene) -> None:
    """Renames objects without `moved-from`, but with the old cloud name or ID. The old objects must wait.

    Then the user adds the annotation, or confirms that the data may be deleted.
    """
    await prune_old_objects(scene)
    git, since = scene.git, scene.observer.last_call()
    candidates = [entry for entry in _deleted_with_object(scene) if entry.kind in (*DATA, "Project")]
    if not candidates:
        return
    subject = scene.chance.choice(candidates)
    inside = [entry for entry in git.subtree(subject) if entry.has_manifest]
    renamed = inside if scene.sometimes(0.4) and set(inside) <= set(_deleted_with_object(scene)) else [subject]
    by_id = subject.kind == "DBaaSBackup" or "resource-id" in subject.annotations or scene.sometimes(0.3)
    before, old = git.manifests(), {entry: git.manifest(entry) for entry in renamed}
    if by_id:
        subject.annotations["resource-id"] = (await scene.cluster.system.status(*identity(old[subject])))["resourceID"]
    for entry in renamed:
        back = entry.name != entry.cloud_name and entry.kind not in NAMED_IN_SPEC and scene.sometimes(0.5)
        entry.name, entry.former_name = entry.cloud_name if back else unused_name(scene, entry), None
        entry.annotations.pop("moved-from", None)
        if not (by_id and entry is subject):
            _pin_cloud_name(entry)
    async with scene.cluster.disturbed(12.0):
        await _commit(scene, git.changes_since(before))
    await scene.linger()
    if not by_id and _replaceable(scene, subject) and scene.sometimes(0.4):
        scene.observer.check_no_writes(since)
        scene.observer.allow_deletion(subject)
        scene.observer.expect_creation(subject)
        await scene.cluster.annotate(old[subject], {"allow-delete": old[subject]["metadata"]["name"]})
        if scene.prunes_last:
            await scene.cluster.send(Change(old[subject], None))
        await scene.until(scene.not_ready)
        return
    for entry in reversed(renamed):
        _pin_cloud_name(entry, unless=old[entry]["metadata"]["name"])
        await scene.annotate(entry, entry.annotations | {"moved-from": old[entry]["metadata"]["name"]})
    await _finish_hand_over(scene, since)


async def mistype_annotation(scene: Scene) -> None:
    """Names an object in `moved-from` that does not exist, and corrects that after the old object was pruned."""
    await prune_old_objects(scene)
    candidates = [entry for entry in _deleted_with_object(scene) if entry.kind in DATA]
    if not candidates:
        return
    entry, before, since = scene.chance.choice(candidates), scene.git.manifests(), scene.observer.last_call()
    old_name = entry.name
    rename(entry, unused_name(scene, entry), update_references=True)
    entry.annotations["moved-from"] = f"{old_name}-typo"
    async with scene.cluster.disturbed(12.0):
        await _commit(scene, scene.git.changes_since(before))
    await scene.linger()
    await scene.annotate(entry, {"moved-from": old_name})
    await _finish_hand_over(scene, since)


async def replace(scene: Scene) -> None:
    """Gives an object another name and another cloud name. That asks for a deletion and a creation."""
    await prune_old_objects(scene)
    candidates = [entry for entry in _deleted_with_object(scene) if _replaceable(scene, entry)]
    if not candidates:
        return
    entry, before = scene.chance.choice(candidates), scene.git.manifests()
    old_resource, old, is_kept = scene.observer.resource(entry), scene.git.manifest(entry), scene.keeps(entry)
    if not is_kept:
        scene.observer.allow_deletion(entry)
    entry.name = entry.cloud_name = unused_name(scene, entry)
    entry.former_name = None
    for name in ("moved-from", "resource-name", "resource-id"):
        entry.annotations.pop(name, None)
    if entry.kind == "DBaaSDatabase":
        entry.spec["name"] = entry.cloud_name = entry.name.replace("-", "_")
    scene.observer.expect_creation(entry)
    # A database has no tags. After a lost reply to its create, the user has to confirm it: see `OPERATOR=managed`.
    async with nullcontext() if entry.kind == "DBaaSDatabase" else scene.cluster.disturbed(12.0):
        await _commit(scene, scene.git.changes_since(before))
    if is_kept:
        await scene.linger()
        scene.observer.release(old_resource)
        await scene.cluster.send(Change(old, None))

    async def missing() -> str | None:
        return await scene.not_ready() or (f"not deleted: the old resource of {entry}" if old_resource.alive else None)

    await scene.until(missing)


async def prune_old_objects(scene: Scene) -> None:
    """Deletes the objects that an earlier move has left in the cluster."""
    if scene.git.unpruned:
        since, changes = scene.observer.last_call(), [Change(old, None) for old in scene.git.unpruned]
        scene.git.unpruned = []
        await scene.send(scene.shuffled(changes), ONE_COMMIT)
        await _finish_hand_over(scene, since)


async def _move(scene: Scene, names: dict[Entry, str]) -> None:
    await prune_old_objects(scene)
    before, since = scene.git.manifests(), scene.observer.last_call()
    for entry, name in names.items():
        rename(entry, name, update_references=scene.sometimes(0.6))
        if scene.sometimes(0.2):
            _pin_cloud_name(entry)
    changes = scene.git.changes_since(before)
    if scene.sometimes(0.2):
        scene.git.unpruned = [change.before for change in changes if not change.after]
        changes = [change for change in changes if change.after]
    async with scene.cluster.disturbed(scene.chance.choice((4.0, 12.0))):
        await _commit(scene, changes)
    await _finish_hand_over(scene, since)


async def _commit(scene: Scene, changes: list[Change]) -> None:
    """Applies and then prunes, prunes and then applies, or mixes the requests."""
    applied = scene.shuffled([change for change in changes if change.after])
    pruned = scene.shuffled([change for change in changes if not change.after])
    order = scene.chance.choice(("apply first", "apply first", "prune first", "prune first", "mixed"))
    if order == "apply first":
        await scene.send(applied, scene.chance.choice((0.0, 1.0, 8.0)))
        await asyncio.sleep(scene.chance.choice((0.0, 0.0, 1.0, 10.0)))
        await scene.send(pruned, scene.chance.choice((0.0, ONE_COMMIT)))
    else:
        requests = pruned + applied if order == "prune first" else scene.chance.sample(changes, len(changes))
        await scene.send(requests, scene.chance.choice((0.0, 1.0, ONE_COMMIT)))


async def _finish_hand_over(scene: Scene, since: int) -> None:
    await scene.until(scene.not_ready)
    await scene.linger(6.0)
    await scene.until(scene.not_ready)
    scene.observer.check_no_writes(since)


async def remove_annotations(scene: Scene) -> None:
    """Sets the cloud names and updates the references in one commit, and removes `moved-from` in the next."""
    await prune_old_objects(scene)
    git, since = scene.git, scene.observer.last_call()
    before = git.manifests()
    for entry in git.managed():
        _pin_cloud_name(entry)
        entry.former_name = None
    await scene.send(scene.shuffled(git.changes_since(before)), ONE_COMMIT)
    await scene.until(scene.not_ready)
    before = git.manifests()
    for entry in git.managed():
        entry.annotations.pop("moved-from", None)
    await scene.send(scene.shuffled(git.changes_since(before)), ONE_COMMIT)
    await _finish_hand_over(scene, since)


def rename(entry: Entry, name: str, update_references: bool) -> None:
    """A second rename replaces the annotation, so the manifests must no longer depend on its first value."""
    old_name, entry.name = entry.name, name
    _pin_cloud_name(entry, unless=old_name)
    entry.former_name = None if update_references else old_name
    entry.annotations["moved-from"] = old_name


def _pin_cloud_name(entry: Entry, unless: str = "") -> None:
    """Sets `resource-name` if the manifest does not give the cloud name in another way."""
    if entry.kind not in (*NAMED_IN_SPEC, "DBaaSBackup") and entry.cloud_name not in (entry.name, unless):
        entry.annotations["resource-name"] = entry.cloud_name


def unused_name(scene: Scene, entry: Entry) -> str:
    return f"{entry.role}-v{next(scene.numbers)}"


def _some(scene: Scene) -> list[Entry]:
    """Returns all entries, as a new name prefix would, or up to three, preferably of those that hold data."""
    entries = scene.git.managed()
    if scene.sometimes(0.2):
        return entries
    weights = [3 if entry.kind in (*DATA, *ACCESS) else 1 for entry in entries]
    return list(dict.fromkeys(scene.chance.choices(entries, weights, k=scene.chance.choice((1, 1, 2, 3)))))


def _deleted_with_object(scene: Scene) -> list[Entry]:
    """Returns the entries whose old object cannot be released. After a release, the new object needs an adoption."""
    git = scene.git
    return [
        entry
        for entry in git.managed()
        if not any(git.policy(holder, "delete-policy") == "orphan" for holder in (entry, *git.owners(entry)))
        and (not entry.adopted or entry.annotations.get("delete-policy") == "delete")
    ]


def _replaceable(scene: Scene, entry: Entry) -> bool:
    """Whether nothing depends on the resource, and nothing protects it."""
    git = scene.git
    protected = any(git.policy(holder, "deletion-protection") for holder in (entry, *git.owners(entry)))
    alone = len(git.subtree(entry)) == 1 and not git.users(entry)
    return entry.kind in REPLACEABLE and alone and not protected and not entry.adopted
