"""The HTTP server of the hooks on an in-memory network, with a fake engine."""

from __future__ import annotations

import io
import json
from typing import Any, NamedTuple

from hooks.common.deadline import current_deadline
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


def hook_call(parent=None, **more):
    return {"controller": {}, "parent": parent or vpc(), "children": {}, "related": {}, "finalizing": False, **more}


class EngineCall(NamedTuple):
    hook: str
    request: Any
    deadline: Any


class FakeEngine:
    """Records its `calls`, awaits `before_reply` if it is set, and returns the prepared replies or raises them."""

    def __init__(self):
        self.calls = []
        self.sync_reply = SyncReply(status={"phase": "Active"})
        self.finalize_reply = FinalizeReply(status={"phase": "Deleted"}, finalized=True)
        self.rules = CustomizeReply(relatedResources=[RelatedRule(apiVersion="v1", resource="namespaces", names=["a"])])
        self.before_reply = None

    async def sync(self, call):
        return await self._work("sync", call, self.sync_reply)

    async def finalize(self, call):
        return await self._work("finalize", call, self.finalize_reply)

    def customize(self, call):
        self.calls.append(EngineCall("customize", call, deadline=None))
        if isinstance(self.rules, Exception):
            raise self.rules
        return self.rules

    async def _work(self, hook, call, reply):
        self.calls.append(EngineCall(hook, call, current_deadline()))
        if self.before_reply is not None:
            await self.before_reply()
        if isinstance(reply, Exception):
            raise reply
        return reply


class WebhookHarness:
    """The webhook app with a `FakeEngine`, and a `client` that calls it as Metacontroller does."""

    def __init__(self, limits=None, health=None, authorise=None, **options):
        self.engine, self.clock, self.log_stream = FakeEngine(), LoopClock(), io.StringIO()
        self.limiter = InFlightLimiter(limits or ServerLimits())
        self.telemetry = Telemetry(create_logger(self.log_stream, "info", self.clock.now), Metrics("aruba"))
        controller = Controller(
            "vpcs", "VPC", API, self.engine.sync, self.engine.finalize, self.engine.customize, **options
        )
        more = {"authorise": authorise} if authorise else {}
        self.app = build_webhook_app(
            {"vpcs": controller},
            limiter=self.limiter,
            clock=self.clock,
            telemetry=self.telemetry,
            health=health or HealthChecks(),
            **more,
        )
        self.net = Loopback({"hooks": self.app})
        self.client = AsyncClient(transport=self.net, base_url="http://hooks", timeout=60)

    async def post(self, hook="sync", body=None, **more):
        content = body if isinstance(body, bytes) else json.dumps(body or hook_call()).encode()
        return await self.client.post(f"/v2/vpcs/{hook}", content=content, **more)

    def log(self):
        return [json.loads(line) for line in self.log_stream.getvalue().splitlines()]

    def metric(self, name, **labels):
        return self.telemetry.metrics.registry.get_sample_value(name, labels) or 0
