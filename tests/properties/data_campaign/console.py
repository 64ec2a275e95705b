"""What a person does in the cloud console: creates resources without an object, and deletes what was left behind."""

from __future__ import annotations

from tests.properties.data_campaign.harness import DataHarness
from tests.properties.data_campaign.repository import TENANT, Entry

MANUAL_KINDS = {"DBaaS": "DBaaSDatabase", "KMS": "KMSKey", "BlockStorage": "Snapshot", "Project": "BlockStorage"}
"""The kind that the person creates in a resource, or from it."""


async def create_unmanaged(harness: DataHarness, places: list[Entry]) -> None:
    candidates = [entry for entry in places if entry.kind in MANUAL_KINDS]
    [base] = harness.rng.choices(candidates, [1 if entry.kind == "Project" else 4 for entry in candidates])
    kind = MANUAL_KINDS[base.kind]
    owner, uses = ("project", (base.role,)) if kind == "Snapshot" else (base.role, ())
    properties = {"volume": {"uri": harness.observer.resource(base).uri}} if kind == "Snapshot" else {}
    await _create(harness, Entry("manual", kind, "manual", "manual", owner, uses=uses, has_manifest=False), properties)


async def create_and_adopt_volume(harness: DataHarness) -> None:
    spec = {"tenant": TENANT, "sizeGB": 10}
    entry = Entry("legacy", "BlockStorage", "legacy", "legacy", "project", spec, {"projectReference": "project"})
    before = harness.git.manifests()
    await _create(harness, entry, {"dataCenter": "ITBG-1"})
    entry.adopted, entry.annotations = True, {"resource-id": harness.observer.resource(entry).id}
    await harness.send(harness.git.changes_since(before))
    await harness.until(harness.find_difference)


async def delete(harness: DataHarness, entry: Entry) -> None:
    harness.log(f"delete {entry} in the console")
    await harness.cluster.system.admin("DELETE", f"resources/{harness.observer.resource(entry).id}")


async def replace_by_namesake(harness: DataHarness, entry: Entry) -> None:
    harness.observer.allow_deletion(entry)
    await delete(harness, entry)
    await _create(harness, entry, {})


async def _create(harness: DataHarness, entry: Entry, properties: dict[str, object]) -> None:
    harness.log(f"create {entry} in the console")
    harness.git.entries[entry.role] = entry
    harness.observer.expect_creation(entry)
    project = harness.observer.resource(harness.git.entries["project"])
    body = {"kind": entry.kind, "name": entry.cloud_name, "projectId": project.id, "properties": properties}
    await harness.cluster.system.admin("POST", "resources", body)
    harness.observer.check()
