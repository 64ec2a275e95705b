"""Which edits replace a server, what prevents its deletion, and which volumes are protected from such an edit."""

import pytest

from hooks.aruba.engine.act.create import create
from hooks.aruba.engine.act.resize import end_resize
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.preflight.detach_guard import block_protected_detach
from hooks.aruba.engine.observe.replacement.rebuild import built_values, format_values, next_built_values
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.annotations import REQUESTED, RESIZING
from hooks.aruba.model.reasons import RESIZE_BLOCKED
from hooks.common.kube_types.results import Stale
from tests.unit.aruba.engine.builders import ref
from tests.unit.aruba.engine.deletions import (
    CLOUD_DOWN,
    INCOMPLETE,
    ORPHANED,
    PROTECTED,
    context_of,
    namespace,
    obj,
    path,
    raises_kube_down,
    row,
    tag,
    used_by,
)
from tests.unit.aruba.engine.edited_server import (
    BUILT_FROM,
    NEW_FLAVOR,
    NEW_KEY,
    NEW_VOLUME,
    NEW_VOLUME_URI,
    RECORD,
    SERVER_URI,
    EditedServer,
    server_row,
    volume,
)

# Which edits ask for a replacement


@pytest.mark.parametrize(
    ("edit", "policy"),
    [
        (NEW_FLAVOR, "resizePolicy"),
        (NEW_VOLUME, "rebuildPolicy"),
        (NEW_KEY, "rebuildPolicy"),
        ({"keyPairReference": None}, "rebuildPolicy"),
        ({"userData": "#cloud-config"}, "rebuildPolicy"),
    ],
    ids=str,
)
def test_an_edit_replaces_the_server_only_with_its_own_policy(edit, policy):
    assert EditedServer(edit).assess().decided_step is Step.RESIZE
    assert EditedServer(edit | {policy: "Refuse"}).assess().resize is None
    assert EditedServer(edit | {policy: None}).assess().resize is None


@pytest.mark.parametrize(
    ("edit", "other"),
    [
        pytest.param(NEW_KEY, obj("KeyPair", name="new-key", resourceID="KeyPair-ID"), id="renamed key pair"),
        pytest.param(NEW_VOLUME, volume("new", resourceID="old-id"), id="renamed volume"),
        pytest.param(NEW_VOLUME, volume("new", resourceID=""), id="no resource yet"),
        pytest.param({}, obj("KeyPair", resourceID="another-id"), id="same object with a new resource"),
    ],
)
def test_a_reference_replaces_the_server_only_if_both_name_and_resource_are_new(edit, other):
    assert EditedServer(edit, other).assess().resize is None


def test_a_change_in_the_console_replaces_nothing():
    assert EditedServer({}, live=server_row(flavor={"name": "CSO4A8"})).assess().resize is None
    assert EditedServer(NEW_KEY, live=server_row(keyPair={"uri": "/new-key-id"})).assess().resize is None


def test_a_server_without_a_record_counts_as_built_from_its_spec():
    assert EditedServer({"userData": "#cloud-config"}, builtFrom=None).assess().resize is None


def test_a_server_that_is_being_deleted_is_not_replaced():
    assert EditedServer(NEW_FLAVOR, deleted_ago=1).assess().resize is None


@pytest.mark.parametrize(("previous", "is_replaced"), [("CSO4A8", True), ("CSO1A2", False)])
def test_an_open_resize_needs_no_policy_only_to_go_back(previous, is_replaced):
    server = EditedServer(NEW_FLAVOR | {"resizePolicy": None}, resize=RECORD | {"previous": previous})
    assert bool(server.assess().resize) == is_replaced


def test_an_adopted_server_is_not_compared_with_the_request_for_an_earlier_server():
    earlier = {"requested": "userData digest {name}-uid"}
    assert EditedServer({}, annotations=earlier, origin="Adopted", builtFrom=None).assess().resize is None


