"""An exhaustive search of "Identity by name" in the protocol of `hooks.aruba.engine`, with the whole engine.

Objects are applied, settle, and are deleted, in a cloud in memory. A *point* is each request to the cloud, each write
to Kubernetes and each reply. The search runs this lifecycle with every choice of up to `depth` disturbances at any of
its points. It leaves out two things that no client of this API can notice: a person replaces the resource between the
last read and a DELETE, or within the window of its creation, before the first read.
"""

from __future__ import annotations

from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any, NamedTuple

from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.engine.reconcile import reconcile
from hooks.aruba.kinds import discover
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from hooks.aruba.model.ports import Ports
from hooks.aruba.model.wire import Listing, Reading
from hooks.aruba.planning.shadow_cluster import ShadowObjects
from hooks.common.kube_types.keys import Key
from hooks.common.times import format_time
from hooks.common.webhook_api.replies import FinalizeReply, RetryLater
from hooks.common.webhook_api.requests import Parent, SyncCall
from tests.properties.exploration import CloudWithoutLimits
from tests.support.manifests import cloud_object, ref

START = datetime(2026, 1, 1, tzinfo=UTC)
CATALOG, SETTINGS = discover(), EngineSettings()
PERSON = "person"
PATH = "/projects/p/providers/Aruba.Database/dbaas/{}/{}"  # gets the ID of a DBaaS and the name of a collection
PASSWORD = {"passwordFrom": {"secretKeyRef": {"name": "word", "key": "word"}}}
SPECS = {"DBaaSDatabase": {"name": "shop"}, "DBaaSUser": {"username": "shop", **PASSWORD}}
AT_REQUEST = ("kill", "person creates", "person replaces")
DISTURBANCES = {
    "GET": AT_REQUEST,
    # There is no resource yet that a person could replace.
    "POST": (*AT_REQUEST[:2], "fails without effect", "response lost"),
    "PUT": ("kill",),
    "DELETE": ("kill", "response lost"),
    "PATCH": ("kill",),
    "reply": ("kill", "person creates much later"),
}
"""What can happen at each type of point."""


class Scenario(NamedTuple):
    """`services` has the DBaaS of each object, the oldest object first. All ask for the same name."""

    kind: str = "DBaaSDatabase"
    services: tuple[str, ...] = ("one",)
    depth: int = 2
    max_distance: int | None = 2
    """How many points after a disturbance the next may come. That is enough to notice each missing rule."""


class Resource(NamedTuple):
    created: datetime
    creator: str
    is_indistinguishable: bool = False
    """A person has created it during a request with an unknown result, so nothing tells it from the operator's."""


class KilledError(Exception):
    """The webhook process is killed in the middle of a pass."""


class FakeKubernetes(ShadowObjects):
    run: SimulatedRun

    async def patch_metadata(self, *args: Any, **named: Any) -> Any:
        self.run.reach_point("PATCH")
        return await super().patch_metadata(*args, **named)


