"""The operator reports impossible or overlapping address ranges of subnets."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.create.rejections import calls_to_collection, rejection_message
from tests.support import kinds
from tests.support.checks import condition
from tests.support.shop import renamed
from tests.support.system import running_system
from tests.support.types import Object

pytestmark = [pytest.mark.field_case(27), pytest.mark.kinds("Subnet")]

INVALID_RANGES = {
    "not-an-address": ("999.168.1.0/24", "is not an IPv4 range"),
    "host-bits": ("10.0.0.5/24", "is not an IPv4 range: 10.0.0.5/24 has host bits set"),
    "public": ("8.8.8.0/24", "is not inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16"),
    "half-public": ("172.0.0.0/8", "is not inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16"),
    "prefix-too-long": ("10.0.0.0/33", "is not an IPv4 range"),
}
"""For each name of a subnet: its range, and a part of the message about it."""


def subnet(name: str, cidr: str) -> Object:
    return renamed(kinds.subject("Subnet", cidr=cidr), name)


async def test_an_impossible_range_is_rejected_before_any_call() -> None:
    """The message says what is wrong. The schema already rejects a value that is not an IPv4 range."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, "Subnet")
        for cidr in ("fd00::/64", "10.0.0.0", "10.0.0.0/24,10.1.0.0/24"):
            response = await system.kube.post(system.path(subnet("refused", cidr)), json=subnet("refused", cidr))
            assert (response.status_code, "spec.cidr" in response.json()["message"]) == (422, True)
        await system.apply(*(subnet(name, cidr) for name, (cidr, _) in INVALID_RANGES.items()))
        await asyncio.sleep(40)
        assert await calls_to_collection(system, "Subnet") == []
        for name, (cidr, text) in INVALID_RANGES.items():
            message = await rejection_message(system, "Subnet", name)  # also checks that the object is Failed
            assert message.startswith(f"validation failed: [CidrMustBeValid] spec.cidr {cidr} ")
            assert text in message
        for number, name in enumerate(INVALID_RANGES):
            await system.patch("Subnet", name, {"spec": {"cidr": f"10.0.{number}.0/24"}})
        await system.until(system.all_active, within=30)
        assert len(await system.calls(method="POST", path="/subnets")) == len(INVALID_RANGES)


@pytest.mark.parametrize("in_console", [False, True], ids=["other subnet has an object", "made in the console"])
async def test_a_range_that_overlaps_another_subnet_is_not_sent(in_console: bool) -> None:
    """Unlike the cloud's message, the operator's names the other subnet. The create is sent when that is gone."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, "Subnet")
        if in_console:
            project = (await system.status("Project", "shop"))["resourceID"]
            network = {"type": "Advanced", "network": {"address": "10.7.0.0/16"}}
            body = {"kind": "Subnet", "projectId": project, "name": "first-here", "properties": network}
            other = (await system.admin("POST", "resources", body))["id"]
        else:
            await system.apply_until_active(subnet("first-here", "10.7.0.0/16"))
            other = (await system.status("Subnet", "first-here"))["resourceID"]
        posts = len(await system.calls(method="POST", path="/subnets"))
        await system.apply(subnet("second-here", "10.7.9.0/24"))
        await system.until_reason("Subnet", "second-here", "IntentionValidationFailed", within=10)
        await asyncio.sleep(60)
        message = await rejection_message(system, "Subnet", "second-here")
        assert message.startswith("validation failed: [CidrMustNotOverlap] spec.cidr 10.7.9.0/24 overlaps 10.7.0.0/16 ")
        assert f"of subnet 'first-here' ({other}) in the same VPC" in message
        assert len(await system.calls(method="POST", path="/subnets")) == posts
        await (system.admin("DELETE", f"resources/{other}") if in_console else system.delete("Subnet", "first-here"))
        await system.until(system.all_active, within=120)
        assert len(await system.calls(method="POST", path="/subnets")) == posts + 1


async def test_one_of_two_overlapping_subnets_that_are_created_at_the_same_time_fails() -> None:
    """The cloud accepts one. The other shows the cloud's message, until its retry finds the overlap before any POST."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, "Subnet")
        await system.apply(subnet("one-half", "10.7.0.0/17"), subnet("the-whole", "10.7.0.0/16"))
        await asyncio.sleep(10)
        phases = {name: (await system.status("Subnet", name))["phase"] for name in ("one-half", "the-whole")}
        assert sorted(phases.values()) == ["Active", "Failed"]
        [loser] = [name for name, phase in phases.items() if phase == "Failed"]
        live = await system.get("Subnet", loser) or {}
        assert condition(live, "Failed")["reason"] == "ValidationFailed"
        assert "Network.Address: subnet.cidr overlaps with an existing subnet" in live["status"]["message"]
        await asyncio.sleep(80)
        live = await system.get("Subnet", loser) or {}
        assert condition(live, "Failed")["reason"] == "IntentionValidationFailed"
        assert "[CidrMustNotOverlap]" in live["status"]["message"]
        assert len(await system.calls(method="POST", path="/subnets")) == 2
        await system.patch("Subnet", loser, {"spec": {"cidr": "10.8.0.0/24"}})
        await system.until(system.all_active, within=20)
