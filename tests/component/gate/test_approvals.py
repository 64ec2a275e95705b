"""A release behind `spec.release.approval` is applied only as `confirm` has shown it."""

from __future__ import annotations

import asyncio
import json

import pytest
import yaml

from hooks.cli.objects.object_client import CommandError
from hooks.component.model.names import APPROVE
from tests.support.component.app import deployment
from tests.support.component.commands import Commands, fake_host
from tests.support.component.gates import APPROVAL, WINDOW, approve, gated_shop, state, until_nine, version
from tests.support.component.git_team import child
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.runs import RunRecorder, hook_job
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart, in_folder

quick = pytest.mark.quick
WAITS = "Ready/WaitingForApproval"
FOLLOWS_OPERATION = config_map("a", text="{{ .Values.text }} {{ .Release.Revision }} {{ now | unixEpoch }}")
LOGIN = "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: {{ .Values.password }} }}"


def shop_chart(text: str, **templates: str) -> dict[str, str]:
    return in_folder("shop", chart(**{"a": FOLLOWS_OPERATION} | templates) | {"values.yaml": f"text: '{text}'"})


async def token(pipeline) -> str:
    return (await pipeline.status("shop"))["gate"]["waiting"]["token"]


@pytest.mark.core
async def test_a_commit_waits_until_confirm_has_shown_and_approved_it():
    async with gated_shop() as pipeline:
        applied = (await pipeline.status("shop"))["lastAppliedRevision"]
        commit = await pipeline.merge(version("2"), wait=10)
        status = await pipeline.status("shop")
        assert (await state(pipeline), await state(pipeline, "root")) == (WAITS, "Ready/Ready")
        assert (status["lastAppliedRevision"], status["gate"]["waitsFor"]) == (applied, "approval")
        assert await config_map_text(pipeline.user) == "1"
        waits = f"The release of main@sha1:{commit[:8]} waits for an approval"
        [notification] = [body for body in pipeline.take_notifications() if body["involvedObject"]["name"] == "shop"]
        assert notification["message"].startswith(waits)
        assert commit not in [value for key, value in notification["metadata"].items() if key.endswith("commit")]
        assert waits in await pipeline.run("component tree")
        assert "confirm shop" in await pipeline.run("component confirm")
        assert "confirm shop" in (await pipeline.run.run("component why shop")).stdout

        assert '~ data.text: "1" → "2"' in await approve(pipeline)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Ready/Ready", "2")
        status = await pipeline.status("shop")
        assert status["lastAppliedRevision"].endswith(commit)
        assert "waitsFor" not in status["gate"]


@quick
async def test_an_installation_waits_too_and_the_deletion_removes_the_stored_manifests(user):
    await user.deploy(config_map("a"), release=APPROVAL)
    await user.until_status("Pending/WaitingForApproval")
    assert await user.get("ConfigMap", "a") is None
    assert "create     ConfigMap default/a" in await Commands(user, fake_host())("component confirm app --yes")
    await user.until_ready()
    await user.remove()
    assert [item["metadata"]["name"] for item in await user.list_secrets() if "gate" in item["metadata"]["name"]] == []


@pytest.mark.core
async def test_the_running_release_is_repaired_and_corrected_while_another_one_waits():
    files = {"shop/a.yaml": config_map("a", text="1", drift="correct"), "shop/b.yaml": config_map("b", text="1")}
    async with gated_shop(files=files, requeueInterval="1m") as pipeline:
        await pipeline.merge(version("2") | {"shop/b.yaml": None}, wait=10)
        await pipeline.user.patch("ConfigMap", "a", {"data": {"text": "by hand"}})
        await pipeline.user.delete("ConfigMap", "b")
        await asyncio.sleep(90)
        assert [await config_map_text(pipeline.user, name) for name in "ab"] == ["1", "1"]
        assert await state(pipeline) == WAITS


