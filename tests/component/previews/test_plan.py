"""`plan` says what the operator will do, writes nothing, and shows no secrets."""

from __future__ import annotations

import asyncio
from base64 import b64encode

import pytest

from hooks.common.http import Response
from hooks.component.planning.ports import NoPlanError, PlannedKube
from tests.component.takeover.observing import observing_saps_component
from tests.support.component.app import deployment
from tests.support.component.plans import GROUP, check_plans_of_a_lifecycle, plan
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig
from tests.support.component.runs import hook_job
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, custom_object, secret
from tests.support.rendering import chart

RANDOM_SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: made}\nstringData:\n  word: a{{ randAlpha 20 }}\n"


async def cluster_resource_version(user: User) -> str:
    """Returns a number that grows with each write to any object of the cluster."""
    await asyncio.sleep(5)
    return (await user.client.get("/api/v1/namespaces")).json()["metadata"]["resourceVersion"]


@pytest.mark.core
async def test_the_operator_does_what_the_plan_says(user) -> None:
    await check_plans_of_a_lifecycle(user)  # a rollout, an update, a refused update and a pruning


async def test_a_plan_writes_nothing_and_keeps_generated_values(user) -> None:
    """The operator would store a copy of the Blueprint, its random key, two Namespaces and Events."""
    before = await cluster_resource_version(user)
    objects = blueprint("app", RANDOM_SECRET), component("app", namespace="new")  # spec.namespace
    output = await plan(user, *objects)
    assert await cluster_resource_version(user) == before
    assert output.verbs == {"new": "create", "made": "create"}  # the planned action by the name of each object
    assert output.says("generated passwords, keys and names will differ from those shown")  # searches the text
    await user.apply(*objects)
    await user.until_ready()
    assert await cluster_resource_version(user) != before
    assert (await plan(user, blueprint("app", RANDOM_SECRET, config_map("a")))).verbs == {"a": "create"}
    # `namespace` is the operator's setting for the Namespace of its key.
    assert (await plan(user, *objects, namespace="elsewhere")).says("with the random key is missing")


async def test_a_plan_runs_helm_hooks_again_only_in_a_new_revision(user) -> None:
    files = chart(
        a=hook_job("stays", "pre-install,pre-upgrade", policy="before-hook-creation"),
        b=hook_job("goes", "pre-install,pre-upgrade", policy="hook-succeeded"),
    )
    await user.install_files(files)
    assert not (await plan(user, component("app"))).changes
    output = await plan(user, component("app", values={"a": 1}))
    # Wave -101 is that of the pre-upgrade hooks.
    assert output.says("Wave -101 create Job default/goes (is deleted after it completes) re-create Job")
    assert output.code == 0


async def test_a_plan_shows_the_conflict_with_another_component_or_the_adoption(user) -> None:
    await user.install(config_map("a"))
    source = blueprint("other", config_map("a"), config_map("b"))
    output = await plan(user, source, component("other"))
    assert (output.code, output.changes) == (1, [])  # exit code 1: the plan fails
    assert output.says("ConfigMap default/a already exists and is owned by")
    output = await plan(user, source, component("other", adoptionPolicy="Always"))
    assert output.says("adopt ConfigMap default/a (is taken from Component default/app)")


async def test_a_plan_follows_dependencies_and_finds_missing_ones_and_cycles(user) -> None:
    base = blueprint("base", crd_manifest(GROUP)), component("base")  # GROUP is the API group of the CRD
    app = component("app", dependencies=[{"name": "base"}])
    output = await plan(user, blueprint("app", config_map("a")), app)
    assert (output.code, output.verbs) == (1, {"a": "create"})
    assert output.says("Would not start yet: Dependency default/base is not found")
    output = await plan(user, blueprint("app", custom_object(GROUP, "w")), app, *base)
    assert (output.code, list(output.verbs)) == (0, [f"widgets.{GROUP}", "w"])
    assert (await plan(user, app, component("base", dependencies=[{"name": "app"}]))).says("form a cycle")


async def test_a_long_chain_of_dependencies_is_searched_for_cycles_with_one_list_request(user, monkeypatch) -> None:
    monkeypatch.setattr("hooks.component.controllers.dependencies.MAX_SINGLE_READS", 1)  # beyond it, a pass lists
    lists, original = [], PlannedKube.list_objects  # PlannedKube is a plan's view of the cluster
    monkeypatch.setattr(PlannedKube, "list_objects", lambda *given: lists.append(given) or original(*given))
    source = {"blueprint": {"name": "app"}}
    chain = [component(f"c{n}", sourceRef=source, dependencies=[{"name": f"c{n - 1}"}] if n else []) for n in range(6)]
    output = await plan(user, blueprint("app", config_map("NAME").replace("NAME", "{{ name }}")), *chain)
    # Exit code, one ConfigMap for each Component, one list request.
    assert (output.code, len(output.changes), len(lists)) == (0, 6, 1)


