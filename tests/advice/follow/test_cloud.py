"""Follows the advice in the status of cloud objects.

A function that produces a problem returns the object that shows the advice: its kind, and its name unless that is the
subject's. `renamed_from(OLD, NAME)` gives the new volume `files` the annotation `moved-from: OLD`, and returns NAME.
In ROWS, a remedy's declaration has its text, `loses` names the kinds whose resources the advice is meant to destroy,
and `run` replaces how the printed command is run. A title only tells the cases of one remedy apart.
"""

from __future__ import annotations

import asyncio
import json
import shlex
from argparse import ArgumentParser
from copy import deepcopy
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from hooks.aruba.model import remedies
from hooks.aruba.settings import Settings
from hooks.cli.commands import download
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.usage import usage_of
from hooks.common.advice import Remedy
from hooks.common.http import AsyncClient
from hooks.common.kube_types.keys import Key
from hooks.fakes.aruba_cloud.compute import flavors
from tests.advice.cloud import CloudCase, CloudProblem, as_cases
from tests.advice.harness import follow, parameters
from tests.docs import situations_active as active  # these modules have functions that produce problems
from tests.docs import situations_adopting_and_policies as adopting
from tests.docs import situations_creating as creating
from tests.docs import situations_deleting as deleting
from tests.support import databases, fleet, kinds, resizing, schedules, shop
from tests.support.adoption import adopt_subject, create_foreign_resource, create_orphaned_resources
from tests.support.checks import condition, whole_message
from tests.support.deviating_cloud import deviate, require_property, set_overrides
from tests.support.faults import FaultyKubernetes, respond_with_status
from tests.support.importing import run_import
from tests.support.manifests import cloud_object, ref
from tests.support.shop import PROTECTED, renamed  # PROTECTED is the annotation `deletion-protection`

FAST_POLLING = creating.FAST_POLLING["environ"]  # the operator reads the cloud often
RESTORE_KINDS, DATABASE_KINDS, BACKUP_KINDS = ("VolumeRestore",), ("DBaaSGrant",), ("Backup",)

UNLISTED_FLAVOR = "CSO4A9"  # the cloud accepts it, but the operator's catalog lacks it


@pytest.fixture(autouse=True)
def _cloud_with_unlisted_flavor(monkeypatch):
    monkeypatch.setattr(flavors, "FLAVORS", flavors.FLAVORS | {UNLISTED_FLAVOR})


# Checks that a problem is solved


async def is_ready(problem: CloudProblem, key: Key | None = None) -> bool:
    live = await problem.live(key) or {"metadata": {}}  # by default, the object that shows the advice
    ready = condition(live, "Ready")
    return (ready.get("status"), ready.get("observedGeneration")) == ("True", live["metadata"].get("generation"))


async def is_gone(problem: CloudProblem) -> bool:
    return await problem.live() is None


def has_resources(kind: str, count: int, then=is_ready):
    """Returns a check that `then` is true and that the cloud has `count` resources of this kind."""

    async def solved(problem: CloudProblem) -> bool:
        return await then(problem) and len(await problem.system.resources(kind)) == count

    return solved


def is_deleted(kind: str):
    return has_resources(kind, count=0, then=is_gone)


async def has_no_message(problem: CloudProblem) -> bool:
    return await is_ready(problem) and not await problem.message()


async def new_object_has_the_volume(problem: CloudProblem) -> bool:
    volumes = await problem.system.resources("BlockStorage")
    owner = await problem.system.status("BlockStorage", "files")
    return [(row["name"], row["id"]) for row in volumes] == [("shop", owner.get("resourceID"))]


async def is_resized(problem: CloudProblem) -> bool:
    return await is_ready(problem) and (await problem.live())["status"]["flavorName"] != resizing.OLD_FLAVOR


async def has_delete_policy_delete(problem: CloudProblem) -> bool:
    live = await problem.live()
    return await is_ready(problem) and live["metadata"]["annotations"].get("arubacloud.com/delete-policy") == "delete"


async def can_log_in(problem: CloudProblem) -> bool:
    return await is_ready(problem) and await shop.connection_secret_is_valid(problem.system)


# Steps of the advice that are not commands


async def remove_manifest(problem: CloudProblem) -> None:
    problem.manifests.pop(problem.key, None)  # `manifests` is what the deployment tool applies again
    await problem.system.delete(problem.key.kind, problem.key.name)


