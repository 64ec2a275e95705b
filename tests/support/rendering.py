"""Rendering without a process, for tests in virtual time."""

from __future__ import annotations

from hooks.component.render import worker
from hooks.component.render.process import Rendered, RenderFault, read_reply


class InProcess:
    """Answers as the worker process does. Use it as `Renderer(InProcess())`."""

    def __init__(self) -> None:
        self.requests = 0

    async def ask(self, request: bytes) -> Rendered | RenderFault:
        self.requests += 1
        return read_reply(worker.answer(request))

    async def aclose(self) -> None:
        pass
