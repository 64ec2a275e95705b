"""The API refuses a create request that it carried out, or its reply names another resource (protocol §5).

No refusal proves that nothing was created. The operator looks before it sends another request, and before it lets a
deleted object go.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.go_operator import match_create
from tests.support.kinds import has_ready_reason, is_subject_gone, live_subject
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

HTML = "<html><body><h1>Request blocked</h1></body></html>"


def problem(status: int, title: str) -> Object:
    return {"status": status, "body": {"title": title, "status": status}}


REFUSALS = {
    "400": problem(400, "Bad Request"),
    "401": problem(401, "Unauthorized"),
    "403": problem(403, "Forbidden"),
    "409": problem(409, "Conflict"),
    "422": problem(422, "Unprocessable"),
    "403 from a firewall": {"status": 403, "text": HTML},
    "404 from a gateway": {"status": 404, "text": HTML},
    "422 from a gateway": {"status": 422, "text": HTML},
}


async def refuse_but_create(system: System, kind: str, refusal: str) -> None:
    await system.inject_faults({"match": match_create(kind), "times": 1, "then": {**REFUSALS[refusal], "work": True}})


CASES = [(kind, "409") for kind in kinds.ALL] + [("ElasticIP", refusal) for refusal in REFUSALS if refusal != "409"]


@pytest.mark.quick
@pytest.mark.parametrize(("kind", "refusal"), CASES)
async def test_a_refused_create_request_had_an_effect(kind: str, refusal: str) -> None:
    """The object gets this resource, and it goes with the object."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await refuse_but_create(system, kind, refusal)
        await system.apply(item)
        await system.until(system.all_active, within=150)
        assert len(await kinds.resources_ever_created(system, kind)) == 1
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        [made] = await kinds.resources_ever_created(system, kind)
        assert made["deletedAt"]


@pytest.mark.quick
@pytest.mark.parametrize(("kind", "refusal"), CASES)
async def test_the_object_is_deleted_right_after_the_refusal(kind: str, refusal: str) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await refuse_but_create(system, kind, refusal)
        await system.apply(item)
        await system.until(lambda: kinds.was_create_sent(system, kind), within=20, every=0.05)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=150)
        [made] = await kinds.resources_ever_created(system, kind)
        assert made["deletedAt"]


@pytest.mark.quick
@pytest.mark.parametrize("refusal", ["401", "422", "422 from a gateway"])
@pytest.mark.parametrize("then", ["wait", "edit", "reconcile", "replace", "delete"])
async def test_lists_show_the_resource_of_a_refused_request_late(then: str, refusal: str) -> None:
    """A refusal that names no faulty field counts only with a listing that began some time after it (protocol §5)."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "ElasticIP")
        await asyncio.sleep(20)  # what the object needs is visible by now
        await system.set_quirks(readLag=12, listLag=12)
        await refuse_but_create(system, "ElasticIP", refusal)
        await system.apply(item)
        await system.until(lambda: kinds.resources_ever_created(system, "ElasticIP"), within=20, every=0.05)
        if then == "edit":
            await system.patch("ElasticIP", kinds.name("ElasticIP"), {"spec": {"tags": ["edited"]}})
        if then == "reconcile":
            asked = {"metadata": {"annotations": {"arubacloud.com/reconcile-at": "now"}}}
            await system.patch("ElasticIP", kinds.name("ElasticIP"), asked)
        if then == "replace":  # removes the mark of the attempt
            await system.replace(item)
        if then == "delete":
            await system.delete("ElasticIP", kinds.name("ElasticIP"))
            await system.until(lambda: is_subject_gone(system, "ElasticIP"), within=60)
        else:
            await system.until(system.all_active, within=60)
        [made] = await kinds.resources_ever_created(system, "ElasticIP")
        assert bool(made.get("deletedAt")) == (then == "delete")


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_the_reply_names_a_resource_of_somebody_else(kind: str) -> None:
    """The object does not take it: only the owner tag in a reply proves which resource the request created."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        theirs = {"metadata": {"id": "f" * 24, "name": "made-by-hand", "tags": []}, "status": {"state": "Active"}}
        await system.inject_faults(
            {"match": match_create(kind), "times": 1, "then": {"status": 200, "body": theirs, "work": True}}
        )
        since = await last_call_number(system)
        await system.apply(item)
        await system.until(system.all_active, within=150)
        [made] = await kinds.resources_ever_created(system, kind)
        assert (await live_subject(system, kind))["status"]["resourceID"] == made["id"]
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert not [row for row in await system.calls(since) if "f" * 24 in row["path"]]


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_the_cloud_shows_a_new_resource_after_more_than_a_minute(kind: str) -> None:
    """The cloud gave the ID, so the operator waits for this resource and creates no other one."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await asyncio.sleep(100)  # what the object needs is visible by now
        await system.set_quirks(readLag=80, listLag=80)
        await system.apply(item)
        await system.until(system.all_active, within=200, every=1)
        assert len(await kinds.resources_ever_created(system, kind)) == 1


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_an_object_is_deleted_before_the_cloud_shows_its_resource(kind: str) -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await asyncio.sleep(100)  # what the object needs is visible by now
        await system.set_quirks(readLag=80, listLag=80)
        await system.apply(item)
        await system.until(lambda: kinds.was_create_sent(system, kind), within=20)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=200, every=1)
        [made] = await kinds.resources_ever_created(system, kind)
        assert made["deletedAt"]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_grants
async def test_the_answer_and_the_tags_are_lost(kind: str) -> None:
    """The untagged resource may be the object's, so the operator asks and sends no second request."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults({"match": match_create(kind), "times": 1, "then": {"drop": "after"}})
        await system.apply(item)
        await system.until(lambda: kinds.resources_ever_created(system, kind), within=20, every=0.1)
        [made] = await kinds.resources_ever_created(system, kind)
        await system.admin("POST", f"resources/{made['id']}", {"metadata": {"tags": []}})
        await system.until(lambda: has_ready_reason(system, kind, "Ambiguous"), within=150)
        assert f"arubacloud.com/resource-id={made['id']}" in (await live_subject(system, kind))["status"]["message"]
        annotations = {"arubacloud.com/resource-id": made["id"]}
        await system.patch(kind, kinds.name(kind), {"metadata": {"annotations": annotations}})
        await system.until(system.all_active, within=60)
        assert len(await kinds.resources_ever_created(system, kind)) == 1
