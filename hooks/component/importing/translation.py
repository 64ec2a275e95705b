"""Translates one Kustomization or HelmRelease with the table in `fields`."""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import cache
from typing import Any

from pydantic import ValidationError

from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.tool_keys import TOOL_KEYS
from hooks.common.text import one_line
from hooks.component.importing.conversions import NewSource, Parts, Translated
from hooks.component.importing.fields import FIELDS, FluxField
from hooks.component.importing.result import ImportedComponent, ImportNote
from hooks.component.model.flux import AppliedKind, FluxObject
from hooks.component.model.names import DIGEST, FLUX_SUBSTITUTE
from hooks.component.model.resources import COMPONENT
from hooks.component.model.spec import ComponentSpec

MALFORMED = (AttributeError, KeyError, TypeError, ValueError)
"""What code raises that expects the types of Flux's CRDs. No API server has validated an object from a file."""
_GENERATED_KEYS = (*TOOL_KEYS, DIGEST, "reconcile.fluxcd.io/", "kubectl.kubernetes.io/", "config.kubernetes.io/")
"""The beginnings of labels and annotations that tools have added."""


def translate(item: Translated) -> ImportedComponent:
    flux, spec = item.flux, dict[str, Any]()
    notes, inputs = [*item.setup.notes.get(flux.key, ()), *_lacking_fields(flux)], []
    for part in (part for row in FIELDS[flux.kind] for part in _convert(row, item)):
        if isinstance(part, ImportNote):
            notes.append(part)
        elif isinstance(part, NewSource):
            inputs.append(part.manifest)
        else:
            spec = _merge(spec, part)
    try:
        spec = ComponentSpec.model_validate(spec).model_dump(mode="json", exclude_unset=True, exclude_none=True)
    except ValidationError as error:
        first = error.errors()[0]
        if "sourceRef" in spec or not any(note.blocks for note in notes):
            field = ".".join(map(str, ("spec", *first["loc"])))
            notes.append(ImportNote(f"{field} of the Component would not be valid: {first['msg']}", blocks=True))
        return ImportedComponent(flux.key, None, tuple(dict.fromkeys(notes)))
    head = {"apiVersion": COMPONENT.api_version, "kind": COMPONENT.kind, "metadata": _metadata(item, spec)}
    notes += _notes_for_git(item, spec)
    return ImportedComponent(flux.key, head | {"spec": spec}, tuple(dict.fromkeys(notes)), tuple(inputs))


def _convert(row: FluxField, item: Translated) -> Parts:
    try:
        yield from row.convert(item) if row.convert else ()
    except MALFORMED:
        fields = " or ".join(f"spec.{name}" for name in row.names)
        yield ImportNote(f"{fields} is incomplete, or has a wrong type: correct it", blocks=True)


def _merge(spec: Raw, part: Raw) -> Raw:
    """Merges objects, and joins lists."""
    merged = dict(spec)
    for name, value in part.items():
        if isinstance(known := spec.get(name), dict):
            merged[name] = _merge(known, value)
        else:
            merged[name] = [*known, *value] if isinstance(known, list) else value
    return merged


@cache
def _rows_by_path(kind: AppliedKind) -> dict[str, FluxField]:
    return {path: row for row in FIELDS[kind] for path in row.paths}


def _lacking_fields(flux: FluxObject) -> Iterator[ImportNote]:
    """Yields a note for each field that is set and has no equivalent, also for one that the table does not know."""
    rows = _rows_by_path(flux.kind)
    for path, value in _leaves(flux.raw.get("spec"), "", rows):
        if (row := rows.get(path)) is None:
            text = "is unknown to this version of the command: remove it, or write the Component by hand"
            yield ImportNote(f"spec.{one_line(path)} {text}", blocks=True)
        elif row.convert is None and value not in row.same:
            field = next((name for name in row.names if path.startswith(f"{name}.")), path)
            yield ImportNote(f"spec.{field} has no equivalent. {row.remark}", row.blocks)


def _leaves(value: Any, path: str, rows: dict[str, FluxField]) -> Iterator[tuple[str, Any]]:
    if isinstance(value, list) and path not in rows:
        for item in value:
            yield from _leaves(item, path, rows)
    elif isinstance(value, dict) and path not in rows:
        for name, item in value.items():
            yield from _leaves(item, f"{path}.{name}".removeprefix("."), rows)
    elif value not in (None, "", []):
        yield path, value


def _metadata(item: Translated, spec: Raw) -> Raw:
    """Keeps the user's labels and annotations, because some protect the object from the Kustomization above it."""
    key = item.setup.component_key(item.flux.key)
    parts = {part: item.flux.get(part, "metadata") or {} for part in ("labels", "annotations")}
    kept = {
        part: {name: values[name] for name in values if not name.startswith(_GENERATED_KEYS)}
        for part, values in parts.items()
    }
    if _has_escaped_variables(item, spec):
        kept["annotations"][FLUX_SUBSTITUTE] = "disabled"
    return {"name": key.name, "namespace": key.namespace} | {part: values for part, values in kept.items() if values}


def _has_escaped_variables(item: Translated, spec: Raw) -> bool:
    """Says whether the parent would substitute text of the Component that its manifest has escaped."""
    post_build = item.setup.post_build_above(item.flux.key)
    is_substituted = not any(note.blocks for note in item.setup.notes.get(item.flux.key, ()))
    has_variables = bool(post_build.get("substitute") or post_build.get("substituteFrom"))
    return has_variables and is_substituted and any(text in json.dumps(spec) for text in ("${", "$$"))


def _notes_for_git(item: Translated, spec: Raw) -> Iterator[ImportNote]:
    """Yields what to observe when the Component takes the place of the manifest."""
    key = item.flux.key
    # A live object does not show where a variable was.
    refs = item.setup.post_build_above(key).get("substituteFrom") or ()
    if "uid" in item.flux.raw["metadata"] and any(ref.get("kind") != "ConfigMap" for ref in refs):
        yield ImportNote("it can contain values from a Secret in plain text: put the variables back before you commit")
    if _has_escaped_variables(item, spec):
        advice = "Before you put a variable into it, double each $ that it has now, and remove that annotation"
        yield ImportNote(f"it contains ${{ or $$, so it has the annotation {FLUX_SUBSTITUTE}: disabled. {advice}")
