"""Episodes (tasks of the user) that edit the sources or annotate objects. Each ends with all Components Ready."""

from __future__ import annotations

from copy import deepcopy
from dataclasses import replace

from tests.properties.data_campaign import renames, restores
from tests.properties.data_campaign.components.harness import ComponentsHarness
from tests.properties.data_campaign.components.sources import BASE_COMPONENT, DATA_COMPONENT, KEEP_ANNOTATIONS
from tests.properties.data_campaign.harness import BEYOND_DELETION_DELAY
from tests.properties.data_campaign.repository import DATA_KINDS, PREFIX, Entry
from tests.properties.data_campaign.situations import GUARD_WEIGHTS, ORPHAN, PROTECT
from tests.support.component.user import operator_annotations

PAUSING_INSTRUCTIONS = ({"suspend": "true"}, {"mode": "observe"})
HARMLESS_INSTRUCTIONS = ({"drift-policy": "report"}, {"timeout": "30m"}, {"on-external-delete": "report"})
GUARDS = (PROTECT, PROTECT, PROTECT, ORPHAN, ORPHAN, *KEEP_ANNOTATIONS, KEEP_ANNOTATIONS[0])  # repeated for weight
DUPLICATED_KINDS = ("BlockStorage", "ElasticIP", "Snapshot", "Backup", "KMSKey")
"""The kinds of which an upgrade adds another object."""


async def upgrade(harness: ComponentsHarness) -> None:
    edit(harness, harness.rng.choice(list(harness.git.specs)))
    async with harness.with_faults():
        await harness.commit()
    await harness.settle()


async def reapply(harness: ComponentsHarness) -> None:
    """Sets an instruction (an annotation of the Aruba operator) by hand. A reapply may not write to the cloud."""
    entry, since = harness.rng.choice(harness.git.managed()), harness.observer.call_count()
    instruction = harness.rng.choice((*PAUSING_INSTRUCTIONS, *HARMLESS_INSTRUCTIONS))
    if not instruction.keys() & entry.annotations.keys():
        await harness.annotate_by_hand(entry, {PREFIX + name: value for name, value in instruction.items()})
    for name in harness.git.specs:
        await _reconcile(harness, name)
    await harness.wait_and_check(BEYOND_DELETION_DELAY)
    if instruction in PAUSING_INSTRUCTIONS:
        await harness.annotate_by_hand(entry, {PREFIX + name: None for name in instruction})
    await harness.settle()
    harness.observer.check_no_writes(since)


async def _reconcile(harness: ComponentsHarness, name: str) -> None:
    token = f"at-{next(harness.numbers)}"
    await harness.annotate_component(name, reconcile_at=token)
    problem = f"not reapplied: the Component {name} has not handled {token}"
    await harness.until(lambda: harness.status(name).get("lastHandledReconcileAt") != token and problem)


async def guard(harness: ComponentsHarness) -> None:
    """Protects, orphans or keeps an object, or protects or orphans the Namespace."""
    if harness.sometimes(0.1):
        await harness.annotate_namespace(harness.rng.choice((PROTECT, ORPHAN)))
        return
    entries = harness.git.managed()
    # Other kinds have the weight 4 if they hold data, else 0.
    weights = [GUARD_WEIGHTS.get(item.kind, 4 * (item.kind in DATA_KINDS)) for item in entries]
    [entry] = harness.rng.choices(entries, weights)
    instruction, by_hand = harness.rng.choice(GUARDS), harness.sometimes(0.5)
    is_keep = instruction in KEEP_ANNOTATIONS
    if harness.git.placement(entry).keep if is_keep else instruction.keys() & entry.annotations.keys():
        return
    if by_hand:
        prefix = "" if is_keep else PREFIX
        await harness.annotate_by_hand(entry, {prefix + name: value for name, value in instruction.items()})
        return
    if is_keep:
        harness.git.placement(entry).keep = instruction
    else:
        entry.annotations |= instruction
    await harness.settle()


async def hand_over(harness: ComponentsHarness) -> None:
    """Moves objects to the other Component. Their placeholders, manifests marked `moved`, stay in half of the cases."""
    git, since = harness.git, harness.observer.call_count()
    entries = git.managed()
    subject = harness.choose_entry(entries, DATA_KINDS)
    old = git.placement(subject).component
    new = BASE_COMPONENT if old == DATA_COMPONENT else DATA_COMPONENT
    tree = git.subtree(subject) if harness.sometimes(0.4) else [subject]
    moved = [entry for entry in tree if git.placement(entry).component == old]
    for entry in moved:
        placeholder, placement = git.manifest(entry), git.placement(entry)
        del placeholder["spec"]
        placeholder["metadata"]["annotations"] = operator_annotations({"moved": "true"})
        placement.component, placement.placeholders = new, {old: placeholder}
    await harness.settle()
    if harness.sometimes(0.5):
        for entry in moved:
            git.placement(entry).placeholders = {}
        await harness.settle()
    harness.observer.check_no_writes(since)


