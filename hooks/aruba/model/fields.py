"""Reads the fields of a spec model and their marks."""

from __future__ import annotations

import re
import types
from collections.abc import Iterator, Mapping
from typing import Any, Literal, NamedTuple, Union, get_args, get_origin

from pydantic import BaseModel
from pydantic.fields import FieldInfo

from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.marks import (
    Added,
    At,
    AtLeast,
    AtMeta,
    CaseInsensitive,
    ComparedBy,
    Confidential,
    DefaultFrom,
    Exclusive,
    Grows,
    Ignored,
    Inherited,
    InList,
    Keyed,
    OnDelete,
    Overwrites,
    ReadBy,
    Remote,
    Seed,
    Source,
    Supplies,
    To,
    Unless,
    Variables,
    Version,
    Within,
)
from hooks.common.kube_types.objects import Raw


class FieldSpec(NamedTuple):
    """One field of a spec; `name` is its dotted path, such as `dhcp.enabled`."""

    name: str
    at: At | None
    at_meta: AtMeta | None
    read_by: ReadBy | None
    to: To | None
    many: bool
    optional: bool
    grows: bool
    ignored: Ignored | None
    ignores_case: bool
    exclusive: bool
    source: bool
    default: Any
    """The schema's default, which the API server writes into the spec if the manifest omits the field."""
    inherited: Inherited | None = None
    supplies: Supplies | None = None
    confidential: Confidential | None = None
    within: Within | None = None
    remote: bool = False
    added: bool = False
    default_from: DefaultFrom | None = None
    seed: bool = False
    at_least: bool = False
    version: bool = False
    keyed: Keyed | None = None
    parts: tuple[FieldSpec, ...] = ()
    """The fields of an item, if this is a keyed list."""
    unless: Unless | None = None
    on_delete: OnDelete | None = None
    overwrites: bool = False
    variables: Variables | None = None
    in_list: bool = False
    compared_by: ComparedBy | None = None

    @property
    def target_kind(self) -> str:
        """The kind that this reference names; empty if the field is no reference."""
        return self.to.kind if self.to is not None else ""

    @property
    def attached_later(self) -> bool:
        """Whether this is a reference that is attached only after the resource was created."""
        return self.to is not None and self.read_by is not None and self.at is None

    @property
    def compared(self) -> bool:
        return self.ignored is None and (self.read_by is not None or self.at is not None or self.at_meta is not None)

    @property
    def only_for_create(self) -> bool:
        """Whether the field names where the data comes from. An existing resource does not need that object."""
        return self.source or self.seed

    @property
    def id_field(self) -> str:
        """The status field with the referenced IDs: `vpcReference` -> `vpcID`, `subnetReferences` -> `subnetIDs`."""
        return self.stem + ("IDs" if self.name.endswith("References") else "ID")

    @property
    def owned_items_field(self) -> str:
        """The status field that lists the items of a keyed list that the operator created."""
        return f"{self.name}Made"

    def exceeds(self, value: Any, other: Any) -> bool:
        """Whether the first value of this field is above the second."""
        return bool(version_numbers(value) > version_numbers(other) if self.version else value > other)

    @property
    def stem(self) -> str:
        """The name of a reference in one word: `target.securityGroupReference` -> `targetSecurityGroup`."""
        outer, _, inner = self.name.removesuffix("References").removesuffix("Reference").partition(".")
        return outer + inner[:1].upper() + inner[1:]

    def read(self, live: Live) -> Any:
        """Returns the value of this field in the cloud, or None if the API does not return it."""
        if self.name in live.known:
            return live.known[self.name]
        if self.read_by is not None:
            seen = self.read_by.read(live)
            return None if self.ignores_case and seen == "" else seen
        if self.at_meta is not None:
            return live.meta(self.at_meta.path) or None
        value = live.get(self.at.path) if self.at is not None else None
        if self.to is None or value is None:
            return None if value in ("", [], {}) else value
        if self.in_list:
            ids = frozenset(map(last_segment, value))
            return ids if len(ids) > 1 else next(iter(ids), None)
        uri = value.get("uri") if isinstance(value, dict) else value
        return last_segment(uri) or None


