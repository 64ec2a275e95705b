"""The sample manifests of all kinds refer to each other, and can be applied together."""

from __future__ import annotations

import pytest

from hooks.fakes.aruba_cloud import FAST, REALISTIC
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, seeded_rng, until_all_deleted
from tests.support.checks import assert_no_rejected_writes
from tests.support.samples import all_samples, sample_secrets
from tests.support.system import running_system


@pytest.mark.kinds(*kinds.KINDS)
@pytest.mark.sample(1)
@pytest.mark.parametrize(("seed", "timings"), [(1, FAST), (2, FAST), (3, REALISTIC)], ids=["1", "2", "realistic"])
async def test_the_samples_become_ready_in_any_order_and_are_deleted_with_their_project(seed, timings):
    items = all_samples()
    assert {item["kind"] for item in items} == kinds.KINDS.keys()
    async with running_system(seed=seed, timings=timings) as system:
        await system.ensure_namespace("default")
        for secret in sample_secrets():  # the Secrets with the passwords that the samples refer to
            (await system.kube.post("/api/v1/namespaces/default/secrets", json=secret)).raise_for_status()
        seeded_rng(seed).shuffle(items)
        await system.apply(*items)
        await system.until(lambda: all_active_and_ready(system), within=7200, every=1 if timings is FAST else 60)
        assert await system.events(reason="Timeout") == []
        for project in await system.list("Project"):
            await system.delete("Project", project["metadata"]["name"])
        await system.until(system.all_gone, within=7200, every=1 if timings is FAST else 60)
        await until_all_deleted(system)
        await assert_no_rejected_writes(system)  # the cloud has answered every write without an error
