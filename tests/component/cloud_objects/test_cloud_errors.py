"""An error of the cloud is shown with its cause first, and only once: in statuses, Events, `tree` and `why`."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from tests.support.checks import condition
from tests.support.component.cloud_objects import NETWORK, PROJECT, dbaas, disk, running_both_operators
from tests.support.component.commands import Commands
from tests.support.component.user import blueprint, component

pytestmark = pytest.mark.core
EXPLANATION = "The cloud does not offer spec.flavorName DBO2A44: choose another one, such as DBO2A4"


def flattened(output: str) -> str:
    return " ".join(output.split())


async def refuse_volumes(system, status: int, **response) -> None:
    match = {"method": "POST", "path": "/blockStorages$"}
    await system.inject_faults({"match": match, "times": None, "then": {"status": status, **response}})


async def test_a_refused_flavor_is_explained_first_up_to_the_topmost_component_and_a_retry_is_no_new_event():
    async with running_both_operators() as platform:
        user, system = platform.user, platform.system
        await user.apply(blueprint("child", *NETWORK, dbaas(flavor="DBO2A44")))
        await platform.deploy(yaml.safe_dump(component("child")), state="Error")
        await asyncio.sleep(5)
        first = (await user.get("DBaaS", "shop"))["status"]
        assert first["message"].startswith(EXPLANATION)
        assert first["message"].rpartition("The cloud said: ")[2] == first["lastError"]
        parents = [await user.get("Component", name) for name in ("child", "app")]
        assert [EXPLANATION in condition(parent, "Ready")["message"] for parent in parents] == [True, True]
        assert EXPLANATION in await Commands(user)("component tree app")
        why = flattened(await Commands(user)("component why app"))
        assert why.index(EXPLANATION) < why.index("--show-requests") < why.index("The cloud said: ")

        events = await user.event_messages()
        await asyncio.sleep(100)
        assert (await user.get("DBaaS", "shop"))["status"]["lastError"] != first["lastError"]  # another trace ID
        assert await user.event_messages() == events
        assert len(await system.events(kind="DBaaS", reason="ValidationFailed")) == 1


async def test_the_page_of_a_gateway_does_not_displace_the_next_step():
    async with running_both_operators() as platform:
        await refuse_volumes(platform.system, 400, body={"title": "Quota", "detail": "Very long. " * 40 + "End"})
        await platform.deploy(PROJECT, disk(), state="Processing")
        await asyncio.sleep(30)
        message = (await platform.user.get("BlockStorage", "data"))["status"]["message"]
        assert message.index("Ask Aruba to raise the quota") < 250
        assert message.endswith("Very long. End")


async def test_in_an_outage_why_lists_the_objects_of_all_components_below_one_cause():
    async with running_both_operators() as platform:
        await platform.user.apply(blueprint("child", disk()))
        await platform.deploy(*NETWORK, yaml.safe_dump(component("child")))
        await platform.system.inject_faults({"match": {}, "then": {"status": 503}})
        await asyncio.sleep(1500)
        run = Commands(platform.user)
        for line in ("component why app", "aruba why vpc/shop subnet/shop blockstorage/data"):
            output = flattened(await run(line))
            assert output.count("HTTP 503") == 1, output
            assert all(name in output for name in ("VPC default/shop", "Subnet default/shop", "default/data"))
        assert "The same cause affects 4 more: " in await run("component why app")
        assert len(await run.root_causes("component why app")) == 5


async def test_why_sums_up_equal_refusals_but_not_different_ones():
    async with running_both_operators() as platform:
        errors = [{"field": "Quota", "message": "The limit has been reached"}]
        await refuse_volumes(platform.system, 400, body={"title": "Invalid", "errors": errors})
        await platform.deploy(*NETWORK, disk("first"), disk("second"), dbaas(flavor="DBO2A44"), state="Error")
        await asyncio.sleep(100)
        output = flattened(await Commands(platform.user)("component why app"))
        assert (output.count("The limit has been reached"), output.count(EXPLANATION)) == (1, 1)
        assert "The same cause affects 1 more: BlockStorage default/second" in output
