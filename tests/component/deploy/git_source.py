from __future__ import annotations

import asyncio
from contextlib import asynccontextmanager

from hooks.component.sources.flux import FETCH_REQUEST  # an annotation; each new value makes Flux fetch at once
from tests.support.artifacts import ArtifactServer, FakeSourceController, Repository, pack
from tests.support.component.running import running_components
from tests.support.component.user import config_map

URL, GIT_SOURCE = "https://git.test/app.git", Repository("app")  # identifies the GitRepository default/app


@asynccontextmanager
async def running_source_controller():
    """Yields a fake source controller that handles each request to fetch within five seconds."""
    async with running_components() as cluster:
        user = cluster.user()
        flux = await FakeSourceController(user, ArtifactServer(cluster.net)).install()

        async def fetch_on_request():
            while True:
                await asyncio.sleep(5)
                live = await user.get("GitRepository", "app") or {"metadata": {}}
                request = live["metadata"].get("annotations", {}).get(FETCH_REQUEST)
                if request != live.get("status", {}).get("lastHandledReconcileAt"):
                    flux._tags[GIT_SOURCE] = live["spec"]["ref"].get("tag")  # the tag that the fake fetches next
                    await flux.fetch(GIT_SOURCE)
                    await flux.set_status("app", "GitRepository", "default", lastHandledReconcileAt=request)

        task = asyncio.create_task(fetch_on_request())
        # `release` puts these files into the fake Git repository, under the tag v1.
        await flux.release(GIT_SOURCE, "v1", pack({"prod/a.yaml": config_map("a", text="{{ one }}")}))
        try:
            yield flux
        finally:
            task.cancel()
