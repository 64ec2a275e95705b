"""A reference may omit its Namespace, a spec may omit its Project, and a SecurityRule may target a SecurityGroup."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.manifests.samples import shorten_references
from tests.support import kinds
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import assert_no_rejected_writes  # rejected by the cloud
from tests.support.kinds import delete_subject
from tests.support.manifests import cloud_object, ref
from tests.support.system import running_system
from tests.support.tenants import in_namespace, two_tenants, until_subject_has_reason
from tests.support.types import Object


def in_short_form(item: Object) -> Object:
    """Returns the manifest without the Namespaces, the Project and the tenant that the operator can derive."""
    spec = shorten_references(kinds.KINDS[item["kind"]], item["spec"])
    if item["kind"] != "Project":
        spec.pop("tenant", None)
    return {**item, "spec": spec}


def rule(group: str, target: str) -> Object:
    """Returns a rule in `group` whose target is the security group `target`, named `<target>-to-<group>`."""
    other = {"type": "SecurityGroup", "securityGroupReference": ref(target)}
    spec = kinds.subject("SecurityRule", securityGroupReference=ref(group), target=other)["spec"]
    return in_short_form(cloud_object("SecurityRule", f"{target}-to-{group}", spec))


async def test_a_stack_with_short_references_has_the_tenant_of_its_project_and_is_deleted_with_it() -> None:
    async with two_tenants() as system:
        await system.apply(in_namespace(in_short_form(kinds.subject("CloudServer")), "team"))
        await until_subject_has_reason(system, "CloudServer", "WaitingForReferences", namespace="team")
        await system.apply_until_active(
            *(in_namespace(in_short_form(item), "team") for item in kinds.prerequisites("CloudServer"))
        )
        (server,) = await system.list("CloudServer")
        assert "projectReference" not in server["spec"]
        assert server["status"]["projectReference"] == {"name": "shop", "namespace": "team"}
        await system.delete("KeyPair", kinds.name("KeyPair"), namespace="team")
        await until_subject_has_reason(system, "KeyPair", "InUse", namespace="team")  # the server uses it
        await system.delete("Project", "shop", namespace="team")
        await until_all_deleted(system, within=300)
        await assert_no_rejected_writes(system)
        assert [event["message"] for event in await system.events() if "validation" in event["message"]] == []


async def test_a_project_is_inherited_across_namespaces() -> None:
    async with two_tenants() as system:
        await system.apply_until_active(kinds.subject("Project"), in_namespace(kinds.subject("VPC"), "net"))
        subnet = kinds.subject("Subnet", vpcReference={"name": "shop", "namespace": "net"})
        await system.apply_until_active(in_namespace(in_short_form(subnet), "app"))
        status = await system.status("Subnet", kinds.name("Subnet"), "app")
        assert status["projectReference"] == {"name": "shop", "namespace": "default"}


async def test_a_server_keeps_its_project_if_another_vpc_gets_the_name_of_its_vpc() -> None:
    async with running_system() as system:
        await system.apply_until_active(
            in_short_form(await kinds.create_prerequisites(system, "CloudServer")), cloud_object("Project", "other", {})
        )
        await system.annotate("VPC", "shop", delete_policy="orphan")
        await delete_subject(system, "VPC")
        await system.apply(cloud_object("VPC", "shop", {"projectReference": {"name": "other"}}))
        server = await until_subject_has_reason(system, "CloudServer", "IntentionValidationFailed")
        assert "spec.projectReference is 'default/shop', but VPC" in server["status"]["message"]
        # The orphaned VPC would block the deletion. allow-delete, set to the object's own name, overrides that.
        await system.annotate("Project", "shop", allow_delete="shop")
        await system.delete("Project", "shop")
        await system.until(lambda: kinds.is_subject_gone(system, "CloudServer"))


async def test_a_rule_waits_for_its_target_group_and_blocks_its_deletion() -> None:
    async with running_system() as system:
        await system.apply(
            *kinds.prerequisites("SecurityRule"), rule("shop", "data"), rule("data", "shop"), rule("shop", "shop")
        )
        await asyncio.sleep(20)
        assert "correct spec.target.securityG" in (await system.status("SecurityRule", "data-to-shop"))["message"]
        await system.apply_until_active(cloud_object("SecurityGroup", "data", {"vpcReference": {"name": "shop"}}))
        group = (await system.status("SecurityGroup", "data"))["resourceID"]
        sent = {call["requestBody"]["metadata"]["name"]: call["requestBody"] for call in await system.writes()}
        assert sent["data-to-shop"]["properties"]["target"]["value"].endswith(f"/securityGroups/{group}")
        await system.delete("SecurityGroup", "data")
        await asyncio.sleep(90)
        assert "SecurityRule default/data-to-shop" in (await system.status("SecurityGroup", "data"))["message"]
        assert await kinds.deleted_paths(system, "SecurityGroup") == []
        await system.delete("Project", "shop")
        await until_all_deleted(system, within=300)
        await assert_no_rejected_writes(system)


@pytest.mark.kinds("SecurityRule")
async def test_a_rule_names_its_target_group_by_id() -> None:
    """The request has the group's path. Changing the spec to that path is no change for the cloud."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:
        await kinds.create_prerequisites(system, "SecurityRule")
        (group,) = await system.resources("SecurityGroup")
        target = {"type": "SecurityGroup", "value": group["id"]}
        await system.apply_until_active(in_short_form(kinds.subject("SecurityRule", target=target)))
        name, writes = kinds.name("SecurityRule"), await system.writes()
        before = await system.get("SecurityRule", name)
        await asyncio.sleep(60)
        assert await system.get("SecurityRule", name) == before
        await system.patch("SecurityRule", name, {"spec": {"target": {"value": group["uri"]}}})
        await system.until(system.all_active)
        assert (await system.status("SecurityRule", name))["appliedSpec"] == before["status"]["appliedSpec"]
        assert await system.writes() == writes
        await assert_no_rejected_writes(system)
