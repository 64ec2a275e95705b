"""How the commands read responses of the Kubernetes API."""

from __future__ import annotations

import pytest
from pytest_httpx2 import HTTPXMock

from hooks.aruba.kinds import discover
from hooks.cli.connection.cluster import ARUBA_API, CommandClient, path_name
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed
from tests.support.manifests import vpc
from tests.support.time import LoopClock
from tests.unit.cli.installed import InstalledCluster, api_error
from tests.unit.cli.stored_cluster import NO_RESPONSE, StoredCluster


async def test_missing_objects_are_none_and_other_errors_are_failures() -> None:
    installation = InstalledCluster()  # a fake API server; `paths` has its response for each path
    installation.paths |= {
        "/refused": api_error(403, "not you"),
        "/listed": {"items": [{}, "odd", {}]},
        "/odd": {"items": None},
    }
    async with installation.http_client() as client:
        cluster = CommandClient(client, LoopClock())
        assert await cluster.get_path("/missing") is None
        assert await cluster.list_items("/missing") is None
        with pytest.raises(RequestFailed):
            await cluster.get_path("/refused")
        with pytest.raises(RequestFailed):
            await cluster.list_items("/refused")
        assert await cluster.list_items("/listed") == [{}, {}]
        assert await cluster.list_items("/odd") == []


async def test_a_long_collection_is_read_page_by_page(httpx2_mock: HTTPXMock) -> None:
    page = f"http://kube.test{ARUBA_API}/vpcs?limit=500"  # ARUBA_API is the Kubernetes path of arubacloud.com
    httpx2_mock.add_response(url=page, json={"items": [vpc("net-0")], "metadata": {"continue": "next"}})
    httpx2_mock.add_response(url=f"{page}&continue=next", json={"items": [vpc("net-1")]})
    async with AsyncClient(base_url="http://kube.test") as client:
        found = await CommandClient(client, LoopClock()).list_items(f"{ARUBA_API}/vpcs")
    assert [path_name(item) for item in found] == ["default/net-0", "default/net-1"]


def test_dig_returns_none_for_a_missing_field_and_path_name_omits_a_missing_namespace() -> None:
    item = {"metadata": {"name": "a"}, "list": [{"x": 1}], "text": "t"}
    assert dig(item, "list", 0, "x") == 1
    assert dig(item, "list", 1, "x") is None
    assert dig(item, "text", "x") is None
    assert dig(None, "x") is None
    assert path_name(item) == "a"
    assert path_name({"metadata": {"name": "a", "namespace": "n"}}) == "n/a"


async def test_every_page_is_requested_with_the_selector_and_the_headers(httpx2_mock: HTTPXMock) -> None:
    httpx2_mock.add_response(json={"items": [], "metadata": {"continue": "next"}})
    httpx2_mock.add_response(json={"items": []})
    async with AsyncClient(base_url="http://kube.test") as client:
        await CommandClient(client, LoopClock()).list_items("/api/v1/secrets", "owner=shop", {"Accept": "metadata"})
    sent = [
        (request.url.params.get("labelSelector"), request.headers["Accept"]) for request in httpx2_mock.get_requests()
    ]
    assert sent == [("owner=shop", "metadata"), ("owner=shop", "metadata")]


async def test_a_failure_on_a_later_page_does_not_give_a_partial_list(httpx2_mock: HTTPXMock) -> None:
    httpx2_mock.add_response(json={"items": [vpc()], "metadata": {"continue": "next"}})
    httpx2_mock.add_response(status_code=410)
    async with AsyncClient(base_url="http://kube.test") as client:
        with pytest.raises(RequestFailed):
            await CommandClient(client, LoopClock()).list_items(f"{ARUBA_API}/vpcs")


@pytest.mark.parametrize("code", [401, 403, 503, NO_RESPONSE])
async def test_a_failed_request_does_not_mean_that_a_kind_is_not_served(code) -> None:
    cluster = StoredCluster()
    cluster.respond("/apis", code)
    assert list(await cluster.api.served_kinds(discover())) == list(discover())
    with pytest.raises(RequestFailed):
        await cluster.api.post("/apis/reviews", {})


async def test_the_login_page_of_a_proxy_is_not_an_empty_list_or_object(httpx2_mock: HTTPXMock) -> None:
    httpx2_mock.add_response(text="<html>", is_reusable=True)
    async with AsyncClient(base_url="http://kube.test") as client:
        cluster = CommandClient(client, LoopClock())
        with pytest.raises(RequestFailed):
            await cluster.list_items(f"{ARUBA_API}/vpcs")
        with pytest.raises(RequestFailed):
            await cluster.get_path(f"{ARUBA_API}/namespaces/default/vpcs/main")
