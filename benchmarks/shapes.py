"""Large clusters for the commands. The operator creates one stack, and all other objects are stored as its copies."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator
from copy import deepcopy
from dataclasses import replace
from typing import NamedTuple
from uuid import NAMESPACE_URL, uuid5

from benchmarks.copies import copy_address
from benchmarks.environment import BenchEnvironment
from hooks.aruba.model.annotations import owner_tag, user_label
from hooks.fakes.aruba_cloud.resource import Resource, link
from tests.support.component.user import blueprint, component, config_map
from tests.support.manifests import name_of
from tests.support.stacks import stack_of
from tests.support.types import Object

INVENTORY_SIZE = 10  # the number of objects in each Component's inventory
ENTRY_DEFAULTS = {"adoptionPolicy": "IfUnowned", "reconcilePolicy": "OnObjectChange", "updatePolicy": "SsaOverride"} | {
    "deletePolicy": "Delete",
    "applyOrder": 0,
    "deleteOrder": 0,
    "digest": "0" * 64,
}


class Shape(NamedTuple):
    """Stored objects, and the commands to measure. A command reads `files[NAME]` as `-f NAME`."""

    objects: list[Object]
    files: dict[str, list[Object]]
    commands: dict[str, str]


def stacks(env: BenchEnvironment, stack: list[Object], size: int) -> Shape:
    """A stack in each of many Namespaces."""
    objects = [item for number in range(size // len(stack)) for item in _copy(env, stack, f"team-{number}")]
    files = {"one": stack_of("full", "other", "team-0"), "all": list(map(_manifest, objects))}
    commands = {"tree_one": "tree -n team-0", "why": "why -A cloudserver/shop"}
    return Shape(objects, files, commands | {"plan_one": "plan -f one", "plan_all": "plan -f all"})


def project(env: BenchEnvironment, stack: list[Object], size: int) -> Shape:
    """One Project with thousands of addresses."""
    owner, *addresses = _project_with_addresses(env, stack, f"wide-{size}", size)
    new = [_manifest(entry, name=f"new-{number}") for number, entry in enumerate(addresses)]
    commands = {"plan_new": "plan -f new", "plan_delete": "plan --delete -f owner"}
    commands["import"] = f"import --no-cluster --take-over --tenant t-100 --project {owner['status']['resourceID']}"
    return Shape([owner, *addresses], {"owner": [_manifest(owner)], "new": new}, commands)


def failing(env: BenchEnvironment, stack: list[Object], size: int) -> Shape:
    """One Component whose addresses all wait, half for a failed Project and half for missing ones."""
    owner, *addresses = _project_with_addresses(env, stack, f"failing-{size}", size - 1)
    _set_not_ready(owner, "Failed", "CloudFailed", "The cloud reports a failure.")
    for number, entry in enumerate(addresses):
        wanted = entry["spec"]["projectReference"]
        wanted["name"] += f"-{number}" * (number % 2)  # every second address names a missing Project
        _set_not_ready(
            entry, "Pending", "WaitingForReferences", f"Waiting: Project {wanted['namespace']}/{wanted['name']}"
        )
    holder = _component("shop", [], [owner, *addresses])
    return Shape([holder, owner, *addresses], {}, {"why": "why shop", "why_json": "why shop -o json"})


def components(env: BenchEnvironment, stack: list[Object], size: int) -> Shape:
    """`size // 5` waiting Components. Half form a chain of dependencies, and the others depend on its first member."""
    objects = []
    for number in range(count := size // 5):
        needed = [f"app-{number - 1 if number < count // 2 else 0}"] * bool(number)
        names = (f"app-{number}-{part}" for part in range(INVENTORY_SIZE))
        parts = [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}} for name in names]
        objects.append(_component(f"app-{number}", needed, parts))
    source = {"blueprint": {"name": "app"}}
    new = [component(f"new-{number}", sourceRef=source) for number in range(count)]
    for entry, old in zip(new, objects, strict=True):
        entry["spec"]["dependencies"] = json.loads(json.dumps(old["spec"]["dependencies"]).replace("app-", "new-"))
    files = {"new": [blueprint("app", config_map("NAME").replace("NAME", "{{ name }}")), *new]}
    return Shape(objects, files, {"why": f"why app-{count // 2 - 1}", "plan_new": "plan -f new"})


SHAPES: tuple[Callable[[BenchEnvironment, list[Object], int], Shape], ...] = (stacks, project, failing, components)


def _copy(env: BenchEnvironment, stack: list[Object], name: str) -> list[Object]:
    """Adds copies of the objects' resources to the cloud, and returns objects for them in the Namespace `name`."""
    world = env.cloud.simulator.world
    old = [world.store.find(item["status"]["resourceID"]) for item in stack]
    ids = {item.id: world.ids.resource() for item in old}
    uids = {item["metadata"]["uid"]: _uid(ids[item["status"]["resourceID"]]) for item in stack}
    replacements = ids | uids | {mark(a): mark(b) for a, b in uids.items() for mark in (owner_tag, user_label)}
    pattern = re.compile("|".join(replacements))

    def renamed(value: object) -> Object:
        return json.loads(pattern.sub(lambda found: replacements[found[0]], json.dumps(value)))

    new: dict[str, Resource] = {}
    for entry in old:
        fields = renamed({part: getattr(entry, part) for part in ("id", "name", "tags", "properties")})
        # `hidden` refers to other resources. The memo makes deepcopy put their copies in their place.
        fields["hidden"] = deepcopy(entry.hidden, {id(world.store.find(key)): copy for key, copy in new.items()})
        new[entry.id] = replace(entry, parent=entry.parent and new[entry.parent.id], links={}, **fields)
        world.store.add(new[entry.id])
        for other in entry.links.keys() & new.keys():
            link(new[entry.id], new[other])
    return json.loads(re.sub(r'(?<="namespace": ")default|\bdefault(?=/)', name, json.dumps(renamed(stack))))


