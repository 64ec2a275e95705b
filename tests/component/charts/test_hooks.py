"""Tests Helm hooks: each runs once for an install or upgrade, in Helm's order, and its objects are kept."""

from __future__ import annotations

import asyncio
import json

import pytest

from hooks.component.engine.decide.release import operation
from hooks.component.model.names import APPLY_ORDER, RESULT_FINALIZER  # the latter holds Jobs with unsaved results
from hooks.component.model.status import ConvertedOperation
from tests.support.component.app import WIDGET_GROUP, deployment, job, manifest, widget
from tests.support.component.faults import is_write, restart_operator_after
from tests.support.component.rollbacks import claim, config_map_text, request_rollback
from tests.support.component.running import HOOKS
from tests.support.component.runs import (
    hook_job,
    start_new_revision,  # changes an annotation of the Component
    wave_patch,  # an entry of `postBuild.patches` that moves an object into a wave
    with_helm_annotations,  # its keywords become annotations: `hook_weight` is helm.sh/hook-weight
    with_ttl,
)
from tests.support.component.scenarios_protection import live_uid
from tests.support.component.scenarios_transitions import stateful_set
from tests.support.component.user import config_map, crd_manifest
from tests.support.faults import inject
from tests.support.rendering import chart, config_map_template

INSTALL_AND_UPGRADE = "pre-install,pre-upgrade"
DURATION_FROM_VALUES = "{{ .Values.takes }}"
PVC = claim("data")
KEY_HOOK = (
    "{apiVersion: v1, kind: Secret, metadata: {name: key, annotations: {helm.sh/hook: '%s'}}, stringData: {a: b}}"
)
"""A Secret that is a hook for the events in `%s`."""
UNLESS_KEY_EXISTS = '{{ if not (lookup "v1" "Secret" .Release.Namespace "key") }}\n%s\n{{ end }}'


@pytest.mark.sample(2)
@pytest.mark.parametrize(
    ("ttl", "policy"),  # the Job's ttlSecondsAfterFinished and helm.sh/hook-delete-policy
    [
        pytest.param(0, "", marks=pytest.mark.quick),
        (5, ""),
        (None, ""),
        *((ttl, "hook-succeeded") for ttl in (0, 5, None)),
    ],
)
async def test_a_job_runs_once_for_each_operation(user, runs, ttl, policy) -> None:
    files = chart(migrate=hook_job("migrate", INSTALL_AND_UPGRADE, policy, ttl), a=config_map("a"))
    for revision in (1, 2):
        await user.install_files(files, as_revision=revision, values={"n": revision}, requeueInterval="10s")
        await asyncio.sleep(25)
        assert runs.take_started() == ["migrate"]  # the Jobs and Pods that have started since the last call
        live = await user.get("Job", "migrate")
        assert bool(live) == (ttl is None and not policy)
        assert not (live and live["metadata"].get("finalizers"))


async def test_a_finished_hook_that_somebody_deletes_does_not_run_again(user, runs) -> None:
    files = chart(init=hook_job("init-{{ .Values.n }}", "post-install"), a=config_map("a"))
    await user.install_files(files, values={"n": 1}, requeueInterval="10s")
    await user.delete("Job", "init-1")
    await asyncio.sleep(30)
    await user.install_files(files, as_revision=2, values={"n": 2})
    assert runs.take_started() == ["init-1"]


@pytest.mark.core
async def test_hooks_run_one_after_the_other_by_weight_and_name(user, runs) -> None:
    files = chart(
        a=hook_job("b-seed", "pre-install"),
        b=hook_job("a-schema", "pre-install", takes="2s", hook_weight="no number"),
        c=hook_job("z-first", "pre-install", hook_weight=-1000),
        d=hook_job("twice", "pre-install,post-install", hook_weight=5),
        e=hook_job("last", "post-install", hook_weight=6),
        f=job("plain", ready_after="1s"),
    )
    await user.install_files(files)
    assert runs.take_started() == ["z-first", "a-schema", "b-seed", "twice", "plain", "twice", "last"]
    assert runs.overlaps == runs.killed == []  # no Job ran beside another, or was deleted while it ran


