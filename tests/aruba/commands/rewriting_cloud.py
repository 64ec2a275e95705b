from __future__ import annotations

import re

from hooks.common.http import Response
from tests.support.probing import ProbedCloud


class RewritingCloud(ProbedCloud):
    """Replaces a text in the responses to reads."""

    def __init__(self, folder, old, new) -> None:
        super().__init__(folder)
        self.old, self.new = old, new

    async def handle_async_request(self, request):
        response = await super().handle_async_request(request)
        if request.method != "GET" or response.status_code != 200:
            return response
        text = re.sub(self.old, self.new, (await response.aread()).decode())
        return Response(200, text=text, headers={"Content-Type": "application/json"}, request=request)
