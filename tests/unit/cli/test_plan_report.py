"""What the command `plan` reports about objects of the Aruba operator, in a simulated cluster and cloud."""

from __future__ import annotations

import asyncio
import json
from argparse import Namespace

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.planning import ShadowObjects  # the in-memory objects on which a plan runs the engine
from hooks.aruba.planning.values import created_values  # the fields that a plan shows for a new resource
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.machine.package import DEMO_FILES
from hooks.cli.previews.admission import check_admission  # dry runs at the API server; returns notes and refusals
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.previews.output import PlanReport, as_json, as_markdown, as_text, render
from hooks.common.http import AsyncClient
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.system import running_system
from tests.support.time import LoopClock


def demo_stack():
    items = [entry for entry in yaml.safe_load_all((DEMO_FILES / "shop.yaml").read_text()) if entry]
    for item in items:
        item["metadata"].setdefault("namespace", "default")
    return items


def project(tenant="ARU-1", **metadata):
    head = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "Project"}
    return {**head, "metadata": {"name": "shop", **metadata}, "spec": {"tenant": tenant}}


@pytest.mark.sweep
@pytest.mark.core
async def test_a_plan_with_another_key_than_the_operators_says_where_its_key_comes_from():
    async with running_system() as system:
        await system.apply(project())
        await system.until(system.all_active, every=2)
        await system.admin("POST", "tokens", {"clients": {"mine": "s"}})
        note = "the API key in your ARUBA_CLIENT_ID"
        assert note in as_text(await plan_report(system, project(), ARUBA_CLIENT_ID="mine", ARUBA_CLIENT_SECRET="s"))
        assert note not in as_text(await plan_report(system, project()))


@pytest.mark.sweep
@pytest.mark.core
async def test_plans_for_the_creation_change_and_deletion_of_a_stack():
    async with running_system() as system:
        items = demo_stack()
        by_kind = {item["kind"]: item for item in items}
        report = await plan_report(system, *items)
        assert report.summary.startswith(f"Plan: {len(items)} to add, 0 to change, 0 to destroy.")
        assert max(map(len, report.lines)) <= 120
        assert (exit_codes(report), await system.objects()) == ((0, 2), [])

        await system.apply(*items)
        await system.until(system.all_active, every=2)
        since = (await system.calls())[-1]["n"]  # the number of the last cloud call
        report = await plan_report(system, *items)
        assert (as_text(report).startswith("No changes."), exit_codes(report)) == (True, (0, 0))
        both = {"aruba": report, "component": report._replace(summary="change: 1", has_changes=True)}
        assert render(both, Namespace(), "markdown").startswith("**In Aruba Cloud: No changes.")

        volume, server = by_kind["BlockStorage"]["spec"], by_kind["CloudServer"]["spec"]
        size, attached = volume["sizeGB"], server["dataVolumeReferences"][0]["name"]
        volume["sizeGB"], server["dataVolumeReferences"] = 500, []
        report = await plan_report(system, *items)
        assert {f"    sizeGB: {size} → 500", f"    dataVolumeReferences: [default/{attached}] → []"} <= set(
            report.lines
        )
        changes = json.loads(as_json({"aruba": report}))["aruba"]["changes"]
        assert {"sizeGB": {"old": size, "new": 500}} in [change["fields"] for change in changes]

        report = await plan_report(system, by_kind["BlockStorage"], delete=True)
        assert (exit_codes(report), report.has_changes) == ((1, 1), False)
        assert "CloudServer" in report.data["problems"][0]["message"]

        report = await plan_report(system, by_kind["Project"], delete=True)
        assert (exit_codes(report), report.data["summary"]["destroy"]) == ((0, 2), len(items))
        assert await system.all_active()
        assert await system.writes(since) == []
        await system.delete("Project", by_kind["Project"]["metadata"]["name"])
        await system.until(system.all_gone, within=600, every=2)
        sent = {f"{write['method']} {write['path']}" for write in await system.writes(since)}
        assert {call.partition("?")[0] for change in report.data["changes"] for call in change["calls"]} == sent


