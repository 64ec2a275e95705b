"""Checks the spec before any request: alone, and against the objects that it refers to (go §2.4)."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import datetime
from typing import Any, NamedTuple

from hooks.aruba.engine.read.others import OtherObject
from hooks.aruba.engine.read.references import References
from hooks.aruba.model.annotations import MOVED_FROM, is_owner_tag, resource_name
from hooks.aruba.model.fields import FieldSpec, value_at
from hooks.aruba.model.kind import Kind, rule
from hooks.aruba.model.long_form import omitted
from hooks.aruba.model.moves import moved_from
from hooks.aruba.model.naming import NAME_PATTERN, NAME_RULE, TAG_PATTERN, TAG_RULE
from hooks.contract.requests import Parent
from hooks.meta.objects import Raw
from hooks.meta.text import NAMED
from hooks.meta.times import parse_time

SAME_VALUES = ("tenant", "region", "zone")
"""Fields that must be the same in this object and in those that it refers to, if both have them."""


class Violation(NamedTuple):
    """A rule that the spec breaks."""

    rule: str
    text: str
    reason: str = "IntentionValidationFailed"
    """The reason of the condition Ready."""


def validation_message(violations: tuple[Violation, ...]) -> str:
    """Returns the Go operator's format: `validation failed: [<Rule>] <text>; [<Rule>] <text>`."""
    return "validation failed: " + "; ".join(f"[{v.rule}] {v.text}" for v in violations)


def validate(kind: Kind, parent: Parent, references: References, shared: Collection[str]) -> tuple[Violation, ...]:
    """Returns the broken rules among those that hold for every object, whether its resource exists or not.

    `shared`: the fields that must have the same value in this object and in its references.
    """
    if references.spec is None:
        return (Violation("SpecUnreadable", references.fault),)
    return (
        *_invalid_move(parent),
        *_missing_references(kind, parent.spec, references),
        *_contradictions(kind, parent.spec, references, shared),
        *_misplaced(kind, references),
    )


def _invalid_move(parent: Parent) -> Iterator[Violation]:
    value = parent.metadata.annotations.get(MOVED_FROM)
    if value is not None and moved_from(parent.metadata) is None:
        text = f"the annotation {MOVED_FROM} is {value[:80]!r}: set it to NAME or NAMESPACE/NAME of the old object"
        yield Violation("MovedFromNamesAnObject", text)


def _stem(field: FieldSpec) -> str:
    """`vpcReference` -> `VPC`, `bootVolumeReference` -> `BootVolume`, `subnetReferences` -> `Subnet`."""
    stem = field.stem
    return {"vpc": "VPC", "elasticIP": "ElasticIP"}.get(stem, stem[:1].upper() + stem[1:])


def _missing_references(kind: Kind, spec: Raw, references: References) -> Iterator[Violation]:
    """Finds references without a name: the schema accepts empty ones."""
    for field in kind.references:
        value = spec.get(field.name)
        items = value if isinstance(value, list) else [value]
        complete = [item for item in items if isinstance(item, dict) and item.get("name")]
        optional = field.optional
        if field.inherited is not None:  # it is unknown only until its source exists
            sources = references.of(field.inherited.source)
            undecided = (field.name in [f.name for f in omitted(one.kind, one.spec)] for one in references.objects)
            optional = value is None and (all(one.raw is None for one in sources) or any(undecided))
        if optional or (items and len(complete) == len(items)):
            continue
        if field.many:
            text = f"spec.{field.name} needs at least one entry, each with a name"
            yield Violation(f"{_stem(field)}ReferencesRequired", text)
        else:
            yield Violation(f"{_stem(field)}ReferenceRequired", f"spec.{field.name} needs a name")


def _contradictions(kind: Kind, spec: Raw, references: References, shared: Collection[str]) -> Iterator[Violation]:
    """Compares the parents and values that this object shares with its references. One mistake is reported once.

    A reference to an object with another parent is wrong, so that object's other values are not compared.
    """
    others = [reference for reference in references.objects if reference.raw is not None and not reference.invalid]
    for field in kind.references:
        own = spec.get(field.name)
        if field.many or field.overwrites or not isinstance(own, dict):  # a backup fits another volume too
            continue
        near = (o for o in others if not (kind.by_name[o.field].remote or kind.by_name[o.field].within))
        differing = [o for o in near if o.field != field.name and _leads_elsewhere(own, o.spec.get(field.name))]
        differing = [o for o in differing if not any(_means(o, field, named) for named in references.of(field.name))]
        if differing:
            yield Violation(_rule(kind, _stem(field), differing), _text(field.name, _path(own), differing))
            others = [other for other in others if other not in differing]
    for name in shared:
        own = spec.get(name)
        differing = [o for o in others if own and o.spec.get(name) and o.spec[name] != own]
        if name == "tenant" and any(o.kind.owner is None and o.spec.get(name) == own for o in others):
            continue  # the Project agrees with this object, so the others are wrong and report it themselves
        if differing:
            reason = ("TenantMismatch",) if name == "tenant" else ()
            yield Violation(_rule(kind, name, differing), _text(name, str(own), differing), *reason)


