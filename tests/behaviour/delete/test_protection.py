"""What blocks a deletion at its start: protection, children that must stay, other servers (protocol §9.1)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest
from starlette.responses import JSONResponse

from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.checks import condition
from tests.support.kinds import has_ready_reason, is_subject_gone, live_subject
from tests.support.stacks import stack_of
from tests.support.system import KUBE, System, running_system
from tests.support.types import MERGE_PATCH_HEADERS

pytestmark = pytest.mark.every_kind

BELOW = {
    "Project": ("VPC", "Subnet", "SecurityRule", "BlockStorage", "CloudServer"),
    "VPC": ("Subnet", "SecurityRule"),
    "SecurityGroup": ("SecurityRule",),
}
OWNED = [(parent, child) for parent, children in BELOW.items() for child in children]
"""Pairs of a deleted object and one of its direct or indirect children."""


async def set_of(system: System, *without: str) -> int:
    """Creates the set except for some kinds. Returns the number of calls so far."""
    items = [item for item in stack_of("server") if item["kind"] not in without]
    await system.apply(*items)
    await system.until(system.all_active)
    return int((await system.calls())[-1]["n"])


async def held(system: System, parent: str, since: int, *words: str) -> None:
    """Deletes the parent and checks that it waits, names the reason, and that nothing else is deleted."""
    before = {item["metadata"]["uid"] for item in await system.objects()}
    await system.delete(parent, kinds.name(parent))
    await system.until(lambda: has_ready_reason(system, parent, "DeletionBlocked"), within=10)
    await asyncio.sleep(700)
    item = await live_subject(system, parent)
    assert (item["status"]["phase"], condition(item, "Stalled")["status"]) == ("Deleting", "True")
    for word in words:
        assert word in item["status"]["message"]
    assert {item["metadata"]["uid"] for item in await system.objects()} == before
    assert [i for i in await system.objects() if i["metadata"].get("deletionTimestamp") and i["kind"] != parent] == []
    assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_protected_object_is_not_deleted(kind: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        since = int((await system.calls())[-1]["n"])
        await system.patch(kind, kinds.name(kind), annotations_patch(deletion_protection="true"))
        await held(system, kind, since, "arubacloud.com/deletion-protection", "delete-policy=orphan")
        await system.patch(kind, kinds.name(kind), annotations_patch(deletion_protection=None))
        await system.until(lambda: is_subject_gone(system, kind), within=60)


@pytest.mark.parametrize(("parent", "child"), OWNED)
async def test_a_protected_child_blocks_the_whole_deletion(parent: str, child: str) -> None:
    async with running_system() as system:
        since = await set_of(system, *(() if child == "CloudServer" else ("CloudServer",)))
        await system.patch(child, kinds.name(child), annotations_patch(deletion_protection="true"))
        await held(system, parent, since, f"{child} default/{kinds.name(child)} is protected")
        await system.patch(child, kinds.name(child), annotations_patch(deletion_protection=None))
        await system.until(lambda: is_subject_gone(system, parent), within=200)


@pytest.mark.quick
@pytest.mark.parametrize("where", ["namespace", "everywhere"])
async def test_protection_of_a_namespace_or_of_all_objects(where: str) -> None:
    async with running_system(environ={"ARUBA_DELETION_PROTECTION": "true"} if where == "everywhere" else {}) as system:
        await system.apply(*kinds.prerequisites("VPC"))
        vpc = kinds.subject("VPC")
        vpc["metadata"]["namespace"] = "team-b"
        await system.apply(vpc)
        await system.until(system.all_active)
        since = int((await system.calls())[-1]["n"])
        merge = MERGE_PATCH_HEADERS
        if where == "namespace":
            body = annotations_patch(deletion_protection="true")
            await system.kube.patch("/api/v1/namespaces/team-b", json=body, headers=merge)
        else:
            await system.patch("Project", "shop", annotations_patch(deletion_protection="false"))
        await held(system, "Project", since, f"VPC team-b/{kinds.name('VPC')} is protected")


@pytest.mark.parametrize(("parent", "child"), OWNED)
async def test_a_child_with_delete_policy_orphan_blocks_its_parent(parent: str, child: str) -> None:
    async with running_system() as system:
        since = await set_of(system, *(() if child == "CloudServer" else ("CloudServer",)))
        await system.patch(child, kinds.name(child), annotations_patch(delete_policy="orphan"))
        await held(system, parent, since, f"the resource of {child} default/{kinds.name(child)} must be kept")
        await system.patch(child, kinds.name(child), annotations_patch(delete_policy="delete"))
        await system.until(lambda: is_subject_gone(system, parent), within=200)


@pytest.mark.quick
@pytest.mark.parametrize("parent", ["Project", "VPC", "SecurityGroup"])
async def test_children_inherit_delete_policy_orphan(parent: str) -> None:
    """All objects below are removed and all resources stay, even if a child has `delete-policy: delete`."""
    async with running_system() as system:
        since = await set_of(system, *(() if parent == "Project" else ("CloudServer",)))
        below = {"Project": 9, "VPC": 5, "SecurityGroup": 3}[parent]
        await system.patch("SecurityRule", kinds.name("SecurityRule"), annotations_patch(delete_policy="delete"))
        resources = {row["id"] for row in await system.resources()}
        objects = len(await system.objects())
        await system.patch(parent, kinds.name(parent), annotations_patch(delete_policy="orphan"))
        await system.delete(parent, kinds.name(parent))
        await system.until(lambda: is_subject_gone(system, parent), within=120)
        assert await system.writes(since) == []
        assert {row["id"] for row in await system.resources()} == resources
        assert objects - len(await system.objects()) >= below - 1


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_orphan_releases_an_object_without_credentials(kind: str) -> None:
    """The deletion cannot get a token. The object waits and its message names the way out."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.inject_faults({"match": {"path": "openid-connect/token"}, "then": {"status": 401, "body": {}}})
        await system.admin("POST", "tokens", {"revoke": "all"})
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(120)
        assert "delete-policy=orphan" in (await live_subject(system, kind))["status"]["message"]
        await system.patch(kind, kinds.name(kind), annotations_patch(delete_policy="orphan"))
        await system.until(lambda: is_subject_gone(system, kind), within=10)
        assert resource in {row["id"] for row in await system.resources()}


