"""The interface through which each kind defines its own behaviour; `Collection` holds what all kinds share."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import ClassVar

from hooks.simulator.errors import in_use
from hooks.simulator.resource import Done, Json, Kind, Resource
from hooks.simulator.validation import Reader
from hooks.simulator.world import World


@dataclass(frozen=True)
class Draft:
    """A create request during its validation."""

    parent: Resource | None
    metadata: Reader
    properties: Reader
    region: str | None
    query: Mapping[str, str]

    @property
    def project(self) -> Resource:
        if self.parent is None:
            raise LookupError("a project has no parent project")
        return self.parent.project

    def check(self) -> None:
        """Raises a 400 error if any part of the body is invalid (all readers share one list of findings)."""
        self.metadata.check()


class Rules:
    """One kind: facts about its API as class variables, behaviour as methods to override."""

    kind: ClassVar[Kind]
    regional: ClassVar[bool] = False  # a create must name the region; otherwise the parent's applies
    owned: ClassVar[bool] = True  # metadata shows the owner, the manager and linked resources
    filters: ClassVar[bool] = True  # lists apply `filter`
    deleted_flag: ClassVar[str] = ""  # query parameter with which GET returns deleted resources
    puts: ClassVar[int | None] = 200  # status code of a PUT; None: not supported
    deletes: ClassVar[int] = 202  # status code of a DELETE
    delete_body: ClassVar[bool] = False
    paused: ClassVar[str | None] = None  # a state that allows a PUT, although the resource is not usable
    parts: ClassVar[tuple[str, ...]] = ()  # child kinds that prevent a deletion
    flags: ClassVar[tuple[str, ...]] = ()  # properties that the quirk `unsafeDefaults` sets if a request omits them
    delete_flags: ClassVar[tuple[str, ...]] = ()  # the same for the query parameters of a DELETE

    def draft(self, world: World, draft: Draft) -> Json:
        """Validates the body of a create and returns the properties to store. Raises an error if it is invalid."""
        return {}

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        """Runs after the resource was stored: links resources and creates presets."""

    def completed(self, world: World, resource: Resource, when: datetime) -> None:
        """Runs when the creation is complete: sets the values that the platform chooses."""

    def failure(self, world: World, resource: Resource) -> str | None:
        """Returns the reason, which may be empty, if the creation ends in the state `Failed`."""
        return None

    def pace(self, resource: Resource) -> str:
        """Returns the operation that sets the duration of the creation."""
        return "create"

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        """Validates a PUT and stores the changed properties. Raises an error if it is invalid."""

    def updated(self, world: World, resource: Resource, when: datetime) -> None:
        """Runs when an update is complete."""

    def removable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """Raises an error if the resource cannot be deleted; by default, while it has children or is in use."""
        if any(self.blocks(part) for kind in self.parts for part in world.store.children(resource, kind)):
            raise in_use()
        if resource.used:
            raise in_use()

    def blocks(self, part: Resource) -> bool:
        """Reports whether this child prevents the deletion of its parent."""
        return True

    def remove(self, world: World, resource: Resource, query: Mapping[str, str]) -> Done | None:
        """Runs when a DELETE is accepted. Returns what happens when the deletion is complete."""
        return None

    def properties(self, world: World, resource: Resource) -> Json:
        """Returns the properties for a response."""
        return dict(resource.properties)

    def extras(self, resource: Resource) -> Json:
        """Returns members for a response besides metadata, status and properties."""
        return {}

    def shape(self, body: Json) -> Json:
        """Returns any response with the resource, if its metadata or status differ from the usual ones."""
        return body

    def remains(self, world: World) -> str | None:
        """Returns the state in which a deleted resource stays readable, if it does."""
        return None

    def read(self, world: World, resource: Resource, body: Json, *, listed: bool) -> Json:
        """Returns the response to a GET, or the item of a list, if it differs from the usual body."""
        return body

    def put_response(self, body: Json) -> Json:
        """Returns the response to a PUT, if it differs from that to a GET."""
        return body
