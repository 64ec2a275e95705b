"""The engine's interface to the cloud of a `State`. Each pass gets its own instance, with the faults of that pass.

The operator's real classifier creates the failures from responses of the API.
"""

from __future__ import annotations

import json
from copy import deepcopy
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from hooks.aruba.cloud.errors import classify_response
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.wire import Call, Listing, ProjectVisibility, Reading
from tests.properties.exploration import CloudWithoutLimits
from tests.properties.no_dead_ends.state import State, as_api_resource, new_resource
from tests.support.time import EPOCH
from tests.support.types import Object

READ_LAG = 20.0
"""The most seconds until reads show a new resource, which is less than the create window of 60 seconds."""


class CallResults(NamedTuple):
    """The result of each type of call during one pass. The first four types are calls to the cloud."""

    post: str = "ok"
    put: str = "ok"
    delete: str = "ok"
    read: str = "ok"
    kube_patch: str = "ok"
    kube_get: str = "ok"
    kube_related: str = "ok"
    """Reads of dependents, of the Namespace and of the CRD."""
    reply: str = "ok"
    """The reply to Metacontroller."""


def _problem_response(status: int, **body: Any) -> Failure:
    document = {"title": "Refused", "status": status, **body}
    return classify_response(status, {"content-type": "application/problem+json"}, json.dumps(document).encode())


FAILURES = {
    "invalid": _problem_response(400, errors=[{"field": "Tag", "message": "not this one"}]),
    "not ready": _problem_response(400, detail="vpc not in valid status"),
    "order refused": _problem_response(400, errors=[{"field": "Ecommerce.OrderId", "message": "invalid"}]),
    "forbidden": _problem_response(403),
    "unexpected status": _problem_response(402),
    "not found": _problem_response(404),
    "conflict": _problem_response(409),
    "throttled": classify_response(429, {"Retry-After": "7"}, b""),
    "unavailable": classify_response(503, {}, b"<html>502</html>"),
    "lost": Failure(Cause.TECHNICAL, "cloud.test: connection lost"),
    "lost and lagging": Failure(Cause.TECHNICAL, "cloud.test: connection lost"),
    "unauthorized": _problem_response(401),
}
TAKES_EFFECT = ("ok", "empty body", "lost", "lost and lagging", "slow delete")
"""The results with which the cloud carries out a write."""


class Port:
    """What the fakes of one pass share: the state, its clock, the results of calls, and the types of calls made."""

    def __init__(self, state: State, results: CallResults, used: set[str]) -> None:
        self._state, self._results, self._used = state, results, used

    def now(self) -> datetime:
        return EPOCH + timedelta(seconds=self._state.now)

    def monotonic(self) -> float:
        return self._state.now

    def _result(self, call_type: str) -> str:
        self._used.add(call_type)
        return getattr(self._results, call_type)


