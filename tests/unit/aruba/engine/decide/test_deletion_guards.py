"""What the policies of an object, of its owners and of its descendants do to its deletion."""

from datetime import timedelta
from functools import partial

import pytest

from hooks.aruba.engine.decide.objections import ObjectionEffect
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.deletion.claimants import MIN_OBJECTS_TO_CACHE, ClaimCandidates
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.model.annotations import SCHEDULE_LABEL
from hooks.common.kube_types.tool_keys import CONFIRMATION_REQUIRED, DELETION_CONFIRMED
from tests.unit.aruba.engine.builders import CATALOG, NOW, time_ago
from tests.unit.aruba.engine.deletions import (
    ALLOWED,
    CASCADING,
    DELETE_ACCEPTED,
    IN_USE,
    KUBE_DOWN,
    OBSERVED,
    ORPHANED,
    PROTECTED,
    SUSPENDED,
    TENANT_FORBIDDEN,
    DeletionPass,
    assert_each_read_is_needed,
    decision,
    deleted,
    namespace,
    obj,
    path,
    refer,
    row,
)

BLOCK = ObjectionEffect.BLOCK
DELAY = ObjectionEffect.DELAY
GONE = ResourceState.GONE
NEEDED_CONSENT = {"DeletionBlocked": "ConsentRequired"}

# The object itself


async def test_a_forbidden_tenant_blocks_only_a_deletion_that_needs_the_cloud():
    assert await decision(deleted("VPC"), tenant_violations=TENANT_FORBIDDEN) is BLOCK
    assert await decision(deleted("VPC", ORPHANED), tenant_violations=TENANT_FORBIDDEN) is Step.RELEASE
    assert await decision(deleted("VPC"), tenant_violations=TENANT_FORBIDDEN, state=GONE) is Step.DONE


async def test_nothing_is_deleted_while_the_policies_cannot_be_read():
    assert await decision(deleted("VPC"), policy_failure=KUBE_DOWN) is Step.WAIT


async def test_a_protection_blocks_the_deletion_of_the_resource_and_of_children():
    assert await decision(deleted("VPC", PROTECTED | ALLOWED)) is BLOCK
    assert await decision(deleted("VPC"), namespace("default", PROTECTED)) is BLOCK
    assert await decision(deleted("VPC", PROTECTED, origin="Adopted"), obj("Subnet")) is BLOCK


async def test_a_protection_does_not_block_if_it_cannot_save_anything():
    assert await decision(deleted("VPC", PROTECTED | ORPHANED), obj("Subnet")) is Step.DELETE_CHILDREN
    assert await decision(deleted("VPC", PROTECTED, origin="Adopted")) is Step.RELEASE
    assert await decision(deleted("VPC", PROTECTED), state=ResourceState.NOT_OURS) is Step.RELEASE
    assert await decision(deleted("VPC", PROTECTED, conditions=DELETE_ACCEPTED), state=GONE) is Step.DONE


async def test_an_adopted_resource_is_deleted_only_with_the_annotation_of_its_own_object():
    policy = {"delete-policy": "delete"}
    assert await decision(deleted("VPC", origin="Adopted"), namespace("default", policy)) is Step.RELEASE
    assert await decision(deleted("VPC", policy, origin="Adopted")) is Step.DELETE


async def test_a_deletion_waits_five_seconds_for_a_renamed_object():
    assert await decision(deleted("VPC", ago=4)) is DELAY
    assert await decision(deleted("VPC", ago=5)) is Step.DELETE
    assert await decision(deleted("VPC", ago=5), obj("Subnet")) is Step.DELETE_CHILDREN


async def test_an_object_without_a_resource_deletes_its_children_without_a_delay():
    assert await decision(deleted("VPC", ago=0), obj("Subnet"), state=GONE) is Step.DELETE_CHILDREN


