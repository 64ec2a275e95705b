"""The last checks before a DELETE, what counts as its success, and the writes to children and finalizers."""

from contextlib import suppress

import pytest

from hooks.aruba.engine.act.delete import (
    BATCH_SIZE,
    delete,
    delete_children,
    has_go_finalizer,
    only_other_finalizers,
    release,
    set_orphan_policy,
)
from hooks.aruba.engine.act.delete_replaced import delete_replaced
from hooks.aruba.engine.act.outcome import Done
from hooks.aruba.model.annotations import DELETE_POLICY, RECONCILE_AT, REPLACED, CreateMark, go_finalizer
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.wire import ProjectVisibility
from hooks.common.deadline import own_deadline
from hooks.common.kube_types.results import RequestFailed, Stale
from tests.unit.aruba.engine.builders import time_ago
from tests.unit.aruba.engine.deletions import (
    CASCADING,
    CLOUD_DOWN,
    INCOMPLETE,
    KUBE_DOWN,
    NOT_FOUND,
    ORPHANED,
    TENANT_FORBIDDEN,
    DeletionPass,
    deleted,
    obj,
    path,
    raises_kube_down,
    row,
    tag,
)

REFUSED = Failure(Cause.SEMANTIC, "refused", 400)
VPC_URI = f"{path('VPC')}/vpc-id"

# Children


async def test_children_are_deleted_by_uid_and_only_after_the_siblings_that_may_use_them():
    deletion = DeletionPass(deleted("Project"), obj("VPC"), obj("CloudServer", namespace="away"))
    assert await deletion.run(delete_children) == Done()
    assert deletion.kube.writes == [("delete", "cloudservers/away/cloudserver", "cloudserver-uid")]
    deletion.kube.write_failure = KUBE_DOWN
    with raises_kube_down():
        await deletion.run(delete_children)


async def test_all_children_get_the_policy_orphan_before_the_first_is_deleted():
    children = [obj("Subnet", {"delete-policy": "delete"}, name=f"s{number:02}") for number in range(BATCH_SIZE + 1)]
    deletion = DeletionPass(deleted("VPC", ORPHANED), *children)
    await deletion.run(delete_children)
    expected = [("annotate", child["metadata"]["uid"], {DELETE_POLICY: "orphan"}) for child in children]
    assert deletion.kube.writes[: len(children)] == expected
    assert len(deletion.kube.writes) == 2 * len(children)


@pytest.mark.parametrize("failure", [KUBE_DOWN, Stale("changed")])
async def test_no_child_is_deleted_if_the_policy_orphan_cannot_be_written(failure):
    deletion = DeletionPass(deleted("VPC", ORPHANED), obj("Subnet"))
    deletion.kube.write_failure = failure
    with suppress(RequestFailed):
        assert await deletion.run(delete_children) == Stale("changed")
    assert [verb for verb, *_ in deletion.kube.writes] == ["annotate"]


RECOVERED = {"requested": "dbaasuser-id dbaasuser-uid", "create-pending": f"{time_ago(600)} dbaasuser-uid"}
"""The annotations of an object that has adopted the result of its own create."""


@pytest.mark.parametrize(
    ("origin", "annotations", "written"),
    [
        ("Created", RECOVERED, [{DELETE_POLICY: "delete"}]),
        ("Created", RECOVERED | ORPHANED, []),
        ("Created", {}, []),
        ("Adopted", RECOVERED, []),
    ],
)
async def test_only_a_recovered_child_of_a_deleted_resource_gets_the_policy_delete(origin, annotations, written):
    server = deleted("DBaaS", origin=origin, conditions=CASCADING)
    deletion = DeletionPass(server, obj("DBaaSUser", annotations, origin="Adopted"))
    await deletion.run(delete_children)
    assert [change for verb, _, change in deletion.kube.writes if verb == "annotate"] == written


async def test_an_inherited_policy_orphan_counts_only_once_it_is_on_the_object():
    deletion = DeletionPass(deleted("Subnet"), deleted("VPC", ORPHANED))
    assert await deletion.run(set_orphan_policy) == Done()
    assert deletion.kube.writes == [("annotate", "subnet-uid", {DELETE_POLICY: "orphan"})]
    deletion.kube.write_failure = KUBE_DOWN
    with raises_kube_down():
        await deletion.run(set_orphan_policy)