async def test_a_hook_and_an_ordinary_object_can_have_one_name(user) -> None:
    early = with_helm_annotations(
        config_map("conf", text="hook"), hook=INSTALL_AND_UPGRADE, hook_delete_policy="hook-succeeded"
    )
    files = chart(
        early=early, job=hook_job("job", INSTALL_AND_UPGRADE, takes="2s"), conf=config_map("conf", text="ordinary")
    )
    for revision in (1, 2):
        await user.deploy_files(files, values={"n": revision})
        await user.until_status("Processing", "hook Job default/job has not finished")
        assert (await user.live("ConfigMap", "conf"))["data"] == {"text": "hook"}
        await user.until_ready(revision)
        assert (await user.live("ConfigMap", "conf"))["data"] == {"text": "ordinary"}
    await user.remove()
    assert await user.get("ConfigMap", "conf") is None


@pytest.mark.parametrize("phase", ["Succeeded", "Failed"])
async def test_a_pod_is_done_only_when_it_has_succeeded(user, runs, phase) -> None:
    spec = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "a"}]}
    pod = manifest("Pod", "work", spec=spec, ready_after="never")
    files = chart(
        pod=with_helm_annotations(pod, hook="pre-install", hook_delete_policy="hook-succeeded"), a=config_map("a")
    )
    await user.deploy_files(files)
    await asyncio.sleep(20)
    await user.set_status("Pod", "work", phase="Running")
    await user.until_status("Processing", "Pod default/work has not finished: its phase is Running")
    await user.set_status("Pod", "work", phase=phase)
    await user.until_status("Ready" if phase == "Succeeded" else "Error")
    found = await user.get("ConfigMap", "a"), await user.get("Pod", "work")
    assert [bool(item) for item in found] == [phase == "Succeeded", phase == "Failed"]
    assert runs.killed == []


@pytest.mark.parametrize(
    "key",
    [
        "{{ if .Release.IsInstall }}\n" + KEY_HOOK % "pre-install" + "\n{{ end }}",
        UNLESS_KEY_EXISTS % (KEY_HOOK % INSTALL_AND_UPGRADE),
    ],
)
async def test_the_secret_and_the_pvc_of_a_hook_are_kept(user, key) -> None:
    files = chart(
        key=key, claim=with_helm_annotations(PVC, hook=INSTALL_AND_UPGRADE), a=config_map_template(".Values.n")
    )
    uids = set()
    for revision in (1, 2):
        await user.install_files(files, as_revision=revision, values={"n": revision}, requeueInterval="10s")
        await asyncio.sleep(30)
        uids.add((await live_uid(user, "Secret", "key"), await live_uid(user, "PersistentVolumeClaim", "data")))
    await user.remove()
    uids.add((await live_uid(user, "Secret", "key"), await live_uid(user, "PersistentVolumeClaim", "data")))
    assert (len(uids), all(uids.pop())) == (1, True)  # both objects exist, and were never created again
    assert {secret["metadata"]["name"] for secret in await user.list_secrets()} == {"key"}


async def test_a_delete_policy_spares_the_data_that_a_pvc_had_before_it_became_a_hook(user) -> None:
    await user.install_files(chart(data=PVC, a=config_map("a")))
    before = await live_uid(user, "PersistentVolumeClaim", "data")
    hook = with_helm_annotations(PVC, hook=INSTALL_AND_UPGRADE, hook_delete_policy="hook-succeeded")
    for revision in (2, 3):
        await user.install_files(chart(data=hook, a=config_map("a", text=str(revision))), as_revision=revision)
        assert await live_uid(user, "PersistentVolumeClaim", "data") == before


@pytest.mark.parametrize(
    ("kind", "text"),
    [("PersistentVolumeClaim", PVC), ("StatefulSet", stateful_set("data"))],
    ids=["PVC", "StatefulSet"],
)
async def test_an_object_with_data_that_becomes_a_hook_is_not_pruned(user, kind, text) -> None:
    await user.install_files(chart(data=text, a=config_map("a")))
    before = await live_uid(user, kind, "data")
    await user.deploy_files(chart(data=with_helm_annotations(text, hook=INSTALL_AND_UPGRADE), a=config_map("a")))
    await user.until_ready(revision=2)
    assert await live_uid(user, kind, "data") == before


