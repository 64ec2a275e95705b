"""The engine's interface to the cloud of a `World`, and the weather: the result of each sort of call during one pass.

The real classifier creates the failures from responses of the API. `ports` creates one instance for each pass.
"""

from __future__ import annotations

import json
from copy import deepcopy
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from hooks.aruba.cloud.errors import classify_response
from hooks.aruba.model.asker import Requester
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.wire import Call, Listing, ProjectVisibility, Reading
from hooks.common.deadline import Deadline
from tests.properties.no_dead_ends.world import World, live_of, row_of
from tests.support.time import EPOCH
from tests.support.types import Object

LATE = 20.0
"""The longest delay until reads show a new resource, which is shorter than the propagation window."""


class Weather(NamedTuple):
    """The result of each sort of call during one pass. `good` means success."""

    post: str = "good"
    put: str = "good"
    delete: str = "good"
    read: str = "good"
    patch: str = "good"
    look: str = "good"
    family: str = "good"
    answer: str = "good"


def _refused(status: int, **body: Any) -> Failure:
    document = {"title": "Refused", "status": status, **body}
    return classify_response(status, {"content-type": "application/problem+json"}, json.dumps(document).encode())


FAILURES = {
    "semantic": _refused(400, errors=[{"field": "Tag", "message": "not this one"}]),
    "not ready": _refused(400, detail="vpc not in valid status"),
    "account": _refused(400, errors=[{"field": "Ecommerce.OrderId", "message": "invalid"}]),
    "forbidden": _refused(403),
    "odd": _refused(402),
    "not found": _refused(404),
    "conflict": _refused(409),
    "throttled": classify_response(429, {"Retry-After": "7"}, b""),
    "away": classify_response(503, {}, b"<html>502</html>"),
    "lost": Failure(Cause.TECHNICAL, "cloud.test: connection lost"),
    "late": Failure(Cause.TECHNICAL, "cloud.test: connection lost"),
    "unauthorized": _refused(401),
}
WORKS = ("good", "thin", "lost", "late", "lingers")
"""The weathers in which a write still takes effect."""


class Clock:
    def __init__(self, world: World) -> None:
        self._world = world

    def now(self) -> datetime:
        return EPOCH + timedelta(seconds=self._world.now)

    def monotonic(self) -> float:
        return self._world.now


