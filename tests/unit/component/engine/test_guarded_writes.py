"""The last checks before an object is deleted, re-created or replaced for larger volumes."""

from contextlib import nullcontext

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.component.engine.act.apply import DependentWriter
from hooks.component.engine.act.resizing import VolumeResizer, size_patch
from hooks.component.engine.decide.steps import Step, WriteAction
from hooks.component.engine.decide.volumes.volume_growth import VolumeGrowth
from hooks.component.model.advisor import Advisor
from hooks.component.model.names import SAP_OPERATOR_NAME
from tests.unit.component.engine.deletions import CRD, KINDS, OTHER, OURS, PVC, live, record, snapshot
from tests.unit.component.engine.manifests import config_map, valid_dependents
from tests.unit.component.engine.prepared_cluster import (
    FORBIDDEN,
    SERVED,
    UNAVAILABLE,
    PreparedCluster,
    WritableCluster,
)

DEFINITION = live(CRD, "widgets")
STATEFUL_SETS = SERVED.find("apps", "StatefulSet")


async def execute(cluster, action, obj, **fields):
    writer = DependentWriter(cluster, SERVED, OURS, False, cluster, Advisor(), KINDS)
    return await writer.apply([Step(action, record(obj), live=obj, **fields)])


@pytest.mark.parametrize(
    ("container", "may_keep", "recorded"),
    [(live("Namespace", "home"), False, ["Orphan"]), (DEFINITION, True, ["Orphan"]), (DEFINITION, False, [])],
)
async def test_a_container_with_a_foreign_object_is_kept_or_waits(container, may_keep, recorded):
    cluster = PreparedCluster(container, live("Widget", owner=OTHER))
    result = await execute(cluster, WriteAction.DELETE, container, may_keep=may_keep)
    assert cluster.deleted == []
    assert [item.deletePolicy for item in result.items.values()] == recorded


@pytest.mark.parametrize(
    ("instances", "patches"),
    [([live("Widget")], []), ([], [{"metadata": {"finalizers": ["x.io/other"], "resourceVersion": "7"}}])],
)
async def test_a_terminating_crd_loses_only_the_own_finalizer_and_only_without_objects(instances, patches):
    cluster = PreparedCluster(*instances)
    await execute(cluster, WriteAction.RELEASE, live(CRD, deleting=True, finalizers=[SAP_OPERATOR_NAME, "x.io/other"]))
    assert list(cluster.patches.values()) == patches


@pytest.mark.parametrize("failure", [FORBIDDEN, UNAVAILABLE, KubeFailure("too many requests", code=429)])
async def test_a_failed_write_does_not_hide_the_other_writes_of_its_batch(failure):
    config, secret = live("ConfigMap"), live("Secret")
    cluster = PreparedCluster(config, secret, failures={"delete Secret": failure})
    writer = DependentWriter(cluster, SERVED, OURS, False, cluster, Advisor(), KINDS)
    result = await writer.apply([Step(WriteAction.DELETE, record(obj), live=obj) for obj in (config, secret)])
    assert list(result.items) == [Key.of(config)]
    assert (len(result.waits), len(result.faults)) == ((1, 0) if failure.throttled else (0, 1))


async def test_a_namespace_that_cannot_be_read_is_not_created_and_the_refusal_of_the_object_is_reported():
    cluster = WritableCluster(failures={"apply ConfigMap": FORBIDDEN, "get Namespace": UNAVAILABLE})
    [dependent] = valid_dependents(config_map())
    writer = DependentWriter(cluster, SERVED, OURS, True, cluster, Advisor(), KINDS)
    result = await writer.apply([Step(WriteAction.CREATE, record(live("ConfigMap")), dependent=dependent)])
    assert cluster.requests == ["apply ConfigMap", "get Namespace"]
    assert result.error_code == FORBIDDEN.code


@pytest.mark.parametrize(("failure", "deleted"), [(None, ["a"]), (FORBIDDEN, []), (UNAVAILABLE, [])])
async def test_an_object_is_deleted_for_a_recreation_only_if_its_successor_can_be_created(failure, deleted):
    cluster = WritableCluster(live("ConfigMap"), failures={"try ConfigMap": failure})
    [dependent] = valid_dependents(config_map())
    await execute(cluster, WriteAction.DELETE, live("ConfigMap"), dependent=dependent)
    assert cluster.deleted == deleted


# Larger volumes


class ResizingCluster(PreparedCluster):
    async def delete(self, resource, obj, orphan=False):
        assert orphan, "the Pods and PVCs would be deleted too"
        return await super().delete(resource, obj)

    async def try_patch(self, resource, obj, change):
        return self.respond(f"try {resource.kind}", obj)


def stateful_set(size="1Gi", observed=2, when_deleted="Retain"):
    spec = {
        "replicas": 4,
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, **size_patch(size)}],
        "persistentVolumeClaimRetentionPolicy": {"whenDeleted": when_deleted},
    }
    return live("StatefulSet", "db", generation=2, spec=spec, status={"observedGeneration": observed})


def claim(ordinal, owner=None, **fields):
    return live(PVC, f"data-db-{ordinal}", owner=owner, **size_patch("1Gi"), **fields)


async def check_claims(cluster, with_manifest=()):
    [larger] = snapshot((), [stateful_set("2Gi")]).dependents.values()
    resizer = VolumeResizer(cluster, OURS)
    return await resizer.check_claims(larger, stateful_set(), lambda pvc: pvc in with_manifest)


@pytest.mark.parametrize(
    ("obj", "failure", "deleted"),
    [
        (stateful_set(), None, ["db"]),
        (stateful_set(), FORBIDDEN, []),
        (stateful_set(when_deleted="Delete"), None, []),
        (stateful_set(observed=1), None, []),
    ],
)
async def test_a_stateful_set_is_replaced_only_when_its_pvcs_are_expanded_and_retained(obj, failure, deleted):
    cluster = ResizingCluster(obj, failures={f"patch {PVC}": failure})
    growth = VolumeGrowth(claims=((Key.of(claim(0)), "2Gi"),))
    with pytest.raises(RequestFailed, match="cannot expand") if failure else nullcontext():
        await VolumeResizer(cluster, OURS).replace(growth, obj, STATEFUL_SETS)
    assert cluster.deleted == deleted


async def test_only_the_stateful_sets_own_pvcs_are_expanded():
    others = [claim(0, namespace="away"), claim(1, owner=OTHER), claim(2, deleting=True), claim(3)]
    assert await check_claims(ResizingCluster(claim(0), *others), [claim(3)]) == [(Key.of(claim(0)), "2Gi")]


@pytest.mark.parametrize("call", [f"list {PVC}", f"try {PVC}"])
async def test_volumes_do_not_grow_unless_each_pvc_has_passed_a_dry_run(call):
    assert (await check_claims(ResizingCluster(claim(0), failures={call: FORBIDDEN}))).refusal
    with pytest.raises(RequestFailed):
        await check_claims(ResizingCluster(claim(0), failures={call: UNAVAILABLE}))
