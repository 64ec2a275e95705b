"""Reads from two Components whether one applies the other, and how far it has got with that."""

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.component.model.component import ready_reason
from hooks.component.model.dependencies import qualified_source
from hooks.component.model.keys import component_key, component_key_of, has_valid_name, record_key
from hooks.component.model.owners import is_root, owner_of
from hooks.component.model.status import Phase, Reason


def parent_of(component: Raw) -> Key | None:
    """Returns the Component that applies this one, unless that is this one or a Component below it."""
    if is_root(component):
        return None
    parts = owner_of(component).split("/")
    parent = component_key(*parts[1:]) if len(parts) == 3 else None
    return parent if parent and has_valid_name(parent) and parent != component_key_of(component) else None


def is_pinned(component: Raw) -> bool:
    """Says whether the Component stays at one version, whatever its source has."""
    return bool(dig(component, "spec", "revision") or dig(component, "spec", "digest"))


def follows_same_source(parent: Raw, child: Raw) -> bool:
    """Says whether the parent applies each revision that the child gets."""
    is_active = not (is_deleting(parent) or is_pinned(parent) or dig(parent, "spec", "suspend"))
    return is_active and qualified_source(parent) == qualified_source(child)


def has_rendered(component: Raw) -> bool:
    """Says whether the inventory is that of the inputs which the Component has read last."""
    status = component.get("status")
    is_current = dig(status, "operation", "processingDigest") == dig(status, "processingDigest")
    return is_current and ready_reason(component) != Reason.RESTARTING


def has_written(parent: Raw, child: Key) -> bool:
    """Says whether a child has the spec of its parent's current revision."""
    return has_rendered(parent) and record_of(child, parent).get("phase") != Phase.SCHEDULED_FOR_APPLICATION


def record_of(child: Key, parent: Raw) -> Raw:
    """Returns the child's entry in the inventory, or an empty one."""
    for item in dig(parent, "status", "inventory") or ():
        if record_key(item) == child:
            return dict(item)
    return {}
