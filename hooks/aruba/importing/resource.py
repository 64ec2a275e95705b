"""`FoundResource`, a cloud resource of the project that is imported."""

from typing import NamedTuple

from hooks.aruba.model.annotations import is_owner_tag
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
from hooks.common.text import one_line

ResourceKey = tuple[str, str]
"""A kind and an ID in lower case, because the API varies the case."""


class FoundResource(NamedTuple):
    """A resource; `path` is that of its collection."""

    kind: Kind
    path: str
    live: Live

    @property
    def key(self) -> ResourceKey:
        return self.kind.names.kind, self.live.id.lower()

    @property
    def item_path(self) -> str:
        return f"{self.path}/{self.live.id}"

    @property
    def ids(self) -> dict[str, str]:
        """The IDs in the path of a child of this resource, by placeholder."""
        return {**self.kind.collection.ids(self.path), self.kind.names.singular: self.live.id}

    @property
    def owner_tags(self) -> tuple[str, ...]:
        """The owner tags. Empty if no object of this operator created the resource."""
        return tuple(tag for tag in self.live.tags if is_owner_tag(tag))

    def __str__(self) -> str:
        return f"{self.kind} {one_line(self.live.name, 100) or 'without a name'} ({one_line(self.live.id, 100)})"
