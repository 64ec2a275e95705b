"""An adopted firewall rule or grant asks whether to delete or to keep it, unless its owner is deleted too."""

import asyncio

import pytest

from hooks.aruba.kinds import discover
from tests.support import kinds, shop
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import plan_report
from tests.support.databases import set_password, valid_password
from tests.support.system import System, running_system
from tests.support.types import Object

ASKS = "ConfirmationRequired"
RULE = "SecurityRule"


async def adopt_stack(system: System, kind: str) -> list[Object]:
    """Adopts a resource with all that it needs. Returns the manifests, of which that of the resource is the last."""
    await system.ensure_namespace("default")
    await set_password(system, valid_password())
    await kinds.create_subject(system, kind)
    items = [*kinds.prerequisites(kind), kinds.subject(kind)]
    for item in items:
        found = (await system.status(item["kind"], item["metadata"]["name"]))["resourceID"]
        item["metadata"]["annotations"] = {
            "arubacloud.com/resource-id": found,
            "arubacloud.com/adoption-policy": "always",
        }
    await system.annotate("Project", kinds.name("Project"), delete_policy="orphan")
    await system.delete("Project", kinds.name("Project"))
    await system.until(system.all_gone)
    await system.apply_until_active(*items)
    return items


def test_rules_and_grants_are_the_permissions():
    assert {str(kind) for kind in discover() if kind.allows} == {RULE, "DBaaSGrant"}


@pytest.mark.core
@pytest.mark.parametrize(("permission", "answer"), [(RULE, "--yes"), (RULE, "--keep"), ("DBaaSGrant", "--yes")])
async def test_a_permission_that_is_deleted_alone_waits_for_an_answer(permission, answer):
    async with running_system(kinds=[permission]) as system:
        *_, item = await adopt_stack(system, permission)
        name = item["metadata"]["name"]
        report = await plan_report(system, item, delete=True)
        assert (report.asks, [change["action"] for change in report.data["changes"]]) == (True, ["destroy"])
        await system.delete(permission, name)
        await asyncio.sleep(120)
        await system.until_reason(permission, name, ASKS, within=1)
        assert await system.calls(method="DELETE") == []
        await run_command(system, f"confirm {permission.lower()}/{name} {answer}")
        await system.until_gone(permission, name)
        assert bool(await system.resources(permission)) == (answer == "--keep")


@pytest.mark.core
@pytest.mark.parametrize("way", ["owners first", "rule first", "project"])
async def test_a_whole_adopted_stack_is_kept_without_an_answer(way):
    async with running_system(kinds=[RULE]) as system:
        items = await adopt_stack(system, RULE)
        deleted = {"owners first": items, "rule first": items[::-1], "project": items[:1]}[way]
        await shop.delete_objects(system, deleted, pause=40 if way == "rule first" else 0)
        await system.until(system.all_gone, within=60)
        assert await system.calls(method="DELETE") == []


@pytest.mark.core
@pytest.mark.parametrize("cause", ["orphan", "observe", "gone", "adopted by another object"])
async def test_a_rule_does_not_ask_if_there_is_nothing_to_decide(cause):
    async with running_system(kinds=[RULE]) as system:
        *_, item = await adopt_stack(system, RULE)
        name = item["metadata"]["name"]
        if cause == "orphan":
            await system.annotate(RULE, name, delete_policy="orphan")
        elif cause == "observe":
            await system.annotate(RULE, name, mode="observe")
        elif cause == "gone":
            await system.admin("DELETE", f"resources/{(await system.status(RULE, name))['resourceID']}")
            await asyncio.sleep(60)
        else:
            await system.apply(item | {"metadata": item["metadata"] | {"name": "renamed"}})
        await system.delete_and_wait(RULE, name)
        assert await system.calls(method="DELETE") == []
