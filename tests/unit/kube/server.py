"""A small Kubernetes API server with preconditions, and with faults that a test can prepare."""

from __future__ import annotations

import asyncio
import json
from email.utils import format_datetime
from typing import Any, NamedTuple

from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.common.http import AsyncClient
from hooks.fakes.loopback import Loopback
from hooks.kube import KubeClient
from hooks.kube.own_kinds import OwnKinds
from tests.support.time import LoopClock


def status(code, reason, message, **details):
    body = {
        "kind": "Status",
        "apiVersion": "v1",
        "status": "Failure",
        "reason": reason,
        "message": message,
        "code": code,
    }
    return JSONResponse({**body, **({"details": details} if details else {})}, code)


class ReceivedRequest(NamedTuple):
    method: str
    path: str
    query: dict[str, str]
    body: Any
    content_type: str | None


async def never_respond():
    await asyncio.sleep(3600)


class FakeApi:
    """Stores objects by path. The next requests get the prepared `responses`, or the results of such functions."""

    def __init__(self, clock):
        self.objects, self.requests, self.responses = {}, [], []
        # `skew` shifts the Date header, and `page` overrides the page size.
        self.clock, self.skew, self.page = clock, None, None
        self.app = Starlette(routes=[Route("/{path:path}", self.serve, methods=["GET", "POST", "PATCH", "DELETE"])])

    def put(self, path, raw):
        self.objects[path] = raw

    async def serve(self, request: Request) -> Response:
        body = json.loads(await request.body() or b"null")
        query, content_type = dict(request.query_params), request.headers.get("content-type")
        self.requests.append(ReceivedRequest(request.method, request.url.path, query, body, content_type))
        response = await self.respond(request, body)
        if self.skew is not None:
            response.headers["Date"] = format_datetime(self.clock.now() + self.skew, usegmt=True)
        return response

    async def respond(self, request, body):
        if self.responses:
            prepared = self.responses.pop(0)
            return prepared if isinstance(prepared, Response) else await prepared()
        path = request.url.path
        if request.method == "POST":
            return self.create(path, body)
        if "labelSelector" in request.query_params:
            return self.list(request.query_params)
        if path not in self.objects:
            *_, plural, name = path.split("/")
            return status(404, "NotFound", f"{path} not found", name=name, kind=plural)
        return getattr(self, request.method.lower())(path, body)

    def create(self, path, body):
        path = f"{path}/{body['metadata']['name']}"
        if path in self.objects:
            return status(409, "AlreadyExists", "already exists")
        self.objects[path] = body
        return JSONResponse(body, 201)

    def get(self, path, _body):
        return JSONResponse(self.objects[path])

    def patch(self, path, body):
        stored, patched = self.objects[path], body.get("metadata", {})
        meta = stored["metadata"]
        if patched.get("uid", meta.get("uid")) != meta.get("uid"):
            causes = [{"reason": "FieldValueInvalid", "message": "field is immutable", "field": "metadata.uid"}]
            return status(422, "Invalid", "metadata.uid: Invalid value: field is immutable", causes=causes)
        if patched.get("resourceVersion", meta.get("resourceVersion")) != meta.get("resourceVersion"):
            return status(409, "Conflict", "the object has been modified")
        for group in ("annotations", "labels"):
            merged = {**meta.get(group, {}), **patched.get(group, {})}
            meta[group] = {key: value for key, value in merged.items() if value is not None}
        stored.update({key: value for key, value in body.items() if key != "metadata"})
        if "resourceVersion" in meta:
            meta["resourceVersion"] = str(int(meta["resourceVersion"]) + 1)
        return JSONResponse(stored)

    def delete(self, path, body):
        if body["preconditions"]["uid"] != self.objects[path]["metadata"]["uid"]:
            return status(409, "Conflict", "Precondition failed: UID in precondition")
        del self.objects[path]
        return JSONResponse({"kind": "Status", "status": "Success"})

    def list(self, query):
        items, at, limit = list(self.objects.values()), int(query.get("continue", 0)), self.page or int(query["limit"])
        more = {"continue": str(at + limit)} if at + limit < len(items) else {}
        return JSONResponse(
            {"kind": "List", "metadata": {"resourceVersion": "9", **more}, "items": items[at : at + limit]}
        )


class KubeClientHarness:
    """A `OwnKinds` (`kube`) with a `FakeApi`. `observed` has verb, resource, status and seconds of each call."""

    def __init__(self, **more):
        self.clock = LoopClock()
        self.api = FakeApi(self.clock)
        self.net = Loopback({"kube": self.api.app})
        self.observed = []
        self.client = AsyncClient(transport=self.net, base_url="https://kube:6443")
        self.kube = OwnKinds(
            KubeClient(self.client, self.clock, "aruba-cloud-operator", lambda *call: self.observed.append(call)),
            "arubacloud.com",
            "v1alpha1",
        )


PREFIX = "/apis/arubacloud.com/v1alpha1"
VPC_PATH = f"{PREFIX}/namespaces/team-blue/vpcs/net-a"


def vpc(**metadata):
    meta = {"name": "net-a", "namespace": "team-blue", "uid": "u-1", "resourceVersion": "41", **metadata}
    return {"apiVersion": "arubacloud.com/v1alpha1", "kind": "VPC", "metadata": meta, "spec": {"tenant": "t-100"}}
