"""What `remove` refuses to delete. No operator runs, so a Component without a finalizer is gone at once."""

import asyncio
import json
from types import SimpleNamespace

import pytest

from hooks.cli.commands import remove
from hooks.cli.components.deployed import MANAGED_LABEL
from hooks.cli.objects.object_client import CommandError
from hooks.cli.previews import cloud
from hooks.common.kube_types.kind_description import KIND_DESCRIPTION
from hooks.component.model.names import DELETE_POLICY
from hooks.component.sources.secret_files import SECRET_TYPE
from tests.unit.cli.stored_cluster import CRD, DELETING, PVC, StoredCluster, owned_by, record

REMOVE = "component remove app --timeout 1s"
DEPLOYED = {"labels": {MANAGED_LABEL: "true"}}
SOURCE_FIELDS = {"Blueprint": "blueprint", "GitRepository": "fluxGitRepository"}
FILES = "blueprint-files-app"


def deployed(source="Blueprint", inventory=()):
    """Returns a cluster with the Component app, its source from `deploy`, and the objects of its inventory."""
    cluster = StoredCluster()
    cluster.add(source, "app", DEPLOYED)
    spec = {"sourceRef": {SOURCE_FIELDS[source]: {"name": "app"}}}
    cluster.add("Component", "app", spec=spec, status={"inventory": list(inventory)})
    for entry in inventory:
        cluster.add(entry["kind"], entry["name"], owned_by("app"), spec={})
    return cluster


def add_secret_files(cluster, secret_type=SECRET_TYPE, digest="digest"):
    cluster.edit("Blueprint", "app", spec={"secretFilesDigest": digest})
    cluster.add("Secret", FILES, type=secret_type)


def describe_databases(cluster, **description):
    cluster.add(CRD, "databases.example.org", {"annotations": {KIND_DESCRIPTION: json.dumps(description)}})


async def assert_refused(cluster, text):
    with pytest.raises(CommandError, match=text):
        await cluster.run(REMOVE)
    assert cluster.writes == []


async def test_the_component_is_deleted_first_and_its_source_last():
    cluster = deployed()
    add_secret_files(cluster)
    assert await cluster.run(REMOVE) == 0
    assert cluster.writes == ["DELETE Component/app", f"DELETE Secret/{FILES}", "DELETE Blueprint/app"]


async def test_a_dry_run_deletes_nothing():
    cluster = deployed()
    assert await cluster.run(f"{REMOVE} --dry-run --delete-data") == 0
    assert cluster.writes == []


async def test_a_second_run_deletes_the_source_of_a_component_that_is_gone():
    cluster = deployed()
    cluster.drop("Component", "app")
    assert await cluster.run(REMOVE) == 0
    assert cluster.writes == ["DELETE Blueprint/app"]


@pytest.mark.parametrize("name", ["vpc/app", "app other", "component/"])
async def test_only_the_name_of_one_component_is_accepted(name):
    with pytest.raises(CommandError, match="is not a Component name"):
        await deployed().run(f"component remove {name}")


@pytest.mark.parametrize("kind", ["Kustomization", "HelmChart"])
@pytest.mark.parametrize(
    ("namespace", "reference", "is_kept"),
    [
        pytest.param("default", {}, True, id="same Namespace"),
        pytest.param("other", {"namespace": "default"}, True, id="from another Namespace"),
        pytest.param("other", {}, False, id="within another Namespace"),
        pytest.param("default", {"namespace": "other"}, False, id="to another Namespace"),
        pytest.param("default", {"name": "other"}, False, id="another name"),
        pytest.param("default", {"kind": "Bucket"}, False, id="another kind"),
    ],
)
async def test_a_git_repository_is_kept_if_flux_reads_it(kind, namespace, reference, is_kept):
    cluster = deployed("GitRepository")
    spec = {"sourceRef": {"kind": "GitRepository", "name": "app", **reference}}
    cluster.add(kind, "reader", {"namespace": namespace}, spec=spec)
    assert await cluster.run(REMOVE) == 0
    assert bool(cluster.get("GitRepository", "app")) == is_kept


