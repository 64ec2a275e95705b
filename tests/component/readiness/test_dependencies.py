"""Components wait for their dependencies, and are deleted before them. A depender is the Component that waits."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.component.controllers import dependencies
from tests.support.component.app import deployment
from tests.support.component.rollbacks import config_map_text
from tests.support.component.scenarios_watching import a_chain_and_a_cycle, component_depending_on
from tests.support.component.user import blueprint, component, config_map


async def test_a_chain_is_applied_in_order_and_a_cycle_is_reported(user) -> None:
    await a_chain_and_a_cycle(user, within=5)


@pytest.mark.component_scenario(79)
async def test_a_ready_dependency_wakes_its_depender(user) -> None:
    await user.apply(*component_depending_on("web", "app"))  # the Component `web`, which depends on `app`
    await user.until_state("Pending/Retrying", "web", "default/app is not found")
    await user.deploy(deployment("db"))
    await user.until_state("Pending/Retrying", "web", "default/app is not ready", within=1)
    await asyncio.sleep(203)  # polls are slow by then, so only a triggered pass is in time
    assert await user.get("ConfigMap", "web") is None
    await user.mark_deployment_ready("db")
    await user.until_state("Ready", "web", within=1)


@pytest.mark.component_scenario(80)
async def test_a_dependency_with_the_same_source_is_upgraded_first(user) -> None:
    def source(text: str) -> dict[str, Any]:
        return blueprint("all") | {"spec": {"files": {f"{name}/a.yaml": config_map(name, text=text) for name in "ab"}}}

    first = component("a", sourceRef={"blueprint": {"name": "all", "namespace": "default"}}, path="a")
    second = component("b", sourceRef={"blueprint": {"name": "all"}}, path="b", dependencies=[{"name": "a"}])
    await user.apply(source("old"), first, second)
    await user.until_state("Ready", "b")
    await user.patch("Component", "a", {"spec": {"suspend": True}})
    await user.apply(source("new"))
    await user.until_state("Pending/Retrying", "b", "default/a is not synced")  # `a` must apply the new source first
    assert await config_map_text(user, "b") == "old"
    await user.patch("Component", "a", {"spec": {"suspend": False}})
    await user.until_live("ConfigMap", "b", lambda live: live["data"]["text"] == "new", within=1)


@pytest.mark.core
@pytest.mark.parametrize("depender_change", ["deleted", "edited"])
@pytest.mark.component_scenario(81)
async def test_a_dependency_is_deleted_after_its_depender(cluster, user, depender_change) -> None:
    await user.apply(*component_depending_on("db"), *component_depending_on("web", "db"))
    await user.until_state("Ready", "web")
    await user.delete("Component", "db")
    await user.until_state("DeletionPending/DeletionRetrying", "db", "default/web")
    await user.until_state("Pending", "web", "default/db is being deleted")
    await asyncio.sleep(100)
    cluster.requests.clear()
    await asyncio.sleep(100)
    assert sum(path.endswith("/components/db") for _, path in cluster.requests) <= 2, "it is rarely polled"
    assert await user.get("ConfigMap", "db")
    if depender_change == "deleted":
        await user.delete_and_wait("Component", "web")
    else:
        await user.patch("Component", "web", {"spec": {"dependencies": None}})
    await user.until_gone("ConfigMap", "db", within=1)


async def test_a_depender_that_is_created_during_the_deletion_of_its_dependency_blocks_it_too(user) -> None:
    await user.apply(*component_depending_on("db"), *component_depending_on("web", "db"))
    await user.until_state("Ready", "web")
    await user.delete("Component", "db")
    await user.until_state("DeletionPending", "db")
    await user.apply(*component_depending_on("late", "db"))
    await user.delete("Component", "web")
    await asyncio.sleep(100)
    assert await user.get("ConfigMap", "db")
    await user.delete("Component", "late")
    await user.until_gone("ConfigMap", "db", within=12)


@pytest.mark.parametrize("max_single_reads", [30, 0])  # 30 is the default; with 0, a pass lists all Components
async def test_a_cycle_among_ready_components_is_found_and_can_be_broken(user, max_single_reads, monkeypatch) -> None:
    monkeypatch.setattr(dependencies, "MAX_SINGLE_READS", max_single_reads)
    await user.apply(*component_depending_on("a"), *component_depending_on("b", "a"), *component_depending_on("c", "b"))
    await user.until_state("Ready", "c")
    await user.apply(*component_depending_on("a", "c"))
    for name in "abc":
        await user.until_state("Error", name, "cycle", within=1)
    await asyncio.sleep(400)  # longer than the 300 s for which a replica remembers that a spec is in no cycle
    await user.apply(*component_depending_on("a"))
    await user.until_state("Ready", "c", within=1)


async def test_a_cycle_is_not_deleted_while_another_component_depends_on_one_of_its_members(user) -> None:
    await user.apply(
        *component_depending_on("a", "b"),
        *component_depending_on("b", "a", "b"),
        *component_depending_on("outside", "a"),
    )
    await user.until_state("Pending", "outside", "default/a is not ready")
    for name in "ab":
        await user.delete("Component", name)
    await asyncio.sleep(30)
    await user.until_state("DeletionPending", "b", "cycle")
    await user.delete("Component", "outside")
    for name in "ab":
        await user.until_gone("Component", name, within=2)


@pytest.mark.parametrize("allowed", [True, False])
@pytest.mark.promise("CO-86")
async def test_a_dependency_in_another_namespace_counts_only_if_the_setting_allows_it(cluster, user, allowed) -> None:
    """Each Namespace has its own Blueprint `app`, so the Components need not wait for the same source version."""
    cluster.operator = cluster.start_hooks(cross_namespace_dependencies=allowed)
    metadata = {"name": "app", "namespace": "infra"}
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "infra"}})
    await user.apply(*(item | {"metadata": metadata} for item in component_depending_on("app")))
    await user.deploy(config_map("other"), dependencies=[metadata])
    await user.until_status(*(("Ready",) if allowed else ("Error", "cross-namespace-dependencies is false")))
    await user.delete("Component", "app", namespace="infra")
    await asyncio.sleep(10)
    assert bool(await user.get("Component", "app", namespace="infra")) is allowed


@pytest.mark.parametrize(
    ("names", "text"),
    [([""], "not a valid"), (["../x"], "not a valid"), ([f"c{n}" for n in range(101)], "at most 100")],
)
async def test_invalid_dependencies_are_an_error_and_do_not_block_the_deletion(user, names, text) -> None:
    await user.apply(*component_depending_on("app", *names))
    await user.until_status("Error", text)
    await user.remove()  # deletes the Component and its Blueprint, and waits until both are gone


async def test_the_edit_that_closes_a_cycle_finds_it_while_the_others_are_still_ready(cluster, user) -> None:
    await user.apply(*component_depending_on("a"), *component_depending_on("b", "a"))
    await user.until_state("Ready", "b")
    await user.apply(*component_depending_on("a", "b"))
    await user.until_state("Error", "a", "cycle")
    assert (await cluster.status("a"))["revision"] == 1, "it has not begun to apply the new spec"


async def test_a_sticky_component_finishes_although_its_dependency_has_the_next_version(user) -> None:
    """With `sticky`, a Component ignores newer source versions until its objects are ready or its timeout expires."""
    files = {"db/a.yaml": config_map("db"), "web/a.yaml": deployment("web")}
    await user.apply(component("db", sourceRef={"blueprint": {"name": "app"}}, path="db"))
    for more in ({}, {"web/b.yaml": config_map("next")}):
        await user.deploy_files(files | more, path="web", sticky=True, dependencies=[{"name": "db"}])
        await asyncio.sleep(5)
    await user.mark_deployment_ready("web")
    await user.until_live("ConfigMap", "next", within=2)
