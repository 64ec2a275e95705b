"""Databases, users and grants (api §8.14). Their bodies are flat, and their names take the place of IDs in paths."""

from __future__ import annotations

import re
from base64 import b64decode
from datetime import timedelta
from typing import Any, ClassVar

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.simulator import lifecycle, listing, wire
from hooks.simulator.api import ApiRequest, endpoint, locate
from hooks.simulator.calls import stamp
from hooks.simulator.database.dbaas import DBAAS
from hooks.simulator.errors import conflict, dependency, invalid, method_not_allowed, not_found, not_settled
from hooks.simulator.resource import Json, Kind, Resource, link
from hooks.simulator.transitions import AfterSeconds
from hooks.simulator.validation import Reader
from hooks.simulator.world import World

DATABASE = Kind("DBaaSDatabase", "databases", "database", DBAAS, DBAAS.provider, flat=True)
USER = Kind("DBaaSUser", "users", "user", DBAAS, DBAAS.provider, flat=True)
GRANT = Kind("DBaaSGrant", "grants", "grant", DATABASE, DBAAS.provider, flat=True)

ROLES = ("liteadmin", "readwrite", "readonly")
_NAME = re.compile(r"[A-Za-z][A-Za-z0-9_]{0,63}")
_PASSWORD = re.compile(r"[!-~]{8,}")
_CLASSES = ("[a-z]", "[A-Z]", "[0-9]", "[^A-Za-z0-9]")
_WEAK = "does not meet the minimum requirements"


class Contents:
    """The API of one flat kind. Every call takes effect at once."""

    kind: ClassVar[Kind]
    key: ClassVar[str]  # the member of a body that holds the name

    def __init__(self, world: World) -> None:
        self.world = world

    def routes(self) -> list[Route]:
        return [
            endpoint(self.world, self.kind.pattern, {"GET": self.browse, "POST": self.create}),
            endpoint(self.world, f"{self.kind.pattern}/{{name}}", {"GET": self.show, "DELETE": self.remove}),
        ]

    def browse(self, request: ApiRequest) -> Response:
        items = self.world.store.children(self.parent(request), self.kind.name)
        shown = [item for item in items if self.world.listed(item)]
        return JSONResponse(listing.envelope(shown, self.body, request.path, request.query, self.world.quirks))

    def create(self, request: ApiRequest) -> Response:
        parent = _settled(self.parent(request))
        self.check_ready(parent)
        resource, thin = self.make(parent, request.body), self.world.quirks.thin_create
        if thin in ("noBody", "204"):
            return Response(status_code=204 if thin == "204" else 201)
        return JSONResponse(self.body(resource), 201)

    def show(self, request: ApiRequest) -> Response:
        return JSONResponse(self.body(self.find(request)))

    def remove(self, request: ApiRequest) -> Response:
        resource = _settled(self.find(request))
        grants = [*self.world.store.children(resource, GRANT.name), *resource.bound(GRANT.name)]
        if grants and not self.world.quirks.grants_go_along:
            raise conflict(f"the {self.kind.typology} has grants")
        drop(self.world, resource)
        return Response(status_code=204)

    def make(self, parent: Resource, body: Any) -> Resource:
        """Validates and creates a resource. The admin API also calls this."""
        sent, world = Reader(body), self.world
        name, hidden = self.read(parent, sent)
        sent.check()
        if existing := named(world, parent, self.kind, name):
            if world.quirks.second_create == 201:
                return existing
            said = f"{self.kind.typology} already exists"
            raise conflict(said) if world.quirks.second_create == 409 else invalid((self.key.capitalize(), said))
        resource = Resource(self.kind, world.ids.resource(), name, parent, parent.owner, world.now(), {}, hidden=hidden)
        resource.enter("Active", world.now())
        world.store.add(resource)
        if "user" in hidden:
            link(resource, hidden["user"])
        return resource

    def read(self, parent: Resource, sent: Reader) -> tuple[str, Json]:
        """Returns the name in the body of a create, and what else to store."""
        name = sent.text(self.key, required=True) or ""
        if name and not _NAME.fullmatch(name.replace("-", "_") if self.world.quirks.hyphens_allowed else name):
            sent.note(self.key, "only letters, digits and underscores are allowed")
        return name, {}

    def check_ready(self, parent: Resource) -> None:
        """Raises an error if the service is `Active` but cannot create this kind yet."""

    def body(self, resource: Resource) -> Json:
        created = stamp(resource.created)
        forms = {None: created, "seconds": f"{created[:19]}Z", "noZone": created[:-1], "null": None}
        history = {"creationDate": forms[self.world.quirks.flat_dates], "createdBy": wire.ACCOUNT}
        return self.members(resource) | history | resource.properties

    def members(self, resource: Resource) -> Json:
        return {self.key: resource.name}

    def parent(self, request: ApiRequest) -> Resource:
        return _at(self.world, request, self.kind.lineage[-2])

    def find(self, request: ApiRequest) -> Resource:
        return _at(self.world, request, self.kind)


