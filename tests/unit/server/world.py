"""The HTTP server of the hooks on an in-memory network, with a fake engine."""

from __future__ import annotations

import io
import json

from hooks.common.http import AsyncClient
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger
from hooks.common.telemetry.metrics import Metrics
from hooks.common.webhook_api.controller import Controller
from hooks.common.webhook_api.replies import CustomizeReply, FinalizeReply, RelatedRule, SyncReply
from hooks.fakes.loopback import Loopback
from hooks.server import HealthChecks, InFlightLimiter, ServerLimits, build_webhook_app
from tests.support.time import LoopClock

API = "arubacloud.com/v1alpha1"


def vpc(uid="u-1", **more):
    """Returns a VPC as Metacontroller sends it."""
    metadata = {"name": "net-a", "namespace": "team-blue", "uid": uid, "resourceVersion": "41", "generation": 3}
    return {"apiVersion": API, "kind": "VPC", "metadata": metadata, "spec": {"tenant": "t-100"}, **more}


def call(parent=None, **more):
    return {"controller": {}, "parent": parent or vpc(), "children": {}, "related": {}, "finalizing": False, **more}


class Engine:
    """A fake engine that records its calls and returns prepared replies."""

    def __init__(self):
        self.calls = []
        self.answer = SyncReply(status={"phase": "Active"})
        self.last = FinalizeReply(status={"phase": "Deleted"}, finalized=True)
        self.rules = CustomizeReply(relatedResources=[RelatedRule(apiVersion="v1", resource="namespaces", names=["a"])])
        self.before = None

    async def sync(self, seen, deadline):
        return await self._work("sync", seen, deadline, self.answer)

    async def finalize(self, seen, deadline):
        return await self._work("finalize", seen, deadline, self.last)

    def customize(self, seen):
        self.calls.append(("customize", seen, None))
        if isinstance(self.rules, Exception):
            raise self.rules
        return self.rules

    async def _work(self, hook, seen, deadline, answer):
        self.calls.append((hook, seen, deadline))
        if self.before is not None:
            await self.before()
        if isinstance(answer, Exception):
            raise answer
        return answer


class World:
    def __init__(self, limits=None, health=None, authorise=None, **options):
        self.engine, self.clock, self.lines = Engine(), LoopClock(), io.StringIO()
        self.gate = InFlightLimiter(limits or ServerLimits())
        self.telemetry = Telemetry(create_logger(self.lines, "info", self.clock.now), Metrics("aruba"))
        controller = Controller(
            "vpcs", "VPC", API, self.engine.sync, self.engine.finalize, self.engine.customize, **options
        )
        more = {"authorise": authorise} if authorise else {}
        self.app = build_webhook_app(
            {"vpcs": controller},
            limiter=self.gate,
            clock=self.clock,
            telemetry=self.telemetry,
            health=health or HealthChecks(),
            **more,
        )
        self.net = Loopback({"hooks": self.app})
        self.client = AsyncClient(transport=self.net, base_url="http://hooks", timeout=60)

    async def post(self, hook="sync", body=None, **more):
        content = body if isinstance(body, bytes) else json.dumps(body or call()).encode()
        return await self.client.post(f"/v2/vpcs/{hook}", content=content, **more)

    def log(self):
        return [json.loads(line) for line in self.lines.getvalue().splitlines()]

    def counted(self, name, **labels):
        return self.telemetry.metrics.registry.get_sample_value(name, labels) or 0
