"""Makes a client unable to change a cluster, whatever its caller sends."""

from __future__ import annotations

import json

from hooks.common.http import AsyncBaseTransport, AsyncClient, Request, Response


def dry_run_client(client: AsyncClient) -> AsyncClient:
    """Returns a client whose writes are all dry runs. Closing it closes `client`."""
    return AsyncClient(
        transport=_DryRunTransport(client), base_url=client.base_url, headers=client.headers, trust_env=False
    )


class _DryRunTransport(AsyncBaseTransport):
    def __init__(self, client: AsyncClient) -> None:
        self._client = client

    async def handle_async_request(self, request: Request) -> Response:
        url, content = request.url, await request.aread()
        if request.method != "GET":
            url = url.copy_set_param("dryRun", "All")
        if request.method == "DELETE" and content:  # with options in the body, the API server ignores the query
            content = json.dumps(json.loads(content) | {"dryRun": ["All"]}).encode()
        headers = {name: value for name, value in request.headers.items() if name not in ("content-length", "host")}
        return await self._client.request(request.method, url, content=content or None, headers=headers, timeout=30)

    async def aclose(self) -> None:
        await self._client.aclose()