class FakeCloud(Port, CloudWithoutLimits):
    """Reads always show the current state, except for lagging resources."""

    async def list_resources(self, tenant: str, path: str, *_: object, proof: bool) -> Listing | Failure:
        if failure := FAILURES.get(self._result("read")):
            return failure
        is_hidden = path != "/projects" and self._visibility() is not ProjectVisibility.PROJECT_EXISTS
        rows = () if is_hidden else tuple(as_api_resource(row) for row in self._resources_at(path))
        return Listing(rows, complete=self._results.read != "incomplete", started=self.now())

    async def get_resource(
        self, tenant: str, path: str, resource_id: str, *_: object, proof: bool
    ) -> Reading | Failure:
        if failure := FAILURES.get(self._result("read")):
            return failure
        rows = self._resources_at(path) if self._visibility() is ProjectVisibility.PROJECT_EXISTS else []
        found = next((as_api_resource(row) for row in rows if row["id"] == resource_id.lower()), None)
        return Reading(found, self.now())

    async def project_visibility(self, *_: object) -> ProjectVisibility | Failure:
        return FAILURES.get(self._results.read) or self._visibility()

    async def write(self, tenant: str, call: Call, leave_by: float | None = None) -> Live | Failure:
        call_type, write = self._handler(call)
        result = self._result(call_type)
        if self._visibility() is not ProjectVisibility.PROJECT_EXISTS:
            return FAILURES["not found"]
        result = "not ready" if _is_refused(self._state, call_type, call) else result
        row = write(call, result) if result in TAKES_EFFECT else None
        if result in FAILURES:
            return FAILURES[result]
        if call_type == "delete" and row is None:
            return FAILURES["not found"]
        return Live({}) if result == "empty body" or row is None else as_api_resource(row)

    def _handler(self, call: Call) -> tuple[str, Any]:
        if call.method == "DELETE":
            return "delete", self._delete
        own = {row["id"] for row in self._state.resources if row["kind"] == self._state.kind}
        # A POST to the resource itself is an update.
        if call.method == "POST" and not own & set(call.path.split("/")[-2:]):
            return "post", self._create
        return "put", self._update

    def _visibility(self) -> ProjectVisibility:
        """Returns what the tenant shows of the project. A Project itself is hidden only if nothing is visible."""
        if self._results.read == "nothing visible":
            return ProjectVisibility.NOTHING_VISIBLE
        if self._results.read == "project gone" and self._state.kind != "Project":
            return ProjectVisibility.PROJECT_GONE
        return ProjectVisibility.PROJECT_EXISTS

    def _resources_at(self, path: str) -> list[Object]:
        if path.endswith("/resources"):
            return [row for row in self._state.resources if row["path"].startswith(path.removesuffix("resources"))]
        rows = (row for row in self._state.resources if row["path"] == path and self._state.is_visible(row))
        return [row | {"state": "Reserved"} if self._is_attached(row) else row for row in rows]

    def _is_attached(self, row: Object) -> bool:
        """Whether a server links to this address or volume."""
        servers = (other for other in self._state.resources if other["kind"] == "CloudServer")
        links = (link for server in servers for link in server["properties"].get("linkedResources", ()))
        return row["state"] == "NotUsed" and any(last_segment(link["uri"]) == row["id"] for link in links)

    def _create(self, call: Call, result: str) -> Object:
        state, metadata = self._state, call.body["metadata"]
        visible_at = state.now + (READ_LAG if result == "lost and lagging" else 0.0)
        properties = _response_properties(state.kind, call.body["properties"])
        row = new_resource(
            state.kind, call.path, state.new_id(), metadata["name"], metadata["tags"], properties, visible_at
        )
        if state.kind != "Project":
            row["state"] = "InCreation"
        state.resources.append(row)
        return row

    def _update(self, call: Call, result: str) -> Object | None:
        path, _, last = call.path.rpartition("/")
        is_action = call.method == "POST"
        row = self._find(last_segment(path) if is_action else last)
        if row is None or call.body is None:
            return row
        if not is_action:
            row["tags"] = call.body["metadata"].get("tags", row["tags"])
            row["properties"] |= call.body.get("properties", {})
        else:
            _change_links(row["properties"], call.body)
        if row["kind"] != "Project":
            row["state"] = "Updating"
        return row

    def _delete(self, call: Call, result: str) -> Object | None:
        row = self._find(last_segment(call.path))
        if row is None:
            return None
        if row["kind"] == "Project":
            self._state.resources.remove(row)
        elif result != "slow delete":
            row["state"] = "Deleting"
        else:
            row["slow delete"] = True
        return row

    def _find(self, resource_id: str) -> Object | None:
        return next((row for row in self._state.resources if row["id"] == resource_id), None)


def _is_refused(state: State, call_type: str, call: Call) -> bool:
    """The cloud deletes no resource with contents or a snapshot, and attaches no resource that is in use."""
    if call_type == "delete":
        inside = any(row["path"].startswith(f"{call.path}/") for row in state.resources)
        copied = (row["properties"]["volume"]["uri"] for row in state.resources if "volume" in row["properties"])
        return inside or last_segment(call.path) in map(last_segment, copied)
    in_use = (row["id"] for row in state.resources if row["properties"].get("linkedResources"))
    # The IDs `of-NAME` belong to the resources of related objects.
    return any(f'/{item}"' in json.dumps(call.body) for item in in_use if item.startswith("of-"))


def _response_properties(kind: str, sent: Object) -> Object:
    """Returns the properties of a response. For a server, they have another structure than in the request."""
    if kind != "CloudServer":
        return deepcopy(sent)
    kept = {name: sent[name] for name in ("dataCenter", "vpc", "keyPair", "bootVolume")}
    links = [*sent["securityGroups"], *([sent["elasticIp"]] if "elasticIp" in sent else []), sent["bootVolume"]]
    interfaces = [{"subnet": subnet["uri"]} for subnet in sent["subnets"]]
    derived = {"flavor": {"name": sent["flavorName"]}, "networkInterfaces": interfaces, "linkedResources": links}
    return deepcopy({**kept, **derived})


def _change_links(properties: Object, body: Object) -> None:
    for name, uris in body.items():
        for item in uris:
            if name == "subnetsToAssociate":
                properties["networkInterfaces"].append({"subnet": item["uri"]})
            elif name == "subnetsToDisassociate":
                properties["networkInterfaces"].remove({"subnet": item["uri"]})
            elif name.endswith(("Attach", "ToAssociate")):
                properties["linkedResources"].append(dict(item))
            else:
                links, removed = properties["linkedResources"], last_segment(item["uri"])
                properties["linkedResources"] = [link for link in links if last_segment(link["uri"]) != removed]
