"""`plan` and `tree` show what a Ready status or a free volume could hide."""

from __future__ import annotations

import asyncio
import json

import pytest

from hooks.cli.previews import cloud
from hooks.cli.previews.output import as_markdown, as_text
from tests.support import kinds, shop
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.console import open_port
from tests.support.manifests import cloud_object, ref
from tests.support.system import running_system

RULE = "SecurityRule"


@pytest.mark.quick
@pytest.mark.kinds(RULE)
async def test_a_plan_names_every_rule_that_was_just_added_in_the_console() -> None:
    async with running_system() as system:
        items = [*kinds.prerequisites(RULE), kinds.subject(RULE)]
        assert (await plan_report(system, *items)).data["warnings"] == []
        await shop.apply_and_wait(system, *items)
        report = await plan_report(system, *items)
        assert (report.lines, exit_codes(report)) == ([], (0, 0))

        names = [f"open-door-{number}" for number in range(12)]
        for port, name in enumerate(names, 20):
            await open_port(system, name, port)
        report = await plan_report(system, *items, prune="")
        assert exit_codes(report) == (0, 2)
        assert "No changes" not in report.summary
        [warning] = report.data["warnings"]
        for text in (as_text(report), as_markdown(report), str(warning["unmanaged"])):
            assert all(f"{name} (Ingress" in " ".join(text.split()) for name in names)


@pytest.mark.core
@pytest.mark.kinds(RULE)
async def test_a_rule_that_the_operator_creates_during_a_plan_is_no_conflict(monkeypatch) -> None:
    async with running_system() as system:
        rule = await kinds.create_prerequisites(system, RULE)
        copy_objects = cloud.copy_objects

        async def copy_and_let_the_operator_continue(*args):
            objects = await copy_objects(*args)
            if not await system.list(RULE):
                await shop.apply_and_wait(system, rule)
            return objects

        monkeypatch.setattr(cloud, "copy_objects", copy_and_let_the_operator_continue)
        report = await plan_report(system, *kinds.prerequisites(RULE), rule)
        assert (report.lines, exit_codes(report)) == ([], (0, 0))


@pytest.mark.core
@pytest.mark.kinds("DBaaSGrant")
async def test_a_plan_names_the_object_that_would_not_get_its_connection_secret() -> None:
    async with running_system() as system:
        *others, user, grant = *shop.network(), *shop.database_server()
        await shop.apply_and_wait(system, *others, user, grant)
        second_user = cloud_object("DBaaSUser", "second", user["spec"] | {"username": "second"})
        copy = cloud_object("DBaaSGrant", "a-copy", grant["spec"] | {"userReference": ref("second")})
        [problem] = (await plan_report(system, second_user, copy, grant)).data["problems"]
        assert problem["name"] == "a-copy"
        assert "DBaaSGrant default/shop also has the Secret default/conn" in problem["message"]

        assert (await plan_report(system, *others, user, second_user, copy, prune="")).succeeds
        assert (await plan_report(system, shop.renamed(grant, "new-name", moved_from="shop"))).succeeds


@pytest.mark.core
@pytest.mark.parametrize("namespace", ["default", "other"])
async def test_tree_does_not_call_unused_what_a_waiting_server_refers_to(capsys, namespace: str) -> None:
    async with running_system() as system:
        volume = await kinds.create_prerequisites(system, "BlockStorage")
        await shop.apply_and_wait(system, volume, shop.renamed(volume, "spare"), kinds.subject("ElasticIP"))
        uses = {"dataVolumeReferences": [ref("shop")], "elasticIPReference": ref("shop")}
        await system.apply(cloud_object("CloudServer", "waits", kinds.subject("CloudServer")["spec"] | uses, namespace))
        await asyncio.sleep(10)
        await run_command(system, "tree -o json")
        objects = json.loads(capsys.readouterr().out)["objects"]
        assert [item["name"] for item in objects if item["facts"].get("unused")] == ["spare"]
