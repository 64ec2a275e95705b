"""Ignored fields, values from ConfigMaps and files, and readiness by expressions."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from types import SimpleNamespace

import pytest

from hooks.common.deadline import Deadline
from hooks.component.controllers.health_checks import TOO_COSTLY, HealthChecker
from hooks.component.engine.decide.ignored_fields import with_live_values
from hooks.component.engine.read.component import read_component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.names import DRIFT, SAP_OPERATOR_NAME
from hooks.component.model.policies import UpdatePolicy
from hooks.component.render.process import RenderResult
from tests.support.component.app import GROUP, manifest, widget
from tests.support.component.plans import plan
from tests.support.component.running import running_components, running_user
from tests.support.component.runs import hook_job, running_with_recorder
from tests.support.component.scenarios_daily import SCENARIOS
from tests.support.component.scenarios_edits import to_yaml_texts, workload
from tests.support.component.scenarios_rendering import until_text
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest, secret
from tests.support.rendering import chart, config_map_template, in_folder
from tests.support.sops import age_key, encrypted
from tests.support.time import LoopClock
from tests.support.types import Object


def holding(name: str, **data: str) -> Object:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": data}


def checked(current: str, kind: str = "ConfigMap", version: str = "v1") -> Object:
    return {"healthCheckExprs": [{"apiVersion": version, "kind": kind, "current": current}]}


@pytest.mark.parametrize("name", SCENARIOS)
async def test_scenario(name: str) -> None:
    async with running_user() as user:
        await SCENARIOS[name](user, name)


@pytest.mark.quick
async def test_an_ignored_field_is_set_once_and_is_no_drift() -> None:
    rules = [{"name": "a", "paths": ["/data/text", "/metadata/annotations/example.com~1mark"]}]
    async with running_components() as cluster:
        user = cluster.user()
        await user.set_manifests(config_map("a"), config_map("b"))
        await user.apply(component("app", ignoreFields=rules))
        await user.patch("Component", "app", {"metadata": {"annotations": {DRIFT: "correct"}}})
        await user.until_status("Ready")
        for name in "ab":
            await user.patch(
                "ConfigMap", name, {"data": {"text": "mine"}, "metadata": {"annotations": {"example.com/mark": "x"}}}
            )
        await user.until_live("ConfigMap", "b", lambda live: live["data"] == {"text": "hello"})
        await asyncio.sleep(30)
        cluster.requests.clear()
        await asyncio.sleep(30)
        assert [request for request in cluster.requests if request[0] != "GET"] == []
        await user.set_manifests(manifest("ConfigMap", "a"), config_map("c"))
        await user.until_gone("ConfigMap", "b")
        live = await user.live("ConfigMap", "a")
        assert (live["data"], live["metadata"]["annotations"]["example.com/mark"]) == ({"text": "mine"}, "x")


@pytest.mark.parametrize(
    ("path", "says"),
    [
        *((item, "write a JSON pointer") for item in ("spec.replicas", "", "/", "/a//b", "/a~2")),
        *((item, "which the operator needs") for item in ("/metadata", "/metadata/name", "/metadata/*", "/*", "/kind")),
    ],
)
async def test_a_wrong_pointer_is_refused(path: str, says: str) -> None:
    async with running_user() as user:
        await user.deploy(config_map("a"), ignoreFields=[{"paths": [path]}])
        assert "spec.ignoreFields[0].paths" in (await user.until_status("Error", says)).replace("Spec", "spec")


@pytest.mark.quick
@pytest.mark.parametrize("is_chart", [True, False])
async def test_values_come_from_files_then_from_objects_then_from_the_spec(is_chart: bool) -> None:
    prefix = ".Values" * is_chart
    shown = config_map_template("cat " + " ".join(f"{prefix}.{name}" for name in "abcde"))
    own = chart(a=shown) if is_chart else {"a.yaml": shown}
    files = in_folder("app", own | {"base.yaml": "{a: 1, b: 1, c: 1, d: 1, e: 1}"}) | {"env/live.yaml": "{b: 2, c: 2}"}
    refs = [{"kind": "ConfigMap", "name": "same"}, {"name": "same"}]
    spec = {"path": "app", "valuesFiles": ["base.yaml", "/env/live.yaml"], "valuesFrom": refs, "values": {"e": 5}}
    async with running_user() as user:
        await user.apply(secret("same", values="{d: 4, e: 4}"))
        await user.deploy_files(files, **spec)
        await user.until_status("Pending", "ConfigMap default/same does not exist: create it")
        await user.apply(holding("same", values="{c: 3, d: 3}"))
        await until_text(user, "1 2 3 4 5")
        await user.deploy_files(files | {"env/live.yaml": "b: 9"}, **spec)
        await until_text(user, "1 9 3 4 5")
        assert (await plan(user, holding("same", values="c: 7"))).verbs == {"shown": "change"}
        binary = {"data": None, "binaryData": {"values": b64encode("c: 8".encode("utf-16")).decode()}}
        await user.patch("ConfigMap", "same", binary)
        await until_text(user, "1 9 8 4 5", within=700)


@pytest.mark.parametrize(
    ("path", "says"),
    [("../../x.yaml", "is outside the source"), ("gone.yaml", 'resolves to "app/gone.yaml"')],
)
async def test_a_values_file_that_is_not_there_changes_nothing(path: str, says: str) -> None:
    async with running_user() as user:
        await user.deploy_files({"app/a.yaml": config_map("a")}, path="app", valuesFiles=[path])
        await user.until_status("Error", f"valuesFiles[0] {says}")


async def test_a_values_file_is_decrypted() -> None:
    key = age_key()
    files = in_folder("app", chart(a=config_map_template(".Values.word"))) | {
        "v.yaml": encrypted("v.yaml", "word: hidden", key).decode()
    }
    async with running_user() as user:
        await user.apply(secret("keys", **{"a.agekey": key.private.decode()}))
        await user.deploy_files(files, path="app", valuesFiles=["../v.yaml"])
        await user.until_status("Error", "spec.decryption")
        await user.deploy_files(
            files, path="app", valuesFiles=["../v.yaml"], decryption={"secretRef": {"name": "keys"}}
        )
        await until_text(user, "hidden")


async def test_variables_come_from_a_watched_config_map() -> None:
    async with running_user() as user:
        await user.restart_hooks(watched=("configmaps",))
        await user.apply(holding("variables", word="first"))
        spec = {"postBuild": {"substituteFrom": [{"kind": "ConfigMap", "name": "variables"}]}}
        await user.deploy(config_map("shown", text="${word}"), **spec)
        await until_text(user, "first")
        await user.until_status("Ready")
        await user.apply(holding("variables", word="second"))
        await until_text(user, "second", within=5)


async def test_a_wrong_expression_is_refused_before_any_hook() -> None:
    async with running_with_recorder() as (user, runs):
        await user.deploy_files(chart(a=config_map("a"), hook=hook_job("hook", "pre-install")), **checked("data.a =="))
        await user.until_status("Error", "healthCheckExprs[0].current is not valid CEL, at 1:10")
        assert runs.take_started() == []


@pytest.mark.parametrize(
    ("expression", "state", "says"),
    [
        ("data.text", "Error", "does not evaluate to true or false"),
        ("isUp(data)", "Error", "calls isUp, which is unknown"),
        ("spec.size > 1", "Processing", "the object has no field spec"),
        ("has(status.phase) || data.text.matches('^h')", "Ready", ""),
    ],
)
async def test_what_an_expression_can_give(expression: str, state: str, says: str) -> None:
    async with running_user() as user:
        await user.deploy(config_map("a"), **checked(expression))
        await user.until_status(state, says)


async def test_an_expression_does_not_end_a_hook_and_a_plan_uses_it() -> None:
    files = chart(a=config_map("a"), hook=hook_job("hook", "pre-install", takes="never"))
    async with running_user() as user:
        await user.deploy_files(files, **checked("true", "Job", "batch/v1"))
        await asyncio.sleep(30)
        assert await user.get("ConfigMap", "a") is None
        await user.deploy_files(chart(a=config_map("a")), **checked("false"))
        await user.until_status("Processing", "current is false", within=700)
        assert (await plan(user, blueprint("app") | {"spec": {"files": chart(a=config_map("a"))}})).says(
            "current is false"
        )


@pytest.mark.parametrize("path", ["/data/word", "/stringData/word", "/stringData"])
async def test_a_secret_keeps_an_ignored_value_without_correction_of_drift(path: str) -> None:
    def version(text: str) -> str:
        return manifest("Secret", "a") + f"stringData: {{word: {text}}}\n"

    async with running_user() as user:
        await user.deploy(version("first"), ignoreFields=[{"kind": "Secret", "paths": [path]}])
        await user.until_ready()
        await user.set_manifests(version("second"))
        await user.until_ready(2)
        assert (await user.live("Secret", "a"))["data"] == {"word": b64encode(b"first").decode()}


async def test_items_with_one_name_keep_their_own_values() -> None:
    def version(number: int) -> str:
        mounts = [{"name": "files", "mountPath": f"/{item}", "subPath": f"{item}{number}"} for item in "ab"]
        return to_yaml_texts(workload("web", main={"volumeMounts": mounts}, pod={"volumes": [{"name": "files"}]}))[0]

    async with running_user() as user:
        await user.deploy(
            version(1), ignoreFields=[{"paths": ["/spec/template/spec/containers/0/volumeMounts/*/subPath"]}]
        )
        await user.until_ready()
        await user.set_manifests(version(2))
        await user.until_ready(2)
        [main] = (await user.live("Deployment", "web"))["spec"]["template"]["spec"]["containers"]
        assert [mount["subPath"] for mount in main["volumeMounts"]] == ["a1", "b1"]


async def test_an_expression_sees_the_content_of_a_config_map_in_each_pass() -> None:
    async with running_user() as user:
        await user.deploy(config_map("a"), **checked("data.text == 'filled'"))
        await user.until_status("Processing")
        await user.patch("ConfigMap", "a", {"data": {"text": "filled"}})
        await user.until_ready()


@pytest.mark.parametrize(("seen", "state"), [("1", "Ready"), (0, "Processing")])
async def test_only_a_number_as_observed_generation_overrules_an_expression(seen: object, state: str) -> None:
    """Argo Rollouts writes a text."""
    async with running_user() as user:
        await user.install_crd(crd_manifest(GROUP))
        await user.deploy(widget("a"), **checked("status.phase == 'Healthy'", "Widget", f"{GROUP}/v1"))
        await user.until_status("Processing", "has no field phase")
        await user.set_status("Widget", "a", phase="Healthy", observedGeneration=seen)
        await user.until_status(state, "" if state == "Ready" else "has not yet seen the latest change")


async def test_two_rules_for_one_kind_are_refused() -> None:
    rules = [{"apiVersion": f"apps/{version}", "kind": "Deployment", "current": "true"} for version in ("v1", "v2")]
    async with running_user() as user:
        await user.deploy(config_map("a"), healthCheckExprs=rules)
        await user.until_status("Error", "healthCheckExprs[1] is a second rule for")


@pytest.mark.parametrize(("policy", "manager"), [("Replace", "another-tool"), ("SsaOverride", "kubectl")])
async def test_an_ignored_value_that_somebody_has_applied_outlasts_an_update_that_takes_all(
    policy: str, manager: str
) -> None:
    async with running_user() as user:
        await user.deploy(config_map("a"), ignoreFields=[{"paths": ["/data/text"]}], updatePolicy=policy)
        await user.until_ready()
        await User(user.client, user.clock, manager=manager).apply(holding("a", text="theirs"))
        await user.set_manifests(config_map("a", text="new"))
        await user.until_ready(2)
        assert (await user.live("ConfigMap", "a"))["data"] == {"text": "theirs"}


def ignoring(body: Object, *pointers: tuple[str, ...]) -> Dependent:
    blank = Dependent._make([None] * len(Dependent._fields))
    return blank._replace(body=body, update=UpdatePolicy.SSA_MERGE, ignored=pointers)


def test_an_ignored_field_stays_in_a_list_that_is_applied_whole_and_in_a_map_that_both_have() -> None:
    def entry(manager: str, fields: Object) -> Object:
        return {"manager": manager, "operation": "Apply", "fieldsV1": fields}

    entries = [entry(SAP_OPERATOR_NAME, {"f:spec": {"f:a": {}}}), entry("other", {"f:rules": {}, "f:spec": {}})]
    live = {"metadata": {"managedFields": entries}, "rules": [{"verbs": ["get"]}], "spec": {"a": 1}}
    wanted = ignoring({"rules": [{"verbs": []}], "spec": {"a": 2}}, ("rules", "0", "verbs"), ("spec",))
    assert with_live_values(wanted, live).body == {"rules": live["rules"], "spec": live["spec"]}


@pytest.mark.parametrize("field", ["valuesFrom", "substituteFrom"])
async def test_a_message_may_quote_a_config_map(field: str) -> None:
    refs = {field: [{"kind": "ConfigMap", "name": "plain"}]}
    async with running_user() as user:
        await user.apply(holding("plain", values="word: quite-public"))
        await user.deploy('{{ fail "quite-public" }}', **refs if field == "valuesFrom" else {"postBuild": refs})
        await user.until_status("Error", "quite-public")


def test_an_ignored_item_that_both_have_applied_keeps_its_key() -> None:
    def entry(manager: str, field: str) -> Object:
        fields = {"f:all": {'k:{"name":"a"}': {"f:name": {}, field: {}}}}
        return {"manager": manager, "operation": "Apply", "fieldsV1": fields}

    live = {"metadata": {"managedFields": [entry(SAP_OPERATOR_NAME, "f:x"), entry("other", "f:y")]}}
    live["all"] = [{"name": "a", "x": 1, "y": 2}]
    assert with_live_values(ignoring({}, ("all",)), live).body == {"all": [{"name": "a", "x": 1}]}


async def test_an_expression_that_has_stopped_a_worker_does_not_run_again_at_once() -> None:
    jobs = []

    async def stopping(job: object) -> RenderResult:
        jobs.append(job)
        return RenderResult([], "too slow", expires=1.0)

    health = HealthChecker(SimpleNamespace(run=stopping), LoopClock())
    one = read_component({"metadata": {"namespace": "a", "uid": "b"}, "spec": {"sourceRef": {}} | checked("true")})
    to_yaml_texts = [(await health.build_check(one, Deadline(1e9), {})).text for _ in range(2)]
    assert (to_yaml_texts, len(jobs)) == ([TOO_COSTLY] * 2, 1)
