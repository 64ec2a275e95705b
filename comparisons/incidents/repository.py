"""The repository of one run of a drill, with its GitRepository or OCIRepository."""

from __future__ import annotations

from collections.abc import Mapping

from comparisons.incidents.manifests import manifest
from comparisons.incidents.namespace import DrillNamespace
from tests.support.artifacts import GROUP, FakeSourceController, Repository, pack

REQUESTED_AT = "reconcile.fluxcd.io/requestedAt"


class DrillRepository:
    """Each commit has a tag: `v1`, `v2` and so on."""

    def __init__(self, sources: FakeSourceController, namespace: DrillNamespace, kind: str) -> None:
        self.source = Repository("repository", kind, namespace.name)
        self.revision = ""
        """The revision that the source shows."""
        self._sources = sources
        self._namespace = namespace
        self._commits = 0
        self._pinned: str | None = None

    async def commit(self, files: Mapping[str, str]) -> None:
        """Replaces all files, and returns when the source controller has fetched the repository."""
        self._commits += 1
        tag = f"v{self._commits}"
        await self._sources.release(self.source, tag, pack(files))
        if self._commits == 1:
            await self._sources.select(self.source)
        else:
            await self._request_fetch(tag)
        self.revision = self._sources.revision(self.source, self._pinned or tag)

    async def pin(self, tag: str) -> None:
        """Makes the GitRepository follow a tag instead of the branch."""
        self._pinned = tag
        await self._sources.select(self.source, tag)
        self.revision = self._sources.revision(self.source, tag)

    async def take_down(self) -> None:
        """Lets the server respond with errors, and returns when the source shows that."""
        self._sources.down.add(self.source)
        await self._request_fetch("down")

    async def _request_fetch(self, tag: str) -> None:
        """Does what the webhook of a Git server does. Polling so many repositories would keep the machine busy."""
        source = manifest(f"{GROUP}/v1", self.source.kind, self.source.name)
        await self._namespace.patch(source, {"metadata": {"annotations": {REQUESTED_AT: tag}}})
        await self._sources.fetch(self.source)
