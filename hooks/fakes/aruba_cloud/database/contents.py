"""Databases, users and grants (api §8.14). Their bodies are flat, and their names take the place of IDs in paths."""

import re
from base64 import b64decode
from datetime import timedelta
from functools import partial
from typing import Any, ClassVar

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.fakes.aruba_cloud import bodies, lifecycle, listing
from hooks.fakes.aruba_cloud.api import ApiRequest, created_response, endpoint, locate
from hooks.fakes.aruba_cloud.calls import format_time
from hooks.fakes.aruba_cloud.database.dbaas import DBAAS, backups_of
from hooks.fakes.aruba_cloud.errors import (
    conflict,
    dependency,
    forbidden,
    invalid,
    method_not_allowed,
    not_found,
    not_settled,
)
from hooks.fakes.aruba_cloud.ignored_members import ignoring_change, ignoring_create, with_own_values
from hooks.fakes.aruba_cloud.omissions import with_omissions
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource, link
from hooks.fakes.aruba_cloud.validation import BodyReader
from hooks.fakes.aruba_cloud.world import World

DATABASE = Kind("DBaaSDatabase", "databases", "database", DBAAS, DBAAS.provider, flat=True)
USER = Kind("DBaaSUser", "users", "user", DBAAS, DBAAS.provider, flat=True)
GRANT = Kind("DBaaSGrant", "grants", "grant", DATABASE, DBAAS.provider, flat=True)

ROLES = ("liteadmin", "readwrite", "readonly")
_NAME = re.compile(r"[A-Za-z][A-Za-z0-9_]{0,63}")
_PASSWORD = re.compile(r"[!-~]{8,}")
_CHARACTER_CLASSES = ("[a-z]", "[A-Z]", "[0-9]", "[^A-Za-z0-9]")
_TOO_WEAK = "does not meet the minimum requirements"


class NamedCollection:
    """The API of one flat kind. Every call takes effect at once."""

    kind: ClassVar[Kind]
    name_field: ClassVar[str]  # the member of a body that holds the name

    def __init__(self, world: World) -> None:
        self.world = world

    def routes(self) -> list[Route]:
        omitting = partial(with_omissions, self.world, self.kind.name)
        create = ignoring_create(self.world, self.kind, self.handle_create)
        handlers = {"GET": omitting("list", self.handle_list), "POST": omitting("create", create)}
        item_handlers = {"GET": omitting("read", self.handle_get), "DELETE": self.handle_delete}
        return [
            endpoint(self.world, self.kind.pattern, handlers),
            endpoint(self.world, f"{self.kind.pattern}/{{name}}", item_handlers),
        ]

    def handle_list(self, request: ApiRequest) -> Response:
        items = self.world.store.children(self.find_parent(request), self.kind.name)
        visible = [item for item in items if self.world.is_listed(item)]
        return JSONResponse(listing.build_page(visible, self.body, request.path, request.query, self.world.quirks))

    def handle_create(self, request: ApiRequest) -> Response:
        parent = _require_settled(self.find_parent(request))
        self.check_ready(parent)
        resource = self.create_resource(parent, request.body)
        return created_response(self.world, self.body(resource))

    def handle_get(self, request: ApiRequest) -> Response:
        return JSONResponse(self.body(self.find(request)))

    def handle_delete(self, request: ApiRequest) -> Response:
        resource = _require_settled(self.find(request))
        grants = [*self.world.store.children(resource, GRANT.name), *resource.linked(GRANT.name)]
        if grants and not self.world.quirks.grants_go_along:
            raise conflict(f"the {self.kind.typology} has grants")
        delete_now(self.world, resource)
        return Response(status_code=204)

    def create_resource(self, parent: Resource, body: Any) -> Resource:
        """Validates and creates a resource. The admin API also calls this."""
        reader, world = BodyReader(body), self.world
        name, hidden = self.read_create_body(parent, reader)
        reader.check()
        if existing := find_by_name(world, parent, self.kind, name):
            if world.quirks.second_create == 201:
                return existing
            message = f"{self.kind.typology} already exists"
            is_conflict = world.quirks.second_create == 409
            raise conflict(message) if is_conflict else invalid((self.name_field.capitalize(), message))
        resource = Resource(self.kind, world.ids.resource(), name, parent, parent.owner, world.now(), {}, hidden=hidden)
        resource.last_request = body
        resource.enter("Active", world.now())
        world.store.add(resource)
        if "user" in hidden:
            link(resource, hidden["user"])
        return resource

    def read_create_body(self, parent: Resource, reader: BodyReader) -> tuple[str, Json]:
        """Returns the name in the body of a create, and what else to store."""
        name = reader.text(self.name_field, required=True) or ""
        if name and not _NAME.fullmatch(name.replace("-", "_") if self.world.quirks.hyphens_allowed else name):
            reader.add_error(self.name_field, "only letters, digits and underscores are allowed")
        return name, {}

    def check_ready(self, parent: Resource) -> None:
        """Raises an error if the service is `Active` but cannot create this kind yet."""

    def body(self, resource: Resource) -> Json:
        created = format_time(resource.created)
        forms = {None: created, "seconds": f"{created[:19]}Z", "noZone": created[:-1], "null": None}
        creation = {"creationDate": forms[self.world.quirks.flat_dates], "createdBy": bodies.ACCOUNT}
        return with_own_values(resource, self.body_fields(resource) | creation | resource.properties)

    def body_fields(self, resource: Resource) -> Json:
        return {self.name_field: resource.name}

    def find_parent(self, request: ApiRequest) -> Resource:
        return _find_in_path(self.world, request, self.kind.lineage[-2])

    def find(self, request: ApiRequest) -> Resource:
        return _find_in_path(self.world, request, self.kind)


