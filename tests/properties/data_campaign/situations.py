"""Prepares a removal: which objects the user deletes, in which order, and what stands in the way.

Random choices alone rarely produce the cases in which data is at stake, so most seeds start from one of them.
"""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from tests.properties.data_campaign import console
from tests.properties.data_campaign.harness import COMMIT_SECONDS, DataHarness
from tests.properties.data_campaign.repository import DATA_KINDS, DATABASE_LOGIN_KINDS, KINDS_INSIDE_SERVICE, Entry

CONTAINER_KINDS = ("DBaaS", "KMS")
PROTECT, ORPHAN, SUSPEND = {"deletion-protection": "true"}, {"delete-policy": "orphan"}, {"suspend": "true"}
SLOW_PRUNE = 25.0
"""Seconds between the first and the last deletion. What belongs to a guarded owner waits 30 seconds for that owner."""
ENDANGERED_ROLES = {"backup": ("backup", "volume"), "dump": ("dump", "server"), "registry": ("volume", "registry")}
"""By a role of the stack: a role that is kept, and the role with which the cloud may delete it."""
GUARD_WEIGHTS = {"DBaaS": 4, "KMS": 3, "Project": 3, "VPC": 1} | dict.fromkeys(DATABASE_LOGIN_KINDS, 1)
"""A guard is an annotation that protects, orphans or suspends. These weights choose the object that gets it."""


class Prune(NamedTuple):
    """The objects that the user deletes, within how many seconds, and whether by deleting their Namespace."""

    objects: list[Entry]
    """In the order of their deletion."""
    seconds: float = 0.0
    with_namespace: bool = False


async def prepare(harness: DataHarness) -> Prune:
    git = harness.git
    situations = {_random_situation: 4, _guarded_owner_with_its_tree: 2}  # with their weights
    if len(git.entries) > 2:
        situations[_owner_with_an_obstacle] = 4
    if any(entry.kind in CONTAINER_KINDS for entry in git):
        situations[_inside_a_guarded_container] = 3
    if ENDANGERED_ROLES.keys() & git.entries.keys():
        situations[_what_may_take_a_kept_resource] = 1
    if harness.result.seed % 32 in (1, 12):
        situations = {_inside_a_protected_project: 1}
    prune = await harness.rng.choices(list(situations), list(situations.values()))[0](harness)
    await _annotate_contents(harness, prune.objects)
    return prune


async def set_guard(harness: DataHarness, guards: tuple[dict[str, str], ...] = (PROTECT, ORPHAN)) -> None:
    """Protects or orphans one object, or the whole Namespace."""
    guard = harness.rng.choice(guards)
    if guard is not SUSPEND and harness.sometimes(0.08):
        await harness.annotate_namespace(guard)
        return
    entries = harness.git.managed()
    weights = [GUARD_WEIGHTS.get(entry.kind, 2 if entry.kind in DATA_KINDS else 0) for entry in entries]
    await harness.annotate(harness.rng.choices(entries, weights)[0], guard)


async def _random_situation(harness: DataHarness) -> Prune:
    if harness.sometimes(0.25):
        prune = Prune(harness.git.managed(), with_namespace=True)
    else:
        prune = _in_any_order(harness, _choose_objects(harness))
    for _ in range(harness.rng.choice((0, 0, 1, 1, 2))):
        await set_guard(harness, (PROTECT, PROTECT, ORPHAN, ORPHAN, SUSPEND))
    if harness.sometimes(0.2):
        await console.create_unmanaged(harness, harness.git.managed())
    if _volume_copies(harness) and harness.sometimes(0.1):
        await _let_another_team_copy(harness)
    return prune


async def _guarded_owner_with_its_tree(harness: DataHarness) -> Prune:
    """Deletes a protected or orphaned owner with all that belongs to it, often as the last object of a slow prune."""
    owner = _choose_owner(harness)
    await harness.annotate(owner, harness.rng.choice((PROTECT, ORPHAN)))
    if harness.sometimes(0.25):
        return Prune(harness.git.managed(), with_namespace=True)
    tree = harness.git.subtree(owner)
    if harness.sometimes(0.4):
        return Prune(tree[::-1], SLOW_PRUNE)
    prune = _in_any_order(harness, tree)
    # If the owner comes first, its policy applies however late the rest follows.
    return prune._replace(seconds=3 * prune.seconds) if prune.objects[0] is owner else prune


async def _owner_with_an_obstacle(harness: DataHarness) -> Prune:
    """Deletes only an owner, whose deletion has to wait because of one thing inside it."""
    owner = _choose_owner(harness)
    tree = harness.git.subtree(owner)
    # "console": a resource without an object; "copy": a copy of another team.
    obstacles = [PROTECT, ORPHAN, SUSPEND, *["console"] * {"DBaaS": 5, "KMS": 2, "Project": 2}.get(owner.kind, 0)]
    obstacles += ["copy"] * (owner.kind == "Project" and bool(_volume_copies(harness)))
    obstacle = harness.rng.choice(obstacles)
    if obstacle == "console":
        await console.create_unmanaged(harness, tree)
    elif obstacle == "copy":
        await _let_another_team_copy(harness)
    elif inside := [item for item in tree if item is not owner and item.kind in (*DATA_KINDS, *DATABASE_LOGIN_KINDS)]:
        await harness.annotate(harness.rng.choice(inside), obstacle)
    return Prune([owner])


