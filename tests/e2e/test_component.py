"""Runs the scenarios of the Component operator against a real API server with RBAC."""

from __future__ import annotations

import asyncio
from copy import deepcopy
from pathlib import Path

import pytest

from comparisons.histories.kills import ReplicaRouter
from hooks.component.manifests import served_kinds
from hooks.component.manifests.samples import BLUEPRINTS, COMPONENTS
from hooks.component.model.names import API_VERSION
from tests.e2e.components import install_components, real_components, run_concurrently
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.kubelet import kubelet
from tests.e2e.metacontroller import METACONTROLLER_BINARY
from tests.support import skips
from tests.support.component import (
    scenarios,
    scenarios_argo,
    scenarios_daily,
    scenarios_edits,
    scenarios_limits,
    scenarios_ownership,
    scenarios_protection,
    scenarios_rendering,
    scenarios_secrets,
    scenarios_server,
    scenarios_transitions,
    scenarios_watching,
)
from tests.support.component.app import manifest
from tests.support.component.scenarios_protection import change_manifests, delete_with_blueprint, live_uid
from tests.support.component.user import blueprint, component, config_map

pytestmark = pytest.mark.real_time

SCENARIOS = {
    **scenarios.SCENARIOS,
    **scenarios_server.SCENARIOS,
    **scenarios_limits.SCENARIOS,
    **scenarios_rendering.SCENARIOS,
    **scenarios_secrets.SCENARIOS,
    **scenarios_watching.SCENARIOS,
}
UNUSUAL_SPECS = (
    {"values": None, "postBuild": {}, "digest": "", "revision": "", "path": "", "suspend": None},
    {"values": {"a": [1, {"b": None}]}, "valuesFrom": [], "dependencies": [], "additionalManagedTypes": []},
    {"sourceRef": {"blueprint": {"name": "x"}, "fluxBucket": None}},
    {"sourceRef": {"httpRepository": {"url": "https://example.org/a.tar.gz"}}},
)


