"""What follows a resource to a new object: in a rename, in `undelete`, and in a restore with or without the status."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from hooks.aruba.manifests.crd import status_schema
from hooks.aruba.model.resource_status import resource_fields, resource_status
from tests.aruba.adopt.lost_cluster import lose_cluster
from tests.aruba.kinds.data import CONSOLE_TAGS, kind_data
from tests.support import kinds
from tests.support.checks import condition
from tests.support.cloud_commands import run_command
from tests.support.console import last_call_number
from tests.support.databases import set_password, valid_password
from tests.support.second_cluster import apply_saved_objects, restore_status, second_cluster
from tests.support.shop import renamed, until_all_ready
from tests.support.system import System, running_system
from tests.support.types import Object

OBJECT_FIELDS = {
    # The progress of one object, and its report.
    *("phase", "message", "details", "conditions", "observedGeneration", "phaseStartTime", "lastProgressTime"),
    *("nextAttemptTime", "refusedSince", "missingSince", "lastError", "readFailure", "remainingCopies", "conflict"),
    *("lastChange", "waitingChanges", "lostResourceID", "lastHandledReconcileAt"),
    # What each object proves or reads for itself.
    *("resourceID", "account", "installation", "cloudState", "differingFields", "namesakes", "unmanagedRules"),
    *("ownerTag", "tenantAdded", "connectionState", "lastResult", "lastRunTime"),
    # What depends on its name, its references or its Namespace.
    *("boundReferences", "inheritedPolicies", "connection"),
}
"""The status fields that do not follow the resource. Neither do the references that a spec omits."""

SECRET_RECORDS = {"seenSecret", "sentSecret", "secretDigest"}
LOST_IN_A_RESTORE = {"nodePoolsMade", *SECRET_RECORDS}
"""Only the status knows these, and a restored status proves nothing. So a password or key is sent again."""
FREQUENT_READS = {"ARUBA_LISTING_AGE": "10s"}


@pytest.mark.quick
def test_every_status_field_belongs_either_to_the_resource_or_to_the_object() -> None:
    for name, kind in kinds.KINDS.items():
        fields = set(status_schema(kind)["properties"])
        of_object = OBJECT_FIELDS | {field.name for field in kind.references if field.inherited}
        assert fields - resource_fields(kind) - of_object == set(), (
            f"{name}: add it to RESOURCE_FIELDS or OBJECT_FIELDS"
        )
        assert resource_fields(kind) & of_object == set()


def manifests_of(kind: str) -> list[Object]:
    """Returns all that the subject needs, and then the subject, which only reports drift."""
    subject = kinds.subject(kind)
    subject["metadata"]["annotations"] = {"arubacloud.com/drift-policy": "report"}
    return [*kinds.prerequisites(kind), subject]


async def rename(system: System, kind: str) -> str:
    """Renames the subject, and returns its new name."""
    old_name = kinds.name(kind)
    await system.apply(renamed(kinds.subject(kind), "renamed", moved_from=old_name, drift_policy="report"))
    await system.delete_and_wait(kind, old_name)
    return "renamed"


async def undelete(system: System, kind: str) -> None:
    await system.annotate(kind, kinds.name(kind), deletion_protection="true")
    await system.delete(kind, kinds.name(kind))
    await system.until_reason(kind, kinds.name(kind), "DeletionBlocked")
    assert await run_command(system, f"undelete {kind} {kinds.name(kind)}") == 0


async def restore(target: System, kind: str, saved: list[Object]) -> None:
    """Restores the saved objects with their status, or else the manifests."""
    await set_password(target, valid_password())
    await target.annotate("Namespace", "default", adoption_policy="restore")
    if saved:
        await apply_saved_objects(saved, target)
    else:
        await target.apply(*manifests_of(kind))
    for item in saved:
        await restore_status(item, target)
    await asyncio.sleep(5)  # until then, a restored status says Active
    await target.until(target.all_active)


@asynccontextmanager
async def transferred(system: System, kind: str, transfer: str) -> AsyncIterator[tuple[System, str]]:
    """Gives the subject's resource a new object. Yields the cluster that has this object, and its name."""
    if transfer == "rename":
        yield system, await rename(system, kind)
    elif transfer == "undelete":
        await undelete(system, kind)
        yield system, kinds.name(kind)
    else:
        saved = await lose_cluster(system)
        async with second_cluster(system, **FREQUENT_READS) as second:
            await restore(second, kind, saved if transfer == "restore with status" else [])
            yield second, kinds.name(kind)