@pytest.mark.parametrize(
    ("metadata", "source", "is_kept"),
    [
        ({"name": "other"}, {"blueprint": {"name": "app"}}, True),
        ({"namespace": "other"}, {"blueprint": {"name": "app", "namespace": "default"}}, True),
        ({"namespace": "other"}, {"blueprint": {"name": "app"}}, False),
        ({"name": "other"}, {"fluxGitRepository": {"name": "app"}}, False),
        ({"name": "other", **DELETING}, {"blueprint": {"name": "app"}}, False),
    ],
)
async def test_a_blueprint_and_its_secret_are_kept_if_another_component_uses_them(metadata, source, is_kept):
    cluster = deployed()
    add_secret_files(cluster)
    cluster.add("Component", "app", metadata, spec={"sourceRef": source})
    assert await cluster.run(REMOVE) == 0
    assert bool(cluster.get("Blueprint", "app")) == is_kept
    assert bool(cluster.get("Secret", FILES)) == is_kept


@pytest.mark.parametrize("code", [403, 503])
@pytest.mark.parametrize("path", ["v1alpha1/components", "v1/kustomizations", "v1/helmcharts"])
async def test_a_source_is_kept_if_its_users_cannot_be_listed_in_all_namespaces(path, code):
    cluster = deployed("GitRepository")
    cluster.respond(path, code)
    assert await cluster.run(REMOVE) == 0
    assert cluster.writes == ["DELETE Component/app"]


async def test_removing_a_blueprint_needs_no_permission_for_flux():
    cluster = deployed()
    cluster.respond("fluxcd", 403)
    assert await cluster.run(REMOVE) == 0
    assert cluster.get("Blueprint", "app") is None


@pytest.mark.parametrize(("secret_type", "digest"), [("Opaque", "digest"), (SECRET_TYPE, None)])
async def test_a_secret_that_only_has_the_name_of_the_secret_files_is_kept(secret_type, digest):
    cluster = deployed()
    add_secret_files(cluster, secret_type, digest)
    assert await cluster.run(REMOVE) == 0
    assert cluster.get("Secret", FILES)


async def test_a_source_of_the_same_name_that_deploy_has_not_created_is_kept():
    cluster = deployed()
    cluster.add("GitRepository", "app")
    assert await cluster.run(REMOVE) == 0
    assert cluster.get("GitRepository", "app")


@pytest.mark.parametrize(
    ("kind", "change"),
    [
        ("Blueprint", {"metadata": {"labels": None}}),
        ("Component", {"spec": {"sourceRef": {"blueprint": {"name": "other"}}}}),
        ("Component", {"spec": {"sourceRef": {"blueprint": {"namespace": "other"}}}}),
    ],
)
async def test_a_component_that_deploy_has_not_created_is_refused(kind, change):
    cluster = deployed()
    cluster.edit(kind, "app", **change)
    await assert_refused(cluster, "does not use a source that deploy has created")


async def test_a_component_with_an_invalid_status_is_refused():
    cluster = deployed()
    cluster.edit("Component", "app", status={"inventory": [{"kind": PVC}]})
    await assert_refused(cluster, "status cannot be read")


@pytest.mark.parametrize(("namespace", "may_list_all"), [("other", True), ("default", False)])
async def test_a_dependency_of_another_component_is_refused(namespace, may_list_all):
    cluster = deployed()
    spec = {"dependencies": [{"name": "app", "namespace": "default"}]}
    cluster.add("Component", "web", {"namespace": namespace}, spec=spec)
    if not may_list_all:
        cluster.respond("v1alpha1/components", 403)
    await assert_refused(cluster, "these Components depend on default/app")


@pytest.mark.parametrize(
    ("source", "path", "code"),
    [
        ("Blueprint", "/components/app", 503),
        ("Blueprint", "/components$", 403),
        ("Blueprint", "/gitrepositories/app", 503),
        ("GitRepository", "/gitrepositories/app", 403),
        ("GitRepository", "/blueprints/app", 403),
    ],
)
async def test_nothing_is_deleted_after_a_failed_read(source, path, code):
    cluster = deployed(source)
    cluster.respond(f"GET .*{path}", code)
    await assert_refused(cluster, "nothing was deleted: .*injected failure")


async def test_data_is_deleted_only_with_consent():
    cluster = deployed(inventory=[record("ConfigMap", "settings"), record(PVC, "data")])
    await assert_refused(cluster, f"data would be lost with {PVC} default/data")
    assert await cluster.run(f"{REMOVE} --delete-data") == 0


@pytest.mark.parametrize("kind", [PVC, "StatefulSet", "BlockStorage"])
@pytest.mark.parametrize(("path", "code"), [("/data$", 403), ("/data$", 503), ("/apis$", 403)])
async def test_an_object_that_cannot_be_read_may_have_data(kind, path, code):
    cluster = deployed(inventory=[record(kind, "data")])
    cluster.respond(path, code)
    await assert_refused(cluster, "data would be lost")


