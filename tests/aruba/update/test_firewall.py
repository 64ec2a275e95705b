"""Tests that a rule follows an edit into another group, and that a group reports the rules that have no object."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from hooks.aruba.model.annotations import DELETE_POLICY
from tests.support import console
from tests.support.checks import is_active_and_ready, whole_message
from tests.support.cloud_plans import plan_report
from tests.support.manifests import ref
from tests.support.shop import renamed, until_all_ready
from tests.support.stacks import stack_of
from tests.support.system import System, running_system

GROUP, RULE = ("SecurityGroup", "shop"), ("SecurityRule", "ingress-shop")
MOVE = {"spec": {"securityGroupReference": ref("shop-next")}}
OPEN_SSH = {"direction": "Ingress", "protocol": "TCP", "port": "22", "target": {"kind": "Ip", "value": "0.0.0.0/0"}}


@asynccontextmanager
async def running_group() -> AsyncIterator[System]:
    """Yields a system with a group and one rule, which has existed long enough to report its contents."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:
        *network, _, rule = stack_of("rules")
        await system.apply_until_active(*network, rule)
        await asyncio.sleep(70)
        yield system


async def add_group(system: System) -> None:
    await system.apply(renamed(stack_of("security-group")[-1], "shop-next"))


async def groups_of_rules(system: System) -> list[str]:
    names = {row["id"]: row["name"] for row in await system.resources("SecurityGroup", include_deleted=True)}
    return [names[row["uri"].split("/")[-3]] for row in await system.resources("SecurityRule")]


async def add_rule_in_console(system: System) -> str:
    group = await console.stored_resource(system, *GROUP)
    body = {"metadata": {"name": "from-console"}, "properties": OPEN_SSH}
    await console.call(system, "POST", f"{group['uri']}/securityRules", body)
    return (await system.resources("SecurityRule"))[-1]["id"]


async def until_reported(system: System, count: int) -> list[str]:
    async def has_count() -> bool:
        return len((await system.status(*GROUP)).get("unmanagedRules", ())) == count

    await system.until(has_count, within=120)
    return (await system.status(*GROUP)).get("unmanagedRules", [])


@pytest.mark.core
async def test_a_group_reports_a_rule_from_the_console_and_stays_ready() -> None:
    async with running_group() as system:
        rule_id = await add_rule_in_console(system)
        since = await console.last_call_number(system)
        entry = f"from-console (Ingress TCP 22 from 0.0.0.0/0, ID {rule_id})"
        assert await until_reported(system, 1) == [entry]
        await asyncio.sleep(120)
        group = await system.get(*GROUP)
        assert is_active_and_ready(group)
        assert entry in group["status"]["message"]
        [warning] = await system.event_messages(event_type="Warning")
        assert entry in warning
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{rule_id}")
        await until_reported(system, 0)
        assert "message" not in await system.status(*GROUP)


async def test_a_rule_that_outlives_its_object_is_reported_and_a_failed_listing_keeps_the_report() -> None:
    async with running_group() as system:
        await system.patch(*RULE, {"metadata": {"annotations": {DELETE_POLICY: "orphan"}}})
        await system.delete_and_wait(*RULE)
        reported = await until_reported(system, 1)
        await system.inject_faults({"match": {"path": "securityRules"}, "then": {"status": 503}})
        await asyncio.sleep(120)
        assert is_active_and_ready(await system.get(*GROUP))
        assert await until_reported(system, 1) == reported


async def test_rules_that_are_created_replaced_moved_renamed_or_deleted_are_never_reported() -> None:
    async with running_group() as system:
        await add_group(system)
        *_, egress, ingress = stack_of("rules")
        await system.apply(egress)
        await asyncio.sleep(70)
        for patch in ({"spec": {"port": "8443"}}, MOVE, {"spec": ingress["spec"]}):
            await system.patch(*RULE, patch)
            await until_all_ready(system)
        await system.apply(renamed(ingress, "ingress-store", moved_from="ingress-shop"))
        await system.until_reason("SecurityRule", "ingress-store", "Available")
        await system.delete_and_wait(*RULE)
        await system.delete_and_wait("SecurityRule", "ingress-store")
        await asyncio.sleep(60)
        assert await groups_of_rules(system) == ["shop"]
        assert await system.event_messages(event_type="Warning") == []


@pytest.mark.core
async def test_a_rule_follows_into_a_new_group_although_the_same_commit_deletes_the_old_one() -> None:
    async with running_group() as system:
        uid = (await system.get(*RULE))["metadata"]["uid"]
        await system.patch(*RULE, MOVE)
        await system.delete(*GROUP)
        await asyncio.sleep(60)
        assert "Still used by SecurityRule default/ingress-shop" in (await system.status(*GROUP))["message"]
        await add_group(system)
        await system.until_gone(*GROUP)
        await until_all_ready(system)
        assert (await system.get(*RULE))["metadata"]["uid"] == uid
        assert await groups_of_rules(system) == ["shop-next"]
        assert await system.event_messages(event_type="Warning") == []
        await system.delete_and_wait("SecurityGroup", "shop-next")
        assert await system.get(*RULE) is None


async def test_the_old_rule_is_kept_while_the_cloud_refuses_the_new_one() -> None:
    async with running_group() as system:
        await add_group(system)
        conflict = {"status": 409, "body": {"title": "A rule with this name already exists", "status": 409}}
        await system.inject_faults({"match": {"method": "POST", "path": "securityRules"}, "then": conflict})
        await system.patch(*RULE, MOVE)
        await asyncio.sleep(600)
        assert await groups_of_rules(system) == ["shop"]
        await system.admin("DELETE", "faults")
        await until_all_ready(system, within=1200)
        assert await groups_of_rules(system) == ["shop-next"]


async def test_a_rule_that_may_not_be_deleted_stays_in_its_group_and_does_not_block_the_deletion_of_the_vpc() -> None:
    async with running_group() as system:
        await add_group(system)
        await system.patch(*RULE, {"metadata": {"annotations": {DELETE_POLICY: "orphan"}}, **MOVE})
        rule = await system.until_reason(*RULE, "ChangeRefused")
        assert "may not delete" in whole_message(rule["status"])
        assert await groups_of_rules(system) == ["shop"]
        await system.patch(
            *RULE, {"metadata": {"annotations": {DELETE_POLICY: None}}, "spec": {"securityGroupReference": ref("gone")}}
        )
        await system.delete_and_wait("VPC", "shop", within=1200)
        assert await system.resources("SecurityRule") == []


async def test_plan_shows_the_move_as_a_replacement() -> None:
    async with running_group() as system:
        rule = stack_of("rules")[-1]
        rule["spec"] |= MOVE["spec"]
        result = await plan_report(system, renamed(stack_of("security-group")[-1], "shop-next"), rule)
        actions = [line.split("  ")[0] for line in result.lines if line[:1] in "+-~" and line]
        assert sorted(actions) == [
            "+ SecurityGroup default/shop-next",
            "+ SecurityRule default/ingress-shop",
            "- SecurityRule default/ingress-shop",
        ]
        assert result.data["problems"] == []