async def drift_of(system: System, kind: str, resource_id: str) -> Object:
    """Returns a change in the console that the operator could correct; empty if the kind has none."""
    if kind in kinds.WITH_EDITABLE_TAGS:
        [resource] = [row for row in await system.resources(kind) if row["id"] == resource_id]
        return {"metadata": {"tags": [*resource["tags"], "console"]}}
    change, reaction = kind_data(kind).drift
    return change if reaction == "PUT" else {}


@pytest.mark.every_kind("KaaS", "CloudServer", "BlockStorage")
@pytest.mark.parametrize("transfer", ["rename", "undelete", "restore", "restore with status"])
@pytest.mark.parametrize("kind", [*kinds.WITH_ID, *kinds.BY_NAME])
async def test_a_new_object_keeps_the_resource_and_what_is_known_of_it(kind, transfer, tmp_path, monkeypatch) -> None:
    """It has the same ID, origin, attachments and node pools, and a change in the console is still only reported."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))  # `undelete` saves the object there
    is_restore = transfer.startswith("restore")
    sends_secret = is_restore and any(kinds.KINDS[item["kind"]].rotation for item in manifests_of(kind))
    async with running_system(environ=FREQUENT_READS) as system:
        await set_password(system, valid_password())  # for the user of a database
        await system.apply_until_active(*manifests_of(kind))
        await until_all_ready(system)
        resource_id = (await kinds.subject_status(system, kind))["resourceID"]
        # The request with a tunnel's key also has the tags of the spec.
        drift = {} if sends_secret else await drift_of(system, kind, resource_id)
        if drift:
            await system.admin("POST", f"resources/{resource_id}", drift)
            await system.until_reason(kind, kinds.name(kind), "Drifted")
        old = await kinds.live_subject(system, kind)
        since = await last_call_number(system)

        async with transferred(system, kind, transfer) as (cluster, name):
            await asyncio.sleep(30)  # enough for a correction of the drift
            new = await cluster.get(kind, name)

        assert new["metadata"]["uid"] != old["metadata"]["uid"]
        assert new["status"]["resourceID"] == resource_id
        assert condition(new, "Ready")["reason"] == ("Drifted" if drift else "Available")
        assert [call["method"] for call in await system.writes(since)] == (["PUT"] if sends_secret else [])
        lost = LOST_IN_A_RESTORE if is_restore else set()
        assert facts_of(new, without=lost) == facts_of(old, without=lost)


@pytest.mark.kinds("VPC")
async def test_a_restore_only_reports_the_drift_of_a_resource_that_has_lost_its_owner_tag() -> None:
    async with running_system() as system:
        await system.apply_until_active(*manifests_of("VPC"))
        resource_id = (await kinds.subject_status(system, "VPC"))["resourceID"]
        await system.admin("POST", f"resources/{resource_id}", CONSOLE_TAGS)  # they replace all tags
        writes = await system.writes()
        async with transferred(system, "VPC", "restore with status") as (cluster, name):
            await cluster.until_reason("VPC", name, "Drifted")
        assert await system.writes() == writes


def facts_of(item: Object, without: set[str]) -> Object:
    facts = resource_status(kinds.KINDS[item["kind"]], item["status"])
    return {name: value for name, value in facts.items() if name not in without}
