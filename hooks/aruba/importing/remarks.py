"""Writes remarks about unusual resources. They become comments in the manifests."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from hooks.aruba.importing.found import Found, Key
from hooks.aruba.model.states import StateClass, classify_state
from hooks.meta.text import one_line


def remarks(one: Found, known: Mapping[Key, Found]) -> tuple[str, ...]:
    """Returns the remarks about a resource, one line each."""
    return tuple(one_line(text) for text in (*_origin(one, known), *_condition(one)))


def _origin(one: Found, known: Mapping[Key, Found]) -> Iterator[str]:
    """Marks resources that the platform may have created: a default VPC, a default group, and what they contain.

    The contents have no mark of their own in the API (api §8.2, §8.5).
    """
    owner = _owner(one, known)
    if one.live.get("default") is True:
        yield f"this is the default {one.kind}, which the platform may have created"
    elif one.live.get("default") is None and owner is not None and owner.live.get("default") is True:
        yield f"it belongs to the default {owner.kind}, so the platform may have created it"
    if one.live.meta("managedBy"):
        yield f"it is managed by {one.live.meta('managedBy')}"


def _owner(one: Found, known: Mapping[Key, Found]) -> Found | None:
    """Returns the owner, or None if that is the project."""
    owner = one.kind.owner
    if owner is None or owner.to is None or len(one.kind.collection.placeholders) == 1:
        return None
    placeholder = one.kind.collection.placeholders[-1]
    return known.get((owner.to.kind, one.kind.collection.ids(one.path).get(placeholder, "").lower()))


def _condition(one: Found) -> Iterator[str]:
    if one.live.unremovable:
        yield "the cloud does not allow its deletion"
    if one.owner_tags:
        yield f"another object created it (tag {', '.join(one.owner_tags)}); make sure that object no longer exists"
    if classify_state(one.kind.states, one.live.state) in (StateClass.IN_PROGRESS, StateClass.UNKNOWN):
        yield f"the cloud reports {one.live.state or 'no state yet'}"