def test_a_failed_server_is_replaced_only_during_a_replacement():
    assert EditedServer(NEW_VOLUME).assess(ResourceState.FAILED).resize is None
    reverted = EditedServer(NEW_VOLUME | {"rebuildPolicy": None}, resize=RECORD)
    assert reverted.assess(ResourceState.FAILED).decided_step is Step.RESIZE


@pytest.mark.parametrize(
    ("status", "volume_id"),
    [
        pytest.param({}, "old-id", id="the status knows the server"),
        pytest.param({"resourceID": ""}, "sent-id", id="the status is from before the create"),
        pytest.param({"builtFrom": None}, "sent-id", id="the status has no record"),
    ],
)
def test_the_newest_record_says_what_the_server_was_built_from(status, volume_id):
    annotations = {"requested": "bootVolumeReference default/sent sent-id {name}-uid"}
    annotations["created-id"] = "cloudserver-id {name}-uid"
    server = EditedServer(NEW_VOLUME, annotations=annotations, **status)
    assert built_values(server.ctx)["bootVolumeReference"].id == volume_id


@pytest.mark.parametrize(
    ("edit", "other", "recorded"),
    [
        (NEW_VOLUME, volume("new", resourceID="old-id"), "default/new old-id"),
        (NEW_VOLUME, volume("new"), "default/old old-id"),
        (NEW_VOLUME, volume("new", resourceID=""), "default/old old-id"),
        ({}, volume("old", resourceID=""), "default/old old-id"),
    ],
)
def test_the_record_follows_a_rename_but_neither_an_edit_nor_an_unknown_id(edit, other, recorded):
    server = EditedServer(edit, other)
    assert f"bootVolumeReference {recorded}" in format_values(next_built_values(server.ctx, server.live))


async def test_a_create_records_its_values_first_and_inherits_no_owner_tag():
    server = EditedServer({}, resourceID="", resize=RECORD | {"tags": ["from-console", tag("another")]})
    await server.replace(create)
    _, _, annotations = server.kube.writes[0]
    assert annotations[REQUESTED] == f"{';'.join(BUILT_FROM)} cloudserver-uid"
    [request] = server.cloud.writes
    assert set(request.body["metadata"]["tags"]) == {"from-console", tag("cloudserver")}


# What prevents the deletion


def assert_prevented(server, cause):
    assessment = server.assess()
    assert assessment.decided_step is not Step.RESIZE
    assert any(cause in obstacle.cause for obstacle in assessment.resize.obstacles)


@pytest.mark.parametrize("edit", [NEW_FLAVOR, NEW_VOLUME], ids=["resize", "rebuild"])
def test_a_server_that_may_not_be_deleted_is_not_replaced(edit):
    assert_prevented(EditedServer(edit, annotations=PROTECTED), "is protected")
    assert_prevented(EditedServer(edit, annotations=ORPHANED), "is orphan")
    assert_prevented(EditedServer(edit, origin="Adopted"), "may not have created it")
    untagged = row("cloudserver", {"flavor": {"name": "CSO2A4"}})
    unproven = EditedServer(edit, live=untagged)
    unproven.ctx.origin = Origin.UNPROVEN
    assert_prevented(unproven, "may not have created it")


def test_a_server_is_not_deleted_if_the_cloud_may_refuse_the_new_one():
    assert_prevented(EditedServer({"flavorName": "CSO4A9"}), "CSO4A9")
    assert_prevented(EditedServer({"flavorName": "CSO4A9"}, annotations={"allow-flavor": "CSO4A7"}), "CSO4A9")
    assert_prevented(EditedServer({"flavorName": "CSO1A2"}, volume("old", spec={"image": "WS22-001"})), "for Linux")
    assert_prevented(EditedServer(NEW_FLAVOR, obj("Subnet", deleted_ago=1)), "is being deleted")


