"""Calculates the shortest possible time for a set of manifests, from the simulator's timings and the references.

The load test and the benchmark divide the measured time by it.
"""

from __future__ import annotations

from hooks.fakes.aruba_cloud import Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.support.manifests import TARGETS, name_of, references
from tests.support.types import Object

Key = tuple[str, str, str]


def seconds(timings: Timings, kind: str, operation: str) -> float:
    pace = timings.duration(kind, operation)
    return pace.seconds if isinstance(pace, AfterSeconds) else 0.0


def key(item: Object) -> Key:
    return item["kind"], item["metadata"].get("namespace", "default"), name_of(item)


def needs(item: Object, late: bool = False) -> set[Key]:
    """Returns what must exist before the object is created or, with `late`, what is attached afterwards."""
    return {
        (TARGETS[field], ref["namespace"], ref["name"])
        for field, ref in references(item)
        if (field == "dataVolumeReferences") is late
    }


def to_active(items: list[Object], timings: Timings) -> float:
    """Returns the shortest time until all objects are Active.

    An object is created when everything it needs is Active. A volume is attached when both sides are Active.
    """
    known = {key(item): item for item in items}
    made: dict[Key, float] = {}

    def at(one: Key) -> float:
        if one not in made:
            item = known[one]
            operation = "createBootable" if item["spec"].get("bootable") else "create"
            made[one] = max(map(at, needs(item)), default=0.0) + seconds(timings, one[0], operation)
        return made[one]

    def whole(one: Key) -> float:
        late = needs(known[one], late=True)
        attach = seconds(timings, one[0], "attach") if late else 0.0
        return max([at(one), *map(at, late)]) + attach

    return max(map(whole, known))


def to_gone(items: list[Object], timings: Timings) -> float:
    """Returns the shortest time until all objects are gone. Each waits for all that need it."""
    known = {key(item): item for item in items}
    gone: dict[Key, float] = {}

    def at(one: Key) -> float:
        if one not in gone:
            users = [k for k, item in known.items() if one in needs(item) | needs(item, late=True)]
            gone[one] = max(map(at, users), default=0.0) + seconds(timings, one[0], "delete")
        return gone[one]

    return max(map(at, known))
