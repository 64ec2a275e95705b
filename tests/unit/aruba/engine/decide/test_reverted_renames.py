"""When a renamed object that is being deleted gives its resource back to its former name."""

import pytest

from hooks.aruba.engine.act.hand_over import hand_back, hand_over, inherited_annotations
from hooks.aruba.engine.decide.step import Step, restrict_step
from hooks.aruba.engine.read.context import build_context
from hooks.aruba.engine.read.live_state import LiveState
from hooks.aruba.engine.read.moves import read_move
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.model.annotations import MOVED_FROM, OVERWRITTEN_BY, RESIZING, SECRET_REPLACED
from hooks.aruba.model.long_form import ReferencedName
from hooks.aruba.model.moves import MOVE_LABEL, move_digest
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from hooks.common.webhook_api.requests import Parent, SyncCall
from tests.unit.aruba.engine.builders import CATALOG, NOW, time_ago
from tests.unit.aruba.engine.deletions import (
    ALLOWED,
    OBSERVED,
    ORPHANED,
    PROTECTED,
    DeletionPass,
    PreparedKube,
    deleted,
    obj,
    raises_kube_down,
    row,
)

RENAMED = {"moved-from": "old", "resource-name": "old"}
HANDED_OVER = {"handed-over": "default/kms old-uid"}


def new_object(annotations=None, kind="KMS", **more):
    """Returns an object with the former name that has no resource."""
    return obj(kind, annotations, name="old", resourceID="", **more)


def left_over(annotations=None):
    """Returns the old object, which has not been pruned since the rename."""
    return obj("KMS", HANDED_OVER | (annotations or {}), name="old", resourceID="kms-id")


async def hands_back(*objects):
    return (await DeletionPass(*objects).assess()).decided_step is Step.HAND_BACK


async def move_of(subject, *others):
    kube = PreparedKube((subject, *others))
    return await read_move(CATALOG[subject["kind"]], Parent.model_validate(subject), EngineSettings(), kube)


@pytest.mark.parametrize("policy", [{}, ORPHANED, PROTECTED], ids=str)
async def test_a_new_object_with_the_former_name_gets_the_annotation(policy):
    deletion = DeletionPass(deleted("KMS", RENAMED | policy), new_object())
    await deletion.run(hand_back)
    assert deletion.kube.writes == [("annotate", "old-uid", {MOVED_FROM: "kms"})]


@pytest.mark.parametrize("kind", ["DBaaSBackup", "DBaaSGrant", "DBaaSRestore"])
async def test_the_former_name_is_enough_if_the_manifest_has_no_cloud_name(kind):
    assert await hands_back(deleted(kind, {"moved-from": "old"}), new_object(kind=kind))


@pytest.mark.parametrize(
    "others",
    [
        [new_object({"resource-name": "another"})],
        [new_object({"create-pending": f"{time_ago(1)} old-uid"})],
        [new_object({"moved-from": "kms"})],
        [new_object({"moved-from": "third"}), obj("KMS", name="third")],
    ],
    ids=["wants another resource", "has sent a create", "has the annotation", "is renamed from another object"],
)
async def test_no_other_object_with_the_former_name_gets_the_annotation(others):
    assert not await hands_back(deleted("KMS", RENAMED), *others)


async def test_nothing_is_given_to_another_namespace():
    renamed = deleted("KMS", RENAMED | {"moved-from": "team/old", "moved-to": "team/old"})
    assert not await hands_back(renamed, new_object(namespace="team"))


async def test_nothing_is_given_back_by_an_object_that_is_wanted_again_or_deleted_on_purpose():
    assert not await hands_back(deleted("KMS", RENAMED | ALLOWED), new_object())
    restored = deleted("KMS", RENAMED)
    restored["metadata"]["annotations"][BACK_IN_SOURCE] = "true"
    assert not await hands_back(restored, new_object())


async def test_an_observed_object_only_reports_the_step():
    ctx = await DeletionPass(deleted("KMS", RENAMED | OBSERVED)).context()
    assert restrict_step(Step.HAND_BACK, ctx) is Step.DRY_RUN


async def test_an_old_object_that_is_left_over_gets_only_a_resource_that_need_not_be_kept():
    assert await hands_back(deleted("KMS", RENAMED), left_over())
    assert not await hands_back(deleted("KMS", RENAMED), left_over({"moved-from": "kms"}))
    assert not await hands_back(deleted("KMS", RENAMED | PROTECTED), left_over())
    assert not await hands_back(deleted("KMS", RENAMED | ORPHANED), left_over())


