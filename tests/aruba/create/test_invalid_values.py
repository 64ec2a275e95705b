"""Names, tags and billing periods that the cloud would reject are reported before any call."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.aruba.create.rejections import calls_to_collection, rejection_message
from tests.support import kinds
from tests.support.checks import OWNER_TAG, condition
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date
from tests.support.kinds import subject_status
from tests.support.shop import renamed
from tests.support.stubbed_cloud import addresses, another_subnet, boot_volume, numbered_subject, registry_prerequisites
from tests.support.system import System, running_system
from tests.support.tenants import until_subject_has_reason
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

NAME_ANNOTATION = "arubacloud.com/resource-name"
BAD_NAMES = ["db", "net.a.example", "n" * 63]  # too short, with dots, too long
NAME_RULE = (  # a message begins with the name of the violated rule, in brackets
    "[NameFits] the name {!r} is invalid in the cloud, which accepts 4 to 50 letters, digits and hyphens, with no "
    "hyphen at the start or end"
)
BAD_TAGS = [["env"], ["cost:42"], ["t" * 31], ["good", "not good"]]  # too short, with a colon, too long, with a space
TAG_RULE = "[TagsFit] spec.tags has {!r}, but the cloud accepts 4 to 30 letters, digits and hyphens"
GOOD_TAGS: list[list[str]] = [["t" * 21], ["same", "same"], []]  # long, repeated, none


def one_object_per_value(kind: str) -> dict[str, Object]:
    """Returns, by name, an object for each of BAD_NAMES, BAD_TAGS and GOOD_TAGS, and one with a valid name."""
    items = [numbered_subject(kind, number) for number in range(len(BAD_NAMES) + len(BAD_TAGS) + len(GOOD_TAGS) + 1)]
    for item, name in zip(items, [*BAD_NAMES, "a--b"], strict=False):  # "a--b" is valid
        item["metadata"]["name"] = name
    for item, tags in zip(items[len(BAD_NAMES) + 1 :], [*BAD_TAGS, *GOOD_TAGS], strict=True):
        item["spec"]["tags"] = tags
    return {item["metadata"]["name"]: item for item in items}


async def prepare_objects(system: System, kind: str) -> dict[str, Object]:
    """Creates what the objects need and cannot share, and lets the cloud check names strictly. Returns the objects."""
    await system.set_quirks(strictNames=True)  # the cloud enforces NAME_RULE
    items = one_object_per_value(kind)
    await system.apply(*registry_prerequisites(kind, len(items)))  # empty unless the kind is ContainerRegistry
    await kinds.create_prerequisites(system, kind)
    if kind == "CloudServer":
        await system.apply(another_subnet(), *map(boot_volume, range(len(items))))
    await system.apply_until_active(*addresses(kind, len(items)))  # an ElasticIP for each VPNTunnel
    return items


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
@pytest.mark.needs_tags_or_region
@pytest.mark.field_case(25)
@pytest.mark.sample(1)
async def test_invalid_names_and_tags_are_reported_before_any_call(kind: str) -> None:
    """The message names the rule. The object becomes Active once the user sets NAME_ANNOTATION or corrects the tags.

    The operator does not invent another name, since it could collide. The schema allows these values, as the Go
    operator's schema did.
    """
    async with running_system() as system:
        items = await prepare_objects(system, kind)
        wrong = {name: items[name] for name in [*items][: len(BAD_NAMES)]}
        wrong |= {name: item for name, item in items.items() if item["spec"].get("tags") in BAD_TAGS}
        assert len(wrong) == len(BAD_NAMES) + len(BAD_TAGS)
        await system.apply(*wrong.values())
        await asyncio.sleep(40)
        assert await calls_to_collection(system, kind) == []
        for name in BAD_NAMES:
            message = await rejection_message(system, kind, name)
            assert NAME_RULE.format(name) in message
        for name, item in list(wrong.items())[len(BAD_NAMES) :]:
            assert TAG_RULE.format(item["spec"]["tags"][-1]) in await rejection_message(system, kind, name)
        uids = {name: (await system.get(kind, name) or {})["metadata"]["uid"] for name in wrong}
        await system.apply(*(item for name, item in items.items() if name not in wrong))
        for number, name in enumerate(wrong):
            annotated = {"metadata": {"annotations": {NAME_ANNOTATION: f"fits-{number}"}}}
            await system.patch(kind, name, annotated if name in BAD_NAMES else {"spec": {"tags": []}})
        await system.until(system.all_active, within=60)
        assert {name: (await system.get(kind, name) or {})["metadata"]["uid"] for name in wrong} == uids
        names_by_id = {item["status"]["resourceID"]: item["metadata"]["name"] for item in await system.list(kind)}
        cloud_names = {
            names_by_id[row["id"]]: row["name"] for row in await system.resources(kind) if row["id"] in names_by_id
        }
        assert cloud_names == {name: f"fits-{BAD_NAMES.index(name)}" if name in BAD_NAMES else name for name in items}
        assert [row["status"] for row in await system.writes() if row["status"] >= 400] == []


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
@pytest.mark.field_case(25)
async def test_the_name_rule_applies_only_to_creates(kind: str) -> None:
    """The user removes NAME_ANNOTATION after the create. The object stays Active and its resource keeps its name."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:  # frequent reads of the cloud
        item = await kinds.create_prerequisites(system, kind)
        item["metadata"] |= {"name": "db", "annotations": {NAME_ANNOTATION: "a-name-that-fits"}}
        await system.apply_until_active(item)
        since = await last_call_number(system)
        await system.patch(kind, "db", {"metadata": {"annotations": {NAME_ANNOTATION: None}}})
        await asyncio.sleep(40)
        assert len(await system.calls(since, method="GET")) > 0
        assert await system.writes(since) == []
        live = await system.get(kind, "db") or {}
        assert (live["status"]["phase"], condition(live, "Ready")["status"]) == ("Active", "True")
        names = {row["id"]: row["name"] for row in await system.resources(kind)}
        assert names[live["status"]["resourceID"]] == "a-name-that-fits"


