"""A team sees which commit is live, and its pipeline waits for a commit with `reconcile`."""

from __future__ import annotations

import asyncio

import pytest

from hooks.cli.objects.object_client import CommandError
from tests.support.component.app import deployment, job
from tests.support.component.git_team import REPOSITORY, child
from tests.support.component.pipeline import running_pipeline
from tests.support.component.pod_states import add_pod, crashing, scheduled_pod
from tests.support.component.rollbacks import config_map_text
from tests.support.component.user import config_map

FILES = {"apps/shop.yaml": child("shop"), "shop/a.yaml": config_map("a")}
BROKEN = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: [a\n"
SLOW = deployment("web", ready_after="40s")


async def columns(pipeline, name):
    """Returns what `kubectl get components` shows, by the name of the column."""
    accept = {"Accept": "application/json;as=Table;v=v1;g=meta.k8s.io"}
    path = f"/apis/core.cs.sap.com/v1alpha1/namespaces/default/components/{name}"
    table = (await pipeline.user.client.get(path, headers=accept)).json()
    return dict(zip((column["name"] for column in table["columnDefinitions"]), table["rows"][0]["cells"], strict=True))


async def test_each_view_shows_the_applied_commit_and_the_attempted_one_if_it_differs():
    async with running_pipeline(FILES) as pipeline:
        good = f"main@sha1:{(await pipeline.merge({'README.md': 'A shop'}))[:8]}"
        shown = await columns(pipeline, "shop")
        assert " ".join(shown) == "Name State Reason Age Message Revision Attempted Unconfirmed Waiting"
        assert (shown["Revision"], shown["Attempted"]) == (good, None)
        assert f"Applied source: {good}.\n" in await pipeline.run("component why shop")
        assert "attempted" not in await pipeline.run("component tree")

        bad = f"main@sha1:{(await pipeline.merge({'shop/a.yaml': BROKEN}))[:8]}"
        shown = await columns(pipeline, "shop")
        assert (shown["Revision"], shown["Attempted"]) == (good, bad)
        for command in ("why", "reconcile"):
            assert f"Applied source: {good}. Attempted source: {bad}." in await pipeline.run(
                f"component {command} shop"
            )
        tree = await pipeline.run("component tree shop")
        assert f"[{good}] " in tree
        assert f"Component default/shop has not finished applying version {bad} of the source" in tree


@pytest.mark.core
async def test_the_wait_ends_when_the_children_have_the_commit():
    async with running_pipeline(FILES) as pipeline:
        commit = await pipeline.push({"shop/a.yaml": config_map("a", text="new"), "shop/web.yaml": SLOW})
        output = await pipeline.run(f"component reconcile root --with-source --revision {commit[:7]}")
        assert "Component default/shop is Ready" in output
        status = await pipeline.status("shop")
        assert (status["state"], status["lastAppliedRevision"]) == ("Ready", f"main@sha1:{commit}")


async def test_a_child_waits_for_the_spec_that_its_parent_gives_it_with_the_same_commit():
    template = config_map("a", text="{{ .text }}")
    async with running_pipeline(
        {"apps/shop.yaml": child("shop", values={"text": "old"}), "shop/a.yaml": template}
    ) as pipeline:
        gate = deployment("first", ready_after="40s", apply_order=-1)
        await pipeline.push({"apps/shop.yaml": child("shop", values={"text": "new"}), "apps/first.yaml": gate})
        await pipeline.run("component reconcile shop --with-source --wait")
        assert await config_map_text(pipeline.user) == "new"


async def test_values_in_a_config_map_of_the_parent_reach_the_child_with_their_commit():
    values = "{{apiVersion: v1, kind: ConfigMap, metadata: {{name: values}}, data: {{values: 'text: {}'}}}}".format
    shop = child("shop", valuesFrom=[{"kind": "ConfigMap", "name": "values"}])
    files = {
        "apps/shop.yaml": shop,
        "apps/values.yaml": values("old"),
        "shop/a.yaml": config_map("a", text="{{ .text }}"),
    }
    async with running_pipeline(files) as pipeline:
        gate = deployment("first", ready_after="10s", apply_order=-1)  # the child sees the commit before its values
        await pipeline.push({"apps/values.yaml": values("new"), "apps/first.yaml": gate})
        await pipeline.run("component reconcile root --with-source --wait")
        assert await config_map_text(pipeline.user) == "new"

        await asyncio.sleep(5)
        await pipeline.user.patch("ConfigMap", "values", {"data": {"values": "text: by hand"}})
        output = await pipeline.run("component why shop")
        assert "The operator reads the latest change of ConfigMap default/values within 10m" in output
        assert "No action is needed" not in output


@pytest.mark.parametrize(
    ("change", "cause"),
    [({"shop/a.yaml": BROKEN}, "a.yaml"), ({"shop/job.yaml": job("migrate", ready_after="failed")}, "migrate failed")],
    ids=["broken-file", "failed-job"],
)
async def test_the_failure_of_a_child_ends_the_wait_at_once_and_only_the_new_flags_exit_with_1(change, cause):
    async with running_pipeline(FILES) as pipeline:
        await pipeline.push(change)
        began = pipeline.user.clock.monotonic()
        output = await pipeline.run("component reconcile root --with-source --wait", code=1)
        assert pipeline.user.clock.monotonic() - began < 15
        assert "reconcile: Component default/shop has failed" in output
        assert cause in output
        assert "is Error" in await pipeline.run("component reconcile shop --with-source")


async def test_the_error_of_the_previous_commit_does_not_end_the_wait_for_its_correction():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge({"shop/a.yaml": BROKEN})
        commit = await pipeline.push({"shop/a.yaml": config_map("a", text="corrected")})
        waiting = asyncio.create_task(pipeline.run(f"component reconcile root --revision {commit}"))
        await asyncio.sleep(60)
        await pipeline.fetch()
        assert "its source is at main@sha1:" in await waiting
        assert await config_map_text(pipeline.user) == "corrected"


async def test_a_timeout_has_the_cause_in_the_pod():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.merge({"shop/web.yaml": deployment("web")}, wait=5)
        await add_pod(
            pipeline.user, await pipeline.user.live("Deployment", "web"), scheduled_pod("Running", crashing(3))
        )
        output = await pipeline.run("component reconcile root --wait --timeout 40s", code=1)
        assert "Component default/shop is not done after 40s" in output
        assert "exit code 3" in output.rpartition("reconcile: ")[2]


async def test_a_commit_that_the_source_lacks_or_that_is_replaced_is_no_success():
    async with running_pipeline(FILES) as pipeline:
        with pytest.raises(CommandError, match="is not at 0123abc"):
            await pipeline.run("component reconcile root --with-source --revision 0123abc")
        commit = await pipeline.merge({"shop/web.yaml": deployment("web")}, wait=5)
        waiting = asyncio.create_task(pipeline.run(f"component reconcile shop --revision {commit}", code=1))
        await asyncio.sleep(5)
        await pipeline.merge({"shop/web.yaml": None})
        assert f"has replaced {commit}" in await waiting


async def test_a_source_that_fails_or_a_suspended_child_is_no_success():
    async with running_pipeline(FILES) as pipeline:
        pipeline.flux.down.add(REPOSITORY)
        with pytest.raises(CommandError, match=r"Flux cannot fetch GitRepository default/repo.*failed to fetch"):
            await pipeline.run("component reconcile root --with-source")
        assert "Flux cannot fetch" in await pipeline.run("component reconcile root --wait", code=1)
        pipeline.flux.down.clear()
        await pipeline.run("component suspend shop")
        assert "shop has failed: it is suspended" in await pipeline.run(
            "component reconcile root --with-source --wait", code=1
        )


async def test_an_account_that_may_not_read_the_source_still_waits_for_the_children():
    async with running_pipeline(FILES) as pipeline:
        pipeline.run.forbidden = ("gitrepositories",)
        commit = await pipeline.merge({"shop/web.yaml": SLOW}, wait=0)
        await pipeline.run(f"component reconcile root --revision {commit}")
        assert (await pipeline.status("shop"))["lastAppliedRevision"] == f"main@sha1:{commit}"


async def test_resume_fetches_the_commit_with_the_hotfix_first():
    async with running_pipeline(FILES) as pipeline:
        await pipeline.run("component suspend shop")
        await pipeline.push({"shop/a.yaml": config_map("a", text="hotfix")})
        await pipeline.run("component resume shop --with-source")
        assert await config_map_text(pipeline.user) == "hotfix"
