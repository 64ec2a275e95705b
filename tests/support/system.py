"""The complete system in one process and in virtual time: simulated cloud, Kubernetes API, Metacontroller and webhooks.

All parts are the product's own code. A loopback network connects them instead of sockets. A test applies objects, waits
in virtual time and checks the result.
"""

from __future__ import annotations

import asyncio
import io
import re
from base64 import b64encode
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Mapping
from contextlib import asynccontextmanager
from contextvars import ContextVar
from functools import cache
from typing import Any

from hooks.aruba.credential_selection import VaultPort
from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.marks import PASSWORD
from hooks.aruba.names import operator_names
from hooks.aruba.operator import assemble
from hooks.aruba.schedules.model import SCHEDULE
from hooks.aruba.settings import Settings
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient, ConnectError, Request, Response
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger
from hooks.common.telemetry.metrics import Metrics
from hooks.fakes.aruba_cloud import ADMIN_PATH, FAST, Simulator, Timings, token_path
from hooks.fakes.aruba_cloud.quirks import Quirks, TagLoss
from hooks.fakes.kubernetes import KubernetesApi
from hooks.fakes.lean_client import LeanClient
from hooks.fakes.loopback import Loopback
from hooks.fakes.metacontroller import Delivery, Metacontroller
from hooks.manifests import composite_controllers
from hooks.server import assembly
from tests.support import tag_in_name
from tests.support.crds import encode_crds, install_crds
from tests.support.reports import read_events
from tests.support.time import LoopClock
from tests.support.types import MERGE_PATCH_HEADERS, Object
from tests.support.waiting import Waiting

CLOUD, KUBE, HOOKS = "cloud.test", "kube.test", "hooks.test"
CLOUD_FOR_TESTS = "behind.cloud.test"
"""A second host name of the simulated cloud, for the tests. It stays reachable when `CLOUD` is cut."""
GROUP = "arubacloud.com"
API = f"/apis/{GROUP}/v1alpha1"
_ALL = discover()
PLURALS = {kind.names.kind: kind.names.plural for kind in _ALL}
_WITH_SCHEDULE = PLURALS | {SCHEDULE.kind: SCHEDULE.plural}
SERVER_KINDS = tuple("Project VPC Subnet SecurityGroup SecurityRule KeyPair ElasticIP BlockStorage CloudServer".split())
"""The kinds of a server and its network. Do not add a new kind, because most tests would then start it."""
DEFAULT_KINDS: ContextVar[Iterable[str]] = ContextVar("DEFAULT_KINDS", default=SERVER_KINDS)
"""The kinds that a system starts by default. tests/conftest.py sets them for each test."""
KEEPS_TAGS: ContextVar[bool] = ContextVar("KEEPS_TAGS", default=False)
"""Whether the simulated cloud shows the tags of a SecurityRule. The marker `cloud_keeps_tags` sets it."""
REPLICAS: ContextVar[int] = ContextVar("REPLICAS", default=1)
"""The number of replicas that a system starts by default. The fixture `one_or_two_replicas` sets it."""
ALL_EVENTS = {"ARUBA_EVENTS": "all"}
"""An `environ` with which the operator also writes the Events of routine steps."""


