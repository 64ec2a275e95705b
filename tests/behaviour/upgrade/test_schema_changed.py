"""A kind's schema changes while objects are stored.

The API server reads these objects with the new schema, but sends no event. Metacontroller still shows them as it read
them before.
"""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.fakes.metacontroller import Delivery
from tests.support import kinds
from tests.support.checks import is_settled
from tests.support.system import running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("VPC")

TAGGED = [kind for kind in kinds.ALL if "tags" in kinds.KINDS[kind].mutable]


class ReadBefore(Delivery):
    """Shows objects as an older schema returned them: without a new field, or with one that is gone."""

    def __init__(self, kind: str, *, more: bool) -> None:
        self._kind = kind
        self._more = more

    async def deliver(self, resource: Any, event: Object) -> None:
        item = event["object"]
        if resource.kind != self._kind:
            return
        if self._more:
            item["spec"]["colour"] = "blue"
            item.setdefault("status", {})["shade"] = "dark"
        else:
            item["spec"].pop("tags", None)
            item.get("status", {}).pop("cloudState", None)


@pytest.mark.parametrize("more", [True, False], ids=["a field is gone", "a field is new"])
@pytest.mark.parametrize("kind", TAGGED)
@pytest.mark.field_case(113)
async def test_metacontroller_shows_an_object_of_an_older_schema(kind: str, more: bool) -> None:
    """The object is created, updated and deleted exactly once, with the values that Kubernetes has."""
    async with running_system(delivery=ReadBefore(kind, more=more)) as system:
        await kinds.create_prerequisites(system, kind)
        item = kinds.subject(kind)
        item["spec"]["tags"] = ["as-it-is-stored"]
        await system.apply(item)

        async def active() -> bool:
            return is_settled(await system.get(kind, kinds.name(kind)) or {})

        await system.until(active, within=180)
        posts = [call for call in await system.writes() if call["method"] == "POST" and _names(call, kind)]
        assert len(posts) == 1
        assert "as-it-is-stored" in posts[0]["requestBody"]["metadata"]["tags"]
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["changed-since"]}})
        await asyncio.sleep(90)
        assert "changed-since" in (await _row(system, kind))["tags"]
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: _gone(system, kind), within=180)


def _names(call: Object, kind: str) -> bool:
    return bool(call["path"].endswith(f"/{kinds.KINDS[kind].collection.name}") or kind == "Project")


async def _row(system: Any, kind: str) -> Object:
    (row,) = [row for row in await system.resources(kind) if row["name"] == kinds.name(kind)]
    return row


async def _gone(system: Any, kind: str) -> bool:
    return await system.get(kind, kinds.name(kind)) is None
