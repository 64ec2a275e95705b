"""Overlays the live objects with those from the user's files, and finds the Components that they affect."""

import json
from base64 import b64decode
from collections.abc import Container, Sequence
from contextlib import suppress
from graphlib import CycleError, TopologicalSorter
from uuid import NAMESPACE_URL, uuid5

from pydantic import ValidationError

from hooks.common.deadline import Deadline
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.times import format_time
from hooks.component.engine.decide.dependencies import ComponentName, dependency_names
from hooks.component.engine.read.component import Component, read_component
from hooks.component.engine.read.manifest import Manifest
from hooks.component.engine.report.diff import LAST_APPLIED
from hooks.component.model.blueprint import BlueprintSpec
from hooks.component.model.resources import BLUEPRINT, COMPONENT, NAMESPACES
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Key
from hooks.component.planning.ports import NoPlanError, OperatorObjects, RefusedError
from hooks.component.sources.blueprints import blueprint_of
from hooks.component.sources.secrets import CONFIG_MAP, SECRET, referenced_objects
from hooks.kube.responses import json_body, to_failure
from hooks.kube.transport import path_of

SUPPORTED_KINDS = {(kind.group, kind.kind): kind for kind in (COMPONENT, BLUEPRINT, SECRET, CONFIG_MAP, NAMESPACES)}


async def overlay_manifest(manifest: Manifest, namespace: str, own: OperatorObjects, deadline: Deadline) -> Raw:
    """Returns the object as it would be after `kubectl apply`. Spec and data replace the live ones as a whole."""
    resource = SUPPORTED_KINDS[manifest.group, manifest.kind]
    obj = manifest.body((manifest.namespace or namespace) if resource.namespaced else "")
    key = Key.of(obj)
    own.redactor.learn(obj)
    if resource.group:
        obj["spec"] = await _validate_spec(resource, obj, own, deadline)
        live = await own.get(resource, key.namespace, key.name, deadline) or {}
    else:
        _check_data(obj, "binaryData" if resource == CONFIG_MAP else "data")
        live = {}
        with suppress(NoPlanError):  # a user without permission to read a Secret can give it as a file
            live = await own.get(resource, key.namespace, key.name, deadline) or {}
    uid = str(uuid5(NAMESPACE_URL, str(key)))
    server_meta = {"uid": uid, "creationTimestamp": format_time(own.transport.time.now())}
    meta = dict(live.get("metadata") or obj["metadata"] | server_meta | {"resourceVersion": "planned"})
    for part in ("labels", "annotations"):
        last_applied = _last_applied(live, part)
        retained = {name: value for name, value in (meta.get(part) or {}).items() if name not in last_applied}
        meta[part] = retained | obj["metadata"][part]
    if resource.group:
        meta["generation"] = meta.get("generation", 0) + (obj["spec"] != live.get("spec"))
    own.state.objects[key] = applied = {**obj, "metadata": meta, "status": live.get("status") or {}}
    return applied


def _last_applied(live: Raw, part: str) -> Raw:
    try:
        return dict(json.loads(live["metadata"]["annotations"][LAST_APPLIED])["metadata"][part])
    except (KeyError, TypeError, ValueError):
        return {}


def _check_data(obj: Raw, field: str) -> None:
    try:
        for value in (obj.get(field) or {}).values():
            b64decode(value or "")
    except ValueError:
        plain = "stringData" if field == "data" else "data"
        raise NoPlanError(f"{Key.of(obj)}: a value in `{field}` is not base64: encode it, or use `{plain}`") from None


async def _validate_spec(resource: ApiResource, obj: Raw, own: OperatorObjects, deadline: Deadline) -> Raw:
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
        raise RefusedError(f"{key}: the field spec.{unknown[0]} is unknown: correct or remove it")
    live = await own.get(resource, key.namespace, key.name, deadline)
    method, path, obj = ("PUT", f"{path}/{key.name}", live | {"spec": obj["spec"]}) if live else ("POST", path, obj)
    strict = {"fieldValidation": "Strict"}
    response = await own.transport.request(method, path, deadline, resource="", query=strict, content=obj)
    if isinstance(response, KubeFailure):
        raise NoPlanError(response.text)
    if response.status_code in (400, 422):
        raise RefusedError(f"{key}: {to_failure(response).text}")
    return dict((json_body(response) if response.is_success else obj)["spec"])


def refers_to(raw: Raw, keys: Container[tuple[str, ...]]) -> bool:
    """Says whether a Component uses one of these Blueprints, Secrets or ConfigMaps: kind, namespace and name."""
    component = read_component(raw)
    if not isinstance(component, Component) or component.spec is None or component.deleting:
        return False
    used = {(kind, component.namespace, name) for kind, name in referenced_objects(component.spec)}
    if blueprint := blueprint_of(component.namespace, component.spec.sourceRef):
        used.add((BLUEPRINT.kind, *blueprint))
    return any(key in keys for key in used)


def sort_by_dependencies(components: Sequence[Raw]) -> list[Raw]:
    """Returns each Component once, after its dependencies. The passes report a cycle."""
    by_name = {ComponentName.of(raw): raw for raw in components}
    try:
        order = TopologicalSorter({name: dependency_names(raw) for name, raw in by_name.items()}).static_order()
        return [by_name[name] for name in order if name in by_name]
    except CycleError:
        return list(by_name.values())
