"""A migration Job with a purge order behaves like a Helm hook. Most tests run for both."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from tests.support.component.app import advised_commands, job
from tests.support.component.commands import Commands
from tests.support.component.user import config_map

CHART = {"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}"}
both_forms = pytest.mark.parametrize("form", ["plain", "hook"])


def migration(form, image="shop:1", result="0s", text="old"):
    """Returns the files of an application whose Job runs before its ConfigMap is applied."""
    if form == "plain":
        return {
            "job.yaml": job("migrate", image, ready_after=result, apply_order=-1, purge_order=-1),
            "a.yaml": config_map("a", text=text),
        }
    hook = yaml.safe_load(job("migrate", image, ready_after=result))
    hook["metadata"]["annotations"] |= {
        "helm.sh/hook": "pre-install,pre-upgrade",
        "helm.sh/hook-delete-policy": "before-hook-creation,hook-succeeded",
    }
    return CHART | {"templates/job.yaml": yaml.safe_dump(hook), "templates/a.yaml": config_map("a", text=text)}


@both_forms
@pytest.mark.parametrize("correction", [pytest.param("shop:3", marks=pytest.mark.core), "shop:1"])
async def test_a_failure_shows_at_once_and_the_next_version_or_a_revert_repairs_it(user, runs, form, correction):
    await user.install_files(migration(form))
    await user.deploy_files(migration(form, "shop:2", "failed", "new"))
    await user.until_status("Error/Error", "Job default/migrate failed", within=5)
    assert (await user.live("ConfigMap", "a"))["data"]["text"] == "old"
    await user.install_files(migration(form, correction), as_revision=3)
    assert runs.started == ["migrate"] * 3
    assert await user.get("Job", "migrate") is None


@both_forms
async def test_a_failed_job_is_kept_and_runs_again_only_on_request_or_when_it_is_deleted(user, runs, form):
    await user.deploy_files(migration(form, result="failed"), reapplyInterval="1m", requeueInterval="1m")
    await user.until_status("Error")
    await user.restart_hooks()
    await asyncio.sleep(200)
    assert runs.take_started() == ["migrate"]
    assert advised_commands(await user.status())["retry-job"][:4] == ["kubectl", "component", "reconcile", "app"]
    await Commands(user)("component reconcile app --wait", code=1)
    assert runs.take_started() == ["migrate"]
    await user.delete("Job", "migrate")
    await user.until(lambda: asyncio.sleep(0, runs.started), within=400)


@both_forms
async def test_a_finished_job_does_not_run_again_when_the_objects_are_reapplied(user, runs, form):
    await user.install_files(migration(form), reapplyInterval="1m", requeueInterval="1m")
    await Commands(user)("component reconcile app --wait")
    await asyncio.sleep(200)
    assert runs.started == ["migrate"]


@both_forms
async def test_a_running_job_may_finish_before_its_successor_starts(user, runs, form):
    await user.deploy_files(migration(form, result="60s"))
    await user.until_live("Job", "migrate", lambda live: live.get("status"))
    await user.set_status("Job", "migrate", ready=1)
    await user.deploy_files(migration(form, "shop:2"))
    await user.until_status("Processing", "still running")
    await user.until_ready(revision=2, within=120)
    assert (runs.started, runs.killed, runs.overlaps) == (["migrate"] * 2, [], [])


@both_forms
@pytest.mark.parametrize(("ready_pods", "within"), [(0, 10), (1, 130)], ids=["cannot-start", "hangs"])
async def test_a_job_that_does_not_end_gives_way_to_its_correction(user, runs, form, ready_pods, within):
    await user.deploy_files(migration(form, result="never"), timeout="2m")
    await user.until_live("Job", "migrate")
    await asyncio.sleep(1)
    await user.set_status("Job", "migrate", ready=ready_pods)
    await user.deploy_files(migration(form, "shop:2"), timeout="2m")
    await user.until_ready(revision=2, within=within)
    assert runs.killed == ["migrate"]


async def test_a_job_without_a_purge_order_is_replaced_only_after_a_failure(user, runs):
    await user.deploy(job("migrate", ready_after="failed"))
    await user.until_status("Error/Error", "Job default/migrate failed", within=5)
    await user.set_manifests(job("migrate", ready_after="failed"), config_map("unrelated"))
    await asyncio.sleep(30)
    assert runs.take_started() == ["migrate"]
    await Commands(user)("component reconcile app --wait", code=1)
    assert runs.take_started() == ["migrate"]
    await user.set_manifests(job("migrate", "shop:2"))
    await user.until_status("Ready")
    runs.take_started()

    await user.set_manifests(job("migrate", "shop:3"))
    await user.until_status("Error")
    assert runs.started == []
    assert (await user.status())["conditions"][0]["message"] == (
        "Cannot update Job default/migrate: a field cannot be changed: spec.template. To run it again after each "
        "change, annotate Job default/migrate with component-operator.cs.sap.com/update-policy=recreate in the source. "
        "For other options, run `kubectl component why app -n default`"
    )


async def test_a_purge_order_for_a_finished_job_deletes_it_without_another_run(user, runs):
    await user.install(job("migrate"))
    await user.install(job("migrate", purge_order=0), as_revision=2)
    assert (runs.started, await user.get("Job", "migrate")) == (["migrate"], None)


async def test_a_failed_job_that_a_policy_keeps_is_not_replaced(user, runs):
    await user.deploy(job("migrate", ready_after="failed", delete_policy="orphan"))
    await user.until_status("Error")
    assert list(advised_commands(await user.status())) == ["replace-object"]
    await Commands(user)("component reconcile app --wait", code=1)
    assert runs.started == ["migrate"]
