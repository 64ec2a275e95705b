"""The set of all kinds, with the relations between them."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from functools import cached_property

from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live, last_segment, linked


class Catalog:
    """An immutable set of kinds. Raises ValueError if a kind refers to an unknown kind, or to one of another group."""

    def __init__(self, kinds: Iterable[Kind]) -> None:
        self._kinds = {kind.names.kind: kind for kind in kinds}
        for kind in self._kinds.values():
            for field in kind.references:
                if field.target_kind not in self._kinds:
                    raise ValueError(f"{kind}.{field.name} refers to the unknown kind {field.target_kind}")
                if self._kinds[field.target_kind].group not in ("", kind.group):
                    raise ValueError(f"{kind}.{field.name} refers to {field.target_kind}, whose group may be off")

    def __iter__(self) -> Iterator[Kind]:
        return iter(self._kinds.values())

    def __getitem__(self, name: str) -> Kind:
        return self._kinds[name]

    def get(self, name: str) -> Kind | None:
        return self._kinds.get(name)

    def only(self, groups: Collection[str]) -> Catalog:
        """Returns the kinds of these groups, and those without a group."""
        return Catalog(kind for kind in self if not kind.group or kind.group in groups)

    def in_group(self, group: str) -> tuple[Kind, ...]:
        return tuple(kind for kind in self if kind.group == group)

    @cached_property
    def groups(self) -> tuple[str, ...]:
        return tuple(sorted({kind.group for kind in self if kind.group}))

    @cached_property
    def _children(self) -> dict[str, tuple[Kind, ...]]:
        return {name: tuple(k for k in self if k.owner_kind == name) for name in self._kinds}

    @cached_property
    def _users(self) -> dict[str, tuple[Kind, ...]]:
        return {name: tuple(k for k in self if k.uses(name)) for name in self._kinds}

    def children(self, kind: Kind) -> tuple[Kind, ...]:
        """Returns the kinds that this kind owns: its deletion deletes their objects."""
        return self._children[kind.names.kind]

    def reported_child(self, kind: Kind) -> Kind | None:
        """Returns the kind whose resources this kind reports if they have no object."""
        return self.get(kind.reported_contents.kind) if kind.reported_contents else None

    def below(self, kind: Kind) -> tuple[Kind, ...]:
        """Returns the owned kinds at any depth."""
        return tuple(k for child in self.children(kind) for k in (child, *self.below(child)))

    def users(self, kind: Kind) -> tuple[Kind, ...]:
        """Returns the kinds that refer to this kind other than as their owner."""
        return self._users[kind.names.kind]

    @cached_property
    def _outside_users(self) -> dict[str, tuple[Kind, ...]]:
        return {str(kind): tuple(k for k in self.users(kind) if k not in self.below(kind)) for kind in self}

    def outside_users(self, kind: Kind) -> tuple[Kind, ...]:
        """Returns the users that a deletion of this kind does not delete."""
        return self._outside_users[kind.names.kind]

    def linking_users(self, kind: Kind) -> tuple[Kind, ...]:
        """Returns the outside users that occupy a resource of this kind. Copies and restores do not."""
        users = (user for user in self.outside_users(kind) if not (user.source or user.overwrites))
        return tuple(user for user in users if refers(user, str(kind)))

    def linked_users(self, kind: Kind, live: Live) -> list[str]:
        """Returns the URIs of the linked resources that use this one. Other links may lead to its contents."""
        collections = {user.collection.name.lower() for user in self.linking_users(kind)}
        return [uri for uri in linked(live) if last_segment(uri.rstrip("/").rpartition("/")[0]) in collections]

    def peer_users(self, kind: Kind) -> tuple[Kind, ...]:
        """Returns the owned kinds that can refer to another resource of this kind than the one that contains them."""
        nested = (user for user in self.users(kind) if user in self.below(kind))
        return tuple(user for user in nested if any(not _is_on_path(user, field) for field in user.uses(str(kind))))


def _is_on_path(kind: Kind, field: FieldSpec) -> bool:
    return field in map(kind.parent_field, kind.collection.placeholders)


def refers(kind: Kind, name: str) -> bool:
    """Whether a kind has a reference to the kind with this name, which lasts as long as the resource."""
    return any(field.target_kind == name and not field.seed for field in kind.references)
