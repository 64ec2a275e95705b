"""Which resources an object may treat as its own, adopt, or take from another object.

Annotations are copied with a manifest, and anybody can copy a tag in the console.
"""

from dataclasses import replace

import pytest

from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.observe.ownership.adoption import refuse_empty_restore, resolve_name_conflicts
from hooks.aruba.engine.observe.ownership.owners import (
    Ownership,
    check_no_rival,
    confirms_create,
    creation_tag,
    has_reappeared,
    is_from_lost_request,
    is_recreated_by_restore,
    ownership_of,
    owns,
)
from hooks.aruba.engine.observe.replacement.immutable_edits import shown_values_digest
from hooks.aruba.engine.read.moves import follow_rename, read_move
from hooks.aruba.engine.read.other_object import OtherObject, wrap_object
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model.moves import MOVE_LABEL, move_digest
from tests.unit.aruba.engine.builders import CATALOG, time_ago
from tests.unit.aruba.engine.deletions import (
    PROTECTED,
    PreparedKube,
    context_of,
    deleted,
    namespace,
    obj,
    path,
    raises_kube_down,
    row,
    tag,
    with_spec,
)

OWN_TAG = tag("shop")
OTHER_TAG = tag("another")
NOT_SENT = {"create-pending": "none shop-uid"}
LOST_RESPONSE = {"create-pending": f"{time_ago(600)} shop-uid"}
RESTORE = NOT_SENT | {"adoption-policy": "restore"}


def creating(kind, annotations, began=610):
    """Returns the object shop, whose status recorded the intent to create some seconds ago, and has no ID yet."""
    raw = obj(kind, annotations, name="shop", resourceID="", origin="", phase="Creating")
    condition = {"type": "Creating", "status": "True", "reason": "ShallSynchronize"}
    raw["status"]["conditions"] = [condition | {"lastTransitionTime": time_ago(began)}]
    return with_spec(raw, name="shop") if kind == "DBaaSDatabase" else raw


def resource(*tags, name="shop", age=600, **metadata):
    return row(name, tags=list(tags), creationDate=age and time_ago(age), **metadata)


@pytest.mark.parametrize(
    ("subject", "live", "ownership"),
    [
        (creating("VPC", LOST_RESPONSE), resource(OWN_TAG), Ownership.OURS),
        (creating("VPC", LOST_RESPONSE), resource(OWN_TAG, name="copy"), Ownership.UNPROVEN),
        (creating("VPC", LOST_RESPONSE), resource(OWN_TAG, age=9000), Ownership.UNPROVEN),
        (creating("VPC", LOST_RESPONSE), resource(), Ownership.UNPROVEN),
        (creating("VPC", LOST_RESPONSE), resource(name="another"), Ownership.OTHERS),
        (creating("VPC", LOST_RESPONSE), resource(age=9000), Ownership.OTHERS),
        (creating("VPC", LOST_RESPONSE), resource(OTHER_TAG), Ownership.OTHERS),
        (creating("VPC", NOT_SENT), resource(OWN_TAG), Ownership.UNPROVEN),
        (creating("VPC", NOT_SENT), resource(), Ownership.OTHERS),
        (obj("VPC", name="shop"), resource(), Ownership.OURS),
        (obj("VPC", name="shop"), resource(OTHER_TAG), Ownership.OTHERS),
        (obj("VPC", name="shop"), resource(OWN_TAG, id="copy-id"), Ownership.UNPROVEN),
        (obj("VPC", name="shop", origin="Adopted"), resource(OTHER_TAG), Ownership.OURS),
        (
            obj("DBaaSDatabase", LOST_RESPONSE, name="shop", resourceID="shop~0123456789ab"),
            resource(),
            Ownership.UNPROVEN,
        ),
        (creating("DBaaSDatabase", NOT_SENT), resource(), Ownership.OTHERS),
        (obj("DBaaSDatabase", LOST_RESPONSE, name="shop", resourceID="shop"), resource(), Ownership.OURS),
        (obj("DBaaSDatabase", LOST_RESPONSE, name="shop", resourceID="shop"), resource(age=5), Ownership.UNPROVEN),
    ],
)
def test_a_resource_is_ours_only_by_its_recorded_id_or_if_it_fits_the_last_request(subject, live, ownership):
    assert ownership_of(context_of(subject), live) is ownership


