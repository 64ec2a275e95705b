"""Compares the readiness rules with the kstatus library: 50,000 ready objects with random changes."""

from __future__ import annotations

import copy
import json
import random
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

from hooks.component.engine.observe.kstatus import compute_readiness
from hooks.component.model.status import Readiness
from tests.e2e.oracles import ask_oracle
from tests.support.ready_objects import READY, ready_object  # READY has a ready object for each kind

OBJECT_COUNT = 50_000
CONDITION_VALUES = {
    "type": [
        *("Ready", "Reconciling", "Stalled", "Available", "Progressing", "ReplicaFailure", "PodScheduled"),
        *("Complete", "Failed", "Established", "NamesAccepted"),
    ],
    "status": ["True", "False", "Unknown", "Perhaps"],
    "reason": [
        *("ProgressDeadlineExceeded", "NewReplicaSetAvailable", "Unschedulable", "Installing"),
        *("CrashLoopBackOff", "Any"),
    ],
}
KNOWN_VALUES: dict[object, list[Any]] = {
    **CONDITION_VALUES,
    "phase": ["Bound", "Pending", "Running", "Succeeded", "Failed", "", "Odd"],
    "clusterIP": ["", "None"],
    "creationTimestamp": ["2001-01-01T00:00:00Z", "2201-01-01T00:00:00Z", "yesterday"],
    "deletionTimestamp": ["2026-07-01T08:00:00Z", ""],
    "progressDeadlineSeconds": [2**31 - 1],  # means that there is no deadline
}
"""Values that the rules know, by field. The creation times are far from now, so the oracle's clock does not matter."""
ARBITRARY_VALUES: list[Any] = [None, True, "3", "", 2.5, [], [None], ["text"], {}, {"a": 1}, "OnDelete", "ClusterIP"]


def test_random_objects_have_the_readiness_that_the_library_computes() -> None:
    objects = list(_objects(random.Random(7)))  # noqa: S311 - repeatable, not secret
    outputs = map(bytes.decode, ask_oracle("kstatus", objects))  # the oracle is a Go program with the real library
    now = datetime.now(UTC)
    seen = set()
    for obj, response in zip(objects, outputs, strict=True):
        found = compute_readiness(obj, now).readiness
        if response == "panic":  # the library has no result for some malformed Pods
            assert found is not Readiness.CURRENT, json.dumps(obj)
            continue
        expected = Readiness.UNKNOWN if response == "error" else Readiness(response)
        assert found is expected, json.dumps(obj)
        seen.add(expected)
    assert seen == set(Readiness) - {Readiness.NOT_FOUND}


def _objects(rng: random.Random) -> Iterator[Any]:
    kinds = list(READY)
    for _ in range(OBJECT_COUNT):
        obj = ready_object(rng.choice(kinds))
        if rng.random() < 0.3:
            condition = {field: rng.choice(values) for field, values in CONDITION_VALUES.items()}
            obj["status"].setdefault("conditions", []).append(condition)
            rng.shuffle(obj["status"]["conditions"])
        for _ in range(rng.choice((0, 1, 1, 2, 2, 3, 5))):
            _change_random_field(obj, rng)
        yield obj


def _change_random_field(obj: Any, rng: random.Random) -> None:
    """Removes or replaces a random field. Most new values are close to the old one or known to the rules."""
    parent, field = rng.choice(list(_fields(obj)))
    old, draw = parent[field], rng.random()
    if draw < 0.1:
        del parent[field]
    elif draw < 0.2:
        parent[field] = copy.deepcopy(rng.choice(ARBITRARY_VALUES))
    elif type(old) is int:
        parent[field] = old + rng.choice((-1, 1))
    elif field in KNOWN_VALUES:
        parent[field] = rng.choice(KNOWN_VALUES[field])
    elif field == "metadata":
        parent[field] = {**(old if isinstance(old, dict) else {}), "deletionTimestamp": "2026-07-01T08:00:00Z"}


def _fields(value: Any) -> Iterator[tuple[Any, Any]]:
    """Yields each container and key inside the value."""
    if isinstance(value, dict | list):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield value, key
            yield from _fields(value[key])
