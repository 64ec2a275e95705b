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
from tests.support.component.running import controllers_with_flux, running_components
from tests.support.component.scenarios_sources import config_map_archive, deploy_from_git, until_applied
from tests.support.component.user import component, config_map, secret


@asynccontextmanager
async def running_flux(installed: bool = True) -> AsyncIterator[FakeSourceController]:
    async with running_components(controllers=controllers_with_flux if installed else all_controllers) as cluster:
        flux = FakeSourceController(cluster.user(), ArtifactServer(cluster.net))
        if installed:
            await flux.install()
            await cluster.clock.sleep(CRD_RETRY_DELAY)  # until Metacontroller watches the new kinds
        yield flux


@pytest.mark.component_scenario(10)
async def test_a_missing_source_is_waited_for() -> None:
    async with running_flux() as flux:
        await scenarios.source_comes_later(flux)


@pytest.mark.component_scenario(11)
async def test_a_source_that_is_ready_for_an_older_spec_is_waited_for() -> None:
    async with running_flux() as flux:
        await scenarios.ready_for_an_older_spec(flux)


@pytest.mark.component_scenario(12)
async def test_a_source_without_an_artifact_is_waited_for() -> None:
    async with running_flux() as flux:
        await scenarios.no_artifact(flux)


@pytest.mark.quick
@pytest.mark.component_scenario(14)
async def test_a_path_that_the_source_lacks_is_an_error() -> None:
    async with running_flux() as flux:
        await scenarios.no_such_folder(flux)


async def test_an_archive_with_only_folders_removes_nothing() -> None:
    async with running_flux() as flux:
        await deploy_from_git(flux, "app")  # a Ready Component with one ConfigMap, both named app
        await flux.publish("app", pack({}, tar_entry(".", type=tarfile.DIRTYPE)), "v2")
        await flux.user.until_state("Error", "app", "has no manifest, so ConfigMap default/app would be removed")
        assert await flux.user.get("ConfigMap", "app")


@pytest.mark.component_scenario(15)
async def test_a_pinned_revision_is_waited_for() -> None:
    async with running_flux() as flux:
        await scenarios.pinned_revision(flux)


@pytest.mark.component_scenario(16)
async def test_a_component_that_waits_for_its_source_is_deleted() -> None:
    async with running_flux() as flux:
        await scenarios.deleted_while_pinned(flux)  # spec.digest names an artifact that the source lacks


@pytest.mark.quick
@pytest.mark.component_scenario(17)
async def test_a_new_version_is_applied_at_once() -> None:
    async with running_flux() as flux:
        await scenarios.new_version(flux, within=0.5)


@pytest.mark.component_scenario(18)
async def test_an_annotation_on_the_source_causes_no_new_download() -> None:
    async with running_flux() as flux:
        await scenarios.annotated_source(flux)
        assert len(flux.artifacts.downloads) == 1


@pytest.mark.component_scenario(19)
async def test_the_source_can_be_in_another_namespace() -> None:
    async with running_flux() as flux:
        await scenarios.other_namespace(flux)


@pytest.mark.component_scenario(20)
async def test_a_changed_file_behind_a_url_is_applied() -> None:
    async with running_flux() as flux:
        await scenarios.file_behind_a_url(flux, interval="10m", within=31)  # a URL is polled every 30 seconds


@pytest.mark.quick
@pytest.mark.component_scenario(21)
async def test_an_archive_with_a_link_or_an_escaping_path_is_refused() -> None:
    async with running_flux() as flux:
        await scenarios.dangerous_paths(flux)


@pytest.mark.parametrize(
    "scenario",
    [
        scenarios.one_revision_for_a_tag,
        scenarios.tag_comes_later,
        pytest.param(scenarios.server_is_down, marks=pytest.mark.core),  # the Git server
        scenarios.url_is_down,
    ],
)
async def test_the_shared_scenario_for_a_changing_or_failing_source_succeeds(
    scenario: Callable[[FakeSourceController], Awaitable[None]],
) -> None:
    async with running_flux() as flux:
        await scenario(flux)


@pytest.mark.component_scenario(13)
async def test_flux_is_installed_later_and_polled_until_it_is_watched() -> None:
    async with running_flux(installed=False) as flux:
        await scenarios.flux_is_installed_after_the_component(flux)  # creates the Component `cs13`
        await flux.publish("cs13", config_map_archive("cs13", "two"), "v2")
        await until_applied(flux, "cs13", text="two", revision=2, within=31)  # it is polled every 30 seconds


@pytest.mark.component_scenario(13)
async def test_the_removal_of_flux_deletes_no_object_and_blocks_no_deletion() -> None:
    async with running_flux(installed=False) as flux:
        user = (await flux.install()).user
        await deploy_from_git(flux, "app")
        await user.delete("CustomResourceDefinition", f"gitrepositories.{GROUP}")
        await user.until_status("Pending/Retrying", "has no kind GitRepository", within=15)
        assert await user.get("ConfigMap", "app")
        await user.delete_and_wait("Component", "app")
        assert await user.get("ConfigMap", "app") is None


async def test_a_watched_source_is_not_polled(cluster, user) -> None:
    await deploy_from_git(await FakeSourceController(user, ArtifactServer(cluster.net)).install(), "app")
    await cluster.clock.sleep(5)
    cluster.requests.clear()
    await cluster.clock.sleep(100)
    assert cluster.requests == []


@pytest.mark.component_scenario(84)
async def test_a_sticky_component_finishes_its_version_of_a_flux_source() -> None:
    async with running_flux() as flux:
        user = flux.user
        ref = await flux.publish("app", pack({"a.yaml": deployment("slow")}))
        await user.apply(component("app", sourceRef=ref, sticky=True))  # ignores newer versions until it is ready
        await user.until_status("Processing", "slow")
        await user.restart_hooks()
        await flux.publish("app", config_map_archive("app", "two"), "v2")
        await user.clock.sleep(3)
        assert (await user.status())["lastAttemptedRevision"] == "v1"  # a revision of the source, not of the Component
        await user.mark_deployment_ready("slow")
        await until_applied(flux, "app", text="two", revision=2, within=15)


@pytest.mark.component_scenario(24)
async def test_a_missing_secret_or_key_is_waited_for(user) -> None:
    await user.deploy(config_map("one"), valuesFrom=[{"name": "settings"}], requeueInterval="20s")
    await user.until_status("Pending/Retrying", "Secret default/settings does not exist")
    await user.apply(secret("settings", other="a: 1"))
    await user.until_status("Pending/Retrying", "has no key values or values.yaml or values.yml", within=11)
    await user.apply(secret("settings", values="a: 1"))
    await user.until_ready(within=11)  # the operator tries again after ten seconds
    await user.apply(secret("settings", values="a: 2"))
    await user.until_ready(revision=2)


@pytest.mark.component_scenario(77)
async def test_a_deleted_values_secret_does_not_block_the_deletion(user) -> None:
    await user.apply(secret("settings", values="a: 1"))
    await user.install(config_map("one"), valuesFrom=[{"name": "settings"}])
    await user.delete("Secret", "settings")
    await user.remove()
    assert await user.get("ConfigMap", "one") is None
