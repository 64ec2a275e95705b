"""Components wait for their dependencies, and are deleted before them."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.component.controllers import dependencies
from tests.support.component.app import deployment
from tests.support.component.running import running_components, running_user
from tests.support.component.scenarios_watching import a_chain_and_a_cycle, depending
from tests.support.component.user import blueprint, component, config_map


@pytest.mark.quick
async def test_a_chain_and_a_cycle() -> None:
    async with running_user() as user:
        await a_chain_and_a_cycle(user, within=5)


@pytest.mark.component_scenario(79)
async def test_a_ready_dependency_wakes_its_depender() -> None:
    async with running_user() as user:
        await user.apply(*depending("web", "app"))
        await user.until_state("Pending/Retrying", "web", "default/app is not found")
        await user.deploy(deployment("db"))
        await user.until_state("Pending/Retrying", "web", "default/app is not ready", within=1)
        await asyncio.sleep(203)
        assert await user.get("ConfigMap", "web") is None
        await user.run_deployment("db")
        await user.until_state("Ready", "web", within=1)


@pytest.mark.component_scenario(80)
async def test_a_dependency_with_the_same_source_goes_first() -> None:
    def source(text: str) -> dict[str, Any]:
        return blueprint("all") | {"spec": {"files": {f"{name}/a.yaml": config_map(name, text=text) for name in "ab"}}}

    async with running_user() as user:
        first = component("a", sourceRef={"blueprint": {"name": "all", "namespace": "default"}}, path="a")
        second = component("b", sourceRef={"blueprint": {"name": "all"}}, path="b", dependencies=[{"name": "a"}])
        await user.apply(source("old"), first, second)
        await user.until_state("Ready", "b")
        await user.patch("Component", "a", {"spec": {"suspend": True}})
        await user.apply(source("new"))
        await user.until_state("Pending/Retrying", "b", "default/a is not synced")
        assert (await user.live("ConfigMap", "b"))["data"]["text"] == "old"
        await user.patch("Component", "a", {"spec": {"suspend": False}})
        await user.until_live("ConfigMap", "b", lambda live: live["data"]["text"] == "new", within=1)


@pytest.mark.quick
@pytest.mark.parametrize("way", ["deleted", "edited"])
@pytest.mark.component_scenario(81)
async def test_a_dependency_is_deleted_after_its_depender(way: str) -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.apply(*depending("db"), *depending("web", "db"))
        await user.until_state("Ready", "web")
        await user.delete("Component", "db")
        await user.until_state("DeletionPending/DeletionRetrying", "db", "default/web")
        await user.until_state("Pending", "web", "default/db is being deleted")
        await asyncio.sleep(100)
        cluster.requests.clear()
        await asyncio.sleep(100)
        assert sum(path.endswith("/components/db") for _, path in cluster.requests) <= 2, "it is rarely polled"
        assert await user.get("ConfigMap", "db")
        if way == "deleted":
            await user.delete("Component", "web")
            await user.until_gone("Component", "web")
        else:
            await user.patch("Component", "web", {"spec": {"dependencies": None}})
        await user.until_gone("ConfigMap", "db", within=1)


async def test_a_depender_that_comes_during_the_deletion_is_polled() -> None:
    async with running_user() as user:
        await user.apply(*depending("db"), *depending("web", "db"))
        await user.until_state("Ready", "web")
        await user.delete("Component", "db")
        await user.until_state("DeletionPending", "db")
        await user.apply(*depending("late", "db"))
        await user.delete("Component", "web")
        await asyncio.sleep(100)
        assert await user.get("ConfigMap", "db")
        await user.delete("Component", "late")
        await user.until_gone("ConfigMap", "db", within=12)


@pytest.mark.parametrize("singly", [30, 0])
async def test_a_cycle_among_ready_components_is_found_and_can_be_broken(singly: int, monkeypatch) -> None:
    monkeypatch.setattr(dependencies, "MAX_SINGLE_READS", singly)
    async with running_user() as user:
        await user.apply(*depending("a"), *depending("b", "a"), *depending("c", "b"))
        await user.until_state("Ready", "c")
        await user.apply(*depending("a", "c"))
        for name in "abc":
            await user.until_state("Error", name, "cycle", within=1)
        await asyncio.sleep(400)
        await user.apply(*depending("a"))
        await user.until_state("Ready", "c", within=1)


async def test_a_cycle_stays_while_another_component_needs_one_member() -> None:
    async with running_user() as user:
        await user.apply(*depending("a", "b"), *depending("b", "a", "b"), *depending("outside", "a"))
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
async def test_a_dependency_in_another_namespace(allowed: bool) -> None:
    """Both have a Blueprint with the name app. These are two sources, so they need not be synced."""
    async with running_components() as cluster:
        cluster.operator = cluster.start_hooks(cross_namespace_dependencies=allowed)
        user, place = cluster.user(), {"name": "app", "namespace": "infra"}
        await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "infra"}})
        await user.apply(*(item | {"metadata": place} for item in depending("app")))
        await user.deploy(config_map("other"), dependencies=[place])
        await user.until_status(*(("Ready",) if allowed else ("Error", "cross-namespace-dependencies is false")))
        await user.delete("Component", "app", "infra")
        await asyncio.sleep(10)
        assert bool(await user.get("Component", "app", "infra")) is allowed


@pytest.mark.parametrize(
    ("names", "text"),
    [([""], "not a valid"), (["../x"], "not a valid"), ([f"c{n}" for n in range(101)], "at most 100")],
)
async def test_dependencies_that_can_never_be_met(names: list[str], text: str) -> None:
    async with running_user() as user:
        await user.apply(*depending("app", *names))
        await user.until_status("Error", text)
        await user.remove()


async def test_the_edit_that_closes_a_cycle_finds_it_while_the_others_are_still_ready() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.apply(*depending("a"), *depending("b", "a"))
        await user.until_state("Ready", "b")
        await user.apply(*depending("a", "b"))
        await user.until_state("Error", "a", "cycle")
        assert (await cluster.status("a"))["revision"] == 1, "it has not begun to apply the new spec"


async def test_a_sticky_component_finishes_although_its_dependency_has_the_next_version() -> None:
    async with running_user() as user:
        files = {"db/a.yaml": config_map("db"), "web/a.yaml": deployment("web")}
        await user.apply(component("db", sourceRef={"blueprint": {"name": "app"}}, path="db"))
        for more in ({}, {"web/b.yaml": config_map("next")}):
            await user.deploy_files(files | more, path="web", sticky=True, dependencies=[{"name": "db"}])
            await asyncio.sleep(5)
        await user.run_deployment("web")
        await user.until_live("ConfigMap", "next", within=2)
