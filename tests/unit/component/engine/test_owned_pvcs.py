"""Which PVCs the garbage collector would delete together with an object."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed
from hooks.component.engine.observe.owned_pvcs import PvcFinder
from hooks.component.engine.observe.ownership import OwnedPvcs
from tests.unit.component.engine.deletions import OTHER, OURS, PVC, by_key, live
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, SERVED, UNAVAILABLE, PreparedCluster

DATABASE = live("Widget", "database")


def owned(kind, name, parent, owner=None, **fields):
    meta = parent["metadata"]
    reference = {"apiVersion": parent["apiVersion"], "kind": parent["kind"], "name": meta["name"], "uid": meta["uid"]}
    return live(kind, name, owner=owner, ownerReferences=[reference], **fields)


WORKLOAD = owned("StatefulSet", "workload", DATABASE)
VOLUME = owned(PVC, "indirect", WORKLOAD)


async def find_pvcs(*objects, wanted=(), failures=None):
    finder = PvcFinder(OURS, by_key(wanted), SERVED, PreparedCluster(*objects, failures=failures))
    await finder.find([DATABASE])
    return finder.found[Key.of(DATABASE)]


async def test_direct_and_indirect_pvcs_are_found_but_no_ephemeral_volumes():
    pod = owned("Pod", "pod", DATABASE)
    direct = owned(PVC, "direct", DATABASE)
    others = [
        owned(PVC, "ephemeral", pod),
        owned(PVC, "terminating", DATABASE, deleting=True),
        owned(PVC, "unrelated", live("Widget", "missing")),
    ]
    assert await find_pvcs(pod, WORKLOAD, direct, VOLUME, *others) == OwnedPvcs((direct, VOLUME))


async def test_a_pvc_in_the_manifests_or_of_another_component_is_still_needed():
    assert (await find_pvcs(WORKLOAD, VOLUME, wanted=[VOLUME])).needed
    assert (await find_pvcs(WORKLOAD, VOLUME, owned(PVC, "foreign", DATABASE, owner=OTHER))).needed


@pytest.mark.parametrize("call", [f"list {PVC}", "get StatefulSet"])
async def test_a_failed_read_does_not_show_that_an_object_owns_no_pvcs(call):
    assert (await find_pvcs(WORKLOAD, VOLUME, failures={call: FORBIDDEN})).unknown
    with pytest.raises(RequestFailed):
        await find_pvcs(WORKLOAD, VOLUME, failures={call: UNAVAILABLE})