async def test_a_pass_that_is_short_of_time_deletes_one_batch_of_the_children_that_have_their_policy():
    children = [obj("Subnet", ORPHANED, name=f"s{number:02}") for number in range(BATCH_SIZE + 1)]
    deletion = DeletionPass(deleted("VPC", ORPHANED), *children)
    assessment = await deletion.assess()
    with own_deadline(deletion.ports.clock, 1):
        await delete_children(assessment, deletion.ports)
    assert [verb for verb, *_ in deletion.kube.writes] == ["delete"] * BATCH_SIZE


async def test_a_child_that_was_replaced_does_not_fail_the_pass():
    deletion = DeletionPass(deleted("VPC"), obj("Subnet"))
    deletion.kube.write_failure = Stale("another UID")
    assert await deletion.run(delete_children) == Done()


async def test_a_child_that_waits_for_its_owner_is_woken():
    deletion = DeletionPass(deleted("VPC"), deleted("Subnet", conditions={"Ready": "WaitingForOwner"}))
    await deletion.run(delete_children)
    assert [(uid, list(change)) for _, uid, change in deletion.kube.writes] == [("subnet-uid", [RECONCILE_AT])]


async def test_no_child_is_deleted_if_only_one_of_them_does_not_get_the_policy_orphan():
    deletion = DeletionPass(deleted("VPC", ORPHANED), obj("Subnet", name="first"), obj("Subnet", name="second"))
    deletion.kube.patch_failures["second-uid"] = KUBE_DOWN
    with raises_kube_down():
        await deletion.run(delete_children)
    assert [verb for verb, *_ in deletion.kube.writes] == ["annotate", "annotate"]


# The resource


async def test_the_observed_resource_is_deleted_but_does_not_count_as_gone_yet():
    deletion = DeletionPass(deleted("VPC"))
    outcome = await deletion.run(delete)
    assert deletion.cloud.requests == [f"DELETE {VPC_URI}"]
    assert not outcome.gone


@pytest.mark.parametrize(
    ("subject", "cloud"),
    [
        (deleted("BlockStorage"), {path("Snapshot"): [row("snapshot")]}),
        (deleted("BlockStorage"), {path("Backup"): CLOUD_DOWN}),
        (deleted("DBaaS"), {path("DBaaSDatabase"): [row("orders")]}),
        (deleted("DBaaS", resourceID=""), {path("DBaaSDatabase"): [row("orders")]}),
        (deleted("DBaaS"), {path("DBaaSDatabase"): INCOMPLETE}),
        (deleted("DBaaSUser"), {f"{path('DBaaSUser')}/dbaasuser-id": None}),
    ],
    ids=["snapshot", "unknown-backups", "database", "database-without-status", "unknown-databases", "reused-name"],
)
async def test_no_delete_is_sent_if_the_last_look_at_the_cloud_shows_a_risk(subject, cloud):
    deletion = DeletionPass(subject, cloud=cloud)
    assert isinstance(await deletion.run(delete), Failure | Stale)
    assert deletion.cloud.writes == []


async def test_the_databases_are_listed_anew_just_before_their_server_is_deleted():
    deletion = DeletionPass(deleted("DBaaS"))
    await deletion.run(delete)
    assert deletion.cloud.max_ages[path("DBaaSDatabase")] == 0


async def test_no_delete_is_sent_for_a_resource_that_another_object_has_too():
    deletion = DeletionPass(deleted("VPC"), obj("VPC", name="rival", resourceID="vpc-id"), live=row("vpc"))
    assert isinstance(await deletion.run(delete), Failure)
    assert deletion.cloud.writes == []


@pytest.mark.parametrize(
    ("owners", "is_gone"), [([obj("SecurityGroup")], False), ([deleted("SecurityGroup", ago=600)], True), ([], True)]
)
async def test_an_unremovable_rule_counts_as_gone_only_together_with_its_group(owners, is_gone):
    deletion = DeletionPass(deleted("SecurityRule"), *owners, live=row("rule", private={"unremovable": True}))
    outcome = await deletion.run(delete)
    assert (outcome == Done(gone=True)) is is_gone
    assert deletion.cloud.writes == []


