"""Serves the live page and its data on loopback. Nothing here changes the cluster."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from types import MappingProxyType

from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route

from hooks.cli.live_page.board import Board
from hooks.cli.live_page.call_log import CallLogReader
from hooks.cli.live_page.details import read_details
from hooks.common.http import AsyncClient
from hooks.server import Server

ALLOWED_HOSTS = ("127.0.0.1", "localhost")
"""Accepted Host headers. Another site can point its name at 127.0.0.1, but the browser then sends that name."""
SIMULATOR_TIMEOUT = 2.0
"""Seconds. The rows wait for the simulator, so a long timeout would delay the news that the cluster is lost."""
STATIC_FILES = (
    ("", "index.html", "text/html"),
    ("style", "page.css", "text/css"),
    ("script", "page.js", "text/javascript"),
)
HEADERS = MappingProxyType(
    {
        "Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
        "img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
        "require-trusted-types-for 'script'",
        "Cross-Origin-Resource-Policy": "same-origin",
        "X-Content-Type-Options": "nosniff",
        "Cache-Control": "no-store",
    }
)


def create_app(board: Board, calls: CallLogReader | None) -> Starlette:
    files = {path: (Path(__file__).with_name(name).read_bytes(), media) for path, name, media in STATIC_FILES}

    async def handle(request: Request) -> Response:
        if request.headers.get("host", "").partition(":")[0] not in ALLOWED_HOSTS:
            return PlainTextResponse("Open this page at 127.0.0.1 or localhost.", 403, HEADERS)
        path, component = request.path_params["path"], request.query_params.get("component", "")
        if path == "state":
            only_attention = bool(request.query_params.get("attention"))
            newest_calls = await calls.fetch_newest() if calls and not board.mirror.is_lost else None
            state = board.build_state(request.query_params.get("filter", ""), component, only_attention=only_attention)
            state["calls"] = newest_calls
            if calls and newest_calls is None and not state["problems"]:
                state["problems"].append("the simulated cloud does not respond: check --simulator or SIMULATOR_ADMIN")
            return Response(json.dumps(state), 200, HEADERS, "application/json")
        if path == "details":
            details = await read_details(board, component, request.query_params.get("object", ""))
            return Response(json.dumps(details), 200, HEADERS, "application/json")
        if path not in files:
            return PlainTextResponse("Not found. The page is at /.", 404, HEADERS)
        content, media = files[path]
        return Response(content, 200, HEADERS, media)

    return Starlette(routes=[Route("/{path:path}", handle)])


@asynccontextmanager
async def serve_dashboard(board: Board, find_simulator: Callable[[], str], port: int = 0) -> AsyncIterator[str]:
    """Serves the page while the block runs, and yields its URL. Raises `CannotListen`.

    `find_simulator` returns the admin URL of the simulated cloud, or an empty string if there is none.
    """
    async with AsyncClient(timeout=SIMULATOR_TIMEOUT, trust_env=False) as http:
        calls = CallLogReader(http, find_simulator) if find_simulator() else None
        server = Server(create_app(board, calls), port=port)
        try:
            await server.start()
            async with run_in_background(board.run()):
                yield server.url
        finally:
            await server.stop()


@asynccontextmanager
async def run_in_background(coroutine: Coroutine[None, None, None]) -> AsyncIterator[None]:
    """Runs the coroutine until the block ends."""
    task = asyncio.create_task(coroutine)
    try:
        yield
    finally:
        task.cancel()
        with suppress(asyncio.CancelledError):
            await task
