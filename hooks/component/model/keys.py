"""The keys of Components, and how the status stores a key whose name it must hide."""

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.model.digest import short_digest
from hooks.component.model.names import OBJECT_NAME
from hooks.component.model.resources import COMPONENT


def component_key(namespace: str, name: str) -> Key:
    return Key(COMPONENT.group, COMPONENT.kind, namespace, name)


def component_key_of(component: Raw) -> Key:
    """Reads only the metadata, because a summary or an item of a list may lack `apiVersion` and `kind`."""
    return component_key(component["metadata"]["namespace"], component["metadata"]["name"])


def record_key(record: Raw) -> Key:
    """Returns the key of an entry of `status.inventory` that is not parsed."""
    return Key(*(record.get(part) or "" for part in Key._fields))


def has_valid_name(key: Key) -> bool:
    """Says whether a Component can have this Namespace and this name."""
    return all(map(OBJECT_NAME.fullmatch, (key.namespace, key.name)))


def entry_of(key: Key) -> str:
    """Returns the object's entry in `status.pendingChange`. It hides the name, which may come from a secret value."""
    return f"{key.kind}/{short_digest(*key)}"
