"""Overlays the live objects with those from the user's files, and says what a Component uses of them."""

import json
from base64 import b64decode
from collections.abc import Sequence
from contextlib import suppress
from itertools import starmap
from typing import NamedTuple
from uuid import NAMESPACE_URL, uuid5

from pydantic import ValidationError

from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.merging import merge_applied
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.times import format_time
from hooks.component.engine.read.manifest import Manifest
from hooks.component.importing.fields import explain_flux_field
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.component import Component, read_component
from hooks.component.model.diff import LAST_APPLIED, comparable_content
from hooks.component.model.faults import fail_if_stale
from hooks.component.model.keys import component_key_of
from hooks.component.model.resources import BLUEPRINT, COMPONENT, NAMESPACES
from hooks.component.model.spec import ComponentSpec, SourceRef
from hooks.component.planning.local_files import LocalFiles
from hooks.component.planning.ports import NoPlanError, OperatorObjects, RefusedError, needed_for_plan
from hooks.component.planning.shadow import PLANNED
from hooks.component.sources.blueprints import blueprint_of
from hooks.component.sources.registry import find_source
from hooks.component.sources.secrets import CONFIG_MAP, SECRET, referenced_objects
from hooks.kube.responses import json_body, to_failure
from hooks.kube.transport import path_of

SUPPORTED_KINDS = {(kind.group, kind.kind): kind for kind in (COMPONENT, BLUEPRINT, SECRET, CONFIG_MAP, NAMESPACES)}
"""The kinds whose objects in the user's files are the Components themselves, or what they need."""
INPUT_KINDS = frozenset((kind.group, kind.kind) for kind in (BLUEPRINT, SECRET, CONFIG_MAP))


class Applied(NamedTuple):
    """An object of the user's files: as it is now, if it exists and may be read, and after `kubectl apply`."""

    before: Raw | None
    after: Raw


async def overlay_manifest(manifest: Manifest, namespace: str, own: OperatorObjects) -> Applied | None:
    """Applies an object to the simulated cluster. Returns None if the cluster does not have its kind."""
    resource = SUPPORTED_KINDS.get((manifest.group, manifest.kind))
    if resource is None:
        with needed_for_plan():
            served = await own.resources()
        resource = served.find(manifest.group, manifest.kind, manifest.version)
    if resource is None:
        return None
    obj = manifest.body((manifest.namespace or namespace) if resource.namespaced else "")
    own.redactor.learn(obj)
    overlay = _overlay_input if resource in SUPPORTED_KINDS.values() else _overlay_other
    applied = await overlay(resource, obj, own)
    own.state.objects[Key.of(obj)] = applied.after
    return applied


async def _overlay_other(resource: ApiResource, obj: Raw, own: OperatorObjects) -> Applied:
    """Merges the manifest into the live object much as `kubectl apply` does. A dry run adds the defaults."""
    key = Key.of(obj)
    live = await if_readable(own.real.get(resource, key.namespace, key.name))
    if live is None:
        return Applied(None, obj | {"metadata": _as_created(obj, own)})
    is_built_in = "." not in resource.group or resource.group.endswith(".k8s.io")
    merged = merge_applied(live, obj, _last_applied(live), merges_lists=is_built_in)
    if comparable_content(merged) == comparable_content(live):
        return Applied(live, live)
    with suppress(RequestFailed):
        merged = fail_if_stale(await own.real.replace(resource, merged))
    return Applied(live, merged)


async def _overlay_input(resource: ApiResource, obj: Raw, own: OperatorObjects) -> Applied:
    """Spec and data replace the live ones as a whole, except for a suspension that no manifest has set."""
    key = Key.of(obj)
    if resource.group:
        obj["spec"] = await _validate_spec(resource, obj, own)
        live = await own.get(resource, key.namespace, key.name) or {}
        if _is_suspended_by_hand(live):
            obj["spec"] = {"suspend": True} | obj["spec"]
    else:
        _check_data(obj, "binaryData" if resource == CONFIG_MAP else "data")
        live = {}
        with suppress(NoPlanError):  # a user without permission to read a Secret can give it as a file
            live = await own.get(resource, key.namespace, key.name) or {}
    meta = dict(live.get("metadata") or _as_created(obj, own))
    for part in ("labels", "annotations"):
        last_applied = dict_at(_last_applied(live), "metadata", part)
        meta[part] = merge_applied(meta.get(part), obj["metadata"][part], last_applied)
    if resource.group:
        meta["generation"] = meta.get("generation", 0) + (obj["spec"] != live.get("spec"))
    return Applied(live or None, {**obj, "metadata": meta, "status": live.get("status") or {}})


