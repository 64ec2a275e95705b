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
from tests.support.house import BEHIND, CLOUD, House, running_house
from tests.support.manifests import fixture_set

Object = dict[str, Any]
pytestmark = pytest.mark.skipif(
    not hasattr(observation.ResourceState, "ADOPTABLE"), reason="this engine adopts nothing"
)


async def imported(house: House, project: str, take_over: bool = False) -> tuple[Import, list[Object]]:
    """Returns the manifests that the `import` command writes."""
    settings = Settings.load({}, {}, house.environ).settings
    assert settings is not None
    catalog = discover()
    kind = catalog["Project"]
    async with AsyncClient(transport=house.net) as http, RetryingCloud(settings, http, house.clock, "", print) as cloud:
        reading = await cloud.item(kind.collection.path, project)
        seen = await survey(catalog, Found(kind, kind.collection.path, reading.live), cloud.listing, cloud.item)
    assert isinstance(seen, Survey)
    made = select(catalog, seen.found, Place("adopted", take_over=take_over))
    return made, [item for item in yaml.safe_load_all(stream(made, seen, project)) if item]


def by_id(rows: list[Object]) -> dict[str, Object]:
    return {row["id"]: row for row in rows}


async def check_adoption(house: House, items: list[Object]) -> None:
    """Applies the objects in reverse order, waits, and deletes them. The cloud must not change."""
    before = by_id(await house.resources())
    writes = len(await house.writes())
    await house.apply(*reversed(items))
    await house.until(lambda: all_settled(house))
    ids = {item["status"]["resourceID"] for item in await house.objects()}
    assert ids == set(before)
    await asyncio.sleep(400)  # longer than the interval between two reads
    assert await all_settled(house), await house.told()
    for item in await house.objects():
        await house.delete(item["kind"], item["metadata"]["name"], item["metadata"]["namespace"])
    await house.until(house.all_gone)
    assert by_id(await house.resources()) == before
    assert (await house.writes())[writes:] == []


async def test_an_imported_project_is_adopted_without_a_write() -> None:
    async with running_house() as house:
        foreign = await make_foreign_project(house.cloud)
        made, items = await imported(house, foreign.project)
        assert made.left == ()
        assert {item["kind"] for item in items} == {str(kind) for kind in discover()}
        assert len(items) == len(await house.resources())
        await check_adoption(house, items)


@pytest.mark.sweep
async def test_an_import_takes_over_resources_of_a_lost_cluster() -> None:
    """The resources have owner tags of a lost cluster, so `import` needs the option to take them over."""
    async with running_house() as lost:
        await lost.apply(*fixture_set("Test9"))
        await lost.until(lost.all_active)
    async with running_house() as house:
        house.net.hosts |= {CLOUD: lost.simulator.app, BEHIND: lost.simulator.app}
        (project,) = await house.resources("Project")
        made, items = await imported(house, project["id"])
        assert (len(made.left), items) == (len(await house.resources()), [])
        made, items = await imported(house, project["id"], take_over=True)
        assert made.left == ()
        assert not any("k8s-" in tag for item in items for tag in item["spec"].get("tags", ()))
        await check_adoption(house, items)
