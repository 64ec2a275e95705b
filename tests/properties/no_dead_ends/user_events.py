"""The user's changes to the subject of a `State`, to the objects that it refers to, and to its dependent.

The subject is the object under test, `unit-a`. A dependent is its child, or a server that uses it. Every event changes
the state in place, and returns whether it was possible.
"""

from __future__ import annotations

from typing import Any

from hooks.aruba.model.annotations import CREATE_PENDING, RESOURCE_ID, user_label
from tests.properties.no_dead_ends.state import NAMESPACE, SPECS, UID, State, finalizer, ref, timestamp

POLICIES = (
    "on-external-delete",
    "drift-policy",
    "reconcile-at",
    "resource-name",
    "adoption-policy",
    "delete-policy",
    "mode",
    "suspend",
    "deletion-protection",
)
"""Annotations that a user's manifest contains. The operator keeps resource-id itself after an adoption."""
IMMUTABLE_FIELDS = {"VPC": "region", "Subnet": "type", "BlockStorage": "zone", "CloudServer": "flavorName"}
OTHER_VALUES = {"region": "ITBG-Other", "type": "Basic", "zone": "ITBG-2", "flavorName": "CSO4A8"}
"""Another value for each immutable field."""
CHILD_KINDS = {"Project": ("VPC", "projectReference"), "VPC": ("Subnet", "vpcReference")}
"""The kind of a child for each kind, and its reference to the owner."""
SERVER_FIELDS = {"Subnet": "subnetReferences", "BlockStorage": "bootVolumeReference"}
"""The reference with which a server uses a subject."""


def toggle_field(field: str, first: Any, second: Any, state: State) -> bool:
    spec = state.spec
    spec[field] = first if spec.get(field) == second else second
    state.bump_generation()
    return True


def edit_immutable_field(state: State) -> bool:
    """Changes an immutable field. The schema's rules allow it only until the status has an ID."""
    field = IMMUTABLE_FIELDS.get(state.kind)
    if field is None or state.status.get("resourceID"):
        return False
    return toggle_field(field, SPECS[state.kind][field], OTHER_VALUES[field], state)


def shrink_volume(state: State) -> bool:
    return state.kind == "BlockStorage" and toggle_field("sizeGB", first=20, second=10, state=state)


def attach_volume(state: State) -> bool:
    """Adds a volume, whose object may not exist yet."""
    wanted = SPECS["CloudServer"]["dataVolumeReferences"]
    return state.kind == "CloudServer" and toggle_field("dataVolumeReferences", wanted, [*wanted, ref("data-b")], state)


def toggle_reference(field: str, state: State) -> bool:
    return field in SPECS[state.kind] and toggle_field(field, SPECS[state.kind].get(field), None, state)


def toggle_invalid_spec(state: State) -> bool:
    if state.kind == "Project":
        return toggle_annotation("resource-name", "a", state)  # too short for a name
    return toggle_field("tenant", "t-100", "t-200", state)  # the project has the tenant t-100


def toggle_annotation(name: str, value: str, state: State) -> bool:
    key = f"arubacloud.com/{name}"
    if state.annotations.get(key) == value:
        del state.annotations[key]
    else:
        state.annotations[key] = value
    state.bump_version()
    return True


def replace_object(state: State) -> bool:
    """Replaces the object with the user's manifest, like `kubectl replace`. Not possible if the status is lost too."""
    meta = state.subject["metadata"]
    if state.deleting or not meta["annotations"] or not _status_records_request(state):
        return False
    written = {f"arubacloud.com/{name}" for name in POLICIES}
    meta["annotations"] = {key: text for key, text in meta["annotations"].items() if key in written}
    meta["labels"], meta["finalizers"] = {}, []
    state.bump_version()
    return True


def _status_records_request(state: State) -> bool:
    """Checks whether the status shows that a resource was requested, if there was a request."""
    status = state.status
    was_requested = any(c["type"] == "Creating" for c in status.get("conditions", ())) or "resourceID" in status
    return was_requested or not state.own_resources()


