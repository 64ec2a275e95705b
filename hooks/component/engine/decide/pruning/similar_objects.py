"""Explains why data waits for a confirmation although the manifests have a similar object now.

The user has probably renamed or moved the object. Confirming the deletion is then the wrong step, so this comes first.
"""

from collections.abc import Iterable, Iterator, Mapping
from datetime import timedelta

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.common.times import parse_time
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.relations import Relations
from hooks.component.engine.read.described import former_key, resource_id
from hooks.component.model import remedies
from hooks.component.model.kinds import COMPONENT_KIND, PVC
from hooks.component.model.messages import about
from hooks.component.model.status import Item

_CLOCK_SKEW = timedelta(seconds=2)


def describe_similar(waiting: Iterable[Item], records: Mapping[Key, Item], snapshot: Snapshot) -> Iterator[Message]:
    """Yields a remark for each waiting object whose place a new object of its kind seems to have taken."""
    for old in waiting:
        new = _find_similar(old, records, snapshot)
        if new and (remark := _describe(old.key, new, snapshot)):
            yield remark


def _find_similar(old: Item, records: Mapping[Key, Item], snapshot: Snapshot) -> Key | None:
    """Returns the most similar object of the same kind that was created after the old one was dropped."""
    candidates = []
    for key, item in records.items():
        if key[:2] != old.key[:2] or not item.is_needed or item.received or key not in snapshot.live:
            continue
        created = parse_time(snapshot.live[key]["metadata"].get("creationTimestamp"))
        is_new = created is None or (old.since is not None and created >= old.since - _CLOCK_SKEW)
        is_related = key.name == old.name or key.namespace == old.namespace
        if is_new and is_related and _predecessor(key, snapshot) in (None, old.key):
            candidates.append(key)

    def similarity(key: Key) -> tuple[bool, bool, bool]:
        has_same_spec = snapshot.live[key].get("spec") == snapshot.live[old.key].get("spec")
        return _predecessor(key, snapshot) == old.key, key.name == old.name, has_same_spec

    return max(candidates, key=similarity, default=None)


def _predecessor(key: Key, snapshot: Snapshot) -> Key | None:
    return former_key(key, snapshot.dependents[key].body, snapshot.policies.kinds)


def _describe(old: Key, new: Key, snapshot: Snapshot) -> Message | None:
    if snapshot.policies.kinds[old[:2]].rename:
        return _describe_missed_rename(old, new, snapshot)
    if old[:2] == COMPONENT_KIND:
        return _describe_component(old, new, snapshot)
    if old[:2] != PVC:
        return None
    change = "be renamed" if old.namespace == new.namespace else "move to another Namespace"
    return about(old, f"{old} is kept, because a PersistentVolumeClaim cannot {change}: copy its data to {new}")


def _describe_missed_rename(old: Key, new: Key, snapshot: Snapshot) -> Message | None:
    kinds, advisor = snapshot.policies.kinds, snapshot.advisor
    rename = kinds[old[:2]].rename
    assert rename is not None, "the caller has checked the kind"
    name = old.name if old.namespace == new.namespace else f"{old.namespace}/{old.name}"
    annotation = f"{rename.source}={name}"
    annotate = advisor.for_component(remedies.NAME_PREDECESSOR, new=new, old=old, annotation=annotation)
    is_annotated, lacks_data = _predecessor(new, snapshot) is not None, f"{new} does not have the data of {old}"
    if not is_annotated and _is_other_resource(old, new, snapshot):
        return None
    if not resource_id(new, snapshot.live[new], kinds):
        return None if is_annotated else about(old, lacks_data, annotate)
    relations = Relations(snapshot.live, snapshot.dependents, kinds)
    if any(new in relations.needed_by(key) for key in snapshot.live):
        advice = advisor.for_component(remedies.REPEAT_RENAME, new=new, old=old, annotation=annotation)
    elif is_annotated:
        advice = advisor.for_dependent(remedies.DELETE_SUCCESSOR, new)
    else:
        steps = "To take it over, it needs an annotation, and then its own new resource must be deleted"
        return about(old, f"{lacks_data}. {steps}", annotate)
    return about(old, f"{lacks_data}, and cannot take it over, because it has a resource of its own already", advice)


def _is_other_resource(old: Key, new: Key, snapshot: Snapshot) -> bool:
    """Says whether the new object sets a value that the old resource can never get, such as another image."""
    fixed = (field for field in snapshot.policies.kinds[old[:2]].irreversible if not (field.grows or field.ifFailed))
    paths = (field.field.split(".") for field in fixed)
    return any(dig(snapshot.live[new], *path) not in (None, dig(snapshot.live[old], *path)) for path in paths)


def _describe_component(old: Key, new: Key, snapshot: Snapshot) -> Message | None:
    old_spec, new_spec = (snapshot.live[key].get("spec") or {} for key in (old, new))
    if old.namespace != new.namespace:
        return about(old, f"{old} keeps its data, because its objects cannot pass to a Component in another Namespace")
    release = old_spec.get("name") or old.name
    # The folder is often renamed too, so the path may differ.
    is_similar = all(old_spec.get(field) == new_spec.get(field) for field in ("sourceRef", "namespace"))
    if not is_similar or dig(new_spec, "name") == release:
        return None
    advice = snapshot.advisor.for_component(remedies.KEEP_RELEASE_NAME, new=new, old=old, release=release)
    return about(old, f"{new} does not have the data of {old}", advice)