def annotates(**annotations: str):
    """Returns a step that sets annotations. It replaces `{id}` with the ID of the kind's only resource."""

    async def step(problem: CloudProblem) -> None:
        row, *_ = await problem.system.resources(problem.key.kind)
        values = {key: value.format(id=row["id"]) for key, value in annotations.items()}
        await problem.system.annotate(problem.key.kind, problem.key.name, **values)

    return step


async def has_taken_over_volume(problem: CloudProblem) -> bool:
    return await is_ready(problem) and len(await problem.system.resources("BlockStorage")) == 1


async def will_keep_resource(problem: CloudProblem) -> bool:
    """Deletes the object once it has the delete policy orphan. `CloudProblem` checks that no resource is lost."""
    live = await problem.live()
    if live and live["metadata"].get("annotations", {}).get("arubacloud.com/delete-policy") == "orphan":
        await remove_manifest(problem)
    return live is None


async def has_volume_when_applied_again(problem: CloudProblem) -> bool:
    if await problem.system.get("BlockStorage", "files") is None:
        await problem.system.apply(renamed(kinds.subject("BlockStorage"), "files", moved_from="shop"))
    return await is_gone(problem) and await new_object_has_the_volume(problem)


async def volume_is_back(problem: CloudProblem) -> bool:
    return await is_ready(problem) and await is_ready(problem, Key("", "BlockStorage", "default", "shop"))


async def downloads_lost_database(problem: CloudProblem, line: str) -> None:
    """Runs the command, and checks that the file has the data of the database that was lost."""
    system, parser = problem.system, ArgumentParser()
    usage_of("download").add_arguments(parser)
    [lost] = [item for item in system.simulator.world.store if item.kind.name == "DBaaSDatabase" and not item.alive]
    with TemporaryDirectory() as folder:
        args = parser.parse_args([*shlex.split(line.removeprefix("kubectl aruba download")), f"--output={folder}/file"])
        settings, cluster = Settings.load({}, {}, system.environ).settings, CommandClient(system.kube, system.clock)
        await download.run_download(args, settings, AsyncClient(transport=system.net), system.clock, cluster)
        assert lost.id in Path(args.output).read_text()  # noqa: ASYNC240 - a small file


# Problems


async def restore_into_new_server(system):
    await kinds.create_subject(system, "DBaaSBackup")
    await databases.delete_in_console(system, "DBaaS")
    for kind in ("DBaaS", "DBaaSDatabase"):
        await system.annotate(kind, "shop", on_external_delete="recreate")
    await system.until(lambda: system.resources("DBaaSDatabase"), within=900, every=2)
    spec = {"backupReference": ref("shop"), "databaseReference": ref("shop")}
    await system.apply(cloud_object("DBaaSRestore", "undo", spec))
    return "DBaaSRestore", "undo"


async def database_of_protected_server(system):
    await shop.apply_and_wait(system, *shop.network(), *shop.database_server(**PROTECTED))
    await system.delete("DBaaSDatabase", "shop")
    return "DBaaSDatabase"


async def protected_by_namespace(system):
    await kinds.create_subject(system, "BlockStorage")
    await system.annotate("Namespace", "default", **PROTECTED)
    await system.delete("BlockStorage", "shop")
    return "BlockStorage"


async def database_without_object(system):
    await shop.apply_and_wait(system, *shop.network(), shop.database_server()[0])  # only the DBaaS
    await databases.create_in_console(system, "DBaaSDatabase", name="legacy")
    await system.delete("DBaaS", "shop")
    return "DBaaS"


async def suspended_by_namespace(system):
    await kinds.create_subject(system, "BlockStorage")
    await system.annotate("Namespace", "default", suspend="true")
    await system.delete("BlockStorage", "shop")
    return "BlockStorage"


async def deleted_while_managed_elsewhere(system):
    """The annotation `installation` (a cluster's name and ID) says that another cluster manages the deleted VPC."""
    await adopting.annotated_when_active(installation="prod other-cluster {uid}")(system)
    await system.until_reason("VPC", "shop", "ManagedElsewhere")
    await system.delete("VPC", "shop")
    return "VPC"


async def ambiguous_deletion(system):
    await adopting.tags_and_response_lost(system)  # the create's response is lost, and the VPC loses its owner tag
    await system.until_reason("VPC", "shop", "Ambiguous")
    await system.delete("VPC", "shop")
    return "VPC"


async def copy_of_deleted_volume(system):
    await kinds.create_subject(system, "BlockStorage")
    await system.annotate("BlockStorage", "shop", **PROTECTED)
    await system.delete("BlockStorage", "shop")
    await system.apply(shop.volume_and_backup()[1])  # the Backup of the volume
    return "Backup", "shop"


