"""Events with foreign resources that have the subject's name, and with other objects that own such a resource.

Every event changes the state in place, and returns whether it was possible.
"""

from __future__ import annotations

import json
from functools import cache

from hooks.aruba.model.annotations import RESOURCE_ID, RESOURCE_NAME
from tests.properties.no_dead_ends.cloud_events import finish_operations
from tests.properties.no_dead_ends.ports import run_pass
from tests.properties.no_dead_ends.state import (
    FOREIGN_TAG,
    NAMESPACE,
    OWN_TAG,
    State,
    collection_path,
    finalizer,
    new_state,
)
from tests.properties.no_dead_ends.user_events import schedule_pass, toggle_annotation
from tests.support.types import Object


@cache
def _active_resource_json(kind: str) -> str:
    """Returns the resource that an Active object of the kind has."""
    state = new_state(kind)
    for _ in range(12):  # enough passes to become Active
        run_pass(state)
        finish_operations(state)
        state.skip_to_next_pass()
    [row] = state.own_resources()
    return json.dumps(row)


def foreign_resources(state: State) -> list[Object]:
    return [row for row in state.resources if row.get("foreign")]


def add_foreign(state: State, tags: tuple[str, ...] = ()) -> bool:
    """Another owner creates a resource with the same name and the values of the subject's spec."""
    if state.subject is None or state.own_resources() or foreign_resources(state):
        return False
    row: Object = json.loads(_active_resource_json(state.kind))
    plain_tags = [tag for tag in row["tags"] if tag != OWN_TAG]
    name = state.annotations.get(RESOURCE_NAME) or "unit-a"  # the subject's name
    row |= {"id": state.new_id(), "path": collection_path(state.kind), "name": name, "tags": [*plain_tags, *tags]}
    state.resources.append({**row, "visible_at": state.now, "foreign": True})
    return True


def add_deleting_foreign(state: State) -> bool:
    if state.kind == "Project" or not add_foreign(state):
        return False
    state.resources[-1]["state"] = "Deleting"
    return True


def add_foreign_with_owner_tag(state: State) -> bool:
    """The resource has the tag of an object that is not in this cluster."""
    return add_foreign(state, (FOREIGN_TAG,))


def add_second_foreign(state: State) -> bool:
    if state.subject is None or len(foreign_resources(state)) != 1:
        return False
    state.resources.append({**json.loads(json.dumps(foreign_resources(state)[0])), "id": state.new_id()})
    return True


def adopt_foreign_by_id(state: State) -> bool:
    """The annotation resource-id gets the ID of another owner's resource, or is removed."""
    return bool(foreign_resources(state)) and toggle_annotation("resource-id", foreign_resources(state)[0]["id"], state)


def adopt_unknown_id(state: State) -> bool:
    return RESOURCE_ID not in state.annotations and toggle_annotation("resource-id", "nowhere", state)


def add_competing_object(state: State) -> bool:
    """Another object of this cluster adopts the resource."""
    if state.subject is None or not foreign_resources(state) or "competitor-a" in state.others:
        return False
    if state.status.get("resourceID") == foreign_resources(state)[0]["id"]:
        return False
    metadata = {"name": "competitor-a", "namespace": NAMESPACE, "uid": "uid-competitor-a"}
    metadata["finalizers"] = [finalizer(state.kind)]
    status = {"phase": "Active", "resourceID": foreign_resources(state)[0]["id"], "origin": "Adopted"}
    state.others["competitor-a"] = {"kind": state.kind, "metadata": metadata, "spec": {}, "status": status}
    return True


def remove_competing_object(state: State) -> bool:
    return state.others.pop("competitor-a", None) is not None and schedule_pass(state)
