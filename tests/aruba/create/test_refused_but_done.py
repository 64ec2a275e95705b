"""The API refuses a create request that it carried out, or its response names another resource (protocol §5).

A refusal does not prove that nothing was created. The operator searches for the resource before it sends another
request, and before it releases a deleted object.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.kinds import (
    apply_with_create_fault,
    delete_subject,
    inject_create_fault,
    subject_message,
    subject_status,
)
from tests.support.system import running_system
from tests.support.tenants import annotate_subject, until_subject_has_reason
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

HTML = "<html><body><h1>Request blocked</h1></body></html>"


def problem_details(status: int, title: str) -> Object:
    return {"status": status, "body": {"title": title, "status": status}}


REFUSALS = {
    "400": problem_details(400, "Bad Request"),
    "401": problem_details(401, "Unauthorized"),
    "403": problem_details(403, "Forbidden"),
    "409": problem_details(409, "Conflict"),
    "422": problem_details(422, "Unprocessable"),
    "403 from a firewall": {"status": 403, "text": HTML},
    "404 from a gateway": {"status": 404, "text": HTML},
    "422 from a gateway": {"status": 422, "text": HTML},
}


CASES = [(kind, "409") for kind in kinds.WITH_ID] + [("ElasticIP", refusal) for refusal in REFUSALS if refusal != "409"]
"""One refusal for every kind, and every refusal for one kind."""


@pytest.mark.quick
@pytest.mark.parametrize("is_deleted_at_once", [False, True])
@pytest.mark.parametrize(("kind", "refusal"), CASES)
@pytest.mark.sample(6)
async def test_the_resource_of_a_refused_create_is_deleted_with_its_object(
    kind: str, refusal: str, is_deleted_at_once: bool
) -> None:
    async with running_system() as system:
        await apply_with_create_fault(system, kind, REFUSALS[refusal] | {"work": True}, times=1)
        await system.until(lambda: kinds.was_create_sent(system, kind), within=20, every=0.05)
        if not is_deleted_at_once:
            await system.until(system.all_active, within=150)
        await delete_subject(system, kind, within=150 if is_deleted_at_once else 60)
        [resource] = await kinds.resources_ever_created(system, kind)
        assert resource["deletedAt"]


@pytest.mark.parametrize("refusal", ["401", pytest.param("422", marks=pytest.mark.core), "422 from a gateway"])
@pytest.mark.sample(3)
@pytest.mark.parametrize("action", ["wait", "edit", "reconcile", "replace", "delete"])
async def test_one_resource_is_created_if_lists_show_the_result_of_a_refused_request_late(
    action: str, refusal: str
) -> None:
    """If a refusal names no field, only a list from 15 s later proves that nothing was created. Lists lag by 12 s."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "ElasticIP")
        await asyncio.sleep(20)  # what the object needs is visible by now
        await system.set_quirks(readLag=12, listLag=12)  # seconds until GETs and lists show a new resource
        await inject_create_fault(system, "ElasticIP", REFUSALS[refusal] | {"work": True}, times=1)
        await system.apply(item)
        await system.until(lambda: kinds.resources_ever_created(system, "ElasticIP"), within=20, every=0.05)
        if action == "edit":
            await system.patch("ElasticIP", kinds.name("ElasticIP"), {"spec": {"tags": ["edited"]}})
        if action == "reconcile":
            await annotate_subject(system, "ElasticIP", reconcile_at="now")  # triggers a read of the cloud
        if action == "replace":  # removes the annotation that records the attempt
            await system.replace(item)  # kubectl replace
        if action == "delete":
            await delete_subject(system, "ElasticIP", within=60)
        else:
            await system.until(system.all_active, within=60)
        [resource] = await kinds.resources_ever_created(system, "ElasticIP")
        assert bool(resource.get("deletedAt")) == (action == "delete")


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_kinds_named_by_cloud
async def test_a_resource_of_somebody_else_in_the_response_is_not_taken(kind: str) -> None:
    """The response has neither the object's name nor its owner tag, so the operator searches for the real resource."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        foreign = {"metadata": {"id": "f" * 24, "name": "made-by-hand", "tags": []}, "status": {"state": "Active"}}
        await inject_create_fault(system, kind, {"status": 200, "body": foreign, "work": True}, times=1)
        since = await last_call_number(system)
        await system.apply_until_active(item, within=150)
        [resource] = await kinds.resources_ever_created(system, kind)
        assert (await subject_status(system, kind))["resourceID"] == resource["id"]
        await delete_subject(system, kind, within=60)
        assert not [row for row in await system.calls(since) if "f" * 24 in row["path"]]


@pytest.mark.quick
@pytest.mark.parametrize("is_deleted", [False, True])
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.field_case(32)
@pytest.mark.sample(2)
async def test_the_operator_waits_for_a_new_resource_that_is_invisible_for_80_seconds(
    kind: str, is_deleted: bool
) -> None:
    """The cloud gave the ID, so the operator creates no other resource, and deletes this one with its object."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await asyncio.sleep(100)  # what the object needs is visible by now
        await system.set_quirks(readLag=80, listLag=80)
        await system.apply(item)
        await system.until(lambda: kinds.was_create_sent(system, kind), within=20)
        await (delete_subject(system, kind, within=200) if is_deleted else system.until(system.all_active, within=200))
        [resource] = await kinds.resources_ever_created(system, kind)
        assert (bool(resource["deletedAt"]), len(await kinds.create_requests(system, kind))) == (is_deleted, 1)


