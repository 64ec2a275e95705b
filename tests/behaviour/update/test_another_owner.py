"""Before a change, the operator reads again whose the resource is (protocol §3)."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.annotations import owner_tag
from tests.behaviour.create.test_concurrent_calls import SPEC_EDITS
from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.system import running_system

pytestmark = pytest.mark.every_kind


@pytest.mark.quick
@pytest.mark.parametrize("kind", sorted(SPEC_EDITS))
async def test_a_resource_that_got_the_tag_of_another_object_is_not_changed(kind: str) -> None:
    """The last lookup is minutes old when the spec is edited."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await asyncio.sleep(90)
        await system.admin("POST", f"resources/{resource}", {"metadata": {"tags": [owner_tag("another")]}})
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": SPEC_EDITS[kind]})
        await asyncio.sleep(60)
        assert await system.writes(since) == []