@pytest.mark.parametrize(
    ("response", "afterwards", "expected"),
    [
        (REFUSED, row("vpc"), REFUSED),
        (REFUSED, CLOUD_DOWN, REFUSED),
        (REFUSED, row("vpc", state="Deleting"), Done()),
        (REFUSED, None, Done(gone=True)),
        (NOT_FOUND, None, Done()),
        (CLOUD_DOWN, None, CLOUD_DOWN),
    ],
)
async def test_a_refused_delete_succeeds_only_if_the_resource_is_deleted_anyway(response, afterwards, expected):
    deletion = DeletionPass(deleted("VPC"), cloud={VPC_URI: afterwards})
    deletion.cloud.responses = [response]
    assert await deletion.run(delete) == expected


@pytest.mark.parametrize("response", [NOT_FOUND, REFUSED])
async def test_a_404_proves_nothing_unless_a_later_read_shows_the_project(response):
    deletion = DeletionPass(deleted("VPC"), cloud={VPC_URI: None})
    deletion.cloud.responses = [response]
    deletion.cloud.visibility = ProjectVisibility.NOTHING_VISIBLE
    outcome = await deletion.run(delete)
    assert outcome.cause is Cause.NOT_VISIBLE
    assert not outcome.sent
    assert deletion.cloud.max_ages["visibility"] < 0


async def test_a_404_proves_nothing_for_a_resource_that_was_just_created():
    deletion = DeletionPass(deleted("VPC"), create_mark=CreateMark.RECENT)
    deletion.cloud.responses = [NOT_FOUND]
    outcome = await deletion.run(delete)
    assert outcome.cause is Cause.NOT_READY
    assert not outcome.sent


@pytest.mark.parametrize(
    ("owners", "text", "is_default", "methods"),
    [
        ([deleted("Project", ago=600)], "it is the Default VPC", True, ["DELETE", "PUT"]),
        ([deleted("Project", ago=600)], "it is the Default VPC", False, ["DELETE"]),
        ([deleted("Project", ago=600)], "it is in use", True, ["DELETE"]),
        ([obj("Project")], "it is the Default VPC", True, ["DELETE"]),
        ([], "it is the Default VPC", True, ["DELETE"]),
    ],
)
async def test_only_a_project_that_is_deleted_too_loses_its_default_vpc(owners, text, is_default, methods):
    deletion = DeletionPass(deleted("VPC"), *owners, live=row("vpc", {"default": is_default}))
    deletion.cloud.responses = [REFUSED._replace(text=text)]
    assert isinstance(await deletion.run(delete), Failure)
    assert [call.method for call in deletion.cloud.writes] == methods


async def test_a_release_removes_only_the_finalizer_of_the_go_operator():
    vpc = deleted("VPC", ORPHANED)
    remaining = [*vpc["metadata"]["finalizers"], "example.com/audit"]
    vpc["metadata"]["finalizers"] = [go_finalizer("vpc"), *remaining]
    deletion = DeletionPass(vpc)
    assessment = await deletion.assess()
    assert has_go_finalizer(assessment)
    assert not only_other_finalizers(assessment)
    await deletion.run(release)
    assert deletion.kube.writes == [("set finalizers", "vpc-uid", remaining)]


@pytest.mark.parametrize("reading", [CLOUD_DOWN, row("vpc", {"default": False})])
async def test_the_flag_default_is_not_written_from_an_outdated_reading(reading):
    objects = (deleted("VPC"), deleted("Project", ago=600))
    deletion = DeletionPass(*objects, live=row("vpc", {"default": True}), cloud={VPC_URI: reading})
    deletion.cloud.responses = [REFUSED._replace(text="it is the default VPC")]
    await deletion.run(delete)
    assert deletion.cloud.requests == [f"DELETE {VPC_URI}"]


@pytest.mark.parametrize("cause", [Cause.NOT_READY, Cause.SEMANTIC, Cause.CONFLICT])
async def test_any_refusal_to_delete_a_deleted_resource_is_a_success(cause):
    deletion = DeletionPass(deleted("VPC"), cloud={VPC_URI: row("vpc", state="Deleted")})
    deletion.cloud.responses = [REFUSED._replace(cause=cause)]
    assert await deletion.run(delete) == Done()


async def test_a_delete_of_a_new_resource_may_have_arrived_despite_a_failure():
    deletion = DeletionPass(deleted("VPC"), create_mark=CreateMark.RECENT)
    deletion.cloud.responses = [CLOUD_DOWN]
    assert await deletion.run(delete) == CLOUD_DOWN


