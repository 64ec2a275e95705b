"""The local Metacontroller with a fake Kubernetes API and scripted webhooks, in virtual time."""

from __future__ import annotations

import asyncio
import contextlib
from typing import NamedTuple

from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import Loopback
from hooks.fakes.metacontroller import Metacontroller
from tests.fakes.metacontroller.kubernetes import FakeKubernetes
from tests.support.time import LoopClock

ACTIVE_RESPONSE = {"status": {"phase": "Active"}, "children": []}


def now():
    return asyncio.get_running_loop().time()


def composite_manifest(plural="vpcs", hooks=("sync", "finalize"), parent=None, **spec):
    """Returns a CompositeController whose webhooks the harness serves."""
    return {
        "metadata": {"name": f"{plural}.net.example.com", "uid": "cc"},
        "spec": {
            "generateSelector": True,
            "parentResource": {"apiVersion": "net.example.com/v1", "resource": plural} | (parent or {}),
            "hooks": {
                hook: {"version": "v2", "webhook": {"url": f"http://hooks/{plural}/{hook}", "timeout": "20s"}}
                for hook in hooks
            },
        }
        | spec,
    }


class HookCall(NamedTuple):
    at: float  # seconds since the start of the test
    hook: str
    body: dict


class MetacontrollerHarness:
    """Runs the local Metacontroller. A test sets `responses`, or replaces `hook`, which handles all webhook calls.

    `responses` has a list for each hook, whose last entry is repeated. A response is a dict, raw bytes or a Response.
    `calls` has a `HookCall` for each call.
    """

    def __init__(self, *controllers, kubernetes=None, **options):
        self.kube = kubernetes or FakeKubernetes()
        self.calls = []
        self.responses = {}
        self.controllers = controllers or (composite_manifest(),)
        self.options = options
        self.metacontroller = None
        app = Starlette(routes=[Route("/{plural}/{hook}", self._serve, methods=["POST"])])
        self.net = Loopback({"kube": self.kube.app, "hooks": app})

    async def hook(self, hook_name, body):
        waiting = self.responses.get(hook_name, [ACTIVE_RESPONSE])
        return waiting.pop(0) if len(waiting) > 1 else waiting[0]

    async def _serve(self, request: Request) -> Response:
        body = await request.json()
        hook_name = request.path_params["hook"]
        self.calls.append(HookCall(now(), hook_name, body))
        response = await self.hook(hook_name, body)
        if isinstance(response, Response):
            return response
        return Response(response, 200) if isinstance(response, bytes) else JSONResponse(response)

    @contextlib.asynccontextmanager
    async def running(self):
        kube = LeanClient(transport=self.net, base_url="http://kube")
        hooks = LeanClient(transport=self.net)
        self.metacontroller = Metacontroller(
            self.controllers, kube=kube, hooks=hooks, clock=LoopClock(), **self.options
        )
        async with kube, hooks:
            task = asyncio.create_task(self.metacontroller.run())
            await asyncio.wait_for(self.metacontroller.started(), 60)
            if task.done():
                await task
            try:
                yield self
            finally:
                assert not task.done(), task.exception()
                task.cancel()
                with contextlib.suppress(asyncio.CancelledError):
                    await task

    async def run_for(self, seconds):
        async with self.running():
            await asyncio.sleep(seconds)

    def calls_to(self, hook_name, name=None):
        """Returns the calls to a hook, optionally only those for the parent `name`."""
        calls = (call for call in self.calls if call.hook == hook_name)
        return [call for call in calls if name in (None, call.body["parent"]["metadata"]["name"])]

    def sync_requests(self):
        return [call.body for call in self.calls_to("sync")]

    def stored(self, plural="vpcs", namespace="a", name="one"):
        return self.kube.objects.get((plural, namespace, name))

    def events(self):
        return [item for (plural, _, _), item in self.kube.objects.items() if plural == "events"]

    def puts(self, suffix=""):
        """Returns the paths of the PUT requests that end with `suffix`."""
        return [path for method, path in self.kube.requests if method == "PUT" and path.endswith(suffix)]


def vpc(name="one", namespace="a", **more):
    """Returns a minimal object without a kind. Tests also store it as a Subnet."""
    meta = {"name": name, "namespace": namespace} | more.pop("metadata", {})
    return {"metadata": meta, "spec": {"size": 1}} | more


async def sync_only_harness(*vpcs, spec=None, **options):
    """Returns a harness with these VPCs, whose controller has only the hook `sync`, and these fields in its spec."""
    harness = MetacontrollerHarness(composite_manifest(hooks=("sync",), **(spec or {})), **options)
    for item in vpcs:
        await harness.kube.put("vpcs", item)
    return harness
