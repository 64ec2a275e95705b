"""Cloud resources without an object stop a deletion that would destroy them, or that would fail halfway."""

import pytest

from hooks.aruba.engine.decide.objections import ObjectionEffect
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.model.failure import Cause, Failure
from tests.unit.aruba.engine.deletions import (
    ALLOWED,
    CASCADING,
    CLOUD_DOWN,
    IN_USE,
    INCOMPLETE,
    NOT_FOUND,
    ORPHANED,
    PROTECTED,
    TENANT_FORBIDDEN,
    DeletionPass,
    decision,
    deleted,
    namespace,
    obj,
    path,
    refer,
    row,
    tag,
    used_by,
)

BLOCK = ObjectionEffect.BLOCK
INVENTORY = "/projects/project-id/resources"
WAS_BLOCKED = {"DeletionBlocked": "DeletionBlocked"}
OF_VOLUME = {"uri": f"{path('BlockStorage')}/blockstorage-id"}
BACKUP = row("backup", {"sourceVolume": OF_VOLUME})
SNAPSHOT = row("snapshot", {"volume": OF_VOLUME})

# Data


@pytest.mark.parametrize("listing", [[row("orders")], CLOUD_DOWN, INCOMPLETE])
async def test_only_the_own_delete_policy_of_a_server_deletes_databases_without_an_object(listing):
    cloud = {path("DBaaSDatabase"): listing}
    policy = {"delete-policy": "delete"}
    assert await decision(deleted("Project", policy), obj("DBaaS"), namespace("default", policy), cloud=cloud) is BLOCK
    assert await decision(deleted("Project", ALLOWED), obj("DBaaS", ALLOWED), cloud=cloud) is BLOCK
    assert await decision(deleted("Project", origin="Adopted"), obj("DBaaS"), cloud=cloud) is BLOCK
    assert await decision(deleted("Project"), obj("DBaaS", policy), cloud=cloud) is Step.DELETE_CHILDREN


@pytest.mark.parametrize("state", ["Active", "Deleting"])
async def test_no_annotation_deletes_a_key_without_an_object(state):
    kms = deleted("KMS", ALLOWED | {"delete-policy": "delete"})
    assert await decision(kms, obj("KMSKey"), cloud={path("KMSKey"): [row("stray", state=state)]}) is BLOCK


async def test_a_404_means_no_contents_only_for_a_descendant():
    cloud = {path("DBaaSDatabase"): NOT_FOUND}
    assert await decision(deleted("DBaaS"), obj("DBaaSUser"), cloud=cloud) is BLOCK
    assert await decision(deleted("Project"), obj("DBaaS"), cloud=cloud) is Step.DELETE_CHILDREN


@pytest.mark.parametrize(("recorded_id", "expected"), [("", Step.DELETE_CHILDREN), ("orders~0123456789ab", BLOCK)])
async def test_a_database_of_the_requested_name_is_managed_unless_another_id_is_recorded(recorded_id, expected):
    database = obj("DBaaSDatabase", {"requested": "orders dbaasdatabase-uid"}, resourceID=recorded_id)
    cloud = {path("DBaaSDatabase"): [row("orders")], path("DBaaSUser"): [row("stray")]}
    assert await decision(deleted("DBaaS"), database, cloud=cloud) is expected


async def test_the_children_of_a_server_that_is_gone_are_deleted_although_its_databases_cannot_be_listed():
    cloud = {path("DBaaSDatabase"): NOT_FOUND}
    assert (
        await decision(deleted("DBaaS"), obj("DBaaSUser"), cloud=cloud, state=ResourceState.GONE)
        is Step.DELETE_CHILDREN
    )


async def test_a_database_without_an_object_blocks_although_its_server_cannot_be_read():
    cloud = {path("DBaaSDatabase"): [row("orders")]}
    assert await decision(deleted("DBaaS"), obj("DBaaSUser"), cloud=cloud, state=ResourceState.UNREACHABLE) is BLOCK


