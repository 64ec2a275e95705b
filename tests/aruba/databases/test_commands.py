"""The commands `import` and `plan` work with databases, users and grants."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from itertools import pairwise
from typing import Any

import pytest

from hooks.aruba.model.marks import PASSWORD  # the type of a Secret that holds a password
from hooks.cli.previews.output import PlanReport
from tests.support import kinds
from tests.support.adoption import with_resource_id
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.databases import (
    DBAAS_CHILD_KINDS,
    create_dbaas,
    create_in_console,
    database,
    dbaas_user,
    grant,
    set_password,
    until_reason_message,
    valid_password,
)
from tests.support.faults import DIRECT_KUBE, FaultyKubernetes, inject, matching, respond_with_status
from tests.support.importing import run_import
from tests.support.system import running_system

pytestmark = pytest.mark.kinds(*DBAAS_CHILD_KINDS)


async def test_databases_users_and_grants_are_imported_without_a_write() -> None:
    async with running_system() as system:
        await create_dbaas(system, database(), dbaas_user(), grant())  # the DBaaS and these objects become Active
        await create_in_console(system, "DBaaSDatabase", name="Other")
        await system.annotate("Project", "shop", delete_policy="orphan")
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        [project], writes = await system.resources("Project"), len(await system.writes())
        result, items = await run_import(system, project["id"], take_over=True)  # also resources with an owner tag
        assert result.skipped == ()
        imported = [item["kind"] for item in items if item["kind"] in DBAAS_CHILD_KINDS]
        assert imported == ["DBaaSDatabase", *DBAAS_CHILD_KINDS]  # with the database from the console
        await system.apply_until_active(*reversed(items))
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        messages = [item["status"].get("message") for item in await system.objects() if item["kind"] in imported]
        assert messages == [None] * 4  # two databases, the user and the grant
        assert len(await system.writes()) == writes


async def test_a_plan_predicts_creation_deletion_and_a_database_that_blocks_the_deletion() -> None:
    async with running_system() as system:
        items = [*kinds.prerequisites("DBaaS"), kinds.subject("DBaaS"), database(), dbaas_user(), grant()]
        report = await plan_report(system, *items)
        assert exit_codes(report) == (0, 2), report.lines  # without and with --detailed-exitcode, where 2 means changes
        assert report.summary.startswith(f"Plan: {len(items)} to add"), report.lines
        await create_dbaas(system, *items[-3:])  # database, user and grant
        assert exit_codes(await plan_report(system, *items)) == (0, 0)
        report = await plan_report(system, *items, delete=True)
        assert (exit_codes(report), f"{len(items)} to destroy" in report.summary) == ((0, 2), True), report.lines
        # The line before each warning is like "- DBaaS default/shop".
        marked = [before.split()[1] for before, line in pairwise(map(str, report.lines)) if "cannot be undone" in line]
        assert marked == [change["kind"] for change in report.data["changes"] if change.get("irreversible")]
        assert marked == ["DBaaSDatabase", "DBaaS"]
        await create_in_console(system, "DBaaSDatabase", name="theirs")
        report = await plan_report(system, *items, delete=True)
        text_of_plan = " ".join(" ".join(map(str, report.lines)).split())
        assert (exit_codes(report)[0], "'theirs'" in text_of_plan, valid_password() in text_of_plan) == (1, True, False)


def password_secret(text: str, **metadata: Any) -> dict[str, Any]:
    head = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "password", **metadata}, "type": PASSWORD}
    return head | {"stringData": {"password": text}}


def password_changes(report: PlanReport) -> list[str]:
    """Returns the names of the users whose password the plan changes, and checks that it shows no password."""
    text_of_plan = f"{report.lines} {report.data}"
    assert "Canary" not in text_of_plan  # each valid_password() contains this word
    assert b64encode(b"Canary").decode() not in text_of_plan
    return [change["name"] for change in report.data["changes"] if "passwordFrom.secretKeyRef" in change["fields"]]


async def test_a_plan_shows_the_passwords_that_would_be_sent() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user(), dbaas_user("second", username="second"))
        same_password = password_secret(valid_password(), annotations={"team": "shop"})
        assert exit_codes(await plan_report(system, dbaas_user(), same_password)) == (0, 0)
        report = await plan_report(system, password_secret(valid_password(2)))
        assert (exit_codes(report), sorted(password_changes(report))) == ((0, 2), ["second", "shop"])
        report = await plan_report(system, password_secret(f"{valid_password(2)}\n"))
        assert (exit_codes(report)[0], password_changes(report), "line break" in str(report.lines)) == (1, [], True)
        await set_password(system, valid_password(2))  # the operator has not seen it yet
        assert password_changes(await plan_report(system, dbaas_user())) == ["shop"]


async def test_a_plan_fails_for_a_password_that_the_cloud_refused_but_not_for_a_new_password() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        await set_password(system, "weak")  # changes the Secret
        await until_reason_message(system, "DBaaSUser", "ValidationFailed")
        assert exit_codes(await plan_report(system, dbaas_user()))[0] == 1
        assert exit_codes(await plan_report(system, dbaas_user(), password_secret(valid_password(2)))) == (0, 2)


async def test_a_plan_without_the_permission_to_read_secrets_says_what_it_cannot_know() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        await create_in_console(system, "DBaaSUser", name="theirs")
        await system.apply(with_resource_id(dbaas_user("theirs", username="theirs", passwordFrom=None), "theirs"))
        await create_in_console(system, "DBaaSUser", name="third")
        await until_reason_message(system, "DBaaSUser", "Available", name="theirs")

        FaultyKubernetes(system)  # the plan now uses the host DIRECT_KUBE, so the next fault spares the operator
        inject(system.net, DIRECT_KUBE, respond_with_status(403, "Forbidden"), matching(path="/secrets"))
        adopting = with_resource_id(dbaas_user("third", username="third"), "third")
        report = await plan_report(system, dbaas_user(), dbaas_user("theirs", username="theirs"), adopting)
        assert password_changes(report) == ["theirs"]
        assert [note for note in report.data["notes"] if "permission to read Secret default/password" in note]
        report = await plan_report(system, password_secret(valid_password(2)))
        assert (password_changes(report), report.data["notes"]) == (["shop"], [])
        assert exit_codes(await plan_report(system, password_secret(valid_password()))) == (0, 0)
