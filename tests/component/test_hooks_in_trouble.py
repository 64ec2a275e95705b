"""Hooks while other Components, rights, Namespaces and clusters get in the way."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import API_VERSION, CLUSTER
from tests.component.test_delete_hooks import FILES, secrets
from tests.component.test_other_clusters import REMOTE, add_cluster, kubeconfig
from tests.support.component.app import AppUser, deployment, job, manifest
from tests.support.component.runs import hook_job, running_with_recorder, touch_component, with_ttl
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.rbac import binding, role, rule
from tests.support.rendering import chart
from tests.support.types import Object

NAMED = chart(
    a=config_map("{{ .Release.Name }}"),
    before=hook_job("clean-{{ .Release.Name }}", "pre-delete"),
)


async def in_team(user: AppUser, files: Object, **spec: object) -> None:
    """Creates the Component in the Namespace `team`."""
    objects = blueprint("app") | {"spec": {"files": files}}, component("app", **spec)
    await user.apply(*(obj | {"metadata": {"name": "app", "namespace": "team"}} for obj in objects))


async def stores(user: AppUser) -> list[Object]:
    return [item for item in await secrets(user) if item["metadata"]["name"].startswith("component-hooks")]


@pytest.mark.parametrize("renamed", [False, True])
@pytest.mark.parametrize("more", [{}, chart(hook=hook_job("hook", "pre-upgrade"))], ids=["plain", "pre-hook"])
async def test_no_delete_hook_runs_for_the_release_of_another_component(renamed: bool, more: Object) -> None:
    async with running_with_recorder() as (user, runs):
        await user.apply(blueprint("first") | {"spec": {"files": NAMED}}, component("first"))
        await user.until_state("Ready", "first")
        if renamed:
            await user.deploy_files(NAMED | more)
            await user.until_ready()
        await user.deploy_files(NAMED | more, name="first")
        await user.until_status("Error", "is owned by")
        await user.remove()
        assert runs.take_started() == ["clean-app"] * renamed
        assert len(await stores(user)) == 1


async def test_the_own_namespace_can_go_although_it_takes_the_stored_hooks_along() -> None:
    async with running_with_recorder() as (user, runs):
        await user.apply(manifest("Namespace", "team"))
        await in_team(user, FILES, namespace="default")
        await user.until_live("ConfigMap", "a")
        await user.delete("Namespace", "team")
        await user.until_gone("Namespace", "team")
        assert (runs.take_started(), await user.get("ConfigMap", "a")) == ([], None)


@pytest.mark.parametrize(
    "endless",
    [hook_job("job", "pre-install", takes="never"), with_ttl(job("job", ready_after="never"), 5)],
    ids=["hook", "plain"],
)
async def test_no_finalizer_holds_a_namespace_that_takes_the_rights_along(endless: str) -> None:
    async with running_with_recorder() as (user, _):
        own = {"subjects": [{"kind": "ServiceAccount", "name": "team", "namespace": "team"}]}
        await user.apply(
            manifest("Namespace", "team"), role("team", "team", rule("*", group="*")), binding("team", "team") | own
        )
        await in_team(user, chart(job=endless), serviceAccountName="team")
        await user.until(lambda: user.get("Job", "job", "team"))
        await user.delete("Namespace", "team")
        await user.until_gone("Namespace", "team")


async def test_a_hook_that_is_over_needs_no_rights() -> None:
    files = chart(a=config_map("a"), hook=hook_job("hook", "pre-install,pre-upgrade"))
    async with running_with_recorder() as (user, runs):
        for revision, place in enumerate(("old", "new"), 1):
            await user.apply(
                manifest("Namespace", place), role("team", place, rule("*", group="*")), binding("team", place)
            )
            await user.deploy_files(files, serviceAccountName="team", namespace=place)
            await user.until_ready(revision)
        await user.delete("Namespace", "old")
        await user.deploy_files(files, serviceAccountName="team", namespace="new", values={"n": 1})
        await user.until_ready(3)
        assert runs.take_started() == ["hook"] * 3


@pytest.mark.parametrize("way_out", ["finalizer", "annotation"])
async def test_the_stored_hooks_go_with_a_component_that_leaves_its_cluster_behind(way_out: str) -> None:
    async with running_with_recorder() as (user, runs):
        far, _ = add_cluster(runs.cluster), add_cluster(runs.cluster, "next.test", 3)
        await user.apply(secret("far", value=kubeconfig()))
        await user.deploy_files(FILES, kubeConfig=REMOTE)
        await user.until_ready()
        if way_out == "finalizer":
            await user.delete("Secret", "far")
            await user.delete("Component", "app")
            await user.until_status("DeletionPending", "To leave the objects behind")
            await user.patch("Component", "app", {"metadata": {"finalizers": None}})
        else:
            await user.apply(secret("far", value=kubeconfig("next.test")))
            await user.deploy_files(chart(a=config_map("a")), kubeConfig=REMOTE)
            await user.until_status("Error", CLUSTER)
            await user.patch("Component", "app", {"metadata": {"annotations": {CLUSTER: "http://next.test"}}})
            await user.until_status("Ready")
            await user.remove()
        await asyncio.sleep(5)
        assert (await stores(user), await far.get("Job", "before")) == ([], None)


async def test_delete_hooks_run_in_the_remote_cluster_and_in_the_foreground() -> None:
    async with running_with_recorder() as (user, runs):
        far = add_cluster(runs.cluster)
        await user.apply(secret("far", value=kubeconfig()))
        await user.deploy_files(FILES, kubeConfig=REMOTE)
        await user.until_ready()
        path = f"/apis/{API_VERSION}/namespaces/default/components/app"
        await user.client.request("DELETE", path, json={"propagationPolicy": "Foreground"})
        await user.until_gone("Component", "app")
        assert await far.get("Job", "after")
        assert (runs.take_started(), await stores(user)) == ([], [])


async def test_the_message_says_that_the_finished_job_of_another_component_can_go() -> None:
    files = chart(hook=hook_job("hook", "pre-install"))
    async with running_with_recorder() as (user, runs):
        await user.apply(blueprint("first") | {"spec": {"files": files}}, component("first"))
        await user.until_state("Ready", "first")
        await user.deploy_files(files)
        await user.until_status("Error", "Component default/first, so the hook of that name cannot be created")
        await user.delete("Job", "hook")
        await user.until_ready()
        assert runs.take_started() == ["hook", "hook"]


async def test_a_chart_can_have_only_hooks() -> None:
    async with running_with_recorder() as (user, runs):
        await user.deploy_files(chart(hook=hook_job("hook", "pre-install,post-install,pre-delete,post-delete")))
        await user.until_ready()
        await user.remove()
        assert (runs.take_started(), await stores(user)) == (["hook"] * 4, [])


@pytest.mark.parametrize("stage", ["hook Job default/pre", "Deployment default/web", "hook Job default/post"])
@pytest.mark.parametrize("edit", ["suspend", "annotate", "dependency"])
async def test_an_interruption_repeats_no_hook(stage: str, edit: str) -> None:
    files = chart(
        pre=hook_job("pre", "pre-install", ttl=0, takes="9s"),
        web=deployment("web", ready_after="9s"),
        post=hook_job("post", "post-install", "hook-succeeded", ttl=0, takes="9s"),
    )
    async with running_with_recorder() as (user, runs):
        await user.deploy_files(files)
        await user.until_status("Processing", stage)
        if edit == "annotate":
            await touch_component(user)
        else:
            await user.deploy_files(
                files, **({"suspend": True} if edit == "suspend" else {"dependencies": [{"name": "x"}]})
            )
            await asyncio.sleep(60)
            await user.deploy_files(files)
        await user.until_status("Ready")
        assert (runs.take_started(), runs.killed) == (["pre", "post"], [])
        await user.until_gone("Job", "pre")


async def test_a_refused_post_delete_hook_shows_no_secret() -> None:
    hook = hook_job("hook", "post-delete").replace("  name: hook", "  name: hook\n  labels: {a: '{{ .Values.word }}'}")
    async with running_with_recorder() as (user, _):
        await user.apply(secret("values", values="word: an example word!"))
        await user.deploy_files(chart(a=config_map("a"), hook=hook), valuesFrom=[{"name": "values"}])
        await user.until_ready()
        await user.delete("Component", "app")
        await user.until_status("Deleting/DeletionBlocked", "Job default/hook")
        await asyncio.sleep(30)
        assert "an example word" not in await user.message()
