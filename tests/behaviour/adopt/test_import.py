"""Imports an existing project and applies the result: all objects become Active without a write."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest
import yaml

from hooks.aruba.engine.observe import observation
from hooks.aruba.importing import Found, Import, Place, select, survey
from hooks.aruba.importing.survey import Survey
from hooks.aruba.kinds import discover
from hooks.aruba.settings import Settings
from hooks.cli.import_.text import stream
from hooks.cli.shared.cloud import RetryingCloud
from hooks.http import AsyncClient
from tests.support.apply_and_delete import all_settled
from tests.support.foreign_project import make_foreign_project
from tests.support.manifests import fixture_set
from tests.support.system import BEHIND, CLOUD, System, running_system

Object = dict[str, Any]
pytestmark = pytest.mark.skipif(
    not hasattr(observation.ResourceState, "ADOPTABLE"), reason="this engine adopts nothing"
)


async def imported(system: System, project: str, take_over: bool = False) -> tuple[Import, list[Object]]:
    """Returns the manifests that the `import` command writes."""
    settings = Settings.load({}, {}, system.environ).settings
    assert settings is not None
    catalog = discover()
    kind = catalog["Project"]
    async with (
        AsyncClient(transport=system.net) as http,
        RetryingCloud(settings, http, system.clock, "", print) as cloud,
    ):
        reading = await cloud.item(kind.collection.path, project)
        seen = await survey(catalog, Found(kind, kind.collection.path, reading.live), cloud.listing, cloud.item)
    assert isinstance(seen, Survey)
    made = select(catalog, seen.found, Place("adopted", take_over=take_over))
    return made, [item for item in yaml.safe_load_all(stream(made, seen, project)) if item]


def by_id(rows: list[Object]) -> dict[str, Object]:
    return {row["id"]: row for row in rows}


async def check_adoption(system: System, items: list[Object]) -> None:
    """Applies the objects in reverse order, waits, and deletes them. The cloud must not change."""
    before = by_id(await system.resources())
    writes = len(await system.writes())
    await system.apply(*reversed(items))
    await system.until(lambda: all_settled(system))
    ids = {item["status"]["resourceID"] for item in await system.objects()}
    assert ids == set(before)
    await asyncio.sleep(400)  # longer than the interval between two reads
    assert await all_settled(system), await system.told()
    for item in await system.objects():
        await system.delete(item["kind"], item["metadata"]["name"], item["metadata"]["namespace"])
    await system.until(system.all_gone)
    assert by_id(await system.resources()) == before
    assert (await system.writes())[writes:] == []


async def test_an_imported_project_is_adopted_without_a_write() -> None:
    async with running_system() as system:
        foreign = await make_foreign_project(system.cloud)
        made, items = await imported(system, foreign.project)
        assert made.left == ()
        assert {item["kind"] for item in items} == {str(kind) for kind in discover()}
        assert len(items) == len(await system.resources())
        await check_adoption(system, items)


@pytest.mark.sweep
async def test_an_import_takes_over_resources_of_a_lost_cluster() -> None:
    """The resources have owner tags of a lost cluster, so `import` needs the option to take them over."""
    async with running_system() as lost:
        await lost.apply(*fixture_set("Test9"))
        await lost.until(lost.all_active)
    async with running_system() as system:
        system.net.hosts |= {CLOUD: lost.simulator.app, BEHIND: lost.simulator.app}
        (project,) = await system.resources("Project")
        made, items = await imported(system, project["id"])
        assert (len(made.left), items) == (len(await system.resources()), [])
        made, items = await imported(system, project["id"], take_over=True)
        assert made.left == ()
        assert not any("k8s-" in tag for item in items for tag in item["spec"].get("tags", ()))
        await check_adoption(system, items)