async def deleted_volume_with_backup(system):
    await adopting.volume_with_orphaned_backup(system)
    await system.delete("BlockStorage", "shop")
    return "BlockStorage"


async def rule_without_tags(system):
    rule = await kinds.create_prerequisites(system, "SecurityRule")
    await create_foreign_resource(system, "SecurityRule", tags=[])
    await system.apply(rule)
    return "SecurityRule"


async def late_rename(system):
    """The new object `files` gets `moved-from` only after it has created a volume of its own."""
    await kinds.create_subject(system, "BlockStorage")
    await system.apply(renamed(kinds.subject("BlockStorage"), "files"))
    await shop.until_all_ready(system)
    await system.annotate("BlockStorage", "files", moved_from="shop")
    await system.delete("BlockStorage", "shop")
    return "BlockStorage"


async def typo_in_rename(system):
    await adopting.renamed_from("shpo", "files")(system)  # "shop" is misspelt on purpose
    await system.delete("BlockStorage", "shop")
    return "BlockStorage"


def seen_from_new_object(produce):
    """Returns the same problem, but with the advice that the new object `files` shows."""

    async def seen(system):
        await produce(system)
        await system.until_reason("BlockStorage", "shop", "DeletionBlocked")
        return "BlockStorage", "files"

    return seen


async def old_volume_still_waits(problem: CloudProblem) -> bool:
    await asyncio.sleep(400)  # time in which the operator could wrongly delete the old volume
    return await has_resources("BlockStorage", count=2)(problem)


async def lost_server_with_deleted_volume(system):
    server = await kinds.create_subject(system, "CloudServer")
    await system.admin("DELETE", f"resources/{server}")
    await system.annotate("CloudServer", "shop", reconcile_at="1")  # any new value causes a read of the cloud
    await system.until_reason("CloudServer", "shop", "ExternallyDeleted")
    await system.delete("BlockStorage", "shop")
    await system.until_reason("BlockStorage", "shop", "InUse")
    await asyncio.sleep(10)
    assert "recreate" not in whole_message(await system.status("CloudServer", "shop"))
    return "CloudServer"


async def advises_only_recreation(problem: CloudProblem) -> bool:
    return [advice.name for advice in (await problem.message()).advice if advice.command] == [remedies.RECREATE.name]


async def move_to_other_namespace(system):
    await kinds.create_subject(system, "BlockStorage")
    await system.apply(renamed(kinds.subject("BlockStorage"), "files", namespace="other", moved_from="default/shop"))
    return "BlockStorage", "files", "other"


async def new_object_is_gone(system):
    """The object `files` has taken over the volume, and is then deleted with the policy orphan."""
    await adopting.renamed_from("shop", "shop")(system)
    await system.until_reason("BlockStorage", "files", "Available")
    await system.annotate("BlockStorage", "files", delete_policy="orphan")
    await system.delete("BlockStorage", "files")
    await system.until_gone("BlockStorage", "files", within=600)
    return "BlockStorage"


async def change_without_effect(system):
    """The cloud accepts the correction of a drift once without applying it, and gives a reason."""
    await kinds.create_subject(system, "BlockStorage")
    resource = f"resources/{(await kinds.subject_status(system, 'BlockStorage'))['resourceID']}"
    await system.inject_faults({"match": {"method": "PUT"}, "times": 1, "then": {"status": 202, "body": {}}})
    drift = {"state": "NotUsed", "failureReason": "no capacity", "properties": {"sizeGb": 10}}
    await system.admin("POST", resource, drift)
    return "BlockStorage"


async def renamed_subnet(system):
    await kinds.create_subject(system, "Subnet")
    await system.apply(renamed(kinds.subject("Subnet"), "front"))
    return "Subnet", "front"


async def restored_under_other_name(system):
    await create_orphaned_resources(system, *kinds.prerequisites("BlockStorage"), kinds.subject("BlockStorage"))
    await system.apply(renamed(kinds.subject("Project"), "shop", adoption_policy="restore"))
    await system.apply(renamed(kinds.subject("BlockStorage"), "files", adoption_policy="restore"))
    return "BlockStorage", "files"


async def tags_are_refused(system):
    vpc = await kinds.create_prerequisites(system, "VPC")
    refusal = {"status": 400, "body": {"title": "Bad", "errors": [{"field": "Tag", "message": "not allowed"}]}}
    await system.inject_faults({"match": {"method": "POST", "path": "/vpcs$"}, "times": None, "then": refusal})
    await system.apply(vpc | {"spec": {name: value for name, value in vpc["spec"].items() if name != "tags"}})
    return "VPC"


