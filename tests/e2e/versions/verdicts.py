"""Compares what Helm and a Component have done in each step, and gives the step a verdict."""

from __future__ import annotations

from collections.abc import Iterator
from enum import StrEnum
from typing import NamedTuple

from tests.e2e.installing import expected
from tests.e2e.switching.snapshots import Key, Snapshot
from tests.e2e.versions.fields import fields_of
from tests.e2e.versions.history import Action, Step
from tests.e2e.versions.playing import Observation
from tests.e2e.versions.renders import CRD, Renders

HOLDING_DATA = ("PersistentVolumeClaim", "PersistentVolume", "Namespace")


class Verdict(StrEnum):
    EQUAL = "equal"
    BETTER = "better"
    CONFIRMATION = "justified confirmation"
    WORSE = "worse"
    BOTH_STOP = "both stop"
    NOT_COMPARABLE = "not comparable"


class Result(NamedTuple):
    step: Step
    verdict: Verdict
    reasons: list[str]


class Mismatch(NamedTuple):
    key: Key
    path: str
    """Empty if the whole object or a field is missing on one side, which no random value can explain."""
    text: str


class Judge:
    """Judges the steps of one history, in their order."""

    def __init__(self, renders: Renders) -> None:
        self._renders = renders
        self._has_stopped = False
        self._both_stopped: list[bool] = []

    async def judge(self, step: Step, helm: Observation, ours: Observation) -> Result:
        self._both_stopped.append(bool(helm.outcome.error and ours.outcome.error))
        if step.action is Action.ROLLBACK and self._both_stopped[step.target]:
            return Result(step, Verdict.NOT_COMPARABLE, ["neither side has deployed that version"])
        if helm.outcome.error or ours.outcome.error:
            self._has_stopped = True
            return _result_of_stop(step, helm, ours)
        faults = [*await self._object_faults(step, helm, ours), *_excess(ours, helm, "the Component")]
        if ours.hook_runs != helm.hook_runs:
            faults.append(f"hook runs: {dict(helm.hook_runs)} with Helm, but {dict(ours.hook_runs)}")
        lost = [f"Helm deletes {key}" for key in helm.before.keys() - helm.objects.keys() if key.kind in HOLDING_DATA]
        if ours.outcome.confirmed and not lost:
            faults.append("the command asks for a confirmation, although Helm deletes no data")
        if faults:
            return Result(step, Verdict.NOT_COMPARABLE if self._has_stopped else Verdict.WORSE, faults)
        if ours.outcome.confirmed:
            return Result(step, Verdict.CONFIRMATION, sorted(lost))
        advantages = list(_excess(helm, ours, "Helm"))
        return Result(step, Verdict.BETTER if advantages else Verdict.EQUAL, advantages)

    async def _object_faults(self, step: Step, helm: Observation, ours: Observation) -> list[str]:
        faults = []
        for found in _mismatches(helm.objects, ours.objects):
            if _keeps_newer_schema(found.key, step, helm, ours) or _may_have_expired(found.key, helm, ours):
                continue
            if not self._is_managed_crd(found.key, step, ours.objects) and not await self._is_random(found):
                faults.append(found.text)
        return faults

    async def _is_random(self, found: Mismatch) -> bool:
        return bool(found.path) and await self._renders.is_random((f"{found.key.kind}/{found.key.name}", found.path))

    def _is_managed_crd(self, key: Key, step: Step, objects: Snapshot) -> bool:
        """After the installation, Helm leaves `crds/` alone, while a Component creates, updates and deletes them."""
        if key.kind != CRD or step.action is Action.INSTALL:
            return False
        shared = self._renders.shared_crds
        if key.name in shared[step.chart] and step.action is not Action.REMOVE:
            return key in objects
        return any(key.name in names for names in shared.values())


def _keeps_newer_schema(key: Key, step: Step, helm: Observation, ours: Observation) -> bool:
    """A Component does not roll a CRD back, because stored objects would lose the fields of the newer schema."""
    if key.kind != CRD or step.action not in (Action.ROLLBACK, Action.REMOVE):
        return False
    exists_throughout = all(key in snapshot for snapshot in (helm.objects, ours.before, ours.objects))
    return exists_throughout and ours.before[key]["spec"] == ours.objects[key]["spec"]


def _may_have_expired(key: Key, helm: Observation, ours: Observation) -> bool:
    """Kubernetes deletes a finished hook Job after its time to live, so its presence depends on the side's speed."""
    existing = [side.objects[key] for side in (helm, ours) if key in side.objects]
    if key.kind != "Job" or len(existing) != 1:
        return False
    return bool(expected.events(existing[0])) and "ttlSecondsAfterFinished" in existing[0]["spec"]


def _result_of_stop(step: Step, helm: Observation, ours: Observation) -> Result:
    errors = {"Helm": helm.outcome.error, "the Component": ours.outcome.error}
    reasons = [f"{who} stops with {error}" for who, error in errors.items() if error]
    if all(errors.values()):
        return Result(step, Verdict.BOTH_STOP, reasons)
    return Result(step, Verdict.WORSE if ours.outcome.error else Verdict.BETTER, reasons)


def _mismatches(first: Snapshot, second: Snapshot) -> Iterator[Mismatch]:
    """The first snapshot is that of Helm."""
    for key in sorted(first.keys() | second.keys()):
        if key not in first or key not in second:
            yield Mismatch(key, "", f"{key} {'exists only' if key in second else 'is missing'} with the Component")
            continue
        fields, others = fields_of(first[key]), fields_of(second[key])
        for path in sorted(fields.keys() | others.keys()):
            value, other = fields.get(path), others.get(path)
            if value != other:
                text = f"{key} has {path[1:]} {value!r:.60}, but {other!r:.60} with the Component"
                yield Mismatch(key, "" if None in (value, other) else path, text)


def _excess(side: Observation, other: Observation, who: str) -> Iterator[str]:
    """Names the disruptions that only one side has caused."""
    for place in sorted(side.changed_secrets - other.changed_secrets):
        yield f"only {who} changes the Secret value {place}"
    for key in sorted(_replaced(side) - _replaced(other)):
        yield f"only {who} deletes {key} and creates it again"
    for workload in sorted(side.pod_starts - other.pod_starts):
        more, fewer = side.pod_starts[workload], other.pod_starts[workload]
        yield f"new Pods of {workload}: {more} with {who}, and {fewer} without"


def _replaced(step: Observation) -> set[Key]:
    """Hooks do not count, because their runs do."""
    kept = (key for key in step.before.keys() & step.objects.keys() if not expected.events(step.objects[key]))
    return {key for key in kept if step.before[key]["metadata"]["uid"] != step.objects[key]["metadata"]["uid"]}