@pytest.mark.parametrize(
    ("subject", "state"),
    [
        (deleted("VPC", ago=0, origin="Adopted"), ResourceState.UNREACHABLE),
        (deleted("VPC", {"create-pending": f"{time_ago(9)} vpc-uid"}, ago=0, resourceID=""), ResourceState.UNREACHABLE),
        (deleted("VPC", ago=0, resourceID=""), ResourceState.READY),
        (deleted("DBaaSRestore", ago=0), GONE),
        (deleted("SecurityRule", ago=0, resourceID="", replaces=[f"{path('SecurityRule')}/old-id"]), GONE),
    ],
    ids=["recorded", "requested", "seen", "only-a-record", "being-replaced"],
)
async def test_the_guards_apply_to_every_resource_that_may_exist(subject, state):
    assert await decision(subject, state=state) is DELAY


async def test_a_user_stops_a_deletion_but_not_the_policy_orphan():
    server = refer(obj("CloudServer"), "vpcReference", "vpc")
    assert await decision(deleted("VPC"), obj("Subnet"), server) is Step.WAIT
    assert await decision(deleted("VPC", ORPHANED), obj("Subnet"), server) is Step.DELETE_CHILDREN


async def test_an_accepted_delete_ends_without_the_delay_and_without_the_policies():
    vpc = deleted("VPC", ago=0, conditions=DELETE_ACCEPTED)
    assert await decision(vpc, state=ResourceState.DELETING) is Step.WAIT
    assert await decision(vpc, state=GONE, policy_failure=KUBE_DOWN) is Step.DONE


async def test_a_finished_deletion_is_released_despite_a_protection():
    assert await decision(deleted("VPC", PROTECTED, phase="Deleted"), state=GONE) is Step.RELEASE


async def test_an_object_that_never_had_a_resource_is_not_delayed():
    unreachable = deleted("VPC", ORPHANED, ago=0, resourceID="")
    assert await decision(unreachable, state=ResourceState.UNREACHABLE) is Step.RELEASE
    restore = deleted("DBaaSRestore", {"create-pending": f"{time_ago(600)} dbaasrestore-uid"}, ago=0, resourceID="")
    assert await decision(restore, state=GONE) is Step.DONE


# Owners


@pytest.mark.parametrize(
    ("policy", "effect", "step"), [(PROTECTED, BLOCK, Step.WAIT), (ORPHANED, ObjectionEffect.ORPHAN, Step.ORPHAN)]
)
async def test_a_database_inherits_the_policy_of_its_server(policy, effect, step):
    server = obj("DBaaS", policy)
    assessment = await DeletionPass(deleted("DBaaSDatabase"), server).assess()
    assert assessment.decided_step is step
    assert await decision(deleted("DBaaSDatabase", {"allow-delete": "true"}), server) is effect
    assert await decision(deleted("DBaaSDatabase", ALLOWED), server) is Step.DELETE
    assert await decision(deleted("DBaaSDatabase"), server, state=GONE) is Step.DONE
    assert await decision(deleted("DBaaSDatabase", ORPHANED), server) is Step.RELEASE


async def test_a_grant_is_kept_only_while_the_deletion_of_its_database_is_blocked():
    objects = (deleted("DBaaSGrant"), obj("DBaaS", PROTECTED))
    assert await decision(*objects, deleted("DBaaSDatabase", ago=600)) is BLOCK
    assert await decision(*objects, deleted("DBaaSDatabase", ALLOWED, ago=600)) is Step.DELETE
    assert await decision(*objects, obj("DBaaSDatabase")) is Step.DELETE


async def test_an_owner_without_an_object_may_have_been_protected():
    assert await decision(deleted("KMSKey")) is BLOCK
    assert await decision(deleted("KMSKey"), obj("KMS", resourceID="another-id")) is BLOCK
    assert await decision(deleted("KMSKey"), obj("KMS")) is Step.DELETE
    assert await decision(deleted("VPC", conditions=NEEDED_CONSENT)) is BLOCK
    assert await decision(deleted("VPC", ALLOWED, conditions=NEEDED_CONSENT)) is Step.DELETE


