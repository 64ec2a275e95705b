"""Lists objects: selection, order and pages."""

import base64
import binascii
import json
from collections.abc import Mapping
from typing import NamedTuple

from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.objects import Key, Object, key_of
from hooks.fakes.kubernetes.registry.errors import ApiError, bad_request, expired
from hooks.fakes.kubernetes.registry.selectors import Selector, parse_selectors
from hooks.fakes.kubernetes.registry.store import Store


class ListPage(NamedTuple):
    objects: list[Object]
    meta: Object


def selector_of(resource: Resource, query: Mapping[str, str], name: str = "") -> Selector:
    """Returns the selector of a request; a name in the path counts as a field selector."""
    fields = query.get("fieldSelector", "")
    by_name = f"metadata.name={name}" if name else ""
    return parse_selectors(resource, query.get("labelSelector", ""), ",".join(filter(None, (fields, by_name))))


def select(store: Store, resource: Resource, namespace: str, matches: Selector) -> list[Object]:
    """Returns the matching objects in the version of the resource."""
    converted = (resource.from_storage(obj) for obj in store.objects(resource.table, namespace))
    return [obj for obj in converted if matches(obj)]


def list_page(store: Store, resource: Resource, namespace: str, query: Mapping[str, str]) -> ListPage:
    """Returns one page of a list. Later pages show the current objects with the resourceVersion of the first page."""
    _check_version(store, query)
    objects = sorted(select(store, resource, namespace, selector_of(resource, query)), key=key_of)
    version = str(store.version)
    if query.get("continue"):
        version, after = _decode_token(query["continue"])
        objects = [obj for obj in objects if key_of(obj) > after]
    limit = int_parameter(query, "limit")
    meta: Object = {"resourceVersion": version}
    if 0 < limit < len(objects):
        next_token = _encode_token(version, key_of(objects[limit - 1]))
        meta |= {"continue": next_token, "remainingItemCount": len(objects) - limit}
        objects = objects[:limit]
    return ListPage(objects, meta)


def int_parameter(query: Mapping[str, str], name: str) -> int:
    text = query.get(name) or "0"
    if not text.isdecimal():
        raise bad_request(f'invalid value "{text}" for {name}: a number is expected')
    return int(text)


def _check_version(store: Store, query: Mapping[str, str]) -> None:
    version = int_parameter(query, "resourceVersion")
    if version > store.version:
        raise ApiError(504, "Timeout", f"Too large resource version: {version}, current: {store.version}")
    if query.get("resourceVersionMatch") == "Exact" and version != store.version:
        raise expired(f"the state at resource version {version} is not kept by this local Kubernetes API")


def _encode_token(version: str, last: Key) -> str:
    return base64.urlsafe_b64encode(json.dumps([version, *last]).encode()).decode()


def _decode_token(token: str) -> tuple[str, Key]:
    try:
        version, namespace, name = json.loads(base64.urlsafe_b64decode(token))
    except (binascii.Error, ValueError) as error:
        raise bad_request(f"continue key is not valid: {error}") from error
    return version, (namespace, name)
