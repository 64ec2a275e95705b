"""Tests the setting `kind-groups`, which enables optional kinds, and commands in a cluster that lacks a group."""

from __future__ import annotations

import pytest

from hooks.aruba.importing import FoundResource, ImportTarget, ProjectContents, build_import, read_project
from hooks.aruba.kinds import discover
from hooks.aruba.operator import start
from hooks.aruba.settings import Settings
from hooks.cli.commands.import_.output import format_stream
from hooks.cli.connection.cloud import RetryingCloud
from hooks.cli.connection.cluster import CommandClient
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger
from hooks.common.telemetry.metrics import Metrics
from hooks.fakes.lean_client import LeanClient
from tests.support import kinds
from tests.support.cloud_plans import plan_report
from tests.support.faults import FaultyKubernetes, forbid
from tests.support.kinds import delete_subject
from tests.support.system import HOOKS, KUBE, System, running_system

OPTIONAL_PLURALS = [kind.names.plural for kind in discover() if kind.group]  # a kind group, not an API group


async def restart_webhooks(system: System, groups: str = "") -> set[str]:
    """Starts the webhooks as `serve` does. Returns the plurals of the optional kinds that they serve."""
    system.operator.limiter.cancel_all()  # ends the running passes
    system.operator = await start(
        Settings.load({"kind-groups": groups}, {}, system.environ).settings,
        kube=LeanClient(transport=system.net, base_url=f"http://{KUBE}"),
        http=AsyncClient(transport=system.net),
        clock=system.clock,
        rng=seeded_random(0),
        telemetry=Telemetry(create_logger(system.log, "info", system.clock.now), Metrics("aruba")),
    )
    system.net.hosts[HOOKS] = system.operator.app
    responses = {
        plural: await system.cloud.post(f"http://{HOOKS}/v2/{plural}/sync", json={}) for plural in OPTIONAL_PLURALS
    }
    return {plural for plural, response in responses.items() if response.status_code != 404}


@pytest.mark.kinds(*kinds.CORE_KINDS)
async def test_without_groups_the_operator_requests_none_of_their_kinds_and_no_secret() -> None:
    async with running_system() as system:
        kube = FaultyKubernetes(system)  # without a fault, it only records the requests
        assert await restart_webhooks(system) == set()
        await kinds.create_subject(system, "CloudServer")
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        paths = {item.path for item in kube.requests} | {call["path"] for call in await system.calls()}
        assert any("elasticips" in path for path in paths)  # the recording works
        words = (*OPTIONAL_PLURALS, "secrets", "Aruba.Database", "Aruba.Container")
        assert [path for path in paths if any(word in path for word in words)] == []


@pytest.mark.kinds("KaaS")
async def test_a_group_stays_enabled_while_it_has_objects() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "KaaS")
        assert await restart_webhooks(system) == {"containerregistries", "kaases"}
        assert "containers remains enabled" in system.operator.health.notes()[0]
        await delete_subject(system, "KaaS")
        assert await restart_webhooks(system) == set()
        assert await restart_webhooks(system, groups="containers") == {"containerregistries", "kaases"}


@pytest.mark.kinds("Subnet")
async def test_a_plan_names_the_missing_group_and_lists_none_of_its_kinds() -> None:
    async with running_system() as system:
        forbid(system, lambda scope: scope["path"].rpartition("/")[2] in OPTIONAL_PLURALS)
        assert (await CommandClient(system.kube, system.clock).served_kinds(discover())).groups == ()  # none has CRDs
        result = await plan_report(
            system, *kinds.prerequisites("KaaS"), kinds.subject("KaaS", connectionSecret={"name": "out"})
        )
        assert "no kind KaaS: it needs the group containers" in " ".join(" ".join(map(str, result.lines)).split())
        assert (await system.kube.get("/api/v1/secrets")).json()["items"] == []


@pytest.mark.kinds("KaaS")
@pytest.mark.parametrize("status", [401, 403, 500])
async def test_an_import_continues_if_the_clouds_database_api_fails(status: int) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "KaaS")
        await system.inject_faults({"match": {"path": ".*Aruba.Database.*"}, "then": {"status": status}})
        catalog, settings = discover(), Settings.load({}, {}, system.environ).settings
        kind, (project,) = catalog["Project"], await system.resources("Project")
        async with RetryingCloud(settings, AsyncClient(transport=system.net), system.clock, "", print) as cloud:
            root = FoundResource(
                kind, kind.collection.path, (await cloud.get_resource(kind.collection.path, project["id"])).live
            )
            contents = await read_project(catalog, root, cloud.list_resources, cloud.get_resource)
        assert isinstance(contents, ProjectContents), contents
        # That API has two collections. A 500 gives a warning for each; a 401 or 403 means the account cannot use it.
        assert (len(contents.warnings), len(contents.refused)) == ((2, 0) if status == 500 else (0, 2))
        text = format_stream(
            build_import(catalog, contents.found, ImportTarget("shop", take_over=True)), contents, project["id"]
        )
        assert "dbaases at" in text
        assert "it needs the group containers" in text
