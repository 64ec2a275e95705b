"""Tests that an edit of a field that the cloud does not show is sent, or that the message says why."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.cloud_plans import plan_report
from tests.support.databases import until_reason_message
from tests.support.edits import is_up_to_date
from tests.support.manifests import cloud_object, ref
from tests.support.system import System, running_system

RULE = "SecurityRule", kinds.name("SecurityRule")  # kind and name


async def hide_response_member(system: System, kind: str, member: str) -> None:  # a member is a JSON field
    await system.set_quirks(omitted=[{"kind": kind, "member": member}])


async def test_removing_all_tags_is_sent_although_the_cloud_does_not_show_tags() -> None:
    async with running_system() as system:
        await hide_response_member(system, "BlockStorage", "metadata.tags")
        await kinds.create_subject(system, "Project")
        await system.apply(cloud_object("BlockStorage", "shop", {"projectReference": ref("shop"), "tags": ["first"]}))
        await system.until(system.all_active)
        await system.patch("BlockStorage", "shop", {"spec": {"tags": []}})
        await system.until(lambda: system.calls(method="PUT"))
        await system.until(lambda: is_up_to_date(system, "BlockStorage"))
        assert "first" not in (await system.resources("BlockStorage"))[0]["tags"]


async def test_a_server_whose_flavor_the_cloud_hides_reports_that_an_edit_of_it_has_no_effect() -> None:
    async with running_system() as system:
        await hide_response_member(system, "CloudServer", "properties.flavor")
        await kinds.create_subject(system, "CloudServer")
        message = (await system.status("CloudServer", "shop"))["message"]
        assert "spec.flavorName has no effect, because the cloud does not show properties.flavor.name" in message


async def test_a_hidden_field_target_is_reported_for_an_adopted_security_rule_but_not_for_a_created_rule() -> None:
    async with running_system() as system:
        await hide_response_member(system, "SecurityRule", "properties.target")
        rule_id = await kinds.create_subject(system, "SecurityRule")
        assert "no effect" not in (await system.status(*RULE)).get("message", "")
        await system.annotate(*RULE, delete_policy="orphan")
        await system.delete(*RULE)
        await system.until_gone(*RULE, within=600)
        await system.apply_until_active(cloud_object(*RULE, kinds.subject("SecurityRule")["spec"], resource_id=rule_id))
        assert "does not show properties.target.value" in (await system.status(*RULE))["message"]


@pytest.mark.parametrize(
    ("member", "edit"), [("metadata.name", {"port": "23"}), ("properties.port", {"target": {"value": "10.9.0.0/16"}})]
)
async def test_a_refused_replacement_reports_the_hidden_field_of_the_old_rule(member: str, edit: dict) -> None:
    async with running_system() as system:
        await system.set_quirks(uniqueNames=True, oneRulePerPort=True)  # the old rule is in the way of the new one
        await hide_response_member(system, "SecurityRule", member)
        await kinds.create_subject(system, "SecurityRule")
        await system.patch(*RULE, {"spec": edit})
        await asyncio.sleep(100)
        message = await until_reason_message(system, RULE[0], "ValidationFailed", RULE[1])
        assert f"does not show {member} of the replaced resource" in message


async def test_plan_shows_the_tags_that_a_listing_of_the_cloud_omits() -> None:
    async with running_system() as system:
        await system.set_quirks(listsOmitTags=True)
        await kinds.create_subject(system, "Project")
        await system.apply(cloud_object("VPC", "shop", {"projectReference": ref("shop"), "tags": ["first"]}))
        await system.until(system.all_active)
        result = await plan_report(
            system, cloud_object("VPC", "shop", {"projectReference": ref("shop"), "tags": ["second"]})
        )
        assert "first" in str(result.data["changes"])
