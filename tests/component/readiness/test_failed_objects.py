"""Objects of other operators that fail their health check: the status, the commands, rollbacks and `why`."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from tests.support.component.app import WIDGET_GROUP, deployment, manifest, widget
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, packed_manifests
from tests.support.component.other_operators import ABORTED, install_kind, report_rollout, rollout, write_status
from tests.support.component.user import blueprint, component, config_map, crd_manifest, secret

FINE = "No action is needed"
CHOICE = "spec.bundledHealthChecks"


async def install_rollout(user, *others, **spec):
    await install_kind(user)
    await user.deploy(rollout(), *others, **spec)
    await report_rollout(user, "Healthy")
    await user.until_ready()


@pytest.mark.core
async def test_why_finds_an_aborted_rollout_and_the_choice_makes_it_an_error_until_it_recovers(user) -> None:
    await install_rollout(user, bundledHealthChecks=False)
    await report_rollout(user, "Degraded")
    kubectl = Commands(user)
    text = await kubectl("component why app")
    assert "but Rollout default/web is Failed" in text
    assert (ABORTED in text, CHOICE in text, FINE in text) == (True, True, False)

    before = await user.status(), await user.live("Rollout", "web")
    await user.patch("Component", "app", {"spec": {"bundledHealthChecks": True}})
    assert await user.until_status("Error/Error", within=2) == f"Rollout default/web failed: {ABORTED}"
    assert (await user.status())["operation"]["revision"] == before[0]["operation"]["revision"]
    assert await user.live("Rollout", "web") == before[1]
    text = await kubectl("component why app")
    assert "because Rollout default/web is Failed" in text
    assert (text.count(ABORTED), CHOICE in text, "reconcile" in text) == (1, False, False)

    await report_rollout(user, "Healthy")
    await user.until_status("Ready", within=11)
    assert FINE in await kubectl("component why app")
    kubectl.forbidden = ("rollouts",)  # the operator checks the Rollout, so nothing is unknown
    assert "Problems below it" not in await kubectl("component why app")


@pytest.mark.core
async def test_by_default_a_failure_is_an_error_until_it_ends_and_starts_no_operation(user) -> None:
    await install_rollout(user, rollback={"history": 2}, timeout="20s")
    before = await user.status()
    await report_rollout(user, "Degraded")
    assert await user.until_status("Error/Error", within=35) == f"Rollout default/web failed: {ABORTED}"
    kubectl = Commands(user)
    text = await kubectl("component why app")
    assert (text.count(ABORTED), CHOICE in text) == (1, False)
    await asyncio.sleep(60)
    await user.until_status("Error/Error", within=1)

    await report_rollout(user, "Paused")
    await user.until_status("Ready", within=11)
    after = await user.status()
    assert (after["operation"], after["history"]) == (before["operation"], before["history"])


@pytest.mark.core
async def test_by_default_a_failure_holds_back_no_wave_and_no_pruning_and_is_not_rolled_back(user) -> None:
    def sealed(version: int) -> str:
        return manifest("SealedSecret", "login", "bitnami.com/v1", {"version": version})

    await install_kind(user, "SealedSecret")
    await user.install(sealed(1), config_map("old"), rollback={"history": 2})
    await write_status(user, "SealedSecret", "login", conditions=[{"type": "Synced", "status": "False"}])
    await user.until_status("Error/Error", within=35)

    await user.set_manifests(sealed(2), config_map("key", apply_order=1))
    await user.until_live("ConfigMap", "key")
    await user.until_gone("ConfigMap", "old")
    await user.until_status("Processing", "it had failed before the last change")
    await user.until_status("Error/Error", "SealedSecret default/login failed")
    await asyncio.sleep(60)
    assert (await user.live("SealedSecret", "login"))["spec"] == {"version": 2}
    assert (await user.status())["operation"]["stage"] == "Done"


@pytest.mark.quick
async def test_by_default_a_failure_is_no_error_while_a_later_wave_may_mend_it(user) -> None:
    await install_kind(user)
    await user.deploy(rollout(), deployment("web"), config_map("fix", apply_order=1))
    await report_rollout(user, "Degraded")
    await user.until_status("Processing", f"Rollout default/web failed: {ABORTED}")


@pytest.mark.core
@pytest.mark.parametrize(("spec", "state"), [({}, "Error"), ({"requeueInterval": "5m"}, "Ready")])
async def test_a_later_failure_is_noticed_soon_unless_the_component_has_its_own_interval(user, spec, state) -> None:
    await install_rollout(user, **spec)
    await asyncio.sleep(5)
    await report_rollout(user, "Degraded")
    await asyncio.sleep(35)
    assert (await user.status())["state"] == state


@pytest.mark.parametrize("spec", [{}, {"bundledHealthChecks": True}])
async def test_reconcile_stops_at_once_and_an_event_quotes_the_object(user, spec) -> None:
    await install_rollout(user, **spec)
    await report_rollout(user, "Degraded")
    kubectl, began = Commands(user), user.clock.monotonic()
    assert "after its next reconciliation" in " ".join((await kubectl("component why app")).split())
    assert ABORTED in " ".join((await kubectl("component reconcile app --wait --timeout 50s", code=1)).split())
    assert user.clock.monotonic() - began < 5

    async def has_event() -> bool:
        events = (await user.client.get("/api/v1/namespaces/default/events")).json()["items"]
        return any(event["type"] == "Warning" and ABORTED in event["message"] for event in events)

    await user.until(has_event, 5)


async def test_deploy_fails_at_once_and_a_hotfix_passes(user) -> None:
    await install_kind(user)

    async def run(image: str, phase: str, *words: str) -> int:
        command = asyncio.create_task(deploy(user, packed_manifests(rollout(image)), *words))
        await asyncio.sleep(5)
        await report_rollout(user, phase, image)
        return await asyncio.wait_for(command, 5)

    assert await run("app:1", "Healthy", "--health-checks") == 0
    assert await run("app:2", "Degraded") == 1
    assert await run("app:3", "Healthy") == 0


@pytest.mark.core
async def test_a_hotfix_passes_although_the_status_has_no_generation(user) -> None:
    def database(size: int) -> str:
        return manifest("Cluster", "db", "postgresql.cnpg.io/v1", {"instances": size})

    await install_kind(user, "Cluster")
    first = asyncio.create_task(deploy(user, packed_manifests(database(0)), "--health-checks"))
    await write_status(user, "Cluster", "db", phase="Invalid cluster definition")
    assert await first == 1
    hotfix = asyncio.create_task(deploy(user, packed_manifests(database(1))))
    await user.until_status("Processing", "it had failed before the last change")
    await asyncio.sleep(2)
    await write_status(user, "Cluster", "db", phase="Cluster in healthy state")
    assert await hotfix == 0


async def test_a_failed_upgrade_is_rolled_back_long_before_the_timeout(user) -> None:
    await install_rollout(user, bundledHealthChecks=True, rollback={"history": 2}, timeout="30m")
    uid = (await user.live("Rollout", "web"))["metadata"]["uid"]
    await user.set_manifests(rollout("app:2"))
    await report_rollout(user, "Degraded", "app:2")
    await report_rollout(user, "Healthy", "app:1")
    assert ABORTED in await user.until_status("Error/RolledBack")
    assert (await user.live("Rollout", "web"))["metadata"]["uid"] == uid


async def test_an_older_failure_does_not_roll_back_an_unrelated_change(user) -> None:
    await install_rollout(user, config_map("a"), bundledHealthChecks=True, rollback={"history": 2})
    await report_rollout(user, "Degraded")
    await user.set_manifests(rollout(), config_map("a", text="new"))
    await user.until_status("Error/Error", ABORTED)
    await asyncio.sleep(90)
    assert (await user.live("ConfigMap", "a"))["data"] == {"text": "new"}


@pytest.mark.quick
async def test_an_own_expression_quotes_the_object_without_its_secrets(user) -> None:
    rules = [
        {"apiVersion": f"{WIDGET_GROUP}/v1", "kind": "Widget", "current": "false", "failed": "has(status.message)"}
    ]
    await user.install_crd(crd_manifest(WIDGET_GROUP))
    await user.apply(secret("values", values="password: very-secret-word"))
    await user.deploy(widget("one"), healthCheckExprs=rules, valuesFrom=[{"name": "values"}])
    await user.until_live("Widget", "one")
    unready = [{"type": "Ready", "status": "False", "message": "something else"}]
    await user.set_status("Widget", "one", message="cannot log in with very-secret-word", conditions=unready)
    await user.until_status("Error/Error", "Widget default/one failed: cannot log in with", within=3)
    assert "very-secret-word" not in str(await user.status())
    cause = (await Commands(user).root_causes("component why app"))["Widget/one"]
    assert (cause["phase"], "cannot log in" in cause["message"]) == ("Failed", True)


@pytest.mark.core
async def test_why_finds_the_failed_object_beside_the_workload_that_waits_for_it(user) -> None:
    await install_kind(user, "SealedSecret")
    await user.deploy(manifest("SealedSecret", "login", "bitnami.com/v1"), deployment("web"))
    failure = {"type": "Synced", "status": "False", "message": "no key could decrypt secret"}
    await write_status(user, "SealedSecret", "login", conditions=[failure])
    assert "Deployment default/web is not ready" in await user.until_status("Error/Error", "login failed: no key")
    causes = await Commands(user).root_causes("component why app")
    assert causes["SealedSecret/login"]["message"] == "No key could decrypt secret"
    assert "Deployment/web" in causes


@pytest.mark.core
async def test_why_looks_into_children_and_says_what_it_cannot_read(user) -> None:
    await install_kind(user)
    await user.apply(blueprint("child", rollout()))
    await user.install(yaml.safe_dump(component("child", bundledHealthChecks=False)))
    await report_rollout(user, "Degraded")
    kubectl = Commands(user)
    assert "Component default/child" in (await kubectl.root_causes("component why app"))["Rollout/web"]["advice"]
    kubectl.forbidden = ("rollouts",)
    assert "cannot read Rollout default/web" in await kubectl("component why app")


OWN_RULE = {"apiVersion": "argoproj.io/v1", "kind": "Rollout", "current": "true"}


@pytest.mark.core
@pytest.mark.parametrize(
    ("hint", "spec"),
    [({"status_hint": "always-ready"}, {}), ({}, {"healthCheckExprs": [OWN_RULE]})],
    ids=["hint", "own"],
)
async def test_the_hint_and_an_own_expression_win_over_a_bundled_rule(user, hint, spec) -> None:
    await install_kind(user)
    await user.install(rollout(**hint), bundledHealthChecks=True, **spec)
    await report_rollout(user, "Degraded")
    kubectl = Commands(user)
    await kubectl("component reconcile app --wait --timeout 50s")
    assert FINE in await kubectl("component why app")


async def test_a_workload_that_is_always_ready_holds_nothing_back_but_why_shows_its_state(user) -> None:
    await user.install(deployment("web", status_hint="always-ready"), config_map("a", apply_order=1))
    assert "is not ready" in await Commands(user)("component why deployment/web")
