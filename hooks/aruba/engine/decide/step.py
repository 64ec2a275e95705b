"""Maps the situation of an object to exactly one next step.

`decide` is pure and total, and does not know phases or reasons. Its rules have the same order as the model of the
create protocol, and a test runs the model's exhaustive search with this very function (protocol §15.1).
"""

from datetime import timedelta
from enum import Enum, auto
from typing import NamedTuple

from hooks.aruba.engine.decide import failures
from hooks.aruba.engine.decide.objections import Objection, ObjectionEffect
from hooks.aruba.engine.observe.deletion.dependents import Dependents, DependentState
from hooks.aruba.engine.observe.differences.diff import Diff, PendingChange
from hooks.aruba.engine.observe.differences.rotation import check_secret_confirmed
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.status import History
from hooks.aruba.engine.read.validation import Violation, check_create, check_values
from hooks.aruba.model.annotations import CreateMark
from hooks.aruba.model.failure_rules import HOUR
from hooks.aruba.model.kind import Put
from hooks.aruba.model.phases import Phase
from hooks.aruba.model.states import StateClass, classify_state


class ReferenceState(Enum):
    """The state of the referenced objects, and the result of validating the spec."""

    READY = auto()
    """All referenced objects are Active."""
    WAITING = auto()
    """Some referenced object is not Active yet."""
    INVALID = auto()
    """The spec breaks a rule, alone or together with a referenced object."""


class Replacement(Enum):
    """The progress of an edit that needs a new resource."""

    NONE = auto()
    DUE = auto()
    LEFT_OVER = auto()
    """A replaced resource must still be deleted."""


class Step(Enum):
    """The single action that a pass takes."""

    WAIT = auto()
    CLAIM = auto()
    """Write the ownership metadata."""
    RECORD_INTENT = auto()
    """Write on the object that its resource is about to be created."""
    RESTORE_MARK = auto()
    """Rewrite the lost create mark of an earlier attempt, with the current time."""
    CREATE = auto()
    ADOPT = auto()
    UPDATE = auto()
    """Send one change."""
    DELETE_REPLACED = auto()
    """Delete a resource that was replaced, or check whether it is gone."""
    RESIZE = auto()
    """Record a resize, or delete the resource for it. `decide.resize` chooses this step and the next two."""
    AWAIT_TURN = auto()
    """Report that the resize waits for those of other servers."""
    END_RESIZE = auto()
    DONE = auto()
    """The cloud matches the spec, or the resource is gone."""
    DELETE_CHILDREN = auto()
    DELETE = auto()
    DELETE_LEFTOVERS = auto()
    """Delete what the cloud has left of the resource. `assess` chooses this step in place of DONE."""
    ORPHAN = auto()
    """Set `delete-policy: orphan` on the object, because an owner keeps its contents."""
    HAND_OVER = auto()
    """Leave the resource to the object that has taken it over."""
    HAND_BACK = auto()
    """Set `moved-from` on the object that has this one's former name. `assess` chooses this step."""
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
    has_changes: bool
    """A request can resolve a difference between the spec and the resource."""
    dependents: DependentState
    history: History
    retry_due: bool
    """The backoff after a failed request is over."""
    overdue: bool
    """The phase has lasted longer than its timeout."""
    recreates_lost: bool
    """A resource that was deleted in the cloud is created again."""
    replacement: Replacement = Replacement.NONE


PRESENT_STATES = frozenset(
    {
        ResourceState.IN_PROGRESS,
        ResourceState.READY,
        ResourceState.FAILED,
        ResourceState.UNKNOWN,
        ResourceState.DELETING,
    }
)
"""States in which the resource exists and belongs to this object."""


def decide(state: Situation) -> Step:
    """Returns the next step."""
    if state.goal is Goal.RELEASE:
        return Step.RELEASE
    if state.goal is Goal.KEEP:
        return _decide_keep(state)
    return _decide_delete(state) if state.goal is Goal.DELETE else _decide_orphan(state)


