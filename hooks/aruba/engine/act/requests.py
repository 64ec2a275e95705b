"""Builds request bodies from the declarations of a kind."""

from base64 import b64encode
from collections.abc import Collection, Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.differences.attachments import collection_of
from hooks.aruba.engine.observe.differences.diff import PendingChange
from hooks.aruba.engine.observe.differences.owned_items import owned_keys
from hooks.aruba.engine.observe.differences.shared_tags import other_tags
from hooks.aruba.engine.observe.differences.values import as_set, desired_values
from hooks.aruba.engine.read.references import ResolvedRefs, reference_uri
from hooks.aruba.engine.read.status import Origin
from hooks.aruba.model import keyed
from hooks.aruba.model.annotations import is_owner_tag, resource_name, tag_of
from hooks.aruba.model.fields import FieldSpec, plain, set_at, value_at
from hooks.aruba.model.kind import Action, Kind, Put, Rotate, Switch
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.schema import BaseSpec
from hooks.aruba.model.wire import Call
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import Raw, raw_at


class PutSubject(NamedTuple):
    """The object that a PUT is for."""

    kind: Kind
    meta: ObjectMeta
    references: ResolvedRefs
    created_by_us: bool
    owned_keys: Mapping[str, Collection[str]] = MappingProxyType({})
    """The keys of the items that the operator may remove, by field. The PUT omits those that the spec has dropped."""
    postponed: Collection[str] = ()
    """The names of the dropped items that this PUT must still contain."""
    other_tags: Collection[str] = ()
    """Tags that the resource keeps besides those of the spec."""
    detached: Collection[str] = ()
    """The IDs that this PUT removes from a list of references."""


def create_request(
    kind: Kind,
    meta: ObjectMeta,
    references: ResolvedRefs,
    path: str,
    confidential: Mapping[str, bytes] | None = None,
    inherited_tags: Collection[str] = (),
) -> Call:
    """Returns the POST that creates the resource, with the owner tag and the tags of the resource that it replaces."""
    spec = references.spec
    assert spec is not None, "an invalid spec creates nothing"
    if kind.invocation:
        [copy] = references.for_field(kind.invocation.reference)
        return Call("POST", f"{reference_uri(copy)}/{kind.invocation.name}")
    tags = [*(value_at(spec, "tags") or ()), *(tag for tag in inherited_tags if not is_owner_tag(tag))]
    metadata: Raw = {"name": resource_name(meta), "tags": _unique(*tags, tag_of(meta))}
    region = value_at(spec, "region")
    if kind.located and region:
        metadata["location"] = {"value": region}
    properties: Raw = {}
    for field in kind.fields:
        value = _request_value(field, references)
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
        set_at(body, kind.collection.by_name.at, references.resource_name(kind))
    if kind.collection.tag_in_name:
        body = {**body["properties"], "name": f"{resource_name(meta)}-{tag_of(meta)}"}
    return Call("POST", path, body)


def change_request(assessment: Assessment, pending: PendingChange, live: Live) -> Call:
    """Returns the request for a change; `live` is the resource as it is now."""
    if isinstance(pending.change, Action):
        return _action_request(assessment, pending, pending.change, live)
    if isinstance(pending.change, Switch):
        field = assessment.kind.by_name[pending.change.field]
        value = _request_value(field, assessment.references)
        effect = (field.name, field.read(live), value)
        return Call("POST", f"{assessment.resource_path}/{pending.change.names[value]}", effect=effect)
    if isinstance(pending.change, Rotate) and pending.change.name:
        path = f"{assessment.resource_path}/{pending.change.name}"
        return Call("PUT", path, {}, effect=(pending.change.field, None, None))
    put = next(change for change in (pending.change, *assessment.kind.changes) if isinstance(change, Put))
    owned = {field.name: owned_keys(assessment, field, live) for field in assessment.kind.keyed}
    # An adoption may follow a failed create.
    created = assessment.attempt.at is not None and assessment.origin is not Origin.ADOPTED
    kept_tags = other_tags(assessment, live) if put.keeps_other_tags else []
    meta, references = assessment.parent.metadata, assessment.references
    subject = PutSubject(
        assessment.kind, meta, references, created, owned, pending.postponed, kept_tags, pending.remove
    )
    return Call(put.method, assessment.resource_path, put_body(subject, put, pending.fields, live))


