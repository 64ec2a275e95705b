"""Takes over applications from Argo CD, and follows the advice about its annotations through later releases."""

from __future__ import annotations

import asyncio
import json

import pytest

from tests.support.component.app import advised_commands, job
from tests.support.component.runs import with_helm_annotations
from tests.support.component.scenarios_argo import ARGO, SCENARIOS, hook
from tests.support.component.scenarios_protection import change_manifests, deploy
from tests.support.component.scenarios_transitions import reapply, with_metadata
from tests.support.component.user import config_map
from tests.support.rendering import chart

IMAGES = [f"example.org/migrate:{number}" for number in (1, 2, 3)]


@pytest.mark.quick
@pytest.mark.parametrize("name", SCENARIOS)
async def test_the_shared_scenario_succeeds(user, name) -> None:
    await SCENARIOS[name](user, "app")


@pytest.mark.parametrize(
    ("kind", "event", "wave"),
    [
        pytest.param("Job", "PreSync", -1, marks=pytest.mark.quick),
        ("Job", "Sync", 0),
        ("Job", "PostSync", 1),
        ("Pod", "PreSync", -1),
    ],
)
async def test_a_hook_with_the_advised_wave_runs_once_for_each_version(user, runs, kind, event, wave) -> None:
    await user.deploy(hook(kind, "migrate", event, IMAGES[0]), config_map("a"))
    await user.until_status("Error", "give it a wave")
    *_, patch = advised_commands(await user.status())["set-order"]
    await user.patch("Component", "app", json.loads(patch))
    await user.until_ready(revision=2)
    assert (runs.take_started(), (await user.inventory_entry("migrate"))["applyOrder"]) == (["migrate"], wave)
    for image in IMAGES[1:]:
        await change_manifests(user, "app", hook(kind, "migrate", event, image), config_map("a"))
        await reapply(user, "app")
        assert runs.take_started() == ["migrate"]


async def test_a_hook_with_a_purge_order_in_place_of_its_delete_policy_runs_once_for_each_version(user, runs) -> None:
    await deploy(user, "app", config_map("a"))
    for image in IMAGES:
        migration = hook("Job", "migrate", "PreSync", image, apply_order=-1, purge_order=-1)
        await change_manifests(user, "app", migration, config_map("a"))
        await reapply(user, "app")
        assert (runs.take_started(), await user.get("Job", "migrate")) == (["migrate"], None)


async def test_a_job_that_argo_replaces_by_force_runs_with_the_advised_update_policy(user, runs) -> None:
    def migration(image: str, **annotations: str) -> str:
        options = {f"{ARGO}/sync-options": "Replace=true,Force=true"}
        return with_metadata(job("migrate", image, **annotations), **options)

    await deploy(user, "app", migration(IMAGES[0]))
    await reapply(user, "app")
    assert runs.take_started() == ["migrate"]
    await change_manifests(user, "app", migration(IMAGES[1]), state="Error", text="update-policy")
    for image in IMAGES[1:]:
        await change_manifests(user, "app", migration(image, update_policy="recreate"))
        await reapply(user, "app")
        assert runs.take_started() == ["migrate"]


async def test_a_delete_hook_with_the_advised_annotation_of_helm_runs_only_at_the_deletion(user, runs) -> None:
    for revision, image in enumerate(IMAGES, 1):
        clean_up = with_helm_annotations(hook("Job", "clean-up", "PostDelete", image), hook="post-delete")
        await user.deploy_files(chart(a=config_map("a"), hook=clean_up))
        await user.until_ready(revision)
    assert runs.take_started() == []
    await user.remove()
    assert runs.take_started() == ["clean-up"]


async def test_a_running_hook_finishes_before_its_next_version_starts(user, runs) -> None:
    await user.deploy(hook("Job", "migrate", "PreSync", IMAGES[0], apply_order=-1, ready_after="20s"))
    await asyncio.sleep(5)
    await user.set_status("Job", "migrate", ready=1)
    await change_manifests(user, "app", hook("Job", "migrate", "PreSync", IMAGES[1], apply_order=-1))
    assert (runs.take_started(), runs.killed) == (["migrate", "migrate"], [])
