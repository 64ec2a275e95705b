"""A create request has one tag more than the spec. If the cloud refuses tags, the message says so."""

from __future__ import annotations

import pytest

from tests.support import kinds
from tests.support.system import running_system
from tests.support.tenants import until_ready_reason


@pytest.mark.parametrize("tags", [[], ["blue"]])
async def test_the_message_names_the_owner_tag(tags: list[str]) -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, "VPC")
        await system.set_quirks(rejectTags=True)
        await system.apply(kinds.subject("VPC", tags=tags))
        message = (await until_ready_reason(system, "VPC", "ValidationFailed"))["status"]["message"]
        assert "owner tag" in message
        assert ("Correct the spec" in message) == bool(tags)
