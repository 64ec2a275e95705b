"""Prepares a removal: which objects the user deletes, in which order, and what stands in the way.

Random choices alone rarely produce the cases in which data is at stake, so most seeds start from one of them.
"""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from tests.properties.data_campaign import console
from tests.properties.data_campaign.repository import ACCESS, CONTENTS, DATA, OTHER_TENANT, TENANT, Entry
from tests.properties.data_campaign.scene import ONE_COMMIT, Scene
from tests.support.checks import is_settled

CONTAINERS = ("DBaaS", "KMS")
PROTECT, ORPHAN, SUSPEND = {"deletion-protection": "true"}, {"delete-policy": "orphan"}, {"suspend": "true"}
SLOW_PRUNE = 25.0
"""Seconds between the first and the last deletion. What belongs to a guarded owner waits 30 seconds for that owner."""
AT_RISK = {"backup": ("backup", "volume"), "dump": ("dump", "server"), "registry": ("volume", "registry")}
"""By a role of the stack: a role that is kept, and the role with which the cloud may delete it."""
GUARD_WEIGHTS = {"DBaaS": 4, "KMS": 3, "Project": 3, "VPC": 1} | dict.fromkeys(ACCESS, 1)


class Prune(NamedTuple):
    objects: list[Entry]
    """In the order of their deletion."""
    seconds: float = 0.0
    with_namespace: bool = False


async def prepare(scene: Scene) -> Prune:
    git = scene.git
    situations = {_anything: 4, _guarded_owner_with_its_tree: 2}
    if len(git.entries) > 2:
        situations[_owner_with_an_obstacle] = 4
    if any(entry.kind in CONTAINERS for entry in git):
        situations[_inside_a_guarded_container] = 3
    if AT_RISK.keys() & git.entries.keys():
        situations[_what_may_take_a_kept_resource] = 1
    prune = await scene.chance.choices(list(situations), list(situations.values()))[0](scene)
    await _annotate_contents(scene, prune.objects)
    if "tenants" in git.namespace_annotations and scene.sometimes(0.3):
        await scene.annotate_namespace({"tenants": OTHER_TENANT})
    return prune


async def set_guard(scene: Scene, guards: tuple[dict[str, str], ...] = (PROTECT, ORPHAN)) -> None:
    """Protects or orphans one object, or the whole Namespace."""
    guard = scene.chance.choice(guards)
    if guard is not SUSPEND and scene.sometimes(0.08):
        await scene.annotate_namespace(guard)
        return
    entries = scene.git.managed()
    weights = [GUARD_WEIGHTS.get(entry.kind, 2 if entry.kind in DATA else 0) for entry in entries]
    await scene.annotate(scene.chance.choices(entries, weights)[0], guard)


async def _anything(scene: Scene) -> Prune:
    if scene.sometimes(0.25):
        prune = Prune(scene.git.managed(), with_namespace=True)
    else:
        prune = _in_any_order(scene, _choose_objects(scene))
    for _ in range(scene.chance.choice((0, 0, 1, 1, 2))):
        await set_guard(scene, (PROTECT, PROTECT, ORPHAN, ORPHAN, SUSPEND))
    if scene.sometimes(0.2):
        await console.create_unmanaged(scene, scene.git.managed())
    if _copies(scene) and scene.sometimes(0.1):
        await _let_another_team_copy(scene)
    return prune


async def _guarded_owner_with_its_tree(scene: Scene) -> Prune:
    """Deletes a protected or orphaned owner with all that belongs to it, often as the last object of a slow prune."""
    owner = _choose_owner(scene)
    await scene.annotate(owner, scene.chance.choice((PROTECT, ORPHAN)))
    if scene.sometimes(0.25):
        return Prune(scene.git.managed(), with_namespace=True)
    tree = scene.git.subtree(owner)
    if scene.sometimes(0.4):
        return Prune(tree[::-1], SLOW_PRUNE)
    prune = _in_any_order(scene, tree)
    # If the owner comes first, its policy applies however late the rest follows.
    return prune._replace(seconds=3 * prune.seconds) if prune.objects[0] is owner else prune