@pytest.mark.core
async def test_an_approval_does_not_cover_a_later_commit_and_counts_only_once():
    async with gated_shop() as pipeline:
        await pipeline.merge(version("2"), wait=10)
        approval = await token(pipeline)
        await pipeline.merge(version("3"), wait=10)
        await pipeline.user.annotate("Component", "shop", {APPROVE: approval})
        await asyncio.sleep(10)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == (WAITS, "1")
        await pipeline.merge(version("2"), wait=10)
        assert await config_map_text(pipeline.user) == "2"
        await pipeline.merge(version("4"), wait=10)
        await approve(pipeline)
        await pipeline.user.annotate("Component", "shop", {APPROVE: approval})
        await pipeline.merge(version("2"), wait=10)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == (WAITS, "4")


@pytest.mark.core
async def test_commits_and_values_that_render_the_same_need_no_approval_and_run_no_hook():
    files = shop_chart("1", hook=hook_job("migrate", "pre-upgrade"))
    async with gated_shop(files=files) as pipeline:
        runs, running = RunRecorder(pipeline.cluster), await config_map_text(pipeline.user)
        for change in ({"README.md": "A shop"}, {"shop/values.yaml": "{text: '1', unused: 1}"}):
            commit = await pipeline.merge(change, wait=700)
            assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Ready/Ready", running)
            assert (await pipeline.status("shop"))["lastAppliedRevision"].endswith(commit)
        await pipeline.merge({"shop/values.yaml": "text: '2'"}, wait=10)
        shown = json.loads(await pipeline.run("component confirm shop --dry-run -o json"))["waiting"][0]["release"]
        await pipeline.merge({"shop/values.yaml": "{text: '2', unused: 2}"}, wait=10)
        assert runs.take_started() == []
        await pipeline.user.annotate("Component", "shop", {APPROVE: shown["approval"]})
        await asyncio.sleep(20)
        assert f"→ {await config_map_text(pipeline.user)}" in json.dumps(shown["plan"], ensure_ascii=False)
        assert (await state(pipeline), runs.take_started()) == ("Ready/Ready", ["migrate"])


@pytest.mark.core
async def test_confirm_approves_nothing_if_a_commit_arrives_during_the_review():
    async with gated_shop() as pipeline:
        await pipeline.merge(version("2"), wait=10)

        async def commit_once(*_) -> None:
            pipeline.run.before_write = None
            await pipeline.merge(version("3"), wait=10)

        pipeline.run.before_write = commit_once
        await approve(pipeline)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == (WAITS, "1")


@pytest.mark.core
@pytest.mark.parametrize("overtaking", [{"shop/values.yaml": "text: '3'"}, {"shop/values.yaml": "[broken"}])
async def test_a_release_that_has_begun_finishes_with_its_hooks_when_a_commit_overtakes_it(overtaking):
    hooks = {"pre": hook_job("before", "pre-upgrade", takes="60s"), "post": hook_job("after", "post-upgrade")}
    async with gated_shop(files=shop_chart("1", **hooks), rollback={"history": 3}) as pipeline:
        runs = RunRecorder(pipeline.cluster)
        approved = await pipeline.merge({"shop/values.yaml": "text: '2'"}, wait=10)
        await approve(pipeline)
        await pipeline.merge(overtaking, wait=5)
        await pipeline.user.restart_hooks()
        await asyncio.sleep(120)
        assert (await config_map_text(pipeline.user))[0] == "2"
        assert runs.take_started() == ["before", "after"]
        assert await state(pipeline) == ("Error/Error" if "broken" in str(overtaking) else WAITS)
        assert (await pipeline.status("shop"))["history"][-1]["sourceRevision"].endswith(approved)


