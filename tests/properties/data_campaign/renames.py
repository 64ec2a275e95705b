"""Episodes (tasks of the user) that rename objects in Git. Each ends when the cluster matches Git again."""

from __future__ import annotations

import asyncio
from contextlib import nullcontext

from tests.properties.data_campaign.harness import BEYOND_DELETION_DELAY, COMMIT_SECONDS, DataHarness
from tests.properties.data_campaign.repository import (
    DATA_KINDS,
    DATABASE_LOGIN_KINDS,
    NAMED_IN_SPEC,
    PREFIX,
    Change,
    Entry,
    identity,
)

REPLACEABLE_KINDS = (
    "BlockStorage",
    "Snapshot",
    "Backup",
    "ElasticIP",
    "DBaaSDatabase",
    "DBaaSBackup",
    "KMSKey",
    "KMIP",
)


async def move(harness: DataHarness) -> None:
    """Renames some objects, or all, with `moved-from`."""
    await _move(harness, {entry: unused_name(harness, entry) for entry in _choose_entries(harness)})
    if harness.sometimes(0.3):
        await remove_annotations(harness)


async def move_and_back(harness: DataHarness) -> None:
    names = {entry: entry.name for entry in _choose_entries(harness)}
    await _move(harness, {entry: unused_name(harness, entry) for entry in names})
    [entry, *others] = names
    if not others and entry.kind not in (*DATA_KINDS, "Project") and entry in _deleted_with_object(harness):
        await _revert_rename(harness, entry, names[entry])  # `forget_annotation` does this for the other kinds
    else:
        await _move(harness, names)


async def _revert_rename(harness: DataHarness, entry: Entry, name: str) -> None:
    """Restores the old name without `moved-from`, as `git revert` does, and later adds the annotation to Git."""
    await prune_old_objects(harness)
    before, since, renamed = harness.git.manifests(), harness.observer.call_count(), entry.name
    entry.name, entry.former_name = name, None
    del entry.annotations["moved-from"]
    _pin_cloud_name(entry)
    await _commit(harness, harness.git.changes_since(before))
    await harness.wait_and_check()
    await harness.annotate(entry, entry.annotations | {"moved-from": renamed})
    await _finish_hand_over(harness, since)


async def move_namespace(harness: DataHarness, namespace_deletion_share: float = 0.4) -> None:
    """Moves all objects to a new Namespace. The old objects agree by `moved-to`, or by being deleted."""
    await prune_old_objects(harness)
    git, since = harness.git, harness.observer.call_count()
    before, old_namespace = git.manifests(), git.namespace
    git.namespace = f"team-{next(harness.numbers)}"
    await harness.create_namespace()
    is_protected = any(git.policy(entry, "deletion-protection") for entry in git)
    sets_moved_to = is_protected or harness.sometimes(0.4) or harness.prunes_last
    checks_after_commit = not sets_moved_to and harness.sometimes(0.5)
    for entry, old in zip(git.managed(), before, strict=False):  # the manifests of schedules come last
        _pin_cloud_name(entry)
        entry.former_name = None
        entry.annotations["moved-from"] = f"{old_namespace}/{entry.name}"
        if sets_moved_to:
            await harness.cluster.annotate(old, {"moved-to": f"{git.namespace}/{entry.name}"})
    changes = git.changes_since(before)
    async with harness.cluster.with_faults(seconds=12.0):
        if harness.sometimes(namespace_deletion_share):
            await harness.send(harness.shuffled([change for change in changes if change.after]), COMMIT_SECONDS)
            await harness.cluster.delete_namespace(old_namespace)
        else:
            await _commit(harness, changes)
    if checks_after_commit:
        await harness.wait_and_check()
    await _finish_hand_over(harness, since)


