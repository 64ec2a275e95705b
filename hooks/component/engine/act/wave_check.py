"""Tries the changes of a wave as dry runs, so that an invalid object stops the wave before the other changes.

Otherwise a commit would be half applied: a Service could get a selector that its refused workload does not have.

A refusal stops the wave only if none of its other writes can change the verdict. They may end a refusal by a quota, by
RBAC or by admission, create a missing Namespace, free a port, or upgrade the operator that installs a CRD. The invalid
write is really sent, so its refusal has the usual explanation, and a false alarm only changes the order of the writes.
"""

from collections.abc import Sequence

from hooks.common.advice import Message
from hooks.common.deadline import half_of_time_left
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first
from hooks.component.engine.act.advice import is_denied_by_admission
from hooks.component.engine.act.apply import DependentWriter
from hooks.component.engine.decide.applying.new_schemas import find_ready_crds, has_final_schema, may_change_schemas
from hooks.component.engine.decide.pruning.admission_rules import find_corrections
from hooks.component.engine.decide.steps import Plan, Snapshot, Step
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.gitops_annotations import FLUX_SSA
from hooks.kube.interface import HELD_BY_PREDECESSOR

_SCHEMA_ERROR = "failed to create typed patch"
"""The API server reports an unknown field or a wrong type in a server-side apply with the code 500."""
_LAST_PRIORITY = 100
_NO_VERDICT = (0, 502, 503, 504)
"""The codes of a request whose response was lost, or that has not reached the API server."""
_ATTEMPTS = 3


class WaveChecker:
    """Tries each change once in a pass.

    It uses at most half of the remaining time, so that a large wave advances, and a webhook that hangs is still pruned.
    """

    def __init__(self, writer: DependentWriter) -> None:
        self._writer = writer
        self._refusals: dict[Key, KubeFailure | None] = {}

    async def select_steps(self, plan: Plan, snapshot: Snapshot) -> Sequence[Step]:
        """Returns the steps to execute next: those of the plan, unless the dry runs show that others must precede."""
        await self._try_changes(plan)
        if invalid := self._find_final_refusals(plan, snapshot):
            changed = {step.item.key for step in plan.changes}
            repairs = () if plan.prunes_ahead else (step for step in plan.steps if step.item.key not in changed)
            return (*repairs, *(step._replace(priority=_LAST_PRIORITY) for step in invalid))
        refusals = (failure.server_message for step in plan.changes if (failure := self._refusals.get(step.item.key)))
        if corrections := find_corrections(refusals, plan, snapshot):
            return corrections
        valid = [step for step in plan.steps if not self._is_invalid(step)]  # a refusal would end the pass
        return valid if 0 < len(valid) < len(plan.steps) else plan.steps

    def describe_held_back(self, plan: Plan, snapshot: Snapshot) -> Message:
        """Names the changes that `select_steps` has left out because of an invalid object, and says how to skip it."""
        invalid = {step.item.key for step in self._find_final_refusals(plan, snapshot)}
        others = sorted(str(step.item.key) for step in plan.changes if step.item.key not in invalid)
        if not (invalid and others):
            return Message()
        skip = snapshot.advisor.annotate_in_files(sorted(invalid), FLUX_SSA, "Ignore", "apply these changes first")
        return skip.with_cause(f"The other changes of the same wave are held back: {list_first(others)}")

    def _find_final_refusals(self, plan: Plan, snapshot: Snapshot) -> list[Step]:
        """Returns the changes that stay invalid whatever else the wave writes."""
        invalid = list(filter(self._is_invalid, plan.changes))
        others = (step.item.key for step in plan.changes if not self._is_invalid(step))
        if invalid and any(may_change_schemas(key, snapshot.policies.kinds) for key in others):
            crds = find_ready_crds(plan.inventory)
            return [step for step in invalid if step.dependent and has_final_schema(step.dependent, crds)]
        return invalid

    def _is_invalid(self, step: Step) -> bool:
        failure = self._refusals.get(step.item.key)
        return failure is not None and is_invalid_manifest(failure)

    async def _try_changes(self, plan: Plan) -> None:
        if len(plan.changes) < 2 and not plan.prunes_ahead:  # a single write is its own check
            return
        untried = [step for step in plan.changes if step.item.key not in self._refusals]
        with half_of_time_left(self._writer.clock):
            results = await run_concurrently(self._try_step(step) for step in untried)
        self._refusals.update(zip((step.item.key for step in untried), results, strict=True))

    async def _try_step(self, step: Step) -> KubeFailure | None:
        """Repeats a dry run that has no verdict. If that lasts, the wave continues, because it may repair the cause."""
        failure = None
        for _ in range(_ATTEMPTS):
            failure = await self._writer.try_step(step)
            if failure is None or failure.code not in _NO_VERDICT:
                break
        return failure


def is_invalid_manifest(failure: KubeFailure) -> bool:
    """Says whether the API server's own validation has refused a write."""
    text = failure.server_message
    if is_denied_by_admission(failure) or any(phrase in text for phrase in HELD_BY_PREDECESSOR):
        return False
    return failure.code in (400, 422) or _SCHEMA_ERROR in text