@pytest.mark.parametrize(("policy", "effect"), [(PROTECTED, BLOCK), (ORPHANED, ObjectionEffect.ORPHAN)])
async def test_everything_inside_a_deleted_owner_inherits_its_policy(policy, effect):
    owners = (obj("VPC"), deleted("Project", policy, ago=600))
    assert await decision(deleted("Subnet"), *owners) is effect
    assert await decision(deleted("Subnet", ALLOWED), *owners) is Step.DELETE


@pytest.mark.parametrize(("policy", "kind"), [(PROTECTED, "VPC"), (ORPHANED, "BlockStorage")])
async def test_a_deletion_inside_a_kept_owner_waits_for_the_rest_of_a_prune(policy, kind):
    project = obj("Project", policy)
    assert await decision(deleted(kind, ago=29), project) is DELAY
    assert await decision(deleted(kind, ago=30), project) is Step.DELETE
    assert await decision(deleted(kind, ALLOWED, ago=29), project) is Step.DELETE


async def test_data_inside_a_protected_project_asks_however_long_it_waits():
    project = obj("Project", PROTECTED)
    assert await decision(deleted("BlockStorage", ago=3600), project) is BLOCK
    assert await decision(deleted("BlockStorage", ALLOWED), project) is Step.DELETE


async def test_an_object_without_data_does_not_inherit_the_protection_of_a_server_that_remains():
    assert await decision(deleted("DBaaSUser"), obj("DBaaS", PROTECTED)) is Step.DELETE


# Other objects that ask for the resource


def claimant(kind, annotations, name="new"):
    return obj(kind, annotations, name=name, resourceID="", phase="Pending")


async def test_a_pending_rename_blocks_until_an_orphaning_deletion_times_out():
    new = claimant("VPC", {"moved-from": "vpc"})
    overdue = {"phaseStartTime": time_ago(86400)}
    assert await decision(deleted("VPC", **overdue), new) is BLOCK
    assert await decision(deleted("VPC", ORPHANED), new) is BLOCK
    assert await decision(deleted("VPC", ORPHANED, **overdue), new) is Step.RELEASE
    assert await decision(deleted("VPC", ALLOWED), new) is Step.DELETE


async def test_the_pending_rename_of_a_deleted_owner_blocks_its_children():
    new = claimant("VPC", {"moved-from": "vpc"})
    assert await decision(deleted("Subnet"), deleted("VPC", ago=600), new) is BLOCK
    assert await decision(deleted("Subnet"), obj("VPC"), new) is Step.DELETE


@pytest.mark.parametrize(
    "claim", [{"resource-id": "blockstorage-id"}, {"resource-name": "blockstorage"}, {"moved-from": "misspelt"}]
)
async def test_data_that_another_object_asks_for_is_deleted_only_with_consent(claim):
    new = claimant("BlockStorage", claim)
    assessment = await DeletionPass(deleted("BlockStorage"), new).assess()
    assert [objection.is_claim for objection in assessment.objections] == [True]
    assert await decision(deleted("BlockStorage", ORPHANED), new) is Step.RELEASE
    assert await decision(deleted("Project"), obj("BlockStorage"), new) is BLOCK
    assert await decision(deleted("Project"), obj("BlockStorage", ALLOWED), new) is Step.DELETE_CHILDREN


async def test_a_claim_to_the_current_name_in_the_cloud_counts():
    new = claimant("BlockStorage", {}, name="renamed")
    assert await decision(deleted("BlockStorage"), new, live=row("renamed", id="blockstorage-id")) is BLOCK


async def test_a_resource_without_data_is_kept_only_for_a_reverted_rename():
    assert await decision(deleted("VPC"), claimant("VPC", {"resource-id": "vpc-id"})) is Step.DELETE
    old = claimant("VPC", {"resource-id": "vpc-id"}, name="old")
    assert await decision(deleted("VPC", {"moved-from": "old"}), old) is BLOCK


