"""Runs `import` against the simulated cloud, and applies its result."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

import yaml

from hooks.aruba.importing import FoundResource, ImportResult, ImportTarget, build_import, read_project
from hooks.aruba.importing.discovery import ProjectContents
from hooks.aruba.importing.scope import find_matching
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.settings import Settings
from hooks.cli.commands.import_.output import format_stream
from hooks.cli.connection.cloud import RetryingCloud
from hooks.common.http import AsyncClient
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.system import System
from tests.support.types import Object


async def run_import(
    system: System, project: str, take_over: bool = False, only: Sequence[str] = (), namespace: str = "adopted"
) -> tuple[ImportResult, list[Object]]:
    """Returns the manifests that the `import` command writes. With `only`, it knows the objects of the cluster."""
    settings = Settings.load({}, {}, system.environ).settings
    assert settings is not None
    catalog = system.catalog
    kind = catalog["Project"]
    async with (
        AsyncClient(transport=system.net) as http,
        RetryingCloud(settings, http, system.clock, "", print) as cloud,
    ):
        reading = await cloud.get_resource(kind.collection.path, project)
        project_contents = await read_project(
            catalog, FoundResource(kind, kind.collection.path, reading.live), cloud.list_resources, cloud.get_resource
        )
    assert isinstance(project_contents, ProjectContents)
    chosen = [found for query in only for found in find_matching(project_contents.found, query)]
    objects = await system.objects() if only else []
    result = build_import(
        catalog, project_contents.found, ImportTarget(namespace, take_over=take_over), objects, chosen
    )
    return result, [item for item in yaml.safe_load_all(format_stream(result, project_contents, project)) if item]


def by_id(rows: list[Object]) -> dict[str, Object]:
    return {row["id"]: row for row in rows}


async def check_adoption(system: System, items: list[Object]) -> None:
    """Applies the objects in reverse order, waits, and deletes them. The cloud must not change."""
    before = by_id(await system.resources())
    writes = len(await system.writes())
    await system.apply(*reversed(items))
    await system.until(lambda: all_active_and_ready(system))
    ids = {item["status"]["resourceID"] for item in await system.objects()}
    # The cloud creates some resources with others, such as the mirror of a peering. They get no object.
    originals = (entry for entry in system.simulator.world.store if not entry.hidden.get("mirror"))
    implicit_ids = {own.id for original in originals for own in original.hidden.get("own", ())}
    rows = {key: row for key, row in before.items() if key not in implicit_ids}
    named = {key: row["name"] for key, row in rows.items() if system.catalog[row["kind"]].collection.by_name}
    assert set(map(strip_id_suffix, ids)) == {named.get(key, key) for key in rows}
    await asyncio.sleep(400)  # longer than ARUBA_LISTING_AGE (5 minutes), so the operator reads the cloud again
    assert await all_active_and_ready(system), await system.describe()
    for item in await system.objects():
        await system.delete(item["kind"], item["metadata"]["name"], item["metadata"]["namespace"])
    await system.until(system.all_gone)
    assert by_id(await system.resources()) == before
    assert (await system.writes())[writes:] == []