async def test_an_object_whose_api_group_is_unavailable_may_have_data():
    cluster = deployed(inventory=[record("StatefulSet", "data")])
    cluster.unavailable_groups = {"apps", "batch"}
    await assert_refused(cluster, "data would be lost")


async def test_a_pvc_in_another_cluster_needs_consent_although_this_cluster_lacks_it():
    cluster = deployed(inventory=[record(PVC, "data")])
    cluster.drop(PVC, "data")
    cluster.edit("Component", "app", spec={"kubeConfig": {"secretRef": {"name": "far"}}})
    await assert_refused(cluster, "data would be lost")


@pytest.mark.parametrize("can_list_pvcs", [True, False])
async def test_an_object_that_may_own_a_pvc_needs_consent(can_list_pvcs):
    cluster = deployed(inventory=[record("Database", "db")])
    owner = cluster.get("Database", "db")
    reference = {"apiVersion": owner["apiVersion"], "kind": "Database", "name": "db"}
    cluster.add(PVC, "data", {"ownerReferences": [reference | {"uid": owner["metadata"]["uid"]}]})
    if not can_list_pvcs:
        cluster.respond("/persistentvolumeclaims$", 503)
    await assert_refused(cluster, "data would be lost")


async def test_the_data_of_a_child_component_needs_consent():
    cluster = deployed(inventory=[record("Component", "child")])
    spec = {"sourceRef": {"blueprint": {"name": "child"}}}
    cluster.edit("Component", "child", spec=spec, status={"inventory": [record(PVC, "data")]})
    cluster.add(PVC, "data", owned_by("child"))
    await assert_refused(cluster, "data would be lost")


@pytest.mark.parametrize("entry", [record("ConfigMap", "a"), record(CRD, "a"), record(PVC, "a", deletePolicy="Orphan")])
async def test_an_unreadable_object_needs_no_consent_if_its_record_rules_out_a_loss(entry):
    cluster = deployed(inventory=[entry])
    cluster.respond("/a$", 403)
    assert await cluster.run(REMOVE) == 0


async def test_an_unreadable_pvc_that_is_only_protected_from_pruning_needs_consent():
    cluster = deployed(inventory=[record(PVC, "data", deletePolicy="OrphanOnApply")])
    cluster.respond("/data$", 403)
    await assert_refused(cluster, "data would be lost")


@pytest.mark.parametrize(
    "metadata", [owned_by("other"), owned_by("app", "not-default"), {"annotations": {DELETE_POLICY: "orphan"}}]
)
async def test_a_foreign_or_protected_pvc_is_listed_as_kept(metadata, capsys):
    cluster = deployed(inventory=[record(PVC, "data"), record("ConfigMap", "settings")])
    cluster.edit(PVC, "data", metadata=metadata)
    assert await cluster.run(REMOVE) == 0
    deleted, kept = capsys.readouterr().out.split("Will be kept")
    assert "default/settings" in deleted
    assert "default/data" in kept
    assert "default/settings" not in kept


async def test_only_the_namespace_of_a_protected_object_needs_no_consent():
    inventory = [record(PVC, "data", deletePolicy="Orphan"), record("Namespace", "default"), record("Namespace", "b")]
    cluster = deployed(inventory=inventory)
    cluster.add(PVC, "by-hand", {"namespace": "b"})
    await assert_refused(cluster, r"data would be lost with Namespace b\b")


async def test_a_namespace_without_data_needs_no_consent():
    assert await deployed(inventory=[record("Namespace", "b")]).run(REMOVE) == 0


async def test_nothing_is_deleted_if_the_plan_for_the_cloud_fails(monkeypatch):
    async def failing_plan(*_arguments):
        return SimpleNamespace(succeeds=False)

    monkeypatch.setattr(cloud, "plan_writes", failing_plan)
    monkeypatch.setattr(cloud, "print_cloud_plan", lambda *_arguments: None)
    await assert_refused(deployed(inventory=[record("VPC", "net")]), "would not finish")


async def test_a_running_deletion_is_not_requested_again_and_keeps_its_source():
    cluster = deployed(inventory=[record(PVC, "data")])
    cluster.edit("Component", "app", metadata=DELETING)
    cluster.add("Component", "web", spec={"dependencies": [{"name": "app"}]})
    await assert_refused(cluster, "is still being deleted")


