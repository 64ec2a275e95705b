"""Tests what blocks a deletion at its start: protection, children to keep, missing permissions."""

from __future__ import annotations

import asyncio

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import kinds
from tests.support.checks import condition, whole_message
from tests.support.console import last_call_number
from tests.support.faults import forbid, has_label_selector, matching
from tests.support.kinds import delete_subject, has_ready_reason, is_subject_gone, live_subject, subject_message
from tests.support.manifests import project, vpc
from tests.support.shop import resource_ids
from tests.support.stacks import stack_of
from tests.support.system import System, running_system

pytestmark = pytest.mark.every_kind

DESCENDANTS = {
    "Project": ("VPC", "Subnet", "SecurityRule", "BlockStorage", "CloudServer"),
    "VPC": ("Subnet", "SecurityRule"),
    "SecurityGroup": ("SecurityRule",),
}
PARENT_DESCENDANT_PAIRS = [(parent, child) for parent, children in DESCENDANTS.items() for child in children]


async def create_stack_without(system: System, *without: str) -> int:
    """Creates a server and its network, except for these kinds. Returns the number of the last call to the cloud."""
    items = [item for item in stack_of("server") if item["kind"] not in without]
    await system.apply_until_active(*items)
    return await last_call_number(system)


async def assert_deletion_is_blocked(system: System, parent: str, since: int, *texts: str, seconds: float = 60) -> None:
    """Deletes the parent and checks that it waits, names the reason, and that nothing else is deleted."""
    before = {item["metadata"]["uid"] for item in await system.objects()}
    await system.delete(parent, kinds.name(parent))
    await system.until(lambda: has_ready_reason(system, parent, "DeletionBlocked"), within=10)
    await asyncio.sleep(seconds)
    item = await live_subject(system, parent)
    assert (item["status"]["phase"], condition(item, "Stalled")["status"]) == ("Deleting", "True")
    for text in texts:
        assert text in whole_message(item["status"])
    assert {item["metadata"]["uid"] for item in await system.objects()} == before
    assert [i for i in await system.objects() if i["metadata"].get("deletionTimestamp") and i["kind"] != parent] == []
    assert await system.writes(since) == []