async def equal_resource_exists(system):
    vpc = await kinds.create_prerequisites(system, "VPC")
    refusal = {"status": 400, "body": {"title": "Bad", "errors": [{"field": "Rule", "message": "already exists"}]}}
    await system.inject_faults({"match": {"method": "POST", "path": "/vpcs$"}, "times": None, "then": refusal})
    await system.apply(vpc)
    return "VPC"


async def create_by_hand(problem: CloudProblem) -> None:
    await creating.create_foreign_vpc(problem.system, tags=[])
    await annotates(resource_id="{id}")(problem)


async def member_is_required(system):
    require_property(system, "vpcs", "costCenter")
    await system.apply(await kinds.create_prerequisites(system, "VPC"))
    return "VPC"


async def image_has_another_form(system):
    deviate(system, rewrite=lambda path, body: json.loads(json.dumps(body).replace("LU24-001", "Ubuntu 24.04")))
    await kinds.create_prerequisites(system, "BlockStorage")
    await system.apply(kinds.subject("BlockStorage", bootable=True, image="LU24-001"))
    return "BlockStorage"


def overrides(kind: str, entry: dict):
    async def set_and_retry(problem: CloudProblem) -> None:
        set_overrides(problem.system, {kind: entry})
        await problem.system.annotate(kind, "shop", reconcile_at="now")

    return set_and_retry


async def invalid_name(system):
    await system.apply(renamed(await kinds.create_prerequisites(system, "VPC"), "net.a"))  # the cloud allows no dot
    return "VPC", "net.a"


def resized_server_with(flavor: str = resizing.NEW_FLAVOR, **annotations: str):
    """Returns a problem: a server with these annotations is resized to the flavor."""

    async def produce(system):
        await shop.apply_and_wait(system, *resizing.stack())
        await system.annotate(*resizing.SERVER, **annotations)
        await resizing.resize(system, flavor)
        return resizing.SERVER

    return produce


async def changed_user_data(system):
    await fleet.store_secret(system, fleet.secret("init", text="first"))
    await shop.apply_and_wait(system, *resizing.stack(userDataFrom=fleet.variable("init", "text")))
    await fleet.store_secret(system, fleet.secret("init", text="second"))
    return resizing.SERVER


async def has_new_user_data(problem: CloudProblem) -> bool:
    booted_with = [resizing.built_from(server)[2] for server in resizing.servers(problem.system)]
    return booted_with == ["second"] and await is_ready(problem)


async def failed_server(system):
    await shop.apply_and_wait(system, *resizing.stack())
    [row] = await system.resources("CloudServer")
    await system.admin("POST", f"resources/{row['id']}", {"state": "Failed"})
    await system.annotate(*resizing.SERVER, reconcile_at="1")
    return resizing.SERVER


async def has_new_server_when_applied_again(problem: CloudProblem) -> bool:
    """`CloudProblem` checks that no volume and no address is lost."""
    if await problem.live() is None:
        await problem.system.apply(resizing.stack()[-1])
    return await has_resources("CloudServer", count=1)(problem)


async def server_name_is_taken(system):
    await shop.apply_and_wait(system, *resizing.stack())
    await create_foreign_resource(system, "CloudServer", tags=[])
    await resizing.resize(system)
    return resizing.SERVER


async def edited_adopted_rule(system):
    await adopt_subject(system, "SecurityRule")
    await system.patch("SecurityRule", kinds.name("SecurityRule"), {"spec": {"port": "8443"}})
    return "SecurityRule"


async def deleted_adopted_rule(system):
    await adopt_subject(system, "SecurityRule")
    await system.delete("SecurityRule", kinds.name("SecurityRule"))
    return "SecurityRule"


async def replaced_without_proof(system):
    """The annotation `replaced` is forged: it names a rule that this object has never owned."""
    await kinds.create_subject(system, "SecurityRule")
    other = await create_foreign_resource(system, "SecurityRule", tags=[])
    await system.admin("POST", f"resources/{other}", {"metadata": {"name": "of-somebody"}})
    meta = (await kinds.live_subject(system, "SecurityRule"))["metadata"]
    path = meta["annotations"]["arubacloud.com/resource-path"].split()[0]  # the URL path of the group's rules
    # The annotations that the operator writes end with the object's UID.
    await system.annotate("SecurityRule", meta["name"], replaced=f"{path}/{other} {meta['uid']}")
    return "SecurityRule"