async def test_a_failed_listing_of_databases_is_retried_as_a_failure_of_the_cloud():
    outcome = await DeletionPass(deleted("DBaaS"), cloud={path("DBaaSDatabase"): CLOUD_DOWN}).run(delete)
    assert outcome.cause is Cause.TECHNICAL
    assert not outcome.sent


@pytest.mark.parametrize(("put_response", "cause"), [(row("vpc"), Cause.NOT_READY), (REFUSED, Cause.SEMANTIC)])
async def test_a_delete_is_repeated_soon_only_if_the_flag_default_was_removed(put_response, cause):
    deletion = DeletionPass(deleted("VPC"), deleted("Project", ago=600), live=row("vpc", {"default": True}))
    deletion.cloud.responses = [REFUSED._replace(text="it is the default VPC"), put_response]
    outcome = await deletion.run(delete)
    assert outcome.cause is cause


async def test_a_kind_without_the_flag_default_is_not_changed_after_a_refusal():
    deletion = DeletionPass(deleted("ElasticIP"), deleted("Project", ago=600))
    deletion.cloud.responses = [REFUSED._replace(text="a default route uses it")]
    await deletion.run(delete)
    assert [call.method for call in deletion.cloud.writes] == ["DELETE"]


@pytest.mark.parametrize(
    ("subnets", "cause"),
    [
        ([row("stray")], Cause.SEMANTIC),
        ([row("stray", state="Deleting")], Cause.NOT_READY),
        ([row("preset", private={"unremovable": True})], Cause.NOT_READY),
        (CLOUD_DOWN, Cause.NOT_READY),
    ],
)
async def test_a_refusal_is_left_to_a_person_only_if_a_resource_remains_inside(subnets, cause):
    deletion = DeletionPass(deleted("VPC"), cloud={path("Subnet"): subnets})
    deletion.cloud.responses = [REFUSED._replace(cause=Cause.NOT_READY)]
    outcome = await deletion.run(delete)
    assert outcome.cause is cause


async def test_a_cluster_is_deleted_without_a_listing_of_other_clusters_inside_it():
    deletion = DeletionPass(deleted("KaaS"))
    await deletion.run(delete)
    assert deletion.cloud.requests == [f"DELETE {path('KaaS')}/kaas-id"]
    assert deletion.cloud.max_ages == {}


@pytest.mark.parametrize("response", [NOT_FOUND, REFUSED])
async def test_the_loss_of_the_last_project_is_accepted_after_a_delete(response):
    deletion = DeletionPass(deleted("VPC"), cloud={VPC_URI: None})
    deletion.cloud.responses = [response]
    deletion.cloud.visibility = ProjectVisibility.LAST_PROJECT_GONE
    assert isinstance(await deletion.run(delete), Done)


# Replaced resources

OLD_URI = f"{path('SecurityRule')}/old-id"
TAGGED = row("old", tags=[tag("securityrule")])
NAMESAKE = row("securityrule", id="old-id")
FORGOTTEN = ("annotate", "securityrule-uid", {REPLACED: "old-id securityrule-uid"})


def replacing(old, *others, uri=OLD_URI, proven=False, **changes):
    """Returns a pass for a rule whose annotation says that it has replaced `old`. If `proven`, its status agrees."""
    rule = obj("SecurityRule", {"replaced": f"{uri} securityrule-uid"}, replaces=[uri] if proven else [])
    return DeletionPass(rule, *others, cloud={uri: old}, **changes)


@pytest.mark.parametrize(
    ("old", "proven"), [(TAGGED, False), (NAMESAKE, False), (row("old", tags=[tag("earlier")]), True)]
)
async def test_a_replaced_resource_is_deleted_if_its_tag_its_name_or_the_status_proves_the_ownership(old, proven):
    deletion = replacing(old, proven=proven)
    outcome = await deletion.run(delete_replaced)
    assert deletion.cloud.requests == [f"DELETE {OLD_URI}"]
    assert not outcome.gone
    assert FORGOTTEN not in deletion.kube.writes


async def test_the_time_of_the_delete_of_a_replaced_resource_is_recorded():
    deletion = replacing(TAGGED)
    await deletion.run(delete_replaced)
    [(_, _, annotations)] = deletion.kube.writes
    assert annotations[REPLACED].startswith(f"{OLD_URI}@")