def test_an_invalid_spec_replaces_nothing():
    server = EditedServer(NEW_VOLUME, volume("new", spec={"bootable": False}))
    assert server.assess().decided_step is not Step.RESIZE
    assert EditedServer(NEW_FLAVOR | {"tenant": "../another"}).assess().decided_step is not Step.RESIZE


def test_the_consent_to_one_edit_does_not_apply_another_edit():
    both = NEW_FLAVOR | NEW_VOLUME
    assert_prevented(EditedServer(both | {"rebuildPolicy": None}), "needs spec.rebuildPolicy")
    assert_prevented(EditedServer(both | {"resizePolicy": None}), "spec.flavorName differs")


def test_a_new_boot_volume_needs_the_key_pair_that_only_the_cloud_shows():
    unnamed = {"live": server_row(keyPair={"uri": "/keypair-id"}), "builtFrom": BUILT_FROM[:1]}
    assert_prevented(EditedServer(NEW_VOLUME | {"keyPairReference": None}, **unnamed), "would not get keypair-id")
    assert EditedServer(NEW_FLAVOR | {"keyPairReference": None}, **unnamed).assess().decided_step is Step.RESIZE


@pytest.mark.parametrize("stored", [None, RECORD | {"resourceID": "earlier-id"}, RECORD | {"stopped": True}], ids=str)
async def test_nothing_is_deleted_before_the_status_has_the_record(stored):
    server = EditedServer(NEW_VOLUME, resize=stored)
    outcome = await server.replace()
    assert outcome.resize.to_status().items() >= RECORD.items()
    assert server.cloud.writes == []


@pytest.mark.parametrize(
    ("uri", "found"),
    [
        pytest.param(SERVER_URI, CLOUD_DOWN, id="server unknown"),
        pytest.param(SERVER_URI, None, id="server gone"),
        pytest.param(SERVER_URI, server_row("Updating"), id="server busy"),
        pytest.param(SERVER_URI, server_row(owner="another"), id="server of another object"),
        pytest.param(SERVER_URI, server_row(flavor={"name": "CSO4A8"}), id="server resized"),
        pytest.param(NEW_VOLUME_URI, CLOUD_DOWN, id="volume unknown"),
        pytest.param(NEW_VOLUME_URI, None, id="volume gone"),
        pytest.param(NEW_VOLUME_URI, row("new", state="Failed"), id="volume failed"),
        pytest.param(NEW_VOLUME_URI, row("new", used_by("CloudServer", "another")), id="volume in use"),
        pytest.param(path("CloudServer"), INCOMPLETE, id="names unknown"),
        pytest.param(path("CloudServer"), [row("cloudserver", id="another-id")], id="name taken"),
        pytest.param(path("BlockStorage"), CLOUD_DOWN, id="attachments unknown"),
        pytest.param(path("BlockStorage"), [row("data", used_by("CloudServer", "cloudserver"))], id="unnamed volume"),
    ],
)
async def test_a_last_check_of_the_cloud_prevents_the_deletion(uri, found):
    server = EditedServer(NEW_VOLUME, resize=RECORD)
    server.cloud.contents[uri] = found
    await server.replace()
    assert server.cloud.writes == []


async def test_a_server_is_not_deleted_while_its_user_data_is_missing():
    server = EditedServer({"userDataFrom": {"secretKeyRef": {"name": "init", "key": "data"}}}, resize=RECORD)
    assert (await server.replace()).reason == RESIZE_BLOCKED
    assert server.cloud.writes == []


async def test_a_server_that_another_object_manages_too_is_not_deleted():
    rival = obj("CloudServer", name="rival", resourceID="cloudserver-id")
    untagged = row("cloudserver", {"flavor": {"name": "CSO2A4"}})
    server = EditedServer(NEW_VOLUME, rival, live=untagged, resize=RECORD)
    assert "manages the same resource" in (await server.replace()).text
    assert server.cloud.writes == []