async def test_the_block_outlasts_the_object_that_has_asked_for_the_data():
    claimed = {"DeletionBlocked": "DataClaimed"}
    assert await decision(deleted("BlockStorage", conditions=claimed), obj("Project")) is BLOCK
    assert await decision(deleted("BlockStorage", ALLOWED, conditions=claimed), obj("Project")) is Step.DELETE
    assert await decision(deleted("BlockStorage", conditions=claimed), obj("Project"), state=GONE) is Step.DONE


async def test_a_copy_is_kept_when_its_rename_is_reverted_although_the_cloud_chooses_its_name():
    old = obj("DBaaSBackup", name="old")
    assessment = await DeletionPass(deleted("DBaaSBackup", {"moved-from": "old"}), old).assess()
    assert [objection.is_claim for objection in assessment.objections] == [True]


@pytest.mark.parametrize(
    "other",
    [
        obj("KMS", {"moved-from": "kms"}, name="late"),
        obj("KMS", {"handed-over": "default/kms old-uid"}, name="old", resourceID="kms-id"),
    ],
)
async def test_a_late_or_unfinished_rename_blocks_only_while_the_other_object_exists(other):
    assessment = await DeletionPass(deleted("KMS"), other).assess()
    assert [objection.is_claim for objection in assessment.objections] == [False]


async def test_claims_are_read_unless_a_true_owner_has_checked_them():
    objects = (deleted("KMS"), claimant("KMS", {"resource-id": "kms-id"}))
    assert await decision(*objects) is BLOCK
    assert await decision(*objects, deleted("Project", conditions=CASCADING, resourceID="another-id")) is BLOCK
    assert await decision(*objects, deleted("Project", conditions=CASCADING)) is Step.DELETE


async def test_a_cached_list_from_before_the_end_of_the_delay_does_not_hide_a_claim():
    deletion = DeletionPass(deleted("KMS", ago=5), claimant("KMS", {"moved-from": "kms"}))
    names = frozenset(("default", f"kms-{number}") for number in range(MIN_OBJECTS_TO_CACHE + 1))
    deletion.cache.put(CATALOG["KMS"], ClaimCandidates(NOW - timedelta(seconds=1), (), names))
    assessment = await deletion.assess()
    assert assessment.decided_step is Step.WAIT


async def test_a_pending_rename_of_data_does_not_also_ask_for_consent():
    assessment = await DeletionPass(deleted("KMS"), claimant("KMS", {"moved-from": "kms"})).assess()
    [objection] = assessment.objections
    assert "is taking over" in objection.text


async def test_a_claim_to_an_owner_blocks_its_child_only_while_it_lasts():
    objects = (deleted("DBaaSUser"), deleted("DBaaS", ago=600), claimant("DBaaS", {"resource-id": "dbaas-id"}))
    assessment = await DeletionPass(*objects).assess()
    assert [objection.is_claim for objection in assessment.objections] == [False]


async def test_a_claim_to_a_resource_that_is_gone_does_not_block():
    assert await decision(deleted("KMS"), claimant("KMS", {"resource-id": "kms-id"}), state=GONE) is Step.DONE


async def test_a_late_claim_does_not_stop_a_cascade_at_an_inner_owner():
    owners = (deleted("Project", conditions=CASCADING), deleted("KMS"))
    assert await decision(deleted("KMSKey"), *owners, claimant("KMS", {"resource-id": "kms-id"})) is Step.DELETE


async def test_the_rename_of_a_descendant_without_data_does_not_block_its_owner():
    new = claimant("Subnet", {"moved-from": "subnet"})
    assert await decision(deleted("VPC"), obj("Subnet"), new) is Step.DELETE_CHILDREN


# Descendants


