"""Maps the situation of an object to exactly one next step.

`decide` is pure and total, and does not know phases or reasons. Its rules have the same order as the model of the
create protocol, and a test runs the model's exhaustive search with this very function (protocol §15.1).
"""

from __future__ import annotations

from enum import Enum, auto
from typing import NamedTuple

from hooks.aruba.engine.decide import failures
from hooks.aruba.engine.decide.destruction import Effect, Objection
from hooks.aruba.engine.observe.dependents import Dependents, DependentState
from hooks.aruba.engine.observe.diff import Diff, DiffKind, PendingChange
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.observe.rotation import unconfirmed_secret
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.read.validation import Violation, check_create, check_values
from hooks.aruba.model.annotations import CreateMark
from hooks.aruba.model.kind import Put
from hooks.aruba.model.phases import Phase


class ReferenceState(Enum):
    """The referenced objects, and the validation of the spec."""

    READY = auto()
    """All referenced objects are Active."""
    WAITING = auto()
    """Some referenced object is not Active yet."""
    INVALID = auto()
    """The spec breaks a rule, alone or together with a referenced object."""


class Replacement(Enum):
    """An edit that needs a new resource."""

    NONE = auto()
    DUE = auto()
    LEFT_OVER = auto()
    """A replaced resource must still be deleted."""


class Step(Enum):
    """The one next thing to do."""

    WAIT = auto()
    CLAIM = auto()
    """Write the ownership metadata."""
    RECORD_INTENT = auto()
    """Write on the object that its resource is about to be created."""
    RESTORE_MARK = auto()
    """Write the lost mark of an earlier attempt again, with the present time."""
    CREATE = auto()
    ADOPT = auto()
    UPDATE = auto()
    """Send one change."""
    RETIRE = auto()
    """Delete a resource that was replaced, or see whether it is gone."""
    DONE = auto()
    """The cloud has what the spec asks for, or the resource is gone."""
    DELETE_CHILDREN = auto()
    DELETE = auto()
    ORPHAN = auto()
    """Set `delete-policy: orphan` on the object, because an owner keeps its contents."""
    HAND_OVER = auto()
    """Leave the resource to the object that has taken it over."""
    RELEASE = auto()
    """Let Metacontroller remove its finalizer."""
    BLOCKED = auto()
    """A person must act first."""
    DRY_RUN = auto()
    """Only report the step: `mode: observe` forbids it."""
    SUSPEND = auto()
    """Do nothing: the object is suspended."""


class Situation(NamedTuple):
    """Everything that decides the step: a product of small enums, so that a test can check every combination."""

    goal: Goal
    claimed: bool
    """The ownership metadata is complete."""
    references: ReferenceState
    resource: ResourceState
    mark: CreateMark
    diff: DiffKind
    dependents: DependentState
    history: History
    due: bool
    """The backoff after a failed request is over."""
    overdue: bool
    """The phase has lasted longer than its timeout."""
    recreates_lost: bool
    """A resource that was deleted in the cloud is created again."""
    replacement: Replacement = Replacement.NONE


PRESENT = frozenset(
    {
        ResourceState.IN_PROGRESS,
        ResourceState.READY,
        ResourceState.FAILED,
        ResourceState.UNKNOWN,
        ResourceState.DELETING,
    }
)
"""The resource exists and is this object's."""


def decide(s: Situation) -> Step:
    """Returns the next step."""
    if s.goal is Goal.RELEASE:
        return Step.RELEASE
    if s.goal is Goal.KEEP:
        return _keep(s)
    return _delete(s) if s.goal is Goal.DELETE else _orphan(s)


def _keep(s: Situation) -> Step:
    if not s.claimed:
        return Step.CLAIM
    if s.references is ReferenceState.INVALID or s.resource in (ResourceState.NOT_OURS, ResourceState.AMBIGUOUS):
        return Step.BLOCKED
    if s.resource is ResourceState.ADOPTABLE:
        return Step.ADOPT if s.references is ReferenceState.READY else Step.WAIT
    if s.resource in PRESENT:
        return _keep_existing(s)
    if s.resource is ResourceState.GONE:
        return _keep_missing(s)
    if s.history is History.NEW and s.references is ReferenceState.READY and s.mark is not CreateMark.RECENT:
        return Step.RECORD_INTENT
    return Step.RESTORE_MARK if _mark_lost(s) and s.resource is ResourceState.NOT_FOUND else Step.WAIT