# Other contents


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        (row("stray"), BLOCK),
        (row("subnet", id="another-id", tags=[tag("another")]), BLOCK),
        (row("mirror", private={"originalRequest": False, "reversedVpcPeeringId": "another-id"}), BLOCK),
        (row("mirror", private={"originalRequest": False, "reversedVpcPeeringId": "subnet-id"}), Step.DELETE_CHILDREN),
        (row("SUBNET"), Step.DELETE_CHILDREN),
        (row("tagged", tags=[tag("subnet")]), Step.DELETE_CHILDREN),
        (row("stray", state="Deleting"), Step.DELETE_CHILDREN),
        (row("stray", state="Deleted"), Step.DELETE_CHILDREN),
        (row("preset", private={"unremovable": True}), Step.DELETE_CHILDREN),
    ],
)
async def test_no_child_is_deleted_while_a_resource_would_remain_inside(found, expected):
    cloud = {path("Subnet"): [found]}
    subnet = obj("Subnet", {"requested": "subnet subnet-uid"})
    assert await decision(deleted("VPC"), subnet, cloud=cloud) is expected
    assert await decision(deleted("VPC", ALLOWED), subnet, cloud=cloud) is Step.DELETE_CHILDREN
    assert await decision(deleted("VPC", origin="Adopted"), subnet, cloud=cloud) is Step.DELETE_CHILDREN


async def test_a_failed_listing_blocks_if_data_is_at_stake_or_the_deletion_was_blocked():
    cloud = {path("Subnet"): CLOUD_DOWN}
    assert await decision(deleted("Project"), obj("VPC"), obj("BlockStorage"), cloud=cloud) is BLOCK
    assert await decision(deleted("Project", conditions=WAS_BLOCKED), obj("VPC"), cloud=cloud) is BLOCK
    assert await decision(deleted("Project"), obj("VPC"), cloud=cloud) is Step.DELETE_CHILDREN


@pytest.mark.parametrize(
    "cloud",
    [
        {INVENTORY: [row("stray", uri=f"{path('ElasticIP')}/stray-id")]},
        {INVENTORY: CLOUD_DOWN, path("ElasticIP"): [row("stray")]},
        {path("Snapshot"): [SNAPSHOT]},
    ],
)
async def test_the_contents_of_a_project_are_found_with_or_without_its_inventory(cloud):
    assert await decision(deleted("Project"), obj("BlockStorage"), obj("KaaS"), cloud=cloud) is BLOCK
    assert await decision(deleted("Project", ALLOWED), obj("BlockStorage"), cloud=cloud) is Step.DELETE_CHILDREN


@pytest.mark.parametrize(("failure", "expected"), [(CLOUD_DOWN, BLOCK), (NOT_FOUND, Step.DELETE_CHILDREN)])
async def test_a_temporary_failure_of_the_inventory_does_not_end_a_block(failure, expected):
    project = deleted("Project", conditions=WAS_BLOCKED)
    assert await decision(project, obj("VPC"), cloud={INVENTORY: failure}) is expected


@pytest.mark.parametrize(("cluster", "expected"), [("kaas", Step.DELETE_CHILDREN), ("foreign", BLOCK)])
async def test_only_the_parts_of_a_managed_cluster_count_as_managed(cluster, expected):
    parts = {"nodecidr": {"uri": f"{path('Subnet')}/nodes-id"}}
    cloud = {path("KaaS"): [row(cluster, parts)], path("Subnet"): [row("nodes")]}
    assert await decision(deleted("Project"), obj("VPC"), obj("KaaS"), cloud=cloud) is expected


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        (deleted("Subnet", name="stray", conditions=IN_USE), Step.DELETE_CHILDREN),
        (deleted("Subnet", name="stray", conditions=IN_USE, namespace="away"), BLOCK),
        (deleted("Subnet", name="stray"), BLOCK),
        (obj("Subnet", name="stray", conditions=IN_USE), BLOCK),
    ],
)
async def test_a_resource_with_a_broken_reference_blocks_unless_its_deletion_waits_only_for_users(other, expected):
    refer(other, "vpcReference", "misspelt")
    assert await decision(deleted("VPC"), obj("Subnet"), other, cloud={path("Subnet"): [row("stray")]}) is expected


