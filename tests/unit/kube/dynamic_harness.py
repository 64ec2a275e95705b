"""The client for objects of any kind, connected to the Kubernetes API of local mode."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from hooks.kube import KubeClient
from tests.support.time import LoopClock


class DynamicClientHarness:
    """A `KubeClient` (`objects`). `observed` has the verb, resource, status and seconds of each of its calls."""

    def __init__(self):
        self.clock = LoopClock()
        self.api = KubernetesApi(self.clock, seeded_random(1))
        self.observed = []
        self._scripted = []
        self.client = AsyncClient(transport=Loopback({"kube": self.api.app}), base_url="http://kube")
        scripted = AsyncClient(transport=Loopback({"kube": self._serve}), base_url="http://kube")
        # "maker" is the field manager.
        self.objects = KubeClient(scripted, self.clock, "maker", lambda *call: self.observed.append(call))

    def script(self, *responses):
        """Sets the responses to the next calls of `objects`; the API answers later ones."""
        self._scripted = list(responses)

    async def _serve(self, scope, receive, send):
        app = self._scripted.pop(0) if self._scripted else self.api.app
        await app(scope, receive, send)
