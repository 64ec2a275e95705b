"""Tests the command `deploy` with a running operator."""

from __future__ import annotations

import asyncio
from datetime import timedelta

import pytest

from hooks.cli.bundles.apply import apply_bundle, read_live
from hooks.cli.bundles.bundle import PackedFiles, build_bundle
from hooks.cli.bundles.writes import DeployError
from hooks.cli.commands.deploy.waiting import wait_for_component
from hooks.cli.components.verdict import default_timeout, has_failed
from hooks.cli.connection.cluster import CommandClient
from hooks.component.model.names import ROLLBACK
from tests.support.component.app import deployment
from tests.support.component.cluster import KUBE
from tests.support.component.commands import Commands
from tests.support.component.faults import refuse
from tests.support.component.rollbacks import config_map_text
from tests.support.component.user import blueprint, component, config_map
from tests.support.faults import inject, query, respond_with_status

INGRESS = "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {rules: [{host: a.test}]}}"


async def deploy(
    user, *manifests, values=None, literal=False, is_mode_explicit=False, timeout=timedelta(seconds=30), **more
):
    """Deploys the manifests as the command does, and returns the exit code and the message.

    `literal` turns templates off, and `is_mode_explicit` says that a flag asked for that. `more` goes into the spec.
    `timeout=None` is the command's default. A *bundle* holds the objects to write: the Component and its Blueprint.
    """
    files = {f"file-{number}.yaml": text.encode() for number, text in enumerate(manifests)}
    bundle = build_bundle("app", PackedFiles("files", files, literal=literal), values or {}, more)
    cluster = CommandClient(user.client, user.clock)
    sent = await apply_bundle(
        bundle, await read_live(bundle, "default", cluster, is_mode_explicit, print), cluster, print
    )
    code, message = await wait_for_component(sent, cluster, timeout or default_timeout(sent))
    return code, str(message)


def is_deploy_write(scope):  # `scope` is the ASGI scope of a request
    return b"deploy" in scope["query_string"] and "dryRun" not in query(scope)  # `deploy` is in the field manager


@pytest.mark.quick
async def test_deploy_replaces_files_and_values_that_were_applied_by_hand_and_keeps_other_fields(user, capsys):
    await user.apply(blueprint("app", config_map("old")), component("app", values={"old": 1}, timeout="1h"))
    await user.until_ready()
    first, second = config_map("a", apply_order=2), config_map("b", text="{{ .new }}", apply_order=1)
    code, message = await deploy(user, first, second, values={"new": "x", "none": None})
    assert (code, message) == (0, "Ready: All objects are ready (2)")
    spec = (await user.live("Component", "app"))["spec"]
    assert (spec["values"], spec["timeout"]) == ({"new": "x", "none": None}, "1h")
    assert (await config_map_text(user, "b"), await user.get("ConfigMap", "old")) == ("x", None)
    message = " ".join(capsys.readouterr().out.split())
    assert "wave 1 Ready ConfigMap default/b wave 2 Ready ConfigMap default/a" in message
    assert message.endswith("Removed ConfigMap default/old")


@pytest.mark.parametrize("by_hand", [False, True])  # whether the first version comes from kubectl or from `deploy`
async def test_files_are_never_rendered_with_the_values_of_another_run(cluster, user, by_hand):
    rendered_texts = set()
    old, new = (config_map("a", text=f"{age} files, {{{{ .age }}}} values") for age in ("old", "new"))
    if by_hand:
        await user.deploy(old, values={"age": "old"})
    else:
        await deploy(user, old, values={"age": "old"})

    async def delay_and_record_text(app, *request):
        await asyncio.sleep(10)
        rendered_texts.add(await config_map_text(user, "a"))
        await app(*request)

    inject(cluster.net, KUBE, delay_and_record_text, is_deploy_write)
    assert (await deploy(user, new, values={"age": "new"}))[0] == 0
    assert (rendered_texts, await config_map_text(user, "a")) == ({"old files, old values"}, "new files, new values")


async def test_the_component_is_unchanged_if_kubernetes_refuses_the_blueprint(cluster, user):
    await deploy(user, config_map("a"))
    before = (await user.live("Component", "app"))["spec"]

    too_large = respond_with_status(500, "InternalError", message="request is too large")
    inject(cluster.net, KUBE, too_large, lambda scope: is_deploy_write(scope) and "/blueprints" in scope["path"])
    with pytest.raises(DeployError, match=r"cannot write the Blueprint: .*too large"):
        await deploy(user, config_map("b"), values={"a": 1})
    assert (await user.live("Component", "app"))["spec"] == before


