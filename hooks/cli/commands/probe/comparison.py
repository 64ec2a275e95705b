"""Compares each response about a resource with the requests that created and changed it.

Both sides are read through the declarations of the kind, so a difference here is also one for the operator.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from hooks.aruba.engine.observe.differences.values import Values, actual_values, differs
from hooks.aruba.importing import FoundResource
from hooks.aruba.model.annotations import is_owner_tag
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind, Put
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.states import StateClass, classify_state
from hooks.cli.commands.probe.findings import ProbeFindings
from hooks.common.clock import Clock
from hooks.common.kube_types.objects import Raw, raw_at
from hooks.common.times import parse_time


class Difference(StrEnum):
    MISSING = "missing"
    CHANGED = "changed"
    OUTDATED = "as before the PUT"


@dataclass
class _Requests:
    """What the probe has sent for one resource."""

    values: list[Values]
    """The values of the spec's fields after each request, the newest last."""
    members: Raw
    """The other members of the requests, by dotted path."""
    compared: dict[str, Live] = field(default_factory=dict)
    """The last response of each type. Most reads of a wait repeat it."""


class RequestComparison:
    """Records each difference as an observation, and as a contradiction if the object would never become Ready."""

    def __init__(self, findings: ProbeFindings, clock: Clock) -> None:
        self._clock = clock
        self._findings = findings
        self._requests: dict[str, _Requests] = {}

    def record_create(self, found: FoundResource, body: Raw) -> None:
        kind = found.kind
        request = kind.collection.flat.live(found.path, body) if kind.collection.flat else Live(body)
        self._requests[_key(found)] = _Requests([_requested_values(kind, request)], _other_members(kind, request))

    def record_put(self, found: FoundResource, body: Raw) -> None:
        """Records an accepted PUT. What it could have contained but omits is no longer compared."""
        kind, old = found.kind, self._requests[_key(found)]
        put = next(change for change in kind.changes if isinstance(change, Put))
        new = {
            name: value
            for name, value in _requested_values(kind, Live(body)).items()
            if value is not None or name in put.fields
        }
        values = [*old.values, {**old.values[-1], **new}]
        self._requests[_key(found)] = _Requests(values, old.members | _other_members(kind, Live(body)))

    def forget(self, found: FoundResource) -> None:
        """Stops comparing the responses about a resource."""
        self._requests.pop(_key(found), None)

    def compare(self, source: str, found: FoundResource) -> None:
        """Compares a response, if it is about a resource of the probe. `source` is create, put, get or list."""
        kind, live, requests = found.kind, found.live, self._requests.get(_key(found))
        state = classify_state(kind.states, live.state)
        if requests is None or requests.compared.get(source) == live or state in (StateClass.DELETING, StateClass.GONE):
            return
        requests.compared[source] = live
        if any((end := parse_time(requests.values[-1][name])) and end <= self._clock.now() for name in kind.ends):
            return  # the cloud disables a job after its last run, and the operator accepts that
        if source == "get" and "metadata.tags" in requests.members and not (live.tags or kind.collection.flat):
            self._findings.note("list-tags", f"a {kind} shows no tags at all")
        for member, difference in _compare_members(requests.members, live):
            self._findings.record_difference(kind, member, difference, source)
        is_final = state is StateClass.READY and source in ("get", "list")
        if is_final:
            self._findings.record("as-sent")
        for spec_field, member, difference in _compare_fields(kind, requests.values, live):
            self._findings.record_difference(kind, member, difference, source)
            # The operator has its own record of attachments, because a server may show only some of them.
            if is_final and difference is Difference.CHANGED and spec_field not in kind.attachments:
                self._findings.record("as-sent", f"another {spec_field.name} in a {kind}")


def is_hidden(value: Any) -> bool:
    """Whether the value of a field, as the operator reads it, counts as not shown."""
    return value is None or value in ("", frozenset())


def _key(found: FoundResource) -> str:
    """Returns the path without ID suffixes, because the responses about one database may differ in its date."""
    return strip_id_suffix(found.item_path if found.kind.collection.by_name else found.item_path.lower())