async def test_a_hook_guarded_by_a_lookup_runs_although_an_earlier_hook_creates_the_secret(user, runs) -> None:
    guarded = UNLESS_KEY_EXISTS % "\n---\n".join(
        (KEY_HOOK % INSTALL_AND_UPGRADE, hook_job("sign", INSTALL_AND_UPGRADE), hook_job("tell", "post-install"))
    )
    await user.install_files(chart(hooks=guarded, a=config_map("a")))
    assert runs.take_started() == ["sign", "tell"]


async def test_a_hook_keeps_its_lookup_results_from_before_the_first_write_when_the_operator_restarts(
    cluster, user, runs
) -> None:
    seen = "{{ lookup `v1` `ConfigMap` `default` `shown` | dig `data` `text` `` }}"
    files = chart(tell=hook_job(f"saw-{seen}", "post-upgrade"), a=config_map_template(".Values.n"))
    await user.install_files(files, values={"n": 1})

    restart_operator_after(cluster, lambda scope: is_write(scope) and scope["path"].endswith("/shown"))
    await user.install_files(files, as_revision=2, values={"n": 2})
    assert runs.take_started() == ["saw-1"]  # the text of the ConfigMap before the upgrade


@pytest.mark.sample(2)
@pytest.mark.parametrize(("policy", "ttl"), [("", None), ("hook-failed", None), ("hook-succeeded", 0)])
async def test_a_failed_hook_runs_again_after_a_correction(cluster, user, runs, policy, ttl) -> None:
    account = with_helm_annotations(
        manifest("ServiceAccount", "account"), hook="pre-install", hook_delete_policy="hook-succeeded"
    )
    init = hook_job("init", "pre-install", policy, ttl, DURATION_FROM_VALUES)
    files = chart(
        account=account, early=hook_job("early", "pre-install"), init=init, a=config_map_template(".Release.IsInstall")
    )
    await user.deploy_files(files, values={"takes": "failed"})
    message = await user.until_status("Error", "The pre-install hook Job default/init failed: ")
    assert "backoff limit" in message
    assert "kubectl component reconcile" in message
    await asyncio.sleep(320)  # several retries, none of which runs the hook again
    assert runs.take_started() == ["early", "init"]
    assert bool(await user.get("Job", "init")) == (not policy)
    assert await user.get("ServiceAccount", "account") is await user.get("ConfigMap", "shown") is None

    cluster.requests.clear()
    await start_new_revision(user)  # a change of the Component runs the failed hook again
    await asyncio.sleep(20)
    assert runs.take_started() == ["init"]
    assert ("POST", "/api/v1/namespaces/default/serviceaccounts") in cluster.requests

    await user.install_files(files, as_revision=3, values={"takes": "1s"})
    assert runs.take_started() == ["early", "init"]
    assert (await user.live("ConfigMap", "shown"))["data"] == {"text": "true"}


async def test_a_failed_hook_runs_again_when_a_person_deletes_it(user, runs) -> None:
    await user.deploy_files(chart(init=hook_job("init", "pre-install", takes="failed")))
    await user.until_status("Error", " failed: ")
    await user.delete("Job", "init")
    await asyncio.sleep(70)  # time for the next retry
    assert runs.take_started() == ["init", "init"]


async def test_drift_is_repaired_while_a_post_hook_has_failed(user) -> None:
    await user.deploy_files(chart(tell=hook_job("tell", "post-install", takes="failed"), a=config_map("a")))
    await user.until_status("Error", "post-install hook")
    await user.delete("ConfigMap", "a")
    await user.until_live("ConfigMap", "a")


async def test_a_new_upgrade_waits_for_the_running_hook_of_the_previous_operation(user, runs) -> None:
    files = chart(migrate=hook_job("migrate", INSTALL_AND_UPGRADE, takes=DURATION_FROM_VALUES))
    await user.deploy_files(files, values={"takes": "10s"})
    await user.until_live("Job", "migrate")
    await user.deploy_files(files, values={"takes": "1s"})
    await user.until_status("Processing", "of an earlier operation is still running")
    await user.until_ready(revision=2)
    assert (runs.take_started(), runs.killed, runs.overlaps) == (["migrate", "migrate"], [], [])


def version_with_post_hook(text, takes, **templates):
    smoke = hook_job("smoke", "post-upgrade", takes=takes)
    return chart(a=config_map("a", text=text), smoke=smoke, **templates)