def _means(other: OtherObject, field: FieldSpec, named: OtherObject) -> bool:
    """Whether the same field of another object leads to the `named` one, under the name before or after a rename."""
    names = filter(None, (named.named, named.moved_from))
    return named.id.lower() in other.recorded_ids(field) or any(other.refers_to(field.name, *name) for name in names)


def _misplaced(kind: Kind, references: References) -> Iterator[Violation]:
    for one in references.objects:
        field, owner = kind.by_name[one.field], one.kind.owner
        if field.within is None or owner is None:
            continue
        for other in references.of(field.within.reference):
            wanted, has = other.spec.get(field.within.field), one.spec.get(owner.name)
            same_resource = one.recorded_ids(owner) & other.recorded_ids(other.kind.by_name[field.within.field])
            if isinstance(wanted, dict) and _leads_elsewhere(wanted, has) and not same_resource:
                text = f"spec.{field.name} names {one}, but {other} needs one of {_stem(owner)} {_path(wanted)!r}"
                yield Violation(f"{_stem(field)}MustBeIn{_stem(owner)}", text)


def _rule(kind: Kind, name: str, differing: list[OtherObject]) -> str:
    field = kind.by_name[differing[0].field]
    return (
        f"{name[:1].upper()}{name[1:]}MustMatch{'All' if field.many else ''}{_stem(field)}{'s' if field.many else ''}"
    )


def _text(name: str, own: str, differing: list[OtherObject]) -> str:
    """Names the field, both values, and the objects that have the other one."""
    first = differing[0].spec[name]
    other = _path(first) if isinstance(first, dict) else str(first)
    same = [one for one in differing if one.spec[name] == first]
    named = [str(one) for one in same[:2]]
    if len(same) > len(named):
        named[1] = f"{len(same) - 1} others"
    return f"spec.{name} is {own!r}, but {' and '.join(named)} {'has' if len(named) == 1 else 'have'} {other!r}"


def _leads_elsewhere(own: Raw, other: Any) -> bool:
    """Whether both refer to different objects; the namespace counts too."""
    return isinstance(other, dict) and bool(other.get("name")) and _path(own) != _path(other)


def _path(ref: Raw) -> str:
    return f"{ref.get('namespace')}/{ref.get('name')}"


def check_create(kind: Kind, parent: Parent, references: References) -> tuple[Violation, ...]:
    """Returns the rules that only a creation would break. They never make an existing resource fail."""
    if references.spec is None:
        return ()
    named = () if kind.collection.by_name else _name(parent)
    return (*named, *check_values(kind, references, [field.name for field in kind.fields]))


def passed(kind: Kind, references: References, now: datetime) -> tuple[Violation, ...]:
    """Returns why a resource would do nothing any more."""
    times = {name: parse_time(references.spec and value_at(references.spec, name)) for name in kind.ends}
    over = (name for name, time in times.items() if time and time <= now)
    return tuple(Violation("TimeAhead", f"spec.{name} has passed: set a later time") for name in over)


def check_values(kind: Kind, references: References, fields: Collection[str]) -> tuple[Violation, ...]:
    """Returns the rules that a request with these fields would break."""
    if references.spec is None:
        return ()
    found = [*_tags(value_at(references.spec, "tags") or ()), *_duplicates(kind, references)]
    checks = [check for check in kind.checks if set(check.fields) & set(fields)]
    return (
        *(violation for name, violation in found if name in fields),
        *(Violation(rule(check.test), text) for check in checks if (text := check.test(references.spec))),
        *_reference_checks(kind, references, fields),
    )


def _name(parent: Parent) -> Iterator[Violation]:
    name = resource_name(parent.metadata)
    if not NAME_PATTERN.fullmatch(name):
        yield Violation("NameFits", f"the name {name!r} {NAME_RULE}")


def _tags(tags: Collection[str]) -> Iterator[tuple[str, Violation]]:
    wrong = [repr(tag) for tag in dict.fromkeys(tags) if not TAG_PATTERN.fullmatch(tag)]
    if wrong:
        text = f"spec.tags has {', '.join(wrong[:NAMED])}, {TAG_RULE}"
        yield "tags", Violation("TagsFit", text)
    reserved = [repr(tag) for tag in dict.fromkeys(tags) if is_owner_tag(tag)]
    if reserved:
        text = (
            f"spec.tags has {', '.join(reserved[:NAMED])}: tags of this form are reserved for the operator, remove them"
        )
        yield "tags", Violation("TagsReserved", text)


def _duplicates(kind: Kind, references: References) -> Iterator[tuple[str, Violation]]:
    for field in kind.references:
        named = value_at(references.spec, field.name) if references.spec is not None and field.many else ()
        texts = list(map(str, named or ()))
        again = [text for at, text in enumerate(texts) if text in texts[:at]]
        if again:
            yield field.name, Violation("NoDuplicates", f"spec.{field.name} names {again[0]} more than once")


def _reference_checks(kind: Kind, references: References, fields: Collection[str]) -> Iterator[Violation]:
    """Checks what the kind demands of the objects that it refers to."""
    for check in kind.reference_checks:
        for reference in references.of(check.reference) if check.reference in fields else ():
            text = check.test(reference.spec) if reference.raw is not None else None
            if text:
                yield Violation(rule(check.test), f"{reference} {text}")
