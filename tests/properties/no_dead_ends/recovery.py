"""Checks that an object recovers from a state, pass by pass: that it becomes Active, and that it can be deleted.

If a person must act first, the check does so only if the object's message asks for it, with the words in `FIXES`.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from functools import partial

from hooks.aruba.model.annotations import (
    ADOPTION_POLICY,
    ALLOW_DELETE,
    DELETE_POLICY,
    DRIFT_POLICY,
    INSTALLATION,
    MODE,
    ON_EXTERNAL_DELETE,
    PROTECTION,
    RESOURCE_ID,
    RESOURCE_NAME,
    SUSPEND,
)
from hooks.aruba.model.installation import THIS
from hooks.aruba.model.live import last_segment
from tests.properties.no_dead_ends.cloud_events import finish_operations
from tests.properties.no_dead_ends.events import DISTURBED_REFERENCES
from tests.properties.no_dead_ends.ports import run_pass
from tests.properties.no_dead_ends.state import REFERENCED_OBJECTS, SPECS, State, ref, referenced_object, stable_state
from tests.properties.no_dead_ends.user_events import IMMUTABLE_FIELDS, delete_object, remove_dependent, schedule_pass
from tests.support.types import Object

MAX_PASSES, MAX_SECONDS = 90, 3 * 3600.0
"""The most passes and the longest time until the end is reached."""


def _remove_obstacles(state: State) -> None:
    """Ends the cloud's operations, frees what another server uses, and makes all referenced objects Active."""
    finish_operations(state)
    for row in state.resources:
        if row["state"] == "Rebalancing":
            row["state"] = stable_state(row["kind"])
        if row["id"].startswith("of-") and row["properties"].get("linkedResources"):  # the resource of a related object
            row["properties"] = {}
    spec = json.dumps(state.subject and state.spec)
    for name in REFERENCED_OBJECTS:
        item = state.others.get(name)
        deleting = item is not None and "deletionTimestamp" in item["metadata"] and not state.own_resources()
        missing = item is None and name in DISTURBED_REFERENCES[state.kind] and f'"{name}"' in spec
        if missing or deleting or (item is not None and item["status"].get("phase") != "Active"):
            state.others[name] = referenced_object(state, name)
            schedule_pass(state)
    dependent = state.others.get("dependent-a")
    if dependent is not None and "deletionTimestamp" in dependent["metadata"]:
        remove_dependent(state)


def _annotate(key: str, value: str | None, state: State) -> None:
    """Sets an annotation of the subject. None removes the annotation."""
    state.annotations.pop(key, None)
    state.annotations.update({key: value} if value else {})
    state.bump_version()


def _named_ids(state: State) -> list[str]:
    return [row["id"] for row in state.resources if row["id"] in state.message]


def _correct_spec(state: State) -> None:
    if f"Check the annotation {RESOURCE_ID}" in state.message:
        _remove_resource_id(state)
        return
    if "NameFits" in state.message:
        state.annotations.pop(RESOURCE_NAME, None)
    if "overlaps" in state.message:
        state.spec["cidr"] = "10.20.2.0/24"
    state.spec["tenant"] = "t-100"
    for field in (IMMUTABLE_FIELDS.get(state.kind, "tags"), "tags"):
        state.spec[field] = SPECS[state.kind][field]
    state.bump_generation()


def _write_other_spec(state: State) -> None:
    """Writes another spec than the refused spec. A server gets a spec that needs no change in the cloud."""
    row = state.current_resource()
    if state.kind == "CloudServer" and row is not None:
        links = [last_segment(link["uri"]).removeprefix("of-") for link in row["properties"]["linkedResources"]]
        state.spec["dataVolumeReferences"] = [ref(link) for link in links if link.startswith("data-")] or None
        state.spec["elasticIPReference"] = ref("eip-a") if "eip-a" in links else None
    else:
        # Tags that no earlier spec had.
        state.spec["tags"] = ["white", str(state.subject["metadata"]["generation"]) + "-th"]
    state.bump_generation()


def _restore_old_value(state: State) -> None:
    """Restores the old value: in the spec if the schema allows it, for example a size, else in the cloud."""
    row = state.current_resource()
    if row is None or state.subject is None:
        return
    spec = state.spec
    row["region"] = spec.get("region", row["region"])
    if "sizeGb" in row["properties"]:
        spec["sizeGB"] = row["properties"]["sizeGb"]
    if state.kind == "CloudServer":
        spec["tags"] = [tag for tag in row["tags"] if not tag.startswith("k8s-")]
    state.bump_generation()


def _repair_resource(state: State) -> None:
    """Does what the provider's support would do."""
    known = state.current_resource()
    for row in (*state.own_resources(), *((known,) if known else ())):
        row["state"] = stable_state(row["kind"])


def _delete_unmanaged_content(state: State) -> None:
    """Deletes only the resources that the message names."""
    state.resources = [row for row in state.resources if not (row.get("inside") and row["id"] in state.message)]


def _delete_named_dependent(state: State) -> None:
    """Deletes the object that still uses the subject, if the message names it."""
    if "dependent-a" in state.message:
        remove_dependent(state)