@pytest.mark.parametrize("network", ["VPC", "Subnet", "SecurityGroup"])
async def test_a_running_server_blocks_the_deletion_of_its_network(network: str) -> None:
    """The server is named before any child is deleted. When it is gone, the network is deleted."""
    async with running_system() as system:
        since = await set_of(system)
        await system.delete(network, kinds.name(network))
        await system.until(lambda: has_ready_reason(system, network, "InUse"), within=10)
        await asyncio.sleep(60)
        assert (
            f"CloudServer default/{kinds.name('CloudServer')}"
            in (await live_subject(system, network))["status"]["message"]
        )
        leaving = [i["kind"] for i in await system.objects() if i["metadata"].get("deletionTimestamp")]
        assert leaving == [network]
        assert await system.writes(since) == []
        await system.delete("CloudServer", kinds.name("CloudServer"))
        await system.until(lambda: is_subject_gone(system, network), within=120)


@pytest.mark.parametrize("forbidden", ["namespaces", "customresourcedefinitions"])
async def test_a_missing_right_blocks_a_deletion_until_the_object_is_orphaned(forbidden: str) -> None:
    """An old role lacks the right to read the Namespace or CRD. The message names the right, and nothing is deleted."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, "VPC")
        since = int((await system.calls())[-1]["n"])
        refuse(system, forbidden)
        await system.delete("VPC", kinds.name("VPC"))
        await asyncio.sleep(120)
        message = (await live_subject(system, "VPC"))["status"]["message"]
        assert message.startswith("Kubernetes refused a request of the operator")
        assert await system.writes(since) == []
        await system.patch("VPC", kinds.name("VPC"), annotations_patch(delete_policy="orphan"))
        await system.until(lambda: is_subject_gone(system, "VPC"), within=60)
        assert resource in {row["id"] for row in await system.resources()}


def refuse(system: System, plural: str) -> None:
    """Answers 403 to the webhooks' GETs for objects of this kind."""
    app = system.net.hosts[KUBE]

    async def guarded(scope: Any, receive: Any, send: Any) -> None:
        asked = scope["path"].rpartition("/")[0].endswith(f"/{plural}") if scope["type"] == "http" else False
        if asked and scope["method"] == "GET":
            body = {"kind": "Status", "status": "Failure", "code": 403, "reason": "Forbidden", "message": "no"}
            await JSONResponse(body, 403)(scope, receive, send)
        else:
            await app(scope, receive, send)

    system.net.hosts[KUBE] = guarded
