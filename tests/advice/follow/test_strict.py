"""Follows the advice with which Components keep working in a strict installation."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest
from hooks.cli.commands.install.stopped_cloud_access import find_components_without_cloud_role

from hooks.cli.commands.install.remedies import BIND_CLOUD_ROLE
from hooks.cli.connection.cluster import ApiClient
from hooks.common.advice import Message, Tool
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem
from tests.advice.shell import run_line
from tests.component.clusters.teams import two_teams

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


CASES = [
    Case(BIND_CLOUD_ROLE, "other Namespace", account_without_cloud_role),
]


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_following_the_advice_solves_the_problem(case, tool):
    await follow(case, tool)
