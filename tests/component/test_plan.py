"""`plan` says what the operator will do, writes nothing, and shows no secrets."""

from __future__ import annotations

import asyncio
import json
from base64 import b64encode

import pytest
import yaml

from hooks.common.http import Response
from hooks.component.planning.ports import NoPlanError, PlannedKube
from tests.component.test_changeover import observed
from tests.component.test_other_clusters import REMOTE, add_cluster, kubeconfig
from tests.support.component.app import deployment, job
from tests.support.component.plans import GROUP, check_plans_of_a_lifecycle, plan
from tests.support.component.running import running_components, running_user
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, custom_object, secret

RANDOM = "apiVersion: v1\nkind: Secret\nmetadata: {name: made}\nstringData:\n  word: a{{ randAlpha 20 }}\n"


async def version_of(user: User) -> str:
    """Returns a number that grows with each write to any object of the cluster."""
    await asyncio.sleep(5)
    return (await user.client.get("/api/v1/namespaces")).json()["metadata"]["resourceVersion"]


@pytest.mark.quick
async def test_the_operator_does_what_the_plan_says() -> None:
    async with running_user() as user:
        await check_plans_of_a_lifecycle(user)


async def test_nothing_is_written_and_generated_values_stay() -> None:
    """The operator would store a BlueprintVersion, its key, two Namespaces and Events."""
    async with running_user() as user:
        before, objects = await version_of(user), (blueprint("app", RANDOM), component("app", namespace="new"))
        shown = await plan(user, *objects)
        assert await version_of(user) == before
        assert shown.verbs == {"new": "create", "made": "create"}
        assert shown.says("generated passwords, keys and names will differ from those shown")
        await user.apply(*objects)
        await user.until_ready()
        assert await version_of(user) != before
        assert (await plan(user, blueprint("app", RANDOM, config_map("a")))).verbs == {"a": "create"}
        assert (await plan(user, *objects, namespace="elsewhere")).says("with the random key is missing")


async def test_hooks_run_again_only_in_a_new_revision() -> None:
    def hook(name: str, deletion: str) -> str:
        made = yaml.safe_load(job(name))
        made["metadata"]["annotations"] = {
            "helm.sh/hook": "pre-install,pre-upgrade",
            "helm.sh/hook-delete-policy": deletion,
        }
        return json.dumps(made, indent=1)

    files = {
        "Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
        "templates/a.yaml": hook("stays", "before-hook-creation"),
        "templates/b.yaml": hook("goes", "hook-succeeded"),
    }
    async with running_user() as user:
        await user.deploy_files(files)
        await user.until_ready()
        assert not (await plan(user, component("app"))).changes
        shown = await plan(user, component("app", values={"a": 1}))
        assert shown.says("Wave -101 create Job default/goes (is deleted after it completes) re-create Job")
        assert shown.code == 0


async def test_an_object_of_another_component() -> None:
    async with running_user() as user:
        await user.deploy(config_map("a"))
        await user.until_ready()
        source = blueprint("other", config_map("a"), config_map("b"))
        shown = await plan(user, source, component("other"))
        assert (shown.code, shown.changes) == (1, [])
        assert shown.says("ConfigMap default/a already exists and is owned by")
        shown = await plan(user, source, component("other", adoptionPolicy="Always"))
        assert shown.says("adopt ConfigMap default/a (is taken from Component default/app)")


async def test_dependencies() -> None:
    base = blueprint("base", crd_manifest(GROUP)), component("base")
    app = component("app", dependencies=[{"name": "base"}])
    async with running_user() as user:
        shown = await plan(user, blueprint("app", config_map("a")), app)
        assert (shown.code, shown.verbs) == (1, {"a": "create"})
        assert shown.says("Would not start yet: Dependency default/base is not found")
        shown = await plan(user, blueprint("app", custom_object(GROUP, "w")), app, *base)
        assert (shown.code, list(shown.verbs)) == (0, [f"widgets.{GROUP}", "w"])
        assert (await plan(user, app, component("base", dependencies=[{"name": "app"}]))).says("form a cycle")


