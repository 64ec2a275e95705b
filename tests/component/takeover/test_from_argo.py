"""Takes over applications from Argo CD, and follows the advice about its annotations through later releases."""

from __future__ import annotations

import asyncio
import json

import pytest

from tests.support.component.app import advised_commands, job, manifest
from tests.support.component.runs import hook_job, with_helm_annotations
from tests.support.component.scenarios_argo import ARGO, MANAGER, SCENARIOS, data_of, hook, settings
from tests.support.component.scenarios_protection import change_manifests, deploy
from tests.support.component.scenarios_transitions import reapply, with_metadata
from tests.support.component.user import User, config_map, crd_manifest
from tests.support.rendering import chart

IMAGES = [f"example.org/migrate:{number}" for number in (1, 2, 3)]


@pytest.mark.core
@pytest.mark.parametrize("name", SCENARIOS)
async def test_the_shared_scenario_succeeds(user, name) -> None:
    await SCENARIOS[name](user, "app")


def in_wave(text: str, wave: object) -> str:
    return with_metadata(text, **{f"{ARGO}/sync-wave": str(wave)})


async def follow_advice(user) -> None:
    *_, patch = advised_commands(await user.status())["use-argo-order"]
    await user.patch("Component", "app", json.loads(patch))
    await user.until_ready(revision=2)


@pytest.mark.core
async def test_with_the_advised_setting_the_hooks_run_in_their_order_in_each_release(user, runs) -> None:
    def release(text: str) -> list[str]:
        return [
            hook("Job", "a-smoke", "PostSync", IMAGES[0]),
            hook("Job", "b-sync", "Sync", IMAGES[0]),
            in_wave(hook("Job", "c-migrate", "PreSync", IMAGES[0]), 2),
            in_wave(hook("Job", "d-create", "PreSync", IMAGES[0]), 1),
            config_map("a", text=text),
        ]

    order = ["d-create", "c-migrate", "b-sync", "a-smoke"]
    await user.deploy(*release("1"))
    await user.until_status("Error", "spec.argoOrder")
    await follow_advice(user)
    assert runs.take_started() == order
    for text in "23":
        await change_manifests(user, "app", *release(text))
        assert runs.take_started() == order
    await change_manifests(user, "app", *release("3"), "# a commit that changes no manifest")
    await reapply(user, "app")
    assert (runs.take_started(), runs.overlaps) == ([], [])


@pytest.mark.quick
async def test_a_takeover_asks_for_the_order_also_in_a_chart_and_a_failed_migration_holds_the_release(user) -> None:
    def manifests(text: str, **annotations: str) -> dict[str, str]:
        return {"a": settings("a", release=text), "hook": hook("Job", "migrate", "PreSync", IMAGES[0], **annotations)}

    await User(user.client, user.clock, manager=MANAGER).apply(*manifests("1").values())
    await user.deploy_files(chart(**manifests("1")))
    await user.until_status("Error/TakeoverBlocked", "would ignore the hooks and sync waves of Job default/migrate")
    await follow_advice(user)
    await user.deploy_files(chart(**manifests("2", ready_after="failed")), argoOrder=True)
    await user.until_status("Error", "Job default/migrate failed")
    assert await data_of(user, "a") == {"release": "1"}


@pytest.mark.parametrize("kind", [pytest.param("Job", marks=pytest.mark.core), "Pod"])
async def test_a_hook_with_its_own_wave_runs_once_for_each_version_of_its_manifest(user, runs, kind) -> None:
    await deploy(user, "app", config_map("a"))
    for image in IMAGES:
        await change_manifests(user, "app", hook(kind, "migrate", "PreSync", image, apply_order=-1), config_map("a"))
        await reapply(user, "app")
        assert runs.take_started() == ["migrate"]


async def test_a_hook_with_a_purge_order_in_place_of_its_delete_policy_runs_once_for_each_version(user, runs) -> None:
    await deploy(user, "app", config_map("a"))
    for image in IMAGES:
        migration = hook("Job", "migrate", "PreSync", image, apply_order=-1, purge_order=-1)
        await change_manifests(user, "app", migration, config_map("a"))
        await reapply(user, "app")
        assert (runs.take_started(), await user.get("Job", "migrate")) == (["migrate"], None)


