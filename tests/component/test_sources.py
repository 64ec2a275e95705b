"""Sources of Flux, archives behind a URL, and the Secrets that a Component refers to."""

from __future__ import annotations

import tarfile
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager

import pytest

from hooks.fakes.metacontroller.controller import CRD_RETRY_DELAY
from hooks.manifests import all_controllers
from tests.support.artifacts import GROUP, ArtifactServer, FakeSourceController, pack, tar_entry
from tests.support.component import scenarios_sources as scenarios
from tests.support.component.app import deployment
from tests.support.component.running import running_components, running_user, with_flux
from tests.support.component.scenarios_sources import config_map_archive, deploy_from_git, until_applied
from tests.support.component.user import blueprint, component, config_map
from tests.support.types import Object


@asynccontextmanager
async def running_flux(installed: bool = True) -> AsyncIterator[FakeSourceController]:
    async with running_components(controllers=with_flux if installed else all_controllers) as cluster:
        flux = FakeSourceController(cluster.user(), ArtifactServer(cluster.net))
        if installed:
            await flux.install()
            await cluster.clock.sleep(CRD_RETRY_DELAY)  # the decorators start
        yield flux


def secret(**data: str) -> Object:
    return {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "settings"}, "stringData": data}


@pytest.mark.component_scenario(10)
async def test_the_source_does_not_exist_yet() -> None:
    async with running_flux() as flux:
        await scenarios.source_comes_later(flux)


@pytest.mark.component_scenario(11)
async def test_the_source_is_ready_for_an_older_spec() -> None:
    async with running_flux() as flux:
        await scenarios.ready_for_an_older_spec(flux)


@pytest.mark.component_scenario(12)
async def test_the_source_has_no_artifact() -> None:
    """A source that is ready but has no artifact is waited for (O#54)."""
    async with running_flux() as flux:
        await scenarios.no_artifact(flux)


@pytest.mark.quick
@pytest.mark.component_scenario(14)
async def test_the_folder_does_not_exist() -> None:
    async with running_flux() as flux:
        await scenarios.no_such_folder(flux)


async def test_an_archive_with_only_folders_removes_nothing() -> None:
    async with running_flux() as flux:
        await deploy_from_git(flux, "app")
        await flux.publish("app", pack({}, tar_entry(".", type=tarfile.DIRTYPE)), "v2")
        await flux.user.until_state("Error", "app", "has no manifest, so ConfigMap default/app would be removed")


@pytest.mark.component_scenario(15)
async def test_the_source_has_another_revision() -> None:
    async with running_flux() as flux:
        await scenarios.pinned_revision(flux)


@pytest.mark.component_scenario(16)
async def test_a_component_that_waits_for_its_source_is_deleted() -> None:
    """A pin never blocks a deletion (O#21)."""
    async with running_flux() as flux:
        await scenarios.deleted_while_pinned(flux)


@pytest.mark.quick
@pytest.mark.component_scenario(17)
async def test_a_new_version_is_applied_at_once() -> None:
    async with running_flux() as flux:
        await scenarios.new_version(flux, within=0.5)


@pytest.mark.component_scenario(18)
async def test_the_source_gets_an_annotation() -> None:
    async with running_flux() as flux:
        await scenarios.annotated_source(flux)
        assert len(flux.artifacts.downloads) == 1


@pytest.mark.component_scenario(19)
async def test_the_source_is_in_another_namespace() -> None:
    async with running_flux() as flux:
        await scenarios.other_namespace(flux)


@pytest.mark.component_scenario(20)
async def test_the_file_behind_a_url_changes() -> None:
    async with running_flux() as flux:
        await scenarios.file_behind_a_url(flux, interval="10m", within=31)


@pytest.mark.quick
@pytest.mark.component_scenario(21)
async def test_an_archive_contains_a_dangerous_path() -> None:
    """Links in an archive are never followed (R#303)."""
    async with running_flux() as flux:
        await scenarios.dangerous_paths(flux)


