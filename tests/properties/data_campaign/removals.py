"""The last episode (task) of each seed: the user deletes objects, resolves what waits, and may then delete the rest."""

from __future__ import annotations

import asyncio

from tests.properties.data_campaign import console, situations
from tests.properties.data_campaign.expectations import Removal
from tests.properties.data_campaign.harness import BEYOND_DELETION_DELAY, DataHarness
from tests.properties.data_campaign.repository import Change, Entry, identity
from tests.properties.data_campaign.situations import CONTAINER_KINDS, ORPHAN
from tests.properties.driver.result import ViolationError
from tests.support.checks import whole_message
from tests.support.databases import valid_password


async def remove(harness: DataHarness) -> None:
    git, prune = harness.git, await situations.prepare(harness)
    removal = Removal(git, prune.objects, at_once=not prune.seconds)
    containers = [entry for entry in prune.objects if entry.kind in CONTAINER_KINDS]
    protected = [entry for entry in containers if git.policy(entry, "deletion-protection")]
    if protected and harness.sometimes(0.2):
        removal.forced = protected[0]
    await asyncio.sleep(harness.rng.choice((0.0, 2.0)))
    set_expectations(harness, removal)
    async with harness.cluster.with_faults(harness.rng.choice((10.0, 40.0))):
        if prune.with_namespace:
            await harness.cluster.delete_namespace(git.namespace)
        else:
            await harness.send([Change(git.manifest(entry), after=None) for entry in prune.objects], prune.seconds)
        if removal.forced:
            await asyncio.sleep(harness.rng.choice((1.0, 10.0)))
            await harness.cluster.remove_finalizers(git.manifest(removal.forced))
    await _await_result(harness, removal)
    if await _lift_guards(harness, removal):
        await _await_result(harness, removal)
    if harness.sometimes(0.4):
        await _delete_the_rest(harness, removal)


def set_expectations(harness: DataHarness, removal: Removal) -> None:
    for entry in harness.git:
        if reason := removal.reason_to_stay(entry):
            harness.observer.record_reason_to_stay(entry, reason)
        else:
            harness.observer.allow_deletion(entry)


async def find_leftover(harness: DataHarness, removal: Removal) -> str | None:
    git, observer, objects = harness.git, harness.observer, await harness.cluster.objects()
    for entry in git.managed():
        has_object = identity(git.manifest(entry)) in objects
        if not has_object and observer.exists(entry) and not removal.may_be_released(entry):
            return f"not deleted: the resource of {entry}, although its object is gone"
        if removal.must_be_deleted(entry) and (has_object or observer.exists(entry)):
            return f"not deleted: {entry}"
    return None


async def _await_result(harness: DataHarness, removal: Removal) -> None:
    if not all(map(removal.must_be_deleted, removal.deleted)):
        await harness.wait_and_check()
    await harness.until(lambda: find_leftover(harness, removal))
    await harness.wait_and_check(BEYOND_DELETION_DELAY)
    if "user" in harness.git.entries and harness.password_in_cloud() != valid_password():
        raise ViolationError("the password of the application has changed")


async def _lift_guards(harness: DataHarness, removal: Removal) -> bool:
    """Ends each protection and suspension. Some users keep the resources, and set `orphan` first."""
    git, without_guards = harness.git, {"deletion-protection": None, "suspend": None}
    guarded = [entry for entry in git.managed() if entry.annotations.keys() & without_guards.keys()]
    in_namespace = "deletion-protection" in git.namespace_annotations
    if not guarded and not in_namespace:
        return False
    keep = harness.sometimes(0.3)
    for entry in guarded:
        entry.annotations = {name: value for name, value in entry.annotations.items() if name not in without_guards}
        entry.annotations |= ORPHAN if keep else {}
    if in_namespace:
        del git.namespace_annotations["deletion-protection"]
        git.namespace_annotations |= ORPHAN if keep else {}
    set_expectations(harness, removal)
    for change in [ORPHAN, without_guards] if keep else [without_guards]:
        for entry in guarded:
            await harness.cluster.annotate(git.manifest(entry), change)
        if in_namespace:
            await harness.cluster.annotate_namespace(git.namespace, change)
    return True


async def _delete_the_rest(harness: DataHarness, removal: Removal) -> None:
    """Deletes all objects, and in the console what has no object. Nothing may be left in the cluster or the cloud."""
    git, observer, objects = harness.git, harness.observer, await harness.cluster.objects()
    harness.log("the user deletes everything that is left")
    remaining = [entry for entry in git.managed() if identity(git.manifest(entry)) in objects]
    released = [entry for entry in git if entry not in remaining or removal.may_be_released(entry)]
    for entry in git:
        observer.allow_deletion(entry)
    for entry in remaining:
        if removal.forced in git.owners(entry):
            await harness.annotate(entry, ORPHAN)
        elif entry in released:
            await harness.annotate(entry, {"delete-policy": "delete"})
    await harness.send(harness.shuffled([Change(git.manifest(entry), after=None) for entry in remaining]))

    async def find_problem() -> str | None:
        objects = await harness.cluster.objects()
        for entry in released:
            if identity(git.manifest(entry)) not in objects and observer.exists(entry):
                await _delete_in_console(harness, entry)
        left = sorted(objects) or [str(entry) for entry in git if observer.exists(entry)]
        return f"not deleted in the end: {left}" if left else None

    await harness.until(find_problem)


async def _delete_in_console(harness: DataHarness, entry: Entry) -> None:
    """Deletes a kept resource once nothing needs it. What waits because of it gets the consent that it asks for."""
    git, objects = harness.git, await harness.cluster.objects()
    # The subtree begins with the entry itself.
    in_the_way = list(filter(harness.observer.exists, (*git.users(entry), *git.subtree(entry)[1:])))
    if not in_the_way:
        await console.delete(harness, entry)
    for other in (other for other in in_the_way if other.has_manifest):
        status = objects.get(identity(git.manifest(other)), {}).get("status", {})
        if f"allow-delete={other.name}" in whole_message(status):
            await harness.cluster.annotate(git.manifest(other), {"allow-delete": other.name})
