"""`import` and `plan` with databases, users and grants."""

from __future__ import annotations

from itertools import pairwise

import pytest

from hooks.aruba.engine.read.tenancy import ADOPTION_GRANTS
from tests.support import kinds
from tests.support.daily import annotate
from tests.support.databases import FLAT, by_hand, database, grant, user, with_service, word
from tests.support.importing import imported
from tests.support.running_system import running_system
from tests.unit.cli.test_plan_report import codes, plan

pytestmark = pytest.mark.kinds(*FLAT)


async def test_all_are_imported_without_a_write() -> None:
    async with running_system() as system:
        await with_service(system, database(), user(), grant())
        await by_hand(system, "DBaaSDatabase", "Other")
        await annotate(system, "Project", "shop", "delete-policy", "orphan")
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        [project], writes = await system.resources("Project"), len(await system.writes())
        made, items = await imported(system, project["id"], take_over=True)
        assert (made.left, [one["kind"] for one in items if one["kind"] in FLAT]) == ((), [FLAT[0], *FLAT])
        meta = {"name": "adopted", "annotations": {ADOPTION_GRANTS: project["id"]}}
        await system.kube.post("/api/v1/namespaces", json={"apiVersion": "v1", "kind": "Namespace", "metadata": meta})
        await system.apply(*reversed(items))
        await system.until(system.all_active)
        await system.clock.sleep(400)
        assert [one["status"].get("message") for one in await system.objects() if one["kind"] in FLAT] == [None] * 4
        assert len(await system.writes()) == writes


async def test_a_plan_foresees_a_life_and_a_database_that_is_in_the_way() -> None:
    async with running_system() as system:
        items = [*kinds.needs("DBaaS"), kinds.subject("DBaaS"), database(), user(), grant()]
        made = await plan(system, *items)
        assert (codes(made), made.summary.startswith(f"Plan: {len(items)} to add")) == ((0, 2), True), made.lines
        await with_service(system, *items[-3:])
        assert codes(await plan(system, *items)) == (0, 0)
        made = await plan(system, *items, delete=True)
        assert (codes(made), f"{len(items)} to destroy" in made.summary) == ((0, 2), True), made.lines
        marked = [before.split()[1] for before, line in pairwise(made.lines) if "cannot be undone" in line]
        assert marked == [one["kind"] for one in made.data["changes"] if one.get("irreversible")]
        assert marked == ["DBaaSDatabase", "DBaaS"]
        await by_hand(system, "DBaaSDatabase", "theirs")
        made = await plan(system, *items, delete=True)
        shown = " ".join(" ".join(made.lines).split())
        assert (codes(made)[0], "'theirs'" in shown, word() in shown) == (1, True, False)