@pytest.mark.parametrize(
    "cloud",
    [
        {f"{path('VPC')}/vpc-id": row("vpc", used_by("CloudServer", "stray"))},
        {f"{path('VPC')}/vpc-id": CLOUD_DOWN},
        {path("Subnet"): [row("subnet", used_by("CloudServer", "stray"))]},
    ],
)
async def test_no_child_is_deleted_while_a_resource_without_an_object_may_use_the_tree(cloud):
    assert await decision(deleted("VPC", conditions=WAS_BLOCKED), obj("Subnet"), cloud=cloud) is BLOCK


async def test_the_contents_and_the_copies_come_from_recent_listings():
    deletion = DeletionPass(deleted("DBaaS"), obj("DBaaSUser"))
    await deletion.assess()
    assert deletion.cloud.max_ages[path("DBaaSDatabase")] <= 1
    assert deletion.cloud.max_ages[path("DBaaSBackup")] <= 2


async def test_the_cloud_is_not_read_with_a_forbidden_tenant():
    for origin in ("Created", "Adopted"):
        deletion = DeletionPass(deleted("Project", origin=origin), obj("DBaaS"), tenant_violations=TENANT_FORBIDDEN)
        await deletion.assess()
        assert deletion.cloud.max_ages == {}


async def test_a_forbidden_tenant_does_not_hide_the_children_from_a_deletion_without_a_delete():
    for state, origin in ((ResourceState.READY, "Adopted"), (ResourceState.GONE, "Created")):
        tree = (deleted("VPC", origin=origin), obj("Subnet", PROTECTED))
        assert await decision(*tree, state=state, tenant_violations=TENANT_FORBIDDEN) is BLOCK


async def test_the_contents_of_a_kept_server_do_not_block_an_adopted_project():
    tree = (deleted("Project", origin="Adopted"), obj("VPC"), obj("DBaaS", ORPHANED))
    assert await decision(*tree, cloud={path("DBaaSDatabase"): [row("orders")]}) is Step.DELETE_CHILDREN


async def test_the_contents_are_listed_where_the_resource_is_even_if_the_status_names_another_project():
    server = deleted("DBaaS", {"resource-path": f"{path('DBaaS')} dbaas-uid"})
    server["status"]["projectID"] = "another-id"
    assert await decision(server, obj("DBaaSUser"), cloud={path("DBaaSDatabase"): [row("orders")]}) is BLOCK


@pytest.mark.parametrize(
    "cloud",
    [
        {INVENTORY: CLOUD_DOWN},
        {INVENTORY: [row("leaving", state="Deleting", uri=f"{path('ElasticIP')}/leaving-id")]},
        {INVENTORY: [row("preset", uri=f"{path('SecurityRule')}/preset-id")]},
        {path("VolumeRestore"): [row("record")]},
        {path("Subnet"): [row(tag("vpc"))]},
        {path("VPCPeering"): [row("mirror", private={"originalRequest": False})]},
    ],
    ids=["no-inventory", "deleting", "nested", "restore-record", "part", "mirror-without-original"],
)
async def test_a_project_is_not_blocked_without_a_sign_that_a_resource_would_remain(cloud):
    assert await decision(deleted("Project"), obj("VPC"), obj("Backup"), cloud=cloud) is Step.DELETE_CHILDREN


async def test_a_block_ends_although_the_inventory_is_forbidden():
    cloud = {INVENTORY: Failure(Cause.FORBIDDEN, "forbidden", 403)}
    assert await decision(deleted("Project", conditions=WAS_BLOCKED), obj("VPC"), cloud=cloud) is Step.DELETE_CHILDREN


async def test_an_address_does_not_block_if_one_of_the_clusters_may_delete_it():
    cluster = obj("KaaS", name="deletes-addresses")
    cluster["spec"]["deleteLoadBalancerIPs"] = True
    cloud = {INVENTORY: [row("balancer", uri=f"{path('ElasticIP')}/balancer-id")]}
    assert await decision(deleted("Project"), obj("KaaS"), cluster, cloud=cloud) is Step.DELETE_CHILDREN


