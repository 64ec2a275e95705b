"""`undelete` replaces a cloud object only while that is safe, and reports success only if the resource is back."""

import asyncio
import os

import pytest

from hooks.aruba.model import annotations as names
from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.marks import CONNECTION
from hooks.aruba.model.phases import Reason
from hooks.cli.commands.undelete.journal import UndeleteJournal
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from tests.unit.cli.stored_cluster import DELETED_AT, DELETING, NO_RESPONSE, SERVER, owned_by, record
from tests.unit.cli.undeleting import RESOURCE_ID, UndeleteCluster, confirm_requests

OTHER_ID = "b" * 24
DELETE_WAS_SENT = {"cloudState": "Deleting"}
BEFORE_REMOVAL = "GET .*/secrets/"
"""The first request after the objects are saved, and before the old object is removed."""


@pytest.fixture
def cluster(monkeypatch, tmp_path):
    """Has the deleted VPC net, whose status names the connection Secret login."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    cluster = UndeleteCluster()
    cluster.add_deleted("VPC", "net", status={"connection": {"names": ["login"]}})
    return cluster


def annotate(cluster, annotations):
    cluster.edit("VPC", "net", metadata={"annotations": annotations})


def annotations_of(cluster):
    return cluster.metadata("VPC", "net").get("annotations", {})


async def test_the_new_object_has_the_records_and_policies_but_no_consent_and_no_owner(cluster):
    annotate(cluster, {names.ALLOW_DELETE: "yes", names.RESOURCE_TENANT: "t-1 old-net", names.USED_BY: "x copied"})
    annotate(cluster, {BACK_IN_SOURCE: "true"})
    fields = ("account", "installation", "appliedSpec", "defaultedFields", "sentSecret", "secretDigest")
    status = dict.fromkeys((*fields, "projectID", "subnetIDs", "vpcReference"), "kept")
    cluster.edit("VPC", "net", metadata={"ownerReferences": [{"uid": "gone"}], "labels": {"a": "b"}}, status=status)
    cluster.edit("VPC", "net", status={"phase": "Deleting"})
    old = cluster.get("VPC", "net")
    assert await cluster.undelete("net") == 0
    new = cluster.get("VPC", "net")
    uid = new["metadata"]["uid"]
    del new["metadata"]["annotations"][names.RECONCILE_AT]
    assert new["metadata"]["annotations"] == {
        names.CREATED_ID: f"{RESOURCE_ID} {uid}",
        names.OWNER_TAG: f"{names.owner_tag('old-net')} {uid}",
        names.RESOURCE_TENANT: f"t-1 {uid}",
        names.USED_BY: "x copied",
    }
    for field in ("finalizers", "labels"):
        assert new["metadata"][field] == old["metadata"][field]
    for field in (*status, "origin", "connection"):
        assert new["status"][field] == old["status"][field]
    assert "ownerReferences" not in new["metadata"]
    assert "phase" not in new["status"]
    assert cluster.saved_names() == []


async def test_an_adopted_resource_does_not_become_a_created_one(cluster):
    cluster.edit("VPC", "net", status={"origin": "Adopted"})
    assert await cluster.undelete("net") == 0
    assert annotations_of(cluster)[names.RESOURCE_ID] == RESOURCE_ID
    assert annotations_of(cluster).keys().isdisjoint({names.CREATED_ID, names.OWNER_TAG})


async def test_a_create_with_an_unknown_result_can_still_be_found_by_its_tag(cluster):
    cluster.edit("VPC", "net", status={"resourceID": None})
    annotate(cluster, {names.CREATE_PENDING: f"{DELETED_AT} old-net"})
    assert await cluster.undelete("net") == 0
    assert annotations_of(cluster)[names.OWNER_TAG].startswith(names.owner_tag("old-net"))
    assert annotations_of(cluster).keys().isdisjoint({names.CREATED_ID, names.RESOURCE_ID})


@pytest.mark.parametrize("policy", [{names.MODE: "observe"}, {names.SUSPEND: "true"}])
async def test_the_policies_of_the_user_survive_an_interrupted_run(cluster, policy):
    annotate(cluster, policy)
    await cluster.interrupt("net", BEFORE_REMOVAL)
    assert await cluster.undelete("net") == 0
    for name in (names.MODE, names.SUSPEND):
        assert annotations_of(cluster).get(name) == policy.get(name)


async def test_the_hold_is_kept_if_the_earlier_policies_cannot_be_read(cluster):
    annotate(cluster, {names.UNDELETE: "edited"})
    await cluster.undelete("net")
    assert annotations_of(cluster)[names.MODE] == "observe"


async def test_an_object_that_is_not_being_deleted_is_not_changed(cluster):
    cluster.edit("VPC", "net", metadata={"deletionTimestamp": None})
    assert await cluster.undelete("net") == 0
    assert cluster.writes == []


async def test_an_ambiguous_name_is_refused(cluster):
    cluster.add_deleted("Project", "net")
    await cluster.assert_fails("net", "2 objects are named")


@pytest.mark.parametrize(
    ("change", "text"),
    [
        ({"status": DELETE_WAS_SENT}, "too late"),
        ({"status": {"cloudState": "Deleted"}}, "too late"),
        ({"status": {"phase": "Deleted"}}, "too late"),
        ({"status": {"conditions": [{"type": "Deleting", "reason": Reason.SYNCHRONIZING}]}}, "too late"),
        ({"metadata": {"annotations": {names.DELETE_POLICY: "orphan"}}}, "cannot be paused"),
    ],
)
async def test_a_deletion_that_cannot_be_paused_is_refused_before_any_write(cluster, change, text):
    cluster.edit("VPC", "net", **change)
    await cluster.assert_fails("net", text)
    assert cluster.writes == []


@pytest.mark.parametrize("deleted_at", [DELETED_AT, None])
async def test_the_refusal_names_the_highest_object_that_is_being_deleted(cluster, deleted_at):
    cluster.edit("VPC", "net", metadata={"deletionTimestamp": deleted_at})
    cluster.add_deleted("Project", "shop", owned_by("child"))
    await cluster.assert_fails("net", "Project default/shop is being deleted")
    cluster.add_deleted("Component", "child", owned_by("top"), status={"inventory": [record("Project", "shop")]})
    cluster.add_deleted("Component", "top", owned_by("top"))
    cluster.edit("Component", "top", status={"inventory": [record("Component", "child"), record("Component", "top")]})
    await cluster.assert_fails("net", "Component default/top is being deleted")
    assert cluster.writes == []


async def test_an_object_is_refused_as_long_as_its_component_would_prune_it(cluster):
    cluster.edit("VPC", "net", metadata=owned_by("app"))
    cluster.add("Component", "app", status={"inventory": [record("VPC", "net", since=DELETED_AT)]})
    await cluster.assert_fails("net", "would delete VPC default/net again")
    assert cluster.writes == []
    cluster.edit(
        "Component", "app", status={"inventory": [record("VPC", "old", since=DELETED_AT), record("VPC", "net")]}
    )
    assert await cluster.undelete("net") == 0


async def test_a_deleted_component_that_does_not_list_the_object_is_no_obstacle(cluster):
    cluster.edit("VPC", "net", metadata=owned_by("app"))
    cluster.add_deleted("Component", "app")
    assert await cluster.undelete("net") == 0


@pytest.mark.parametrize("text", ["finalizers of other", "cannot create", "cannot save", "did not confirm"])
async def test_the_old_object_stays_on_hold_if_a_check_fails(cluster, tmp_path, text):
    match text:
        case "finalizers of other":
            cluster.edit("VPC", "net", metadata=DELETING)
        case "cannot create":
            cluster.respond("POST", 403)
        case "cannot save":
            (tmp_path / "aruba-hooks").touch()
        case "did not confirm":
            cluster.reconcile = lambda obj: None
    await cluster.assert_fails("net", text)
    assert cluster.is_deleting("VPC", "net")
    assert annotations_of(cluster)[names.MODE] == "observe"


async def test_a_delete_that_is_sent_just_before_the_hold_continues_and_fails_the_command(cluster):
    cluster.add_deleted("VPC", "second")
    cluster.before("PATCH", lambda: cluster.edit("VPC", "net", status=DELETE_WAS_SENT))
    assert await cluster.undelete("net second") == 1
    assert cluster.is_deleting("VPC", "net")
    assert names.MODE not in annotations_of(cluster)
    assert not cluster.is_deleting("VPC", "second")


async def test_a_second_run_ends_a_hold_that_came_too_late(cluster):
    annotate(cluster, {names.MODE: "observe", names.UNDELETE: "{}"})
    cluster.edit("VPC", "net", status=DELETE_WAS_SENT)
    assert await cluster.undelete("net") == 1
    assert names.MODE not in annotations_of(cluster)


@pytest.mark.parametrize("change", [UndeleteCluster.add, UndeleteCluster.drop])
async def test_nothing_is_written_if_the_object_is_replaced_or_gone_before_the_hold(cluster, change):
    cluster.before("PATCH", lambda: change(cluster, "VPC", "net"))
    assert await cluster.undelete("net") == 1
    assert cluster.writes == []


@pytest.mark.parametrize("change", [{"status": DELETE_WAS_SENT}, {"metadata": {"annotations": {names.MODE: None}}}])
async def test_the_finalizer_is_kept_if_the_hold_has_ended(cluster, change):
    cluster.before(BEFORE_REMOVAL, lambda: cluster.edit("VPC", "net", **change))
    await cluster.assert_fails("net", "its deletion continues")
    assert cluster.is_deleting("VPC", "net")


async def test_an_old_object_that_remains_is_not_taken_for_the_new_one(cluster):
    cluster.before("POST", lambda: cluster.add_deleted("VPC", "net"))
    await cluster.assert_fails("net", "changed while it was being replaced")


async def test_an_object_that_only_the_journal_has_is_created_by_the_next_run(cluster):
    await cluster.interrupt("net", "POST")
    assert cluster.get("VPC", "net") is None
    await cluster.assert_fails("net -n other", "there is no object")
    assert await cluster.undelete("net") == 0
    assert cluster.get("VPC", "net")["status"]["resourceID"] == RESOURCE_ID


async def test_the_new_object_is_suspended_until_it_has_the_records(cluster):
    await cluster.interrupt("net", "PATCH .*/status")
    assert annotations_of(cluster)[names.SUSPEND] == "true"
    assert await cluster.undelete("net") == 0
    assert annotations_of(cluster)[names.CREATED_ID].startswith(RESOURCE_ID)


async def test_the_next_run_checks_each_hold_again_and_keeps_edits(cluster):
    cluster.add_deleted("Project", "shop", status={"connection": {"names": ["login"]}})
    await cluster.interrupt("shop", BEFORE_REMOVAL)
    cluster.edit("VPC", "net", status=DELETE_WAS_SENT)
    cluster.edit("Project", "shop", spec={"description": "edited"})
    assert await cluster.undelete("shop") == 1
    assert cluster.is_deleting("VPC", "net")
    assert cluster.get("Project", "shop")["spec"] == {"description": "edited"}
    assert cluster.saved_names() == []


@pytest.mark.parametrize(
    ("annotations", "status"),
    [
        ({}, {"resourceID": OTHER_ID}),
        ({names.CREATED_ID: f"{OTHER_ID} new"}, {"phase": "Failed"}),
        ({names.CREATE_PENDING: f"{DELETED_AT} new"}, {"phase": "Failed"}),
    ],
)
async def test_a_new_object_that_has_its_own_resource_does_not_get_the_old_one(cluster, annotations, status):
    cluster.before("POST", lambda: cluster.add("VPC", "net", {"uid": "new", "annotations": annotations}, status=status))
    assert await cluster.undelete("net") == 1
    assert annotations_of(cluster).keys() == {names.RECONCILE_AT, *annotations}


async def test_an_object_that_a_tool_creates_first_gets_the_resource_and_keeps_its_policies(cluster):
    metadata = {"uid": "new", "annotations": {names.SUSPEND: "true"}}
    cluster.before("POST", lambda: cluster.add("VPC", "net", metadata))
    assert await cluster.undelete("net") == 0
    assert annotations_of(cluster)[names.CREATED_ID] == f"{RESOURCE_ID} new"
    assert annotations_of(cluster)[names.SUSPEND] == "true"


async def test_the_status_is_not_written_to_an_object_that_has_replaced_the_new_one(cluster):
    cluster.before("PATCH .*/status", lambda: cluster.add("VPC", "net", {"annotations": {names.SUSPEND: "true"}}))
    await cluster.undelete("net")
    assert "resourceID" not in cluster.get("VPC", "net")["status"]


async def test_a_new_object_that_is_deleted_again_stays_on_hold(cluster):
    cluster.before("PATCH .*/status", lambda: cluster.edit("VPC", "net", metadata=DELETING))
    assert await cluster.undelete("net") == 1
    assert annotations_of(cluster)[names.MODE] == "observe"


async def test_a_new_object_that_is_gone_again_is_no_success(cluster):
    cluster.before("PATCH .*/status", lambda: cluster.drop("VPC", "net"))
    assert await cluster.undelete("net") == 1


async def test_one_failed_object_fails_the_command(cluster):
    cluster.add_deleted("Project", "shop")
    cluster.before("PATCH .*/net/status", lambda: cluster.edit("VPC", "net", status={"phase": "Failed"}))
    assert await cluster.undelete("shop") == 1


async def test_children_that_are_deleted_during_the_hold_come_back_after_their_owner(cluster):
    cluster.add_deleted("Project", "shop")
    cluster.add("VPC", "untouched", spec={"projectReference": {"name": "shop"}})
    cluster.before("PATCH", lambda: cluster.add_deleted("VPC", "late"))
    assert await cluster.undelete("shop") == 0
    created = [write for write in cluster.writes if write.startswith("POST")]
    assert created == ["POST Project/shop", "POST VPC/net", "POST VPC/late"]
    assert "PATCH VPC/untouched" not in cluster.writes


async def test_the_volume_of_a_server_comes_back_but_no_other_child_of_its_project(cluster):
    cluster.add("Project", "shop")
    cluster.add_deleted("BlockStorage", "disk")
    cluster.add_deleted("CloudServer", "web", spec={"bootVolumeReference": {"name": "disk"}})
    assert await cluster.undelete("web") == 0
    assert not cluster.is_deleting("BlockStorage", "disk")
    assert cluster.is_deleting("VPC", "net")


@pytest.mark.parametrize(("code", "is_relabelled"), [(None, True), (403, False)])
async def test_a_suspended_child_in_any_visible_namespace_points_to_the_new_owner(cluster, code, is_relabelled):
    def labels_for(uid):
        return {f"{names.OWNER_LABEL}project": uid, names.user_label(uid): "true"}

    cluster.add_deleted("Project", "shop")
    metadata = {"namespace": "other", "labels": labels_for("old-shop"), "annotations": {names.SUSPEND: "true"}}
    spec = {"projectReference": {"name": "shop", "namespace": "default"}}
    confirm_requests(cluster.add("VPC", "far", metadata, spec=spec))
    if code:
        cluster.respond("v1alpha1/projects", code)
    assert await cluster.undelete("shop") == 0
    uid = cluster.metadata("Project", "shop")["uid"] if is_relabelled else "old-shop"
    assert cluster.get("VPC", "far", "other")["metadata"]["labels"] == labels_for(uid)


async def test_a_deleted_user_points_to_the_new_object_without_becoming_its_child(cluster):
    labels = {names.user_label("old-net"): "true"}
    cluster.add_deleted("CloudServer", "web", {"labels": labels}, spec={"vpcReference": {"name": "net"}})
    assert await cluster.undelete("net") == 0
    uid = cluster.metadata("VPC", "net")["uid"]
    assert cluster.metadata("CloudServer", "web")["labels"] == {names.user_label(uid): "true"}


async def test_a_temporary_failure_does_not_hide_the_other_namespaces(cluster):
    cluster.respond("v1alpha1/projects", 503)
    await cluster.assert_fails("net", "cannot list the kind Project")


async def test_the_connection_secret_has_no_owner_until_the_new_object_exists(cluster):
    cluster.add("Secret", "login", {"ownerReferences": [{"uid": "old-net"}]}, type=CONNECTION)
    await cluster.interrupt("net", "POST")
    assert cluster.writes[-2:] == ["PATCH Secret/login", "PATCH VPC/net"]
    assert "ownerReferences" not in cluster.metadata("Secret", "login")
    assert await cluster.undelete("net") == 0
    [owner] = cluster.metadata("Secret", "login")["ownerReferences"]
    assert owner["uid"] == cluster.metadata("VPC", "net")["uid"]


@pytest.mark.parametrize(("secret_type", "owners"), [("Opaque", []), (CONNECTION, ["old-net", "other"])])
async def test_a_foreign_secret_is_not_changed(cluster, secret_type, owners):
    cluster.add("Secret", "login", {"ownerReferences": [{"uid": uid} for uid in owners]}, type=secret_type)
    assert await cluster.undelete("net") == 0
    assert "PATCH Secret/login" not in cluster.writes


async def test_a_secret_that_was_replaced_after_it_was_read_is_not_changed(cluster):
    cluster.add("Secret", "login", type=CONNECTION)
    cluster.before("PATCH .*/secrets/", lambda: cluster.add("Secret", "login"))
    assert await cluster.undelete("net") == 0
    assert "PATCH Secret/login" not in cluster.writes


async def test_the_connection_secret_is_given_up_only_for_a_missing_permission(cluster):
    cluster.respond("/secrets/", 503)
    await cluster.assert_fails("net", "cannot keep the Secret")
    assert cluster.is_deleting("VPC", "net")
    cluster.end_faults()
    cluster.respond("/secrets/", 403)
    assert await cluster.undelete("net") == 0


async def test_a_second_run_fails_if_the_new_object_has_another_resource(cluster):
    await cluster.interrupt("net", "POST")
    cluster.add("VPC", "net", status={"resourceID": OTHER_ID})
    assert await cluster.undelete("net") == 1


async def test_an_object_that_is_gone_after_it_was_listed_is_no_success(cluster):
    cluster.before("GET .*/vpcs/net", lambda: cluster.drop("VPC", "net"))
    await cluster.assert_fails("net", "too late")


async def test_the_status_is_copied_again_if_it_is_lost_when_the_suspension_ends(cluster):
    def lose_status_once(obj):
        if names.CREATED_ID in obj["metadata"].get("annotations", {}):
            obj["status"] = {}
            cluster.reconcile = confirm_requests
        confirm_requests(obj)

    cluster.reconcile = lose_status_once
    assert await cluster.undelete("net") == 0
    assert cluster.get("VPC", "net")["status"]["resourceID"] == RESOURCE_ID


async def test_the_copied_status_is_no_success_until_the_operator_confirms_it(cluster):
    def confirm_only_the_hold(obj):
        confirm_requests(obj)
        if obj["metadata"]["uid"] != "old-net":
            obj["status"].pop("lastHandledReconcileAt", None)

    cluster.reconcile = confirm_only_the_hold
    await cluster.assert_fails("net", "did not confirm")


@pytest.mark.parametrize(
    ("code", "text", "saved"), [(503, "cannot write the status", ["net"]), (403, "did not confirm", [])]
)
async def test_the_status_is_left_to_the_operator_only_for_a_missing_permission(cluster, code, text, saved):
    cluster.respond("/status", code)
    await cluster.assert_fails("net", text)
    assert cluster.saved_names() == saved


async def test_a_lost_connection_ends_the_command_before_the_hold(cluster):
    cluster.respond("v1alpha1/projects", NO_RESPONSE)
    await cluster.assert_fails("net", "cannot list the kind Project")
    assert cluster.writes == []


async def test_one_of_several_interrupted_runs_is_enough_to_fail_the_command(cluster):
    cluster.add_deleted("VPC", "lost", status=DELETE_WAS_SENT)
    await cluster.interrupt("net", BEFORE_REMOVAL)
    saved = [await cluster.objects.get(cloud_key("VPC", "default", name)) for name in ("net", "lost")]
    UndeleteJournal(SERVER, os.environ).save(saved)
    assert await cluster.undelete("net") == 1
    assert not cluster.is_deleting("VPC", "net")


async def test_the_next_run_finishes_the_objects_whose_hold_has_lasted(cluster, capsys):
    await cluster.interrupt("net", BEFORE_REMOVAL)
    assert await cluster.undelete("net") == 0
    assert "Too late" not in capsys.readouterr().out


async def test_the_object_stays_saved_if_its_name_is_taken_only_for_a_moment(cluster):
    cluster.respond("POST", 409)
    await cluster.assert_fails("net", "changed while it was being replaced")
    assert cluster.saved_names() == ["net"]


async def test_a_status_that_is_copied_after_the_suspension_must_outlast_a_new_pass(cluster):
    def lose_status_until_a_new_request(obj):
        annotations = obj["metadata"].get("annotations", {})
        if names.CREATED_ID in annotations and annotations[names.RECONCILE_AT] == request_of_hold:
            obj["status"] = {}
        confirm_requests(obj)

    await cluster.interrupt("net", "POST")
    [[old]] = UndeleteJournal(SERVER, os.environ).load_unfinished(cluster.objects.catalog).values()
    request_of_hold = old.annotations[names.RECONCILE_AT]
    cluster.reconcile = lose_status_until_a_new_request
    assert await cluster.undelete("net") == 0
    assert cluster.get("VPC", "net")["status"]["resourceID"] == RESOURCE_ID


async def test_the_new_object_gets_the_field_managers_except_those_of_the_status(cluster):
    managers = [{"manager": "flux"}, {"manager": "operator", "subresource": "status"}]
    cluster.edit("VPC", "net", metadata={"managedFields": managers})
    assert await cluster.undelete("net") == 0
    assert cluster.metadata("VPC", "net")["managedFields"] == managers[:1]


async def test_an_active_user_is_left_to_the_operator(cluster):
    labels = {names.user_label("old-net"): "true"}
    cluster.add("CloudServer", "web", {"labels": labels}, spec={"vpcReference": {"name": "net"}})
    assert await cluster.undelete("net") == 0
    assert "PATCH CloudServer/web" not in cluster.writes


async def test_a_deleted_user_is_not_relabelled_if_the_new_object_is_gone_again(cluster):
    cluster.add_deleted("CloudServer", "web", spec={"vpcReference": {"name": "net"}})
    cluster.before("PATCH .*/status", lambda: cluster.drop("VPC", "net"))
    assert await cluster.undelete("net") == 1
    assert "PATCH CloudServer/web" not in cluster.writes


async def test_the_journal_is_in_the_home_folder_by_default(cluster, monkeypatch, tmp_path):
    monkeypatch.delenv("XDG_STATE_HOME")
    monkeypatch.setenv("HOME", str(tmp_path))
    await cluster.interrupt("net", "POST")
    assert list(tmp_path.glob(".local/state/aruba-hooks/undelete/*/*.json"))


async def test_a_suspended_object_gets_no_request_for_a_pass(cluster):
    cluster.before("POST", lambda: cluster.add("VPC", "net", {"annotations": {names.SUSPEND: "true"}}))
    annotate(cluster, {names.SUSPEND: "true"})
    assert await cluster.undelete("net") == 0
    assert names.RECONCILE_AT not in annotations_of(cluster)


async def test_the_end_of_the_suspension_is_awaited_before_a_success_is_reported(cluster):
    metadata = {"annotations": {names.SUSPEND: "true"}}
    cluster.before("POST", lambda: cluster.add("VPC", "net", metadata))

    def resume_and_fail():
        annotate(cluster, {names.SUSPEND: None})
        cluster.edit("VPC", "net", status={"phase": "Failed"})

    asyncio.get_running_loop().call_later(2, resume_and_fail)
    assert await cluster.undelete("net") == 1


@pytest.mark.parametrize("text", ["finalizers of other", "cannot create"])
async def test_no_object_is_replaced_if_a_child_cannot_be_replaced(cluster, text):
    cluster.add_deleted("Project", "shop")
    if text == "cannot create":
        cluster.respond("POST .*/vpcs", 403)
    else:
        cluster.edit("VPC", "net", metadata=DELETING)
    await cluster.assert_fails("shop", text)
    assert cluster.is_deleting("Project", "shop")
    assert cluster.is_deleting("VPC", "net")


async def test_the_next_run_finishes_all_saved_objects_whichever_is_named(cluster):
    cluster.add_deleted("Project", "shop")
    await cluster.interrupt("shop", "POST .*/vpcs")
    assert await cluster.undelete("net") == 0
    assert cluster.get("VPC", "net")["status"]["resourceID"] == RESOURCE_ID


async def test_the_objects_of_several_interrupted_runs_are_found_in_the_journal(cluster):
    cluster.add_deleted("VPC", "second")
    await cluster.interrupt("net", "POST")
    await cluster.interrupt("second", "POST")
    assert await cluster.undelete("net second") == 0
    assert cluster.saved_names() == []


async def test_all_children_come_back_and_all_their_suspended_users_point_to_them(cluster):
    cluster.add_deleted("Project", "shop")
    cluster.add_deleted("VPC", "second")
    metadata = {"labels": {names.user_label("old-second"): "true"}, "annotations": {names.SUSPEND: "true"}}
    for name in ("api", "web"):
        confirm_requests(cluster.add("CloudServer", name, metadata, spec={"vpcReference": {"name": "second"}}))
    assert await cluster.undelete("shop") == 0
    assert not cluster.is_deleting("VPC", "second")
    uid = cluster.metadata("VPC", "second")["uid"]
    for name in ("api", "web"):
        assert cluster.metadata("CloudServer", name)["labels"] == {names.user_label(uid): "true"}


async def test_each_connection_secret_is_handed_to_the_new_object(cluster):
    cluster.edit("VPC", "net", status={"connection": {"names": ["login", "earlier"]}})
    cluster.add("Secret", "earlier", {"ownerReferences": [{"uid": "old-net"}]}, type=CONNECTION)
    assert await cluster.undelete("net") == 0
    [owner] = cluster.metadata("Secret", "earlier")["ownerReferences"]
    assert owner["uid"] == cluster.metadata("VPC", "net")["uid"]


async def test_each_user_whose_deletion_continues_is_named(cluster, capsys):
    for name in ("api", "web"):
        cluster.add_deleted("CloudServer", name, spec={"vpcReference": {"name": "net"}})
    await cluster.undelete("net")
    assert capsys.readouterr().out.count("refers to an undeleted object") == 2


async def test_a_pruned_object_is_refused_wherever_its_record_is_in_the_inventory(cluster):
    cluster.edit("VPC", "net", metadata=owned_by("app"))
    cluster.add(
        "Component", "app", status={"inventory": [record("VPC", "first"), record("VPC", "net", since=DELETED_AT)]}
    )
    await cluster.assert_fails("net", "would delete VPC default/net again")


async def test_an_owner_is_created_before_its_children_whatever_their_kinds(cluster):
    cluster.add_deleted("Project", "shop")
    cluster.add_deleted("BlockStorage", "disk")
    assert await cluster.undelete("shop") == 0
    assert cluster.writes.index("POST Project/shop") < cluster.writes.index("POST BlockStorage/disk")


async def test_in_a_deleted_namespace_nothing_is_changed(cluster):
    cluster.add("Namespace", "default", DELETING)
    await cluster.assert_fails("net", "Namespace of VPC default/net is being deleted.*delete-policy=orphan")
    assert cluster.writes == []


async def test_a_namespace_that_is_deleted_meanwhile_ends_the_advice_to_repeat_the_command(cluster):
    cluster.before("PATCH", lambda: cluster.add("Namespace", "default", DELETING))
    cluster.respond("POST", 403)
    await cluster.assert_fails("net", "cannot be created again. Its deletion is paused while")


async def test_an_interrupted_run_is_not_continued_in_a_deleted_namespace(cluster):
    await cluster.interrupt("net", BEFORE_REMOVAL)
    cluster.add("Namespace", "default", DELETING)
    cluster.writes.clear()
    await cluster.assert_fails("net", "cannot be created again")
    assert cluster.writes == []