def secret_request(assessment: Assessment, pending: PendingChange, live: Live, values: Mapping[str, bytes]) -> Call:
    """Returns the request for a change, with the values of Secrets in it."""
    call = change_request(assessment, pending, live)
    assert call.body is not None
    _set_confidential(assessment.kind, call.body.get("properties", call.body), values)
    in_each_put = (other.change for other in assessment.diff.changes if isinstance(other.change, Rotate))
    return call._replace(rotates=isinstance(pending.change, Rotate) or any(not item.name for item in in_each_put))


def _set_confidential(kind: Kind, properties: Raw, values: Mapping[str, bytes]) -> None:
    for marker in (field.confidential for field in kind.fields):
        if marker is not None and marker.path in values:
            value = values[marker.path]
            set_at(properties, marker.path, (value if marker.plain else b64encode(value)).decode())


def flag_request(kind: Kind, path: str, put: Put, live: Live, flag: str, value: bool) -> Call:
    """Returns the PUT that changes one flag which no field of the spec has, and nothing else."""
    metadata = {"name": live.name, "tags": list(live.tags)}
    has_location = kind.located and "location" in put.metadata
    location = {"location": {"value": live.meta("location.value")}} if has_location else {}
    current = {name: live.get(name) for name in put.body if live.get(name) is not None}
    fixed = {name: kind.fixed[name] for name in put.body if name in kind.fixed}
    return Call("PUT", path, {"metadata": metadata | location, "properties": fixed | current | {flag: value}})


def delete_request(kind: Kind, resource_path: str, spec: BaseSpec | None = None) -> Call:
    flags = {f.on_delete.parameter: "true" for f in kind.fields if f.on_delete and spec and value_at(spec, f.name)}
    return Call("DELETE", resource_path, query={**kind.delete_query, **flags})


def _action_request(assessment: Assessment, pending: PendingChange, action: Action, live: Live) -> Call:
    """Returns the POST that attaches and detaches.

    A detached resource may no longer have an object, so its path is built from the IDs in the status.
    """
    field = assessment.kind.by_name[action.field]
    uris = {r.id.lower(): reference_uri(r) for r in assessment.references.for_field(action.field) if r.id}
    add = [{"uri": uris[resource_id]} for resource_id in sorted(pending.add) if resource_id in uris]
    remove = [{"uri": f"{collection_of(assessment, field)}/{resource_id}"} for resource_id in sorted(pending.remove)]
    before = as_set(field.read(live))
    effect = (field.name, before, (before | pending.add) - pending.remove)
    path = f"{assessment.resource_path}/{action.name}"
    return Call("POST", path, {action.add: add, action.remove: remove}, effect=effect)


def put_body(subject: PutSubject, put: Put, fields: Collection[str], live: Live) -> Raw:
    """Returns the body of a PUT: the cloud's current values, overridden by the changed `fields`.

    The API resets a missing member to its default. A member that the response lacks therefore gets the value of the
    create, and a member that the spec leaves unset keeps the cloud's value. Schema defaults of immutable fields are
    sent only if the create had them or the API requires them: an adopted resource may have other values.
    """
    kind = subject.kind
    body: Raw = {"metadata": _put_metadata(subject, put, live)}
    if put.repeated:
        body["properties"] = {name: live.get(name) for name in put.repeated if live.get(name) is not None}
    if put.body:
        live = kind.translated(live) if put.translated else live
        properties = _current_properties(kind, put, live)
        for field in kind.fields:
            requested = field.name in put.if_changed and field.name in fields
            if field.at is None or not (requested or field.at.path.split(".")[0] in put.body):
                continue
            value = _put_value(subject, put, field, field.name in fields, live)
            is_removed = field.to is not None and field.name in fields
            if value is not None or is_removed:
                set_at(properties, field.at.path, value)
        _drop_incomplete(kind, put, properties)
        body["properties"] = kind.translation.write(properties) if put.translated and kind.translation else properties
    return body


