"""Faults of a trial: hooks and Metacontroller die, requests are slow or lost, and people change objects by hand.

The other cluster and its kubeconfig come and go, the ServiceAccount loses rights, and an API group is down.

The schedule depends only on the seed. Each request takes effect within `SETTLED` of its sender's death, as the
inventory protocol assumes (inventory §6).
"""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from typing import Any

from starlette.responses import JSONResponse

from hooks.common.clock import Random
from hooks.common.telemetry.log import CONTEXT_FIELDS
from hooks.component.model.names import OWNER_ID
from hooks.component.model.status import Key
from hooks.component.names import KEY_SECRET
from hooks.fakes.loopback import App
from tests.properties.campaign.chaos import Lagging
from tests.properties.component_campaign.observer import Observer
from tests.properties.component_campaign.order import Order, OrderedReplicas
from tests.properties.component_campaign.setup import FAR, Setup
from tests.properties.component_campaign.sources import OPTIONAL_API
from tests.support.component.running import KUBE_FOR_HOOKS, ComponentSystem
from tests.support.rbac import WRITE

SLOW = 2.5
"""Seconds that a write takes at most."""
THIEF = "somebody-else"
"""Value of the owner label on objects that a person has given to another owner."""
_NO_DEPENDENT = re.compile(
    r"^/(apis?|version)$|/core\.cs\.sap\.com/|/events|/kube-system$|/secrets/far$|/namespaces/default/leases"
    r"|/leases$|/leases/component-watch-"
    rf"|/secrets/{KEY_SECRET}$|/secrets/component-history-"
)