async def upgrade_to_hanging_post_hook(user, spec):
    await user.install_files(version_with_post_hook("good", "1s"), **spec)
    await user.deploy_files(version_with_post_hook("bad", "never"), **spec)
    await user.until_status("Processing", "post-upgrade hook Job default/smoke has not finished")


@pytest.mark.core
@pytest.mark.parametrize("remedy", ["revert", "rollback"])
async def test_a_hanging_post_hook_holds_back_other_hooks_but_not_the_objects(user, runs, remedy) -> None:
    spec = {"timeout": "2m", "rollback": {"history": 3, "automatic": False}}
    await upgrade_to_hanging_post_hook(user, spec)
    await asyncio.sleep(10)
    if remedy == "revert":
        await user.deploy_files(version_with_post_hook("good", "1s"), **spec)
    else:
        await request_rollback(user, "1")
    await user.until_status("Processing", "of an earlier operation is still running: wait until 20", within=5)
    assert await config_map_text(user) == "good"
    assert (runs.take_started(), runs.killed) == (["smoke"], [])
    await user.until_status("Ready" if remedy == "revert" else "Pending/RolledBack", within=200)
    assert RESULT_FINALIZER not in (await user.live("Job", "smoke"))["metadata"].get("finalizers", ())
    assert runs.overlaps == []


@pytest.mark.core
@pytest.mark.parametrize("remedy", ["revert", "rollback", "unready fix"])
async def test_nothing_is_pruned_while_an_earlier_post_hook_runs(user, runs, remedy) -> None:
    spec = {"rollback": {"history": 3, "automatic": False}}
    good = {"a": config_map("a", text="good")}
    await user.install_files(chart(**good), **spec)
    await user.deploy_files(version_with_post_hook("bad", "100s", login=config_map("login")), **spec)
    await user.until_status("Processing", "post-upgrade hook Job default/smoke has not finished")
    if remedy == "rollback":
        await request_rollback(user, "1")
    elif remedy == "revert":
        await user.deploy_files(chart(**good), **spec)
    else:
        await user.deploy_files(chart(**good, web=deployment("web")), wait=False, **spec)
    await user.until_status("Processing", "Not removed until the hook has ended: ConfigMap default/login")
    await asyncio.sleep(60)
    assert await config_map_text(user) == "good"
    assert await user.live("ConfigMap", "login")
    await user.until_gone("ConfigMap", "login", within=100)
    assert runs.killed == []


@pytest.mark.quick
async def test_a_pre_hook_and_the_objects_after_it_wait_for_an_earlier_post_hook(user, runs) -> None:
    await upgrade_to_hanging_post_hook(user, {})
    await user.deploy_files(version_with_post_hook("fix", "1s", migrate=hook_job("migrate", "pre-upgrade")))
    await user.until_status("Processing", "of an earlier operation is still running")
    assert (await config_map_text(user), runs.take_started()) == ("bad", ["smoke"])


@pytest.mark.core
async def test_the_new_post_hook_waits_for_its_objects_after_the_earlier_one_has_ended(user, runs) -> None:
    init = hook_job("init", "pre-install")
    await user.install_files(version_with_post_hook("good", "1s", init=init))
    await user.deploy_files(version_with_post_hook("bad", "30s", init=init))
    await user.until_status("Processing", "post-upgrade hook Job default/smoke has not finished")
    await user.deploy_files(version_with_post_hook("fix", "1s", init=init, web=deployment("web")))
    await user.until_status("Processing", "Deployment default/web is not ready", within=5)
    await asyncio.sleep(60)
    assert runs.take_started() == ["init", "smoke"]
    await user.mark_deployment_ready("web")
    await user.until_status("Ready")
    assert (runs.take_started(), runs.killed) == (["smoke"], [])


@pytest.mark.core
async def test_an_operation_of_an_older_operator_still_waits_for_an_earlier_post_hook(user, monkeypatch) -> None:
    current = operation.next_operation
    changes = {"rulesVersion": 3, "converted": ConvertedOperation(gated=True)}
    monkeypatch.setattr(operation, "next_operation", lambda old: current(old).model_copy(update=changes))
    await upgrade_to_hanging_post_hook(user, {})
    await user.deploy_files(version_with_post_hook("good", "1s"))
    await user.until_status("Processing", "of an earlier operation is still running")
    assert await config_map_text(user) == "bad"