def _current_properties(kind: Kind, put: Put, live: Live) -> Raw:
    current = {name: kind.fixed.get(name) if live.get(name) in (None, "") else live.get(name) for name in put.body}
    return {name: value for name, value in current.items() if value is not None}


def _put_value(subject: PutSubject, put: Put, field: FieldSpec, is_changed: bool, live: Live) -> Any:
    """Returns the value of a field in a PUT, or None if the cloud's member is repeated as it is."""
    kind, references, shown = subject.kind, subject.references, field.read(live)
    value = _request_value(field, references)
    is_enforced = field.name in kind.mutable and field not in kind.edit_only
    is_known = subject.created_by_us or is_enforced or field.default is None or value != field.default
    may_be_hidden = shown is None or (shown == [] and bool(value))
    is_missing = may_be_hidden and (is_known or field.name in put.required) and field.name not in put.only_if_shown
    if not (is_changed or is_missing):
        # Old resources have legacy values, such as `hourly`, which the API no longer accepts. `read` replaces them.
        return plain(shown) if field.to is None else None
    if field.keyed is not None and references.spec is not None:
        owned_keys = subject.owned_keys.get(field.name, ())
        return keyed.request(field, references.spec, keyed.rows(field, live) or {}, owned_keys, subject.postponed)
    if field.in_list and field.at and is_changed:
        replaced = {*subject.detached, *as_set(references.ids(field))}
        kept = [uri for uri in live.get(field.at.path) or () if last_segment(uri) not in replaced]
        return [*(value or ()), *kept]
    is_derived = value is None and is_changed  # the translation derives it from other fields
    return desired_values(kind, references)[field.name] if is_derived else value


def _drop_incomplete(kind: Kind, put: Put, properties: Raw) -> None:
    """Removes the nested properties of which the cloud shows only a part, although it accepts them only whole."""
    for path in put.whole:
        members = (field.at.path for field in kind.fields if field.at and field.at.path.startswith(f"{path}."))
        if raw_at(properties, path) is not None and any(raw_at(properties, member) is None for member in members):
            parent, _, name = path.rpartition(".")
            set_at(properties, parent, {key: value for key, value in raw_at(properties, parent).items() if key != name})


def _put_metadata(subject: PutSubject, put: Put, live: Live) -> Raw:
    """Returns name, tags and location. The owner tag is restored if somebody removed it."""
    spec, meta = subject.references.spec, subject.meta
    metadata: Raw = {"name": live.name or resource_name(meta)}
    if "tags" in put.metadata:
        owner_tags = [tag for tag in live.tags if is_owner_tag(tag)] or [tag_of(meta)] * subject.created_by_us
        spec_tags = value_at(spec, "tags") if spec is not None else None
        wanted = live.tags if spec_tags is None else spec_tags
        metadata["tags"] = _unique(*wanted, *subject.other_tags, *owner_tags)
    region = live.meta("location.value") or (value_at(spec, "region") if spec is not None else None)
    if "location" in put.metadata and region:
        metadata["location"] = {"value": region}
    return metadata


def _unique(*tags: str) -> list[str]:
    return list(dict.fromkeys(tags))


def _request_value(field: FieldSpec, references: ResolvedRefs) -> Any:
    """Returns the value of a field as a request contains it: a reference becomes a URI."""
    if field.keyed is not None and references.spec is not None:
        return keyed.request(field, references.spec, {})
    if field.to is None:
        value = value_at(references.spec, field.name) if references.spec is not None else None
        if value == "" and field.default_from is not None:
            sources = references.for_field(field.default_from.source)
            return next((source.spec.get(field.name) for source in sources), "") or field.default
        return None if field.ignores_case and value == "" else plain(value)
    uris = [{"uri": reference_uri(reference)} for reference in references.for_field(field.name) if reference.id]
    if field.many:
        return uris
    if field.in_list:
        return [item["uri"] for item in uris] or None
    return uris[0] if uris else None
