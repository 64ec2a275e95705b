"""A status is short, and the commands do not report that all is well while they know better."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.component import deploying
from tests.support.component.app import advised_commands, deployment
from tests.support.component.cluster import KUBE
from tests.support.component.commands import Commands
from tests.support.component.faults import refuse
from tests.support.component.git_team import child
from tests.support.component.monitoring import events
from tests.support.component.pipeline import running_pipeline
from tests.support.component.rollbacks import claim
from tests.support.component.user import component, config_map


async def test_why_shows_a_refused_removal_of_the_finalizer_for_as_long_as_it_lasts(cluster, user):
    await user.install(config_map("a"))
    refuse(cluster, "PUT", "/components/app$", 422, "needs-owner", host=KUBE)
    await user.delete("Component", "app")
    for seconds in (30, 240, 1500):
        await asyncio.sleep(seconds)
        assert "needs-owner" in await Commands(user)("component why app")


async def test_why_does_not_show_a_sync_error_that_is_over(cluster, user):
    await user.install(config_map("a"))
    fault = refuse(cluster, "", "/status$", 500, "etcd is away", host=KUBE)
    await user.set_manifests(config_map("a", text="new"))
    await asyncio.sleep(5)
    output = await Commands(user)("component why app")
    assert "etcd is away" in output
    assert "No action is needed" not in output
    fault.remove()
    await user.until_ready(revision=2)
    output = await Commands(user)("component why app")
    assert output.splitlines()[-1].strip() == "No action is needed."


async def test_deploy_names_a_live_edit_that_its_upgrade_has_not_reverted(user, capsys):
    web = deployment("web", ready_after="0s")
    assert await deploying.deploy(user, deploying.packed_manifests(web, config_map("a"))) == 0
    assert "differ" not in capsys.readouterr().out
    await user.patch("Deployment", "web", {"spec": {"replicas": 0}})
    assert await deploying.deploy(user, deploying.packed_manifests(web, config_map("a", text="new"))) == 0
    output = capsys.readouterr().out
    assert "Some objects differ from their manifests" in output
    assert "Deployment default/web was edited: kubectl changed spec.replicas" in output
    assert "kubectl component reconcile app" in output


@pytest.mark.quick
async def test_only_the_details_have_the_step_that_deletes_data(user):
    annotations = {"component-operator.cs.sap.com/prune": "confirm-data"}
    await user.set_manifests(claim("data"), config_map("a"))
    await user.apply(component("app") | {"metadata": {"name": "app", "annotations": annotations}})
    await user.until_ready()
    await user.set_manifests(config_map("a"))
    await user.until_status("Ready", "confirmation")
    status = await user.status()
    text, token = status["conditions"][0]["message"], status["unconfirmed"][0]
    assert "run `kubectl component confirm app -n default`" in text
    assert text.endswith("For other options, run `kubectl component why app -n default`")
    assert token not in text + (await events(user, "Component"))[-1]["message"]
    assert advised_commands(status)["confirm-deletion"][-1].endswith(token)
    assert token in await Commands(user)("component why app -o json")


@pytest.mark.parametrize("problem", ["suspended child", "confirmation", "live edit", "suspended source"])
async def test_why_does_not_call_a_parent_fine_while_something_below_it_needs_a_person(problem):
    files = {
        "apps/shop.yaml": child("shop", prune="confirm-data"),
        "shop/a.yaml": config_map("a"),
        "shop/b.yaml": claim("data"),
    }
    async with running_pipeline(files) as pipeline:
        assert "No action is needed" in await pipeline.run("component why root")
        if problem == "suspended child":
            await pipeline.run("component suspend shop")
        elif problem == "confirmation":
            await pipeline.merge({"shop/b.yaml": None})
        elif problem == "live edit":
            await pipeline.user.patch("ConfigMap", "a", {"data": {"text": "edited"}})
        else:
            await pipeline.user.patch("GitRepository", "repo", {"spec": {"suspend": True}})
        output = await pipeline.run("component why root")
        assert "No action is needed" not in output
        assert ("GitRepository default/repo" if problem == "suspended source" else "Component default/shop") in output


@pytest.mark.core
async def test_why_names_a_rolled_back_child_of_a_ready_parent_until_the_next_commit():
    files = {"apps/shop.yaml": child("shop", rollback={"history": 3}), "shop/a.yaml": config_map("a")}
    async with running_pipeline(files) as pipeline:
        await pipeline.merge({"shop/a.yaml": config_map("a", text="bad")})
        await pipeline.run("component rollback shop")
        await asyncio.sleep(30)
        output = await pipeline.run("component why root")
        assert output.startswith("Component default/root is Ready")
        assert "but Component default/shop is Pending (RolledBack)" in output
        assert "No action is needed" not in output
        await pipeline.merge({"shop/a.yaml": config_map("a", text="good")})
        assert "No action is needed" in await pipeline.run("component why root")


@pytest.mark.core
@pytest.mark.parametrize(
    ("spec", "missing"),
    [
        ({"sourceRef": {"fluxGitRepository": {"name": "rpeo"}}}, "GitRepository default/rpeo"),
        ({"sourceRef": {"blueprint": {"name": "rpeo"}}}, "Blueprint default/rpeo"),
        ({"dependencies": [{"name": "rpeo"}]}, "Component default/rpeo"),
        ({"valuesFrom": [{"name": "rpeo"}]}, "Secret default/rpeo"),
    ],
)
async def test_why_names_a_missing_object_once(spec, missing):
    async with running_pipeline({"apps/a.yaml": config_map("a")}) as pipeline:
        await pipeline.user.apply(child("shop", **spec))
        await pipeline.user.until_state("Pending", "shop", "rpeo")
        output = await pipeline.run("component why shop")
        assert f"{missing} does not exist" in output
        assert output.count("default/rpeo") == 1
