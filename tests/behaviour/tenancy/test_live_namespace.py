"""The policies of a Namespace count as they are now, whatever a stale or forged call shows of them."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.manual_calls import manual_calls
from tests.support.types import MERGE_PATCH_HEADERS


@pytest.mark.parametrize("policy", [{"suspend": "true"}, {"mode": "observe"}], ids=["suspend", "observe"])
@pytest.mark.parametrize("write", ["POST", "PUT"])
async def test_a_call_without_the_namespace_sends_nothing(policy: dict[str, str], write: str) -> None:
    async with manual_calls("VPC", settled=write == "PUT") as caller:
        system = caller.system
        await system.patch("VPC", kinds.name("VPC"), {"spec": {"tags": ["other"]}})
        before = (await system.calls())[-1]["n"]
        for values, expected in ((policy, []), (dict.fromkeys(policy), [write])):
            patch = {"metadata": {"annotations": {f"arubacloud.com/{key}": text for key, text in values.items()}}}
            headers = MERGE_PATCH_HEADERS
            await system.kube.patch("/api/v1/namespaces/default", json=patch, headers=headers)
            for _ in range(5):
                if (answer := await caller.sync()).code == 200:
                    await caller.write_status(answer.status)
                await asyncio.sleep(3)
            assert [call["method"] for call in await system.writes(before)] == expected
