"""In which cluster and as which user a Component acts, and when its cluster counts as deleted."""

import json
from types import SimpleNamespace

import pytest

from hooks.common.http import AsyncClient
from hooks.component.clusters.remotes import RemoteClusterCache
from hooks.component.clusters.target import ClusterResolver
from hooks.component.model.faults import FaultCause, FaultError
from hooks.component.model.names import LOCAL
from hooks.kube.kubeconfig import KubeconfigError
from tests.support.component.cluster import KUBE, FakeCluster
from tests.support.faults import inject, respond_with_status
from tests.unit.component.engine.deletions import OURS, component
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE, PreparedCluster
from tests.unit.component.stores.prepared_stores import PASSWORD, REMOTE, is_redacted, secret

GOES_WITH_SECRET = {"kubeConfig": {"secretRef": {"name": "far"}, "clusterGoesWithSecret": True}}


def kubeconfig(token=PASSWORD):
    document = {
        "current-context": "far",
        "contexts": [{"name": "far", "context": {"cluster": "far", "user": "far"}}],
        "clusters": [{"name": "far", "cluster": {"server": f"https://{KUBE}"}}],
        "users": [{"name": "far", "user": {"token": token}}],
    }
    return json.dumps(document)


FAR = secret("far", {"value": kubeconfig().encode()})


class LocalCluster(PreparedCluster):
    def impersonating(self, user):
        """Returns the user's name in place of a client."""
        return user


def resolver(*objects, failures=None, remote=None, account="", remote_clusters=True):
    remote = remote or FakeCluster()
    remotes = RemoteClusterCache(lambda config: AsyncClient(transport=remote.net, base_url=config.server), remote.clock)
    local = LocalCluster(*objects, failures=failures)
    options = SimpleNamespace(default_service_account=account, remote_clusters=remote_clusters)
    return ClusterResolver(local, local, remotes, lambda: options)


@pytest.mark.parametrize(
    ("spec", "account"),
    [({}, "tenant"), ({"serviceAccountName": "own"}, "own"), ({"namespace": "away"}, "tenant")],
)
async def test_a_component_acts_as_a_service_account_of_its_own_namespace(spec, account):
    target = await resolver(account="tenant").resolve(component(spec=spec))
    assert target.client == target.local_client == f"system:serviceaccount:home:{account}"


@pytest.mark.parametrize(("spec", "bound_secret"), [(REMOTE, ""), (GOES_WITH_SECRET, "far/uid-far")])
async def test_a_remote_component_keeps_its_account_for_local_lookups_and_redacts_its_token(spec, bound_secret):
    owner = component(spec=spec)
    target = await resolver(FAR, account="tenant").resolve(owner)
    assert target.local_client == "system:serviceaccount:home:tenant"
    assert target.client != target.local_client
    assert (target.location.server, target.location.secret) == (f"https://{KUBE}", bound_secret)
    assert target.location.cluster_id not in ("", OURS.cluster)
    assert is_redacted(owner)


@pytest.mark.parametrize(
    ("spec", "stored"),
    [
        ({"serviceAccountName": "away:admin"}, FAR),
        ({"kubeConfig": {}}, FAR),
        ({"kubeConfig": {"secretRef": {"name": "far", "key": "other"}}}, FAR),
        (GOES_WITH_SECRET, secret("far", {"value": b""})),
        (REMOTE | {"namespace": "away"}, secret("far", {"value": kubeconfig().encode()}, namespace="away")),
    ],
)
async def test_an_unusable_account_or_kubeconfig_does_not_fall_back_to_the_operator(spec, stored):
    with pytest.raises(FaultError):
        await resolver(stored).resolve(component(spec=spec))


async def test_a_cluster_that_cannot_be_identified_during_an_outage_is_not_used():
    remote = FakeCluster()
    with inject(remote.net, KUBE, respond_with_status(500, "InternalError")), pytest.raises(FaultError) as raised:
        await resolver(FAR, remote=remote).resolve(component(spec=REMOTE))
    assert raised.value.fault.cause is FaultCause.CLUSTER_UNAVAILABLE


async def test_the_setting_forbids_kubeconfigs_in_the_spec_and_in_lookups():
    clusters = resolver(FAR, remote_clusters=False)
    with pytest.raises(FaultError):
        await clusters.resolve(component(spec=REMOTE))
    with pytest.raises(KubeconfigError):
        await clusters.connect(kubeconfig(), "home")


async def test_two_users_of_one_server_do_not_share_a_connection():
    clusters = resolver()
    first = await clusters.connect(kubeconfig(), "home")
    assert await clusters.connect(kubeconfig(), "home") is first
    assert await clusters.connect(kubeconfig("other"), "home") is not first


async def test_a_namespace_with_many_kubeconfigs_loses_only_its_own_connections():
    clusters = resolver()
    first = await clusters.connect(kubeconfig(), "home")
    for token in "ab":
        await clusters.connect(kubeconfig(token), "away")
    await clusters.remotes.close_unused(keep=2)
    assert await clusters.connect(kubeconfig(), "home") is first


@pytest.mark.parametrize(
    ("spec", "recorded", "objects", "failure", "is_gone"),
    [
        (GOES_WITH_SECRET, {"clusterSecret": "far/uid-far"}, [], None, True),
        (GOES_WITH_SECRET, {"clusterSecret": "other/uid-other"}, [], None, False),
        (GOES_WITH_SECRET, {"cluster": LOCAL}, [], None, False),
        (GOES_WITH_SECRET, {}, [FAR], None, False),
        (GOES_WITH_SECRET, {}, [], FORBIDDEN, False),
        (GOES_WITH_SECRET, {}, [], UNAVAILABLE, False),
        (REMOTE, {}, [], None, False),
        ({"kubeConfig": {}}, {}, [], None, False),
        ({}, {}, [], None, False),
    ],
)
async def test_a_cluster_is_gone_only_if_its_own_secret_is_provably_deleted(spec, recorded, objects, failure, is_gone):
    clusters = resolver(*objects, failures={"get Secret": failure})
    assert await clusters.is_gone(component(spec=spec, status=recorded)) == is_gone
