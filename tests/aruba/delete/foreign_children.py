from __future__ import annotations

from tests.support.system import System


async def create_foreign_child(system: System, parent: str, kind: str, name: str) -> str:
    """Creates a resource without an object inside the subject. Returns its ID."""
    project = (await system.status("Project", "shop"))["resourceID"]
    body = {"kind": kind, "projectId": project, "name": name}
    if parent != "Project":
        body["parentId"] = (await system.status(parent, "shop"))["resourceID"]
    return str((await system.admin("POST", "resources", body))["id"])
