"""`import` and `plan` with databases, users and grants."""

from __future__ import annotations

from base64 import b64encode
from itertools import pairwise
from typing import Any

import pytest

from hooks.aruba.engine.read.tenancy import ADOPTION_GRANTS
from hooks.aruba.model.marks import PASSWORD
from hooks.cli.plan.output import PlanReport
from tests.support import kinds
from tests.support.adoption import with_resource_id
from tests.support.databases import (
    DBAAS_CHILD_KINDS,
    allow_any_adoption,
    create_dbaas,
    create_in_console,
    database,
    dbaas_user,
    grant,
    set_password,
    until_reason,
    valid_password,
)
from tests.support.faults import DIRECT_KUBE, FaultyKubernetes, respond_with_status
from tests.support.importing import run_import
from tests.support.system import running_system
from tests.unit.cli.test_plan_report import exit_codes, plan

pytestmark = pytest.mark.kinds(*DBAAS_CHILD_KINDS)


async def test_all_are_imported_without_a_write() -> None:
    async with running_system() as system:
        await create_dbaas(system, database(), dbaas_user(), grant())
        await create_in_console(system, "DBaaSDatabase", "Other")
        await system.annotate("Project", "shop", delete_policy="orphan")
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        [project], writes = await system.resources("Project"), len(await system.writes())
        made, items = await run_import(system, project["id"], take_over=True)
        assert (made.skipped, [item["kind"] for item in items if item["kind"] in DBAAS_CHILD_KINDS]) == (
            (),
            [DBAAS_CHILD_KINDS[0], *DBAAS_CHILD_KINDS],
        )
        meta = {"name": "adopted", "annotations": {ADOPTION_GRANTS: project["id"]}}
        await system.kube.post("/api/v1/namespaces", json={"apiVersion": "v1", "kind": "Namespace", "metadata": meta})
        await system.apply(*reversed(items))
        await system.until(system.all_active)
        await system.clock.sleep(400)
        assert [obj["status"].get("message") for obj in await system.objects() if obj["kind"] in DBAAS_CHILD_KINDS] == [
            None
        ] * 4
        assert len(await system.writes()) == writes


async def test_a_plan_foresees_a_life_and_a_database_that_is_in_the_way() -> None:
    async with running_system() as system:
        items = [*kinds.prerequisites("DBaaS"), kinds.subject("DBaaS"), database(), dbaas_user(), grant()]
        made = await plan(system, *items)
        assert (exit_codes(made), made.summary.startswith(f"Plan: {len(items)} to add")) == ((0, 2), True), made.lines
        await create_dbaas(system, *items[-3:])
        assert exit_codes(await plan(system, *items)) == (0, 0)
        made = await plan(system, *items, delete=True)
        assert (exit_codes(made), f"{len(items)} to destroy" in made.summary) == ((0, 2), True), made.lines
        marked = [before.split()[1] for before, line in pairwise(map(str, made.lines)) if "cannot be undone" in line]
        assert marked == [change["kind"] for change in made.data["changes"] if change.get("irreversible")]
        assert marked == ["DBaaSDatabase", "DBaaS"]
        await create_in_console(system, "DBaaSDatabase", "theirs")
        made = await plan(system, *items, delete=True)
        shown = " ".join(" ".join(map(str, made.lines)).split())
        assert (exit_codes(made)[0], "'theirs'" in shown, valid_password() in shown) == (1, True, False)


def secret(text: str, **metadata: Any) -> dict[str, Any]:
    head = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "password", **metadata}, "type": PASSWORD}
    return head | {"stringData": {"password": text}}


def password_changes(made: PlanReport) -> list[str]:
    shown = f"{made.lines} {made.data}"
    assert "Canary" not in shown
    assert b64encode(b"Canary").decode() not in shown
    return [change["name"] for change in made.data["changes"] if "passwordFrom.secretKeyRef" in change["fields"]]


async def test_a_plan_shows_the_passwords_that_would_be_sent() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user(), dbaas_user("second", username="second"))
        assert exit_codes(await plan(system, dbaas_user(), secret(valid_password(), annotations={"team": "shop"}))) == (
            0,
            0,
        )
        made = await plan(system, secret(valid_password(2)))
        assert (exit_codes(made), sorted(password_changes(made))) == ((0, 2), ["second", "shop"])
        made = await plan(system, secret(f"{valid_password(2)}\n"))
        assert (exit_codes(made)[0], password_changes(made), "line break" in str(made.lines)) == (1, [], True)
        await set_password(system, valid_password(2))  # the operator has not seen it yet
        assert password_changes(await plan(system, dbaas_user())) == ["shop"]


async def test_a_plan_knows_that_a_new_password_ends_a_refusal() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        await set_password(system, "weak")
        await until_reason(system, "DBaaSUser", "ValidationFailed")
        assert exit_codes(await plan(system, dbaas_user()))[0] == 1
        assert exit_codes(await plan(system, dbaas_user(), secret(valid_password(2)))) == (0, 2)


async def test_a_plan_without_the_permission_to_read_secrets_says_what_it_cannot_know() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        await create_in_console(system, "DBaaSUser", "theirs")
        await allow_any_adoption(system)
        await system.apply(with_resource_id(dbaas_user("theirs", username="theirs", passwordFrom=None), "theirs"))
        await create_in_console(system, "DBaaSUser", "third")
        await until_reason(system, "DBaaSUser", "Available", "theirs")
        FaultyKubernetes(system)
        api, refuse = system.kubernetes.app, respond_with_status(403, "Forbidden")

        async def no_secrets(scope: dict[str, Any], receive: Any, send: Any) -> None:
            await (refuse(api, scope, receive, send) if "/secrets" in scope["path"] else api(scope, receive, send))

        system.net.hosts[DIRECT_KUBE] = no_secrets
        adopting = with_resource_id(dbaas_user("third", username="third"), "third")
        made = await plan(system, dbaas_user(), dbaas_user("theirs", username="theirs"), adopting)
        assert password_changes(made) == ["theirs"]
        assert [note for note in made.data["notes"] if "permission to read Secret default/password" in note]
        made = await plan(system, secret(valid_password(2)))
        assert (password_changes(made), made.data["notes"]) == (["shop"], [])
        assert exit_codes(await plan(system, secret(valid_password()))) == (0, 0)