def _requested_values(kind: Kind, request: Live) -> Values:
    """Returns the fields in a request. A field that responses show elsewhere is read where requests have it."""
    values = dict(actual_values(kind, request))
    for name, value in values.items():
        spec_field = kind.by_name[name]
        if spec_field.at is not None and is_hidden(value):
            sent = kind.translated(request).get(spec_field.at.path)
            if spec_field.many and spec_field.to is not None and sent:
                values[name] = frozenset(last_segment(raw_at(item, "uri")) for item in sent)
            elif spec_field.to is not None or spec_field.ignores_case:
                values[name] = spec_field._replace(read_by=None).read(kind.translated(request))
    return {name: None if is_hidden(value) else value for name, value in values.items()}


def _compare_fields(kind: Kind, history: list[Values], live: Live) -> Iterator[tuple[FieldSpec, str, Difference]]:
    actual = actual_values(kind, live)
    for name, sent in history[-1].items():
        spec_field, shown = kind.by_name[name], actual[name]
        if sent is None:
            continue
        if is_hidden(shown):
            yield spec_field, _member_of(spec_field), Difference.MISSING
            continue
        for part in spec_field.parts:
            if any(part.name in item and part.name not in shown.get(key, item) for key, item in sent.items()):
                yield spec_field, f"{_member_of(spec_field)}.{part.at.path if part.at else ''}", Difference.MISSING
        if differs(kind, spec_field, sent, shown):
            # Each trial decides itself how long a PUT may take to show.
            is_old = any(not differs(kind, spec_field, values[name], shown) for values in history[:-1])
            yield spec_field, _member_of(spec_field), Difference.OUTDATED if is_old else Difference.CHANGED


def _member_of(spec_field: FieldSpec) -> str:
    if spec_field.at_meta is not None:
        return f"metadata.{spec_field.at_meta.path}"
    return f"properties.{spec_field.at.path if spec_field.at else spec_field.name}"


def _other_members(kind: Kind, request: Live) -> Raw:
    """Returns the members of a request that the operator does not compare, except for secrets."""
    skipped = [_member_of(item) for item in kind.fields if item.compared and item.name != "tags"]
    skipped += [f"properties.{item.confidential.path}" for item in kind.fields if item.confidential]
    return {
        path: value
        for path, value in _flatten(request.body)
        if not any(f"{path}.".startswith(f"{member}.") for member in skipped)
        if not (kind.collection.flat and path in ("metadata.id", "properties.name"))
    }


def _flatten(body: Mapping[str, Any], prefix: str = "") -> Iterator[tuple[str, Any]]:
    for name, value in body.items():
        if isinstance(value, Mapping):
            yield from _flatten(value, f"{prefix}{name}.")
        elif value not in (None, "", []):
            yield f"{prefix}{name}", value


def _compare_members(members: Raw, live: Live) -> Iterator[tuple[str, Difference]]:
    shown_members = {path.lower(): value for path, value in _flatten(live.body)}  # responses vary the case
    for member, sent in members.items():
        shown = shown_members.get(member.lower())
        if shown is None:
            yield member, Difference.MISSING
        elif not _contains(shown, sent) and not (member == "metadata.tags" and _has_owner_tag(live, sent)):
            yield member, Difference.CHANGED


def _has_owner_tag(live: Live, sent: list[str]) -> bool:
    """The user's tags are a field of the spec, and are compared there."""
    return all(tag in live.tags for tag in sent if is_owner_tag(tag))


def _contains(shown: Any, sent: Any) -> bool:
    """Whether a response has all that was sent. Case, the order of a list and the start of a URI do not count."""
    if isinstance(sent, Mapping):
        return all(_contains(raw_at(shown, name), value) for name, value in sent.items())
    if isinstance(sent, list):
        return isinstance(shown, list) and all(any(_contains(other, item) for other in shown) for item in sent)
    return last_segment(shown) == last_segment(sent) if isinstance(sent, str) else bool(shown == sent)