@pytest.mark.parametrize(
    "subnet",
    [
        obj("Subnet", PROTECTED),
        obj("Subnet", PROTECTED | ORPHANED),
        obj("Subnet", ORPHANED),
        obj("Subnet", ORPHANED | {"create-pending": f"{time_ago(9)} subnet-uid"}, resourceID=""),
        obj("Subnet", SUSPENDED),
        obj("Subnet", OBSERVED),
        obj("Subnet", origin="Adopted"),
        obj("Subnet", installation="elsewhere"),
        obj("Subnet", {"installation": "elsewhere subnet-uid"}),
        obj("Subnet", namespace="guarded"),
        obj("Subnet", conditions={"Ready": "Ambiguous"}),
        deleted("Subnet", conditions={"Ready": "CloudFailed"}),
    ],
)
@pytest.mark.parametrize("origin", ["Created", "Adopted"])
async def test_no_child_is_deleted_if_a_descendant_must_not_or_cannot_be_deleted(subnet, origin):
    assert (
        await decision(deleted("Project", origin=origin), obj("VPC"), subnet, namespace("guarded", PROTECTED)) is BLOCK
    )


@pytest.mark.parametrize(
    "subnet",
    [
        obj("Subnet", ORPHANED, resourceID=""),
        obj("Subnet", ORPHANED | {"handed-over": "default/new subnet-uid"}),
        obj("Subnet", conditions={"Ready": "CloudFailed"}),
        obj("Subnet", namespace="away"),
        deleted("Subnet", SUSPENDED, conditions=DELETE_ACCEPTED),
    ],
)
async def test_a_descendant_that_has_nothing_to_keep_does_not_block(subnet):
    assert await decision(deleted("VPC"), subnet) is Step.DELETE_CHILDREN


async def test_a_kept_child_blocks_only_if_the_resource_around_it_is_deleted():
    subnet = obj("Subnet", origin="Adopted", conditions={"Ready": "Ambiguous"})
    assert await decision(deleted("VPC"), subnet) is BLOCK
    assert await decision(deleted("VPC", origin="Adopted"), subnet) is Step.DELETE_CHILDREN


async def test_allow_delete_skips_a_stuck_descendant_but_not_a_kept_one():
    stuck = obj("Subnet", conditions={"Ready": "Ambiguous"})
    assert await decision(deleted("VPC", ALLOWED), stuck) is Step.DELETE_CHILDREN
    assert await decision(deleted("VPC", ALLOWED), obj("Subnet", ORPHANED)) is BLOCK
    assert await decision(deleted("VPC", ALLOWED), obj("Subnet", PROTECTED)) is BLOCK


@pytest.mark.parametrize(
    ("annotations", "step"), [(PROTECTED, Step.DELETE), ({"used-by": "x"}, Step.DELETE), ({}, Step.DELETE_CHILDREN)]
)
async def test_an_undeletable_child_of_another_namespace_is_left_alone_if_it_has_no_resource(annotations, step):
    assert await decision(deleted("VPC"), obj("Subnet", annotations, namespace="away", resourceID="")) is step


async def test_a_project_does_not_delete_a_copy_of_another_namespace():
    assert await decision(deleted("Project"), obj("Backup", namespace="away")) is BLOCK
    assert await decision(deleted("Project"), deleted("Backup", namespace="away")) is Step.DELETE_CHILDREN


# Scheduled copies


def scheduled(copy):
    copy["metadata"]["labels"][SCHEDULE_LABEL] = "nightly"
    return copy


@pytest.mark.parametrize(
    "source",
    [
        obj("BlockStorage", PROTECTED),
        obj("BlockStorage", PROTECTED, resourceID=""),
        obj("BlockStorage", PROTECTED, name="renamed", resourceID="blockstorage-id"),
    ],
    ids=["active", "lost", "renamed"],
)
async def test_a_scheduled_copy_inherits_the_protection_of_its_source(source):
    assert await decision(scheduled(deleted("Backup")), source) is BLOCK
    assert await decision(scheduled(deleted("Backup", {"deletion-protection": "false"})), source) is Step.DELETE
    assert await decision(deleted("Backup"), source) is Step.DELETE


