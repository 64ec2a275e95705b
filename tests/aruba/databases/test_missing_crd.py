"""During an upgrade, the webhooks may know DBaaSRestore before the cluster has its CRD and its RBAC rules."""

from __future__ import annotations

import pytest

from hooks.aruba.model.catalog import Catalog
from tests.support import kinds
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import condition
from tests.support.cloud_plans import plan_report
from tests.support.faults import forbid
from tests.support.kinds import delete_subject
from tests.support.system import System, running_system

BACKUP = "DBaaSBackup"


def lists_restores(scope) -> bool:  # `scope` is the ASGI scope of a request
    return scope["path"].endswith("/dbaasrestores")


def upgrade_webhooks(system: System) -> None:
    """Replaces the webhooks with those that know DBaaSRestore, without installing its CRD."""
    installed, system.catalog = system.catalog, Catalog([*system.catalog, kinds.KINDS["DBaaSRestore"]])
    system.operator = system.start_hooks()
    system.catalog = installed


@pytest.mark.parametrize("forbidden", [pytest.param(True, marks=pytest.mark.core), False])
async def test_deletions_do_not_wait_for_a_kind_without_a_crd(forbidden):
    async with running_system(kinds=[BACKUP]) as system:
        await kinds.create_subject(system, BACKUP)
        upgrade_webhooks(system)
        if forbidden:  # the API server checks the permission before it looks for the kind
            forbid(system, lists_restores)  # the Kubernetes API responds to these requests with 403
        await delete_subject(system, BACKUP, within=20)
        await system.delete("Project", "shop")
        await until_all_deleted(system, within=60)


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


async def test_a_plan_ignores_the_kind_without_a_crd():
    async with running_system(kinds=[BACKUP]) as system:
        await kinds.create_subject(system, BACKUP)
        forbid(system, lists_restores)
        report = await plan_report(system, kinds.subject(BACKUP), delete=True)
        assert report.lines[0].startswith("- DBaaSBackup default/shop")
