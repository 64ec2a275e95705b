"""The client of the command `plan` changes nothing in the cluster."""

from hooks.common.http import AsyncClient
from hooks.common.kube_types.results import Stale
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.planning.shadow import dry_run_client
from hooks.component.sources.secrets import CONFIG_MAP
from hooks.kube import KubeClient
from tests.support.component.cluster import KUBE, FakeCluster
from tests.unit.component.engine.manifests import config_map


async def test_each_write_succeeds_without_an_effect():
    cluster = FakeCluster()
    existing = await cluster.objects.create(CONFIG_MAP, config_map(namespace="default"))
    real = AsyncClient(transport=cluster.net, base_url=f"http://{KUBE}")
    client = KubeClient(dry_run_client(real), cluster.clock, SAP_OPERATOR_NAME)
    change = {"data": {"a": "1"}}
    results = [
        await client.create(CONFIG_MAP, config_map("new", namespace="default")),
        await client.replace(CONFIG_MAP, existing | change),
        await client.patch(CONFIG_MAP, existing, change),
        await client.delete(CONFIG_MAP, existing),
    ]
    assert not any(isinstance(result, Stale) for result in results)
    assert await cluster.get(CONFIG_MAP, "a") == existing
    assert await cluster.get(CONFIG_MAP, "new") is None
