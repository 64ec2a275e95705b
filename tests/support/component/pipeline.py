"""A repository with real commit hashes, and a source controller that reports each step of a fetch as Flux does."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from hashlib import sha1
from itertools import count

from hooks.component.sources.flux import FETCH_REQUEST
from tests.support.artifacts import ArtifactServer, FakeSourceController, pack
from tests.support.component.commands import Commands
from tests.support.component.git_team import REPOSITORY, Files, child
from tests.support.component.monitoring import enable_notifications
from tests.support.component.running import ComponentSystem, controllers_with_flux, running_components
from tests.support.types import Object

FETCH_TIME = 3.0
"""Seconds for which the source reports that it builds an artifact."""


class Pipeline:
    """The Component `root` applies the folder `apps`."""

    def __init__(self, cluster: ComponentSystem) -> None:
        self.cluster, self.user = cluster, cluster.user()
        self.flux = FakeSourceController(self.user, ArtifactServer(cluster.net))
        self.run = Commands(self.user)
        self.files: Files = {}
        self._receiver = enable_notifications(cluster, event_level="changes")
        self._commits = count()

    async def push(self, changes: dict[str, str | None]) -> str:
        """Commits changed files, and removes those with None. Returns the hash. Flux does not know of it yet."""
        self.files = {name: text for name, text in (self.files | changes).items() if text is not None}
        commit = sha1(str(next(self._commits)).encode(), usedforsecurity=False).hexdigest()
        await self.flux.release(REPOSITORY, f"main@sha1:{commit}", pack(self.files))
        return commit

    async def fetch(self) -> None:
        live = await self.user.live("GitRepository", REPOSITORY.name)
        progress = {"status": "Unknown", "reason": "Progressing", "message": "building artifact: new upstream revision"}
        conditions = [item | progress if item["type"] == "Ready" else item for item in live["status"]["conditions"]]
        await self.flux.set_status(REPOSITORY.name, conditions=conditions)
        await asyncio.sleep(FETCH_TIME)
        await self.flux.fetch(REPOSITORY)

    async def merge(self, changes: dict[str, str | None], wait: float = 40) -> str:
        """Pushes a commit, lets Flux fetch it, and gives the Components time. Returns the hash."""
        commit = await self.push(changes)
        await self.fetch()
        await asyncio.sleep(wait)
        return commit

    async def answer_requests(self) -> None:
        while True:
            await asyncio.sleep(1)
            live = await self.user.live("GitRepository", REPOSITORY.name)
            request = live["metadata"].get("annotations", {}).get(FETCH_REQUEST)
            if request != live["status"].get("lastHandledReconcileAt"):
                await self.fetch()
                await self.flux.set_status(REPOSITORY.name, lastHandledReconcileAt=request)

    async def status(self, name: str) -> Object:
        return (await self.user.live("Component", name))["status"]

    async def message(self, name: str) -> str:
        """Returns the text in the status."""
        return (await self.status(name))["conditions"][0]["message"]

    def take_notifications(self) -> list[Object]:
        """Returns the notifications since the last call."""
        bodies = list(self._receiver.bodies)
        self._receiver.bodies.clear()
        return bodies

    def take_chat(self) -> list[tuple[str, str, str]]:
        """Returns the Component, severity and text of the notifications that Flux would send to a chat."""
        bodies = (body for body in self.take_notifications() if "core.cs.sap.com/commit_status" not in body["metadata"])
        return [(body["involvedObject"]["name"], body["severity"], body["message"]) for body in bodies]


@asynccontextmanager
async def running_pipeline(files: Files) -> AsyncIterator[Pipeline]:
    """Yields a pipeline whose first commit has these files, and is applied."""
    async with running_components(controllers=controllers_with_flux) as cluster:
        pipeline = Pipeline(cluster)
        await pipeline.flux.install()
        await pipeline.push(files)
        await pipeline.flux.select(REPOSITORY)
        await pipeline.user.apply(child("root", "apps"))
        await pipeline.user.until_state("Ready", "root")
        await asyncio.sleep(5)
        pipeline.take_notifications()
        source_controller = asyncio.create_task(pipeline.answer_requests())
        try:
            yield pipeline
        finally:
            source_controller.cancel()
