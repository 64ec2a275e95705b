"""The operator deletes a resource without an object only if the cloud has provably made it for the deleted object."""

import pytest

from hooks.aruba.engine.act.delete import delete
from hooks.aruba.engine.act.delete_leftovers import delete_leftovers
from hooks.aruba.engine.act.outcome import Done
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.model.failure import Cause, Failure
from tests.unit.aruba.engine.builders import time_ago
from tests.unit.aruba.engine.deletions import (
    CLOUD_DOWN,
    INCOMPLETE,
    NOT_FOUND,
    ORPHANED,
    TENANT_FORBIDDEN,
    DeletionPass,
    deleted,
    obj,
    path,
    raises_kube_down,
    refer,
    row,
    tag,
    used_by,
)

PART = row(tag("kaas"), id="part-id")
DELETE_PART = f"DELETE {path('Subnet')}/part-id"
REFUSED = Failure(Cause.SEMANTIC, "refused", 400)


def after_cluster(cloud, cluster=None, **more):
    """Returns the pass that finds that the resource of a KaaS is gone."""
    subject = refer(cluster or deleted("KaaS"), "vpcReference", "vpc")
    return DeletionPass(subject, cloud={path("Subnet"): [PART]} | cloud, **{"state": ResourceState.GONE} | more)


async def requests_of(deletion):
    await deletion.run(delete_leftovers)
    return deletion.cloud.requests


async def test_only_the_parts_that_are_named_after_the_owner_tag_are_deleted():
    subnets = [PART, row("kaas"), row(tag("another")), row("tagged", tags=[tag("kaas")])]
    clusters = [row("KAAS", tags=[tag("kaas")]), row("another")]
    assert await requests_of(after_cluster({path("Subnet"): subnets, path("KaaS"): clusters})) == [DELETE_PART]


@pytest.mark.parametrize(
    "case",
    [
        {"cluster": deleted("KaaS", ORPHANED)},
        {"cluster": deleted("KaaS", resourceID="")},
        {"state": ResourceState.DELETING},
        {"tenant_violations": TENANT_FORBIDDEN},
    ],
)
async def test_parts_are_deleted_only_after_the_permitted_deletion_of_a_recorded_resource(case):
    assert await requests_of(after_cluster({}, **case)) == []


@pytest.mark.parametrize(
    "cloud",
    [
        {path("Subnet"): [row(tag("kaas"), used_by("CloudServer", "server"))]},
        {path("Subnet"): [row(tag("kaas"), id="../part")]},
        {path("Subnet"): [row(tag("kaas"), state="Deleted")]},
        {path("Subnet"): NOT_FOUND},
        {path("KaaS"): [row("another"), row("twin", tags=[tag("kaas")])]},
        {path("KaaS"): [row("twin")], f"{path('KaaS')}/twin-id": row("twin", tags=[tag("kaas")])},
    ],
    ids=["used", "invalid-id", "gone", "vpc-gone", "twin", "twin-without-listed-tags"],
)
async def test_a_deletion_ends_without_a_part_that_is_needed_or_cannot_be_deleted(cloud):
    assessment = await after_cluster(cloud).assess()
    assert assessment.decided_step is Step.DONE


async def test_a_link_to_the_deleted_resource_does_not_keep_a_part():
    part = row(tag("kaas"), used_by("KaaS", "kaas"), id="part-id")
    assert await requests_of(after_cluster({path("Subnet"): [part]})) == [DELETE_PART]


@pytest.mark.parametrize(
    "cloud",
    [
        {path("KaaS"): CLOUD_DOWN},
        {path("KaaS"): INCOMPLETE},
        {path("KaaS"): [row("twin")], f"{path('KaaS')}/twin-id": CLOUD_DOWN},
    ],
)
async def test_a_failed_search_neither_deletes_a_part_nor_ends_the_deletion(cloud):
    deletion = after_cluster(cloud)
    assessment = await deletion.assess()
    assert assessment.decided_step is Step.DELETE_LEFTOVERS
    assert isinstance(await deletion.run(delete_leftovers), Failure)
    assert deletion.cloud.writes == []


async def test_the_removable_contents_of_a_part_are_deleted_first():
    rules = path("SecurityRule", securitygroup="part-id")
    contents = [row("rule"), row("preset", private={"unremovable": True}), row("leaving", state="Deleting")]
    deletion = after_cluster({path("Subnet"): [], path("SecurityGroup"): [PART], rules: contents})
    assert await requests_of(deletion) == [f"DELETE {rules}/rule-id"]


@pytest.mark.parametrize(
    ("is_default", "response", "outcome"),
    [(False, REFUSED, Failure), (True, CLOUD_DOWN, Failure), (True, NOT_FOUND, Done)],
)
async def test_a_failed_delete_is_reported_unless_the_part_is_gone(is_default, response, outcome):
    deletion = after_cluster({path("Subnet"): [row(tag("kaas"), {"default": is_default}, id="part-id")]})
    deletion.cloud.responses = [response]
    assert isinstance(await deletion.run(delete_leftovers), outcome)
    assert deletion.cloud.requests == [DELETE_PART]


