"""A controller with the hook `finalize` gets Metacontroller's finalizer, and its deletion releases its parents."""

from hooks.common.webhook_api.controller import finalizer_name
from hooks.fakes.metacontroller.api import KubeApi
from hooks.fakes.metacontroller.cleanup import CLEANUP_FINALIZER, clean_up, prepare_controller
from tests.unit.cli.stored_cluster import DELETED_AT, StoredCluster, add_controller

NAME = "vpcs.arubacloud.com"
OURS = finalizer_name("vpcs", "arubacloud.com")


def cluster_with_controller(hook="finalize"):
    cluster = StoredCluster()
    add_controller(cluster, NAME)
    cluster.edit("CompositeController", NAME, spec={"hooks": {hook: {}}})
    return cluster, KubeApi(cluster.http, cluster.api.clock)


async def test_a_controller_starts_only_once_it_has_the_finalizer():
    cluster, api = cluster_with_controller()
    cluster.respond("PATCH ", 403)
    assert not await prepare_controller(api, cluster.get("CompositeController", NAME))
    cluster.end_faults()
    assert await prepare_controller(api, cluster.get("CompositeController", NAME))
    assert cluster.get("CompositeController", NAME)["metadata"]["finalizers"] == [CLEANUP_FINALIZER]


async def test_a_controller_without_the_hook_gets_no_finalizer():
    cluster, api = cluster_with_controller("customize")
    assert await prepare_controller(api, cluster.get("CompositeController", NAME))
    assert cluster.writes == []


async def test_a_deleted_controller_stops_and_releases_its_parents():
    cluster, api = cluster_with_controller()
    served = {"resources": [{"name": "vpcs", "kind": "VPC", "namespaced": True}]}
    cluster.respond("GET /apis/arubacloud.com/v1alpha1$", 200, served)
    cluster.add("VPC", "kept", {"finalizers": [OURS, "example.org/other"]})
    cluster.add("VPC", "waiting", {"finalizers": [OURS], "deletionTimestamp": DELETED_AT})
    cluster.edit(
        "CompositeController", NAME, metadata={"finalizers": [CLEANUP_FINALIZER], "deletionTimestamp": DELETED_AT}
    )

    assert not await prepare_controller(api, cluster.get("CompositeController", NAME))
    await clean_up(api, cluster.get("CompositeController", NAME))
    assert cluster.get("VPC", "kept")["metadata"]["finalizers"] == ["example.org/other"]
    assert cluster.get("VPC", "waiting") is None
    assert cluster.get("CompositeController", NAME) is None
