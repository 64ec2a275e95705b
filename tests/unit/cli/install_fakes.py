from __future__ import annotations

from datetime import UTC, datetime

from hooks.cli.installation.operators import ARUBA  # the Helm charts of the two operators
from hooks.cli.installation.releases.helm import Release
from hooks.common.kube_types.results import KubeFailure, RequestFailed

EXPORT = ["install", "--export", "--registry", "registry.example/team"]
HOOKS_SERVICE = {
    "apiVersion": "v1",
    "kind": "Service",
    "metadata": {"labels": {"app.kubernetes.io/component": "hooks"}},
}
HELM_RELEASE = Release(ARUBA.name, "0.1.0", revision=1, status="deployed", values={}, objects=[HOOKS_SERVICE])
OWNED_BY_HELM = {
    "metadata": {"annotations": {"meta.helm.sh/release-name": "cloud", "meta.helm.sh/release-namespace": "ops"}}
}


class FakeCluster:
    """Returns or raises the entry of `objects` whose key ends the path. Access reviews succeed for `allowed` users."""

    server = "https://cluster.example"

    def __init__(self, objects=(), allowed=()):
        self.objects, self.allowed = dict(objects), allowed

    async def get_path(self, path):
        found = next((item for end, item in self.objects.items() if path.endswith(end)), None)
        if isinstance(found, KubeFailure):
            raise RequestFailed(found)
        return found

    async def list_items(self, path, selector="", headers=None, slim=False):
        return await self.get_path(path)

    def now(self):
        return datetime(2026, 1, 1, tzinfo=UTC)

    async def post(self, path, review):
        return {"status": {"allowed": review["spec"].get("user") in self.allowed}}


class FakeHelm:
    def __init__(self, release=None):
        self.release = release

    async def read(self, name, namespace):
        return self.release if (name, namespace) == ("cloud", "ops") else None


NO_WORKLOADS = {"/deployments": [], "/statefulsets": []}
