"""The stored resources and the index to find them. Rules and transitions are in other modules."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from typing import Any

OnDone = Callable[[datetime], None]


@dataclass(eq=False)
class Transition:
    """A transition in progress. `done` is called with the time at which it ended."""

    done: OnDone
    reads_left: int | None = None


Json = dict[str, Any]

TRANSITORY_STATES = frozenset(
    {"InCreation", "Creating", "Pending", "Provisioning", "Updating", "Deleting", "Disabling", "Enabling"}
)
UNUSABLE_STATES = frozenset({"Failed", "Error", "Disabled", "Deleted"})


@dataclass(frozen=True)
class Kind:
    """The API paths of a kind. `name` is the CR kind."""

    name: str
    segment: str
    typology: str
    parent: Kind | None = None
    provider: str = ""
    settled_state: str = "Active"
    binds: bool = False  # what it is linked to is in use, and cannot be deleted
    flat: bool = False  # its name replaces the ID in paths, and its project does not list it
    unlisted: bool = False  # it has an ID, but its project does not list it

    @cached_property
    def lineage(self) -> tuple[Kind, ...]:
        """Returns the kinds from the project down to this one."""
        return (*(self.parent.lineage if self.parent else ()), self)

    @cached_property
    def pattern(self) -> str:
        """Returns the collection's path in lower case, with a placeholder per parent."""
        if self.parent is None:
            return f"/{self.segment}"
        above = f"{self.parent.pattern}/{{{self.parent.name.lower()}}}"
        middle = f"/providers/{self.provider.lower()}" if self.parent.parent is None else ""
        return f"{above}{middle}/{self.segment.lower()}"


@dataclass(eq=False)
class Resource:
    """One resource. `links` connects resources in both directions; responses never show `hidden`."""

    kind: Kind
    id: str
    name: str
    parent: Resource | None
    owner: str | None
    created: datetime
    properties: Json
    tags: list[str] | None = None
    region: str | None = None
    state: str = ""
    since: datetime | None = None
    previous_state: tuple[str, datetime | None] | None = None
    failure_reason: str | None = None
    error: Json | None = None
    disabled_for: list[str] = field(default_factory=list)
    updated: datetime | None = None
    revision: int = 1
    deleted: datetime | None = None
    transition: Transition | None = None
    links: dict[str, Resource] = field(default_factory=dict)
    overrides: Json = field(default_factory=dict)
    hidden: Json = field(default_factory=dict)
    masks: Json = field(default_factory=dict)  # what responses show in place of these properties
    last_request: Json = field(default_factory=dict)  # the members of the create and of all later updates
    disowned: dict[str, dict[Any, Any]] = field(default_factory=dict)  # see `ignored_members`, rule 3

    @property
    def project(self) -> Resource:
        return self if self.parent is None else self.parent.project

    @property
    def uri(self) -> str:
        if self.parent is None:
            return f"/{self.kind.segment}/{self.id}"
        middle = f"/providers/{self.kind.provider}" if self.parent.parent is None else ""
        return f"{self.parent.uri}{middle}/{self.kind.segment}/{self.name if self.kind.flat else self.id}"

    @property
    def alive(self) -> bool:
        return self.deleted is None

    @property
    def settled(self) -> bool:
        """Whether other resources can use this one: it is neither changing nor failed."""
        return self.state not in TRANSITORY_STATES and self.state not in UNUSABLE_STATES

    @property
    def used(self) -> bool:
        return any(other.kind.binds for other in self.links.values())

    def enter(self, state: str, when: datetime) -> None:
        if state != self.state:
            self.previous_state = (self.state, self.since)
            self.state, self.since = state, when

    def linked(self, kind: str) -> list[Resource]:
        """Returns the linked resources of one kind."""
        return [other for other in self.links.values() if other.kind.name == kind]


def link(first: Resource, second: Resource) -> None:
    first.links[second.id] = second
    second.links[first.id] = first


def unlink(first: Resource, second: Resource) -> None:
    first.links.pop(second.id, None)
    second.links.pop(first.id, None)


class ResourceStore:
    """Finds resources by ID, including deleted ones, and existing ones also by parent and project, oldest first."""

    def __init__(self) -> None:
        self._all: dict[str, Resource] = {}
        self._projects: dict[str, Resource] = {}
        self._children: dict[tuple[str, str], dict[str, Resource]] = {}
        self._by_parent: dict[str, dict[str, Resource]] = {}
        self._by_project: dict[str, dict[str, Resource]] = {}

    def __iter__(self) -> Iterator[Resource]:
        return iter(self._all.values())

    def find(self, resource_id: str) -> Resource | None:
        """Returns the resource with this ID, even if it is deleted."""
        return self._all.get(resource_id)

    def projects(self) -> list[Resource]:
        return list(self._projects.values())

    def children(self, parent: Resource, kind: str) -> list[Resource]:
        return list(self._children.get((parent.id, kind), {}).values())

    def in_project(self, project: Resource) -> list[Resource]:
        """Returns the existing resources of a project, at any depth."""
        return list(self._by_project.get(project.id, {}).values())

    def count_in_project(self, project: Resource) -> int:
        return len(self._by_project.get(project.id, {}))

    def descendants(self, parent: Resource) -> list[Resource]:
        """Returns the existing descendants, deepest first."""
        children = self._by_parent.get(parent.id, {}).values()
        return [item for child in children for item in (*self.descendants(child), child)]

    def add(self, resource: Resource) -> None:
        self._all[resource.id] = resource
        for index in self._indexes(resource):
            index[resource.id] = resource

    def delete(self, resource: Resource, when: datetime) -> None:
        """Marks the resource as deleted and removes its links."""
        resource.deleted, resource.transition = when, None
        for other in list(resource.links.values()):
            unlink(resource, other)
        for index in self._indexes(resource):
            index.pop(resource.id, None)

    def _indexes(self, resource: Resource) -> list[dict[str, Resource]]:
        if resource.parent is None:
            return [self._projects]
        siblings = self._children.setdefault((resource.parent.id, resource.kind.name), {})
        parts = self._by_parent.setdefault(resource.parent.id, {})
        if resource.kind.flat or resource.kind.unlisted:
            return [siblings, parts]
        return [siblings, parts, self._by_project.setdefault(resource.project.id, {})]
