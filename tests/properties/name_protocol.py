"""Exhaustive check of identity by name (protocol §17), with the whole engine on a cloud in memory.

Objects are applied, come to rest, and are deleted. A *point* is each request to the cloud, each write to Kubernetes and
each reply. The search plays this life with every choice of up to `depth` disturbances at any of its points. It leaves
out two things that no client of this API can notice: a person replaces the resource between the last read and a DELETE,
or within the window of its creation, before the first read.
"""

from __future__ import annotations

from collections.abc import Iterator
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
from hooks.aruba.model.wire import Listing, ProjectVisibility, Reading
from hooks.aruba.planning.shadow_cluster import ShadowObjects
from hooks.common.deadline import Deadline
from hooks.common.times import format_time
from hooks.common.webhook_api.replies import FinalizeReply, RetryLater
from hooks.common.webhook_api.requests import Parent, SyncCall
from tests.support.manifests import make, ref

START = datetime(2026, 1, 1, tzinfo=UTC)
CATALOG, SETTINGS = discover(), EngineSettings()
PERSON = "person"
PATH = "/projects/p/providers/Aruba.Database/dbaas/{}/{}"
ROUNDS = 9
PASSWORD = {"passwordFrom": {"secretKeyRef": {"name": "word", "key": "word"}}}
SPECS = {"DBaaSDatabase": {"name": "shop"}, "DBaaSUser": {"username": "shop", **PASSWORD}}
AT_REQUEST = ("kill", "person creates", "person replaces")
DISTURBANCES = {
    "GET": AT_REQUEST,
    "POST": (*AT_REQUEST[:2], "fails unclearly", "answer lost"),
    "PUT": ("kill",),
    "DELETE": ("kill", "answer lost"),
    "PATCH": ("kill",),
    "reply": ("kill", "person creates much later"),
}


class Scene(NamedTuple):
    """`services` has the DBaaS of each object, the oldest object first. All ask for the same name."""

    kind: str = "DBaaSDatabase"
    services: tuple[str, ...] = ("one",)
    depth: int = 2


class Row(NamedTuple):
    created: datetime
    maker: str
    alike: bool = False
    """A person has made it during a request with an unknown result, so nothing tells it from the operator's."""


class Killed(Exception):
    pass


class Kube(ShadowObjects):
    life: Life

    async def patch_metadata(self, *args: Any, **named: Any) -> Any:
        self.life.point("PATCH")
        return await super().patch_metadata(*args, **named)


