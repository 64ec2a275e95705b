"""A deletion counts as ordinary only with proof that `--cascade=orphan` was not used."""

from datetime import timedelta

import pytest

from hooks.common.kube_types.results import RequestFailed
from hooks.common.times import format_time
from hooks.component.controllers.stores.cascade import CascadeDetector, Propagation
from hooks.component.controllers.stores.leases import LeaseStore
from hooks.component.model.names import PREFIX
from hooks.component.model.resources import LEASES
from tests.unit.component.engine.deletions import EARLIER, NOW, PVC, component, live, record
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE, PreparedCluster, WritableCluster

MARKED = {"managedFields": [{"manager": "kubectl"}, {"manager": f"{PREFIX}cascade"}]}


def lease(created=EARLIER, has_owner=True):
    owners = [component().owner_reference] if has_owner else []
    obj = live("Lease", "component-uid-app", creationTimestamp=format_time(created), ownerReferences=owners)
    return obj | {"apiVersion": LEASES.api_version}


async def read_propagation(cluster, **metadata):
    deleted = component(deletionTimestamp=format_time(NOW), **metadata)
    return await CascadeDetector(cluster).read_propagation(deleted)


@pytest.mark.parametrize(
    ("leases", "metadata", "propagation"),
    [
        ([lease()], {}, Propagation.DELETE),
        ([], MARKED, Propagation.DELETE),
        ([lease()], MARKED | {"finalizers": ["orphan"]}, Propagation.ORPHAN),
        ([lease(has_owner=False)], MARKED, Propagation.ORPHAN),
        ([], {"managedFields": [{"manager": "kubectl"}]}, Propagation.UNKNOWN),
        ([lease(created=NOW - timedelta(seconds=1))], {}, Propagation.UNKNOWN),
    ],
)
async def test_the_finalizer_the_lease_and_the_marker_show_how_a_component_was_deleted(leases, metadata, propagation):
    assert await read_propagation(PreparedCluster(*leases), **metadata) is propagation


@pytest.mark.parametrize("failure", [UNAVAILABLE, FORBIDDEN])
async def test_an_unreadable_lease_does_not_count_as_missing(failure):
    with pytest.raises(RequestFailed, match="cannot check for --cascade=orphan"):
        await read_propagation(PreparedCluster(failures={"get Lease": failure}), **MARKED)


async def test_no_proof_is_created_after_the_deletion():
    cluster = WritableCluster()
    deleted = component(record(live(PVC)), deletionTimestamp=format_time(NOW), resourceVersion="7")
    await CascadeDetector(cluster).ensure_lease(deleted, LeaseStore(deleted, cluster))
    await CascadeDetector(cluster).ensure_marker_entry(deleted)
    assert cluster.requests == []
