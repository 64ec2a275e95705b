"""Runs one seed of the variant."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from tests.properties.component_campaign.faults import RequestFaults
from tests.properties.component_campaign.system import component_system
from tests.properties.component_campaign.transitions.actions import UserActions
from tests.properties.component_campaign.transitions.controllers import VolumeControllers
from tests.properties.component_campaign.transitions.harness import TransitionHarness
from tests.properties.component_campaign.transitions.source import DATABASES, NAMESPACE
from tests.properties.driver.result import Result
from tests.support.component.user import crd_manifest


async def run_seed(seed: int) -> Result:
    """The user and the faults have their own random numbers, so that a change of the operator changes few actions."""
    result = Result(seed, "transitions")
    async with component_system(result) as (cluster, delivery):
        VolumeControllers(cluster.api)
        harness = TransitionHarness(cluster, seeded_random(seed + 10**9), result.log)
        await harness.kubectl.install_crd(crd_manifest(DATABASES, "Database"))
        await harness.kubectl.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        faults = RequestFaults(cluster, delivery, seeded_random(seed), result.log)
        try:
            await UserActions(harness, faults.arm, seeded_random(seed + 2 * 10**9)).run()
        finally:
            await faults.stop()
            result.problems += harness.observer.problems
    return result
