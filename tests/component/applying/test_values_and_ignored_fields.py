"""Tests `spec.ignoreFields`, values from ConfigMaps and files, and `spec.healthCheckExprs`."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from types import SimpleNamespace

import pytest

from hooks.component.controllers.health_checks import TOO_COSTLY, HealthChecker
from hooks.component.engine.decide.fields.ignored_fields import with_live_values
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.component import read_component
from hooks.component.model.faults import FaultError
from hooks.component.model.names import DRIFT, SAP_OPERATOR_NAME  # the latter is also our field manager
from hooks.component.model.policies import UpdatePolicy
from hooks.component.render.process import RenderResult
from tests.support.component.app import WIDGET_GROUP, manifest, widget
from tests.support.component.plans import plan
from tests.support.component.runs import hook_job
from tests.support.component.scenarios_daily import SCENARIOS  # rollbacks, ignored fields, health expressions
from tests.support.component.scenarios_edits import to_yaml_texts, workload
from tests.support.component.scenarios_rendering import until_rendered_text
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, secret
from tests.support.rendering import chart, config_map_template, in_folder
from tests.support.sops import age_key, encrypted
from tests.support.time import LoopClock
from tests.support.types import Object


def config_map_with(name: str, **data: str) -> Object:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def health_check(current: str, kind: str = "ConfigMap", version: str = "v1") -> Object:
    """Returns fields of a Component's spec with which objects of a kind are ready when `current` is true."""
    return {"healthCheckExprs": [{"apiVersion": version, "kind": kind, "current": current}]}


@pytest.mark.parametrize("name", SCENARIOS)
async def test_the_scenarios_shared_with_the_e2e_tests_succeed(user, name) -> None:
    await SCENARIOS[name](user, name)


@pytest.mark.core
async def test_an_ignored_field_is_set_once_and_is_no_drift(cluster, user) -> None:
    rules = [{"name": "a", "paths": ["/data/text", "/metadata/annotations/example.com~1mark"]}]
    await user.set_manifests(config_map("a"), config_map("b"))
    await user.apply(component("app", ignoreFields=rules))
    await user.annotate("Component", "app", {DRIFT: "correct"})  # the operator reverts changes by others
    await user.until_status("Ready")
    for name in "ab":
        await user.patch(
            "ConfigMap", name, {"data": {"text": "mine"}, "metadata": {"annotations": {"example.com/mark": "x"}}}
        )
    await user.until_live("ConfigMap", "b", lambda live: live["data"] == {"text": "hello"})
    await asyncio.sleep(30)
    cluster.requests.clear()
    await asyncio.sleep(30)
    assert [path for method, path in cluster.requests if method != "GET"] == []
    await user.set_manifests(manifest("ConfigMap", "a"), config_map("c"))
    await user.until_gone("ConfigMap", "b")
    live = await user.live("ConfigMap", "a")
    assert (live["data"], live["metadata"]["annotations"]["example.com/mark"]) == ({"text": "mine"}, "x")


@pytest.mark.parametrize(
    ("path", "message"),
    [
        *((item, "write a JSON pointer") for item in ("spec.replicas", "", "/", "/a//b", "/a~2")),
        *((item, "which the operator needs") for item in ("/metadata", "/metadata/name", "/metadata/*", "/*", "/kind")),
    ],
)
async def test_an_invalid_path_in_ignore_fields_is_refused(user, path, message) -> None:
    await user.deploy(config_map("a"), ignoreFields=[{"paths": [path]}])
    assert "spec.ignoreFields[0].paths" in (await user.until_status("Error", message)).replace("Spec", "spec")


@pytest.mark.parametrize("is_chart", [True, False])
async def test_values_come_from_files_then_from_objects_then_from_the_spec(user, is_chart) -> None:
    prefix = ".Values" if is_chart else ""
    template = config_map_template("cat " + " ".join(f"{prefix}.{name}" for name in "abcde"))
    own = chart(a=template) if is_chart else {"a.yaml": template}
    files = in_folder("app", own | {"base.yaml": "{a: 1, b: 1, c: 1, d: 1, e: 1}"}) | {"env/live.yaml": "{b: 2, c: 2}"}
    refs = [{"kind": "ConfigMap", "name": "same"}, {"name": "same"}]
    spec = {"path": "app", "valuesFiles": ["base.yaml", "/env/live.yaml"], "valuesFrom": refs, "values": {"e": 5}}
    await user.apply(secret("same", values="{d: 4, e: 4}"))
    await user.deploy_files(files, **spec)
    await user.until_status("Pending", "ConfigMap default/same does not exist: create it")
    await user.apply(config_map_with("same", values="{c: 3, d: 3}"))
    await until_rendered_text(user, "1 2 3 4 5")  # the text of the ConfigMap `shown`
    await user.deploy_files(files | {"env/live.yaml": "b: 9"}, **spec)
    await until_rendered_text(user, "1 9 3 4 5")
    assert (await plan(user, config_map_with("same", values="c: 7"))).verbs == {"shown": "change"}  # action by name
    binary = {"data": None, "binaryData": {"values": b64encode("c: 8".encode("utf-16")).decode()}}
    await user.patch("ConfigMap", "same", binary)
    await until_rendered_text(user, "1 9 8 4 5", within=700)  # the next regular pass


