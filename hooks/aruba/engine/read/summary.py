"""Reduces a listed object to what passes read of it. Its author could fill the other parts with megabytes."""

from typing import Any

from hooks.aruba.model.annotations import ALL_ANNOTATIONS, SCHEDULE_LABEL, go_finalizer
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.long_form import MAX_LIST_LENGTH
from hooks.aruba.model.moves import MOVE_LABEL
from hooks.aruba.model.phases import GROUP
from hooks.common.advice.subject import summarize_managers
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.kube_types.tool_keys import APP_INSTANCE, BACK_IN_SOURCE, TOOL_KEYS
from hooks.common.webhook_api.controller import finalizer_name

MAX_ANNOTATION_LENGTH = 512
"""Maximum characters of an annotation. A longer value is invalid anyway, or only its presence matters."""
MAX_NAME_LENGTH = 253
_ANNOTATIONS = TOOL_KEYS | {*ALL_ANNOTATIONS, BACK_IN_SOURCE}
_LABELS = TOOL_KEYS | {APP_INSTANCE, SCHEDULE_LABEL, MOVE_LABEL}
META_FIELDS = ("name", "namespace", "uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp")


def summarize(catalog: Catalog, plural: str, raw: Raw) -> Raw:
    """Returns the object with its status, the metadata that a pass reads, and a few fields of its spec."""
    kind = next(kind for kind in catalog if kind.names.plural == plural)
    meta, spec, status = raw["metadata"], dict_at(raw, "spec"), dict_at(raw, "status")
    annotations, finalizers = dict_at(meta, "annotations"), meta.get("finalizers") or ()
    operator_finalizers = (finalizer_name(plural, GROUP), go_finalizer(kind.names.singular))
    name_field = kind.collection.by_name.field if kind.collection.by_name else ""
    identifying = (name_field, *kind.replace.unique)
    needed = (field for field in kind.fields if field.to or field.on_delete or field.name in identifying)
    copy_types = (holder.increments[0] for holder in kind.held_by if holder.increments)
    fields = ("tenant", *copy_types, *(field.name.partition(".")[0] for field in needed))
    return {
        "metadata": {
            **{name: meta[name] for name in META_FIELDS if name in meta},
            "annotations": _select(annotations, _ANNOTATIONS),
            "labels": _select(dict_at(meta, "labels"), _LABELS),
            "finalizers": [name for name in operator_finalizers if name in finalizers],
            "managedFields": summarize_managers(meta),
        },
        "spec": {name: _truncate(spec[name]) for name in fields if name in spec},
        "status": status | {name: _truncate(status[name]) for name in fields if name in status},
    }


def _select(values: Raw, names: frozenset[str]) -> Raw:
    return {name: value[:MAX_ANNOTATION_LENGTH] for name, value in values.items() if name in names}


def _truncate(value: Any) -> Any:
    """Truncates lists, and replaces strings that cannot be valid names."""
    if isinstance(value, list):
        return list(map(_truncate, value[:MAX_LIST_LENGTH]))
    if isinstance(value, dict):
        return {key: _truncate(inner) for key, inner in value.items()}
    return "?" if isinstance(value, str) and (len(value) > MAX_NAME_LENGTH or not value.isascii()) else value
