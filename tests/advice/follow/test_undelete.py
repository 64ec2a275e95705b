"""Follows the advice of an `undelete` that a member of a team runs, who may not write the status of Components."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial

import pytest

from hooks.cli.commands.undelete.remedies import CONTINUE_DELETION, GRANT_STATUS
from hooks.cli.objects.object_client import CommandError
from hooks.common.advice import Message, Remedy, Tool
from hooks.common.http import AsyncClient
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem
from tests.advice.shell import run_line
from tests.support.component.commands import Commands
from tests.support.component.running import running_components
from tests.support.component.user import User, blueprint, component, config_map

MEMBER = "Doe, Jane"
ROLES = f"""
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{name: team}}
rules:
  - {{apiGroups: [core.cs.sap.com], resources: [components, blueprints], verbs: ["*"]}}
  - {{apiGroups: [""], resources: [configmaps, secrets], verbs: ["*"]}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{name: team}}
roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: Role, name: team}}
subjects: [{{apiGroup: rbac.authorization.k8s.io, kind: User, name: "{MEMBER}"}}]
"""


@asynccontextmanager
async def paused_by_member(remedy: Remedy, _tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_components() as cluster:
        owner = cluster.user()
        await owner.apply(ROLES, blueprint("app", config_map("a")), component("app"))
        await owner.apply(blueprint("user", config_map("b")), component("user", dependencies=[{"name": "app"}]))
        await owner.until_state("Ready", "user")
        await owner.delete("Component", "app")  # the deletion waits, because `user` depends on it
        await owner.until_state("DeletionPending", "app")
        client = AsyncClient(
            transport=cluster.net, base_url=owner.client.base_url, headers={"Impersonate-User": MEMBER}
        )
        member = Commands(User(client, cluster.clock))
        with pytest.raises(CommandError) as refusal:
            await member("component undelete app")
        await owner.delete_and_wait("Component", "user")

        async def message() -> Message:
            live = await owner.get("Component", "app")
            return refusal.value.message if live and "deletionTimestamp" in live["metadata"] else Message()

        async def run(line: str) -> None:
            await run_line(line, owner.client)
            if remedy is GRANT_STATUS:
                assert "Undeleted: Component default/app is Ready" in await member("component undelete app")

        async def data() -> set[str]:
            live = await owner.get("ConfigMap", "a")
            return {live["metadata"]["uid"]} if live else set()

        yield ScriptedProblem(message, run, data=data)


CASES = [Case(remedy, "member", partial(paused_by_member, remedy)) for remedy in (GRANT_STATUS, CONTINUE_DELETION)]


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_the_advice_ends_the_pause(case, tool):
    await follow(case, tool)