@pytest.mark.core
async def test_a_job_that_argo_replaces_by_force_is_taken_over_and_runs_for_each_new_version(user, runs) -> None:
    def migration(image: str) -> str:
        return with_metadata(job("migrate", image), **{f"{ARGO}/sync-options": "Replace=true,Force=true"})

    await User(user.client, user.clock, manager=MANAGER).apply(migration(IMAGES[0]))
    await deploy(user, "app", migration(IMAGES[0]))
    assert runs.take_started() == ["migrate"]  # the run under Argo CD
    for image in IMAGES[1:]:
        await change_manifests(user, "app", migration(image))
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


def as_source(is_chart: bool, **manifests: str) -> dict[str, str]:
    return chart(**manifests) if is_chart else {f"{name}.yaml": text for name, text in manifests.items()}


@pytest.mark.core
@pytest.mark.parametrize("is_chart", [False, True], ids=["folder", "chart"])
async def test_argos_annotation_wins_and_otherwise_a_helm_hook_runs_in_each_release(user, runs, is_chart) -> None:
    def release(text: str) -> dict[str, str]:
        return as_source(
            is_chart,
            a=config_map("a", text=text),
            skipped=with_helm_annotations(hook("Job", "skipped", "Skip", IMAGES[0]), hook="pre-install,pre-upgrade"),
            moved=with_helm_annotations(in_wave(hook("Job", "moved", "Sync", IMAGES[0]), 1), hook="pre-install"),
            after=hook_job("after", "post-install"),
            second=hook_job("a-second", "pre-upgrade", hook_weight=2),
            first=hook_job("b-first", "pre-install", hook_weight=1),
            test=hook_job("test", "test"),
        )

    for number in (1, 2):
        await user.install_files(release(str(number)), as_revision=number, argoOrder=True)
        assert runs.take_started() == ["b-first", "a-second", "moved", "after"]


@pytest.mark.core
async def test_a_delete_hook_of_a_chart_runs_only_at_the_deletion(user, runs) -> None:
    await user.install_files(chart(a=config_map("a"), hook=hook_job("wipe", "pre-delete")), argoOrder=True)
    assert runs.take_started() == []
    await user.remove()
    assert runs.take_started() == ["wipe"]


WORKFLOW = with_metadata(manifest("Workflow", "migrate", "argoproj.io/v1"), **{f"{ARGO}/hook": "PreSync"})


@pytest.mark.core
@pytest.mark.parametrize(
    ("refused", "text"),
    [
        pytest.param(hook_job("wipe", "pre-delete"), "for a deletion or a failure", id="delete hook"),
        pytest.param(hook_job("wipe", "pre-upgrade,post-delete"), "for a deletion or a failure", id="also for that"),
        pytest.param(hook("Job", "both", "PreSync,PostSync", IMAGES[0]), "of several phases", id="two phases"),
        pytest.param(WORKFLOW, "only a Job or a Pod", id="Workflow"),
        pytest.param(job("x").replace("name: x", "generateName: x-"), "metadata.generateName", id="generated name"),
    ],
)
async def test_what_cannot_be_done_as_argo_does_is_refused_by_name(user, runs, refused, text) -> None:
    await user.install_crd(crd_manifest("argoproj.io", "Workflow"))
    await user.deploy(config_map("a"), refused, argoOrder=True, skipTemplates=True)
    await user.until_status("Error", text)
    assert (runs.started, await user.get("ConfigMap", "a")) == ([], None)


@pytest.mark.core
async def test_the_highest_wave_is_deleted_first(user) -> None:
    await user.install(in_wave(config_map("credentials"), -1), in_wave(config_map("user"), 1), argoOrder=True)
    await user.patch("ConfigMap", "user", {"metadata": {"finalizers": ["example.org/needs-credentials"]}})
    await user.delete("Component", "app")
    await asyncio.sleep(120)
    assert await user.get("ConfigMap", "credentials")
    await user.patch("ConfigMap", "user", {"metadata": {"finalizers": None}})
    await asyncio.sleep(120)
    assert await user.get("ConfigMap", "credentials") is None