class DatabaseCollection(NamedCollection):
    kind = DATABASE
    name_field = "name"

    def handle_delete(self, request: ApiRequest) -> Response:
        database, response = self.find(request), super().handle_delete(request)
        for backup in backups_of(self.world, _dbaas_of(database)) if self.world.quirks.database_takes_backups else ():
            if backup.properties["database"]["name"] == database.name:
                lifecycle.delete(self.world, backup, self.world.now())
        return response


class UserCollection(NamedCollection):
    kind = USER
    name_field = "username"

    def routes(self) -> list[Route]:
        change = ignoring_change(self.world, self.kind.name, self.find, self.handle_password_change)
        password = endpoint(self.world, f"{self.kind.pattern}/{{name}}/password", {"PUT": change})
        return [*super().routes(), password]

    def handle_get(self, request: ApiRequest) -> Response:
        if self._is_warming_up(self.find_parent(request)):
            raise not_settled(DBAAS.typology)
        return super().handle_get(request)

    def check_ready(self, parent: Resource) -> None:
        if self._is_warming_up(parent):
            raise invalid(("Username", "Username invalid"), ("Password", f"Password {_TOO_WEAK}"))

    def read_create_body(self, parent: Resource, reader: BodyReader) -> tuple[str, Json]:
        return super().read_create_body(parent, reader)[0], {"password": self._read_password(reader)}

    def handle_password_change(self, request: ApiRequest) -> Response:
        if refusal := self.world.quirks.no_password_call:
            raise {403: forbidden(), 404: not_found(), 405: method_not_allowed()}[refusal]
        user, reader = _require_settled(self.find(request)), BodyReader(request.body)
        password = self._read_password(reader)
        reader.check()
        user.hidden["password"] = password
        return Response(status_code=204)

    def _is_warming_up(self, service: Resource) -> bool:
        """Whether the service has only just become `Active`."""
        lag = self.world.quirks.users_lag or self.world.timings.warm_up_seconds(DBAAS.name)
        return "ready" in service.hidden and self.world.now() < service.hidden["ready"] + timedelta(seconds=lag)

    def _read_password(self, reader: BodyReader) -> str:
        encoded = reader.text("password") or ""
        try:
            password = encoded if self.world.quirks.plain_passwords else b64decode(encoded, validate=True).decode()
        except ValueError:
            password = ""
        is_valid = _PASSWORD.fullmatch(password) and len(password) <= self.world.quirks.longest_password
        if not is_valid or not all(re.search(characters, password) for characters in _CHARACTER_CLASSES):
            quoted = f" '{password}' ({encoded})" if self.world.quirks.refusal_quotes_password else ""
            reader.add_error("password", f"Password{quoted} {_TOO_WEAK}")
        return password


class GrantCollection(NamedCollection):
    kind = GRANT
    name_field = "user"

    def routes(self) -> list[Route]:
        of_user = f"{USER.pattern}/{{name}}/grants"
        list_route = endpoint(self.world, of_user, {"GET": self.handle_list_by_user})
        get_route = endpoint(self.world, f"{of_user}/{{database}}", {"GET": self.handle_get_by_user})
        return [*super().routes(), list_route, get_route]

    def handle_list_by_user(self, request: ApiRequest) -> Response:
        grants = _find_in_path(self.world, request, USER).linked(GRANT.name)
        return JSONResponse(listing.build_page(grants, self.body, request.path, request.query, self.world.quirks))

    def handle_get_by_user(self, request: ApiRequest) -> Response:
        for grant in _find_in_path(self.world, request, USER).linked(GRANT.name):
            if grant.parent and grant.parent.name == request.path.rpartition("/")[2]:
                return JSONResponse(self.body(grant))
        raise not_found()

    def read_create_body(self, parent: Resource, reader: BodyReader) -> tuple[str, Json]:
        name, role = reader.nested("user").text("username", required=True), reader.nested("role").text("name")
        if role not in ROLES:
            reader.add_error("role", "role not found")
        reader.check()
        user = find_by_name(self.world, _dbaas_of(parent), USER, name or "")
        if user is None or not self.world.is_readable(user):
            raise dependency("user not found")
        return user.name, {"user": user, "role": role}

    def body_fields(self, resource: Resource) -> Json:
        database = {"name": resource.parent and resource.parent.name}
        return {"user": {"username": resource.name}, "database": database, "role": {"name": resource.hidden["role"]}}


def find_by_name(world: World, parent: Resource, kind: Kind, name: str) -> Resource | None:
    fold = str.lower if world.quirks.names_ignore_case else str
    return next((item for item in world.store.children(parent, kind.name) if fold(item.name) == fold(name)), None)


def delete_now(world: World, resource: Resource) -> None:
    """Deletes any resource at once. A user's grants are deleted too, although they are below their databases."""
    for item in (*resource.linked(GRANT.name), resource):
        lifecycle.delete(world, item, world.now())


def _find_in_path(world: World, request: ApiRequest, kind: Kind) -> Resource:
    """Returns the resource of this kind in the path. The router's parameters are in lower case, but names are not."""
    found: Resource | None
    if kind.flat:
        name = request.path.split("/")[kind.pattern.count("/") + 1]
        found = find_by_name(world, _find_in_path(world, request, kind.lineage[-2]), kind, name)
    else:
        found = locate(world, request, kind)
    if found is None or not world.is_readable(found):
        raise not_found()
    return found


def _dbaas_of(resource: Resource) -> Resource:
    return _dbaas_of(resource.parent) if resource.kind.flat and resource.parent else resource


def _require_settled(resource: Resource) -> Resource:
    if not _dbaas_of(resource).settled:
        raise not_settled(DBAAS.typology)
    return resource
