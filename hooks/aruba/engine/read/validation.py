"""Checks the spec before any request: alone, and against the objects that it refers to."""

from collections.abc import Collection, Iterator
from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.model import remedies
from hooks.aruba.model.annotations import (
    CREATED_ID,
    MOVED_FROM,
    RESOURCE_ID,
    RESOURCE_NAME,
    is_owner_tag,
    resource_name,
)
from hooks.aruba.model.fields import FieldSpec, value_at
from hooks.aruba.model.kind import Kind, rule
from hooks.aruba.model.long_form import omitted
from hooks.aruba.model.moves import moved_from
from hooks.aruba.model.naming import (
    MAX_NAME_LENGTH,
    MIN_NAME_LENGTH,
    NAME_LIMITS,
    NAME_PATTERN,
    TAG_PATTERN,
    TAG_RULE,
    unused_name,
)
from hooks.aruba.model.phases import GROUP
from hooks.common.advice import Advice, Message, Subject
from hooks.common.kube_types.objects import Raw
from hooks.common.text import MAX_LISTED
from hooks.common.times import parse_time
from hooks.common.webhook_api.requests import Parent

MUST_MATCH_FIELDS = ("tenant", "region", "zone")
"""Fields that must be the same in this object and in those that it refers to, if both have them."""


class Violation(NamedTuple):
    """A rule that the spec breaks."""

    rule: str
    text: str
    reason: str = "IntentionValidationFailed"
    """The reason of the condition Ready."""
    advice: tuple[Advice, ...] = ()


def validation_message(violations: tuple[Violation, ...]) -> Message:
    """Returns the Go operator's format: `validation failed: [<Rule>] <text>; [<Rule>] <text>`."""
    joined = Message.join(Message(f"[{item.rule}] {item.text}", item.advice) for item in violations)
    return joined.with_cause(f"validation failed: {joined.cause}")


def validate(kind: Kind, parent: Parent, references: ResolvedRefs, exists: bool = False) -> tuple[Violation, ...]:
    """Returns the broken rules among those that hold for every object, whether its resource exists or not.

    If the resource `exists`, it is not compared with the objects that only its creation needed.
    """
    if references.spec is None:
        return (Violation("SpecUnreadable", references.error),)
    compared = tuple(ref for ref in references.objects if not (exists and kind.by_name[ref.field].only_for_create))
    return (
        *_check_moved_from(parent),
        *_check_reference_names(kind, parent.spec, references),
        *_check_consistency(kind, parent.spec, references._replace(objects=compared)),
        *_check_within(kind, references),
    )


def _check_moved_from(parent: Parent) -> Iterator[Violation]:
    value = parent.metadata.annotations.get(MOVED_FROM)
    if value is not None and moved_from(parent.metadata) is None:
        text = f"the annotation {MOVED_FROM} is {value[:80]!r}: set it to NAME or NAMESPACE/NAME of the old object"
        yield Violation("MovedFromNamesAnObject", text)


def _rule_stem(field: FieldSpec) -> str:
    """`vpcReference` -> `VPC`, `bootVolumeReference` -> `BootVolume`, `subnetReferences` -> `Subnet`."""
    stem = field.stem
    return {"vpc": "VPC", "elasticIP": "ElasticIP"}.get(stem, stem[:1].upper() + stem[1:])


def _check_reference_names(kind: Kind, spec: Raw, references: ResolvedRefs) -> Iterator[Violation]:
    """Finds references without a name: the schema accepts empty ones."""
    for field in kind.references:
        value = spec.get(field.name)
        items = value if isinstance(value, list) else [value]
        complete = [item for item in items if isinstance(item, dict) and item.get("name")]
        optional = field.optional
        if field.inherited is not None:  # it is unknown only until its source exists
            sources = references.for_field(field.inherited.source)
            undecided = (field.name in [f.name for f in omitted(item.kind, item.spec)] for item in references.objects)
            optional = value is None and (all(item.raw is None for item in sources) or any(undecided))
        if optional or (items and len(complete) == len(items)):
            continue
        if field.many:
            text = f"spec.{field.name} needs at least one entry, each with a name"
            yield Violation(f"{_rule_stem(field)}ReferencesRequired", text)
        else:
            yield Violation(f"{_rule_stem(field)}ReferenceRequired", f"spec.{field.name} needs a name")


