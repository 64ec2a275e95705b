"""What blocks a deletion at its start: protection, children that must stay, other servers (protocol §9.1)."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest
from starlette.responses import JSONResponse

from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.checks import condition
from tests.support.house import KUBE, House, running_house
from tests.support.kinds import absent, reason_is, shown
from tests.support.manifests import fixture_set

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]
BELOW = {
    "Project": ("VPC", "Subnet", "SecurityRule", "BlockStorage", "CloudServer"),
    "VPC": ("Subnet", "SecurityRule"),
    "SecurityGroup": ("SecurityRule",),
}
LIKE_NONE = [("Project", "SecurityRule"), ("SecurityGroup", "SecurityRule")]
"""The deepest and the shallowest pair. The others run only with `make sweep`."""
OWNED = [
    pytest.param(parent, child, marks=[] if (parent, child) in LIKE_NONE else [pytest.mark.sweep])
    for parent, children in BELOW.items()
    for child in children
]
"""Pairs of a deleted object and one of its direct or indirect children."""


async def set_of(house: House, *without: str) -> int:
    """Creates the set except for some kinds. Returns the number of calls so far."""
    items = [item for item in fixture_set("Test9") if item["kind"] not in without]
    await house.apply(*items)
    await house.until(house.all_active)
    return int((await house.calls())[-1]["n"])


async def held(house: House, parent: str, since: int, *words: str) -> None:
    """Deletes the parent and checks that it waits, names the reason, and that nothing else is deleted."""
    before = {item["metadata"]["uid"] for item in await house.objects()}
    await house.delete(parent, kinds.name(parent))
    await house.until(lambda: reason_is(house, parent, "DeletionBlocked"), within=10)
    await asyncio.sleep(700)
    item = await shown(house, parent)
    assert (item["status"]["phase"], condition(item, "Stalled")["status"]) == ("Deleting", "True")
    for word in words:
        assert word in item["status"]["message"]
    assert {item["metadata"]["uid"] for item in await house.objects()} == before
    assert [i for i in await house.objects() if i["metadata"].get("deletionTimestamp") and i["kind"] != parent] == []
    assert await house.writes(since) == []


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_protected_object_is_not_deleted(kind: str) -> None:
    async with running_house() as house:
        await kinds.active(house, kind)
        since = int((await house.calls())[-1]["n"])
        await house.patch(kind, kinds.name(kind), annotations_patch(deletion_protection="true"))
        await held(house, kind, since, "arubacloud.com/deletion-protection", "delete-policy: orphan")
        await house.patch(kind, kinds.name(kind), annotations_patch(deletion_protection=None))
        await house.until(lambda: absent(house, kind), within=60)


@pytest.mark.sweep
@pytest.mark.parametrize(("parent", "child"), OWNED)
async def test_a_protected_child_blocks_the_whole_deletion(parent: str, child: str) -> None:
    async with running_house() as house:
        since = await set_of(house, *(() if child == "CloudServer" else ("CloudServer",)))
        await house.patch(child, kinds.name(child), annotations_patch(deletion_protection="true"))
        await held(house, parent, since, f"{child} default/{kinds.name(child)} is protected")
        await house.patch(child, kinds.name(child), annotations_patch(deletion_protection=None))
        await house.until(lambda: absent(house, parent), within=200)


@pytest.mark.parametrize("where", ["namespace", "everywhere"])
async def test_protection_of_a_namespace_or_of_all_objects(where: str) -> None:
    async with running_house(environ={"ARUBA_DELETION_PROTECTION": "true"} if where == "everywhere" else {}) as house:
        await house.apply(*kinds.needs("VPC"))
        vpc = kinds.subject("VPC")
        vpc["metadata"]["namespace"] = "team-b"
        await house.apply(vpc)
        await house.until(house.all_active)
        since = int((await house.calls())[-1]["n"])
        merge = {"Content-Type": "application/merge-patch+json"}
        if where == "namespace":
            body = annotations_patch(deletion_protection="true")
            await house.kube.patch("/api/v1/namespaces/team-b", json=body, headers=merge)
        else:
            await house.patch("Project", "shop", annotations_patch(deletion_protection="false"))
        await held(house, "Project", since, f"VPC team-b/{kinds.name('VPC')} is protected")


@pytest.mark.sweep
@pytest.mark.parametrize(("parent", "child"), OWNED)
async def test_a_child_with_delete_policy_orphan_blocks_its_parent(parent: str, child: str) -> None:
    async with running_house() as house:
        since = await set_of(house, *(() if child == "CloudServer" else ("CloudServer",)))
        await house.patch(child, kinds.name(child), annotations_patch(delete_policy="orphan"))
        await held(house, parent, since, f"the resource of {child} default/{kinds.name(child)} must stay")
        await house.patch(child, kinds.name(child), annotations_patch(delete_policy="delete"))
        await house.until(lambda: absent(house, parent), within=200)


@pytest.mark.parametrize("parent", ["Project", "VPC", "SecurityGroup"])
async def test_children_inherit_delete_policy_orphan(parent: str) -> None:
    """All objects below are removed and all resources stay, even if a child has `delete-policy: delete`."""
    async with running_house() as house:
        since = await set_of(house, *(() if parent == "Project" else ("CloudServer",)))
        below = {"Project": 9, "VPC": 5, "SecurityGroup": 3}[parent]
        await house.patch("SecurityRule", kinds.name("SecurityRule"), annotations_patch(delete_policy="delete"))
        resources = {row["id"] for row in await house.resources()}
        objects = len(await house.objects())
        await house.patch(parent, kinds.name(parent), annotations_patch(delete_policy="orphan"))
        await house.delete(parent, kinds.name(parent))
        await house.until(lambda: absent(house, parent), within=120)
        assert await house.writes(since) == []
        assert {row["id"] for row in await house.resources()} == resources
        assert objects - len(await house.objects()) >= below - 1


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_orphan_releases_an_object_without_credentials(kind: str) -> None:
    """The deletion cannot get a token. The object waits and its message names the way out."""
    async with running_house() as house:
        resource = await kinds.active(house, kind)
        await house.faults({"match": {"path": "openid-connect/token"}, "then": {"status": 401, "body": {}}})
        await house.admin("POST", "tokens", {"revoke": "all"})
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(120)
        assert "delete-policy: orphan" in (await shown(house, kind))["status"]["message"]
        await house.patch(kind, kinds.name(kind), annotations_patch(delete_policy="orphan"))
        await house.until(lambda: absent(house, kind), within=10)
        assert resource in {row["id"] for row in await house.resources()}


@pytest.mark.sweep
@pytest.mark.parametrize("network", ["VPC", "Subnet", "SecurityGroup"])
async def test_a_running_server_blocks_the_deletion_of_its_network(network: str) -> None:
    """The server is named before any child is deleted. When it is gone, the network is deleted."""
    async with running_house() as house:
        since = await set_of(house)
        await house.delete(network, kinds.name(network))
        await house.until(lambda: reason_is(house, network, "InUse"), within=10)
        await asyncio.sleep(60)
        assert f"CloudServer default/{kinds.name('CloudServer')}" in (await shown(house, network))["status"]["message"]
        leaving = [i["kind"] for i in await house.objects() if i["metadata"].get("deletionTimestamp")]
        assert leaving == [network]
        assert await house.writes(since) == []
        await house.delete("CloudServer", kinds.name("CloudServer"))
        await house.until(lambda: absent(house, network), within=120)


@pytest.mark.parametrize("forbidden", ["namespaces", "customresourcedefinitions"])
async def test_a_missing_right_blocks_a_deletion_until_the_object_is_orphaned(forbidden: str) -> None:
    """An old role lacks the right to read the Namespace or CRD. The message names the right, and nothing is deleted."""
    async with running_house() as house:
        resource = await kinds.active(house, "VPC")
        since = int((await house.calls())[-1]["n"])
        refuse(house, forbidden)
        await house.delete("VPC", kinds.name("VPC"))
        await asyncio.sleep(120)
        message = (await shown(house, "VPC"))["status"]["message"]
        assert message.startswith("Kubernetes refused a request of the operator")
        assert await house.writes(since) == []
        await house.patch("VPC", kinds.name("VPC"), annotations_patch(delete_policy="orphan"))
        await house.until(lambda: absent(house, "VPC"), within=60)
        assert resource in {row["id"] for row in await house.resources()}


def refuse(house: House, plural: str) -> None:
    """Answers 403 to the webhooks' GETs for objects of this kind."""
    app = house.net.hosts[KUBE]

    async def guarded(scope: Any, receive: Any, send: Any) -> None:
        asked = scope["path"].rpartition("/")[0].endswith(f"/{plural}") if scope["type"] == "http" else False
        if asked and scope["method"] == "GET":
            body = {"kind": "Status", "status": "Failure", "code": 403, "reason": "Forbidden", "message": "no"}
            await JSONResponse(body, 403)(scope, receive, send)
        else:
            await app(scope, receive, send)

    house.net.hosts[KUBE] = guarded