@pytest.mark.parametrize(
    ("path", "message"),
    [("../../x.yaml", "is outside the source"), ("gone.yaml", 'resolves to "app/gone.yaml"')],
)
async def test_a_values_file_that_is_not_there_changes_nothing(user, path, message) -> None:
    await user.deploy_files({"app/a.yaml": config_map("a")}, path="app", valuesFiles=[path])
    await user.until_status("Error", f"valuesFiles[0] {message}")
    assert await user.get("ConfigMap", "a") is None


async def test_a_values_file_is_decrypted(user) -> None:
    key = age_key()
    files = in_folder("app", chart(a=config_map_template(".Values.word"))) | {
        "v.yaml": encrypted("v.yaml", "word: hidden", key).decode()
    }
    await user.apply(secret("keys", **{"a.agekey": key.private.decode()}))
    await user.deploy_files(files, path="app", valuesFiles=["../v.yaml"])
    await user.until_status("Error", "spec.decryption")
    await user.deploy_files(files, path="app", valuesFiles=["../v.yaml"], decryption={"secretRef": {"name": "keys"}})
    await until_rendered_text(user, "hidden")


async def test_variables_come_from_a_watched_config_map(user) -> None:
    await user.restart_hooks(watched=("configmaps",))  # a change of a ConfigMap now starts a pass
    await user.apply(config_map_with("variables", word="first"))
    spec = {"postBuild": {"substituteFrom": [{"kind": "ConfigMap", "name": "variables"}]}}
    await user.deploy(config_map("shown", text="${word}"), **spec)
    await until_rendered_text(user, "first")
    await user.until_status("Ready")
    await user.apply(config_map_with("variables", word="second"))
    await until_rendered_text(user, "second", within=5)


async def test_an_invalid_health_expression_is_refused_before_any_helm_hook_runs(user, runs) -> None:
    await user.deploy_files(chart(a=config_map("a"), hook=hook_job("hook", "pre-install")), **health_check("data.a =="))
    await user.until_status("Error", "healthCheckExprs[0].current is not valid CEL, at 1:10")
    assert runs.take_started() == []  # no Job or Pod has started


@pytest.mark.parametrize(
    ("expression", "state", "message"),
    [
        ("data.text", "Error", "does not evaluate to true or false"),
        ("isUp(data)", "Error", "calls isUp, which is unknown"),
        ("spec.size > 1", "Processing", "the object has no field spec"),
        ("has(status.phase) || data.text.matches('^h')", "Ready", ""),
    ],
)
async def test_the_result_of_a_health_expression_decides_the_state(user, expression, state, message) -> None:
    await user.deploy(config_map("a"), **health_check(expression))
    await user.until_status(state, message)


async def test_a_health_expression_applies_to_a_plan_but_not_to_a_hook(user) -> None:
    files = chart(a=config_map("a"), hook=hook_job("hook", "pre-install", takes="never"))
    await user.deploy_files(files, **health_check(current="true", kind="Job", version="batch/v1"), timeout="40s")
    await asyncio.sleep(30)
    assert await user.get("ConfigMap", "a") is None
    await user.deploy_files(chart(a=config_map("a")), **health_check(current="false"), timeout="40s")
    await user.until_status("Processing", "current is false")
    assert (await plan(user, blueprint("app") | {"spec": {"files": chart(a=config_map("a"))}})).says("current is false")


@pytest.mark.parametrize("path", ["/data/word", "/stringData/word", "/stringData"])
async def test_a_secret_keeps_an_ignored_value_without_correction_of_drift(user, path) -> None:
    def version(text: str) -> str:
        return manifest("Secret", "a") + f"stringData: {{word: {text}}}\n"

    await user.install(version("first"), ignoreFields=[{"kind": "Secret", "paths": [path]}])
    await user.set_manifests(version("second"))
    await user.until_ready(revision=2)
    assert (await user.live("Secret", "a"))["data"] == {"word": b64encode(b"first").decode()}


async def test_list_items_with_the_same_name_each_keep_their_own_ignored_value(user) -> None:
    def version(number: int) -> str:
        mounts = [{"name": "files", "mountPath": f"/{item}", "subPath": f"{item}{number}"} for item in "ab"]
        return to_yaml_texts(workload("web", main={"volumeMounts": mounts}, pod={"volumes": [{"name": "files"}]}))[0]

    await user.install(
        version(1), ignoreFields=[{"paths": ["/spec/template/spec/containers/0/volumeMounts/*/subPath"]}]
    )
    await user.set_manifests(version(2))
    await user.until_ready(revision=2)
    [main] = (await user.live("Deployment", "web"))["spec"]["template"]["spec"]["containers"]
    assert [mount["subPath"] for mount in main["volumeMounts"]] == ["a1", "b1"]