class Chaos:
    """Calls `note` for every disturbance, so that the log of a failing seed shows what happened."""

    def __init__(
        self,
        cluster: ComponentSystem,
        setup: Setup,
        order: Order,
        delivery: Lagging,
        chance: Random,
        note: Callable[[str], None],
    ) -> None:
        self._cluster = cluster
        self._setup = setup
        self._order = order
        self._observer = setup.here
        self._delivery = delivery
        self._chance = chance
        self._note = note
        self._replicas = OrderedReplicas(cluster, chance, order, setup.losses)
        self._controller = asyncio.ensure_future(cluster.metacontroller.run())
        self._calls_left: int | None = None
        """Requests until the hooks die in the middle of one."""
        self._ambush = False
        """The sender of the next create dies, and the user edits or deletes before the create takes effect."""
        self._ambushed = asyncio.Event()
        self._stormy = False
        self._api_down = False
        cluster.net.hosts[KUBE_FOR_HOOKS] = partial(self._serve, cluster.api.app, setup.here)
        cluster.net.hosts[FAR] = self._far = partial(self._serve, setup.far.app, setup.there)
        self._kinds: tuple[Callable[[], Awaitable[None]], ...] = (
            self._kill_hooks_in_a_call,
            self._kill_hooks_in_a_call,
            self._kill_metacontroller,
            self._lie_in_ambush,
            self._lie_in_ambush,
            self._add_replica,
            self._delete_by_hand,
            self._steal,
        )
        if not setup.plain:
            self._kinds += (self._change_far_cluster, self._change_rights) * 3 + (self._change_kubeconfig,)
        if setup.keeper:
            self._kinds += (self._change_rights,)

    async def storm(self, seconds: float, count: int) -> None:
        """Causes `count` disturbances at random times within this period."""
        self._stormy = self._ambush = True
        self._delivery.longest = self._chance.choice((0.0, 0.5, 3.0))
        pauses = sorted(self._chance.uniform(0.0, seconds) for _ in range(count))
        for before, at in zip([0.0, *pauses], pauses, strict=False):
            await asyncio.sleep(at - before)
            await self._chance.choice(self._kinds)()
        await asyncio.sleep(seconds - (pauses[-1] if pauses else 0.0))

    async def calm(self) -> None:
        """Ends all faults. Objects that a person gave to another owner are deleted by hand."""
        self._note("calm")
        self._stormy, self._ambush, self._calls_left, self._delivery.longest = False, False, None, 0.0
        self._api_down = False
        self._replicas.ensure()
        self._cluster.net.hosts[FAR] = self._far
        await self._setup.grant()
        await self._setup.renew_kubeconfig()
        for key, live in list(self._observer.objects.items()):
            if live["metadata"].get("labels", {}).get(OWNER_ID) == THIEF:
                await self._write("DELETE", key)

    async def pause(self, seconds: float) -> None:
        """Waits for this time, or until a pass has lost its caller in the middle of a create."""
        self._ambushed.clear()
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._ambushed.wait()

    def change_discovery(self) -> None:
        """Lets the API server lose the kinds of one group, or find them again."""
        self._api_down = not self._api_down
        self._note(f"{OPTIONAL_API} is {'down' if self._api_down else 'back'}")

    async def end(self) -> None:
        self._controller.cancel()
        await asyncio.gather(self._controller, return_exceptions=True)
        await self._cluster.api.aclose()
        await self._setup.far.aclose()
        self._replicas.end()
        await asyncio.sleep(0)

    async def _serve(self, app: App, observer: Observer, scope: Any, receive: Any, send: Any) -> None:
        """Handles a request of the hooks to a Kubernetes API."""
        self._check(observer, scope)
        if self._api_down and scope["path"] == "/apis":
            app = partial(_stale_discovery, app)
        if not self._stormy:
            await app(scope, receive, send)
            return
        if self._ambush and self._creates(observer, scope):
            self._ambush = False
            self._note(f"the sender of {scope['method']} {scope['path']} dies")
            kill = self._chance.choice((self._kill_hooks, self._kill_metacontroller))
            asyncio.get_running_loop().create_task(kill())
            self._ambushed.set()
            await asyncio.sleep(self._chance.uniform(0.5, SLOW))
            await app(scope, receive, send)
            return
        fate = self._chance.random()
        if self._calls_left is not None:
            self._calls_left -= 1
            if self._calls_left == 0:
                self._calls_left = None
                self._note(f"hooks killed at {scope['method']} {scope['path']}")
                asyncio.get_running_loop().create_task(self._kill_hooks())
        if fate < 0.02:
            await JSONResponse({"kind": "Status", "status": "Failure", "code": 503}, 503)(scope, receive, send)
            return
        await asyncio.sleep(self._chance.uniform(0.0, SLOW if fate < 0.15 else 0.02))
        await app(scope, receive, send)

    def _check(self, observer: Observer, scope: Any) -> None:
        if _NO_DEPENDENT.search(scope["path"]):
            return
        name, request = CONTEXT_FIELDS.get()["name"], f"{scope['method']} {scope['path']}"
        if self._setup.upgrader and request == "POST /api/v1/namespaces/default/secrets":
            return  # it may store a revision
        self._setup.check_request(
            name, observer, dict(scope["headers"]).get(b"impersonate-user", b"").decode(), request
        )
        if scope["method"] != "GET":
            self._order.check_write(name, request)

    async def _change_far_cluster(self) -> None:
        net = self._cluster.net
        away: dict[str, App | None] = {
            "refuses connections": None,
            "hangs": lambda *_: asyncio.sleep(30),
            "refuses the token": JSONResponse({"kind": "Status", "message": "Unauthorized"}, 401),
        }
        what, app = (
            self._chance.choice(list(away.items())) if net.hosts.get(FAR) is self._far else ("is back", self._far)
        )
        self._note(f"the other cluster {what}")
        net.cut(FAR)
        if app:
            net.hosts[FAR] = app

    async def _change_rights(self) -> None:
        share = self._chance.choice((0.0, 0.7, 0.7, 1.0))
        verbs = " ".join(verb for verb in WRITE.split() if self._chance.random() < share)
        self._note(f"the account may {verbs or 'do nothing'}")
        await self._setup.grant(verbs)

    async def _change_kubeconfig(self) -> None:
        change = self._chance.choice((self._setup.renew_kubeconfig, self._setup.lose_kubeconfig))
        self._note(change.__name__.replace("_", " "))
        await change()

    def _creates(self, observer: Observer, scope: Any) -> bool:
        """Says whether a request creates an object of a Component."""
        *_, last = scope["path"].split("/")
        own = _NO_DEPENDENT.search(scope["path"])
        return scope["method"] in ("POST", "PATCH") and not own and all(key.name != last for key in observer.objects)

    async def _kill_hooks_in_a_call(self) -> None:
        self._calls_left = self._chance.randint(1, 12)

    async def _kill_hooks(self) -> None:
        self._replicas.kill(at_once=True)
        await asyncio.sleep(self._chance.choice((0.0, 0.2, 3.0)))
        self._replicas.ensure()

    async def _kill_metacontroller(self) -> None:
        """Restarts Metacontroller beside the running passes."""
        self._note("Metacontroller killed")
        self._controller.cancel()
        await asyncio.gather(self._controller, return_exceptions=True)
        await asyncio.sleep(self._chance.choice((0.0, 0.5)))
        self._controller = asyncio.ensure_future(self._cluster.new_metacontroller().run())

    async def _lie_in_ambush(self) -> None:
        self._ambush = True

    async def _add_replica(self) -> None:
        self._note("one replica more")
        self._replicas.add()

    async def _delete_by_hand(self) -> None:
        if key := self._pick():
            self._note(f"{key} deleted by hand")
            await self._write("DELETE", key)

    async def _steal(self) -> None:
        if key := self._pick():
            self._note(f"{key} given to another owner")
            await self._write("PATCH", key, {"metadata": {"labels": {OWNER_ID: THIEF}}})

    def _pick(self) -> Key | None:
        keys = sorted(key for key in self._observer.labelled() if key.kind in ("ConfigMap", "Deployment"))
        return self._chance.choice(keys) if keys else None

    async def _write(self, method: str, key: Key, body: Any = None) -> None:
        """Sends a request as a person."""
        root = "/apis/apps/v1" if key.group else "/api/v1"
        path = f"{root}/namespaces/{key.namespace}/{key.kind.lower()}s/{key.name}"
        headers = {"Content-Type": "application/merge-patch+json"}
        answer = await self._cluster.client.request(method, path, json=body, headers=headers if body else None)
        assert answer.status_code in (200, 202, 404), answer.text


async def _stale_discovery(app: App, scope: Any, receive: Any, send: Any) -> None:
    """Answers as an API server does while the server behind `OPTIONAL_API` is down."""
    parts: list[bytes] = []

    async def keep(message: Any) -> None:
        parts.append(message.get("body", b""))

    await app(
        scope | {"headers": [header for header in scope["headers"] if header[0] != b"if-none-match"]}, receive, keep
    )
    document, (name, version) = json.loads(b"".join(parts)), OPTIONAL_API.split("/")
    (group,) = (item for item in document["items"] if item["metadata"]["name"] == name)
    group["versions"] = [{"version": version, "freshness": "Stale"}]
    await JSONResponse(document)(scope, receive, send)