async def failed_copy(system):  # a copy is a Backup that a BackupSchedule has created
    await schedules.create_schedule(system)
    await system.annotate(schedules.SCHEDULE, "nightly", run_at="1")  # any new value starts a run
    await system.until(lambda: system.resources("Backup"))
    [row] = await system.resources("Backup")
    await system.admin("POST", f"resources/{row['id']}", {"state": "Failed"})
    return schedules.SCHEDULE, "nightly"


async def scheduled_copy(system) -> str:
    await schedules.create_schedule(system)
    await schedules.run_on_july_days(system, 2)  # moves the clock through the nightly run of 2 July
    return schedules.copy_names_of_days(2)[0]


async def copy_without_object(system, name="nightly"):
    await system.annotate("Backup", copy := await scheduled_copy(system), delete_policy="orphan")
    await system.delete("Backup", copy)
    if name != "nightly":
        await system.delete(schedules.SCHEDULE, "nightly")
        await system.apply(schedules.schedule(name))
    return schedules.SCHEDULE, name


async def copy_of_deleted_schedule(system):
    await scheduled_copy(system)
    await system.delete(schedules.SCHEDULE, "nightly")
    await system.apply(schedules.schedule("daily"))
    return schedules.SCHEDULE, "daily"


async def import_and_apply(problem: CloudProblem, line: str) -> None:
    usage_of("import").add_arguments(parser := ArgumentParser())
    args = parser.parse_args(shlex.split(line)[3:])  # the words after `kubectl aruba import`
    _, manifests = await run_import(problem.system, args.project, args.take_over, args.resource, args.namespace)
    await problem.system.apply(*manifests)


async def has_one_active_backup(problem: CloudProblem) -> bool:
    return len(await problem.system.list("Backup")) == 1 and await problem.system.all_active()


async def has_complete_copy(problem: CloudProblem) -> bool:
    return await is_ready(problem) and (await problem.live())["status"].get("copies") == 1


async def secret_of_other_type(system):
    await system.ensure_namespace("default")
    await databases.set_password(system, databases.valid_password(), kind="Opaque")  # `kind` is the Secret's type
    await system.apply(*shop.network(), *shop.database_server())
    return "DBaaSUser"


async def secrets_are_forbidden(system):
    """The operator may read Secrets once the RoleBinding for its ServiceAccount exists."""
    await shop.apply_and_wait(system, *shop.network(), shop.database_server()[0])  # only the DBaaS
    binding = f"/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings/{remedies.SECRETS_ROLE}"
    text = 'secrets "password" is forbidden: User "system:serviceaccount:aruba-system:hooks" cannot get resource'

    async def authorize(app, scope, receive, send):
        subjects = (await system.kube.get(binding)).json().get("subjects", []) if "/secrets" in scope["path"] else None
        if subjects is None or {"kind": "ServiceAccount", "name": "hooks", "namespace": "aruba-system"} in subjects:
            await app(scope, receive, send)
        else:
            await respond_with_status(403, "Forbidden", message=text)(app, scope, receive, send)

    FaultyKubernetes(system).begin(authorize)
    await system.apply(databases.dbaas_user())
    return "DBaaSUser"


async def adopted_user(system):
    await shop.apply_and_wait(system, *shop.network(), *shop.database_server()[:2])  # the DBaaS and its database
    await databases.create_in_console(system, "DBaaSUser")
    user, grant = deepcopy(shop.database_server()[2:])
    await system.apply(renamed(user, "shop", adoption_policy="if-unowned"), grant)
    await asyncio.sleep(30)
    return "DBaaSGrant"


def deleting_case(remedy: Remedy, title: str, produce, *lost_kinds: str, **options) -> CloudCase:
    """Returns a case whose advice deletes the resources of these kinds. The first is that of the object."""
    return CloudCase(remedy, title, produce, is_deleted(lost_kinds[0]), loses=lost_kinds, **options)