@pytest.mark.core
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_protected_object_is_not_deleted(kind: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        await system.annotate(kind, kinds.name(kind), deletion_protection="true")
        texts = ("arubacloud.com/deletion-protection", "delete-policy=orphan")
        await assert_deletion_is_blocked(system, kind, since, *texts, seconds=700)  # longer than the phase timeout
        await system.annotate(kind, kinds.name(kind), deletion_protection=None)
        await system.until(lambda: is_subject_gone(system, kind), within=60)


BLOCKERS = {
    "deletion_protection": ("true", None, "{} is protected"),
    "delete_policy": ("orphan", "delete", "the resource of {} must be kept"),
}
"""For each annotation: the value that blocks a deletion, the value that allows it, and the message."""


@pytest.mark.sample(5)
@pytest.mark.parametrize("annotation", BLOCKERS)
@pytest.mark.parametrize(("parent", "child"), PARENT_DESCENDANT_PAIRS)
async def test_a_child_that_must_be_kept_blocks_the_whole_deletion(parent: str, child: str, annotation: str) -> None:
    blocking, allowing, message = BLOCKERS[annotation]
    async with running_system() as system:
        since = await create_stack_without(system, *(() if child == "CloudServer" else ("CloudServer",)))
        await system.annotate(child, kinds.name(child), **{annotation: blocking})
        await assert_deletion_is_blocked(system, parent, since, message.format(f"{child} default/{kinds.name(child)}"))
        await system.annotate(child, kinds.name(child), **{annotation: allowing})
        await system.until(lambda: is_subject_gone(system, parent), within=200)


@pytest.mark.quick
@pytest.mark.parametrize("where", ["namespace", "operator"])
async def test_the_protection_of_a_namespace_or_of_all_objects_blocks_a_deletion(where: str) -> None:
    async with running_system(environ={"ARUBA_DELETION_PROTECTION": "true"} if where == "operator" else {}) as system:
        await system.apply(*kinds.prerequisites("VPC"))
        vpc = kinds.subject("VPC")
        vpc["metadata"]["namespace"] = "team-b"
        await system.apply_until_active(vpc)
        since = await last_call_number(system)
        if where == "namespace":
            await system.annotate("Namespace", "team-b", deletion_protection="true")
        else:
            await system.annotate("Project", "shop", deletion_protection="false")
        await assert_deletion_is_blocked(system, "Project", since, f"VPC team-b/{kinds.name('VPC')} is protected")


@pytest.mark.parametrize("parent", ["Project", "VPC", "SecurityGroup"])
async def test_children_inherit_delete_policy_orphan(parent: str) -> None:
    """All descendants are removed and all resources are kept, even if a child has `delete-policy: delete`."""
    async with running_system() as system:
        since = await create_stack_without(system, *(() if parent == "Project" else ("CloudServer",)))
        removed = {"Project": 10, "VPC": 5, "SecurityGroup": 3}[parent]  # the parent and its descendants
        await system.annotate("SecurityRule", kinds.name("SecurityRule"), delete_policy="delete")
        resources = await resource_ids(system)
        objects = len(await system.objects())
        await system.annotate(parent, kinds.name(parent), delete_policy="orphan")
        await delete_subject(system, parent, within=120)
        assert await system.writes(since) == []
        assert await resource_ids(system) == resources
        assert objects - len(await system.objects()) == removed


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_orphan_releases_an_object_without_credentials(kind: str) -> None:
    """The deletion cannot get a token. The object waits, and its message advises the policy `orphan`."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.inject_faults({"match": {"path": "openid-connect/token"}, "then": {"status": 401, "body": {}}})
        await system.admin("POST", "tokens", {"revoke": "all"})
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(120)
        assert "delete-policy=orphan" in await subject_message(system, kind)
        await system.annotate(kind, kinds.name(kind), delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, kind), within=10)
        assert resource in await resource_ids(system)


@pytest.mark.parametrize("forbidden", ["namespaces", "customresourcedefinitions"])
async def test_a_missing_permission_blocks_a_deletion_until_the_object_is_orphaned(forbidden: str) -> None:
    """The operator lacks the permission to read the Namespace or CRD. The message says so, and nothing is deleted."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, "VPC")
        since = await last_call_number(system)
        forbid(system, matching("GET", f"/{forbidden}/[^/]+$"))
        await system.delete("VPC", kinds.name("VPC"))
        await asyncio.sleep(120)
        assert (await subject_message(system, "VPC")).startswith("Kubernetes refused a request of the operator")
        assert await system.writes(since) == []
        await system.annotate("VPC", kinds.name("VPC"), delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, "VPC"), within=60)
        assert resource in await resource_ids(system)


@pytest.mark.quick
async def test_a_deletion_waits_while_the_operator_may_not_list_objects_by_label() -> None:
    async with running_system(timings=REALISTIC) as system:
        await system.apply(project(), vpc())
        await asyncio.sleep(5.2)  # the resource is ready in the cloud, but the object does not show it yet
        assert (await system.status("VPC", "net-a"))["phase"] == "Provisioning"
        injection = forbid(system, has_label_selector)
        await system.delete("VPC", "net-a")
        await asyncio.sleep(90)
        item = await system.get("VPC", "net-a")
        assert item is not None
        assert condition(item, "Deleting")["reason"] == "ShallSynchronize"  # the DELETE was not sent yet
        assert condition(item, "Ready")["reason"] == "KubernetesRefused"
        assert condition(item, "Stalled")["status"] == "True"
        assert "may not" in item["status"]["message"]
        assert not await system.calls(method="DELETE")

        injection.remove()
        await system.until_gone("VPC", "net-a", within=60)
        assert len(await system.calls(method="DELETE")) == 1
