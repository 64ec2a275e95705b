"""The commands repeat a request that the API server has refused with 429."""

import pytest

from hooks.cli.connection.cluster import CommandClient
from hooks.common.clock import SystemClock
from hooks.common.http import AsyncBaseTransport, AsyncClient, Response
from hooks.common.kube_types.results import RequestFailed
from hooks.component.planning.shadow import dry_run_client
from hooks.kube import KubeClient
from tests.support.time import LoopClock
from tests.unit.scripted_server import OK, answering


class BusyServer(AsyncBaseTransport):
    """Refuses the first requests for each URL."""

    def __init__(self, refusals=1, retry_after="2", status=429):
        self.clock = LoopClock()
        self.requests = []
        self._refusals = refusals
        self._headers = {"Retry-After": retry_after} if retry_after else {}
        self._status = status

    async def handle_async_request(self, request):
        self.requests.append((request.url, await request.aread()))
        if sum(url == request.url for url, _ in self.requests) <= self._refusals:
            return Response(self._status, headers=self._headers, text="Too many requests")
        return Response(200, json={"kind": "APIGroupDiscoveryList", "items": [], "gitVersion": "v1.34.0"})

    def connect(self):
        return CommandClient(AsyncClient(base_url="http://kube.test", transport=self), self.clock)


@pytest.mark.parametrize(("retry_after", "seconds"), [("2", 2), ("", 1), ("soon", 1)])
async def test_a_write_is_repeated_with_its_body_after_the_requested_wait(retry_after, seconds):
    server = BusyServer(retry_after=retry_after)
    began = server.clock.monotonic()
    assert isinstance(await server.connect().patch_path("/a", {"spec": {}}, "me"), dict)
    assert [body for _, body in server.requests] == [b'{"spec": {}}'] * 2
    assert server.clock.monotonic() - began == pytest.approx(seconds)


@pytest.mark.parametrize(
    ("retry_after", "status", "tries"), [("1", 429, 10), ("6", 429, 3), ("60", 429, 1), ("1", 500, 1)]
)
async def test_the_refusal_is_reported_after_ten_tries_or_when_the_time_would_run_out(retry_after, status, tries):
    server = BusyServer(100, retry_after, status)
    with pytest.raises(RequestFailed) as raised:
        await server.connect().get_path("/a")
    assert (raised.value.failure.code, len(server.requests)) == (status, tries)


async def test_discovery_is_repeated():
    assert not (await BusyServer().connect().resources(fresh=True)).unavailable


async def test_a_watch_is_repeated():
    async with BusyServer().connect().client.stream("GET", "/a?watch=true") as watch:
        assert (watch.status_code, b"items" in await watch.aread()) == (200, True)


async def test_the_client_of_a_plan_repeats_too():
    cluster = BusyServer().connect()
    client = KubeClient(dry_run_client(cluster.client), cluster.clock, "me")
    version = await client.version()
    assert version["gitVersion"] == "v1.34.0"


@pytest.mark.real_time
async def test_a_request_of_the_cheaper_client_is_repeated_without_the_general_client(monkeypatch):
    refusal = b"HTTP/1.1 429 Too Many Requests\r\nRetry-After: 0\r\nContent-Length: 0\r\n\r\n"
    monkeypatch.delattr(AsyncClient, "request")
    async with answering(refusal, OK + b'Content-Length: 8\r\n\r\n{"a": 1}') as (client, _):
        assert await CommandClient(client, SystemClock()).get_path("/a") == {"a": 1}


async def test_the_client_of_a_plan_remembers_only_the_version_and_the_kinds_that_each_user_has_read():
    server = BusyServer(status=403)
    client = dry_run_client(server.connect().client)
    for path, sent in {"/version": 3, "/apis": 3, "/api/v1/namespaces": 5}.items():
        server.requests.clear()
        responses = [await client.get(path, headers={"Impersonate-User": user}) for user in "aaaba"]
        assert [response.status_code for response in responses] == [403, 200, 200, 200, 200]
        assert responses[-1].json()["gitVersion"] == "v1.34.0"
        assert len(server.requests) == sent
