"""A change that is made a second time gets a second Event, although its text is the same."""

from __future__ import annotations

import asyncio

from tests.support.edits import create_for_edits, edit, is_up_to_date
from tests.support.manifests import ref
from tests.support.system import running_system


async def test_a_second_detach_of_the_same_volume_gets_an_event() -> None:
    async with running_system() as system:
        await create_for_edits(system, "CloudServer", "dataVolumeReferences")
        for volumes in ([ref("next")], [], [ref("next")], []):
            await edit(system, "CloudServer", "dataVolumeReferences", volumes)
            await system.until(lambda: is_up_to_date(system, "CloudServer"))
        await asyncio.sleep(5)
        detaches = [event for event in await system.events() if "detach BlockStorage default/next" in event["message"]]
        assert [event["count"] for event in detaches] == [1, 1]