async def test_a_user_in_the_cloud_does_not_block_if_its_object_is_deleted_too():
    server = refer(deleted("DBaaS", conditions=CASCADING), "subnetReference", "subnet")
    cloud = {path("Subnet"): [row("subnet", used_by("DBaaS", "dbaas"))]}
    assert await decision(deleted("VPC"), obj("Subnet"), server, cloud=cloud) is Step.DELETE_CHILDREN


async def test_an_outdated_link_does_not_block_a_project_or_its_cascade():
    cloud = {path("Subnet"): [row("subnet", used_by("CloudServer", "gone"))]}
    assert await decision(deleted("Project"), obj("VPC"), obj("Subnet"), cloud=cloud) is Step.DELETE_CHILDREN
    project = deleted("Project", conditions=CASCADING)
    assert await decision(deleted("VPC"), obj("Subnet"), project, cloud=cloud) is Step.DELETE_CHILDREN


async def test_the_contents_of_a_descendant_are_not_requested_without_the_ids_of_its_path():
    server = obj("DBaaS")
    del server["status"]["projectID"]
    deletion = DeletionPass(deleted("Project", origin="Adopted"), server)
    assessment = await deletion.assess()
    assert assessment.decided_step is Step.DELETE_CHILDREN
    assert all(uri.startswith("/projects/project-id/") for uri in deletion.cloud.max_ages)


async def test_the_children_of_a_resource_that_has_just_disappeared_are_deleted():
    assert await decision(deleted("VPC"), obj("Subnet"), cloud={f"{path('VPC')}/vpc-id": None}) is Step.DELETE_CHILDREN


@pytest.mark.parametrize(("kind", "child"), [("VPC", "Subnet"), ("DBaaS", "DBaaSUser")])
async def test_neither_users_nor_copies_are_requested_for_a_resource_without_an_id(kind, child):
    owner = deleted(kind)
    del owner["status"]["resourceID"]
    deletion = DeletionPass(owner, obj(child, resourceID=""), state=ResourceState.UNREACHABLE)
    await deletion.assess()
    assert deletion.cloud.max_ages == {}


# Copies


async def test_a_volume_with_a_backup_in_the_cloud_is_deleted_only_with_its_own_consent():
    cloud = {path("Backup"): [BACKUP]}
    project = deleted("Project", ALLOWED, conditions=CASCADING)
    assert await decision(deleted("BlockStorage"), project, cloud=cloud) is BLOCK
    assert await decision(deleted("BlockStorage", resourceID=""), cloud=cloud) is BLOCK
    assert await decision(deleted("BlockStorage", ALLOWED), cloud=cloud) is Step.DELETE


@pytest.mark.parametrize(
    ("server", "expected"),
    [
        (deleted("DBaaS", ALLOWED, conditions=CASCADING), Step.DELETE),
        (deleted("DBaaS", conditions=CASCADING), BLOCK),
        (obj("DBaaS", ALLOWED), BLOCK),
    ],
)
async def test_the_consent_of_a_deleted_server_covers_the_backups_of_its_databases(server, expected):
    cloud = {path("DBaaSBackup"): [row("backup")]}
    assert await decision(deleted("DBaaSDatabase"), server, cloud=cloud) is expected


@pytest.mark.parametrize(
    "cloud", [{path("Backup"): [BACKUP]}, {path("Snapshot"): [SNAPSHOT]}, {path("Backup"): CLOUD_DOWN}]
)
async def test_remaining_copies_are_found_before_children_or_other_copies_are_deleted(cloud):
    assert await decision(deleted("Project", origin="Adopted"), obj("BlockStorage"), cloud=cloud) is BLOCK
    assert await decision(deleted("BlockStorage"), deleted("Backup", name="another"), cloud=cloud) is BLOCK