async def test_a_component_that_was_replaced_after_the_checks_is_not_deleted():
    cluster = deployed()
    cluster.before("DELETE", lambda: cluster.add("Component", "app"))
    await assert_refused(cluster, "cannot delete Component")


async def test_a_component_that_somebody_else_deletes_first_is_no_error():
    cluster = deployed()
    cluster.before("DELETE", lambda: cluster.drop("Component", "app"))
    assert await cluster.run(REMOVE) == 0


async def test_the_source_is_kept_if_the_component_is_created_again():
    cluster = deployed()
    cluster.before("DELETE", lambda: cluster.before("GET", lambda: cluster.add("Component", "app")))
    with pytest.raises(CommandError, match="somebody has created it again"):
        await cluster.run(REMOVE)
    assert cluster.writes == ["DELETE Component/app"]


async def test_the_source_is_kept_while_it_is_unknown_whether_the_component_is_gone():
    cluster = deployed()
    cluster.before("DELETE", lambda: cluster.respond("GET .*/components/app", 503))
    with pytest.raises(CommandError, match="is still being deleted"):
        await cluster.run(REMOVE)
    assert cluster.writes == ["DELETE Component/app"]


async def test_a_kind_whose_crd_says_that_it_has_data_needs_consent():
    cluster = deployed(inventory=[record("Database", "db")])
    describe_databases(cluster, data=True)
    await assert_refused(cluster, "data would be lost with Database")


async def test_a_deletion_that_a_protected_object_would_block_is_not_started():
    cluster = deployed(inventory=[record("Database", "db")])
    describe_databases(cluster, protectedBy=[{"annotation": "example.org/protected"}])
    cluster.edit("Database", "db", metadata={"annotations": {"example.org/protected": "true"}})
    await assert_refused(cluster, "nothing was deleted, because .*protected")


async def test_nothing_is_deleted_while_the_parts_of_an_object_are_unknown():
    cluster = deployed(inventory=[record("Database", "db")])
    describe_databases(cluster, partOf=[{"kind": "Database", "field": "spec.parent"}])
    cluster.respond("/databases$", 503)
    await assert_refused(cluster, "cannot check what depends on the objects")


async def test_a_namespace_needs_consent_although_it_contains_a_foreign_object():
    cluster = deployed(inventory=[record("ConfigMap", "a"), record("Namespace", "default")])
    cluster.edit("ConfigMap", "a", metadata=owned_by("other"))
    cluster.add(PVC, "by-hand")
    await assert_refused(cluster, "data would be lost with Namespace default")


async def test_a_component_that_orphans_its_objects_needs_no_consent():
    cluster = deployed(inventory=[record(PVC, "gone"), record(PVC, "hidden")])
    cluster.edit("Component", "app", spec={"deletePolicy": "Orphan"})
    cluster.drop(PVC, "gone")
    cluster.respond("/hidden$", 403)
    assert await cluster.run(REMOVE) == 0


@pytest.mark.parametrize("path", ["/customresourcedefinitions$", "/apis$"])
async def test_nothing_is_deleted_while_it_is_unknown_which_kinds_have_data(path):
    cluster = deployed(inventory=[record("Database", "db")])
    describe_databases(cluster, data=True)
    cluster.respond(path, 503)
    await assert_refused(cluster, "nothing was deleted")


async def test_removing_a_missing_component_needs_no_list_of_the_others():
    cluster = StoredCluster()
    cluster.respond("/components$", 403)
    assert await cluster.run(REMOVE) == 0


async def test_a_second_run_deletes_a_blueprint_whose_secret_is_gone():
    cluster = deployed()
    add_secret_files(cluster)
    cluster.drop("Secret", FILES)
    assert await cluster.run(REMOVE) == 0
    assert cluster.get("Blueprint", "app") is None


async def test_nothing_is_deleted_if_the_secret_files_cannot_be_read():
    cluster = deployed()
    add_secret_files(cluster)
    cluster.respond("/secrets/", 503)
    await assert_refused(cluster, "cannot read Secret")


def finish_deletion_after(cluster, seconds, reason="DeletionProcessing"):
    status = {"conditions": [{"type": "Ready", "status": "False", "reason": reason}]}
    cluster.edit("Component", "app", metadata=DELETING, status=status)
    asyncio.get_running_loop().call_later(seconds, cluster.drop, "Component", "app")