async def test_the_exit_code_reports_the_result_of_this_run_and_not_of_an_earlier_one(user, capsys):
    assert (await deploy(user, config_map("a")))[0] == 0
    code, message = await deploy(user, '{{ fail "on purpose" }}')
    assert (code, message.endswith("on purpose")) == (1, True)
    await user.patch("Component", "app", {"spec": {"dependencies": [{"name": "absent"}]}})
    code, message = await deploy(user, config_map("a"))
    assert (code, "default/absent" in message) == (3, True)  # exit code 3: still waiting at the timeout
    assert capsys.readouterr().out.count("default/absent") == 1, "it says early, and once, what it waits for"
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    resume = "To continue, run `kubectl component resume app -n default`"
    code, message = await deploy(user, config_map("a"))
    assert (code, message) == (1, f"Pending: Nothing is applied while spec.suspend is true. {resume}")


@pytest.mark.quick
async def test_deploy_refuses_a_foreign_blueprint_and_a_component_with_another_source(user):
    await user.apply(blueprint("app", config_map("theirs")))
    with pytest.raises(DeployError, match="was not created by this command"):
        await deploy(user, config_map("a"))
    await user.apply(component("app", sourceRef={"blueprint": {"name": "other"}}))
    with pytest.raises(DeployError, match="a source other than"):
        await deploy(user, config_map("a"))
    assert list((await user.live("Blueprint", "app"))["spec"]["files"]) == ["0.yaml"]


async def test_deploy_succeeds_again_after_the_component_was_deleted(user):
    await deploy(user, config_map("a"))
    await user.delete("Component", "app")
    with pytest.raises(DeployError, match="is being deleted"):
        await deploy(user, config_map("a"))
    await user.until_gone("Component", "app")
    assert (await deploy(user, config_map("a")))[0] == 0


async def test_deploy_replaces_a_blueprint_that_was_deleted_by_mistake(user):
    await deploy(user, config_map("a"))
    await user.delete("Blueprint", "app")
    await user.until_live("Blueprint", "app", lambda live: "message" in live["status"])
    assert "deploy its files again" in await Commands(user)("component why app")
    assert (await deploy(user, config_map("a", text="new")))[0] == 0
    assert await config_map_text(user) == "new"
    assert "deletionTimestamp" not in (await user.live("Blueprint", "app"))["metadata"]


async def test_templates_become_plain_text_only_on_request(user):
    template = config_map("a", text="{{ name }}")
    await deploy(user, template)
    with pytest.raises(DeployError, match="--no-templates"):
        await deploy(user, template, literal=True)
    await deploy(user, template, literal=True, is_mode_explicit=True)
    assert await config_map_text(user, "a") == "{{ name }}"


async def test_deploy_does_not_wait_for_a_version_that_somebody_has_rolled_back(user):
    await user.install(config_map("a"), rollback={"history": 2})
    await deploy(user, config_map("b"))
    await user.annotate("Component", "app", {ROLLBACK: "1"})  # asks for a rollback to revision 1
    await user.until_status("Pending", "as requested")
    code, message = await deploy(user, config_map("b"))
    assert (code, "--undo" in message) == (1, True)


def web(ready_after):
    """Returns a Deployment that becomes ready after the duration `ready_after`. Each duration gives another image."""
    return deployment("web", ready_after=ready_after).replace("app:1", f"app:{ready_after}")


def refuse_ingresses(cluster, seconds):
    """Refuses the operator's writes to Ingresses for some time, as an admission webhook that is starting does."""
    refusal = refuse(cluster, "PATCH", "/ingresses", 400, "the webhook says no")
    asyncio.get_running_loop().call_later(seconds, refusal.remove)