async def test_the_backups_of_a_server_are_found_before_its_children_are_deleted():
    assert await decision(deleted("DBaaS"), obj("DBaaSUser"), cloud={path("DBaaSBackup"): [row("backup")]}) is BLOCK


@pytest.mark.parametrize(("annotations", "expected"), [({}, Step.DELETE_CHILDREN), (ORPHANED, BLOCK)])
async def test_a_copy_with_an_object_blocks_only_if_its_resource_is_kept(annotations, expected):
    tree = (deleted("Project", origin="Adopted"), obj("BlockStorage"), obj("Backup", annotations))
    assert await decision(*tree, cloud={path("Backup"): [BACKUP]}) is expected


async def test_the_consent_of_a_server_with_another_resource_does_not_cover_the_backups_of_a_database():
    server = deleted("DBaaS", ALLOWED, resourceID="another-id")
    deletion = DeletionPass(deleted("DBaaSDatabase"), server, cloud={path("DBaaSBackup"): [row("backup")]})
    assessment = await deletion.assess()
    assert assessment.deletion_facts.remaining_copies == 1


async def test_allow_delete_does_not_skip_a_snapshot_for_which_the_cloud_would_refuse():
    objects = (deleted("BlockStorage", ALLOWED), deleted("Backup"))
    assert await decision(*objects, cloud={path("Snapshot"): [SNAPSHOT]}) is BLOCK


async def test_the_backups_of_a_server_are_found_although_the_server_cannot_be_read():
    cloud = {path("DBaaSBackup"): [row("backup")]}
    assert await decision(deleted("DBaaS"), obj("DBaaSUser"), cloud=cloud, state=ResourceState.UNREACHABLE) is BLOCK


async def test_no_failed_read_from_kubernetes_makes_a_resource_count_as_managed():
    deletion = DeletionPass(deleted("VPC"), obj("Subnet"), cloud={path("Subnet"): [row("stray")]})
    await deletion.assess()
    for number in range(1, deletion.kube.reads + 1):
        deletion.kube.failing_read = deletion.kube.reads + number
        assessment = await deletion.assess()
        assert assessment.decided_step is Step.WAIT


async def test_allow_delete_on_an_adopted_project_leaves_the_check_for_copies_to_its_volumes():
    project = deleted("Project", ALLOWED, origin="Adopted")
    assert await decision(project, obj("BlockStorage"), cloud={path("Backup"): [BACKUP]}) is Step.DELETE_CHILDREN


async def test_a_volume_without_an_id_checks_for_its_copies_itself():
    volume = obj("BlockStorage")
    del volume["status"]["resourceID"]
    assert (
        await decision(deleted("Project", origin="Adopted"), volume, cloud={path("Backup"): CLOUD_DOWN})
        is Step.DELETE_CHILDREN
    )


async def test_a_new_backup_does_not_stop_a_cascade_but_blocks_the_deletion_of_the_server():
    server = deleted("DBaaS", conditions=CASCADING)
    cloud = {path("DBaaSBackup"): [row("backup")]}
    assert await decision(server, obj("DBaaSUser"), cloud=cloud) is Step.DELETE_CHILDREN
    assert await decision(server, cloud=cloud) is BLOCK


async def test_a_failed_listing_of_copies_is_left_to_the_delete_if_nothing_else_is_deleted_first():
    assert await decision(deleted("BlockStorage"), cloud={path("Backup"): CLOUD_DOWN}) is Step.DELETE


# Several resources, of which only one blocks


async def test_a_managed_database_does_not_hide_one_without_an_object():
    cloud = {path("DBaaSDatabase"): [row("dbaasdatabase"), row("orders")]}
    assert await decision(deleted("DBaaS"), obj("DBaaSDatabase"), cloud=cloud) is BLOCK


@pytest.mark.parametrize("origin", ["Created", "Adopted"])
async def test_the_delete_policy_of_one_server_does_not_cover_the_databases_of_another(origin):
    servers = (obj("DBaaS", {"delete-policy": "delete"}), obj("DBaaS", name="second"))
    cloud = {path("DBaaSDatabase"): [row("orders")], path("DBaaSDatabase", dbaas="second-id"): [row("orders")]}
    assert await decision(deleted("Project", origin=origin), *servers, cloud=cloud) is BLOCK


