"""Commands retry failed cloud requests: they wait longer than a pass, up to a limit, and print the reason."""

from __future__ import annotations

import re

import pytest

from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.wire import Listing
from hooks.aruba.settings import Settings
from hooks.cli.connection.cloud import RetryingCloud
from hooks.common.http import AsyncClient, ConnectError
from tests.support.time import LoopClock
from tests.unit.aruba.cloud.harness import VPCS, resource_json


@pytest.fixture
def cloud(httpx2_mock):
    """Scripts the cloud's responses. The token endpoint already has its response."""
    httpx2_mock.add_response(url=re.compile("http://login/"), json={"access_token": "token-1"})
    return httpx2_mock


async def list_vpcs():
    """Returns the listing or the failure, and the messages printed while the command waited for it."""
    settings = Settings(
        api_gateway="http://cloud", keycloak_url="http://login", client_id="id-1", client_secret="secret-1"
    )
    messages = []
    async with AsyncClient() as http, RetryingCloud(settings, http, LoopClock(), tenant="", log=messages.append) as api:
        return await api.list_resources(VPCS), messages


@pytest.mark.parametrize("reply", [{"status_code": 503}, {"status_code": 429, "headers": {"retry-after": "7"}}])
async def test_a_temporary_failure_is_retried(cloud, reply):
    cloud.add_response(**reply)
    cloud.add_response(**reply)
    cloud.add_response(json={"total": 2, "values": [resource_json("a"), resource_json("b")]})
    result, messages = await list_vpcs()
    assert isinstance(result, Listing)
    assert [live.id for live in result.rows] == ["a", "b"]
    assert "next attempt in" in messages[0]


async def test_a_long_retry_after_ends_the_command(cloud):
    cloud.add_response(429, headers={"retry-after": "500"})  # a command waits at most 60 s
    result, messages = await list_vpcs()
    assert (result.cause, messages) == (Cause.THROTTLED, [])


async def test_an_unreachable_cloud_ends_the_command_after_some_attempts(cloud):
    cloud.add_exception(ConnectError("refused"), is_reusable=True)
    result, messages = await list_vpcs()
    assert isinstance(result, Failure)
    assert len(messages) == 3  # one for each retry; a command makes four attempts


async def test_a_forbidden_request_is_not_retried(cloud):
    cloud.add_response(403, json={"title": "Forbidden", "status": 403})
    result, messages = await list_vpcs()
    assert (result.cause, messages) == (Cause.FORBIDDEN, [])