def _keep_existing(s: Situation) -> Step:
    """Only a resource that is ready can be changed."""
    if s.resource is not ResourceState.READY:
        return Step.WAIT
    if s.replacement is Replacement.DUE:
        return Step.RECORD_INTENT
    if s.replacement is Replacement.LEFT_OVER:
        return Step.RETIRE if s.due else Step.WAIT
    if s.diff not in (DiffKind.PENDING, DiffKind.BOTH):
        return Step.DONE
    return Step.UPDATE if s.due else Step.WAIT


def _keep_missing(s: Situation) -> Step:
    """Creates the resource once no earlier request can still be in flight."""
    if s.history in (History.ADOPTED, History.DELETED):
        return Step.RECORD_INTENT
    if s.history in (History.CREATED, History.CONFIRMED):
        if not _absence_counts(s):
            return Step.WAIT
        return Step.RECORD_INTENT if s.recreates_lost else Step.BLOCKED
    if _mark_lost(s):
        return Step.RESTORE_MARK
    if s.history is History.INVALID:
        return Step.BLOCKED
    if s.references is ReferenceState.WAITING:
        return Step.WAIT
    if s.history is History.NEW and s.mark is not CreateMark.RECENT:
        return Step.RECORD_INTENT
    return Step.CREATE if s.mark is not CreateMark.RECENT and s.due else Step.WAIT


def _delete(s: Situation) -> Step:
    """The order of a deletion: no users outside, children, the resource, the proof that it is gone, the finalizer."""
    if s.history is History.DELETED:
        return Step.RELEASE
    if s.dependents in (DependentState.UNKNOWN, DependentState.PROTECTED):
        return Step.WAIT
    if s.dependents is DependentState.ORPHANED:
        return Step.ORPHAN
    if s.dependents is DependentState.CHILDREN:
        return Step.WAIT if s.resource is ResourceState.AMBIGUOUS else Step.DELETE_CHILDREN
    if s.replacement is Replacement.LEFT_OVER:
        return Step.RETIRE if s.due else Step.WAIT
    return _delete_resource(s)


def _delete_resource(s: Situation) -> Step:
    if s.resource is ResourceState.ADOPTABLE:
        return Step.ADOPT
    if s.resource is ResourceState.NOT_OURS:
        return Step.RELEASE
    if s.resource is ResourceState.GONE:
        return _confirm_deleted(s)
    exists = s.resource in (ResourceState.READY, ResourceState.FAILED, ResourceState.UNKNOWN)
    stuck = s.resource is ResourceState.IN_PROGRESS and s.overdue
    if (exists or stuck) and s.dependents is DependentState.NONE and s.due:
        return Step.DELETE
    return Step.RESTORE_MARK if _mark_lost(s) and s.resource is ResourceState.NOT_FOUND else Step.WAIT


def _orphan(s: Situation) -> Step:
    """Deletes the children in Kubernetes and releases the object. The cloud is not needed."""
    if s.dependents in (DependentState.UNKNOWN, DependentState.PROTECTED):
        return Step.WAIT
    if s.dependents is DependentState.ORPHANED:
        return Step.ORPHAN
    return Step.DELETE_CHILDREN if s.dependents is DependentState.CHILDREN else Step.RELEASE


def _confirm_deleted(s: Situation) -> Step:
    if s.history in (History.CREATED, History.ADOPTED, History.CONFIRMED):
        return Step.DONE if _absence_counts(s) else Step.WAIT
    if _mark_lost(s):
        return Step.RESTORE_MARK
    return Step.WAIT if s.mark is CreateMark.RECENT else Step.DONE


def _mark_lost(s: Situation) -> bool:
    """Whether the mark is missing although an intent was recorded: somebody replaced the metadata."""
    return s.mark is CreateMark.MISSING and s.history is not History.NEW


def _absence_counts(s: Situation) -> bool:
    """Whether a lookup that does not find the recorded resource counts.

    The cloud may show a new resource late, or not everywhere yet. If no lookup has shown it, the operator looks for it
    until the timeout of the phase, because the cloud gave its ID.
    """
    return s.overdue if s.history is History.CREATED else s.mark is not CreateMark.RECENT


REACHES_CLOUD = frozenset(
    {Step.RECORD_INTENT, Step.CREATE, Step.UPDATE, Step.RETIRE, Step.DELETE, Step.DELETE_CHILDREN, Step.RESTORE_MARK}
)
"""Steps that change the cloud, or that lead to a change: deleted children have resources too."""


