"""`Assessment`: everything that a pass has read, observed and decided. It is the input of `act` and `report`."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from hooks.aruba.engine.decide.deletion_guards import find_objections
from hooks.aruba.engine.decide.objections import Objection, strongest
from hooks.aruba.engine.decide.resize import ResizeRequest, decide_resize, find_request
from hooks.aruba.engine.decide.reverted_renames import find_returning_object
from hooks.aruba.engine.decide.step import Situation, Step, classify_situation, decide, find_violations
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.deletion.facts import DeletionFacts, DeletionState
from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.observation import Observation
from hooks.aruba.engine.observe.ownership.owners import Owner
from hooks.aruba.engine.read.context import Context
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.validation import Violation
from hooks.aruba.model.annotations import CreateMark
from hooks.aruba.model.live import Live
from hooks.aruba.model.paths import segment


@dataclass
class Assessment(Context):
    """The context, with what was observed and decided."""

    observation: Observation
    diff: Diff
    dependents: Dependents
    all_violations: tuple[Violation, ...]
    """All rules that forbid the next step."""
    situation: Situation
    decided_step: Step
    """The step that a suspended or observed object would take."""
    resource_owners: Mapping[str, Owner] = field(default_factory=dict)
    """Objects of this cluster that own other resources, by the resource's ID in lower case."""
    deletion_facts: DeletionFacts | None = None
    """The input of the deletion guards. If it is None, nothing is deleted."""
    objections: tuple[Objection, ...] = ()
    """The reasons why the deletion must not destroy anything now: the first of those with the strongest effect."""
    all_objections: tuple[Objection, ...] = ()
    resize: ResizeRequest | None = None
    returning_object: OtherObject | None = None
    """The object that gets the resource back, because a rename was reverted."""

    @property
    def conflict_owner(self) -> Owner:
        """The object that owns the conflicting resource; empty if it is unknown."""
        live = self.observation.live
        return self.resource_owners.get(live.id.lower(), "") if live is not None else ""

    @property
    def name_conflicts(self) -> tuple[str, ...]:
        """Other resources with the same name, each with its object. Taken from the status if no lookup listed them."""
        recorded = self.previous.name_conflicts
        if self.observation.name_conflicts is None:
            return recorded
        rows = sorted(self.observation.name_conflicts, key=lambda row: row.id)
        return tuple(self._describe_conflict(row, recorded) for row in rows)

    def _describe_conflict(self, row: Live, recorded: tuple[str, ...]) -> str:
        before = next((text for text in recorded if text.partition(" ")[0] == row.id), "")
        owner = self.resource_owners.get(row.id.lower())
        return f"{row.id} ({owner})" if owner else before or row.id

    @property
    def needs_intent_patch(self) -> bool:
        """Whether the metadata must change to record the intent. Otherwise only the status lacks it."""
        return bool(self.previous.resource_id or self.diff.replaced) or self.create_mark is CreateMark.MISSING

    @property
    def is_resend(self) -> bool:
        """Whether the next change is one that the cloud already accepted but does not show."""
        return bool(self.diff.changes) and self.previous.accepted_change(self.diff.changes[0].digest) is not None

    @property
    def attach_blockers(self) -> tuple[str, ...]:
        """Why referenced objects cannot be attached to the existing resource yet, one clause each."""
        rules = (f"{rule} is not in effect yet" for rule in self.diff.awaited_rules)
        return tuple(dict.fromkeys((*self.references.update_waits, *self.diff.waits, *rules)))

    @property
    def resource_path(self) -> str:
        """The cloud path of the observed resource, else of the recorded ID. Raises ValueError for an invalid ID."""
        observed_id = self.observation.live.id if self.observation.live is not None else ""
        return f"{self.path}/{segment(observed_id or self.previous.resource_id)}"


def assess(
    ctx: Context, observation: Observation, diff: Diff, deletion: DeletionState, owners: Mapping[str, Owner]
) -> Assessment:
    """Decides the next step, and returns it with everything that led to it."""
    violations = find_violations(ctx, observation, diff)
    dependents, facts = deletion
    all_objections = find_objections(ctx, facts) if facts is not None else ()
    objections = strongest(all_objections)
    situation = classify_situation(ctx, observation, diff, violations, dependents, objections)
    resize = find_request(ctx, observation, diff)
    step = decide_resize(decide(situation), ctx, situation, diff, resize)
    if step is Step.DONE and facts is not None and (facts.leftovers.removable or facts.leftovers.failure):
        step = Step.DELETE_LEFTOVERS
    returning_object = find_returning_object(ctx, facts)
    if returning_object is not None:
        step = Step.HAND_BACK
    return Assessment(
        **vars(ctx),
        observation=observation,
        diff=diff,
        dependents=dependents,
        all_violations=violations,
        situation=situation,
        decided_step=step,
        resource_owners=owners,
        deletion_facts=facts,
        objections=objections,
        all_objections=all_objections,
        resize=resize,
        returning_object=returning_object,
    )