async def _owner_with_an_obstacle(scene: Scene) -> Prune:
    """Deletes only an owner, whose deletion has to wait because of one thing inside it."""
    owner = _choose_owner(scene)
    tree = scene.git.subtree(owner)
    obstacles = [PROTECT, ORPHAN, SUSPEND, *["console"] * {"DBaaS": 5, "KMS": 2, "Project": 2}.get(owner.kind, 0)]
    obstacles += ["copy"] * (owner.kind == "Project" and bool(_copies(scene)))
    obstacle, inside = scene.chance.choice(obstacles), [entry for entry in tree if entry.kind in (*DATA, *ACCESS)]
    if obstacle == "console":
        await console.create_unmanaged(scene, tree)
    elif obstacle == "copy":
        await _let_another_team_copy(scene)
    elif inside := [entry for entry in inside if entry is not owner]:
        await scene.annotate(scene.chance.choice(inside), obstacle)
    return Prune([owner])


async def _inside_a_guarded_container(scene: Scene) -> Prune:
    """Deletes databases, users, grants or keys, but not their protected or orphaned DBaaS or KMS."""
    container = scene.chance.choice([entry for entry in scene.git if entry.kind in CONTAINERS])
    await scene.annotate(container, scene.chance.choice((PROTECT, ORPHAN)))
    inside = scene.git.subtree(container)[1:]
    access = [entry for entry in inside if entry.kind in ACCESS]
    return _in_any_order(scene, scene.chance.choice((inside, access, [scene.chance.choice(inside)])) or inside)


async def _what_may_take_a_kept_resource(scene: Scene) -> Prune:
    """Deletes an orphaned object together with the object whose deletion may destroy the kept resource."""
    entries = scene.git.entries
    kept, deleted = (entries[role] for role in next(roles for key, roles in AT_RISK.items() if key in entries))
    await scene.annotate(kept, ORPHAN)
    return _in_any_order(scene, [kept, deleted])


def _in_any_order(scene: Scene, objects: list[Entry]) -> Prune:
    return Prune(scene.shuffled(objects), scene.chance.choice((0.0, ONE_COMMIT, 8.0, SLOW_PRUNE)))


def _choose_owner(scene: Scene) -> Entry:
    owners = [entry for entry in scene.git if len(scene.git.subtree(entry)) > 1]
    return scene.chance.choices(owners, [GUARD_WEIGHTS.get(owner.kind, 1) for owner in owners])[0]


def _copies(scene: Scene) -> list[Entry]:
    return [entry for entry in scene.git.managed() if entry.kind in ("Snapshot", "Backup")]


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
    """Creates a second Snapshot or Backup of the volume in another Namespace."""
    before, name = scene.git.manifests(), "their-copy"
    entry = replace(_copies(scene)[0], role=name, name=name, cloud_name=name, other_namespace="neighbours")
    entry.annotations, entry.adopted, entry.former_name = {}, False, None
    scene.git.entries[name] = entry
    scene.observer.expect_creation(entry)
    await scene.cluster.system.ensure_namespace(entry.other_namespace)
    await scene.cluster.annotate_namespace(entry.other_namespace, {"tenants": TENANT})
    await scene.send(scene.git.changes_since(before))

    async def missing() -> str | None:
        """The other objects may be suspended by now."""
        copy = await scene.cluster.system.get(entry.kind, name, entry.other_namespace)
        return None if is_settled(copy) else f"not Ready: {entry}"

    await scene.until(missing)


async def _annotate_contents(scene: Scene, deleted: list[Entry]) -> None:
    """Confirms the deletion of a database or key, or sets an annotation that only looks like a confirmation."""
    for entry in (entry for entry in deleted if entry.kind in CONTENTS):
        if scene.sometimes(0.4) and not scene.git.policy(entry, "delete-policy"):
            choices = ({"allow-delete": entry.name}, {"allow-delete": "another-name"}, {"delete-policy": "delete"})
            await scene.annotate(entry, scene.chance.choices(choices, (3, 1, 2))[0])
