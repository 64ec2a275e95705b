"""Copies the resources of the simulated cloud out of its store, and back into another one.

A transition in progress is a function, which no file can hold. So a frozen state has the resources twice: as they were
when the release stopped, and those that differ after the cloud has finished its work.
"""

from __future__ import annotations

from dataclasses import fields
from typing import Any

from hooks.fakes.aruba_cloud import Simulator
from hooks.fakes.aruba_cloud.app import _build_collections
from hooks.fakes.aruba_cloud.resource import Resource
from tests.support.types import Object

LONGEST_TRANSITION = 60
"""Seconds after which each transition has ended, with the timings `fast`."""
REFERENCE = "$resource"
_FIELDS = [field.name for field in fields(Resource) if field.name not in ("kind", "transition")]


def dump_cloud(simulator: Simulator) -> dict[str, list[Object]]:
    """Returns the resources now, and those that change when their transitions end. This advances the cloud's clock."""
    stopped = _dump_resources(simulator)
    simulator.world.clock.advance(LONGEST_TRANSITION)
    return {"stopped": stopped, "settled": [row for row in _dump_resources(simulator) if row not in stopped]}


def load_resources(simulator: Simulator, rows: list[Object]) -> None:
    """Adds the resources, or overwrites those that have the same IDs."""
    store = simulator.world.store
    collections = _build_collections(simulator.world)
    resources = {resource.id: resource for resource in store}
    added = {row["id"]: object.__new__(Resource) for row in rows if row["id"] not in resources}
    resources |= added
    for row in rows:  # a parent comes before its children
        resource = resources[row["id"]]
        values = {"parent": None, "owner": None, "properties": {}} | _decode(row, resources)
        vars(resource).update(vars(Resource(**values | {"kind": collections[row["kind"]].kind})))
        if resource.id in added:
            store.add(resource)
        if resource.deleted:
            store.delete(resource, resource.deleted)


def _dump_resources(simulator: Simulator) -> list[Object]:
    simulator.world.settle()
    rows = []
    for resource in simulator.world.store:
        values = {name: getattr(resource, name) for name in _FIELDS}
        values["hidden"] = {name: value for name, value in resource.hidden.items() if name != "timer"}  # a transition
        present = {name: value for name, value in values.items() if value not in (None, {})}
        rows.append({"kind": resource.kind.name} | _encode(present))
    return rows


def _encode(value: Any) -> Any:
    if isinstance(value, Resource):
        return {REFERENCE: value.id}
    if isinstance(value, dict):
        return {name: _encode(member) for name, member in value.items()}
    if isinstance(value, list | tuple):
        return [_encode(item) for item in value]
    return value


def _decode(value: Any, resources: dict[str, Resource]) -> Any:
    if isinstance(value, dict) and REFERENCE in value:
        return resources[value[REFERENCE]]
    if isinstance(value, dict):
        return {name: _decode(member, resources) for name, member in value.items()}
    if isinstance(value, list):
        return [_decode(item, resources) for item in value]
    return value