class SimulatedRun(CloudWithoutLimits):
    """One lifecycle, with `disturbances` by the number of their point. It is the engine's clock and cloud."""

    def __init__(self, scenario: Scenario, disturbances: dict[int, str]) -> None:
        self.scenario, self.disturbances, self.kind = scenario, disturbances, CATALOG[scenario.kind]
        self.time, self.points, self.violations, self.resources = START, [], [], {}
        self.actor, self.request_time, self.was_interrupted, self.killed = "", None, False, False
        parents = [_active("Project", "p", {})]
        parents += [_active("DBaaS", name, {"projectReference": ref("p")}) for name in dict.fromkeys(scenario.services)]
        self.kube = FakeKubernetes(CATALOG, parents, {"default": {"metadata": {"name": "default"}}})
        self.kube.run = self
        self.keys = [
            self.kube.apply(
                cloud_object(scenario.kind, f"object-{age}", {"dbaasReference": ref(service), **SPECS[scenario.kind]}),
                format_time(START - timedelta(seconds=9 - age)),  # the first object is the oldest
            )
            for age, service in enumerate(scenario.services)
        ]

    async def run_lifecycle(self) -> None:
        await self._settle()
        active = [key for key in self.keys if self._status(key).get("phase") == "Active"]
        for key in active:
            row = self.resources.get(path := self._path(self.scenario.services[self.keys.index(key)]))
            has_row = row and self._status(key)["resourceID"] == self._live(path).id
            if has_row and row.creator == PERSON and not row.is_indistinguishable:
                self.violations.append("Active with the resource of a person")
        if len(active) > len(set(self.scenario.services)):
            self.violations.append("two objects with one resource")
        oldest = [self.keys[self.scenario.services.index(service)] for service in dict.fromkeys(self.scenario.services)]
        if not self.disturbances and active != oldest:
            self.violations.append("the oldest object has not got the name")
        self.kube.delete_all(filter(None, map(self.kube.get, self.keys)), ())
        self.kube.set_deletion_timestamps(format_time(self.time))
        await self._settle()
        by_person = any(item.startswith(PERSON) for item in self.disturbances.values())
        if not by_person and any(map(self.kube.get, self.keys)):
            self.violations.append("the deletion does not end")
        # After an interruption, a database is kept, because it holds data.
        if not by_person and self.resources and not (self.was_interrupted and not self.kind.recreate):
            self.violations.append("a resource is left behind")

    async def _settle(self) -> None:
        """Runs passes, the youngest object first. After a round without changes, it skips the create window."""
        quiet = 0  # rounds in a row without a change
        while quiet < 2 and self.time < START + timedelta(hours=3):
            before = [self.kube.get(key) for key in self.keys]
            for key in reversed(self.keys):
                with suppress(KilledError):
                    await self._pass(key)
            quiet = quiet + 1 if before == [self.kube.get(key) for key in self.keys] and not self.killed else 0
            # 130 s are more than two create windows of 60 s.
            self.time, self.killed = self.time + timedelta(seconds=130 if quiet else 2), False

    async def _pass(self, key: Key) -> None:
        if (item := self.kube.get(key)) is None:
            return
        parent, self.actor = Parent.model_validate(item), key.name
        related = self.kube.watch_related(key, parent)
        call = SyncCall(parent=parent, related=related, finalizing=key in self.kube.deleted)
        ports = Ports(self, self.kube, self)
        reply = await reconcile(self.kind, CATALOG, call, ports, SETTINGS)
        if isinstance(reply, FinalizeReply) and reply.finalized:
            self.kube.remove(key)
        elif not isinstance(reply, RetryLater) and reply.status != item.get("status"):
            self.reach_point("reply")
            self.kube.write_status(key, reply.status)

    def reach_point(self, what: str, path: str = "") -> str:
        """Counts a point, causes its disturbance, and returns the name of that disturbance."""
        disturbance = self.disturbances.get(len(self.points), "")
        self.points.append(what)
        if disturbance == "kill":
            self.was_interrupted = self.killed = True
            raise KilledError
        if disturbance == "person creates much later":
            self.time += timedelta(minutes=5)
        path = strip_id_suffix(path) or self._path(self.scenario.services[0])
        in_window = bool(self.request_time and self.time < self.request_time + SETTINGS.create_window)
        live = self._live(path)
        recorded = [self._status(key).get("resourceID") for key in self.keys]
        is_unrecorded = in_window and (live and live.id) not in recorded
        replaces = disturbance == "person replaces"
        if disturbance.startswith(PERSON) and (path in self.resources) == replaces and not (replaces and is_unrecorded):
            self.time += timedelta(seconds=1)  # the API shows whole seconds at worst
            self.resources[path] = Resource(self.time, PERSON, is_indistinguishable=in_window and not replaces)
        return disturbance

    def _path(self, service: str) -> str:
        return PATH.format(service, self.kind.collection.name)

    def _status(self, key: Key) -> dict[str, Any]:
        return (self.kube.get(key) or {}).get("status") or {}

    def _live(self, path: str) -> Live | None:
        shape, row = self.kind.collection.by_name, self.resources.get(path)
        # `shape.at` is the member with the name.
        return row and shape.live(path, {shape.at: "shop", "creationDate": format_time(row.created)})

    def now(self) -> datetime:
        return self.time

    def monotonic(self) -> float:
        return (self.time - START).total_seconds()

    async def reserve(self, *_: object) -> None:
        self.request_time = self.time  # from here on, a pass that dies leaves the result of its request unknown

    async def list_resources(self, _tenant: str, path: str, *_: object, proof: bool) -> Listing:
        listing = Listing(tuple(filter(None, [self._live(path)])), complete=True, started=self.time)
        self.reach_point("GET", path)  # a shared reading can be out of date
        return listing

    async def get_resource(self, _tenant: str, path: str, wanted: str, *_: object, proof: bool) -> Reading:
        earlier = self._live(path)
        self.reach_point("GET", path)
        live = self._live(path) if proof else earlier
        return Reading(live if live and wanted in (live.id, live.name) else None, self.time)

    async def write(self, _tenant: str, call: Any, *_: object) -> Live | Failure:
        path = "/".join(strip_id_suffix(call.path).split("/")[:8])  # the path of the collection
        disturbance, row = self.reach_point(call.method, path), self.resources.get(path)
        unknown = Failure(Cause.TECHNICAL, "no response")
        if disturbance == "fails without effect":
            return unknown
        if call.method == "POST" and row is None:
            self.resources[path] = Resource(self.time, self.actor)
        elif call.method != "POST" and row is not None:
            if row.creator == PERSON and not (row.is_indistinguishable and self.kind.recreate):
                self.violations.append(f"{call.method} of a person's resource")
            if call.method == "DELETE":
                del self.resources[path]
        if disturbance == "response lost":
            self.was_interrupted = True
            return unknown
        # `sent` is also False for a request that the API has refused.
        refused = Failure(Cause.CONFLICT, "already exists", 409, sent=False)
        return refused if call.method == "POST" and row is not None else Live({})


def _active(kind: str, name: str, spec: dict[str, Any]) -> dict[str, Any]:
    item = cloud_object(kind, name, spec)
    item["metadata"] |= {"uid": name, "generation": 1, "resourceVersion": "1"}
    return item | {"status": {"phase": "Active", "resourceID": name, "projectID": "p"}}


async def search(scenario: Scenario) -> tuple[int, str | None]:
    """Returns the number of runs, and the first violation with its disturbances."""
    plans, runs = [{}], 0
    for _ in range(scenario.depth + 1):
        following = []
        for disturbances in plans:
            run, runs = SimulatedRun(scenario, disturbances), runs + 1
            await run.run_lifecycle()
            if run.violations:
                return runs, f"{run.violations[0]}: {[(at, run.points[at], name) for at, name in disturbances.items()]}"
            first = max(disturbances, default=-1) + 1
            for at in range(first, len(run.points))[: scenario.max_distance if disturbances else None]:
                following += (disturbances | {at: name} for name in DISTURBANCES[run.points[at]])
        plans = following
    return runs, None
