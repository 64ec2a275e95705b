"""The simulated network behaves like a real one: handlers outlive their callers, and `cut` disconnects a host."""

from __future__ import annotations

import asyncio

import pytest
from starlette.applications import Starlette
from starlette.responses import JSONResponse, StreamingResponse
from starlette.routing import Route

from hooks.common.http import AsyncClient, ConnectError, ReadError, ReadTimeout
from hooks.fakes.loopback import Loopback


def slow_app():
    finished_calls = []

    async def slow(request):
        await asyncio.sleep(30)
        finished_calls.append(1)
        return JSONResponse({})

    async def lines(request):
        async def body():
            for n in range(3):
                await asyncio.sleep(1)
                yield f"{n}\n"

        return StreamingResponse(body())

    return Starlette(routes=[Route("/slow", slow), Route("/lines", lines)]), finished_calls


async def test_a_handler_continues_after_its_caller_timed_out():
    app, finished_calls = slow_app()
    async with AsyncClient(transport=Loopback({"a": app}), timeout=10) as client:
        with pytest.raises(ReadTimeout):
            await client.get("http://a/slow")
        assert not finished_calls
        await asyncio.sleep(25)
        assert finished_calls


async def test_a_body_is_streamed_line_by_line():
    app, _ = slow_app()
    seen = []
    async with AsyncClient(transport=Loopback({"a": app}), timeout=10) as client:
        async with client.stream("GET", "http://a/lines") as response:
            async for line in response.aiter_lines():
                seen.append((line, asyncio.get_running_loop().time()))
    assert [line for line, _ in seen] == ["0", "1", "2"]
    assert seen[0][1] < seen[2][1]


async def test_a_cut_host_drops_running_calls_and_refuses_new_ones():
    app, finished_calls = slow_app()
    net = Loopback({"a": app})
    async with AsyncClient(transport=net, timeout=100) as client:
        call = asyncio.ensure_future(client.get("http://a/slow"))
        await asyncio.sleep(1)
        net.cut("a")
        with pytest.raises(ReadError):
            await call
        with pytest.raises(ConnectError):
            await client.get("http://a/slow")
        await asyncio.sleep(60)
        assert not finished_calls