def _check_consistency(kind: Kind, spec: Raw, references: ResolvedRefs) -> Iterator[Violation]:
    """Compares the parents and values that this object shares with its references. One mistake is reported once.

    A reference to an object with another parent is wrong, so that object's other values are not compared.
    """
    others = [reference for reference in references.objects if reference.raw is not None and not reference.invalid]
    for field in kind.references:
        own = spec.get(field.name)
        if field.many or field.overwrites or not isinstance(own, dict):  # a backup fits another volume too
            continue
        if wrong := _with_other_parent(kind, field, own, others, references):
            text = _describe_mismatch(field.name, _ref_key(own), wrong)
            backups = (o for o in wrong if kind.invocation and o.field == kind.invocation.reference)
            advice = tuple(remedies.DOWNLOAD_BACKUP.advise(backup.subject) for backup in backups)
            yield Violation(_mismatch_rule(kind, _rule_stem(field), wrong), text, advice=advice)
            others = [other for other in others if other not in wrong]
    yield from _check_shared_values(kind, spec, others)


def _with_other_parent(
    kind: Kind, field: FieldSpec, own: Raw, others: list[OtherObject], references: ResolvedRefs
) -> list[OtherObject]:
    """Returns the referenced objects whose reference `field` leads to another object than this object's does."""
    comparable = (o for o in others if not (kind.by_name[o.field].remote or kind.by_name[o.field].within))
    wrong = (o for o in comparable if o.field != field.name and _leads_elsewhere(own, o.spec.get(field.name)))
    return [o for o in wrong if not any(_leads_to(o, field, ref) for ref in references.for_field(field.name))]


def _check_shared_values(kind: Kind, spec: Raw, others: list[OtherObject]) -> Iterator[Violation]:
    for name in MUST_MATCH_FIELDS:
        own = spec.get(name)
        wrong = [o for o in others if own and o.spec.get(name) and o.spec[name] != own]
        if name == "tenant" and any(o.kind.owner is None and o.spec.get(name) == own for o in others):
            continue  # the Project agrees with this object, so the others are wrong and report it themselves
        if wrong:
            reason = ("TenantMismatch",) if name == "tenant" else ()
            yield Violation(_mismatch_rule(kind, name, wrong), _describe_mismatch(name, str(own), wrong), *reason)


def _leads_to(other: OtherObject, field: FieldSpec, target: OtherObject) -> bool:
    """Whether the same field of another object leads to `target`, under its name before or after a rename."""
    return target.id.lower() in other.recorded_ids(field) or other.leads_to(field.name, target)


def _check_within(kind: Kind, references: ResolvedRefs) -> Iterator[Violation]:
    for ref in references.objects:
        field, owner = kind.by_name[ref.field], ref.kind.owner
        if field.within is None or owner is None:
            continue
        for other in references.for_field(field.within.reference):
            wanted, actual = other.spec.get(field.within.field), ref.spec.get(owner.name)
            same_resource = ref.recorded_ids(owner) & other.recorded_ids(other.kind.by_name[field.within.field])
            if isinstance(wanted, dict) and _leads_elsewhere(wanted, actual) and not same_resource:
                wanted_owner = f"{_rule_stem(owner)} {_ref_key(wanted)!r}"
                text = f"spec.{field.name} names {ref}, but {other} needs one of {wanted_owner}"
                yield Violation(f"{_rule_stem(field)}MustBeIn{_rule_stem(owner)}", text)


def _mismatch_rule(kind: Kind, name: str, differing: list[OtherObject]) -> str:
    field = kind.by_name[differing[0].field]
    suffix = f"All{_rule_stem(field)}s" if field.many else _rule_stem(field)
    return f"{name[:1].upper()}{name[1:]}MustMatch{suffix}"


def _describe_mismatch(name: str, own: str, differing: list[OtherObject]) -> str:
    """Names the field, both values, and the objects that have the other one."""
    first = differing[0].spec[name]
    other = _ref_key(first) if isinstance(first, dict) else str(first)
    same = [item for item in differing if item.spec[name] == first]
    names = [str(item) for item in same[:2]]
    if len(same) > len(names):
        names[1] = f"{len(same) - 1} others"
    return f"spec.{name} is {own!r}, but {' and '.join(names)} {'has' if len(names) == 1 else 'have'} {other!r}"


def _leads_elsewhere(own: Raw, other: Any) -> bool:
    """Whether both refer to different objects; the namespace counts too."""
    return isinstance(other, dict) and bool(other.get("name")) and _ref_key(own) != _ref_key(other)


def _ref_key(ref: Raw) -> str:
    return f"{ref.get('namespace')}/{ref.get('name')}"