async def forget_annotation(harness: DataHarness) -> None:
    """Renames objects without `moved-from`, but with the old cloud name or ID. The old objects must wait.

    Then the user adds the annotation, or confirms that the data may be deleted.
    """
    await prune_old_objects(harness)
    git, since = harness.git, harness.observer.call_count()
    candidates = [entry for entry in _deleted_with_object(harness) if entry.kind in (*DATA_KINDS, "Project")]
    if not candidates:
        return
    subject = harness.rng.choice(candidates)
    inside = [entry for entry in git.subtree(subject) if entry.has_manifest]
    renamed = inside if harness.sometimes(0.4) and set(inside) <= set(_deleted_with_object(harness)) else [subject]
    by_id = subject.kind == "DBaaSBackup" or "resource-id" in subject.annotations or harness.sometimes(0.3)
    before, old = git.manifests(), {entry: git.manifest(entry) for entry in renamed}
    if by_id:
        status = await harness.cluster.system.status(*identity(old[subject]))
        subject.annotations["resource-id"] = status["resourceID"]
    for entry in renamed:
        reverts_name = entry.name != entry.cloud_name and entry.kind not in NAMED_IN_SPEC and harness.sometimes(0.5)
        entry.name, entry.former_name = entry.cloud_name if reverts_name else unused_name(harness, entry), None
        entry.annotations.pop("moved-from", None)
        if not (by_id and entry is subject):
            _pin_cloud_name(entry)
    async with harness.cluster.with_faults(seconds=12.0):
        await _commit(harness, git.changes_since(before))
    await harness.wait_and_check()
    is_given_back = old[subject]["metadata"].get("annotations", {}).get(f"{PREFIX}moved-from") == subject.name
    if not by_id and _is_replaceable(harness, subject) and harness.sometimes(0.4) and not is_given_back:
        harness.observer.check_no_writes(since)
        harness.observer.allow_deletion(subject)
        harness.observer.expect_creation(subject)
        await harness.cluster.annotate(old[subject], {"allow-delete": old[subject]["metadata"]["name"]})
        if harness.prunes_last:
            await harness.cluster.send(Change(old[subject], after=None))
        await harness.until(harness.find_difference)
        return
    for entry in reversed(renamed):
        _pin_cloud_name(entry, unless=old[entry]["metadata"]["name"])
        await harness.annotate(entry, entry.annotations | {"moved-from": old[entry]["metadata"]["name"]})
    await _finish_hand_over(harness, since)


async def mistype_annotation(harness: DataHarness) -> None:
    """Names an object in `moved-from` that does not exist, and corrects that after the old object was pruned."""
    await prune_old_objects(harness)
    candidates = [entry for entry in _deleted_with_object(harness) if entry.kind in DATA_KINDS]
    if not candidates:
        return
    entry, before, since = harness.rng.choice(candidates), harness.git.manifests(), harness.observer.call_count()
    old_name = entry.name
    rename(entry, unused_name(harness, entry), update_references=True)
    entry.annotations["moved-from"] = f"{old_name}-typo"
    async with harness.cluster.with_faults(seconds=12.0):
        await _commit(harness, harness.git.changes_since(before))
    await harness.wait_and_check()
    await harness.annotate(entry, {"moved-from": old_name})
    await _finish_hand_over(harness, since)


async def replace(harness: DataHarness) -> None:
    """Gives an object another name and another cloud name. That asks for a deletion and a creation."""
    await prune_old_objects(harness)
    candidates = [entry for entry in _deleted_with_object(harness) if _is_replaceable(harness, entry)]
    if not candidates:
        return
    entry, before = harness.rng.choice(candidates), harness.git.manifests()
    old_resource, old, is_kept = harness.observer.resource(entry), harness.git.manifest(entry), harness.keeps(entry)
    if not is_kept:
        harness.observer.allow_deletion(entry)
    entry.name = entry.cloud_name = unused_name(harness, entry)
    entry.former_name = None
    for name in ("moved-from", "resource-name", "resource-id"):
        entry.annotations.pop(name, None)
    if entry.kind == "DBaaSDatabase":
        entry.spec["name"] = entry.cloud_name = entry.name.replace("-", "_")
    harness.observer.expect_creation(entry)
    # A database has no tags. After a lost reply to its create, the user has to confirm it: see `OPERATOR=managed`.
    async with nullcontext() if entry.kind == "DBaaSDatabase" else harness.cluster.with_faults(seconds=12.0):
        await _commit(harness, harness.git.changes_since(before))
    if is_kept:
        await harness.wait_and_check()
        harness.observer.release(old_resource)
        await harness.cluster.send(Change(old, after=None))

    async def find_problem() -> str | None:
        return await harness.find_difference() or (old_resource.alive and f"not deleted: the old resource of {entry}")

    await harness.until(find_problem)


