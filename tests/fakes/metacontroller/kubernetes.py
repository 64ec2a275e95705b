"""A minimal Kubernetes API in memory, in which tests can cause failures."""

from __future__ import annotations

import asyncio
import copy
import json
from collections import deque

from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import JSONResponse, Response, StreamingResponse
from starlette.routing import Route

KINDS = {  # by plural: the kind, and whether it is namespaced
    "vpcs": ("Vpc", True),
    "subnets": ("Subnet", True),
    "namespaces": ("Namespace", False),
    "events": ("Event", True),
    "regions": ("Region", False),
}


def status(code, reason):
    return JSONResponse({"kind": "Status", "code": code, "reason": reason, "message": reason}, code)


class FakeKubernetes:
    """Stores `objects` by (plural, namespace, name), and records `requests` as (method, path).

    Each entry of `failures` makes one request fail: (method, end of the path, status).
    """

    def __init__(self, subresources=("status",)):
        self.version = 100
        self.objects = {}
        self.history = deque()
        self.oldest_version = 0  # a watch from an older version gets error 410
        self.changed = asyncio.Condition()
        self.requests = []
        self.failures = []
        self.missing_crds = set()
        self.before_put = None  # a coroutine function that gets the path of each write before it is made
        self.watches = 0  # how many watches were started
        self.subresources = subresources
        item = "/{plural}/{name}"
        self.app = Starlette(
            routes=[
                Route("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/{name}", self.definition),
                Route("/api/v1", self.discover),
                Route("/apis/net.example.com/v1", self.discover),
                *[
                    Route(root + prefix + path, self.serve, methods=["GET", "PUT", "POST", "PATCH"])
                    for root in ("/apis/net.example.com/v1", "/api/v1")
                    for prefix, path in (
                        ("/namespaces/{namespace}", item + "/status"),
                        ("/namespaces/{namespace}", item),
                        ("/namespaces/{namespace}", "/{plural}"),
                        ("", item),
                        ("", "/{plural}"),
                    )
                ],
            ]
        )

    async def definition(self, request: Request) -> Response:
        if request.path_params["name"] in self.missing_crds:
            return status(404, "NotFound")
        served = {"name": "v1", "subresources": {name: {} for name in self.subresources}}
        return JSONResponse({"spec": {"versions": [served]}})

    async def discover(self, request: Request) -> Response:
        core = request.url.path == "/api/v1"
        return JSONResponse(
            {
                "resources": [
                    {"name": plural, "kind": kind, "namespaced": namespaced}
                    for plural, (kind, namespaced) in KINDS.items()
                    if (plural in ("namespaces", "events")) == core
                ]
            }
        )

    async def serve(self, request: Request) -> Response:
        params = request.path_params
        self.requests.append((request.method, request.url.path))
        for refusal in self.failures:
            method, suffix, code = refusal
            if request.method == method and request.url.path.endswith(suffix):
                self.failures.remove(refusal)
                return status(code, "refused")
        key = (params["plural"], params.get("namespace", ""), params.get("name", ""))
        if request.method == "POST":
            item = await request.json()
            return JSONResponse(await self.put(params["plural"], item))
        if request.method in ("PUT", "PATCH"):
            return await self.write(request, key)
        if params.get("name"):
            return JSONResponse(self.objects[key]) if key in self.objects else status(404, "NotFound")
        if request.query_params.get("watch"):
            return self.watch(params["plural"], int(request.query_params["resourceVersion"]))
        items = [item for (plural, _, _), item in self.objects.items() if plural == params["plural"]]
        return JSONResponse({"metadata": {"resourceVersion": str(self.version)}, "items": items})

    async def write(self, request: Request, key) -> Response:
        wanted = await request.json()
        if self.before_put:
            await self.before_put(request.url.path)
        live = self.objects.get(key)
        if live is None:
            return status(404, "NotFound")
        if request.method == "PATCH":
            return JSONResponse(await self.put(key[0], live | wanted))
        if wanted["metadata"]["resourceVersion"] != live["metadata"]["resourceVersion"]:
            return status(409, "Conflict")
        if request.url.path.endswith("/status"):
            wanted = live | ({"status": wanted["status"]} if "status" in wanted else {})
        else:
            wanted = wanted | ({"status": live["status"]} if "status" in live else {})
        return JSONResponse(live if wanted == live else await self.put(key[0], wanted))

    async def put(self, plural, item):
        """Stores an object unchanged, except for its new version, and notifies all watches."""
        item = copy.deepcopy(item)
        meta = item["metadata"]
        key = (plural, meta.get("namespace", ""), meta["name"])
        live = self.objects.get(key)
        self.version += 1
        kind, _ = KINDS[plural]
        item.setdefault("apiVersion", "v1" if plural in ("namespaces", "events") else "net.example.com/v1")
        item.setdefault("kind", kind)
        meta.setdefault("uid", f"uid-{self.version}")
        meta["generation"] = meta.get("generation", 1) + (live is not None and live.get("spec") != item.get("spec"))
        meta["resourceVersion"] = str(self.version)
        if meta.get("deletionTimestamp") and not meta.get("finalizers"):
            self.objects.pop(key, None)
            await self.send_watch_event(plural, "DELETED", item)
            return item
        self.objects[key] = item
        await self.send_watch_event(plural, "MODIFIED" if live else "ADDED", item)
        return item

    async def change(self, plural, namespace, name, **parts):
        """Changes an object: merges `metadata` and replaces the other parts."""
        item = copy.deepcopy(self.objects[plural, namespace, name])
        item["metadata"] |= parts.pop("metadata", {})
        return await self.put(plural, item | parts)

    async def delete(self, plural, namespace, name):
        item = self.objects[plural, namespace, name]
        generation = item["metadata"]["generation"] + 1
        stamp = {"deletionTimestamp": "2026-07-01T08:00:00Z", "generation": generation}
        return await self.change(plural, namespace, name, metadata=stamp)

    async def send_watch_event(self, plural, event_type, item):
        self.history.append((self.version, plural, {"type": event_type, "object": item}))
        async with self.changed:
            self.changed.notify_all()

    def compact_history(self):
        """Discards the history. Watches that start from an older version get error 410."""
        self.oldest_version = self.version
        self.history.clear()

    def watch(self, plural, since) -> Response:
        if since < self.oldest_version:
            return status(410, "Expired")
        self.watches += 1

        async def lines():
            current = since
            while True:
                last, current = current, self.version
                for version, event_plural, event in list(self.history):
                    if version > last and event_plural == plural:
                        yield json.dumps(event, ensure_ascii=False) + "\n"
                async with self.changed:
                    while self.version == current:
                        await self.changed.wait()

        return StreamingResponse(lines(), media_type="application/json")