@pytest.mark.parametrize(
    ("subject", "ownership"),
    [
        (deleted("VPC"), Ownership.UNPROVEN),
        (deleted("VPC", {"delete-policy": "delete"}), Ownership.OURS),
        (deleted("VPC", {"resource-id": "vpc-id"}), Ownership.OURS),
        (obj("VPC"), Ownership.OURS),
    ],
)
def test_a_person_must_confirm_the_deletion_of_an_untagged_resource_of_unproven_origin(subject, ownership):
    ctx = replace(context_of(subject), origin=Origin.UNPROVEN)
    assert ownership_of(ctx, row("vpc")) is ownership


@pytest.mark.parametrize(
    ("response", "is_confirmed"),
    [(resource(), True), (resource(OTHER_TAG), False), (resource(name="another"), False), (resource(id="../a"), False)],
)
def test_the_response_to_a_create_must_not_describe_another_resource(response, is_confirmed):
    assert confirms_create(context_of(creating("VPC", NOT_SENT)), response) == is_confirmed


@pytest.mark.parametrize(
    ("policy", "rows", "state"),
    [
        ("never", [resource()], ResourceState.NOT_OURS),
        ("if-unowned", [resource()], ResourceState.ADOPTABLE),
        ("if-unowned", [resource(OTHER_TAG)], ResourceState.NOT_OURS),
        ("if-unowned", [resource(OTHER_TAG), resource(id="second-id")], ResourceState.AMBIGUOUS),
        ("always", [resource(OTHER_TAG)], ResourceState.ADOPTABLE),
        ("always", [resource(state="Deleting")], ResourceState.DELETING),
    ],
)
def test_a_resource_is_adopted_by_name_only_with_a_policy_and_if_the_name_is_unique(policy, rows, state):
    ctx = context_of(creating("VPC", {"adoption-policy": policy}))
    assert resolve_name_conflicts(ctx, rows).state is state


@pytest.mark.parametrize(
    ("kind", "annotations", "live", "counts_as_created"),
    [
        ("VPC", {"adoption-policy": "always"}, resource(OTHER_TAG), False),
        ("VPC", {"created-id": "shop-id another-uid"}, resource(OTHER_TAG), True),
        ("VPC", RESTORE, resource(OTHER_TAG), True),
        ("VPC", RESTORE | {"resource-id": "shop-id"}, resource(OTHER_TAG), False),
        ("VPC", RESTORE, resource(), False),
        ("VPC", LOST_RESPONSE | {"resource-id": "shop-id"}, resource(), True),
        ("VPC", NOT_SENT | {"resource-id": "shop-id"}, resource(), False),
        ("BlockStorage", LOST_RESPONSE | {"resource-id": "shop-id"}, resource(), False),
        ("DBaaSDatabase", LOST_RESPONSE, resource(), False),
    ],
)
def test_an_adopted_resource_is_deleted_with_its_object_only_if_the_operator_made_it(
    kind, annotations, live, counts_as_created
):
    assert bool(creation_tag(context_of(creating(kind, annotations)), live)) == counts_as_created


@pytest.mark.parametrize(("server_origin", "expected"), [("Created", OWN_TAG), ("Adopted", "")])
def test_a_restored_database_counts_as_created_only_in_a_created_server(server_origin, expected):
    ctx = context_of(creating("DBaaSDatabase", RESTORE), obj("DBaaS", origin=server_origin))
    assert creation_tag(ctx, resource()) == expected


def test_a_database_from_the_console_does_not_count_as_created_in_a_created_server():
    ctx = context_of(creating("DBaaSDatabase", NOT_SENT | {"adoption-policy": "always"}), obj("DBaaS"))
    assert creation_tag(ctx, resource()) == ""


@pytest.mark.parametrize(
    ("mark", "live", "fits"),
    [
        (LOST_RESPONSE, resource(), True),
        (LOST_RESPONSE, resource(name="another"), False),
        (LOST_RESPONSE, resource(age=9000), False),
        (LOST_RESPONSE, resource(age=5), False),
        ({"create-pending": f"none {time_ago(600)} shop-uid"}, resource(), False),
    ],
)
def test_a_database_fits_a_lost_request_only_by_name_and_time(mark, live, fits):
    assert is_from_lost_request(context_of(creating("DBaaSDatabase", mark)), live) == fits


@pytest.mark.parametrize(
    ("live", "phase", "is_restored"),
    [
        (resource(age=7100), "Active", True),
        (resource(age=7100), "Creating", False),
        (resource(age=7100, name="another"), "Active", False),
        (resource(age=9000), "Active", False),
        (resource(age=5), "Active", False),
    ],
)
def test_a_restore_explains_only_a_database_that_was_created_during_it(live, phase, is_restored):
    overwritten = {"overwritten-at": f"{time_ago(7200)} shop-uid"}
    ctx = context_of(obj("DBaaSDatabase", overwritten, name="shop", resourceID="shop", origin="Adopted", phase=phase))
    assert is_recreated_by_restore(ctx, live) == is_restored
    assert creation_tag(ctx, live) == "", "an adopted database remains adopted"


