"""`plan` reads the unchanged cloud objects of many Components with few requests."""

import pytest

from hooks.aruba.model.phases import GROUP
from hooks.cli.connection.cluster import ARUBA_API, CommandClient
from hooks.cli.previews.suspended import read_cloud_objects
from hooks.common.http import AsyncBaseTransport, AsyncClient, Response
from hooks.common.kube_types.keys import Key
from tests.support.time import LoopClock


class Server(AsyncBaseTransport):
    """Has a VPC in each of the Namespaces a, b and c."""

    def __init__(self, allows_all):
        self.requests = 0
        self._allows_all = allows_all

    async def handle_async_request(self, request):
        self.requests += 1
        is_for_all = request.url.path == f"{ARUBA_API}/vpcs"
        if is_for_all and not self._allows_all:
            return Response(403, json={})
        namespaces = "abc" if is_for_all else request.url.path.split("/")[-2]
        return Response(200, json={"items": [{"metadata": {"namespace": name, "name": "net"}} for name in namespaces]})


@pytest.mark.parametrize(("allows_all", "requests"), [(True, 1), (False, 3)])
async def test_a_kind_is_listed_once_if_the_user_may_list_all_namespaces(allows_all, requests):
    server = Server(allows_all)
    cluster = CommandClient(AsyncClient(base_url="http://kube.test", transport=server), LoopClock())
    keys = [Key(GROUP, "VPC", namespace, "net") for namespace in "ab"]
    assert list(map(Key.of, await read_cloud_objects(cluster, keys))) == keys
    assert server.requests == requests
