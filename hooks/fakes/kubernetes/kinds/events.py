"""Events, stored once and served as core `v1` (`kubectl describe`) and `events.k8s.io/v1` (`kubectl events`)."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from functools import partial
from typing import Any

from hooks.fakes.kubernetes.kinds.ages import format_age
from hooks.fakes.kubernetes.kinds.builders import TIME, fields
from hooks.fakes.kubernetes.kinds.resources import Column, Resource
from hooks.fakes.kubernetes.kinds.table import path_column
from hooks.fakes.kubernetes.objects import Object, metadata
from hooks.fakes.kubernetes.schema.field_errors import FieldError, invalid_value
from hooks.fakes.kubernetes.schema.schema import Schema

TABLE = "events"
_RENAMED = {
    "involvedObject": "regarding",
    "message": "note",
    "source": "deprecatedSource",
    "firstTimestamp": "deprecatedFirstTimestamp",
    "lastTimestamp": "deprecatedLastTimestamp",
    "count": "deprecatedCount",
    "reportingComponent": "reportingController",
}
"""Fields of core `v1` and their names in `events.k8s.io/v1`."""
_REFERENCE = fields("kind namespace name uid apiVersion resourceVersion fieldPath")
_CORE: Object = fields(
    "reason message type action reportingComponent reportingInstance",
    "count",
    involvedObject=_REFERENCE,
    related=_REFERENCE,
    source=fields("component host"),
    firstTimestamp=TIME,
    lastTimestamp=TIME,
    eventTime=TIME,
    series=fields(numbers="count", lastObservedTime=TIME),
)["properties"]
_SELECTABLE = {"reason": "reason", "type": "type"}
_SOURCES = {"reportingComponent": "reportingComponent", "source": "source.component"}


def event_kinds() -> list[Resource]:
    renamed = {_RENAMED.get(name, name): schema for name, schema in _CORE.items()}
    return [_event_kind("", _CORE, "involvedObject"), _event_kind("events.k8s.io", renamed, "regarding")]


def _event_kind(group: str, properties: Object, subject: str) -> Resource:
    paths = [f"{subject}.{name}" for name in _REFERENCE["properties"]]
    return Resource(
        group=group,
        version="v1",
        plural="events",
        singular="event",
        kind="Event",
        namespaced=True,
        schema=Schema({"type": "object", "description": "Event is a report of an event.", "properties": properties}),
        short_names=("ev",),
        generations=False,
        stored_as=TABLE,
        columns=_columns(subject, "note" if group else "message"),
        fields={**{path: path for path in paths}, **_SELECTABLE, **({} if group else _SOURCES)},
        check=partial(_check_namespace, subject),
        read=_to_events_api if group else None,
        write=_to_core_api if group else None,
    )


def _check_namespace(subject: str, new: Object, old: Object | None) -> Iterable[FieldError]:
    """An Event must be in its subject's Namespace, or in `default` for a cluster-scoped subject."""
    subject_namespace, namespace = (new.get(subject) or {}).get("namespace", ""), metadata(new).get("namespace")
    if (subject_namespace or "default") != namespace:
        yield invalid_value(f"{subject}.namespace", subject_namespace, "does not match event.namespace")


def _rename_fields(names: dict[str, str], api_version: str, obj: Object) -> Object:
    return {**{names.get(name, name): value for name, value in obj.items()}, "apiVersion": api_version}


_to_events_api = partial(_rename_fields, _RENAMED, "events.k8s.io/v1")
_to_core_api = partial(_rename_fields, {newer: core for core, newer in _RENAMED.items()}, "v1")


def _last_seen(obj: Object, now: datetime) -> str:
    series = (obj.get("series") or {}).get("lastObservedTime")
    times = (series, obj.get("lastTimestamp"), obj.get("deprecatedLastTimestamp"), obj.get("eventTime"))
    moment = next((time for time in times if time), metadata(obj).get("creationTimestamp"))
    return format_age(moment, now)


def _columns(subject: str, text: str) -> tuple[Column, ...]:
    def read_subject(obj: Object, now: datetime) -> Any:
        regarding = obj.get(subject) or {}
        return f"{regarding.get('kind', '').lower()}/{regarding.get('name', '')}"

    return (
        Column("Last Seen", "string", _last_seen),
        path_column("Type", ".type"),
        path_column("Reason", ".reason"),
        Column("Object", "string", read_subject),
        path_column("Message", f".{text}"),
    )