@pytest.mark.core
async def test_a_rotated_secret_passes_unless_it_selects_an_image(user):
    async def set_values(password: str, tag: int = 1) -> None:
        await user.apply(secret("values", values=f"{{password: {password}, tag: {tag}}}"))
        await asyncio.sleep(90)

    web = deployment("web", ready_after="1s").replace("app:1", "app:{{ .Values.tag }}")
    files = chart(login=LOGIN, web=web)
    await set_values("first-password")
    await user.deploy_files(files, valuesFrom=[{"name": "values"}], release=APPROVAL, requeueInterval="1m")
    await user.until_status("Pending/WaitingForApproval")
    run = Commands(user, fake_host())
    await run("component confirm app --yes")
    await user.until_status("Ready/Ready")
    await set_values("second-password")
    assert (await user.live("Secret", "login"))["data"] == secret("login", password="second-password")["data"]
    await set_values("second-password", tag=2)
    await user.until_status(WAITS)
    await set_values("second-password")
    await user.until_status("Ready/Ready")
    await user.deploy_files(
        files | chart(b=config_map("b")), valuesFrom=[{"name": "values"}], release=APPROVAL, requeueInterval="1m"
    )
    await set_values("third-password")
    await user.until_status(WAITS)
    assert (await user.live("Secret", "login"))["data"] == secret("login", password="third-password")["data"]
    assert "-password" not in await run("component confirm app --dry-run") + json.dumps(await user.status())


@pytest.mark.core
async def test_data_that_confirm_lists_is_deleted_without_a_second_question():
    async with gated_shop(files=version("1") | {"shop/data.yaml": claim("data")}) as pipeline:
        await pipeline.merge({"shop/data.yaml": None}, wait=30)
        output = await approve(pipeline, wait=40)
        assert "A confirmation destroys this data:\n    PersistentVolumeClaim default/data" in output
        assert "only after your confirmation" not in output
        assert await pipeline.user.get("PersistentVolumeClaim", "data") is None
        assert [text for _, _, text in pipeline.take_chat() if "confirmation" in text] == []


@pytest.mark.core
async def test_the_advised_command_for_a_closed_window_is_no_answer_about_data():
    async with gated_shop(WINDOW, files=version("1") | {"shop/data.yaml": claim("data")}) as pipeline:
        await pipeline.merge({"shop/data.yaml": None}, wait=30)
        with pytest.raises(CommandError, match="nothing was confirmed"):
            await approve(pipeline, answer="--now")
        await asyncio.sleep(40)
        assert await pipeline.user.get("PersistentVolumeClaim", "data")


@pytest.mark.core
async def test_an_approval_without_the_list_deletes_no_data_and_the_next_one_does_not_either():
    async with gated_shop(files=version("1") | {"shop/data.yaml": claim("data")}) as pipeline:
        await pipeline.merge({"shop/data.yaml": None}, wait=10)
        await pipeline.user.annotate("Component", "shop", {APPROVE: await token(pipeline)})
        await asyncio.sleep(40)
        await pipeline.merge(version("2"), wait=10)
        assert "does not answer the other question" in await approve(pipeline, wait=40)
        assert await config_map_text(pipeline.user) == "2"
        assert await pipeline.user.get("PersistentVolumeClaim", "data")
        await approve(pipeline, wait=40)
        assert await pipeline.user.get("PersistentVolumeClaim", "data") is None


@pytest.mark.core
async def test_a_waiting_revert_says_that_it_keeps_the_volume_and_ends_the_question():
    volume = {"shop/data.yaml": claim("data")}
    async with gated_shop(WINDOW, files=version("1") | volume) as pipeline:
        await pipeline.merge({"shop/data.yaml": None}, wait=10)
        await pipeline.user.annotate("Component", "shop", {APPROVE: f"{await token(pipeline)},now"})
        await asyncio.sleep(40)
        await pipeline.merge(volume, wait=10)
        changes = (await pipeline.status("shop"))["gate"]["waiting"]["changes"]
        assert changes == ["keep PersistentVolumeClaim default/data, which an earlier release has dropped"]
        assert "this question ends when" in " ".join((await approve(pipeline, answer="--dry-run")).split())
        await approve(pipeline, answer="--now --yes")
        assert await state(pipeline) == "Ready/Ready"
        assert await pipeline.user.get("PersistentVolumeClaim", "data")


