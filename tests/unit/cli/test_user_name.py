"""The user's name is the one that the API server reports."""

import pytest

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.user_name import read_user_name
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient, Response
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from tests.support.time import LoopClock


@pytest.mark.parametrize(("headers", "name"), [({}, "local"), ({"Impersonate-User": "Doe, Jane"}, "Doe, Jane")])
async def test_the_name_is_that_of_the_user_or_of_the_impersonated_user(headers, name):
    transport = Loopback({"cluster.example": KubernetesApi(LoopClock(), seeded_random(0)).app})
    client = AsyncClient(base_url="http://cluster.example", transport=transport, headers=headers)
    assert await read_user_name(CommandClient(client, LoopClock())) == name


@pytest.mark.parametrize(
    ("code", "body"),
    [(403, {"message": "forbidden"}), (404, {}), (201, {}), (201, {"status": {"userInfo": {"username": ""}}})],
)
async def test_an_api_server_that_does_not_tell_gives_no_name(code, body):
    class Cluster(CommandClient):
        async def request(self, method, path, **options):
            return Response(code, json=body)

    assert await read_user_name(Cluster(AsyncClient(base_url="http://cluster.example"), LoopClock())) is None
