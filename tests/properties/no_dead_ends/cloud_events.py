"""Changes to a `State` by time, by the cloud provider and by people in the console.

Every event changes the state in place, and returns whether it was possible.
"""

from __future__ import annotations

from copy import deepcopy

from tests.properties.no_dead_ends.state import CATALOG, FOREIGN_TAG, OWN_TAG, STABLE_STATES, State, row_of


def advance_time(state: State, seconds: float) -> bool:
    state.now += seconds
    return True


def wait_for_next_pass(state: State) -> bool:
    is_ahead = state.next_pass > state.now
    state.now = max(state.now, state.next_pass)
    return is_ahead


def finish_operations(state: State) -> bool:
    """Completes everything that is in progress in the cloud."""
    running = [
        row
        for row in state.resources
        if row["state"] in ("InCreation", "Updating", "Deleting") or row.get("slow delete")
    ]
    for row in running:
        if row["state"] == "Deleting" or row.get("slow delete"):
            state.resources.remove(row)
        else:
            row["state"] = STABLE_STATES.get(row["kind"], "Active")
    return bool(running)


def set_cloud_state(cloud_state: str, state: State) -> bool:
    row = state.current_resource()
    if row is None or row["kind"] == "Project" or row["state"] == cloud_state:
        return False
    row["state"] = cloud_state
    return True


def remove_resource(state: State) -> bool:
    row = state.current_resource()
    if row is None:
        return False
    state.resources.remove(row)
    return True


def replace_owner_tag(state: State) -> bool:
    row = state.current_resource()
    if row is None or OWN_TAG not in row["tags"]:
        return False
    row["tags"] = [FOREIGN_TAG]
    return True


def edit_tags(state: State) -> bool:
    row = state.current_resource()
    if row is None or "by-hand" in row["tags"]:
        return False
    row["tags"] = ["by-hand", *(tag for tag in row["tags"] if tag.startswith("k8s-"))]
    return True


def change_region(state: State) -> bool:
    """Changes a value that no call can change."""
    row = state.current_resource()
    if row is None or row["kind"] not in ("VPC", "BlockStorage", "CloudServer") or row["region"] != "ITBG-Bergamo":
        return False
    row["region"] = "ITBG-Other"
    return True


def move_to_other_project(state: State) -> bool:
    row = state.current_resource()
    if row is None or row["kind"] == "Project" or row.get("other_project"):
        return False
    row["other_project"] = "elsewhere"
    return True


def duplicate_resource(state: State) -> bool:
    own = state.own_resources()
    if len(own) != 1:
        return False
    state.resources.append({**deepcopy(own[0]), "id": state.new_id(), "duplicate": True})
    return True


def add_unmanaged_content(state: State) -> bool:
    """Somebody creates a resource in the subject's resource, or a snapshot of it, without an object."""
    row = state.current_resource()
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
        {**row_of("Other", path, state.new_id(), "left-here", [], properties, visible_at=state.now), "inside": True}
    )
    return True


def attach_to_other_server(state: State) -> bool:
    """Another server uses the address and the data volume."""
    rows = [row for row in state.resources if row["id"] in ("of-eip-a", "of-data-a")]
    if state.kind != "CloudServer" or any(row["properties"].get("linkedResources") for row in rows):
        return False
    for row in rows:
        uri = "/projects/of-prj-a/providers/Aruba.Compute/cloudServers/another"
        row["properties"] = {"linkedResources": [{"uri": uri}]}
    return True


def collection_path(state: State) -> str:
    ids = {"project": "of-prj-a", "vpc": "of-net-a"}
    return CATALOG[state.kind].collection.at(ids)


def resource_name(state: State) -> str:
    return str(state.annotations.get("arubacloud.com/resource-name") or "unit-a")
