"""Compares what Helm and a Component have done in each step, and gives the step a verdict."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from enum import StrEnum
from typing import NamedTuple

from comparisons.switching.snapshots import Key, Snapshot
from comparisons.versions.fields import Mismatch, fields_of, mismatches
from comparisons.versions.generated import have_same_shape, must_be_kept
from comparisons.versions.history import Action, Step
from comparisons.versions.playing import Observation
from comparisons.versions.renders import CRD, Renders, described_keys
from comparisons.versions.workloads import needed_restarts, terminating, unsettled
from tests.e2e.controlplane import expected

HOLDING_DATA = ("PersistentVolumeClaim", "PersistentVolume", "Namespace")
HOOK_OPERATIONS = {Action.VALUE: "upgrade", Action.REMOVE: "delete"}
"""The actions that have another name in the events of a hook."""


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


class Judge:
    """Judges the steps of one history, in their order."""

    def __init__(self, namespace: str, renders: Renders) -> None:
        self._namespace = namespace
        self._renders = renders
        self._random = {place for render in renders.values() for place in render.random}
        self._has_stopped = False
        self._both_stopped: list[bool] = []
        self._helm_deviations: list[Mismatch] = []
        """Where Helm's own objects have differed from `helm template`, as when the API server stores 0.5 as 500m."""

    def judge(self, step: Step, helm: Observation, ours: Observation) -> Result:
        if not helm.outcome.error and not self._has_stopped:
            self._helm_deviations += self._template_mismatches(step, helm)
        result = self._decide(step, helm, ours)
        self._both_stopped.append(bool(helm.outcome.error and ours.outcome.error))
        self._has_stopped |= bool(helm.outcome.error or ours.outcome.error)
        return result

    def _decide(self, step: Step, helm: Observation, ours: Observation) -> Result:
        if ours.outcome.asks_about_passwords:
            return Result(step, Verdict.WORSE, [f"the Component asks about passwords: {ours.outcome.error}"])
        errors = _errors(helm, ours)
        faults = [*self._changed_generated_values(step, ours), *self._lost_objects(step, helm, ours)]
        if step.action is Action.ROLLBACK and self._both_stopped[step.target]:
            return _unless_faults(faults, step, Verdict.NOT_COMPARABLE, ["neither side has deployed that version"])
        if ours.outcome.error:
            return _unless_faults(faults, step, Verdict.BOTH_STOP if helm.outcome.error else Verdict.WORSE, errors)
        faults += self._unfinished_work(step, helm, ours)
        if helm.outcome.error or self._has_stopped:
            faults += self._template_faults(step, ours)
        if helm.outcome.error:
            return _unless_faults(faults, step, self._verdict_without_helm(step, ours), errors)
        return _unless_faults(faults, *self._compare_with_helm(step, helm, ours))

    def _verdict_without_helm(self, step: Step, ours: Observation) -> Verdict:
        if terminating(ours.objects):
            return Verdict.BOTH_STOP
        return Verdict.BETTER if self._renders[step].objects else Verdict.NOT_COMPARABLE

    def _compare_with_helm(self, step: Step, helm: Observation, ours: Observation) -> Result:
        faults = []
        advantages = list(_excess(helm, ours, "Helm"))
        for found in mismatches(helm.objects, ours.objects):
            if self._is_tolerated(found, step, helm, ours):
                continue
            if self._is_left_by_helm(found, step):
                advantages.append(f"only Helm keeps {found.path[1:]} of {found.key}, which this version lacks")
            else:
                faults.append(str(found))
        faults += _excess(ours, helm, "the Component")
        if Counter(ours.hook_runs) != Counter(helm.hook_runs):
            faults.append(f"hook runs: {helm.hook_runs} with Helm, but {ours.hook_runs}")
        elif self._ordered_runs(step, ours) != self._ordered_runs(step, helm):
            faults.append(f"order of hooks: {helm.hook_runs} with Helm, but {ours.hook_runs}")
        lost = [f"Helm deletes {key}" for key in helm.before.keys() - helm.objects.keys() if key.kind in HOLDING_DATA]
        if ours.outcome.confirmed and not lost:
            faults.append("the command asks for a confirmation, although Helm deletes no data")
        if faults:
            return Result(step, Verdict.NOT_COMPARABLE if self._has_stopped else Verdict.WORSE, faults)
        if ours.outcome.confirmed:
            return Result(step, Verdict.CONFIRMATION, sorted(lost))
        return Result(step, Verdict.BETTER if advantages else Verdict.EQUAL, advantages)

    def _changed_generated_values(self, step: Step, ours: Observation) -> Iterator[str]:
        """A Component must keep these values even where Helm generates them again."""
        for key, path, old, new in mismatches(ours.before, ours.objects):
            is_replaced = old is not None and new is not None
            if is_replaced and (key, path) in self._renders[step].random and must_be_kept(path, old):
                yield f"the Component changes the generated value {path[1:]} of {key}"

    def _lost_objects(self, step: Step, helm: Observation, ours: Observation) -> Iterator[str]:
        """Even a step that fails must keep the objects that Helm keeps, unless the new version lacks them."""
        if step.action is Action.REMOVE:
            return
        wanted = _lasting(self._renders[step].objects or helm.objects)
        for key in sorted(ours.before.keys() - ours.objects.keys()):
            if key in wanted and key in helm.objects:
                yield f"the Component loses {key}"

    def _unfinished_work(self, step: Step, helm: Observation, ours: Observation) -> Iterator[str]:
        """Names what is left to do although the command has succeeded."""
        excused = terminating(helm.objects) if helm.outcome.error else unsettled(helm.objects)
        for key in sorted(unsettled(ours.objects) - excused):
            yield f"{key} has not settled with the Component"
        for key, needed in needed_restarts(ours.before, ours.objects).items():
            started = ours.pod_starts[f"{key.kind}/{key.name}"]
            if key.namespace == self._namespace and started < needed:
                yield f"the template of {key} has changed, but {started} of {needed} Pods have restarted"
        if step.action is Action.REMOVE:
            keeps_passwords = _needs_old_passwords(ours.objects)
            for key in sorted(ours.records):
                if not (keeps_passwords and key.name.startswith("component-release-")):
                    yield f"the removal leaves {key}"

    def _template_faults(self, step: Step, ours: Observation) -> Iterator[str]:
        """Compares with `helm template`, because Helm's objects are no reference after a failure."""
        for found in self._template_mismatches(step, ours):
            if found not in self._helm_deviations:
                yield f"compared with `helm template`, {found}"
        operation = HOOK_OPERATIONS.get(step.action, step.action)
        wanted = expected.runs(list(self._renders[step].objects.values()), operation)
        # After an earlier failure, the step may continue another operation.
        if not self._has_stopped and [run for run in ours.hook_runs if run in wanted] != wanted:
            yield f"hook runs: {wanted} in `helm template`, but {ours.hook_runs}"

    def _template_mismatches(self, step: Step, side: Observation) -> Iterator[Mismatch]:
        render = self._renders[step]
        if not render.objects:
            return
        wanted = {} if step.action is Action.REMOVE else _lasting(render.objects)
        described = described_keys(self._renders) - terminating(side.objects)
        actual = {key: item for key, item in _lasting(side.objects).items() if key in described}
        for found in mismatches(wanted, actual):
            if found.key not in wanted:
                is_allowed = found.key.kind == CRD or expected.is_kept(actual[found.key])
            elif found.key not in actual:
                is_allowed = (found.key, "") in render.random  # its name is random
            else:
                keeps_schema = found.key.kind == CRD and step.action is Action.ROLLBACK
                is_allowed = keeps_schema or _is_left_to_server(found) or self._is_random(found)
            if not is_allowed:
                yield found

    def _ordered_runs(self, step: Step, side: Observation) -> list[str]:
        """Leaves out the Jobs that are no hooks, because they start at the same time."""
        jobs = {expected.key(item) for item in self._renders[step].objects.values() if not expected.events(item)}
        return [run for run in side.hook_runs if run not in jobs]

    def _is_tolerated(self, found: Mismatch, step: Step, helm: Observation, ours: Observation) -> bool:
        return (
            self._is_random(found)
            or self._is_managed_crd(found.key, step, ours.objects)
            or _keeps_newer_schema(found.key, step, helm, ours)
            or _may_have_expired(found.key, helm, ours)
        )

    def _is_random(self, found: Mismatch) -> bool:
        return (found.key, found.path) in self._random and have_same_shape(found.wanted, found.actual)

    def _is_left_by_helm(self, found: Mismatch, step: Step) -> bool:
        """Says whether only Helm has a field that another version sets, and that the version of this step lacks."""
        if not found.path or found.actual is not None:
            return False
        # The API server copies serviceAccountName to its deprecated alias.
        path = f"{found.path}Name" if found.path.endswith(".spec.serviceAccount") else found.path
        values = {
            other: fields_of(found.key, render.objects.get(found.key, {})).get(path)
            for other, render in self._renders.items()
        }
        return step.action is not Action.INSTALL and values[step] is None and found.wanted in values.values()

    def _is_managed_crd(self, key: Key, step: Step, objects: Snapshot) -> bool:
        """After the installation, Helm leaves `crds/` alone, while a Component creates, updates and deletes them."""
        if key.kind != CRD or step.action is Action.INSTALL:
            return False
        if key in self._renders[step].shared_crds and step.action is not Action.REMOVE:
            return key in objects
        return any(key in render.shared_crds for render in self._renders.values())


