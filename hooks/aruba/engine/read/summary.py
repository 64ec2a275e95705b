"""Reduces a listed object to what passes read of it. Its author could fill the other parts with megabytes."""

from __future__ import annotations

from typing import Any

from hooks.aruba.model.annotations import KNOWN, go_finalizer
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.long_form import LONGEST_LIST
from hooks.aruba.model.phases import GROUP
from hooks.contract.controller import our_finalizer
from hooks.meta.objects import Raw

LONGEST = 512
"""Characters of an annotation. The value of a longer one is invalid, or only its presence counts."""
LONGEST_NAME = 253
IDENTITY = ("name", "namespace", "uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp")


def summary(catalog: Catalog, plural: str, raw: Raw) -> Raw:
    """Returns the object with its status, the operator's annotations and finalizers, and a few fields of its spec."""
    kind = next(kind for kind in catalog if kind.names.plural == plural)
    meta, spec, status = raw["metadata"], raw.get("spec") or {}, raw.get("status") or {}
    annotations, finalizers = meta.get("annotations") or {}, meta.get("finalizers") or ()
    ours = (our_finalizer(plural, GROUP), go_finalizer(kind.names.singular))
    named = kind.collection.by_name.field if kind.collection.by_name else ""
    read = (field for field in kind.fields if field.to or field.on_delete or field.name == named)
    fields = ("tenant", *(field.name.partition(".")[0] for field in read))
    return {
        "metadata": {
            **{name: meta[name] for name in IDENTITY if name in meta},
            "annotations": {name: annotations[name][:LONGEST] for name in KNOWN if name in annotations},
            "finalizers": [name for name in ours if name in finalizers],
        },
        "spec": {name: _names(spec[name]) for name in fields if name in spec},
        "status": status | {name: _names(status[name]) for name in fields if name in status},
    }


def _names(value: Any) -> Any:
    """Shortens a list, and replaces a text that can be the name of nothing."""
    if isinstance(value, list):
        return list(map(_names, value[:LONGEST_LIST]))
    if isinstance(value, dict):
        return {key: _names(inner) for key, inner in value.items()}
    return "?" if isinstance(value, str) and (len(value) > LONGEST_NAME or not value.isascii()) else value
