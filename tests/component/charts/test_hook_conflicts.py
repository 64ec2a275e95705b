"""Tests Helm hooks that conflict with other Components, or that lose their permissions, Namespace or cluster."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import CLUSTER  # the annotation that confirms a Component's move to another cluster
from hooks.component.stored.release import SECRET_TYPE
from tests.component.charts.delete_hooks import DELETE_HOOKS_CHART  # ConfigMap `a`, hook Jobs `before` and `after`
from tests.support.component.app import AppUser, deployment, job, manifest
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig
from tests.support.component.runs import hook_job, running_operator_and_job_recorder, start_new_revision, with_ttl
from tests.support.component.scenarios_transitions import delete_component
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.rbac import binding, role, rule
from tests.support.rendering import chart
from tests.support.types import Object

RELEASE_NAMED_CHART = chart(
    a=config_map("{{ .Release.Name }}"),
    before=hook_job("clean-{{ .Release.Name }}", "pre-delete"),
)


async def deploy_in_team_namespace(user: AppUser, files: Object, **spec: object) -> None:
    """Creates the Component in the Namespace `team`."""
    objects = blueprint("app") | {"spec": {"files": files}}, component("app", **spec)
    await user.apply(*(obj | {"metadata": {"name": "app", "namespace": "team"}} for obj in objects))


async def release_secrets(user: AppUser) -> list[Object]:
    return [item for item in await user.list_secrets() if item.get("type") == SECRET_TYPE]


@pytest.mark.parametrize("renamed", [False, True])  # whether `app` first installs a release with its own name
@pytest.mark.parametrize("pre_hook", [{}, chart(hook=hook_job("hook", "pre-upgrade"))], ids=["no hook", "pre-upgrade"])
async def test_no_delete_hook_runs_for_the_release_of_another_component(user, runs, renamed, pre_hook) -> None:
    await user.apply(blueprint("first") | {"spec": {"files": RELEASE_NAMED_CHART}}, component("first"))
    await user.until_state("Ready", "first")
    if renamed:
        await user.install_files(RELEASE_NAMED_CHART | pre_hook)
    await user.deploy_files(RELEASE_NAMED_CHART | pre_hook, name="first")  # spec.name, which is the name of the release
    await user.until_status("Error", "is owned by")
    await user.remove()
    assert runs.take_started() == (["clean-app"] if renamed else [])  # Jobs and Pods started since the last call
    assert len(await release_secrets(user)) == 1  # that of the Component `first`


async def test_the_namespace_of_a_component_can_be_deleted_although_the_stored_hooks_are_in_it(user, runs) -> None:
    await user.apply(manifest("Namespace", "team"))
    await deploy_in_team_namespace(user, DELETE_HOOKS_CHART, namespace="default")
    await user.until_live("ConfigMap", "a")
    await user.delete_and_wait("Namespace", "team")
    assert (runs.take_started(), await user.get("ConfigMap", "a")) == ([], None)


@pytest.mark.parametrize(
    "job_yaml",
    [hook_job("job", "pre-install", takes="never"), with_ttl(job("job", ready_after="never"), seconds=5)],
    ids=["hook Job", "ordinary Job"],
)
async def test_no_finalizer_blocks_the_deletion_of_a_namespace_that_contains_the_permissions(job_yaml: str) -> None:
    async with running_operator_and_job_recorder() as (user, _):
        team_subject = {"subjects": [{"kind": "ServiceAccount", "name": "team", "namespace": "team"}]}
        await user.apply(
            manifest("Namespace", "team"),
            role("team", "team", rule("*", group="*")),
            binding("team", "team") | team_subject,
        )
        await deploy_in_team_namespace(user, chart(job=job_yaml), serviceAccountName="team")
        await user.until(lambda: user.get("Job", "job", namespace="team"))
        await user.delete_and_wait("Namespace", "team")


async def test_an_upgrade_needs_no_permissions_in_the_namespace_of_a_finished_hook(user, runs) -> None:
    files = chart(a=config_map("a"), hook=hook_job("hook", "pre-install,pre-upgrade"))
    for revision, namespace in enumerate(("old", "new"), 1):
        await user.apply(
            manifest("Namespace", namespace),
            role("team", namespace, rule("*", group="*")),
            binding("team", namespace),
        )
        await user.install_files(files, as_revision=revision, serviceAccountName="team", namespace=namespace)
    await user.delete("Namespace", "old")
    await user.install_files(files, as_revision=3, serviceAccountName="team", namespace="new", values={"n": 1})
    assert runs.take_started() == ["hook"] * 3


@pytest.mark.parametrize("method", ["finalizer", "annotation"])
async def test_no_stored_hook_runs_for_a_component_that_abandons_its_cluster(cluster, user, method) -> None:
    remote, _ = add_cluster(cluster), add_cluster(cluster, "next.test", seed=3)  # another seed gives another cluster ID
    await user.apply(secret("far", value=kubeconfig()))
    await user.install_files(DELETE_HOOKS_CHART, kubeConfig=KUBECONFIG_REF)  # refers to the Secret `far`
    if method == "finalizer":
        await user.delete("Secret", "far")
        await user.delete("Component", "app")
        await user.until_status("DeletionPending", "To leave the objects behind")
        await user.patch("Component", "app", {"metadata": {"finalizers": None}})
        assert len(await release_secrets(user)) == 1  # it has the passwords of the objects that are left behind
        await user.install_files(chart(a=config_map("a")), as_revision=2)
        await user.remove()
    else:
        await user.apply(secret("far", value=kubeconfig("next.test")))
        await user.deploy_files(chart(a=config_map("a")), kubeConfig=KUBECONFIG_REF)
        await user.until_status("Error", CLUSTER)
        await user.annotate("Component", "app", {CLUSTER: "http://next.test"})  # confirms the move
        await user.until_status("Ready")
        await user.remove()
    await asyncio.sleep(5)
    assert (await release_secrets(user), await remote.get("Job", "before")) == ([], None)


async def test_delete_hooks_run_in_the_remote_cluster_also_in_a_foreground_deletion(cluster, user, runs) -> None:
    remote = add_cluster(cluster)
    await user.apply(secret("far", value=kubeconfig()))
    await user.install_files(DELETE_HOOKS_CHART, kubeConfig=KUBECONFIG_REF)
    await delete_component(user, "app", propagation="Foreground")
    await user.until_gone("Component", "app")
    assert await remote.get("Job", "after")
    assert (runs.take_started(), await release_secrets(user)) == ([], [])


async def test_the_message_says_that_the_finished_job_of_another_component_can_be_deleted(user, runs) -> None:
    files = chart(hook=hook_job("hook", "pre-install"))
    await user.apply(blueprint("first") | {"spec": {"files": files}}, component("first"))
    await user.until_state("Ready", "first")
    await user.deploy_files(files)
    await user.until_status("Error", "Component default/first, so the hook of that name cannot be created")
    await user.delete("Job", "hook")
    await user.until_ready()
    assert runs.take_started() == ["hook", "hook"]


async def test_a_chart_can_have_only_hooks(user, runs) -> None:
    await user.install_files(chart(hook=hook_job("hook", "pre-install,post-install,pre-delete,post-delete")))
    await user.remove()
    assert (runs.take_started(), await release_secrets(user)) == (["hook"] * 4, [])


@pytest.mark.sample(3)
@pytest.mark.parametrize("waiting_for", ["hook Job default/pre", "Deployment default/web", "hook Job default/post"])
@pytest.mark.parametrize("edit", ["suspend", "annotate", "dependency"])
async def test_an_interruption_repeats_no_hook(user, runs, waiting_for, edit) -> None:
    files = chart(
        pre=hook_job("pre", "pre-install", ttl=0, takes="3s"),
        web=deployment("web", ready_after="3s"),
        post=hook_job("post", "post-install", policy="hook-succeeded", ttl=0, takes="3s"),
    )
    await user.deploy_files(files)
    await user.until_status("Processing", waiting_for)
    if edit == "annotate":
        await start_new_revision(user)
    else:
        await user.deploy_files(
            files, **({"suspend": True} if edit == "suspend" else {"dependencies": [{"name": "x"}]})
        )
        await asyncio.sleep(20)
        await user.deploy_files(files)
    await user.until_status("Ready")
    assert (runs.take_started(), runs.killed) == (["pre", "post"], [])  # killed: deleted while running
    await user.until_gone("Job", "pre")


async def test_a_refused_post_delete_hook_shows_no_secret(user) -> None:
    hook = hook_job("hook", "post-delete").replace("  name: hook", "  name: hook\n  labels: {a: '{{ .Values.word }}'}")
    await user.apply(secret("values", values="word: an example word!"))
    await user.install_files(chart(a=config_map("a"), hook=hook), valuesFrom=[{"name": "values"}])
    await user.delete("Component", "app")
    await user.until_status("Deleting/DeletionBlocked", "Job default/hook")
    await asyncio.sleep(30)
    assert "an example word" not in await user.until_status("Deleting", "(hidden)", within=0)
