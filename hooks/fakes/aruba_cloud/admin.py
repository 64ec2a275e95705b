"""The admin API of the simulator: tests read and change the simulated cloud through it.

Other tools use these calls, so paths and JSON fields must not change. The app serves them under `ADMIN_PATH`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Literal

from pydantic import BaseModel, ConfigDict, Field, TypeAdapter, ValidationError
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.fakes.aruba_cloud import console
from hooks.fakes.aruba_cloud.calls import format_time
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.console import NewResource, ResourceChange
from hooks.fakes.aruba_cloud.container import kubeconfig, pools
from hooks.fakes.aruba_cloud.database.contents import NamedCollection, delete_now
from hooks.fakes.aruba_cloud.errors import ApiError
from hooks.fakes.aruba_cloud.faults import Fault
from hooks.fakes.aruba_cloud.quirks import Quirks
from hooks.fakes.aruba_cloud.resource import Resource
from hooks.fakes.aruba_cloud.schedule.runs import record_run
from hooks.fakes.aruba_cloud.world import World


class _Body(BaseModel):
    model_config = ConfigDict(extra="forbid")


class Reset(_Body):
    seed: int | None = None


class ClockChange(_Body):
    advance: float | None = Field(None, ge=0)
    mode: Literal["real", "manual"] | None = None


class TokenChange(_Body):
    revoke: str | None = None
    lifetime: float | None = Field(None, ge=0)
    clients: dict[str, str] = Field(default_factory=dict)
    """Secrets by client ID. Each client ID is an account of its own, unless `accounts` has it."""
    accounts: dict[str, str] = Field(default_factory=dict)
    """By client ID: an earlier client ID whose account it shares, as the second key of a rotation does."""


class Kubeconfig(_Body):
    content: str | None = None


class Connection(_Body):
    state: str


class Run(_Body):
    success: bool


_FAULTS = TypeAdapter(list[Fault])
_OBJECT = TypeAdapter(dict[str, Any])


class AdminApi:
    """Handlers of the admin calls. An invalid body returns 400 with the reason."""

    def __init__(self, world: World, collections: Mapping[str, Collection | NamedCollection]) -> None:
        self.world = world
        self.collections = collections

    def routes(self) -> list[Route]:
        return [
            _route("/state", GET=self.state),
            _route("/calls", GET=self.calls),
            _route("/reset", POST=self.reset),
            _route("/clock", GET=self.clock, POST=self.set_clock),
            _route("/faults", GET=self.faults, POST=self.add_faults, DELETE=self.clear_faults),
            _route("/resources", POST=self.add_resource),
            _route("/resources/{id}", POST=self.change_resource, DELETE=self.remove_resource),
            _route("/resources/{id}/password", GET=self.password),
            _route("/resources/{id}/pools", GET=self.pools, POST=self.set_pool),
            _route("/resources/{id}/pools/{name}", DELETE=self.remove_pool),
            _route("/resources/{id}/kubeconfig", GET=self.kubeconfig, POST=self.rotate_kubeconfig),
            _route("/resources/{id}/connection", POST=self.set_connection),
            _route("/resources/{id}/runs", POST=self.add_run),
            _route("/kubeconfig", POST=self.set_kubeconfig),
            _route("/tokens", POST=self.tokens),
            _route("/quirks", GET=self.quirks, POST=self.set_quirks),
        ]

    def state(self, request: Request, body: bytes) -> Any:
        now = self.world.settle()
        include_deleted = request.query_params.get("all", "0") not in ("", "0", "false")
        rows = [to_state_row(item) for item in self.world.store if item.alive or include_deleted]
        return {"now": format_time(now), "resources": rows}

    def calls(self, request: Request, body: bytes) -> Any:
        return self.world.calls.since(int(request.query_params.get("since", "0")))

    def reset(self, request: Request, body: bytes) -> Any:
        change = Reset.model_validate_json(body or b"{}")
        self.world.reset(self.world.seed if change.seed is None else change.seed)
        return {"now": format_time(self.world.now())}

    def clock(self, request: Request, body: bytes) -> Any:
        return {"now": format_time(self.world.settle()), "mode": self.world.clock.mode}

    def set_clock(self, request: Request, body: bytes) -> Any:
        change = ClockChange.model_validate_json(body)
        if change.mode is not None:
            self.world.clock.switch(change.mode)
        if change.advance is not None:
            self.world.clock.advance(change.advance)
        return self.clock(request, body)

    def faults(self, request: Request, body: bytes) -> Any:
        return self.world.faults.as_json()

    def add_faults(self, request: Request, body: bytes) -> Any:
        self.world.faults.append(_FAULTS.validate_json(body))
        return self.world.faults.as_json()

    def clear_faults(self, request: Request, body: bytes) -> Any:
        self.world.faults.clear()
        return []

    def add_resource(self, request: Request, body: bytes) -> Any:
        self.world.settle()
        new = NewResource.model_validate_json(body)
        return to_state_row(console.add_resource(self.world, self.collections, new))

    def change_resource(self, request: Request, body: bytes) -> Any:
        resource = self._find(request)
        console.change_resource(self.world, resource, ResourceChange.model_validate_json(body))
        return to_state_row(resource)

    def remove_resource(self, request: Request, body: bytes) -> Any:
        """Deletes the resource at once, with its children, even if it is in use."""
        resource = self._find(request)
        delete_now(self.world, resource)
        return to_state_row(resource)

    def password(self, request: Request, body: bytes) -> Any:
        return {"password": self._find(request, "DBaaSUser").hidden["password"]}

    def pools(self, request: Request, body: bytes) -> Any:
        return self._find(request, "KaaS").properties["nodePools"]

    def set_pool(self, request: Request, body: bytes) -> Any:
        """Adds or changes the pool `name`, as a person or the autoscaler does. The cluster keeps its state."""
        stored = self._find(request, "KaaS").properties
        stored["nodePools"] = pools.with_changed_pool(self.world, stored["nodePools"], _OBJECT.validate_json(body))
        return stored["nodePools"]

    def remove_pool(self, request: Request, body: bytes) -> Any:
        stored = self._find(request, "KaaS").properties
        stored["nodePools"] = [pool for pool in stored["nodePools"] if pool["name"] != request.path_params["name"]]
        return stored["nodePools"]

    def kubeconfig(self, request: Request, body: bytes) -> Any:
        return {"content": kubeconfig.current_kubeconfig(self.world, self._find(request, "KaaS"))}

    def rotate_kubeconfig(self, request: Request, body: bytes) -> Any:
        """Gives one cluster the kubeconfig `content`, or else a new token."""
        cluster = self._find(request, "KaaS")
        kubeconfig.rotate(self.world, cluster, Kubeconfig.model_validate_json(body or b"{}").content)
        return self.kubeconfig(request, body)

    def set_kubeconfig(self, request: Request, body: bytes) -> Any:
        """Sets the kubeconfig of all clusters, also of later ones, that were not given their own."""
        self.world.kubeconfig = Kubeconfig.model_validate_json(body).content
        return {"content": self.world.kubeconfig}

    def set_connection(self, request: Request, body: bytes) -> Any:
        """Sets what a tunnel reports about its peer, such as `up` or `down`."""
        state = Connection.model_validate_json(body).state
        self._find(request, "VPNTunnel").hidden["connection"] = state
        return {"state": state}

    def add_run(self, request: Request, body: bytes) -> Any:
        """Records a run of a job with this result, without switching its server."""
        job = self._find(request, "ScheduledJob")
        return record_run(job, self.world.now(), success=Run.model_validate_json(body).success)

    def tokens(self, request: Request, body: bytes) -> Any:
        change, tokens = TokenChange.model_validate_json(body), self.world.tokens
        tokens.add_clients(change.clients, change.accounts)
        if change.lifetime is not None:
            tokens.lifetime = change.lifetime
        return {"revoked": tokens.revoke(change.revoke) if change.revoke else 0, "lifetime": tokens.lifetime}

    def quirks(self, request: Request, body: bytes) -> Any:
        return self.world.quirks.model_dump(by_alias=True)

    def set_quirks(self, request: Request, body: bytes) -> Any:
        self.world.settle()
        current = self.world.quirks.model_dump(by_alias=True)
        self.world.set_quirks(Quirks.model_validate(current | _OBJECT.validate_json(body)))
        return self.quirks(request, body)

    def _find(self, request: Request, kind: str | None = None) -> Resource:
        self.world.settle()
        resource = console.require_existing(self.world, request.path_params["id"])
        if kind not in (None, resource.kind.name):
            raise LookupError(f"resource {resource.id} is a {resource.kind.name}, not a {kind}")
        return resource


Handler = Callable[[Request, bytes], Any]


def to_state_row(resource: Resource) -> dict[str, Any]:
    """Returns the resource as `GET state` lists it."""
    return {
        "kind": resource.kind.name + ("Mirror" if resource.hidden.get("mirror") else ""),
        "id": resource.id,
        "projectId": resource.project.id,
        "name": resource.name,
        "tags": resource.tags or [],
        **({"droppedTags": tags} if (tags := resource.hidden.get("dropped_tags")) else {}),
        "state": resource.state,
        "uri": resource.uri,
        "createdAt": format_time(resource.created),
        "deletedAt": format_time(resource.deleted) if resource.deleted else None,
    }


def _route(path: str, **handlers: Handler) -> Route:
    async def handle(request: Request) -> Response:
        body = await request.body()
        try:
            return JSONResponse(handlers[request.method](request, body))
        except LookupError as error:
            return JSONResponse({"error": str(error)}, 404)
        except (ApiError, ValidationError, ValueError) as error:
            return JSONResponse({"error": _describe_error(error)}, 400)

    return Route(path, handle, methods=list(handlers))


def _describe_error(error: Exception) -> str:
    if isinstance(error, ApiError) and error.findings:
        return "; ".join(f"{field}: {message}" for field, message in error.findings)
    if isinstance(error, ValidationError):
        found = error.errors()
        return "; ".join(": ".join([*filter(None, [".".join(map(str, item["loc"]))]), item["msg"]]) for item in found)
    return str(error)