async def prune_old_objects(harness: DataHarness) -> None:
    """Deletes the objects that an earlier move has left in the cluster."""
    if harness.git.unpruned:
        since, changes = harness.observer.call_count(), [Change(old, after=None) for old in harness.git.unpruned]
        harness.git.unpruned = []
        await harness.send(harness.shuffled(changes), COMMIT_SECONDS)
        await _finish_hand_over(harness, since)


async def _move(harness: DataHarness, names: dict[Entry, str]) -> None:
    await prune_old_objects(harness)
    before, since = harness.git.manifests(), harness.observer.call_count()
    for entry, name in names.items():
        rename(entry, name, update_references=harness.sometimes(0.6))
        if harness.sometimes(0.2):
            _pin_cloud_name(entry)
    changes = harness.git.changes_since(before)
    if harness.sometimes(0.2):
        harness.git.unpruned = [change.before for change in changes if not change.after]
        changes = [change for change in changes if change.after]
    async with harness.cluster.with_faults(harness.rng.choice((4.0, 12.0))):
        await _commit(harness, changes)
    await _finish_hand_over(harness, since)


async def _commit(harness: DataHarness, changes: list[Change]) -> None:
    """Applies and then prunes, prunes and then applies, or mixes the requests."""
    applied = harness.shuffled([change for change in changes if change.after])
    pruned = harness.shuffled([change for change in changes if not change.after])
    order = harness.rng.choice(("apply first", "apply first", "prune first", "prune first", "mixed"))
    if order == "apply first":
        await harness.send(applied, harness.rng.choice((0.0, 1.0, 8.0)))
        await asyncio.sleep(harness.rng.choice((0.0, 0.0, 1.0, 10.0)))
        await harness.send(pruned, harness.rng.choice((0.0, COMMIT_SECONDS)))
    else:
        requests = pruned + applied if order == "prune first" else harness.rng.sample(changes, len(changes))
        await harness.send(requests, harness.rng.choice((0.0, 1.0, COMMIT_SECONDS)))


async def _finish_hand_over(harness: DataHarness, since: int) -> None:
    """Checks that the new objects have taken over the resources, without any write to the cloud."""
    await harness.until(harness.find_difference)
    await harness.wait_and_check(BEYOND_DELETION_DELAY)
    await harness.until(harness.find_difference)
    harness.observer.check_no_writes(since)


async def remove_annotations(harness: DataHarness) -> None:
    """Sets the cloud names and updates the references in one commit, and removes `moved-from` in the next."""
    await prune_old_objects(harness)
    git, since = harness.git, harness.observer.call_count()
    before = git.manifests()
    for entry in git.managed():
        _pin_cloud_name(entry)
        entry.former_name = None
    await harness.send(harness.shuffled(git.changes_since(before)), COMMIT_SECONDS)
    await harness.until(harness.find_difference)
    before = git.manifests()
    for entry in git.managed():
        entry.annotations.pop("moved-from", None)
    await harness.send(harness.shuffled(git.changes_since(before)), COMMIT_SECONDS)
    await _finish_hand_over(harness, since)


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


def unused_name(harness: DataHarness, entry: Entry) -> str:
    return f"{entry.role}-v{next(harness.numbers)}"


def _choose_entries(harness: DataHarness) -> list[Entry]:
    """Returns all entries, as a new name prefix would, or up to three, preferably of those that hold data."""
    entries = harness.git.managed()
    if harness.sometimes(0.2):
        return entries
    weights = [3 if entry.kind in (*DATA_KINDS, *DATABASE_LOGIN_KINDS) else 1 for entry in entries]
    return list(dict.fromkeys(harness.rng.choices(entries, weights, k=harness.rng.choice((1, 1, 2, 3)))))


def _deleted_with_object(harness: DataHarness) -> list[Entry]:
    """Returns the entries that are neither orphaned nor adopted. A successor of the others would need an adoption."""
    git = harness.git
    return [
        entry
        for entry in git.managed()
        if not any(git.policy(candidate, "delete-policy") == "orphan" for candidate in (entry, *git.owners(entry)))
        and not entry.is_kept_as_adopted
    ]


def _is_replaceable(harness: DataHarness, entry: Entry) -> bool:
    """Whether nothing depends on the resource, and nothing protects it."""
    git = harness.git
    protected = any(git.policy(candidate, "deletion-protection") for candidate in (entry, *git.owners(entry)))
    alone = len(git.subtree(entry)) == 1 and not git.users(entry)
    return entry.kind in REPLACEABLE_KINDS and alone and not protected and not entry.adopted
