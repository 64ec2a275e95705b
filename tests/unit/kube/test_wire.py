"""The API server reads the body of a server-side apply as YAML, although the client sends JSON."""

from __future__ import annotations

import json

import yaml

from hooks.common.http import AsyncBaseTransport, AsyncClient, Request, Response
from hooks.kube.transport import KubeTransport
from tests.support.time import LoopClock


class Echo(AsyncBaseTransport):
    async def handle_async_request(self, request: Request) -> Response:
        return Response(200, content=await request.aread())


async def test_a_body_means_the_same_as_json_and_as_yaml() -> None:
    clock, texts = LoopClock(), ["😀", "\\😀", "\\ud83d\\ude00", "ä\x7f\x85\u2028"]
    async with AsyncClient(transport=Echo(), base_url="http://kube.test") as client:
        sent = await KubeTransport(client, clock, observe=None).request("PATCH", "/", resource="", content=texts)
    assert json.loads(sent.content) == yaml.safe_load(sent.content) == texts