async def test_one_other_user_is_enough_to_keep_a_part():
    links = [{"uri": f"{path('KaaS')}/{name}-id"} for name in ("kaas", "another")]
    assert await requests_of(after_cluster({path("Subnet"): [row(tag("kaas"), {"linkedResources": links})]})) == []


async def test_no_leftovers_are_searched_without_the_ids_of_their_collection():
    for subject in (deleted("KaaS"), deleted("VPCPeering"), deleted("Project")):
        deletion = DeletionPass(subject, cloud={path("Subnet"): [PART]}, state=ResourceState.GONE)
        assert await requests_of(deletion) == []


# Mirrors


def mirror_of(name):
    return row(f"mirror-of-{name}", private={"originalRequest": False, "reversedVpcPeeringId": f"{name}-id"})


async def test_only_the_mirror_of_the_deleted_peering_is_deleted_in_the_remote_project():
    peering = refer(deleted("VPCPeering"), "remoteVpcReference", "remote")
    remote = refer(obj("VPC", name="remote"), "projectReference", "far")
    mirrors = path("VPCPeering", project="far-id", vpc="remote-id")
    cloud = {mirrors: [mirror_of("another"), mirror_of("vpcpeering"), row("vpcpeering")]}
    deletion = DeletionPass(peering, remote, cloud=cloud, state=ResourceState.GONE)
    deletion.kube.failing_read = 1
    with raises_kube_down():
        await deletion.run(delete_leftovers)
    assert await requests_of(deletion) == [f"DELETE {mirrors}/mirror-of-vpcpeering-id"]


@pytest.mark.parametrize(("uri", "count"), [(f"{path('VPCPeering', vpc='remote-id')}/mirror-id", 1), ("/invalid", 0)])
async def test_the_mirror_of_a_route_is_deleted_only_in_the_mirror_of_its_peering(uri, count):
    peerings = [row("another"), row("vpcpeering", private={"reversedVpcPeeringUri": uri})]
    cloud = {path("VPCPeering"): peerings, f"{uri}/vpcPeeringRoutes": [mirror_of("vpcpeeringroute")]}
    deletion = DeletionPass(deleted("VPCPeeringRoute"), cloud=cloud, state=ResourceState.GONE)
    assert len(await requests_of(deletion)) == count


async def test_a_mirror_is_searched_in_the_own_project_if_the_remote_vpc_has_no_object():
    peering = refer(deleted("VPCPeering"), "remoteVpcReference", "remote")
    mirrors = path("VPCPeering", vpc="remote-id")
    deletion = DeletionPass(peering, cloud={mirrors: [mirror_of("vpcpeering")]}, state=ResourceState.GONE)
    assert await requests_of(deletion) == [f"DELETE {mirrors}/mirror-of-vpcpeering-id"]


async def test_the_deletion_of_a_kind_without_parts_or_mirrors_ends_without_another_listing():
    deletion = DeletionPass(deleted("Subnet"), state=ResourceState.GONE)
    assessment = await deletion.assess()
    assert assessment.decided_step is Step.DONE
    assert deletion.cloud.max_ages == {}


# Presets

CREATED = time_ago(1000)
PROJECT = row("project", tags=[tag("project")], creationDate=CREATED)
DELETE_PROJECT = "DELETE /projects/project-id"


def preset(name="automatic-vpc", default=True, **metadata):
    return row(name, {"default": default}, id="vpc-id", **{"creationDate": time_ago(970)} | metadata)


async def refuse_project(cloud, project=None, live=PROJECT, refusals=1):
    """Returns the cloud after it has refused the DELETE of a project."""
    deletion = DeletionPass(project or deleted("Project"), live=live, cloud={path("VPC"): [preset()]} | cloud)
    deletion.cloud.responses = [REFUSED] * refusals
    assert isinstance(await deletion.run(delete), Failure)
    return deletion.cloud


@pytest.mark.parametrize("vpc", [preset(), preset(default=False, tags=[tag("project")])])
async def test_an_untouched_preset_is_deleted_after_the_cloud_has_refused_to_delete_its_project(vpc):
    cloud = await refuse_project({path("VPC"): [vpc]})
    assert cloud.requests == [DELETE_PROJECT, f"DELETE {path('VPC')}/vpc-id"]


async def test_a_preset_gets_the_owner_tag_when_it_loses_the_flag_default():
    cloud = await refuse_project({}, refusals=2)
    body = cloud.writes[-1].body
    assert body["metadata"]["tags"] == [tag("project")]
    assert body["properties"]["default"] is False


