"""Assembles the simulator: one ASGI app with the cloud API, its token endpoint and the admin API."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from types import MappingProxyType

from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Mount, Route
from starlette.types import ASGIApp

from hooks.common.clock import Clock
from hooks.fakes.aruba_cloud.admin import AdminApi
from hooks.fakes.aruba_cloud.api import handle_error
from hooks.fakes.aruba_cloud.calls import read_body
from hooks.fakes.aruba_cloud.clock import AdjustableClock
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.compute import routes as compute
from hooks.fakes.aruba_cloud.container.kaas import KaaSRules
from hooks.fakes.aruba_cloud.container.registry import RegistryCollection, RegistryRules
from hooks.fakes.aruba_cloud.container.routes import ClusterCollection
from hooks.fakes.aruba_cloud.database.backups import DatabaseBackupCollection, DatabaseBackupRules
from hooks.fakes.aruba_cloud.database.contents import (
    DatabaseCollection,
    GrantCollection,
    NamedCollection,
    UserCollection,
)
from hooks.fakes.aruba_cloud.database.dbaas import DBaaSRules
from hooks.fakes.aruba_cloud.database.versions import DBaaSCollection
from hooks.fakes.aruba_cloud.errors import ApiError
from hooks.fakes.aruba_cloud.middleware import ADMIN_PATH, RequestMiddleware
from hooks.fakes.aruba_cloud.network import routes as network
from hooks.fakes.aruba_cloud.project.routes import ProjectCollection
from hooks.fakes.aruba_cloud.project.rules import ProjectRules
from hooks.fakes.aruba_cloud.schedule.jobs import JobRules
from hooks.fakes.aruba_cloud.schedule.runs import JobCollection
from hooks.fakes.aruba_cloud.security.keys import FlatBodyCollection, KeyRules, KmipCollection, KMIPRules
from hooks.fakes.aruba_cloud.security.kms import KmsCollection, KMSRules
from hooks.fakes.aruba_cloud.storage.backup import BackupRules
from hooks.fakes.aruba_cloud.storage.restore import RestoreRules
from hooks.fakes.aruba_cloud.storage.snapshot import SnapshotRules
from hooks.fakes.aruba_cloud.storage.volume import VolumeRules
from hooks.fakes.aruba_cloud.timings import FAST, Timings
from hooks.fakes.aruba_cloud.tokens import DEFAULT_CLIENTS, OAuthError
from hooks.fakes.aruba_cloud.world import World

_REALM_ENDPOINT = "/auth/realms/{realm}/protocol/openid-connect/token"


def token_path(realm: str = "cmp-new-apikey") -> str:
    """Returns the path of the token endpoint; it accepts every realm."""
    return _REALM_ENDPOINT.format(realm=realm)


class Simulator:
    """A simulated Aruba Cloud, empty at first and with all quirks off. `app` is the ASGI app.

    `clients` maps client IDs to secrets (default: `aruba-local`/`aruba-local-secret`).
    """

    def __init__(
        self, clock: Clock, *, seed: int = 0, timings: Timings = FAST, clients: Mapping[str, str] | None = None
    ) -> None:
        secrets = DEFAULT_CLIENTS if clients is None else clients
        self.world = World(AdjustableClock(clock), seed, timings, secrets)
        self.app: ASGIApp = RequestMiddleware(_build_router(self.world), self.world)


def _build_router(world: World) -> Starlette:
    collections = _build_collections(world)
    routes = [route for collection in collections.values() for route in collection.routes()]
    token = Route(_REALM_ENDPOINT, partial(_issue_token, world), methods=["POST"])
    admin = Mount(ADMIN_PATH, routes=AdminApi(world, collections).routes())
    respond_with_error = partial(handle_error, world)
    handlers = {ApiError: respond_with_error, HTTPException: respond_with_error}
    app = Starlette(routes=[token, admin, *routes], exception_handlers=handlers)
    app.router.redirect_slashes = False
    return app


def _build_collections(world: World) -> Mapping[str, Collection | NamedCollection]:
    """Returns all collections by CR kind."""
    storage = [Collection(world, rules) for rules in (VolumeRules(), SnapshotRules(), BackupRules(), RestoreRules())]
    infrastructure = [*network.collections(world), *compute.collections(world), *storage]
    vpcs = infrastructure[0]
    projects = ProjectCollection(world, ProjectRules(), vpcs)
    basic = {item.kind.name: item for item in (projects, *infrastructure)}
    managed: list[Collection | NamedCollection] = [ClusterCollection(world, KaaSRules(basic))]
    managed += [DBaaSCollection(world, DBaaSRules())]
    managed += [RegistryCollection(world, RegistryRules()), KmsCollection(world, KMSRules())]
    managed += [FlatBodyCollection(world, KeyRules()), KmipCollection(world, KMIPRules())]
    managed += [DatabaseCollection(world), UserCollection(world), GrantCollection(world)]
    managed += [DatabaseBackupCollection(world, DatabaseBackupRules()), JobCollection(world, JobRules())]
    return MappingProxyType({**basic, **{item.kind.name: item for item in managed}})


async def _issue_token(world: World, request: Request) -> Response:
    form = read_body(request.headers.get("content-type", ""), await request.body())
    fields = form if isinstance(form, dict) else {}
    try:
        return JSONResponse(world.tokens.grant(request.headers.get("authorization", ""), fields, world.now()))
    except OAuthError as denied:
        return JSONResponse(denied.body, denied.status)
