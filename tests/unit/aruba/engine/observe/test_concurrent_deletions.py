"""A deletion waits for the deletions of its owners, its source and its users, so that nothing is left half deleted."""

import pytest

from hooks.aruba.engine.decide.objections import ObjectionEffect
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from tests.unit.aruba.engine.builders import time_ago
from tests.unit.aruba.engine.deletions import (
    ALLOWED,
    CASCADING,
    DELETE_ACCEPTED,
    IN_USE,
    OBSERVED,
    ORPHANED,
    PROTECTED,
    SUSPENDED,
    assert_each_read_is_needed,
    decision,
    deleted,
    namespace,
    obj,
    refer,
)

WAITS = ObjectionEffect.WAIT
BLOCKED = {"Ready": "DeletionBlocked", "Stalled": "DeletionBlocked"}

# Owners


@pytest.mark.parametrize(
    ("owner", "expected"),
    [
        (deleted("Project"), WAITS),
        (deleted("Project", ago=30), WAITS),
        (deleted("Project", ago=90), WAITS),
        (deleted("Project", conditions={"Ready": "Timeout", "Stalled": "Timeout"}), WAITS),
        (deleted("Project", ago=91), Step.DELETE),
        (deleted("Project", ago=29), Step.DELETE),
        (deleted("Project", resourceID="another-id"), Step.DELETE),
        (deleted("Project", conditions=CASCADING), Step.DELETE),
        (deleted("Project", conditions=CASCADING, origin="Adopted"), Step.DELETE),
        (deleted("Project", conditions={"Ready": "Timeout"}), Step.DELETE),
        (deleted("Project", conditions=DELETE_ACCEPTED), Step.DELETE),
    ],
)
async def test_an_object_that_is_deleted_with_an_owner_waits_until_the_owner_has_passed_its_guards(owner, expected):
    assert await decision(deleted("Subnet"), obj("VPC"), owner) is expected


async def test_a_terminating_namespace_deletes_its_objects_together_whatever_their_times():
    terminating = namespace(deletionTimestamp=time_ago(60))
    assert await decision(deleted("VPC"), deleted("Project", ago=600), terminating) is WAITS


@pytest.mark.parametrize(
    ("project", "expected"),
    [
        (deleted("Project", conditions=CASCADING), Step.DELETE),
        (deleted("Project", ALLOWED, conditions=CASCADING), WAITS),
        (deleted("Project", conditions=CASCADING, origin="Adopted"), WAITS),
        (deleted("Project", conditions=CASCADING, resourceID="another-id"), WAITS),
        (obj("Project", conditions={"Ready": "Timeout"}), WAITS),
    ],
)
async def test_only_an_outer_owner_that_has_checked_the_cloud_ends_the_wait_for_an_inner_one(project, expected):
    assert await decision(deleted("Subnet"), deleted("VPC"), project) is expected


@pytest.mark.parametrize("annotations", [ALLOWED, ORPHANED])
async def test_an_object_that_need_not_wait_for_its_owner_still_begins_with_its_children(annotations):
    assert await decision(deleted("VPC", annotations), deleted("Project"), obj("Subnet")) is Step.DELETE_CHILDREN


async def test_an_object_does_not_wait_for_an_owner_that_may_never_wake_it():
    unlabelled = deleted("VPC")
    unlabelled["metadata"]["labels"] = {}
    assert await decision(unlabelled, deleted("Project")) is Step.DELETE
    assert await decision(deleted("VolumeRestore"), deleted("Backup")) is Step.DELETE


async def test_an_object_of_another_namespace_does_not_wait_for_an_owner_that_ignores_it():
    vpc = deleted("VPC", namespace="away", resourceID="", conditions={"Creating": "ShallSynchronize"})
    assert await decision(vpc, deleted("Project")) is Step.DELETE


# Sources


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        (deleted("BlockStorage"), WAITS),
        (deleted("BlockStorage", conditions=BLOCKED), WAITS),
        (deleted("BlockStorage", conditions=IN_USE), Step.DELETE),
        (deleted("BlockStorage", conditions=DELETE_ACCEPTED), Step.DELETE),
        (deleted("BlockStorage", ago=600), Step.DELETE),
    ],
)
async def test_a_copy_that_is_deleted_with_its_source_is_kept_until_the_source_waits_only_for_it(source, expected):
    assert await decision(deleted("Backup"), source) is expected


async def test_a_copy_does_not_wait_for_its_source_if_its_deletion_is_harmless_or_decided():
    source = deleted("BlockStorage")
    assert await decision(deleted("Backup", ALLOWED), source) is Step.DELETE
    assert await decision(deleted("Backup", ORPHANED), source) is Step.RELEASE
    assert await decision(deleted("Backup"), source, state=ResourceState.GONE) is Step.DONE
    assert await decision(deleted("Backup"), source, deleted("Project", conditions=CASCADING)) is Step.DELETE