class Life:
    """One run. It is the clock and the cloud of the engine."""

    def __init__(self, scene: Scene, script: dict[int, str]) -> None:
        self.scene, self.script, self.kind = scene, script, CATALOG[scene.kind]
        self.at, self.points, self.faults, self.rows = START, [], [], {}
        self.actor, self.unclear, self.lost, self.killed = "", None, False, False
        parents = [_active("Project", "p", {})]
        parents += [_active("DBaaS", name, {"projectReference": ref("p")}) for name in dict.fromkeys(scene.services)]
        self.kube = Kube(CATALOG, parents, {"default": {"metadata": {"name": "default"}}})
        self.kube.life = self
        self.keys = [
            self.kube.apply(
                make(scene.kind, f"object-{age}", {"dbaasReference": ref(service), **SPECS[scene.kind]}),
                format_time(START - timedelta(seconds=9 - age)),
            )
            for age, service in enumerate(scene.services)
        ]

    async def play(self) -> None:
        await self._settle()
        active = [key for key in self.keys if self._status(key).get("phase") == "Active"]
        for key in active:
            row = self.rows.get(path := self._path(self.scene.services[self.keys.index(key)]))
            has = row and self._status(key)["resourceID"] == self._live(path).id
            if has and row.maker == PERSON and not row.alike:
                self.faults.append("Active with the resource of a person")
        if len(active) > len(set(self.scene.services)):
            self.faults.append("two objects with one resource")
        oldest = [self.keys[self.scene.services.index(fromkey)] for fromkey in dict.fromkeys(self.scene.services)]
        if not self.script and active != oldest:
            self.faults.append("the oldest object has not got the name")
        self.kube.delete_all(filter(None, map(self.kube.get, self.keys)), ())
        self.kube.set_deletion_timestamps(format_time(self.at))
        await self._settle()
        by_person = any(item.startswith(PERSON) for item in self.script.values())
        if not by_person and any(map(self.kube.get, self.keys)):
            self.faults.append("the deletion does not end")
        if not by_person and self.rows and not (self.lost and not self.kind.recreate):
            self.faults.append("a resource is left behind")

    async def _settle(self) -> None:
        """The youngest object goes first. A round that changes nothing is followed by one after the create window."""
        quiet = 0
        while quiet < 2 and self.at < START + timedelta(hours=3):
            before = [self.kube.get(key) for key in self.keys]
            for key in reversed(self.keys):
                with suppress(Killed):
                    await self._pass(key)
            quiet = quiet + 1 if before == [self.kube.get(key) for key in self.keys] and not self.killed else 0
            self.at, self.killed = self.at + timedelta(seconds=130 if quiet else 2), False

    async def _pass(self, key: tuple[str, str, str]) -> None:
        if (item := self.kube.get(key)) is None:
            return
        parent, self.actor = Parent.model_validate(item), key[2]
        call = SyncCall(
            parent=parent, related=self.kube.watch_related(key, parent), finalizing=key in self.kube.deleted
        )
        reply = await reconcile(self.kind, CATALOG, call, Ports(self, self.kube, self), SETTINGS, Deadline(1e12))
        if isinstance(reply, FinalizeReply) and reply.finalized:
            self.kube.remove(key)
        elif not isinstance(reply, RetryLater) and reply.status != item.get("status"):
            self.point("reply")
            self.kube.write_status(key, reply.status)

    def point(self, what: str, path: str = "") -> str:
        disturbance = self.script.get(len(self.points), "")
        self.points.append(what)
        if disturbance == "kill":
            self.lost = self.killed = True
            raise Killed
        if disturbance == "person creates much later":
            self.at += timedelta(minutes=5)
        path = strip_id_suffix(path) or self._path(self.scene.services[0])
        during = bool(self.unclear and self.at < self.unclear + SETTINGS.create_window)
        live = self._live(path)
        unseen = during and all(self._status(key).get("resourceID") != (live and live.id) for key in self.keys)
        replaces = disturbance == "person replaces"
        if disturbance.startswith(PERSON) and (path in self.rows) == replaces and not (replaces and unseen):
            self.at += timedelta(seconds=1)  # the API shows whole seconds at worst
            self.rows[path] = Row(self.at, PERSON, alike=during and not replaces)
        return disturbance

    def _path(self, service: str) -> str:
        return PATH.format(service, self.kind.collection.name)

    def _status(self, key: tuple[str, str, str]) -> dict[str, Any]:
        return (self.kube.get(key) or {}).get("status") or {}

    def _live(self, path: str) -> Live | None:
        shape, row = self.kind.collection.by_name, self.rows.get(path)
        return row and shape.live(path, {shape.at: "shop", "creationDate": format_time(row.created)})

    def now(self) -> datetime:
        return self.at

    def monotonic(self) -> float:
        return (self.at - START).total_seconds()

    def begin_pass(self, requester: object) -> None:
        pass

    async def admit_write(self, *_: object) -> None:
        return None

    async def reserve(self, *_: object) -> None:
        self.unclear = self.at  # from here on, a pass that dies leaves the result of its request unknown

    async def account(self, *_: object) -> str:
        return "account"

    async def project_visibility(self, *_: object) -> ProjectVisibility:
        return ProjectVisibility.PROJECT_EXISTS

    async def list_resources(self, _tenant: str, path: str, *_: object, proof: bool) -> Listing:
        listing = Listing(tuple(filter(None, [self._live(path)])), True, self.at)
        self.point("GET", path)  # a shared reading can be out of date
        return listing

    async def get_resource(self, _tenant: str, path: str, wanted: str, *_: object, proof: bool) -> Reading:
        earlier = self._live(path)
        self.point("GET", path)
        live = self._live(path) if proof else earlier
        return Reading(live if live and wanted in (live.id, live.name) else None, self.at)

    async def write(self, _tenant: str, call: Any, *_: object) -> Live | Failure:
        path = "/".join(strip_id_suffix(call.path).split("/")[:8])
        disturbance, row = self.point(call.method, path), self.rows.get(path)
        unknown = Failure(Cause.TECHNICAL, "no answer")
        if disturbance == "fails unclearly":
            return unknown
        if call.method == "POST" and row is None:
            self.rows[path] = Row(self.at, self.actor)
        elif call.method != "POST" and row is not None:
            if row.maker == PERSON and not (row.alike and self.kind.recreate):
                self.faults.append(f"{call.method} of a person's resource")
            if call.method == "DELETE":
                del self.rows[path]
        if disturbance == "answer lost":
            self.lost = True
            return unknown
        refused = Failure(Cause.CONFLICT, "already exists", 409, sent=False)
        return refused if call.method == "POST" and row is not None else Live({})


def _active(kind: str, name: str, spec: dict[str, Any]) -> dict[str, Any]:
    item = make(kind, name, spec)
    item["metadata"] |= {"uid": name, "generation": 1, "resourceVersion": "1"}
    return item | {"status": {"phase": "Active", "resourceID": name, "projectID": "p"}}


def _longer(script: dict[int, str], points: list[str]) -> Iterator[dict[int, str]]:
    for at in range(max(script, default=-1) + 1, len(points)):
        yield from (script | {at: disturbance} for disturbance in DISTURBANCES[points[at]])


async def search(scene: Scene) -> tuple[int, str | None]:
    """Returns the number of lives, and the first fault with its disturbances."""
    scripts, lives = [{}], 0
    for _ in range(scene.depth + 1):
        following = []
        for script in scripts:
            life, lives = Life(scene, script), lives + 1
            await life.play()
            if life.faults:
                return lives, f"{life.faults[0]}: {[(at, life.points[at], one) for at, one in script.items()]}"
            following += _longer(script, life.points)
        scripts = following
    return lives, None
