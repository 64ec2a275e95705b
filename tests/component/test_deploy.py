"""`deploy` with a running operator."""

from __future__ import annotations

import asyncio
from datetime import timedelta

import pytest
from starlette.responses import JSONResponse

from hooks.cli.deploy.apply import apply_bundle, read_live
from hooks.cli.deploy.bundle import PackedFiles, build_bundle
from hooks.cli.deploy.verdict import default_timeout, has_failed
from hooks.cli.deploy.waiting import wait_for_component
from hooks.cli.deploy.writes import DeployError
from hooks.cli.shared.cluster import ApiClient
from hooks.component.model.names import ROLLBACK
from tests.support.component.cluster import KUBE
from tests.support.component.running import KUBE_FOR_HOOKS, running_components, running_user
from tests.support.component.user import blueprint, component, config_map

INGRESS = "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {rules: [{host: a.test}]}}"


async def deploy(user, *manifests, values=None, literal=False, chosen=False, timeout=timedelta(seconds=30), **more):
    files = {f"file-{number}.yaml": text.encode() for number, text in enumerate(manifests)}
    made = build_bundle("app", PackedFiles("files", files, literal=literal), values or {}, more)
    cluster = ApiClient(user.client, user.clock)
    sent = await apply_bundle(made, await read_live(made, "default", cluster, chosen, print), cluster, print)
    code, message = await wait_for_component(sent, cluster, timeout or default_timeout(sent))
    return code, str(message)


async def text(user, name):
    return (await user.live("ConfigMap", name))["data"]["text"]


def before_each_write(cluster, step):
    """`step` gets the kind's plural when `deploy` writes, and can return a response in place of the API server."""

    async def app(scope, receive, reply):
        query = scope["query_string"]
        answer = await step(scope["path"].split("/")[6]) if b"deploy" in query and b"dryRun" not in query else None
        await (answer or cluster.api.app)(scope, receive, reply)

    cluster.net.hosts[KUBE] = app


@pytest.mark.quick
async def test_a_second_run_removes_files_and_values_of_anybody_and_keeps_the_other_fields(capsys):
    async with running_user() as user:
        await user.apply(blueprint("app", config_map("old")), component("app", values={"old": 1}, timeout="1h"))
        await user.until_ready()
        first, second = config_map("a", apply_order=2), config_map("b", text="{{ .new }}", apply_order=1)
        assert await deploy(user, first, second, values={"new": "x", "none": None}) == (
            0,
            "Ready: All objects are ready (2)",
        )
        spec = (await user.live("Component", "app"))["spec"]
        assert (spec["values"], spec["timeout"]) == ({"new": "x", "none": None}, "1h")
        assert (await text(user, "b"), await user.get("ConfigMap", "old")) == ("x", None)
        said = " ".join(capsys.readouterr().out.split())
        assert "wave 1 Ready ConfigMap default/b wave 2 Ready ConfigMap default/a" in said
        assert said.endswith("Removed ConfigMap default/old")


@pytest.mark.parametrize("by_hand", [False, True])
async def test_files_never_meet_the_values_of_another_run(by_hand):
    async with running_components() as cluster:
        user, seen = cluster.user(), set()
        old, new = (config_map("a", text=f"{age} files, {{{{ .age }}}} values") for age in ("old", "new"))
        if by_hand:
            await user.deploy(old, values={"age": "old"})
        else:
            await deploy(user, old, values={"age": "old"})

        async def slowly(_plural):
            await asyncio.sleep(10)
            seen.add(await text(user, "a"))

        before_each_write(cluster, slowly)
        assert (await deploy(user, new, values={"age": "new"}))[0] == 0
        assert (seen, await text(user, "a")) == ({"old files, old values"}, "new files, new values")


async def test_if_the_files_are_refused_the_component_is_as_before():
    async with running_components() as cluster:
        user = cluster.user()
        await deploy(user, config_map("a"))
        before = (await user.live("Component", "app"))["spec"]

        async def refuse(plural):
            return JSONResponse({"message": "request is too large"}, 500) if plural == "blueprints" else None

        before_each_write(cluster, refuse)
        with pytest.raises(DeployError, match=r"cannot write the Blueprint: .*too large"):
            await deploy(user, config_map("b"), values={"a": 1})
        assert (await user.live("Component", "app"))["spec"] == before


