"""A reference leads to the Namespace that it names, whenever its target appears or changes (cases 101)."""

from __future__ import annotations

import asyncio
from datetime import datetime
from typing import Any

import pytest

from hooks.simulator import FAST, Timings
from hooks.simulator.transitions import AfterSeconds
from tests.support import kinds
from tests.support.film import Film, filming
from tests.support.house import House
from tests.support.manifests import TARGETS, name_of, references
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
ELSEWHERE = "team-green"
SLOW = Timings({**FAST.paces, **{kind: {**FAST.paces[kind], "create": AfterSeconds(7)} for kind in kinds.STATEFUL}})
RENAME = "arubacloud.com/resource-name"


def moved(item: Object) -> Object:
    """Moves the object and all its references to the other Namespace."""
    item["metadata"]["namespace"] = ELSEWHERE
    return referring(item)


def referring(item: Object) -> Object:
    for _, found in references(item):
        found["namespace"] = ELSEWHERE
    return item


def targets(kind: str) -> list[Object]:
    """Returns what the subject needs, in the other Namespace but with the same names."""
    items = [moved(item) for item in kinds.needs(kind)]
    for item in items:
        if item["kind"] == "Project":
            item["metadata"]["annotations"] = {RENAME: "green-shop"}  # project names are unique in the cloud
    return items


def direct(kind: str) -> list[str]:
    """Returns the subject's references in the form in which a message names them."""
    return [
        f"{TARGETS[field]} {ELSEWHERE}/{found['name']}" for field, found in references(referring(kinds.subject(kind)))
    ]


async def ids(house: House, kind: str, namespace: str) -> set[str]:
    """Returns the IDs of the subject's references in this Namespace."""
    found = [(TARGETS[field], target["name"]) for field, target in references(kinds.subject(kind))]
    return {str((await house.status(target, name, namespace))["resourceID"]) for target, name in found}


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_101_an_object_of_the_same_name_in_the_own_namespace_is_not_used(kind: str) -> None:
    """The object waits for its references in the other Namespace and names them.

    It is created within seconds after the last one is Active, not at the next periodic reconcile.
    """
    async with running_house(timings=SLOW) as house:
        await kinds.prepared(house, kind)
        await house.apply(referring(kinds.subject(kind)))
        await asyncio.sleep(100)
        status = await house.status(kind, kinds.name(kind))
        assert status["phase"] == "Pending"
        assert [what for what in direct(kind) if f"{what} does not exist" not in status["message"]] == []
        assert await kinds.posts(house, kind) == []
        async with filming(house) as film:
            await house.apply(*targets(kind))
            await house.until(house.all_active)
        [post] = await kinds.posts(house, kind)
        sent = f"{post['path']} {post['requestBody']}"
        there, here = await ids(house, kind, ELSEWHERE), await ids(house, kind, "default")
        assert [one for one in there if one not in sent] == []
        assert [one for one in here if one in sent] == []
        waited = datetime.fromisoformat(post["time"]) - last_active(film, kind)
        assert 0 <= waited.total_seconds() < 2


def last_active(film: Film, kind: str) -> datetime:
    """Returns the time at which the last of the subject's references became Active."""
    names = {(item["kind"], name_of(item)) for item in kinds.needs(kind)}
    first: dict[tuple[str, str], datetime] = {}
    for frame in film.frames:
        key = (frame.kind, frame.name)
        if frame.meta["namespace"] == ELSEWHERE and key in names and frame.phase == "Active":
            first.setdefault(key, frame.at)
    assert first.keys() == names
    return max(first.values())


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_101_only_changes_in_the_referenced_namespace_trigger_a_reconcile(kind: str) -> None:
    """A change of the referenced object appears in the message within a second.

    A change of an object with the same name in the own Namespace triggers nothing. Unknown annotations have no effect.
    """
    async with running_house() as house:
        await kinds.prepared(house, kind)
        await house.apply(referring(kinds.subject(kind)))
        await asyncio.sleep(40)
        before = await house.status(kind, kinds.name(kind))
        passes = await passes_of(house, kind)
        await house.patch("Project", "shop", {"metadata": {"labels": {"touched": "yes"}}})
        await asyncio.sleep(1)
        assert await passes_of(house, kind) == passes
        await house.patch(
            kind, kinds.name(kind), {"metadata": {"annotations": {"example.com/project": "default/shop"}}}
        )
        await asyncio.sleep(1)
        assert await house.status(kind, kinds.name(kind)) == before
        await house.quirks(neverSettle="VPC")
        project = next(item for item in targets(kind) if item["kind"] == "Project")
        project["spec"]["tags"] = ["not fit"]
        await house.apply(project)
        await asyncio.sleep(1)
        message = (await house.status(kind, kinds.name(kind)))["message"]
        assert f"Project {ELSEWHERE}/shop has failed" in message
        await house.patch("Project", "shop", {"spec": {"tags": []}}, ELSEWHERE)
        await asyncio.sleep(2)
        message = (await house.status(kind, kinds.name(kind))).get("message", "")
        assert f"Project {ELSEWHERE}/shop" not in message


async def passes_of(house: House, kind: str) -> int:
    """Returns how often the subject was reconciled, according to the log."""
    uid = (await house.get(kind, kinds.name(kind)) or {})["metadata"]["uid"]
    return sum('"message": "pass"' in line and uid in line for line in house.log.getvalue().splitlines())