@pytest.mark.parametrize(
    ("mark", "live", "is_back"),
    [
        (NOT_SENT, resource(OWN_TAG), True),
        (NOT_SENT, resource(OTHER_TAG), False),
        (LOST_RESPONSE, resource(OWN_TAG), False),
    ],
)
def test_a_lost_resource_is_taken_back_unless_it_has_another_owner_or_may_have_a_successor(mark, live, is_back):
    subject = creating("VPC", mark)
    subject["status"]["lostResourceID"] = "shop-id"
    assert has_reappeared(context_of(subject), live) == is_back


@pytest.mark.parametrize(("source", "is_own"), [("blockstorage-id", True), ("another-id", False)])
def test_a_copy_of_another_volume_is_not_confirmed(source, is_own):
    snapshot = creating("Snapshot", LOST_RESPONSE | {"created-id": "shop-id shop-uid"})
    live = resource(properties={"volume": {"uri": f"/{source}"}})
    assert confirms_create(context_of(snapshot, obj("BlockStorage")), live) == is_own


def test_a_restore_creates_no_empty_volume():
    assert refuse_empty_restore(context_of(creating("BlockStorage", RESTORE)))
    assert not refuse_empty_restore(context_of(creating("BlockStorage", NOT_SENT)))


def test_a_replaced_resource_is_not_taken_for_its_successor():
    subject = creating("SecurityRule", LOST_RESPONSE)
    subject["status"]["replaces"] = [f"{path('SecurityRule')}/shop-id"]
    ctx = context_of(subject)
    assert ownership_of(ctx, resource(OWN_TAG)) is Ownership.OTHERS
    assert not confirms_create(ctx, resource(OWN_TAG))
    assert ownership_of(ctx, resource(OWN_TAG, id="new-id")) is Ownership.OURS


REFUSED = {"create-pending": f"none {time_ago(600)} shop-uid"}


@pytest.mark.parametrize(
    ("mark", "live", "fits"),
    [
        (LOST_RESPONSE, resource(), True),
        (LOST_RESPONSE, resource(age=None), False),
        (LOST_RESPONSE, resource(OTHER_TAG), False),
        (LOST_RESPONSE, resource(id="replaced-id"), False),
        (LOST_RESPONSE, resource(properties={"protocol": "UDP"}), False),
        (REFUSED, resource(age=601), True),
        (REFUSED, resource(age=599), False),
    ],
)
def test_an_untagged_rule_fits_a_lost_request_only_with_its_time_and_values(mark, live, fits):
    requested = shown_values_digest(context_of(creating("SecurityRule", mark)), resource())
    subject = creating("SecurityRule", mark | {"requested": f"{requested} shop-uid"})
    subject["status"]["replaces"] = [f"{path('SecurityRule')}/replaced-id"]
    assert is_from_lost_request(context_of(subject), live) == fits


OF_ANOTHER_DATABASE = {"database": {"name": "another"}, "dbaas": {"uri": "/another-id"}}


@pytest.mark.parametrize(
    ("live", "generation", "ownership"),
    [
        (resource(OWN_TAG, name="chosen"), 1, Ownership.OURS),
        (resource(OWN_TAG, age=9000), 1, Ownership.UNPROVEN),
        (resource(name="chosen"), 1, Ownership.UNPROVEN),
        (resource(age=9000), 1, Ownership.OTHERS),
        (resource(properties=OF_ANOTHER_DATABASE), 1, Ownership.OTHERS),
        (resource(properties=OF_ANOTHER_DATABASE), 2, Ownership.UNPROVEN),
    ],
)
def test_a_backup_whose_name_the_cloud_chooses_is_ruled_out_only_by_its_age_or_source(live, generation, ownership):
    subject = creating("DBaaSBackup", LOST_RESPONSE)
    subject["metadata"] |= {"creationTimestamp": time_ago(700), "generation": generation}
    ctx = context_of(subject, obj("Project"), obj("DBaaS"), obj("DBaaSDatabase"))
    assert ownership_of(ctx, live) is ownership


