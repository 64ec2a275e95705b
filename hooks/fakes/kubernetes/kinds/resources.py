"""Describes served resources and keeps the list of them."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.schema.field_errors import FieldError
from hooks.fakes.kubernetes.schema.schema import Schema

VERBS = ("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch")


@dataclass(frozen=True, slots=True)
class Column:
    """A column of kubectl's output. `read` returns the cell for an object at a given time."""

    name: str
    type: str
    read: Callable[[Object, datetime], Any]
    priority: int = 0
    format: str = ""
    description: str = ""


@dataclass(frozen=True, eq=False)
class Resource:
    """One resource in one version. Versions can share a `table`, which holds the stored objects."""

    group: str
    version: str
    plural: str
    singular: str
    kind: str
    namespaced: bool
    schema: Schema
    short_names: tuple[str, ...] = ()
    categories: tuple[str, ...] = ()
    status: bool = False
    columns: tuple[Column, ...] = ()
    fields: Mapping[str, str] = field(default_factory=dict)
    """Paths for field selectors, besides the name and the Namespace, and the field that each one reads."""
    custom: bool = False
    defined_versions: frozenset[str] = frozenset()
    """Each `apiVersion` of its CRD, served or not. Objects can be converted only to these."""
    cleanup_finalizer: str = ""
    """Finalizer that a delete adds. A controller of this API removes it."""
    generations: bool = True
    protected: frozenset[str] = frozenset()
    """Names that cannot be deleted."""
    returns_deleted: bool = False
    """Whether the response to a delete is the object, although it is gone; otherwise it is a Status."""
    stored_as: str = ""
    verbs: tuple[str, ...] = VERBS
    list_kind: str = ""
    read: Callable[[Object], Object] | None = None
    """Converts the stored object to this version, if more than the version's name differs."""
    write: Callable[[Object], Object] | None = None
    prepare: Callable[[Object], Object] | None = None
    """Sets fields of a new object in addition to the schema's defaults."""
    normalize: Callable[[Object], Object] | None = None
    """Gives values their canonical form, in every write."""
    check: Callable[[Object, Object | None], Iterable[FieldError]] | None = None
    """Yields errors that the schema cannot detect; receives the new and the old object."""

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}" if self.group else self.version

    @property
    def qualified(self) -> str:
        return f"{self.plural}.{self.group}" if self.group else self.plural

    @property
    def qualified_kind(self) -> str:
        return f"{self.kind}.{self.group}" if self.group else self.kind

    @property
    def list_name(self) -> str:
        return self.list_kind or f"{self.kind}List"

    @property
    def table(self) -> str:
        return self.stored_as or self.qualified

    def from_storage(self, obj: Object) -> Object:
        """Returns a stored object in this version."""
        if self.read is not None:
            return self.read(obj)
        if obj.get("apiVersion") == self.api_version:
            return obj
        return {**obj, "apiVersion": self.api_version, "kind": self.kind}


class ResourceCatalog:
    """The resources that the API serves now. CRDs add and remove some at runtime."""

    def __init__(self, resources: Iterable[Resource]) -> None:
        self._by_path: dict[tuple[str, str, str], Resource] = {}
        for resource in resources:
            self.add(resource)

    def add(self, resource: Resource) -> None:
        self._by_path[resource.group, resource.version, resource.plural] = resource

    def remove(self, group: str, plural: str) -> None:
        for path in [path for path in self._by_path if path[0] == group and path[2] == plural]:
            del self._by_path[path]

    def find(self, group: str, version: str, plural: str) -> Resource | None:
        return self._by_path.get((group, version, plural))

    def require(self, group: str, version: str, plural: str) -> Resource:
        return self._by_path[group, version, plural]

    def tables(self) -> list[Resource]:
        """Returns one resource per table, to visit every stored object once."""
        return list({resource.table: resource for resource in reversed(self._by_path.values())}.values())

    def of_table(self, table: str) -> list[Resource]:
        return [resource for resource in self._by_path.values() if resource.table == table]

    def of_group(self, group: str) -> list[Resource]:
        return [resource for resource in self._by_path.values() if resource.group == group]

    def versions(self) -> dict[str, list[str]]:
        """Returns the versions of each group, the preferred one first."""
        by_group: dict[str, list[str]] = {}
        for group, version, _ in self._by_path:
            versions = by_group.setdefault(group, [])
            if version not in versions:
                versions.append(version)
        return by_group