async def test_deploy_follows_the_retries_and_the_rollback_and_keeps_the_other_fields(user, capsys):
    await deploy(user, web(ready_after="0s"), rollback={"history": 1, "automatic": True})
    other_fields = {"timeout": "2m", "dependencies": [], "ignoreFields": [{"paths": ["/spec/replicas"]}]}
    await user.patch("Component", "app", {"spec": other_fields | {"rollback": {"retries": 1}}})
    code, message = await deploy(user, web(ready_after="never"), timeout=None, rollback={"history": 3})
    assert code == 1
    assert message.startswith("Error: The upgrade failed")
    assert "Rolled back to revision" in message
    # The first word of each line of progress, except those about waves.
    steps = [line.split()[0] for line in capsys.readouterr().out.splitlines() if not line.startswith("  wa")]
    assert steps == ["error", "trying", "error", "rolling"]  # a failure, its retry, the second failure, the rollback
    code, message = await deploy(user, '{{ fail "on purpose" }}', timeout=timedelta(seconds=20))
    assert (code, message.startswith("Error: "), "on purpose" in message) == (1, True, True)
    spec = (await user.live("Component", "app"))["spec"]
    assert (other_fields | {"rollback": {"history": 3, "retries": 1, "automatic": True}}).items() <= spec.items()


async def test_the_failure_that_causes_a_rollback_is_printed_once(user, capsys):
    await deploy(user, web(ready_after="0s"), rollback={"history": 1, "automatic": True})
    await user.patch("Component", "app", {"spec": {"timeout": "5s"}})
    _, message = await deploy(user, web(ready_after="never"))
    progress = capsys.readouterr().out
    assert "error (Timeout): a rollback follows" in progress
    assert (progress.count("Not finished within 5s"), message.count("Not finished within 5s")) == (0, 1)


async def test_deploy_does_not_wait_for_an_impossible_rollback(cluster, user):
    await deploy(user, web(ready_after="0s"), rollback={"history": 0})
    await user.patch("Component", "app", {"spec": {"timeout": "5s"}})
    code, message = await deploy(user, web(ready_after="never"), rollback={"history": 1, "automatic": True})
    assert (code, message.startswith("Error: "), "no earlier revision is stored" in message) == (1, True, True)
    await deploy(user, config_map("a"))
    await user.apply(blueprint("other", config_map("b")), component("other"))
    await cluster.until_state("Ready", "other")
    code, message = await deploy(user, config_map("a"), config_map("b"), timeout=timedelta(minutes=2))
    assert (code, message.startswith("Error: "), "owned by Component default/other" in message) == (1, True, True)


@pytest.mark.parametrize(("manifest", "failed"), [('{{ fail "on purpose" }}', True), (INGRESS, False)])
async def test_the_exit_code_does_not_depend_on_the_wording_of_the_message(cluster, user, manifest, failed):
    refuse_ingresses(cluster, seconds=1000)
    await deploy(user, manifest)
    live = await user.live("Component", "app")
    for message in ("Other words", "Cannot render the manifests. No rollback is possible: none"):  # any other wording
        live["status"]["conditions"][0]["message"] = message
        assert has_failed(live, unchanged_for=timedelta(0)) is failed  # whether `deploy` stops waiting


async def test_an_earlier_rollback_is_not_the_result_of_new_files(user):
    await deploy(user, web(ready_after="0s"), rollback={"history": 1, "automatic": True})
    await user.patch("Component", "app", {"spec": {"timeout": "5s"}})
    await deploy(user, web(ready_after="never"))
    bundle = build_bundle("app", PackedFiles("files", {"a.yaml": web(ready_after="1s").encode()}), {})
    await user.patch("Component", "app", {"spec": {"digest": bundle.component["digest"]}})  # pins the new files
    await user.until_status("Error/RolledBack", "The current version cannot be applied")
    assert not has_failed(await user.live("Component", "app"), unchanged_for=timedelta(0))


@pytest.mark.parametrize(
    ("refused_seconds", "others", "code"),  # `deploy` tolerates an error for 30 seconds, or while `others` start
    [(10, (), 0), (80, (web(ready_after="80s"),), 0), (1000, (), 1), (1000, (web(ready_after="80s"),), 1)],
)
async def test_deploy_fails_only_if_an_error_lasts_and_no_workload_is_still_starting(
    cluster, user, refused_seconds, others, code, capsys
):
    refuse_ingresses(cluster, refused_seconds)
    exit_code, message = await deploy(user, *others, INGRESS, timeout=None)
    assert (exit_code, message.split(":")[0]) == (code, "Error" if code else "Ready")
    assert capsys.readouterr().out.count("the webhook says no") == 1
