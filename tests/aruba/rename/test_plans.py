"""`plan` shows a rename as a move, and warns about a rename that would delete data.

`prune` is the label selector of the objects to prune: "" selects all, and None prunes nothing.
`exit_codes` returns the code without and with --detailed-exitcode: 1 means a problem, and 2 means changes.
"""

from __future__ import annotations

import pytest

from hooks.cli.previews import component_report
from hooks.component.model.keys import component_key
from hooks.component.planning.changes import ChangeVerb, Key, ObjectChange, Wave
from hooks.component.planning.plan import ComponentPlan
from tests.aruba.rename.renamed_volume import PROJECT, VOLUME, running_with_volume
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.shop import SHOP_KINDS, apply_and_wait, database_server, network, renamed, with_references
from tests.support.system import running_system

pytestmark = pytest.mark.kinds(*SHOP_KINDS)


@pytest.mark.parametrize("prune", [None, ""])
async def test_a_move_is_shown_and_destroys_nothing(prune):
    async with running_system() as system:
        old, *contents = database_server()  # a DBaaS, and its database, user and grant
        await apply_and_wait(system, *network(), old, *contents)
        contents = [item | {"spec": with_references(item["spec"], {("DBaaS", "shop"): "store"})} for item in contents]
        report = await plan_report(system, *network(), renamed(old, "store", moved_from="shop"), *contents, prune=prune)
        [change] = report.data["changes"]
        assert (change["action"], change["name"], change["calls"]) == ("move", "store", [])
        assert "from DBaaS default/shop" in change["remark"]
        assert (report.data["notes"], report.data["problems"], exit_codes(report)) == ([], [], (0, 2))


@pytest.mark.parametrize(("prune", "deletion"), [(None, "a prune would delete"), ("", "this plan deletes")])
async def test_a_rename_without_moved_from_gets_a_warning(prune, deletion):
    async with running_with_volume() as system:  # PROJECT and VOLUME exist, both named `shop`
        report = await plan_report(system, PROJECT, renamed(VOLUME, "files"), prune=prune)
        [note] = report.data["notes"]
        assert note.startswith(f"{deletion} BlockStorage default/shop with its data")
        assert "arubacloud.com/moved-from: shop" in note
        assert report.data["summary"]["destroy"] == (0 if prune is None else 1)


async def test_there_is_no_warning_for_a_different_volume_or_if_the_old_volume_is_not_pruned():
    async with running_with_volume() as system:
        larger = renamed(VOLUME | {"spec": VOLUME["spec"] | {"sizeGB": 50}}, "files")
        assert (await plan_report(system, PROJECT, larger)).data["notes"] == []
        spared = await plan_report(system, PROJECT, renamed(VOLUME, "files"), prune="app=other")
        assert (spared.data["notes"], spared.data["summary"]["destroy"]) == ([], 0)


async def test_a_rename_that_keeps_the_cloud_name_without_moved_from_is_a_problem():
    async with running_with_volume() as system:
        report = await plan_report(system, PROJECT, renamed(VOLUME, "files", resource_name="shop"), prune="")
        assert (report.data["changes"], exit_codes(report)) == ([], (1, 1))
        assert all("moved-from=shop" in problem["message"] for problem in report.data["problems"])


@pytest.mark.parametrize(("annotations", "warnings"), [({}, 1), ({"moved_from": "shop"}, 0)])
def test_the_plan_of_a_component_warns_about_a_rename_without_moved_from(annotations, warnings):
    new = renamed(VOLUME, "files", **annotations)
    changes = [
        ObjectChange(Wave(deletes=False, order=0), ChangeVerb.CREATE, Key.of(new), after=new),
        ObjectChange(Wave(deletes=True, order=0), ChangeVerb.DELETE, Key.of(VOLUME), VOLUME),
    ]
    planned = ComponentPlan(component_key("default", "app"), changes=changes)
    notes = component_report.build_report([planned], [], redactor=None, edits={}).data["notes"]
    assert ["arubacloud.com/moved-from: shop" in note for note in notes] == [True] * warnings