def _decide_keep(state: Situation) -> Step:
    if not state.claimed:
        return Step.CLAIM
    conflict = state.resource in (ResourceState.NOT_OURS, ResourceState.AMBIGUOUS)
    if state.references is ReferenceState.INVALID or conflict:
        return Step.BLOCKED
    if state.resource is ResourceState.ADOPTABLE:
        return Step.ADOPT if state.references is ReferenceState.READY else Step.WAIT
    if state.resource in PRESENT_STATES:
        return _decide_existing(state)
    if state.resource is ResourceState.GONE:
        return _decide_missing(state)
    can_begin = state.history is History.NEW and state.references is ReferenceState.READY
    if can_begin and state.mark is not CreateMark.RECENT:
        return Step.RECORD_INTENT
    return Step.RESTORE_MARK if _is_mark_lost(state) and state.resource is ResourceState.NOT_FOUND else Step.WAIT


def _decide_existing(state: Situation) -> Step:
    """Decides the step for an existing resource. Only a ready resource can be changed."""
    if state.replacement is Replacement.DUE and state.resource in (ResourceState.READY, ResourceState.FAILED):
        return Step.RECORD_INTENT
    if state.resource is not ResourceState.READY:
        return Step.WAIT
    if state.replacement is Replacement.LEFT_OVER:
        return Step.DELETE_REPLACED if state.retry_due else Step.WAIT
    if not state.has_changes:
        return Step.DONE
    return Step.UPDATE if state.retry_due else Step.WAIT


def _decide_missing(state: Situation) -> Step:
    """Decides the step for a missing resource. It is created once no earlier request can still be in flight."""
    if state.history in (History.ADOPTED, History.DELETED):
        return Step.RECORD_INTENT
    if state.history in (History.CREATED, History.CONFIRMED):
        if not _is_absence_trusted(state):
            return Step.WAIT
        return Step.RECORD_INTENT if state.recreates_lost else Step.BLOCKED
    if _is_mark_lost(state):
        return Step.RESTORE_MARK
    if state.history is History.INVALID:
        return Step.BLOCKED
    if state.references is ReferenceState.WAITING:
        return Step.WAIT
    if state.history is History.NEW and state.mark is not CreateMark.RECENT:
        return Step.RECORD_INTENT
    return Step.CREATE if state.mark is not CreateMark.RECENT and state.retry_due else Step.WAIT


def _decide_delete(state: Situation) -> Step:
    """Decides the step of a deletion. The order is: outside users, children, resource, proof of absence, finalizer."""
    if state.history is History.DELETED:
        return Step.RELEASE
    if state.dependents in (DependentState.UNKNOWN, DependentState.PROTECTED):
        return Step.WAIT
    if state.dependents is DependentState.ORPHANED:
        return Step.ORPHAN
    if state.dependents is DependentState.CHILDREN:
        return Step.WAIT if state.resource is ResourceState.AMBIGUOUS else Step.DELETE_CHILDREN
    if state.replacement is Replacement.LEFT_OVER:
        return Step.DELETE_REPLACED if state.retry_due else Step.WAIT
    return _decide_resource_delete(state)


def _decide_resource_delete(state: Situation) -> Step:
    if state.resource is ResourceState.ADOPTABLE:
        return Step.ADOPT
    if state.resource is ResourceState.NOT_OURS:
        return Step.RELEASE
    if state.resource is ResourceState.GONE:
        return _decide_gone(state)
    exists = state.resource in (ResourceState.READY, ResourceState.FAILED, ResourceState.UNKNOWN)
    stuck = state.resource is ResourceState.IN_PROGRESS and state.overdue
    if (exists or stuck) and state.dependents is DependentState.NONE and state.retry_due:
        return Step.DELETE
    return Step.RESTORE_MARK if _is_mark_lost(state) and state.resource is ResourceState.NOT_FOUND else Step.WAIT


