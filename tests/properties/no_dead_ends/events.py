"""The list of everything that can happen to a `State` besides a pass."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from tests.properties.no_dead_ends import cloud_events, name_conflicts, user_events
from tests.properties.no_dead_ends.state import UID, State

Event = Callable[[State], bool]
"""Changes the state in place, and returns whether that was possible."""
DISTURBED_REFERENCES = {
    "Project": (),
    "VPC": ("prj-a",),
    "Subnet": ("net-a",),
    "BlockStorage": ("prj-a",),
    "CloudServer": ("key-a", "data-a", "data-b", "eip-a"),
}
"""For each kind of subject, the referenced objects that events change."""
CLOUD_STATES = ("Failed", "Disabled", "Deleting", "Rebalancing")
WITHOUT_ARGUMENTS = (
    cloud_events.remove_resource,
    cloud_events.replace_owner_tag,
    cloud_events.edit_tags,
    cloud_events.change_region,
    cloud_events.move_to_other_project,
    cloud_events.duplicate_resource,
    cloud_events.add_unmanaged_content,
    cloud_events.attach_to_other_server,
    name_conflicts.add_foreign,
    name_conflicts.add_deleting_foreign,
    name_conflicts.add_foreign_with_owner_tag,
    name_conflicts.add_second_foreign,
    name_conflicts.add_competing_object,
    name_conflicts.remove_competing_object,
    user_events.edit_immutable_field,
    user_events.shrink_volume,
    user_events.toggle_invalid_spec,
    user_events.attach_volume,
    user_events.replace_object,
    user_events.remove_status,
    user_events.delete_object,
    user_events.add_dependent,
    user_events.remove_dependent,
    user_events.mark_child_adopted,
    name_conflicts.adopt_foreign_by_id,
    name_conflicts.adopt_unknown_id,
)
ANNOTATIONS = (
    ("on-external-delete", "recreate"),
    ("drift-policy", "report"),
    ("reconcile-at", "now"),
    ("adoption-policy", "if-unowned"),
    ("adoption-policy", "always"),
    ("delete-policy", "orphan"),
    ("delete-policy", "delete"),
    ("mode", "observe"),
    ("suspend", "true"),
    ("deletion-protection", "true"),
    ("installation", f"- another-cluster {UID}"),  # the record of another cluster
)
CHILD_ANNOTATIONS = (("deletion-protection", "true"), ("delete-policy", "orphan"))
# In seconds. The last three are one second longer than their names say.
PAUSES = {"a second": 1.0, "a minute": 61.0, "the timeout": 601.0, "an hour": 3601.0}


def events_for(kind: str) -> dict[str, Event]:
    """Returns the events for a subject of this kind, by their labels in a trace."""
    events: dict[str, Event] = {"wait_for_next_pass": cloud_events.wait_for_next_pass}
    events |= {label: partial(cloud_events.advance_time, seconds=seconds) for label, seconds in PAUSES.items()}
    events["finish_operations"] = cloud_events.finish_operations
    events |= {name: partial(cloud_events.set_cloud_state, name) for name in CLOUD_STATES}
    events |= {event.__name__: event for event in WITHOUT_ARGUMENTS}
    events["tags"] = partial(user_events.toggle_field, "tags", ["blue"], ["green"])
    for field in ("dataVolumeReferences", "elasticIPReference"):
        events[f"without {field}"] = partial(user_events.toggle_reference, field)
    for name, value in ANNOTATIONS:
        events[f"{name}: {value}"] = partial(user_events.toggle_annotation, name, value)
    for name, value in CHILD_ANNOTATIONS:
        events[f"its child's {name}: {value}"] = partial(user_events.toggle_child_annotation, name, value)
    for name in DISTURBED_REFERENCES[kind]:
        events[f"{name} pending"] = partial(user_events.set_referenced_phase, name, "Pending")
        events[f"{name} failed"] = partial(user_events.set_referenced_phase, name, "Failed")
        events[f"{name} deleted"] = partial(user_events.delete_referenced, name)
        events[f"{name} removed"] = partial(user_events.remove_referenced, name)
    return events