async def test_only_an_annotation_from_after_the_hand_over_takes_the_resource_back():
    old = left_over({"moved-from": "kms"})
    assert (await move_of(old, obj("KMS", RENAMED))).takes_back
    old["metadata"]["labels"][MOVE_LABEL] = move_digest(ReferencedName("default", "kms"))
    assert (await move_of(old, obj("KMS", RENAMED))).handed_over


async def test_the_old_object_does_not_take_another_resource_or_one_that_a_third_object_has():
    old = left_over({"moved-from": "kms"})
    assert (await move_of(old, obj("KMS", RENAMED, resourceID="another-id"))).handed_over
    assert (await move_of(old, obj("KMS", {"handed-over": "default/third kms-uid"}))).handed_over


async def test_an_interrupted_return_continues_and_the_other_object_waits_for_it():
    old = left_over({"moved-from": "kms"})
    marked = deleted("KMS", RENAMED | {"handed-over": "default/old kms-uid"})
    assert (await move_of(old, marked)).takes_back
    assert (await move_of(marked, old)).successor.name == "old"


@pytest.mark.parametrize(("age", "deleted_ago", "waits"), [(10, None, True), (60, None, False), (60, 1, True)])
async def test_a_new_database_backup_waits_while_the_renamed_one_may_be_given_back(age, deleted_ago, waits):
    new = new_object(kind="DBaaSBackup")
    new["metadata"]["creationTimestamp"] = time_ago(age)
    renamed = obj("DBaaSBackup", {"moved-from": "old"}, deleted_ago=deleted_ago)
    renamed["metadata"]["labels"][MOVE_LABEL] = move_digest(ReferencedName("default", "old"))
    call = SyncCall(parent=Parent.model_validate(new), related={}, finalizing=False)
    live = LiveState(move=await move_of(new, renamed))
    ctx = build_context(CATALOG["DBaaSBackup"], CATALOG, call, EngineSettings(), NOW, live)
    assert any("had this name before" in wait for wait in ctx.references.waits) == waits


async def test_an_object_that_has_a_resource_of_its_own_gets_no_second_one():
    adopted = obj("DBaaSBackup", name="old", origin="Adopted")
    assert not await hands_back(deleted("DBaaSBackup", {"moved-from": "old"}), adopted)


@pytest.mark.parametrize(
    ("annotations", "holder"),
    [
        ({"moved-from": "team/kms", "handed-over": "team/kms old-uid"}, obj("KMS", namespace="team")),
        ({"moved-from": "third"}, obj("KMS", name="third", resourceID="kms-id")),
    ],
    ids=["another Namespace", "not the successor"],
)
async def test_a_resource_is_taken_back_only_from_the_successor_in_the_same_namespace(annotations, holder):
    assert not (await move_of(left_over(annotations), holder)).takes_back


@pytest.mark.parametrize(
    "subject",
    [left_over(), left_over({"moved-from": "kms"}), new_object({"moved-from": "kms"}), new_object(kind="DBaaSBackup")],
    ids=["successor", "return", "predecessor", "former name"],
)
async def test_a_failed_read_does_not_mean_that_there_is_no_rename(subject):
    kube = PreparedKube([subject])
    kube.failing_read = 1
    parent = Parent.model_validate(subject)
    with raises_kube_down():
        await read_move(CATALOG[subject["kind"]], parent, EngineSettings(), kube)


async def test_the_old_object_takes_the_newer_records_back_with_its_resource():
    old = left_over({"moved-from": "kms", "resizing": "outdated old-uid"})
    holder = obj("KMS", RENAMED | {"secret-replaced": "digest kms-uid", "overwritten-by": "default/undo undo-uid"})
    move = await move_of(old, holder)
    records = inherited_annotations(await DeletionPass(old, move=move).context(), move.predecessor, row("old"))
    assert records[RESIZING] is None
    assert records[SECRET_REPLACED] == "digest old-uid"
    assert records[OVERWRITTEN_BY] == "default/undo undo-uid"


@pytest.mark.parametrize(
    ("status", "is_released"),
    [
        ({}, True),
        ({"resourceID": ""}, False),
        ({"phase": "Creating"}, False),
        ({"conditions": {"Ready": "WaitingForSecret"}}, False),
        ({"conditions": {"Ready": "Moved"}}, False),
    ],
)
async def test_the_old_object_remains_until_its_successor_has_the_resource_and_the_secret(status, is_released):
    objects = deleted("KMS", HANDED_OVER, ago=1, name="old", resourceID="kms-id"), obj("KMS", RENAMED, **status)
    outcome = await DeletionPass(*objects, move=await move_of(*objects)).run(hand_over)
    assert outcome.gone == is_released
