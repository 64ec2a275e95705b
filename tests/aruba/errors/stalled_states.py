from __future__ import annotations

from tests.support.checks import condition
from tests.support.kinds import live_subject
from tests.support.system import System


async def phase_reason_and_stalled(system: System, kind: str) -> tuple[str, str, str]:
    item = await live_subject(system, kind)
    return item["status"]["phase"], condition(item, "Ready")["reason"], condition(item, "Stalled")["status"]
