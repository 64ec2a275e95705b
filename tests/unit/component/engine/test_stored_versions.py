"""A CRD forgets a stored version only if its kind provably has no objects, which would become unreadable."""

import pytest

from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.results import KubeFailure, Stale, StatusCause
from hooks.component.engine.act.stored_versions import forget_stored_versions, is_refused_for_stored_version
from tests.unit.component.engine.deletions import CRD, by_key, live
from tests.unit.component.engine.prepared_cluster import BUILT_IN, FORBIDDEN, SERVED, UNAVAILABLE, PreparedCluster

WIDGET = live("Widget", owner=None, namespace="away")
V1 = {"name": "v1", "storage": True}
V2 = {"name": "v2", "storage": False}
V3 = {"name": "v3", "storage": True}


def definition(*versions):
    spec = {"group": "x.io", "names": {"kind": "Widget"}, "versions": list(versions)}
    return live(CRD, "widgets", spec=spec, status={"storedVersions": ["v1", "v2"]})


class ClusterWithCrd(PreparedCluster):
    """The objects in `meanwhile` are created while the CRD is being patched."""

    def __init__(self, objects=(), meanwhile=(), **options):
        super().__init__(definition(V1, V2), *objects, **options)
        self.meanwhile = meanwhile
        self.written_status = None

    async def patch(self, *request):
        self.objects |= by_key(self.meanwhile)
        return await super().patch(*request)

    async def patch_status(self, resource, obj, status):
        self.written_status = status
        return obj

    async def drop_v1(self):
        resource = SERVED.find("apiextensions.k8s.io", CRD)
        return await forget_stored_versions(definition(V2, V3), resource, self)


async def test_an_empty_kind_gets_its_new_storage_version_and_forgets_only_the_dropped_version():
    cluster = ClusterWithCrd()
    assert await cluster.drop_v1()
    versions = [V2, V3, V1 | {"storage": False}]
    assert cluster.patches == {"widgets": {"metadata": {"resourceVersion": "7"}, "spec": {"versions": versions}}}
    assert cluster.written_status == {"storedVersions": ["v2", "v3"]}


@pytest.mark.parametrize(
    ("state", "is_patched"),
    [
        ({"objects": [WIDGET]}, False),
        ({"served": ApiResources(BUILT_IN)}, False),
        ({"failures": {"discover": UNAVAILABLE}}, False),
        ({"failures": {"list Widget": FORBIDDEN}}, False),
        ({"failures": {f"patch {CRD}": Stale("the CRD has changed")}}, True),
        ({"meanwhile": [WIDGET]}, True),
    ],
)
async def test_a_version_is_not_forgotten_while_an_object_may_be_stored_in_it(state, is_patched):
    cluster = ClusterWithCrd(**state)
    assert await cluster.drop_v1() is None
    assert cluster.written_status is None
    assert bool(cluster.patches) == is_patched


@pytest.mark.parametrize(("field", "is_recognized"), [("status.storedVersions[0]", True), ("spec.scope", False)])
def test_a_refusal_for_a_stored_version_is_recognized_by_its_field(field, is_recognized):
    refusal = KubeFailure("invalid", causes=(StatusCause("FieldValueInvalid", field),))
    assert is_refused_for_stored_version(refusal) == is_recognized
