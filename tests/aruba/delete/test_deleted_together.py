"""Tests that a deletion that must wait destroys nothing first, even if the children are deleted too."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.annotations import PROTECTION
from tests.aruba.connectivity.peerings import create_foreign_mirror, peering, vpc
from tests.support import kinds
from tests.support.databases import create_dbaas, database, dbaas_user, grant, until_reason_message
from tests.support.deletions import assert_nothing_is_deleted, delete, until_objects_are_gone
from tests.support.manifests import cloud_object, ref
from tests.support.stacks import stack_of
from tests.support.system import running_system
from tests.support.types import Object

RULES = (("SecurityRule", "egress-shop"), ("SecurityRule", "ingress-shop"))  # each object is a kind and a name
GROUP, SERVER = ("SecurityGroup", "shop"), ("CloudServer", "shop")


def group(name: str) -> Object:
    return cloud_object("SecurityGroup", name, {"vpcReference": ref("shop")})


def rule(name: str, owner: str, target: str) -> Object:
    """Returns a rule of the group `owner` that allows traffic from the group `target`."""
    traffic = {"protocol": "TCP", "port": "22", "direction": "Ingress"}
    source = {"type": "SecurityGroup", "securityGroupReference": ref(target)}
    return cloud_object("SecurityRule", name, traffic | {"securityGroupReference": ref(owner), "target": source})


@pytest.mark.sample(1)
@pytest.mark.parametrize("direction", [1, -1], ids=["owner first", "owner last"])
async def test_a_group_in_use_keeps_its_rules(direction: int) -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("server"))
        await delete(system, *(GROUP, *RULES)[::direction], pause=2)
        await assert_nothing_is_deleted(system)
        message = await until_reason_message(system, "SecurityRule", "WaitingForOwner", name="egress-shop")
        assert message.startswith("It was deleted together with SecurityGroup default/shop")
        await asyncio.sleep(100)
        await delete(system, SERVER)
        await until_objects_are_gone(system, SERVER)
        await until_objects_are_gone(system, GROUP, *RULES, within=10)


async def test_a_person_can_still_delete_single_children() -> None:
    """A child is deleted if it has the annotation `allow-delete`, or if it is deleted later than its owner."""
    async with running_system() as system:
        await system.apply_until_active(*stack_of("server"))
        await delete(system, GROUP, RULES[0])
        await assert_nothing_is_deleted(system)
        await delete(system, RULES[1])
        await until_objects_are_gone(system, RULES[1], within=10)
        await system.annotate(*RULES[0], allow_delete=RULES[0][1])
        await until_objects_are_gone(system, RULES[0], within=10)


async def test_a_protected_server_keeps_everything_that_is_deleted_with_its_project() -> None:
    async with running_system() as system:
        items = stack_of("server")
        await system.apply_until_active(*items, cloud_object("KeyPair", "spare", kinds.subject("KeyPair")["spec"]))
        await system.annotate(*SERVER, deletion_protection="true")
        await delete(system, ("KeyPair", "spare"), *((item["kind"], item["metadata"]["name"]) for item in items))
        await assert_nothing_is_deleted(system)
        await system.annotate(*SERVER, deletion_protection=None)
        await system.until(system.all_gone, within=60)


@pytest.mark.kinds("DBaaSGrant", "DBaaSBackup")
async def test_a_dbaas_that_waits_for_a_backup_keeps_its_contents() -> None:
    contents = (("DBaaSGrant", "shop"), ("DBaaSUser", "shop"), ("DBaaSDatabase", "other"), ("DBaaSDatabase", "shop"))
    async with running_system() as system:
        other = database("other")
        other["spec"]["name"] = "other"
        backup = cloud_object("DBaaSBackup", "nightly", {"databaseReference": ref("shop")})
        await create_dbaas(system, database(), other, dbaas_user(), grant(), backup)
        await delete(system, *contents, ("DBaaS", "shop"))
        await assert_nothing_is_deleted(system)
        await delete(system, ("DBaaSBackup", "nightly"))
        await until_objects_are_gone(system, ("DBaaS", "shop"))


async def test_allow_delete_on_a_vpc_does_not_delete_the_rules_that_an_orphaned_server_needs() -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("server"))
        await system.annotate(*SERVER, delete_policy="orphan")
        await system.annotate("VPC", "shop", allow_delete="shop")  # skips the check
        await delete(system, SERVER, ("VPC", "shop"), GROUP, *RULES)
        await asyncio.sleep(45)
        assert await kinds.deleted_paths(system, "Subnet")
        assert len(await system.resources("SecurityRule")) == 2


async def test_a_security_group_keeps_its_rules_while_a_rule_of_another_group_refers_to_it() -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("rules"), group("admins"), rule("from-shop", "admins", "shop"))
        await delete(system, GROUP)
        message = await until_reason_message(system, "SecurityGroup", "DeletionBlocked")
        assert "used by SecurityRule default/from-shop" in message
        await assert_nothing_is_deleted(system)
        await delete(system, ("SecurityRule", "from-shop"))
        await until_objects_are_gone(system, GROUP)


@pytest.mark.sample(1)
@pytest.mark.parametrize("delete_rules_too", [False, True])
async def test_groups_that_name_each_other_wait_together_and_finish_together(delete_rules_too: bool) -> None:
    """`left` and `right` name each other, and `third` names `right`. All wait while a rule of `third` is protected."""
    names = ("left", "right", "third")
    rules = [rule("of-left", "left", "right"), rule("of-right", "right", "left"), rule("of-third", "third", "right")]
    kept = rule("kept", "third", "third")
    kept["metadata"]["annotations"] = {PROTECTION: "true"}
    groups = [("SecurityGroup", name) for name in names]
    async with running_system() as system:
        await system.apply_until_active(*stack_of("vpc"), *(group(name) for _, name in groups), *rules, kept)
        await delete(system, *groups, *[("SecurityRule", f"of-{name}") for name in names if delete_rules_too])
        await assert_nothing_is_deleted(system)
        await system.annotate("SecurityRule", "kept", deletion_protection=None)
        await until_objects_are_gone(system, *groups, within=90)


@pytest.mark.kinds("VPCPeering", "Subnet")
async def test_projects_that_are_peered_with_each_other_wait_together_and_finish_together() -> None:
    """`stem` replaces `shop` in the names of the second stack."""
    async with running_system() as system:
        networks = (*stack_of("subnet"), *stack_of("subnet", stem="tools"), vpc("spare"))
        await system.apply_until_active(*networks, peering("there", "shop", "tools"), peering("back", "tools", "spare"))
        await system.annotate("Subnet", "tools", suspend="true")
        await delete(system, *((item["kind"], item["metadata"]["name"]) for item in await system.objects()))
        await assert_nothing_is_deleted(system)
        assert "used by VPCPeering default/back" in await until_reason_message(system, "Project", "InUse")
        await system.annotate("Subnet", "tools", suspend=None)
        await system.until(system.all_gone, within=120)
        assert await system.resources() == []


@pytest.mark.kinds("VPCPeering", "Subnet")
async def test_a_peering_without_an_object_blocks_the_deletion_of_its_remote_vpc_and_the_subnets() -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("subnet"), vpc("remote"))
        mirror = await create_foreign_mirror(system)  # a person peers "remote" with "shop"
        await delete(system, ("VPC", "shop"))
        assert mirror["id"] in await until_reason_message(system, "VPC", "DeletionBlocked")
        await assert_nothing_is_deleted(system)


@pytest.mark.parametrize("owner", [GROUP, ("VPC", "shop")], ids=lambda key: key[0])
async def test_the_security_rules_of_a_server_without_an_object_are_kept(owner: tuple[str, str]) -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("server"))
        server = (await system.status(*SERVER))["resourceID"]
        await system.annotate(*SERVER, delete_policy="orphan")
        await delete(system, SERVER, owner, *RULES)
        assert f"is used by cloudServers/{server}" in await until_reason_message(system, owner[0], "DeletionBlocked")
        reads = {"method": "GET", "path": "/(subnets|securityGroups)"}
        await system.inject_faults({"match": reads, "then": {"status": 503}})
        await assert_nothing_is_deleted(system)
        await system.admin("DELETE", "faults")
        await assert_nothing_is_deleted(system)
        await system.admin("DELETE", f"resources/{server}")
        await until_objects_are_gone(system, owner)


@pytest.mark.parametrize("together", [False, True])
async def test_a_child_with_two_candidate_resources_blocks_the_deletion_of_its_siblings(together: bool) -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("address"))
        await system.inject_faults({"match": {"method": "POST"}, "times": 1, "then": {"status": 504}})
        await system.apply(vpc("shop"))
        await system.until(lambda: system.calls(method="POST", path="/vpcs"))
        [post], [project] = await system.calls(method="POST", path="/vpcs"), await system.resources("Project")
        tags = post["requestBody"]["metadata"]["tags"]
        duplicate = {"kind": "VPC", "projectId": project["id"], "name": "shop", "tags": tags}
        first, _ = [await system.admin("POST", "resources", duplicate) for _ in range(2)]
        await until_reason_message(system, "VPC", "Ambiguous")  # both resources have the object's owner tag
        await delete(system, ("Project", "shop"), *([("VPC", "shop"), ("ElasticIP", "shop")] if together else []))
        assert "VPC default/shop cannot be deleted" in await until_reason_message(system, "Project", "DeletionBlocked")
        await assert_nothing_is_deleted(system)
        await system.admin("DELETE", f"resources/{first['id']}")
        await system.until(system.all_gone, within=400)


async def test_a_project_is_deleted_although_the_reference_of_its_vpc_is_broken() -> None:
    async with running_system() as system:
        items = stack_of("server")
        await system.apply_until_active(*items)
        await system.patch("VPC", "shop", {"spec": {"projectReference": {"name": "typo"}}})
        await asyncio.sleep(5)
        await delete(system, *((item["kind"], item["metadata"]["name"]) for item in items))
        await system.until(system.all_gone, within=400)
        assert await system.resources() == []
