"""A new server waits for the rules of its groups and for its data volumes. A server that is down does not."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.fleet import fleet, running_servers
from tests.support.manifests import cloud_object, ref
from tests.support.resizing import NEW_FLAVOR, resize, running_server, servers, stack, until_server_has_reason
from tests.support.shop import apply_and_wait, until_all_ready
from tests.support.system import running_system

RULES_REFUSED = {"match": {"method": "POST", "path": "securityRules$"}, "then": {"status": 409}}


def rule(name="egress", group="shop", namespace="default", **annotations):
    spec = kinds.subject("SecurityRule")["spec"] | {"securityGroupReference": ref(group)}
    return cloud_object("SecurityRule", name, spec, namespace, **annotations)


@pytest.mark.core
async def test_a_new_server_is_created_only_after_the_rules_of_its_groups():
    async with running_system() as system:
        await system.inject_faults(RULES_REFUSED)
        await system.apply(*stack(), rule())
        status = await until_server_has_reason(system, "WaitingForReferences", text="SecurityRule default/egress")
        await asyncio.sleep(60)
        assert (status["phase"], servers(system)) == ("Pending", [])
        await system.admin("DELETE", "faults")
        await until_all_ready(system)


@pytest.mark.core
async def test_a_rule_counts_before_the_operator_has_seen_it():
    async with running_system(kinds=["CloudServer", "SecurityRule"]) as system:
        *others, server = stack()
        await apply_and_wait(system, *others)
        await system.apply(rule(suspend="true"), server)  # a suspended object gets no label
        await until_server_has_reason(system, "WaitingForReferences", text="SecurityRule default/egress")
        await system.delete("SecurityRule", "egress")
        await until_server_has_reason(system)


@pytest.mark.parametrize(
    "unrelated",
    [rule(group="other"), rule(namespace="third"), rule(mode="observe")],
    ids=["another group", "a third Namespace", "observed"],
)
async def test_other_rules_hold_no_server_back(unrelated):
    async with running_system() as system:
        await system.inject_faults(RULES_REFUSED)
        await system.apply(unrelated, *stack())
        await until_server_has_reason(system)


@pytest.mark.core
async def test_a_failing_rule_does_not_hold_back_a_replacement():
    async with running_server() as (system, old_id):
        await system.inject_faults(RULES_REFUSED)
        await system.apply(rule())
        await resize(system)
        await system.until(lambda: [s.id for s in running_servers(system).values()] not in ([], [old_id]), within=120)
        assert (await until_server_has_reason(system))["flavorName"] == NEW_FLAVOR


async def test_a_failing_rule_does_not_hold_back_a_lost_server_that_is_created_again():
    async with running_server({"ARUBA_LISTING_AGE": "30s"}) as (system, old_id):
        await system.annotate("CloudServer", "shop", on_external_delete="recreate")
        await system.inject_faults(RULES_REFUSED)
        await system.apply(rule())
        await system.admin("DELETE", f"resources/{old_id}")
        await system.until(lambda: [s.id for s in running_servers(system).values()] not in ([], [old_id]), within=600)


async def test_a_failing_rule_does_not_hold_back_an_adoption():
    async with running_system() as system:
        items = fleet(1)
        await apply_and_wait(system, *items)
        await system.annotate("CloudServer", "node-1", delete_policy="orphan")
        await system.delete_and_wait("CloudServer", "node-1")
        await system.inject_faults(RULES_REFUSED)
        items[-1]["metadata"]["annotations"] = {"arubacloud.com/adoption-policy": "always"}
        await system.apply(rule(), items[-1])
        assert (await until_server_has_reason(system, name="node-1"))["origin"] == "Adopted"


@pytest.mark.core
async def test_no_server_is_created_while_its_data_volume_has_no_resource():
    async with running_system() as system:
        items = stack()
        data = next(item for item in items if item["metadata"]["name"] == "shop-data")
        data["metadata"]["annotations"] = {"arubacloud.com/suspend": "true"}
        await system.apply(*items)
        await asyncio.sleep(90)
        await until_server_has_reason(system, "WaitingForReferences", text="BlockStorage default/shop-data")
        assert servers(system) == []
        await system.annotate("BlockStorage", "shop-data", suspend=None)
        await until_all_ready(system)
