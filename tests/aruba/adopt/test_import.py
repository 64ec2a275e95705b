"""The manifests that `import` writes for an existing project become Active without a write."""

from __future__ import annotations

import pytest

from tests.support.foreign_project import make_foreign_project
from tests.support.importing import check_adoption, run_import
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, CLOUD_FOR_TESTS, SERVER_KINDS, running_system


@pytest.mark.kinds(*SERVER_KINDS, "Snapshot", "Backup")
async def test_an_imported_project_is_adopted_without_a_write() -> None:
    async with running_system() as system:
        foreign = await make_foreign_project(system.cloud)  # a project with resources, made without the operator
        result, items = await run_import(system, foreign.project)
        assert result.skipped == ()  # the resources for which `import` wrote no manifest
        assert {item["kind"] for item in items} == set(system.plurals)
        assert len(items) == len(await system.resources())
        await check_adoption(system, items)  # applies and deletes them; the cloud must not change


async def test_an_import_takes_over_resources_of_a_lost_cluster() -> None:
    """The resources have owner tags of a lost cluster, so `import` needs the option to take them over."""
    async with running_system() as lost:
        await lost.apply_until_active(*stack_of("server"))
    async with running_system(seed=7) as system:  # another seed gives the objects other UIDs
        system.net.hosts |= {CLOUD: lost.simulator.app, CLOUD_FOR_TESTS: lost.simulator.app}  # the same cloud account
        (project,) = await system.resources("Project")
        result, items = await run_import(system, project["id"])
        assert (len(result.skipped), items) == (len(await system.resources()), [])
        result, items = await run_import(system, project["id"], take_over=True)
        assert result.skipped == ()
        assert not any("k8s-" in tag for item in items for tag in item["spec"].get("tags", ()))  # no owner tag
        await check_adoption(system, items)