@pytest.mark.sweep
@pytest.mark.core
async def test_a_plan_reports_refused_objects_missing_namespaces_and_orphaned_resources():
    async with running_system() as system:
        await system.apply(project(namespace="default", annotations={"arubacloud.com/delete-policy": "orphan"}))
        await system.until(system.all_active)
        report = await plan_report(system, project("ARU-2"), project(name="other"))
        assert (report.lines[0], exit_codes(report)) == ("+ Project default/other", (1, 1))
        assert "! Project default/shop would be refused by the API server" in report.lines
        assert "immutable" in report.data["problems"][0]["message"]
        assert '"team" not found' in as_text(await plan_report(system, project(), namespace="team"))
        misspelled = project() | {"spec": {"tenants": "a"}}
        report = await plan_report(system, misspelled, project(name="other"), prune="")  # --prune without a selector
        assert report.summary.startswith("Plan: 1 to add, 0 to change, 0 to destroy. 1 of 1 objects")
        with pytest.raises(CannotPlan, match="unknown field"):
            await plan_report(system, misspelled, delete=True)
        with pytest.raises(CannotPlan, match="cannot read the cloud"):
            await plan_report(system, project(), ARUBA_CLIENT_ID="nobody")
        namespace_object = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}}
        report = await plan_report(system, namespace_object, project(name="other"), namespace="team")
        assert report.lines[0] == "+ Project team/other"
        assert "labels" in as_text(
            await plan_report(system, namespace_object, project(labels={"a": "b c"}), namespace="team")
        )
        report = await plan_report(
            system, namespace_object | {"metadata": {"name": "default"}}, project(name="other"), delete=True
        )
        assert (
            report.summary == "Plan: 0 to add, 0 to change, 0 to destroy, 1 to release. 1 of 1 objects would be gone."
        )
        assert report.data["notes"] == ["Project default/other does not exist"]


async def test_the_admission_check_notes_a_missing_permission_and_does_not_print_a_refused_patch(httpx2_mock):
    httpx2_mock.add_response(403, json={"message": 'User "ci" cannot create resource "projects"'})
    httpx2_mock.add_response(422, json={"message": r' "" is invalid: patch: Invalid value: "{\"a\":\"sesame\"}": why'})
    async with AsyncClient(base_url="http://kube.test") as client:
        arguments = CommandClient(client, LoopClock()), ShadowObjects(discover(), [], {}), [project(namespace="a")], ()
        notes, _ = await check_admission(*arguments, delete=False)
        assert "did not check Project a/shop" in notes[0]
        _, refusals = await check_admission(*arguments, delete=False)
        assert refusals[0].message == "why"


async def test_a_refusal_by_a_policy_counts_unless_it_is_about_the_stand_in_for_a_new_namespace(httpx2_mock):
    denial = {"message": "ValidatingAdmissionPolicy 'access.arubacloud.com' denied request: ann may not adopt"}
    httpx2_mock.add_response(403, json=denial)
    httpx2_mock.add_response(404, json={"details": {"kind": "namespaces", "name": "a"}})
    httpx2_mock.add_response(403, json=denial)
    async with AsyncClient(base_url="http://kube.test") as client:
        arguments = (
            CommandClient(client, LoopClock()),
            ShadowObjects(discover(), [], {}),
            [project(namespace="a")],
            ["a"],
        )
        _, (refusal,) = await check_admission(*arguments, delete=False)
        assert refusal.message == denial["message"]
        (note,), refusals = await check_admission(*arguments, delete=False)
        assert ("did not check Project a/shop" in note, refusals) == (True, [])


def test_user_data_is_hidden():
    assert [value.new for value in created_values({"userData": "password: sesame"})] == ["(hidden)"]


def test_a_value_cannot_end_the_markdown_code_block():
    report = PlanReport(["+ a\n```\x1b"], "Plan", data={}, has_changes=True, succeeds=True)
    assert as_markdown(report) == "**Plan**\n\n````diff\n+ a\\n```\\x1b\n````"


def volume(**spec):
    head = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "BlockStorage"}
    meta = {"name": "boot", "namespace": "default"}
    return {**head, "metadata": meta, "spec": {"projectReference": {"name": "shop"}, "bootable": True, **spec}}


async def test_a_field_that_can_only_grow_is_marked_as_a_change_that_cannot_be_undone():
    async with running_system() as system:
        owner, small = project(namespace="default"), volume(image="LU24-001", sizeGB=40)
        assert not (await plan_report(system, owner, small)).highlights
        await system.apply_until_active(owner, small)
        report = await plan_report(system, volume(image="LU24-001", sizeGB=500, tags=["large"]))
        assert [line for line in report.lines if "cannot be undone" in line] == [
            "    the change of sizeGB cannot be undone"
        ]
        printed = json.loads(as_json({"aruba": report}))
        assert printed["risks"] == {"irreversible": ["BlockStorage default/boot"]}
        assert printed["aruba"]["changes"][0]["irreversibleFields"] == ["sizeGB"]


