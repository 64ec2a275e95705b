"""Changes the manifests of a rollback so that it destroys, replaces and overwrites nothing, and can finish.

A reapply uses a part of that: it keeps the fields that can only grow.
"""

from base64 import b64decode
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.kind_description import RESTORE, IrreversibleField, KindDescription
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.text import list_first
from hooks.common.times import parse_time
from hooks.component.engine.decide.fields.managed_fields import is_protection, own_metadata
from hooks.component.engine.decide.rollback.left_resources import find_holder
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.observe.kstatus import ReadinessResult
from hooks.component.engine.observe.readiness import assess_readiness
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.described import (
    external_key,
    field_values,
    find_switch,
    former_key,
    has_handed_over,
    key_with_name,
    referenced_key,
)
from hooks.component.model.annotations import applied_digest
from hooks.component.model.descriptions import Kinds
from hooks.component.model.helm import annotations_of
from hooks.component.model.ignore_rules import Pointer
from hooks.component.model.kinds import CRD, SECRET, is_custom
from hooks.component.model.messages import about
from hooks.component.model.status import Item, Readiness
from hooks.component.model.workloads import value_at, with_value

_AT_ONCE = timedelta(seconds=1)
READ_WHOLE = (CRD, SECRET)
"""The kinds of which a rollback needs more than the metadata."""


class RollbackManifests(NamedTuple):
    dependents: dict[Key, Dependent]
    left: dict[Key, str]
    """What the rollback leaves as it is, as the rest of a sentence about the object."""

    @property
    def remarks(self) -> tuple[Message, ...]:
        return tuple(about(key, f"{key} {text}") for key, text in self.left.items())


def adapt_to_rollback(snapshot: Snapshot, inventory: Collection[Item], others: Mapping[Key, Raw]) -> RollbackManifests:
    """The dependents are those of the earlier revision.

    `others` may have the resources of those that are missing, or take their passwords from the Component's Secrets.
    """
    dependents, live, kinds, now = snapshot.dependents, snapshot.live, snapshot.policies.kinds, snapshot.now
    left_ids = {record.key: record.id for record in snapshot.policies.left_resources}
    holders = _find_holders(snapshot, left_ids, others)
    renamed = _find_renamed(dependents, inventory, live, kinds, holders)
    taken = {old: holder for old, holder in holders.items() if old not in renamed}
    targets = renamed | {old: holder for old, holder in taken.items() if holder.namespace == old.namespace}
    former, adapted, left = {new: old for old, new in renamed.items()}, {}, {}
    passwords = set(_followed_values(live, others, kinds, now))
    for stored in dependents.values():
        if holder := taken.get(stored.key):
            name = holder if stored.key in targets else "an object of another Namespace"
            left[stored.key] = f"is not created again, because {name} has its resource now"
            continue
        dependent = _with_new_names(stored, targets, kinds[stored.key[:2]])
        key, found = dependent.key, live.get(dependent.key)
        if found is None or is_deleting(found):
            description, annotations = kinds[key[:2]], annotations_of(dependent.body)
            if cause := _reason_not_to_create(dependent.body, description, now):
                left[key] = f"is not created again, because {cause}"
                continue
            if key in left_ids or find_switch(description.orphanedBy, dependent.body):
                dependent = dependent.with_annotations(description.adoptWith | annotations)
            adapted[key] = _without_stale_rename(dependent, live, kinds)
            continue
        adapted[key] = _keep_instructions(keep_irreversible(dependent, found, kinds, now), found, kinds)
        if key[:2] == SECRET:
            adapted[key] = _keep_passwords(adapted[key], found, passwords)
        kept = [f"its name instead of {former[key].name}"] if key in former else []
        kept += _describe_differences(dependent, adapted[key], found)
        if kept:
            left[key] = f"keeps {list_first(kept)}{_warn_of_other_secret(dependent, adapted[key], found, kinds)}"
    return RollbackManifests(adapted, left)


def _reason_not_to_create(manifest: Raw, description: KindDescription, now: datetime) -> str:
    if description.unsafeToCreate:
        return "that could overwrite or delete data"
    times = ((path, parse_time(str(value))) for path in description.endsAt for value in field_values(manifest, path))
    return next((f"the time in {path} has passed" for path, time in times if time and time <= now), "")


