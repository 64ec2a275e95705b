"""What a person does in the cloud console: creates resources without an object, and deletes what was left behind."""

from __future__ import annotations

from tests.properties.data_campaign.repository import TENANT, Entry
from tests.properties.data_campaign.scene import Scene

MADE_FOR = {"DBaaS": "DBaaSDatabase", "KMS": "KMSKey", "BlockStorage": "Snapshot", "Project": "BlockStorage"}
"""The kind that the person creates in a resource, or from it."""


async def create_unmanaged(scene: Scene, places: list[Entry]) -> None:
    candidates = [entry for entry in places if entry.kind in MADE_FOR]
    [base] = scene.chance.choices(candidates, [1 if entry.kind == "Project" else 4 for entry in candidates])
    kind = MADE_FOR[base.kind]
    owner, uses = ("project", (base.role,)) if kind == "Snapshot" else (base.role, ())
    properties = {"volume": {"uri": scene.observer.resource(base).uri}} if kind == "Snapshot" else {}
    await _create(scene, Entry("manual", kind, "manual", "manual", owner, uses=uses, has_manifest=False), properties)


async def create_and_adopt_volume(scene: Scene) -> None:
    spec = {"tenant": TENANT, "sizeGB": 10}
    entry = Entry("legacy", "BlockStorage", "legacy", "legacy", "project", spec, {"projectReference": "project"})
    before = scene.git.manifests()
    await _create(scene, entry, {"dataCenter": "ITBG-1"})
    entry.adopted, entry.annotations = True, {"resource-id": scene.observer.resource(entry).id}
    await scene.send(scene.git.changes_since(before))
    await scene.until(scene.not_ready)


async def delete(scene: Scene, entry: Entry) -> None:
    scene.note(f"delete {entry} in the console")
    await scene.cluster.system.admin("DELETE", f"resources/{scene.observer.resource(entry).id}")


async def _create(scene: Scene, entry: Entry, properties: dict[str, object]) -> None:
    scene.note(f"create {entry} in the console")
    scene.git.entries[entry.role] = entry
    scene.observer.expect_creation(entry)
    project = scene.observer.resource(scene.git.entries["project"])
    body = {"kind": entry.kind, "name": entry.cloud_name, "projectId": project.id, "properties": properties}
    await scene.cluster.system.admin("POST", "resources", body)
    scene.observer.check()
