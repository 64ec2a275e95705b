"""Lookups before a write: resources that other servers use, and snapshots of a volume."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.aruba.engine.observe.preflight.refusals import check_delete_blockers, check_exclusive_use
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.wire import Listing
from tests.unit.aruba.engine.builders import (
    NOW,
    FakeCloud,
    ObjectUnderTest,
    Read,  # one read of the cloud: `max_age` limits its age in seconds, and `proof` asks for a proof of absence
    cloud_resource,
    linked_resource,
    object_under_test,
    ports,  # the I/O interfaces of a pass, with this cloud and a frozen clock
    ref,
    time_ago,
)

PROVIDERS = "/projects/prj-a-id/providers"
VOLUMES, ADDRESSES = f"{PROVIDERS}/Aruba.Storage/blockStorages", f"{PROVIDERS}/Aruba.Network/elasticIps"
SERVERS, SNAPSHOTS = f"{PROVIDERS}/Aruba.Compute/cloudServers", f"{PROVIDERS}/Aruba.Storage/snapshots"
DISK, ADDRESS, BOOT = f"{VOLUMES}/disk-a-id", f"{ADDRESSES}/addr-a-id", f"{VOLUMES}/shop-web1-boot-id"
# The names with `shop-` are the boot volume, the subnet and the security group of the kind's sample.
ALL_ATTACHMENT_IDS = ("disk-a-id", "addr-a-id", "shop-web1-boot-id", "shop-front-id", "shop-web-id")


def server(**status: Any) -> ObjectUnderTest:
    spec = {"dataVolumeReferences": [ref("disk-a")], "elasticIPReference": ref("addr-a")}
    ids = {"resourceID": "me-id", "projectID": "prj-a-id"}  # "me-id" is the server under test
    return object_under_test("CloudServer", spec=spec, status=ids | status)


async def in_use_failure(cloud: FakeCloud, *ids: str, item: ObjectUnderTest | None = None) -> Failure | None:
    """Returns the failure that names another server which uses one of these resources, or None."""
    return await check_exclusive_use((item or server()).assessment(), ids, ports(cloud))


def in_use(text: str) -> Failure:  # another resource holds what the write needs, so the write was not sent
    return Failure(Cause.IN_USE, text, title="In use", detail=text, sent=False)


async def test_unused_volumes_and_addresses_need_one_lookup_each() -> None:
    """`linked_resource(*uris)` has these URIs in `linkedResources`, where the cloud names the users of a resource."""
    cloud = FakeCloud(items={DISK: cloud_resource(), ADDRESS: linked_resource(), BOOT: linked_resource()})
    assert await in_use_failure(cloud, *ALL_ATTACHMENT_IDS) is None
    assert cloud.calls == [Read("item", path, max_age=15.0, proof=False) for path in (BOOT, DISK, ADDRESS)]


async def test_the_retry_of_a_failed_write_needs_a_more_recent_lookup() -> None:
    cloud = FakeCloud(items={DISK: cloud_resource()})
    assert await in_use_failure(cloud, "disk-a-id", item=server(nextAttemptTime=time_ago(seconds=0))) is None
    assert [read.max_age for read in cloud.calls] == [1.0]  # instead of the usual 15 s


async def test_only_resources_that_the_write_attaches_are_looked_up() -> None:
    cloud = FakeCloud(items={ADDRESS: cloud_resource()})
    assert await in_use_failure(cloud, "addr-a-id") is None
    assert await in_use_failure(cloud) is None
    assert [read.path for read in cloud.calls] == [ADDRESS]


@pytest.mark.parametrize(
    ("path", "what"), [(DISK, "BlockStorage default/disk-a"), (ADDRESS, "ElasticIP default/addr-a")]
)
@pytest.mark.field_case(45)
async def test_the_message_names_the_server_that_uses_the_resource(path: str, what: str) -> None:
    cloud = FakeCloud(
        items={path: linked_resource(f"{SERVERS}/Other-Id"), f"{SERVERS}/Other-Id": cloud_resource(name="srv-b")}
    )
    text = f"{what} is in use by cloudServers 'srv-b' (other-id)"
    assert await in_use_failure(cloud, path.rsplit("/", 1)[1]) == in_use(text)
    assert [read.path for read in cloud.calls] == [path, f"{SERVERS}/Other-Id"]


@pytest.mark.parametrize("resource", [None, Failure(Cause.FORBIDDEN, "Forbidden", 403)])
async def test_a_server_that_cannot_be_read_is_named_by_its_id(resource: Any) -> None:
    cloud = FakeCloud(items={DISK: linked_resource(f"{SERVERS}/other-id/"), f"{SERVERS}/other-id": resource})
    assert await in_use_failure(cloud, "disk-a-id") == in_use(
        "BlockStorage default/disk-a is in use by cloudServers (other-id)"
    )


@pytest.mark.parametrize("uri", [f"{SERVERS}/me-id", f"{SERVERS}/ME-ID/", f"{SNAPSHOTS}/snap-id", "odd", ""])
async def test_links_that_do_not_block_an_attachment(uri: str) -> None:
    """The server itself in any spelling, a snapshot (it blocks only the deletion of a volume), and invalid links."""
    cloud = FakeCloud(items={DISK: linked_resource(uri)})
    assert await in_use_failure(cloud, "disk-a-id") is None
    assert len(cloud.calls) == 1


async def test_a_snapshot_does_not_hide_a_server_that_uses_the_volume() -> None:
    resource = linked_resource(f"{SNAPSHOTS}/snap-id", f"{SERVERS}/me-id", f"{SERVERS}/other-id")
    cloud = FakeCloud(items={DISK: resource, f"{SERVERS}/other-id": cloud_resource(name="srv-b")})
    failure = await in_use_failure(cloud, "disk-a-id")
    assert failure is not None
    assert failure.text.endswith("is in use by cloudServers 'srv-b' (other-id)")


async def test_before_the_server_is_created_any_linked_server_blocks_the_attachment() -> None:
    new = server(resourceID="")
    cloud = FakeCloud(
        items={BOOT: linked_resource(f"{SERVERS}/me-id"), f"{SERVERS}/me-id": cloud_resource(name="srv-b")}
    )
    text = "BlockStorage default/shop-web1-boot is in use by cloudServers 'srv-b' (me-id)"
    assert await in_use_failure(cloud, "shop-web1-boot-id", item=new) == in_use(text)


@pytest.mark.parametrize("resource", [None, Failure(Cause.TECHNICAL, "down", 503)])
async def test_a_failed_lookup_does_not_block_the_attachment(resource: Any) -> None:
    assert await in_use_failure(FakeCloud(items={DISK: resource}), "disk-a-id") is None


# Before a DELETE


def volume() -> ObjectUnderTest:
    return object_under_test("BlockStorage", status={"resourceID": "Disk-A", "projectID": "prj-a-id"})


def snapshot(name: str, volume_id: str = "disk-a", state: str = "Active") -> Live:
    return cloud_resource({"volume": {"uri": f"{VOLUMES}/{volume_id}"}}, state=state, id=f"{name}-id", name=name)


async def check_delete(item: ObjectUnderTest, *arguments: Any) -> Failure | None:
    assessment = item.assessment()  # the state of a pass that has not checked the cloud yet
    return await check_delete_blockers(assessment, assessment.resource_path, *arguments)


async def check_delete_with_snapshots(*rows: Live) -> Failure | None:
    return await check_delete(volume(), ports(FakeCloud(listings={SNAPSHOTS: list(rows)})))


async def test_a_volume_without_snapshots_can_be_deleted_after_one_new_listing() -> None:
    cloud = FakeCloud(
        listings={SNAPSHOTS: [snapshot("snap-x", volume_id="disk-x"), snapshot("snap-y", state="Deleted")]}
    )
    assert await check_delete(volume(), ports(cloud)) is None
    assert cloud.calls == [Read("listing", SNAPSHOTS, max_age=15.0, proof=True)]


@pytest.mark.parametrize("state", ["Active", "InCreation", "Deleting", "Failed", ""])
@pytest.mark.field_case(31)
async def test_a_snapshot_in_any_state_blocks_the_deletion(state: str) -> None:
    text = "it still has snapshots: 'snap-a' (snap-a-id)"
    expected = Failure(Cause.IN_USE, text, title="Still needed", detail=text, sent=False, reason="SnapshotsExist")
    found = await check_delete_with_snapshots(
        snapshot("snap-x", volume_id="disk-x"), snapshot("snap-a", volume_id="DISK-A/", state=state)
    )
    assert found._replace(remedies=()) == expected  # ignores the advice


async def test_the_message_names_up_to_five_snapshots() -> None:
    five = [snapshot(f"snap-{n}") for n in range(5)]
    named = ", ".join(f"'snap-{n}' (snap-{n}-id)" for n in range(5))
    for rows, more in ((five, ""), ([*five, snapshot("snap-5")], ", and more")):
        failure = await check_delete_with_snapshots(*rows)
        assert failure is not None
        assert failure.text == f"it still has snapshots: {named}{more}"


async def test_a_failed_listing_blocks_the_deletion() -> None:
    down = Failure(Cause.TECHNICAL, "down", 503)
    failure = await check_delete(volume(), ports(FakeCloud(listings={SNAPSHOTS: down})))
    assert failure == down._replace(sent=False)


async def test_an_incomplete_listing_blocks_the_deletion() -> None:
    """Only a complete listing proves that there are no snapshots."""

    class IncompleteListings(FakeCloud):
        async def list_resources(self, *args: Any, **more: Any) -> Listing:
            return Listing((snapshot("snap-x", volume_id="disk-x"),), complete=False, started=NOW)

    failure = await check_delete(volume(), ports(IncompleteListings()))
    assert failure is not None
    assert not failure.sent


@pytest.mark.parametrize("kind", ["Project", "VPC", "Subnet", "KeyPair", "ElasticIP", "CloudServer"])
async def test_other_kinds_are_deleted_without_a_listing(kind: str) -> None:
    cloud = FakeCloud()
    item = object_under_test(kind, status={"resourceID": "thing-id", "projectID": "prj-a-id"})
    assert await check_delete(item, ports(cloud)) is None
    assert cloud.calls == []