async def test_each_failed_read_from_kubernetes_prevents_the_deletion():
    complete = EditedServer(NEW_VOLUME, resize=RECORD)
    await complete.replace()
    assert complete.kube.reads
    for number in range(1, complete.kube.reads + 1):
        server = EditedServer(NEW_VOLUME, resize=RECORD)
        server.kube.failing_read = number
        with raises_kube_down():
            await server.replace()
        assert server.cloud.writes == [], f"the failure of read {number} was ignored"


@pytest.mark.parametrize("uid", ["old-uid", "cloudserver-uid"])
async def test_a_failed_protection_or_fenced_write_prevents_the_deletion(uid):
    server = EditedServer(NEW_VOLUME, resize=RECORD)
    server.kube.patch_failures[uid] = Stale("changed")
    assert await server.replace() == Stale("changed")
    assert server.cloud.writes == []


async def test_an_outdated_cache_does_not_replace_the_last_check():
    server = EditedServer(NEW_VOLUME, resize=RECORD)
    server.cloud.cached[NEW_VOLUME_URI] = server.cloud.contents.pop(NEW_VOLUME_URI)
    await server.replace()
    assert server.cloud.writes == []


async def test_the_record_keeps_the_power_state_and_the_tags_for_the_new_server():
    live = row("cloudserver", state="Stopped", tags=[tag("cloudserver"), "from-console"])
    record = (await EditedServer(NEW_VOLUME, live=live).replace()).resize
    assert (record.stopped, record.tags) == (True, ["from-console"])


@pytest.mark.parametrize("sent", [True, False])
async def test_the_time_of_a_failed_delete_is_kept_if_the_request_may_have_arrived(sent):
    server = EditedServer(NEW_FLAVOR, resize=RECORD)
    server.cloud.responses = [CLOUD_DOWN._replace(sent=sent)]
    await server.replace()
    _, _, annotations = server.kube.writes[-1]
    assert ("sent_at" in annotations[RESIZING]) == sent


@pytest.mark.parametrize(("deleted_id", "is_kept"), [("earlier-id", False), ("cloudserver-id", True)])
async def test_a_record_without_its_annotation_is_removed_only_if_the_server_is_new(deleted_id, is_kept):
    server = EditedServer({}, resize=RECORD | {"resourceID": deleted_id})
    assert server.assess().decided_step is Step.END_RESIZE
    assert bool((await server.replace(end_resize)).resize) == is_kept


# Volumes


@pytest.mark.parametrize(
    ("other", "protected"),
    [
        pytest.param(volume("new"), ["old-uid"], id="same spec"),
        pytest.param(volume("new", spec={"sizeGB": 80}), ["old-uid"], id="larger"),
        pytest.param(volume("new", spec={"image": None}), ["old-uid"], id="image omitted"),
        pytest.param(volume("new", spec={"tenant": "another"}), ["old-uid"], id="a field that is not compared"),
        pytest.param(volume("new", spec={"projectReference": ref("renamed")}), ["old-uid"], id="renamed project"),
        pytest.param(volume("new", spec={"type": "Standard"}), ["old-uid"], id="type spelt out"),
        pytest.param(volume("new", spec={"zone": "ITBG-1"}), ["old-uid"], id="zone spelt out"),
        pytest.param(volume("new", spec={"image": "lu22-001"}), ["old-uid"], id="image in lower case"),
        pytest.param(volume("old", spec={"image": None}), ["old-uid"], id="image of the old volume unknown"),
        pytest.param(volume("old", resourceID="OLD-ID"), ["old-uid"], id="ID in upper case"),
        pytest.param(volume("new", spec={"image": "LU24-001"}), [], id="another image"),
        pytest.param(volume("new", spec={"snapshotReference": ref("nightly")}), [], id="from a snapshot"),
        pytest.param(volume("new", age=7200), [], id="back to an earlier volume"),
        pytest.param(volume("old", resourceID="another-id"), [], id="old name used again"),
        pytest.param(volume("old", {"deletion-protection": "false"}), [], id="unprotected on purpose"),
    ],
)
async def test_a_rebuild_protects_the_old_boot_volume_if_the_new_one_may_be_its_new_name(other, protected):
    server = EditedServer(NEW_VOLUME | NEW_KEY, other, resize=RECORD)
    server.cloud.contents[path("BlockStorage")] = [row("old", used_by("CloudServer", "cloudserver"))]
    await server.replace()
    assert server.protected_uids == protected
    assert server.cloud.requests == [f"DELETE {SERVER_URI}"]