async def test_a_health_expression_sees_the_content_of_a_config_map_in_each_pass(user) -> None:
    await user.deploy(config_map("a"), **health_check(current="data.text == 'filled'"))
    await user.until_status("Processing")
    await user.patch("ConfigMap", "a", {"data": {"text": "filled"}})
    await user.until_ready()


@pytest.mark.parametrize(("observed_generation", "state"), [("1", "Ready"), (0, "Processing")])
async def test_only_a_number_as_observed_generation_overrules_an_expression(user, observed_generation, state) -> None:
    """Argo Rollouts writes `observedGeneration` as a string."""
    await user.install_crd(crd_manifest(WIDGET_GROUP))
    await user.deploy(widget("a"), **health_check("status.phase == 'Healthy'", "Widget", f"{WIDGET_GROUP}/v1"))
    await user.until_status("Processing", "has no field phase")
    await user.set_status("Widget", "a", phase="Healthy", observedGeneration=observed_generation)
    await user.until_status(state, "" if state == "Ready" else "has not yet seen the latest change")


async def test_two_health_checks_for_one_kind_are_refused(user) -> None:
    rules = [{"apiVersion": f"apps/{version}", "kind": "Deployment", "current": "true"} for version in ("v1", "v2")]
    await user.deploy(config_map("a"), healthCheckExprs=rules)
    await user.until_status("Error", "healthCheckExprs[1] is a second rule for")


@pytest.mark.parametrize(("policy", "manager"), [("Replace", "another-tool"), ("SsaOverride", "kubectl")])
async def test_an_ignored_value_of_another_field_manager_outlasts_a_replace_or_an_override(
    user, policy, manager
) -> None:
    await user.install(config_map("a"), ignoreFields=[{"paths": ["/data/text"]}], updatePolicy=policy)
    await User(user.client, user.clock, manager=manager).apply(config_map_with("a", text="theirs"))
    await user.set_manifests(config_map("a", text="new"))
    await user.until_ready(revision=2)
    assert (await user.live("ConfigMap", "a"))["data"] == {"text": "theirs"}


def dependent_ignoring(body: Object, *pointers: tuple[str, ...]) -> Dependent:
    """Returns a dependent that has only a body, an update policy and these ignored paths."""
    blank = Dependent._make([None] * len(Dependent._fields))
    return blank._replace(body=body, update=UpdatePolicy.SSA_MERGE, ignored=pointers)


def test_an_ignored_field_is_kept_in_an_atomic_list_and_in_a_map_of_two_field_managers() -> None:
    def entry(manager: str, fields: Object) -> Object:
        return {"manager": manager, "operation": "Apply", "fieldsV1": fields}

    entries = [entry(SAP_OPERATOR_NAME, {"f:spec": {"f:a": {}}}), entry("other", {"f:rules": {}, "f:spec": {}})]
    live = {"metadata": {"managedFields": entries}, "rules": [{"verbs": ["get"]}], "spec": {"a": 1}}
    wanted = dependent_ignoring({"rules": [{"verbs": []}], "spec": {"a": 2}}, ("rules", "0", "verbs"), ("spec",))
    assert with_live_values(wanted, live).body == {"rules": live["rules"], "spec": live["spec"]}  # what is applied


@pytest.mark.parametrize("field", ["valuesFrom", "substituteFrom"])
async def test_a_value_from_a_config_map_is_not_redacted_in_the_status_message(user, field) -> None:
    refs = {field: [{"kind": "ConfigMap", "name": "plain"}]}
    await user.apply(config_map_with("plain", values="word: quite-public"))
    await user.deploy('{{ fail "quite-public" }}', **refs if field == "valuesFrom" else {"postBuild": refs})
    await user.until_status("Error", "quite-public")


def test_an_ignored_list_item_that_two_field_managers_own_keeps_its_key() -> None:
    def entry(manager: str, field: str) -> Object:
        fields = {"f:all": {'k:{"name":"a"}': {"f:name": {}, field: {}}}}
        return {"manager": manager, "operation": "Apply", "fieldsV1": fields}

    live = {"metadata": {"managedFields": [entry(SAP_OPERATOR_NAME, "f:x"), entry("other", "f:y")]}}
    live["all"] = [{"name": "a", "x": 1, "y": 2}]
    assert with_live_values(dependent_ignoring({}, ("all",)), live).body == {"all": [{"name": "a", "x": 1}]}


async def test_a_health_expression_that_has_timed_out_does_not_run_again_at_once() -> None:
    jobs = []

    async def time_out(job: object) -> RenderResult:
        jobs.append(job)
        return RenderResult([], "too slow", expires=1.0)  # with `expires`, the error is reported as TOO_COSTLY

    health = HealthChecker(SimpleNamespace(run=time_out), LoopClock())
    parsed = read_component(
        {"metadata": {"namespace": "a", "uid": "b"}, "spec": {"sourceRef": {}} | health_check(current="true")}
    )
    for _ in range(2):
        with pytest.raises(FaultError) as raised:
            await health.build_check(parsed, live={})
        assert (raised.value.fault.text, len(jobs)) == (TOO_COSTLY, 1)