def keep_irreversible(
    dependent: Dependent, live: Raw, kinds: Kinds, now: datetime, only_growing: bool = False
) -> Dependent:
    """Ignores the irreversible fields, unless the live value has never taken effect."""
    description = kinds[dependent.key[:2]]
    for field in (field for field in description.irreversible if field.grows or not only_growing):
        pointer = tuple(field.field.split("."))
        wanted, current = value_at(dependent.body, *pointer), value_at(live, *pointer)
        if field.grows and type(wanted) is int and type(current) is int and wanted > current:
            continue
        if wanted != current and _is_refused(field, dependent, live, description, now):
            actual = wanted if field.ifFailed == RESTORE else value_at(live, *str(field.ifFailed).split("."))
            if actual != current and (actual is not None or field.ifFailed == RESTORE):
                dependent = dependent._replace(body=with_value(dependent.body, pointer, actual))
                dependent = dependent._replace(reapply_interval=_AT_ONCE)  # it may have failed after our last write
                continue
        if current is None and not field.grows and "*" not in pointer:
            dependent = dependent._replace(body=with_value(dependent.body, pointer, None))
        dependent = dependent._replace(ignored=(*dependent.ignored, pointer))
    return dependent


def _is_refused(
    field: IrreversibleField, dependent: Dependent, live: Raw, description: KindDescription, now: datetime
) -> bool:
    """Says whether the object has failed, or is still waiting for the target of a reference that the upgrade set."""
    found = assess_readiness(live, now) if field.ifFailed else None
    if not isinstance(found, ReadinessResult) or found.ready:
        return False
    is_reference = any(reference.field == field.field for reference in (*description.partOf, *description.uses))
    waits = is_reference and applied_digest(live) != dependent.digest
    return waits or found.readiness is Readiness.FAILED


def _keep_instructions(dependent: Dependent, live: Raw, kinds: Kinds) -> Dependent:
    """Keeps the live instructions and protections. An older protection is restored, but no other older instruction."""
    description, body, ignored = kinds[dependent.key[:2]], dependent.body, list(dependent.ignored)
    switches = [switch for kind in kinds for switch in (*kinds[kind].protectedBy, *kinds[kind].orphanedBy)]
    if description.protectedBy or description.orphanedBy:
        switches = [*description.protectedBy, *description.orphanedBy]

    def protects(part: str, name: str, value: str | None) -> bool:
        single = {"metadata": {part: {name: value}}}
        return value is not None and (is_protection(part, name, value) or bool(find_switch(switches, single)))

    for part in ("labels", "annotations"):
        wanted, current = body["metadata"][part], live["metadata"].get(part) or {}
        for name in sorted({*wanted, *(current.keys() & own_metadata(live, part))}):
            is_instruction = name.startswith(kinds.instructions) and not protects(part, name, wanted.get(name))
            if is_instruction and name not in current:
                body = with_value(body, ("metadata", part, name), None)
            elif is_instruction or protects(part, name, current.get(name)):
                ignored.append(("metadata", part, name))
    return dependent._replace(body=body, ignored=tuple(ignored))


def _followed_values(
    live: Mapping[Key, Raw], others: Mapping[Key, Raw], kinds: Kinds, now: datetime
) -> Iterator[bytes]:
    """Yields the passwords and keys that external resources have got from Secrets of the Component."""
    for key, obj in {**others, **live}.items():
        for reference in (reference for reference in kinds[key[:2]].uses if reference.follows):
            found = assess_readiness(obj, now)
            has_failed = isinstance(found, ReadinessResult) and found.readiness is Readiness.FAILED
            for value in () if has_failed else field_values(obj, reference.field):
                source = referenced_key(key, reference, value) or key
                secret = live.get(source) if key in live or source.namespace == key.namespace else None
                if data := value_at(secret, "data", str(value_at(value, "key"))):
                    yield b64decode(data)


def _keep_passwords(secret: Dependent, live: Raw, passwords: Collection[bytes]) -> Dependent:
    """Keeps each key that contains such a value, so that the application's copy still matches."""
    data = ((name, b64decode(text or "")) for name, text in (live.get("data") or {}).items())
    names = (name for name, value in data if any(password in value for password in passwords))
    return secret._replace(ignored=(*secret.ignored, *(("data", name) for name in names)))


def _warn_of_other_secret(stored: Dependent, adapted: Dependent, live: Raw, kinds: Kinds) -> str:
    """Warns if the password came from a Secret with another name, whose readers now return to an invalid password."""
    for reference in (reference for reference in kinds[stored.key[:2]].uses if reference.follows):
        earlier, present = (
            [referenced_key(stored.key, reference, value) for value in field_values(obj, reference.field)]
            for obj in (stored.body, live)
        )
        if earlier and earlier != present and tuple(reference.field.split(".")) in adapted.ignored:
            return f", so the earlier password in {earlier[0]} is not valid: undo the change in the source instead"
    return ""


