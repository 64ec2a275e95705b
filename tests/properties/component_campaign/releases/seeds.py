"""Runs one seed of the variant."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from hooks.common.clock import Random, seeded_random
from tests.properties.component_campaign.faults import RequestFaults
from tests.properties.component_campaign.releases.user import ReleaseUser
from tests.properties.component_campaign.system import component_system
from tests.properties.driver.result import Result
from tests.support.component.backups import back_up
from tests.support.component.running import ComponentSystem


async def run_seed(seed: int) -> Result:
    """The user and the faults have their own random numbers, so that a change of the operator changes few actions."""
    result, fault_rng = Result(seed, "releases"), seeded_random(seed)
    user, backup = ReleaseUser(seeded_random(seed + 10**9), result.log), []
    async with _cluster(1, user, fault_rng, result) as cluster:
        await user.install()
        await user.work(steps=seed % 5)
        await user.prepare_backup()
        backup = await back_up(cluster)
    if not result.problems:
        async with _cluster(2, user, fault_rng, result):
            await user.restore(backup)
            await user.work(steps=2)
            if seed % 2:
                await user.commit_damaged_text()
            await user.delete()
    return result


@asynccontextmanager
async def _cluster(number: int, user: ReleaseUser, rng: Random, result: Result) -> AsyncIterator[ComponentSystem]:
    async with component_system(result, cluster_number=number) as (cluster, delivery):
        faults = RequestFaults(cluster, delivery, rng, result.log)
        try:
            user.enter(cluster, faults.arm)
            yield cluster
        finally:
            await faults.stop()