@pytest.mark.parametrize(
    ("user", "expected"),
    [
        (refer(obj("CloudServer"), "bootVolumeReference", "blockstorage"), WAITS),
        (refer(deleted("CloudServer"), "bootVolumeReference", "blockstorage"), WAITS),
        (refer(deleted("CloudServer", conditions=DELETE_ACCEPTED), "bootVolumeReference", "blockstorage"), Step.DELETE),
        (obj("Snapshot", PROTECTED), WAITS),
        (obj("Snapshot", SUSPENDED), WAITS),
        (obj("Snapshot", OBSERVED), WAITS),
        (deleted("Snapshot", conditions=BLOCKED), WAITS),
        (deleted("Snapshot"), Step.DELETE),
    ],
)
async def test_a_copy_is_kept_while_something_else_may_keep_its_source(user, expected):
    assert await decision(deleted("Backup"), deleted("BlockStorage", conditions=IN_USE), user) is expected


@pytest.mark.parametrize(("ago", "expected"), [(56, WAITS), (55, Step.DELETE)])
async def test_a_copy_that_is_deleted_after_its_source_began_to_wait_is_deleted_on_purpose(ago, expected):
    others = (deleted("BlockStorage", conditions=IN_USE), obj("Snapshot", PROTECTED))
    assert await decision(deleted("Backup", ago=ago, conditions=BLOCKED), *others) is expected


@pytest.mark.parametrize("sources", [[], [deleted("BlockStorage", ORPHANED)]])
async def test_a_waiting_copy_needs_consent_if_the_resource_of_its_source_is_kept(sources):
    copy = deleted("Backup", conditions={"WaitingForSource": "WaitingForSource"})
    assert await decision(copy, *sources) is ObjectionEffect.BLOCK
    assert await decision(deleted("Backup"), *sources) is Step.DELETE


async def test_a_copy_waits_for_a_source_that_its_terminating_namespace_has_not_deleted_yet():
    source = obj("BlockStorage", conditions=IN_USE)
    assert await decision(deleted("Backup"), source, namespace(deletionTimestamp=time_ago(60))) is WAITS


async def test_a_server_is_only_in_use_and_not_blocked_while_its_databases_have_copies():
    assert await decision(deleted("DBaaS"), obj("DBaaSDatabase"), obj("DBaaSBackup")) is Step.WAIT


# Users


def rule(group, target, **more):
    """Returns a rule of one security group that names another group."""
    raw = obj("SecurityRule", name=f"rule-of-{group}", **more)
    refer(raw, "securityGroupReference", group)
    return refer(raw, "target.securityGroupReference", target)


WEB = deleted("SecurityGroup", name="web")
RULES = (rule("web", "db"), rule("db", "web"))
WAITING_DB = deleted("SecurityGroup", name="db", conditions=IN_USE)
SERVER_IN_DB = refer(deleted("DBaaS", conditions=DELETE_ACCEPTED), "securityGroupReference", "db")


@pytest.mark.parametrize(
    ("others", "expected"),
    [
        ([obj("SecurityGroup", name="db")], ObjectionEffect.BLOCK),
        ([deleted("SecurityGroup", name="db", conditions=CASCADING, resourceID="another-id")], ObjectionEffect.BLOCK),
        ([deleted("SecurityGroup", name="db")], WAITS),
        ([WAITING_DB, rule("third", "db")], WAITS),
        ([WAITING_DB, SERVER_IN_DB], WAITS),
        ([WAITING_DB], Step.DELETE_CHILDREN),
        ([deleted("SecurityGroup", name="db", conditions=CASCADING)], Step.DELETE_CHILDREN),
    ],
)
async def test_a_group_keeps_its_rules_until_the_rule_that_names_it_is_sure_to_be_deleted(others, expected):
    assert await decision(WEB, *RULES, *others) is expected


@pytest.mark.parametrize(("conditions", "expected"), [(BLOCKED, WAITS), ({}, Step.DELETE_CHILDREN)])
async def test_a_user_whose_deletion_is_stalled_is_awaited_even_in_a_cascade(conditions, expected):
    user = rule("db", "web", deleted_ago=10, conditions=conditions)
    others = (rule("web", "db"), user, deleted("SecurityGroup", name="db", conditions=CASCADING))
    assert await decision(WEB, *others) is expected
    assert await decision(deleted("SecurityGroup", ALLOWED, name="web"), *others) is Step.DELETE_CHILDREN


@pytest.mark.parametrize("shown_by", ["spec", "status"])
async def test_a_user_of_a_descendant_blocks_unless_it_is_in_the_same_tree(shown_by):
    tree = (deleted("Project"), obj("KeyPair"))
    server = refer(obj("CloudServer"), "keyPairReference", "keypair")
    if shown_by == "spec":
        del server["status"]["keyPairID"]
    else:
        server["spec"]["keyPairReference"]["name"] = "edited"
    assert await decision(*tree, server) is Step.DELETE_CHILDREN
    assert await decision(*tree, refer(server, "projectReference", "another")) is ObjectionEffect.BLOCK


