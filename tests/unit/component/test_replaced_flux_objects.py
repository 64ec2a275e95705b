"""A takeover from Flux needs a confirmation if it would lose an object or a protecting setting."""

from types import SimpleNamespace

import pytest

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.results import RequestFailed
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.takeover.replaced import ReplacedReader
from hooks.component.engine.read.location import ClusterLocation
from hooks.component.model.flux import KUSTOMIZATION
from hooks.component.model.names import LOCAL
from tests.unit.component.engine.deletions import OURS, by_key, component, live
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE, PreparedCluster
from tests.unit.component.stores.prepared_stores import REMOTE

WITH_FLUX = ApiResources([ApiResource(KUSTOMIZATION.group, "v1", "Kustomization", "kustomizations", namespaced=True)])


class ClusterWithFlux(PreparedCluster):
    async def resources(self, fresh=False):
        return WITH_FLUX


async def find_losses(flux_spec, spec=None, namespace="home", objects=None, failure=None):
    """`namespace` is that of the Kustomization. `failure` affects the Component's account, but not the operator."""
    entries = {"inventory": {"entries": [{"id": "home_a__ConfigMap"}]}}
    settings = {"suspend": True, "prune": True} | flux_spec
    flux = live("Kustomization", "app", namespace=namespace, spec=settings, status=entries)
    flux["apiVersion"] = f"{KUSTOMIZATION.group}/v1"
    account = ClusterWithFlux(flux, failures={"get Kustomization": failure})
    target = TargetCluster(account, account, ClusterLocation(LOCAL, OURS.cluster), {})
    ports = SimpleNamespace(client=ClusterWithFlux(flux), options=lambda: SimpleNamespace(default_service_account=""))
    labelled = live("ConfigMap", labels=dict(zip(KUSTOMIZATION.labels, (namespace, "app"), strict=True)))
    rendered = by_key(objects or [labelled])
    reader = ReplacedReader(PassContext(component(spec=spec), None, target, ports))
    return await reader.find_losses(rendered.keys(), rendered, is_chart=False)


@pytest.mark.parametrize(
    ("flux_spec", "counterpart"),
    [
        ({"prune": False, "deletionPolicy": "Delete"}, {"deletePolicy": "Orphan"}),
        ({"deletionPolicy": "Orphan"}, {"deletePolicy": "Orphan"}),
        ({"serviceAccountName": "tenant"}, {"serviceAccountName": "tenant"}),
        ({"decryption": {"provider": "sops"}}, {"decryption": {"secretRef": {"name": "keys"}}}),
        ({"targetNamespace": "away"}, {"postBuild": {"targetNamespace": "away"}}),
        (REMOTE, REMOTE),
    ],
)
async def test_each_protecting_setting_needs_its_counterpart(flux_spec, counterpart):
    assert await find_losses(flux_spec)
    assert await find_losses(flux_spec, counterpart) == []


@pytest.mark.parametrize(
    ("spec", "other_name"),
    [
        ({"serviceAccountName": "tenant"}, {"serviceAccountName": "other"}),
        (REMOTE, {"kubeConfig": {"secretRef": {"name": "other"}}}),
    ],
)
async def test_an_account_or_a_kubeconfig_must_have_the_same_namespace_and_name(spec, other_name):
    assert await find_losses(spec, spec, namespace="away")
    assert await find_losses(spec, other_name)


async def test_a_kustomization_must_be_suspended_and_must_have_no_further_objects():
    assert await find_losses({"suspend": False})
    assert await find_losses({}, objects=[live("ConfigMap", namespace="away")])


async def test_a_kustomization_in_another_namespace_is_read_only_with_the_components_permissions():
    assert await find_losses({}, failure=FORBIDDEN) == []
    assert await find_losses({}, namespace="away") == []
    assert await find_losses({}, namespace="away", failure=FORBIDDEN)
    with pytest.raises(RequestFailed):
        await find_losses({}, namespace="away", failure=UNAVAILABLE)


async def test_an_unrelated_kustomization_with_the_same_name_in_another_namespace_is_not_read():
    assert await find_losses({"suspend": False}, namespace="away", objects=[live("ConfigMap")]) == []