async def test_the_deletion_of_its_namespace_alone_does_not_destroy_a_scheduled_copy():
    copy = scheduled(deleted("Backup"))
    terminating = namespace(deletionTimestamp=time_ago(60))
    assert await decision(copy, obj("BlockStorage")) is Step.DELETE
    assert await decision(copy, terminating) is BLOCK
    assert await decision(copy, terminating, deleted("Project", conditions=CASCADING, resourceID="other")) is BLOCK
    assert await decision(copy, terminating, deleted("Project", ALLOWED, conditions=CASCADING)) is Step.DELETE
    assert await decision(copy, terminating, deleted("BlockStorage", ALLOWED, conditions=IN_USE)) is Step.DELETE
    assert await decision(copy, terminating, deleted("BlockStorage", conditions=IN_USE)) is BLOCK


async def test_a_scheduled_copy_outlives_its_namespace_while_its_project_remains():
    copy = scheduled(deleted("Backup", namespace="away"))
    assert await decision(copy, namespace("away", deletionTimestamp=time_ago(60)), obj("Project")) is BLOCK


async def test_an_adopted_project_does_not_destroy_the_scheduled_copies_of_a_source_that_remains():
    project = deleted("Project", origin="Adopted")
    copy = scheduled(obj("Backup"))
    unrelated = obj("BlockStorage", name="unrelated")
    assert await decision(project, copy, unrelated, obj("BlockStorage", origin="Adopted")) is BLOCK
    assert await decision(project, copy, unrelated, obj("BlockStorage")) is Step.DELETE_CHILDREN
    assert await decision(project, scheduled(obj("Backup", ALLOWED))) is Step.DELETE_CHILDREN
    assert await decision(project, obj("Backup")) is Step.DELETE_CHILDREN
    assert await decision(deleted("Project", ALLOWED, origin="Adopted"), copy) is Step.DELETE_CHILDREN
    assert await decision(deleted("Project"), copy) is Step.DELETE_CHILDREN


async def test_the_consent_of_a_server_covers_the_scheduled_copies_of_its_databases():
    copy = scheduled(deleted("DBaaSBackup"))
    others = (namespace(deletionTimestamp=time_ago(60)), deleted("DBaaSDatabase"))
    assert await decision(copy, *others, deleted("DBaaS", conditions=IN_USE)) is BLOCK
    assert await decision(copy, *others, deleted("DBaaS", ALLOWED, conditions=IN_USE)) is Step.DELETE


# What the cloud may delete with the resource


def registry(annotations=None):
    return refer(deleted("ContainerRegistry", annotations), "volumeReference", "blockstorage")


@pytest.mark.parametrize(
    "others",
    [
        [],
        [obj("BlockStorage", PROTECTED)],
        [obj("BlockStorage", ORPHANED)],
        [obj("BlockStorage", resourceID="another-id")],
        [obj("BlockStorage"), obj("Snapshot", PROTECTED)],
    ],
)
async def test_a_registry_needs_consent_if_its_volume_or_a_copy_of_it_must_be_kept(others):
    assert await decision(registry(), *others) is BLOCK
    assert await decision(registry(ALLOWED), *others) is Step.DELETE
    assert await decision(registry(ORPHANED), *others) is Step.RELEASE
    assert await decision(registry(), *others, state=GONE) is Step.DONE


async def test_a_registry_is_deleted_if_only_unrelated_objects_are_protected():
    unrelated = refer(obj("Snapshot", PROTECTED), "volumeReference", "another")
    assert await decision(registry(), obj("Project"), obj("BlockStorage"), unrelated) is Step.DELETE


async def test_an_adopted_copy_of_its_volume_does_not_block_a_registry():
    assert await decision(registry(), obj("BlockStorage"), obj("Snapshot", origin="Adopted")) is Step.DELETE


