"""The client for objects of any kind, connected to the Kubernetes API of local mode."""

from __future__ import annotations

from hooks.common.clock import seeded_random
from hooks.common.deadline import Deadline
from hooks.common.http import AsyncClient
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.loopback import Loopback
from hooks.kube.dynamic import DynamicClient
from tests.support.time import LoopClock


class World:
    """`seen` are the calls of `objects`: verb, resource, status and seconds."""

    def __init__(self):
        self.clock = LoopClock()
        self.api = KubernetesApi(self.clock, seeded_random(1))
        self.seen = []
        self._scripted = []
        self.client = AsyncClient(transport=Loopback({"kube": self.api.app}), base_url="http://kube")
        scripted = AsyncClient(transport=Loopback({"kube": self._serve}), base_url="http://kube")
        self.objects = DynamicClient(scripted, self.clock, "maker", lambda *call: self.seen.append(call))

    def script(self, *answers):
        """Sets the responses to the next calls of `objects`; the API answers later ones."""
        self._scripted = list(answers)

    async def _serve(self, scope, receive, send):
        app = self._scripted.pop(0) if self._scripted else self.api.app
        await app(scope, receive, send)

    def deadline(self, seconds=10.0):
        return Deadline(self.clock.monotonic() + seconds)