def _remove_resource_id(state: State) -> None:
    """Also sets another name if the message asks for it."""
    if f"{RESOURCE_NAME}=" in state.message:
        state.annotations[RESOURCE_NAME] = "unit-b"
    _annotate(RESOURCE_ID, None, state)


def _lift_block(state: State) -> None:
    """Changes the annotation that the message asks for, on the dependent that it names or on the object itself."""
    message, dependent = state.message, state.others.get("dependent-a")
    if dependent is not None and "dependent-a is protected" in message:
        dependent["metadata"]["annotations"].pop(PROTECTION, None)
    elif dependent is not None and "dependent-a" in message:
        dependent["metadata"].setdefault("annotations", {})[DELETE_POLICY] = "delete"
    elif "this object is protected" in message:
        state.annotations.pop(PROTECTION, None)
    state.bump_version()


def _move_back_to_project(state: State) -> None:
    for row in state.resources:
        row.pop("other_project", None)


def _lift_protection(state: State) -> None:
    """Removes the protection of the objects that the message names."""
    for name, item in state.others.items():
        if f"/{name} is protected" in state.message:
            item["metadata"].setdefault("annotations", {}).pop(PROTECTION, None)
    state.bump_version()


def _remove_deleting_volumes(state: State) -> None:
    """Removes a volume from the spec that is being deleted: its deletion waits as long as the spec names it."""
    volumes = state.spec.get("dataVolumeReferences") or ()
    staying = [volume for volume in volumes if "deletionTimestamp" not in state.others[volume["name"]]["metadata"]]
    state.spec["dataVolumeReferences"] = staying or None
    state.bump_generation()


FIXES: dict[str, Callable[[State], None]] = {
    "validation failed: [": _correct_spec,
    "Correct the spec": _write_other_spec,
    "The operator cannot change this": _restore_old_value,
    "arubacloud.com/resource-name=": partial(_annotate, RESOURCE_NAME, "unit-b"),
    "arubacloud.com/resource-id=": lambda state: _annotate(RESOURCE_ID, _named_ids(state)[0], state),
    "arubacloud.com/on-external-delete=recreate": partial(_annotate, ON_EXTERNAL_DELETE, "recreate"),
    "the cloud shows it in": _move_back_to_project,
    "Repair the resource in the cloud": _repair_resource,
    "Check the account and its billing; the operator keeps checking": _repair_resource,
    "arubacloud.com/drift-policy": partial(_annotate, DRIFT_POLICY, None),
    "Delete these resources in the cloud": _delete_unmanaged_content,
    "delete these unmanaged resources in the cloud": _delete_unmanaged_content,
    "snapshot": _delete_unmanaged_content,
    "Still used by": _delete_named_dependent,
    "arubacloud.com/resource-id-": _remove_resource_id,
    "if nobody manages it any more": partial(_annotate, ADOPTION_POLICY, "always"),
    "until arubacloud.com/suspend is removed": partial(_annotate, SUSPEND, None),
    "arubacloud.com/mode is observe": partial(_annotate, MODE, None),
    "arubacloud.com/installation=this": partial(_annotate, INSTALLATION, THIS),
    "The deletion is blocked": _lift_block,
    # The search runs no pass for the owner, so the owner's deletion never begins.
    "It was deleted together with": partial(_annotate, ALLOW_DELETE, "unit-a"),  # the subject's name
    "arubacloud.com/deletion-protection=false": _lift_protection,
    "Refer to another object in spec.dataVolumeReferences": _remove_deleting_volumes,
}
"""What a person does, by the words with which the message must ask for it."""
ASKS_FOR_ACTION = frozenset(
    {
        "Drifted",
        "InUse",
        "Timeout",
        "Observing",
        "Suspended",
        "DetachBlocked",
        "WaitingForReferences",
        "WaitingForOwner",
        "WaitingForSource",
    }
)
"""Reasons that a person can resolve although Stalled is False."""
TEMPORARY_REASONS = frozenset(
    {
        "ApiUnreachable",
        "Forbidden",
        "CredentialsUnavailable",
        "Throttled",
        "TenantUnreadable",
        "KubernetesRefused",
        "UnknownState",
        "DependencyInUse",
        "WaitingForReferences",
        "DependencyFailed",
    }
)
"""Reasons that must disappear soon once nothing is in the object's way."""
MAX_TEMPORARY_SECONDS = 360.0
"""Seconds after which they must be gone: the longest backoff and one lookup."""


def _has_immutable_difference(state: State) -> bool:
    row, field = state.current_resource(), IMMUTABLE_FIELDS.get(state.kind)
    if row is None or field is None or state.subject is None:
        return False
    in_cloud = {
        "region": row["region"],
        "type": row["properties"].get("type"),
        "zone": row["properties"].get("dataCenter"),
        "flavorName": (row["properties"].get("flavor") or {}).get("name"),
    }[field]
    return bool(state.spec[field] != in_cloud)