@pytest.mark.core
async def test_an_approver_who_may_not_read_the_manifests_sees_the_names_of_the_changes():
    async with gated_shop() as pipeline:
        await pipeline.merge(version("2") | {"shop/b.yaml": config_map("b")}, wait=10)
        pipeline.run.forbidden = ("/secrets",)
        output = await approve(pipeline)
        assert "create ConfigMap default/b\n    update ConfigMap default/a: data.text" in output
        assert await config_map_text(pipeline.user) == "2"


@pytest.mark.core
async def test_an_approval_in_a_manifest_is_ignored():
    async with gated_shop() as pipeline:
        await pipeline.merge(version("2"), wait=10)
        manifest = yaml.safe_load(child("shop", release=APPROVAL))
        manifest["metadata"]["annotations"][APPROVE] = await token(pipeline)
        await pipeline.merge({"apps/shop.yaml": yaml.safe_dump(manifest)}, wait=10)
        assert APPROVE not in (await pipeline.user.live("Component", "shop"))["metadata"]["annotations"]
        await pipeline.user.apply(manifest)
        await asyncio.sleep(10)
        assert "is ignored, because it was applied with a manifest" in await pipeline.message("shop")
        assert await config_map_text(pipeline.user) == "1"
        await approve(pipeline)
        assert await config_map_text(pipeline.user) == "2"


@pytest.mark.core
@pytest.mark.parametrize("looser", [{}, {"release": {"approval": False}}, {"release": WINDOW}])
async def test_loosening_the_gate_waits_for_an_approval(looser):
    async with gated_shop() as pipeline:
        await pipeline.merge({"apps/shop.yaml": child("shop", **looser)} | version("2"), wait=10)
        assert "loosens the gate" in await pipeline.message("shop")
        assert (await state(pipeline), await config_map_text(pipeline.user)) == (WAITS, "1")
        assert 'The rules in effect: {"approval": true}' in await approve(pipeline)
        gate = (await pipeline.status("shop")).get("gate")
        if looser.get("release") == WINDOW:
            assert (gate["rules"], await state(pipeline)) == (WINDOW, "Ready/WaitingForWindow")
        else:
            assert (gate, await config_map_text(pipeline.user)) == (None, "2")


@pytest.mark.core
async def test_a_fix_for_an_unfinished_release_gets_a_timeout_of_its_own():
    async with gated_shop(rollback={"history": 5}, timeout="90s") as pipeline:
        await pipeline.merge({"shop/web.yaml": deployment("web")}, wait=10)
        await approve(pipeline, wait=70)
        await pipeline.merge({"shop/web.yaml": deployment("web", ready_after="70s").replace("app:1", "app:2")}, wait=10)
        await approve(pipeline, wait=80)
        assert await state(pipeline) == "Ready/Ready"


@pytest.mark.core
async def test_an_approval_that_replaces_a_window_is_needed_at_once():
    async with gated_shop(WINDOW) as pipeline:
        await pipeline.merge(version("2") | {"apps/shop.yaml": child("shop", release=APPROVAL)}, wait=10)
        await until_nine(pipeline, 60)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == (WAITS, "1")


@pytest.mark.core
async def test_a_release_whose_manifests_cannot_be_stored_waits_and_can_be_approved():
    async with gated_shop() as pipeline:
        await pipeline.user.apply(secret("component-gate-shop-2", note="of somebody else"))
        await pipeline.merge(version("2"), wait=700)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == (WAITS, "1")
        assert "a Secret of another type has the name" in " ".join((await approve(pipeline)).split())
        assert await config_map_text(pipeline.user) == "2"


@pytest.mark.core
async def test_the_status_lists_only_the_first_changes_and_begins_with_the_dropped_objects():
    async with gated_shop() as pipeline:
        added = {f"shop/new-{number}.yaml": config_map(f"new-{number}") for number in range(45)}
        await pipeline.merge(added | {"shop/a.yaml": None}, wait=10)
        first, *others, last = (await pipeline.status("shop"))["gate"]["waiting"]["changes"]
        assert (first, len(others), last) == ("drop ConfigMap default/a", 39, "and 6 more")
