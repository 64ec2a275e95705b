"""Follows the external resources that outlive their pruned objects, so that a rollback knows who has them now."""

from collections.abc import Collection, Mapping

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.read.described import (
    external_key,
    former_key,
    has_handed_over,
    referenced_keys,
    resource_id,
)
from hooks.component.model.descriptions import Kinds
from hooks.component.model.status import LeftResource

_MAX_RECORDS = 200


def record_left_resources(
    pruned: Collection[Key], orphaned: Collection[Key], snapshot: Snapshot
) -> tuple[LeftResource, ...]:
    """Returns the new `status.leftResources`. `pruned` are the dropped objects that still exist."""
    kinds, stored = snapshot.policies.kinds, snapshot.policies.left_resources
    records = {record.key: record for record in stored if record.key not in snapshot.dependents}
    for key in sorted(pruned):
        live, description = snapshot.live[key], kinds[key[:2]]
        found = resource_id(key, live, kinds)
        if description.idField and not found:
            continue
        if has_handed_over(key, live, kinds) or (key in orphaned and description.adoptWith):
            records[key] = LeftResource(**key._asdict(), id=found)
        else:
            records.pop(key, None)
    surplus = [key for key in records if key not in pruned][: max(len(records) - _MAX_RECORDS, 0)]
    return tuple(record for key, record in records.items() if key not in surplus)


def find_holder(key: Key, manifest: Raw, left_id: str, objects: Mapping[Key, Raw], kinds: Kinds) -> Key | None:
    """Returns the object that has the resource of a missing one. In another Namespace, only its ID proves that."""
    references = kinds[key[:2]].partOf
    name, parents = external_key(key, manifest, kinds), referenced_keys(key, manifest, references)
    for other, obj in objects.items():
        if other[:2] != key[:2] or other == key or is_deleting(obj) or has_handed_over(other, obj, kinds):
            continue
        if not (found := resource_id(other, obj, kinds)):
            continue
        is_successor = not left_id and former_key(other, obj, kinds) == key
        is_namesake = external_key(other, obj, kinds) == name and parents <= referenced_keys(other, obj, references)
        if found == left_id or (other.namespace == key.namespace and (is_successor or is_namesake)):
            return other
    return None