class System(Waiting):
    """The Aruba operator with all that it talks to.

    `kube` and `cloud` are the test's own clients. `net` is the simulated network: `net.cut(HOST)` takes a host down,
    and tests/support/faults.py disturbs its requests. `log` receives the log of the webhooks.
    """

    catalog = _ALL
    timeout = 120.0
    poll_interval = 0.25
    metacontroller_task: asyncio.Future[None]
    """Set by `running_system`."""

    def __init__(
        self,
        timings: Timings = FAST,
        seed: int = 0,
        environ: Mapping[str, str] | None = None,
        delivery: Delivery | None = None,
        vault: Any = None,
        kubernetes: KubernetesApi | None = None,
        kinds: Iterable[str] | None = None,
        replicas: int | None = None,
    ) -> None:
        self.catalog = _catalog(with_referenced(kinds or DEFAULT_KINDS.get()))
        self.clock = LoopClock()
        self.vault = vault
        self.seed = seed
        self.simulator = Simulator(self.clock, seed=seed, timings=timings)
        no_rule_tags: dict[str, TagLoss] = {} if KEEPS_TAGS.get() else {"SecurityRule": "always"}
        # With `unsafe_defaults`, a flag that a request omits counts as true. `unique_names` would hide a second create.
        self.simulator.world.set_quirks(Quirks(unsafe_defaults=True, unique_names=False, drops_tags=no_rule_tags))
        self.kubernetes = kubernetes or KubernetesApi(self.clock, seeded_random(seed))
        self.net = Loopback({CLOUD: self.simulator.app, CLOUD_FOR_TESTS: self.simulator.app, KUBE: self.kubernetes.app})
        self.kube = LeanClient(transport=self.net, base_url=f"http://{KUBE}", timeout=30)
        self.cloud = LeanClient(transport=self.net, base_url=f"http://{CLOUD_FOR_TESTS}", timeout=30)
        self.log = io.StringIO()
        self._replica_count = replicas or REPLICAS.get()
        self._balancer = seeded_random(seed)
        self.replicas: list[assembly.OperatorApp] = []
        """The replicas that get Metacontroller's calls."""
        self.environ = {
            "ARUBA_REPLICAS": str(self._replica_count),
            "ARUBA_API_GATEWAY": f"http://{CLOUD}",
            "ARUBA_KEYCLOAK_URL": f"http://{CLOUD}/auth",
            "ARUBA_CLIENT_ID": "aruba-local",
            "ARUBA_CLIENT_SECRET": "aruba-local-secret",
            **(environ or {}),
        }
        self._delivery = delivery
        self.operator = self.start_hooks()
        self.metacontroller = self.new_metacontroller()

    @property
    def plurals(self) -> dict[str, str]:
        """The kinds that run, with their plurals."""
        return {kind.names.kind: kind.names.plural for kind in self.catalog}

    def start_hooks(self, host: str = HOOKS) -> assembly.OperatorApp:
        """Replaces all replicas and returns the first. With another host name, starts one more replica there."""
        if host != HOOKS:
            operator = self._new_replica(self.net)
            self.net.hosts[host] = operator.app
            return operator
        self.replicas = [self._new_replica(self.net) for _ in range(self._replica_count)]
        self.net.hosts[HOOKS] = self._call_random_replica
        return self.replicas[0]

    def restart_replica(self, index: int, cloud_net: Loopback | None = None) -> None:
        """Replaces one replica by a new one without caches, which reaches the cloud through `cloud_net`."""
        self.replicas[index].limiter.cancel_all()
        self.replicas[index] = self._new_replica(cloud_net or self.net)

    async def _call_random_replica(self, *request: Any) -> None:
        await self._balancer.choice(self.replicas).app(*request)

    def _new_replica(self, cloud_net: Loopback) -> assembly.OperatorApp:
        settings = Settings.load({}, {}, self.environ).settings
        assert settings is not None
        telemetry = Telemetry(create_logger(self.log, settings.log_level, self.clock.now), Metrics("aruba"))
        return assemble(
            settings,
            kube=LeanClient(transport=self.net, base_url=f"http://{KUBE}"),
            http=AsyncClient(transport=cloud_net),
            clock=self.clock,
            rng=seeded_random(self.seed),
            telemetry=telemetry,
            catalog=self.catalog,
            vault=VaultPort(self.vault, _read_without_thread) if self.vault is not None else None,
        )

    def new_metacontroller(self) -> Metacontroller:
        return Metacontroller(
            composite_controllers(operator_names(self.catalog, f"http://{HOOKS}")),
            kube=LeanClient(transport=self.net, base_url=f"http://{KUBE}", timeout=30),
            hooks=LeanClient(transport=self.net, timeout=None),
            clock=self.clock,
            delivery=self._delivery,
        )

    async def stop_metacontroller(self) -> None:
        """Stops the Metacontroller that `running_system` has started, so that it starts no more passes."""
        self.metacontroller_task.cancel()
        await asyncio.gather(self.metacontroller_task, return_exceptions=True)

    async def prepare(self) -> None:
        """Installs the CRDs. Call it before Metacontroller starts."""
        await install_crds(self.kube, _crds(self.catalog))

    # actions of a user

    async def apply(self, *objects: Object) -> None:
        """Creates the objects in this order. Fails if the API server rejects one."""
        for item in objects:
            assert item["kind"] in (*self.plurals, SCHEDULE.kind), (
                f"{item['kind']} is not started: name it in the marker `kinds`"
            )
            await self.ensure_namespace(item["metadata"].setdefault("namespace", "default"))
            if item["kind"] == "VPNTunnel":
                await self._create_tunnel_secret(item)
            response = await self.kube.post(_path(item["kind"], item["metadata"]["namespace"]), json=item)
            assert response.status_code == 201, response.text

    async def apply_until_active(self, *objects: Object, within: float | None = None) -> None:
        """Creates the objects, and waits until all objects of the system are Active."""
        await self.apply(*objects)
        await self.until(self.all_active, within)

    async def _create_tunnel_secret(self, tunnel: Object) -> None:
        """Creates the Secret that a tunnel names, if it is missing, so that tests of any kind need not know of it."""
        if named := tunnel["spec"]["psk"].get("secretFrom", {}).get("secretKeyRef"):
            data = {named["key"]: b64encode(b"Canary-0-word").decode()}
            secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": named["name"]}, "data": data}
            path = f"/api/v1/namespaces/{tunnel['metadata']['namespace']}/secrets"
            await self.kube.post(path, json=secret | {"type": PASSWORD})

    async def ensure_namespace(self, name: str) -> None:
        if (await self.kube.get(f"/api/v1/namespaces/{name}")).status_code == 404:
            body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
            response = await self.kube.post("/api/v1/namespaces", json=body)
            assert response.status_code == 201, response.text

    async def get(self, kind: str, name: str, namespace: str = "default") -> Object | None:
        response = await self.kube.get(f"{_path(kind, namespace)}/{name}")
        return response.json() if response.status_code == 200 else None

    async def status(self, kind: str, name: str, namespace: str = "default") -> Object:
        return ((await self.get(kind, name, namespace)) or {}).get("status", {})

    async def list(self, kind: str) -> list[Object]:
        return (await self.kube.get(f"{API}/{_WITH_SCHEDULE[kind]}")).json()["items"]

    async def patch(self, kind: str, name: str, patch: Object, namespace: str = "default") -> Object:
        response = await self.kube.patch(f"{_path(kind, namespace)}/{name}", json=patch, headers=MERGE_PATCH_HEADERS)
        assert response.status_code == 200, response.text
        return response.json()

    async def annotate(self, kind: str, name: str, namespace: str = "default", **annotations: str | None) -> None:
        """Sets the operator's annotations: `delete_policy=` stands for `arubacloud.com/delete-policy`.

        None removes an annotation. The object may be a Namespace, which is created if it is missing.
        """
        values = {f"{GROUP}/{key.replace('_', '-')}": value for key, value in annotations.items()}
        patch = {"metadata": {"annotations": values}}
        if kind == "Namespace":
            await self.ensure_namespace(name)
            response = await self.kube.patch(f"/api/v1/namespaces/{name}", json=patch, headers=MERGE_PATCH_HEADERS)
            assert response.status_code == 200, response.text
        else:
            await self.patch(kind, name, patch, namespace)

    @staticmethod
    def path(item: Object) -> str:
        """Returns the API path of the object's kind in its Namespace."""
        return _path(item["kind"], item["metadata"].get("namespace", "default"))

    async def replace(self, item: Object) -> int:
        """Runs `kubectl replace` with the user's manifest and returns the HTTP status."""
        url = f"{self.path(item)}/{item['metadata']['name']}"
        live = await self.kube.get(url)
        if live.status_code != 200:
            return live.status_code
        version = {"resourceVersion": live.json()["metadata"]["resourceVersion"]}
        return (await self.kube.put(url, json={**item, "metadata": {**item["metadata"], **version}})).status_code

    async def delete(self, kind: str, name: str, namespace: str = "default") -> None:
        response = await self.kube.delete(f"{_path(kind, namespace)}/{name}")
        assert response.status_code in (200, 202), response.text

    async def delete_and_wait(
        self, kind: str, name: str, namespace: str = "default", within: float | None = None
    ) -> None:
        await self.delete(kind, name, namespace)
        await self.until_gone(kind, name, namespace, within)

    # checks

    async def until_gone(self, kind: str, name: str, namespace: str = "default", within: float | None = None) -> None:
        async def is_gone() -> bool:
            return await self.get(kind, name, namespace) is None

        await self.until(is_gone, within)

    async def until_reason(
        self, kind: str, name: str, reason: str, namespace: str = "default", within: float | None = None
    ) -> Object:
        """Waits until the object's condition Ready has this reason, and returns the object."""

        async def object_with_reason() -> Object | None:
            item = await self.get(kind, name, namespace) or {}
            conditions = item.get("status", {}).get("conditions", ())
            return item if any((each["type"], each["reason"]) == ("Ready", reason) for each in conditions) else None

        return await self.until(object_with_reason, within)

    async def all_active(self) -> bool:
        """Checks that every object is Active for its current generation."""
        found = [(item["metadata"]["generation"], item.get("status", {})) for item in await self.objects()]
        return all((status.get("phase"), status.get("observedGeneration")) == ("Active", now) for now, status in found)

    async def all_gone(self) -> bool:
        return not await self.objects()

    async def objects(self) -> list[Object]:
        """Returns all objects of the operator's kinds. Reads the store directly, since tests poll this often."""
        store = self.kubernetes._store
        return [item for plural in self.plurals.values() for item in store.objects(f"{plural}.{GROUP}")]

    async def describe(self) -> str:
        """Returns every object's phase and message, the last calls and the log, for a failing test."""
        lines = []
        for item in await self.objects():
            status = item.get("status", {})
            name = f"{item['kind']} {item['metadata']['namespace']}/{item['metadata']['name']}"
            lines.append(f"{name}: {status.get('phase')} {status.get('resourceID', '')} {status.get('message', '')}")
        calls = await self.calls()
        lines += [f"{c['n']} {c['method']} {c['path']} {c['status']}" for c in calls[-15:]]
        return "\n".join(lines) + "\n" + self.log.getvalue()[-3000:]

    async def calls(self, since: int = 0, method: str = "", path: str = "") -> list[Object]:
        """Returns the calls to the cloud API, without token requests.

        `since` is the serial number `n` of a call, and `path` is a regular expression.
        """
        rows = (await self.cloud.get(f"{ADMIN_PATH}/calls?since={since}")).json()
        return [
            row
            for row in rows
            if row["path"] != token_path() and (not method or row["method"] == method) and re.search(path, row["path"])
        ]

    async def writes(self, since: int = 0) -> list[Object]:
        """Returns the calls to the cloud API that are not a GET."""
        return [row for row in await self.calls(since) if row["method"] != "GET"]

    async def resources(self, kind: str = "", include_deleted: bool = False) -> list[Object]:
        """Returns the resources of the simulated cloud. `include_deleted` includes the deleted ones."""
        rows = (await self.cloud.get(f"{ADMIN_PATH}/state{'?all=1' if include_deleted else ''}")).json()["resources"]
        rows = [tag_in_name.split_off_tag(row) if row["kind"] in tag_in_name.KINDS else row for row in rows]
        return [row for row in rows if not kind or row["kind"] == kind]

    async def admin(self, method: str, path: str, body: Any = None) -> Any:
        """Calls the admin API of the simulated cloud, which changes resources without the rules of the public API."""
        if path == "resources" and body["kind"] in tag_in_name.KINDS:
            body = tag_in_name.with_tag_in_name(body)
        if path.startswith("resources/") and {"name", "tags"} & set((body or {}).get("metadata", ())):
            for row in await self.resources():
                if path == f"resources/{row['id']}" and row["kind"] in tag_in_name.KINDS:
                    named = {"name": row["name"], "tags": row["tags"]} | body["metadata"]
                    body = body | {"metadata": tag_in_name.with_tag_in_name(named)}
        response = await self.cloud.request(method, f"{ADMIN_PATH}/{path}", json=body)
        assert response.status_code < 300, response.text
        return response.json() if response.content else None

    async def inject_faults(self, *faults: Object) -> None:
        """Adds rules to the simulated cloud: `match` selects requests, and `then` is the response to them."""
        await self.admin("POST", "faults", list(faults))

    async def set_quirks(self, **quirks: Any) -> None:
        """Changes lasting behaviour of the simulated cloud, such as a delay of its lists."""
        await self.admin("POST", "quirks", quirks)

    async def events(self, **filters: str) -> list[Object]:
        """Returns the Events that match the filters of `read_events`."""
        return await read_events(self.kube, **filters)

    async def event_messages(self, **filters: str) -> list[str]:
        return [event["message"] for event in await self.events(**filters)]