class CloudSide:
    """Reads always show the current state, except for delayed resources. `used` has the sorts of calls made."""

    def __init__(self, world: World, weather: Weather, used: set[str]) -> None:
        self._world = world
        self._weather = weather
        self._used = used
        self._clock = Clock(world)

    def begin_pass(self, requester: Requester) -> None:
        """Does nothing: passes do not compete here."""

    async def admit_write(self, tenant: str, deadline: Deadline) -> Failure | None:
        return None

    async def reserve(self, tenant: str, deadline: Deadline) -> Failure | None:
        return None

    async def list_resources(
        self, tenant: str, path: str, since: datetime, deadline: Deadline, *, proof: bool
    ) -> Listing | Failure:
        self._used.add("read")
        failure = FAILURES.get(self._weather.read)
        if failure is not None:
            return failure
        blind = path != "/projects" and self._around() is not ProjectVisibility.PROJECT_EXISTS
        rows = () if blind else tuple(live_of(row) for row in self._rows(path))
        return Listing(rows, self._weather.read != "incomplete", self._clock.now())

    async def get_resource(
        self, tenant: str, path: str, resource_id: str, since: datetime, deadline: Deadline, *, proof: bool
    ) -> Reading | Failure:
        self._used.add("read")
        failure = FAILURES.get(self._weather.read)
        if failure is not None:
            return failure
        rows = self._rows(path) if self._around() is ProjectVisibility.PROJECT_EXISTS else []
        found = next((live_of(row) for row in rows if row["id"] == resource_id.lower()), None)
        return Reading(found, self._clock.now())

    async def account(self, tenant: str, deadline: Deadline) -> str:
        return "account"

    async def project_visibility(
        self, tenant: str, path: str, resource_id: str, since: datetime, deadline: Deadline
    ) -> ProjectVisibility | Failure:
        return FAILURES.get(self._weather.read) or self._around()

    async def write(self, tenant: str, call: Call, deadline: Deadline, leave_by: float | None = None) -> Live | Failure:
        sort, write = self._write(call)
        self._used.add(sort)
        if self._around() is not ProjectVisibility.PROJECT_EXISTS:
            return FAILURES["not found"]
        weather = "not ready" if _in_the_way(self._world, sort, call) else getattr(self._weather, sort)
        row = write(call, weather) if weather in WORKS else None
        if weather in FAILURES:
            return FAILURES[weather]
        if sort == "delete" and row is None:
            return FAILURES["not found"]
        return Live({}) if weather == "thin" or row is None else live_of(row)

    def _write(self, call: Call) -> tuple[str, Any]:
        if call.method == "DELETE":
            return "delete", self._remove
        own = {row["id"] for row in self._world.rows if row["kind"] == self._world.kind}
        if call.method == "POST" and not own & set(call.path.split("/")[-2:]):
            return "post", self._make
        return "put", self._change

    def _around(self) -> ProjectVisibility:
        """Returns the visibility. For a project itself it is wrong only if the whole tenant looks empty."""
        found = {"nothing": ProjectVisibility.NOTHING_VISIBLE, "project gone": ProjectVisibility.PROJECT_GONE}.get(
            self._weather.read, ProjectVisibility.PROJECT_EXISTS
        )
        return (
            ProjectVisibility.PROJECT_EXISTS
            if self._world.kind == "Project" and found is ProjectVisibility.PROJECT_GONE
            else found
        )

    def _rows(self, path: str) -> list[Object]:
        if path.endswith("/resources"):
            return [row for row in self._world.rows if row["path"].startswith(path.removesuffix("/resources") + "/")]
        return [row for row in self._world.rows if row["path"] == path and self._world.shown(row)]

    def _make(self, call: Call, weather: str) -> Object:
        assert call.body is not None
        world, metadata = self._world, call.body["metadata"]
        shows = world.now + (LATE if weather == "late" else 0.0)
        properties = _shown(world.kind, call.body["properties"])
        row = row_of(world.kind, call.path, world.new_id(), metadata["name"], metadata["tags"], properties, shows)
        if world.kind != "Project":
            row["state"] = "InCreation"
        world.rows.append(row)
        return row

    def _change(self, call: Call, weather: str) -> Object | None:
        path, _, last = call.path.rpartition("/")
        row = self._find(last if call.method == "PUT" else last_segment(path))
        if row is None or call.body is None:
            return row
        if call.method == "PUT":
            row["tags"] = call.body["metadata"].get("tags", row["tags"])
            row["properties"] |= call.body.get("properties", {})
        else:
            _moved(row["properties"], call.body)
        if row["kind"] != "Project":
            row["state"] = "Updating"
        return row

    def _remove(self, call: Call, weather: str) -> Object | None:
        row = self._find(last_segment(call.path))
        if row is None:
            return None
        if row["kind"] == "Project":
            self._world.rows.remove(row)
        elif weather != "lingers":
            row["state"] = "Deleting"
        else:
            row["lingers"] = True
        return row

    def _find(self, resource_id: str) -> Object | None:
        return next((row for row in self._world.rows if row["id"] == resource_id), None)


def _in_the_way(world: World, sort: str, call: Call) -> bool:
    """Checks whether the cloud rejects a call: a resource with contents or a snapshot cannot be deleted, and one in use
    cannot be attached.
    """
    if sort == "delete":
        inside = any(row["path"].startswith(f"{call.path}/") for row in world.rows)
        return inside or any(_named(row, "volume") == last_segment(call.path) for row in world.rows)
    held = [row["id"] for row in world.rows if row["properties"].get("linkedResources") and row["id"].startswith("of-")]
    return any(f'/{item}"' in json.dumps(call.body) for item in held)


def _named(row: Object, name: str) -> str:
    found = row["properties"].get(name)
    return last_segment(found.get("uri")) if isinstance(found, dict) else ""


def _shown(kind: str, sent: Object) -> Object:
    """Returns the properties of a response. For a server they have another structure than in the request (api §8.9)."""
    if kind != "CloudServer":
        return deepcopy(sent)
    kept = {name: sent[name] for name in ("dataCenter", "vpc", "keyPair", "bootVolume")}
    links = [*sent["securityGroups"], *([sent["elasticIp"]] if "elasticIp" in sent else []), sent["bootVolume"]]
    cards = [{"subnet": subnet["uri"]} for subnet in sent["subnets"]]
    shown = {"flavor": {"name": sent["flavorName"]}, "networkInterfaces": cards, "linkedResources": links}
    return deepcopy({**kept, **shown})


def _moved(properties: Object, body: Object) -> None:
    """Adds and removes links of a server."""
    for name, uris in body.items():
        for item in uris:
            if name == "subnetsToAssociate":
                properties["networkInterfaces"].append({"subnet": item["uri"]})
            elif name == "subnetsToDisassociate":
                properties["networkInterfaces"].remove({"subnet": item["uri"]})
            elif name.endswith(("Attach", "ToAssociate")):
                properties["linkedResources"].append(dict(item))
            else:
                properties["linkedResources"] = [
                    link
                    for link in properties["linkedResources"]
                    if last_segment(link["uri"]) != last_segment(item["uri"])
                ]
