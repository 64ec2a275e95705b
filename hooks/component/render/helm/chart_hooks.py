"""Leaves out the hooks of a chart that never run, and translates Helm's annotation for kept resources."""

from __future__ import annotations

from typing import Any

from hooks.component.model import names
from hooks.component.model.helm import EVENTS, words
from hooks.component.render.fault import BadInput

_NEVER_RUN = frozenset({"test", "test-success", "pre-rollback", "post-rollback"})


def translated(objects: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Returns the objects without tests and rollback hooks. Helm also skips a hook with an event that it lacks."""
    kept = []
    for item in objects:
        meta = item.get("metadata")
        if isinstance(meta, dict) and isinstance(given := meta.get("annotations"), dict):
            for name in given:
                if name.startswith(names.PREFIX) and name not in (names.DISABLE_SUBSTITUTION, names.MOVED):
                    raise BadInput(
                        f"{item['kind']} {meta.get('name')}: a chart must not set the annotation {name}: "
                        "add it with spec.postBuild.patches"
                    )
            events = words(item, names.HOOK)
            if events and (events.isdisjoint(EVENTS) or events - EVENTS - _NEVER_RUN):
                continue
            if "keep" in words(item, names.RESOURCE_POLICY):
                given[names.DELETE_POLICY] = "orphan"
        kept.append(item)
    return kept
