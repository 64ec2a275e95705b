"""The interface through which each kind defines its own behaviour; `Collection` holds what all kinds share."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import ClassVar

from hooks.fakes.aruba_cloud.errors import has_dependents
from hooks.fakes.aruba_cloud.resource import Json, Kind, OnDone, Resource
from hooks.fakes.aruba_cloud.validation import BodyReader
from hooks.fakes.aruba_cloud.world import World


@dataclass(frozen=True)
class CreateRequest:
    """A create request during its validation."""

    parent: Resource | None
    properties: BodyReader
    region: str | None
    query: Mapping[str, str]

    @property
    def project(self) -> Resource:
        if self.parent is None:
            raise LookupError("a project has no parent project")
        return self.parent.project


class KindRules:
    """One kind: facts about its API as class variables, behaviour as methods to override."""

    kind: ClassVar[Kind]
    regional: ClassVar[bool] = False  # a create must name the region; otherwise the parent's applies
    shows_owner: ClassVar[bool] = True  # metadata shows the owner, the manager and linked resources
    supports_filter: ClassVar[bool] = True  # lists apply `filter`
    deleted_flag: ClassVar[str] = ""  # query parameter with which GET returns deleted resources
    put_status: ClassVar[int | None] = 200  # status code of a PUT; None: not supported
    delete_status: ClassVar[int] = 202  # status code of a DELETE
    delete_has_body: ClassVar[bool] = False
    paused_state: ClassVar[str | None] = None  # a state that allows a PUT, although the resource is not usable
    blocking_kinds: ClassVar[tuple[str, ...]] = ()  # child kinds that prevent a deletion
    unsafe_flags: ClassVar[tuple[str, ...]] = ()  # properties that the quirk `unsafeDefaults` sets if omitted
    delete_flags: ClassVar[tuple[str, ...]] = ()  # the same for the query parameters of a DELETE

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        """Validates the body of a create and returns the properties to store. Raises an error if it is invalid."""
        return {}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        """Runs after the resource was stored: links resources and creates presets."""

    def on_created(self, world: World, resource: Resource, when: datetime) -> None:
        """Runs when the creation is complete: sets the values that the platform chooses."""

    def failure_reason(self, world: World, resource: Resource) -> str | None:
        """Returns the reason, which may be empty, if the creation ends in the state `Failed`."""
        return None

    def create_operation(self, resource: Resource) -> str:
        """Returns the operation that sets the duration of the creation."""
        return "create"

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        """Validates a PUT and stores the changed properties. Raises an error if it is invalid."""

    def on_updated(self, world: World, resource: Resource, when: datetime) -> None:
        """Runs when an update is complete."""

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """Raises an error if the resource cannot be deleted; by default, while it has children or is in use."""
        parts = (part for kind in self.blocking_kinds for part in world.store.children(resource, kind))
        if any(not part.hidden.get("unremovable") for part in parts):  # unremovable rules are deleted with their group
            raise has_dependents("Resources", f"{self.kind.name} can't be deleted because it contains resources")
        if resource.used:
            raise has_dependents("Resource", f"{self.kind.name} can't be deleted because it's used by another resource")

    def on_delete(self, world: World, resource: Resource, query: Mapping[str, str]) -> OnDone | None:
        """Runs when a DELETE is accepted. Returns what happens when the deletion is complete."""
        return None

    def properties(self, world: World, resource: Resource) -> Json:
        """Returns the properties for a response."""
        return dict(resource.properties)

    def extra_fields(self, resource: Resource) -> Json:
        """Returns members for a response besides metadata, status and properties."""
        return {}

    def adjust_body(self, body: Json) -> Json:
        """Returns any response with the resource, if its metadata or status differ from the usual ones."""
        return body

    def deleted_state(self, world: World) -> str | None:
        """Returns the state in which a deleted resource remains readable, if it does."""
        return None

    def read_response(self, world: World, resource: Resource, body: Json, *, listed: bool) -> Json:
        """Returns the response to a GET, or the item of a list, if it differs from the usual body."""
        return body

    def put_response(self, body: Json) -> Json:
        """Returns the response to a PUT, if it differs from that to a GET."""
        return body