async def test_the_exit_code_is_about_this_run(capsys):
    async with running_user() as user:
        assert (await deploy(user, config_map("a")))[0] == 0
        code, said = await deploy(user, '{{ fail "on purpose" }}')
        assert (code, said.endswith("on purpose")) == (1, True)
        await user.patch("Component", "app", {"spec": {"dependencies": [{"name": "absent"}]}})
        code, said = await deploy(user, config_map("a"))
        assert (code, "default/absent" in said) == (3, True)
        assert capsys.readouterr().out.count("default/absent") == 1, "it says early, and once, what it waits for"
        await user.patch("Component", "app", {"spec": {"suspend": True}})
        resume = "To continue, run `kubectl component resume app -n default`"
        assert await deploy(user, config_map("a")) == (
            1,
            f"Pending: Nothing is applied while spec.suspend is true. {resume}",
        )


@pytest.mark.quick
async def test_what_belongs_to_something_else_is_not_replaced():
    async with running_user() as user:
        await user.apply(blueprint("app", config_map("theirs")))
        with pytest.raises(DeployError, match="was not created by this command"):
            await deploy(user, config_map("a"))
        await user.apply(component("app", sourceRef={"blueprint": {"name": "other"}}))
        with pytest.raises(DeployError, match="a source other than"):
            await deploy(user, config_map("a"))
        assert list((await user.live("Blueprint", "app"))["spec"]["files"]) == ["0.yaml"]


async def test_it_comes_back_after_the_component_was_deleted():
    async with running_user() as user:
        await deploy(user, config_map("a"))
        await user.delete("Component", "app")
        with pytest.raises(DeployError, match="is being deleted"):
            await deploy(user, config_map("a"))
        await user.until_gone("Component", "app")
        assert (await deploy(user, config_map("a")))[0] == 0


async def test_templates_become_plain_text_only_on_request():
    async with running_user() as user:
        password = config_map("a", text="{{ randAlpha 8 }}")
        await deploy(user, password)
        with pytest.raises(DeployError, match="--no-templates"):
            await deploy(user, password, literal=True)
        await deploy(user, password, literal=True, chosen=True)
        assert await text(user, "a") == "{{ randAlpha 8 }}"


async def test_it_does_not_wait_for_a_version_that_somebody_has_rolled_back():
    async with running_user() as user:
        await user.deploy(config_map("a"), rollback={"history": 2})
        await user.until_ready()
        await deploy(user, config_map("b"))
        await user.patch("Component", "app", {"metadata": {"annotations": {ROLLBACK: "1"}}})
        await user.until_status("Pending", "as requested")
        code, said = await deploy(user, config_map("b"))
        assert (code, "--undo" in said) == (1, True)


def web(starts):
    return f"""
        apiVersion: apps/v1
        kind: Deployment
        metadata: {{name: web, annotations: {{simulated/ready-after: {starts}}}}}
        spec:
          selector: {{matchLabels: {{app: web}}}}
          template: {{metadata: {{labels: {{app: web}}}}, spec: {{containers: [{{name: web, image: web-{starts}}}]}}}}
    """


def refuse_ingresses(cluster, seconds):
    end = cluster.user().clock.monotonic() + seconds

    async def app(scope, receive, reply):
        writes = scope["method"] != "GET" and "/ingresses" in scope["path"]
        refusal = JSONResponse({"message": "the webhook says no"}, 400)
        await (refusal if writes and cluster.user().clock.monotonic() < end else cluster.api.app)(scope, receive, reply)

    cluster.net.hosts[KUBE_FOR_HOOKS] = app


