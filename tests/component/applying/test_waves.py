"""Objects are applied wave by wave. An object with a `purge_order` is purged: deleted at the end of that wave."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.component.model import names
from tests.support.component.app import WIDGET_GROUP, deployment, job, manifest, widget
from tests.support.component.recording import recording_components
from tests.support.component.running import running_components
from tests.support.component.user import config_map, crd_manifest


@pytest.mark.quick
@pytest.mark.component_scenario(42)
async def test_a_wave_starts_when_the_one_before_is_ready(user) -> None:
    waves = {"first": -10, "second": 0, "third": 10}
    await user.deploy(*(deployment(name, apply_order=order) for name, order in reversed(waves.items())))
    for position, name in enumerate(waves, 1):
        await user.until_live("Deployment", name)
        await asyncio.sleep(20)
        exist = [other for other in waves if await user.get("Deployment", other)]
        assert exist == list(waves)[:position]
        held_back = [f"Held back until wave {waves[name]} is ready: Deployment default/{wave}" for wave in waves]
        unready = f"Deployment default/{name} is not ready: 0 of 1 replicas are available"
        assert await user.message() == ". ".join([unready, *held_back[position : position + 1]])
        await user.mark_deployment_ready(name)
    await user.until_ready()


@pytest.mark.component_scenario(43)
async def test_a_wave_that_never_becomes_ready_times_out_and_blocks_the_next(user) -> None:
    await user.deploy(deployment("web"), config_map("later", apply_order=1), timeout="1m")
    await user.until_status("Processing/Processing")
    await asyncio.sleep(55)  # just before the timeout
    await user.until_status("Processing/Processing", within=0)
    await user.until_status("Error/Timeout", within=20)
    unready = "Deployment default/web is not ready: 0 of 1 replicas are available"
    held_back = "Held back until wave 0 is ready: ConfigMap default/later"
    assert await user.message() == f"Not finished within 1m0s. {unready}. {held_back}"
    assert await user.get("ConfigMap", "later") is None
    await user.set_manifests(deployment("web", ready_after="0s"), config_map("later", apply_order=1))
    await user.until_ready(revision=2, within=5)
    assert await user.get("ConfigMap", "later")


@pytest.mark.component_scenario(43)
async def test_readiness_is_seen_soon_after_the_timeout(user) -> None:
    await user.deploy(deployment("web"), timeout="1m")
    await user.until_status("Error/Timeout", within=80)
    await asyncio.sleep(150)
    await user.mark_deployment_ready("web")
    await user.until_ready(within=11)  # polls are up to ten seconds apart


@pytest.mark.component_scenario(44)
async def test_a_failed_job_stops_its_wave(user) -> None:
    await user.deploy(job("migrate", ready_after="failed"), config_map("later", apply_order=1), timeout="1m")
    await user.until_status("Error/Error")
    await user.until_status("Error/Timeout", within=80)
    assert "Job default/migrate" in await user.message()
    assert await user.get("ConfigMap", "later") is None


@pytest.mark.component_scenario(45)
async def test_a_job_is_ready_when_it_is_complete(user) -> None:
    await user.deploy(job("migrate", ready_after="20s"), config_map("later", apply_order=1))
    await user.until_live("Job", "migrate")
    await asyncio.sleep(19)  # one second before the Job ends
    assert await user.get("ConfigMap", "later") is None
    await user.until_ready(within=4)


WRONG_ORDER = {
    "crd-applied-last": ((crd_manifest(WIDGET_GROUP, apply_order=1), widget("one")), "Widget default/one"),
    "namespace-applied-last": (
        (manifest("Namespace", "default"), config_map("hello", apply_order=-1)),
        "ConfigMap default/hello",
    ),
    "crd-deleted-first": ((crd_manifest(WIDGET_GROUP), widget("one", delete_order=1)), "Widget default/one"),
}


@pytest.mark.parametrize("case", WRONG_ORDER)
@pytest.mark.component_scenario(48)
async def test_an_order_that_contradicts_a_prerequisite_is_an_error(user, case) -> None:
    manifests, object_in_message = WRONG_ORDER[case]
    await user.deploy(config_map("innocent"), *manifests)  # a valid object, which must not be applied either
    await user.until_status("Error/Error")
    message = await user.message()
    assert message.startswith(f"{object_in_message} cannot exist without ")
    assert "-order=" in message, "it says which order would be right"
    assert "inventory" not in await user.status()
    assert await user.get("ConfigMap", "innocent") is None


@pytest.mark.parametrize("order", ["40000", "abc"])  # out of range, and no number
@pytest.mark.component_scenario(52)
async def test_an_order_that_is_no_valid_number_is_an_error(user, order) -> None:
    await user.deploy(config_map("hello", apply_order=order), config_map("innocent"))
    await user.until_status("Error/Error")
    message = await user.message()
    assert message.startswith("ConfigMap hello: ")
    assert names.APPLY_ORDER in message
    assert order in message
    assert await user.get("ConfigMap", "innocent") is None
    await user.set_manifests(config_map("hello", apply_order=4), config_map("innocent"))
    await user.until_ready(revision=2, within=5)


@pytest.mark.component_scenario(51)
async def test_a_job_is_purged_at_the_end_of_its_wave(user) -> None:
    later = deployment("later", apply_order=1)
    await user.deploy(
        job("migrate", ready_after="5s", purge_order=0), later, reapplyInterval="1m", requeueInterval="1m"
    )
    await user.until_live("Job", "migrate")
    first = await user.live("Job", "migrate")
    await user.until_live("Deployment", "later")
    assert await user.get("Job", "migrate") is None, "it is gone before the next wave"
    await user.mark_deployment_ready("later")
    await user.until_ready()
    item = await user.inventory_entry("migrate")
    assert (item["phase"], item.get("status")) == ("Completed", None)  # a purged object has no readiness

    await asyncio.sleep(200)  # longer than the reapply interval
    assert await user.get("Job", "migrate") is None
    await user.set_manifests(job("migrate", ready_after="5s", image="example.org/job:2", purge_order=0), later)
    await user.until_live("Job", "migrate")
    assert (await user.live("Job", "migrate"))["metadata"]["uid"] != first["metadata"]["uid"]
    await user.until_ready(revision=2)
    assert await user.get("Job", "migrate") is None


@pytest.mark.parametrize("kind", ["Namespace", "CustomResourceDefinition"])
@pytest.mark.component_scenario(51)
async def test_a_purge_order_on_a_namespace_or_a_crd_is_an_error(user, kind) -> None:
    manifests = {"Namespace": manifest("Namespace", "team", purge_order=0)}
    await user.deploy(manifests.get(kind) or crd_manifest(WIDGET_GROUP, purge_order=0))
    await user.until_status("Error/Error")
    assert (await user.message()).startswith(f"{kind} ")
    assert names.PURGE_ORDER in await user.message()


async def test_an_object_that_blocks_its_wave_is_pruned_when_the_manifests_drop_it(user) -> None:
    """The later waves are applied first, and then the blocking object is deleted."""
    await user.deploy(deployment("stuck"), config_map("hello"), config_map("later", apply_order=1))
    await user.until_live("Deployment", "stuck")
    await user.set_manifests(config_map("hello"), deployment("better", apply_order=1))
    await user.until_live("Deployment", "better")
    assert await user.get("Deployment", "stuck"), "it stays until all other objects are ready"
    assert await user.get("ConfigMap", "later") is None
    await user.mark_deployment_ready("better")
    await user.until_ready(revision=2, within=10)
    assert await user.get("Deployment", "stuck") is None
    assert {item["name"] for item in (await user.status())["inventory"]} == {"hello", "better"}


async def test_objects_that_are_deleted_in_the_middle_of_a_wave_are_created_again(user) -> None:
    await user.deploy(config_map("first", apply_order=-1), deployment("web"), config_map("purged", purge_order=0))
    await user.until_live("Deployment", "web")
    for kind, name in (("ConfigMap", "first"), ("ConfigMap", "purged"), ("Deployment", "web")):
        await user.delete(kind, name)
    for kind, name in (("ConfigMap", "first"), ("ConfigMap", "purged"), ("Deployment", "web")):
        await user.until_live(kind, name, within=3)
    await user.mark_deployment_ready("web")
    await user.until_ready()
    assert await user.get("ConfigMap", "purged") is None


async def test_a_purged_job_is_deleted_again_if_an_abandoned_pass_created_it(user) -> None:
    await user.install(job("migrate", purge_order=0), config_map("hello"), requeueInterval="30s")
    owned_object = await user.live("ConfigMap", "hello")
    ownership = {name: owned_object["metadata"][name] for name in ("labels", "annotations")}
    stray_job = yaml.safe_load(job("migrate"))  # the test creates it, as a late write of such a pass would
    await user.apply({**stray_job, "metadata": {"name": "migrate", **ownership}})
    await user.until_gone("Job", "migrate", within=35)


async def test_a_suspended_component_does_not_run_into_its_timeout(user) -> None:
    await user.deploy(deployment("web"), timeout="1m")
    await user.until_status("Processing/Processing")
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await user.until_status("Pending/Suspended")
    await asyncio.sleep(120)
    await user.until_status("Pending/Suspended", within=0)


async def test_a_pass_that_runs_out_of_time_is_continued_by_the_next() -> None:
    """The API server is so slow that a pass has no time for all objects. The next one continues where it stopped."""
    async with running_components() as cluster, recording_components(cluster.client) as component_versions:
        user = cluster.user()
        cluster.net.latency = 1.5  # seconds for each request
        await user.deploy(*(config_map(f"c{number}") for number in range(300)))
        await user.until_ready(within=300)
        messages = {each["message"] for item in component_versions for each in item["status"].get("conditions", ())}
        assert "Not all objects fit into one reconciliation; the next one starts immediately" in messages
        assert len([path for method, path in cluster.requests if "/configmaps/" in path and method == "PATCH"]) == 300
