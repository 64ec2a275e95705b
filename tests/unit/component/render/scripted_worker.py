from __future__ import annotations

import asyncio
import marshal

from hooks.component.render.job import RenderJob
from hooks.component.render.process import TOO_SLOW, RenderResult, WorkerStopped


class ScriptedWorker:
    """A fake worker that takes half a second for a job, and times out for a job with the name `endless`."""

    running = False

    async def start(self):
        self.running = True

    async def wait_until_ready(self):
        pass

    async def aclose(self):
        self.running = False

    async def send(self, request, seconds):
        job = RenderJob(*marshal.loads(request))  # noqa: S302 - the pool wrote it
        await asyncio.sleep(seconds if job.name == "endless" else 0.5)
        if job.name == "endless":
            return WorkerStopped(TOO_SLOW, "a.yaml, line 3" if job.trace else "")
        return RenderResult([])
