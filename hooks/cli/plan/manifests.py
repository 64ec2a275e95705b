"""Finds the mistakes in the manifests of a plan that need no API server."""

from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from typing import Any

from pydantic import ValidationError

from hooks.aruba.manifests import crds
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.cli.shared.cluster import ARUBA_API, dig
from hooks.common.kube_types.objects import Raw
from hooks.kube.transport import path_of


class CannotPlan(Exception):
    """The reasons why no plan is possible, a sentence each."""


def validate_manifests(catalog: Catalog, documents: Iterable[tuple[str, Raw]], namespace: str) -> list[Raw]:
    """Returns this operator's objects. Raises `CannotPlan` with all that the API server would reject."""
    schemas = {dig(crd, "spec", "names", "kind"): dig(crd, "spec", "versions", 0, "schema") for crd in crds(catalog)}
    found, problems = [], []
    for name, item in documents:
        if item["apiVersion"].partition("/")[0] == GROUP:
            schema = dig(schemas, item["kind"], "openAPIV3Schema")
            unknown = list(_find_unknown_fields({**item, "metadata": None, "status": None}, schema))
            problems += [f"{name}: {item['kind']} {dig(item, 'metadata', 'name')}: {message}" for message in unknown]
            try:
                found += [] if unknown else [_validate_manifest(catalog, item, name, namespace)]
            except CannotPlan as error:
                problems += error.args
    if problems:
        raise CannotPlan(*problems)
    return found


def _validate_manifest(catalog: Catalog, item: Raw, file: str, namespace: str) -> Raw:
    kind = catalog.get(str(item.get("kind")))
    meta = item.get("metadata")
    if kind is None or item["apiVersion"] != API_VERSION:
        hint = f": use {API_VERSION}" if kind else _suggest(str(item.get("kind")), map(str, catalog))
        raise CannotPlan(f"{file}: {item['apiVersion']} {item.get('kind')} is not a kind of this operator{hint}")
    if not isinstance(meta, dict) or not meta.get("name"):
        raise CannotPlan(f"{file}: a {kind} has no metadata.name")
    try:
        kind.spec.model_validate(item.get("spec") or {})
    except ValidationError as error:
        first = error.errors(include_url=False)[0]
        location = ".".join(map(str, first["loc"]))
        raise CannotPlan(f"{file}: {kind} {meta['name']}: spec.{location}: {first['msg']}") from error
    namespace = meta.get("namespace") or namespace
    try:
        path_of(ARUBA_API, kind.names.plural, namespace, meta["name"])
    except (ValueError, TypeError):
        rule = "use lowercase letters, digits and hyphens"
        raise CannotPlan(f"{file}: {kind} {namespace}/{meta['name']} is not a valid name: {rule}") from None
    return {**item, "metadata": {**meta, "namespace": namespace}}


def _find_unknown_fields(value: Any, schema: Any, path: str = "") -> Iterator[str]:
    if isinstance(value, list):
        for index, child in enumerate(value):
            yield from _find_unknown_fields(child, dig(schema, "items"), f"{path}[{index}]")
    elif isinstance(value, dict) and (properties := dig(schema, "properties")):
        for name, child in value.items():
            field = f"{path}.{name}".removeprefix(".")
            if name not in properties:
                yield f'unknown field "{field}"{_suggest(name, properties)}'
            yield from _find_unknown_fields(child, properties.get(name), field)


def _suggest(word: str, names: Iterable[str]) -> str:
    by_lower = {name.lower(): name for name in names}
    return "".join(f": did you mean {by_lower[near]}?" for near in get_close_matches(word.lower(), by_lower, n=1))
