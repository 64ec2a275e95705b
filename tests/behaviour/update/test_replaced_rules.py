"""An edit of a SecurityRule creates the new rule, and then deletes the old one: no gap, and nothing left over."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from itertools import count
from typing import Any

import pytest

from hooks.aruba.model.annotations import DELETE_POLICY, MODE, REPLACED, RESOURCE_ID, SUSPEND
from tests.support import kinds
from tests.support.checks import condition
from tests.support.manifests import ref
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, HOOKS, KUBE, System, running_system
from tests.support.types import Object
from tests.unit.cli.test_plan_report import plan

RULE = ("SecurityRule", "egress-shop")
POST = {"method": "POST", "path": "securityRules"}
DELETE = {"method": "DELETE", "path": "securityRules"}
PUT = {"method": "PUT", "path": "securityRules"}
MERGE_PATCH = "application/merge-patch+json"
NARROW = {"value": "10.1.0.0/16"}


def refusal(status: int, field: str = "") -> Object:
    errors = [{"field": field, "message": "no"}] if field else []
    return {"status": status, "body": {"title": "Refused", "status": status, "errors": errors}}


@asynccontextmanager
async def with_rule(deleted_first: int = 0, **quirks: Any) -> AsyncIterator[tuple[System, str]]:
    """Checks how many rules of a wanted object are deleted before a later one is Active."""
    async with running_system() as system:
        cloud, gaps = system.net.hosts[CLOUD], []

        async def watched(scope: Any, receive: Any, send: Any) -> None:
            item = await system.get(*RULE) if scope["method"] == "DELETE" else None
            if item and "securityRules" in scope["path"] and "deletionTimestamp" not in item["metadata"]:
                newest = (await system.resources("SecurityRule"))[-1]
                gaps.extend([scope["path"]] * (newest["state"] != "Active" or newest["id"] in scope["path"]))
            await cloud(scope, receive, send)

        system.net.hosts[CLOUD] = watched
        await system.set_quirks(**quirks)
        await kinds.create_subject(system, "SecurityRule")
        yield system, (await system.status(*RULE))["resourceID"]
        assert len(gaps) == deleted_first


async def edit(system: System, **spec: Any) -> None:
    await system.patch(*RULE, {"spec": spec})


async def annotate(system: System, annotations: Object) -> None:
    await system.patch(*RULE, {"metadata": {"annotations": annotations}})


async def ready(system: System, reason: str = "Available", within: float = 600) -> Object:
    async def reached() -> bool:
        item = await system.get(*RULE)
        found = condition(item, "Ready")
        return (found.get("reason"), found.get("observedGeneration")) == (reason, item["metadata"]["generation"])

    await system.until(reached, within)
    return await system.status(*RULE)


async def rules(system: System) -> list[Object]:
    """Returns the properties of the rules that exist."""
    rows = [row for row in await system.resources("SecurityRule") if row["state"] != "Deleted"]
    return [system.simulator.world.store.find(row["id"]).properties for row in rows]


async def ports(system: System) -> list[str]:
    return [properties["port"] for properties in await rules(system)]


async def was_created(system: System) -> bool:
    return len(await system.resources("SecurityRule", everything=True)) > 1


async def methods(system: System) -> list[str]:
    return [call["method"] for call in await system.writes() if "securityRules" in call["path"]]


@pytest.mark.parametrize(
    ("spec", "shown"),
    [
        pytest.param({"port": 443}, {"port": "443"}, marks=pytest.mark.quick),
        ({"protocol": "UDP", "direction": "Ingress"}, {"protocol": "UDP", "direction": "Ingress"}),
        ({"target": {"value": "10.1.0.0/16"}}, {"target": {"kind": "IP", "value": "10.1.0.0/16"}}),
        ({"protocol": "ICMP", "port": None}, {"protocol": "ICMP"}),
    ],
)
async def test_an_edit_replaces_the_rule(spec: Object, shown: Object) -> None:
    async with with_rule() as (system, old):
        await edit(system, **spec)
        status = await ready(system)
        [row] = await system.resources("SecurityRule")
        assert row["id"] == status["resourceID"] != old
        assert (await rules(system))[0].items() >= shown.items()
        assert ("replaces" in status, status.get("message")) == (False, None)
        await asyncio.sleep(900)
        assert await methods(system) == ["POST", "POST", "DELETE"]


async def test_another_spelling_or_other_tags_replace_nothing() -> None:
    async with with_rule() as (system, old):
        await edit(system, target={"value": "0.0.0.1/0"}, tags=["other"])
        assert (await ready(system))["resourceID"] == old


@pytest.mark.parametrize(
    "quirks",
    [{"uniqueNames": True}, {"listLag": 12.0, "deletedRuleLag": 30.0}, {"thinCreate": "noBody", "listLag": 12.0}],
    ids=str,
)
async def test_edits_in_quick_succession(quirks: Object) -> None:
    async with with_rule(**quirks) as (system, _):
        for port, pause in ((1, 0.3), (2, 1), (3, 3), (4, 0), (5, 20), (6, 0)):
            await edit(system, port=port)
            await asyncio.sleep(pause)
        await ready(system)
        assert await ports(system) == ["6"]


@pytest.mark.parametrize("match", [POST, DELETE], ids=["POST", "DELETE"])
@pytest.mark.parametrize("side", ["before", "after"])
async def test_a_lost_request_or_reply(match: Object, side: str) -> None:
    async with with_rule() as (system, _):
        await system.inject_faults({"match": match, "times": 1, "then": {"delay": 0.5, "drop": side}})
        await edit(system, port=443)
        await ready(system)
        assert await ports(system) == ["443"]
        assert len(await system.resources("SecurityRule", everything=True)) == 2


@pytest.mark.parametrize("then", ["nothing", "replace", "delete"])
@pytest.mark.parametrize("write", range(1, 9))
async def test_a_kill_after_any_write(write: int, then: str) -> None:
    """The writes are those to the cloud, and the patches of the object."""
    async with with_rule() as (system, old):
        writes, killed = count(1), asyncio.Event()
        for host in (CLOUD, KUBE):

            async def dying(scope: Any, receive: Any, send: Any, app: Any = system.net.hosts[host]) -> None:
                await app(scope, receive, send)
                counts = scope["method"] != "GET" and "securityrules" in scope["path"].lower()
                if counts and next(writes) == write + 1:
                    system.net.cut(HOOKS)
                    killed.set()

            system.net.hosts[host] = dying
        await edit(system, port=443)
        await asyncio.wait_for(killed.wait(), 60)
        if then == "replace":
            assert await system.replace(kinds.subject("SecurityRule", port=443)) == 200
        elif then == "delete":
            await system.delete(*RULE)
        system.operator = system.start_hooks()
        if then == "replace" and write in (3, 4, 5):  # nothing shows any more that the new rule is the object's
            assert f"has not deleted the replaced resource {old}" in (await ready(system, "Ambiguous"))["message"]
            await annotate(system, {RESOURCE_ID: (await system.resources("SecurityRule"))[-1]["id"]})
        await (
            system.until(lambda: kinds.is_subject_gone(system, "SecurityRule"), 600)
            if then == "delete"
            else ready(system)
        )
        assert await ports(system) == ([] if then == "delete" else ["443"])
        assert len(await system.resources("SecurityRule", everything=True)) <= 2


@pytest.mark.quick
async def test_the_old_rule_stays_while_the_new_one_is_refused() -> None:
    async with with_rule() as (system, old):
        await edit(system, port="90-80")
        assert (await ready(system, "IntentionValidationFailed"))["resourceID"] == old
        await system.inject_faults({"match": POST, "times": 1, "then": {"status": 422}})
        await edit(system, port=443)
        assert (await ready(system, "ValidationFailed"))["replaces"][0].endswith(old)
        assert await ports(system) == ["8080-8090"]
        await edit(system, port=444)
        await ready(system)
        assert await ports(system) == ["444"]


async def targets(system: System) -> list[str]:
    return [properties["target"]["value"] for properties in await rules(system)]


@pytest.mark.parametrize("then", [None, refusal(409), refusal(400)], ids=["field", "conflict", "no field"])
async def test_the_old_rule_is_deleted_first_if_it_has_the_port(then: Object | None) -> None:
    async with with_rule(deleted_first=1, oneRulePerPort=True, uniqueNames=True) as (system, old):
        await system.inject_faults(*[{"match": POST, "then": then}] * bool(then))
        await edit(system, target=NARROW)
        await asyncio.sleep(100)
        message = (await ready(system, "DependencyInUse"))["message"]
        assert (f"deletes {old} first" in message, await targets(system)) == (True, ["0.0.0.0/0"])
        await system.until(lambda: system.calls(method="DELETE"), within=300, every=1)
        await system.admin("DELETE", "faults")
        await ready(system, within=60)
        assert await targets(system) == [NARROW["value"]]


async def test_without_a_rule_the_create_is_repeated_every_minute_and_a_revert_brings_it_back() -> None:
    async with with_rule(deleted_first=1, oneRulePerPort=True) as (system, old):
        await system.inject_faults({"match": POST, "then": refusal(400, "Unknown")})
        await edit(system, target=NARROW)
        await asyncio.sleep(900)
        assert await system.replace(kinds.subject("SecurityRule", target={"type": "Ip"} | NARROW)) == 200
        await asyncio.sleep(600)
        before = len(await system.calls(method="POST"))
        await asyncio.sleep(300)
        assert len(await system.calls(method="POST")) >= before + 5
        assert (
            f"{old} may be deleted already. To get its values back, revert" in (await system.status(*RULE))["message"]
        )
        await system.admin("DELETE", "faults")
        await edit(system, target={"value": "0.0.0.0/0"})
        await ready(system, within=60)
        assert await targets(system) == ["0.0.0.0/0"]


@pytest.mark.parametrize(
    ("spec", "then"),
    [
        ({"target": NARROW}, refusal(400, "Ecommerce.Order")),
        ({"target": NARROW}, refusal(400, "Status")),
        ({"target": NARROW}, refusal(403)),
        ({"target": NARROW}, refusal(400, "Target.Value")),
        ({"port": 443}, refusal(400, "Port")),
    ],
    ids=["billing", "busy", "forbidden", "invalid target", "another port"],
)
async def test_a_refusal_for_another_reason_keeps_the_old_rule(spec: Object, then: Object) -> None:
    async with with_rule(oneRulePerPort=True) as (system, old):
        await system.inject_faults({"match": POST, "then": then})
        await edit(system, **spec)
        await asyncio.sleep(420)
        assert f"has not deleted the replaced resource {old}" in (await system.status(*RULE))["message"]


async def test_only_an_unbroken_series_in_a_ready_group_deletes_first() -> None:
    async with with_rule(oneRulePerPort=True) as (system, _):
        await edit(system, target=NARROW)
        await asyncio.sleep(60)
        await system.inject_faults({"match": POST, "times": 3, "then": refusal(403)})
        await asyncio.sleep(200)
        group = (await system.status("SecurityGroup", "shop"))["resourceID"]
        busy = {"status": 200, "body": {"metadata": {"id": group}, "status": {"state": "Updating"}}}
        await system.inject_faults({"match": {"method": "GET", "path": f"{group}$"}, "then": busy})
        await asyncio.sleep(300)
        assert await targets(system) == ["0.0.0.0/0"]


async def test_a_port_that_another_rule_has_too_keeps_the_old_rule() -> None:
    async with with_rule() as (system, _):
        await system.apply(named_rule("other", target={"type": "Ip", "value": "10.2.0.0/16"}))
        await system.until(system.all_active)
        await system.set_quirks(oneRulePerPort=True)
        await edit(system, target=NARROW)
        await asyncio.sleep(300)
        await ready(system, "ValidationFailed")


@pytest.mark.parametrize("scope", ["any", "none"])
async def test_a_revert_before_the_deletion_keeps_the_old_rule(scope: str) -> None:
    async with running_system(environ={"ARUBA_ADOPTION_SCOPE": scope}) as system:
        await system.set_quirks(oneRulePerPort=True, uniqueNames=True)
        await kinds.create_subject(system, "SecurityRule")
        old = (await system.status(*RULE))["resourceID"]
        await edit(system, target=NARROW)
        await asyncio.sleep(60)
        await edit(system, target={"value": "0.0.0.0/0"})
        await asyncio.sleep(300)
        status = await ready(system)
        assert (status["resourceID"], "replaces" in status, "DELETE" in await methods(system)) == (old, False, False)
        await edit(system, port=443)
        await ready(system)
        assert await ports(system) == ["443"]


@pytest.mark.parametrize(
    "then", [None, {"status": 500}, {"status": 200, "body": {}}], ids=["works", "fails", "ignored"]
)
async def test_an_edit_does_not_depend_on_the_rename(then: Object | None) -> None:
    async with with_rule(deleted_first=bool(then), uniqueNames=True, rulePutNeedsProperties=True) as (system, _):
        await system.inject_faults(*[{"match": PUT, "then": then}] * bool(then))
        await edit(system, port=443)
        await ready(system)
        assert await ports(system) == ["443"]


def named_rule(name: str, **spec: Any) -> Object:
    item = kinds.subject("SecurityRule", **spec)
    item["metadata"]["name"] = name
    return item


@pytest.mark.parametrize("strict", [False, True])
@pytest.mark.parametrize(
    ("field", "values"),
    [("port", [81, 82]), ("port", [81, 82, 83]), ("target", [NARROW, {"value": "10.2.0.0/16"}])],
    ids=["two ports", "three ports", "targets"],
)
async def test_rules_exchange_their_values(field: str, values: list[Any], strict: bool) -> None:
    async with running_system() as system:
        await system.set_quirks(oneRulePerPort=strict, uniqueNames=strict)
        names = [f"rule-{number}" for number in range(len(values))]
        await system.apply(
            *kinds.prerequisites("SecurityRule"), *(named_rule(n, port=81 + i) for i, n in enumerate(names))
        )
        await system.until(system.all_active)
        for wanted in ([values] if field == "target" else []) + [values[1:] + values[:1]]:
            for name, value in zip(names, wanted, strict=True):
                await system.patch("SecurityRule", name, {"spec": {field: value}})
            await system.until(system.all_active, within=400, every=2)
        rows = sorted(await system.resources("SecurityRule"), key=lambda row: row["name"])
        shown = [system.simulator.world.store.find(row["id"]).properties for row in rows]
        assert [int(row["port"]) if field == "port" else {"value": row["target"]["value"]} for row in shown] == wanted


async def test_a_rule_that_waits_for_a_stuck_one_is_not_deleted_first() -> None:
    async with with_rule(oneRulePerPort=True) as (system, _):
        await system.apply(named_rule("other", port=443))
        await system.until(system.all_active)
        await system.patch("SecurityRule", "other", {"spec": {"port": "8080-8090"}})
        await edit(system, port=443)
        await asyncio.sleep(60)
        await system.patch("SecurityRule", "other", {"metadata": {"annotations": {SUSPEND: "true"}}})
        await asyncio.sleep(300)
        assert "of SecurityRule default/other has the same" in (await ready(system, "DependencyInUse"))["message"]
        assert "DELETE" not in await methods(system)


async def test_an_untagged_rule_is_deleted_although_the_status_has_lost_it() -> None:
    async with with_rule() as (system, _):
        await system.inject_faults({"match": DELETE, "then": {"status": 503}})
        await edit(system, port=443)
        await ready(system, "ApiUnreachable")
        await asyncio.sleep(1)
        url, headers = f"{system.path(await system.get(*RULE))}/{RULE[1]}/status", {"Content-Type": MERGE_PATCH}
        assert (await system.kube.patch(url, json={"status": {"replaces": None}}, headers=headers)).status_code == 200
        await asyncio.sleep(10)
        assert "replaces" not in await system.status(*RULE)
        await system.admin("DELETE", "faults")
        await ready(system)
        assert await ports(system) == ["443"]


async def test_it_is_not_ready_while_the_old_rule_cannot_be_deleted() -> None:
    async with with_rule() as (system, old):
        await system.inject_faults({"match": DELETE, "times": 3, "then": {"status": 503}})
        await edit(system, port=443)
        assert f"cannot delete the replaced resource {old}" in (await ready(system, "ApiUnreachable"))["message"]
        await ready(system)
        assert await ports(system) == ["443"]


async def test_a_cloud_that_shows_other_values_causes_no_endless_replacement() -> None:
    async with with_rule() as (system, old):
        await system.admin("POST", f"resources/{old}", {"properties": {"port": "1-65535"}})
        assert (await ready(system, "ChangeRefused"))["resourceID"] == old


async def test_an_adopted_rule_is_replaced_only_if_it_may_be_deleted() -> None:
    async with with_rule() as (system, old):
        await annotate(system, {DELETE_POLICY: "orphan"})
        await system.delete(*RULE)
        await system.until(lambda: kinds.is_subject_gone(system, "SecurityRule"))
        await system.admin("POST", f"resources/{old}", {"metadata": {"tags": []}})
        item = kinds.subject("SecurityRule")
        item["metadata"]["annotations"] = {RESOURCE_ID: old}
        await system.apply(item)
        await ready(system)
        await edit(system, port=443)
        assert f"{DELETE_POLICY}=delete" in (await ready(system, "ChangeRefused"))["message"]
        await annotate(system, {DELETE_POLICY: "delete"})
        await system.until(lambda: was_created(system), every=0.05)
        await annotate(system, {RESOURCE_ID: old})  # as a GitOps tool does
        assert (await ready(system)).get("message") is None
        assert await ports(system) == ["443"]


async def test_the_annotation_cannot_delete_the_rule_of_somebody_else() -> None:
    async with running_system() as system:
        await system.apply(*stack_of("rules"))
        await system.until(system.all_active)
        theirs = await system.get("SecurityRule", "ingress-shop")
        path = theirs["metadata"]["annotations"]["arubacloud.com/resource-path"].split()[0]
        uid = (await system.get(*RULE))["metadata"]["uid"]
        await system.admin("POST", f"resources/{theirs['status']['resourceID']}", {"metadata": {"tags": []}})
        await system.patch("SecurityRule", "ingress-shop", {"metadata": {"annotations": {DELETE_POLICY: "orphan"}}})
        await system.delete("SecurityRule", "ingress-shop")
        await asyncio.sleep(5)
        await annotate(system, {REPLACED: f"{path}/{theirs['status']['resourceID']} {uid}"})
        assert "If it does, delete it in the console" in (await ready(system, "Ambiguous"))["message"]
        await annotate(system, {REPLACED: None})
        await ready(system)
        assert "DELETE" not in await methods(system)


async def test_plan_counts_the_replaced_rule() -> None:
    async with with_rule() as (system, old):
        made = await plan(system, kinds.subject("SecurityRule", port=443))
        assert f"- SecurityRule default/egress-shop  ({old}, replaced by a new one)" in made.lines
        assert made.summary.startswith("Plan: 1 to add, 0 to change, 1 to destroy.")


async def test_the_mode_observe_only_says_it() -> None:
    async with with_rule() as (system, old):
        await annotate(system, {MODE: "observe"})
        await edit(system, port=443)
        status = await ready(system, "Observing")
        assert (status["phase"], status["resourceID"]) == ("Active", old)
        assert status["message"].startswith("Would replace the resource to change spec.port")


@pytest.mark.quick
async def test_an_address_as_target_is_followed_and_cannot_go_first() -> None:
    async with with_rule() as (system, old):
        await edit(system, target={"value": None, "elasticIPReference": ref("shop")})
        assert (await ready(system, "WaitingForReferences"))["resourceID"] == old
        await system.apply(kinds.subject("ElasticIP"))
        await ready(system)
        [rule] = await rules(system)
        assert rule["target"]["value"] == f"{(await system.status('ElasticIP', 'shop'))['address']}/32"
        await system.delete("ElasticIP", "shop")
        await system.until(lambda: kinds.has_ready_reason(system, "ElasticIP", "InUse"))
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert await system.resources() == []


@pytest.mark.quick
async def test_a_rule_needs_to_name_only_its_group() -> None:
    async with running_system() as system:
        *others, rule, _ = stack_of("rules")
        del rule["spec"]["vpcReference"], rule["spec"]["projectReference"], others[-1]["spec"]["projectReference"]
        await system.apply(rule)
        await ready(system, "WaitingForReferences")
        await system.apply(*reversed(others))
        await ready(system)
        await edit(system, port=443)
        assert (await ready(system))["vpcReference"] == ref("shop")
        assert await system.event_messages(event_type="Warning") == []
        await system.delete("VPC", "shop")
        await system.until(lambda: kinds.is_subject_gone(system, "VPC"))
        assert [row["kind"] for row in await system.resources()] == ["Project"]
