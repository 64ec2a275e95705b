"""Builds sample objects of a kind from its declaration. Called by `files` and `pages`."""

from collections.abc import Mapping
from typing import Any

from hooks.aruba.model.annotations import ALLOW_RESTORE
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.fields import set_at
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import API_VERSION
from hooks.common.kube_types.objects import raw_at


def samples(kind: Kind) -> dict[str, dict[str, Any]]:
    """Returns two samples: `minimal` has only the required fields, `full` has all fields.

    If the kind declares no full sample, both are the same.
    """
    return {"minimal": _sample_object(kind, kind.sample), "full": _sample_object(kind, kind.full_sample or kind.sample)}


def stack_samples(catalog: Catalog, kind: Kind) -> dict[str, dict[str, Any]]:
    """Returns this kind's objects in a consistent sample stack: one for each name that the samples refer to.

    If there are several, only those whose user refuses the minimal sample get the full sample, such as a boot volume.
    """
    needs_full: dict[str, bool] = {}
    consents: dict[str, dict[str, Any]] = {}
    custom: dict[str, Mapping[str, Any]] = {}
    for user in catalog:
        for needed in user.prerequisites:
            if needed.kind == str(kind):
                custom[f"shop-{needed.test.__name__.replace('_', '-')}"] = {**kind.sample, **needed.sample}
        need_full_refs = {check.reference for check in user.reference_checks if check.test(kind.sample)}
        for field, ref in named_references(user, user.full_sample or user.sample, "default"):
            if field.target_kind != str(kind):
                continue
            if field.name in user.sample_needs:
                custom[ref.name] = {**kind.sample, **user.sample_needs[field.name]}
            else:
                needs_full[ref.name] = needs_full.get(ref.name, False) or field.name in need_full_refs
            if field.overwrites:
                consents[ref.name] = {"annotations": {ALLOW_RESTORE: f"shop-{user.names.singular}"}}
    specs = {
        name: samples(kind)["full" if len(needs_full) < 2 or needs_full[name] else "minimal"]["spec"]
        for name in needs_full or [f"shop-{kind.names.singular}"]
    }
    return {
        name: {
            **_sample_object(kind, shorten_references(kind, spec)),
            "metadata": {"name": name, **consents.get(name, {})},
        }
        for name, spec in (specs | custom).items()
    }


def shorten_references(kind: Kind, spec: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the spec of an object in the Namespace `default` with short references."""
    short = dict(spec)
    for field in kind.references:
        if field.inherited is not None:
            short.pop(field.name, None)
        elif value := raw_at(spec, field.name):
            set_at(short, field.name, list(map(_shorten_reference, value)) if field.many else _shorten_reference(value))
    return short


def _shorten_reference(ref: dict[str, str]) -> dict[str, str]:
    return {"name": ref["name"]} if ref.get("namespace") == "default" else ref


def _sample_object(kind: Kind, spec: Mapping[str, Any]) -> dict[str, Any]:
    metadata = {"name": f"{kind.names.singular}-sample", "namespace": "default"}
    return {"apiVersion": API_VERSION, "kind": kind.names.kind, "metadata": metadata, "spec": dict(spec)}
