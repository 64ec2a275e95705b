"""Reads the manifests of a plan, and finds the mistakes that need no API server."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from pathlib import Path
from typing import Any

import yaml
from pydantic import ValidationError

from hooks.aruba.manifests import crds
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.cli.shared.cluster import OURS, at
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw

SUFFIXES = (".yaml", ".yml", ".json")


class CannotPlan(Exception):
    """The reasons why no plan is possible, a sentence each."""


def read(catalog: Catalog, texts: Iterable[tuple[str, str]], namespace: str) -> Iterator[Raw]:
    """Reads this operator's objects from files. Raises `CannotPlan` for those that the API server would reject."""
    schemas = {at(one, "spec", "names", "kind"): at(one, "spec", "versions", 0, "schema") for one in crds(catalog)}
    for name, item in documents(texts):
        if str(item.get("apiVersion", "")).partition("/")[0] == GROUP:
            schema = at(schemas, str(item.get("kind")), "openAPIV3Schema")
            if unknown := list(_unknown_fields({**item, "metadata": None, "status": None}, schema)):
                raise CannotPlan(*(f"{name}: {item['kind']} {at(item, 'metadata', 'name')}: {one}" for one in unknown))
            yield _checked(catalog, item, name, namespace)


def documents(texts: Iterable[tuple[str, str]]) -> Iterator[tuple[str, Raw]]:
    for name, text in texts:
        try:
            for whole in json.loads(json.dumps(list(yaml.safe_load_all(text)), default=_timestamp)):
                items = at(whole, "items") if str(at(whole, "kind")).endswith("List") else None
                yield from ((name, item) for item in items or [whole] if isinstance(item, dict))
        except (yaml.YAMLError, ValueError, TypeError) as fault:  # its text quotes the file, which may have Secrets
            mark = getattr(fault, "problem_mark", None)
            where = f": check line {mark.line + 1}, column {mark.column + 1}" if mark else ""
            raise CannotPlan(f"{name} is not valid YAML{where}") from None


def _timestamp(value: object) -> str:
    """Turns what YAML took for a date into text again."""
    return str(value).replace(" ", "T").replace("+00:00", "Z")


def read_texts(names: Iterable[str]) -> Iterator[tuple[str, str]]:
    """Yields the name and text of each file. Of a directory, it reads the same files as kubectl."""
    for name in names:
        source = Path(name)
        files = sorted(path for path in source.iterdir() if path.suffix in SUFFIXES) if source.is_dir() else [source]
        for path in files:
            try:
                yield str(path), sys.stdin.read() if name == "-" else path.read_text(encoding="utf-8")
            except (OSError, UnicodeDecodeError) as fault:
                raise CannotPlan(f"{path} cannot be read: {fault}") from fault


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
