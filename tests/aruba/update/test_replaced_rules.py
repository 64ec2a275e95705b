"""Tests that an edit of a SecurityRule creates the new rule and then deletes the old rule, without gap or leftover."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from itertools import count
from typing import Any

import pytest

from hooks.aruba.model.annotations import DELETE_POLICY, REPLACED, RESOURCE_ID
from tests.support import kinds
from tests.support.checks import condition, whole_message
from tests.support.cloud_plans import plan_report
from tests.support.faults import inject, matching
from tests.support.kinds import delete_subject
from tests.support.manifests import ref
from tests.support.shop import renamed
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, HOOKS, KUBE, System, running_system
from tests.support.types import MERGE_PATCH_HEADERS, Object

RULE = ("SecurityRule", "egress-shop")  # kind and name of the subject
RULE_CREATES = {"method": "POST", "path": "securityRules"}  # the `match` of a fault rule, like the next two
RULE_DELETES = {"method": "DELETE", "path": "securityRules"}
RULE_UPDATES = {"method": "PUT", "path": "securityRules"}

NARROW_TARGET = {"value": "10.1.0.0/16"}


def is_rule_write(scope: Any) -> bool:
    return scope["method"] != "GET" and "securityrules" in scope["path"].lower()


def refusal(status: int, field: str = "", title: str = "Refused") -> Object:
    """Returns the `then` of a fault rule that rejects a request, with an error for `field` if that is given."""
    errors = [{"field": field, "message": "no"}] if field else []
    return {"status": status, "body": {"title": title, "status": status, "errors": errors}}


@asynccontextmanager
async def running_rule(deleted_first: int = 0, **quirks: Any) -> AsyncIterator[tuple[System, str]]:
    """Yields a system with an Active rule, and the rule's ID.

    At the end, exactly `deleted_first` old rules must have been deleted before their replacement was Active.
    """
    async with running_system() as system:
        early_deletes = []

        async def record_early_delete(cloud: Any, scope: Any, *exchange: Any) -> None:
            item = await system.get(*RULE)
            if item and "deletionTimestamp" not in item["metadata"]:
                newest = (await system.resources("SecurityRule"))[-1]
                if newest["state"] != "Active" or newest["id"] in scope["path"]:
                    early_deletes.append(scope["path"])
            await cloud(scope, *exchange)

        inject(system.net, CLOUD, record_early_delete, matching(**RULE_DELETES))
        await system.set_quirks(**quirks)
        await kinds.create_subject(system, "SecurityRule")
        yield system, (await system.status(*RULE))["resourceID"]
        assert len(early_deletes) == deleted_first


async def edit(system: System, **spec: Any) -> None:
    await system.patch(*RULE, {"spec": spec})


async def until_rule_has_reason(system: System, reason: str = "Available", within: float = 600) -> Object:
    """Waits until the rule has this reason for its current spec. Returns its status."""

    async def has_reason() -> bool:
        item = await system.get(*RULE)
        found = condition(item, "Ready")
        return (found.get("reason"), found.get("observedGeneration")) == (reason, item["metadata"]["generation"])

    await system.until(has_reason, within)
    return await system.status(*RULE)


async def rule_properties(system: System) -> list[Object]:
    rows = [row for row in await system.resources("SecurityRule") if row["state"] != "Deleted"]
    return [system.simulator.world.store.find(row["id"]).properties for row in rows]


async def ports(system: System) -> list[str]:
    return [properties["port"] for properties in await rule_properties(system)]


async def has_second_rule(system: System) -> bool:
    return len(await system.resources("SecurityRule", include_deleted=True)) > 1


async def write_methods(system: System) -> list[str]:
    return [call["method"] for call in await system.writes() if "securityRules" in call["path"]]


@pytest.mark.sample(2)
@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        pytest.param({"port": 443}, {"port": "443"}, marks=pytest.mark.quick),
        ({"protocol": "UDP", "direction": "Ingress"}, {"protocol": "UDP", "direction": "Ingress"}),
        ({"target": {"value": "10.1.0.0/16"}}, {"target": {"kind": "IP", "value": "10.1.0.0/16"}}),
        ({"protocol": "ICMP", "port": None}, {"protocol": "ICMP"}),
    ],
)
async def test_an_edit_replaces_the_rule(spec: Object, expected: Object) -> None:
    async with running_rule() as (system, old_id):
        await edit(system, **spec)
        status = await until_rule_has_reason(system)
        [row] = await system.resources("SecurityRule")
        assert row["id"] == status["resourceID"] != old_id
        assert (await rule_properties(system))[0].items() >= expected.items()
        assert ("replaces" in status, status.get("message")) == (False, None)  # `replaces` lists the old rules
        await asyncio.sleep(330)  # until the next periodic read of the cloud
        assert await write_methods(system) == ["POST", "POST", "DELETE"]  # old rule, new rule, old rule


@pytest.mark.parametrize("port", ["reverted", "8080"])
async def test_another_edit_ends_a_replacement_that_has_failed(port: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "SecurityRule")
        [old_port] = await ports(system)
        await system.set_quirks(createFails="SecurityRule")  # new rules end in a failed state
        await edit(system, port=22)
        assert "Revert or correct the edit" in (await until_rule_has_reason(system, "CloudFailed"))["message"]
        await system.set_quirks(createFails=None)
        wanted = old_port if port == "reverted" else port
        await edit(system, port=wanted)
        assert "replaces" not in await until_rule_has_reason(system)
        assert await ports(system) == [wanted]


async def test_another_spelling_of_the_target_or_other_tags_do_not_replace_the_rule() -> None:
    async with running_rule() as (system, old_id):
        await edit(system, target={"value": "0.0.0.1/0"}, tags=["other"])  # the same range as 0.0.0.0/0
        assert (await until_rule_has_reason(system))["resourceID"] == old_id


@pytest.mark.parametrize(
    "quirks",
    # `deletedRuleLag`: seconds for which a deleted rule can still be read. `thinCreate`: what the POST's reply lacks.
    [{"uniqueNames": True}, {"listLag": 12.0, "deletedRuleLag": 30.0}, {"thinCreate": "noBody", "listLag": 12.0}],
    ids=str,
)
async def test_the_last_of_several_quick_edits_wins(quirks: Object) -> None:
    async with running_rule(**quirks) as (system, _):
        for port, pause in ((1, 0.3), (2, 1), (3, 3), (4, 0), (5, 20), (6, 0)):
            await edit(system, port=port)
            await asyncio.sleep(pause)
        await until_rule_has_reason(system)
        assert await ports(system) == ["6"]


@pytest.mark.parametrize("match", [RULE_CREATES, RULE_DELETES], ids=["POST", "DELETE"])
@pytest.mark.parametrize("side", ["before", "after"])  # the connection breaks before or after the request is performed
async def test_a_lost_request_or_response_causes_no_second_replacement(match: Object, side: str) -> None:
    async with running_rule() as (system, _):
        await system.inject_faults({"match": match, "times": 1, "then": {"delay": 0.5, "drop": side}})
        await edit(system, port=443)
        await until_rule_has_reason(system)
        assert await ports(system) == ["443"]
        assert len(await system.resources("SecurityRule", include_deleted=True)) == 2


@pytest.mark.sample(6)
@pytest.mark.parametrize("user_action", ["nothing", "replace", "delete"])
@pytest.mark.parametrize("write", range(1, 9))
async def test_a_replacement_survives_a_kill_after_any_write(write: int, user_action: str) -> None:
    """Kills the operator after its nth write, to the cloud or to the object. `replace` is `kubectl replace`."""
    async with running_rule() as (system, old_id):
        writes, killed = count(1), asyncio.Event()

        async def kill_after_write(app: Any, *request: Any) -> None:
            await app(*request)
            if next(writes) == write + 1:  # the first write is the test's own edit
                system.net.cut(HOOKS)  # makes the operator unreachable, until `start_hooks` below
                killed.set()

        for host in (CLOUD, KUBE):
            inject(system.net, host, kill_after_write, is_rule_write)
        await edit(system, port=443)
        await asyncio.wait_for(killed.wait(), 60)
        if user_action == "replace":
            assert await system.replace(kinds.subject("SecurityRule", port=443)) == 200
        elif user_action == "delete":
            await system.delete(*RULE)
        system.operator = system.start_hooks()
        if user_action == "replace" and write in (3, 4, 5):  # the new rule exists, and `replace` erased its record
            message = (await until_rule_has_reason(system, "Ambiguous"))["message"]  # a person must name the rule
            assert f"has not deleted the replaced resource {old_id}" in message
            await system.annotate(*RULE, resource_id=(await system.resources("SecurityRule"))[-1]["id"])
        await (system.until_gone(*RULE, within=600) if user_action == "delete" else until_rule_has_reason(system))
        assert await ports(system) == ([] if user_action == "delete" else ["443"])
        assert len(await system.resources("SecurityRule", include_deleted=True)) <= 2


@pytest.mark.quick
async def test_the_old_rule_is_kept_while_the_new_rule_is_refused() -> None:
    async with running_rule() as (system, old_id):
        await edit(system, port="90-80")  # an invalid range
        assert (await until_rule_has_reason(system, "IntentionValidationFailed"))["resourceID"] == old_id
        await system.inject_faults({"match": RULE_CREATES, "times": 1, "then": {"status": 422}})
        await edit(system, port=443)
        assert (await until_rule_has_reason(system, "ValidationFailed"))["replaces"][0].endswith(old_id)
        assert await ports(system) == ["8080-8090"]  # the old rule
        await edit(system, port=444)
        await until_rule_has_reason(system)
        assert await ports(system) == ["444"]


async def targets(system: System) -> list[str]:
    return [properties["target"]["value"] for properties in await rule_properties(system)]


# With `oneRulePerPort`, the cloud refuses a second rule with the same direction, protocol and port in a group.
@pytest.mark.parametrize(
    "then", [None, refusal(409), refusal(400, title="The rule already exists")], ids=["field", "conflict", "no field"]
)
async def test_the_old_rule_is_deleted_first_if_its_port_blocks_the_new_rule(then: Object | None) -> None:
    async with running_rule(deleted_first=1, oneRulePerPort=True, uniqueNames=True) as (system, old_id):
        await system.inject_faults(*([{"match": RULE_CREATES, "then": then}] if then else []))
        await edit(system, target=NARROW_TARGET)
        await asyncio.sleep(100)  # less than the two minutes after which the old rule may be deleted first
        message = (await until_rule_has_reason(system, "DependencyInUse"))["message"]
        assert (f"deletes {old_id} first" in message, await targets(system)) == (True, ["0.0.0.0/0"])
        await system.until(lambda: system.calls(method="DELETE"), within=300, every=1)
        await system.admin("DELETE", "faults")
        await until_rule_has_reason(system, within=60)
        assert await targets(system) == [NARROW_TARGET["value"]]


async def test_after_the_old_rule_is_deleted_the_create_is_retried_each_minute_and_a_revert_works() -> None:
    async with running_rule(deleted_first=1, oneRulePerPort=True) as (system, old_id):
        await system.inject_faults({"match": RULE_CREATES, "then": refusal(400, field="Port")})
        await edit(system, target=NARROW_TARGET)
        await asyncio.sleep(900)
        assert await system.replace(kinds.subject("SecurityRule", target={"type": "Ip"} | NARROW_TARGET)) == 200
        await asyncio.sleep(600)
        before = len(await system.calls(method="POST"))
        await asyncio.sleep(300)
        assert len(await system.calls(method="POST")) >= before + 5  # in five minutes
        message = (await system.status(*RULE))["message"]
        assert f"{old_id} may be deleted already. To get its values back, revert" in message
        await system.admin("DELETE", "faults")
        await edit(system, target={"value": "0.0.0.0/0"})
        await until_rule_has_reason(system, within=60)
        assert await targets(system) == ["0.0.0.0/0"]


@pytest.mark.parametrize(
    ("spec", "then"),
    [
        ({"target": NARROW_TARGET}, refusal(400, field="Ecommerce.Order")),
        ({"target": NARROW_TARGET}, refusal(400, field="Status")),
        ({"target": NARROW_TARGET}, refusal(403)),
        ({"target": NARROW_TARGET}, refusal(400, field="Target.Value")),
        ({"port": 443}, refusal(400, field="Port")),
        ({"target": NARROW_TARGET}, refusal(400, title="Quota exceeded")),
        pytest.param({"target": NARROW_TARGET}, refusal(400, field="Priority"), marks=pytest.mark.quick),
    ],
    ids=["billing", "busy", "forbidden", "invalid target", "another port", "quota", "unknown member"],
)
async def test_a_create_refused_without_a_port_conflict_keeps_the_old_rule(spec: Object, then: Object) -> None:
    async with running_rule(oneRulePerPort=True) as (system, old_id):
        await system.inject_faults({"match": RULE_CREATES, "then": then})
        await edit(system, **spec)
        await asyncio.sleep(420)  # longer than the five minutes after which the old rule could be deleted first
        assert f"replaced resource {old_id}" in (await system.status(*RULE))["message"]
        assert await targets(system) == ["0.0.0.0/0"]


async def test_the_old_rule_is_deleted_first_only_after_consecutive_conflicts_in_a_ready_group() -> None:
    async with running_rule(oneRulePerPort=True) as (system, _):
        await edit(system, target=NARROW_TARGET)
        await asyncio.sleep(60)
        await system.inject_faults({"match": RULE_CREATES, "times": 3, "then": refusal(403)})
        await asyncio.sleep(200)
        group = (await system.status("SecurityGroup", "shop"))["resourceID"]
        busy = {"status": 200, "body": {"metadata": {"id": group}, "status": {"state": "Updating"}}}
        await system.inject_faults({"match": {"method": "GET", "path": f"{group}$"}, "then": busy})
        await asyncio.sleep(300)
        assert await targets(system) == ["0.0.0.0/0"]


async def test_the_old_rule_is_kept_if_a_third_rule_also_blocks_the_port() -> None:
    async with running_rule() as (system, _):
        await system.apply_until_active(named_rule("other", target={"type": "Ip", "value": "10.2.0.0/16"}))
        await system.set_quirks(oneRulePerPort=True)
        await edit(system, target=NARROW_TARGET)
        await asyncio.sleep(300)
        await until_rule_has_reason(system, "ValidationFailed")


async def test_reverting_the_edit_before_the_old_rule_is_deleted_keeps_that_rule() -> None:
    async with running_system() as system:
        await system.set_quirks(oneRulePerPort=True, uniqueNames=True)
        await kinds.create_subject(system, "SecurityRule")
        old_id = (await system.status(*RULE))["resourceID"]
        await edit(system, target=NARROW_TARGET)
        await asyncio.sleep(60)
        await edit(system, target={"value": "0.0.0.0/0"})
        await asyncio.sleep(300)
        status = await until_rule_has_reason(system)
        assert status["resourceID"] == old_id
        assert "replaces" not in status
        assert "DELETE" not in await write_methods(system)
        await edit(system, port=443)
        await until_rule_has_reason(system)
        assert await ports(system) == ["443"]


@pytest.mark.parametrize(
    "then", [None, {"status": 500}, {"status": 200, "body": {}}], ids=["works", "fails", "ignored"]
)
async def test_an_edit_succeeds_even_if_the_old_rule_cannot_be_renamed(then: Object | None) -> None:
    """With unique names, a PUT renames the old rule to free its name. If that fails, the old rule is deleted first."""
    # With `rulePutNeedsProperties`, the cloud refuses a PUT without `properties`, although it ignores them.
    async with running_rule(deleted_first=bool(then), uniqueNames=True, rulePutNeedsProperties=True) as (system, _):
        await system.inject_faults(*([{"match": RULE_UPDATES, "then": then}] if then else []))
        await edit(system, port=443)
        await until_rule_has_reason(system)
        assert await ports(system) == ["443"]


def named_rule(name: str, **spec: Any) -> Object:
    return renamed(kinds.subject("SecurityRule", **spec), name)


@pytest.mark.sample(2)
@pytest.mark.parametrize("strict", [False, True])  # whether the cloud refuses duplicate ports and names
@pytest.mark.parametrize(
    ("field", "values"),
    [("port", [81, 82]), ("port", [81, 82, 83]), ("target", [NARROW_TARGET, {"value": "10.2.0.0/16"}])],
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
        properties = [system.simulator.world.store.find(row["id"]).properties for row in rows]
        actual = [int(row["port"]) if field == "port" else {"value": row["target"]["value"]} for row in properties]
        assert actual == wanted


async def test_a_rule_is_not_deleted_first_while_a_suspended_rule_has_the_port_that_it_needs() -> None:
    async with running_rule(oneRulePerPort=True) as (system, _):
        await system.apply_until_active(named_rule("other", port=443))
        await system.patch("SecurityRule", "other", {"spec": {"port": "8080-8090"}})  # the port of the subject
        await edit(system, port=443)
        await asyncio.sleep(60)
        await system.annotate("SecurityRule", "other", suspend="true")
        await asyncio.sleep(300)
        message = (await until_rule_has_reason(system, "DependencyInUse"))["message"]
        assert "of SecurityRule default/other has the same" in message
        assert "DELETE" not in await write_methods(system)


async def test_the_old_rule_is_deleted_after_an_outage_although_the_status_has_lost_its_id() -> None:
    async with running_rule() as (system, old_id):
        await system.inject_faults({"match": RULE_DELETES, "then": {"status": 503}})
        await edit(system, port=443)
        message = (await until_rule_has_reason(system, "ApiUnreachable"))["message"]
        assert f"cannot delete the replaced resource {old_id}" in message
        await asyncio.sleep(1)
        url, headers = f"{system.path(await system.get(*RULE))}/{RULE[1]}/status", MERGE_PATCH_HEADERS
        assert (await system.kube.patch(url, json={"status": {"replaces": None}}, headers=headers)).status_code == 200
        await asyncio.sleep(10)
        assert "replaces" not in await system.status(*RULE)
        await system.admin("DELETE", "faults")
        await until_rule_has_reason(system)
        assert await ports(system) == ["443"]


async def test_a_rule_is_not_replaced_if_its_port_differs_in_the_cloud_without_an_edit() -> None:
    async with running_rule() as (system, old_id):
        await system.admin("POST", f"resources/{old_id}", {"properties": {"port": "1-65535"}})
        assert (await until_rule_has_reason(system, "ChangeRefused"))["resourceID"] == old_id


async def test_an_adopted_rule_is_replaced_only_if_it_may_be_deleted() -> None:
    async with running_rule() as (system, old_id):
        await system.annotate(*RULE, delete_policy="orphan")
        await system.delete(*RULE)
        await system.until(lambda: kinds.is_subject_gone(system, "SecurityRule"))
        await system.admin("POST", f"resources/{old_id}", {"metadata": {"tags": []}})
        item = kinds.subject("SecurityRule")
        item["metadata"]["annotations"] = {RESOURCE_ID: old_id}
        await system.apply(item)
        await until_rule_has_reason(system)
        await edit(system, port=443)
        assert f"{DELETE_POLICY}=delete" in whole_message(await until_rule_has_reason(system, "ChangeRefused"))
        await system.annotate(*RULE, delete_policy="delete")
        await system.until(lambda: has_second_rule(system), every=0.05)
        await system.annotate(*RULE, resource_id=old_id)  # a GitOps tool applies the old ID again
        assert (await until_rule_has_reason(system)).get("message") is None
        assert await ports(system) == ["443"]


async def test_a_forged_replaced_annotation_does_not_delete_the_rule_of_somebody_else() -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("rules"))
        other_rule = await system.get("SecurityRule", "ingress-shop")
        path = other_rule["metadata"]["annotations"]["arubacloud.com/resource-path"].split()[0]  # URL path of the rules
        uid = (await system.get(*RULE))["metadata"]["uid"]
        await system.admin("POST", f"resources/{other_rule['status']['resourceID']}", {"metadata": {"tags": []}})
        await system.annotate("SecurityRule", "ingress-shop", delete_policy="orphan")
        await system.delete("SecurityRule", "ingress-shop")
        await asyncio.sleep(5)
        # REPLACED names the old rule that is to be deleted. The operator's annotations end with the object's UID.
        await system.patch(
            *RULE, {"metadata": {"annotations": {REPLACED: f"{path}/{other_rule['status']['resourceID']} {uid}"}}}
        )
        assert "If it does, delete it in the console" in (await until_rule_has_reason(system, "Ambiguous"))["message"]
        await system.patch(*RULE, {"metadata": {"annotations": {REPLACED: None}}})
        await until_rule_has_reason(system)
        assert "DELETE" not in await write_methods(system)


async def test_plan_counts_the_replaced_rule() -> None:
    async with running_rule() as (system, old_id):
        result = await plan_report(system, kinds.subject("SecurityRule", port=443))
        assert f"- SecurityRule default/egress-shop  ({old_id}, replaced by a new one)" in result.lines
        assert result.summary.startswith("Plan: 1 to add, 0 to change, 1 to destroy.")


async def test_the_mode_observe_only_reports_the_replacement() -> None:
    async with running_rule() as (system, old_id):
        await system.annotate(*RULE, mode="observe")
        await edit(system, port=443)
        status = await until_rule_has_reason(system, "Observing")
        assert (status["phase"], status["resourceID"]) == ("Active", old_id)
        assert status["message"].startswith("Would replace the resource to change spec.port")


@pytest.mark.core
async def test_a_rule_follows_an_elastic_ip_as_its_target_and_blocks_its_deletion() -> None:
    async with running_rule() as (system, old_id):
        await edit(system, target={"value": None, "elasticIPReference": ref("shop")})
        assert (await until_rule_has_reason(system, "WaitingForReferences"))["resourceID"] == old_id
        await system.apply(kinds.subject("ElasticIP"))
        await until_rule_has_reason(system)
        [rule] = await rule_properties(system)
        assert rule["target"]["value"] == f"{(await system.status('ElasticIP', 'shop'))['address']}/32"
        await system.delete("ElasticIP", "shop")
        await system.until(lambda: kinds.has_ready_reason(system, "ElasticIP", "InUse"))
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert await system.resources() == []


async def test_a_rule_needs_no_reference_but_that_to_its_security_group() -> None:
    async with running_system() as system:
        *others, rule, _ = stack_of("rules")  # `others` ends with the group
        del rule["spec"]["vpcReference"], rule["spec"]["projectReference"], others[-1]["spec"]["projectReference"]
        await system.apply(rule)
        await until_rule_has_reason(system, "WaitingForReferences")
        await system.apply(*reversed(others))
        await until_rule_has_reason(system)
        await edit(system, port=443)
        assert (await until_rule_has_reason(system))["vpcReference"] == ref("shop")
        assert await system.event_messages(event_type="Warning") == []
        await delete_subject(system, "VPC")
        assert [row["kind"] for row in await system.resources()] == ["Project"]
