"""`OwnCluster`, the part of `OwnKinds` that passes use. The command `plan` has a substitute."""

from typing import Protocol

from hooks.common.reconcile.ports import OwnObjects, PassClock


class OwnCluster(OwnObjects, PassClock, Protocol):
    """The time, the ID and the Components of the cluster in which the operator runs."""
