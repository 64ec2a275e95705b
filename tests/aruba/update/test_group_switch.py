"""Tests that a server loses no traffic when one commit replaces its security group."""

import asyncio
from contextlib import asynccontextmanager

import pytest

from tests.support import console
from tests.support.checks import whole_message
from tests.support.manifests import ref
from tests.support.shop import renamed, until_all_ready
from tests.support.stacks import stack_of
from tests.support.system import running_system

SERVER, RULE = ("CloudServer", "shop"), ("SecurityRule", "ingress-shop")
NEW_GROUP = renamed(stack_of("security-group")[-1], "shop-next")
SWITCH = {"spec": {"securityGroupReferences": [ref("shop-next")]}}
MOVE = {"spec": {"securityGroupReference": ref("shop-next")}}
ACTION = "associateDisassociateSecurityGroups"
REFUSAL = {"status": 503, "body": {"title": "Not available", "status": 503}}


@asynccontextmanager
async def server_with_rule():
    async with running_system() as system:
        manifests = [item for item in stack_of("server") if item["kind"] != "SecurityRule"]
        await system.apply_until_active(*manifests, stack_of("rules")[-1])
        yield system


async def steps_since(system, since):
    """Returns the accepted requests that create a rule, switch the groups or delete a rule."""
    names = {"POST": "create rule", "DELETE": "delete rule"}
    accepted = [call for call in await system.writes(since) if call["status"] < 300]
    relevant = [call for call in accepted if ACTION in call["path"] or "securityRules" in call["path"]]
    return ["switch" if ACTION in call["path"] else names[call["method"]] for call in relevant]


@pytest.mark.core
@pytest.mark.parametrize("failing", ["securityRules", ACTION])
async def test_the_new_rule_comes_first_then_the_switch_and_then_the_old_rule_goes(failing):
    async with server_with_rule() as system:
        since = await console.last_call_number(system)
        await system.inject_faults({"match": {"method": "POST", "path": failing}, "then": REFUSAL})
        await system.apply(NEW_GROUP)
        await system.patch(*SERVER, SWITCH)
        await system.patch(*RULE, MOVE)
        await system.delete("SecurityGroup", "shop")
        await asyncio.sleep(400)
        if failing == ACTION:
            assert await steps_since(system, since) == ["create rule"]
            assert "until CloudServer default/shop has its new" in whole_message(await system.status(*RULE))
        else:
            assert await steps_since(system, since) == []
            assert "are in effect: SecurityRule default/ingress-shop" in whole_message(await system.status(*SERVER))
        await system.admin("DELETE", "faults")
        await system.until_gone("SecurityGroup", "shop", within=3600)
        await until_all_ready(system)
        assert await steps_since(system, since) == ["create rule", "switch", "delete rule"]


@pytest.mark.core
@pytest.mark.parametrize("failing", ["securityRules", ACTION])
async def test_a_revert_halfway_leaves_the_server_in_its_group_and_never_without_a_rule(failing):
    async with server_with_rule() as system:
        server, rule = await system.get(*SERVER), await system.get(*RULE)
        since = await console.last_call_number(system)
        await system.inject_faults({"match": {"method": "POST", "path": failing}, "then": REFUSAL})
        await system.apply(NEW_GROUP)
        await system.patch(*SERVER, SWITCH)
        await system.patch(*RULE, MOVE)
        await asyncio.sleep(400)
        await system.patch(*SERVER, {"spec": server["spec"]})
        await system.patch(*RULE, {"spec": rule["spec"]})
        await system.delete("SecurityGroup", "shop-next")
        await system.admin("DELETE", "faults")
        await system.until_gone("SecurityGroup", "shop-next", within=3600)
        await until_all_ready(system)
        rules = 2 if failing == ACTION else 1
        assert await steps_since(system, since) == ["create rule"] * rules + ["delete rule"] * rules


@pytest.mark.core
async def test_a_rule_for_traffic_from_the_group_is_replaced_in_the_same_order():
    async with server_with_rule() as system:
        rule = renamed(stack_of("rules")[-1], "from-shop")
        target = {"type": "SecurityGroup", "securityGroupReference": ref("shop")}
        rule["spec"] |= {"securityGroupReference": ref("database"), "target": target}
        await system.apply_until_active(renamed(NEW_GROUP, "database"), rule, NEW_GROUP)
        since = await console.last_call_number(system)
        await system.inject_faults({"match": {"method": "POST", "path": ACTION}, "then": REFUSAL})
        await system.patch("SecurityRule", "from-shop", {"spec": {"target": MOVE["spec"]}})
        await system.patch(*SERVER, SWITCH)
        await asyncio.sleep(400)
        assert await steps_since(system, since) == ["create rule"]
        await system.admin("DELETE", "faults")
        await until_all_ready(system, within=3600)
        assert await steps_since(system, since) == ["create rule", "switch", "delete rule"]


@pytest.mark.core
async def test_a_rule_leaves_a_group_in_which_the_server_stays():
    async with server_with_rule() as system:
        since = await console.last_call_number(system)
        await system.apply(NEW_GROUP)
        await system.patch(*RULE, MOVE)
        await asyncio.sleep(300)
        assert await steps_since(system, since) == ["create rule", "delete rule"]


@pytest.mark.core
async def test_a_dropped_group_is_detached_although_a_rule_of_the_remaining_group_fails():
    async with server_with_rule() as system:
        await system.apply_until_active(NEW_GROUP)
        await system.patch(*SERVER, {"spec": {"securityGroupReferences": [ref("shop"), ref("shop-next")]}})
        await until_all_ready(system)
        await system.inject_faults({"match": {"method": "POST", "path": "securityRules"}, "then": REFUSAL})
        await system.patch(*RULE, MOVE)
        await asyncio.sleep(60)
        since = await console.last_call_number(system)
        await system.patch(*SERVER, SWITCH)
        await asyncio.sleep(120)
        assert await steps_since(system, since) == ["switch"]
