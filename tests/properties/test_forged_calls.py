"""A forged call is a recorded webhook call with random changes. None may cause a 5xx or a write to the cloud."""

from __future__ import annotations

import json
from collections import Counter

import pytest

from hooks.common.http import AsyncClient
from tests.properties.exploration import only_exhaustive
from tests.support import kinds
from tests.support.component.running import running_components
from tests.support.component.user import blueprint, component, config_map
from tests.support.forged_calls import HookCallRecorder, mutated_calls
from tests.support.manual_calls import MANUAL_HOOKS
from tests.support.system import HOOKS, running_system


@pytest.mark.parametrize(("kind", "count"), [("VPC", 400), ("CloudServer", 600), only_exhaustive("CloudServer", 3000)])
async def test_forged_calls_cause_no_5xx_and_no_write(kind: str, count: int) -> None:
    async with running_system() as system:
        recorder = HookCallRecorder()
        recorder.listen(system.net)
        await kinds.create_subject(system, kind)
        await system.delete("Project", kinds.name("Project"))  # so that calls of a deletion are recorded too
        await system.until(system.all_gone)
        await kinds.create_subject(system, kind)
        system.net.cut(HOOKS)  # disconnects the replica that Metacontroller calls
        system.start_hooks(MANUAL_HOOKS)  # only the forged calls reach this replica
        writes, codes = await system.writes(), Counter[int]()
        client = AsyncClient(transport=system.net, base_url=f"http://{MANUAL_HOOKS}", timeout=None)
        for path, body in mutated_calls(list(recorder.calls), count):
            code = (await client.post(path, content=body)).status_code
            assert code in (200, 400, 429), system.log.getvalue()[-4000:]
            codes[code] += 1
        assert await system.writes() == writes
        assert min(codes[200], codes[400]) > count / 10  # the forgeries are neither all valid nor all invalid


async def test_a_wrong_type_in_any_field_of_the_spec_causes_no_5xx() -> None:
    """Random changes seldom hit one field of a call that is otherwise valid."""
    async with running_system() as system:
        recorder = HookCallRecorder()
        recorder.listen(system.net)
        await kinds.create_subject(system, "CloudServer")
        path, text = [call for call in recorder.calls if call.path.endswith("/cloudservers/sync")][-1]
        client = AsyncClient(transport=system.net, base_url=f"http://{HOOKS}", timeout=None)
        for field in system.catalog["CloudServer"].spec.model_fields:
            for value in (7, [7, "x"], [{}]):
                body = json.loads(text)
                body["parent"]["spec"][field] = value
                response = await client.post(path, json=body)
                assert response.status_code < 500, (field, value, system.log.getvalue()[-4000:])


@pytest.mark.parametrize("count", [500, only_exhaustive(1500)])
async def test_forged_calls_cause_no_5xx_in_the_component_operator(count: int) -> None:
    async with running_components() as cluster:
        recorder = HookCallRecorder()
        recorder.listen(cluster.net)
        await cluster.user().apply(blueprint("app", config_map("one")), component("app"))
        await cluster.until_state("Ready")
        client = AsyncClient(transport=cluster.net, base_url=f"http://{HOOKS}", timeout=None)
        for path, body in mutated_calls(list(recorder.calls), count):
            response = await client.post(path, content=body)
            assert response.status_code in (200, 400, 429), cluster.log.getvalue()[-4000:]
