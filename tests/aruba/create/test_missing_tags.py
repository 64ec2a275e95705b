"""The operator recognizes a resource whose tags the cloud drops, as it does for every security rule."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import whole_message
from tests.support.edits import is_up_to_date
from tests.support.kinds import apply_with_create_fault, delete_subject, subject_status
from tests.support.second_cluster import apply_saved_objects, second_cluster
from tests.support.system import System, running_system

RULE = "SecurityRule"
RULE_NAME = kinds.name(RULE)
RULE_PROPERTIES = {
    "direction": "Egress",
    "protocol": "TCP",
    "port": "8080-8090",
    "target": {"kind": "Ip", "value": "0.0.0.0/0"},
}
"""The properties of the rule that `kinds.subject` returns, in the form of the API."""


async def apply_with_dropped_post(system: System, when: str) -> None:
    """Applies a rule. The connection of its POST breaks "before" or "after" the cloud performs it."""
    await apply_with_create_fault(system, RULE, {"drop": when}, times=1)
    await system.until(lambda: kinds.was_create_sent(system, RULE))


async def create_rule_in_console(system: System, **properties: object) -> str:
    [project], [group] = await system.resources("Project"), await system.resources("SecurityGroup")
    new = {"kind": RULE, "name": RULE_NAME, "projectId": project["id"], "parentId": group["id"]}
    return (await system.admin("POST", "resources", new | {"properties": RULE_PROPERTIES | properties}))["id"]


@pytest.mark.core
@pytest.mark.every_kind(RULE, "Snapshot", "VPCPeering")
@pytest.mark.needs_tags_or_region  # leaves out the kinds whose API has no tags
@pytest.mark.parametrize("loss", ["always", "untilUpdate"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.sample(2)
async def test_a_resource_without_a_tag_is_owned_if_the_cloud_confirmed_its_create(kind: str, loss: str) -> None:
    async with running_system() as system:
        await system.set_quirks(dropsTags={kind: loss})  # the tags are never stored, or only by a PUT
        await kinds.create_subject(system, kind)
        await asyncio.sleep(700)  # more than twice the setting listing-age (300 s)
        status = await subject_status(system, kind)
        assert await is_up_to_date(system, kind)
        assert (status["origin"], status["hiddenFields"]) == ("Created", ["tags"])  # the cloud hides them
        assert (len(await kinds.create_requests(system, kind)), await system.calls(method="PUT")) == (1, [])
        await system.delete("Project", "shop")
        await until_all_deleted(system, within=300)


@pytest.mark.kinds("VPC")
async def test_tags_that_the_cloud_stops_showing_are_sent_once_and_then_count_as_hidden() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        await system.set_quirks(omitted=[{"kind": "VPC", "member": "metadata.tags"}])
        await asyncio.sleep(1200)  # four times the setting listing-age (300 s)
        assert (await is_up_to_date(system, "VPC"), len(await system.calls(method="PUT"))) == (True, 1)
        await system.set_quirks(omitted=[])
        await asyncio.sleep(400)
        assert "hiddenFields" not in await system.status("VPC", "shop")


@pytest.mark.core
@pytest.mark.parametrize("edited", [False, True])
async def test_a_rule_is_found_by_name_content_and_time_after_a_lost_response(edited: bool) -> None:
    async with running_system() as system:
        await apply_with_dropped_post(system, "after")
        if edited:
            await system.patch(RULE, RULE_NAME, {"spec": {"port": "443"}})
        await system.until(lambda: is_up_to_date(system, RULE))
        [rule] = await system.resources(RULE)
        in_cloud = system.simulator.world.store.find(rule["id"]).properties
        assert in_cloud["port"] == ("443" if edited else RULE_PROPERTIES["port"])
        assert len(await kinds.create_requests(system, RULE)) == (2 if edited else 1)  # an edit replaces the rule
        await delete_subject(system, RULE)
        assert await system.resources(RULE) == []


@pytest.mark.parametrize(
    ("delay", "properties"),
    [(0, {"port": "22"}), (0, {"direction": "Ingress"}), pytest.param(70, {}, marks=pytest.mark.quick)],
)
async def test_a_rule_of_somebody_else_is_not_adopted_after_a_lost_post(delay: int, properties: dict) -> None:
    async with running_system() as system:
        await apply_with_dropped_post(system, "before")
        await system.annotate(RULE, RULE_NAME, suspend="true")
        await asyncio.sleep(delay)  # after propagation-window (60 s), a rule cannot result from the request
        foreign_id = await create_rule_in_console(system, **properties)
        await system.annotate(RULE, RULE_NAME, suspend=None)
        await system.until(lambda: kinds.has_ready_reason(system, RULE, "Ambiguous"))  # the rule may be its own, or not
        await system.delete(RULE, RULE_NAME)
        await asyncio.sleep(200)
        assert [rule["id"] for rule in await system.resources(RULE)] == [foreign_id]


async def test_an_ambiguous_rule_that_is_confirmed_with_resource_id_is_deleted_with_its_object() -> None:
    async with running_system() as system:
        await system.set_quirks(omitted=[{"kind": RULE, "member": "metadata.creationDate"}])
        await apply_with_dropped_post(system, "after")
        await system.until(lambda: kinds.has_ready_reason(system, RULE, "Ambiguous"))
        [rule] = await system.resources(RULE)
        await system.annotate(RULE, RULE_NAME, resource_id=rule["id"])
        await system.until(lambda: is_up_to_date(system, RULE))
        await delete_subject(system, RULE)
        assert await system.resources(RULE) == []


@pytest.mark.parametrize("metadata", [{"name": "another-rule"}, {"name": RULE_NAME, "tags": ["k8s-aaaaaaaaaaaaaaaa"]}])
async def test_the_id_in_a_create_response_that_names_another_resource_is_ignored(metadata: dict) -> None:
    """The response has another name, or the owner tag of another object."""
    async with running_system() as system:
        wrong = {"status": 201, "body": {"metadata": {"id": "0" * 24, **metadata}}, "work": True}
        await apply_with_create_fault(system, RULE, wrong, times=1)
        await system.until(system.all_active)
        [rule] = await system.resources(RULE)
        assert (await system.status(RULE, RULE_NAME))["resourceID"] == rule["id"]


async def test_a_rule_is_still_deleted_after_kubectl_replace() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, RULE)
        assert await system.replace(kinds.subject(RULE)) == 200
        await asyncio.sleep(100)
        await delete_subject(system, RULE)
        assert await system.resources(RULE) == []


@pytest.mark.parametrize("source", ["backup", "git"])
async def test_a_rule_counts_as_created_after_the_loss_of_the_cluster(source: str) -> None:
    async with running_system() as first:
        await kinds.create_subject(first, RULE)
        saved = await first.objects() if source == "backup" else [*kinds.prerequisites(RULE), kinds.subject(RULE)]
        async with second_cluster(first, ARUBA_ADOPTION_POLICY="restore") as second:
            await apply_saved_objects(saved, second)
            await second.until(second.all_active)
            assert (await second.status(RULE, RULE_NAME))["origin"] == "Created"
            await delete_subject(second, RULE)
            assert (await first.resources(RULE), len(await kinds.create_requests(first, RULE))) == ([], 1)


async def test_following_the_advice_for_an_existing_rule_adopts_it_and_deletes_it_with_its_object() -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, RULE)
        earlier = await create_rule_in_console(system)
        await system.apply(item)
        await system.until(lambda: kinds.has_ready_reason(system, RULE, "AlreadyExists"))
        advice = f"arubacloud.com/resource-id={earlier} arubacloud.com/delete-policy=delete"
        assert advice in whole_message(await system.status(RULE, RULE_NAME))
        await system.annotate(RULE, RULE_NAME, resource_id=earlier, delete_policy="delete")
        await system.until(system.all_active)
        await delete_subject(system, RULE)
        assert await system.resources(RULE) == []