def _unless_faults(faults: list[str], step: Step, verdict: Verdict, reasons: list[str]) -> Result:
    return Result(step, Verdict.WORSE if faults else verdict, [*faults, *reasons])


def _needs_old_passwords(remaining: Snapshot) -> bool:
    """The next Component of the same name must generate the passwords that kept Secrets and volumes contain."""
    has_secret = any(key.kind == "Secret" and expected.is_kept(item) for key, item in remaining.items())
    has_volume = any(key.kind == "PersistentVolumeClaim" for key in remaining)
    return has_secret or has_volume


def _lasting(objects: Snapshot) -> Snapshot:
    """Leaves out the hooks, and the Jobs that Kubernetes deletes after their time to live."""
    expiring = {key for key, item in objects.items() if key.kind == "Job" and "ttlSecondsAfterFinished" in item["spec"]}
    return {key: item for key, item in objects.items() if key not in expiring and not expected.events(item)}


def _is_left_to_server(found: Mismatch) -> bool:
    """The API server fills in defaults, and drops empty values and the Namespace of a cluster-scoped object."""
    is_unset = found.wanted in (None, "", {}, [])
    is_dropped = not found.wanted and found.actual is None
    return is_unset or is_dropped or found.path == ".metadata.namespace"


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


def _errors(helm: Observation, ours: Observation) -> list[str]:
    errors = {"Helm": helm.outcome.error, "the Component": ours.outcome.error}
    return [f"{who} stops with {error}" for who, error in errors.items() if error]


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