@pytest.mark.core
async def test_the_objects_wait_for_an_earlier_pre_hook(user) -> None:
    await user.install_files(chart(a=config_map("a", text="old")))
    await user.deploy_files(chart(a=config_map("a"), migrate=hook_job("migrate", "pre-upgrade", takes="never")))
    await user.until_status("Processing", "pre-upgrade hook Job default/migrate has not finished")
    await asyncio.sleep(10)
    await user.deploy_files(chart(a=config_map("a", text="new")))
    await user.until_status("Processing", "of an earlier operation is still running")
    assert await config_map_text(user) == "old"


@pytest.mark.parametrize("pod_starts", [True, False])
async def test_a_hanging_hook_is_replaced_by_its_correction(user, runs, pod_starts) -> None:
    files = chart(migrate=hook_job("migrate", INSTALL_AND_UPGRADE, takes=DURATION_FROM_VALUES))
    await user.deploy_files(files, values={"takes": "never"}, timeout="1m")
    await user.until_live("Job", "migrate")
    if not pod_starts:
        await user.set_status("Job", "migrate", ready=0)
    await user.deploy_files(files, values={"takes": "1s"}, timeout="1m")
    await user.until_ready(revision=2, within=90 if pod_starts else 10)  # a running hook gets the timeout of 1m
    assert runs.killed == ["migrate"]


async def test_a_crd_that_is_a_hook_is_updated_in_place(user) -> None:
    crd = with_helm_annotations(
        crd_manifest(WIDGET_GROUP),
        hook=INSTALL_AND_UPGRADE,
        hook_delete_policy="before-hook-creation,hook-succeeded",
        n="{{ .Values.n }}",  # the annotation helm.sh/n, which shows the update
    )
    files = chart(crd=crd, own=widget("own"))
    await user.install_files(files, values={"n": 1})
    await user.apply(widget("theirs"))
    await user.install_files(files, as_revision=2, values={"n": 2})
    live = await user.live("CustomResourceDefinition", f"widgets.{WIDGET_GROUP}")
    assert live["metadata"]["annotations"]["helm.sh/n"] == "2"
    await user.remove()
    assert await user.get("Widget", "theirs")


async def test_the_folder_crds_is_applied_before_the_hooks_and_is_kept_with_the_objects_of_hooks(user) -> None:
    files = chart(hook=with_helm_annotations(widget("default"), hook="pre-install")) | {
        "crds/a.yaml": crd_manifest(WIDGET_GROUP)
    }
    await user.install_files(files)
    await user.remove()
    assert await user.get("Widget", "default")
    assert not (await user.live("CustomResourceDefinition", f"widgets.{WIDGET_GROUP}"))["metadata"].get("finalizers")


async def test_the_status_names_a_waiting_post_hook_and_a_patch_of_its_wave_lets_it_run(user) -> None:
    files = chart(key=KEY_HOOK % "post-install", web=deployment("web"))
    await user.deploy_files(files)
    message = await user.until_status("Processing", "post-install hooks: Secret default/key")
    assert f"annotate the needed hook with {APPLY_ORDER}=0" in message
    await user.deploy_files(files, postBuild={"patches": [wave_patch(wave=0, name="key")]})
    await user.until_live("Secret", "key")


async def test_waves_beyond_those_of_the_hooks_come_before_and_after_the_hooks(user, runs) -> None:
    files = chart(hook=hook_job("hook", "pre-install,post-install"), **{name: job(name) for name in "abc"})
    patches = [wave_patch(-102, name="c"), wave_patch(102, name="a")]  # the hooks are in the waves -101 and 101
    await user.install_files(files, postBuild={"patches": patches})
    assert runs.take_started() == ["c", "hook", "b", "hook", "a"]


async def test_an_ordinary_job_is_not_replaced_by_a_hook_of_the_same_name(user, runs) -> None:
    await user.apply(job("init"))
    await user.deploy_files(chart(init=hook_job("init", "pre-install")))
    await user.until_status("Error", "Job default/init already exists and is not a hook")
    assert (runs.take_started(), bool(await live_uid(user, "Job", "init"))) == (["init"], True)


async def test_the_finished_job_of_an_earlier_component_does_not_count_as_a_run(user, runs) -> None:
    for _ in range(2):
        await user.install_files(chart(init=hook_job("init", "pre-install")))
        await user.remove()
    assert runs.take_started() == ["init", "init"]