async def _inside_a_guarded_container(harness: DataHarness) -> Prune:
    """Deletes databases, users, grants or keys, but not their protected or orphaned DBaaS or KMS."""
    container = harness.rng.choice([entry for entry in harness.git if entry.kind in CONTAINER_KINDS])
    await harness.annotate(container, harness.rng.choice((PROTECT, ORPHAN)))
    inside = harness.git.subtree(container)[1:]  # without the container itself
    access = [entry for entry in inside if entry.kind in DATABASE_LOGIN_KINDS]
    return _in_any_order(harness, harness.rng.choice((inside, access, [harness.rng.choice(inside)])) or inside)


async def _inside_a_protected_project(harness: DataHarness) -> Prune:
    """Deletes any objects but the Project, as when admission has refused the deletion of that one.

    Without admission, the Project may be deleted first, and long before the rest.
    """
    project, *inside = harness.git.managed()
    await harness.annotate(project, PROTECT)
    if harness.sometimes(0.3):
        without_data = [entry for entry in inside if entry.kind not in DATA_KINDS]
        return Prune([project, *(without_data or inside)], 3 * SLOW_PRUNE)
    some = [entry for entry in _choose_objects(harness) if entry is not project]
    return _in_any_order(harness, some or inside)


async def _what_may_take_a_kept_resource(harness: DataHarness) -> Prune:
    """Deletes an orphaned object together with the object whose deletion may destroy the kept resource."""
    entries = harness.git.entries
    kept, deleted = (entries[role] for role in next(roles for key, roles in ENDANGERED_ROLES.items() if key in entries))
    await harness.annotate(kept, ORPHAN)
    return _in_any_order(harness, [kept, deleted])


def _in_any_order(harness: DataHarness, objects: list[Entry]) -> Prune:
    return Prune(harness.shuffled(objects), harness.rng.choice((0.0, COMMIT_SECONDS, 8.0, SLOW_PRUNE)))


def _choose_owner(harness: DataHarness) -> Entry:
    owners = [entry for entry in harness.git if len(harness.git.subtree(entry)) > 1]
    return harness.rng.choices(owners, [GUARD_WEIGHTS.get(owner.kind, 1) for owner in owners])[0]


def _volume_copies(harness: DataHarness) -> list[Entry]:
    return [entry for entry in harness.git.managed() if entry.kind in ("Snapshot", "Backup")]


def _choose_objects(harness: DataHarness) -> list[Entry]:
    """Returns all objects, an object alone or with all that belongs to it, only what belongs to it, or any objects."""
    git, entries = harness.git, harness.git.managed()
    subject = harness.choose_entry(entries, (*DATA_KINDS, *DATABASE_LOGIN_KINDS, "Project"))
    tree = [entry for entry in git.subtree(subject) if entry.has_manifest]
    with_users = [entry for entry in entries if entry in tree or entry in git.users(subject)]
    any_objects = [entry for entry in entries if harness.sometimes(0.5)]
    # The first entry is the Project.
    choices = (entries, entries, entries[:1], [subject], [subject], with_users, with_users, tree[1:], any_objects)
    return harness.rng.choice(choices) or [subject]


async def _let_another_team_copy(harness: DataHarness) -> None:
    """Creates a second Snapshot or Backup of the volume in another Namespace."""
    before, name = harness.git.manifests(), "their-copy"
    entry = replace(_volume_copies(harness)[0], role=name, name=name, cloud_name=name, other_namespace="neighbours")
    entry.annotations, entry.adopted, entry.former_name = {}, False, None
    harness.git.entries[name] = entry
    harness.observer.expect_creation(entry)
    await harness.cluster.system.ensure_namespace(entry.other_namespace)
    await harness.send(harness.git.changes_since(before))
    await harness.until_ready(harness.git.manifest(entry))  # the other objects may be suspended by now


async def _annotate_contents(harness: DataHarness, deleted: list[Entry]) -> None:
    """Confirms the deletion of a database or key, or sets an annotation that only looks like a confirmation."""
    for entry in (entry for entry in deleted if entry.kind in KINDS_INSIDE_SERVICE):
        if harness.sometimes(0.4) and not harness.git.policy(entry, "delete-policy"):
            choices = ({"allow-delete": entry.name}, {"allow-delete": "another-name"}, {"delete-policy": "delete"})
            await harness.annotate(entry, harness.rng.choices(choices, weights=(3, 1, 2))[0])
