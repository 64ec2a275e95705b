"""Lists of large objects, over the webhooks' real transport. The client keeps only what `summarize` returns."""

from __future__ import annotations

import gzip
import json
from contextlib import AsyncExitStack

import pytest
from starlette.requests import Request
from starlette.responses import Response

from hooks.cli.commands.local.stack import serve_app
from hooks.common.clock import SystemClock
from hooks.common.http.clients import ApiServerClient
from hooks.kube import KubeClient
from hooks.kube.lists import MAX_PAGE_BYTES, PAGE, SMALL_PAGE  # the last two are 100 and 10 objects
from hooks.kube.own_kinds import OwnKinds

pytestmark = pytest.mark.real_time


@pytest.mark.parametrize("encoding", ["gzip", "identity"])
async def test_large_objects_are_read_in_small_pages_and_only_their_summaries_are_kept(encoding):
    padding = "x" * (MAX_PAGE_BYTES // SMALL_PAGE)
    items = [{"metadata": {"name": str(n)}, "spec": padding if 100 <= n < 120 else ""} for n in range(250)]
    page_sizes = []

    async def api(scope, receive, send):
        query = Request(scope).query_params
        page_sizes.append(int(query["limit"]))
        start = int(query.get("continue", 0))
        end = start + page_sizes[-1]
        text = json.dumps({"items": items[start:end], "metadata": {"continue": end if end < len(items) else ""}})
        content = gzip.compress(text.encode(), 1) if encoding == "gzip" else text
        await Response(content, headers={"Content-Encoding": encoding})(scope, receive, send)

    async with AsyncExitStack() as opened:
        client = ApiServerClient(await serve_app(opened, api), None, lambda: {"accept-encoding": encoding})
        await opened.enter_async_context(client)
        kube = OwnKinds(
            KubeClient(client, SystemClock(), "test"), "example.com", "v1", summarize=lambda _, raw: raw["metadata"]
        )
        found = await kube.list_objects("toys", "")
    assert found == [item["metadata"] for item in items]
    # The second page is too large, so its objects are read in small pages.
    assert page_sizes == [PAGE, PAGE, SMALL_PAGE, SMALL_PAGE, SMALL_PAGE, PAGE, PAGE]
