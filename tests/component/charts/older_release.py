from __future__ import annotations

import json
from pathlib import Path

from tests.support import component as support
from tests.support.component.app import AppUser
from tests.support.component.runs import RunRecorder
from tests.support.types import Object

RECORDING = Path(support.__file__).with_name("hooks_as_waves.jsonl")


def recorded_objects(state: str) -> list[tuple[str, Object]]:
    """Returns each object with the name of its table in the store of the small Kubernetes API."""
    lines = map(json.loads, RECORDING.read_text().splitlines())
    return [(line["table"], line["object"]) for line in lines if state in line["states"]]


def restore_objects(runs: RunRecorder, objects: list[tuple[str, Object]]) -> None:
    """Writes into the store directly, to keep the UIDs. Simulated controllers must not rerun finished workloads."""
    store = runs.cluster.api._store
    observers = store.observers
    for table, item in objects:
        status = item.get("status") or {}
        finished = any(map(status.get, ("succeeded", "failed", "readyReplicas"))) and not status.get("active")
        store.observers = [] if finished else observers
        if table == "persistentvolumeclaims":  # a real API server also fills in defaults when it reads an object
            item["spec"].setdefault("volumeMode", "Filesystem")
        store.put(table, item)
    store.observers = observers
    runs.take_started()


async def fingerprints(user: AppUser, *names: tuple[str, str]) -> list[object]:
    """Returns UID, spec and data of each object. A re-creation, a restart of Pods or a new password changes them."""
    found = [await user.live(*name) for name in names]
    return [(item["metadata"]["uid"], item.get("spec"), item.get("data")) for item in found]