def _project_with_addresses(env: BenchEnvironment, stack: list[Object], name: str, size: int) -> Iterator[Object]:
    """Yields a Project, and then its addresses."""
    owner, address = _copy(env, [item for item in stack if item["kind"] in ("Project", "ElasticIP")], name)
    yield from (owner, address)
    for number in range(2, size):
        yield copy_address(env, address, f"ip-{number}", _uid(f"{name}/{number}")) | {"spec": deepcopy(address["spec"])}


def _uid(text: str) -> str:
    return str(uuid5(NAMESPACE_URL, text))


def _manifest(item: Object, **changed: str) -> Object:
    metadata = {part: item["metadata"][part] for part in ("namespace", "name")} | changed
    return {part: item[part] for part in ("apiVersion", "kind", "spec")} | {"metadata": metadata}


def _set_not_ready(item: Object, phase: str, reason: str, message: str) -> None:
    conditions = [{"type": "Ready", "status": "False", "reason": reason, "message": message}]
    item["status"] |= {"phase": phase, "message": message, "conditions": conditions}


def _component(name: str, needed: list[str], parts: list[Object]) -> Object:
    item = component(name, dependencies=[{"name": other} for other in needed])
    item["metadata"] |= {"namespace": "default", "uid": _uid(name), "generation": 1}
    inventory = [
        dict(zip(("group", "version"), part["apiVersion"].rpartition("/")[::2], strict=True))
        | {"kind": part["kind"], "namespace": part["metadata"].get("namespace", "default"), "name": name_of(part)}
        | {"phase": "Creating", "status": "InProgress", **ENTRY_DEFAULTS}
        for part in parts
    ]
    ready = {"type": "Ready", "status": "False", "reason": "Processing", "message": "Waiting for its objects"}
    ready["lastTransitionTime"] = "2026-01-01T00:00:00Z"
    status = {"observedGeneration": 1, "state": "Processing", "conditions": [ready], "inventory": inventory}
    return item | {"status": status}
