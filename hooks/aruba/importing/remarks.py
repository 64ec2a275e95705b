"""Writes remarks about unusual resources. They become comments in the manifests."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from hooks.aruba.importing.resource import FoundResource, ResourceKey
from hooks.aruba.model.states import StateClass, classify_state
from hooks.common.text import one_line


def build_remarks(resource: FoundResource, by_key: Mapping[ResourceKey, FoundResource]) -> tuple[str, ...]:
    """Returns the remarks about a resource, one line each."""
    return tuple(one_line(text) for text in (*_origin_remarks(resource, by_key), *_state_remarks(resource)))


def _origin_remarks(resource: FoundResource, by_key: Mapping[ResourceKey, FoundResource]) -> Iterator[str]:
    """Marks resources that the platform may have created: a default VPC, a default group, and what they contain.

    The contents have no mark of their own in the API (api §8.2, §8.5).
    """
    owner = _owner_of(resource, by_key)
    if resource.live.get("default") is True:
        yield f"this is the default {resource.kind}, which the platform may have created"
    elif resource.live.get("default") is None and owner is not None and owner.live.get("default") is True:
        yield f"it belongs to the default {owner.kind}, so the platform may have created it"
    if resource.live.meta("managedBy"):
        yield f"it is managed by {resource.live.meta('managedBy')}"


def _owner_of(resource: FoundResource, by_key: Mapping[ResourceKey, FoundResource]) -> FoundResource | None:
    """Returns the owner, or None if that is the project."""
    owner = resource.kind.owner
    if owner is None or owner.to is None or len(resource.kind.collection.placeholders) == 1:
        return None
    placeholder = resource.kind.collection.placeholders[-1]
    return by_key.get((owner.to.kind, resource.kind.collection.ids(resource.path).get(placeholder, "").lower()))


def _state_remarks(resource: FoundResource) -> Iterator[str]:
    if resource.live.unremovable:
        yield "the cloud does not allow its deletion"
    if resource.owner_tags:
        yield f"another object created it (tag {', '.join(resource.owner_tags)}); make sure that object no longer exists"
    if classify_state(resource.kind.states, resource.live.state) in (StateClass.IN_PROGRESS, StateClass.UNKNOWN):
        yield f"the cloud reports {resource.live.state or 'no state yet'}"
