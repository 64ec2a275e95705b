"""Finds the mistakes in the manifests of a plan that need no API server."""

from collections.abc import Iterable, Iterator
from difflib import get_close_matches
from functools import cache
from typing import Any, NamedTuple

from pydantic import ValidationError

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.crd import describe_manifest, schedule_kind
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION, GROUP, VERSION
from hooks.aruba.schedules.model import SCHEDULE, BackupScheduleSpec
from hooks.cli.connection.cluster import ARUBA_API, path_name
from hooks.cli.previews.old_format import explain_old_field, explain_old_kind
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.resources import COMPONENT, intended_kind
from hooks.kube.transport import path_of
from hooks.manifests import custom_resource_definition


class CannotPlan(Exception):
    """The reasons why no plan is possible, a sentence each."""


class RefusedManifest(NamedTuple):
    """An object that the API server would reject. `kubectl` continues with the other objects, and so does the plan."""

    manifest: Raw
    message: str


def validate_manifests(
    catalog: Catalog, documents: Iterable[tuple[str, Raw]], namespace: str
) -> tuple[list[Raw], list[RefusedManifest]]:
    """Returns this operator's valid objects, and the others. Raises `CannotPlan` if one has no valid kind or name."""
    found, refusals, problems = [], [], list[str]()
    for file, item in documents:
        if item["apiVersion"].partition("/")[0] != GROUP:
            continue
        try:
            manifest = _identify_manifest(catalog, item, file, namespace)
        except CannotPlan as error:
            problems += error.args
            continue
        schema = schema_of_kind(item["kind"])
        faults = list(_find_unknown_fields(item["kind"], {**item, "metadata": None, "status": None}, schema))
        if faults := faults or _check_spec(catalog, manifest):
            refusals.append(RefusedManifest(manifest, f"{file}: {'; '.join(faults)}"))
        else:
            found.append(manifest)
    if problems:
        raise CannotPlan(*problems, *map(describe_refusal, refusals))
    return found, refusals


@cache
def schema_of_kind(name: str) -> Raw:
    """Returns the schema for the manifests of a kind. Building all CRDs would take a quarter of a second."""
    served = schedule_kind() if name == SCHEDULE.kind else describe_manifest(discover()[name])
    return dict(custom_resource_definition(GROUP, VERSION, served)["spec"]["versions"][0]["schema"]["openAPIV3Schema"])


def describe_refusal(refusal: RefusedManifest) -> str:
    return f"{refusal.manifest['kind']} {path_name(refusal.manifest)}: {refusal.message}"


def _check_spec(catalog: Catalog, item: Raw) -> list[str]:
    try:
        model = BackupScheduleSpec if item["kind"] == SCHEDULE.kind else catalog[item["kind"]].spec
        model.model_validate(item.get("spec", {}))
    except ValidationError as error:
        first = error.errors(include_url=False)[0]
        return [f"{'.'.join(map(str, ('spec', *first['loc'])))}: {first['msg']}"]
    return []


def _identify_manifest(catalog: Catalog, item: Raw, file: str, namespace: str) -> Raw:
    plurals = {names.kind: names.plural for names in (*(kind.names for kind in catalog), SCHEDULE)}
    kind = str(item.get("kind"))
    meta = item.get("metadata")
    if kind not in plurals or item["apiVersion"] != API_VERSION:
        hint = f": use {API_VERSION}" if kind in plurals else explain_old_kind(kind) or suggest(kind, plurals)
        if intended_kind(COMPONENT.group, kind):
            hint = f": use {COMPONENT.api_version}"
        raise CannotPlan(f"{file}: {item['apiVersion']} {item.get('kind')} is not a kind of this operator{hint}")
    if not isinstance(meta, dict) or not meta.get("name"):
        raise CannotPlan(f"{file}: a {kind} has no metadata.name")
    namespace = meta.get("namespace") or namespace
    try:
        path_of(ARUBA_API, plurals[kind], namespace, meta["name"])
    except (ValueError, TypeError):
        rule = "use lowercase letters, digits and hyphens"
        raise CannotPlan(f"{file}: {kind} {namespace}/{meta['name']} is not a valid name: {rule}") from None
    return _without_empty_fields({**item, "metadata": {**meta, "namespace": namespace}})


def _without_empty_fields(item: Raw) -> Raw:
    """Reads a line such as `spec:` or `annotations:` as the API server does. YAML makes null of it."""
    meta = {name: value for name, value in item["metadata"].items() if value is not None}
    for part in ("labels", "annotations"):
        if isinstance(meta.get(part), dict):
            meta[part] = {name: "" if value is None else value for name, value in meta[part].items()}
    return {name: value for name, value in item.items() if value is not None} | {"metadata": meta}


def _find_unknown_fields(kind: str, value: Any, schema: Any, path: str = "") -> Iterator[str]:
    if isinstance(value, list):
        for index, child in enumerate(value):
            yield from _find_unknown_fields(kind, child, dig(schema, "items"), f"{path}[{index}]")
    elif isinstance(value, dict) and (properties := dig(schema, "properties")):
        for name, child in value.items():
            field = f"{path}.{name}".removeprefix(".")
            if name not in properties:
                hint = explain_old_field(kind, field) or suggest(name, properties)
                yield f'unknown field "{field}"{hint}'
            yield from _find_unknown_fields(kind, child, properties.get(name), field)


def suggest(word: str, names: Iterable[str], cutoff: float = 0.6) -> str:
    """Returns the end of a message that names the most similar name, or an empty text."""
    by_lower = {name.lower(): name for name in names}
    similar = get_close_matches(word.lower(), by_lower, 1, cutoff)
    return "".join(f": did you mean {by_lower[near]}?" for near in similar)