def apply_mode(step: Step, ctx: Context) -> Step:
    """Replaces a step that a hand-over, another installation, `suspend` or `mode: observe` forbids.

    Only `delete-policy: orphan` passes another installation and `suspend`.
    """
    if ctx.move.handed_over:
        return Step.HAND_OVER
    requested = ctx.goal is Goal.ORPHAN and ctx.policies.deletion == "orphan"
    if requested or ctx.goal is Goal.RELEASE:
        return step
    if ctx.managed_by:
        return Step.DRY_RUN
    if ctx.policies.suspended:
        return Step.SUSPEND
    adopts_by_name = step is Step.ADOPT and not ctx.named_id
    held_back = step in REACHES_CLOUD or step is Step.ORPHAN or adopts_by_name
    return Step.DRY_RUN if ctx.policies.observing and held_back else step


def find_violations(ctx: Context, observation: Observation, diff: Diff) -> tuple[Violation, ...]:
    """Returns the rules that forbid the next step. Rules about values count only if the next request contains them."""
    found = ctx.violations
    if ctx.create_violations and observation.state not in (*PRESENT, ResourceState.ADOPTABLE):
        found += ctx.create_violations
    if diff.replaced:
        found += check_create(ctx.kind, ctx.parent, ctx.references) + ctx.ended
    elif diff.changes:
        found += check_values(ctx.kind, ctx.references, diff.changes[0].fields) + unconfirmed_secret(ctx)
    return found


LONGEST_BACKOFF = 300.0
"""Seconds after which the operator, at the latest, repeats an accepted request that had no effect."""


def _due(ctx: Context, observation: Observation, changes: tuple[PendingChange, ...]) -> bool:
    """Whether the next request may be sent.

    A backoff applies to the change that caused it; another change is sent at once. After an edit a rejected change is
    sent again, because it was part of another spec. An accepted deletion that failed is first reported, with a backoff.
    """
    if ctx.previous.delete_accepted and observation.state is ResourceState.FAILED and not ctx.reconcile_requested:
        return ctx.previous.next_attempt is not None and ctx.backoff_over
    if not changes or ctx.reconcile_requested:
        return ctx.retry_due
    if ctx.edited and not ctx.previous.change_accepted:
        return True
    first = changes[0]
    if first.digest != ctx.previous.last_change:
        return True
    ignored = isinstance(first.change, Put) and set(first.fields) <= set(first.change.doubtful)
    return not (ignored and ctx.previous.change_accepted) and (ctx.backoff_over or not _still_reported(ctx))


def _still_reported(ctx: Context) -> bool:
    """Whether the reason in the status allows a backoff this long. If not, it belongs to an earlier failure."""
    reason = str(ctx.previous.condition("Ready").get("reason"))
    changing = reason in (Phase.UPDATING, Phase.WAITING, "Timeout")
    longest = failures.LONGEST_BACKOFFS.get(reason, LONGEST_BACKOFF if changing else 0.0)
    left = (ctx.previous.next_attempt or ctx.now) - ctx.now
    return left.total_seconds() <= 1.2 * longest + 1


def classify(
    ctx: Context,
    observation: Observation,
    diff: Diff,
    violations: tuple[Violation, ...],
    dependents: Dependents,
    objections: tuple[Objection, ...] = (),
) -> Situation:
    """Reduces everything that the pass knows to the enums that decide the step."""
    waits = ReferenceState.WAITING if ctx.references.waits else ReferenceState.READY
    return Situation(
        goal=ctx.goal,
        claimed=ctx.claim.complete,
        references=ReferenceState.INVALID if violations or diff.wrong_parents else waits,
        resource=observation.state,
        mark=ctx.mark,
        diff=diff.kind,
        dependents=_dependent_state(dependents, objections),
        history=ctx.history,
        due=ctx.retry_due if ctx.left_over else _due(ctx, observation, diff.changes),
        overdue=ctx.overdue,
        recreates_lost=ctx.recreates_lost,
        replacement=_replacement(ctx, diff),
    )


def _dependent_state(dependents: Dependents, objections: tuple[Objection, ...]) -> DependentState:
    if not objections:
        return dependents.state
    return DependentState.ORPHANED if objections[0].effect is Effect.ORPHAN else DependentState.PROTECTED


def _replacement(ctx: Context, diff: Diff) -> Replacement:
    if diff.replaced and ctx.goal is Goal.KEEP:
        return Replacement.DUE
    return Replacement.LEFT_OVER if ctx.left_over else Replacement.NONE
