"""Injects faults: webhooks and Metacontroller die, requests are slow or lost, and people change objects by hand.

The remote cluster and its kubeconfig come and go, the ServiceAccount loses permissions, and an API group is down. The
schedule depends only on the seed.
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
from hooks.common.kube_types.keys import Key
from hooks.common.log_fields import CONTEXT_FIELDS
from hooks.component.model.names import OWNER_ID
from hooks.component.names import KEY_SECRET, NAMESPACE
from hooks.fakes.loopback import App
from tests.properties.component_campaign.clusters import REMOTE, Clusters
from tests.properties.component_campaign.faults import MAX_WRITE_DELAY, UNAVAILABLE, RestartableOperator
from tests.properties.component_campaign.inventory_observer import InventoryObserver
from tests.properties.component_campaign.manifests import path_of
from tests.properties.component_campaign.sources import OPTIONAL_API
from tests.properties.driver.replicas import DelayedDelivery, Replicas
from tests.properties.driver.result import Log
from tests.support.component.running import ComponentSystem
from tests.support.faults import KUBE_FOR_HOOKS
from tests.support.rbac import WRITE_VERBS
from tests.support.types import MERGE_PATCH_HEADERS

OTHER_OWNER = "somebody-else"
"""Value of the owner label on objects that a person has given to another owner."""
_OPERATOR_PATHS = re.compile(
    r"^/(apis?|version)$|/core\.cs\.sap\.com/|/events|/kube-system$|/secrets/far$|/namespaces/default/leases"
    r"|/leases$|/leases/component-watch-"
    rf"|/secrets/{KEY_SECRET}$|/secrets/component-(history|release)-"
)
"""Requests for the operator's own data, such as the Secret `far` with the remote cluster's kubeconfig.

