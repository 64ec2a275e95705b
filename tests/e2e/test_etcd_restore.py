"""Follows the guide for a snapshot of etcd on a real control plane, after the cloud has moved on."""

from __future__ import annotations

import asyncio

import pytest

from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.install_environment import AdminShell
from tests.e2e.pages import follow_page
from tests.e2e.system import real_system
from tests.support.console import last_call_number
from tests.support.manifests import cloud_object, ref
from tests.support.stacks import stack_of

pytestmark = pytest.mark.real_time

GUIDE = "docs/operate/restore.md"
RESTORE = "Restore a snapshot of etcd"
RULE = ("SecurityRule", "ingress-shop")
NEW_TAGS = {"spec": {"tags": ["after-the-snapshot"]}}


def volume(name: str) -> dict:
    return cloud_object("BlockStorage", name, {"sizeGB": 20, "projectReference": ref("shop")})


async def test_the_guide_restores_a_snapshot_without_undoing_later_changes(empty_cluster: ControlPlane, tmp_path):
    admin = AdminShell(empty_cluster, tmp_path / "work")
    async with real_system(empty_cluster, tmp_path) as system:
        await system.apply_until_active(*stack_of("rules"), volume("older"))
        empty_cluster.save_snapshot(tmp_path / "snapshot")

        await system.delete_and_wait(*RULE)
        await system.delete_and_wait("BlockStorage", "older")
        await system.patch("VPC", "shop", NEW_TAGS)
        await system.apply_until_active(volume("newer"))
        await system.until_no_writes()
        resources, since = {row["id"] for row in await system.resources()}, await last_call_number(system)

        url = await asyncio.to_thread(empty_cluster.restore_snapshot, tmp_path / "snapshot")

        async def start_the_usual_servers(_command: str) -> str:
            await asyncio.to_thread(empty_cluster.restart)
            await system.restart_metacontroller()
            return ""

        instead = {
            "--server=": lambda command: admin.sh(command.replace("https://127.0.0.1:7443", url)),
            "rollout restart": start_the_usual_servers,
        }
        await follow_page(admin, GUIDE, [f"{RESTORE}/1.", f"{RESTORE}/2."], instead)
        for key, reason in ((RULE, "Observing"), (("BlockStorage", "older"), "ExternallyDeleted")):
            await system.until_reason(*key, reason)
        assert "after-the-snapshot" not in str((await system.get("VPC", "shop"))["spec"])

        await system.patch("VPC", "shop", NEW_TAGS)
        await system.delete(*RULE)
        await system.delete("BlockStorage", "older")
        assert await system.writes(since) == []

        await follow_page(admin, GUIDE, [f"{RESTORE}/3."])
        await system.until_gone(*RULE)
        await system.until_gone("BlockStorage", "older")
        admin.write("backup.yaml", volume("newer"))
        admin.write("passwords.yaml", {"apiVersion": "v1", "kind": "List", "items": []})
        await follow_page(admin, GUIDE, [f"Restore from a backup/{number}." for number in (3, 4, 5)])
        assert {row["id"] for row in await system.resources()} == resources
        assert [call for call in await system.writes(since) if call["method"] != "PUT"] == []

        await system.delete_and_wait("BlockStorage", "newer")  # the restored object manages its resource again
        assert len(await system.resources()) == len(resources) - 1
