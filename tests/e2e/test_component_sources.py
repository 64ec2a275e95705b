"""Runs the scenarios about sources with a real API server, Flux's real CRDs, and archives served over a real socket.

Flux's source controller is simulated, or is the real controller if SOURCE_CONTROLLER is the path of its binary.
"""

from __future__ import annotations

import asyncio
import os
from contextlib import nullcontext
from pathlib import Path

import pytest
import yaml

from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane, documents
from tests.e2e.flux.controller import BINARY, real_flux
from tests.e2e.flux.definitions import flux_definitions
from tests.support.artifacts import KINDS, FakeSourceController, serving_artifacts
from tests.support.component import scenarios_sources as scenarios

pytestmark = pytest.mark.real_time


@pytest.fixture
def flux_crds() -> list[str]:
    """Returns the CRDs that `flux install --export` prints, unless SOURCE_CONTROLLER_CRDS names a manifest."""
    if manifest := os.environ.get("SOURCE_CONTROLLER_CRDS"):
        return [yaml.safe_dump(crd) for crd in documents(Path(manifest).read_text())]
    return flux_definitions(*KINDS)  # Flux's source kinds, such as GitRepository


@pytest.mark.component_scenario(10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21)
async def test_components_follow_flux_and_http_sources(
    flux_crds: list[str], cluster: ControlPlane, tmp_path: Path
) -> None:
    """At the end Flux is removed, and all Components can still be deleted."""
    async with serving_artifacts() as artifacts, real_components(cluster, tmp_path) as user:
        simulated = FakeSourceController(user, artifacts, flux_crds)
        running_flux = real_flux(user, artifacts, flux_crds, cluster, tmp_path) if BINARY else nullcontext(simulated)
        async with running_flux as flux:
            await scenarios.flux_is_installed_after_the_component(flux)
            async with asyncio.TaskGroup() as group:
                for group_of_scenarios, controller in (
                    (scenarios.WITH_FLUX, flux),
                    (scenarios.WITH_FAKE_CONTROLLER_ONLY, simulated),  # real Flux cannot produce these on demand
                ):
                    for scenario in group_of_scenarios:
                        group.create_task(scenario(controller), name=scenario.__name__)

            for name in (yaml.safe_load(text)["metadata"]["name"] for text in flux_crds):
                await user.delete_and_wait("CustomResourceDefinition", name)
        deleted = await user.client.delete("/apis/core.cs.sap.com/v1alpha1/namespaces/default/components")
        for item in deleted.json()["items"]:
            await user.until_gone("Component", item["metadata"]["name"])
        assert await user.get("ConfigMap", "cs17") is None  # one of the scenarios has deployed it
