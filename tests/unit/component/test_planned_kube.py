"""A plan finds the Components that depend on another one, even if the user may not list all Namespaces."""

from types import SimpleNamespace

import pytest

from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.component.planning.ports import PlannedKube
from tests.support.failures import raised_failure

FORBIDDEN = KubeFailure("forbidden", code=403)
DOWN = KubeFailure("unavailable", code=503)


@pytest.mark.parametrize(
    ("lists", "expected"),
    [
        ({"": ["a", "b"], "shop": ["a"]}, ["a", "b"]),
        ({"": FORBIDDEN, "shop": ["a"]}, ["a"]),
        ({"": FORBIDDEN}, FORBIDDEN),
        ({"": DOWN, "shop": ["a"]}, DOWN),
    ],
)
async def test_only_a_refused_list_is_replaced_by_those_of_the_readable_namespaces(lists, expected):
    async def list_components(_resource, selector, namespace=""):
        found = lists.get(namespace, FORBIDDEN)
        if isinstance(found, KubeFailure):
            raise RequestFailed(found)
        return found

    real = SimpleNamespace(monotonic=None, cluster_id=None, get_namespace=None)
    kube = PlannedKube(real, SimpleNamespace(list=list_components))
    kube.namespaces |= {"shop", "other"}
    listing = kube.list_objects("components", "")
    assert await (raised_failure(listing) if isinstance(expected, KubeFailure) else listing) == expected