@pytest.mark.parametrize(
    ("target", "meant"),
    [
        ("192.0.2.99/2", "all 1,073,741,824 addresses of 192.0.0.0/2. For this address alone, write 192.0.2.99/32"),
        ("2001:db8::1/120", "all 256 addresses of 2001:db8::/120. For this address alone, write 2001:db8::1/128"),
        *((target, None) for target in ("192.0.2.99/32", "192.0.2.99", "192.0.2.0/24", "0.0.0.0/0")),
    ],
)
@pytest.mark.sweep
async def test_a_range_with_host_bits_gets_a_warning(target, meant):
    spec = dict(discover()["SecurityRule"].sample) | {"target": {"type": "Ip", "value": target}}
    rule = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "SecurityRule", "metadata": {"name": "ssh"}, "spec": spec}
    async with running_system() as system:
        notes = (await plan_report(system, rule)).data["notes"]
    expected = f"SecurityRule default/ssh: spec.target.value {target} has host bits, and means {meant}"
    assert notes == ([expected] if meant else [])


@pytest.mark.sweep
async def test_what_the_cloud_has_refused_stays_refused_until_the_manifest_changes():
    """Here the catalog is the list of values that Aruba publishes, such as regions and the image LU24-001."""
    async with running_system() as system:
        owner, wrong = project(namespace="default"), volume(image="ubuntu-24.04", region="Bergamo")
        report = await plan_report(system, owner, wrong)
        assert [note.partition(", which has ")[0] for note in report.data["notes"]] == [
            "BlockStorage default/boot: spec.region 'Bergamo' is not in the catalog",
            "BlockStorage default/boot: spec.image 'ubuntu-24.04' is not in the catalog",
        ]
        with_full_reference = volume(
            image="ubuntu-24.04", region="Bergamo", projectReference={"name": "shop", "namespace": "default"}
        )
        await system.apply(owner, with_full_reference)
        for seconds in (30, 3500):  # the second time, the operator would soon try again
            await asyncio.sleep(seconds)
            report = await plan_report(system, wrong)
            assert (report.lines[0], exit_codes(report)) == (
                "! BlockStorage default/boot would be Failed, not Ready",
                (1, 1),
            )
            assert "spec.region 'Bergamo' is not in the catalog, which has ITBG-Bergamo" in str(report.lines[1])
        assert exit_codes(await plan_report(system, wrong, delete=True))[0] == 0
        assert exit_codes(await plan_report(system, volume(image="LU24-001", region="Bergamo"))) == (1, 1)

        report = await plan_report(system, volume(image="lu24-001", region="ITBG-Bergamo"))
        assert exit_codes(report) == (0, 2)
        assert ["refused the previous spec" in note for note in report.data["notes"]] == [True]


@pytest.mark.sweep
@pytest.mark.core
async def test_a_change_that_the_cloud_has_refused_is_not_planned_as_a_success():
    async with running_system() as system:
        owner = project(namespace="default")
        await system.apply(owner)
        await system.until(system.all_active)
        await system.inject_faults({"match": {"method": "PUT"}, "then": {"status": 400, "body": {"title": "No"}}})
        owner["spec"]["description"] = "new"
        await system.patch("Project", "shop", {"spec": owner["spec"]})
        await asyncio.sleep(30)
        report = await plan_report(system, owner)
        assert (report.lines[0].startswith("! Project default/shop"), exit_codes(report)) == (True, (1, 1))


async def test_a_plan_reads_no_user_data_and_does_not_take_it_for_empty():
    async with running_system() as system:
        items = demo_stack()
        server = next(item for item in items if item["kind"] == "CloudServer")
        server["spec"]["userDataFrom"] = {"secretKeyRef": {"name": "init", "key": "text"}}
        assert exit_codes(await plan_report(system, *items)) == (0, 2)


def test_the_last_line_does_not_hide_a_problem_of_the_cloud_objects() -> None:
    cloud = PlanReport(["! CloudServer default/web"], "Plan", data={}, has_changes=True, succeeds=False)
    components = PlanReport([], "1 of 1 Components would be Ready", data={}, has_changes=True, succeeds=True)
    args = Namespace(local=False, kubeconfig=None, context=None)
    assert "but only after you correct" in render({"aruba": cloud, "component": components}, args)
    assert render({"aruba": cloud._replace(succeeds=True), "component": components}, args).endswith("would be Ready")