async def test_the_name_identifies_the_volume_of_a_registry_that_has_not_recorded_its_id():
    subject = registry()
    del subject["status"]["volumeID"]
    assert await decision(subject) is BLOCK
    assert await decision(subject, obj("BlockStorage")) is Step.DELETE


# Failed reads


@pytest.mark.parametrize(
    "objects",
    [
        (deleted("VPC"), obj("SecurityGroup"), obj("Subnet", name="foreign", namespace="away", resourceID="")),
        (deleted("KMS"), obj("KMS", {"resource-id": "kms-id"}, name="new", namespace="away", resourceID="")),
        (registry(), obj("BlockStorage")),
        (registry(),),
        (deleted("BlockStorage"), deleted("Backup")),
        (scheduled(deleted("Snapshot")), deleted("BlockStorage", conditions=IN_USE), deleted("Backup")),
    ],
    ids=["tree", "claim", "registry", "lost-volume", "source", "copy"],
)
async def test_a_deletion_waits_if_any_read_from_kubernetes_fails(objects):
    await assert_each_read_is_needed(*objects)


async def test_an_orphaning_owner_is_not_released_while_its_children_are_unknown():
    await assert_each_read_is_needed(deleted("VPC", ORPHANED), obj("Subnet"))


# Several owners, claims and descendants, of which only one objects


@pytest.mark.parametrize("claim", [{"resource-id": "project-id"}, {"resource-name": "project"}])
async def test_a_project_that_another_object_asks_for_is_deleted_only_with_consent(claim):
    new = claimant("Project", claim)
    assessment = await DeletionPass(deleted("Project"), obj("BlockStorage"), new).assess()
    [objection] = assessment.objections
    assert objection.effect is BLOCK
    assert "asks for the resource of Project default/project" in objection.text
    assert await decision(deleted("Project", ALLOWED), obj("BlockStorage"), new) is Step.DELETE_CHILDREN


@pytest.mark.parametrize("claim", [{"resource-id": "second-id"}, {"moved-from": "second"}])
async def test_the_consent_for_one_claimed_volume_does_not_cover_another(claim):
    volumes = (obj("BlockStorage", ALLOWED, name="first"), obj("BlockStorage", name="second"))
    claimants = (claimant("BlockStorage", {"resource-id": "first-id"}, name="allowed"), claimant("BlockStorage", claim))
    assert await decision(deleted("Project"), *volumes, *claimants) is BLOCK


async def test_the_policy_of_an_inner_owner_applies_too():
    project = obj("Project")
    assert await decision(deleted("Subnet"), deleted("VPC", PROTECTED, ago=600), project) is BLOCK
    assert await decision(deleted("Subnet", ago=29), obj("VPC", PROTECTED), project) is DELAY


async def test_the_delay_begins_with_the_deletion_of_an_inner_owner():
    assert await decision(deleted("Subnet", ago=1), deleted("VPC", conditions=CASCADING), obj("Project")) is Step.DELETE


async def test_a_kept_descendant_blocks_whichever_resource_contains_it():
    vpcs = (obj("VPC", name="empty"), obj("VPC"))
    assert await decision(deleted("Project", origin="Adopted"), *vpcs, obj("Subnet", ORPHANED)) is BLOCK


async def test_one_copy_of_another_namespace_among_several_blocks_a_project():
    assert await decision(deleted("Project"), obj("Backup"), obj("Backup", name="far", namespace="remote")) is BLOCK


async def test_an_adopted_project_checks_the_source_of_each_scheduled_copy():
    with_source = scheduled(obj("Backup"))
    without_source = scheduled(refer(obj("Backup", name="last"), "volumeReference", "remaining"))
    assert (
        await decision(deleted("Project", origin="Adopted"), obj("BlockStorage"), with_source, without_source) is BLOCK
    )