def _describe_differences(stored: Dependent, adapted: Dependent, live: Raw) -> Iterator[str]:
    """Names the kept values that the earlier revision has set differently. A default is no difference."""
    for pointer in adapted.ignored[len(stored.ignored) :]:
        wanted, current = value_at(stored.body, *pointer), value_at(live, *pointer)
        if pointer[0] == "metadata":
            if wanted != current:
                yield f"{pointer[2]}={current}"
        elif stored.key[:2] == SECRET:
            yield from [f"the current value of the key {pointer[1]}, which has a password in use"] * (wanted != current)
        elif is_custom(stored.key) and wanted is not None and not _is_within(wanted, current):
            shown = "empty" if current in (None, []) else current
            yield ".".join(pointer) + (f" ({shown})" if isinstance(shown, str | int) else "")


def _is_within(wanted: Any, live: Any) -> bool:
    if isinstance(wanted, dict) and isinstance(live, dict):
        return all(_is_within(value, live.get(name)) for name, value in wanted.items())
    if isinstance(wanted, list) and isinstance(live, list):
        return len(wanted) == len(live) and all(map(_is_within, wanted, live))
    return bool(wanted == live)


def _find_holders(snapshot: Snapshot, left_ids: Mapping[Key, str], others: Mapping[Key, Raw]) -> dict[Key, Key]:
    """Returns the objects that have the resources of the missing ones, by the keys of the latter."""
    holders = {
        key: find_holder(key, snapshot.dependents[key].body, left_ids.get(key, ""), others, snapshot.policies.kinds)
        for key in find_missing(snapshot)
    }
    return {key: holder for key, holder in holders.items() if holder}


def find_missing(snapshot: Snapshot) -> list[Key]:
    """Returns the objects that a rollback would create, and whose resources another object can have got."""
    kinds, live = snapshot.policies.kinds, snapshot.live
    missing = (key for key in snapshot.dependents if key not in live or is_deleting(live[key]))
    return [key for key in missing if kinds[key[:2]].idField and (kinds[key[:2]].rename or kinds[key[:2]].adoptWith)]


def _find_renamed(
    dependents: Mapping[Key, Dependent],
    inventory: Iterable[Item],
    live: Mapping[Key, Raw],
    kinds: Kinds,
    holders: Mapping[Key, Key],
) -> dict[Key, Key]:
    """Returns the present key of each object that was renamed after the earlier revision."""

    def has_resource(key: Key) -> bool:
        return key in live and not is_deleting(live[key]) and not has_handed_over(key, live[key], kinds)

    renamed, held = {}, {holder: old for old, holder in holders.items()}
    missing = {external_key(key, obj.body, kinds): key for key, obj in dependents.items() if key not in live}
    for item in inventory:
        if kinds[item.key[:2]].rename and item.key not in dependents and has_resource(item.key):
            names = (key_with_name(item.key, name) for name in item.formerNames)
            # No second resource can have its name.
            namesake = missing.get(external_key(item.key, live[item.key], kinds))
            earlier = filter(None, (former_key(item.key, live[item.key], kinds), *names, namesake, held.get(item.key)))
            if old := next((key for key in earlier if key in dependents and not has_resource(key)), None):
                renamed[old] = item.key
    return renamed


def _with_new_names(dependent: Dependent, renamed: Mapping[Key, Key], description: KindDescription) -> Dependent:
    """Gives the object and its references their present names. To rename it back would be one more change."""
    if not renamed:
        return dependent
    old, key, body = dependent.key, renamed.get(dependent.key, dependent.key), dependent.body
    for reference in (*description.partOf, *description.uses):

        def rename(value: Any, reference: Any = reference) -> Any:
            if isinstance(value, list):
                return list(map(rename, value))
            target = referenced_key(old, reference, value)
            new = target and renamed.get(target, target)
            if not new or (new == target and key.namespace == old.namespace):
                return value
            return value | {"name": new.name, "namespace": new.namespace} if isinstance(value, dict) else new.name

        body = _map_value(body, tuple(reference.field.split(".")), rename)
    meta = body["metadata"] | {"name": key.name} | ({"namespace": key.namespace} if key.namespace else {})
    return dependent._replace(key=key, body=body | {"metadata": meta})


def _without_stale_rename(dependent: Dependent, live: Mapping[Key, Raw], kinds: Kinds) -> Dependent:
    """An object that is created again would wait for its predecessor, which is gone."""
    rename, old = kinds[dependent.key[:2]].rename, former_key(dependent.key, dependent.body, kinds)
    if rename is None or old is None or old in live:
        return dependent
    return dependent._replace(body=with_value(dependent.body, ("metadata", "annotations", rename.source), None))


def _map_value(value: Any, pointer: Pointer, change: Callable[[Any], Any]) -> Any:
    if not pointer:
        return change(value)
    if pointer[0] == "*" and isinstance(value, list):
        return [_map_value(item, pointer[1:], change) for item in value]
    if isinstance(value, dict) and pointer[0] in value:
        return value | {pointer[0]: _map_value(value[pointer[0]], pointer[1:], change)}
    return value
