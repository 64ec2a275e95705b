"""The status names a removal that waits. A child Component that a commit has not changed holds up no removal."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.component.model.names import APPLY_ORDER
from tests.support.component.app import deployment, job
from tests.support.component.git_team import child, git_team
from tests.support.component.pipeline import running_pipeline
from tests.support.component.plans import plan
from tests.support.component.rollbacks import claim
from tests.support.component.user import blueprint, config_map

FILES = {
    "apps/other.yaml": child("other"),
    "apps/retired.yaml": child("retired"),
    "other/a.yaml": config_map("other"),
    "retired/a.yaml": config_map("retired"),
}
REMOVAL = {"apps/retired.yaml": None}
WAITING = "Not removed until the other objects are ready: Component default/retired"


async def suspend(pipeline):
    await pipeline.run("component suspend other")


async def break_files(pipeline):
    await pipeline.merge({"other/a.yaml": "{{ broken"})


async def break_rollout(pipeline):
    await pipeline.merge({"other/web.yaml": deployment("web")})


async def add_broken_child(pipeline):
    await pipeline.merge({"apps/preview.yaml": child("preview", "no-such-folder")})


@pytest.mark.parametrize(
    "trouble",
    [
        pytest.param(suspend, marks=pytest.mark.core),
        break_files,
        break_rollout,
        pytest.param(add_broken_child, marks=pytest.mark.core),
    ],
)
async def test_a_sibling_is_removed_beside_a_child_with_an_older_problem(trouble):
    async with running_pipeline(FILES) as pipeline:
        await trouble(pipeline)
        await pipeline.run("component reconcile root")  # a reapply is no change
        await pipeline.merge(REMOVAL)
        assert await pipeline.user.get("Component", "retired") is None
        assert await pipeline.user.get("ConfigMap", "retired") is None
        assert (await pipeline.status("root"))["state"] == "Processing"
        assert "retired" not in await pipeline.message("root")


@pytest.mark.parametrize(
    "change",
    [
        {"apps/other.yaml": child("other", "no-such-folder")},
        {"apps/web.yaml": deployment("web")},
        {"apps/job.yaml": job("migrate", ready_after="failed")},
        # The parent is still busy when the child has read its new files.
        {"other/web.yaml": deployment("web"), "apps/slow.yaml": deployment("slow", ready_after="10s")},
    ],
    ids=["changed-child", "workload", "failed-job", "changed-files-of-a-child"],
)
async def test_a_removal_waits_for_what_the_same_commit_has_changed_and_is_named(change):
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge(REMOVAL | change)
        assert "deletionTimestamp" not in (await pipeline.user.live("Component", "retired"))["metadata"]
        assert WAITING in await pipeline.message("root")
        assert WAITING in " ".join((await pipeline.run("component why root")).split())
        [row] = [line for line in (await pipeline.run("component tree")).splitlines() if "Component/retired" in line]
        assert "ScheduledForDeletion" in row


async def test_a_removal_waits_while_a_suspended_child_holds_back_a_later_wave():
    async with running_pipeline(FILES) as pipeline:
        await suspend(pipeline)
        successor = yaml.safe_load(child("successor", "retired"))
        successor["metadata"]["annotations"] = {APPLY_ORDER: "1"}
        await pipeline.merge(REMOVAL | {"apps/successor.yaml": yaml.safe_dump(successor)})
        assert WAITING in await pipeline.message("root")


async def test_data_still_needs_its_confirmation_and_the_plan_agrees(tmp_path):
    files = FILES | {"apps/data.yaml": claim("data"), "apps/a.yaml": config_map("a")}
    async with git_team(tmp_path, files, root_prune="confirm-data") as team:
        await team.user.patch("Component", "other", {"spec": {"suspend": True}})
        await asyncio.sleep(20)
        del files["apps/a.yaml"], files["apps/data.yaml"]
        planned = await team.plan(files)
        assert {(change.verb, change.key.name) for change in planned.changes} == {("delete", "a"), ("hold", "data")}
        await team.merge(files)
        assert await team.user.get("ConfigMap", "a") is None
        assert "deletionTimestamp" not in (await team.user.live("PersistentVolumeClaim", "data"))["metadata"]
        assert "need your confirmation" in await team.message("root")


@pytest.mark.core
async def test_the_plan_says_that_a_workload_waits_for_one_that_is_already_stuck(user) -> None:
    await user.install(deployment("old", ready_after="0s"))
    await user.set_manifests(deployment("old", ready_after="0s"), deployment("stuck"))
    await user.until_status("Processing", "stuck")
    await asyncio.sleep(30)
    assert (await plan(user, blueprint("app", deployment("stuck")))).says("waits until Deployment default/stuck")