All other requests are about the objects of a Component.
"""
_OWN_CREATES = (f"POST /api/v1/namespaces/{NAMESPACE}/secrets", "POST /api/v1/namespaces/default/secrets")
"""These may create the random key, a release or a revision. The path does not show the name."""


class ObservedReplicas(Replicas):
    """Tells the observers when each pass begins."""

    def __init__(self, cluster: ComponentSystem, rng: Random, clusters: Clusters) -> None:
        super().__init__(cluster, rng)
        self._observers = (clusters.order, *clusters.deletion_observers)

    async def _serve(self, scope: Any, receive: Any, send: Any) -> None:
        for observer in self._observers:
            observer.pass_begins()
        await super()._serve(scope, receive, send)


class ComponentChaos(RestartableOperator):
    """Also checks the cluster, the user and the order of each request of the operator."""

    def __init__(
        self, cluster: ComponentSystem, clusters: Clusters, delivery: DelayedDelivery, rng: Random, log: Log
    ) -> None:
        replicas = ObservedReplicas(cluster, rng, clusters)
        super().__init__(cluster, replicas, delivery, rng, log)
        self._clusters, self._order, self._observer = clusters, clusters.order, clusters.local
        self._requests_until_kill: int | None = None
        """How many more requests the webhooks send until they are killed in the middle of one."""
        self._kills_next_creator = False
        """Whether the sender of the next create is killed. The user then acts before the create takes effect."""
        self._creator_killed = asyncio.Event()
        self._faults_active = False
        self._api_down = False
        cluster.net.hosts[KUBE_FOR_HOOKS] = partial(self._serve, cluster.api.app, clusters.local)
        cluster.net.hosts[REMOTE] = self._remote = partial(self._serve, clusters.remote_api.app, clusters.remote)
        self._faults: tuple[Callable[[], Awaitable[None]], ...] = (
            self._kill_hooks_in_a_call,
            self._kill_hooks_in_a_call,
            self._kill_metacontroller,
            self._kill_next_creator,
            self._kill_next_creator,
            self._add_replica,
            self._delete_by_hand,
            self._give_to_other_owner,
        )
        if not clusters.has_no_dependencies:
            self._faults += (self._change_remote_cluster, self._change_permissions) * 3 + (self._change_kubeconfig,)
        if clusters.damages_sources:
            self._faults += (self._change_permissions,)

    async def inject_faults(self, seconds: float, count: int) -> None:
        """Causes `count` faults at random times within this period."""
        self._faults_active = self._kills_next_creator = True
        self._delivery.max_delay = self._rng.choice((0.0, 0.5, 3.0))
        pauses = sorted(self._rng.uniform(0.0, seconds) for _ in range(count))
        for before, at in zip([0.0, *pauses], pauses, strict=False):
            await asyncio.sleep(at - before)
            await self._rng.choice(self._faults)()
        await asyncio.sleep(seconds - (pauses[-1] if pauses else 0.0))

    async def end_faults(self) -> None:
        """Ends all faults. Objects that a person gave to another owner are deleted by hand."""
        self._log("the faults end")
        self._faults_active = self._kills_next_creator = self._api_down = False
        self._requests_until_kill, self._delivery.max_delay = None, 0.0
        self._replicas.ensure_running()
        self._cluster.net.hosts[REMOTE] = self._remote
        await self._clusters.grant()
        await self._clusters.renew_kubeconfig()
        for key, live in list(self._observer.objects.items()):
            if live["metadata"].get("labels", {}).get(OWNER_ID) == OTHER_OWNER:
                await self._write("DELETE", key)

    async def pause(self, seconds: float) -> None:
        """Waits for this time, or until the webhooks or Metacontroller are killed in the middle of a create."""
        self._creator_killed.clear()
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._creator_killed.wait()

    def change_discovery(self) -> None:
        """Lets the API server lose the kinds of one group, or find them again."""
        self._api_down = not self._api_down
        self._log(f"{OPTIONAL_API} is {'down' if self._api_down else 'back'}")

    async def stop(self) -> None:
        await super().stop()
        await self._clusters.remote_api.aclose()

    async def _serve(self, app: App, observer: InventoryObserver, scope: Any, receive: Any, send: Any) -> None:
        """Handles a request of the hooks to a Kubernetes API."""
        self._check(observer, scope)
        if self._api_down and scope["path"] == "/apis":
            app = partial(_stale_discovery, app)
        if not self._faults_active:
            await app(scope, receive, send)
            return
        if self._kills_next_creator and self._creates(observer, scope):
            self._kills_next_creator = False
            self._log(f"the sender of {scope['method']} {scope['path']} dies")
            kill = self._rng.choice((self._kill_hooks, self._kill_metacontroller))
            asyncio.get_running_loop().create_task(kill())
            self._creator_killed.set()
            await asyncio.sleep(self._rng.uniform(0.5, MAX_WRITE_DELAY))
            await app(scope, receive, send)
            return
        roll = self._rng.random()  # decides below whether the request fails or is slow
        if self._requests_until_kill is not None:
            self._requests_until_kill -= 1
            if self._requests_until_kill == 0:
                self._requests_until_kill = None
                self._log(f"hooks killed at {scope['method']} {scope['path']}")
                asyncio.get_running_loop().create_task(self._kill_hooks())
        if roll < 0.02:  # 2% of the requests fail, and 13% are slow
            await UNAVAILABLE(scope, receive, send)
            return
        await asyncio.sleep(self._rng.uniform(0.0, MAX_WRITE_DELAY if roll < 0.15 else 0.02))
        await app(scope, receive, send)

    def _check(self, observer: InventoryObserver, scope: Any) -> None:
        if _OPERATOR_PATHS.search(scope["path"]):
            return
        name, request = CONTEXT_FIELDS.get()["name"], f"{scope['method']} {scope['path']}"
        impersonated = dict(scope["headers"]).get(b"impersonate-user", b"").decode()
        if request in _OWN_CREATES and observer is self._observer and not impersonated:
            return
        self._clusters.check_request(name, observer, impersonated, request)
        if scope["method"] != "GET":
            self._order.check_write(name, request)

    async def _change_remote_cluster(self) -> None:
        net = self._cluster.net
        outages: dict[str, App | None] = {
            "refuses connections": None,
            "hangs": lambda *_: asyncio.sleep(30),
            "refuses the token": JSONResponse({"kind": "Status", "message": "Unauthorized"}, 401),
        }
        is_up = net.hosts.get(REMOTE) is self._remote
        what, app = self._rng.choice(list(outages.items())) if is_up else ("is back", self._remote)
        self._log(f"the remote cluster {what}")
        net.cut(REMOTE)
        if app:
            net.hosts[REMOTE] = app

    async def _change_permissions(self) -> None:
        share = self._rng.choice((0.0, 0.7, 0.7, 1.0))  # the probability that the account keeps a verb
        verbs = " ".join(verb for verb in WRITE_VERBS.split() if self._rng.random() < share)
        self._log(f"the account may {verbs or 'do nothing'}")
        await self._clusters.grant(verbs)

    async def _change_kubeconfig(self) -> None:
        change = self._rng.choice((self._clusters.renew_kubeconfig, self._clusters.lose_kubeconfig))
        self._log(change.__name__.replace("_", " "))
        await change()

    def _creates(self, observer: InventoryObserver, scope: Any) -> bool:
        is_new = all(key.name != scope["path"].rpartition("/")[2] for key in observer.objects)
        return scope["method"] in ("POST", "PATCH") and not _OPERATOR_PATHS.search(scope["path"]) and is_new

    async def _kill_hooks_in_a_call(self) -> None:
        self._requests_until_kill = self._rng.randint(1, 12)

    async def _kill_metacontroller(self) -> None:
        """Restarts Metacontroller beside the running passes."""
        self._log("Metacontroller killed")
        await self._stop_metacontroller()
        await asyncio.sleep(self._rng.choice((0.0, 0.5)))
        self._controller = asyncio.ensure_future(self._cluster.new_metacontroller().run())

    async def _kill_next_creator(self) -> None:
        self._kills_next_creator = True

    async def _add_replica(self) -> None:
        self._log("one replica more")
        self._replicas.add()

    async def _delete_by_hand(self) -> None:
        if key := self._pick_object():
            self._log(f"{key} deleted by hand")
            await self._write("DELETE", key)

    async def _give_to_other_owner(self) -> None:
        if key := self._pick_object():
            self._log(f"{key} given to another owner")
            await self._write("PATCH", key, {"metadata": {"labels": {OWNER_ID: OTHER_OWNER}}})

    def _pick_object(self) -> Key | None:
        keys = sorted(key for key in self._observer.owned_keys() if key.kind in ("ConfigMap", "Deployment"))
        return self._rng.choice(keys) if keys else None

    async def _write(self, method: str, key: Key, body: Any = None) -> None:
        """Sends a request as a person."""
        headers = MERGE_PATCH_HEADERS if body else None
        response = await self._cluster.client.request(method, path_of(key), json=body, headers=headers)
        assert response.status_code in (200, 202, 404), response.text


async def _stale_discovery(app: App, scope: Any, receive: Any, send: Any) -> None:
    """Responds as an API server does while the server behind `OPTIONAL_API` is down."""
    parts: list[bytes] = []

    async def keep(message: Any) -> None:
        parts.append(message.get("body", b""))

    headers = [header for header in scope["headers"] if header[0] != b"if-none-match"]  # to get a whole document
    await app(scope | {"headers": headers}, receive, keep)
    document, (name, version) = json.loads(b"".join(parts)), OPTIONAL_API.split("/")
    (group,) = (item for item in document["items"] if item["metadata"]["name"] == name)
    group["versions"] = [{"version": version, "freshness": "Stale"}]
    await JSONResponse(document)(scope, receive, send)