async def test_a_slow_deletion_is_awaited_for_longer_than_a_blocked_one(monkeypatch):
    monkeypatch.setattr(remove, "BLOCKED_LIMIT", 1)
    slow = deployed()
    finish_deletion_after(slow, 3)
    assert await slow.run("component remove app") == 0
    blocked = deployed()
    finish_deletion_after(blocked, 3, "DeletionBlocked")
    with pytest.raises(CommandError, match="is still being deleted"):
        await blocked.run("component remove app")


async def test_a_running_deletion_is_awaited_despite_an_obstacle():
    cluster = deployed(inventory=[record("Database", "db")])
    describe_databases(cluster, protectedBy=[{"field": "spec.protected"}])
    cluster.edit("Database", "db", spec={"protected": True})
    finish_deletion_after(cluster, 0.7)
    assert await cluster.run(REMOVE) == 0


@pytest.mark.parametrize(("succeeds", "is_running"), [(True, False), (False, True)])
async def test_the_plan_for_the_cloud_stops_neither_a_possible_nor_a_running_deletion(
    monkeypatch, succeeds, is_running
):
    async def plan(*_arguments):
        return SimpleNamespace(succeeds=succeeds)

    monkeypatch.setattr(cloud, "plan_writes", plan)
    monkeypatch.setattr(cloud, "print_cloud_plan", lambda *_arguments: None)
    cluster = deployed(inventory=[record("VPC", "net")])
    if is_running:
        finish_deletion_after(cluster, 0.7)
    assert await cluster.run(REMOVE) == 0