def check_create(kind: Kind, parent: Parent, references: ResolvedRefs) -> tuple[Violation, ...]:
    """Returns the rules that only a creation would break. They never make an existing resource fail."""
    if references.spec is None:
        return ()
    name_errors = () if kind.collection.by_name or kind.invocation else _check_name(kind, parent)
    return (*name_errors, *check_values(kind, references, [field.name for field in kind.fields]))


def check_expiry(kind: Kind, references: ResolvedRefs, now: datetime) -> tuple[Violation, ...]:
    """Returns a violation for each end time in the past, after which the resource would do nothing."""
    times = {name: parse_time(references.spec and value_at(references.spec, name)) for name in kind.ends}
    expired = (name for name, time in times.items() if time and time <= now)
    return tuple(Violation("TimeAhead", f"spec.{name} is in the past: set a later time") for name in expired)


def check_values(kind: Kind, references: ResolvedRefs, fields: Collection[str]) -> tuple[Violation, ...]:
    """Returns the rules that a request with these fields would break."""
    if references.spec is None:
        return ()
    found = [*_check_tags(value_at(references.spec, "tags") or ()), *_check_duplicates(kind, references)]
    checks = [check for check in kind.checks if set(check.fields) & set(fields)]
    return (
        *(violation for name, violation in found if name in fields),
        *(Violation(rule(check.test), text) for check in checks if (text := check.test(references.spec))),
        *_check_referenced_specs(kind, references, fields),
    )


def _check_name(kind: Kind, parent: Parent) -> Iterator[Violation]:
    name = resource_name(parent.metadata)
    if not NAME_PATTERN.fullmatch(name):
        yield Violation("NameFits", f"the name {name!r} {NAME_LIMITS}", advice=_advise_valid_name(kind, parent, name))


def _advise_valid_name(kind: Kind, parent: Parent, name: str) -> tuple[Advice, ...]:
    """Returns how to get a valid name. Only an object that has never had a resource can simply be renamed."""
    meta = parent.metadata
    subject = Subject.of(GROUP, str(kind), dict(meta))
    advise = partial(remedies.NEW_RESOURCE.advise, subject, new_name=unused_name(meta))
    names_resource = any(key in meta.annotations for key in (RESOURCE_ID, MOVED_FROM, CREATED_ID))
    if names_resource or (parent.status or {}).get("resourceID"):
        return (advise(purpose=remedies.NEW_EMPTY_RESOURCE),)
    if meta.annotations.get(RESOURCE_NAME):
        return (advise(purpose="To give the cloud resource a valid name"),)
    quality = "valid"
    if len(name) < MIN_NAME_LENGTH:
        quality = "longer"
    elif len(name) > MAX_NAME_LENGTH:
        quality = "shorter"
    rename = remedies.advise_step(f"Give the object a {quality} name")
    return rename, advise(purpose="To give only the cloud resource another name")


def _check_tags(tags: Collection[str]) -> Iterator[tuple[str, Violation]]:
    wrong = [repr(tag) for tag in dict.fromkeys(tags) if not TAG_PATTERN.fullmatch(tag)]
    if wrong:
        text = f"spec.tags has {', '.join(wrong[:MAX_LISTED])}, {TAG_RULE}"
        yield "tags", Violation("TagsFit", text)
    reserved = [repr(tag) for tag in dict.fromkeys(tags) if is_owner_tag(tag)]
    if reserved:
        listed = ", ".join(reserved[:MAX_LISTED])
        text = f"spec.tags has {listed}: remove them, because tags of this form are reserved for the operator"
        yield "tags", Violation("TagsReserved", text)


def _check_duplicates(kind: Kind, references: ResolvedRefs) -> Iterator[tuple[str, Violation]]:
    for field in kind.references:
        refs = value_at(references.spec, field.name) if references.spec is not None and field.many else ()
        texts = list(map(str, refs or ()))
        repeated = [text for index, text in enumerate(texts) if text in texts[:index]]
        if repeated:
            yield field.name, Violation("NoDuplicates", f"spec.{field.name} names {repeated[0]} more than once")


def _check_referenced_specs(kind: Kind, references: ResolvedRefs, fields: Collection[str]) -> Iterator[Violation]:
    """Checks what the kind demands of the objects that it refers to."""
    for check in kind.reference_checks:
        for reference in references.for_field(check.reference) if check.reference in fields else ():
            text = check.test(reference.spec) if reference.raw is not None else None
            if text:
                yield Violation(rule(check.test), f"{reference} {text}")
