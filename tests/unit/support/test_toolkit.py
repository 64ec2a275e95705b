"""The toolkit for waiting and for faults, on which the other tests rely."""

import asyncio
from types import SimpleNamespace

import pytest
from starlette.responses import PlainTextResponse

from hooks.common.http import AsyncClient
from hooks.fakes.loopback import Loopback
from tests.support.checks import assert_no_leftovers
from tests.support.faults import inject, matching, respond_with_status
from tests.support.waiting import until, until_blocking


async def test_a_wait_returns_the_first_true_result_or_fails_with_the_description():
    now = asyncio.get_running_loop().time
    assert await until(lambda: asyncio.sleep(0, now() >= 5 and "ready"), every=1) == "ready"
    with pytest.raises(AssertionError, match="not within 10 s:\nthe state"):
        await until(lambda: asyncio.sleep(0), within=10, describe=lambda: asyncio.sleep(0, "the state"))
    with pytest.raises(AssertionError, match="the state"):
        until_blocking(bool, within=0, describe=lambda: "the state")  # `bool()` is always false


async def test_a_fault_applies_only_to_matching_requests_and_only_until_it_is_removed():
    net = Loopback({"api": PlainTextResponse("")})  # an in-memory network with the host `api`
    async with AsyncClient(transport=net, base_url="http://api") as client:
        with inject(net, "api", respond_with_status(403, "Forbidden"), matching("POST", "/secrets$")) as injection:
            responses = [await client.post("/secrets"), await client.get("/secrets"), await client.post("/pods")]
        responses.append(await client.post("/secrets"))
    assert [response.status_code for response in responses] == [403, 200, 200, 200]
    assert [request.path for request in injection.requests] == ["/secrets"]


async def test_a_failed_assertion_in_shared_code_shows_its_values():
    system = SimpleNamespace(resources=lambda: asyncio.sleep(0, ["a volume"]))
    with pytest.raises(AssertionError, match=r"assert not \['a volume'\]"):
        await assert_no_leftovers(system)
