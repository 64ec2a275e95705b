"""Checks on objects and cloud resources.

Resources are read from the simulated cloud, not from the operator. Duplicates are two resources that existed at the
same time with one owner tag. Behaviour tests, the fault campaign and the benchmark share these checks.
"""

from __future__ import annotations

import re
from itertools import combinations

from hooks.common.advice.details import read_message
from tests.support.system import System
from tests.support.types import Object

OWNER_TAG = re.compile(r"k8s-[a-z0-9]{16}")  # the tag by which an object finds its resource
FOREVER = "9999"
"""A year later than all others: the deletion time of a resource that still exists."""


def owner_tags(row: Object) -> set[str]:
    """Returns the owner tags of a resource, including those that its create had but the cloud did not store."""
    return {tag for tag in (*row["tags"], *row.get("droppedTags", ())) if OWNER_TAG.fullmatch(tag)}


def find_duplicates(rows: list[Object]) -> list[tuple[Object, Object]]:
    """Returns pairs of resources that existed at the same time with one owner tag.

    Times are ISO 8601 in UTC, so they compare as text.
    """
    return [(a, b) for a, b in combinations(rows, 2) if owner_tags(a) & owner_tags(b) and _overlap(a, b)]


def _overlap(a: Object, b: Object) -> bool:
    return max(a["createdAt"], b["createdAt"]) < min(a["deletedAt"] or FOREVER, b["deletedAt"] or FOREVER)


async def assert_no_duplicates(system: System) -> None:
    rows = await system.resources(include_deleted=True)
    assert not find_duplicates(rows), find_duplicates(rows)


async def assert_no_leftovers(system: System) -> None:
    left = await system.resources()
    assert not left, left


async def rejected_writes(system: System) -> list[Object]:
    return [row for row in await system.writes() if row["status"] is None or row["status"] >= 400]


async def assert_no_rejected_writes(system: System) -> None:
    found = [(row["method"], row["path"], row["status"]) for row in await rejected_writes(system)]
    assert not found, found


def is_deleting(item: Object) -> bool:
    return "deletionTimestamp" in item["metadata"]


def phase_conditions(item: Object) -> dict[str, Object]:
    """Returns the conditions that represent phases, by type."""
    conditions = item.get("status", {}).get("conditions", [])
    return {c["type"]: c for c in conditions if c["type"] not in ("Ready", "Stalled")}


def condition(item: Object, name: str) -> Object:
    conditions = item.get("status", {}).get("conditions", [])
    return next((c for c in conditions if c["type"] == name), {})


def whole_message(status: Object) -> str:
    """Returns the message of a status with all of its advice, as `why` shows it."""
    return str(read_message(status, status.get("message", "")))


def is_current(item: Object) -> bool:
    """Checks that status, Ready and Stalled describe the current generation of the spec.

    After an edit, the old conditions stay until the next status update. A status without its object is compared with
    itself.
    """
    status = item.get("status", {})
    observed = {
        entry.get("observedGeneration") for entry in (status, condition(item, "Ready"), condition(item, "Stalled"))
    }
    return observed == {item.get("metadata", {}).get("generation", status.get("observedGeneration"))}


def is_active_and_ready(item: Object) -> bool:
    """Checks that the object is Active, Synchronized and Ready for the current generation."""
    true_reasons = {name: c["reason"] for name, c in phase_conditions(item).items() if c["status"] == "True"}
    active = item.get("status", {}).get("phase") == "Active" and true_reasons == {"Active": "Synchronized"}
    ready = condition(item, "Ready").get("status") == "True" and condition(item, "Stalled").get("status") == "False"
    return active and ready and is_current(item)
