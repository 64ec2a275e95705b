"""Builds request bodies from the declarations of a kind."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Collection, Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.attachments import collection_of
from hooks.aruba.engine.observe.diff import PendingChange
from hooks.aruba.engine.observe.made import own_keys
from hooks.aruba.engine.observe.values import as_set, desired_values
from hooks.aruba.engine.read.references import References, reference_uri
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model import keyed
from hooks.aruba.model.annotations import is_owner_tag, resource_name, tag_of
from hooks.aruba.model.fields import FieldSpec, plain, set_at, value_at
from hooks.aruba.model.kind import Action, Kind, Put, Rotate, Switch
from hooks.aruba.model.live import Live
from hooks.aruba.model.schema import BaseSpec
from hooks.aruba.model.wire import Call
from hooks.meta.objects import ObjectMeta, Raw


class Subject(NamedTuple):
    """The object that a PUT is for."""

    kind: Kind
    meta: ObjectMeta
    references: References
    created_by_us: bool
    made: Mapping[str, Collection[str]] = MappingProxyType({})
    """By keyed list: the items that the operator made. The PUT lacks those that the spec does not have."""


def create_request(
    kind: Kind, meta: ObjectMeta, references: References, path: str, confidential: Mapping[str, bytes] | None = None
) -> Call:
    """Returns the POST that creates the resource, with the owner tag."""
    spec = references.spec
    assert spec is not None, "an invalid spec creates nothing"
    metadata: Raw = {"name": resource_name(meta), "tags": _unique(*(value_at(spec, "tags") or ()), tag_of(meta))}
    region = value_at(spec, "region")
    if kind.located and region:
        metadata["location"] = {"value": region}
    properties: Raw = {}
    for field in kind.fields:
        value = _value(field, references)
        if field.at is not None and value is not None:
            set_at(properties, field.at.path, value)
    for part in kind.parts:
        set_at(properties, part.name, tag_of(meta))
    _set_confidential(kind, properties, confidential or {})
    if kind.translation is not None:
        properties = kind.translation.write(properties)
    body: Raw = {"metadata": metadata, "properties": {**kind.fixed, **properties}}
    if kind.collection.by_name:
        body = body["properties"]
        set_at(body, kind.collection.by_name.at, references.name(kind))
    if kind.collection.tag_in_name:
        body = {**body["properties"], "name": f"{resource_name(meta)}-{tag_of(meta)}"}
    return Call("POST", path, body, kind.collection.create_version)


def change_request(ctx: Assessment, pending: PendingChange, live: Live) -> Call:
    """Returns the request for a change; `live` is the resource as it is now."""
    if isinstance(pending.change, Action):
        return _action(ctx, pending, pending.change, live)
    if isinstance(pending.change, Switch):
        field = ctx.kind.by_name[pending.change.field]
        value = _value(field, ctx.references)
        effect = (field.name, field.read(live), value)
        return Call("POST", f"{ctx.resource_path}/{pending.change.names[value]}", effect=effect)
    if isinstance(pending.change, Rotate) and pending.change.name:
        return Call("PUT", f"{ctx.resource_path}/{pending.change.name}", {}, effect=(pending.change.field, None, None))
    put = next(one for one in (pending.change, *ctx.kind.changes) if isinstance(one, Put))
    made = {field.name: own_keys(ctx, field, live) for field in ctx.kind.keyed}
    ours = ctx.attempt.at is not None and ctx.origin is not Origin.ADOPTED  # an adoption may follow a failed create
    subject = Subject(ctx.kind, ctx.parent.metadata, ctx.references, ours, made)
    return Call("PUT", ctx.resource_path, put_body(subject, put, pending.fields, live))


def confidential_request(ctx: Assessment, pending: PendingChange, live: Live, values: Mapping[str, bytes]) -> Call:
    """Returns the request for a change, with the values of Secrets in it."""
    call = change_request(ctx, pending, live)
    assert call.body is not None
    _set_confidential(ctx.kind, call.body.get("properties", call.body), values)
    return call


def _set_confidential(kind: Kind, properties: Raw, values: Mapping[str, bytes]) -> None:
    for mark in (field.confidential for field in kind.fields):
        if mark is not None and mark.path in values:
            set_at(properties, mark.path, (values[mark.path] if mark.plain else b64encode(values[mark.path])).decode())


def flag_request(kind: Kind, path: str, put: Put, live: Live, flag: str, value: bool) -> Call:
    """Returns the PUT that changes one flag which no field of the spec has, and nothing else."""
    metadata = {"name": live.name, "tags": list(live.tags)}
    location = {"location": {"value": live.meta("location.value")}} if kind.located else {}
    shown = {name: live.get(name) for name in put.body if live.get(name) is not None}
    fixed = {name: kind.fixed[name] for name in put.body if name in kind.fixed}
    return Call("PUT", path, {"metadata": metadata | location, "properties": fixed | shown | {flag: value}})


def delete_request(kind: Kind, resource_path: str, spec: BaseSpec | None = None) -> Call:
    asked = {f.on_delete.parameter: "true" for f in kind.fields if f.on_delete and spec and value_at(spec, f.name)}
    return Call("DELETE", resource_path, query={**kind.delete_query, **asked})


def _action(ctx: Assessment, pending: PendingChange, action: Action, live: Live) -> Call:
    """Returns the POST that attaches and detaches.

    What is detached may have no object any more, so its path is built from the IDs in the status.
    """
    field = ctx.kind.by_name[action.field]
    uris = {r.id.lower(): reference_uri(r) for r in ctx.references.of(action.field) if r.id}
    add = [{"uri": uris[one]} for one in sorted(pending.add) if one in uris]
    remove = [{"uri": f"{collection_of(ctx, field)}/{one}"} for one in sorted(pending.remove)]
    before = as_set(field.read(live))
    effect = (field.name, before, (before | pending.add) - pending.remove)
    return Call("POST", f"{ctx.resource_path}/{action.name}", {action.add: add, action.remove: remove}, effect=effect)


def put_body(subject: Subject, put: Put, fields: Collection[str], live: Live) -> Raw:
    """Returns the body with the values that the cloud has, and the changed ones over them.

    The API resets a missing member to its default. So a member that the response lacks gets its value from the
    creation, and one that the spec leaves unset keeps the cloud's. A default of the schema for a field that cannot
    change may never have been sent, such as the zone of an adopted volume.
    """
    kind = subject.kind
    body: Raw = {"metadata": _put_metadata(subject, put, live)}
    if put.body:
        live = kind.translated(live) if put.translated else live
        shown = {name: kind.fixed.get(name) if live.get(name) in (None, "") else live.get(name) for name in put.body}
        properties: Raw = {name: value for name, value in shown.items() if value is not None}
        for field in kind.fields:
            asked = field.name in put.if_changed and field.name in fields
            if field.at is None or not (asked or field.at.path.split(".")[0] in put.body):
                continue
            lacking = field.read(live) is None and (field.name in kind.mutable or field.default is None)
            changed = field.name in fields or lacking
            if field.to is not None and not changed:
                continue
            # An old resource has old words, such as `hourly`, which the API no longer accepts. `read` replaces them.
            value = _value(field, subject.references) if changed else plain(field.read(live))
            if value is None and field.name in fields:  # the translation derives it from other fields
                value = desired_values(kind, subject.references)[field.name]
            if changed and field.keyed is not None and (spec := subject.references.spec) is not None:
                value = keyed.request(field, spec, keyed.rows(field, live) or {}, subject.made.get(field.name, ()))
            if value is not None:
                set_at(properties, field.at.path, value)
        body["properties"] = kind.translation.write(properties) if put.translated and kind.translation else properties
    return body


def _put_metadata(subject: Subject, put: Put, live: Live) -> Raw:
    """Returns name, tags and location. The owner tag is restored if somebody removed it."""
    spec, meta = subject.references.spec, subject.meta
    metadata: Raw = {"name": live.name or resource_name(meta)}
    if "tags" in put.metadata:
        owner = [tag for tag in live.tags if is_owner_tag(tag)] or [tag_of(meta)] * subject.created_by_us
        given = value_at(spec, "tags") if spec is not None else None
        wanted = live.tags if given is None else given
        metadata["tags"] = _unique(*wanted, *owner)
    region = live.meta("location.value") or (value_at(spec, "region") if spec is not None else None)
    if "location" in put.metadata and region:
        metadata["location"] = {"value": region}
    return metadata


def _unique(*tags: str) -> list[str]:
    return list(dict.fromkeys(tags))


def _value(field: FieldSpec, references: References) -> Any:
    """Returns the value of a field as a request contains it: a reference becomes a URI."""
    if field.keyed is not None and references.spec is not None:
        return keyed.request(field, references.spec, {})
    if field.to is None:
        value = value_at(references.spec, field.name) if references.spec is not None else None
        if value == "" and field.follows is not None:
            return next((one.spec.get(field.name) for one in references.of(field.follows.source)), "") or field.default
        return None if field.word and value == "" else plain(value)
    uris = [{"uri": reference_uri(reference)} for reference in references.of(field.name) if reference.id]
    if field.many:
        return uris
    return uris[0] if uris else None