@pytest.mark.parametrize(
    "contents",
    [
        {path("VPC"): [preset("default-of-the-team")]},
        {path("VPC"): [preset(default=False)]},
        {path("VPC"): [preset(default=None)]},
        {path("VPC"): [preset(tags=["team"])]},
        {path("VPC"): [preset(creationDate=time_ago(969))]},
        {path("VPC"): [preset(creationDate=None)]},
        {f"{path('VPC')}/vpc-id": preset(tags=["team"])},
        {path("Subnet"): [row("added", creationDate=time_ago(100))]},
        {path("Subnet"): [row("used", used_by("CloudServer", "server"), creationDate=CREATED)]},
        {path("Subnet"): CLOUD_DOWN},
    ],
)
async def test_a_vpc_that_somebody_may_have_made_changed_or_used_is_no_preset(contents):
    cloud = await refuse_project(contents)
    assert cloud.requests == [DELETE_PROJECT]


@pytest.mark.parametrize(
    "case", [{"project": deleted("Project", {"delete-policy": "delete"}, origin="Adopted")}, {"live": row("project")}]
)
async def test_the_presets_of_an_adopted_project_or_of_one_of_unknown_age_are_kept(case):
    cloud = await refuse_project({}, **case)
    assert cloud.requests == [DELETE_PROJECT]


async def test_a_busy_preset_is_not_deleted_yet():
    cloud = await refuse_project({path("VPC"): [preset(state="Updating")]})
    assert cloud.requests == [DELETE_PROJECT]


async def test_a_conflict_removes_the_flag_default_too_and_the_delete_is_repeated_soon():
    deletion = DeletionPass(deleted("Project"), live=PROJECT, cloud={path("VPC"): [preset()]})
    deletion.cloud.responses = [REFUSED, Failure(Cause.CONFLICT, "refused", 409)]
    outcome = await deletion.run(delete)
    assert [call.method for call in deletion.cloud.writes] == ["DELETE", "DELETE", "PUT"]
    assert outcome.cause is Cause.NOT_READY


async def test_a_preset_does_not_block_the_deletion_of_children_even_if_another_listing_fails():
    cloud = {"/projects/project-id/resources": NOT_FOUND, path("VPC"): [preset()], path("ElasticIP"): CLOUD_DOWN}
    assessment = await DeletionPass(deleted("Project"), obj("KeyPair"), live=PROJECT, cloud=cloud).assess()
    assert assessment.decided_step is Step.DELETE_CHILDREN


# Responses that cannot be used


async def test_an_invalid_id_in_a_listing_does_not_become_part_of_a_request():
    deletion = after_cluster({path("KaaS"): [row("odd", id="../odd")]})
    await deletion.assess()
    assert [uri for uri in deletion.cloud.max_ages if "odd" in uri] == []


@pytest.mark.parametrize("listing", [[row("stray")], CLOUD_DOWN])
async def test_what_a_cluster_has_only_possibly_left_is_neither_deleted_nor_awaited(listing):
    cloud = {path("Subnet"): [], path("ElasticIP"): listing, path("BlockStorage"): listing}
    assessment = await after_cluster(cloud).assess()
    assert assessment.decided_step is Step.DONE


async def test_the_tags_of_another_cluster_are_not_taken_from_a_cached_listing():
    uri = f"{path('KaaS')}/twin-id"
    deletion = after_cluster({path("KaaS"): [row("twin")], uri: row("twin", tags=[tag("kaas")])})
    deletion.cloud.cached[uri] = row("twin")
    assert await requests_of(deletion) == []


# Several leftovers


async def test_all_parts_are_deleted_except_those_in_use():
    subnets = [PART, row(tag("kaas"), used_by("CloudServer", "server")), row(tag("kaas"), id="last-id")]
    assert await requests_of(after_cluster({path("Subnet"): subnets})) == [
        DELETE_PART,
        f"DELETE {path('Subnet')}/last-id",
    ]


async def test_a_link_to_the_deleted_cluster_does_not_hide_a_server_that_uses_a_part():
    links = [{"uri": f"{path('KaaS')}/kaas-id"}, {"uri": f"{path('DBaaS')}/server-id"}]
    assert await requests_of(after_cluster({path("Subnet"): [row(tag("kaas"), {"linkedResources": links})]})) == []


async def test_a_vpc_is_no_preset_if_a_rule_was_added_beside_the_original_one():
    rules = [row("original", creationDate=CREATED), row("added", creationDate=time_ago(100))]
    cloud = await refuse_project(
        {path("SecurityGroup"): [row("securitygroup", creationDate=CREATED)], path("SecurityRule"): rules}
    )
    assert cloud.requests == [DELETE_PROJECT]


async def test_the_deletion_of_a_preset_begins_with_its_innermost_contents():
    contents = {path(kind): [row(kind.lower(), creationDate=CREATED)] for kind in ("SecurityGroup", "SecurityRule")}
    cloud = await refuse_project(contents)
    assert cloud.requests == [DELETE_PROJECT, f"DELETE {path('SecurityRule')}/securityrule-id"]
