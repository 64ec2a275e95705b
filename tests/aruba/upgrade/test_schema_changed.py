"""A kind's schema changes while objects are stored.

The API server reads these objects with the new schema, but sends no event, so Metacontroller's cache stays as it was.
"""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.fakes.metacontroller import Delivery
from tests.support import kinds
from tests.support.edits import is_up_to_date
from tests.support.kinds import delete_subject
from tests.support.system import running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("VPC")


class OlderSchemaView(Delivery):
    """Gives Metacontroller's cache objects of an older schema: without a new field, or with a removed field."""

    def __init__(self, kind: str, *, has_removed_field: bool) -> None:
        self._kind = kind
        self._has_removed_field = has_removed_field

    async def deliver(self, resource: Any, event: Object) -> None:
        item = event["object"]
        if resource.kind != self._kind:
            return
        if self._has_removed_field:
            item["spec"]["colour"] = "blue"  # `colour` and `shade` are invented fields of the older schema
            item.setdefault("status", {})["shade"] = "dark"
        else:
            item["spec"].pop("tags", None)
            item.get("status", {}).pop("cloudState", None)


@pytest.mark.sample(3)
@pytest.mark.parametrize("has_removed_field", [True, False], ids=["a field is gone", "a field is new"])
@pytest.mark.parametrize("kind", kinds.WITH_EDITABLE_TAGS)
@pytest.mark.field_case(113)
@pytest.mark.cloud_keeps_tags
async def test_an_object_works_although_metacontroller_shows_it_with_an_older_schema(
    kind: str, has_removed_field: bool
) -> None:
    """The object is created, updated and deleted exactly once, with the values that Kubernetes has."""
    async with running_system(delivery=OlderSchemaView(kind, has_removed_field=has_removed_field)) as system:
        await kinds.create_prerequisites(system, kind)
        await system.apply(kinds.subject(kind, tags=["as-it-is-stored"]))

        await system.until(lambda: is_up_to_date(system, kind), within=180)
        posts = await kinds.create_requests(system, kind)
        assert len(posts) == 1
        assert "as-it-is-stored" in posts[0]["requestBody"]["metadata"]["tags"]
        await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["changed-since"]}})
        await asyncio.sleep(90)
        [row] = await kinds.resources_ever_created(system, kind)
        assert "changed-since" in row["tags"]
        await delete_subject(system, kind, within=180)
