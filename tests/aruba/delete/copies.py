from __future__ import annotations

import yaml

from tests.aruba.kinds.samples import sample_with_dependencies
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.pages import steps
from tests.support.system import System

PAGE = "docs/cloud/backups.md"
PROJECT, VOLUME = ("Project", "shop-prod"), ("BlockStorage", "shop-web1-data")  # each is an object's kind and name
SNAPSHOT, BACKUP = ("Snapshot", "before-upgrade"), ("Backup", "year-end")


async def create_volume_with_copies(system: System) -> None:
    """Creates a volume with the Snapshot and the protected Backup of the page."""
    [text] = [step.text for step in steps(PAGE) if step.file == "copies.yaml"]
    copies = list(yaml.safe_load_all(text.replace("web-boot", VOLUME[1])))
    for copy in copies:
        copy["metadata"]["namespace"] = "default"
    await system.apply(*sample_with_dependencies("BlockStorage", name=VOLUME[1]), *copies)  # includes the Project
    await system.until(lambda: all_active_and_ready(system))


async def delete_in_console(system: System, key: tuple[str, str]) -> str:
    """Deletes the object's resource without the operator. Returns the ID of that resource."""
    lost = str((await system.status(*key))["resourceID"])
    await system.admin("DELETE", f"resources/{lost}")
    return lost
