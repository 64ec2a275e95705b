"""Episodes in which the user changes the sources, or annotates objects. Each ends when all Components are Ready."""

from __future__ import annotations

from copy import deepcopy
from dataclasses import replace

from tests.properties.data_campaign import renames, restores
from tests.properties.data_campaign.components.scene import ComponentScene
from tests.properties.data_campaign.components.sources import FIRST, KEEP, SECOND
from tests.properties.data_campaign.repository import DATA, PREFIX, Entry
from tests.properties.data_campaign.situations import GUARD_WEIGHTS, ORPHAN, PROTECT
from tests.support.checks import condition, is_settled
from tests.support.component.user import operator_annotations

TEMPORARY = ({"suspend": "true"}, {"mode": "observe"})
HARMLESS = ({"drift-policy": "report"}, {"timeout": "30m"}, {"on-external-delete": "report"})
COPIED = ("BlockStorage", "ElasticIP", "Snapshot", "Backup", "KMSKey")
"""The kinds of which an upgrade adds another object."""


async def upgrade(scene: ComponentScene) -> None:
    edit(scene, scene.chance.choice(list(scene.git.specs)))
    async with scene.disturbed():
        await scene.commit()
    await scene.settle()


async def reapply(scene: ComponentScene) -> None:
    """Sets an instruction by hand, and lets the Component apply everything again. That may not write to the cloud."""
    entry, since = scene.chance.choice(scene.git.managed()), scene.observer.last_call()
    instruction = scene.chance.choice((*TEMPORARY, *HARMLESS))
    if not instruction.keys() & entry.annotations.keys():
        await scene.annotate_by_hand(entry, {PREFIX + name: value for name, value in instruction.items()})
    for name in scene.git.specs:
        await _reconcile(scene, name)
    await scene.linger(6.0)
    if instruction in TEMPORARY:
        await scene.annotate_by_hand(entry, {PREFIX + name: None for name in instruction})
    await scene.settle()
    scene.observer.check_no_writes(since)


async def _reconcile(scene: ComponentScene, name: str) -> None:
    token = f"at-{next(scene.numbers)}"
    await scene.annotate_component(name, reconcile_at=token)

    async def missing() -> str | None:
        return (
            None if scene.status(name).get("lastHandledReconcileAt") == token else f"not reapplied: {scene.shown(name)}"
        )

    await scene.until(missing)


async def guard(scene: ComponentScene) -> None:
    """Protects, orphans or keeps an object, or protects or orphans the Namespace."""
    if scene.sometimes(0.1):
        await scene.annotate_namespace(scene.chance.choice((PROTECT, ORPHAN)))
        return
    entries = scene.git.managed()
    [entry] = scene.chance.choices(entries, [GUARD_WEIGHTS.get(item.kind, 4 * (item.kind in DATA)) for item in entries])
    instruction, by_hand = (
        scene.chance.choice((PROTECT, PROTECT, PROTECT, ORPHAN, ORPHAN, *KEEP, KEEP[0])),
        scene.sometimes(0.5),
    )
    if scene.git.place(entry).keep if instruction in KEEP else instruction.keys() & entry.annotations.keys():
        return
    if by_hand:
        prefix = "" if instruction in KEEP else PREFIX
        await scene.annotate_by_hand(entry, {prefix + name: value for name, value in instruction.items()})
        return
    if instruction in KEEP:
        scene.git.place(entry).keep = instruction
    else:
        entry.annotations |= instruction
    await scene.settle()


async def hand_over(scene: ComponentScene) -> None:
    """Moves objects to the other Component. The placeholders stay in half of the cases."""
    git, since = scene.git, scene.observer.last_call()
    entries = git.managed()
    subject = scene.chance.choices(entries, [4 if entry.kind in DATA else 1 for entry in entries])[0]
    old = git.place(subject).component
    new = FIRST if old == SECOND else SECOND
    tree = git.subtree(subject) if scene.sometimes(0.4) else [subject]
    moved = [entry for entry in tree if git.place(entry).component == old]
    for entry in moved:
        placeholder, place = git.manifest(entry), git.place(entry)
        del placeholder["spec"]
        placeholder["metadata"]["annotations"] = operator_annotations({"moved": "true"})
        place.component, place.placeholders = new, {old: placeholder}
    await scene.settle()
    if scene.sometimes(0.5):
        for entry in moved:
            git.place(entry).placeholders = {}
        await scene.settle()
    scene.observer.check_no_writes(since)


async def schedule(scene: ComponentScene) -> None:
    """Adds a BackupSchedule that keeps one copy, raises that number, and makes two copies."""
    git, kind = scene.git, scene.chance.choice(("Backup", "Snapshot"))
    spec = {"schedule": "30 2 * * *", "keep": 1, "template": {"kind": kind}}
    entry = Entry("schedule", "BackupSchedule", "nightly", "", spec=spec, uses=("volume",), has_manifest=False)
    git.entries[entry.role] = entry
    git.place(entry).component = git.place(git.entries["volume"]).component
    await scene.settle()
    spec["keep"] = 3
    await scene.settle()
    for _ in range(2):
        await _copy_now(scene, entry, kind)


