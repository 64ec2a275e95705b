"""Calculates the shortest possible time for a set of manifests, from the simulator's timings and the references.

The load test and the benchmark divide the measured time by it.
"""

from __future__ import annotations

from hooks.fakes.aruba_cloud import Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, name_of, references
from tests.support.types import Object

Key = tuple[str, str, str]  # kind, Namespace and name


def seconds(timings: Timings, kind: str, operation: str) -> float:
    """Returns how long the simulated cloud takes for an operation."""
    pace = timings.duration(kind, operation)
    return pace.seconds if isinstance(pace, AfterSeconds) else 0.0


def key(item: Object) -> Key:
    return item["kind"], item["metadata"].get("namespace", "default"), name_of(item)


def dependencies(item: Object, late: bool = False) -> set[Key]:
    """Returns what must exist before the object is created or, with `late`, what is attached afterwards."""
    return {
        (KIND_BY_REFERENCE_FIELD[field], ref["namespace"], ref["name"])
        for field, ref in references(item)
        if (field == "dataVolumeReferences") is late
    }


def seconds_to_active(items: list[Object], timings: Timings) -> float:
    """Returns the shortest time until all objects are Active.

    An object is created when everything it needs is Active. A volume is attached when both sides are Active.
    """
    known = {key(item): item for item in items}
    active_at: dict[Key, float] = {}

    def finish_time(item_key: Key) -> float:
        if item_key not in active_at:
            item = known[item_key]
            operation = "createBootable" if item["spec"].get("bootable") else "create"
            start = max(map(finish_time, dependencies(item)), default=0.0)
            active_at[item_key] = start + seconds(timings, item["kind"], operation)
        return active_at[item_key]

    def with_attachments(item_key: Key) -> float:
        late = dependencies(known[item_key], late=True)
        attach = seconds(timings, item_key[0], "attach") if late else 0.0
        return max([finish_time(item_key), *map(finish_time, late)]) + attach

    return max(map(with_attachments, known))


def seconds_to_gone(items: list[Object], timings: Timings) -> float:
    """Returns the shortest time until all objects are gone. Each waits for all that need it."""
    known = {key(item): item for item in items}
    gone: dict[Key, float] = {}

    def finish_time(item_key: Key) -> float:
        if item_key not in gone:
            users = [k for k, item in known.items() if item_key in dependencies(item) | dependencies(item, late=True)]
            gone[item_key] = max(map(finish_time, users), default=0.0) + seconds(timings, item_key[0], "delete")
        return gone[item_key]

    return max(map(finish_time, known))
