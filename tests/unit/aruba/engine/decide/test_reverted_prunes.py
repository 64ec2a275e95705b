"""A deletion that still waits destroys no data after the commit that pruned it was reverted."""

import pytest

from hooks.aruba.engine.decide.objections import ObjectionEffect
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.deletion.dependents import awaited_dependents
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.model.phases import API_VERSION
from hooks.common.kube_types.tool_keys import ARGO_TRACKING_ID, BACK_IN_SOURCE, COMPONENT_OWNER
from tests.unit.aruba.engine.deletions import (
    ALLOWED,
    CASCADING,
    DELETE_ACCEPTED,
    ORPHANED,
    PROTECTED,
    DeletionPass,
    decision,
    deleted,
    obj,
    refer,
)

PAUSE, BLOCK = ObjectionEffect.PAUSE, ObjectionEffect.BLOCK


def restored(raw, value="true"):
    """Returns the object with the annotation that says that the source of its Component has it again."""
    raw["metadata"]["annotations"][BACK_IN_SOURCE] = value
    return raw


async def test_the_annotation_pauses_a_deletion_whatever_else_it_waits_for():
    assert await decision(restored(deleted("KMS"))) is PAUSE
    assert await decision(restored(deleted("KMS", ago=1))) is PAUSE
    assert await decision(restored(deleted("KMS", PROTECTED))) is PAUSE
    assert await decision(restored(deleted("KMS"), "false")) is Step.DELETE
    assert await decision(restored(deleted("KMS", ALLOWED))) is Step.DELETE


async def test_a_deletion_that_destroys_nothing_more_is_not_paused():
    assert await decision(restored(deleted("KMS", ORPHANED)), obj("KMSKey")) is Step.DELETE_CHILDREN
    assert await decision(restored(deleted("KMS", origin="Adopted"))) is Step.RELEASE
    assert await decision(restored(deleted("KMS")), state=ResourceState.GONE) is Step.DONE
    assert await decision(restored(deleted("KMS", conditions=DELETE_ACCEPTED))) is not PAUSE
    assert await decision(restored(deleted("KMSKey")), obj("KMS", ORPHANED)) is ObjectionEffect.ORPHAN


async def test_a_cascade_neither_starts_nor_continues():
    assert await decision(restored(deleted("KMS")), obj("KMSKey")) is PAUSE
    assert await decision(restored(deleted("KMS", conditions=CASCADING)), obj("KMSKey")) is PAUSE
    assert await decision(restored(deleted("KMS", conditions=CASCADING, origin="Adopted")), obj("KMSKey")) is PAUSE


async def test_a_child_is_paused_with_its_owner_and_advises_to_undelete_that_owner():
    objects = deleted("KMSKey"), deleted("KMS", conditions=CASCADING), restored(deleted("Project"))
    [objection] = (await DeletionPass(*objects).assess()).objections
    assert objection.effect is PAUSE
    assert all("/project -n default" in advice.command_line for advice in objection.advice)


async def test_the_annotation_of_an_owner_that_is_not_being_deleted_has_no_effect():
    assert await decision(deleted("KMS"), restored(obj("Project"))) is Step.DELETE


async def test_allow_delete_counts_from_the_restored_object_downwards():
    key, allowed_owner = restored(deleted("KMSKey")), deleted("KMS", ALLOWED, conditions=CASCADING)
    assert await decision(key, allowed_owner) is PAUSE
    assert await decision(key, restored(allowed_owner)) is Step.DELETE
    assert await decision(deleted("KMSKey", ALLOWED), restored(deleted("KMS"))) is Step.DELETE


async def test_a_paused_child_keeps_the_cascade_of_its_owner_from_starting():
    assert await decision(deleted("Project"), restored(deleted("KMS")), obj("VPC")) is BLOCK
    assert await decision(deleted("Project"), restored(deleted("KMS", ALLOWED)), obj("VPC")) is Step.DELETE_CHILDREN


# The setting blocked-prune-policy