async def test_a_plan_fails_for_an_unready_object_unless_it_changes_that_object(user) -> None:
    await user.deploy(deployment("web"), config_map("late", apply_order=1))
    await user.until_status("Processing", "not ready")
    output = await plan(user, component("app"))
    assert (output.code, output.verbs) == (1, {"late": "create"})
    assert output.says("Would wait for Deployment default/web")
    output = await plan(user, blueprint("app", deployment("web").replace("app:1", "app:2")))
    assert output.says("~ spec.template.spec.containers[main].image: example.org/app:1 → example.org/app:2")
    assert output.code == 0


async def test_a_plan_reads_a_remote_cluster_and_writes_nothing_there(cluster, user) -> None:
    remote = add_cluster(cluster)
    await remote.apply(config_map("a", text="there"))
    before = await cluster_resource_version(remote)
    objects = (
        secret("far", value=kubeconfig()),
        blueprint("app", config_map("a")),
        component("app", kubeConfig=KUBECONFIG_REF),
    )
    output = await plan(user, *objects, net=cluster.net)
    assert output.says("in cluster http://far.test Wave 0 adopt ConfigMap default/a ~ data.text: there → hello")
    assert await cluster_resource_version(remote) == before
    assert (await plan(user, *objects)).says("No plan")  # without `net`, the remote cluster is unreachable


async def test_no_plan_for_a_user_who_may_not_impersonate(user) -> None:
    async def refuse(response: Response) -> None:
        if response.request.headers.get("Impersonate-User") == "system:serviceaccount:default:deployer":
            response.status_code = 403

    user.client.event_hooks["response"].append(refuse)
    output = await plan(user, blueprint("app", config_map("a")), component("app", serviceAccountName="deployer"))
    assert (output.code, output.says("No plan: cannot use the permissions of the Component")) == (1, True)


async def test_a_plan_for_a_component_of_saps_operator_shows_no_changes() -> None:
    async with observing_saps_component() as (_, user):  # mode `observe`, with objects recorded from SAP's operator
        live = await user.live("Component", "app")
        output = await plan(user, component("app", **live["spec"]), mode="observe")
        assert (output.code, output.changes) == (0, []), output.text


async def test_a_plan_can_use_local_files_instead_of_an_unreachable_source(user) -> None:
    app = component("app", sourceRef={"httpRepository": {"url": "http://inside.test/a.tgz"}})
    output = await plan(user, app)
    assert (output.code, output.says("--files")) == (1, True)
    assert (await plan(user, app, files={"a.yaml": config_map("a")})).verbs == {"a": "create"}
    with pytest.raises(NoPlanError, match="a single source"):
        await plan(user, app, component("other"), files={})
    output = await plan(user, component("bad", postBuild={"typo": 1}), app)
    assert output.code == 1
    assert output.says("Component default/bad ! Would be refused")
    assert output.says("typo")
    assert output.says("Component default/app")


@pytest.mark.quick
async def test_secrets_are_hidden_in_diffs_and_errors(user) -> None:
    uses = config_map("a", text="db://me:{{ .word }}@host"), RANDOM_SECRET.replace("a{{ randAlpha 20 }}", "{{ .word }}")
    await user.apply(secret("values", values="word: old sesame"))
    await user.install(*uses, valuesFrom=[{"name": "values"}])
    new = secret("values", values="word: new sesame")
    output = [await plan(user, new)]
    assert output[0].says("→ db://me:(hidden)@host change Secret default/made ~ data.word: (hidden)")
    label = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  labels:\n    a: {{ .word }}"
    literal = RANDOM_SECRET.replace("a{{ randAlpha 20 }}", "own sesame"), config_map("a", apply_order="own sesame")
    for broken in (["{{ fail .word }}"], [label], literal):
        output.append(await plan(user, new, blueprint("app", *broken)))
        assert (output[-1].code, output[-1].says("(hidden)")) == (1, True)
    assert not any("sesame" in item.json for item in output)
    assert not any(item.says("sesame") or item.says(b64encode(b"new sesame").decode()) for item in output)


async def test_a_plan_names_the_variables_that_are_not_set(user) -> None:
    objects = blueprint("app", config_map("a${SUFFIX}")), component("app", postBuild={"substitute": {"OTHER": "x"}})
    assert (await plan(user, *objects)).says("became an empty text: SUFFIX")
