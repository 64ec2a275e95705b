"""Changes to a `State` by time, by the cloud provider and by people in the console.

Every event changes the state in place, and returns whether it was possible.
"""

from __future__ import annotations

from collections.abc import Callable
from copy import deepcopy

from tests.properties.no_dead_ends.state import FOREIGN_TAG, OWN_TAG, State, new_resource, stable_state
from tests.support.types import Object


def advance_time(state: State, seconds: float) -> bool:
    state.now += seconds
    return True


def wait_for_next_pass(state: State) -> bool:
    is_ahead = state.next_pass > state.now
    state.now = max(state.now, state.next_pass)
    return is_ahead


def finish_operations(state: State) -> bool:
    in_progress = ("InCreation", "Updating", "Deleting")
    running = [row for row in state.resources if row["state"] in in_progress or row.get("slow delete")]
    for row in running:
        if row["state"] == "Deleting" or row.get("slow delete"):
            state.resources.remove(row)
        else:
            row["state"] = stable_state(row["kind"])
    return bool(running)


def _set_field(state: State, field: str, value: object, applies: Callable[[Object], bool]) -> bool:
    """Changes a field of the subject's resource, if the change applies to that resource and is not there yet."""
    row = state.current_resource()
    if row is None or row.get(field) == value or not applies(row):
        return False
    row[field] = value
    return True


def set_cloud_state(cloud_state: str, state: State) -> bool:
    return _set_field(state, "state", cloud_state, lambda row: row["kind"] != "Project")


def move_to_other_project(state: State) -> bool:
    return _set_field(state, "other_project", "elsewhere", lambda row: row["kind"] != "Project")


def change_region(state: State) -> bool:
    """The region is a value that no call of the operator can change."""
    return _set_field(state, "region", "ITBG-Other", lambda row: row["kind"] in ("VPC", "BlockStorage", "CloudServer"))


def replace_owner_tag(state: State) -> bool:
    return _set_field(state, "tags", [FOREIGN_TAG], lambda row: OWN_TAG in row["tags"])


def edit_tags(state: State) -> bool:
    owner_tags = [tag for tag in (state.current_resource() or {}).get("tags", ()) if tag.startswith("k8s-")]
    return _set_field(state, "tags", ["by-hand", *owner_tags], lambda row: "by-hand" not in row["tags"])


def remove_resource(state: State) -> bool:
    if row := state.current_resource():
        state.resources.remove(row)
    return row is not None


def duplicate_resource(state: State) -> bool:
    own = state.own_resources()
    if len(own) != 1:
        return False
    state.resources.append({**deepcopy(own[0]), "id": state.new_id(), "duplicate": True})
    return True


def add_unmanaged_content(state: State) -> bool:
    """Somebody creates a resource in the subject's resource, or a snapshot of it, without an object."""
    row = state.current_resource()
    # `inside` marks what this event has created.
    if row is None or any(entry.get("inside") for entry in state.resources):
        return False
    item = f"{row['path']}/{row['id']}"
    child_paths = {"Project": f"{item}/providers/Aruba.Network/vpcs", "VPC": f"{item}/subnets"}
    if row["kind"] == "BlockStorage":
        path, properties = "/projects/of-prj-a/providers/Aruba.Storage/snapshots", {"volume": {"uri": item}}
    elif row["kind"] in child_paths:
        path, properties = child_paths[row["kind"]], {}
    else:
        return False
    state.resources.append(
        new_resource("Other", path, state.new_id(), "left-here", [], properties, state.now) | {"inside": True}
    )
    return True


def attach_to_other_server(state: State) -> bool:
    """Another server uses the address and the data volume."""
    # `of-NAME` is the ID of the resource of the object NAME.
    rows = [row for row in state.resources if row["id"] in ("of-eip-a", "of-data-a")]
    if state.kind != "CloudServer" or any(row["properties"].get("linkedResources") for row in rows):
        return False
    for row in rows:
        uri = "/projects/of-prj-a/providers/Aruba.Compute/cloudServers/another"
        row["properties"] = {"linkedResources": [{"uri": uri}]}
    return True