async def test_one_protected_copy_of_its_volume_among_several_blocks_a_registry():
    copies = (obj("Snapshot", name="first"), obj("Snapshot", PROTECTED, name="second"))
    assert await decision(registry(), obj("BlockStorage"), *copies) is BLOCK


async def test_all_undeletable_children_of_another_namespace_are_left_alone():
    children = [obj("Subnet", PROTECTED, name=name, namespace="away", resourceID="") for name in ("first", "second")]
    assert await decision(deleted("VPC"), *children) is Step.DELETE


@pytest.mark.parametrize("protected", ["DBaaS", "DBaaSDatabase"])
async def test_a_scheduled_copy_inherits_the_protection_of_its_database_and_of_its_server(protected):
    sources = [obj(kind, PROTECTED if kind == protected else {}) for kind in ("DBaaS", "DBaaSDatabase")]
    assert await decision(scheduled(deleted("DBaaSBackup")), *sources) is BLOCK


async def test_a_scheduled_copy_waits_for_a_source_that_is_deleted_with_it():
    assert await decision(scheduled(deleted("Backup")), deleted("BlockStorage")) is ObjectionEffect.WAIT


async def test_a_protection_counts_among_other_annotations_of_a_namespace():
    assert await decision(deleted("VPC"), namespace("default", {"timeout": "30m"} | PROTECTED)) is BLOCK


async def test_the_policy_orphan_of_an_inner_owner_outranks_the_protection_of_an_outer_one():
    owners = (deleted("VPC", ORPHANED, ago=600), deleted("Project", PROTECTED, ago=600))
    assert await decision(deleted("Subnet"), *owners) is ObjectionEffect.ORPHAN


async def test_the_consent_is_requested_for_the_claimed_object_and_not_for_the_claimant():
    assessment = await DeletionPass(deleted("KMS"), claimant("KMS", {"resource-id": "kms-id"})).assess()
    [objection] = assessment.objections
    assert "allow-delete=kms" in str(objection.advice)


async def test_a_copy_whose_source_was_kept_reports_the_reason_that_keeps_it_blocked():
    assessment = await DeletionPass(deleted("Backup", conditions={"WaitingForSource": "WaitingForSource"})).assess()
    assert [objection.reason for objection in assessment.objections] == ["WaitingForSource"]


# The setting confirm-deletion

ASKING = EngineSettings(confirms_deletion=True)


async def asks(subject, *others, **more):
    assessment = await DeletionPass(subject, *others, settings=ASKING, **more).assess()
    return any(objection.reason == CONFIRMATION_REQUIRED for objection in assessment.objections)


def confirmed_on_component(raw, uid=""):
    raw["metadata"]["annotations"][DELETION_CONFIRMED] = uid or raw["metadata"]["uid"]
    return raw


async def test_a_deletion_asks_only_if_it_can_still_destroy_data():
    assert await asks(deleted("BlockStorage"))
    assert await asks(deleted("Project"), obj("BlockStorage"))
    assert not await asks(deleted("Project"), obj("VPC"))
    assert not await asks(deleted("Project"), obj("BlockStorage", ORPHANED))
    assert not await asks(deleted("BlockStorage", conditions=DELETE_ACCEPTED))


async def test_only_the_answer_for_the_object_or_for_its_deleted_owner_counts():
    volume, project = deleted("BlockStorage"), partial(deleted, "Project", conditions=CASCADING)
    assert await decision(deleted("BlockStorage", ALLOWED), obj("Project"), settings=ASKING) is Step.DELETE
    assert await decision(volume, project(ALLOWED), settings=ASKING) is Step.DELETE
    assert await decision(volume, confirmed_on_component(project()), settings=ASKING) is Step.DELETE
    assert await asks(volume, obj("Project", ALLOWED))
    assert await asks(volume, project())
    assert await asks(confirmed_on_component(deleted("BlockStorage"), "the-uid-of-an-earlier-object"))