@pytest.mark.parametrize(
    "scenario",
    [
        scenarios.one_revision_for_a_tag,
        scenarios.tag_comes_later,
        pytest.param(scenarios.server_is_down, marks=pytest.mark.quick),
        scenarios.url_is_down,
    ],
)
async def test_a_source_changes_or_fails(scenario: Callable[[FakeSourceController], Awaitable[None]]) -> None:
    async with running_flux() as flux:
        await scenario(flux)


@pytest.mark.component_scenario(13)
async def test_flux_is_installed_later_and_polled_until_it_is_watched() -> None:
    async with running_flux(installed=False) as flux:
        await scenarios.flux_comes_later(flux)
        await flux.publish("cs13", config_map_archive("cs13", "two"), "v2")
        await until_applied(flux, "cs13", "two", 2, within=31)


@pytest.mark.component_scenario(13)
async def test_flux_goes_away() -> None:
    async with running_flux(installed=False) as flux:
        user = (await flux.install()).user
        await deploy_from_git(flux, "app")
        await user.delete("CustomResourceDefinition", f"gitrepositories.{GROUP}")
        await user.until_status("Pending/Retrying", "has no kind GitRepository", within=15)
        assert await user.get("ConfigMap", "app")
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        assert await user.get("ConfigMap", "app") is None


async def test_a_watched_source_is_not_polled() -> None:
    async with running_components() as cluster:
        await deploy_from_git(await FakeSourceController(cluster.user(), ArtifactServer(cluster.net)).install(), "app")
        await cluster.clock.sleep(5)
        cluster.requests.clear()
        await cluster.clock.sleep(100)
        assert cluster.requests == []


@pytest.mark.component_scenario(19)
async def test_a_setting_forbids_other_namespaces() -> None:
    async with running_components() as cluster:
        cluster.operator = cluster.start_hooks(cross_namespace_sources=False)
        user = cluster.user()
        flux = await FakeSourceController(user, ArtifactServer(cluster.net)).install()
        await deploy_from_git(flux, "own")
        foreign = {"name": "app", "namespace": "kube-system"}
        await user.apply({**blueprint("app", config_map("app")), "metadata": foreign})
        for ref in (
            await flux.publish("app", config_map_archive("app"), namespace="kube-system"),
            {"blueprint": foreign},
        ):
            await user.apply(component("app", sourceRef=ref))
            await user.until_status("Error/Error", "cross-namespace-sources is false")
        await user.delete("Blueprint", "app", "kube-system")
        await user.until_gone("Blueprint", "app", "kube-system")


@pytest.mark.component_scenario(84)
async def test_a_sticky_component_finishes_its_version_of_a_flux_source() -> None:
    """A sticky Component finishes its version, and starts without one in its status (O#42, O#47)."""
    async with running_flux() as flux:
        user = flux.user
        ref = await flux.publish("app", pack({"a.yaml": deployment("slow")}))
        await user.apply(component("app", sourceRef=ref, sticky=True))
        await user.until_status("Processing", "slow")
        await user.restart_hooks()
        await flux.publish("app", config_map_archive("app", "two"), "v2")
        await user.clock.sleep(3)
        assert (await user.status())["lastAttemptedRevision"] == "v1"
        await user.run_deployment("slow")
        await until_applied(flux, "app", "two", 2, within=15)


@pytest.mark.component_scenario(24)
async def test_a_secret_or_its_key_is_missing() -> None:
    async with running_user() as user:
        await user.deploy(config_map("one"), valuesFrom=[{"name": "settings"}], requeueInterval="20s")
        await user.until_status("Pending/Retrying", "Secret default/settings does not exist")
        await user.apply(secret(other="a: 1"))
        await user.until_status("Pending/Retrying", "has no key values or values.yaml or values.yml", within=11)
        await user.apply(secret(values="a: 1"))
        await user.until_ready(within=11)
        await user.apply(secret(values="a: 2"))
        await user.until_ready(revision=2)


@pytest.mark.component_scenario(77)
async def test_a_secret_is_deleted_before_the_component() -> None:
    async with running_user() as user:
        await user.apply(secret(values="a: 1"))
        await user.deploy(config_map("one"), valuesFrom=[{"name": "settings"}])
        await user.until_ready()
        await user.delete("Secret", "settings")
        await user.remove()
        assert await user.get("ConfigMap", "one") is None