async def schedule(harness: ComponentsHarness) -> None:
    """Adds a BackupSchedule that keeps one copy, raises that number, and makes two copies."""
    git, kind = harness.git, harness.rng.choice(("Backup", "Snapshot"))
    spec = {"schedule": "30 2 * * *", "keep": 1, "template": {"kind": kind}}
    entry = Entry("schedule", "BackupSchedule", "nightly", "", spec=spec, uses=("volume",), has_manifest=False)
    git.entries[entry.role] = entry
    git.placement(entry).component = git.placement(git.entries["volume"]).component
    await harness.settle()
    spec["keep"] = 3
    await harness.settle()
    for _ in range(2):
        await _copy_now(harness, entry, kind)


async def _copy_now(harness: ComponentsHarness, schedule: Entry, kind: str) -> None:
    token = f"now-{next(harness.numbers)}"
    copy = Entry(token, kind, name="", cloud_name="", owner="project", uses=("volume",), has_manifest=False)
    harness.observer.expect_creation(copy)
    await harness.annotate_by_hand(schedule, {PREFIX + "run-at": token})
    await harness.cluster.system.until(lambda: harness.live(schedule)["status"].get("lastHandledRunAt") == token)
    copy.name = copy.cloud_name = harness.live(schedule)["status"]["lastCopy"]
    harness.git.entries[copy.role], harness.git.placement(copy).component = copy, None
    await harness.until_ready(harness.git.manifest(copy))
    await harness.annotate_by_hand(schedule, {PREFIX + "run-at": None})


async def restore_database(harness: ComponentsHarness) -> None:
    """Commits a DBaaSRestore with its consent, and removes both when it has run."""
    git = harness.git
    references = {"backupReference": "dump", "databaseReference": "database"}
    entry = Entry("restore", "DBaaSRestore", "undo", cloud_name="", references=references, has_manifest=False)
    entry.uses = ("dump", "database")
    git.entries[entry.role] = entry
    git.placement(entry).component = git.placement(git.entries["database"]).component
    harness.observer.allowed_restores = 1
    await harness.annotate(git.entries["database"], {"allow-restore": entry.name})
    await harness.settle()
    git.forget(entry)
    await harness.annotate(git.entries["database"], {"allow-restore": None})
    await harness.settle()


async def restore(harness: ComponentsHarness) -> None:
    """Loses the cluster. The user restores the cloud objects and then the Components, or only the Components."""
    sources = ["saved objects", "saved objects with status"]
    if all(entry.has_manifest for entry in harness.git):  # Git has no scheduled copies
        sources += ["Git"] * 2
    source, backup = harness.rng.choice(sources), await restores.back_up(harness)
    for entry in backup.git:
        backup.git.placement(entry).placeholders = {}
        if source == "Git":
            backup.git.placement(entry).by_hand.clear()
    await restores.restore_from(harness, backup, source)
    if source != "Git":
        for spec in harness.git.specs.values():
            spec["adoptionPolicy"] = "Always"
        await harness.settle()
        for spec in harness.git.specs.values():
            del spec["adoptionPolicy"]
        await harness.settle()


def edit(harness: ComponentsHarness, component: str) -> None:
    """Makes one or two changes in the manifests of a Component, without committing them."""
    entries = [entry for entry in harness.git.inside(component) if entry.has_manifest]
    weights = [3 if entry.kind in DATA_KINDS else 1 for entry in entries]
    for entry in dict.fromkeys(harness.rng.choices(entries, weights, k=harness.rng.choice((1, 2))) if entries else ()):
        changes = [_rename, _protect]
        changes += [_grow] * 2 * (entry.kind == "BlockStorage") + [_add_another] * (entry.kind in DUPLICATED_KINDS)
        changes += [_tag] * (entry.kind in ("Project", "BlockStorage", "ElasticIP", "SecurityGroup", "KMS"))
        harness.rng.choice(changes)(harness, entry)


def _rename(harness: ComponentsHarness, entry: Entry) -> None:
    renames.rename(entry, renames.unused_name(harness, entry), update_references=harness.sometimes(0.6))


def _protect(_harness: ComponentsHarness, entry: Entry) -> None:
    entry.annotations |= PROTECT


def _grow(_harness: ComponentsHarness, entry: Entry) -> None:
    entry.spec["sizeGB"] += 10


def _tag(harness: ComponentsHarness, entry: Entry) -> None:
    entry.spec["tags"] = [f"release-{next(harness.numbers)}"]


def _add_another(harness: ComponentsHarness, entry: Entry) -> None:
    added = add_sibling(harness, entry)
    harness.git.placement(added).component = harness.git.placement(entry).component


def add_sibling(harness: ComponentsHarness, entry: Entry) -> Entry:
    name = f"extra-{next(harness.numbers)}"
    added = replace(entry, role=name, name=name, cloud_name=name, spec=deepcopy(entry.spec), annotations={})
    added.adopted, added.former_name = False, None
    harness.git.entries[name] = added
    harness.observer.expect_creation(added)
    return added
