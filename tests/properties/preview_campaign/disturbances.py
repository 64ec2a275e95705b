"""What others do while the user works: outages, edits in the cloud's console, and new data."""

from __future__ import annotations

from tests.properties.preview_campaign.environment import Environment
from tests.properties.preview_campaign.manifests import CLAIM_SPEC, Manifests
from tests.properties.preview_campaign.repository import PVC, Entry, key_of, kind_of, name_of
from tests.support.types import Object

CREATION_TIME = 3.0
"""Seconds in which the cloud creates a volume or a database."""


class Disturbances:
    def __init__(self, env: Environment) -> None:
        self.late_data: set[str] = set()
        """The data that was added after a question had been listed."""
        self._env = env
        self._is_cloud_down = False

    async def stop_cloud(self) -> None:
        if self._env.system:
            await self._env.system.inject_faults({"match": {"path": "/projects"}, "then": {"status": 503}})
            self._is_cloud_down = True

    def stop_operator(self) -> None:
        if self._env.replicas:
            self._env.replicas.kill(at_once=True)

    async def end_outages(self) -> None:
        if self._is_cloud_down:
            await self._env.system.admin("DELETE", "faults")
            self._is_cloud_down = False
        if self._env.replicas:
            self._env.replicas.ensure_running()

    async def edit_in_console(self, key: str) -> None:
        """Deletes a rule, or adds a tag to another resource."""
        system = self._env.system
        resource_id = self._env.observer.live[key].get("status", {}).get("resourceID")
        for row in await system.resources(kind_of(key)):
            if row["id"] == resource_id and row["kind"] == "SecurityRule":
                await system.admin("DELETE", f"resources/{resource_id}")
            elif row["id"] == resource_id:
                await system.admin("POST", f"resources/{resource_id}", {"metadata": {"tags": [*row["tags"], "edited"]}})

    async def add_data(self, listed: set[str]) -> str | None:
        """Adds data inside one of these objects, or inside the owner of one of them. Returns its key."""
        manifest = next(filter(None, map(self._data_inside, sorted(listed, reverse=True))), None)
        if manifest is None:
            return None
        await self._env.admin.apply(manifest)
        await self._env.admin.clock.sleep(CREATION_TIME)
        key = key_of(manifest["kind"], manifest["metadata"]["name"])
        self.late_data.add(key)
        return key

    def _data_inside(self, key: str) -> Object | None:
        live = self._env.observer.live.get(key)
        if live is None:
            return None
        name = f"late{len(self.late_data) + 1}"
        if owners := live["metadata"].get("ownerReferences") if live["kind"] == PVC else None:
            metadata = {"name": f"data-{owners[0]['name']}-{len(self.late_data) + 1}", "ownerReferences": owners}
            return {"apiVersion": "v1", "kind": PVC, "metadata": metadata, "spec": CLAIM_SPEC}
        if live["kind"] == "DBaaS":
            entry = Entry("DBaaSDatabase", "", (name_of(key),))
        elif live["kind"] == "BlockStorage":
            entry = Entry("BlockStorage", "", (live["spec"]["projectReference"]["name"],))
        else:
            return None
        manifest = Manifests().build(name, entry)
        del manifest["metadata"]["labels"]
        return manifest