VOLUME_KINDS = ("BlockStorage",)
NETWORK_KINDS = ("VPC", "Subnet")
DATABASE_SERVER_KINDS = ("DBaaS", "DBaaSDatabase", "DBaaSUser", "DBaaSGrant")
KEEP, DELETE = remedies.KEEP_RESOURCE, remedies.DELETE_ON_PURPOSE
ROWS = [  # remedy, title, what produces the problem, what shows that it is solved, and perhaps a further step
    CloudCase(KEEP, "protected", adopting.deleted_with(**PROTECTED), is_gone),  # a VPC is annotated, then deleted
    CloudCase(KEEP, "protected child", adopting.child_annotated(**PROTECTED), is_gone),  # the Subnet of a deleted VPC
    CloudCase(KEEP, "protected owner", adopting.owner_is_protected, is_gone),
    CloudCase(KEEP, "suspended", adopting.deleted_with(suspend="true"), is_gone),
    CloudCase(KEEP, "managed elsewhere", deleted_while_managed_elsewhere, is_gone),
    CloudCase(KEEP, "unreachable", deleting.api_unreachable, is_gone),
    CloudCase(KEEP, "snapshots", deleting.has_snapshots, is_gone),
    CloudCase(KEEP, "waits for its owner", deleting.is_deleted_with_its_owner, is_gone),
    CloudCase(KEEP, "waits for its source", deleting.is_deleted_with_its_source, is_gone, kinds=BACKUP_KINDS),
    CloudCase(KEEP, "ambiguous", ambiguous_deletion, is_gone),
    CloudCase(KEEP, "database without object", database_without_object, is_gone, kinds=DATABASE_KINDS),
    CloudCase(
        remedies.KEEP_WHEN_DELETED,
        "owner tag of another object",
        creating.foreign_owner_tag,
        will_keep_resource,
        environ=FAST_POLLING,
    ),
    CloudCase(KEEP, "adopted rule", deleted_adopted_rule, is_gone),
    deleting_case(remedies.REVOKE_ACCESS, "adopted rule", deleted_adopted_rule, "SecurityRule"),
    deleting_case(DELETE, "protected owner", adopting.owner_is_protected, "Subnet"),
    deleting_case(DELETE, "waits for its owner", deleting.is_deleted_with_its_owner, "Subnet"),
    deleting_case(DELETE, "waits for its source", deleting.is_deleted_with_its_source, "Backup", kinds=BACKUP_KINDS),
    deleting_case(
        DELETE, "database", database_of_protected_server, "DBaaSDatabase", "DBaaSGrant", kinds=DATABASE_KINDS
    ),
    deleting_case(DELETE, "back in source", adopting.back_in_source, "BlockStorage", kinds=BACKUP_KINDS),
    deleting_case(remedies.DELETE_PROTECTED, "child", adopting.child_annotated(**PROTECTED), *NETWORK_KINDS),
    deleting_case(remedies.DELETE_PROTECTED, "object", adopting.deleted_with(**PROTECTED), "VPC"),
    deleting_case(remedies.DELETE_PROTECTED, "Namespace", protected_by_namespace, "BlockStorage"),
    deleting_case(
        remedies.DELETE_KEPT, "orphaned child", adopting.child_annotated(delete_policy="orphan"), *NETWORK_KINDS
    ),
    deleting_case(remedies.DELETE_KEPT, "adopted child", adopting.child_was_adopted, *NETWORK_KINDS),
    deleting_case(
        remedies.DELETE_KEPT,
        "database without object",
        database_without_object,
        *DATABASE_SERVER_KINDS,
        kinds=DATABASE_KINDS,
    ),
    deleting_case(remedies.DELETE_AMBIGUOUS, "lost tags", ambiguous_deletion, "VPC"),
    deleting_case(
        remedies.RESUME_DELETION, "suspended child", adopting.child_annotated(suspend="true"), *NETWORK_KINDS
    ),
    deleting_case(remedies.RESUME_DELETION, "observed child", adopting.child_annotated(mode="observe"), *NETWORK_KINDS),
    deleting_case(remedies.RESUME_DELETION, "Namespace", suspended_by_namespace, "BlockStorage"),
    deleting_case(remedies.DELETE_FROM_HERE, "deleted", deleted_while_managed_elsewhere, "VPC"),
    CloudCase(remedies.UNDELETE, "source of a copy", copy_of_deleted_volume, volume_is_back, kinds=BACKUP_KINDS),
    CloudCase(
        remedies.UNDELETE_APPLIED, "source of a copy", copy_of_deleted_volume, volume_is_back, kinds=BACKUP_KINDS
    ),
    CloudCase(remedies.UNDELETE, "back in source", adopting.back_in_source, is_ready, kinds=BACKUP_KINDS),
    CloudCase(remedies.UNDELETE_APPLIED, "backups", deleted_volume_with_backup, is_ready, kinds=BACKUP_KINDS),
    CloudCase(remedies.UNDELETE_APPLIED, "pruned by a tool", adopting.pruned_by_tool, is_ready),
    CloudCase(remedies.DELETE_OBJECT, "moved", adopting.renamed_from("shop", "shop"), is_gone),
    # no_consent: the volume does not allow a VolumeRestore of this name.
    CloudCase(remedies.DELETE_OBJECT, "restore", creating.no_consent, is_gone, kinds=RESTORE_KINDS),
    CloudCase(remedies.REMOVE_MANIFEST, "moved", adopting.renamed_from("shop", "shop"), is_gone, remove_manifest),
    CloudCase(remedies.ADOPT, "same name", creating.name_exists, has_resources("VPC", count=1)),
    CloudCase(
        remedies.ADOPT,
        "several",
        adopting.existing_vpcs(tags=[], count=2, adoption_policy="always"),
        has_resources("VPC", 2),
    ),
    CloudCase(remedies.ADOPT, "lost tags", adopting.tags_and_response_lost, has_resources("VPC", count=1)),
    CloudCase(remedies.ADOPT_AS_OWN, "rule", rule_without_tags, has_delete_policy_delete),
    # FOREIGN: the VPC has the owner tag of an object that is not in this cluster.
    CloudCase(remedies.ADOPT_ABANDONED, "by name", adopting.FOREIGN_BY_NAME, has_resources("VPC", count=1)),
    CloudCase(remedies.ADOPT_ABANDONED, "by ID", adopting.FOREIGN_BY_ID, has_resources("VPC", count=1)),
    CloudCase(
        remedies.OVERRIDE_MEMBER,
        "required member",
        member_is_required,
        is_ready,
        overrides("VPC", {"create": {"add": {"properties.costCenter": "shop"}}}),
    ),
    CloudCase(
        remedies.DECLARE_STATE, "new", creating.in_state("Up"), is_ready, overrides("VPC", {"readyStates": ["Up"]})
    ),
    CloudCase(
        remedies.IGNORE_PROPERTY,
        "image",
        image_has_another_form,
        is_ready,
        overrides("BlockStorage", {"response": {"omit": ["properties.image"]}}),
    ),
    CloudCase(remedies.ADOPT_DUPLICATE, "equal resource", equal_resource_exists, is_ready, create_by_hand),
    CloudCase(remedies.ADOPT_UNTAGGED, "refused tag", tags_are_refused, is_ready, create_by_hand),
    CloudCase(remedies.RESTORE_NAMESPACE, "backup", adopting.restored_from_backup, has_resources("VPC", count=1)),
    CloudCase(remedies.RESTORE_NAMESPACE, "Git", adopting.FOREIGN_BY_NAME, has_resources("VPC", count=1)),
    CloudCase(
        remedies.NAME_RESOURCE,
        "other name",
        restored_under_other_name,
        has_resources("BlockStorage", count=1),
        annotates(resource_name="shop"),
    ),
    CloudCase(
        remedies.NEW_RESOURCE, "ID of another object", adopting.id_owned_by_other_object, has_resources("VPC", count=2)
    ),
    CloudCase(remedies.NEW_RESOURCE, "same name", creating.name_exists, has_resources("VPC", count=2)),
    CloudCase(
        remedies.NEW_RESOURCE, "name of another object", adopting.name_owned_by_other_object, has_resources("VPC", 2)
    ),
    CloudCase(remedies.NEW_RESOURCE, "backup", adopting.restored_from_backup, has_resources("VPC", count=2)),
    CloudCase(remedies.NEW_RESOURCE, "unknown ID", adopting.unknown_id, has_resources("VPC", count=1)),
    CloudCase(
        remedies.MANUAL_STEP,
        "misspelt move",
        adopting.renamed_from("shpo", "files"),
        has_taken_over_volume,
        annotates(moved_from="shop"),
    ),
    CloudCase(remedies.NEW_RESOURCE, "invalid name", invalid_name, is_ready),
    CloudCase(
        remedies.NEW_RESOURCE, "misspelt move", adopting.renamed_from("shpo", "files"), has_resources("BlockStorage", 2)
    ),
    CloudCase(remedies.NEW_RESOURCE, "old object waits", seen_from_new_object(typo_in_rename), old_volume_still_waits),
    CloudCase(
        remedies.NEW_RESOURCE,
        "old object waits, because the new object asks for its resource by name",
        seen_from_new_object(adopting.wanted_by_other_object),
        old_volume_still_waits,
    ),
    CloudCase(remedies.UNDELETE, "volume of a lost server", lost_server_with_deleted_volume, advises_only_recreation),
    CloudCase(remedies.CORRECT_ID, "other resource", adopting.annotation_names_other_id, has_no_message),
    CloudCase(remedies.TAKE_OVER, "asked for by name", adopting.wanted_by_other_object, new_object_has_the_volume),
    CloudCase(remedies.TAKE_OVER, "misspelt move", typo_in_rename, new_object_has_the_volume),
    CloudCase(remedies.TAKE_OVER, "same ID", adopting.id_owned_by_other_object, has_resources("VPC", count=1)),
    CloudCase(
        remedies.NAME_OLD_OBJECT, "same range", renamed_subnet, has_resources("Subnet", 1), annotates(moved_from="shop")
    ),
    CloudCase(remedies.ALLOW_MOVE, "other Namespace", move_to_other_namespace, has_resources("BlockStorage", count=1)),
    CloudCase(remedies.REPEAT_MOVE, "late", late_rename, has_volume_when_applied_again, loses=VOLUME_KINDS),
    CloudCase(remedies.SEND_AGAIN, "no effect", change_without_effect, is_ready, environ=FAST_POLLING),
    CloudCase(remedies.TAKE_BACK, "new object is gone", new_object_is_gone, has_resources("BlockStorage", count=1)),
    CloudCase(
        remedies.MANAGE_HERE,
        "other cluster",
        adopting.annotated_when_active(installation="prod other-cluster {uid}"),
        is_ready,
    ),
    CloudCase(
        remedies.RECREATE,
        "volume",
        active.deleted_in_cloud("BlockStorage"),
        has_resources("BlockStorage", count=1),
        environ=FAST_POLLING,
    ),
    CloudCase(remedies.CORRECT_DRIFT, "size", active.drifted("report"), has_no_message, environ=FAST_POLLING),
    CloudCase(remedies.ALLOW_REPLACEMENT, "rule", edited_adopted_rule, has_resources("SecurityRule", count=1)),
    CloudCase(remedies.ALLOW_REPLACEMENT, "resize", resized_server_with(delete_policy="orphan"), is_resized),
    CloudCase(remedies.UNPROTECT, "address", adopting.protected_address, is_ready),  # the server drops its ElasticIP
    CloudCase(remedies.UNPROTECT, "resize", resized_server_with(**PROTECTED), is_resized),
    CloudCase(remedies.ALLOW_FLAVOR, "new flavor", resized_server_with(UNLISTED_FLAVOR), is_resized),
    CloudCase(remedies.APPLY_USER_DATA, "changed Secret", changed_user_data, has_new_user_data),
    CloudCase(remedies.REPLACE_FAILED_SERVER, "was Active", failed_server, has_new_server_when_applied_again),
    CloudCase(remedies.RENAME_SERVER, "same name", server_name_is_taken, is_resized),
    CloudCase(remedies.FORGET_REPLACED, "forged", replaced_without_proof, has_resources("SecurityRule", count=2)),
    CloudCase(remedies.ALLOW_RESTORE, "volume", creating.no_consent, is_ready, kinds=RESTORE_KINDS),
    CloudCase(
        remedies.DOWNLOAD_BACKUP,
        "lost server",
        restore_into_new_server,
        is_gone,
        remove_manifest,
        kinds=("DBaaSRestore",),
        environ=FAST_POLLING,
        run=downloads_lost_database,
    ),
    CloudCase(remedies.RUN_NOW, "failed copy", failed_copy, has_complete_copy, kinds=schedules.KINDS),
    CloudCase(remedies.RECOVER_COPIES, "orphaned copy", copy_without_object, has_complete_copy, kinds=schedules.KINDS),
    CloudCase(
        remedies.IMPORT_COPIES,
        "other schedule",
        partial(copy_without_object, name="daily"),
        has_one_active_backup,
        kinds=schedules.KINDS,
        run=import_and_apply,
    ),
    CloudCase(
        remedies.CONTINUE_SCHEDULE,
        "schedule was replaced",
        copy_of_deleted_schedule,
        has_complete_copy,
        kinds=schedules.KINDS,
        all_advice_destroys_data=True,  # so `follow` does not require a safe step first
    ),
    CloudCase(remedies.BIND_SECRETS_ROLE, "password", secrets_are_forbidden, is_ready, kinds=DATABASE_KINDS),
    CloudCase(remedies.RETYPE_SECRET, "password", secret_of_other_type, is_ready, kinds=DATABASE_KINDS),
    CloudCase(remedies.CONFIRM_SECRET, "adopted user", adopted_user, can_log_in, kinds=DATABASE_KINDS),
]
CASES = as_cases(ROWS)


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_the_advice_ends_the_problem(case, tool):
    await follow(case, tool)
