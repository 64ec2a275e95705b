"""A backup is not deleted while the operator cannot list the restores that may use it."""

from __future__ import annotations

from tests.support import kinds
from tests.support.checks import condition
from tests.support.faults import forbid
from tests.support.system import running_system

BACKUP = "DBaaSBackup"


def lists_restores(scope) -> bool:  # `scope` is the ASGI scope of a request
    return scope["path"].endswith("/dbaasrestores")


async def test_restores_that_cannot_be_listed_block_the_deletion_of_a_backup_until_the_permission_arrives():
    async with running_system(kinds=["DBaaSRestore"]) as system:
        await kinds.create_subject(system, BACKUP)
        injection = forbid(system, lists_restores)
        await system.delete(BACKUP, "shop")
        await system.until(lambda: kinds.has_ready_reason(system, BACKUP, "KubernetesRefused"))
        assert "RBAC" in condition(await kinds.live_subject(system, BACKUP), "Ready")["message"]
        assert await kinds.deleted_paths(system) == []
        injection.remove()
        await system.until(lambda: kinds.is_subject_gone(system, BACKUP))
