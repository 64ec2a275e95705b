"""Resolves the references of a spec to objects and their cloud IDs.

The engine limits the length of lists, so that one object causes only limited work. The CRDs cannot have that limit,
because they must accept everything that the Go operator's CRDs accept.
"""

from collections.abc import Iterator
from contextlib import suppress
from types import MappingProxyType
from typing import NamedTuple

from msgspec import DecodeError, Struct, json
from pydantic import ValidationError

from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.secrets import SecretRead
from hooks.aruba.model.annotations import INSTALLATION, OWNER_REFERENCES
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.fields import FieldSpec, set_at, value_at
from hooks.aruba.model.installation import Installation
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import MAX_LIST_LENGTH, ReferencedName, long_form, named_references, omitted, source_of
from hooks.aruba.model.paths import is_id
from hooks.aruba.model.phases import API_VERSION, Phase
from hooks.aruba.model.schema import BaseSpec
from hooks.aruba.needs import needs_of
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw
from hooks.common.webhook_api.requests import Parent, Related

FIELD_ERRORS = MappingProxyType(
    {
        "missing": "is required",
        "tuple_type": "must be a list",
        "model_type": "must be a mapping, with fields below it, not a single value",
        "string_type": "must be a string",
        "int_type": "must be a whole number",
        "int_parsing": "must be a whole number",
        "bool_type": "must be true or false",
        "bool_parsing": "must be true or false",
        "too_short": "must have at least one entry",
    }
)
"""Pydantic's error types in terms of YAML. Objects stored under an older schema can have such faults."""


class ResolvedRefs(NamedTuple):
    """The spec of an object and the objects that it refers to."""

    spec: BaseSpec | None
    """None if the stored spec does not fit the model."""
    error: str
    """The validation error, if the spec does not fit the model."""
    objects: tuple[OtherObject, ...]
    waits: tuple[str, ...]
    """Why the resource cannot be created yet, one clause per object."""
    update_waits: tuple[str, ...]
    """Why a change of a reference cannot be sent yet."""
    adoption_waits: tuple[str, ...] = ()
    """Why an existing resource cannot be adopted yet."""
    ever_edited: bool = False
    """Whether the spec has changed since the object was created."""
    rules: tuple[OtherObject, ...] = ()
    """The rules in `waits`, for which a new server waits."""
    secret: SecretRead | None = None
    """The Secret in `waits`, which the user data of a new server needs."""

    @property
    def awaits_failed_object(self) -> bool:
        """Whether a create waits for an object that has failed."""
        awaited = (*(reference for reference in self.objects if reference.problem in self.waits), *self.rules)
        return any(other.phase == Phase.FAILED for other in awaited)

    @property
    def awaits_new_resource(self) -> bool:
        """Whether a create waits for an object that has lost its resource. An earlier refusal is then ignored."""
        return any(reference.lost and reference.problem in self.waits for reference in self.objects)

    def describe_wait(self, waits: tuple[str, ...], reported: tuple[Key, ...] = ()) -> Message:
        """Describes what the object waits for, and what a person can do about it.

        As long as all awaited objects are among the `reported` ones and make progress, the message names those.
        """
        awaited = [reference for reference in self.objects if reference.problem in waits]
        names = tuple(dict.fromkeys(reference.object_key for reference in awaited))
        missing = dict.fromkeys(f"spec.{reference.field}" for reference in awaited if reference.raw is None)
        deleting = dict.fromkeys(f"spec.{reference.field}" for reference in awaited if reference.deleting)
        if len({reference.problem for reference in awaited if reference.progressing}) == len(waits):
            names = reported if set(names) <= set(reported) else names
            text = f"Waiting until {', '.join(map(str, names))} {'is' if len(names) == 1 else 'are'} Active"
            return Message(text, objects=names)
        advice = "See the message of the awaited object"
        if missing:
            advice = f"Create the missing object, or correct {', '.join(missing)}"
        elif deleting:
            advice = f"Refer to another object in {', '.join(deleting)}, or create the object again after its deletion"
        elif any(reference.phase == Phase.FAILED for reference in awaited):
            advice = "See the message of the failed object"
        elif any(reference.managed_by for reference in awaited):
            advice = "See that object's message for how to manage it from this installation"
        return Message(f"Waiting: {'; '.join(waits)}. {advice}", objects=names)

    def for_field(self, field: str) -> tuple[OtherObject, ...]:
        return tuple([reference for reference in self.objects if reference.field == field])

    def ids(self, field: FieldSpec) -> frozenset[str] | str | None:
        """Returns the desired IDs of a field: a set for a list of references, else one ID or None."""
        ids = [reference.id.lower() for reference in self.for_field(field.name) if reference.id]
        if field.many:
            return frozenset(ids)
        return ids[0] if ids else None

    def resource_name(self, kind: Kind) -> str:
        """Returns the name that the spec gives a resource of a kind without IDs; empty while it is unknown."""
        field = kind.collection.by_name.field if kind.collection.by_name else ""
        name = next(
            (strip_id_suffix(item.id) for item in self.for_field(field)), self.spec and value_at(self.spec, field)
        )
        return name if isinstance(name, str) else ""

    def parent_ids(self, kind: Kind) -> dict[str, str] | None:
        """Returns the IDs for the collection's path, or None if one is unknown."""
        ids: dict[str, str] = {}
        for name in kind.collection.placeholders:
            reference = next(iter(self.for_field(kind.parent_field(name).name)), None)
            if reference is None or not reference.id:
                return None
            ids[name] = reference.id
        return ids


