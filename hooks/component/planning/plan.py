"""`ComponentPlan`, the result of a plan for one Component."""

from dataclasses import dataclass, field

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.pruning.data_loss import DataLoss
from hooks.component.planning.changes import ObjectChange


@dataclass
class ComponentPlan:
    """The plan of one Component. It would become Ready if nothing is in `obstacles` or `unknown`."""

    name: Key
    acting_as: str = ""
    changes: list[ObjectChange] = field(default_factory=list)
    notes: list[Message | str] = field(default_factory=list)
    obstacles: list[Message] = field(default_factory=list)
    data_pruned_later: dict[Key, DataLoss] = field(default_factory=dict)
    """The objects with data that the manifests drop, if an obstacle comes before their pruning."""
    data_held: dict[Key, DataLoss] = field(default_factory=dict)
    """The objects with data that an earlier change has dropped, and that still wait for a confirmation."""
    unknown: Message | None = None
    """Why it cannot be predicted what the Component does. That counts as a change."""
    is_local: bool = True
    """Its objects are in the Component's own cluster."""
    possible: bool = True
    """If not, the obstacle or `unknown` says why there is no plan."""
    is_requested: bool = True
    """The user has named the Component or one of its inputs. The others are planned because a change reaches them."""
    is_leaving: bool = False
    """Its parent prunes it, now or after a confirmation, so it is not expected to become Ready."""
    suspended_object: Raw | None = None
    """The Component, if it is suspended. The plan then shows what it does after it is resumed."""
    waits_for_resume: bool = False
    """It reaches its result only after its own suspension has ended, or that of an object that it waits for."""
    is_rendered: bool = False
    """The source has produced manifests, so an obstacle is about those, and not about the source."""
    takeover_obstacle: Message | None = None
    """What differs, if a takeover would need a confirmation."""
    is_rollback: bool = False
    """The Component is rolled back, so its goal is not to become Ready."""
    refusal: Message | None = None
    """Why the revision of a rollback does not fit the kinds and API versions that the cluster serves now."""
    returns_without_data: list[Key] = field(default_factory=list)
    """The objects that a rollback creates again, and that may lack their earlier data."""
    unchanged: dict[Key, Raw] | None = None
    """The manifests that are applied already, and that the plan does not write. None unless it applies all others."""

    @property
    def is_suspended(self) -> bool:
        return self.suspended_object is not None

    @property
    def is_complete(self) -> bool:
        """Whether the plan has reached the end of the operation, so that it has all deletions."""
        return self.unchanged is not None

    @property
    def would_be_ready(self) -> bool:
        return not (self.obstacles or self.unknown or self.waits_for_resume)
