"""`undelete` replaces a Component only while that is safe, and reports success only if nothing is lost."""

import asyncio
import json
import os
import zlib
from base64 import b64encode

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import MODE
from hooks.aruba.model.keys import cloud_key
from hooks.cli.commands.undelete.component_report import can_undelete
from hooks.cli.commands.undelete.component_status import status_before_deletion
from hooks.cli.commands.undelete.journal import UndeleteJournal
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from hooks.component.engine.conversion.hooks_secret import hooks_secret_name
from hooks.component.model.component import read_component
from hooks.component.model.digest import ONCE_DIGEST
from hooks.component.model.names import (
    APPROVE,
    HOOK_RUN,
    LOCAL,
    RECONCILE_AT,
    RESULT_FINALIZER,
    SAP_OPERATOR_NAME,
    UNDELETE,
)
from tests.unit.cli.stored_cluster import CREATED_AT, DELETED_AT, DELETING, PVC, SERVER, owned_by, record
from tests.unit.cli.undeleting import UndeleteCluster

APP = "component/app"
FAR = "https://far.test"
HOOKS_SECRET = hooks_secret_name("old-app")
BEFORE_REMOVAL = "PATCH .*/secrets/history"
"""The first write after the Component is saved, and before it is removed."""
CREATION = "POST .*/components"


