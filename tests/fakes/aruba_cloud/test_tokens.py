"""The token endpoint, and access to resources with a token (aruba-api.md §2, §13).

The simulated cloud of these tests knows the clients `one` and `two`. The fixture `cloud` is logged in as `one`.
"""

from __future__ import annotations

import asyncio
import base64
from typing import Any

import pytest

from hooks.fakes.aruba_cloud import ADMIN_PATH, token_path
from tests.fakes.aruba_cloud.harness import CloudClient


async def request_token(cloud: CloudClient, *, basic: str | None = None, realm: str = "any", **form: str) -> Any:
    headers = {"authorization": f"Basic {base64.b64encode(basic.encode()).decode()}"} if basic else {}
    return await cloud.client.post(token_path(realm), data=form, headers=headers)


async def test_credentials_are_accepted_in_the_form_and_as_basic_authentication() -> None:
    cloud = CloudClient()
    form = await request_token(cloud, grant_type="client_credentials", client_id="one", client_secret="secret-1")
    basic = await request_token(cloud, basic="one:secret%2D1", grant_type="client_credentials")  # %2D is "-"
    for response in (form, basic):
        assert response.status_code == 200
        assert response.json() | {"access_token": ""} == {
            "access_token": "",
            "expires_in": 3600,
            "refresh_expires_in": 0,
            "token_type": "Bearer",
            "not-before-policy": 0,
            "scope": "profile email",
        }
        assert response.json()["access_token"].count(".") == 2  # the three parts of a JWT
    assert form.json()["access_token"] != basic.json()["access_token"]


@pytest.mark.parametrize(
    ("form", "status", "error"),
    [
        ({}, 400, "invalid_request"),
        ({"grant_type": "password"}, 400, "unsupported_grant_type"),
        ({"grant_type": "client_credentials"}, 401, "invalid_client"),
        ({"grant_type": "client_credentials", "client_id": "who", "client_secret": "x"}, 401, "invalid_client"),
        ({"grant_type": "client_credentials", "client_id": "one", "client_secret": "x"}, 401, "unauthorized_client"),
    ],
)
async def test_errors_have_the_format_of_keycloak(form: dict[str, str], status: int, error: str) -> None:
    response = await request_token(CloudClient(), **form)
    assert (response.status_code, response.json()["error"]) == (status, error)
    assert response.json()["error_description"]


async def test_a_token_is_valid_until_it_expires(cloud: CloudClient) -> None:
    assert (await cloud.call("GET", "/projects")).status_code == 200
    await asyncio.sleep(3599)  # a token is valid for 3600 s
    assert (await cloud.call("GET", "/projects")).status_code == 200
    await asyncio.sleep(1)
    response = await cloud.call("GET", "/projects")
    assert (response.status_code, response.json()["title"]) == (401, "Unauthorized")


@pytest.mark.parametrize("header", ["", "Bearer", "Bearer nonsense", "Basic b25lOnNlY3JldC0x"])  # one:secret-1
async def test_an_authorization_header_without_a_valid_bearer_token_is_refused(cloud: CloudClient, header: str) -> None:
    cloud.client.headers["authorization"] = header
    assert (await cloud.call("GET", "/projects")).status_code == 401


async def test_the_admin_api_revokes_tokens_sets_their_lifetime_and_adds_clients(cloud: CloudClient) -> None:
    assert await cloud.admin("POST", "/tokens", {"revoke": "two"}) == {"revoked": 0, "lifetime": 3600.0}
    assert (await cloud.call("GET", "/projects")).status_code == 200
    await cloud.admin("POST", "/tokens", {"revoke": "one", "lifetime": 10, "clients": {"new": "s"}})
    assert (await cloud.call("GET", "/projects")).status_code == 401
    await cloud.login("new", "s")
    await asyncio.sleep(9)
    assert (await cloud.call("GET", "/projects")).status_code == 200
    await asyncio.sleep(1)
    assert (await cloud.call("GET", "/projects")).status_code == 401


async def test_a_project_belongs_to_the_client_that_made_it(cloud: CloudClient) -> None:
    uri = await cloud.create("/projects", "mine", {}, has_location=False)
    shared = await cloud.admin("POST", "/resources", {"kind": "Project", "name": "open"})  # belongs to no client
    await cloud.login("two", "secret-2")
    for path in (uri, f"{uri}/resources", f"{uri}/providers/Aruba.Network/vpcs"):
        response = await cloud.call("GET", path)
        assert (response.status_code, response.json()["title"]) == (403, "Forbidden")
    assert [value["metadata"]["name"] for value in (await cloud.get("/projects"))["values"]] == ["open"]
    assert (await cloud.get(shared["uri"]))["metadata"]["name"] == "open"


async def test_clients_of_one_account_share_their_projects(cloud: CloudClient) -> None:
    uri = await cloud.create("/projects", "mine", {}, has_location=False)
    for client, earlier in (("second", "one"), ("third", "second")):
        await cloud.admin("POST", "/tokens", {"clients": {client: "s"}, "accounts": {client: earlier}})
        await cloud.login(client, "s")
        assert (await cloud.call("GET", uri)).status_code == 200
    mistyped = {"clients": {"fourth": "s"}, "accounts": {"fourth": "onw"}}
    response = await cloud.client.post(f"{ADMIN_PATH}/tokens", json=mistyped)
    assert response.status_code == 400
    assert "unknown client IDs: onw" in response.text
