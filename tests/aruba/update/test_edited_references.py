"""Tests that a reference may get a new name, if it still leads to the same cloud resource."""

from __future__ import annotations

import asyncio
from copy import deepcopy

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import edit, is_up_to_date
from tests.support.manifests import name_of, ref
from tests.support.system import System, running_system
from tests.support.types import MERGE_PATCH_HEADERS, Object

RESTORE_TARGET = ("VolumeRestore", "volumeReference")
"""The volume that a restore writes to need not be the volume of its backup."""


async def apply_suspended_copy(system: System, original: Object, name: str, resource_id: str | None) -> None:
    """Creates a suspended copy of an object, with its status but this ID. Nothing is sent to the cloud for it."""
    annotations = {"arubacloud.com/suspend": "true"}
    copy = {key: deepcopy(original[key]) for key in ("apiVersion", "kind", "spec")}
    await system.apply(copy | {"metadata": {"name": name, "annotations": annotations}})
    await asyncio.sleep(2)
    status = {"status": original["status"] | {"resourceID": resource_id}}
    headers = MERGE_PATCH_HEADERS
    response = await system.kube.patch(f"{system.path(original)}/{name}/status", json=status, headers=headers)
    assert response.status_code == 200, response.text


def immutable_references(kind: str) -> list[tuple[str, str]]:
    """Returns the references of the subject that no request changes, each with the kind that it leads to."""
    declaration, spec = kinds.KINDS[kind], kinds.subject(kind)["spec"]
    changeable = {*declaration.mutable, *declaration.replace.fields}  # by a request, or by a replacement
    if declaration.replace.follows_owner:
        changeable.add(declaration.owner.name)
    return [
        (field.name, field.to.kind)
        for field in declaration.references
        if field.name in spec and field.name not in changeable and not field.seed  # a seed only gives the initial data
    ]


@pytest.mark.every_kind
@pytest.mark.parametrize("kind", [kind for kind in kinds.WITH_ID if immutable_references(kind)])
async def test_a_reference_follows_a_new_name_but_not_another_resource(kind: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        since, before = await last_call_number(system), await kinds.live_subject(system, kind)
        for index, (field, target) in enumerate(immutable_references(kind)):
            reference = before["spec"][field]
            if any(field in item["spec"] for item in kinds.prerequisites(kind)) and (kind, field) != RESTORE_TARGET:
                continue  # the other references must agree with it, which the validation checks
            original = await system.get(target, reference["name"]) or {}
            await apply_suspended_copy(system, original, f"same-{index}", original["status"]["resourceID"])
            await apply_suspended_copy(system, original, f"other-{index}", "0123456789abcdef01234567")
            for name, reason in (
                ("other", "ChangeRefused"),
                ("missing", "WaitingForReferences"),
                ("same", "Available"),
            ):
                await edit(system, kind, field, ref(f"{name}-{index}"))
                await asyncio.sleep(15)
                item = await kinds.live_subject(system, kind)
                assert condition(item, "Ready")["reason"] == reason, (field, item["status"]["message"])
                assert "delete" not in item["status"].get("message", "")
                id_field = kinds.KINDS[kind].by_name[field].id_field  # such as vpcID
                assert item["status"][id_field] == before["status"][id_field]
            await edit(system, kind, field, reference)
            await system.until(lambda: is_up_to_date(system, kind))
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.kinds("Subnet")
async def test_deleting_the_target_of_a_refused_reference_edit_does_not_delete_the_object() -> None:
    async with running_system() as system:
        resource_id = await kinds.create_subject(system, "Subnet")
        other = kinds.subject("VPC")
        other["metadata"]["name"] = "other"
        await system.apply_until_active(other)
        await edit(system, "Subnet", "vpcReference", ref(name_of(other)))
        await system.until(lambda: kinds.has_ready_reason(system, "Subnet", "ChangeRefused"))
        await system.delete("VPC", "other")
        await asyncio.sleep(120)
        assert await system.get("VPC", "other") is None
        assert resource_id in [row["id"] for row in await system.resources("Subnet")]


@pytest.mark.kinds("Backup")
async def test_a_backup_follows_the_rename_of_a_volume_whose_resource_was_recreated() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "Backup")
        old = (await system.status("BlockStorage", "shop"))["resourceID"]
        await asyncio.sleep(65)  # longer than the setting propagation-window (60 s)
        await system.admin("DELETE", f"resources/{old}")
        annotations = {"arubacloud.com/on-external-delete": "recreate", "arubacloud.com/reconcile-at": "now"}
        await system.patch("BlockStorage", "shop", {"metadata": {"annotations": annotations}})
        await asyncio.sleep(30)
        volume = await system.get("BlockStorage", "shop") or {}
        assert volume["status"]["resourceID"] != old
        await apply_suspended_copy(system, volume, "renamed", volume["status"]["resourceID"])
        await edit(system, "Backup", "volumeReference", ref("renamed"))
        await system.until(lambda: is_up_to_date(system, "Backup"), within=10)