async def test_a_kind_that_is_no_longer_served_needs_no_consent():
    snapshot = record(PVC, "data") | {"group": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot"}
    cluster = deployed()
    cluster.edit("Component", "app", status={"inventory": [snapshot]})
    assert await cluster.run(REMOVE) == 0


@pytest.mark.parametrize("kind", ["ConfigMap", CRD])
async def test_an_object_without_data_needs_no_consent_even_if_pvcs_cannot_be_listed(kind):
    cluster = deployed(inventory=[record(kind, "a")])
    cluster.respond("/persistentvolumeclaims$", 503)
    assert await cluster.run(REMOVE) == 0


async def test_one_of_several_protected_objects_is_enough_to_keep_a_namespace():
    protected = [record(PVC, "data", deletePolicy="Orphan"), record("Namespace", "b", deletePolicy="Orphan")]
    assert await deployed(inventory=[*protected, record("Namespace", "default")]).run(REMOVE) == 0


def with_replica(*inventory):
    """Returns a cluster in which the Database replica is a part of the Component's Database db."""
    cluster = deployed(inventory=[record("Database", "db"), *inventory])
    parent = {"kind": "Database", "field": "spec.parent"}
    describe_databases(cluster, data=True, external=True, partOf=[parent], orphanedBy=[{"field": "spec.orphan"}])
    cluster.add("Database", "replica", spec={"parent": "db"})
    return cluster


async def test_the_data_of_a_part_outside_the_inventory_needs_consent():
    cluster = with_replica(record("ConfigMap", "kept", deletePolicy="Orphan"))
    await assert_refused(cluster, "data would be lost with .*default/replica")


async def test_data_that_is_kept_for_a_protected_part_needs_no_consent():
    cluster = with_replica()
    cluster.edit("Database", "replica", metadata={"annotations": {DELETE_POLICY: "orphan"}})
    assert await cluster.run(REMOVE) == 0


async def test_data_that_outlives_its_object_needs_no_consent():
    cluster = with_replica()
    cluster.edit("Database", "db", spec={"orphan": True})
    assert await cluster.run(REMOVE) == 0


async def test_one_depending_component_among_several_is_enough_to_refuse():
    cluster = deployed()
    cluster.add("Component", "unrelated")
    cluster.add("Component", "web", spec={"dependencies": [{"name": "app"}]})
    await assert_refused(cluster, "these Components depend on default/app")


@pytest.mark.parametrize(
    ("kind", "reference"),
    [
        ("Component", {"fluxGitRepository": {"name": "app"}}),
        ("Kustomization", {"kind": "GitRepository", "name": "app"}),
    ],
)
async def test_one_reader_among_several_objects_keeps_a_source(kind, reference):
    cluster = deployed("GitRepository")
    cluster.add(kind, "unrelated")
    cluster.add(kind, "web", spec={"sourceRef": reference})
    assert await cluster.run(REMOVE) == 0
    assert cluster.get("GitRepository", "app")


async def test_both_the_current_and_the_earlier_source_are_deleted():
    cluster = deployed("GitRepository")
    cluster.add("Blueprint", "app", DEPLOYED)
    assert await cluster.run(REMOVE) == 0
    assert sorted(cluster.writes) == ["DELETE Blueprint/app", "DELETE Component/app", "DELETE GitRepository/app"]


async def test_each_record_is_checked_for_data_if_the_objects_cannot_be_read():
    cluster = deployed(inventory=[record("ConfigMap", "settings"), record(PVC, "data")])
    cluster.respond("/apis$", 403)
    await assert_refused(cluster, "data would be lost")


async def test_each_part_with_data_is_named():
    cluster = with_replica()
    cluster.add("Database", "second", spec={"parent": "db"})
    await assert_refused(cluster, "data would be lost with .*default/second")


async def test_an_unreadable_protected_object_keeps_its_namespace_wherever_its_record_is():
    protected = [record("Namespace", "b", deletePolicy="Orphan"), record(PVC, "data", deletePolicy="Orphan")]
    cluster = deployed(inventory=[*protected, record("Namespace", "default")])
    cluster.respond("/data$", 403)
    assert await cluster.run(REMOVE) == 0


async def test_a_dry_run_names_everything_that_would_be_deleted(capsys):
    cluster = deployed(inventory=[record("ConfigMap", "settings"), record(PVC, "data")])
    await cluster.run(f"{REMOVE} --dry-run")
    printed = capsys.readouterr().out
    for text in ("default/settings", "default/data (WITH ITS DATA", "Blueprint default/app"):
        assert text in printed


def deployed_by_member(source):
    """Returns a cluster as a member of a team sees it, who can list nothing in all Namespaces."""
    cluster = deployed(source)
    cluster.respond(r"/v1\w*/(components|kustomizations|helmcharts)$", 403)
    return cluster


@pytest.mark.parametrize(("source", "is_kept"), [("Blueprint", False), ("GitRepository", True)])
async def test_a_member_deletes_only_a_source_whose_users_the_operator_protects(source, is_kept):
    cluster = deployed_by_member(source)
    assert await cluster.run(REMOVE) == 0
    assert bool(cluster.get(source, "app")) == is_kept


async def test_a_member_keeps_a_blueprint_that_is_used_in_its_own_namespace():
    cluster = deployed_by_member("Blueprint")
    cluster.add("Component", "reader", spec={"sourceRef": {"blueprint": {"name": "app"}}})
    assert await cluster.run(REMOVE) == 0
    assert cluster.get("Blueprint", "app")


@pytest.mark.parametrize("discovery", ["works", "fails", "lacks the group"])
async def test_a_source_is_kept_if_the_kustomizations_are_unknown(discovery):
    cluster = deployed("GitRepository")
    cluster.respond("/kustomizations", 403)
    if discovery == "fails":
        cluster.before("/kustomizations", lambda: cluster.respond("/apis$", 503))
    if discovery == "lacks the group":
        cluster.unavailable_groups.add("kustomize.toolkit.fluxcd.io")
    await cluster.run(REMOVE)
    assert cluster.get("GitRepository", "app")


async def test_a_forbidden_kind_that_is_not_installed_does_not_keep_a_source():
    cluster = deployed("GitRepository")
    cluster.respond("/kustomizations", 403)
    cluster.respond("/apis$", 200, {"items": []})
    assert await cluster.run(REMOVE) == 0
    assert cluster.get("GitRepository", "app") is None


async def test_a_temporary_failure_to_list_all_kustomizations_keeps_a_source():
    cluster = deployed("GitRepository")
    cluster.respond("/kustomizations", 503)
    assert await cluster.run(REMOVE) == 0
    assert cluster.get("GitRepository", "app")


async def test_nothing_is_deleted_if_an_access_policy_refuses_the_confirmation():
    cluster = deployed(inventory=[record(PVC, "data")])
    denial = "ValidatingAdmissionPolicy 'access.core.cs.sap.com' with binding 'b' denied request: ci may not act as"
    cluster.respond("PATCH .*/components/app", 403, {"message": denial})
    with pytest.raises(CommandError, match="ci may not act as"):
        await cluster.run(f"{REMOVE} --delete-data")
    assert cluster.get("Component", "app")