CONFIRM = {"settings": EngineSettings(confirms_blocked_prunes=True)}
WAS_BLOCKED = {"DeletionBlocked": "Blocked"}


def pruned(kind, annotations=None, tool=ARGO_TRACKING_ID, **more):
    raw = deleted(kind, annotations, **more)
    raw["metadata"]["annotations"][tool] = "shop"
    return raw


@pytest.mark.parametrize(
    "conditions", [WAS_BLOCKED, {"Stalled": "SnapshotsExist"}, {"Ready": "Suspended"}, {"Ready": "Observing"}], ids=str
)
async def test_a_prune_that_has_had_to_stop_needs_a_confirmation_only_with_the_setting(conditions):
    stopped = {"conditions": conditions, "phase": "Deleting"}
    assert await decision(pruned("KMS", **stopped), obj("Project"), **CONFIRM) is BLOCK
    assert await decision(pruned("KMS", ALLOWED, **stopped), obj("Project"), **CONFIRM) is Step.DELETE
    assert await decision(pruned("KMS", **stopped), obj("Project")) is Step.DELETE


async def test_a_problem_from_before_the_deletion_does_not_count_as_a_stop():
    assert await decision(pruned("KMS", conditions={"Stalled": "ValidationFailed"}), **CONFIRM) is Step.DELETE


@pytest.mark.parametrize(
    "exempt",
    [
        deleted("KMS", conditions=WAS_BLOCKED),
        pruned("KMS", tool=COMPONENT_OWNER, conditions=WAS_BLOCKED),
        pruned("Snapshot", conditions=WAS_BLOCKED),
        pruned("VPC", conditions=WAS_BLOCKED),
    ],
    ids=["by hand", "Component", "copy", "no data"],
)
async def test_other_objects_need_no_confirmation(exempt):
    assert await decision(exempt, obj("Project"), **CONFIRM) is Step.DELETE


async def test_a_cascade_and_a_kept_resource_need_no_confirmation():
    project = deleted("Project", conditions=CASCADING)
    assert await decision(pruned("KMS", conditions=WAS_BLOCKED), project, **CONFIRM) is Step.DELETE
    assert await decision(pruned("KMS", ORPHANED, conditions=WAS_BLOCKED), obj("Project"), **CONFIRM) is Step.RELEASE


async def test_a_user_stops_a_prune_only_if_it_remains_after_the_whole_commit():
    server = refer(obj("CloudServer"), "bootVolumeReference", "blockstorage")
    assert await decision(pruned("BlockStorage", ago=10), server, **CONFIRM) is ObjectionEffect.DELAY
    assert await decision(pruned("BlockStorage"), server, **CONFIRM) is BLOCK
    leaving = refer(deleted("CloudServer"), "bootVolumeReference", "blockstorage")
    assert await decision(pruned("BlockStorage"), leaving, **CONFIRM) is Step.WAIT
    server["spec"]["bootVolumeReference"]["name"] = "another"
    assert await decision(pruned("BlockStorage"), server, **CONFIRM) is Step.WAIT


async def test_a_deletion_that_waits_for_a_user_skips_the_guards_only_if_no_revert_can_matter():
    server = refer(obj("CloudServer"), "bootVolumeReference", "blockstorage")
    related = {f"CloudServer.{API_VERSION}": {"default/cloudserver": server}}

    async def skips_guards(volume, **changes):
        return awaited_dependents(await DeletionPass(volume, **changes).context(), related) is not None

    assert await skips_guards(pruned("BlockStorage"))
    assert not await skips_guards(pruned("BlockStorage"), **CONFIRM)
    assert not await skips_guards(restored(deleted("BlockStorage")))
    assert not await skips_guards(deleted("BlockStorage", {"moved-from": "old"}))
    assert not await skips_guards(deleted("BlockStorage", PROTECTED))


async def test_the_cascade_of_a_namesake_of_the_owner_replaces_no_confirmation():
    namesake = deleted("Project", conditions=CASCADING, resourceID="another-id")
    assert await decision(pruned("KMS", conditions=WAS_BLOCKED), namesake, **CONFIRM) is BLOCK