@pytest.mark.parametrize(
    ("arguments", "changes"),
    [
        ([row("old")], {}),
        ([NAMESAKE], {"uri": f"{path('SecurityRule', securitygroup='another-id')}/old-id"}),
        ([NAMESAKE, obj("SecurityRule", name="old")], {}),
        ([TAGGED], {"tenant_violations": TENANT_FORBIDDEN}),
        ([CLOUD_DOWN], {}),
        ([None], {}),
    ],
    ids=["other-name", "other-group", "rival", "forbidden-tenant", "unreadable", "unproven-404"],
)
async def test_a_doubtful_replaced_resource_is_neither_deleted_nor_forgotten(arguments, changes):
    deletion = replacing(*arguments, **changes)
    deletion.cloud.visibility = ProjectVisibility.NOTHING_VISIBLE
    outcome = await deletion.run(delete_replaced)
    assert not outcome.sent
    assert deletion.cloud.writes == []
    assert deletion.kube.writes == []


@pytest.mark.parametrize(
    "old", [None, row("old", state="Deleted"), row("securityrule", id="old-id", tags=[tag("another")])]
)
async def test_a_replaced_resource_that_is_gone_or_has_another_owner_is_forgotten(old):
    deletion = replacing(old)
    assert await deletion.run(delete_replaced) == Done(gone=True)
    assert deletion.cloud.writes == []
    assert deletion.kube.writes == [FORGOTTEN]
    deletion.kube.write_failure = KUBE_DOWN
    with raises_kube_down():
        await deletion.run(delete_replaced)


async def test_a_refused_delete_of_a_replaced_resource_is_not_recorded_as_sent():
    deletion = replacing(TAGGED)
    deletion.cloud.responses = [REFUSED]
    assert isinstance(await deletion.run(delete_replaced), Failure)
    assert deletion.kube.writes == []


@pytest.mark.parametrize("state", ["Deleting", "Updating"])
async def test_a_busy_replaced_resource_is_awaited(state):
    deletion = replacing(row("old", state=state), proven=True)
    assert await deletion.run(delete_replaced) == Done()
    assert deletion.cloud.writes == []


async def test_the_delete_of_a_replaced_resource_is_not_repeated_before_the_cloud_can_show_it():
    deletion = DeletionPass(obj("SecurityRule", replaces=[f"{OLD_URI}@{time_ago(1)}"]), cloud={OLD_URI: TAGGED})
    assert await deletion.run(delete_replaced) == Done()
    assert deletion.cloud.writes == []


async def test_a_replaced_resource_is_recognized_by_its_temporary_name():
    deletion = replacing(row("securityrule-old-id", id="old-id"))
    await deletion.run(delete_replaced)
    assert deletion.cloud.requests == [f"DELETE {OLD_URI}"]


async def test_a_visible_replaced_resource_is_deleted_although_its_project_cannot_be_read():
    deletion = replacing(TAGGED)
    deletion.cloud.visibility = CLOUD_DOWN
    await deletion.run(delete_replaced)
    assert deletion.cloud.requests == [f"DELETE {OLD_URI}"]


async def test_a_404_for_a_replaced_resource_needs_no_proof_after_its_delete():
    deletion = DeletionPass(obj("SecurityRule", replaces=[f"{OLD_URI}@{time_ago(1)}"]))
    deletion.cloud.visibility = ProjectVisibility.NOTHING_VISIBLE
    assert await deletion.run(delete_replaced) == Done(gone=True)


# Cached listings


async def test_a_refused_delete_is_no_success_if_only_a_cached_listing_lacks_the_resource():
    deletion = DeletionPass(deleted("VPC"))
    deletion.cloud.cached[VPC_URI] = None
    deletion.cloud.responses = [REFUSED]
    assert await deletion.run(delete) == REFUSED


async def test_a_replaced_resource_is_not_forgotten_if_only_a_cached_listing_lacks_it():
    deletion = replacing(TAGGED)
    deletion.cloud.cached[OLD_URI] = None
    await deletion.run(delete_replaced)
    assert deletion.cloud.requests == [f"DELETE {OLD_URI}"]


async def test_the_flag_default_is_removed_without_losing_the_tags_that_a_listing_omits():
    deletion = DeletionPass(
        deleted("VPC"), deleted("Project", ago=600), live=row("vpc", {"default": True}, tags=["team"])
    )
    deletion.cloud.cached[VPC_URI] = row("vpc", {"default": True})
    deletion.cloud.responses = [REFUSED._replace(text="it is the default VPC")]
    await deletion.run(delete)
    assert deletion.cloud.writes[-1].body["metadata"]["tags"] == ["team"]