@pytest.mark.parametrize("kind", kinds.WITH_EDITABLE_TAGS)
@pytest.mark.field_case(25)
@pytest.mark.cloud_keeps_tags
async def test_invalid_tags_are_never_sent_to_an_existing_resource(kind: str) -> None:
    """The object stays Active and reports the invalid tag. A resource that already has it matches the spec."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        resource = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["env"]}})  # a tag that is too short
        await until_subject_has_reason(system, kind, "IntentionValidationFailed", within=5)
        assert TAG_RULE.format("env") in await rejection_message(system, kind, kinds.name(kind), phase="Active")
        assert (await subject_status(system, kind))["resourceID"] == resource
        await asyncio.sleep(40)
        assert await system.writes(since) == []
        [row] = [row for row in await system.resources(kind) if row["id"] == resource]
        owner_tags = [tag for tag in row["tags"] if OWNER_TAG.fullmatch(tag)]
        await system.admin("POST", f"resources/{resource}", {"metadata": {"tags": ["env", *owner_tags]}})
        await system.until(lambda: is_up_to_date(system, kind), within=40)
        await asyncio.sleep(20)
        assert (await is_up_to_date(system, kind), await system.writes(since)) == (True, [])
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["long-enough"]}})
        await system.until(lambda: is_up_to_date(system, kind), within=20)
        [put] = await system.writes(since)
        assert put["requestBody"]["metadata"]["tags"] == ["long-enough", *owner_tags]


@pytest.mark.field_case(37)
async def test_the_billing_period_has_the_format_of_its_kind() -> None:
    """A volume sends a field, an elastic IP sends a billing plan. The spec of a server has no billing period."""
    async with running_system() as system:
        await kinds.create_prerequisites(system, "BlockStorage")
        address = kinds.subject("ElasticIP", billingPeriod="Month")
        hourly = (renamed(kinds.subject(kind, billingPeriod="Hour"), "by-the-hour") for kind in PERIOD_PROPERTIES)
        await system.apply_until_active(*hourly, renamed(address, "by-the-month"))
        sent = {
            (row["path"].rpartition("/")[2], row["requestBody"]["metadata"]["name"]): row["requestBody"]["properties"]
            for row in await system.calls(method="POST", path="/providers/")
        }
        volume = sent["blockStorages", "by-the-hour"]
        assert (volume["billingPeriod"], "billingPlan" in volume) == ("Hour", False)
        for name, period in (("by-the-hour", "Hour"), ("by-the-month", "Month")):
            address = sent["elasticIps", name]
            assert (address["billingPlan"], "billingPeriod" in address) == ({"billingPeriod": period}, False)


PERIOD_PROPERTIES: dict[str, Any] = {
    "BlockStorage": lambda period: {"billingPeriod": period},
    "ElasticIP": lambda period: {"billingPlan": {"billingPeriod": period}},
}
"""For each kind, a function that returns the properties in which the cloud shows a billing period."""


@pytest.mark.parametrize("kind", sorted(PERIOD_PROPERTIES))
@pytest.mark.field_case(37)
async def test_old_spellings_of_the_period_are_no_drift(kind: str) -> None:
    """`hourly` means `Hour`. A different period is drift, which the operator corrects with one PUT."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        resource = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        for period in ("hourly", "Hourly", "HOUR"):
            await system.admin("POST", f"resources/{resource}", {"properties": PERIOD_PROPERTIES[kind](period)})
            await asyncio.sleep(30)
        assert len(await calls_to_collection(system, kind, since)) >= 6  # at least two reads for each spelling
        assert await system.writes(since) == []
        assert await system.all_active()
        await system.admin("POST", f"resources/{resource}", {"properties": PERIOD_PROPERTIES[kind]("monthly")})
        await asyncio.sleep(30)
        [put] = await system.writes(since)
        properties = put["requestBody"]["properties"]
        assert properties.get("billingPlan", properties).items() >= {"billingPeriod": "Hour"}.items()


@pytest.mark.parametrize("kind", sorted(PERIOD_PROPERTIES))
@pytest.mark.field_case(37)
async def test_a_change_of_another_field_replaces_the_old_spelling(kind: str) -> None:
    """The cloud has the billing period `hourly`, which the API no longer accepts in a request."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.admin("POST", f"resources/{resource}", {"properties": PERIOD_PROPERTIES[kind]("hourly")})
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["other"]}})
        await system.until(system.all_active, within=20)
        assert [(put["method"], put["status"] // 100) for put in await system.writes(since)] == [("PUT", 2)]  # 2xx