STALLED_FOR_GOOD: dict[str, Callable[[State], bool]] = {
    "AlreadyExists": lambda state: bool(state.status.get("resourceID")),
    "ChangeRefused": _has_immutable_difference,
}
"""States without a way to Active, in which the object must be Stalled with a true message.

Either the recorded resource belongs to another object now, or an immutable value was edited during the creation.
"""


Visit = Callable[[State], bool]
"""Is called with each state of a recovery. It returns True if a recovery from that state has succeeded before."""


def recover_to_active(state: State, visit: Visit) -> str:
    """Runs passes until the object is Active and Ready. Returns a problem, or an empty text."""

    def is_reached() -> bool:
        is_final = STALLED_FOR_GOOD.get(state.reason)
        return is_active(state) or (state.is_stalled() and is_final is not None and is_final(state))

    return _run_until(state, visit, is_reached, "Active")


def recover_to_deleted(state: State, visit: Visit) -> str:
    """Deletes the object and runs passes until its finalizer is removed. Nothing may be left in the cloud."""
    if not state.deleting and not delete_object(state):
        run_pass(state)  # which brings the finalizer
        delete_object(state)
    orphan = state.subject is not None and state.annotations.get(DELETE_POLICY) == "orphan"
    kept = _resources_to_keep(state)
    problem = _run_until(state, visit, lambda: state.subject is None, "gone")
    left = [row for row in state.own_resources() if state.subject is None and not row.get("duplicate")]
    lost = kept - {row["id"] for row in state.resources}
    if lost:
        return f"resources that must be kept were deleted: {lost}"
    return f"gone, but left behind: {left}" if left and not orphan else problem


def _resources_to_keep(state: State) -> set[str]:
    """Returns the resources that must survive the deletion: those that the object did not create."""
    if state.subject is None or state.annotations.get(DELETE_POLICY) == "delete":
        return set()
    orphan, own_ids = state.annotations.get(DELETE_POLICY) == "orphan", {row["id"] for row in state.own_resources()}
    rows = [row for row in state.resources if row["state"] != "Deleting" and not row.get("slow delete")]
    return {row["id"] for row in rows if row.get("foreign") or (orphan and row["id"] in own_ids)}


def _run_until(state: State, visit: Visit, is_reached: Callable[[], bool], goal: str) -> str:
    fixed: list[str] = []
    began, since, reason = state.now, state.now, ""
    for _ in range(MAX_PASSES):
        _remove_obstacles(state)
        if is_reached() or visit(state):
            return ""
        fixed += _follow_advice(state, fixed)
        run_pass(state)
        if reason != state.reason:
            reason, since = state.reason, state.now
        if reason in TEMPORARY_REASONS and state.now - since > MAX_TEMPORARY_SECONDS:
            return f"still {_describe(state)}, although nothing has been in its way for {state.now - since:.0f} s"
        state.skip_to_next_pass()
        if state.now - began > MAX_SECONDS:
            break
    return f"not {goal} after {state.now - began:.0f} s: {_describe(state)} (done: {', '.join(fixed) or 'nothing'})"


def _follow_advice(state: State, applied: list[str]) -> list[str]:
    """Applies the fix that a current status asks for, and returns its words. A person tries each fix three times."""
    generation = state.subject is not None and state.subject["metadata"]["generation"]
    suspended = state.suspended()
    if generation not in (state.ready().get("observedGeneration"), suspended.get("observedGeneration")):
        return []
    if state.is_stalled() or suspended or state.reason in ASKS_FOR_ACTION:
        for words, fix in FIXES.items():
            if words in state.message and applied.count(words) < 3:
                fix(state)
                return [words]
    return []


def is_active(state: State) -> bool:
    """Whether the object is Active and Ready for its generation, and its resource is stable and matches the spec."""
    if state.subject is None:
        return False
    ready, row = state.ready(), state.current_resource()
    is_ready = (state.status.get("phase"), ready.get("status")) == ("Active", "True")
    if not is_ready or ready.get("observedGeneration") != state.subject["metadata"]["generation"] or row is None:
        return False
    return row["state"] == stable_state(state.kind) and _matches_spec(state, row)


def _matches_spec(state: State, row: Object) -> bool:
    spec = state.spec
    if state.kind == "CloudServer":
        return _has_attachments(state, spec, row)
    tags = {tag for tag in row["tags"] if not tag.startswith("k8s-")}
    return tags == set(spec["tags"]) and spec.get("sizeGB") in (None, row["properties"].get("sizeGb"))


def _has_attachments(state: State, spec: Object, row: Object) -> bool:
    """Whether the server has the volumes and the address of its spec, except those that are being deleted."""
    links = {last_segment(link["uri"]) for link in row["properties"]["linkedResources"]}
    address = spec.get("elasticIPReference")
    wanted = [*(spec.get("dataVolumeReferences") or ()), *([address] if address else [])]
    staying = [item for item in wanted if "deletionTimestamp" not in state.others[item["name"]]["metadata"]]
    return {f"of-{item['name']}" for item in staying} <= links  # `of-NAME` is the ID of the resource of NAME


def _describe(state: State) -> str:
    return f"{state.status.get('phase')}/{state.reason} ({state.message})"
