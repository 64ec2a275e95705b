"""Follows the advice with which Components keep working after an upgrade, and in a strict installation."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from hooks.cli.commands.install.remedies import BIND_CLOUD_ROLE
from hooks.cli.commands.install.stopped_cloud_access import find_components_without_cloud_role, read_planned_rbac
from hooks.cli.connection.cluster import CommandClient
from hooks.common.advice import Message, Tool
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem
from tests.advice.shell import run_line
from tests.component.clusters.teams import two_teams
from tests.unit.cli.restriction_plans import role

WITH_PROJECT = {
    "metadata": {"name": "app", "namespace": "default"},
    "status": {"inventory": [{"group": "arubacloud.com", "kind": "Project", "namespace": "team-a"}]},
}
CLOUD_ROLE = role("aruba-cloud-operator-edit", "arubacloud.com", "projects")


@asynccontextmanager
async def account_without_cloud_role(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with two_teams() as cluster:
        client = cluster.user().client

        async def message() -> Message:
            rbac = await read_planned_rbac(CommandClient(client, cluster.clock), [CLOUD_ROLE])
            found = find_components_without_cloud_role([WITH_PROJECT], rbac, "ci")
            return Message.join(Message(item.cause, (item.step,)) for item in found)

        yield ScriptedProblem(message, lambda line: run_line(line, client))


CASES = [
    Case(BIND_CLOUD_ROLE, "other Namespace", account_without_cloud_role),
]


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_following_the_advice_solves_the_problem(case, tool):
    await follow(case, tool)
