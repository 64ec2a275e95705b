"""Tests that a deletion that waits for the annotation allow-delete keeps waiting after another status or an upgrade."""

import asyncio

import pytest

from hooks.aruba.engine.read.status import read_status
from hooks.common.webhook_api.requests import Parent
from tests.support.databases import until_reason_message
from tests.support.faults import forbid, matching
from tests.support.shop import PROTECTED, SHOP_KINDS, apply_and_wait, delete_objects, network, volume_and_backup
from tests.support.system import CLOUD, running_system

pytestmark = pytest.mark.kinds(*SHOP_KINDS)


def temporary_annotations(**annotations):
    """Returns an interruption that sets these annotations for two minutes."""

    async def interrupt(system, kind):
        await system.annotate(kind, "shop", **annotations)
        await asyncio.sleep(120)
        await system.annotate(kind, "shop", **dict.fromkeys(annotations))

    return interrupt


async def forbid_project_reads(system, kind):
    with forbid(system, matching(path="/projects/shop")):
        await until_reason_message(system, kind, "KubernetesRefused")
        await asyncio.sleep(900)  # longer than the phase timeout


async def cloud_outage(system, kind):
    cloud = system.net.hosts[CLOUD]
    system.net.cut(CLOUD)
    await asyncio.sleep(900)
    system.net.hosts[CLOUD] = cloud


INTERRUPTIONS = {
    "suspension": temporary_annotations(suspend="true"),
    "observe": temporary_annotations(mode="observe"),
    "own protection": temporary_annotations(**PROTECTED),  # the annotation deletion-protection
    "Kubernetes refuses": forbid_project_reads,
    "cloud outage": cloud_outage,
}
"""Functions that make an object show another status for a while."""


@pytest.mark.parametrize("interruption", [pytest.param("suspension", marks=pytest.mark.core), *list(INTERRUPTIONS)[1:]])
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_volume_keeps_waiting_when_its_protected_project_has_no_object(interruption):
    async with running_system() as system:
        items = [network()[0], volume_and_backup()[0]]  # a Project and a BlockStorage
        await apply_and_wait(system, *items)
        await system.annotate("Project", "shop", **PROTECTED)
        await delete_objects(system, items)
        await until_reason_message(system, "BlockStorage", "DeletionBlocked")
        await system.patch("Project", "shop", {"metadata": {"finalizers": None}})  # removes the object
        await INTERRUPTIONS[interruption](system, "BlockStorage")
        await asyncio.sleep(330)  # until the next periodic read of the cloud
        assert "has no object" in await until_reason_message(system, "BlockStorage", "DeletionBlocked")
        assert await system.calls(method="DELETE") == []

        await system.annotate("BlockStorage", "shop", allow_delete="shop")  # the user confirms the deletion
        await system.until_gone("BlockStorage", "shop", within=600)
        assert await system.resources("BlockStorage") == []


@pytest.mark.sample(1)
@pytest.mark.parametrize("interruption", INTERRUPTIONS)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_backup_keeps_waiting_when_its_volume_is_orphaned(interruption):
    async with running_system() as system:
        await apply_and_wait(system, network()[0], *volume_and_backup())  # a Project, a volume and its Backup
        await system.annotate("BlockStorage", "shop", **PROTECTED)
        await delete_objects(system, volume_and_backup())
        await until_reason_message(system, "Backup", "WaitingForSource")  # the volume's deletion has not begun
        await system.annotate("BlockStorage", "shop", delete_policy="orphan")
        await system.until_gone("BlockStorage", "shop", within=600)
        await INTERRUPTIONS[interruption](system, "Backup")
        await asyncio.sleep(330)  # until the next periodic read of the cloud
        assert await system.calls(method="DELETE") == []


MESSAGE_OF_EARLIER_RELEASE = (
    "The deletion is blocked: it is inside Project default/shop, which is protected. To delete BlockStorage "
    "default/shop and its data on purpose, run: kubectl annotate --overwrite arubs shop -n default "
    "arubacloud.com/allow-delete=shop. To remove this object and keep the resources, set "
    "arubacloud.com/delete-policy: orphan on it"
)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("reason", "message", "needs_consent"),
    [
        ("DeletionBlocked", MESSAGE_OF_EARLIER_RELEASE, True),
        ("DeletionBlocked", "The deletion is blocked: this object is protected", False),
        ("Suspended", "Suspended: the operator does nothing", True),  # an old status hides a block, so one is assumed
        ("KubernetesRefused", "Kubernetes refused a request of the operator", True),
        ("Deleting", "Starting the deletion", False),
    ],
)
def test_the_status_of_an_earlier_release_keeps_its_meaning(reason, message, needs_consent):
    """`needs_consent`: the deletion waits for the annotation allow-delete."""
    conditions = [{"type": "Deleting", "status": "True"}, {"type": "Ready", "reason": reason, "message": message}]
    metadata = {"name": "a", "uid": "1", "deletionTimestamp": "2026-01-01T00:00:00Z"}
    item = {"apiVersion": "v1", "kind": "VPC", "metadata": metadata, "status": {"conditions": conditions}}
    assert read_status(Parent.model_validate(item)).remembered.needs_consent is needs_consent