def in_long_form(kind: Kind, catalog: Catalog, parent: Parent, visible: Related) -> Parent:
    """Returns the object with complete references. Once it has a resource, an inherited one stays as recorded."""
    namespace, status = parent.metadata.namespace, parent.status or {}
    spec = long_form(kind, parent.spec, namespace, status)
    for field in omitted(kind, spec if status.get("resourceID") else parent.spec):
        for source, ref in named_references(kind, parent.spec, namespace):
            if source.name == source_of(kind, field, parent.spec):
                other = _find_object(catalog[source.target_kind], source, ref, visible, Installation())
                spec[field.name] = other.spec.get(field.name) or spec.get(field.name)
    if kind.source and kind.owner and spec.get(kind.owner.name) is None and (owner := _recorded_owner(parent.metadata)):
        # This is a restored copy whose source is gone.
        spec[kind.owner.name] = {"name": owner.name, "namespace": owner.namespace}
    return parent if spec == parent.spec else parent.model_copy(update={"spec": spec})


class _OwnerReference(Struct):
    namespace: str
    name: str


def _recorded_owner(meta: ObjectMeta) -> _OwnerReference | None:
    """Returns the owner in the annotation `owner-references`. Unlike the status, it is part of a saved manifest."""
    try:
        return next(iter(json.decode(meta.annotations.get(OWNER_REFERENCES, "[]"), type=list[_OwnerReference])), None)
    except DecodeError:
        return None


def resolve_references(
    kind: Kind, catalog: Catalog, parent: Parent, visible: Related, installation: Installation
) -> ResolvedRefs:
    """Reads the spec, and finds the objects that it refers to in the webhook call."""
    objects = tuple(
        _find_object(catalog[field.target_kind], field, ref, visible, installation)
        for field, ref in named_references(kind, parent.spec, parent.metadata.namespace)
    )
    values = _with_supplied_values(kind, parent.spec, objects)
    spec, error = _parse_spec(kind, values)
    waiting = [reference for reference in objects if reference.problem]
    without_id = [reference for reference in waiting if not reference.id and reference.field in kind.mutable]
    needed = [ref for ref in waiting if ref.raw is None or not kind.by_name[ref.field].attached_later]
    unsupplied = tuple(_missing_supplied_values(kind, spec, objects))
    waits = tuple(dict.fromkeys((*_problems(needed), *unsupplied)))
    lasting = [ref for ref in needed if not kind.by_name[ref.field].only_for_create]
    update_waits, adoption_waits = _problems(without_id) + unsupplied, _problems(lasting) + unsupplied
    resolved = ResolvedRefs(spec, error, objects, waits, update_waits, adoption_waits, parent.metadata.generation > 1)
    return _with_complete_paths(kind, values, resolved)