def _as_created(obj: Raw, own: OperatorObjects) -> Raw:
    """Returns the metadata of a new object with the fields that the API server adds."""
    uid = str(uuid5(NAMESPACE_URL, str(Key.of(obj))))
    created = format_time(own.transport.time.now())
    return {**obj["metadata"], "uid": uid, "creationTimestamp": created, "resourceVersion": PLANNED}


def _is_suspended_by_hand(live: Raw) -> bool:
    """Says whether `spec.suspend` is true, and is kept when a manifest without that field is applied."""
    if not dig(live, "spec", "suspend") or dig(_last_applied(live), "spec", "suspend"):
        return False
    appliers = (entry for entry in live["metadata"].get("managedFields") or () if entry.get("operation") == "Apply")
    return not any("f:suspend" in dict_at(entry, "fieldsV1", "f:spec") for entry in appliers)


def _last_applied(live: Raw) -> Raw:
    try:
        return dict(json.loads(live["metadata"]["annotations"][LAST_APPLIED]))
    except (KeyError, TypeError, ValueError):
        return {}


def _check_data(obj: Raw, field: str) -> None:
    try:
        for value in (obj.get(field) or {}).values():
            b64decode(value or "")
    except ValueError:
        plain = "stringData" if field == "data" else "data"
        raise NoPlanError(f"{Key.of(obj)}: a value in `{field}` is not base64: encode it, or use `{plain}`") from None


async def _validate_spec(resource: ApiResource, obj: Raw, own: OperatorObjects) -> Raw:
    """Returns the spec as the API server would store it. If no dry run is possible, only the model validates it."""
    key, model = Key.of(obj), ComponentSpec if resource == COMPONENT else BlueprintSpec
    try:
        path = path_of(f"/apis/{resource.api_version}", resource.plural, key.namespace)
        model.model_validate(obj.get("spec"))
    except ValidationError as error:
        first = error.errors()[0]
        raise RefusedError(f"{key}: {'.'.join(map(str, ('spec', *first['loc'])))}: {first['msg']}") from None
    except ValueError:
        raise NoPlanError(f"--namespace {key.namespace!r} is not a valid name") from None
    if unknown := sorted(obj["spec"].keys() - model.model_fields.keys()):
        step = explain_flux_field(f"spec.{unknown[0]}") if resource == COMPONENT else ""
        raise RefusedError(f"{key}: the field spec.{unknown[0]} is unknown{step or ': correct or remove it'}")
    live = await own.get(resource, key.namespace, key.name)
    method, path, obj = ("PUT", f"{path}/{key.name}", live | {"spec": obj["spec"]}) if live else ("POST", path, obj)
    strict = {"fieldValidation": "Strict"}
    with needed_for_plan():
        response = await own.transport.request(method, path, resource="", query=strict, content=obj)
    if response.status_code in (400, 422):
        raise RefusedError(f"{key}: {to_failure(response).text}")
    return dict((json_body(response) if response.is_success else obj)["spec"])


def inputs_of(raw: Raw) -> set[Key]:
    """Returns the Blueprint, the Secrets and the ConfigMaps that a Component uses."""
    component = read_component(raw)
    if not isinstance(component, Component) or component.spec is None or component.deleting:
        return set()
    used = {Key("", kind, component.namespace, name) for kind, name in referenced_objects(component.spec)}
    if blueprint := blueprint_of(component.namespace, component.spec.sourceRef):
        used.add(Key(BLUEPRINT.group, BLUEPRINT.kind, *blueprint))
    return used


def with_sources(local: LocalFiles, components: Sequence[Raw]) -> LocalFiles:
    """Returns the folder with the sources that it replaces. If all Components have one source, it is that one."""
    if local.is_whole_checkout:
        return local
    specs = (
        (component_key_of(raw).namespace, SourceRef.model_validate(raw["spec"]["sourceRef"])) for raw in components
    )
    sources = list(filter(None, starmap(find_source, specs)))
    if sources and all(source == sources[0] for source in sources):
        return local._replace(sources=sources[:1])
    if not local.sources:
        raise NoPlanError(
            "--files replaces a single source: all Components in -f must have the same sourceRef, or the spec.path of "
            "one of them must be in that folder"
        )
    return local
