from __future__ import annotations

from tests.support import kinds
from tests.support.checks import whole_message
from tests.support.manifests import cloud_object, ref

KIND, BACKUP, DATABASE = "DBaaSRestore", "DBaaSBackup", "DBaaSDatabase"
RESTORE_REQUESTS = {"method": "POST", "path": "/restore$"}


def restore(name="undo", database="shop", **annotations):
    return cloud_object(KIND, name, {"backupReference": ref("shop"), "databaseReference": ref(database)}, **annotations)


def database(name="shop", **annotations):
    return cloud_object(DATABASE, name, {"dbaasReference": ref("shop"), "name": name}, **annotations)


def stack(**annotations):
    """Returns a database with these annotations, all that it needs, and its backup."""
    return [*kinds.prerequisites(DATABASE), database(**annotations), kinds.subject(BACKUP)]


async def create_stack(system, **annotations):
    await system.apply_until_active(*stack(**annotations))


async def restore_requests(system):
    return await system.calls(**RESTORE_REQUESTS)


async def until_object_has_reason(system, reason, name="undo", kind=KIND):
    """Waits until the restore, or another object, has this reason, and returns its message."""
    return whole_message((await system.until_reason(kind, name, reason, within=400))["status"])
