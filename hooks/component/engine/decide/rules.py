"""The rules of each operation, in one table. The engine reads these rules, and not how the operation came about.

A row is an operation, and a column is a question. The policies of the Component and of each object apply in addition
(`pruning.keep_or_delete`). So does the reason of a deletion: `purge-order` and `recreate` are consents in every row.
"""

from __future__ import annotations

from enum import Flag, auto
from typing import NamedTuple

from hooks.component.model.status import Operation, OperationStage


class Prune(Flag):
    """When a dropped object is deleted."""

    REVERTIBLE = auto()
    """A commit has dropped it, and can be reverted. With a history, data is kept until the operation has succeeded."""
    NOT_EARLY = auto()
    """Nothing is deleted before all needed objects are ready, not even an admission rule."""
    KEEP_ADOPTED = auto()
    """An object that the Component has adopted is kept, because it existed before the change that is undone."""
    KEEP_USED = auto()
    """A CRD with objects is kept, as is what a needed object uses. No resource is deleted to free its volume."""
    OLD_SUCCESSORS = auto()
    """A dropped workload may also be in the way of a workload that has existed for longer."""


class Ask(Flag):
    """Which deletions need a confirmation. An object can also ask for one itself."""

    NOTHING = 0
    UNCONSENTED_DATA = auto()
    """Data, unless the user has consented in advance."""
    ALL_DATA = auto()
    """Data, even with a consent in advance, because that consent was given for a commit."""
    RESOURCES = auto()
    """Each object with an external resource, even if that holds no data, and each container of such objects."""
    HARMLESS = auto()
    """Also an object of a kind with data whose deletion turns out to destroy nothing."""


class Take(Flag):
    """What is taken over from other Components, and what they are offered."""

    NOTHING = 0
    OFFERED = auto()
    """An object that its owner has dropped is taken over. A dropped child is told to offer its objects."""
    ONLY_GUARDED = auto()
    """That holds only if the owner guards its data, or has the label `dropped` already. No child gets that label."""
    SKIP_FOREIGN = auto()
    """An object of another owner is left out instead of being a conflict, because the manifests cannot be edited."""
    OFFER_PRUNED = auto()
    """Other Components get a moment to take over what is about to be pruned."""


class Guard(Flag):
    """What else the operation protects."""

    NOTHING = 0
    IRREVERSIBLE = auto()
    """Fields keep their live values if going back would lose data, such as the replicas and sizes of a StatefulSet."""
    MARK_RESTORED = auto()
    """An object that returns is marked, so that a later pruning asks about its data. Other operations end the mark."""
    MARK_DROPPED = auto()
    """A dropped object gets the same mark, because the parent's next change can arrive in parts."""
    CHILDREN = auto()
    """Child Components get a label, with which they follow the row `PARENT_ROLLBACK`."""
    WAITS = auto()
    """The objects wait for a post hook of an earlier operation, and a failed object has until the timeout."""


class Rules(NamedTuple):
    prune: Prune
    ask: Ask
    take: Take
    guard: Guard

    @property
    def takes_all_offers(self) -> bool:
        return Take.OFFERED in self.take and Take.ONLY_GUARDED not in self.take

    def combine(self, other: Rules) -> Rules:
        """Returns the rules of an operation to which both rows apply."""
        return Rules(self.prune | other.prune, self.ask | other.ask, self.take | other.take, self.guard | other.guard)


UPGRADE = Rules(
    prune=Prune.REVERTIBLE,
    ask=Ask.UNCONSENTED_DATA,
    take=Take.OFFERED | Take.OFFER_PRUNED,
    guard=Guard.NOTHING,
)
"""It holds for an installation too."""
ROLLBACK = Rules(
    prune=Prune.KEEP_ADOPTED | Prune.KEEP_USED | Prune.OLD_SUCCESSORS,
    ask=Ask.UNCONSENTED_DATA | Ask.ALL_DATA | Ask.RESOURCES,
    take=Take.OFFERED | Take.SKIP_FOREIGN,
    guard=Guard.IRREVERSIBLE | Guard.MARK_RESTORED | Guard.CHILDREN,
)
PARENT_ROLLBACK = Rules(
    prune=Prune.KEEP_ADOPTED | Prune.KEEP_USED | Prune.OLD_SUCCESSORS,
    ask=Ask.UNCONSENTED_DATA | Ask.ALL_DATA | Ask.RESOURCES,
    take=Take.OFFERED,
    guard=Guard.IRREVERSIBLE | Guard.MARK_RESTORED | Guard.MARK_DROPPED | Guard.CHILDREN,
)
DELETION = Rules(
    prune=Prune.NOT_EARLY,
    ask=Ask.NOTHING,
    take=Take.NOTHING,
    guard=Guard.NOTHING,
)
"""It replaces the other rows for the objects of a deleted Component. Only the whole deletion may need a consent."""
CONVERTED = Rules(
    prune=Prune.NOT_EARLY,
    ask=Ask.HARMLESS,
    take=Take.ONLY_GUARDED,
    guard=Guard.WAITS,
)
"""It is added to the row of a converted operation until the gate opens (`conversion.operation`)."""


def find_rules(operation: Operation | None, parent_is_rolled_back: bool = False) -> Rules:
    """Returns the rules under which this operation applies and prunes its objects."""
    if operation is None:
        return UPGRADE
    rules = _find_row(operation, parent_is_rolled_back)
    return rules.combine(CONVERTED) if operation.facts.gated else rules


def _find_row(operation: Operation, parent_is_rolled_back: bool) -> Rules:
    if operation.rollback:
        return ROLLBACK.combine(PARENT_ROLLBACK) if operation.parentRollback else ROLLBACK
    if not operation.parentRollback:
        return UPGRADE
    if parent_is_rolled_back or operation.stage is not OperationStage.DONE:
        return PARENT_ROLLBACK
    # The parent has moved on, so the next change that reaches a child is no part of its rollback.
    return PARENT_ROLLBACK._replace(guard=PARENT_ROLLBACK.guard & ~Guard.CHILDREN)