def remove_status(state: State) -> bool:
    """Removes the status. Not possible if the metadata is lost too: only the tag would lead to the resource then."""
    if state.subject is None or not state.status or not {CREATE_PENDING, RESOURCE_ID} & set(state.annotations):
        return False
    state.subject["status"] = None
    state.bump_version()
    return True


def delete_object(state: State) -> bool:
    """Deletes the object if it has its finalizer. Without it the operator does not see the deletion."""
    if state.subject is None or state.deleting or not state.subject["metadata"]["finalizers"]:
        return False
    state.subject["metadata"]["deletionTimestamp"] = timestamp(state.now)
    state.bump_generation()
    return True


def set_referenced_phase(name: str, phase: str, state: State) -> bool:
    item = state.others.get(name)
    if item is None or item["status"].get("phase") == phase:
        return False
    item["status"]["phase"] = phase
    if phase == "Pending":
        item["status"].pop("resourceID", None)
    return schedule_pass(state)


def protect_referenced(name: str, state: State) -> bool:
    item = state.others.get(name)
    if item is None or item["metadata"].get("annotations"):
        return False
    item["metadata"]["annotations"] = {"arubacloud.com/deletion-protection": "true"}
    item["metadata"]["labels"] = {"arubacloud.com/owner-project": state.others["prj-a"]["metadata"]["uid"]}
    return schedule_pass(state)


def delete_referenced(name: str, state: State) -> bool:
    item = state.others.get(name)
    if item is None or "deletionTimestamp" in item["metadata"]:
        return False
    item["metadata"]["deletionTimestamp"] = timestamp(state.now)
    return schedule_pass(state)


def remove_referenced(name: str, state: State) -> bool:
    """Removes the object. Its cloud resource remains."""
    return state.others.pop(name, None) is not None and schedule_pass(state)


def add_dependent(state: State) -> bool:
    if state.subject is None or state.deleting or "dependent-a" in state.others:
        return False
    if state.kind in CHILD_KINDS:
        kind, field = CHILD_KINDS[state.kind]
        label, spec = f"arubacloud.com/owner-{state.kind.lower()}", {field: ref("unit-a")}
        labels = {label: UID}
    elif state.kind in SERVER_FIELDS:
        kind, field = "CloudServer", SERVER_FIELDS[state.kind]
        reference = [ref("unit-a")] if field.endswith("s") else ref("unit-a")  # a plural field is a list
        labels, spec = {user_label(UID): "true"}, {field: reference}
    else:
        return False
    metadata = {
        "name": "dependent-a",
        "namespace": NAMESPACE,
        "uid": "uid-dependent-a",
        "resourceVersion": "1",
        "finalizers": [finalizer(kind)],
    }
    status = {"phase": "Active", "resourceID": "of-dependent-a"}
    state.others["dependent-a"] = {
        "kind": kind,
        "metadata": {**metadata, "labels": labels},
        "spec": spec,
        "status": status,
    }
    return True


def toggle_child_annotation(name: str, value: str, state: State) -> bool:
    child = state.others.get("dependent-a")
    if child is None or state.kind not in CHILD_KINDS:
        return False
    annotations = child["metadata"].setdefault("annotations", {})
    if annotations.pop(f"arubacloud.com/{name}", None) != value:
        annotations[f"arubacloud.com/{name}"] = value
    return schedule_pass(state)


def mark_child_adopted(state: State) -> bool:
    """The child has adopted its resource, not created it."""
    child = state.others.get("dependent-a")
    if child is None or state.kind not in CHILD_KINDS or "origin" in child["status"]:
        return False
    child["status"]["origin"] = "Adopted"
    return schedule_pass(state)


def remove_dependent(state: State) -> bool:
    return state.others.pop("dependent-a", None) is not None and schedule_pass(state)


def schedule_pass(state: State) -> bool:
    """Schedules a pass, since Metacontroller reconciles the objects that refer to a changed object."""
    state.next_pass = state.now
    return True
