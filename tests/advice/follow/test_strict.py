"""Follows the advice with which Components keep working in a strict installation."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from hooks.cli.commands.install.remedies import BIND_CLOUD_ROLE
from hooks.cli.commands.install.stopped_cloud_access import find_components_without_cloud_role
from hooks.cli.connection.cluster import ApiClient
from hooks.common.advice import Advice, Message, Tool
from hooks.common.advice.details import read_message
from hooks.component.model.names import SOURCE_USERS
from hooks.component.model.remedies import SHARE_SOURCE
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem
from tests.advice.shell import run_line
from tests.component.clusters.teams import NO_CROSS_NAMESPACE, two_teams
from tests.support.artifacts import ArtifactServer, FakeSourceController
from tests.support.component.running import controllers_with_flux
from tests.support.component.scenarios_sources import config_map_archive
from tests.support.component.user import component

WITH_PROJECT = {"status": {"inventory": [{"group": "arubacloud.com", "kind": "Project", "namespace": "team-a"}]}}


class ClusterWithCloudObjects(ApiClient):
    """Has a Component that has applied a Project in team-a. No Aruba operator is needed for that."""

    async def list_items(self, path, *arguments, **options):
        if path.endswith("/components"):
            return [{"metadata": {"name": "app", "namespace": "default"}} | WITH_PROJECT]
        return await super().list_items(path, *arguments, **options)


@asynccontextmanager
async def account_without_cloud_role(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with two_teams() as cluster:
        client = cluster.user().client

        async def message() -> Message:
            found = await find_components_without_cloud_role(ClusterWithCloudObjects(client, cluster.clock), "ci", ())
            return Message.join(Message(item.cause, (item.step,)) for item in found)

        yield ScriptedProblem(message, lambda line: run_line(line, client))


@asynccontextmanager
async def unshared_source(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with two_teams(controllers=controllers_with_flux, shared_sources=True, **NO_CROSS_NAMESPACE) as cluster:
        user = cluster.user()
        flux = await FakeSourceController(user, ArtifactServer(cluster.net)).install()
        await flux.publish("app", config_map_archive("app"), namespace="team-a")
        await user.apply(component("app", sourceRef={"fluxGitRepository": {"name": "app", "namespace": "team-a"}}))

        async def message() -> Message:
            status = (await user.live("Component", "app")).get("status", {})
            text = next((condition["message"] for condition in status.get("conditions", ())), "")
            return Message() if status.get("state") == "Ready" else read_message(status, text)

        async def share(advice: Advice) -> None:
            assert f"add default to its annotation {SOURCE_USERS}" in advice.action
            patch = {"metadata": {"annotations": {SOURCE_USERS: "default"}}}
            await user.patch("GitRepository", "app", patch, namespace="team-a")

        yield ScriptedProblem(message, take_manual_steps=share)


CASES = [
    Case(BIND_CLOUD_ROLE, "other Namespace", account_without_cloud_role),
    Case(SHARE_SOURCE, "GitRepository", unshared_source),
]


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_following_the_advice_solves_the_problem(case, tool):
    await follow(case, tool)
