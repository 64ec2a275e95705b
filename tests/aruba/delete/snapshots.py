from __future__ import annotations

from tests.support.system import System


async def create_snapshot(system: System, name: str, volume_name: str = "shop") -> str:
    """Creates a snapshot in the console. Returns its ID."""
    volume = (await system.status("BlockStorage", volume_name))["resourceID"]
    [row] = [row for row in await system.resources("BlockStorage") if row["id"] == volume]
    body = {"kind": "Snapshot", "projectId": row["projectId"], "name": name}
    return str((await system.admin("POST", "resources", body | {"properties": {"volume": {"uri": row["uri"]}}}))["id"])
