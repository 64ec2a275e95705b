"""The cloud cannot list a collection, but reads and deletes single resources."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import is_settled
from tests.support.kinds import live_subject
from tests.support.system import running_system

pytestmark = pytest.mark.every_kind


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_an_object_stays_ready_and_can_be_deleted(kind: str) -> None:
    """Only the lookup before a create needs a list."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        await kinds.create_subject(system, kind)
        broken = {"match": {"method": "GET", "path": f"(?i){kinds.collection_pattern(kind)}"}, "then": {"status": 500}}
        await system.inject_faults(broken)
        for _ in range(6):
            await asyncio.sleep(10)
            assert is_settled(await live_subject(system, kind)), (await live_subject(system, kind))["status"]
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: kinds.is_subject_gone(system, kind), within=60)
        assert len(await kinds.deleted_paths(system, kind)) == 1