async def test_a_long_chain_is_searched_for_cycles_in_one_list(monkeypatch) -> None:
    monkeypatch.setattr("hooks.component.controllers.dependencies.MAX_SINGLE_READS", 1)
    lists, real = [], PlannedKube.list_objects
    monkeypatch.setattr(PlannedKube, "list_objects", lambda *given: lists.append(given) or real(*given))
    source = {"blueprint": {"name": "app"}}
    chain = [component(f"c{n}", sourceRef=source, dependencies=[{"name": f"c{n - 1}"}][:n]) for n in range(6)]
    async with running_user() as user:
        shown = await plan(user, blueprint("app", config_map("NAME").replace("NAME", "{{ name }}")), *chain)
        assert (shown.code, len(shown.changes), len(lists)) == (0, 6, 1)


async def test_an_object_that_is_not_ready_matters_unless_it_changes() -> None:
    async with running_user() as user:
        await user.deploy(deployment("web"), config_map("late", apply_order=1))
        await user.until_status("Processing", "not ready")
        shown = await plan(user, component("app"))
        assert (shown.code, shown.verbs) == (1, {"late": "create"})
        assert shown.says("Would wait for Deployment default/web")
        shown = await plan(user, blueprint("app", deployment("web").replace("app:1", "app:2")))
        assert shown.says("~ spec.template.spec.containers[main].image: example.org/app:1 → example.org/app:2")
        assert shown.code == 0


async def test_another_cluster() -> None:
    async with running_components() as cluster:
        user, far = cluster.user(), add_cluster(cluster)
        await far.apply(config_map("a", text="there"))
        before = await version_of(far)
        objects = (
            secret("far", value=kubeconfig()),
            blueprint("app", config_map("a")),
            component("app", kubeConfig=REMOTE),
        )
        shown = await plan(user, *objects, net=cluster.net)
        assert shown.says("in cluster http://far.test Wave 0 adopt ConfigMap default/a ~ data.text: there → hello")
        assert await version_of(far) == before
        assert (await plan(user, *objects)).says("No plan")


async def test_no_plan_for_a_user_who_may_not_impersonate() -> None:
    async def refuse(response: Response) -> None:
        if response.request.headers.get("Impersonate-User") == "system:serviceaccount:default:deployer":
            response.status_code = 403

    async with running_user() as user:
        user.client.event_hooks["response"].append(refuse)
        shown = await plan(user, blueprint("app", config_map("a")), component("app", serviceAccountName="deployer"))
        assert (shown.code, shown.says("No plan: cannot use the permissions of the Component")) == (1, True)


async def test_a_component_that_the_operator_of_sap_has_left() -> None:
    async with observed() as (_, user):
        live = await user.live("Component", "app")
        shown = await plan(user, component("app", **live["spec"]), mode="observe")
        assert (shown.code, shown.changes) == (0, []), shown.text


async def test_a_folder_stands_for_a_source_that_is_out_of_reach() -> None:
    app = component("app", sourceRef={"httpRepository": {"url": "http://inside.test/a.tgz"}})
    async with running_user() as user:
        shown = await plan(user, app)
        assert (shown.code, shown.says("--files")) == (1, True)
        assert (await plan(user, app, files={"a.yaml": config_map("a")})).verbs == {"a": "create"}
        with pytest.raises(NoPlanError, match="a single source"):
            await plan(user, app, component("other"), files={})
        shown = await plan(user, component("bad", postBuild={"typo": 1}), app)
        assert (shown.code, shown.says("Component default/bad ! Would be refused"), shown.says("typo")) == (
            1,
            True,
            True,
        )
        assert shown.says("Component default/app")


@pytest.mark.quick
async def test_secrets_are_hidden_in_diffs_and_errors() -> None:
    uses = config_map("a", text="db://me:{{ .word }}@host"), RANDOM.replace("a{{ randAlpha 20 }}", "{{ .word }}")
    async with running_user() as user:
        await user.apply(secret("values", values="word: old sesame"))
        await user.deploy(*uses, valuesFrom=[{"name": "values"}])
        await user.until_ready()
        new = secret("values", values="word: new sesame")
        shown = [await plan(user, new)]
        assert shown[0].says("→ db://me:(hidden)@host change Secret default/made ~ data.word: (hidden)")
        label = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  labels:\n    a: {{ .word }}"
        inline = RANDOM.replace("a{{ randAlpha 20 }}", "own sesame"), config_map("a", apply_order="own sesame")
        for broken in (["{{ fail .word }}"], [label], inline):
            shown.append(await plan(user, new, blueprint("app", *broken)))
            assert (shown[-1].code, shown[-1].says("(hidden)")) == (1, True)
        assert not any("sesame" in item.json for item in shown)
        assert not any(item.says("sesame") or item.says(b64encode(b"new sesame").decode()) for item in shown)