@pytest.fixture
def cluster(monkeypatch, tmp_path):
    """Has the deleted Component app, which owns a Secret with a revision and a Secret with its Helm hooks."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    cluster = UndeleteCluster()
    operation = {"type": "Delete", "revision": 1, "storedHooks": "digest"}
    history = [{"revision": 1, "secret": "history"}, {"revision": 2}]
    cluster.add_deleted("Component", "app", status={"operation": operation, "history": history})
    for name in ("history", HOOKS_SECRET):
        cluster.add("Secret", name, {"ownerReferences": [{"uid": "old-app"}]}, data={"content": name})
    return cluster


def set_status(cluster, /, **status):
    cluster.edit("Component", "app", status=status)


def status_of(cluster):
    return cluster.get("Component", "app")["status"]


def deleted_record(kind, name, **fields):
    """Returns the record of a dependent that the deletion of the Component has reached."""
    return record(kind, name, since=DELETED_AT, phase="Deleting", **fields)


def add_hook(cluster, kind="Job", **run):
    hook = {"id": "run-1", "event": "pre-delete", "operation": 1, **run}
    set_status(cluster, inventory=[record(kind, "hook", hook=hook)])
    metadata = {"annotations": {HOOK_RUN: "run-1"}, "finalizers": ["example.org/other", RESULT_FINALIZER]}
    cluster.add(kind, "hook", metadata)


def create_by_tool(cluster, metadata=None, **status):
    cluster.add("Component", "app", metadata, spec={"sourceRef": {"blueprint": {"name": "new"}}}, status=status)


@pytest.mark.parametrize("interrupted_at", [BEFORE_REMOVAL, CREATION, "PATCH .*/status", "POST .*/secrets", "DELETE"])
async def test_the_status_and_the_secrets_survive_an_interruption(cluster, interrupted_at):
    await cluster.interrupt(APP, interrupted_at)
    assert await cluster.undelete(APP) == 0
    metadata = cluster.metadata("Component", "app")
    assert metadata["annotations"] == {}
    assert status_of(cluster)["keyFingerprint"] == "original"
    assert "ownerReferences" not in cluster.metadata("Secret", "history")
    assert cluster.get("Secret", hooks_secret_name(metadata["uid"]))["data"] == {"content": HOOKS_SECRET}
    assert cluster.get("Secret", HOOKS_SECRET) is None
    assert cluster.saved_names() == []


async def test_the_secrets_lose_their_owner_before_the_component_is_removed(cluster):
    await cluster.interrupt(APP, CREATION)
    assert cluster.writes[-1] == "PATCH Component/app"
    for name in ("history", HOOKS_SECRET):
        assert "ownerReferences" not in cluster.metadata("Secret", name)


async def test_secrets_that_are_already_gone_are_no_obstacle(cluster):
    cluster.drop("Secret", "history")
    cluster.drop("Secret", HOOKS_SECRET)
    assert await cluster.undelete(APP) == 0


async def test_an_edit_after_an_interruption_is_kept(cluster):
    await cluster.interrupt(APP, BEFORE_REMOVAL)
    cluster.edit("Component", "app", spec={"path": "edited"})
    assert await cluster.undelete(APP) == 0
    assert cluster.get("Component", "app")["spec"]["path"] == "edited"


@pytest.mark.parametrize("words", [f"{APP} -n other", "component/other", "component/net"])
async def test_the_journal_is_used_only_for_the_named_kind_namespace_and_name(cluster, words):
    cluster.add_deleted("VPC", "net")
    await cluster.interrupt("vpc/net", "POST")
    await cluster.interrupt(APP, CREATION)
    await cluster.assert_fails(words, "there is no Component")


async def test_a_component_that_is_not_being_deleted_is_not_changed(cluster):
    cluster.edit("Component", "app", metadata={"deletionTimestamp": None})
    assert await cluster.undelete(APP) == 0
    cluster.edit("Component", "app", metadata={"annotations": {UNDELETE: "earlier"}})
    await cluster.assert_fails(APP, "interrupted on another machine")
    assert cluster.writes == []


@pytest.mark.parametrize("refused", [CREATION, "/status", "PATCH .*/secrets", "GET .*/secrets", "POST .*/secrets"])
async def test_a_missing_permission_only_pauses_the_deletion(cluster, refused):
    cluster.respond(f"{refused}|/selfsubjectreviews", 403)
    await cluster.assert_fails(APP, "injected failure.* The deletion is paused")
    assert cluster.writes == ["PATCH Component/app"]
    assert UNDELETE in cluster.metadata("Component", "app")["annotations"]
    assert cluster.saved_names() == []
    cluster.end_faults()
    assert await cluster.undelete(APP) == 0
    assert status_of(cluster)["keyFingerprint"] == "original"


async def advice_for_member(cluster, refused="/status", user="Doe, Jane"):
    """Runs `undelete` as a user for whom these requests are forbidden, and returns the commands in the error."""
    cluster.respond(refused, 403)
    cluster.respond("/selfsubjectreviews", 201, {"status": {"userInfo": {"username": user}}})
    with pytest.raises(CommandError) as raised:
        await cluster.undelete(APP)
    return [advice.command_line for advice in raised.value.message.advice]


def continuation_of(name):
    return f"kubectl annotate component.core.cs.sap.com/{name} -n default {UNDELETE}-"


async def test_without_the_permission_for_the_status_all_dependents_are_paused_and_the_grant_is_named(cluster):
    add_hook(cluster)
    hooks = status_of(cluster)["inventory"]
    set_status(cluster, inventory=[*hooks, deleted_record("Component", "child")])
    cluster.add_deleted("Component", "child", owned_by("app"), status={"inventory": [deleted_record("VPC", "net")]})
    cluster.add_deleted("VPC", "net", owned_by("child"))
    assert await advice_for_member(cluster) == [
        (
            "kubectl -n default create role undelete-app-by-Doe-Jane --verb=patch "
            "--resource=components.core.cs.sap.com/status --resource-name=app --resource-name=child && "
            "kubectl -n default create rolebinding undelete-app-by-Doe-Jane --role=undelete-app-by-Doe-Jane "
            "'--user=Doe, Jane'"
        ),
        continuation_of("app"),
        continuation_of("child"),
    ]
    assert UNDELETE in cluster.metadata("Component", "child")["annotations"]
    assert cluster.metadata("VPC", "net")["annotations"][MODE] == "observe"
    assert cluster.is_deleting("Job", "hook")

    cluster.end_faults()
    assert await cluster.undelete(APP) == 0
    assert not cluster.is_deleting("Component", "child")
    assert not cluster.is_deleting("VPC", "net")
    assert MODE not in cluster.metadata("VPC", "net")["annotations"]


async def test_a_dependent_that_cannot_be_paused_is_named_and_the_others_are_paused(cluster, capsys):
    add_hook(cluster)
    hooks = status_of(cluster)["inventory"]
    set_status(cluster, inventory=[*hooks, deleted_record("VPC", "net"), deleted_record("Component", "child")])
    cluster.add_deleted("VPC", "net", owned_by("app"))
    cluster.add_deleted("Component", "child", owned_by("app"))
    assert continuation_of("child") in await advice_for_member(cluster, "/status|PATCH .*/vpcs|DELETE")
    printed = capsys.readouterr().out
    assert "THE DELETION OF VPC default/net MAY CONTINUE" in printed
    assert "A DELETE HOOK MAY CONTINUE" in printed


@pytest.mark.parametrize(("refused", "user"), [(CREATION, "jane"), ("/status", "")])
async def test_the_grant_is_named_only_for_the_status_and_a_known_user(cluster, refused, user):
    assert await advice_for_member(cluster, refused, user) == [continuation_of("app")]


async def test_a_refused_pause_is_not_reported_as_a_pause(cluster):
    cluster.respond("PATCH", 403)
    await cluster.assert_fails(APP, "^cannot change Component default/app(?!.*paused)")


async def test_an_approval_with_which_a_tool_has_created_the_component_is_removed(cluster):
    cluster.before(CREATION, lambda: create_by_tool(cluster, {"annotations": {APPROVE: "release:old,by:boss"}}))
    assert await cluster.undelete(APP) == 0
    assert cluster.metadata("Component", "app")["annotations"] == {}


async def test_a_component_is_refused_only_while_its_namespace_is_being_deleted(cluster):
    cluster.add("Namespace", "default", DELETING)
    await cluster.assert_fails(APP, "the Namespace of .* is being deleted")
    assert cluster.writes == []
    cluster.add("Namespace", "default")
    assert await cluster.undelete(APP) == 0


async def test_a_component_whose_parent_is_being_deleted_is_refused(cluster):
    cluster.edit("Component", "app", metadata=owned_by("parent"))
    cluster.add_deleted("Component", "parent", status={"inventory": [record("Component", "app")]})
    await cluster.assert_fails(APP, "default/parent is being deleted")
    assert cluster.writes == []


async def test_a_component_with_an_invalid_status_is_refused(cluster):
    set_status(cluster, inventory=[{}])
    await cluster.assert_fails(APP, "status cannot be read")
    assert cluster.writes == []


async def test_the_component_is_kept_until_the_operator_confirms_the_pause(cluster):
    cluster.reconcile = lambda obj: None
    await cluster.assert_fails(APP, "did not confirm")
    assert cluster.is_deleting("Component", "app")


@pytest.mark.parametrize("change", [UndeleteCluster.add, UndeleteCluster.drop])
async def test_nothing_is_written_if_the_component_is_replaced_or_gone_before_the_pause(cluster, change):
    cluster.before("PATCH", lambda: change(cluster, "Component", "app"))
    assert await cluster.undelete(APP) == 1
    assert cluster.writes == []


async def test_the_finalizer_is_kept_if_the_pause_has_ended(cluster):
    cluster.before(BEFORE_REMOVAL, lambda: cluster.edit("Component", "app", metadata={"annotations": None}))
    await cluster.assert_fails(APP, "its deletion continues")
    assert cluster.is_deleting("Component", "app")


async def test_an_old_component_that_remains_is_not_taken_for_the_new_one(cluster):
    cluster.before(CREATION, lambda: cluster.add_deleted("Component", "app"))
    await cluster.assert_fails(APP, "changed while it was being replaced")


async def test_a_component_can_be_undeleted_twice(cluster):
    assert await cluster.undelete(APP) == 0
    cluster.edit("Component", "app", metadata={"deletionTimestamp": DELETED_AT})
    assert await cluster.undelete(APP) == 0


async def test_the_new_component_keeps_foreign_finalizers_and_only_the_owners_that_certainly_remain(cluster):
    owners = []
    for name, metadata in {"remains": {}, "deleted": DELETING, "replaced": {"uid": "new"}, "hidden": {}}.items():
        cluster.add("ConfigMap", name, {"uid": name, **metadata})
        owners.append({"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": name})
    cluster.respond("/hidden", 403)
    kept = [*cluster.metadata("Component", "app")["finalizers"], "example.org/other"]
    finalizers = [*kept, "orphan", "foregroundDeletion", SAP_OPERATOR_NAME]
    cluster.edit("Component", "app", metadata={"ownerReferences": owners, "finalizers": finalizers, **owned_by("top")})
    assert await cluster.undelete(APP) == 0
    expected = {"ownerReferences": owners[:1], "finalizers": kept, **owned_by("top")}
    assert expected.items() <= cluster.metadata("Component", "app").items()


async def test_a_component_that_was_installed_again_keeps_its_status(cluster):
    await cluster.interrupt(APP, CREATION)
    create_by_tool(cluster, appliedGeneration=1, keyFingerprint="new")
    assert await cluster.undelete(APP) == 0
    assert status_of(cluster)["keyFingerprint"] == "new"


async def test_a_component_that_a_tool_creates_first_has_the_records_of_both(cluster):
    set_status(cluster, inventory=[record(PVC, "old"), record(PVC, "both")])
    hook = record("Job", "hook", hook={"operation": 1})
    cluster.before(CREATION, lambda: create_by_tool(cluster, inventory=[record(PVC, "both"), record(PVC, "new"), hook]))
    assert await cluster.undelete(APP) == 0
    assert [entry["name"] for entry in status_of(cluster)["inventory"]] == ["old", "both", "new"]


async def test_a_deleted_successor_without_the_status_is_replaced_too(cluster):
    await cluster.interrupt(APP, CREATION)
    create_by_tool(cluster, DELETING, appliedGeneration=1, createdAt=DELETED_AT)
    assert await cluster.undelete(APP) == 0
    assert status_of(cluster)["keyFingerprint"] == "original"


async def test_the_status_is_not_written_to_a_component_that_has_replaced_the_new_one(cluster):
    cluster.before("PATCH .*/status", lambda: create_by_tool(cluster))
    await cluster.assert_fails(APP, "cannot write the status")
    assert "keyFingerprint" not in status_of(cluster)


async def test_the_component_stays_paused_and_saved_if_its_status_is_always_overwritten(cluster):
    cluster.respond("PATCH .*/status", 200)
    await cluster.assert_fails(APP, "cannot write the status")
    assert UNDELETE in cluster.metadata("Component", "app")["annotations"]
    assert cluster.saved_names() == ["app"]


@pytest.mark.parametrize("metadata", [DELETING, DELETING | {"finalizers": []}], ids=["deleting", "gone"])
async def test_a_component_that_is_deleted_again_is_no_success(cluster, metadata):
    cluster.before("DELETE .*/secrets", lambda: cluster.edit("Component", "app", metadata=metadata))
    assert await cluster.undelete(APP) == 1


@pytest.mark.parametrize(
    ("kind", "metadata", "code", "text"),
    [
        (PVC, None, 1, "WITHOUT THEIR DATA"),
        (PVC, DELETING, 1, "COPY THEIR DATA NOW"),
        ("StatefulSet", DELETING, 1, "COPY THEIR DATA NOW"),
        ("StatefulSet", None, 0, "without any data or volumes"),
        (PVC, {}, 0, "Undeleted"),
        ("ConfigMap", None, 0, "Deleted already, and created again:"),
        ("ConfigMap", DELETING, 0, "created again afterwards"),
    ],
)
async def test_lost_data_is_named_and_fails_the_command(cluster, capsys, kind, metadata, code, text):
    """`metadata` is that of the dependent, or None if the dependent is gone."""
    set_status(cluster, inventory=[deleted_record(kind, "data")])
    if metadata is not None:
        policy = {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}, "volumeClaimTemplates": [{}]}
        cluster.add(kind, "data", metadata, spec=policy if kind == "StatefulSet" else {})
    assert await cluster.undelete(APP) == code
    assert text in " ".join(capsys.readouterr().out.split())
    assert not cluster.is_deleting("Component", "app")


async def test_a_dependent_in_another_cluster_is_not_confused_with_a_local_object(cluster, capsys):
    waiting = record(PVC, "waiting", since=DELETED_AT, phase="ScheduledForDeletion")
    set_status(cluster, cluster=FAR, inventory=[deleted_record("VPC", "net"), waiting])
    cluster.add_deleted("VPC", "net")
    await cluster.undelete(APP)
    assert cluster.is_deleting("VPC", "net")
    printed = capsys.readouterr().out
    assert "Possibly deleted" in printed
    assert "default/waiting" not in printed


async def test_dependents_are_undeleted_unless_they_were_pruned_before(cluster):
    dependents = [("VPC", "net"), ("Project", "shop"), ("Component", "child")]
    inventory = [deleted_record(kind, name) for kind, name in dependents]
    set_status(cluster, inventory=[*inventory, record("Project", "pruned", since=CREATED_AT)])
    for kind, name in (*dependents, ("Project", "pruned")):
        cluster.add_deleted(kind, name, owned_by("app"))
    assert await cluster.undelete(APP) == 0
    assert not any(cluster.is_deleting(kind, name) for kind, name in dependents)
    assert cluster.is_deleting("Project", "pruned")


async def test_a_lost_dependent_fails_the_command_but_the_rest_works_again(cluster):
    set_status(cluster, inventory=[deleted_record("VPC", "lost"), deleted_record("VPC", "net")])
    cluster.add_deleted("VPC", "lost", status={"cloudState": "Deleting"})
    cluster.add_deleted("VPC", "net")
    assert await cluster.undelete(APP) == 1
    assert not cluster.is_deleting("VPC", "net")
    assert UNDELETE not in cluster.metadata("Component", "app")["annotations"]


async def test_the_component_stays_paused_while_only_the_journal_has_a_dependent(cluster):
    """Otherwise the Component would create the object again, with a second cloud resource."""
    set_status(cluster, inventory=[deleted_record("VPC", "net")])
    cluster.add_deleted("VPC", "net")
    cluster.before("POST .*/vpcs", lambda: cluster.respond("POST .*/vpcs", 503))
    await cluster.assert_fails(APP, "cannot create VPC")
    assert UNDELETE in cluster.metadata("Component", "app")["annotations"]
    cluster.end_faults()
    assert await cluster.undelete(APP) == 0
    assert cluster.get("VPC", "net")


@pytest.mark.parametrize(("kind", "result"), [("Job", None), ("Pod", None), ("Job", "Failed")])
async def test_a_delete_hook_loses_our_finalizer_and_is_deleted_only_while_it_runs(cluster, kind, result):
    add_hook(cluster, kind, result=result)
    assert await cluster.undelete(APP) == 0
    assert cluster.is_deleting(kind, "hook") == (result is None)
    assert cluster.metadata(kind, "hook")["finalizers"] == ["example.org/other"]


@pytest.mark.parametrize(("run", "location"), [({"id": "run-0"}, None), ({"event": "pre-upgrade"}, None), ({}, FAR)])
async def test_a_job_of_another_run_event_or_cluster_is_not_changed(cluster, run, location):
    add_hook(cluster, **run)
    set_status(cluster, cluster=location)
    assert await cluster.undelete(APP) == 0
    assert not any("Job" in write for write in cluster.writes)


async def test_a_pod_with_the_name_of_a_hook_of_another_kind_is_not_deleted(cluster):
    add_hook(cluster, "Pod")
    add_hook(cluster, "ConfigMap")
    assert await cluster.undelete(APP) == 0
    assert not cluster.is_deleting("Pod", "hook")


@pytest.mark.parametrize("method", ["DELETE", "PATCH"])
async def test_a_job_that_has_replaced_the_hook_is_not_changed(cluster, method):
    add_hook(cluster)
    cluster.before(f"{method} .*/jobs", lambda: cluster.add("Job", "hook", {"finalizers": ["first", "second"]}))
    await cluster.assert_fails(APP, "cannot stop the hook")
    assert f"{method} Job/hook" not in cluster.writes


async def test_a_hook_that_cannot_be_read_does_not_count_as_stopped(cluster):
    add_hook(cluster)
    cluster.respond("/jobs", 503)
    await cluster.assert_fails(APP, "cannot stop the hook")


def restored_status(cluster, **status):
    set_status(cluster, **status)
    return status_before_deletion(read_component(cluster.get("Component", "app")))


def test_only_the_changes_of_the_deletion_are_reversed_in_the_inventory(cluster):
    pruned = record(PVC, "pruned", since=CREATED_AT)
    inventory = [
        deleted_record(PVC, "data", settled=True),
        deleted_record("Secret", "password", reconcilePolicy="Once"),
        pruned,
        record("Job", "hook", hook={"event": "post-delete", "operation": 1}),
    ]
    assert restored_status(cluster, inventory=inventory)["inventory"] == [
        record(PVC, "data", digest=""),
        record("Secret", "password", reconcilePolicy="Once", digest=ONCE_DIGEST),
        pruned,
    ]


def test_saved_records_are_used_once_and_the_observations_of_the_deletion_are_dropped(cluster):
    inventory = [record("Job", "migrate", phase="Completed")]
    packed = b64encode(zlib.compress(json.dumps({"inventory": inventory}).encode())).decode()
    observed = {"existingObjects": {"digest": "uids", "since": CREATED_AT}, "unconfirmed": ["data"]}
    status = restored_status(cluster, beforeDeletion=packed, **observed)
    assert status["inventory"] == inventory
    assert status.keys().isdisjoint({"beforeDeletion", "operation", *observed})


@pytest.mark.parametrize(
    ("operation", "applied", "expected"),
    [
        ({}, 1, ("Install", "Done")),
        ({"revision": 2}, None, ("Install", "Objects")),
        ({"revision": 2}, 1, ("Upgrade", "Done")),
        ({"takeover": {"offset": 3}}, 1, ("Upgrade", "Done")),
        ({"rollback": {"to": 1}}, 1, ("Rollback", "Done")),
        ({"type": "Upgrade", "stage": "PostHooks"}, 1, ("Upgrade", "PostHooks")),
    ],
)
def test_the_operation_continues_without_repeating_its_hooks(cluster, operation, applied, expected):
    restored = restored_status(cluster, operation=operation, appliedGeneration=applied)["operation"]
    assert (restored["type"], restored["stage"]) == expected


async def test_a_bare_name_means_the_component_in_its_plugin(cluster):
    cluster.add_deleted("VPC", "app")
    assert await cluster.run("component undelete app") == 0
    assert cluster.is_deleting("VPC", "app")


async def test_the_pods_of_a_running_hook_are_deleted_with_its_job(cluster):
    add_hook(cluster)
    cluster.edit("Job", "hook", metadata={"finalizers": None})
    assert await cluster.undelete(APP) == 0
    assert cluster.delete_options[0]["propagationPolicy"] == "Background"


async def test_a_second_run_fails_if_a_dependent_was_lost_in_the_meantime(cluster):
    set_status(cluster, inventory=[deleted_record("VPC", "net")])
    await cluster.interrupt(APP, CREATION)
    cluster.add_deleted("VPC", "net", status={"cloudState": "Deleting"})
    assert await cluster.undelete(APP) == 1


async def test_a_successor_that_is_not_being_deleted_keeps_its_finalizers_and_field_managers(cluster):
    cluster.edit("Component", "app", metadata={"managedFields": [{"manager": "old"}]})
    await cluster.interrupt(APP, CREATION)
    metadata = {"finalizers": ["example.org/other"], "managedFields": [{"manager": "new"}]}
    create_by_tool(cluster, metadata)
    assert await cluster.undelete(APP) == 0
    assert metadata.items() <= cluster.metadata("Component", "app").items()


async def test_an_old_journal_does_not_replace_the_newer_status_of_a_deleted_successor(cluster):
    await cluster.interrupt(APP, "DELETE")
    cluster.edit("Component", "app", metadata=DELETING, status={"inventory": [record(PVC, "newer")]})
    assert await cluster.undelete(APP) == 0
    assert status_of(cluster)["inventory"] == [record(PVC, "newer")]


async def test_the_new_component_is_created_only_after_its_deleted_blueprint_is_gone(cluster):
    cluster.add("Blueprint", "app", DELETING)
    asyncio.get_running_loop().call_later(3, cluster.drop, "Blueprint", "app")
    blueprints = []
    cluster.before(CREATION, lambda: blueprints.append(cluster.get("Blueprint", "app")))
    assert await cluster.undelete(APP) == 0
    assert blueprints == [None]


async def test_a_component_that_the_operator_does_not_resume_is_no_success(cluster):
    def stop_operator():
        cluster.reconcile = lambda obj: None

    cluster.before("DELETE .*/secrets", stop_operator)
    await cluster.assert_fails(APP, "did not confirm")


async def test_a_dependent_that_cannot_be_read_for_a_moment_is_not_skipped(cluster):
    set_status(cluster, inventory=[deleted_record("BlockStorage", "disk")])
    cluster.add_deleted("BlockStorage", "disk")
    cluster.respond("/blockstorages/disk", 503)
    await cluster.assert_fails(APP, "cannot read BlockStorage")
    cluster.end_faults()
    assert await cluster.undelete(APP) == 0
    assert not cluster.is_deleting("BlockStorage", "disk")


async def test_a_component_is_undeleted_without_a_permission_for_cloud_objects(cluster):
    set_status(cluster, inventory=[deleted_record("VPC", "net")])
    cluster.respond("arubacloud", 403)
    await cluster.undelete(APP)
    assert UNDELETE not in cluster.metadata("Component", "app")["annotations"]


async def test_a_component_without_stored_revisions_or_hooks_needs_no_permission_for_secrets(cluster):
    set_status(cluster, operation={"storedHooks": None}, history=[{"revision": 1}])
    cluster.respond("/secrets", 403)
    assert await cluster.undelete(APP) == 0


@pytest.mark.parametrize(
    ("fields", "code"),
    [
        ({"since": CREATED_AT}, 0),
        ({"phase": "Completed"}, 0),
        ({"phase": "ScheduledForApplication"}, 0),
        ({"phase": "ScheduledForApplication", "lastAppliedAt": CREATED_AT}, 1),
    ],
    ids=["pruned", "purged", "never-created", "waiting-for-an-update"],
)
async def test_a_missing_pvc_is_a_loss_only_if_it_existed_and_was_needed(cluster, fields, code):
    records = json.dumps({"inventory": [record(PVC, "data", **fields)]})
    set_status(cluster, beforeDeletion=b64encode(zlib.compress(records.encode())).decode())
    assert await cluster.undelete(APP) == code


async def test_a_resumed_component_is_no_success_before_its_requested_pass(cluster):
    cluster.edit("Component", "app", metadata={"annotations": {RECONCILE_AT: "not handled"}})
    await cluster.assert_fails(APP, "did not confirm")


async def test_a_component_that_is_gone_after_it_was_found_is_no_success(cluster):
    def drop_before_next_read(_obj):
        cluster.before("GET", lambda: cluster.drop("Component", "app"))

    cluster.reconcile = drop_before_next_read
    await cluster.assert_fails(APP, "too late")


async def test_the_new_component_has_the_age_and_the_field_managers_of_the_old_one(cluster):
    managers = [{"manager": "flux"}, {"manager": "operator", "subresource": "status"}]
    cluster.edit("Component", "app", metadata={"managedFields": managers})
    assert await cluster.undelete(APP) == 0
    assert status_of(cluster)["createdAt"] == CREATED_AT
    assert cluster.metadata("Component", "app")["managedFields"] == managers[:1]


async def test_a_second_run_does_not_pause_a_component_that_works_again(cluster):
    await cluster.interrupt(APP, "DELETE")
    cluster.edit("Component", "app", metadata={"annotations": None})
    cluster.writes.clear()
    assert await cluster.undelete(APP) == 0
    assert "PATCH Component/app" not in cluster.writes


@pytest.mark.parametrize("applied", [None, 1])
async def test_a_second_run_writes_the_status_again_if_a_late_pass_replaces_it(cluster, applied):
    set_status(cluster, appliedGeneration=applied)
    await cluster.interrupt(APP, "DELETE")
    cluster.before("PATCH .*/components/app$", lambda: cluster.edit("Component", "app", status=None))
    assert await cluster.undelete(APP) == 0
    assert status_of(cluster)["keyFingerprint"] == "original"


async def test_a_pause_that_has_ended_after_the_component_was_saved_is_not_renewed(cluster):
    """The saved status may no longer say what the deletion has done."""
    add_hook(cluster)
    cluster.before("DELETE .*/jobs", lambda: cluster.edit("Component", "app", metadata={"annotations": None}))
    await cluster.assert_fails(APP, "its deletion continues")


async def test_the_component_stays_saved_if_its_name_is_taken_only_for_a_moment(cluster):
    cluster.respond(CREATION, 409)
    await cluster.assert_fails(APP, "changed while it was being replaced")
    assert cluster.saved_names() == ["app"]


async def test_the_component_stays_saved_if_the_new_one_is_gone_before_it_has_the_status(cluster):
    cluster.before("PATCH .*/status", lambda: cluster.drop("Component", "app"))
    await cluster.assert_fails(APP, "cannot write the status")
    assert cluster.saved_names() == ["app"]


async def test_a_component_without_a_source_object_is_undeleted(cluster):
    source = {"blueprint": None, "httpRepository": {"url": "https://files.test/app.tgz"}}
    cluster.edit("Component", "app", spec={"sourceRef": source})
    assert await cluster.undelete(APP) == 0


async def test_a_saved_component_does_not_make_the_name_of_a_cloud_object_ambiguous(cluster):
    await cluster.interrupt(APP, CREATION)
    cluster.add_deleted("VPC", "app")
    assert await cluster.undelete("app") == 0
    assert cluster.get("Component", "app") is None


def test_a_schedule_is_left_to_its_component_to_create_again(cluster):
    cluster.objects.catalog = discover()
    assert not can_undelete(cluster.objects, cloud_key("BackupSchedule", "default", "nightly"))


async def test_one_of_several_interrupted_runs_is_enough_to_fail_the_command(cluster):
    set_status(cluster, inventory=[deleted_record("VPC", "net")])
    await cluster.interrupt(APP, CREATION)
    journal = UndeleteJournal(SERVER, os.environ)
    [saved] = journal.load_unfinished(cluster.objects.catalog).values()
    journal.save(saved)
    cluster.add_deleted("VPC", "net")
    cluster.before("PATCH .*/vpcs", lambda: cluster.drop("VPC", "net"))
    assert await cluster.undelete(APP) == 1
    assert cluster.saved_names() == []


async def test_a_dependent_that_disappears_during_the_run_is_left_to_the_component(cluster):
    set_status(cluster, inventory=[deleted_record("VPC", "first"), deleted_record("VPC", "second")])
    cluster.add_deleted("VPC", "first")
    cluster.add_deleted("VPC", "second")
    cluster.before("POST .*/vpcs", lambda: cluster.drop("VPC", "second"))
    await cluster.undelete(APP)
    assert UNDELETE not in cluster.metadata("Component", "app")["annotations"]


@pytest.mark.parametrize(("kind", "has_data"), [("BlockStorage", True), ("VPC", False)])
async def test_data_that_is_deleted_while_the_command_runs_is_reported_as_lost(cluster, capsys, kind, has_data):
    set_status(cluster, inventory=[deleted_record(kind, "late")])
    cluster.add_deleted(kind, "late")
    cluster.before("POST .*/components", lambda: cluster.drop(kind, "late"))
    assert await cluster.undelete(APP) == (1 if has_data else 0)
    assert ("WITHOUT THEIR DATA" in "".join(capsys.readouterr())) == has_data
    assert not cluster.is_deleting("Component", "app")


async def test_each_named_component_is_undeleted(cluster):
    cluster.add_deleted("Component", "second")
    assert await cluster.undelete(f"{APP} component/second") == 0
    assert not cluster.is_deleting("Component", "second")


async def test_lost_data_is_found_among_other_dependents_in_the_local_cluster(cluster):
    set_status(cluster, cluster=LOCAL, inventory=[deleted_record("ConfigMap", "settings"), deleted_record(PVC, "data")])
    assert await cluster.undelete(APP) == 1


async def test_one_of_several_volumes_that_is_lost_while_the_command_runs_fails_it(cluster):
    set_status(cluster, inventory=[deleted_record("BlockStorage", "first"), deleted_record("BlockStorage", "second")])
    cluster.add_deleted("BlockStorage", "first")
    cluster.add_deleted("BlockStorage", "second")
    cluster.before(CREATION, lambda: cluster.drop("BlockStorage", "second"))
    assert await cluster.undelete(APP) == 1


async def test_each_delete_hook_in_the_local_cluster_is_stopped(cluster):
    add_hook(cluster, "Job")
    [job] = status_of(cluster)["inventory"]
    add_hook(cluster, "Pod")
    [pod] = status_of(cluster)["inventory"]
    set_status(cluster, cluster=LOCAL, inventory=[job, pod])
    assert await cluster.undelete(APP) == 0
    assert cluster.is_deleting("Job", "hook")
    assert cluster.is_deleting("Pod", "hook")


async def test_no_stored_revision_is_deleted_with_the_old_component(cluster):
    set_status(cluster, history=[{"revision": 1, "secret": "history"}, {"revision": 2, "secret": "second"}])
    cluster.add("Secret", "second", {"ownerReferences": [{"uid": "old-app"}]})
    assert await cluster.undelete(APP) == 0
    assert "ownerReferences" not in cluster.metadata("Secret", "second")


async def test_a_dependent_that_was_saved_together_with_its_owner_is_created_again(cluster):
    cluster.add_deleted("Project", "shop")
    cluster.add_deleted("VPC", "net")
    await cluster.interrupt("project/shop", "POST .*/vpcs")
    set_status(cluster, inventory=[deleted_record("VPC", "net")])
    assert await cluster.undelete(APP) == 0
    assert cluster.get("VPC", "net")


async def test_several_components_that_only_the_journal_has_are_created_again(cluster):
    cluster.add_deleted("Component", "second")
    await cluster.interrupt(APP, CREATION)
    await cluster.interrupt("component/second", CREATION)
    assert await cluster.undelete(f"{APP} component/second") == 0
    assert cluster.saved_names() == []


async def test_the_new_component_keeps_all_its_owners_and_field_managers(cluster):
    owners = []
    for name in ("first", "second"):
        cluster.add("ConfigMap", name, {"uid": name})
        owners.append({"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": name})
    metadata = {"ownerReferences": owners, "managedFields": [{"manager": "flux"}, {"manager": "kubectl"}]}
    cluster.edit("Component", "app", metadata=metadata)
    assert await cluster.undelete(APP) == 0
    assert metadata.items() <= cluster.metadata("Component", "app").items()


async def test_each_lost_volume_is_named_after_the_other_dependents(cluster, capsys):
    set_status(
        cluster,
        inventory=[
            deleted_record("ConfigMap", "settings"),
            deleted_record(PVC, "first"),
            deleted_record(PVC, "second"),
        ],
    )
    await cluster.undelete(APP)
    assert "default/second" in capsys.readouterr().out


async def test_the_new_component_keeps_its_annotations_except_the_mark_of_the_revert(cluster):
    cluster.edit("Component", "app", metadata={"annotations": {BACK_IN_SOURCE: "true", "team": "blue"}})
    assert await cluster.undelete(APP) == 0
    annotations = cluster.get("Component", "app")["metadata"]["annotations"]
    assert annotations["team"] == "blue"
    assert BACK_IN_SOURCE not in annotations


@pytest.mark.parametrize("is_revoked_meanwhile", [False, True])
async def test_the_component_is_not_removed_if_an_access_policy_refuses_the_new_one(cluster, is_revoked_meanwhile):
    denial = "ValidatingAdmissionPolicy 'access.core.cs.sap.com' with binding 'b' denied request: ci may not read it"

    def refuse():
        cluster.respond(CREATION, 403, {"message": denial})

    if is_revoked_meanwhile:
        cluster.before("PATCH .*/components/app$", refuse)
    else:
        refuse()
    await cluster.assert_fails(APP, "ci may not read it")
    assert cluster.get("Component", "app")["metadata"]["uid"] == "old-app"
