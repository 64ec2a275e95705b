"""The user's changes to the subject of a `World` and to the objects around it. `moves` gives each a name.

Every function changes the world in place and returns whether that was possible.
"""

from __future__ import annotations

from typing import Any

from hooks.aruba.model.annotations import CREATE_PENDING as MARK
from hooks.aruba.model.annotations import RESOURCE_ID, user_label
from tests.properties.no_dead_ends.world import NAMESPACE, SPECS, UID, World, finalizer, ref, stamp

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
FIXED = {"VPC": "region", "Subnet": "type", "BlockStorage": "zone", "CloudServer": "flavorName"}
OTHERWISE = {"region": "ITBG-Other", "type": "Basic", "zone": "ITBG-2", "flavorName": "CSO4A8"}
"""An immutable field of each kind, and another value for it."""
KIN = {"Project": ("VPC", "projectReference"), "VPC": ("Subnet", "vpcReference")}
"""The kind of a child for each kind, and its reference to the owner."""
USER = {"Subnet": "subnetReferences", "BlockStorage": "bootVolumeReference"}
"""The reference with which a server uses a subject."""


def edits(field: str, one: Any, other: Any, world: World) -> bool:
    """Switches a field between two values."""
    assert world.subject is not None
    spec = world.subject["spec"]
    spec[field] = one if spec.get(field) == other else other
    world.edited()
    return True


def edits_fixed(world: World) -> bool:
    """Changes an immutable field. The schema's rules allow it only until the status has an ID."""
    field = FIXED.get(world.kind)
    if field is None or world.status.get("resourceID"):
        return False
    return edits(field, SPECS[world.kind][field], OTHERWISE[field], world)


def shrinks(world: World) -> bool:
    return world.kind == "BlockStorage" and edits("sizeGB", 20, 10, world)


def attaches(world: World) -> bool:
    """Adds a volume, whose object may not exist yet."""
    wanted = SPECS["CloudServer"]["dataVolumeReferences"]
    return world.kind == "CloudServer" and edits("dataVolumeReferences", wanted, [*wanted, ref("data-b")], world)


def detaches(field: str, world: World) -> bool:
    return field in SPECS[world.kind] and edits(field, SPECS[world.kind].get(field), None, world)


def goes_wrong(world: World) -> bool:
    """Makes the spec violate a rule, or corrects it."""
    if world.kind == "Project":
        return annotates("resource-name", "a", world)
    return edits("tenant", "t-100", "t-200", world)


def annotates(name: str, value: str, world: World) -> bool:
    """Sets a policy, or removes it."""
    key = f"arubacloud.com/{name}"
    if world.annotations.get(key) == value:
        del world.annotations[key]
    else:
        world.annotations[key] = value
    world.touched()
    return True


def replaced(world: World) -> bool:
    """Replaces the object with the user's manifest, like `kubectl replace`. Not possible if the status is lost too."""
    assert world.subject is not None
    meta = world.subject["metadata"]
    if world.deleting or not meta["annotations"] or not _recorded(world):
        return False
    written = {f"arubacloud.com/{name}" for name in POLICIES}
    meta["annotations"] = {key: text for key, text in meta["annotations"].items() if key in written}
    meta["labels"], meta["finalizers"] = {}, []
    world.touched()
    return True


def _recorded(world: World) -> bool:
    """Checks whether the status shows that a resource was requested, if there was a request."""
    status = world.status
    asked = any(c["type"] == "Creating" for c in status.get("conditions", ())) or "resourceID" in status
    return asked or not world.mine()


def wiped(world: World) -> bool:
    """Removes the status. Not possible if the metadata is lost too: only the tag would lead to the resource then."""
    if world.subject is None or not world.status or not {MARK, RESOURCE_ID} & set(world.annotations):
        return False
    world.subject["status"] = None
    world.touched()
    return True


def deleted(world: World) -> bool:
    """Deletes the object if it has its finalizer. Without it the operator does not see the deletion."""
    if world.subject is None or world.deleting or not world.subject["metadata"]["finalizers"]:
        return False
    world.subject["metadata"]["deletionTimestamp"] = stamp(world.now)
    world.edited()
    return True


def fares(name: str, phase: str, world: World) -> bool:
    item = world.others.get(name)
    if item is None or item["status"].get("phase") == phase:
        return False
    item["status"]["phase"] = phase
    if phase == "Pending":
        item["status"].pop("resourceID", None)
    return seen(world)


def protects(name: str, world: World) -> bool:
    """Protects an object that this one refers to."""
    item = world.others.get(name)
    if item is None or item["metadata"].get("annotations"):
        return False
    item["metadata"]["annotations"] = {"arubacloud.com/deletion-protection": "true"}
    item["metadata"]["labels"] = {"arubacloud.com/owner-project": world.others["prj-a"]["metadata"]["uid"]}
    return seen(world)


def leaves(name: str, world: World) -> bool:
    item = world.others.get(name)
    if item is None or "deletionTimestamp" in item["metadata"]:
        return False
    item["metadata"]["deletionTimestamp"] = stamp(world.now)
    return seen(world)


def is_lost(name: str, world: World) -> bool:
    """Removes the object. Its cloud resource remains."""
    return world.others.pop(name, None) is not None and seen(world)


def joins(world: World) -> bool:
    """Adds a child of the subject, or an object that uses it."""
    if world.subject is None or world.deleting or "kin-a" in world.others:
        return False
    if world.kind in KIN:
        kind, field = KIN[world.kind]
        label, spec = f"arubacloud.com/owner-{world.kind.lower()}", {field: ref("unit-a")}
        labels = {label: UID}
    elif world.kind in USER:
        kind, field = "CloudServer", USER[world.kind]
        what = [ref("unit-a")] if field.endswith("s") else ref("unit-a")
        labels, spec = {user_label(UID): "true"}, {field: what}
    else:
        return False
    metadata = {
        "name": "kin-a",
        "namespace": NAMESPACE,
        "uid": "uid-kin-a",
        "resourceVersion": "1",
        "finalizers": [finalizer(kind)],
    }
    status = {"phase": "Active", "resourceID": "of-kin-a"}
    world.others["kin-a"] = {"kind": kind, "metadata": {**metadata, "labels": labels}, "spec": spec, "status": status}
    return True


def kin_says(name: str, value: str, world: World) -> bool:
    """Sets a policy on the child, or removes it."""
    kin = world.others.get("kin-a")
    if kin is None or world.kind not in KIN:
        return False
    said = kin["metadata"].setdefault("annotations", {})
    if said.pop(f"arubacloud.com/{name}", None) != value:
        said[f"arubacloud.com/{name}"] = value
    return seen(world)


def kin_adopted(world: World) -> bool:
    """The child has adopted its resource, not created it."""
    kin = world.others.get("kin-a")
    if kin is None or world.kind not in KIN or "origin" in kin["status"]:
        return False
    kin["status"]["origin"] = "Adopted"
    return seen(world)


def parts(world: World) -> bool:
    """Removes the child or the user."""
    return world.others.pop("kin-a", None) is not None and seen(world)


def seen(world: World) -> bool:
    """Schedules a pass, since Metacontroller reconciles the objects that refer to a changed one."""
    world.appointed = world.now
    return True
