"""The record of the last create request is lost or older than the request (protocol §6)."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.go_operator import match_create
from tests.support.kinds import live_subject
from tests.support.system import running_system

pytestmark = pytest.mark.every_kind


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_an_older_mark_is_applied_during_a_create(kind: str) -> None:
    """The manifest was saved before the request was sent. The lists do not show the resource yet."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await asyncio.sleep(60)  # what the object needs is visible by now
        await system.inject_faults({"match": match_create(kind), "times": 1, "then": {"drop": "after"}})
        await system.set_quirks(listLag=50)
        await system.apply(item)
        await system.until(lambda: kinds.was_create_sent(system, kind), within=60)
        await system.until(lambda: kinds.has_ready_reason(system, kind, "CreateOutcomeUnknown"), within=60)
        uid = (await live_subject(system, kind))["metadata"]["uid"]
        await system.patch(kind, kinds.name(kind), annotations_patch(create_pending=f"none {uid}"))
        await system.until(system.all_active, within=200)
        assert len(await kinds.resources_ever_created(system, kind)) == 1