def _decide_orphan(state: Situation) -> Step:
    """Decides the step for an orphaned resource: the child objects are deleted, then the object is released."""
    if state.dependents in (DependentState.UNKNOWN, DependentState.PROTECTED):
        return Step.WAIT
    if state.dependents is DependentState.ORPHANED:
        return Step.ORPHAN
    return Step.DELETE_CHILDREN if state.dependents is DependentState.CHILDREN else Step.RELEASE


def _decide_gone(state: Situation) -> Step:
    if state.history in (History.CREATED, History.ADOPTED, History.CONFIRMED):
        return Step.DONE if _is_absence_trusted(state) else Step.WAIT
    if _is_mark_lost(state):
        return Step.RESTORE_MARK
    return Step.WAIT if state.mark is CreateMark.RECENT else Step.DONE


def _is_mark_lost(state: Situation) -> bool:
    """Whether the mark is missing although an intent was recorded: somebody replaced the metadata."""
    return state.mark is CreateMark.MISSING and state.history is not History.NEW


def _is_absence_trusted(state: Situation) -> bool:
    """Whether to believe a lookup that does not find the recorded resource.

    The cloud may show a new resource late. If it returned an ID that no lookup has shown yet, the operator keeps
    looking until the timeout of the phase.
    """
    return state.overdue if state.history is History.CREATED else state.mark is not CreateMark.RECENT


CLOUD_CHANGING_STEPS = frozenset(
    {
        Step.RECORD_INTENT,
        Step.CREATE,
        Step.UPDATE,
        Step.DELETE_REPLACED,
        Step.RESIZE,
        Step.AWAIT_TURN,
        Step.DELETE,
        Step.DELETE_LEFTOVERS,
        Step.DELETE_CHILDREN,
        Step.RESTORE_MARK,
    }
)
"""Steps that change the cloud, or that lead to a change: deleted children have resources too."""


def restrict_step(step: Step, ctx: Context) -> Step:
    """Replaces a step that a hand-over, another installation, `suspend` or `mode: observe` forbids.

    Only `delete-policy: orphan` overrides another installation and `suspend`.
    """
    if ctx.move.handed_over:
        return Step.HAND_OVER
    explicit_orphan = ctx.goal is Goal.ORPHAN and ctx.policies.deletion == "orphan"
    if explicit_orphan or ctx.goal is Goal.RELEASE:
        return step
    if ctx.managed_by:
        return Step.DRY_RUN
    if ctx.policies.suspended:
        return Step.SUSPEND
    adopts_by_name = step is Step.ADOPT and not (ctx.annotated_id or ctx.only_observes)
    forbidden = step in CLOUD_CHANGING_STEPS or step in (Step.ORPHAN, Step.HAND_BACK) or adopts_by_name
    return Step.DRY_RUN if ctx.policies.observing and forbidden else step


def find_violations(ctx: Context, observation: Observation, diff: Diff) -> tuple[Violation, ...]:
    """Returns the rules that forbid the next step. Rules about values count only if the next request contains them.

    So a rule about values that a later release adds never fails an existing resource. Rules about references always
    count.
    """
    violations = ctx.violations
    if ctx.create_violations and observation.state not in (*PRESENT_STATES, ResourceState.ADOPTABLE):
        violations += ctx.create_violations
    if diff.replaced:
        violations += check_create(ctx.kind, ctx.parent, ctx.references) + ctx.expiry_violations
    elif diff.changes:
        violations += check_values(ctx.kind, ctx.references, diff.changes[0].fields) + check_secret_confirmed(ctx)
    return violations


MAX_RESEND_BACKOFF = 300.0
"""Maximum seconds before an accepted DELETE that had no effect is sent again."""
MAX_CHANGE_BACKOFF = HOUR
"""The same for a change. Each attempt can keep the resource busy for minutes, which blocks its backups."""
RESEND_PERIOD = timedelta(hours=6)
"""How long the operator repeats a change that the cloud accepts without applying it."""


