"""Runs the scenarios of the Component operator against a real API server with RBAC."""

from __future__ import annotations

import asyncio
from copy import deepcopy
from pathlib import Path

import pytest

from hooks.component.manifests import served_kinds
from hooks.component.manifests.samples import BLUEPRINTS, COMPONENTS
from hooks.component.model.names import API_VERSION
from tests.e2e.components import install_components, real_components
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.installed import BINARY
from tests.support import skips
from tests.support.component import scenarios as component_scenarios
from tests.support.component import scenarios_limits as component_scenarios_limits
from tests.support.component import scenarios_ownership as component_scenarios_ownership
from tests.support.component import scenarios_protection, scenarios_transitions
from tests.support.component import scenarios_rendering as component_scenarios_rendering
from tests.support.component import scenarios_secrets as component_scenarios_secrets
from tests.support.component import scenarios_server as component_scenarios_server
from tests.support.component import scenarios_watching as component_scenarios_watching
from tests.support.component.app import manifest
from tests.support.component.scenarios_protection import change_manifests, remove, uid
from tests.support.component.user import blueprint, component

pytestmark = pytest.mark.real_time

SCENARIOS = {
    **component_scenarios.SCENARIOS,
    **component_scenarios_server.SCENARIOS,
    **component_scenarios_limits.SCENARIOS,
    **component_scenarios_rendering.SCENARIOS,
    **component_scenarios_secrets.SCENARIOS,
    **component_scenarios_watching.SCENARIOS,
}
ODD = (
    {"values": None, "postBuild": {}, "digest": "", "revision": "", "path": "", "suspend": None},
    {"values": {"a": [1, {"b": None}]}, "valuesFrom": [], "dependencies": [], "additionalManagedTypes": []},
    {"sourceRef": {"blueprint": {"name": "x"}, "fluxBucket": None}},
    {"sourceRef": {"httpRepository": {"url": "https://example.org/a.tar.gz"}}},
)
"""Specs that are unusual, but valid."""


@pytest.mark.parametrize("name", SCENARIOS)
async def test_scenario(name: str, cluster: Cluster, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user:
        await SCENARIOS[name](user)


@pytest.mark.skipif(not BINARY, reason=skips.NEEDS_METACONTROLLER)
async def test_values_that_python_cannot_parse(cluster: Cluster, tmp_path: Path) -> None:
    """The small Metacontroller cannot parse them either."""
    async with real_components(cluster, tmp_path) as user:
        await component_scenarios_limits.deep_values(user, 1200)
        await component_scenarios_limits.deep_values(user, 3000, padding=200_000)


async def test_the_largest_status_that_is_accepted_can_be_stored(cluster: Cluster, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user:
        await component_scenarios_limits.largest_status(user)


async def test_scenarios_side_by_side(cluster: Cluster, tmp_path: Path) -> None:
    """CS 61, 64-67, 71 and 74 use only names of their own, so they run at the same time."""
    async with real_components(cluster, tmp_path) as user, asyncio.TaskGroup() as group:
        for number, scenario in component_scenarios_ownership.SCENARIOS.items():
            group.create_task(scenario(user), name=number)


async def test_nothing_is_lost(cluster: Cluster, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user, asyncio.TaskGroup() as group:
        for name, scenario in scenarios_protection.SCENARIOS.items():
            group.create_task(scenario(user, name), name=name)


async def test_transitions_keep_data_and_content(cluster: Cluster, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user, asyncio.TaskGroup() as group:
        for number, (name, scenario) in enumerate(scenarios_transitions.ON_A_REAL_SERVER.items()):
            group.create_task(scenario(user, f"transition-{number}"), name=name)


async def test_the_definitions_accept_all_valid_objects(cluster: Cluster) -> None:
    """The API server reports unknown fields, because the validation is strict."""
    samples = [(kind.names["plural"], sample) for kind in served_kinds() for sample in kind.samples.values()]
    odd = [("components", component(f"odd-{number}", **spec)) for number, spec in enumerate(ODD)]
    async with cluster.client() as kube:
        await install_components(kube)
        for plural, item in (*samples, *odd):
            path = f"/apis/{API_VERSION}/namespaces/default/{plural}"
            answer = await kube.post(path, json=item, params={"fieldValidation": "Strict", "dryRun": "All"})
            assert (answer.status_code, answer.headers.get("Warning")) == (201, None), answer.text


async def test_a_component_with_all_fields(cluster: Cluster, tmp_path: Path) -> None:
    """The sample waits for what it refers to, and can be deleted without it."""
    async with real_components(cluster, tmp_path) as user:
        await user.apply(deepcopy(BLUEPRINTS["full"]), deepcopy(COMPONENTS["full"]))
        await user.until_state("Pending/Retrying", "component-sample", "default/database is not found")
        for kind in ("Component", "Blueprint"):
            await user.delete(kind, f"{kind.lower()}-sample")
            await user.until_gone(kind, f"{kind.lower()}-sample")


async def test_a_refused_change_of_a_claim_loses_nothing(cluster: Cluster, tmp_path: Path) -> None:
    """Only a real API server knows the immutable fields and the valid values."""

    def claim(mode: str, **annotations: str) -> str:
        spec = {"accessModes": [mode], "resources": {"requests": {"storage": "1Gi"}}}
        return manifest("PersistentVolumeClaim", "data", spec=spec, **annotations)

    async with real_components(cluster, tmp_path) as user:
        await user.apply(blueprint("claims", claim("ReadWriteOnce")), component("claims", updatePolicy="Recreate"))
        await user.until_state("Processing", "claims", "not ready")
        before = await uid(user, "PersistentVolumeClaim", "data")
        for changed, text in (
            (claim("ReadWriteMany"), "default/data with all data"),
            (claim("ReadWriteMany", update_policy="recreate", delete_policy="orphan"), "give the field its live value"),
            (claim("Sometimes", update_policy="recreate"), "failed a dry run"),
        ):
            await change_manifests(user, "claims", changed, state="Error", text=text)
            assert await uid(user, "PersistentVolumeClaim", "data") == before
        await user.patch("Component", "claims", {"spec": {"deletePolicy": "Orphan"}})
        await remove(user, "claims")
        assert await uid(user, "PersistentVolumeClaim", "data") == before