def version_numbers(text: object) -> list[int]:
    return [int(number) for number in re.findall(r"[0-9]{1,9}", str(text))[:3]]


def _unwrap(annotation: Any) -> tuple[Any, bool]:
    """Returns the type without `None`, and whether `None` was allowed."""
    if get_origin(annotation) in (Union, types.UnionType):
        rest = [arg for arg in get_args(annotation) if arg is not type(None)]
        if len(rest) == 1:
            return rest[0], True
    return annotation, False


def _find_mark(info: FieldInfo, kind: type) -> Any:
    return next((mark for mark in info.metadata if isinstance(mark, kind)), None)


def spec_fields(model: type[BaseModel], prefix: str = "") -> Iterator[FieldSpec]:
    """Lists the fields of a spec model in the order of declaration, including those of nested models."""
    for name, info in model.model_fields.items():
        inner, optional = _unwrap(info.annotation)
        to, confidential = _find_mark(info, To), _find_mark(info, Confidential)
        if to is None and confidential is None and isinstance(inner, type) and issubclass(inner, BaseModel):
            nested = spec_fields(inner, f"{prefix}{name}.")
            yield from (field._replace(optional=field.optional or optional) for field in nested)
            continue
        yield FieldSpec(
            name=prefix + name,
            at=_find_mark(info, At),
            at_meta=_find_mark(info, AtMeta),
            read_by=_find_mark(info, ReadBy),
            to=to,
            many=get_origin(inner) is tuple,
            optional=optional or not info.is_required(),
            grows=_find_mark(info, Grows) is not None,
            ignored=_find_mark(info, Ignored),
            ignores_case=get_origin(inner) is Literal or _find_mark(info, CaseInsensitive) is not None,
            exclusive=_find_mark(info, Exclusive) is not None,
            source=_find_mark(info, Source) is not None,
            default=None if info.is_required() else info.default,
            inherited=_find_mark(info, Inherited),
            supplies=_find_mark(info, Supplies),
            confidential=confidential,
            within=_find_mark(info, Within),
            remote=_find_mark(info, Remote) is not None,
            default_from=_find_mark(info, DefaultFrom),
            seed=_find_mark(info, Seed) is not None,
            at_least=_find_mark(info, AtLeast) is not None,
            version=_find_mark(info, Version) is not None,
            keyed=_find_mark(info, Keyed),
            parts=tuple(spec_fields(get_args(inner)[0])) if _find_mark(info, Keyed) else (),
            unless=_find_mark(info, Unless),
            on_delete=_find_mark(info, OnDelete),
            overwrites=_find_mark(info, Overwrites) is not None,
            variables=_find_mark(info, Variables),
            compared_by=_find_mark(info, ComparedBy),
            in_list=_find_mark(info, InList) is not None,
            added=_find_mark(info, Added) is not None,
        )


def value_at(spec: BaseModel, name: str) -> Any:
    """Returns the value of a field by its dotted path, or None if it is not set."""
    value: Any = spec
    for step in name.split("."):
        value = getattr(value, step, None)
        if value is None:
            return None
    return value


def plain(value: Any) -> Any:
    """Returns the value of a field as JSON has it."""
    if isinstance(value, (tuple, list)):
        return [plain(item) for item in value]
    if isinstance(value, dict):  # without unset fields, so that a field that a release adds changes no digest
        return without_none({name: plain(item) for name, item in value.items()})
    return value.model_dump() if isinstance(value, BaseModel) else value


def without_none(body: Raw) -> Raw:
    """Returns a request body without null members and empty objects, at any depth of objects."""
    inner = {name: without_none(value) if isinstance(value, dict) else value for name, value in body.items()}
    return {name: value for name, value in inner.items() if value not in (None, {})}


def set_at(body: Raw, path: str, value: Any) -> None:
    """Sets a value at a dotted path, and creates the objects on the way."""
    *steps, last = path.split(".")
    for step in steps:
        inner = body.get(step)
        body[step] = dict(inner) if isinstance(inner, Mapping) else {}
        body = body[step]
    body[last] = value
