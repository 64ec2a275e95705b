"""Finds the mistakes in the manifests of a plan that need no API server."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from typing import Any

from pydantic import ValidationError

from hooks.aruba.manifests import crds
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.cli.shared.cluster import OURS, at
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw


class CannotPlan(Exception):
    """The reasons why no plan is possible, a sentence each."""


def checked(catalog: Catalog, given: Iterable[tuple[str, Raw]], namespace: str) -> list[Raw]:
    """Returns this operator's objects. Raises `CannotPlan` with all that the API server would reject."""
    schemas = {at(one, "spec", "names", "kind"): at(one, "spec", "versions", 0, "schema") for one in crds(catalog)}
    found, faults = [], []
    for name, item in given:
        if item["apiVersion"].partition("/")[0] == GROUP:
            schema = at(schemas, item["kind"], "openAPIV3Schema")
            unknown = list(_unknown_fields({**item, "metadata": None, "status": None}, schema))
            faults += [f"{name}: {item['kind']} {at(item, 'metadata', 'name')}: {one}" for one in unknown]
            try:
                found += [] if unknown else [_checked(catalog, item, name, namespace)]
            except CannotPlan as fault:
                faults += fault.args
    if faults:
        raise CannotPlan(*faults)
    return found


def _checked(catalog: Catalog, item: Raw, file: str, namespace: str) -> Raw:
    kind = catalog.get(str(item.get("kind")))
    meta = item.get("metadata")
    if kind is None or item["apiVersion"] != API_VERSION:
        hint = f": use {API_VERSION}" if kind else _hint(str(item.get("kind")), map(str, catalog))
        raise CannotPlan(f"{file}: {item['apiVersion']} {item.get('kind')} is not a kind of this operator{hint}")
    if not isinstance(meta, dict) or not meta.get("name"):
        raise CannotPlan(f"{file}: a {kind} has no metadata.name")
    try:
        kind.spec.model_validate(item.get("spec") or {})
    except ValidationError as fault:
        first = fault.errors(include_url=False)[0]
        where = ".".join(map(str, first["loc"]))
        raise CannotPlan(f"{file}: {kind} {meta['name']}: spec.{where}: {first['msg']}") from fault
    namespace = meta.get("namespace") or namespace
    try:
        path_of(OURS, kind.names.plural, namespace, meta["name"])
    except (ValueError, TypeError):
        rule = "use lowercase letters, digits and hyphens"
        raise CannotPlan(f"{file}: {kind} {namespace}/{meta['name']} is not a valid name: {rule}") from None
    return {**item, "metadata": {**meta, "namespace": namespace}}


def _unknown_fields(value: Any, schema: Any, path: str = "") -> Iterator[str]:
    if isinstance(value, list):
        for index, one in enumerate(value):
            yield from _unknown_fields(one, at(schema, "items"), f"{path}[{index}]")
    elif isinstance(value, dict) and (known := at(schema, "properties")):
        for name, one in value.items():
            field = f"{path}.{name}".removeprefix(".")
            if name not in known:
                yield f'unknown field "{field}"{_hint(name, known)}'
            yield from _unknown_fields(one, known.get(name), field)


def _hint(word: str, known: Iterable[str]) -> str:
    spelt = {one.lower(): one for one in known}
    return "".join(f": did you mean {spelt[near]}?" for near in get_close_matches(word.lower(), spelt, n=1))
