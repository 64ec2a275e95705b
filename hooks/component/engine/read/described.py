"""Reads from an object what the description of its kind names: settings, references, and its earlier name."""

from collections.abc import Container, Iterable, Iterator, Mapping
from typing import Any

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.kind_description import ObjectSwitch, Reference
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.descriptions import Kinds, target_kind
from hooks.component.model.helm import annotations_of
from hooks.component.model.workloads import values_at


def field_values(obj: Raw, path: str) -> Iterator[Any]:
    """Yields the value of a field, or the items of a list."""
    for value in values_at(obj, *path.split(".")):
        yield from value if isinstance(value, list) else (value,)


def find_switch(switches: Iterable[ObjectSwitch], obj: Raw, namespace: Raw | None = None) -> ObjectSwitch | None:
    """Returns the first setting that is on. A misspelt value of an annotation turns it on, which is the safe choice."""
    return next((switch for switch in switches if _is_on(switch, obj, namespace)), None)


def _is_on(switch: ObjectSwitch, obj: Raw, namespace: Raw | None) -> bool:
    for source in filter(None, (obj, namespace if switch.namespace else None)):
        if switch.annotation in (annotations := annotations_of(source)):
            return bool(annotations[switch.annotation] != switch.off)
    values = field_values(obj, switch.field) if switch.field else ()
    return any((str(value).lower() if isinstance(value, bool) else value) == switch.on for value in values)


def referenced_key(holder: Key, reference: Reference, value: Any) -> Key | None:
    """Returns the object that one value of a reference names."""
    name, namespace = (value.get("name"), value.get("namespace")) if isinstance(value, Mapping) else (value, None)
    if not name or not isinstance(name, str) or not isinstance(namespace, str | None):
        return None
    return Key(*target_kind(holder[:2], reference), namespace or holder.namespace, name)


def referenced_keys(key: Key, obj: Raw, references: Iterable[Reference]) -> set[Key]:
    """Returns the objects that these references name, whether they exist or not."""
    named = (referenced_key(key, ref, value) for ref in references for value in field_values(obj, ref.field))
    return set(filter(None, named))


def content_parents(key: Key, obj: Raw, kinds: Kinds) -> set[Key]:
    """Returns the objects whose data this one says that it is."""
    return referenced_keys(key, obj, (reference for reference in kinds[key[:2]].partOf if reference.content))


def copied_keys(key: Key, obj: Raw, kinds: Kinds) -> set[Key]:
    """Returns the objects of whose data this one is a backup."""
    return referenced_keys(key, obj, (reference for reference in kinds[key[:2]].uses if reference.content))


def former_key(key: Key, obj: Raw, kinds: Kinds) -> Key | None:
    """Returns the object from which this one takes over, according to its annotation."""
    rename = kinds[key[:2]].rename
    text = str(annotations_of(obj).get(rename.source, "")).strip() if rename else ""
    return key_with_name(key, text) if text and key_with_name(key, text) != key else None


def key_with_name(key: Key, text: str) -> Key:
    """Returns the key of the same kind for `NAME` or `NAMESPACE/NAME`."""
    namespace, _, name = text.rpartition("/")
    return key._replace(namespace=namespace or key.namespace, name=name)


def external_key(key: Key, obj: Raw, kinds: Kinds) -> Key:
    """Returns the key with the name of the object's resource."""
    rename = kinds[key[:2]].rename
    return key._replace(name=annotations_of(obj).get(rename.externalName or "") or key.name) if rename else key


def resource_id(key: Key, obj: Raw, kinds: Kinds) -> str:
    """Returns the ID of the object's resource in lower case, or an empty string."""
    path = kinds[key[:2]].idField
    return str(next(field_values(obj, path), None) or "").lower() if path else ""


def lacks_resource(key: Key, obj: Raw, kinds: Kinds) -> bool:
    """Says whether the object's operator has seen it, and reports no resource. Without a status, that is unknown."""
    is_observed = dig(obj, "status", "observedGeneration") is not None
    return is_observed and bool(kinds[key[:2]].idField) and not resource_id(key, obj, kinds)


def is_released(key: Key, obj: Raw, kinds: Kinds) -> bool:
    """Says whether the object has the annotation with which its own operator allows its deletion."""
    annotation = kinds[key[:2]].releasedBy
    return str(annotations_of(obj).get(annotation or "", "")).strip() == key.name


def has_handed_over(key: Key, obj: Raw, kinds: Kinds) -> bool:
    rename = kinds[key[:2]].rename
    return rename is not None and rename.done in annotations_of(obj)


def find_successors(objects: Mapping[Key, Raw], needed: Container[Key], kinds: Kinds) -> dict[Key, Key]:
    """Returns the new key for the old key of each rename in which the old object is gone or has handed over.

    A needed successor without a resource counts too. It becomes ready, and lets the pruning start, only by taking over.
    Anybody can write the annotation, so any other successor in another Namespace must have the old object's resource.
    """
    successors = {}
    for key, obj in objects.items():
        old, id_field = former_key(key, obj, kinds), kinds[key[:2]].idField
        if old is None or has_handed_over(key, obj, kinds):
            continue
        has_resource = resource_id(key, obj, kinds) == (resource_id(old, objects.get(old, {}), kinds) or None)
        if not (key.namespace == old.namespace or key in needed or has_resource):
            continue
        will_take_over = key in needed and old not in needed and id_field and not any(field_values(obj, id_field))
        if old not in objects or has_handed_over(old, objects[old], kinds) or will_take_over:
            successors[old] = key
    return successors