async def test_a_deletion_waits_if_it_cannot_read_what_happens_to_its_users():
    await assert_each_read_is_needed(WEB, *RULES, WAITING_DB)


async def test_a_cycle_of_waiting_deletions_ends_also_when_this_object_reports_its_wait():
    web = deleted("SecurityGroup", name="web", conditions=IN_USE)
    assert await decision(web, *RULES, WAITING_DB) is Step.DELETE_CHILDREN


async def test_a_cascade_that_has_begun_continues_and_leaves_a_new_protection_to_the_child():
    vpc = deleted("VPC", conditions=CASCADING)
    assert await decision(vpc, obj("Subnet", PROTECTED)) is Step.DELETE_CHILDREN
    assert await decision(deleted("Subnet", PROTECTED), vpc) is ObjectionEffect.BLOCK


async def test_a_stalled_user_that_its_owner_is_about_to_delete_is_not_awaited():
    user = rule("db", "web", conditions={"Stalled": "CloudFailed"})
    owner = deleted("SecurityGroup", name="db", conditions=CASCADING)
    assert await decision(WEB, rule("web", "db"), user, owner) is Step.DELETE_CHILDREN


async def test_a_stalled_user_in_the_same_tree_is_not_awaited():
    user = rule("web", "web", deleted_ago=10, conditions=BLOCKED)
    assert await decision(WEB, user) is Step.DELETE_CHILDREN
    assert await decision(deleted("VPC"), obj("SecurityGroup", name="web"), user) is Step.DELETE_CHILDREN


async def test_a_rule_that_names_a_group_does_not_block_if_the_group_is_kept_or_gone():
    assert await decision(deleted("SecurityGroup", name="web", origin="Adopted"), *RULES) is Step.DELETE_CHILDREN
    assert await decision(WEB, *RULES, state=ResourceState.GONE) is Step.DELETE_CHILDREN


async def test_a_new_user_does_not_stop_a_cascade_that_has_begun():
    assert await decision(deleted("SecurityGroup", name="web", conditions=CASCADING), *RULES) is Step.DELETE_CHILDREN


@pytest.mark.parametrize(("deleted_ago", "expected"), [(None, ObjectionEffect.BLOCK), (60, WAITS)])
async def test_a_user_that_leaves_does_not_hide_another_user_of_a_group(deleted_ago, expected):
    leaving = deleted("SecurityGroup", name="db", conditions=CASCADING)
    third = obj("SecurityGroup", name="third", deleted_ago=deleted_ago)
    assert await decision(WEB, *RULES, leaving, third, rule("third", "web")) is expected


async def test_each_user_of_each_descendant_is_checked():
    tree = (deleted("Project"), obj("Backup"), obj("KeyPair"), obj("VPC"))
    servers = [deleted("CloudServer", name="leaving", conditions=DELETE_ACCEPTED), obj("CloudServer", name="remaining")]
    for server in servers:
        refer(server, "projectReference", "another")
        refer(server, "keyPairReference", "keypair")
    assert await decision(*tree, servers[0]) is Step.DELETE_CHILDREN
    assert await decision(*tree, *servers) is ObjectionEffect.BLOCK


async def test_a_user_that_is_deleted_without_its_owner_does_not_block():
    user = rule("db", "web", deleted_ago=10, conditions=DELETE_ACCEPTED)
    assert await decision(WEB, rule("web", "db"), user, obj("SecurityGroup", name="db")) is Step.DELETE_CHILDREN


async def test_a_copy_waits_for_a_database_that_is_deleted_without_its_server():
    assert await decision(deleted("DBaaSBackup"), obj("DBaaS"), deleted("DBaaSDatabase")) is WAITS


async def test_a_copy_waits_for_a_protected_source_that_is_deleted_with_it():
    assert await decision(deleted("Backup"), deleted("BlockStorage", PROTECTED)) is WAITS


async def test_a_copy_is_kept_while_a_protected_copy_of_another_database_keeps_the_server():
    sources = (deleted("DBaaS", conditions=IN_USE), obj("DBaaSDatabase"), obj("DBaaSDatabase", name="second"))
    protected = refer(obj("DBaaSBackup", PROTECTED, name="protected"), "databaseReference", "second")
    assert await decision(deleted("DBaaSBackup"), *sources, protected) is WAITS


async def test_a_group_waits_for_a_vpc_whose_descendant_has_a_remaining_user():
    others = (
        deleted("VPC", name="far", conditions=IN_USE),
        refer(obj("SecurityGroup", name="db"), "vpcReference", "far"),
    )
    user = refer(rule("db", "web"), "vpcReference", "far")
    assert await decision(WEB, rule("web", "web"), user, *others) is Step.DELETE_CHILDREN
    assert await decision(WEB, rule("web", "web"), user, *others, rule("third", "db")) is WAITS
