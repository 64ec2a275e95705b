"""A create request has one tag more than the spec. If the cloud refuses tags, the message says so."""

from __future__ import annotations

import pytest

from tests.support import kinds
from tests.support.running_house import running_house
from tests.support.tenants import until_ready


@pytest.mark.parametrize("tags", [[], ["blue"]])
async def test_the_message_names_the_owner_tag(tags: list[str]) -> None:
    async with running_house() as house:
        await kinds.prepared(house, "VPC")
        await house.quirks(rejectTags=True)
        await house.apply(kinds.subject("VPC", tags=tags))
        message = (await until_ready(house, "VPC", "ValidationFailed"))["status"]["message"]
        assert "owner tag" in message
        assert ("Correct the spec" in message) == bool(tags)
