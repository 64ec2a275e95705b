"""No command hides that a release waits, or takes it for applied."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from copy import deepcopy

import pytest
import yaml

from hooks.__main__ import main
from hooks.cli.commands.doctor.downgrade import _schema, check_downgrade
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.live_page.board import Board
from hooks.cli.live_page.server import run_in_background
from hooks.cli.objects.object_client import CommandError
from hooks.component.manifests import crds
from hooks.component.model.names import APPROVE
from tests.support.component.app import deployment
from tests.support.component.backups import back_up, restore
from tests.support.component.cluster import KUBE
from tests.support.component.commands import Commands, fake_host
from tests.support.component.deploying import deploy, packed_manifests
from tests.support.component.gates import APPROVAL, AT_NINE, WINDOW, approve, gated_shop, state, version
from tests.support.component.git_team import child
from tests.support.component.pipeline import Pipeline
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.running import running_components
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.faults import inject, matching, respond_with_status

CONFIRM = "kubectl component confirm shop -n default"
HISTORY = {"history": 5}


@asynccontextmanager
async def waiting_shop(rules: object = APPROVAL) -> AsyncIterator[Pipeline]:
    """Version 2 of `shop` runs, its history also has version 1, and version 3 waits."""
    async with gated_shop(rules, rollback=HISTORY) as pipeline:
        await pipeline.merge(version("2"), wait=10)
        await approve(pipeline, answer="--now --yes")
        await pipeline.merge(version("3"), wait=10)
        yield pipeline


async def deploy_behind_gate(user, rules: object) -> int:
    assert await deploy(user, packed_manifests(config_map("a", text="1"))) == 0
    await user.patch("Component", "app", {"spec": {"release": rules}})
    await user.until_status("Ready/Ready")
    return await deploy(user, packed_manifests(config_map("a", text="2")))


@pytest.mark.quick
@pytest.mark.parametrize("rules", [APPROVAL, WINDOW])
async def test_deploy_keeps_the_gate_and_ends_at_once_without_success(user, capsys, rules):
    started = user.clock.monotonic()
    assert await deploy_behind_gate(user, rules) == 3
    assert user.clock.monotonic() - started < 30
    assert ((await user.live("Component", "app"))["spec"]["release"], await config_map_text(user)) == (rules, "1")
    error = capsys.readouterr().err
    assert ("not applied yet" in error, "confirm app" in error, "why app" in error) == (True, True, False)


@pytest.mark.quick
async def test_remove_leaves_nothing_of_a_waiting_release(user):
    await deploy_behind_gate(user, APPROVAL)
    await Commands(user)("component remove app")
    assert (await user.get("Component", "app"), await user.get("ConfigMap", "a")) == (None, None)
    assert [item for item in await user.list_secrets() if "gate" in item["metadata"]["name"]] == []


@pytest.mark.core
@pytest.mark.parametrize("request_", ["shop --wait", "root --wait", "root --revision {commit}"])
async def test_reconcile_waits_for_the_approval_and_says_how_to_give_it(request_):
    async with gated_shop() as pipeline:
        commit = await pipeline.merge(version("2"), wait=10)
        line = f"component reconcile {request_.format(commit=commit)} --timeout 20s"
        result = await pipeline.run.run(line)
        assert result.code == 1
        assert CONFIRM in result.stdout.partition("Component default/shop is Ready")[0]
        assert "shop has not applied the revision after 20s: The release of" in result.stderr
        await approve(pipeline, wait=0)
        await pipeline.run(line)
        assert await config_map_text(pipeline.user) == "2"


@pytest.mark.core
async def test_the_commands_that_read_name_the_waiting_release(tmp_path):
    async with waiting_shop() as pipeline:
        (tmp_path / "shop.yaml").write_text(child("shop", release=APPROVAL, rollback=HISTORY))
        plan = await pipeline.run(f"component plan -f {tmp_path}/shop.yaml")
        assert '~ data.text: "2" → "3"\n  Note: this release waits for an approval' in plan
        assert CONFIRM in await pipeline.run("component why shop")
        above = await pipeline.run("component why root")
        assert "A change waits at the gate of Component default/shop" in above
        assert ("why shop" in above, "No action is needed" in above) == (True, False)
        assert CONFIRM in await pipeline.run("component history shop")
        result = await pipeline.run.run("component test shop")
        assert (result.code, CONFIRM in result.stderr) == (1, True)


@pytest.mark.core
async def test_the_live_page_says_what_a_component_waits_for():
    async with waiting_shop() as pipeline:
        board = Board(pipeline.user.client, pipeline.user.clock)
        async with run_in_background(board.run()):
            await asyncio.sleep(1)
            rows = {row["name"]: row for row in board.build_state()["objects"]}
            (waiting,) = board.build_state(only_attention=True)["objects"]
        assert (waiting["name"], waiting["ready"], waiting["tone"]) == ("shop", True, "held")
        assert (rows["root"]["words"], rows["shop"]["words"]) == ("", "waits for approval")
        assert [advice["command"] for advice in rows["shop"]["advice"]] == [CONFIRM]


@pytest.mark.core
async def test_resuming_passes_no_gate():
    async with waiting_shop() as pipeline:
        await pipeline.run("component suspend shop")
        assert CONFIRM in await pipeline.run("component resume shop")
        assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Ready/WaitingForApproval", "2")


@pytest.mark.core
async def test_undoing_a_rollback_ends_at_the_gate():
    async with waiting_shop() as pipeline:
        assert '"2" → "1"' in await pipeline.run("component rollback shop")
        result = await pipeline.run.run("component rollback shop --undo")
        assert (result.code, await config_map_text(pipeline.user)) == (1, "1")
        assert ("the source is not applied yet" in result.stderr, CONFIRM in result.stderr) == (True, True)
        assert "--undo" not in result.stderr + await pipeline.message("shop")
        await approve(pipeline)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Ready/Ready", "3")


@pytest.mark.core
async def test_undelete_keeps_the_running_release_and_the_waiting_one(user, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    run = Commands(user, fake_host())
    await user.deploy(config_map("a", text="1"), release=APPROVAL)
    await user.until_status("Pending/WaitingForApproval")
    await run("component confirm app --yes")
    await user.apply(blueprint("user", config_map("b")), component("user", dependencies=[{"name": "app"}]))
    await user.until_state("Ready", "user")
    await user.set_manifests(config_map("a", text="2"))
    await user.until_status("Ready/WaitingForApproval")
    await user.delete("Component", "app")
    await asyncio.sleep(10)
    await run("component undelete app")
    await user.until_status("Ready/WaitingForApproval")
    assert await config_map_text(user) == "1"
    assert '"1" → "2"' in await run("component confirm app --yes")
    await user.until_status("Ready/Ready")
    assert await config_map_text(user) == "2"


@pytest.mark.quick
def test_check_refuses_an_invalid_window_and_warns_of_an_approval(run_check, capsys):
    manifest = component("app", release={"windows": [AT_NINE | {"timeZone": "Rome"}]})
    files = {"files.yaml": yaml.safe_dump(blueprint("app", config_map("a")))}
    [error], _ = run_check(files | {"app.yaml": yaml.safe_dump(manifest)})
    assert "timeZone 'Rome' is unknown" in error
    manifest = component("app", release=APPROVAL)
    manifest["metadata"]["annotations"] = {APPROVE: "release:1"}
    assert run_check({"app.yaml": yaml.safe_dump(manifest)}) == ([], [])
    main(["check", "-o", "json"])
    [warning] = json.loads(capsys.readouterr().out)["warnings"]
    assert (warning["file"], warning["line"], "approves nothing" in warning["message"]) == ("app.yaml", 5, True)


@pytest.mark.core
async def test_doctor_refuses_a_version_that_would_ignore_the_gate():
    older = deepcopy(crds())
    for crd in older:
        _schema(crd, "spec")["properties"].pop("release", None)
    async with waiting_shop(WINDOW) as pipeline:
        cluster = CommandClient(pipeline.user.client, pipeline.user.clock)
        [same] = [str(finding) async for finding in check_downgrade(cluster, crds(), crds())]
        [earlier] = [str(finding) async for finding in check_downgrade(cluster, crds(), older)]
    assert same.startswith("ok")
    assert "shop: in the older version, spec.release is unknown" in earlier


@pytest.mark.core
async def test_confirm_names_the_permission_for_the_values():
    async with waiting_shop() as pipeline:
        pipeline.run.forbidden = ("/secrets",)
        output = " ".join((await approve(pipeline)).split())
        assert "the permission to get the Secrets component-gate-shop-1 and component-gate-shop-2" in output


@pytest.mark.core
@pytest.mark.parametrize("may_read", [True, False])
async def test_confirm_shows_values_but_no_password_also_without_access_to_the_objects(cluster, user, may_read):
    run = Commands(user, fake_host())
    spec = {"valuesFrom": [{"name": "values"}], "release": APPROVAL}
    await user.apply(secret("values", values="{password: first-password}"))
    await user.deploy(config_map("a", text="1"), config_map("b", text="{{ .password }}"), **spec)
    await user.until_status("Pending/WaitingForApproval")
    await run("component confirm app --yes")
    await user.until_status("Ready/Ready")
    await user.set_manifests(config_map("a", text="2"), config_map("b", text="public"))
    await user.until_status("Ready/WaitingForApproval")
    if not may_read:
        inject(cluster.net, KUBE, respond_with_status(403, "Forbidden"), matching(path="/configmaps"))
    output = await run("component confirm app --yes")
    assert ('~ data.text: "1" → "2"' in output, "→ public" in output, "-password" in output) == (True, True, False)
    assert ("This is no full plan" in output) != may_read


@pytest.mark.core
@pytest.mark.parametrize(
    ("status", "path", "note"),
    [(403, "/persistentvolumeclaims", "this command cannot read"), (503, "^/apis?$", "could not be checked")],
)
async def test_confirm_approves_without_the_data_that_it_cannot_read(status, path, note):
    async with gated_shop(files=version("1") | {"shop/data.yaml": claim("data")}) as pipeline:
        await pipeline.merge(version("2") | {"shop/data.yaml": None}, wait=30)
        with inject(pipeline.cluster.net, KUBE, respond_with_status(status, "No"), matching(path=path)):
            output = " ".join((await approve(pipeline, wait=0)).split())
        assert (note in output, "destroys this data" in output) == (True, False), output
        await asyncio.sleep(60)
        assert await config_map_text(pipeline.user) == "2"
        assert "need your confirmation" in await pipeline.message("shop")


@pytest.mark.core
async def test_delete_data_of_deploy_answers_the_question_about_data_and_approves_nothing(user):
    assert await deploy(user, packed_manifests(config_map("a"), claim("data"))) == 0
    assert await deploy(user, packed_manifests(config_map("a"))) == 0
    for rules, reason in ((APPROVAL, "Ready"), (None, "WaitingForApproval")):
        await user.patch("Component", "app", {"spec": {"release": rules}})
        await user.until_status(f"Ready/{reason}")
    assert await deploy(user, packed_manifests(config_map("a")), "--delete-data") == 0
    assert await user.get("PersistentVolumeClaim", "data") is None
    assert (await user.status())["gate"]["rules"] == APPROVAL


@pytest.mark.core
async def test_a_rollback_is_refused_before_a_restored_component_is_installed(cluster, user):
    await user.deploy(deployment("web", ready_after="1s"), release=APPROVAL)
    await user.until_status("Pending/WaitingForApproval")
    await Commands(user, fake_host())("component confirm app --yes")
    await user.until_ready()
    backup = [obj for obj in await back_up(cluster) if obj["kind"] != "Deployment"]
    async with running_components() as restored:
        await restore(restored, backup)
        await restored.user().until_status("Pending/WaitingForApproval")
        with pytest.raises(CommandError, match="is not installed in this cluster"):
            await Commands(restored.user(), fake_host())("component rollback app")
