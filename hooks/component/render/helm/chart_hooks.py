"""Leaves out the hooks of a chart that never run, and translates Helm's annotation for kept resources."""

from __future__ import annotations

from typing import Any

from hooks.component.model import names
from hooks.component.model.helm import EVENTS, ROLLBACK_EVENTS, annotation_values
from hooks.component.render.fault import BadInput

_KNOWN_EVENTS = EVENTS | ROLLBACK_EVENTS | {"test", "test-success"}


def translate_annotations(objects: list[dict[str, Any]], rollback_hooks: bool) -> list[dict[str, Any]]:
    """Drops the Helm hooks that cannot run, and sets the delete policy. Helm also skips a hook with an unknown event."""
    kept, possible = [], EVENTS | ROLLBACK_EVENTS if rollback_hooks else EVENTS
    for item in objects:
        meta = item.get("metadata")
        if isinstance(meta, dict) and isinstance(annotations := meta.get("annotations"), dict):
            for name in annotations:
                if name.startswith(names.PREFIX) and name not in (names.DISABLE_SUBSTITUTION, names.MOVED):
                    raise BadInput(
                        f"{item['kind']} {meta.get('name')}: a chart must not set the annotation {name}: "
                        "add it with spec.postBuild.patches"
                    )
            events = annotation_values(item, names.HOOK)
            if events and (events.isdisjoint(possible) or events - _KNOWN_EVENTS):
                continue
            if "keep" in annotation_values(item, names.RESOURCE_POLICY):
                annotations[names.DELETE_POLICY] = "orphan"
        kept.append(item)
    return kept