@pytest.mark.parametrize("name", SCENARIOS)
@pytest.mark.sample(8)
async def test_the_scenario_passes(name: str, cluster: ControlPlane, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user:
        await SCENARIOS[name](user)


@pytest.mark.skipif(not METACONTROLLER_BINARY, reason=skips.NEEDS_METACONTROLLER)
async def test_values_that_are_nested_too_deeply_for_python_are_refused(cluster: ControlPlane, tmp_path: Path) -> None:
    """Needs the real Metacontroller, because the simulated one is written in Python too."""
    async with real_components(cluster, tmp_path) as user:
        await scenarios_limits.deep_values(user, levels=1200)  # beyond Python's default recursion limit of 1000
        await scenarios_limits.deep_values(user, levels=3000, padding=200_000)  # too large to parse in one step


async def test_the_largest_status_that_is_accepted_can_be_stored(cluster: ControlPlane, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user:
        await scenarios_limits.largest_status(user)


async def test_the_scenarios_about_ownership_pass(cluster: ControlPlane, tmp_path: Path) -> None:
    """These scenarios share no object names, so they run at the same time."""
    async with real_components(cluster, tmp_path) as user, asyncio.TaskGroup() as group:
        for number, scenario in scenarios_ownership.SCENARIOS.items():
            group.create_task(scenario(user), name=number)


async def test_protected_objects_and_data_are_not_deleted(cluster: ControlPlane, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user:
        await run_concurrently(user, scenarios_protection.SCENARIOS)


async def test_the_scenarios_that_depend_on_the_api_server_and_its_garbage_collector_pass(
    cluster: ControlPlane, tmp_path: Path
) -> None:
    async with real_components(cluster, tmp_path) as user, asyncio.TaskGroup() as group:
        for number, (name, scenario) in enumerate(scenarios_transitions.ON_A_REAL_SERVER.items()):
            group.create_task(scenario(user, f"transition-{number}"), name=name)


async def test_the_crds_accept_all_valid_objects(cluster: ControlPlane) -> None:
    samples = [(kind.names["plural"], sample) for kind in served_kinds() for sample in kind.samples.values()]
    odd = [("components", component(f"odd-{number}", **spec)) for number, spec in enumerate(UNUSUAL_SPECS)]
    async with cluster.client() as kube:
        await install_components(kube)
        for plural, item in (*samples, *odd):
            path = f"/apis/{API_VERSION}/namespaces/default/{plural}"
            response = await kube.post(path, json=item, params={"fieldValidation": "Strict", "dryRun": "All"})
            assert (response.status_code, response.headers.get("Warning")) == (201, None), response.text


async def test_a_component_with_all_fields_waits_and_can_be_deleted(cluster: ControlPlane, tmp_path: Path) -> None:
    """The sample `full` waits for a missing dependency, and can be deleted although that never appears."""
    async with real_components(cluster, tmp_path) as user:
        await user.apply(deepcopy(BLUEPRINTS["full"]), deepcopy(COMPONENTS["full"]))
        await user.until_state("Pending/Retrying", "component-sample", "default/database is not found")
        for kind in ("Component", "Blueprint"):
            await user.delete_and_wait(kind, f"{kind.lower()}-sample")


async def test_a_refused_change_of_a_pvc_loses_nothing(cluster: ControlPlane, tmp_path: Path) -> None:
    """Only a real API server knows the immutable fields and the valid values.

    The PVC stays in the shared cluster, so no other test may use its name.
    """

    def claim(mode: str, **annotations: str) -> str:
        spec = {"accessModes": [mode], "resources": {"requests": {"storage": "1Gi"}}}
        return manifest("PersistentVolumeClaim", "orphaned-claim", spec=spec, **annotations)

    async with real_components(cluster, tmp_path) as user:
        await user.apply(blueprint("claims", claim("ReadWriteOnce")), component("claims", updatePolicy="Recreate"))
        await user.until_state("Processing", "claims", "not ready")
        before = await live_uid(user, "PersistentVolumeClaim", "orphaned-claim")
        for changed, text in (
            (claim("ReadWriteMany"), "default/orphaned-claim with all data"),
            (claim("ReadWriteMany", update_policy="recreate", delete_policy="orphan"), "give the field its live value"),
            (claim("Sometimes", update_policy="recreate"), "failed a dry run"),
        ):
            await change_manifests(user, "claims", changed, state="Error", text=text)
            assert await live_uid(user, "PersistentVolumeClaim", "orphaned-claim") == before
        await user.patch("Component", "claims", {"spec": {"deletePolicy": "Orphan"}})
        await delete_with_blueprint(user, "claims")
        assert await live_uid(user, "PersistentVolumeClaim", "orphaned-claim") == before


async def test_ordinary_edits_are_applied_or_come_with_advice(cluster: ControlPlane, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user:
        await run_concurrently(user, scenarios_edits.SCENARIOS)


async def test_an_application_is_taken_over_from_argo_cd(cluster: ControlPlane, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user:
        await run_concurrently(user, scenarios_argo.SCENARIOS)


async def test_rollbacks_and_ignored_fields_work_while_webhooks_are_killed(
    cluster: ControlPlane, tmp_path: Path
) -> None:
    router = ReplicaRouter(cluster)  # sends the calls of a Namespace to webhooks that get killed
    # `with_default` gives the router the ordinary replica, for all other calls.
    async with real_components(cluster, tmp_path, router.with_default) as user, kubelet(cluster):
        async with router.killing("default", seed=1) as killed:
            await run_concurrently(user, scenarios_daily.SCENARIOS)
    assert killed.kills > 10


async def test_the_events_of_a_component_and_its_objects_are_accepted(cluster: ControlPlane, tmp_path: Path) -> None:
    """A real API server validates Events, and allows more characters in names than the simulated server."""
    role = manifest("ClusterRole", "reported:Reader", "rbac.authorization.k8s.io/v1")
    wanted = {("reported", "Ready"), ("reported", "Created"), ("reported:Reader", "Created")}
    async with real_components(cluster, tmp_path) as user:

        async def recorded() -> bool:
            events = (await user.client.get("/api/v1/namespaces/default/events")).json()["items"]
            return wanted <= {(event["involvedObject"].get("name"), event.get("reason")) for event in events}

        await user.restart_hooks(events="all")  # each write to an object then gets an Event
        await user.apply(blueprint("reported", config_map("reported"), role), component("reported"))
        await user.until(recorded)
        await delete_with_blueprint(user, "reported")


async def test_an_update_keeps_the_fields_that_the_cluster_gave_a_pvc(cluster: ControlPlane, tmp_path: Path) -> None:
    """The simulated API server does not let a PVC get its class later."""
    async with real_components(cluster, tmp_path) as user:
        await scenarios_server.claims_keep_their_volumes(user)
