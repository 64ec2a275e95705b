"""Kubernetes denies the lists that a deletion needs: nothing is deleted, and the object says why."""

from __future__ import annotations

import asyncio
from typing import Any

from hooks.simulator import REALISTIC
from tests.support.checks import condition
from tests.support.house import KUBE, running_house
from tests.support.kubernetes_faults import is_selection, refuse
from tests.support.manifests import project, vpc


async def test_a_deletion_waits_while_kubernetes_denies_its_lists() -> None:
    async with running_house(timings=REALISTIC) as house:
        await house.apply(project(), vpc())
        await asyncio.sleep(5.2)  # the resource is ready in the cloud, but the object does not show it yet
        assert (await house.status("VPC", "net-a"))["phase"] == "Provisioning"
        api = refuse(house, is_selection)
        await house.delete("VPC", "net-a")
        await asyncio.sleep(90)
        item = await house.get("VPC", "net-a")
        assert item is not None
        assert condition(item, "Deleting")["reason"] == "ShallSynchronize"
        assert (condition(item, "Ready")["reason"], condition(item, "Stalled")["status"]) == (
            "KubernetesRefused",
            "True",
        )
        assert "may not" in item["status"]["message"]
        assert not await house.calls(method="DELETE")

        house.net.hosts[KUBE] = api
        await house.until(lambda: _gone(house), within=60)
        assert len(await house.calls(method="DELETE")) == 1


async def _gone(house: Any) -> bool:
    return await house.get("VPC", "net-a") is None