async def _copy_now(scene: ComponentScene, schedule: Entry, kind: str) -> None:
    token = f"now-{next(scene.numbers)}"
    copy = Entry(token, kind, "", "", "project", uses=("volume",), has_manifest=False)
    scene.observer.expect_creation(copy)
    await scene.annotate_by_hand(schedule, {PREFIX + "run-at": token})

    async def has_run() -> bool:
        return scene.live(schedule)["status"].get("lastHandledRunAt") == token

    await scene.cluster.system.until(has_run)
    copy.name = copy.cloud_name = scene.live(schedule)["status"]["lastCopy"]
    scene.git.entries[copy.role], scene.git.place(copy).component = copy, None
    await until_ready(scene, copy)
    await scene.annotate_by_hand(schedule, {PREFIX + "run-at": None})


async def restore_database(scene: ComponentScene) -> None:
    """Commits a DBaaSRestore with its consent, and removes both when it has run."""
    git = scene.git
    references = {"backupReference": "dump", "databaseReference": "database"}
    entry = Entry("restore", "DBaaSRestore", "undo", "", None, {}, references, ("dump", "database"), has_manifest=False)
    git.entries[entry.role] = entry
    git.place(entry).component = git.place(git.entries["database"]).component
    scene.observer.allowed_restores = 1
    await scene.annotate(git.entries["database"], {"allow-restore": entry.name})
    await scene.settle()
    git.forget(entry)
    await scene.annotate(git.entries["database"], {"allow-restore": None})
    await scene.settle()


async def restore(scene: ComponentScene) -> None:
    """Loses the cluster. The user restores the cloud objects and then the Components, or only the Components."""
    sources = ["saved objects", "saved objects with status"]
    if all(entry.has_manifest for entry in scene.git):  # Git has no scheduled copies
        sources += ["Git"] * 2
    source, backup = scene.chance.choice(sources), await restores.back_up(scene)
    for entry in backup.git:
        backup.git.place(entry).placeholders = {}
        if source == "Git":
            backup.git.place(entry).by_hand.clear()
    await restores.restore_from(scene, backup, source)
    if source != "Git":
        for spec in scene.git.specs.values():
            spec["adoptionPolicy"] = "Always"
        await scene.settle()
        for spec in scene.git.specs.values():
            del spec["adoptionPolicy"]
        await scene.settle()


def edit(scene: ComponentScene, component: str) -> None:
    """Makes one or two changes in the manifests of a Component, without committing them."""
    entries = [entry for entry in scene.git.inside(component) if entry.has_manifest]
    weights = [3 if entry.kind in DATA else 1 for entry in entries]
    for entry in dict.fromkeys(
        scene.chance.choices(entries, weights, k=scene.chance.choice((1, 2))) if entries else ()
    ):
        changes = [_rename, _protect]
        changes += [_grow] * 2 * (entry.kind == "BlockStorage") + [_add_another] * (entry.kind in COPIED)
        changes += [_tag] * (entry.kind in ("Project", "BlockStorage", "ElasticIP", "SecurityGroup", "KMS"))
        scene.chance.choice(changes)(scene, entry)


def _rename(scene: ComponentScene, entry: Entry) -> None:
    renames.rename(entry, renames.unused_name(scene, entry), update_references=scene.sometimes(0.6))


def _protect(_scene: ComponentScene, entry: Entry) -> None:
    entry.annotations |= PROTECT


def _grow(_scene: ComponentScene, entry: Entry) -> None:
    entry.spec["sizeGB"] += 10


def _tag(scene: ComponentScene, entry: Entry) -> None:
    entry.spec["tags"] = [f"release-{next(scene.numbers)}"]


def _add_another(scene: ComponentScene, entry: Entry) -> None:
    added = sibling(scene, entry)
    scene.git.place(added).component = scene.git.place(entry).component


def sibling(scene: ComponentScene, entry: Entry) -> Entry:
    """Adds an entry with the same spec."""
    name = f"extra-{next(scene.numbers)}"
    added = replace(entry, role=name, name=name, cloud_name=name, spec=deepcopy(entry.spec), annotations={})
    added.adopted, added.former_name = False, None
    scene.git.entries[name] = added
    scene.observer.expect_creation(added)
    return added


async def until_ready(scene: ComponentScene, entry: Entry) -> None:
    async def missing() -> str | None:
        live = scene.live(entry)
        return (
            None if live and is_settled(live) else f"not Ready: {entry} shows {condition(live, 'Ready').get('reason')}"
        )

    await scene.until(missing)
