"""A deletion that still waits destroys no data after the commit that pruned it was reverted."""

from hooks.aruba.engine.decide.objections import ObjectionEffect
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.deletion.dependents import awaited_dependents
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.model.phases import API_VERSION
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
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


async def test_a_deletion_that_waits_for_a_user_skips_the_guards_only_if_no_revert_can_matter():
    server = refer(obj("CloudServer"), "bootVolumeReference", "blockstorage")
    related = {f"CloudServer.{API_VERSION}": {"default/cloudserver": server}}

    async def skips_guards(volume):
        return awaited_dependents(await DeletionPass(volume).context(), related) is not None

    assert await skips_guards(deleted("BlockStorage"))
    assert not await skips_guards(restored(deleted("BlockStorage")))
    assert not await skips_guards(deleted("BlockStorage", {"moved-from": "old"}))
    assert not await skips_guards(deleted("BlockStorage", PROTECTED))
