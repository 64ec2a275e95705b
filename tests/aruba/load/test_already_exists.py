"""For an object that waits in AlreadyExists, the operator does not list the kind in Kubernetes on every pass."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.aruba.model.annotations import owner_tag
from tests.support import kinds
from tests.support.adoption import create_foreign_resource, with_resource_id
from tests.support.faults import forbid, is_watch, record_requests
from tests.support.manifests import project
from tests.support.system import API, KUBE, running_system
from tests.support.tenants import until_subject_has_reason

pytestmark = pytest.mark.kinds("Project")

TEAMS = ("team-a", "team-b", "team-c")


def lists_projects(scope: Any) -> bool:
    return scope["path"] == f"{API}/projects" and not is_watch(scope)


@pytest.mark.parametrize("by_id", [False, True])  # whether the objects ask for the resource by its ID, or by name
@pytest.mark.parametrize("owner_in_cluster", [False, True])
async def test_objects_in_already_exists_do_not_list_their_kind(by_id: bool, owner_in_cluster: bool) -> None:
    async with running_system() as system:
        resource_id = await (
            kinds.create_subject(system, "Project")
            if owner_in_cluster
            else create_foreign_resource(system, "Project", [owner_tag("x")])
        )
        for team in TEAMS:
            await system.apply(with_resource_id(project("shop", team), resource_id) if by_id else project("shop", team))
        before = [await until_subject_has_reason(system, "Project", "AlreadyExists", team) for team in TEAMS]
        scopes: list[Any] = []
        record_requests(system.net, KUBE, scopes.append)  # collects the ASGI scope of each request
        await asyncio.sleep(125)  # a waiting object gets a pass every 30 s
        assert sum(map(lists_projects, scopes)) == 0
        # Five passes of four reads: the webhook reads object, owner and Namespace, and Metacontroller the object.
        assert len(scopes) <= len(TEAMS) * 5 * 4
        assert [await system.get("Project", "shop", team) for team in TEAMS] == before


async def test_a_failed_list_of_objects_is_repeated_to_name_the_owner_of_the_resource() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "Project")
        injection = forbid(system, lists_projects)  # these requests get a 403
        await system.apply(project("shop", namespace="team-a"))
        await until_subject_has_reason(system, "Project", "AlreadyExists", namespace="team-a")
        injection.remove()
        await asyncio.sleep(35)  # until the next pass
        assert "belongs to Project default/shop" in (await system.status("Project", "shop", "team-a"))["message"]
