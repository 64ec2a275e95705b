"""The record of the last create request is lost or older than the request (protocol §6)."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.go_operator import post_of
from tests.support.kinds import shown
from tests.support.running_system import running_system

pytestmark = pytest.mark.every_kind


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_an_older_mark_is_applied_during_a_create(kind: str) -> None:
    """The manifest was saved before the request was sent. The lists do not show the resource yet."""
    async with running_system() as system:
        item = await kinds.prepared(system, kind)
        await asyncio.sleep(60)  # what the object needs is visible by now
        await system.faults({"match": post_of(kind), "times": 1, "then": {"drop": "after"}})
        await system.quirks(listLag=50)
        await system.apply(item)
        await system.until(lambda: kinds.posted(system, kind), within=60)
        await system.until(lambda: kinds.reason_is(system, kind, "CreateOutcomeUnknown"), within=60)
        uid = (await shown(system, kind))["metadata"]["uid"]
        await system.patch(kind, kinds.name(kind), annotations_patch(create_pending=f"none {uid}"))
        await system.until(system.all_active, within=200)
        assert len(await kinds.ever(system, kind)) == 1