def _is_request_due(ctx: Context, observation: Observation, changes: tuple[PendingChange, ...]) -> bool:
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
    if is_change_given_up(ctx, observation, first):
        return False
    if first.digest != ctx.previous.last_change:
        return ctx.backoff_over or not _may_be_ready_too_early(ctx, first)
    return ctx.backoff_over or not _is_backoff_current(ctx)


def _may_be_ready_too_early(ctx: Context, change: PendingChange) -> bool:
    """Whether a list may lose items, although no lookup has shown the cloud at work on the last accepted change."""
    was_ready = classify_state(ctx.kind.states, ctx.previous.cloud_state) is StateClass.READY
    return ctx.previous.change_accepted and was_ready and any(ctx.kind.by_name[name].keyed for name in change.fields)


def is_change_given_up(ctx: Context, observation: Observation, change: PendingChange) -> bool:
    """Whether an accepted change is not sent again: the cloud ignores it, or has said why it failed.

    Each request would make the resource busy again, and so block its backups and other changes.
    """
    has_had_time = ctx.now - (ctx.previous.phase_start or ctx.now) > RESEND_PERIOD
    if has_had_time and ctx.previous.accepted_change(change.digest) is not None:
        return True
    may_be_ignored = isinstance(change.change, Put) and set(change.fields) <= set(change.change.may_be_ignored)
    has_failed = observation.ready is not None and bool(observation.ready.failure_reason())
    return ctx.previous.change_accepted and change.digest == ctx.previous.last_change and (may_be_ignored or has_failed)


def _is_backoff_current(ctx: Context) -> bool:
    """Whether the reason in the status explains the remaining backoff. If not, it is left from an earlier failure."""
    reason = str(ctx.previous.condition("Ready").get("reason"))
    changing = reason in (Phase.UPDATING, Phase.WAITING, "Timeout")
    max_backoff = failures.MAX_BACKOFF_BY_REASON.get(reason, MAX_CHANGE_BACKOFF if changing else 0.0)
    remaining = (ctx.previous.next_attempt or ctx.now) - ctx.now
    return remaining.total_seconds() <= 1.2 * max_backoff + 1


def classify_situation(
    ctx: Context,
    observation: Observation,
    diff: Diff,
    violations: tuple[Violation, ...],
    dependents: Dependents,
    objections: tuple[Objection, ...] = (),
) -> Situation:
    """Reduces everything that the pass knows to the enums that decide the step."""
    adopts = observation.state is ResourceState.ADOPTABLE
    waits = ctx.references.adoption_waits if adopts else ctx.references.waits
    reference_state = ReferenceState.WAITING if waits else ReferenceState.READY
    return Situation(
        goal=ctx.goal,
        claimed=ctx.metadata_patch.is_empty,
        references=ReferenceState.INVALID if violations or diff.wrong_parents else reference_state,
        resource=observation.state,
        mark=ctx.create_mark,
        has_changes=bool(diff.changes),
        dependents=_dependent_state(dependents, objections),
        history=ctx.history,
        retry_due=ctx.retry_due if ctx.pending_replaced else _is_request_due(ctx, observation, diff.changes),
        overdue=ctx.overdue,
        recreates_lost=ctx.recreates_lost,
        replacement=_replacement_state(ctx, diff),
    )


def _dependent_state(dependents: Dependents, objections: tuple[Objection, ...]) -> DependentState:
    if not objections:
        return dependents.state
    return DependentState.ORPHANED if objections[0].effect is ObjectionEffect.ORPHAN else DependentState.PROTECTED


def _replacement_state(ctx: Context, diff: Diff) -> Replacement:
    if diff.replaced and ctx.goal is Goal.KEEP:
        return Replacement.DUE
    return Replacement.LEFT_OVER if ctx.pending_replaced else Replacement.NONE