async def test_it_follows_the_retries_and_the_rollback_and_keeps_the_other_fields(capsys):
    async with running_user() as user:
        await deploy(user, web("0s"), rollback={"history": 1})
        theirs = {"timeout": "2m", "dependencies": [], "ignoreFields": [{"paths": ["/spec/replicas"]}]}
        await user.patch("Component", "app", {"spec": theirs | {"rollback": {"retries": 1}}})
        code, said = await deploy(user, web("never"), timeout=None, rollback={"history": 3})
        assert (code, said.startswith("Error: The upgrade failed"), "Rolled back to revision" in said) == (
            1,
            True,
            True,
        )
        steps = [line.split()[0] for line in capsys.readouterr().out.splitlines() if not line.startswith("  wa")]
        assert steps == ["error", "trying", "error", "rolling"]
        code, said = await deploy(user, '{{ fail "on purpose" }}', timeout=timedelta(seconds=20))
        assert (code, said.startswith("Error: "), "on purpose" in said) == (1, True, True)
        spec = (await user.live("Component", "app"))["spec"]
        assert spec | theirs | {"rollback": {"history": 3, "retries": 1}} == spec


async def test_the_failure_that_causes_a_rollback_is_printed_once(capsys):
    async with running_user() as user:
        await deploy(user, web("0s"), rollback={"history": 1})
        await user.patch("Component", "app", {"spec": {"timeout": "5s"}})
        _, said = await deploy(user, web("never"))
        progress = capsys.readouterr().out
        assert "error (Timeout): a rollback follows" in progress
        assert (progress.count("Not finished within 5s"), said.count("Not finished within 5s")) == (0, 1)


async def test_it_does_not_wait_for_a_rollback_that_cannot_come():
    async with running_components() as cluster:
        user = cluster.user()
        await deploy(user, web("0s"), rollback={"history": 0})
        await user.patch("Component", "app", {"spec": {"timeout": "5s"}})
        code, said = await deploy(user, web("never"), rollback={"history": 1})
        assert (code, said.startswith("Error: "), "no earlier revision is stored" in said) == (1, True, True)
        await deploy(user, config_map("a"))
        await user.apply(blueprint("other", config_map("b")), component("other"))
        await cluster.until_state("Ready", "other")
        code, said = await deploy(user, config_map("a"), config_map("b"), timeout=timedelta(minutes=2))
        assert (code, said.startswith("Error: "), "owned by Component default/other" in said) == (1, True, True)


@pytest.mark.parametrize(("manifest", "failed"), [('{{ fail "on purpose" }}', True), (INGRESS, False)])
async def test_the_verdict_does_not_depend_on_the_wording_of_the_message(manifest, failed):
    async with running_components() as cluster:
        user = cluster.user()
        refuse_ingresses(cluster, 1000)
        await deploy(user, manifest)
        live = await user.live("Component", "app")
        for message in ("Altre parole", "Cannot render the manifests. No rollback is possible: none"):
            live["status"]["conditions"][0]["message"] = message
            assert has_failed(live, timedelta(0)) is failed


async def test_an_earlier_rollback_is_not_the_result_of_new_files():
    async with running_components() as cluster:
        user = cluster.user()
        await deploy(user, web("0s"), rollback={"history": 1})
        await user.patch("Component", "app", {"spec": {"timeout": "5s"}})
        await deploy(user, web("never"))
        made = build_bundle("app", PackedFiles("files", {"a.yaml": web("1s").encode()}), {})
        await user.patch("Component", "app", {"spec": {"digest": made.component["digest"]}})
        await user.until_status("Error/RolledBack", "The current version cannot be applied")
        assert not has_failed(await user.live("Component", "app"), timedelta(0))


@pytest.mark.parametrize(
    ("refused", "others", "code"), [(10, (), 0), (80, (web("80s"),), 0), (1000, (), 1), (1000, (web("80s"),), 1)]
)
async def test_an_error_is_a_failure_when_it_lasts_and_nothing_starts_any_more(refused, others, code, capsys):
    async with running_components() as cluster:
        refuse_ingresses(cluster, refused)
        ended, said = await deploy(cluster.user(), *others, INGRESS, timeout=None)
        assert (ended, said.split(":")[0]) == (code, "Error" if code else "Ready")
        assert capsys.readouterr().out.count("the webhook says no") == 1