@pytest.mark.parametrize(("origin", "ownership"), [("Created", Ownership.OURS), ("", Ownership.UNPROVEN)])
def test_hidden_tags_spare_the_confirmation_only_if_the_status_records_the_creation(origin, ownership):
    subject = deleted("VPC", origin=origin, hiddenFields=["tags"])
    ctx = replace(context_of(subject), origin=Origin.UNPROVEN)
    assert ownership_of(ctx, row("vpc")) is ownership


@pytest.mark.parametrize(("age", "is_own"), [(599, True), (603, True), (None, True), (630, False)])
def test_a_database_that_is_older_than_a_lost_request_is_not_its_result(age, is_own):
    """The request was sent 600 seconds ago. The clocks may differ a little."""
    ctx = context_of(creating("DBaaSDatabase", LOST_RESPONSE), obj("Project"), obj("DBaaS"))
    assert is_from_lost_request(ctx, resource(age=age)) == is_own


# Other objects


@pytest.mark.parametrize(
    ("annotations", "live", "is_owner"),
    [
        ({}, resource(tag("vpc")), True),
        ({"owner-tag": f"{OTHER_TAG} vpc-uid"}, resource(OTHER_TAG), True),
        ({"handed-over": "default/shop vpc-uid"}, resource(tag("vpc")), False),
        ({"created-id": "shop-id vpc-uid"}, resource(), True),
        ({"created-id": "shop-id vpc-uid"}, resource(OTHER_TAG), False),
        ({"resource-id": "shop-id"}, resource(), False),
        ({"resource-id": "shop-id", "resource-path": f"{path('VPC')} vpc-uid"}, resource(), True),
    ],
)
def test_an_object_that_has_lost_its_status_still_owns_its_resource(annotations, live, is_owner):
    assert owns(wrap_object(CATALOG["VPC"], obj("VPC", annotations, resourceID="")), live) == is_owner


async def test_a_failed_read_does_not_mean_that_a_resource_has_no_other_owner():
    ctx = context_of(obj("VPC", name="shop"))
    kube = PreparedKube([obj("VPC", {"created-id": "shop-id vpc-uid"}, namespace="team", resourceID="", phase="")])
    kube.failing_read = 1
    with raises_kube_down():
        await check_no_rival(ctx, resource(), kube)


@pytest.mark.parametrize(
    ("old", "consents"),
    [
        (obj("KMS", namespace="team"), False),
        (obj("KMS", {"moved-to": "default/shop"}, namespace="team"), True),
        (obj("KMS", {"moved-to": "shop"}, namespace="team"), False),
        (deleted("KMS", namespace="team"), True),
        (deleted("KMS", PROTECTED, namespace="team"), False),
    ],
)
async def test_a_move_to_another_namespace_needs_the_consent_of_the_old_object(old, consents):
    new = context_of(creating("KMS", {"moved-from": "team/kms"}))
    kube = PreparedKube([old, namespace("team")])
    move = await read_move(new.kind, new.parent, EngineSettings(), kube)
    assert move.offered_id == ("kms-id" if consents else "")


async def test_a_failed_read_is_no_consent_to_a_move():
    new = context_of(creating("KMS", {"moved-from": "team/kms"}))
    kube = PreparedKube([deleted("KMS", namespace="team")])
    kube.failing_read = 2  # that of the Namespace, which may protect the old object
    with raises_kube_down():
        await read_move(new.kind, new.parent, EngineSettings(), kube)


@pytest.mark.parametrize(
    ("new_namespace", "recorded_id", "followed"),
    [("default", "", "new"), ("team", "new-id", "new"), ("team", "old-id", "old")],
)
async def test_a_reference_follows_a_move_to_another_namespace_only_to_its_recorded_resource(
    new_namespace, recorded_id, followed
):
    gone = OtherObject(CATALOG["VPC"], "default", "old", None)
    new = obj("VPC", {"moved-from": "default/old"}, name="new", namespace=new_namespace)
    new["metadata"]["labels"][MOVE_LABEL] = move_digest(gone.key)
    assert (await follow_rename(gone, {recorded_id}, PreparedKube([new]))).name == followed


@pytest.mark.parametrize(
    ("status", "is_rival"),
    [({"resourceID": "shop-id"}, True), ({"resourceID": ""}, False), ({"resourceID": "", "phase": ""}, True)],
)
async def test_an_annotation_in_another_namespace_blocks_a_resource_only_while_the_status_is_lost(status, is_rival):
    kube = PreparedKube([obj("VPC", {"created-id": "shop-id vpc-uid"}, namespace="team", **status)])
    assert bool(await check_no_rival(context_of(obj("VPC", name="shop")), resource(), kube)) == is_rival