class Databases(Contents):
    kind = DATABASE
    key = "name"


class Users(Contents):
    kind = USER
    key = "username"

    def routes(self) -> list[Route]:
        password = endpoint(self.world, f"{self.kind.pattern}/{{name}}/password", {"PUT": self.set_password})
        return [*super().routes(), password]

    def show(self, request: ApiRequest) -> Response:
        if self._starting(self.parent(request)):
            raise not_settled(DBAAS.typology)
        return super().show(request)

    def check_ready(self, parent: Resource) -> None:
        if self._starting(parent):
            raise invalid(("Username", "Username invalid"), ("Password", f"Password {_WEAK}"))

    def read(self, parent: Resource, sent: Reader) -> tuple[str, Json]:
        return super().read(parent, sent)[0], {"password": self._password(sent)}

    def set_password(self, request: ApiRequest) -> Response:
        if refusal := self.world.quirks.no_password_call:
            raise not_found() if refusal == 404 else method_not_allowed()
        user, sent = _settled(self.find(request)), Reader(request.body)
        password = self._password(sent)
        sent.check()
        user.hidden["password"] = password
        return Response(status_code=204)

    def _starting(self, service: Resource) -> bool:
        """Reports whether the service has only just become `Active`."""
        pace = self.world.timings.pace(DBAAS.name, "warmUp")
        lag = self.world.quirks.users_lag or (pace.seconds if isinstance(pace, AfterSeconds) else 0)
        return "ready" in service.hidden and self.world.now() < service.hidden["ready"] + timedelta(seconds=lag)

    def _password(self, sent: Reader) -> str:
        given = sent.text("password") or ""
        try:
            password = given if self.world.quirks.plain_passwords else b64decode(given, validate=True).decode()
        except ValueError:
            password = ""
        fits = _PASSWORD.fullmatch(password) and len(password) <= self.world.quirks.longest_password
        if not fits or not all(re.search(characters, password) for characters in _CLASSES):
            quoted = f" '{password}' ({given})" if self.world.quirks.refusal_quotes_password else ""
            sent.note("password", f"Password{quoted} {_WEAK}")
        return password


class Grants(Contents):
    kind = GRANT
    key = "user"

    def routes(self) -> list[Route]:
        of_user = f"{USER.pattern}/{{name}}/grants"
        return [
            *super().routes(),
            endpoint(self.world, of_user, {"GET": self.browse_of_user}),
            endpoint(self.world, f"{of_user}/{{database}}", {"GET": self.show_of_user}),
        ]

    def browse_of_user(self, request: ApiRequest) -> Response:
        grants = _at(self.world, request, USER).bound(GRANT.name)
        return JSONResponse(listing.envelope(grants, self.body, request.path, request.query, self.world.quirks))

    def show_of_user(self, request: ApiRequest) -> Response:
        for grant in _at(self.world, request, USER).bound(GRANT.name):
            if grant.parent and grant.parent.name == request.path.rpartition("/")[2]:
                return JSONResponse(self.body(grant))
        raise not_found()

    def read(self, parent: Resource, sent: Reader) -> tuple[str, Json]:
        name, role = sent.inner("user").text("username", required=True), sent.inner("role").text("name")
        if role not in ROLES:
            sent.note("role", "role not found")
        sent.check()
        user = named(self.world, _service(parent), USER, name or "")
        if user is None or not self.world.readable(user):
            raise dependency("user not found")
        return user.name, {"user": user, "role": role}

    def members(self, resource: Resource) -> Json:
        return {
            "user": {"username": resource.name},
            "database": {"name": resource.parent and resource.parent.name},
            "role": {"name": resource.hidden["role"]},
        }


def named(world: World, parent: Resource, kind: Kind, name: str) -> Resource | None:
    spelled = str.lower if world.quirks.names_ignore_case else str
    return next((one for one in world.store.children(parent, kind.name) if spelled(one.name) == spelled(name)), None)


def drop(world: World, resource: Resource) -> None:
    """Deletes any resource at once. A user's grants go with it, although they are below their databases."""
    for one in (*resource.bound(GRANT.name), resource):
        lifecycle.delete(world, one, world.now())


def _at(world: World, request: ApiRequest, kind: Kind) -> Resource:
    """Returns the resource of this kind in the path. The router's parameters are in lower case, but names are not."""
    found: Resource | None
    if kind.flat:
        name = request.path.split("/")[kind.pattern.count("/") + 1]
        found = named(world, _at(world, request, kind.lineage[-2]), kind, name)
    else:
        found = locate(world, request, kind)
    if found is None or not world.readable(found):
        raise not_found()
    return found


def _service(resource: Resource) -> Resource:
    return _service(resource.parent) if resource.kind.flat and resource.parent else resource


def _settled(resource: Resource) -> Resource:
    if not _service(resource).settled:
        raise not_settled(DBAAS.typology)
    return resource