@pytest.mark.parametrize(
    ("snapshot", "protected"), [({"name": "nightly", "namespace": "default"}, ["old-uid"]), ({"name": "weekly"}, [])]
)
async def test_a_rebuild_compares_the_snapshots_of_both_volumes_in_any_spelling(snapshot, protected):
    old = volume("old", spec={"image": None, "snapshotReference": {"name": "nightly"}})
    new = volume("new", age=60, spec={"image": None, "snapshotReference": snapshot})
    server = EditedServer(NEW_VOLUME, old, new, resize=RECORD)
    server.cloud.contents[path("BlockStorage")] = [row("old", used_by("CloudServer", "cloudserver"))]
    await server.replace()
    assert server.protected_uids == protected


def without_data_volumes(*others):
    """Returns a server whose spec has exchanged the volumes data and logs for the volume new."""
    links = [{"uri": f"{path('BlockStorage')}/{name}-id"} for name in ("data", "logs")]
    live = server_row(bootVolume={"uri": "/old-id"}, linkedResources=links)
    return EditedServer(
        {"dataVolumeReferences": [ref("new")]}, *others, live=live, dataVolumeIDs=["data-id", "logs-id"]
    )


@pytest.mark.parametrize(
    ("others", "detached"),
    [
        ([volume("data"), volume("unrelated", PROTECTED)], {"data-id", "logs-id"}),
        ([volume("data", PROTECTED), volume("logs")], {"logs-id"}),
        ([volume("data"), volume("logs"), namespace(annotations=PROTECTED)], set()),
    ],
)
async def test_a_protected_volume_remains_attached_and_the_rest_of_the_edit_is_applied(others, detached):
    diff = await without_data_volumes(*others).guarded_diff()
    [change] = diff.changes
    assert (change.add, change.remove) == ({"new-id"}, detached)
    assert len(diff.protected) == 2 - len(detached)


@pytest.mark.parametrize("failing_read", [1, 2], ids=["volumes", "Namespace"])
async def test_a_protection_that_cannot_be_read_fails_the_detachment(failing_read):
    server = without_data_volumes(volume("data"))
    server.kube.failing_read = failing_read
    with raises_kube_down():
        await server.guarded_diff()


async def test_a_protected_volume_is_found_even_if_the_project_is_unknown():
    server = without_data_volumes(volume("data", PROTECTED))
    diff = server.assess().diff
    without_project = context_of(obj("CloudServer"))
    guarded = await block_protected_detach(without_project, diff, server.kube)
    assert guarded.changes[0].remove == {"logs-id"}
    server.kube.failing_read = server.kube.reads + 1
    with raises_kube_down():
        await block_protected_detach(without_project, diff, server.kube)


async def test_a_protected_address_is_not_exchanged():
    addresses = obj("ElasticIP", PROTECTED), obj("ElasticIP", name="another")
    live = server_row(**used_by("ElasticIP", "elasticip"))
    server = EditedServer({"elasticIPReference": ref("another")}, *addresses, live=live, elasticIPID="elasticip-id")
    assert server.assess().diff.changes
    assert (await server.guarded_diff()).changes == ()


def test_the_old_boot_volume_becomes_a_data_volume_only_of_the_new_server():
    live = server_row(bootVolume={"uri": "/old-id"}, **used_by("BlockStorage", "data"))
    edit = NEW_VOLUME | {"dataVolumeReferences": [ref("data"), ref("old")]}
    assert EditedServer(edit, volume("data"), live=live).assess().decided_step is Step.RESIZE
