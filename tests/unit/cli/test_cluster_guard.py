"""Local mode works only in a cluster whose CRDs, controllers and cloud objects it has created itself."""

import asyncio
from pathlib import Path

import pytest
from starlette.responses import Response

from hooks.cli.connection.cluster_guard import CHECK_TTL, ClusterGuard, ForeignClusterError
from hooks.common.http import AsyncClient, HTTPError
from hooks.fakes.loopback import Loopback
from tests.unit.cli.stored_cluster import CRD, StoredCluster

VPCS = "vpcs.arubacloud.com"


def guard_for(cluster, state_dir="state"):
    return ClusterGuard(cluster.http, Path(state_dir), cluster.api.clock, "arubacloud.com")


def metadata_from(guard):
    return guard.annotate({"metadata": {}})["metadata"]


@pytest.fixture
def cluster():
    """Has what local mode creates, and the CRD of another project."""
    cluster = StoredCluster()
    own = metadata_from(guard_for(cluster))
    spec = {"group": "arubacloud.com", "versions": [{"name": "v1alpha1"}], "names": {"kind": "VPC", "plural": "vpcs"}}
    cluster.add(CRD, "widgets.example.org", spec={"group": "example.org"})
    cluster.add(CRD, VPCS, own, spec=spec)
    cluster.add("CompositeController", VPCS, own)
    cluster.add("VPC", "net", own)
    return cluster


async def call_webhook(guard):
    async with AsyncClient(transport=Loopback({"hooks.test": guard.wrap(Response())})) as client:
        response = await client.post("http://hooks.test/sync")
    return response.status_code


@pytest.mark.parametrize(("kind", "name"), [(CRD, VPCS), ("CompositeController", VPCS), ("VPC", "net")])
async def test_an_object_of_an_installation_or_of_another_state_directory_is_refused(cluster, kind, name):
    await guard_for(cluster).check()
    for metadata in ({"annotations": None}, metadata_from(guard_for(cluster, "other/state"))):
        cluster.edit(kind, name, metadata=metadata)
        with pytest.raises(ForeignClusterError, match=name):
            await guard_for(cluster).check()


async def test_a_cluster_without_metacontroller_is_accepted(cluster):
    cluster.respond("/compositecontrollers", 404)
    await guard_for(cluster).check()


async def test_a_cluster_that_cannot_be_checked_is_refused(cluster):
    cluster.respond("/compositecontrollers", 403)
    with pytest.raises(HTTPError):
        await guard_for(cluster).check()
    assert await call_webhook(guard_for(cluster)) == 429


async def test_the_webhooks_refuse_every_call_after_somebody_has_replaced_a_crd(cluster):
    guard = guard_for(cluster)
    assert await call_webhook(guard) == 200
    cluster.edit(CRD, VPCS, metadata={"annotations": None})
    await asyncio.sleep(CHECK_TTL + 1)
    assert await call_webhook(guard) == 429
    assert await call_webhook(guard) == 429


async def test_health_checks_are_answered_in_a_foreign_cluster(cluster):
    app = guard_for(cluster, "other/state").wrap(Response())
    async with AsyncClient(transport=Loopback({"hooks.test": app})) as client:
        response = await client.get("http://hooks.test/healthz")
    assert response.status_code == 200


async def test_the_server_can_start_in_a_foreign_cluster(cluster):
    scopes = []

    async def app(scope, _receive, _send):
        scopes.append(scope)

    await guard_for(cluster, "other/state").wrap(app)({"type": "lifespan"}, None, None)
    assert scopes == [{"type": "lifespan"}]


async def test_a_foreign_object_is_found_beside_an_own_one(cluster):
    cluster.add("VPC", "production")
    with pytest.raises(ForeignClusterError, match="production"):
        await guard_for(cluster).check()