async def test_hooks_can_be_switched_off(user, runs) -> None:
    files = chart(a=config_map("a"), hook=hook_job("hook", "pre-install,post-upgrade,pre-delete"))
    for revision in (1, 2):
        await user.install_files(files, as_revision=revision, skipHooks=True, values={"n": revision})
    await user.remove()
    assert runs.take_started() == []


@pytest.mark.parametrize("ttl", [0, 5])
async def test_a_plain_job_with_a_time_to_live_runs_once_for_each_manifest(user, runs, ttl) -> None:
    for revision, image in enumerate("aab", 1):  # the Job's image in each revision
        once = with_ttl(job("once", image, ready_after="2s"), ttl)
        await user.deploy(once, config_map("a", text=str(revision)), requeueInterval="10s", reapplyInterval="10s")
        await user.until_ready(revision)
        await asyncio.sleep(0 if revision == 2 else 40)  # longer than the TTL and the reapply interval
    assert runs.take_started() == ["once", "once"]
    assert ((await user.inventory_entry("once"))["phase"], await user.get("Job", "once")) == ("Completed", None)


@pytest.mark.parametrize("ttl", [0, 3600])
async def test_a_failed_plain_job_with_a_time_to_live_waits_for_a_change(user, runs, ttl) -> None:
    await user.deploy(with_ttl(job("once", ready_after="failed"), ttl))
    await asyncio.sleep(70)
    await user.until_status("Error", "Job default/once failed", within=0)
    await start_new_revision(user)
    await asyncio.sleep(15)
    assert runs.take_started() == ["once", "once"]
    await user.set_manifests(with_ttl(job("once", "mended"), ttl))
    await user.until_ready(revision=3)


async def test_a_deletion_leaves_no_running_job_and_no_finalizer(user, runs) -> None:
    for files in (
        chart(a=hook_job("a", "pre-install", takes="never")),
        chart(a=with_ttl(job("a", ready_after="never"), seconds=0)),
    ):
        await user.deploy_files(files)
        await user.until_live("Job", "a", lambda live: live["metadata"]["finalizers"] == [RESULT_FINALIZER])
        await user.remove()
    assert runs.killed == ["a", "a"]


@pytest.mark.parametrize("every", [2, 3])
@pytest.mark.parametrize("lost", ["reply", "process"])
async def test_lost_replies_and_restarts_of_the_operator_repeat_and_skip_no_hook(
    cluster, user, runs, every, lost
) -> None:
    """Corrupts every n-th reply of the operator, or kills it after every n-th write. `every` is that n."""
    events = "pre-install,post-install,pre-upgrade,post-upgrade,pre-delete,post-delete"
    files = chart(
        a=hook_job("a", events, policy="hook-succeeded", ttl=0, takes="0s"),
        b=with_helm_annotations(config_map("b"), hook=events, hook_delete_policy="hook-succeeded"),
        c=hook_job("c", events, ttl=0),
        plain=with_ttl(job("plain"), seconds=0),
    )
    call_numbers = iter(range(1, 10**6))

    async def corrupt_replies(app, scope, receive, send) -> None:
        async def send_or_corrupt(message) -> None:
            body = message.get("body") or b"{}"
            if b'"observedGeneration"' in body and next(call_numbers) % every == 0:  # a reply with a status
                message = {**message, "body": json.dumps("lost").encode().ljust(len(body))}
            await send(message)

        await app(scope, receive, send_or_corrupt)

    if lost == "reply":
        inject(cluster.net, HOOKS, corrupt_replies)
    else:
        restart_operator_after(cluster, lambda scope: is_write(scope) and next(call_numbers) % every == 0)
    for revision in (1, 2):
        await user.deploy_files(files, values={"n": revision})
        await user.until_ready(revision, within=3000)
    await user.delete("Component", "app")
    await user.until_gone("Component", "app", within=3000)
    assert runs.take_started() == ["a", "c", "plain", *["a", "c"] * 5]  # `a` and `c` run for each of the six events
    assert next(call_numbers) > 10 * every  # at least ten losses have happened
    assert runs.killed == runs.overlaps == []
    assert await user.list_secrets() == (await user.client.get("/apis/batch/v1/jobs")).json()["items"] == []
