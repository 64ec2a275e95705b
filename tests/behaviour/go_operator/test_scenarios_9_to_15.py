"""Scenarios S9 to S15 of the Go operator (go §4.3). Docstrings name the faults that these webhooks do not copy."""

from __future__ import annotations

import asyncio
import re
from typing import Any

import pytest

from hooks.simulator import REALISTIC
from tests.support import kinds
from tests.support.checks import condition
from tests.support.console import last_call
from tests.support.film import filming, first, steps
from tests.support.go_operator import SOON, item_of, refused_create, standing, until_standing
from tests.support.house import House
from tests.support.kinds import absent, shown
from tests.support.manifests import ref
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
OTHER = "ARU-000002"
PROJECT_RULE = f"[TenantMustMatchProject] spec.tenant is '{OTHER}', but Project default/shop "


async def message(house: House, kind: str) -> str:
    return str((await shown(house, kind))["status"]["message"])


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_s09_an_object_is_deleted_while_pending(kind: str) -> None:
    """A reference is missing, so nothing was created. The object is removed at once without a DELETE."""
    async with running_house() as house:
        item = kinds.subject(kind)
        if len(kinds.needs(kind)) == 1:
            item["spec"]["projectReference"] = ref("not-yet-made")
        await house.apply(*(one for one in kinds.needs(kind) if one["kind"] == "Project"))
        await house.until(house.all_active)
        await house.apply(item)
        await until_standing(house, kind, "Pending/Synchronized")
        await asyncio.sleep(20)
        since = await last_call(house)
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=10)
        assert await house.writes(since) == []
        assert [row["kind"] for row in await house.resources(everything=True)] == ["Project"]


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_s10_an_object_is_deleted_while_active(kind: str) -> None:
    """The operator sends one DELETE and removes the object when a read shows that the resource is gone.

    A 404 to the DELETE does not prove it, for a new resource least of all.
    """
    async with running_house(timings=REALISTIC) as house:
        made = await kinds.active(house, kind)
        answer = {"status": 404, "work": True, "body": {"title": "Not Found", "status": 404}}
        await house.faults({"match": item_of(kind, "DELETE"), "times": 1, "then": answer})
        async with filming(house) as film:
            await house.delete(kind, kinds.name(kind))
            await house.until(lambda: absent(house, kind), within=200)
    assert [call["path"].rsplit("/", 1)[1] for call in film.sent("DELETE")] == [made]
    [row] = [row for row in film.resources if row["id"] == made]
    frames = film.of(kind, kinds.name(kind))
    assert steps(frames)[-1] == "Deleted/Synchronized"
    assert row["deletedAt"].replace("Z", "+00:00") < first(frames, "Deleted").at.isoformat()


async def fail_intention(house: House, kind: str) -> None:
    wrong = {"tags": ["no spaces, please"]} if kind == "Project" else {"tenant": OTHER}
    await kinds.prepared(house, kind)
    await house.apply(kinds.subject(kind, **wrong))


async def fail_post_validation(house: House, kind: str) -> None:
    made = await kinds.active(house, kind)
    await house.admin("POST", f"resources/{made}", {"metadata": {"project": {"id": "0" * 24}}})


FAILURES = {
    "ValidationFailed": (refused_create, 0),
    "IntentionValidationFailed": (fail_intention, 0),
    "PostValidationFailed": (fail_post_validation, 1),
}
FAILED = [(kind, reason) for kind in kinds.ALL for reason in FAILURES if (kind, reason[0]) != ("Project", "P")]
"""A Project is in no other project, so this validation does not apply to it."""


