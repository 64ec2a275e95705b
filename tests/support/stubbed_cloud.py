"""Replaces responses of the simulated cloud per object, also with bodies that its admin faults cannot send.

One test can check many responses in parallel, with one object for each.
"""

from __future__ import annotations

import asyncio
import json
from collections import defaultdict
from typing import Any

from starlette.responses import JSONResponse, Response

from tests.support import kinds, tag_in_name
from tests.support.checks import condition
from tests.support.faults import DroppedConnectionError
from tests.support.manifests import cloud_object, ref
from tests.support.system import CLOUD, System
from tests.support.types import Object

WRITES = ("POST", "PUT", "PATCH", "DELETE")


class StubbedCloud:
    """`responses` maps an object, by cloud name or ID, to the response for its writes.

    A response has the form of an admin fault's `then`; `bytes` sets a raw body. `request_times` records the times of
    these writes. `reads` is the response to every GET, if set. All other requests reach the simulated cloud.
    """

    def __init__(self, system: System) -> None:
        self.responses: dict[str, Object] = {}
        self.reads: Object | None = None
        self.request_times: dict[str, list[float]] = defaultdict(list)
        self._cloud = system.net.hosts[CLOUD]
        system.net.hosts[CLOUD] = self

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        body = (await receive())["body"]

        async def replay_body() -> Object:
            return {"type": "http.request", "body": body, "more_body": False}

        then = self._replaced(scope, body) if scope["method"] in WRITES else self.reads
        app = self._cloud if then is None else build_response(then)
        await app(scope, replay_body, send)

    def _replaced(self, scope: Any, body: bytes) -> Object | None:
        found = {*scope["path"].split("/"), name_in_body(body)} & self.responses.keys()
        for name in found:
            self.request_times[name].append(asyncio.get_running_loop().time())
            return self.responses[name]
        return None


def name_in_body(body: bytes) -> str:
    try:
        request = json.loads(body)
    except ValueError:
        return ""
    has_name = isinstance(request, dict) and {"metadata", "name"} & request.keys()
    return str(tag_in_name.name_and_tags(request).get("name")) if has_name else ""


def build_response(then: Object) -> Response:
    if "drop" in then:
        raise DroppedConnectionError
    status, headers = then["status"], then.get("headers", {})
    if "body" in then:
        return JSONResponse(then["body"], status, headers)
    content = then.get("bytes", then.get("text", "").encode())
    return Response(content, status, headers)


class ObjectPerResponse:
    """Creates one object of a kind for each response to test. `case` is the name of a response in `responses`."""

    def __init__(self, system: System, kind: str, responses: dict[str, Object]) -> None:
        self.system, self.kind, self.responses = system, kind, responses
        self.cloud_stub = StubbedCloud(system)
        self.names = {case: f"case-{number:02}" for number, case in enumerate(responses)}

    async def live_object(self, case: str) -> Object:
        name = self.names[case]
        found = [x for x in await self.system.objects() if (x["kind"], x["metadata"]["name"]) == (self.kind, name)]
        return found[0] if found else {}

    async def id(self, case: str) -> str:
        return str((await self.live_object(case)).get("status", {}).get("resourceID", ""))

    async def ready(self, case: str) -> Object:
        return condition(await self.live_object(case), "Ready")

    async def apply(self) -> None:
        await self.system.apply(*registry_prerequisites(self.kind, len(self.names)))
        await kinds.create_prerequisites(self.system, self.kind)
        await self.system.apply(*addresses(self.kind, len(self.names)))
        if self.kind == "CloudServer":
            await self.system.apply_until_active(another_subnet(), *map(boot_volume, range(len(self.names))))
        await self.system.apply(*(numbered_subject(self.kind, number) for number in range(len(self.names))))

    async def start_responding(self, by_id: bool) -> None:
        """Starts to send each object its response. An existing resource is found `by_id`, a new one by its name."""
        for case, name in self.names.items():
            self.cloud_stub.responses[await self.id(case) if by_id else name] = self.responses[case]

    async def edit(self, case: str, text: str = "first") -> None:
        """Sets the tag `text`. A server gets a second subnet for `first` instead, and loses it for any other text."""
        refs = kinds.subject("CloudServer")["spec"]["subnetReferences"]
        more = [*refs, {**refs[0], "name": "shop-two"}] if text == "first" else refs
        spec = {"subnetReferences": more} if self.kind == "CloudServer" else {"tags": [text]}
        await self.system.patch(self.kind, self.names[case], {"spec": spec})

    async def delete(self, case: str) -> None:
        await self.system.delete(self.kind, self.names[case])

    async def attempt_times(self, case: str) -> list[float]:
        """Returns the times of all requests that got this response."""
        return self.cloud_stub.request_times.get(self.names[case]) or self.cloud_stub.request_times[await self.id(case)]


def numbered_subject(kind: str, number: int) -> Object:
    """Returns the subject with another name, and with its own copy of what it cannot share."""
    item = kinds.subject(kind)
    item["metadata"]["name"] = f"case-{number:02}"
    if kind == "ContainerRegistry":
        for field in ("elasticIPReference", "volumeReference"):
            item["spec"][field]["name"] = f"registry-{number:02}"
    if kind == "Subnet":
        item["spec"]["cidr"] = f"192.168.{100 + number}.0/24"
    if kind == "KaaS":
        item["spec"]["nodeCIDR"] = f"172.18.{number}.0/24"
    if kind == "VPNTunnel":
        item["spec"] |= {"cidr": f"172.19.{number}.0/24", "elasticIPReference": ref(f"address-{number:02}")}
    if kind == "SecurityRule":
        item["spec"]["target"] = {"type": "Ip", "value": f"10.{number}.0.0/16"}
    if kind == "CloudServer":
        item["spec"]["bootVolumeReference"]["name"] = f"boot-{number:02}"
        del item["spec"]["elasticIPReference"]
    return item


def addresses(kind: str, count: int) -> list[Object]:
    """Returns the ElasticIPs that `count` tunnels from `numbered_subject` need, and none for other kinds."""
    names = [f"address-{number:02}" for number in range(count if kind == "VPNTunnel" else 0)]
    return [cloud_object("ElasticIP", name, kinds.subject("ElasticIP")["spec"]) for name in names]


def boot_volume(number: int) -> Object:
    volume = kinds.subject("BlockStorage")
    volume["metadata"]["name"] = f"boot-{number:02}"
    return volume


def registry_prerequisites(kind: str, count: int) -> list[Object]:
    """Returns the addresses and volumes of `count` registries from `numbered_subject`."""
    own = [need for need in kinds.prerequisites(kind) if need["metadata"]["name"] == "registry"]
    return [item | {"metadata": item["metadata"] | {"name": f"registry-{n:02}"}} for item in own for n in range(count)]


def another_subnet() -> Object:
    subnet = kinds.subject("Subnet", cidr="192.168.2.0/24")
    subnet["metadata"]["name"] = "shop-two"
    return subnet
