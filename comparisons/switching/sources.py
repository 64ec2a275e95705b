"""Stands in for Flux's source controller towards the real kustomize-controller and helm-controller."""

from __future__ import annotations

import hashlib
from contextlib import suppress

from tests.e2e.controlplane.watching import changes
from tests.support.artifacts import GROUP, FakeSourceController, Meanwhile, Repository, digest_of


class SimulatedSources(FakeSourceController):
    """Has revisions in Flux's format, and also serves the HelmCharts that others create."""

    def revision(self, source: Repository, tag: str) -> str:
        data = self.releases[source][tag]
        return {
            "GitRepository": f"main@sha1:{hashlib.sha256(data).hexdigest()[:40]}",
            "OCIRepository": f"{tag}.0.0@{digest_of(data)}",
        }.get(source.kind) or super().revision(source, tag)

    async def select(self, source: Repository, tag: str | None = None, meanwhile: Meanwhile = None) -> None:
        await super().select(source, tag, meanwhile)
        for other, releases in list(self.releases.items()):
            if other != source and releases is self.releases[source]:
                await self.fetch(other)

    async def follow_charts(self) -> None:
        """Gives each HelmChart from a HelmRepository the releases of the chart that it names. It never ends."""
        async for change, chart in changes(self.user.client, f"/apis/{GROUP}/v1/helmcharts"):
            meta, spec = chart["metadata"], chart["spec"]
            source = Repository(meta["name"], "HelmChart", meta["namespace"])
            if change == "DELETED":
                self.releases.pop(source, None)
            elif spec["sourceRef"]["kind"] == "HelmRepository":
                self.releases[source], self._tags[source] = self.releases[source._replace(name=spec["chart"])], None
                if chart.get("status", {}).get("observedGeneration") != meta["generation"]:
                    with suppress(AssertionError):  # it has been deleted meanwhile
                        await self.fetch(source)
