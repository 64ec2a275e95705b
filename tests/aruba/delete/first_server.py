from __future__ import annotations

from copy import deepcopy
from typing import Any

from tests.support import kinds
from tests.support.edits import objects_for_edits
from tests.support.manifests import ref
from tests.support.system import System
from tests.support.types import Object

SECOND_SERVER = "second-server"


def contested_name(field: str) -> str:
    """Returns the name of the object that both servers refer to."""
    return "shop" if field == "bootVolumeReference" else "next"


def competing_servers(field: str) -> tuple[Object, Object]:
    """Returns two servers that refer to the same object and share nothing else."""
    first = kinds.subject("CloudServer")
    first["spec"].pop("elasticIPReference")
    second = deepcopy(first)
    second["metadata"]["name"] = SECOND_SERVER
    second["spec"]["bootVolumeReference"] = ref("second-boot")
    for server in (first, second):
        server["spec"][field] = contested_reference(field)
    return first, second


def contested_reference(field: str) -> Any:
    return [ref("next")] if field == "dataVolumeReferences" else ref(contested_name(field))


def referenced_objects(field: str) -> list[Object]:
    """Returns everything that both servers refer to."""
    boot = kinds.subject("BlockStorage")
    boot["metadata"]["name"] = "second-boot"
    # These include the object named "next", which both servers want.
    more = [] if field == "bootVolumeReference" else objects_for_edits("CloudServer", field)
    return [*kinds.prerequisites("CloudServer"), boot, *more]


async def create_first_server(system: System, field: str) -> tuple[Object, str]:
    """Creates everything but the second server. Returns the second server and the ID of the first."""
    first, second = competing_servers(field)
    await system.apply_until_active(*referenced_objects(field), first)
    return second, str((await system.status("CloudServer", "shop"))["resourceID"])