KNOWN_ONLY_BY_TAG = [
    kind for kind in kinds.WITH_ID if not kinds.KINDS[kind].collection.drops_tags and kind != "ScheduledJob"
]
"""A job is also recognised by its creation time and by the values of the request."""


@pytest.mark.parametrize("kind", KNOWN_ONLY_BY_TAG)
@pytest.mark.sample(1)
async def test_the_object_is_ambiguous_if_the_response_and_the_tags_are_lost(kind: str) -> None:
    """The untagged resource may be the object's, so the operator sends no second request and asks for its ID."""
    async with running_system() as system:
        await apply_with_create_fault(system, kind, {"drop": "after"}, times=1)  # the response is lost
        await system.until(lambda: kinds.resources_ever_created(system, kind), within=20, every=0.1)
        [resource] = await kinds.resources_ever_created(system, kind)
        await system.admin("POST", f"resources/{resource['id']}", {"metadata": {"tags": []}})
        await until_subject_has_reason(system, kind, "Ambiguous", within=150)  # the owner of the resource is unclear
        assert f"arubacloud.com/resource-id={resource['id']}" in await subject_message(system, kind)
        await annotate_subject(system, kind, resource_id=resource["id"])
        await system.until(system.all_active, within=60)
        assert len(await kinds.resources_ever_created(system, kind)) == 1


async def test_the_result_of_a_refused_create_is_found_long_before_the_next_attempt() -> None:
    """The twelfth request is refused but creates the VPC. The next attempt would follow it after 40 minutes."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "VPC")
        match, refusal = {"method": "POST", "path": "vpcs$"}, {"status": 422, "body": {"title": "No", "status": 422}}
        await system.inject_faults(
            {"match": match, "times": 11, "then": refusal},
            {"match": match, "times": 1, "then": {**refusal, "work": True}},
        )
        await system.set_quirks(listLag=40)  # seconds until lists show a new resource
        await system.apply(item)
        await system.until(lambda: system.resources("VPC"), within=2600, every=5)  # attempt 12 comes at 2480 s
        await asyncio.sleep(40)
        assert (await system.status("VPC", kinds.name("VPC")))["phase"] == "Failed"
        await system.until(system.all_active, within=620, every=5)
        assert (len(await system.resources("VPC")), len(await kinds.create_requests(system, "VPC"))) == (1, 12)