async def _read_without_thread(read: Callable[[str], Any], tenant: str) -> Any:
    """Replaces the worker threads, which do not follow virtual time."""
    return read(tenant)


def with_referenced(kinds: Iterable[str]) -> frozenset[str]:
    """Returns these kinds and all that they refer to or need, directly or not."""
    found = frozenset(kinds)
    more = found | {field.to.kind for name in found for field in _ALL[name].references if field.to is not None}
    more |= {needed.kind for name in found for needed in _ALL[name].prerequisites}
    return found if more == found else with_referenced(more)


@cache
def _catalog(kinds: frozenset[str]) -> Catalog:
    return Catalog(kind for kind in _ALL if kind.names.kind in kinds)


@cache
def _crds(catalog: Catalog) -> tuple[bytes, ...]:
    return encode_crds(crds(catalog))


def _path(kind: str, namespace: str) -> str:
    return f"{API}/namespaces/{namespace}/{_WITH_SCHEDULE[kind]}"


class _LoopGuard:
    """Rejects webhook calls when too many arrive at one moment.

    In virtual time a loop of status writes takes no time, so the test would hang instead of failing.
    """

    CALLS_PER_OBJECT = 15
    """The limit at one moment, which is more than twice the need. A system with fewer than ten objects gets 150."""

    def __init__(self, system: System) -> None:
        self.first_rejection = ""
        self._system, self._send = system, system.net.handle_async_request
        self._moment, self._count = -1.0, 0

    async def __call__(self, request: Request) -> Response:
        if request.url.host == HOOKS:
            now = self._system.clock.monotonic()
            self._moment, self._count = now, self._count + 1 if now == self._moment else 1
            needed_objects = self._count / self.CALLS_PER_OBJECT
            if self.first_rejection or (needed_objects > 10 and needed_objects > len(await self._system.objects())):
                self.first_rejection = self.first_rejection or f"{request.url} at {self._system.clock.now()}"
                raise ConnectError("too many hook calls at one moment", request=request)
        return await self._send(request)


@asynccontextmanager
async def running_system(
    before_start: Callable[[System], Awaitable[None]] | None = None, **options: Any
) -> AsyncIterator[System]:
    """Starts a complete system and stops it at the end. Fails if the webhooks are called in an endless loop.

    `before_start` runs when the CRDs exist, before the first pass.
    """
    system = System(**options)
    guard = system.net.handle_async_request = _LoopGuard(system)  # type: ignore[method-assign]
    await system.prepare()
    if before_start:
        await before_start(system)
    system.metacontroller_task = asyncio.ensure_future(system.metacontroller.run())
    try:
        async with asyncio.timeout(300):
            await system.metacontroller.started()
        yield system
    finally:
        await system.stop_metacontroller()
        await system.kubernetes.aclose()
        for replica in (system.operator, *system.replicas):
            replica.limiter.cancel_all()
        await asyncio.sleep(0)
        assert not guard.first_rejection, f"endless passes: {guard.first_rejection}\n{await system.describe()}"
