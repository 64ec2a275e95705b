"""Runs one seed of the variant."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from tests.properties.component_campaign.faults import RequestFaults
from tests.properties.component_campaign.incidents.user import IncidentUser
from tests.properties.component_campaign.system import component_system
from tests.properties.driver.result import Result


async def run_seed(seed: int) -> Result:
    """The user and the faults have their own random numbers, so that a change of the operator changes few actions."""
    result = Result(seed, "incidents")
    async with component_system(result) as (cluster, delivery):
        faults = RequestFaults(cluster, delivery, seeded_random(seed), result.log)
        try:
            await IncidentUser(cluster, seeded_random(seed + 10**9), result.log, faults.arm).run()
        finally:
            await faults.stop()
    return result