async def test_a_failed_listing_does_not_hide_the_contents_of_another_resource():
    cloud = {path("Subnet", vpc="first-id"): CLOUD_DOWN, path("Subnet"): [row("stray")]}
    assert await decision(deleted("Project"), obj("VPC", name="first"), obj("VPC"), cloud=cloud) is BLOCK


async def test_a_failed_listing_blocks_if_any_descendant_has_data():
    tree = (deleted("Project"), obj("KeyPair"), obj("Snapshot"), obj("VPC"))
    assert await decision(*tree, cloud={path("Subnet"): CLOUD_DOWN}) is BLOCK


async def test_the_whole_inventory_of_a_project_is_checked():
    rows = [row(name, uri=f"{path('ElasticIP')}/{name}-id") for name in ("elasticip", "stray")]
    assert await decision(deleted("Project"), obj("ElasticIP"), cloud={INVENTORY: rows}) is BLOCK


async def test_each_user_in_the_cloud_of_each_subnet_is_checked():
    server = refer(deleted("DBaaS", conditions=CASCADING), "subnetReference", "subnet")
    links = [{"uri": f"{path('DBaaS')}/{name}-id"} for name in ("dbaas", "stray")]
    cloud = {path("Subnet"): [row("first"), row("subnet", {"linkedResources": links})]}
    assert await decision(deleted("VPC"), obj("Subnet", name="first"), obj("Subnet"), server, cloud=cloud) is BLOCK


async def test_an_adopted_project_looks_for_the_copies_of_each_volume():
    tree = (deleted("Project", origin="Adopted"), obj("BlockStorage", name="another"), obj("BlockStorage"))
    assert await decision(*tree, cloud={path("Backup"): [BACKUP]}) is BLOCK


@pytest.mark.parametrize(("annotations", "expected"), [({}, Step.DELETE_CHILDREN), (ORPHANED, BLOCK)])
async def test_one_kept_copy_among_several_blocks(annotations, expected):
    tree = (deleted("Project", origin="Adopted"), obj("BlockStorage"), obj("Backup", name="another"))
    assert await decision(*tree, obj("Backup", annotations), cloud={path("Backup"): [BACKUP]}) is expected


async def test_an_orphaned_copy_blocks_its_volume_before_the_other_copies_are_deleted():
    objects = (deleted("BlockStorage"), deleted("Backup", name="another"))
    cloud = {path("Backup"): [BACKUP]}
    assert await decision(*objects, deleted("Backup", ORPHANED), cloud=cloud) is BLOCK
    assert await decision(*objects, deleted("Backup"), cloud=cloud) is Step.WAIT


async def test_several_users_in_the_cloud_do_not_block_if_their_objects_are_deleted_too():
    names = ("first", "second")
    servers = [refer(deleted("DBaaS", name=name, conditions=CASCADING), "subnetReference", "subnet") for name in names]
    links = [{"uri": f"{path('DBaaS')}/{name}-id"} for name in names]
    cloud = {path("Subnet"): [row("subnet", {"linkedResources": links})]}
    tree = (deleted("VPC"), obj("Subnet", name="empty"), obj("Subnet"))
    assert await decision(*tree, *servers, cloud=cloud) is Step.DELETE_CHILDREN


async def test_a_backup_blocks_a_project_although_its_inventory_lacks_it():
    assert await decision(deleted("Project"), obj("BlockStorage"), cloud={path("Backup"): [BACKUP]}) is BLOCK


async def test_the_snapshots_of_a_volume_are_found_before_its_backups_are_deleted():
    deletion = DeletionPass(
        deleted("BlockStorage"),
        deleted("Backup", name="another"),
        cloud={path("Snapshot"): [SNAPSHOT], path("Backup"): [BACKUP]},
    )
    assessment = await deletion.assess()
    assert assessment.deletion_facts.remaining_copies == 2