@pytest.mark.parametrize(("kind", "reason"), FAILED)
async def test_s11_an_object_is_deleted_after_a_failed_validation(kind: str, reason: str) -> None:
    """The operator sends a DELETE only if there is a resource."""
    fail, deletes = FAILURES[reason]
    async with running_house(environ=SOON) as house:
        await fail(house, kind)
        await until_standing(house, kind, f"Failed/{reason}")
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=30)
        assert len(await kinds.deletes(house, kind)) == deletes
        assert [row for row in await house.resources(kind) if row["name"] == kinds.name(kind)] == []


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_s12_the_delete_is_rejected_twice(kind: str) -> None:
    """The object shows the cloud's message and `DeleteRefused`. The operator retries after a pause (cases 29)."""
    body = {"title": "Bad Request", "status": 400, "errors": [{"field": "Children", "message": "still inside"}]}
    async with running_house() as house:
        made = await kinds.active(house, kind)
        await house.faults({"match": item_of(kind, "DELETE"), "times": 2, "then": {"status": 400, "body": body}})
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: kinds.deletes(house, kind), within=5)
        await asyncio.sleep(1)
        assert await standing(house, kind) == "Deleting/ShallSynchronize"
        item = await shown(house, kind)
        told = "Deleting ShallSynchronize - ERROR [semantic]: Bad Request (status: 400, detail: Validation: Children: "
        assert condition(item, "Deleting")["message"] == f"{told}still inside)"
        assert condition(item, "Ready")["reason"] == "DeleteRefused"
        assert "Children: still inside" in item["status"]["message"]
        await house.until(lambda: absent(house, kind), within=600, every=1)
        assert [path.rsplit("/", 1)[1] for path in await kinds.deletes(house, kind)] == [made] * 3
        assert [row for row in await house.resources() if row["id"] == made] == []


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_s13_the_tenant_differs_from_the_parents(kind: str) -> None:
    """The object fails with the Go operator's message and without a call. After the correction its resource is created
    once.

    The same edit of an existing object also sends nothing, and the object stays Active.
    """
    async with running_house() as house:
        await kinds.prepared(house, kind)
        await house.apply(kinds.subject(kind, tenant=OTHER))
        await until_standing(house, kind, "Failed/IntentionValidationFailed")
        told = condition(await shown(house, kind), "Failed")["message"]
        assert told.startswith("Failed IntentionValidationFailed - ERROR: validation failed: [TenantMustMatch")
        assert PROJECT_RULE in told
        await asyncio.sleep(60)
        assert await kinds.posts(house, kind) == []
        await house.patch(kind, kinds.name(kind), {"spec": {"tenant": "ARU-000001"}})
        await house.until(house.all_active, within=20)
        [row] = await kinds.ever(house, kind)
        since = await last_call(house)
        await house.patch(kind, kinds.name(kind), {"spec": {"tenant": OTHER}})
        await until_standing(house, kind, "Active/IntentionValidationFailed")
        await house.patch(kind, kinds.name(kind), {"spec": {"tenant": "ARU-000001"}})
        await until_standing(house, kind, "Active/Synchronized")
        assert (await shown(house, kind))["status"]["resourceID"] == row["id"]
        assert await house.writes(since) == []


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_s14_all_mistakes_are_listed_once(kind: str) -> None:
    """They are separated by `; `. The wrong tenant is one mistake, although it differs from every reference's."""
    async with running_house() as house:
        await kinds.prepared(house, kind)
        await house.apply(kinds.subject(kind, tenant=OTHER, tags=["abc"]))
        await until_standing(house, kind, "Failed/IntentionValidationFailed")
        told = await message(house, kind)
        assert told.startswith("validation failed: [")
        assert "; [" in told
        rules = re.findall(r"\[(\w+)\] ", told)
        assert sorted(rules) == ["TagsFit", "TenantMustMatchProject"]


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_s15_a_child_without_a_tenant_does_not_fail(kind: str) -> None:
    """A missing tenant is no contradiction, before or after the create (W16)."""
    async with running_house(environ=SOON) as house:
        await kinds.prepared(house, kind)
        item = kinds.subject(kind)
        del item["spec"]["tenant"]
        async with filming(house) as film:
            await house.apply(item)
            await house.until(house.all_active)
            await asyncio.sleep(30)
    assert {frame.phase for frame in film.of(kind, kinds.name(kind))} & {"Failed"} == set()
    assert steps(film.of(kind, kinds.name(kind)))[-1] == "Active/Synchronized"
    assert condition(film.of(kind, kinds.name(kind))[-1].object, "Ready")["status"] == "True"