def _with_complete_paths(kind: Kind, values: Raw, references: ResolvedRefs) -> ResolvedRefs:
    """Replaces the bare ID in the field of a `Pointer` with its API path, once the IDs of the parents are known."""
    for pointer in kind.pointers:
        named = references.spec and pointer.path(references.spec)
        parent_ids = references.parent_ids(kind)
        if named and is_id(named) and parent_ids is not None:
            set_at(values, pointer.field, f"{pointer.within.format_map(parent_ids)}/{named}")
            spec, error = _parse_spec(kind, values)
            references = references._replace(spec=spec, error=error)
    return references


def _missing_supplied_values(kind: Kind, spec: BaseSpec | None, objects: tuple[OtherObject, ...]) -> Iterator[str]:
    """Yields a message for each reference that cannot supply its value yet."""
    for reference in objects:
        supplies = kind.by_name[reference.field].supplies
        if supplies is not None and spec is not None and value_at(spec, supplies.field) is None:
            members = ", ".join(need.member for need in needs_of(reference.kind) if need.kinds)
            source = f", which comes from the cloud's {members}" if members else ""
            yield reference.problem or f"{reference} does not show the value for spec.{supplies.field} yet{source}"


def _with_supplied_values(kind: Kind, spec: Raw, objects: tuple[OtherObject, ...]) -> Raw:
    """Returns the spec with the values that references supply."""
    spec = dict(spec)
    for reference in objects:
        supplies = kind.by_name[reference.field].supplies
        if supplies is not None and supplies.read is not None:
            set_at(spec, supplies.field, supplies.read(reference.status) if reference.id else None)
        elif supplies is not None and reference.id:
            with suppress(ValueError):  # its status does not have the IDs of its parents yet
                set_at(spec, supplies.field, reference_uri(reference))
    return spec


def _problems(references: list[OtherObject]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(reference.problem for reference in references))


def _parse_spec(kind: Kind, raw: Raw) -> tuple[BaseSpec | None, str]:
    for name, value in raw.items():
        if isinstance(value, list) and len(value) > MAX_LIST_LENGTH:
            return None, f"spec.{name}: must have at most {MAX_LIST_LENGTH} entries"
    try:
        return kind.spec.model_validate(raw), ""
    except ValidationError as error:
        entries = error.errors(include_url=False)
        errors = [f"spec.{'.'.join(map(str, e['loc']))}: {FIELD_ERRORS.get(e['type'], e['msg'])}" for e in entries]
        return None, "; ".join(errors)


def _find_object(
    kind: Kind, field: FieldSpec, ref: ReferencedName, visible: Related, installation: Installation
) -> OtherObject:
    raw = visible.get(f"{kind}.{API_VERSION}", {}).get(str(ref))
    meta = (raw or {}).get("metadata") or {}  # after a rename, the object has another name than the reference
    found = OtherObject(kind, meta.get("namespace") or ref.namespace, meta.get("name") or ref.name, raw, field.name)
    recorded = str(found.status.get("installation") or "")
    found.managed_by = installation.other_manager(found.annotation(INSTALLATION), found.uid, recorded)
    return found


def spec_tenant(spec: BaseSpec | None, raw: Raw) -> str:
    """Returns the tenant in a spec, or an empty string."""
    value = value_at(spec, "tenant") if spec is not None else raw.get("tenant")
    return value if isinstance(value, str) else ""


def reference_uri(reference: OtherObject) -> str:
    """Returns the cloud path of a referenced resource.

    It is built from IDs and not copied from a response, where the spelling may differ (api §4.4).
    """
    return f"{reference.kind.collection.at(reference.parent_ids)}/{reference.id}"
