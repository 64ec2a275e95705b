"""Tests a project with presets: the cloud's default VPC, whose security rules are deleted only with their group."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.aruba.model.annotations import DELETE_POLICY
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.checks import condition, whole_message
from tests.support.importing import run_import  # `take_over` also adopts resources that have an owner tag
from tests.support.system import System, running_system


async def import_project_with_presets(system: System) -> list[dict[str, Any]]:
    """Imports a project with presets, and allows the deletion of everything. Returns the manifests."""
    await system.set_quirks(projectPreset=True)
    project = await kinds.create_subject(system, "Project")
    await system.annotate("Project", "shop", delete_policy="orphan")
    await system.delete("Project", "shop")
    await system.until(system.all_gone)
    _, items = await run_import(system, project, take_over=True)  # into the Namespace "adopted"
    for item in items:
        item["metadata"]["annotations"][DELETE_POLICY] = "delete"
    await system.apply(*items)
    await system.until(lambda: all_active_and_ready(system))
    return items


@pytest.mark.core
async def test_an_imported_project_can_be_deleted() -> None:
    async with running_system() as system:
        await import_project_with_presets(system)
        await system.delete("Project", "shop", namespace="adopted")
        await system.until(system.all_gone, within=300)
        assert await system.resources() == []


async def test_the_deletion_of_only_a_preset_rule_advises_the_policy_orphan() -> None:
    async with running_system() as system:
        rules = [item for item in await import_project_with_presets(system) if item["kind"] == "SecurityRule"]
        [name] = [item["metadata"]["name"] for item in rules if item["spec"]["direction"] == "Egress"]
        await system.delete("SecurityRule", name, namespace="adopted")
        await asyncio.sleep(60)
        message = condition(await system.get("SecurityRule", name, namespace="adopted"), "Ready")["message"]
        assert "only together with its SecurityGroup" in message
        assert f"{DELETE_POLICY}=orphan" in message
        assert await kinds.deleted_paths(system) == []


async def test_a_default_vpc_is_not_deleted_if_the_object_of_its_project_is_gone() -> None:
    async with running_system() as system:
        vpc = await kinds.create_subject(system, "VPC")
        await system.admin("POST", f"resources/{vpc}", {"properties": {"default": True}})
        await system.annotate("Project", "shop", suspend="true")
        await asyncio.sleep(5)
        await system.delete("Project", "shop")
        await system.patch("Project", "shop", {"metadata": {"finalizers": None}})
        await system.delete("VPC", "shop")
        await asyncio.sleep(120)
        assert "Make another resource the default" in whole_message(await system.status("VPC", "shop"))
        assert await system.calls(method="PUT") == []
