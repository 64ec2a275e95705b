"""No forged hook call causes a 5xx or a write to the cloud."""

from __future__ import annotations

from collections import Counter

import pytest

from hooks.http import AsyncClient
from tests.support import kinds
from tests.support.component_user import blueprint, component, config_map
from tests.support.forged_calls import Recorder, forged
from tests.support.house import HOOKS, running_house
from tests.support.manual_calls import HAND
from tests.support.running_components import running_components


@pytest.mark.parametrize(("kind", "count"), [("VPC", 400), pytest.param("CloudServer", 3000, marks=pytest.mark.sweep)])
async def test_forged_calls_cause_no_5xx_and_no_write(kind: str, count: int) -> None:
    async with running_house() as house:
        recorder = Recorder()
        recorder.listen(house.net)
        await kinds.active(house, kind)
        await house.delete("Project", kinds.name("Project"))
        await house.until(house.all_gone)
        await kinds.active(house, kind)
        house.net.cut(HOOKS)
        house.start_hooks(HAND)
        writes, codes = await house.writes(), Counter[int]()
        client = AsyncClient(transport=house.net, base_url=f"http://{HAND}", timeout=None)
        for path, body in forged(list(recorder.calls), count):
            code = (await client.post(path, content=body)).status_code
            assert code in (200, 400, 429), house.log.getvalue()[-4000:]
            codes[code] += 1
        assert await house.writes() == writes
        assert min(codes[200], codes[400]) > count / 10


@pytest.mark.parametrize("count", [150, pytest.param(1500, marks=pytest.mark.sweep)])
async def test_forged_calls_cause_no_5xx_in_the_component_operator(count: int) -> None:
    async with running_components() as cluster:
        recorder = Recorder()
        recorder.listen(cluster.net)
        await cluster.user().apply(blueprint("app", config_map("one")), component("app"))
        await cluster.until_state("Ready")
        client = AsyncClient(transport=cluster.net, base_url=f"http://{HOOKS}", timeout=None)
        for path, body in forged(list(recorder.calls), count):
            assert (await client.post(path, content=body)).status_code in (200, 400, 429), cluster.log.getvalue()[
                -4000:
            ]
