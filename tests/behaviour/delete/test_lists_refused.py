"""Kubernetes denies the lists that a deletion needs: nothing is deleted, and the object says why."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support.checks import condition
from tests.support.faults import forbid, is_selection
from tests.support.manifests import project, vpc
from tests.support.system import running_system


@pytest.mark.quick
async def test_a_deletion_waits_while_kubernetes_denies_its_lists() -> None:
    async with running_system(timings=REALISTIC) as system:
        await system.apply(project(), vpc())
        await asyncio.sleep(5.2)  # the resource is ready in the cloud, but the object does not show it yet
        assert (await system.status("VPC", "net-a"))["phase"] == "Provisioning"
        injection = forbid(system, is_selection)
        await system.delete("VPC", "net-a")
        await asyncio.sleep(90)
        item = await system.get("VPC", "net-a")
        assert item is not None
        assert condition(item, "Deleting")["reason"] == "ShallSynchronize"
        assert (condition(item, "Ready")["reason"], condition(item, "Stalled")["status"]) == (
            "KubernetesRefused",
            "True",
        )
        assert "may not" in item["status"]["message"]
        assert not await system.calls(method="DELETE")

        injection.remove()
        await system.until(lambda: _gone(system), within=60)
        assert len(await system.calls(method="DELETE")) == 1


async def _gone(system: Any) -> bool:
    return await system.get("VPC", "net-a") is None
