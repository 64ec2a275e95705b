"""Finds the fields of a live object that are mutually exclusive with fields of its new manifest.

Many fields of Kubernetes exclude each other. Server-side apply leaves the old one in place if it is a default of the
API server, or if another manager has it too, and then refuses the result.

The fields are in a table. Guessing them from a refusal could remove a field that a controller needs.
"""

import json
from collections.abc import Iterable, Iterator
from functools import reduce
from typing import Any

from hooks.common.kube_types.objects import Raw, dig

FieldPath = tuple[str, ...]
"""The keys that lead to a field in `fieldsV1`."""

_GROUPS = ("", "apps", "batch", "policy", "networking.k8s.io", "apiextensions.k8s.io", "admissionregistration.k8s.io")
"""The built-in API groups. In other groups, the field names below can mean anything."""
_HANDLERS = ("exec", "httpGet", "tcpSocket", "grpc", "sleep")
_ONE_OF = {
    **dict.fromkeys(("livenessProbe", "readinessProbe", "startupProbe", "postStart", "preStop"), _HANDLERS),
    "env": ("value", "valueFrom"),
    "valueFrom": ("fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef"),
    "clientConfig": ("url", "service"),
    "defaultBackend": ("service", "resource"),
    "spec": ("minAvailable", "maxUnavailable"),
}
"""The fields that exclude each other, by the name of the field or list that has them."""
_REQUIRES_SIBLING = {
    **dict.fromkeys(("strategy", "updateStrategy"), ("rollingUpdate", "type", "RollingUpdate")),
    **dict.fromkeys(("seccompProfile", "appArmorProfile"), ("localhostProfile", "type", "Localhost")),
    "conversion": ("webhook", "strategy", "Webhook"),
}
"""By parent: a field, its sibling, and the value that the sibling must have for the field to be allowed."""
_MERGED_LISTS = ("containers", "initContainers", "env", "volumes", "webhooks")
"""The lists whose entries are merged by name. Others are replaced as a whole, or have no exclusive fields."""
_SKIPPED_FIELDS = ("metadata", "status", "data", "selector", "nodeSelector")


def find_displaced(manifest: Raw, live: Raw) -> list[FieldPath]:
    """Returns the live fields that must be removed when the manifest is applied."""
    return list(_walk("", manifest, live)) if manifest["apiVersion"].rpartition("/")[0] in _GROUPS else []


def without_displaced(manifest: Raw, live: Raw) -> Raw:
    """Removes the manifest's explicit nulls for displaced fields, because an apply would keep their live values."""
    return dict(reduce(_without_path, find_displaced(manifest, live), manifest))


def _without_path(value: Any, path: FieldPath) -> Any:
    if isinstance(value, list):
        return [_without_path(entry, path[1:]) if _list_key(entry) == path[0] else entry for entry in value]
    name = path[0].removeprefix("f:")
    if not isinstance(value, dict):  # a second entry with the same name can be anything
        return value
    if path[1:] and name in value:
        return {**value, name: _without_path(value[name], path[1:])}
    return {key: child for key, child in value.items() if key != name}


def _list_key(entry: Any) -> str:
    name = dig(entry, "name")
    return "k:" + json.dumps({"name": str(name)}, separators=(",", ":"))


def _walk(parent: str, wanted: Any, live: Any) -> Iterator[FieldPath]:
    if isinstance(wanted, list) and isinstance(live, list) and parent in _MERGED_LISTS:
        old = {_list_key(entry): entry for entry in live}
        for step, entry in {_list_key(entry): entry for entry in wanted}.items():
            yield from ((step, *path) for path in _walk(parent, entry, old.get(step)))
    elif isinstance(wanted, dict) and isinstance(live, dict) and parent not in _SKIPPED_FIELDS:
        excluded = _excluded_fields(parent, wanted, live)
        yield from ((f"f:{name}",) for name in excluded if name in live and not _is_set(wanted, name))
        for name, value in wanted.items():
            yield from ((f"f:{name}", *path) for path in _walk(name, value, live.get(name)))


def _excluded_fields(parent: str, wanted: Raw, live: Raw) -> Iterable[str]:
    if parent in _REQUIRES_SIBLING:
        field, sibling, value = _REQUIRES_SIBLING[parent]
        return () if wanted.get(sibling) in (None, "", value) else (field,)
    choices = [name for name in wanted | live if name != "name"] if parent == "volumes" else _ONE_OF.get(parent, ())
    return choices if any(_is_set(wanted, name) for name in choices) else ()


def _is_set(wanted: Raw, name: str) -> bool:
    return wanted.get(name) is not None
